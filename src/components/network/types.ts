import type { EntityId, Micros } from '../../kernel/types';

/** Vocabulary of the simulated network. Times in microseconds. */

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
  /** Recorded values in order, from the start again at the end. */
  | { readonly kind: 'trace'; readonly values: readonly number[] };

/** Short names of the machines that stand in each zone. */
export type Zones = Readonly<Record<string, readonly string[]>>;

export interface NetworkSpec {
  readonly latency: LatencyModel;
  readonly clientLatency: LatencyModel;
  /** Up to this much is added to each latency, evenly drawn. */
  readonly jitter: Micros;
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: boolean;
  /** Messages travel as bare packets instead of on connections: what is lost is lost. */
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

/** A message between two entities, drawn on its way; panels place it by (now − sentAt) / (dueAt − sentAt). */
export interface FlightView {
  readonly kind: 'flight';
  readonly id: string;
  /** Entity ids. */
  readonly from: string;
  readonly to: string;
  /** As its protocol calls it: `VoteResp`, `Request`. `tests/components` finds those that no component names. */
  readonly type: string;
  readonly term: number;
  readonly sentAt: number;
  readonly dueAt: number;
  /** Short and verbatim: `heartbeat`, `x=1`, `commit=106`, `ack 105`, `vote T4`; may be empty. */
  readonly label: string;
  /** Where it tells of a pod: the node that is written on it, '' = none. */
  readonly node?: string;
  /** Answers that say no. */
  readonly reject: boolean;
  /** Event in which it was sent. */
  readonly cause: number;
  /** Set when it ended on the way; stays in view for 120 ms of model time. */
  readonly dropped: {
    readonly at: number;
    readonly reason: 'cut' | 'loss' | 'stopped';
    readonly fraction: number;
  } | null;
}

export interface NetworkView {
  readonly kind: 'network';
  /** Sides of the present cut when it splits the members; letters A, B, … in the order of their first member. */
  readonly sides: readonly {
    readonly letter: string;
    readonly members: readonly string[];
    readonly majority: boolean;
    /** Nobody here has a vote, so no leader is missing. */
    readonly isVoteless?: true;
  }[];
  /** Directed member links that are cut now, short names. */
  readonly cuts: readonly { readonly from: string; readonly to: string }[];
  readonly cutSince: number | null;
  readonly sent: number;
  readonly dropped: number;
  /** Every directed link between members, ordered by sender, then receiver. */
  readonly links: readonly LinkView[];
  /** Members that flap by themselves, short names. */
  readonly flapping: readonly string[];
  /** Messages travel as bare packets, so that they may come twice or overtake each other. */
  readonly isRaw: boolean;
  /** Absent = no machine stands in one. */
  readonly zones?: Zones;
}

/** One direction between two members. */
export interface LinkView {
  /** Short names. */
  readonly from: string;
  readonly to: string;
  readonly latency: LatencyModel;
  /** Microseconds. */
  readonly jitter: number;
  /** Probabilities in [0, 1]. */
  readonly loss: number;
  readonly duplicate: number;
  readonly reorder: boolean;
  readonly cut: boolean;
  readonly sent: number;
  readonly dropped: number;
}

/** What members of etcd learn when packets get through again: their transport never stops dialling. */
export interface ReachableBody {
  readonly type: 'REACHABLE';
  readonly peer: EntityId;
}

/** What both ends of a connection learn that has broken. */
export interface UnreachableBody {
  readonly type: 'UNREACHABLE';
  /** The other end. */
  readonly peer: EntityId;
}

/** What the network hears: a verb with the names of all machines of that moment. */
export type NetworkAction = { readonly type: 'network'; readonly members: readonly string[] } & (
  | { readonly do: 'partition'; readonly groups: readonly (readonly string[])[] }
  | { readonly do: 'heal' }
  | { readonly do: 'cut'; readonly from: string; readonly to: string; readonly oneWay: boolean }
  | { readonly do: 'isolate'; readonly target: string }
  | ({ readonly do: 'link' } & LinkSpec)
  | {
      readonly do: 'mend';
      readonly from: string;
      readonly to: string | null;
      readonly oneWay: boolean;
    }
  | ({ readonly do: 'network' } & LinkQuality)
);
