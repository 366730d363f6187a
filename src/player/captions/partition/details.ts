/**
 * Data that a caption passes to the picture of replicated stores under a partition. It is about the
 * past, which a frame of the present does not have.
 */

import type { Micros } from '../../../sim/kernel/types';
import type { FlightView } from '../../../sim/network/types';

/** Both records are keyed by a replica's node ID. */
export type StoreDetails = {
  /** Each replica's values before the user's request arrived. */
  readonly valuesBefore?: Readonly<Record<string, readonly string[]>>;
  /** The messages of the user's requests that the partition has stopped, one for each wire. */
  readonly lostMessages?: readonly FlightView[];
  /** How long each replica took to catch up after the repair. */
  readonly caughtUpAfter?: Readonly<Record<string, Micros>>;
};
