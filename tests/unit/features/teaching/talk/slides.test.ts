import { expect, onTestFinished, test } from 'vitest';
import { getPowerAction } from '../../../../../src/actions/powerButtons';
import { listShopPods } from '../../../../../src/content/first-hour/gestures';
import { SLIDES } from '../../../../../src/content/first-hour/slides';
import { findStoryPart, listFindings } from '../../../../../src/content/first-hour/talks';
import { resolveCustom } from '../../../../../src/features/session/links/resolveRunLink';
import { judgeStep } from '../../../../../src/features/teaching/talk/slide/stepRules';
import { findCurrentPartKey } from '../../../../../src/migrations/removedParts';
import { VIEWER_CLIENT } from '../../../../../src/sim/clients/etcdctl/types';
import type { AnyAction } from '../../../../../src/sim/kube/contract/dispatch';
import { getCurrentCaption } from '../../../../../src/store/captions';
import type { State } from '../../../../../src/store/store';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { layoutEtcdRing } from '../../../../../src/views/etcd/ring/layoutEtcdRing';
import { buildMapModel } from '../../../../../src/views/map/buildMapModel';
import { readUsersVerdict } from '../../../../../src/views/map/usersLine';
import { openResolvedApp } from '../../../../support/playedApp';

const MAX_SCREEN_SECONDS = 25;
const STEPS = Object.values(SLIDES).flatMap(({ steps }) => steps);

async function openSlide(id: string) {
  const slide = SLIDES[id] ?? expect.fail(`no slide ${id}`);
  const route = { kind: 'custom', document: slide.scenario } as const;
  const app = await openResolvedApp(await resolveCustom(route, {}, [], ''));
  onTestFinished(() => app.session.close());
  const judge = (index: number) => judgeStep(slide, index, app.store.getState());
  async function play(index: number, action: AnyAction) {
    await app.session.playAction(action);
    app.session.setStopWording(({ kind }) => slide.steps[index]?.captions?.[kind]);
    const { seconds } = await app.playUntil(() => judge(index).phase !== 'playing');
    app.session.pause();
    await app.settle();
    return seconds;
  }
  return { ...app, slide, judge, play };
}

function readFacts(state: State) {
  const { objects, at } = state.instant;
  const views = [...objects.values()];
  const members = views.filter((view) => view.kind === 'member');
  const nodes = views.filter((view) => view.kind === 'node');
  const lanes = views.filter((view) => view.kind === 'lane');
  const reads = lanes.map(({ sent }) => sent?.at(-1)?.heard);
  const placed = listShopPods(objects).map(({ node, isReady }) => (isReady ? node.at(-1) : '-'));
  return {
    /** The last letter of each Ready pod's node, and a dash for any other pod. */
    pods: placed.sort().join(''),
    users: readUsersVerdict(objects),
    emptyRoutes: buildMapModel(objects).usedServices?.[0]?.emptyRoutes?.length ?? 0,
    nodeCount: nodes.length,
    closedCount: nodes.filter(({ isCordoned }) => isCordoned).length,
    leaderCount: members.filter(({ role }) => role === 'leader').length,
    copiesOfWrite: members.filter(({ log }) => log.some(({ label }) => label === 'x=1')).length,
    copiesOfSecondWrite: members.filter(({ log }) => log.some(({ label }) => label === 'x=2'))
      .length,
    prices: reads.map((heard) => (heard?.outcome === 'ok' ? heard.value : null)),
    staleReads: reads.map((heard) => heard?.missed != null),
    slowReads: reads.map((heard) => (heard?.took ?? 0) > 50_000),
    passedChecks: state.captions.list.filter(({ kind }) => kind === 'checkPassed').length,
    creations: state.captions.list.filter(({ kind }) => kind === 'create').length,
    remark: Object(getCurrentCaption(state)?.details?.note).text?.en,
    minutes: Math.floor((at - (state.run?.input.actions.at(-1)?.at ?? 0)) / 60e6),
  };
}

const FOUR_PODS = { pods: expect.stringMatching(/^[abc]{4}$/), users: 'allServed' } as const;

/** What each step's result and right option claim. */
const CLAIMS: Record<string, Partial<ReturnType<typeof readFacts>>> = {
  'shop delete': { pods: 'abc', users: 'allServed' },
  'shop grow': FOUR_PODS,
  'build etcd': { leaderCount: 1, nodeCount: 0, users: 'noneServed' },
  'build apiserver': { nodeCount: 3, pods: '' },
  'build controllers': { pods: '---', users: 'noneServed' },
  'build scheduler': { pods: 'abc', users: 'allServed' },
  'gate stranger': { pods: 'abc', remark: 'Known user? No: 401', passedChecks: 0 },
  'gate intern': { pods: 'abc', remark: 'Permitted? No: 403', passedChecks: 1 },
  'gate rule': { pods: 'abc', remark: 'Within the rules? No: 422', passedChecks: 1 + 2 },
  'controller compare': FOUR_PODS,
  'controller crash': { ...FOUR_PODS, creations: 1 },
  'controller off': FOUR_PODS,
  'controller unrepaired': {
    pods: expect.stringMatching(/^[abc]{3}$/),
    users: 'someFail',
    emptyRoutes: 1,
  },
  'scheduler best': { pods: 'abcc' },
  'scheduler last': { pods: 'abbcc' },
  'scheduler full': { pods: '-abbcc' },
  'raft election': { leaderCount: 1, users: 'allServed' },
  'raft quorum': { leaderCount: 0, users: 'allServed' },
  'raft statechart': { leaderCount: 1 },
  'commit write': { copiesOfWrite: 3 },
  'partition cut': { copiesOfWrite: 3, leaderCount: 1 },
  'partition write': { copiesOfSecondWrite: 1, leaderCount: 1 },
  'partition heal': { copiesOfSecondWrite: 0 },
  // Cassandra comes first.
  'pacelc stale': { prices: ['10', null] },
  'pacelc heal': { minutes: 0 },
  'pacelc drag': { minutes: 0 },
  'pacelc read': { prices: ['11', '11'], slowReads: [false, true] },
  'pacelc raise': { prices: ['12', null] },
  'pacelc trade': { prices: ['11', '12'], staleReads: [true, false], slowReads: [false, true] },
  'cloud start': { pods: 'abc', users: 'allServed' },
  'silent-node off': { pods: '-ab', users: 'allServed' },
  'silent-node gone': { pods: expect.stringMatching(/^[ab]{3}$/), nodeCount: 2 },
  'on-call etcd-off': { leaderCount: 0, users: 'allServed' },
  'on-call node-off': { pods: 'abc', emptyRoutes: 0, users: 'someFail' },
  'on-call etcd-on': { pods: '-bc', users: 'allServed', minutes: 1 },
  'outage cordon': { pods: 'abc', closedCount: 2, users: 'allServed' },
  'outage evict': { pods: 'bcc' },
  'outage all': { pods: '---', closedCount: 3, users: 'noneServed' },
  'morning recap': FOUR_PODS,
};

test.each(Object.keys(SLIDES))(
  'each step of %s shows what it claims, after a wrong touch',
  async (id) => {
    const { slide, store, session, settle, judge, play } = await openSlide(id);
    const wrongTouch = getPowerAction(id === 'pacelc' ? 'n2' : 'node-b', false);
    for (const [
      index,
      { id: step, gesture, options = [], captions = {} },
    ] of slide.steps.entries()) {
      const { objects, at } = store.getState().instant;
      for (const { entity } of options)
        if (entity) expect(JSON.stringify(objects)).toContain(`"id":"${entity}"`);
      const before = judge(index);
      await play(index, id === 'raft' ? { do: 'isolate', target: 'e1' } : wrongTouch);
      expect(judge(index), step).toMatchObject({ phase: 'detour', keptCount: before.keptCount });
      await session.undo();
      await settle();
      expect(judge(index).phase, step).toBe(gesture ? 'waiting' : 'done');
      if (gesture === undefined) continue;

      const { action, handle } = gesture.find(objects);
      if (options.length === 0)
        expect([handle, slide.handles]).toEqual([
          expect.any(String),
          expect.arrayContaining([action.do]),
        ]);
      expect.soft(await play(index, action), step).toBeLessThan(MAX_SCREEN_SECONDS);
      expect(judge(index).phase, step).toBe('done');
      expect
        .soft(readFacts(store.getState()), step)
        .toMatchObject(CLAIMS[`${id} ${step}`] ?? expect.fail('no claim'));
      const played = store.getState().captions.list.filter((caption) => caption.at >= at);
      expect
        .soft(
          played.map(({ kind }) => kind),
          step,
        )
        .toEqual(expect.arrayContaining(Object.keys(captions)));
    }
  },
  60_000,
);

test('switching off a follower is no election, and later steps wait for one', async () => {
  const { judge, play } = await openSlide('raft');
  expect(judge(1).phase).toBe('behind');
  await play(0, getPowerAction('e1', false));
  expect(judge(0)).toMatchObject({ phase: 'detour', keptCount: 0 });
});

test.each([
  [1180, 385],
  [370, 394],
  [528, 228],
  [992, 495],
])(
  'at %ix%i, the ring shows the users, the roles and only the viewer’s write',
  async (width, height) => {
    const { slide, store, play } = await openSlide('commit');
    await play(
      0,
      slide.steps[0]?.gesture?.find(store.getState().instant.objects).action ?? expect.fail(),
    );
    const { objects, at } = store.getState().instant;
    for (const lang of ['en', 'ko'] as const) {
      const { marks } = layoutEtcdRing({
        world: readRaftWorld(objects),
        now: at,
        texts: raftTexts[lang],
        bounds: { x: 0, y: 0, width, height },
        reducedMotion: true,
        isPlain: true,
        users: { verdict: 'allServed', lang },
      });
      expect(marks.map(({ key }) => key)).toEqual(
        expect.arrayContaining(['users', 'write', 'etcd/e1 role', `client/${VIEWER_CLIENT}`]),
      );
      const entries = marks.filter(({ key }) => /^etcd\/e\d\/\d+$/.test(key));
      expect(entries.map(({ texts }) => texts?.[1]?.text)).toEqual(['x=1', 'x=1', 'x=1']);
    }
  },
);

test('the shop also opens if its components start in reverse', async () => {
  const { store, judge, play, playUntil, session } = await openSlide('build');
  for (const target of ['scheduler', 'controller-manager', 'apiserver']) {
    await session.playAction(getPowerAction(target, true));
    await playUntil((state) => getCurrentCaption(state)?.speed === 'rest');
    expect(judge(0)).toMatchObject({
      phase: 'waiting',
      sentence: { en: expect.stringContaining('etcd is off') },
    });
  }
  await play(0, getPowerAction('etcd', true));
  expect([0, 1, 2, 3].map((index) => judge(index).phase)).toEqual(Array(4).fill('done'));
  expect(readFacts(store.getState()).users).toBe('allServed');
}, 30_000);

test('a step names at most two terms, and only in its result', () => {
  for (const { id, sentence, task, result } of STEPS) {
    const closing = typeof result === 'function' ? result([]) : result;
    expect(JSON.stringify([sentence, task]), id).not.toContain('*');
    for (const text of Object.values(closing))
      expect(text.match(/\*.+?\*/g)?.length ?? 0, id).toBeLessThanOrEqual(2);
  }
});

test('a prediction has one right option, and a reason for each other one', () => {
  for (const { id, options } of STEPS)
    if (options)
      expect(
        options.filter(({ because }) => !because),
        id,
      ).toMatchObject([{ isRight: true }]);
});

test('two thirds of the decisions are made in the picture', () => {
  const fromLists = STEPS.filter(({ options }) => options?.some(({ entity }) => !entity));
  expect(fromLists.length).toBeLessThan(STEPS.length / 3);
});

test.each([
  ['lesson cluster-components', 'shop'],
  ['lab control-plane-by-hand', 'build'],
  ['lesson cloud-load-balancers service-created', 'cloud'],
  ['lesson no-control-plane', 'on-call'],
  ['slide raft', 'raft'],
])('progress in %s continues at %s', (key, target) => {
  expect(findStoryPart(findCurrentPartKey(key))?.target).toBe(target);
});

test('an older copy of the talk keeps the notes of its guide, and lists its finding once', () => {
  const guide = { kind: 'lab', target: 'control-plane-by-hand', minutes: 1 } as const;
  const slide = { kind: 'slide', target: 'build', minutes: 1 } as const;
  expect(findStoryPart('lab control-plane-by-hand')?.notes.en).toContain(
    'Do not explain the flags',
  );
  for (const parts of [[guide], [slide, guide]])
    expect(listFindings(parts, 'en')).toEqual([
      expect.stringContaining('etcd stores every object'),
    ]);
});
