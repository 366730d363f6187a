/** The checks of processes, machines, etcd's members, API servers and the cloud, on made-up states. */

import { describe, expect, test } from 'vitest';
import { listServers } from '../../../../src/diagnosis/components/apiAccess';
import { listExpected } from '../../../../src/diagnosis/components/processes';
import { listOverloads } from '../../../../src/explain/why/apiLoad';
import { checkLeader } from '../../../../src/explain/why/clients';
import { checkCloud } from '../../../../src/explain/why/cloud';
import { findCommand } from '../../../../src/explain/why/commands';
import { checkProbes, checkProcess, labelProcess } from '../../../../src/explain/why/components';
import { checkQuorum } from '../../../../src/explain/why/etcd';
import { isWrong } from '../../../../src/explain/why/finding';
import { type Goal, readGoal } from '../../../../src/explain/why/goal';
import { checkPower, checkUnit } from '../../../../src/explain/why/machines';
import { resolveName } from '../../../../src/explain/why/names';
import { suspectStop } from '../../../../src/explain/why/processChanges';
import { suspectStartsWith } from '../../../../src/explain/why/programs';
import { SECOND } from '../../../../src/sim/base/kernel/time';
import { partial } from '../../../support/partial';
import {
  createObject,
  createTestScope,
  getSuspects,
  type Moment,
  NOW,
} from '../../../support/whyScope';

const SCHEDULER = 'scheduler/kube-scheduler';

test.each<[string, object, Moment, string | undefined, object | undefined]>([
  ['runs', { status: 'running' }, {}, undefined, undefined],
  [
    'was stopped',
    { status: 'stopped' },
    { actions: [[SCHEDULER, 'STOP']] },
    'kube-scheduler is not running.',
    { certain: [`acted ${SCHEDULER}`] },
  ],
  [
    'was paused',
    { status: 'paused', exit: 'an earlier error' },
    { actions: [[SCHEDULER, 'PAUSE']] },
    'kube-scheduler is frozen, and answers nothing.',
    { certain: [`acted ${SCHEDULER}`] },
  ],
  [
    'is about to restart',
    { status: 'stopped' },
    { timers: ['restart'] },
    'kube-scheduler is starting.',
    undefined,
  ],
  [
    'has yet to start',
    { status: 'stopped', starts: 0 },
    {},
    'kube-scheduler is starting.',
    undefined,
  ],
  [
    'exits with an error',
    { status: 'stopped', exit: 'unknown flag' },
    {},
    'kube-scheduler fails to start.',
    { initial: [`start ${SCHEDULER}`] },
  ],
])('a managed component that %s', (_, state, moment, text, suspects) => {
  const scope = createTestScope({ ...moment, states: { [SCHEDULER]: state } });
  const finding = checkProcess(scope, SCHEDULER);
  expect(finding?.text.en).toBe(text);
  expect(getSuspects(finding)).toEqual(suspects);
});

test('the first stop since the last start is to blame', () => {
  const actions = ['STOP', 'START', 'STOP', 'STOP'].map((type) => [SCHEDULER, type] as const);
  const scope = createTestScope({ actions });
  const [suspect] = suspectStop(scope, SCHEDULER);
  // Each action takes two events, so the third begins at event 4.
  expect(suspect?.action?.id).toBe(4);
});

test('an etcd member that has never started is not expected to run', () => {
  const scope = createTestScope({
    states: { 'etcd/e1': { starts: 1, config: {} }, 'etcd/e2': { starts: 0, config: {} } },
  });
  expect(listExpected(scope, 'etcd')).toEqual(['etcd/e1']);
  expect(labelProcess(scope, 'etcd/e1').en).toBe('etcd member e1');
});

test('programs with the same PID on two machines are each traced to their own command', () => {
  const nodes = ['a', 'b'];
  const daemon = { pid: 100, program: 'etcd', argv: ['--name=m1'], owner: { kind: 'shell' } };
  const scope = createTestScope({
    states: Object.fromEntries(
      nodes.map((name) => [`kubelet/${name}`, { spec: { name }, os: { daemons: [daemon] } }]),
    ),
    actions: nodes.map((node) => [
      `kubelet/${node}`,
      'EXEC',
      { notes: [{ reason: 'processStarted', data: { node, pid: daemon.pid } }] },
    ]),
  });
  // Each action takes two events.
  expect(suspectStartsWith(scope, 'name')).toMatchObject([
    { subject: 'machine/a', action: { id: 0 } },
    { subject: 'machine/b', action: { id: 2 } },
  ]);
});

describe('on a machine', () => {
  const ENTITY = 'scheduler/kube-scheduler-cp-1';
  const createMachine = (os: object, fields: object = {}) => ({
    'kubelet/cp-1': { spec: { name: 'cp-1' }, machine: { offSince: null }, os, ...fields },
  });

  test.each([
    ['runs', 'running', {}, true],
    ['ran in an ordinary pod', 'stopped', { starters: { [ENTITY]: 'pod' } }, false],
    ['had a unit', 'stopped', { wasBare: true, starters: { [ENTITY]: 'systemd' } }, true],
  ])('whether a scheduler that %s is expected', (_, status, os, isExpected) => {
    const scope = createTestScope({ states: { ...createMachine(os), [ENTITY]: { status } } });
    expect(listExpected(scope, 'scheduler').includes(ENTITY)).toBe(isExpected);
    expect(labelProcess(scope, ENTITY).en).toBe('kube-scheduler on cp-1');
  });

  test.each([
    ['three failures are a problem', {}, true],
    ['two are not', { consecutiveResults: 2 }, false],
    ['successes are not', { last: 'success' }, false],
    ["an earlier container's failures are not", { target: 'earlier' }, false],
    ['failures while the cluster settled are not', { probedAt: 0 }, false],
  ])('of a probe, %s', (_, difference, isProblem) => {
    const pod = createObject('Pod', 'scheduler', {
      metadata: { labels: { component: 'kube-scheduler' } },
      spec: { containers: [] },
    });
    const failing = { last: 'failure', consecutiveResults: 3, target: 'latest', probedAt: NOW };
    const probes = [{ container: 'main', ...failing, ...difference }];
    const containers = [{ name: 'main', id: 'latest' }];
    const states = createMachine(
      { staticPods: { scheduler: { pod } } },
      {
        status: 'running',
        workers: new Map([[pod.metadata.uid, { probes }]]),
        machine: { pods: new Map([[pod.metadata.uid, { containers }]]) },
      },
    );
    expect(isWrong(checkProbes(createTestScope({ states }), ENTITY))).toBe(isProblem);
  });

  test.each([
    { unit: { state: 'active' }, bootedAt: 0, text: /^$/ },
    { unit: { state: 'activating' }, bootedAt: 0, text: /is starting/ },
    { unit: { state: 'inactive' }, bootedAt: 0, text: /is stopped/ },
    { unit: { state: 'inactive' }, bootedAt: SECOND, text: /its unit is disabled/ },
  ])('a unit that is $unit.state after a boot at $bootedAt', ({ unit, bootedAt, text }) => {
    const states = createMachine({ bootedAt, units: { containerd: { ...unit, loaded: {} } } });
    const finding = checkUnit(createTestScope({ states }), 'cp-1', 'containerd');
    expect(finding?.text.en ?? '').toMatch(text);
  });

  test('to be off is a problem, unless it is for a reboot', () => {
    const states = createMachine({}, { machine: { offSince: 0 } });
    expect(isWrong(checkPower(createTestScope({ states }), 'cp-1'))).toBe(true);
    const rebooting = checkPower(createTestScope({ states, timers: ['boot'] }), 'cp-1');
    expect(rebooting?.text.en).toBe('Machine cp-1 is rebooting.');
    expect(isWrong(rebooting)).toBe(false);
  });
});

test.each([
  { running: 2, total: 3, hasQuorum: true },
  { running: 1, total: 3, hasQuorum: false },
  { running: 2, total: 4, hasQuorum: false },
  { running: 3, total: 4, hasQuorum: true },
])('$running of $total members have a quorum: $hasQuorum', ({ running, total, hasQuorum }) => {
  const voters = Array.from({ length: total }, (_, i) => `e${i}`);
  const members = voters.map((name, i) => {
    const raft = { role: i === 0 ? 'leader' : 'follower', applied: 1, config: { voters } };
    const status = i < running ? 'running' : 'stopped';
    return [
      `etcd/${name}`,
      { status, starts: 1, raft, config: { name }, disk: {}, store: { cluster: {} } },
    ];
  });
  const finding = checkQuorum(createTestScope({ states: Object.fromEntries(members) }));
  expect(finding?.text.en).toBe(
    hasQuorum ? undefined : `etcd has no quorum: ${running} of ${total} members can work together.`,
  );
});

test.each([
  { waitedSeconds: 29, isProblem: false },
  { waitedSeconds: 30, isProblem: true },
])('to wait $waitedSeconds s for a Lease is a problem: $isProblem', (given) => {
  const leaseObservedAt = NOW - given.waitedSeconds * SECOND;
  const election = { name: 'kube-scheduler', chart: { value: 'standby' }, leaseObservedAt };
  const lease = createObject('Lease', 'kube-scheduler', {
    metadata: { namespace: 'kube-system' },
    spec: { holderIdentity: 'ghost' },
  });
  const states = { [SCHEDULER]: { status: 'running', election, connection: {} } };
  const finding = checkLeader(createTestScope({ objects: [lease], states }), 'scheduler');
  expect(finding?.text.en).toContain('`ghost` holds');
  expect(isWrong(finding)).toBe(given.isProblem);
});

test.each([
  ['a CPU that is full for 9 s', { saturatedSince: NOW - 9 * SECOND }, []],
  ['a CPU that is full for 10 s', { saturatedSince: NOW - 10 * SECOND }, ['overload:apiserver/a']],
  ['an OOM kill 60 s ago', { killedAt: NOW - 60 * SECOND }, ['memory:apiserver/a']],
  ['an OOM kill 61 s ago', { killedAt: NOW - 61 * SECOND }, []],
])('whether an API server is overloaded by %s', (_, load, ids) => {
  const state = { isServing: true, inFlight: [], load: { demands: [], cacheBytes: 0, ...load } };
  const scope = createTestScope({ states: { 'apiserver/a': state } });
  expect(listOverloads(scope).map(({ id }) => id)).toEqual(ids);
});

test.each([
  [['apiserver/a'], ['apiserver/a']],
  [['apiserver/removed'], []],
  [
    ['apiserver/a', 'apiserver/removed'],
    ['apiserver/a', 'apiserver/joined'],
  ],
])('a client that was set up with %j reaches %j', (servers, expected) => {
  const states = { 'apiserver/a': {}, 'apiserver/joined': {}, client: { connection: { servers } } };
  expect(listServers(createTestScope({ states }), 'client')).toEqual(expected);
});

test.each([
  [{ quota: { volumes: 2 } }, undefined],
  [{ quota: { volumes: 1 } }, 'provider:quota.volumes'],
  [{ rights: { routes: 'denied' } }, undefined],
  [{ rights: { volumes: 'denied' } }, 'provider:rights.volumes'],
  [{ outage: true, rights: { volumes: 'denied' } }, 'provider:outage'],
])('a cloud with one volume and the terms %j blocks the next by %s', (terms, id) => {
  const states = {
    'provider/cloud': { volumes: [{}], terms: { quota: {}, rights: {}, ...terms } },
  };
  expect(checkCloud(createTestScope({ states }), 'volumes')?.id).toBe(id);
});

test('only a command that has ended well is a success', () => {
  const said = [{ text: 'out' }, { text: 'error', isError: true }];
  const commands = [
    { since: 1, endedAt: 2, failed: false, output: [] },
    { since: 3, endedAt: 4, failed: true, said },
    { since: 5, endedAt: null, failed: false, output: [] },
  ];
  const scope = createTestScope({ states: { 'kubectl/kubectl': { commands } } });
  const neverTypedAt = 7;
  const results = [1, 3, 5, neverTypedAt].map((typedAt) =>
    readGoal(scope, partial<Goal>({ typedAt })),
  );
  expect(results).toEqual(['works', 'sameFault', 'unsettled', 'absent']);
  expect(findCommand(scope, 3)?.error).toBe('error');
});

test.each([
  ['scheduler', undefined, [SCHEDULER]],
  ['kubelet/b', undefined, ['kubelet/b']],
  ['b', undefined, ['machine/b']],
  ['deploy/web', undefined, ['deployment/default/web']],
  ['deploy/web', 'shop', ['deployment/shop/web']],
  ['deploy/cart', undefined, ['deployment/shop/cart']],
  ['deploy/cart', 'other', ['deployment/other/cart', 'deployment/cart']],
])('`orrery why %s` with the namespace %s asks about %j', (name, namespace, subjects) => {
  const inShop = { metadata: { namespace: 'shop' } };
  const scope = createTestScope({
    objects: [
      createObject('Deployment', 'web', inShop),
      createObject('Deployment', 'web'),
      createObject('Deployment', 'cart', inShop),
    ],
    states: { [SCHEDULER]: {}, 'kubelet/a': {}, 'kubelet/b': {} },
  });
  expect(resolveName(scope, name, namespace)).toEqual(subjects);
});
