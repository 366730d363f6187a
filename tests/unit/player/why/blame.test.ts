/** Which suspects are blamed for a failed command, given what replays without them show. */

import { expect, test } from 'vitest';
import type { History } from '../../../../src/player/history';
import { Blamer, isAbsent } from '../../../../src/player/why/blame';
import type { Suspect } from '../../../../src/player/why/finding';
import { createScope } from '../../../../src/player/why/symptoms';
import { SECOND } from '../../../../src/sim/kernel/time';
import { createEventHistory } from '../../../support/events';
import { createObject, createTestScope, createWorld, NOW } from '../../../support/whyScope';

const TYPED_AT = NOW - SECOND;
/** The user's actions, one a second. Each is named by a letter. */
const ACTIONS = [...'abcdefg'].map((command, i) => ({
  at: (i + 1) * SECOND,
  action: { do: 'kubectl', command },
}));

/** A run whose last command fails as long as its actions include one of `faults`. */
function createRun(actions: typeof ACTIONS, faults: string): History {
  const failed = actions.some(({ action }) => faults.includes(action.command));
  const commands = [{ since: TYPED_AT, endedAt: NOW, failed, output: [] }];
  const events = actions.map(({ at, action }) => ({
    at,
    body: { type: 'script', action: { action } },
  }));
  return Object.assign(createEventHistory(events), {
    input: { scenario: { timeline: [], cluster: { kube: null } }, actions },
    worldAt: () => createWorld({ states: { 'kubectl/kubectl': { commands } } }),
    fork: (input: { actions: typeof ACTIONS }) => createRun(input.actions, faults),
    complete() {},
    failure: null,
  });
}

interface Case {
  /** Each of these three lists actions by their letters. */
  readonly faults: string;
  readonly certain?: string;
  readonly possible?: string;
  /** What every suspect has in common. The default is an edit of a ConfigMap. */
  readonly shared?: Partial<Suspect>;
  /** The lines that every suspect has removed. */
  readonly removed?: readonly string[];
}

function blame({ faults, certain = '', possible = '', shared, removed = [] }: Case): string[] {
  const history = createRun(ACTIONS, faults);
  const toSuspect = (letter: string): Suspect => {
    const event = ACTIONS.findIndex(({ action }) => action.command === letter);
    const action = history.event(event) ?? null;
    const change = { place: letter, removed, added: [] };
    return { action, event, change, subject: 'configmap/default/a', verb: 'changed', ...shared };
  };
  const root = {
    id: 'command',
    subject: 'kubectl/kubectl',
    text: { en: '', ko: '' },
    typedAt: TYPED_AT,
    listSuspects: () => ({
      certain: [...certain].map(toSuspect),
      possible: [...possible].map(toSuspect),
    }),
  };
  return new Blamer(createScope(history, NOW), TYPED_AT)
    .blame(root)
    .map(({ change, isHidden }) => `${isHidden ? 'hidden ' : ''}${change?.place}`);
}

test.each<[string, Case, string[]]>([
  ['a certain suspect needs no proof', { faults: 'g', certain: 'a' }, ['a']],
  ['a possible one does', { faults: 'b', possible: 'abc' }, ['b']],
  ['nobody is blamed without proof', { faults: 'g', possible: 'ab' }, []],
  ['two faults are both blamed', { faults: 'ac', possible: 'abc' }, ['a', 'c']],
  ['the sixth suspect is still tried', { faults: 'f', possible: 'abcdefg' }, ['f']],
  ['the seventh is not', { faults: 'g', possible: 'abcdefg' }, []],
  ['a bystander is left out', { faults: 'a', certain: 'a', possible: 'b' }, ['a']],
  ['a second fault is added', { faults: 'ac', certain: 'a', possible: 'bc' }, ['a', 'hidden c']],
  ['a later fault clears a harmless edit', { faults: 'b', certain: 'a', possible: 'b' }, ['b']],
  ['an earlier one does not', { faults: 'a', certain: 'b', possible: 'a' }, ['b', 'hidden a']],
  [
    'a deletion is never cleared',
    { faults: 'b', certain: 'a', possible: 'b', shared: { verb: 'deleted' } },
    ['a', 'hidden b'],
  ],
  [
    'an edit that restarts pods clears nothing elsewhere',
    { faults: 'b', certain: 'a', possible: 'b', shared: { subject: 'deployment/default/web' } },
    ['a', 'hidden b'],
  ],
  [
    'unless it removes a toleration',
    {
      faults: 'b',
      certain: 'a',
      possible: 'b',
      shared: { subject: 'deployment/default/web' },
      removed: ['spec.template.spec.tolerations[0].key: gpu'],
    },
    ['b'],
  ],
  [
    'an action such as a cut is never cleared',
    { faults: 'b', certain: 'a', possible: 'b', shared: { verb: 'acted' } },
    ['a', 'hidden b'],
  ],
  ['no pair of three faults is blamed', { faults: 'abc', possible: 'abc' }, []],
  [
    'a file that later commands need is never left out of a replay',
    { faults: 'a', possible: 'a', shared: { verb: 'created', isOnBareMachine: true } },
    [],
  ],
])('%s', (_, given, expected) => {
  expect(blame(given)).toEqual(expected);
});

test("a finding's object is absent only if the run has it and the replay does not", () => {
  const withPod = createTestScope({ objects: [createObject('Pod', 'web')] });
  const empty = createTestScope();
  const id = 'pods:pod/default/web';
  expect(isAbsent(withPod, empty, id)).toBe(true);
  expect(isAbsent(withPod, withPod, id)).toBe(false);
  expect(isAbsent(empty, empty, id)).toBe(false);
});
