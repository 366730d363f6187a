// @vitest-environment happy-dom

/** Plays the level "Elect a leader" on its page, with the real simulation. */

import { flushSync } from 'react-dom';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createLabRun, getLabServices } from '../../../../../src/features/activities/labs/labRun';
import type { LabWorkspaceProps } from '../../../../../src/features/activities/labs/workspaceProps';
import { LevelList } from '../../../../../src/features/activities/levels/LevelList';
import LevelWorkspace from '../../../../../src/features/activities/levels/LevelWorkspace';
import { createSession } from '../../../../../src/features/session/playback/session';
import { openLab } from '../../../../../src/features/session/saved-work/openLab';
import { readPlayedTalk } from '../../../../../src/features/session/saved-work/playedTalks';
import { readWork, updateWork } from '../../../../../src/features/session/saved-work/savedWork';
import { followActivity } from '../../../../../src/features/teaching/talk/followActivity';
import { leftParts } from '../../../../../src/features/teaching/talk/talkNavigation';
import { listMoves, toMoveActions } from '../../../../../src/scenario/run/levelMoves';
import { packActions } from '../../../../../src/scenario/saved-work/packBranches';
import { showVoteCounts } from '../../../../../src/store/actions/activity';
import { changeView } from '../../../../../src/store/store';
import type { View } from '../../../../../src/store/view';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';
import { stubElementSize } from '../../../../support/elementSize';
import { WAIT_OPTIONS } from '../../../../support/mountApp';
import { partial } from '../../../../support/partial';
import { renderAlone } from '../../../../support/renderAlone';
import { startApp } from '../../../../support/testApp';

// The real module needs the build's plugin for YAML files.
vi.mock('../../../../../src/features/session/catalog/shippedLabs', async () => {
  const { parse } = await import('yaml');
  const { SHIPPED_LEVELS } = await import('../../../../support/labs');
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

const click = (element: Element, detail = 0) =>
  element.dispatchEvent(new MouseEvent('click', { bubbles: true, detail }));
const pressKey = (key: string) =>
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));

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
  stubElementSize(1180, 440);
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
  async function skipFilm(): Promise<void> {
    await find('[data-phase=film]');
    pressKey('1');
    await find('[data-busy=false] .level:not([data-phase=film])');
  }
  async function openDetails(): Promise<unknown[]> {
    (await find('button', 'Details')).click();
    await find('dialog[open]');
    return listTexts('dialog .btn');
  }
  async function play(moves: readonly string[]): Promise<void> {
    for (const move of moves) {
      click(await find(`[data-move=${move}]`));
      await skipFilm();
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
    skipFilm,
    openDetails,
    waitForMoves,
    press: async (label: string) => (await find('button', label)).click(),
    listButtons: () => listTexts('.frame-footer button:not([role=radio])'),
  };
}

const poll = <T,>(read: () => T) => expect.poll(read, WAIT_OPTIONS);

describe('in practice', () => {
  test('a level starts at its first decision, with its goals and its place in the course', async () => {
    const { listTexts, listButtons, find, openDetails } = await showLevel();
    expect(listTexts('h1, .track-caption')).toEqual(['Elect a leader', 'Level 1 of 4']);
    expect(listTexts('main .level-sentence')[0]).toMatch(/wants your vote .* 2/);
    expect(listTexts('[data-frame=sentence] [data-goal]')).toHaveLength(3);
    expect(listButtons()).toEqual(['Undo', 'Hint', 'Details', 'Show me']);
    await find('button:disabled', 'Undo');
    await openDetails();
    expect(listTexts('dialog p')[0]).toMatch(/^You are one of three etcd members/);
  });

  test('a second press does not replace a move that still waits for its turn', async () => {
    const { page, find, waitForMoves } = await showLevel();
    const { session, store } = getLabServices(page);
    const [grant, reject] = [await find('[data-move=grant]'), await find('[data-move=reject]')];
    let release = () => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    void session.enqueue(() => released);
    for (const handle of [grant, reject]) {
      flushSync(() => click(handle));
      await poll(() => handle.hasAttribute('data-pressed')).toBe(false);
    }
    release();
    await session.enqueue(() => {});
    await waitForMoves(1);
    expect(listMoves(store.getState().run?.input.actions ?? [])).toEqual(['grant']);
  });

  test('hints are shown and saved one by one, put away, and come round again', async () => {
    const { find, listTexts } = await showLevel();
    const button = await find('button', 'Hint');
    const hints = [1, 2, 2, 2].flatMap((count) => {
      flushSync(() => button.click());
      expect(readWork(ID, 1).hints).toBe(count);
      return listTexts('[data-hint]');
    });
    expect(hints.map((hint) => hints.indexOf(hint))).toEqual([0, 1, 0]);
  });

  test('voting for both candidates loses after its film, and Undo and Try again lead back', async () => {
    const { play, press, find, listTexts, waitForMoves, skipFilm } = await showLevel();
    await play(['grant']);
    click(await find('[data-move=grant]'));
    await waitForMoves(2);
    const forward = await find('[data-phase=film] [data-frame=forward]');
    while (forward.textContent === 'Next') {
      expect(listTexts('b[data-status], [data-status=unmet], [data-move]')).toEqual([]);
      flushSync(() => forward.click());
    }
    expect(listTexts('b[data-status]')).toEqual(['Lost']);
    expect(listTexts('.level-sentence')[0]).toMatch(/^Each candidate counted its own vote/);
    expect(readWork(ID, 1)).toMatchObject({ isSolved: false, actions: { length: 2 } });
    await press('Undo');
    await find('[data-moves="1"][data-phase=turn]');
    pressKey('1');
    await skipFilm();
    await press('Try again');
    await waitForMoves(0);
  });

  test('a move is saved at once, and no second one is taken before its film is over', async () => {
    const { find, listTexts, skipFilm } = await showLevel();
    const grant = await find('[data-move=grant]');
    flushSync(() => click(grant));
    expect(readWork(ID, 1).actions).toHaveLength(1);
    expect(listTexts('[data-move]')).toEqual([]);
    pressKey('2');
    await skipFilm();
    click(await find('button', 'Show me'), 2);
    expect(readWork(ID, 1).actions).toHaveLength(1);
    expect(JSON.stringify(readWork(ID, 1).actions)).not.toContain('reject');
  });

  test('giving up is saved and shows the real component; a digit moves only on the board', async () => {
    const { press, find, waitForMoves, openDetails } = await showLevel();
    pressKey('3');
    await openDetails();
    await press(GIVE_UP);
    await find('[data-phase=rule] [data-side=component] [data-status=solved]');
    pressKey('1');
    expect(readWork(ID, 1)).toMatchObject({ actions: [], hasGivenUp: true });
    await press('Back');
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

  test("solving is saved, and a win that equals the component's is shown once", async () => {
    const { play, find, listTexts, openDetails } = await showLevel();
    await play(SOLUTION);
    await poll(() => readWork(ID, 1).isSolved).toBe(true);
    expect(listTexts('[data-finding=rule]')[0]).toMatch(/^Vote at most once/);
    expect(listTexts('.level-drawing')).toHaveLength(1);
    await find('button', 'Next level');
    await openDetails();
    await find('a[href*="seed=2"]', 'Try a variation');
  });

  test("such a win is compared with the student's own lost try", async () => {
    const { play, press, listTexts } = await showLevel();
    await play(VOTE_FOR_BOTH);
    await press('Undo');
    await play(SOLUTION.slice(1));
    expect(listTexts('[data-side] b')).toEqual(['Your run', 'Your lost try']);
  });

  test('a try with a shown move counts neither here nor for an embedding page, but the next does', async () => {
    const { play, press, find, skipFilm, openDetails } = await showLevel({
      renderExtra: ({ checklist }) => <output>{String(checklist?.passed)}</output>,
    });
    await press('Show me');
    await skipFilm();
    await play(SOLUTION.slice(1));
    await find('b', 'Solved with help');
    await find('output', 'false');
    await openDetails();
    expect(readWork(ID, 1)).toMatchObject({ isSolved: false, hasGivenUp: true });
    await press('Start over');
    await play(SOLUTION);
    await find('output', 'true');
    await poll(() => readWork(ID, 1).isSolved).toBe(true);
  });

  test("the first sentence of each rule found in the role's other levels is shown", async () => {
    for (const id of [ID, 'be-member-log', 'be-scheduler-taint'])
      updateWork(id, 7, { isSolved: true });
    updateWork('be-member-read', 7, { hints: 1 });
    const { listTexts, openDetails } = await showLevel();
    await openDetails();
    expect(listTexts('.level-rules p')).toEqual([
      'Vote only for a log that is at least as up-to-date as yours.',
    ]);
  });

  test("a link's moves are replayed without being saved", async () => {
    const { find } = await showLevel({ linkedMoves: SOLUTION });
    await find('[data-replaying]');
    await find('.level[data-status=solved]');
    await find('button', 'Next level');
    expect(readWork(ID, 1)).toMatchObject({ isSolved: false, actions: [] });
  });
});

test.each([
  ['exam', ['Undo', 'Details', 'Your move'], []],
  ['assignment', ['Undo', 'Hint', 'Details', 'Your move'], []],
  ['preview', ['Undo', 'Hint', 'Details', 'Show me'], [GIVE_UP, 'Open the cluster']],
  ['talk', ['Undo', 'Hint', 'Details', 'Show me'], [GIVE_UP, 'Open the cluster']],
] as const)('the mode %s offers %j, and after a loss %j', async (mode, buttons, extras) => {
  const { play, listButtons, listTexts, openDetails } = await showLevel({ mode });
  expect(listButtons()).toEqual(buttons);
  await play(VOTE_FOR_BOTH);
  expect(await openDetails()).toEqual(['Replay', 'Start over', ...extras, 'Close']);
  expect(listTexts('main')).toHaveLength(mode === 'preview' ? 0 : 1);
  const isSaved = mode === 'exam' || mode === 'assignment';
  expect(readWork(ID, 1).actions).toHaveLength(isSaved ? 2 : 0);
});

test('Undo takes back Start over', async () => {
  const { play, press, openDetails, waitForMoves } = await showLevel();
  await play(VOTE_FOR_BOTH);
  await openDetails();
  await press('Start over');
  await waitForMoves(0);
  await press('Undo');
  await waitForMoves(2);
});

test('the cluster opens with the moves so far, which are still there afterwards', async () => {
  const { play, press, find, waitForMoves } = await showLevel({ mode: 'preview' });
  await play(VOTE_FOR_BOTH);
  await press('Details');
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
    void run.editActions(() => actions);
    await poll(() => store.getState().run?.input.actions.length).toBe(1);
    expect([...changes].map((change) => change?.kind)).toEqual(['run', 'branch']);
    expect(readWork(ID, 1).actions).toHaveLength(1);
  });
});

describe('in a talk', () => {
  afterEach(() => leftParts.clear());

  test('a move is kept for Back before it has been simulated', async () => {
    const part = { kind: 'lab', target: ID, minutes: 1 } as const;
    const talk = { version: 1, title: '', parts: [part], index: 0 } as const;
    const { page, find } = await showLevel({ mode: 'talk', view: { talk } });
    onTestFinished(followActivity(page, talk));
    vi.stubGlobal('location', { hash: `#/lab/${ID}`, search: '' });
    vi.spyOn(InProcessPlayer.prototype, 'query').mockReturnValue(new Promise(() => {}));
    onTestFinished(() => void vi.restoreAllMocks());
    click(await find('[data-move=grant]'));
    await poll(() => leftParts.get(0)?.link).toMatch(/^#\/lab\/be-member-vote\?.*a=/);
  });

  test('kept work gets a fingerprint, and a replay that differs from it says so', async () => {
    const part = { kind: 'lab', target: ID, minutes: 1 } as const;
    const talk = { version: 1, title: '', parts: [part], index: 0 } as const;
    const { page, store, play } = await showLevel({ mode: 'talk', view: { talk } });
    onTestFinished(followActivity(page, talk));
    vi.stubGlobal('location', { hash: `#/lab/${ID}`, search: '' });
    await play(['grant']);
    await poll(() => store.getState().view.levelPoll?.link).toMatch(/[?&]h=t/);
    await poll(() => leftParts.get(0)?.link).toMatch(/[?&]h=t/);
    const [, fingerprint = ''] = /[?&]h=(\w+)/.exec(leftParts.get(0)?.link ?? '') ?? [];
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
      const { store, listTexts, waitForMoves, openDetails } = await showLevel({ mode: 'talk' });
      await poll(() => store.getState().view.levelPoll).not.toBeNull();
      const reject = JSON.stringify({ kind: 'choice', option: 1 });
      showVoteCounts(store, { [`1/${store.getState().activity?.position}`]: { [reject]: votes } });
      expect(await store.getState().activity?.back()).toBe(false);
      await store.getState().activity?.next();
      await waitForMoves(1);
      await openDetails();
      expect(listTexts('.level-moves li').join()).toContain(move);
      expect(await store.getState().activity?.back()).toBe(true);
      await waitForMoves(0);
    },
  );

  test('each decision is a new poll, the clicker plays it, and the end closes it', async () => {
    const { store, play, skipFilm, listButtons } = await showLevel({
      mode: 'talk',
      view: { classroom: 'class' },
    });
    const readPoll = () => store.getState().view.levelPoll;
    await poll(readPoll).toMatchObject({ options: ['Give vote', 'Reject'] });
    await poll(listButtons).toContain('Show the votes');
    const firstId = readPoll()?.id;
    await store.getState().activity?.next();
    await skipFilm();
    await poll(() => readPoll()?.link).toMatch(/[?&]a=/);
    expect([firstId, '']).not.toContain(readPoll()?.id);
    await play(['grant']);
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
    click(await find('[data-move=reject]'));
    await find('[data-move=reject][aria-pressed=true]');
    await waitForMoves(1);
    expect(store.getState().view.levelVote?.option).toBe(1);
    expect(listButtons()).toEqual([]);
    expect(await store.getState().activity?.back()).toBe(false);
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
    const { play, openDetails, page } = await showLevel({ mode: 'talk', view: { talk } });
    onTestFinished(followActivity(page, talk));
    await play(row.moves);
    await poll(() => readPlayedTalk('elections').answers).toMatchObject([
      {
        question: 'Elect a leader',
        isRight: row.isRight,
        chosen: expect.stringMatching(row.chosen),
        correct: expect.stringMatching(/^Vote at most once/),
      },
    ]);
    expect(await openDetails()).not.toContain('Open the cluster');
  });
});

test('the list groups the levels by role, and names the progress of those that were begun', () => {
  updateWork('be-member-vote', 1, { isSolved: true });
  updateWork('be-member-log', 1, { hints: 1 });
  const { listTexts } = renderAlone(<LevelList />);
  expect(listTexts('.tone-etcd h4')).toEqual(['Be an etcd member', 'Be a replica']);
  expect(listTexts('.tone-scheduler [data-level^=be-scheduler]')).toEqual(
    listTexts('.tone-scheduler [data-level]'),
  );
  expect(listTexts('.tone-etcd a[href="#/lab/be-member-vote"]')).toEqual([
    'Elect a leader, Solved',
  ]);
  expect(listTexts('.sr-only')).toEqual([', Solved', ', In progress']);
});
