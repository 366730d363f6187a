/**
 * Lists what differs between two runs, the most important difference first.
 *
 * The highest `importance` wins, with a bonus if the picture on screen shows it. A temporary
 * difference of under 15 s has its `transientImportance` instead. What an action itself changes,
 * such as a taint, comes last.
 */

import type { Action } from '../../actions/registry';
import { getName } from '../../diagnosis/instances';
import { getActionKind } from './describeSides';
import type { Difference, FollowedPair } from './difference';
import { listStateDifferences } from './stateDifferences';
import { listOutcomeDifferences } from './tallies/outcomeDifferences';
import type { ComparisonRequest } from './types';

/**
 * Favors a difference that the figure on screen shows. It outweighs a small gap in importance, but
 * not the gap between a consequence and its cause.
 */
const PICTURE_BONUS = 25;
/** Favors a difference that is typical of the user's action. It only decides close rankings. */
const ACTION_BONUS = 7;

export function rankDifferences(
  pair: FollowedPair,
  { sides, picture }: ComparisonRequest,
): readonly Difference[] {
  const action = sides.kind === 'named' ? null : sides.action.action;
  const kind = action && getActionKind(action);
  const getScore = ({ importance, pictures, actions }: Difference): number =>
    importance +
    (pictures.includes(picture) ? PICTURE_BONUS : 0) +
    (kind !== null && actions?.includes(kind) ? ACTION_BONUS : 0);
  const ranked = [...listStateDifferences(pair), ...listOutcomeDifferences(pair)].sort(
    (a, b) => getScore(b) - getScore(a),
  );
  return preferStatefulSet(action && kind === 'delete' ? preferOtherPods(ranked, action) : ranked);
}

/** It is obvious that the deleted pods are gone, so a difference in other pods comes first. */
function preferOtherPods(ranked: Difference[], action: Action): Difference[] {
  if (!ranked[0] || !isAboutNamedPods(ranked[0], action)) return ranked;
  const other = ranked.find((it) => isAboutPods(it) && !isAboutNamedPods(it, action));
  return other ? [other, ...ranked.filter((it) => it !== other)] : ranked;
}

/** If several pods of a StatefulSet differ, the sentence counts them instead of naming the first. */
function preferStatefulSet(ranked: Difference[]): Difference[] {
  const [first] = ranked;
  const set = /^(.+)-\d+$/.exec(first?.subject ?? '')?.[1];
  if (first === undefined || set === undefined) return ranked;
  const alike = ranked.filter(({ kind }) => kind === first.kind);
  const pods = alike
    .map(({ subject }) => subject)
    .filter((it) => it.replace(/-\d+$/, '-') === `${set}-`);
  const whole = alike.find(({ subject }) => subject === set);
  if (whole === undefined || new Set(pods).size < 2) return ranked;
  return [whole, ...ranked.filter((it) => it !== whole)];
}

function isAboutPods({ kind }: Difference): boolean {
  return kind === 'pods' || kind === 'placement';
}

function isAboutNamedPods(difference: Difference, action: Action): boolean {
  const words = JSON.stringify(action).split(/[^\w.-]+/);
  return isAboutPods(difference) && words.includes(getName(difference.subject));
}
