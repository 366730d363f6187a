// @vitest-environment happy-dom

/** Settings, progress and the parts of talks, where a lesson has several editions. */

import { afterEach, expect, test, vi } from 'vitest';
import { storePartWork } from '../../src/features/session/saved-work/playedTalks';
import { createMomentPart } from '../../src/features/teaching/talk/talkDraft';
import { getPartLink, openPart } from '../../src/features/teaching/talk/talkNavigation';
import { parseLink } from '../../src/protocols/link/link';
import { findFirstUnreadStep } from '../../src/scenario/editions/carryOver';
import { findMatchingEdition, findSettingStep } from '../../src/scenario/editions/chooseEdition';
import { findCurrentEdition, listEditions } from '../../src/scenario/editions/editions';
import { createOrreryStore } from '../../src/store/store';

const [IN_1111, IN_190] = listEditions('taints').slice(-2);

afterEach(() => localStorage.clear());

test('an edition fits only with the steps in their order, and with every control of a setting', () => {
  const newer = { steps: ['b', 'a'], choices: { a: ['x.1', 'x.2', 'y.1'] } };
  const older = { steps: ['a', 'b'], choices: { a: ['x.1', 'x.3'] } };
  const choose = (needs) => findMatchingEdition([newer, older], needs);
  expect(choose({ steps: ['a', 'b'] })).toBe(older);
  expect(choose({ steps: ['b', 'a'] })).toBe(newer);
  expect(choose({ steps: ['a'], setting: 'x.1,run' })).toBe(older);
  expect(choose({ steps: ['a'], setting: 'x.3,run' })).toBe(older);
  expect(choose({ steps: ['a'], setting: 'x.1,y.1,run' })).toBe(newer);
});

test("a figure's setting leads to the step that has it", () => {
  expect(findSettingStep('rollout', 'surge.2,run')).toEqual({
    edition: listEditions('rollout').at(-1).id,
    stepId: 'summary',
  });
  expect(findSettingStep('rollout', 'surge.99,run')).toBeNull();
});

test('progress from before the oldest edition has not read the steps of a later one', () => {
  const place = { lesson: 'requests-limits', step: 6, stepId: 'request-freed' };
  const { steps } = findCurrentEdition('requests-limits');
  expect(steps[findFirstUnreadStep(place)]).toBe('serve-everyone');
});

test.each([
  ['#/s/taints?s=pods-stay', `#/s/taints?ed=${IN_190.id}&s=pods-stay`],
  ['#/s/taints?s=evicted', `#/s/taints?ed=${IN_1111.id}&s=evicted`],
  [`#/s/taints?s=evicted&ed=${IN_190.id}`, `#/s/taints?s=evicted&ed=${IN_190.id}`],
  ['#/s/taints?n=2', '#/s/taints?n=2'],
  ['#/s/taints?t=9s&e=12', '#/s/taints?t=9s&e=12'],
  ['#/s/work-queue?s=reconcile', '#/s/work-queue?s=reconcile'],
  ['#/s/playground?t=9s', '#/s/playground?t=9s'],
])("a talk's moment %s opens as %s", (target, link) => {
  expect(getPartLink({ kind: 'moment', target, minutes: 1 })).toBe(link);
});

test('a new moment records the edition that its link opens now', async () => {
  const { link } = await parseLink('#/s/taints');
  const { target } = await createMomentPart(link, 'Start');
  expect(target).toBe(`#/s/taints?ed=${findCurrentEdition('taints').id}`);
});

test.each([
  ['new-pod-avoids-node', 'new-pod-avoids-node'],
  ['evicted', 'pods-stay'],
  ['reserve-gpu', 'pods-stay'],
])("a student who left a talk's part at %s returns to %s in its edition", (left, step) => {
  const part = {
    kind: 'lesson',
    target: 'taints',
    minutes: 1,
    from: 'pods-stay',
    to: 'no-execute',
  };
  const talk = { version: 1, title: '', parts: [part], alone: { name: 'mine', payload: '' } };
  storePartWork('mine', 'lesson taints pods-stay', `#/s/taints?s=${left}`);
  const open = vi.fn(async () => {});
  openPart({ store: createOrreryStore(), address: { open } }, talk, 0);
  expect(open.mock.calls).toMatchObject([[`#/s/taints?s=${step}&ed=${IN_190.id}`, {}]]);
});
