/** The player's queries about the work on a lab. */

import type { Checklist } from '../scenario/labs/types';

export interface LabQueries {
  /**
   * A lab's checklist for the actions up to the cursor; null if the scenario is not a lab. With
   * `judge`, the result of handing in now: the cluster settles, and the trials are played.
   */
  labChecklist: {
    request: { readonly judge: boolean; readonly at?: number };
    response: Checklist | null;
  };
  /**
   * The users' requests that fail until the work is judged, and those that fail if the lab's
   * solution is run at its start. Null if the scenario is not a lab.
   */
  labHarm: {
    request: Record<string, never>;
    response: { readonly failed: number; readonly failedWithSolution: number } | null;
  };
}
