// @vitest-environment happy-dom

import { act, type ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { Findings } from '../../../../src/features/levels/Findings';
import { LevelGoals } from '../../../../src/features/levels/LevelGoals';
import { LevelContext, type OpenLevel } from '../../../../src/features/levels/levelContext';
import { useLevelQuery } from '../../../../src/features/levels/useLevelQuery';
import type { LevelPlay } from '../../../../src/scenario/levels/types';
import { createOrreryStore, type State } from '../../../../src/store/store';
import { partial } from '../../../support/partial';
import { createManualSession, renderAlone, renderHook } from '../../../support/renderAlone';

const toText = (text: string) => ({ en: text, ko: text });
const GOALS = ['a', 'b', 'c'].map((id) => ({ id, text: toText(id), because: toText(`why ${id}`) }));
const LEVEL = partial<OpenLevel>({
  opened: { lab: { goals: GOALS, cause: toText('') } },
  context: { lang: 'en' },
  view: { findPrice: vi.fn(() => ({ text: 'It costs a node.' })) },
});
const inLevel = (element: ReactNode) => <LevelContext value={LEVEL}>{element}</LevelContext>;

function createOpenRun() {
  const store = createOrreryStore();
  store.setState(partial<State>({ run: { input: {} } }));
  return { store, ...createManualSession() };
}

test('a lost level shows the status of each goal, and explains only the first that failed', () => {
  const play = partial<LevelPlay>({
    checklist: { goals: [{ status: 'met' }, { status: 'unmet' }, { status: 'unmet' }] },
  });
  const { container, listTexts } = renderAlone(inLevel(<LevelGoals play={play} />));
  const statuses = [...container.querySelectorAll('li')].map(({ dataset }) => dataset.status);
  expect(statuses).toEqual(['met', 'unmet', 'unmet']);
  expect(listTexts('[role=alert]')).toEqual(['why b']);
});

test.each([
  ['lost', ['It costs a node.']],
  ['solved', []],
] as const)('if the real component has %s the level, winning costs %j', async (status, texts) => {
  const { store, session, answer } = createOpenRun();
  const play = partial<LevelPlay>({ status: 'solved', turns: [], frames: [] });
  const { listTexts } = renderAlone(
    inLevel(<Findings play={play} hasLinks={false} experiment={null} onExperiment={() => {}} />),
    { store, session },
  );
  await answer({ status, frames: [] });
  expect(listTexts('[data-finding=price] p')).toEqual(texts);
});

test('the answer to a replaced request is ignored, and a new worker is asked again', async () => {
  const { store, session, answer, listRequests } = createOpenRun();
  const [first, second] = [{ moves: ['a'] }, { moves: ['b'] }];
  const { read, update } = renderHook(useLevelQuery, first, { store, session });
  update(second);
  await answer('first play');
  expect(read()).toBeNull();
  await answer('second play');
  expect(read()).toEqual({ request: second, play: 'second play' });
  act(() => store.setState({ restartedAt: 1 }));
  expect(listRequests()).toEqual([second]);
});
