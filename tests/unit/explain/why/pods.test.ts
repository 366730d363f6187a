/** When a pod that is not ready counts as a problem, and which writes are suspected. */

import { describe, expect, test } from 'vitest';
import { isBetweenCrashes } from '../../../../src/diagnosis/pods/crashes';
import type { Shortfall } from '../../../../src/diagnosis/shortfalls/shortfallEvidence';
import { listAfflictions, suspectProgram } from '../../../../src/explain/why/crashes';
import { isWrong } from '../../../../src/explain/why/finding';
import { getPodFindingId, suspectSpec } from '../../../../src/explain/why/podSpecs';
import { checkPodCause } from '../../../../src/explain/why/pods';
import type { Pod } from '../../../../src/sim/kube/api/types';
import { partial } from '../../../support/partial';
import {
  createObject,
  createTestScope,
  formatSuspects,
  getSuspects,
  type Moment,
  secondsAgo,
} from '../../../support/whyScope';

function createPod(container: object = {}, status: object = {}, metadata: object = {}): Pod {
  return createObject<Pod>('Pod', 'web', {
    metadata,
    spec: { nodeName: 'a', containers: [{ name: 'web', image: 'nginx', ...container }] },
    status: { containerStatuses: [{ name: 'web', state: {}, lastState: {}, ...status }] },
  });
}

function check(pod: Pod, cause: Shortfall['cause'], moment: Moment = {}, event: object = {}) {
  const shortfall = partial<Shortfall>({ cause, values: {}, evidence: [{ event }] });
  return checkPodCause(createTestScope({ objects: [pod], ...moment }), pod, shortfall);
}

test.each([
  { startupProbe: undefined, allowedSeconds: 30 },
  // A probe's defaults are a period of 10 s and 3 failures.
  { startupProbe: {}, allowedSeconds: 60 },
  { startupProbe: { periodSeconds: 5, failureThreshold: 12 }, allowedSeconds: 90 },
])('with the startup probe $startupProbe, probes may fail for $allowedSeconds s', (given) => {
  const isWrongAfter = (seconds: number) => {
    const state = { running: { startedAt: secondsAgo(seconds) } };
    return isWrong(check(createPod({ startupProbe: given.startupProbe }, { state }), 'probe'));
  };
  expect(isWrongAfter(given.allowedSeconds - 1)).toBe(false);
  expect(isWrongAfter(given.allowedSeconds)).toBe(true);
});

test.each([
  { cause: 'initializing', type: 'Normal', age: 59, isStuck: false },
  { cause: 'initializing', type: 'Normal', age: 60, isStuck: true },
  { cause: 'starting', type: 'Normal', age: 300, isStuck: false },
  { cause: 'starting', type: 'Warning', age: 300, isStuck: true },
] as const)('$cause for $age s with a $type Event: stuck is $isStuck', (given) => {
  const pod = createPod({}, {}, { creationTimestamp: secondsAgo(given.age) });
  expect(isWrong(check(pod, given.cause, {}, { type: given.type }))).toBe(given.isStuck);
});

test.each([
  { reason: 'Error', exitCode: 1, restartCount: 0, isProblem: true },
  { reason: 'Error', exitCode: 137, restartCount: 1, isProblem: false },
  { reason: 'Error', exitCode: 137, restartCount: 2, isProblem: true },
  { reason: 'Unknown', exitCode: 255, restartCount: 1, isProblem: false },
  { reason: 'OOMKilled', exitCode: 137, restartCount: 0, isProblem: true },
])('$reason $exitCode after $restartCount restarts is a problem: $isProblem', (given) => {
  const { restartCount, isProblem, ...terminated } = given;
  const pod = createPod({}, { restartCount, state: { terminated } });
  expect(isWrong(check(pod, 'crashes'))).toBe(isProblem);
});

describe('a ready pod whose previous container ran for 100 s', () => {
  const CRASH = { reason: 'Error', exitCode: 1, restartCount: 2, seconds: 10, namespace: 'shop' };

  test.each([
    ['loops after its second crash', {}, true],
    ['does not after its first', { restartCount: 1 }, false],
    ['loops after one OOM kill', { reason: 'OOMKilled', exitCode: 137, restartCount: 1 }, true],
    ['does not after kills from outside', { exitCode: 137 }, false],
    ['does not after power losses', { reason: 'Unknown', exitCode: 255 }, false],
    ['still loops a little later than last time', { seconds: 121 }, true],
    ['has recovered once it has clearly run longer', { seconds: 122 }, false],
    ['is ignored in kube-system', { namespace: 'kube-system' }, false],
  ])('%s', (_, difference, isLooping) => {
    const { restartCount, seconds, namespace, ...end } = { ...CRASH, ...difference };
    const terminated = { ...end, startedAt: secondsAgo(250), finishedAt: secondsAgo(150) };
    const state = { running: { startedAt: secondsAgo(seconds) } };
    const pod = createPod({}, { restartCount, state, lastState: { terminated } }, { namespace });
    expect(isBetweenCrashes(createTestScope().run, pod)).toBe(isLooping);
  });
});

test.each([
  ['ImagePullBackOff', 'image'],
  ['ErrImageNeverPull', 'imagePullPolicy'],
])("%s is blamed on the container's %s", (reason, field) => {
  const pod = createPod(
    { image: 'ngnix', imagePullPolicy: 'Never' },
    { state: { waiting: { reason } } },
  );
  expect(getSuspects(check(pod, 'image', { writes: [[createPod(), pod]] }))).toEqual({
    certain: [`changed pod/default/web: spec.containers[web].${field}`],
  });
});

test.each([
  ['gated', { schedulingGates: [{ name: 'quota' }] }, 'schedulingGates'],
  ['readinessGate', { readinessGates: [{ conditionType: 'routed' }] }, 'readinessGates'],
  ['nodeSilent', { nodeName: 'nowhere' }, 'nodeName'],
] as const)('%s is blamed on the edit that set %j, and on no other', (cause, fields, field) => {
  const pod = createPod();
  const broken = { ...pod, spec: { ...pod.spec, ...fields } } as Pod;
  const edited = { ...broken, spec: { ...broken.spec, hostname: 'web' } } as Pod;
  const writes = [
    [pod, broken],
    [broken, edited],
  ] as const;
  expect(getSuspects(check(edited, cause, { writes }))).toEqual({
    certain: [expect.stringContaining(`changed pod/default/web: spec.${field}`)],
  });
});

test.each(['warming', 'outlived'] as const)('a pod that is %s has no finding', (cause) => {
  expect(check(createPod(), cause)).toBeNull();
});

describe("a container's end", () => {
  test('is that of the container that failed, and quotes its message', () => {
    const ended = (name: string, terminated: object) => ({
      name,
      state: { terminated },
      lastState: {},
    });
    const containerStatuses = [
      ended('web', { exitCode: 3, message: 'no database' }),
      ended('helper', { exitCode: 0 }),
    ];
    const pod = { ...createPod(), status: { containerStatuses } } as unknown as Pod;
    expect(check(pod, 'crashes')).toMatchObject({
      text: { en: expect.stringContaining('3') },
      quote: 'no database',
    });
  });

  test.each([
    ['OOMKilled', [], { resources: { limits: { memory: '1Mi' } } }, 'resources.limits.memory'],
    [
      'Error',
      [{ message: 'Container web failed liveness probe, will be restarted' }],
      { livenessProbe: { periodSeconds: 1 } },
      'livenessProbe',
    ],
  ])('with %s and the Events %j first suspects %j', (reason, events, fields, field) => {
    const status = { restartCount: 1, state: { terminated: { reason, exitCode: 137 } } };
    const broken = createPod(fields, status);
    const edited = createPod({ ...fields, image: 'nginx:2' }, status);
    const writes = [
      [createPod({}, status), broken],
      [broken, edited],
    ] as const;
    const suspects = getSuspects(check(edited, 'crashes', { writes, events }));
    expect(suspects?.possible?.[0]).toContain(`spec.containers[web].${field}`);
  });
});

describe('a pod that reads a ConfigMap', () => {
  const envFrom = [{ configMapRef: { name: 'settings' } }];
  const pod = createPod({ envFrom });
  const settings = (data: object) => createObject('ConfigMap', 'settings', { data });
  const findCause = (message: string, moment: Moment) =>
    check(pod, 'config', moment, { message })?.causes?.[0];

  test('leads to its deletion', () => {
    const cause = findCause('configmap "settings" not found', { writes: [[settings({}), null]] });
    expect(getSuspects(cause)).toEqual({ certain: ['deleted configmap/default/settings'] });
  });

  test('leads to the edit that misspelled its name', () => {
    const before = createPod({ envFrom: [{ configMapRef: { name: 'config' } }] });
    const cause = findCause('configmap "settings" not found', { writes: [[before, pod]] });
    expect(getSuspects(cause)).toEqual({
      certain: ['changed pod/default/web: spec.containers[web].envFrom[0].configMapRef.name'],
    });
  });

  test('leads to the removal of a key, unless the key is back', () => {
    const message = "couldn't find key mode in ConfigMap default/settings";
    const complete = settings({ mode: 'fast' });
    expect(getSuspects(findCause(message, { writes: [[complete, settings({})]] }))).toEqual({
      certain: ['changed configmap/default/settings: data.mode'],
    });
    expect(findCause(message, { objects: [complete] })).toBeUndefined();
  });

  test('suspects its data before a later edit of the pod', () => {
    const edited = createPod({ envFrom, image: 'nginx:2' });
    const scope = createTestScope({
      writes: [
        [settings({ mode: 'fast' }), settings({ mode: 'fats' })],
        [pod, edited],
      ],
    });
    expect(formatSuspects(suspectProgram(scope, edited)).possible).toEqual([
      'changed configmap/default/settings: data.mode',
      'changed pod/default/web: spec.containers[web].image',
    ]);
  });

  test.each([
    ['syntax error in /etc/app/app.conf', 'created configmap/default/settings'],
    ['exit 1', 'created pod/default/web'],
  ])('and has always failed with "%s" suspects: %s', (error, expected) => {
    const scope = createTestScope({
      writes: [
        [null, settings({ 'app.conf': '}' })],
        [null, pod],
      ],
    });
    expect(formatSuspects(suspectProgram(scope, pod, undefined, error))).toEqual({
      initial: [expected],
    });
  });
});

test('of several edits of the wrong fields none is certain, and the latest is tried first', () => {
  const first = createPod({ image: 'a' });
  const second = createPod({ image: 'a', workingDir: '/b' });
  const scope = createTestScope({
    writes: [
      [createPod(), first],
      [first, second],
    ],
  });
  expect(formatSuspects(suspectSpec(scope, [second], /containers/))).toEqual({
    possible: [
      'changed pod/default/web: spec.containers[web].workingDir',
      'changed pod/default/web: spec.containers[web].image',
    ],
  });
});

test("a pod's finding is named after its outermost controller", () => {
  const ownedBy = (kind: string, name: string) => ({
    ownerReferences: [{ kind, name, controller: true }],
  });
  const objects = [
    createObject('Deployment', 'shop'),
    createObject('ReplicaSet', 'shop-1', { metadata: ownedBy('Deployment', 'shop') }),
  ];
  const pod = createPod({}, {}, ownedBy('ReplicaSet', 'shop-1'));
  expect(getPodFindingId(createTestScope({ objects }), pod)).toBe('pods:deployment/default/shop');
});

test.each([
  { selector: 'web', namespace: 'shop', count: 1 },
  { selector: 'app=web', namespace: 'shop', count: 1 },
  { selector: 'app=db', namespace: 'shop', count: 0 },
  { selector: 'app=web', namespace: 'default', count: 0 },
])('a fault for $selector in $namespace is listed $count times for shop/web', (given) => {
  const pod = createPod({}, {}, { namespace: 'shop', labels: { app: 'web' } });
  const body = { type: 'AFFLICT', pod: given.selector, namespace: given.namespace, to: 'crash' };
  const scope = createTestScope({ objects: [pod], actions: [['kubelet/a', 'AFFLICT', { body }]] });
  expect(listAfflictions(scope, pod)).toHaveLength(given.count);
});
