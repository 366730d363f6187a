import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Action } from '../../../../../src/actions/registry';
import { buildLink } from '../../../../../src/features/session/links/buildLink';
import { createSession } from '../../../../../src/features/session/playback/session';
import { formatLink, parseLink } from '../../../../../src/protocols/link/link';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { unpackBranches } from '../../../../../src/scenario/saved-work/unpackBranches';
import { getActionObstacle } from '../../../../../src/store/actionSelectors';
import { getInitialBranchSet } from '../../../../../src/store/branches';
import { findMember } from '../../../../../src/store/selectors';
import { createOrreryStore } from '../../../../../src/store/store';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';

const second = 1_000_000;
const crash = (target: string): Action => ({ do: 'crash', target, signal: 'KILL' });

const minority = parse(readFileSync('public/scenarios/minority-leader.yaml', 'utf8'));
const bilingual = (text: string) => ({ en: text, ko: text });
const questionScenario = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'asking', title: 'Asking' },
  until: '6s',
  lesson: [
    {
      stop: '4s',
      say: bilingual('Four seconds.'),
      ask: {
        kind: 'choice',
        question: bilingual('Who leads?'),
        explain: bilingual('Somebody does.'),
        options: [
          { text: bilingual('one'), if: { path: 'etcd.leaderCount', equals: 1 } },
          { text: bilingual('none') },
        ],
      },
    },
  ],
};

/** Opens a real run in a session that the test steps manually. */
async function openRun(at: number, document: unknown = minority) {
  const read = readDocument(document);
  if (!('scenario' in read)) throw new Error('the scenario is valid');
  const { scenario } = read;
  const store = createOrreryStore();
  const session = createSession({
    store,
    createPlayer: () => new InProcessPlayer(),
    clock: { request: () => 1, cancel: () => {} },
    onLessonStop: () => {},
  });
  const explicit = { lang: false, theme: false, rate: false };
  store.setState({
    place: {
      page: 'stage',
      route: { kind: 'scenario', id: scenario.id },
      explicit,
      notice: null,
    },
  });
  await session.open({
    input: { scenario, seed: scenario.seed, actions: [] },
    branchSet: getInitialBranchSet(scenario, 'en', [], undefined),
    bookmarks: [],
    comparedBranchName: null,
    expectedFingerprint: null,
    moment: { at },
    selection: null,
  });
  await session.waitUntilComputed();
  await session.waitUntilSettled();
  const go = async (to: Parameters<typeof session.pauseAndSeek>[0]) => {
    session.pauseAndSeek(to);
    await session.waitUntilSettled();
  };
  const getFingerprint = async () => (await session.query('fingerprint', {})).fingerprint;
  /** Captures everything that undo must restore. */
  const snapshot = async () => {
    const { instant, branches } = store.getState();
    return [
      instant.at,
      instant.eventCount,
      await getFingerprint(),
      branches.list,
      branches.current,
    ];
  };
  const names = () => store.getState().branches.list.map(({ name }) => name);
  const status = (id: string) => findMember(store.getState().instant.objects, id)?.status;
  return { store, session, scenario, go, print: getFingerprint, look: snapshot, names, status };
}

describe('acting on a run', () => {
  it('applies the action at the displayed instant and keeps the old branch', async () => {
    const { session, store, status, names } = await openRun(3 * second);
    const before = store.getState().run?.timeline;
    await session.act([crash('e4')]);
    expect(status('etcd/e4')).toBe('stopped');
    expect(names()).toEqual(['A', 'B']);
    await session.switchBranch('A');
    await session.waitUntilComputed();
    expect(store.getState().run?.timeline).toEqual(before);
  });

  it('can be undone and redone to the exact event, even in the middle of an instant', async () => {
    const { session, go, look: snapshot } = await openRun(2 * second);
    for (let i = 0; i < 3; i += 1) await go('nextRaw');
    const snapshots = [await snapshot()];
    await session.act([crash('e4')]);
    await go({ at: 4 * second });
    snapshots.push(await snapshot());
    await session.act([{ do: 'restart', target: 'e4' }]);
    await go('next');
    snapshots.push(await snapshot());
    session.renameBranch('B', 'without e4');
    snapshots.push(await snapshot());
    await go({ at: 3 * second });
    snapshots.push(await snapshot());
    await session.act([crash('e5')]);
    await go('next');
    snapshots.push(await snapshot());
    await session.dropBranch('B');
    const last = await snapshot();
    for (const place of [snapshots[5], snapshots[4]]) {
      await session.undo();
      expect(await snapshot()).toEqual(place);
    }
    // A rename is not an event, so undoing it does not move the cursor.
    await session.undo();
    expect((await snapshot()).slice(0, 3)).toEqual(snapshots[4]?.slice(0, 3));
    expect((await snapshot()).slice(3)).toEqual(snapshots[2]?.slice(3));
    for (const place of [snapshots[1], snapshots[0]]) {
      await session.undo();
      expect(await snapshot()).toEqual(place);
    }
    for (let i = 0; i < 5; i += 1) await session.redo();
    expect(await snapshot()).toEqual(last);
  });

  it('pauses when the action creates a branch and keeps playing when it does not', async () => {
    const { session, store, names } = await openRun(3 * second);
    session.play();
    await session.act([crash('e4')]);
    expect(store.getState().playback.state).toBe('paused');
    session.play();
    await session.act([crash('e5')]);
    expect(names()).toEqual(['A', 'B']);
    expect(store.getState().playback.state).toBe('playing');
    session.pause();
  });

  it('extends the run at the very end', async () => {
    const { session, store, names } = await openRun(12 * second);
    await session.act([crash('e1')]);
    expect(names()).toEqual(['A', 'B']);
    expect(store.getState().instant.end.at).toBeGreaterThanOrEqual(24 * second);
  });

  it('is not possible at the very end of an embedded run', async () => {
    const { session, store, names } = await openRun(12 * second);
    store.setState(({ view }) => ({ view: { ...view, role: 'embed' } }));
    expect(getActionObstacle(store.getState())).toBe('end');
    await session.act([crash('e1')]);
    expect(names()).toEqual(['A']);
  });
});

describe('acting while a question is open', () => {
  it('before the question leaves it on the original run; at the question skips it', async () => {
    const { session, store, go, names } = await openRun(3 * second, questionScenario);
    await session.act([crash('e1')]);
    expect(names()).toEqual(['A', 'B']);
    await go('end');
    expect(store.getState().instant.at).toBe(6 * second);
    await session.returnToOriginalRun();
    await go('end');
    expect(store.getState().instant.at).toBe(4 * second);
    expect(store.getState().guesses[0]).toBeUndefined();
    await session.act([crash('e2')]);
    expect(names()).toEqual(['A', 'B', 'C']);
    expect(store.getState().guesses[0]?.state).toBe('skipped');
    await go('end');
    expect(store.getState().instant.at).toBe(6 * second);
  });

  it('clears the correct answer so that the new branch computes its own', async () => {
    const { session, store } = await openRun(3 * second, questionScenario);
    const answer = { kind: 'choice', option: 0, facts: {} } as const;
    store.setState({ guesses: { 0: { state: 'skipped', answer } } });
    await session.act([crash('e1')]);
    expect(store.getState().guesses[0]?.answer).toBeNull();
  });
});

describe('branches in links', () => {
  it('are restored with their letters, names and the current branch', async () => {
    const { session, store, scenario, go } = await openRun(3 * second);
    await session.act([crash('e4')]);
    await go({ at: 2 * second });
    await session.act([crash('e5')]);
    session.renameBranch('C', '둘째');
    await session.dropBranch('B');
    const { branches } = store.getState();
    const { link } = await parseLink(await formatLink(await buildLink(store.getState())));
    const { branches: read, findings } = unpackBranches(link.view.actions, scenario);
    expect(findings).toEqual([]);
    const forest = getInitialBranchSet(scenario, 'en', read, link.view.branch);
    expect(forest.list).toEqual(branches.list);
    expect(forest.current).toBe('C');
  });

  it('keep the letter of a single branch whose earlier siblings were dropped', async () => {
    const { session, store, scenario, go } = await openRun(3 * second);
    await session.act([crash('e4')]);
    await go({ at: 2 * second });
    await session.act([crash('e5')]);
    await session.dropBranch('B');
    await session.compareWith('A');
    const { link } = await parseLink(await formatLink(await buildLink(store.getState())));
    const { branches: read } = unpackBranches(link.view.actions, scenario);
    const forest = getInitialBranchSet(scenario, 'en', read, link.view.branch);
    expect([forest.current, link.view.beside]).toEqual(['C', 'A']);
  });
});
