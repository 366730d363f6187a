/** What the cluster map's narrator keeps between events. */

import type { TrackedValue } from '../../../explain/activity/types';
import type { SortedMap } from '../../../sim/kernel/sortedMap';
import type { EventId, Micros } from '../../../sim/kernel/types';
import type { Ending, Line } from '../story';
import type { Teller } from '../teller';
import type { Status, UsersVerdict } from './status';

export type ClusterTeller = Teller<ClusterMemory, Status>;

export interface ClusterMemory {
  readonly touchEvent: EventId;
  /** The user's message to the API server, if it is still to be shown. */
  readonly request: Line | null;
  /** Why the API server has refused that message. It stays on screen. */
  readonly refusal: Ending | null;
  /** The milestones that held before the touch, and so are not its outcomes. */
  readonly stagesBefore: readonly string[];
  /** What the sentence at rest says about the users. */
  readonly usersAtRest: UsersVerdict;
  /** Until this time, a component of the control plane may yet be restarted. */
  readonly restartsBy: Micros;
  /** The state of the Activity tab's event readers, which captions reuse. */
  readonly tracked: SortedMap<TrackedValue>;
  readonly lostPods: readonly LostPod[];
  /** The latest result that the closing sentence must not omit. */
  readonly result: LostPod['outcome'] | 'changeFailed' | null;
}

export interface LostPod {
  readonly name: string;
  readonly outcome: 'podReplaced' | 'nodeLossRepaired';
  readonly successor?: string;
}
