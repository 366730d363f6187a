import type { LocalizedText } from '../../../i18n/text';
import type { Micros } from '../../../sim/kernel/types';
import type { AttemptVerdicts } from '../../../sim/scheduler/verdicts';

/** The data that a caption passes to the diagram in which the scheduler places pods on nodes. */
export type PlacementDetails = {
  /** For example `default/web`. */
  readonly pod?: string;
  readonly attempt?: AttemptVerdicts;
  /** The user has just added the pod. */
  readonly isAdded?: boolean;
  /** The user acted again between the choice of a node and the binding. */
  readonly isBinding?: boolean;
  /** The ID of an added pod that has not reached the scheduler yet. */
  readonly arrivingPod?: string;
};

/** The caption generator's state, from a user's action (a touch) until the cluster settles. */
export interface PlacementStory {
  readonly touchedAt: Micros;
  /** When the latest sentence was said. */
  readonly toldAt: Micros;
  /** When `review` next checks whether the cluster has settled. */
  readonly reviewAt: Micros;
  /** Playback has yet to pause for the action's sentence. It does once the effect is visible. */
  readonly isTouchUnread: boolean;
  /** The scheduler will start again, although as a static pod it is off for a while. */
  readonly restartsScheduler: boolean;
  /** The ID of the added pod, until its first attempt. */
  readonly addedPod: string | null;
  /** The scheduling attempt being captioned. `awaits` is its next expected step. */
  readonly attempt: AttemptVerdicts | null;
  readonly awaits: 'binding' | 'start' | 'retry' | null;
  readonly attemptsTold: number;
  /** Some pods were scheduled without captions, so the final summary counts all pods. */
  readonly hasUntoldPods: boolean;
  /** The countdown on screen. */
  readonly wait: { readonly kind: string; readonly until: Micros } | null;
  /** The sentence for the final summary, unless something else happens first. */
  readonly result: LocalizedText | null;
}
