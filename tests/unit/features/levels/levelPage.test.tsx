// @vitest-environment happy-dom

/** Plays the level "Elect a leader" on its page, with the real simulation. */

import { flushSync } from 'react-dom';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createLabRun, getLabServices } from '../../../../src/features/labs/labRun';
import type { LabWorkspaceProps } from '../../../../src/features/labs/workspaceProps';
import { LevelList } from '../../../../src/features/levels/LevelList';
import { LevelsPage } from '../../../../src/features/levels/LevelsPage';
import LevelWorkspace from '../../../../src/features/levels/LevelWorkspace';
import { createSession } from '../../../../src/features/playback/session';
import { openLab } from '../../../../src/features/saved-work/openLab';
import { readWork, updateWork } from '../../../../src/features/saved-work/savedWork';
import { followActivity } from '../../../../src/features/talk/followActivity';
import { readPlayedTalk } from '../../../../src/features/talk/playedTalks';
import { leftPartLinks } from '../../../../src/features/talk/talkNavigation';
import { InProcessPlayer } from '../../../../src/player/inProcessPlayer';
import { listMoves, toMoveActions } from '../../../../src/scenario/levels/moves';
import { packActions } from '../../../../src/scenario/packBranches';
import { showVoteCounts } from '../../../../src/store/actions/activity';
import { changeView } from '../../../../src/store/store';
import type { View } from '../../../../src/store/view';
import { WAIT_OPTIONS } from '../../../support/mountApp';
import { partial } from '../../../support/partial';
import { renderAlone } from '../../../support/renderAlone';
import { startApp } from '../../../support/testApp';

// The real module needs the build's plugin for YAML files.
vi.mock('../../../../src/features/catalog/shippedLabs', async () => {
  const { parse } = await import('yaml');
  const { SHIPPED_LEVELS } = await import('../../../support/labs');
  const documents = SHIPPED_LEVELS.filter(({ id }) => /member|taint/.test(id))
    .map(({ text }) => parse(text))
    .sort((a, b) => a.lab.order - b.lab.order);
  const load = async (id: string) => ({
    document: documents.find(({ metadata }) => metadata.name === id),
    revision: 'current',
  });
  return {
    LEVEL_ENTRIES: documents.map(({ metadata: { name, title, summary }, lab }) => ({
      id: name,
      title,
      summary,
      role: lab.takeover.role,
      rule: lab.cause,
      lessons: lab.lessons,
    })),
    loadCurrentRevision: load,
    loadRevision: load,
  };
});

const ID = 'be-member-vote';
const SOLUTION = ['grant', 'reject', 'grant', 'grant', 'reject'];
const VOTE_FOR_BOTH = ['grant', 'grant'];
const GIVE_UP = 'Let etcd try';

afterEach(() => localStorage.clear());

class IdleWorker extends EventTarget {
  postMessage(): void {}
  terminate(): void {}
}

/** A lab's session would use a Web Worker, so it is replaced by one that simulates in process. */
async function openPage(view: Partial<View>) {
  const page = await startApp('#/labs');
  changeView(page.store, { reducedMotion: true, ...view });
  vi.stubGlobal('Worker', IdleWorker);
  const { store, session } = getLabServices(page);
  const clock = { request: () => 0, cancel() {} };
  const createPlayer = () => new InProcessPlayer();
  Object.assign(session, createSession({ store, createPlayer, clock, onLessonStop() {} }));
  return page;
}

interface Options extends Omit<LabWorkspaceProps, 'opened' | 'replayed'> {
  readonly view?: Partial<View>;
  /** The moves of a link that is replayed. */
  readonly linkedMoves?: readonly string[];
  readonly fingerprint?: string;
}

async function showLevel({ view = {}, linkedMoves, fingerprint, ...props }: Options = {}) {
  const result = await openLab({ kind: 'lab', id: ID }, 1);
  const opened = result.status === 'opened' ? result.opened : expect.fail(result.status);
  const level = opened.lab.takeover ?? expect.fail('not a level');
  const replayed = linkedMoves
    ? { actions: toMoveActions(opened.lab, linkedMoves), droppedCount: 0, fingerprint }
    : null;
  const page = await openPage(view);
  const { container, listTexts } = renderAlone(
    <LevelWorkspace {...{ opened, level, replayed, ...props }} />,
    page,
  );
  // The simulation answers in its own time, so the tests wait for the page instead of using `act`.
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false);

  const find = (selector: string, text?: string) =>
    vi.waitFor(
      () =>
        [...container.querySelectorAll<HTMLElement>(selector)].find(
          ({ textContent }) => text === undefined || textContent === text,
        ) ?? expect.fail(`no ${selector} ${text ?? ''} in: ${container.textContent}`),
      WAIT_OPTIONS,
    );
  const waitForMoves = (count: number) => find(`[data-busy=false] .level[data-moves="${count}"]`);
  async function play(moves: readonly string[]): Promise<void> {
    for (const [i, move] of moves.entries()) {
      (await find(`[data-move=${move}]`)).click();
      await waitForMoves(i + 1);
    }
  }
  await find('.level[data-moves]');
  return {
    page,
    store: page.store,
    container,
    listTexts,
    find,
    play,
    waitForMoves,
    press: async (label: string) => (await find('button', label)).click(),
    listButtons: () => listTexts('.level-buttons .btn'),
  };
}

const poll = <T,>(read: () => T) => expect.poll(read, WAIT_OPTIONS);

describe('in practice', () => {
  test('a level starts at its first decision, with its place in the course', async () => {
    const { listTexts, listButtons, find } = await showLevel();
    expect(listTexts('.level-position span, h1')).toEqual(['Level 1 of 4', 'Elect a leader']);
    expect(listTexts('.level-position b')).toEqual(['']);
    expect(listTexts('main .level-sentence')[0]).toMatch(/asks for your vote in term 2/);
    expect(listTexts('.level-task')[0]).toMatch(/^You are one of three etcd members/);
    expect(listTexts('.level-section, .level-pane [role=alert]')).toEqual([]);
    expect(listButtons()).toEqual(['Undo', 'Hint', GIVE_UP]);
    expect((await find('button', 'Undo')).getAttribute('aria-disabled')).toBe('true');
  });

  test('hints are uncovered and saved one by one, until none is left', async () => {
    const { press, listTexts, listButtons } = await showLevel();
    for (const count of [1, 2]) {
      await press('Hint');
      await poll(() => listTexts('.labs-hints li')).toHaveLength(count);
    }
    expect(listButtons()).toEqual(['Undo', GIVE_UP]);
    expect(readWork(ID, 1).hints).toBe(2);
  });

  test('voting for both candidates loses, and Undo and Try again lead back', async () => {
    const { play, press, listTexts, waitForMoves } = await showLevel();
    await play(VOTE_FOR_BOTH);
    expect(listTexts('.level-position b')).toEqual(['Lost']);
    expect(listTexts('.level-buttons .primary')).toEqual(['Undo']);
    expect(listTexts('.level-controls button')).toEqual(['Open the cluster', 'Replay']);
    expect(listTexts('.level-moves li')).toHaveLength(2);
    expect(readWork(ID, 1)).toMatchObject({ isSolved: false, actions: { length: 2 } });
    await press('Undo');
    await waitForMoves(1);
    await press('2Reject');
    await waitForMoves(2);
    await press('2Reject');
    await waitForMoves(3);
    await press('Try again');
    await waitForMoves(0);
  });

  test('a move is saved and drawn at once, and no second one is taken before its result', async () => {
    const { find, listTexts, waitForMoves } = await showLevel();
    const [grant, reject] = [await find('[data-move=grant]'), await find('[data-move=reject]')];
    flushSync(() => grant.click());
    expect(readWork(ID, 1).actions).toHaveLength(1);
    expect(listTexts('[data-busy=true] [data-chosen]')).toEqual(['1Grant the vote']);
    reject.click();
    await waitForMoves(1);
    expect(JSON.stringify(readWork(ID, 1).actions)).not.toContain('reject');
  });

  test('a digit makes a move, but only an existing one, and only while the board is shown', async () => {
    const { press, find, waitForMoves } = await showLevel();
    const pressKey = (key: string) =>
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    pressKey('3');
    await press(GIVE_UP);
    await find('[data-finding=rule]');
    pressKey('1');
    expect(readWork(ID, 1).actions).toEqual([]);
    await press('Back to your move');
    await find('[data-move=reject]');
    pressKey('2');
    await waitForMoves(1);
    expect(JSON.stringify(readWork(ID, 1).actions)).toContain('reject');
  });

  test('each of two quick presses of Undo takes a move back', async () => {
    const { play, find, waitForMoves } = await showLevel();
    await play(SOLUTION.slice(0, 3));
    const undo = await find('button', 'Undo');
    undo.click();
    undo.click();
    await waitForMoves(1);
    expect(readWork(ID, 1).actions).toHaveLength(1);
  });

  test("Undo drops a link's moves that match no decision, with the last that does", async () => {
    const { find, press, waitForMoves } = await showLevel({ linkedMoves: ['grant', 'x', 'y'] });
    await find('.labs-workspace > p[role=status]:not([data-replaying])');
    await press('Undo');
    await waitForMoves(0);
  });

  test('solving is saved, leads on to the comparison, and offers the next level', async () => {
    const { play, press, find, listTexts, listButtons } = await showLevel();
    await play(SOLUTION);
    await poll(() => readWork(ID, 1).isSolved).toBe(true);
    expect(listTexts('.level-task, .labs-hints')).toEqual([]);
    expect(listButtons()).toEqual(['Undo', 'Try again', 'Next level']);
    expect((await find('a', 'Next level')).getAttribute('href')).toBe('#/lab/be-member-log');
    await find('a[href*="seed=2"]', 'Try again');
    await find('.level-sentence', 'You and etcd both met every goal.');
    expect(listTexts('.level-switch [aria-pressed=true]')).toEqual(['Side by side']);
    await press('What happened');
    await find('[data-film]');
  });

  test('giving up is saved and shows the real component, and the student can go on', async () => {
    const { press, find } = await showLevel();
    await press(GIVE_UP);
    await find('.level-sentence', 'With the same start, etcd met every goal.');
    await find('[data-finding=rule]');
    expect(readWork(ID, 1).hasGivenUp).toBe(true);
    await press('Back to your move');
    await find('[data-move=grant]');
  });

  test("the first sentence of each rule found in the role's other levels is shown", async () => {
    for (const id of [ID, 'be-member-log', 'be-scheduler-taint'])
      updateWork(id, 7, { isSolved: true });
    updateWork('be-member-read', 7, { hints: 1 });
    const { listTexts } = await showLevel();
    expect(listTexts('.level-rules p')).toEqual([
      'Vote only for a log that is at least as up-to-date as yours.',
    ]);
  });

  test("a link's moves are replayed without being saved", async () => {
    const { find, listButtons } = await showLevel({ linkedMoves: SOLUTION });
    await find('[data-replaying]');
    await find('.level[data-status=solved]');
    expect(listButtons()).toEqual(['Undo', 'Try again', 'Next level']);
    await find('button', 'Try again');
    expect(readWork(ID, 1)).toMatchObject({ isSolved: false, actions: [] });
  });
});

test.each([
  ['exam', ['Undo', 'Try again'], 0, []],
  ['assignment', ['Undo', 'Try again', 'Hint'], 1, []],
  ['preview', ['Undo', 'Try again', 'Hint', GIVE_UP], 0, ['Open the cluster']],
  ['talk', ['Undo', 'Hint', GIVE_UP], 0, ['Open the cluster']],
] as const)('a lost level in the mode %s offers %j', async (mode, buttons, hintCount, controls) => {
  updateWork(ID, 1, { hints: 1 });
  const { play, listButtons, listTexts } = await showLevel({ mode });
  await play(VOTE_FOR_BOTH);
  expect(listButtons()).toEqual(buttons);
  expect(listTexts('.labs-hints li')).toHaveLength(hintCount);
  expect(listTexts('.level-controls button')).toEqual([...controls, 'Replay']);
  expect(listTexts('main')).toHaveLength(mode === 'preview' ? 0 : 1);
  const isSaved = mode === 'exam' || mode === 'assignment';
  expect(readWork(ID, 1).actions).toHaveLength(isSaved ? 2 : 0);
});

test('the cluster opens with the moves so far, which are still there afterwards', async () => {
  const { play, press, find, waitForMoves } = await showLevel({ mode: 'preview' });
  await play(VOTE_FOR_BOTH);
  await press('Open the cluster');
  await find(`[data-lab=${ID}] .labs-task`);
  await press('Back to the level');
  await waitForMoves(2);
});

test('an embedding page gets a judgment only once the level is over', async () => {
  const { play, find, listTexts } = await showLevel({
    hasTitle: false,
    renderExtra: ({ judgment }) => <output>{String(judgment?.passed)}</output>,
  });
  expect(listTexts('h1, output')).toEqual(['undefined']);
  await play(VOTE_FOR_BOTH);
  await find('output', 'false');
});

describe('when work is saved while the run opens', () => {
  async function startRun() {
    const result = await openLab({ kind: 'lab', id: ID }, 1);
    const opened = result.status === 'opened' ? result.opened : expect.fail(result.status);
    const page = await openPage({});
    const { store, session } = getLabServices(page);
    const open = vi.spyOn(session, 'open');
    const run = createLabRun(page, opened, null);
    onTestFinished(run.start());
    const actions = toMoveActions(opened.lab, ['grant']);
    return { run, open, actions, revision: opened.revision, store };
  }

  test("another tab's work is opened", async () => {
    const { actions, revision, store } = await startRun();
    updateWork(ID, 1, { actions: packActions(actions), revision });
    await poll(() => listMoves(store.getState().run?.input.actions ?? [])).toEqual(['grant']);
  });

  test("starting over does not erase another tab's newer work", async () => {
    const { run, actions, revision, store } = await startRun();
    await poll(() => store.getState().run?.isComplete).toBe(true);
    const stopListening = store.subscribe(({ playback }) => {
      if (playback.state !== 'loading') return;
      stopListening();
      updateWork(ID, 1, { actions: packActions(actions), revision });
    });
    await run.startOver();
    await poll(() => store.getState().run?.input.actions.length).toBe(1);
    expect(readWork(ID, 1).actions).toHaveLength(1);
  });

  test("this tab's work is neither opened twice nor replaced", async () => {
    const { run, actions, store } = await startRun();
    const changes = new Set<{ readonly kind: string } | undefined>();
    changes.add(store.getState().request.run?.change);
    store.subscribe(({ request }) => request.run && changes.add(request.run.change));
    run.editActions(() => actions);
    await poll(() => store.getState().run?.input.actions.length).toBe(1);
    expect([...changes].map((change) => change?.kind)).toEqual(['run', 'branch']);
    expect(readWork(ID, 1).actions).toHaveLength(1);
  });
});

describe('in a talk', () => {
  test('a move is kept for Back before it has been simulated', async () => {
    const part = { kind: 'lab', target: ID, minutes: 1 } as const;
    const talk = { version: 1, title: '', parts: [part], index: 0 } as const;
    const { page, find } = await showLevel({ mode: 'talk', view: { talk } });
    onTestFinished(followActivity(page, talk));
    vi.stubGlobal('location', { hash: `#/lab/${ID}`, search: '' });
    vi.spyOn(InProcessPlayer.prototype, 'query').mockReturnValue(new Promise(() => {}));
    onTestFinished(() => void vi.restoreAllMocks());
    (await find('[data-move=grant]')).click();
    await poll(() => leftPartLinks.get(part)).toMatch(/^#\/lab\/be-member-vote\?.*a=/);
  });

  test('kept work gets a fingerprint, and a replay that differs from it says so', async () => {
    const part = { kind: 'lab', target: ID, minutes: 1 } as const;
    const talk = { version: 1, title: '', parts: [part], index: 0 } as const;
    const { page, store, play } = await showLevel({ mode: 'talk', view: { talk } });
    onTestFinished(followActivity(page, talk));
    vi.stubGlobal('location', { hash: `#/lab/${ID}`, search: '' });
    await play(['grant']);
    await poll(() => store.getState().view.levelPoll?.link).toMatch(/[?&]h=t/);
    await poll(() => leftPartLinks.get(part)).toMatch(/[?&]h=t/);
    const [, fingerprint = ''] = /[?&]h=(\w+)/.exec(leftPartLinks.get(part) ?? '') ?? [];
    for (const [move, noticeCount] of [
      ['grant', 0],
      ['reject', 1],
    ] as const) {
      const replay = await showLevel({ mode: 'talk', linkedMoves: [move], fingerprint });
      await replay.waitForMoves(1);
      await getLabServices(replay.page).session.waitUntilSettled();
      await poll(() => replay.listTexts('[data-notice=mismatch]')).toHaveLength(noticeCount);
    }
  });

  test.each([
    { votes: 3, move: 'reject=true' },
    { votes: 0, move: 'reject=false' },
  ])(
    'with $votes votes to reject, Next plays $move, and Back undoes it',
    async ({ votes, move }) => {
      const { store, listTexts, waitForMoves } = await showLevel({ mode: 'talk' });
      await poll(() => store.getState().view.levelPoll).not.toBeNull();
      const reject = JSON.stringify({ kind: 'choice', option: 1 });
      showVoteCounts(store, { [`1/${store.getState().activity?.position}`]: { [reject]: votes } });
      expect(await store.getState().activity?.back()).toBe(false);
      await store.getState().activity?.next();
      await waitForMoves(1);
      expect(listTexts('.level-moves li').join()).toContain(move);
      expect(await store.getState().activity?.back()).toBe(true);
      await waitForMoves(0);
    },
  );

  test('each decision is a new poll, the clicker plays it, and the end closes it', async () => {
    const { store, find, waitForMoves, listButtons } = await showLevel({
      mode: 'talk',
      view: { classroom: 'class' },
    });
    const readPoll = () => store.getState().view.levelPoll;
    await poll(readPoll).toMatchObject({ options: ['Grant the vote', 'Reject'] });
    await poll(listButtons).toContain('Show the votes');
    const firstId = readPoll()?.id;
    await store.getState().activity?.next();
    await waitForMoves(1);
    await poll(() => readPoll()?.link).toMatch(/[?&]a=/);
    expect([firstId, '']).not.toContain(readPoll()?.id);
    (await find('[data-move=grant]')).click();
    await poll(readPoll).toMatchObject({ id: '', options: [] });
  });

  test('a level that is only practiced asks the class nothing', async () => {
    const { store, play } = await showLevel({ view: { classroom: 'class' } });
    await play(VOTE_FOR_BOTH);
    expect(store.getState().view.levelPoll).toBeNull();
  });

  test('a phone that follows the class votes, and can neither move, undo nor give up', async () => {
    const { store, find, listButtons, waitForMoves } = await showLevel({
      mode: 'talk',
      view: { role: 'follower', isLed: true },
      linkedMoves: ['grant'],
    });
    await poll(() => store.getState().view.levelPoll).not.toBeNull();
    await new Promise((resolve) => setTimeout(resolve, 0));
    (await find('[data-move=reject]')).click();
    await find('[data-move=reject][data-chosen]');
    await waitForMoves(1);
    expect(store.getState().view.levelVote?.option).toBe(1);
    expect(listButtons()).toEqual(['Undo', 'Hint']);
    await find('[aria-disabled=true]', 'Undo');
  });

  test.each([
    { moves: VOTE_FOR_BOTH, isRight: false, chosen: /^Each candidate counted its own vote/ },
    { moves: SOLUTION, isRight: true, chosen: /^$/ },
  ])('played alone, the result of $moves is kept for its ending', async (row) => {
    const talk = partial<NonNullable<View['talk']>>({
      parts: [{ kind: 'lab', target: ID }],
      index: 0,
      alone: { name: 'elections' },
    });
    const { play, listTexts, page } = await showLevel({ mode: 'talk', view: { talk } });
    onTestFinished(followActivity(page, talk));
    await play(row.moves);
    await poll(() => readPlayedTalk('elections').answers).toMatchObject([
      {
        question: 'Elect a leader',
        isRight: row.isRight,
        chosen: expect.stringMatching(row.chosen),
        correct: expect.stringMatching(/^Vote once in each term/),
      },
    ]);
    expect(listTexts('.level-position span')).toEqual([]);
    expect(listTexts('button')).not.toContain('Open the cluster');
  });
});

test('the list groups the levels by role, and names the progress of those that were begun', () => {
  updateWork('be-member-vote', 1, { isSolved: true });
  updateWork('be-member-log', 1, { hints: 1 });
  const { listTexts } = renderAlone(<LevelList />);
  expect(listTexts('.tone-etcd h3')).toEqual(['Be an etcd member', 'Be a replica']);
  expect(listTexts('.tone-scheduler [data-level^=be-scheduler]')).toEqual(
    listTexts('.tone-scheduler [data-level]'),
  );
  expect(listTexts('.tone-etcd a[href="#/lab/be-member-vote"]')).toEqual([
    'Elect a leader, Solved',
  ]);
  expect(listTexts('.sr-only')).toEqual([', Solved', ', In progress']);
});

test.each([
  ['en', 'Be the component'],
  ['ko', '컴포넌트 되어 보기'],
] as const)('in %s, the page of all levels is titled "%s"', async (lang, title) => {
  const page = await startApp('#/levels');
  changeView(page.store, { lang });
  const { listTexts } = renderAlone(<LevelsPage />, page);
  expect(listTexts('h1')).toEqual([title]);
  expect(document.title).toBe(`${title} · Orrery`);
  expect(listTexts('main#stage [data-level=be-member-vote]')).toHaveLength(1);
});
