/** Reads the two fields of a recording that are prose: `wait` and `played`. */

import { KINDS } from '../../../../src/sim/apiserver/kinds';
import type { Kind } from '../../../../src/sim/apiserver/kinds/kind';
import type { Condition, KubeObject } from '../../../../src/sim/kube/types';
import { SECOND } from './recording';

const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten'.split(' ');
const DURATION = new RegExp(
  `\\b(half an?|an?|${NUMBER_WORDS.join('|')}|\\d+(?:\\.\\d+)?) ?(ms|s|seconds?|min|minutes?)\\b`,
  'i',
);

/** Returns the first duration in a text, in microseconds: `2 s`, `half a second`, `one minute`. */
function findDuration(text: string): number | null {
  const [, amount, unit = ''] = DURATION.exec(text.toLowerCase()) ?? [];
  if (amount === undefined || (/^[a-z]/.test(amount) && unit.length < 3)) return null;
  const word = amount.startsWith('half') ? 0.5 : /^an?$/.test(amount) ? 1 : null;
  const count = word ?? (NUMBER_WORDS.includes(amount) ? NUMBER_WORDS.indexOf(amount) : +amount);
  return count * (unit === 'ms' ? SECOND / 1_000 : unit.startsWith('m') ? 60 * SECOND : SECOND);
}

function splitClauses(text: string): string[] {
  return text
    .split(/;|\.\s/)
    .map((clause) => clause.trim())
    .filter((clause) => clause !== '');
}

/** One clause of a `wait`. */
export type WaitClause =
  | { readonly kind: 'duration'; readonly micros: number }
  | {
      readonly kind: 'state';
      readonly of: Kind;
      readonly holds: (objects: readonly KubeObject[]) => boolean;
    }
  /** Any other sentence. The driver cannot evaluate it. */
  | { readonly kind: 'other' };

export function parseWait(wait: string): WaitClause[] {
  return splitClauses(wait).map((clause) => {
    const micros = findDuration(clause);
    if (micros !== null && /\b(later|passed|after|more|wait\w*)\b|^\S+ ?\w+$/i.test(clause))
      return { kind: 'duration', micros };
    return parseState(clause) ?? { kind: 'other' };
  });
}

/** The phases and condition types that can follow `is` in a `wait`. */
const STATES =
  /^(gone|pending|running|succeeded|failed|ready|complete|suspended|available|bound|released|lost|active|terminating|established)$/;

/** Parses `Job load is Failed` or `the pod quick is gone`. */
function parseState(clause: string): WaitClause | null {
  const [, kindName, name, state = ''] =
    /^(?:the )?(\w+) ([\w.-]+) is (\w+)$/.exec(clause.toLowerCase()) ?? [];
  const kind = KINDS.find((candidate) => candidate.kind.toLowerCase() === kindName);
  if (kind === undefined || !STATES.test(state)) return null;
  const holds = (objects: readonly KubeObject[]) => {
    const found = objects.find(({ metadata }) => metadata.name === name);
    return found === undefined ? state === 'gone' : listStates(found).includes(state);
  };
  return { kind: 'state', of: kind, holds };
}

function listStates(object: KubeObject): string[] {
  const { phase = '', conditions = [] } =
    (object as { status?: { phase?: string; conditions?: Condition[] } }).status ?? {};
  return [
    phase,
    ...conditions.filter(({ status }) => status === 'True').map(({ type }) => type),
    object.metadata.deletionTimestamp === undefined ? '' : 'terminating',
  ].map((state) => state.toLowerCase());
}

/** Microseconds from a pod's binding to its start, and from its deletion to its end. */
export interface PodTiming {
  readonly start: number;
  readonly stop: number;
}

export const USUAL_TIMING: PodTiming = { start: SECOND, stop: SECOND };

/** Returns the delays that `played` changes, and its clauses about anything else. */
export function parsePlayed(played = ''): {
  readonly timing: Partial<PodTiming>;
  readonly others: readonly string[];
} {
  let timing: Partial<PodTiming> = {};
  const others: string[] = [];
  for (const clause of splitClauses(played).flatMap((part) => part.split(/,| and (?=st)/))) {
    const micros = findDuration(clause);
    if (micros !== null && /after (its )?binding/.test(clause))
      timing = { ...timing, start: micros };
    else if (micros !== null && /after (its )?deletion/.test(clause))
      timing = { ...timing, stop: micros };
    else others.push(clause.trim());
  }
  return { timing, others };
}
