/** Puts a step into words. */

import {
  describeActivity,
  formatMilestone,
  joinParts,
  type TextPart,
  type WordingContext,
} from '../activity/describeActivity';
import type { Step } from './types';

export interface StepText {
  /** For the card: "The ReplicaSet controller created 3 pods". */
  readonly line: readonly TextPart[];
  /** For the stage, with the reason. */
  readonly sentence: readonly TextPart[];
  /** The line without its subject: "created 3 pods". */
  readonly predicate: string;
  /** For a wire or the scrubber: "3 pods created". */
  readonly label: string;
}

interface StepWording {
  /** The index of the part that the sentence and the label are about. */
  readonly part?: number;
  /** The line of a step that is still to come is in the present tense. */
  readonly isFuture?: boolean;
}

export function describeStep(
  step: Step,
  context: WordingContext,
  { part = -1 }: StepWording = {},
): StepText {
  const row = step.parts[part]?.row ?? step.rows[0];
  const { actor, parts } = describeActivity(row, context);
  const line = [{ text: actor.name, isCode: false, tone: actor.tone }, ...parts];
  return {
    line,
    sentence: line,
    predicate: joinParts(parts.slice(1)),
    label: formatMilestone(row, context),
  };
}
