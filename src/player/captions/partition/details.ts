/** What a caption tells the stores' picture, because a frame no longer has it. */

import type { Micros } from '../../../sim/kernel/types';
import type { FlightView } from '../../../sim/network/types';

/** The records are by a node's ID. */
export type StoreDetails = {
  /** The values from before a request arrived. */
  readonly valuesBefore?: Readonly<Record<string, readonly string[]>>;
  /** The messages of the user's requests that the partition has stopped, one for each wire. */
  readonly lostMessages?: readonly FlightView[];
  /** How long after a repair a replica had caught up. */
  readonly caughtUpAfter?: Readonly<Record<string, Micros>>;
};
