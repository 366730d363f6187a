/** What the activity feed knows about a run: who did what, as data without words. */

import type { Micros, Note, SimEvent } from '../../sim/base/kernel/types';
import type { FeedItemKind } from './texts';

export type FeedValues = Readonly<Record<string, string | number>>;

/** One thing that a component or the user did. */
export interface FeedItem {
  readonly kind: FeedItemKind;
  /** An entity's ID, `you`, `scenario`, or `etcd` for the members together. */
  readonly actor: string;
  /** The controller inside the actor, such as `replicaset-controller`. */
  readonly controller?: string;
  /** Feed items that follow each other closely are one sentence if these values are equal. */
  readonly values?: FeedValues;
  /** Values that may differ within such a burst. The sentence uses the latest. */
  readonly latest?: FeedValues;
  /** The pods, clients or other things acted on, which a burst collects. */
  readonly names?: readonly string[];
  readonly node?: string;
  /** The event at which the actor decided, if that is earlier than the event with the result. */
  readonly decision?: number;
}

export interface FeedEntry {
  readonly event: number;
  readonly at: Micros;
  readonly feedItem: FeedItem;
}

/** The current value of something that the readers track, such as a pod's readiness. */
export type TrackedValue = FeedValues;

export interface ReaderContext {
  readonly event: SimEvent;
  readonly isKubernetes: boolean;
  /** Whether the user, not the scenario, performed an action of this name now. */
  isUserAction(name: string): boolean;
  /** The parts of the guide, if it is a course of several chapters. */
  readonly courseParts?:
    | readonly { readonly title: Readonly<Record<'en' | 'ko', string>> }[]
    | undefined;
  get(topic: string): TrackedValue | undefined;
  /** Sets a tracked value, and returns whether that changed it. */
  set(topic: string, value: TrackedValue): boolean;
  report(feedItem: FeedItem): void;
}

export type NoteReader = (data: Note['data'], ctx: ReaderContext, about: string) => void;

/** One sentence of the feed: a feed item, or the part of a burst that is before the cursor. */
export interface FeedRow extends Pick<FeedItem, 'kind' | 'actor' | 'controller'> {
  readonly key: string;
  /** When the row's latest feed item happened. */
  readonly at: Micros;
  readonly event: number;
  /** The event whose causes answer "Why?". */
  readonly decision: number;
  readonly values: FeedValues;
  /** The number of feed items in the row. */
  readonly count: number;
  readonly names: readonly string[];
  readonly nodes: readonly string[];
  readonly isRoutine?: true;
  /** The names that the user had given etcd's members by then, by slot. */
  readonly memberNames?: FeedValues;
}

export interface Milestones {
  /** In ascending order of time. No two have the same time. */
  readonly rows: readonly FeedRow[];
  /** Ascending times at which something happened. The scrubber gives them room. */
  readonly busyTimes: readonly Micros[];
}

/** What one press of Next shows of a run without narration. */
export interface FeedStop {
  /** When the changes have settled, and are visible in the picture. */
  readonly at: Micros;
  /** When they began. */
  readonly since: Micros;
  /** The most important rows, oldest first. Empty if only the user has acted. */
  readonly rows: readonly FeedRow[];
}
