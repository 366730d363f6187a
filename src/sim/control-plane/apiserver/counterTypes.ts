/** The counters behind an API server's `/metrics`. server/counters.ts updates them. */

import type { Micros } from '../../base/kernel/types';
import type { Distribution } from '../../kube/component-base/metrics/distribution';
import type { SeriesList } from '../../kube/component-base/metrics/series';

/** What an API server has counted since its start. */
export interface ServerCounters {
  readonly startedAt: Micros;
  /** The durations of the requests that reached a handler. */
  readonly responses: SeriesList<Distribution>;
  /**
   * Adjustments that, when added to `responses`, give the SLI histogram: the durations without the
   * time spent in queues and webhooks. Most requests wait for neither, so they only have to update
   * `responses`.
   */
  readonly sliCorrections: SeriesList<Distribution>;
  /** Requests that Priority and Fairness or a max-in-flight limit rejected, or that timed out. */
  readonly terminations: SeriesList<number>;
  /** By flow schema, the requests that Priority and Fairness admitted and that have ended. */
  readonly dispatched: SeriesList<number>;
  /** By flow schema and reason, the requests that Priority and Fairness rejected. */
  readonly rejected: SeriesList<number>;
  readonly etcdCalls: SeriesList<Distribution>;
}
