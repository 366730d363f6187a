/** The counters behind an API server's `/metrics`. server/counters.ts updates them. */

import type { Micros } from '../kernel/types';
import type { Distribution } from '../metrics/distribution';
import type { SeriesList } from '../metrics/series';

/** What an API server has counted since its start. */
export interface ServerCounters {
  readonly startedAt: Micros;
  /** The durations of the requests that reached a handler. */
  readonly responses: SeriesList<Distribution>;
  /**
   * Added to `responses`, these give the durations without the time in queues and webhooks. Most
   * requests wait for neither, and so update only one histogram.
   */
  readonly sliCorrections: SeriesList<Distribution>;
  /** Requests that found no seat or timed out. */
  readonly terminations: SeriesList<number>;
  /** By flow schema: requests that had a seat and have ended, and those that got none. */
  readonly dispatched: SeriesList<number>;
  readonly rejected: SeriesList<number>;
  readonly etcdCalls: SeriesList<Distribution>;
}
