import { describe, expect, it, onTestFinished } from 'vitest';
import type { Action } from '../../../../../src/actions/registry';
import { buildLink } from '../../../../../src/features/session/links/buildLink';
import { isVisuallyUnchanged } from '../../../../../src/features/session/playback/isVisuallyUnchanged';
import { listLatestChange } from '../../../../../src/features/session/playback/planComparison';
import { accelerate } from '../../../../../src/features/session/playback/stopMotion';
import { createSideServices } from '../../../../../src/features/stage/comparedSide';
import { getVisibleDifference } from '../../../../../src/features/stage/compareTexts';
import { findRunningMember } from '../../../../../src/features/tools/console/runningMember';
import { createHistory } from '../../../../../src/player/history';
import { formatLink } from '../../../../../src/protocols/link/link';
import { encodeCommands } from '../../../../../src/protocols/link/payload';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { findPauseEnd } from '../../../../../src/scenario/run/scriptEnd';
import { packActions } from '../../../../../src/scenario/saved-work/packBranches';
import { findComparisonTarget } from '../../../../../src/store/actionSelectors';
import { changeComparison } from '../../../../../src/store/actions/comparison';
import { findMember } from '../../../../../src/store/selectors';
import { openPlayedApp } from '../../../../support/playedApp';

const SECOND = 1_000_000;
const crash = (target: string): Action => ({ do: 'crash', target, signal: 'KILL' });
const kubectl = (command: string) => ({ do: 'kubectl', command }) as Action;

/** An open session would compute the rest of its lesson during the later tests. */
async function openApp(hash: string) {
  const app = await openPlayedApp(hash);
  onTestFinished(() => app.session.close());
  return app;
}

async function openCompared(hash: string, ...actions: Action[]) {
  const app = await openApp(hash);
  for (const action of actions) await app.session.playAction(action);
  await app.session.compareWith('without');
  await app.settle();
  const getSides = () => {
    const { instant } = app.store.getState();
    return { own: instant.compared?.own ?? instant, other: instant.compared?.other };
  };
  return { ...app, getSides, getComparison: () => app.store.getState().comparison };
}

async function readGate({ session }, side: string) {
  const request = { figure: 'gate' };
  const views = await session.query('askSide', { side, name: 'figureViews', request });
  return views.find(([, view]) => view.kind === 'gate')[1];
}

describe('a run and the same run without the latest action', () => {
  const ELECTION = '#/s/try-election';

  it('play on one clock from the action, and pause at the consequence', async () => {
    const app = await openCompared(ELECTION, crash('leader'));
    const [action] = app.store.getState().run.input.actions;
    expect(app.store.getState().instant.at).toBe(action.at - 1);
    const { seconds } = await app.playUntil(({ instant }) => {
      expect(instant.compared.other.at).toBe(instant.at);
      return false;
    });
    const { difference } = app.getComparison();
    expect(difference.kind).not.toBe('none');
    expect(app.store.getState().instant.at).toBe(difference.showAt);
    expect(seconds).toBeLessThan(9);
    const countStopped = ({ objects }) =>
      ['e1', 'e2', 'e3', 'e4', 'e5'].filter(
        (name) => findMember(objects, `etcd/${name}`).status === 'stopped',
      ).length;
    expect(Object.values(app.getSides()).map(countStopped)).toEqual([1, 0]);
  });

  it('keep the earlier actions in both', async () => {
    const app = await openApp(ELECTION);
    await app.session.playAction(crash('e1'));
    await app.playUntil(({ captions }) => captions.list.at(-1)?.speed === 'rest');
    await app.session.playAction(crash('e2'));
    await app.session.compareWith('without');
    await app.playUntil();
    const { objects } = app.store.getState().instant.compared.other;
    const statuses = ['e1', 'e2'].map((name) => findMember(objects, `etcd/${name}`).status);
    expect(statuses).toEqual(['stopped', 'running']);
  });

  it('give each picture its own run, also in queries', async () => {
    const app = await openCompared(ELECTION, crash('e1'));
    await app.playUntil();
    const read = async (side) => {
      const { store, session } = createSideServices(app, side, app.getComparison().spec);
      const { run, instant } = store.getState();
      const { fingerprint } = await session.query('stateFingerprint', {});
      return [run.input.actions.length, findMember(instant.objects, 'etcd/e1').status, fingerprint];
    };
    const [own, other] = [await read('own'), await read('other')];
    expect([own.slice(0, 2), other.slice(0, 2)]).toEqual([
      [1, 'stopped'],
      [0, 'running'],
    ]);
    expect(own[2]).toBe((await app.session.query('stateFingerprint', {})).fingerprint);
    expect(other[2]).not.toBe(own[2]);
  });

  it('end with the next action, which extends the same branch after the latest one', async () => {
    const app = await openCompared(ELECTION, crash('e1'));
    await app.session.playAction(crash('e2'));
    const { comparison, instant, run, branches, view } = app.store.getState();
    expect([comparison, instant.compared, view.maximized]).toEqual([null, undefined, false]);
    expect(run.input.actions.map(({ action }) => action)).toEqual([crash('e1'), crash('e2')]);
    expect(branches.list).toHaveLength(2);
    await expect(app.session.query('difference', {})).resolves.toBeNull();
  });

  it('step through both sides where they take turns, and back', async () => {
    const app = await openCompared(ELECTION, crash('leader'));
    changeComparison(app.store, { shownSide: 'own' });
    const { start, difference } = app.getComparison();
    const step = async (direction) => {
      const hasMoved = await app.session.stepInStory(direction);
      await app.playUntil();
      return [hasMoved, app.store.getState().instant.at, app.getComparison().shownSide];
    };
    expect([await step(1), await step(1), await step(-1), await step(-1), await step(-1)]).toEqual([
      [true, difference.showAt, 'own'],
      [true, difference.showAt, 'other'],
      [true, difference.showAt, 'own'],
      [true, start, 'own'],
      [false, start, 'own'],
    ]);
  });

  it('play again from the start after the last stop', async () => {
    const app = await openCompared(ELECTION, crash('leader'));
    await app.playUntil();
    while (await app.session.stepInStory(1)) await app.playUntil();
    app.session.play();
    await app.settle();
    expect(app.store.getState().instant.at).toBe(app.getComparison().start);
  });

  it('are kept by a link, which opens paused at its moment', async () => {
    const app = await openCompared(ELECTION, crash('leader'));
    await app.playUntil();
    const hash = await formatLink(await buildLink(app.store.getState()));
    expect(hash).toContain('d=without');
    const { comparison, instant, request } = (await openApp(hash)).store.getState();
    expect(comparison.difference).toEqual(app.getComparison().difference);
    expect([instant.compared.other.at, request.playing]).toEqual([
      comparison.difference.showAt,
      null,
    ]);
  });

  it('both go on when the run is extended', async () => {
    const app = await openCompared(ELECTION, crash('e1'));
    const at = app.store.getState().instant.end.at + 5 * SECOND;
    await app.session.setRunEnd(at + SECOND);
    app.session.look({ at });
    await app.settle();
    expect(app.getSides().other.event.at).toBeGreaterThan(at - SECOND);
  });

  it('keep their difference back while it could answer a question', async () => {
    const { store } = await openApp('#/s/minority-leader?t=1s');
    const state = { ...store.getState(), comparison: { difference: 'known' } };
    expect(getVisibleDifference(state)).toBeNull();
    expect(getVisibleDifference({ ...state, view: { ...state.view, free: true } })).toBe('known');
    const steps = state.run.lesson.steps.map((step) => ({ ...step, at: null }));
    const run = { ...state.run, isComplete: false, lesson: { ...state.run.lesson, steps } };
    expect(getVisibleDifference({ ...state, run })).toBeNull();
    expect(getVisibleDifference({ ...state, run: { ...run, isComplete: true } })).toBe('known');
  });

  it('are not offered before an action', async () => {
    const { store, session } = await openApp(ELECTION);
    expect(findComparisonTarget(store.getState())).toBeNull();
    await session.compareWith('without');
    expect(store.getState().comparison).toBeNull();
  });
});

describe("a lesson's later actions", () => {
  const hasNewPod = ({ objects }) => objects.get('pod/default/new') !== undefined;

  it('are left out of both runs, but not of the run that the comparison returns to', async () => {
    const taint = kubectl('kubectl taint node node-3 gpu=true:NoSchedule');
    const app = await openCompared('#/s/taints?ed=27554d88&t=22s', taint);
    const { before } = app.getComparison();
    app.session.look({ at: 25 * SECOND });
    await app.settle();
    expect(hasNewPod(app.store.getState().instant)).toBe(true);
    expect(Object.values(app.getSides()).map(hasNewPod)).toEqual([false, false]);
    await app.session.compareWith(null);
    expect(app.store.getState().instant.at).toBe(before.at);
    // What the comparison has played is no future to keep, so the next action starts no branch.
    await app.session.playAction(kubectl('kubectl cordon node-1'));
    expect(app.store.getState().branches.list).toHaveLength(2);
  });

  it("do not include those of the what-if's own step", async () => {
    const app = await openCompared(
      '#/s/taints?ed=27554d88&step=2&whatif=25s&t=22s',
      crash('node-1'),
    );
    app.session.look({ at: 25 * SECOND });
    await app.settle();
    expect(app.getComparison().spec.other.scriptEnd).toBe(25 * SECOND);
    expect(Object.values(app.getSides()).map(hasNewPod)).toEqual([true, true]);
  });

  it('are left out of a what-if itself, of its link, and of the run without its action', async () => {
    const showsNewPod = async ({ session, settle, store }) => {
      session.look({ at: 25 * SECOND });
      await settle();
      return hasNewPod(store.getState().instant);
    };
    const app = await openApp('#/s/taints?ed=27554d88&step=1&whatif=22s&t=22s');
    await app.session.act([kubectl('kubectl get pods')]);
    await app.session.playAction(crash('node-1'));
    const { actions, scenario } = app.store.getState().run.input;
    expect(actions.map(({ scriptEnd }) => scriptEnd)).toEqual([actions[0].at, undefined]);
    expect(await showsNewPod(app)).toBe(false);
    const packed = await encodeCommands(packActions(actions));
    expect(await showsNewPod(await openApp(`#/s/${scenario.id}?ed=27554d88&a=${packed}`))).toBe(
      false,
    );
    await app.session.undo();
    await app.session.compareWith('without');
    expect(await showsNewPod(app)).toBe(false);
    expect(hasNewPod(app.store.getState().instant.compared.other)).toBe(false);
    await app.session.undo();
    expect(await showsNewPod(app)).toBe(true);
  });

  it.each(['0s', '500ms'])('include those that wait for a condition and %s', async (plus) => {
    const { scenario } = readDocument({
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata: { name: 'waiting', title: 'Waiting' },
      until: '4s',
      timeline: [
        {
          name: 'off',
          plus,
          when: { path: 'etcd.leaderCount', equals: 1 },
          do: 'crash',
          target: 'e1',
        },
      ],
    });
    const getFiringTime = async (scriptEnd?) => {
      const history = await createHistory({ scenario, seed: 1, actions: [], scriptEnd });
      history.complete();
      return history.firedEntries.off?.at;
    };
    const at = await getFiringTime();
    expect(at).toBeGreaterThan(0);
    expect([await getFiringTime(at), await getFiringTime(at - 1)]).toEqual([at, undefined]);
  });
});

describe("a lesson's users", () => {
  const REQUEST_PATH = '#/s/cloud-load-balancers?s=request-path&whatif=40s';
  const FAILURES = /requests to shop fail for [45]\d s\. Without it, the users of shop are served/;

  it.each(['37s', '40s'])(
    'keep calling on both sides of a what-if at %s, and in its link',
    async (t) => {
      const app = await openCompared(`${REQUEST_PATH}&t=${t}`, crash('node-1'));
      await app.playUntil();
      const { sentence } = app.getComparison().difference;
      expect(sentence.en).toMatch(FAILURES);
      const linked = await openApp(await formatLink(await buildLink(app.store.getState())));
      expect(linked.store.getState().comparison.difference.sentence).toEqual(sentence);
    },
  );

  it('stay away in a link whose action does not keep them', async () => {
    const action = { at: 40 * SECOND + 1, action: crash('node-1'), isTouch: true } as const;
    const packed = await encodeCommands(packActions([{ ...action, scriptEnd: action.at }]));
    const app = await openCompared(`${REQUEST_PATH}&t=41s&a=${packed}`);
    await app.playUntil();
    expect(app.getComparison().difference.kind).toBe('pods');
  });

  it('do not return to a Service that the lesson has deleted', async () => {
    const app = await openApp('#/s/cloud-load-balancers?s=service-deleted&whatif=76s&t=76s');
    await app.session.playAction(crash('node-1'));
    expect(app.store.getState().run.input.actions[0].keepsUsers).toBeUndefined();
  });
});

describe("a step's request", () => {
  async function compareAtBinding(line: string) {
    const app = await openCompared('#/s/rbac?s=role-binding&whatif=15.5s&t=15.5s', kubectl(line));
    await app.playUntil();
    return app;
  }

  it('is sent again on both sides of a change that alters its answer', async () => {
    const app = await compareAtBinding('kubectl delete rolebinding read-pods -n team');
    expect(app.getComparison().difference.sentence.en).toBe(
      'With your deletion, the GET request for pods is rejected (403). Without it, the GET request for pods succeeds.',
    );
    expect([await readGate(app, 'own'), await readGate(app, 'other')]).toMatchObject([
      { trace: { response: { code: 403 } } },
      { trace: { response: { code: 200 } } },
    ]);
    expect(app.store.getState().run.input.actions).toHaveLength(1);
  });

  it('leaves the picture to a change that does not', async () => {
    const app = await compareAtBinding('kubectl create configmap mode -n team');
    app.session.look({ at: 18 * SECOND });
    await app.settle();
    expect((await readGate(app, 'own')).trace.response.code).toBe(201);
  });

  it('keeps its lane beside that of a typed command', async () => {
    const app = await openCompared(
      '#/s/rejected?s=only-the-shop&set=sender.ann,bob.get,quota.2,show&whatif=7.8s&t=7.8s',
      kubectl('kubectl run extra --image=nginx -n team'),
    );
    await app.playUntil();
    const listLanes = async (side) => (await readGate(app, side)).batch.map(({ name }) => name);
    expect(await listLanes('own')).toEqual(['demo', 'shop', 'copy', 'extra']);
    expect(await listLanes('other')).toEqual(['demo', 'shop', 'copy']);
  });
});

it("a what-if during a lesson's pause of the scheduler does not leave it paused", async () => {
  const app = await openApp('#/s/anti-affinity?s=replicas-apart&whatif=8.1s&t=8.1s');
  await app.session.playAction(crash('controller-manager'));
  const { scenario, actions } = app.store.getState().run.input;
  expect(actions[0].scriptEnd).toBe(8_200_000);
  expect([7.9, 8, 8.2].map((at) => findPauseEnd(scenario, at * SECOND + 1))).toEqual([
    null,
    8_200_000,
    null,
  ]);
});

it("a what-if's terminal talks to a member that runs", async () => {
  const app = await openApp('#/s/minority-leader?s=one-leader&whatif=1.1s&t=1.1s');
  await app.session.playAction(crash('e1'));
  await app.playUntil();
  const state = app.store.getState();
  expect(findRunningMember(state)).toBe('e2');
  expect(findRunningMember({ ...state, place: { ...state.place, whatIf: undefined } })).toBeNull();
});

it('a short step is drawn only if something would move, on either side', async () => {
  const state = (await openCompared('#/s/try-election', crash('leader'))).store.getState();
  const toInstant = (view: object) => ({ at: 0, objects: new Map([['a', view]]) });
  const isDrawn = (own: object, other: object, to = 1_000, rate = 1) => {
    const instant = { ...toInstant(own), compared: { other: toInstant(other) } };
    return !isVisuallyUnchanged({ ...state, instant, view: { ...state.view, rate } }, to);
  };
  const [slow, fast] = [2 * SECOND, 300_000].map((timeoutMax) => ({
    kind: 'member',
    timer: { timeoutMax },
  }));
  const [vote, heartbeat] = ['Vote', 'Heartbeat'].map((type) => ({ kind: 'flight', type }));
  expect([isDrawn(slow, slow), isDrawn(slow, heartbeat)]).toEqual([false, false]);
  expect([isDrawn(vote, slow), isDrawn(slow, vote), isDrawn(slow, fast)]).toEqual([
    true,
    true,
    true,
  ]);
  expect([isDrawn({}, {}, 5_000), isDrawn(slow, heartbeat, 1_000, 0.1)]).toEqual([true, true]);
});

describe('two branches', () => {
  async function openBranches() {
    const app = await openApp('#/s/first-election?t=3s');
    await app.session.act([crash('e4')]);
    await app.session.compareWith('A');
    await app.settle();
    return app;
  }
  const describePair = ({ branches, comparison }) => [
    branches.current,
    comparison?.target,
    comparison?.spec.sides.kind,
    comparison?.headings.own.title.en,
  ];

  it('that differ by one action are named after it, and swap sides on a switch', async () => {
    const { store, session } = await openBranches();
    expect(describePair(store.getState())).toEqual(['B', 'A', 'action', 'With it']);
    await session.switchBranch('A');
    expect(describePair(store.getState())).toEqual(['A', 'B', 'removed', 'Without it']);
    await session.dropBranch('B');
    expect(store.getState().comparison).toBeNull();
  });

  it('of two releases are named after those', async () => {
    const { store, session } = await openApp('#/s/first-election?t=3s');
    await session.actAtStart([{ do: 'useEtcd', version: '3.4' } as Action]);
    await session.compareWith('A');
    const { own, other } = store.getState().comparison.headings;
    expect([own.title.en, other.title.en]).toEqual([
      expect.stringMatching(/^etcd 3\.4/),
      expect.stringMatching(/^etcd 3\.[56]/),
    ]);
  });

  it('stay closed when closed before the difference is known', async () => {
    const { store, session, settle } = await openApp('#/s/first-election?t=3s');
    await session.act([crash('e4')]);
    void session.compareWith('A');
    await session.compareWith(null);
    await settle();
    expect([store.getState().comparison, store.getState().instant.compared]).toEqual([
      null,
      undefined,
    ]);
  });
});

it('the latest change is the last action that is no read, with the rest of its press', () => {
  const toActions = (...pairs) => pairs.map(([at, action]) => ({ at, action }));
  const read = kubectl('kubectl get pods');
  const actions = toActions([1, crash('e1')], [2, crash('e2')], [2, crash('e3')], [3, read]);
  expect(listLatestChange(actions)).toEqual(actions.slice(1, 3));
  const reads = toActions([1, read], [2, { do: 'etcdctl', command: 'get x' }]);
  expect(listLatestChange(reads)).toEqual([reads[1]]);
  const settings = toActions([0, crash('e1')], [0, crash('e2')]);
  expect(listLatestChange(settings)).toEqual([settings[1]]);
});

it.each([20_000, SECOND, 360 * SECOND])(
  'a consequence after %d µs takes a few seconds',
  (micros) => {
    const showAt = SECOND + micros;
    let [at, seconds] = [SECOND, 0];
    for (; at < showAt; seconds += 0.02) at = accelerate(SECOND, showAt, at, 0.02);
    expect(at).toBe(showAt);
    expect(seconds).toBeGreaterThan(0.8);
    expect(seconds).toBeLessThan(4);
  },
);

it('the request figure draws a typed command, with and without the change before it', async () => {
  const app = await openApp('#/s/rbac?s=role&whatif=13.001s&t=13.001s');
  const monitor = 'system:serviceaccount:team:monitor';
  for (const line of [
    `create rolebinding v --clusterrole=view --user=${monitor}`,
    `get pods --as=${monitor}`,
  ]) {
    await app.session.act([kubectl(`kubectl ${line} -n team`)]);
    app.session.look({ at: app.store.getState().instant.at + SECOND });
    await app.settle();
  }
  const { at } = app.store.getState().instant;
  await app.session.compareWith('without');
  app.session.look({ at });
  await app.settle();
  const getCode = async (side) => (await readGate(app, side)).trace.response.code;
  expect([await getCode('own'), await getCode('other')]).toEqual([200, 403]);
});
