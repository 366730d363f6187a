// @vitest-environment happy-dom

/** The parts of a level's page, with given plays and a role whose pictures are plain words. */

import { act, type ReactNode } from 'react';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Comparison } from '../../../../src/features/levels/Comparison';
import { DecisionBoard } from '../../../../src/features/levels/DecisionBoard';
import { LevelContext, type OpenLevel } from '../../../../src/features/levels/levelContext';
import { levelTexts } from '../../../../src/features/levels/levelTexts';
import { MoveList } from '../../../../src/features/levels/MoveList';
import { Reveal } from '../../../../src/features/levels/Reveal';
import type { Orrery } from '../../../../src/hooks/useOrrery';
import type { LevelRequest } from '../../../../src/scenario/levels/playLevel';
import type { LevelPlay, PlayedTurn } from '../../../../src/scenario/levels/types';
import { createOrreryStore, type State } from '../../../../src/store/store';
import { type Price, type RoleView, toMoveId } from '../../../../src/views/levels/roleView';
import { area } from '../../../../src/viz/geometry';
import { createBoxMark } from '../../../../src/viz/kit/box';
import { stubElementSize } from '../../../support/elementSize';
import { partial } from '../../../support/partial';
import { renderAlone } from '../../../support/renderAlone';

const createMark = (id: string, text = '') =>
  createBoxMark({ id, label: id, text, variant: 'plain' }, area(0, 0, 600, 20));

const VIEW: Partial<RoleView> = {
  getTone: () => 'etcd',
  describeOption: (_, option) => option,
  describeMove: ({ choice }) => `chose \`${choice}\``,
  describePicture: (picture) => String(picture),
  summarize: (picture) => String(picture),
  layoutBoard: ({ picture }) => ({ marks: [createMark(toMoveId('drawn'), String(picture))] }),
  layoutPicture: ({ picture, turns, isStudents, differingMove }) => [
    createMark('picture', [picture, turns.length, isStudents, differingMove].join()),
  ],
};

function renderInLevel(element: ReactNode, view = {}, services: Partial<Orrery> = {}) {
  const level = partial<OpenLevel>({
    opened: { scenario: {} },
    level: { dials: [] },
    view: { ...VIEW, ...view },
    context: { lang: 'en' },
    realName: 'etcd',
  });
  stubElementSize(800, 500);
  return renderAlone(<LevelContext value={level}>{element}</LevelContext>, services);
}

/** The second of its two moves is not the real component's. */
const createPlay = (status: LevelPlay['status'], picture: string) =>
  partial<LevelPlay>({
    status,
    turns: ['a', 'b'].map((choice) => ({ choice, componentChoice: 'a' })),
    frames: [
      { picture: 'start', moveCount: 0 },
      { picture: 'first move', moveCount: 1 },
      { picture: 'last move', moveCount: 2 },
      { picture, moveCount: 2 },
    ],
  });

describe('the comparison', () => {
  function compare(status: LevelPlay['status'], experiment: Price['experiment'] | null = null) {
    const store = createOrreryStore();
    store.setState(partial<State>({ run: { input: {} } }));
    const query = async (_: string, { moves, aftermath }: LevelRequest) =>
      createPlay('lost', aftermath ? `after ${moves?.join('') ?? 'its own moves'}` : 'theirs');
    const session = { query } as unknown as Orrery['session'];
    const play = createPlay(status, 'yours');
    const page = renderInLevel(<Comparison {...{ play, experiment }} controls={null} />, VIEW, {
      store,
      session,
    });
    return { ...page, settle: () => act(async () => {}) };
  }

  test('waits for the real component, and then draws the last frame of each side', async () => {
    const { listTexts, settle } = compare('solved');
    expect(listTexts('.level-sentence')).toEqual(['Simulating…']);
    expect(listTexts('[aria-busy=true] h2')).toEqual(['etcd']);
    await settle();
    expect(listTexts('.level-sentence')).toEqual(['You met every goal, and etcd did not.']);
    expect(listTexts('[data-status]:not([hidden])')).toEqual(['Solved: ✓ yours', 'Lost: ✕ theirs']);
    expect(listTexts('[data-side=student] text')).toEqual(['yours,2,true,1']);
    expect(listTexts('[data-side=component] text')).toEqual(['theirs,2,false,1']);
  });

  test('has no result for a student who is not done', async () => {
    const { listTexts, settle } = compare('waiting');
    await settle();
    expect(listTexts('[data-side=student] [data-status]')[0]).toMatch(/so far$/);
    expect(listTexts('.level-sentence')[0]).toMatch(/Can you do better\?$/);
  });

  test("runs an experiment on both sides, and hides the level's results meanwhile", async () => {
    const experiment = partial<NonNullable<Price['experiment']>>({ result: 'You lose more.' });
    const { listTexts, settle } = compare('solved', experiment);
    await settle();
    expect(listTexts('.level-sentence')).toEqual(['You lose more.']);
    expect(listTexts('text')).toEqual(['after ab,2,true,1', 'after its own moves,2,false,1']);
    expect(listTexts('[data-status]:not([hidden])')).toEqual([]);
  });

  test.each([
    ['en', true, 'meets every goal'],
    ['en', false, 'misses a goal'],
    ['ko', true, '달성'],
    ['ko', false, '놓쳐요'],
  ] as const)('says in %s whether other settings win (%s)', (lang, isSolved, words) => {
    expect(levelTexts[lang].verdicts.turned('etcd', isSolved)).toContain(words);
  });
});

describe('the reveal', () => {
  function reveal(revealsFromStart: boolean) {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const [onEnd, onReplay] = [vi.fn(), vi.fn()];
    const play = createPlay('solved', 'end');
    const page = renderInLevel(<Reveal {...{ play, onEnd, onReplay }} controls={null} />, {
      revealsFromStart,
    });
    return { ...page, onEnd, onReplay };
  }

  test.each([
    [false, 'last move', 2],
    [true, 'start', 0],
  ])('(from the start: %s) begins at the frame "%s"', (revealsFromStart, picture, moveCount) => {
    const { listTexts } = reveal(revealsFromStart);
    expect(listTexts('[role=status][aria-busy=true]')).toEqual([picture]);
    expect(listTexts('text')).toEqual([`${picture},${moveCount},true,`]);
  });

  test('announces its last frame, rests on it before it ends, and can be replayed', async () => {
    const { listTexts, click, onEnd, onReplay } = reveal(false);
    act(() => void vi.advanceTimersByTime(1_000));
    expect(listTexts('[role=status][aria-busy=false]')).toEqual(['end']);
    act(() => void vi.advanceTimersByTime(1_700));
    expect(onEnd).not.toHaveBeenCalled();
    act(() => void vi.advanceTimersByTime(200));
    expect(onEnd).toHaveBeenCalledOnce();
    await click('[data-film=over] button');
    expect(onReplay).toHaveBeenCalledOnce();
    expect(listTexts('[role=status]')).toEqual(['start']);
  });
});

describe('the board', () => {
  function showBoard(options: readonly string[], chosen: string | null = null) {
    const onMove = vi.fn();
    const props = { play: createPlay('waiting', 'now'), turn: partial<PlayedTurn>({ options }) };
    return { onMove, ...renderInLevel(<DecisionBoard {...{ ...props, chosen, onMove }} />) };
  }

  test('numbers the first nine options if all of them are buttons', async () => {
    const { listTexts, click, onMove } = showBoard([...'abcdefghij'], 'c');
    expect(listTexts('.level-options.large b')).toEqual([...'123456789']);
    expect(listTexts('[data-chosen]')).toEqual(['3c']);
    await click('[data-move=j]');
    expect(onMove).toHaveBeenCalledExactlyOnceWith('j');
  });

  test('draws the latest frame, and numbers nothing if an option is on the drawing', () => {
    const { listTexts } = showBoard(['drawn', 'other']);
    expect(listTexts('text')).toEqual(['now']);
    expect(listTexts('[data-drawn]')).toEqual(['drawn']);
    expect(listTexts('.level-options b')).toEqual([]);
  });
});

test('moves are numbered from 1, each with the requests that it has sent', () => {
  const turns = [
    partial<PlayedTurn>({ choice: 'a', requests: ['POST /a', 'POST /b'] }),
    partial<PlayedTurn>({ choice: 'b', requests: [] }),
  ];
  const { listTexts } = renderInLevel(<MoveList turns={turns} />);
  expect(listTexts('li')).toEqual(['1chose aPOST /a\nPOST /b', '2chose b']);
  expect(listTexts('samp')).toHaveLength(1);
});
