/** What the placement's narrator keeps between events. */

import type { Micros } from '../../../sim/kernel/types';
import type { AttemptVerdicts } from '../../../sim/scheduler/verdicts';
import type { Status } from '../cluster/status';
import type { Sentence } from '../sentences';
import type { Teller } from '../teller';
import type { PlacementDetails } from './types';

export type PlacementTeller = Teller<PlacementMemory, Status>;

export interface PlacementMemory {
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
  /** When the latest countdown ends. */
  readonly dueAt: Micros;
  /** The sentence for the final summary, unless something else happens first. */
  readonly result: Sentence | null;
}

export const EMPTY_MEMORY: PlacementMemory = {
  restartsScheduler: false,
  addedPod: null,
  attempt: null,
  awaits: null,
  attemptsTold: 0,
  hasUntoldPods: false,
  dueAt: 0,
  result: null,
};

/** The details that make the picture show the current attempt. */
export function getAttemptDetails({ memory: { attempt } }: PlacementTeller): PlacementDetails {
  return attempt ? { pod: attempt.podId.slice('pod/'.length), attempt } : {};
}
