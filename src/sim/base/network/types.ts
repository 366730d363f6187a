/** Types of the simulated network. Times are in microseconds. */

import type { EntityId, Micros } from '../kernel/types';

/** How long a message takes on a directed link, in microseconds. */
export type LatencyModel =
  | { readonly kind: 'constant'; readonly value: number }
  | { readonly kind: 'uniform'; readonly min: number; readonly max: number }
  /** `min` plus an exponential tail with mean `mean`. */
  | {
      readonly kind: 'exponential';
      readonly min: number;
      readonly mean: number;
    }
  /** With probability `weight` a Pareto tail (scale, shape), else the body (uniform min … max). */
  | {
      readonly kind: 'pareto';
      readonly min: number;
      readonly max: number;
      readonly weight: number;
      readonly scale: number;
      readonly shape: number;
    }
  /** Recorded values, replayed in a loop. */
  | { readonly kind: 'trace'; readonly values: readonly number[] };

/** Short names of the hosts in each zone. */
export type Zones = Readonly<Record<string, readonly string[]>>;

export interface NetworkSpec extends LinkRule {
  readonly clientLatency: LatencyModel;
  /**
   * Messages travel as bare packets instead of over connections, so lost ones are not
   * retransmitted.
   */
  readonly raw: boolean;
  readonly links: readonly LinkSpec[];
}
export interface LinkSpec extends LinkQuality {
  readonly from: string;
  readonly to: string;
  readonly oneWay: boolean;
}
export interface LinkQuality {
  readonly latency?: LatencyModel | undefined;
  readonly jitter?: Micros | undefined;
  readonly loss?: number | undefined;
  readonly duplicate?: number | undefined;
  readonly reorder?: boolean | undefined;
}

/**
 * An in-flight message between two entities. Panels position it by (now − sentAt) / (dueAt −
 * sentAt).
 */
export interface FlightView {
  readonly kind: 'flight';
  readonly id: string;
  /** Entity ids. */
  readonly from: string;
  readonly to: string;
  /**
   * The protocol's name for the message: `VoteResp`, `Request`. A test finds types that no
   * component declares.
   */
  readonly type: string;
  readonly term: number;
  readonly sentAt: number;
  readonly dueAt: number;
  /** Short and verbatim: `heartbeat`, `x=1`, `commit=106`, `ack 105`, `vote T4`; may be empty. */
  readonly label: string;
  /** For a message about a pod, the pod's node; '' if it is unscheduled. */
  readonly node?: string;
  /** For a call to a cloud provider or its reply. A call's `result` is ''. */
  readonly cloudCall?: { readonly call: string; readonly subject: string; readonly result: string };
  /** Whether the message is a rejection. */
  readonly reject: boolean;
  /** The event in which the message was sent. */
  readonly cause: number;
  /** Set if the message was dropped. It stays visible for 120 ms of virtual time. */
  readonly dropped: {
    readonly at: number;
    readonly reason: 'cut' | 'loss' | 'stopped';
    readonly fraction: number;
  } | null;
}

export interface NetworkView {
  readonly kind: 'network';
  /**
   * The sides of the current partition, if it splits the members. They are lettered A, B, … in the
   * order of their first member.
   */
  readonly sides: readonly {
    readonly letter: string;
    readonly members: readonly string[];
    readonly majority: boolean;
    /** The side has no voters, so it is not expected to have a leader. */
    readonly isVoteless?: true;
  }[];
  /** The directed links that are currently cut, by short name. */
  readonly cuts: readonly { readonly from: string; readonly to: string }[];
  readonly cutSince: number | null;
  readonly sent: number;
  readonly dropped: number;
  /** The directed links between hosts, by sender, then receiver. Large clusters omit unused ones. */
  readonly links: readonly LinkView[];
  /** Short names of the members that are flapping. */
  readonly flapping: readonly string[];
  /** Messages travel as bare packets, so they may be duplicated or reordered. */
  readonly isRaw: boolean;
  /** Absent if no host is in a zone. */
  readonly zones?: Zones;
}

/** One direction between two members. */
export interface LinkView extends LinkRule {
  /** Short names. */
  readonly from: string;
  readonly to: string;
  readonly cut: boolean;
  readonly sent: number;
  readonly dropped: number;
}

/** Tells an etcd member that a peer is reachable again; etcd's transport redials continuously. */
export interface ReachableBody {
  readonly type: 'REACHABLE';
  readonly peer: EntityId;
}

/** Tells both ends that their connection broke. */
export interface UnreachableBody {
  readonly type: 'UNREACHABLE';
  /** The other end. */
  readonly peer: EntityId;
}

/** An action sent to the network, with the names of all hosts at that moment. */
export type NetworkAction = { readonly type: 'network'; readonly members: readonly string[] } & (
  | { readonly do: 'partition'; readonly groups: readonly (readonly string[])[] }
  | { readonly do: 'heal' }
  | { readonly do: 'cut'; readonly from: string; readonly to: string; readonly oneWay: boolean }
  | { readonly do: 'isolate'; readonly target: string }
  | { readonly do: 'relocate'; readonly target: string; readonly beside: string }
  | ({ readonly do: 'link' } & LinkSpec)
  /** Restores a cut link, or all links of `from` if `to` is null. */
  | {
      readonly do: 'reconnect';
      readonly from: string;
      readonly to: string | null;
      readonly oneWay: boolean;
    }
  | ({ readonly do: 'network' } & LinkQuality)
);

/** The settings of one directed link. */
export interface LinkRule {
  readonly latency: LatencyModel;
  /** A uniformly random delay from 0 to this many microseconds is added. */
  readonly jitter: number;
  /** Probabilities in [0, 1]. */
  readonly loss: number;
  readonly duplicate: number;
  /** If false, the link is first in, first out. */
  readonly reorder: boolean;
}
