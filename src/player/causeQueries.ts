/** The types of the player's queries about causes: why something happened, and what it changed. */

import type { FeedRow } from '../explain/activity/types';
import type { CommandSteps, CommandStepsRequest } from '../explain/command-steps/types';
import type { Changes, FieldWrites, ObjectLife } from '../explain/follow/types';
import type { Chain, Problem, Proof } from '../explain/why/types';
import type { UserAction } from '../scenario/types';
import type { ChartsView } from '../sim/inspection/chartsView';
import type { ChartsRequest } from './charts/chartsRequest';

interface WhyMoment {
  /** The default is the cursor. */
  readonly at?: number;
  /** The student has solved the lab or given up. */
  readonly reveals?: boolean;
}

export interface CauseQueries {
  /** The earlier rows that led to a row of the feed, the direct cause first. */
  activityCauses: { request: Pick<FeedRow, 'event' | 'kind'>; response: readonly FeedRow[] };
  /** What is wrong, by root cause. This and the next two are null while a lab withholds them. */
  problems: { request: WhyMoment; response: readonly Problem[] | null };
  /**
   * `subject` is the ID of a problem, a symptom or a view, or `command/EVENT`. `task` asks for one
   * chain of all problems, which starts at the symptom that the lab's task describes.
   */
  why: { request: WhyMoment & { readonly subject: string }; response: Chain | null };
  /**
   * Replays the run without the actions of these events. `actions` are the user's other actions, or
   * null if one of the events is the scenario's own.
   */
  whyProof: {
    request: WhyMoment & { readonly symptom: string; readonly events: readonly number[] };
    response: (Proof & { readonly actions: readonly UserAction[] | null }) | null;
  };
  /** The samples of the Users band and the charts; null if the run that is asked for does not exist. */
  charts: { request: ChartsRequest; response: ChartsView | null };
  /** The writes to a pod or workload and to what it owns. Nothing after `until` counts. */
  objectLife: {
    request: { readonly id: string; readonly until: number; readonly hasStatusWrites: boolean };
    response: ObjectLife;
  };
  /** What a command or action does, including what lies after the cursor; null if there is none. */
  steps: { request: CommandStepsRequest; response: CommandSteps | null };
  /** An object's YAML at the cursor, with the write behind each field; null if it does not exist. */
  fieldWrites: { request: { readonly id: string }; response: FieldWrites | null };
  /** The default moments are just before the latest action, and the cursor. */
  changes: {
    request: { readonly from?: number; readonly to?: number; readonly hasRoutine: boolean };
    response: Changes;
  };
}
