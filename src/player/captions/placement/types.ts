import type { LocalizedText } from '../../../i18n/text';
import type { Micros } from '../../../sim/kernel/types';
import type { AttemptVerdicts } from '../../../sim/scheduler/verdicts';

/** The `details` of a caption about placement. */
export type PlacementDetails = {
  /** For example `default/web`. */
  readonly pod?: string;
  readonly attempt?: AttemptVerdicts;
  /** The user has just added the pod. */
  readonly isAdded?: boolean;
  /** Another touch has come between the choice of a node and the binding. */
  readonly isBinding?: boolean;
  /** The ID of an added pod that has not reached the scheduler yet. */
  readonly arrivingPod?: string;
};

/** What is known between a touch and the next rest. */
export interface PlacementStory {
  readonly touchedAt: Micros;
  /** When the latest sentence was said. */
  readonly toldAt: Micros;
  /** When to look at the world again. */
  readonly reviewAt: Micros;
  /** The touch's sentence gets its time once its effect is on screen. */
  readonly isTouchUnread: boolean;
  /** The scheduler will start again, although as a static pod it is off for a while. */
  readonly restartsScheduler: boolean;
  /** The ID of the added pod, until its first attempt. */
  readonly addedPod: string | null;
  /** The attempt that is being told, and what is still to be said about it. */
  readonly attempt: AttemptVerdicts | null;
  readonly awaits: 'binding' | 'start' | 'retry' | null;
  readonly attemptsTold: number;
  /** Pods were placed without words, so the rest counts all pods. */
  readonly hasUntoldPods: boolean;
  /** The countdown on screen. */
  readonly wait: { readonly kind: string; readonly until: Micros } | null;
  /** The sentence that stays at rest, unless something else happens first. */
  readonly result: LocalizedText | null;
}
