/** What the narrator of replicated stores keeps between events. */

import type { Micros } from '../../../sim/kernel/types';
import type { FlightView } from '../../../sim/network/types';
import type { Sentence } from '../sentences';
import type { Teller } from '../teller';
import type { Fate, SentWrite } from '../writeFate';
import type { StoreDetails } from './details';
import type { CatchUp } from './sentences';
import type { Status } from './storeStatus';

export type PartitionTeller = Teller<PartitionMemory, Status>;

/** One read or write of the user, which goes to every store. */
export interface Request {
  readonly sentAt: Micros;
  readonly node: string;
  readonly key: string;
  /** Null for a read. */
  readonly value: string | null;
  /** The stores in which the node was off at that time. */
  readonly offStores: readonly string[];
  /** Each store's commit index at that time; 0 without Raft. */
  readonly commitIndexes: Readonly<Record<string, number>>;
}

/** A write for which one store gave no OK. */
export interface Unconfirmed extends SentWrite {
  readonly lane: string;
  /** The store rejected it, or its node was off. */
  readonly wasRefused: boolean;
  /** Without Raft, a write is `kept` by some replica, or `absent` from all so far. */
  readonly verdict: Fate['verdict'] | 'kept' | 'absent';
  /** Whether an earlier story has ended with it still open. */
  readonly isOld: boolean;
}

/** Lists of strings hold the names of stores. */
export interface PartitionMemory {
  readonly hasMovedSite: boolean;
  /** The requests of this story. */
  readonly requests: readonly Request[];
  readonly unconfirmed: readonly Unconfirmed[];
  /** The send times of the requests that have been sent or answered since they were last told. */
  readonly untold: readonly Micros[];
  readonly lostMessages: readonly FlightView[];
  /** The first message of each route and type since the touch. Its repeats do not slow playback. */
  readonly firstFlights: Readonly<Record<string, string>>;
  /** The time of the last touch after which replicas may catch up. */
  readonly repairedAt: Micros | null;
  readonly lagging: readonly string[];
  readonly electing: readonly string[];
  readonly hinted: readonly string[];
  readonly catchUps: readonly CatchUp[];
  /** By a node's ID: its values at the repair, and how long it has taken to catch up. */
  readonly valuesAtRepair: Readonly<Record<string, readonly string[]>>;
  readonly caughtUpAfter: Readonly<Record<string, Micros>>;
  /** The sentence that stays on screen once the stores have settled. */
  readonly result: Sentence | null;
  /** The value that every store has saved, if that is the result. */
  readonly savedValue: string | null;
  /** Whether the ending can become false without another touch. */
  readonly mayChange: boolean;
}

export const EMPTY_MEMORY: PartitionMemory = {
  hasMovedSite: false,
  requests: [],
  unconfirmed: [],
  untold: [],
  lostMessages: [],
  firstFlights: {},
  repairedAt: null,
  lagging: [],
  electing: [],
  hinted: [],
  catchUps: [],
  valuesAtRepair: {},
  caughtUpAfter: {},
  result: null,
  savedValue: null,
  mayChange: false,
};

export function getDetails({ memory }: PartitionTeller): StoreDetails {
  return { lostMessages: memory.lostMessages, caughtUpAfter: memory.caughtUpAfter };
}
