/** Reads the two fields of a recording that are prose: `wait` and `played`. */

import { KINDS } from '../../../../src/sim/control-plane/apiserver/kinds';
import type { Kind } from '../../../../src/sim/control-plane/apiserver/kinds/kind';
import type { Condition, KubeObject, Pod } from '../../../../src/sim/kube/api/types';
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

/** The phases, condition types and waiting reasons that can end a sentence of `wait`. */
const STATES =
  /^(created|gone|finished|pending|running|succeeded|failed|ready|complete|suspended|available|bound|released|lost|active|terminating|established|\w+backoff)$/;
/** Everyday words for kinds. */
const KIND_WORDS: Readonly<Record<string, string>> = {
  run: 'job',
  claim: 'persistentvolumeclaim',
  volume: 'persistentvolume',
};
/** An article, a kind, a name or an owner, and a state. */
const STATE_SENTENCE =
  /^(an? |the first |the |all |both )?(\w+)(?: ([\w.-]+)| of (?:the [\w ]+|(?:\w+ )?([\w.-]+)))? (?:is|are|was|were|has|have) (?:in )?(\w+)$/;

/** Parses `Job load is Failed`, `a Pod of Job pack is ready` or `the Pods are gone`. */
function parseState(clause: string): WaitClause | null {
  const [, article = '', noun = '', name, owner, word = ''] =
    STATE_SENTENCE.exec(clause.toLowerCase()) ?? [];
  const kind = KINDS.find((candidate) =>
    [candidate.kind.toLowerCase(), candidate.resource].includes(KIND_WORDS[noun] ?? noun),
  );
  const state = word === 'completed' ? 'finished' : word;
  if (kind === undefined || !STATES.test(state)) return null;
  const holds = (objects: readonly KubeObject[]) => {
    const subjects = objects.filter(({ metadata }) =>
      owner === undefined
        ? name === undefined || metadata.name === name
        : metadata.name?.startsWith(`${owner}-`),
    );
    if (state === 'gone') return subjects.length === 0;
    const count = subjects.filter((object) => listStates(object).includes(state)).length;
    return count > 0 && (/^(an?|the first) /.test(article) || count === subjects.length);
  };
  return { kind: 'state', of: kind, holds };
}

function listStates(object: KubeObject): string[] {
  const { status } = object as { status?: Pod['status'] & { conditions?: Condition[] } };
  const { phase = '', conditions = [], containerStatuses = [] } = status ?? {};
  const states = [
    'created',
    phase,
    ...conditions.filter(({ status }) => status === 'True').map(({ type }) => type),
    ...containerStatuses.map(({ state }) => state?.waiting?.reason ?? ''),
    object.metadata.deletionTimestamp === undefined ? '' : 'terminating',
  ].map((state) => state.toLowerCase());
  const hasFinished = states.some((state) => /^(succeeded|complete|failed)$/.test(state));
  return hasFinished ? [...states, 'finished'] : states;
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
