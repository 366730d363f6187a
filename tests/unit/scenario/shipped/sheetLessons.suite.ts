/**
 * Tests the lessons with sheet figures: each figure shows what the narration says, also after the
 * challenge.
 */

import { expect, test } from 'vitest';
import { findFinishedButton } from '../../../../src/features/tools/actions/branchTexts';
import type { History } from '../../../../src/player/history';
import { resolveMoment } from '../../../../src/player/moments';
import { observeWorld, toPastMessageView } from '../../../../src/sim/cluster/assembly/observer';
import { loadQueryHandlersForCluster } from '../../../../src/sim/cluster/assembly/registry';
import * as cloud from '../../../../src/views/cloud-controller-manager/provider/CloudProviderFigure';
import * as jobs from '../../../../src/views/controller-manager/JobsFigure';
import * as managers from '../../../../src/views/controller-manager/leader-election/ManagersFigure';
import * as owners from '../../../../src/views/controller-manager/objects/OwnersFigure';
import * as namespace from '../../../../src/views/controller-manager/services/NamespaceFigure';
import { layoutWorkQueue } from '../../../../src/views/controller-manager/work-queue/layoutWorkQueue';
import * as copies from '../../../../src/views/kubectl/CopiesFigure';
import * as heartbeats from '../../../../src/views/kubelet/HeartbeatsFigure';
import * as zones from '../../../../src/views/network/ZonesFigure';
import * as disks from '../../../../src/views/storage/DisksFigure';
import { getVisibleMarks, type SheetSpec } from '../../../../src/viz/SheetFigure';
import { diagnosisFigureHandlers } from '../../../../src/worker/lessons/diagnosisFigures';
import { resolveFacts } from '../../../../src/worker/lessons/lessonResolver';
import { createFigureViewBuilder } from '../../../../src/worker/lessons/scene';
import { BUTTON_EDITIONS } from '../../../support/buttonDocuments';
import { getButtons, readButtonLesson } from '../../../support/buttonLessons';
import { nightlyUnless } from '../../../support/nightly';
import { getCachedRun, SEEDS, SHIPPED } from './shipped';

const NARROW = { width: 358, height: 336 };
const WIDE = { width: 780, height: 420 };

const components = [...(await loadQueryHandlersForCluster()), diagnosisFigureHandlers];
const getLesson = (id: string) =>
  SHIPPED.find((item) => item.id === id) ?? expect.fail(`there is no ${id}`);

const queue: { sheets: SheetSpec } = {
  sheets: {
    ...managers.sheets,
    name: 'queue',
    panelLayers: ['keys'],
    layout: ({ instant, show, lang }) => {
      const model = instant.objects.get('loops');
      const view = (model?.kind === 'loops' && model.loops.replicaset) || expect.fail('no loop');
      return layoutWorkQueue({
        ...NARROW,
        view,
        lang,
        now: instant.at,
        hidesKeys: !show.has('keys'),
      });
    },
  },
};

/**
 * Returns the text of the figure on a phone. In both layouts it checks that all text is clickable
 * and nothing overflows.
 */
function getFigureText(
  history: History,
  at: number,
  layers?: readonly string[],
  step = history.getEventCountAt(at + 1),
): string {
  const { sheets } =
    [cloud, disks, heartbeats, namespace, owners, copies, queue, managers, jobs, zones].find(
      (item) => item.sheets.name === history.input.scenario.figure,
    ) ?? expect.fail('it has another figure');
  const moment = { history, at, eventCount: step, world: history.worldAt(step) };
  const frame = observeWorld(moment.world, at, (id) => history.event(id), history.runContext);
  const objects = new Map([
    // A scene has only the messages that its step follows.
    ...[...frame].filter(([, { kind }]) => sheets.drawsFromFrame || kind !== 'flight'),
    ...createFigureViewBuilder(history, sheets.name, components)(moment),
  ]);
  const instant = { at, objects };
  // The cloud panel, which shows all layers, grows as tall as it needs.
  const isTall = sheets === cloud.sheets && layers === undefined;
  const [narrow = ''] = [NARROW, WIDE].map((paper) => {
    const bounds = isTall ? { ...paper, height: 620 } : paper;
    const marks = getVisibleMarks(sheets, {
      instant,
      show: new Set(layers ?? sheets.panelLayers),
      lang: 'en',
      isNarrow: paper === NARROW,
      ...(paper === NARROW && {
        canvas: { width: sheets === zones.sheets ? 358 : 340, height: 330 },
      }),
      ...(isTall && { canvas: bounds }),
    }).filter(({ waypoints }) => waypoints === undefined);
    expect(
      marks.filter(
        ({ texts, target, y, height }) => (texts && !target) || y + height > bounds.height,
      ),
    ).toEqual([]);
    return marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text)).join(' ');
  });
  return narrow;
}

function getStepTexts(id: string, seed: number): string[] {
  const { history, scenario } = getCachedRun(getLesson(id), seed);
  return scenario.lesson.map(({ stop, scene }) => {
    // A scene ends at its event, although other events may share that microsecond.
    const end = resolveMoment(history, stop);
    return getFigureText(history, end?.at ?? 0, scene?.show, end?.eventCount);
  });
}

/** Checks the figure's text at the end of each step, with every seed. */
function testStepTexts(id: string, title: string, check: (texts: string[]) => void): void {
  for (const seed of SEEDS)
    test(`${id} ${title}, seed ${seed}`, nightlyUnless(seed === getLesson(id).seed), () =>
      check(getStepTexts(id, seed)),
    );
}

/**
 * Presses a challenge button and returns a function that gives the figure's text a number of
 * seconds later.
 */
function runChallenge(id: string, buttonIndex = 0): (seconds: number) => string {
  const scenario = id in BUTTON_EDITIONS ? readButtonLesson(id) : getLesson(id);
  const { at, actions } = getButtons(id)[buttonIndex] ?? expect.fail('there is no task');
  const done = actions.map((action) => ({ at: at ?? 0, action }));
  const history = getCachedRun(scenario, scenario.seed).runs.getComplete(done);
  return (seconds) => getFigureText(history, (at ?? 0) + seconds * 1_000_000);
}

testStepTexts('two-writers', 'shows two versions and both changes', (texts) => {
  const [read = '', , asked, refused, , both] = texts;
  expect(new Set(read.match(/resourceVersion \d+/g)).size).toBe(1);
  expect(asked).not.toMatch(/≠|rejected/);
  expect(refused).toMatch(/≠ rejected: 409 Conflict .* Operation cannot .* try again$/);
  expect(both).toMatch(/Deployment · etcd web resourceVersion \d+ replicas 5 image shop:2$/);
});

test('two-writers loses Bob’s change to a copy without a version', () => {
  expect(runChallenge('two-writers')(7)).toMatch(
    /Bob’s copy .* then lost .* replicas 3 image shop:2$/,
  );
});

testStepTexts('zero-of-three', 'hides the reason until after the guess', (texts) => {
  const [, , asked, refused, , fixed] = texts;
  expect(asked).toMatch(/0\/3 .* from 0 to 3 .* ReplicaSet \S+ \? Pods \? Nodes \?$/);
  expect(refused).toMatch(/FailedCreate Error creating: .* requests.memory for: nginx missing/);
  expect(fixed).toMatch(/3\/3 ready cpu 100m, memory 64Mi .* ReplicaSet \S+ 3\/3 .* 300m of 1/);
  expect(fixed).not.toContain('Failed');
});

test('zero-of-three waits for the next retry after the quota is deleted', () => {
  const after = runChallenge('zero-of-three');
  expect(after(2)).toMatch(/0\/3 .* retry in \d s .* missing$/);
  expect(after(12)).toMatch(/3\/3 ready no resource requests .*(web \w\w ){3}(node-\w ?){3}$/);
});

testStepTexts('work-queue', 'shows one key for five changes, then the backoff steps', (texts) => {
  const [waits, asked, once, , failed, twice, sixth, back] = texts;
  expect(waits).toMatch(/MODIFIED web adds default\/web Work queue web Reconcile blog/);
  expect(asked).toMatch(/5 changes Work queue \? Reconcile web .* 3 desired, 2 in the cache/);
  expect(once).toMatch(/Cache web: 8 desired .*5 changes .* Work queue web Reconcile web/);
  expect(getFigureText(getCachedRun(getLesson('work-queue'), 42).history, 18.5e6)).toMatch(
    /Reconcile web .* 8 desired, 3 in the cache/,
  );
  expect(failed).toMatch(/Down.* Work queue web in 5\sms/);
  expect(twice).toMatch(/web in 10\sms 5\sms → 10\sms/);
  expect(sixth).toMatch(/web in 160\sms/);
  expect(back).toMatch(/stored now .* 9 desired .* POST pods → 201/);
});

testStepTexts('one-binary', 'shows the winning times, and a standby that stays idle', (texts) => {
  const [, both, , options, asked, idle] = texts;
  expect(both).toMatch(/Instance 1 leader .* Instance 2 standby .* Lease Instance 1 15 s left/);
  expect(options).toMatch(/lease-duration=8s --leader-elect-renew-deadline=6s/);
  for (const text of [asked, idle])
    expect(text).toMatch(/Instance 1 standby .* Instance 2 leader replicaset: off .* missing$/);
});

test('stateful reveals no answer early, and has the old disk under each new pod but the last', () => {
  const [, , first = '', gap, back = '', named, held, asked, kept] = getStepTexts('stateful', 42);
  expect(named).toMatch(/hostname db-1 IP 10\./);
  const findDisks = (picture: string) => picture.match(/pvc-\w{4}…/g) ?? [];
  expect(new Set(findDisks(first)).size).toBe(3);
  expect(kept).toMatch(/no pod Bound data-db-2 Bound \S+$/);
  expect(gap).toContain('no pod Bound data-db-1');
  expect(asked).toContain('db-2 Running');
  expect(held).toMatch(/Terminating data-db-1 .* 30 s .*pvc-protection .*now: db-1/);
  const [grown = '', lost = ''] = getButtons('stateful').map(({ after = 0 }, i) =>
    runChallenge('stateful', i)(after / 1e6),
  );
  expect([back, grown].map(findDisks)).toEqual([first, first].map(findDisks));
  expect(findDisks(lost).map((item) => first.includes(item))).toEqual([true, false, true]);
  expect(grown).toContain('db-2 Running');
  expect(lost).toContain('db-1 Running');
  expect([back, grown, lost].map((item) => item.split('new, empty').length - 1)).toEqual([0, 0, 1]);
});

testStepTexts(
  'node-dies',
  'shows neither delay nor the outcome for db-0 before the guess',
  (texts) => {
    const [, asked, noticed, , replaced, stuck, freed] = texts;
    expect(asked).toMatch(/silent for \d+ s node-2 web \S+ ready/);
    expect(asked).not.toContain('NotReady');
    expect(noticed).toMatch(/node-2 .*50 s NotReady.* node-3 .*50 s NotReady/);
    // The seed decides between node-1 and the node that has come back.
    expect(replaced).toMatch(/new pod on node-[13] /);
    expect(replaced).toMatch(/taint eviction controller .* a new db-0\? .*node-3/);
    expect(stuck).toMatch(/the name is taken node-3/);
    expect(freed).toMatch(/gone (.*node-3 .*db-0|new pod on node-1 db-0)/);
  },
);

test('node-dies draws a new pod on the node that has come back', () => {
  expect(getStepTexts('node-dies', 7)[4]).toContain('new pod on node-3');
});

test('node-dies draws each new pod under the node that it is on', () => {
  const { history, scenario } = getCachedRun(getLesson('node-dies'), 42);
  const { stop, scene } = scenario.lesson.find(({ id }) => id === 'pod-evicted');
  const { at, eventCount } = resolveMoment(history, stop) ?? expect.fail('it does not end');
  const moment = { history, at, eventCount, world: history.worldAt(eventCount) };
  const instant = {
    at,
    objects: new Map(createFigureViewBuilder(history, 'heartbeats', components)(moment)),
  };
  const show = new Set(scene?.show);
  const downwards = getVisibleMarks(heartbeats.sheets, {
    instant,
    show,
    lang: 'en',
    isNarrow: false,
  })
    .toSorted((a, b) => a.y - b.y)
    .flatMap(({ texts = [] }) => texts.map(({ text }) => text))
    .filter((text) => /node-\d$/.test(text));
  expect(downwards.join(', ')).toBe('node-1, new pod on node-1, node-2, node-3');
});

testStepTexts('quiet-controllers', 'shows the unavailable API only after the guess', (texts) => {
  const [made, ready, asked, silent, behind, said, gone] = texts;
  expect(made).toMatch(/team Active ServiceAccount default/);
  expect(ready).toMatch(/selector: app=web web-1 app=web web-2 app=web db app=db not selected/);
  expect(ready).toMatch(/EndpointSlice · 2 of 2 ready ([\d.]+ ready ){2}/);
  expect(asked).toBe('Namespace team Terminating 40 s since it was deleted');
  expect(silent).toMatch(/(nothing left.*){4} metrics.k8s.io no response 40/);
  expect(behind).toContain('metrics-server no endpoints');
  expect(said).toMatch(/Discovery failed for some groups, 1 failing: .* metrics.k8s.io\/v1beta1$/);
  expect(gone).toMatch(/APIs nothing left gone$/);
});

test('quiet-controllers has deleted the namespace by the time that its second button says so', () => {
  const { after = 0 } = getButtons('quiet-controllers')[1] ?? {};
  expect(runChallenge('quiet-controllers', 1)(after / 1e6)).toMatch(/nothing left gone$/);
});

test('work-queue has one key for two deleted pods, and replaces both in one reconcile', () => {
  const after = runChallenge('work-queue');
  expect(after(0.8)).toMatch(/changes adds default\/web Work queue web Reconcile blog/);
  expect(after(2.2)).toContain('POST pods ×2 → 201');
});

test('every message of one-binary can be drawn, that of a static pod too', () => {
  const { history } = getCachedRun(getLesson('one-binary'), 42);
  expect([...history.iterateEvents()].map((event) => toPastMessageView(event)?.type)).toContain(
    'StaticPod',
  );
});

test.each([
  ['jobs', /latest of 4 startingDeadlineSeconds: 200 4 counted, no warning$/],
  ['work-queue', /POST pods ×2 → 201/],
  ['one-binary', /Instance 1 leader .* Instance 2 partitioned/],
  ['node-dies', /^(?!.*Terminating).* FullDisruption .* Nothing is evicted.* silent for 6 min/],
  ['quiet-controllers', /and more 1 left .* example.com\/backup in 1 resource instances$/],
  ['two-writers', /then lost/],
])('%s narrates the result of its challenge only when the figure shows it', (id, result) => {
  const scenario = readButtonLesson(id);
  const button = scenario.summary?.actions[0] ?? expect.fail('there is no task');
  const { at, after = 0, actions } = button;
  const input = { scenario, seed: 42, actions: actions.map((action) => ({ at: at ?? 0, action })) };
  expect(findFinishedButton(input, (at ?? 0) + after - 1)).toBeNull();
  expect(findFinishedButton(input, (at ?? 0) + after)).toBe(button);
  expect(runChallenge(id)(after / 1e6)).toMatch(result);
});

testStepTexts(
  'jobs',
  'shows a restart, a backoff, and one late Job only after the guess',
  (texts) => {
    const [twoWays, retried, , , asked, answered] = texts;
    expect(twoWays).toMatch(/Deployment backup .* restarted Complete$/);
    expect(retried).toMatch(/outage .* 10 s .* 0 of 4 done 1 failed backoffLimit: 1$/);
    expect(asked).toMatch(/840 missed$/);
    expect(answered).toMatch(/839 skipped, 1 run for 08:00, \d+ s late: the latest of 840$/);
  },
);

test('jobs warns of the missed night', () => {
  const { history, scenario } = getCachedRun(getLesson('jobs'), 42);
  expect(getFigureText(history, scenario.until, ['schedule', 'minutes', 'warning'])).toMatch(
    /TooManyMissedTimes .* clock skew$/,
  );
});

test('persistent-volumes shows the binding only after the guess, and the finalizer after the deletion', () => {
  const [claimed, bound, , , released, volumeHeld, claimHeld] = getStepTexts(
    'persistent-volumes',
    42,
  );
  expect(claimed).not.toContain('Bound');
  expect(bound).toMatch(/Bound data .*Bound pv-5gi/);
  expect(released).not.toMatch(/Terminating|finalizer/);
  expect(released).toContain('Released pv-5gi 5Gi Retain');
  expect(volumeHeld).toMatch(/Bound cloud-disk .*Terminating .*pv-protection/);
  expect(claimHeld).toMatch(/Terminating cloud-disk .*pvc-protection/);
});

test('cloud-load-balancers keeps the load balancer while the manager is down', () => {
  const [routed, balanced, , , down, , , deleted] = getStepTexts('cloud-load-balancers', 42);
  expect(down).toContain('203.0.113.10');
  expect(deleted).not.toContain('203.0.113.10');
  expect(routed).toMatch(/10.244.1.0\/24 .* CreateRoute node-2 ok$/);
  expect(balanced).toMatch(/shop · 203.0.113.10 .* EnsureLoadBalancer shop 203.0.113.10$/);
});

testStepTexts('cloud', 'fills a Node in only while it has the taint', (texts) => {
  const [joined, filled, , waiting, skipped, restored] = texts;
  expect(joined).toMatch(/node-1 Ready taint: uninitialized no zone/);
  expect(filled).toMatch(/node-1 Ready taint removed zone: a/);
  expect(waiting).toMatch(
    /not running .* Node deleted .* node-2 Ready taint: uninitialized no zone/,
  );
  expect(skipped).toMatch(
    /controller on .* node-2 Ready no taint: skipped no zone .* needs zone b/,
  );
  expect(restored).toMatch(/node-2 Ready taint removed zone: b/);
});

test('cloud notices a deleted machine only after the grace period, and does not take an error for a deletion', () => {
  const after = runChallenge('cloud');
  expect(after(38)).toMatch(/node-2 deleted .*Node.* Ready/);
  expect(after(60)).toMatch(/node-2 deleted Node deleted .* Deleting node node-2/);
  expect(runChallenge('cloud', 1)(5)).toMatch(/denied .* node-3 NotReady .* the account may not/);
});

testStepTexts('bad-tuesday', 'shows what runs only after the guesses', (texts) => {
  const [, asked, stopped, taken, sent, uncertain, truth, healed] = texts;
  expect(asked).toMatch(/^zone a cut off etcd leads (apiserver|API) serves manager works /);
  expect(asked).not.toMatch(/Changes|no leader|isolated/);
  expect(stopped).toMatch(/^Changes stop: etcd has no leader /);
  expect(taken).toMatch(/accepts changes zone a .* etcd no leader .* zone b .*etcd leads/);
  expect(taken).toMatch(/manager standby .* zone b .*manager works/);
  expect(sent).toMatch(/web\? Pending .*zone b/);
  expect(sent).not.toMatch(/counts/);
  expect(uncertain).toMatch(/^The API server counts 6 web zone a .* NotReady .*db-0\?/);
  expect(truth).toMatch(/counts 6 web Really running [7-9] web /);
  expect(healed).toMatch(
    /counts 6 web Really running 6 web zone a +etcd follows .*db-0 Terminating/,
  );
});

test('bad-tuesday never runs db-0 twice', () => {
  const { history, branchOf } = getCachedRun(getLesson('bad-tuesday'), 42);
  const createMaxFact = (app: string) =>
    ({ most: `reallyRunning.labels.app=${app}`, between: ['healed', 'reborn'] }) as const;
  // For the time before the link is restored, the lesson's own expectations rule out a second one.
  expect(
    resolveFacts(history, branchOf, { db: createMaxFact('db'), web: createMaxFact('web') }),
  ).toMatchObject({
    db: { value: 1 },
    web: { value: 9 },
  });
});

// Each case is a separate run.
test.each([
  [0, 124, /4 Pending .*zone a +etcd leads .*manager works .*zone c ✕ .*Terminating/],
  [1, 124, /^Changes stop(?!.*(Terminating|NotReady)).* Really running 8 web, 1 db /],
  [
    2,
    60,
    /6 web, 1 db .* 6 web, 1 db zone a +etcd no leader (apiserver|API) serves manager works (?!.*web ?:1)/,
  ],
])('bad-tuesday ends as its challenge %i says', (buttonIndex, seconds, picture) => {
  expect(runChallenge('bad-tuesday', buttonIndex)(seconds)).toMatch(picture);
});
