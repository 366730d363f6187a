/** What the narrator of replicated stores keeps between events. */

import type { Micros } from '../../../sim/kernel/types';
import type { FlightView } from '../../../sim/network/types';
import type { Sentence } from '../sentences';
import type { Teller } from '../teller';
import type { StoreDetails } from './details';
import type { CatchUp } from './sentences';
import type { Status } from './storeStatus';

export type PartitionTeller = Teller<PartitionMemory, Status>;

/** Lists of strings hold the names of stores. */
export interface PartitionMemory {
  readonly hasMovedSite: boolean;
  /** The send times of the user's requests in this story. They serve as IDs. */
  readonly asked: readonly Micros[];
  /** The writes among `asked`. Their results are shown once their messages arrive or are lost. */
  readonly written: readonly Micros[];
  /** The requests that have been sent or answered since they were last told. */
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
  /** By a node's ID: its values at the last touch, and how long it has taken to catch up. */
  readonly valuesAtTouch: Readonly<Record<string, readonly string[]>>;
  readonly caughtUpAfter: Readonly<Record<string, Micros>>;
  /** The sentence that stays on screen once the stores have settled. */
  readonly result: Sentence | null;
  /** The value that every store has saved, if that is the result. */
  readonly savedValue: string | null;
}

export const EMPTY_MEMORY: PartitionMemory = {
  hasMovedSite: false,
  asked: [],
  written: [],
  untold: [],
  lostMessages: [],
  firstFlights: {},
  repairedAt: null,
  lagging: [],
  electing: [],
  hinted: [],
  catchUps: [],
  valuesAtTouch: {},
  caughtUpAfter: {},
  result: null,
  savedValue: null,
};

export function getDetails({ memory }: PartitionTeller): StoreDetails {
  return { lostMessages: memory.lostMessages, caughtUpAfter: memory.caughtUpAfter };
}
