/** The checks of nodes, of their machines and units, and of clusters that are built by hand. */

import { describe, expect, test } from 'vitest';
import { isInCluster } from '../../../../src/diagnosis/components/processes';
import {
  checkBareMachines,
  checkKubeletDenial,
  checkRoutes,
} from '../../../../src/explain/why/bareMachines';
import { checkProcess } from '../../../../src/explain/why/components';
import { listFailedPrograms } from '../../../../src/explain/why/failedPrograms';
import { isWrong } from '../../../../src/explain/why/finding';
import { findLogLine } from '../../../../src/explain/why/logs';
import {
  checkKubeletProcess,
  checkUnit,
  findContainerTrouble,
} from '../../../../src/explain/why/machines';
import { checkNode } from '../../../../src/explain/why/nodes';
import { explainSubjects } from '../../../../src/explain/why/subjects';
import { SECOND } from '../../../../src/sim/base/kernel/time';
import type { KubeletState } from '../../../../src/sim/nodes/host/kubeletTypes';
import type { StaticPodSource } from '../../../../src/sim/nodes/host/machineTypes';
import { formatRoutes, parseAddress, ROUTES_PATH } from '../../../../src/sim/nodes/host/routes';
import { partial } from '../../../support/partial';
import {
  createObject,
  createTestScope,
  getSuspects,
  listFindingIds,
  type Moment,
  NOW,
  secondsAgo,
} from '../../../support/whyScope';

interface MachineFields {
  readonly os?: object;
  readonly machine?: object;
  /** The text of each file, by path. */
  readonly files?: Readonly<Record<string, string>>;
  readonly [field: string]: unknown;
}

/** The state of a running kubelet. Without `os`, its node has no simulated operating system. */
function createMachine(name: string, { os, machine, files = {}, ...fields }: MachineFields = {}) {
  const host = Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, { kind: 'file', text }]),
  );
  const emptyOs = { name, bootedAt: 0, units: {}, containers: [], daemons: [], journal: [] };
  return {
    [`kubelet/${name}`]: {
      spec: { name },
      status: 'running',
      starts: 1,
      startedAt: 0,
      node: { isRegistered: true },
      machine: { offSince: null, pods: new Map(), volumeData: { host }, ...machine },
      os: os && { ...emptyOs, ...os },
      ...fields,
    },
  };
}

const createNode = (...conditions: readonly object[]) =>
  createObject('Node', 'a', { status: { conditions } });
const READY = { type: 'Ready', status: 'True' };
const withPodAt = (address: string) => ({ pods: new Map([['web', { sandbox: { address } }]]) });
const noteAction = (reason: string, data: object) =>
  ['kubelet/a', 'RUN', { notes: [{ reason, data: { node: 'a', ...data } }] }] as const;

/** The moment after an action has deleted one file of the machine `a`. */
const afterDeleting = (path: string, fields: MachineFields): Moment => ({
  earlierStates: createMachine('a', { ...fields, files: { [path]: 'text' } }),
  actions: [noteAction('filesChanged', { paths: [path] })],
  states: createMachine('a', fields),
});

const check = (moment: Moment) => checkNode(createTestScope(moment), 'a');

describe('a NotReady node', () => {
  const notReadyFor = (seconds: number) =>
    createNode({ type: 'Ready', status: 'False', lastTransitionTime: secondsAgo(seconds) });

  test.each([
    ['for 59 s is no problem', 59, {}, false],
    ['for 60 s is a problem', 60, {}, true],
    ['whose kubelet has just started is none', 60, { startedAt: NOW - SECOND }, false],
    [
      'whose plugin is about to come is none',
      60,
      { node: { isNetworkPluginMissing: true } },
      false,
    ],
  ])('%s', (_, seconds, fields, isProblem) => {
    const finding = check({ objects: [notReadyFor(seconds)], states: createMachine('a', fields) });
    expect(finding?.text.en).toBe('Node a is NotReady.');
    expect(isWrong(finding)).toBe(isProblem);
  });

  test('leads to its kubelet', () => {
    const states = createMachine('a', { status: 'paused' });
    const finding = check({ objects: [notReadyFor(1)], states });
    expect(listFindingIds(finding)).toEqual(['node:a', 'process:kubelet/a']);
  });

  test('without a machine is blamed on its creation', () => {
    const finding = check({ writes: [[null, notReadyFor(1)]] });
    expect(getSuspects(finding)).toEqual({ certain: ['created node/a'] });
  });

  describe('without a pod network', () => {
    const fields = { os: {}, machine: { needsNetworkAgent: true } };
    const daemonSet = (name: string) =>
      createObject('DaemonSet', name, { spec: { template: { spec: {} } } });
    const agent = (name: string, nodeName: string, age: number) =>
      createObject('Pod', name, {
        metadata: { creationTimestamp: secondsAgo(age), ownerReferences: [{ kind: 'DaemonSet' }] },
        spec: { nodeName, hostNetwork: true },
      });
    const NEVER_INSTALLED = { certain: ['start kubelet/a'] };

    test.each([
      ['and only kube-proxy', daemonSet('kube-proxy'), NEVER_INSTALLED],
      ['and another DaemonSet, which may be one', daemonSet('flannel'), {}],
      ['whose agent has just come', agent('flannel-1', 'a', 59), undefined],
      ['whose agent came a minute ago', agent('flannel-1', 'a', 60), NEVER_INSTALLED],
      ["while another node's agent is new", agent('flannel-1', 'b', 1), NEVER_INSTALLED],
      ['while kube-proxy is new', agent('kube-proxy-1', 'a', 1), NEVER_INSTALLED],
    ])('%s', (_, object, suspects) => {
      const objects = [notReadyFor(60), object];
      const [cause] = check({ objects, states: createMachine('a', fields) })?.causes ?? [];
      expect(cause?.text.en).toBe('a has no network plugin.');
      expect(getSuspects(cause)).toEqual(suspects);
    });

    test('blames the deletion of its configuration', () => {
      const moment = afterDeleting('/etc/cni/net.d/10-bridge.conf', fields);
      const [cause] = check({ ...moment, objects: [notReadyFor(60)] })?.causes ?? [];
      expect(getSuspects(cause)).toEqual({ certain: ['deleted machine/a'] });
    });
  });
});

describe('a kubelet without a Node', () => {
  const otherNode = createObject('Node', 'b');

  test.each([
    { seconds: 59, isProblem: false },
    { seconds: 60, isProblem: true },
  ])('that has not registered in $seconds s is a problem: $isProblem', (given) => {
    const startedAt = NOW - given.seconds * SECOND;
    const states = createMachine('a', { startedAt, node: { isRegistered: false } });
    expect(isWrong(check({ objects: [otherNode], states }))).toBe(given.isProblem);
  });

  test("is blamed on the Node's deletion, even if that was the only one", () => {
    const finding = check({ writes: [[createNode(READY), null]], states: createMachine('a') });
    expect(getSuspects(finding)).toEqual({ certain: ['deleted node/a'] });
  });

  test('points to etcd if all Nodes have vanished', () => {
    expect(check({ states: createMachine('a') })?.subject).toBe('etcd');
    expect(check({ objects: [otherNode], states: createMachine('a') })?.subject).toBe('node/a');
  });
});

describe('a Ready node', () => {
  test.each([
    ['that forwards', '1\n', {}, {}, undefined],
    ['that does not forward', '0\n', {}, {}, 'forwarding:a'],
    ['that is bare, and has had no pod to turn it on', '0\n', { wasBare: true }, {}, undefined],
    [
      'that is bare, and has a pod',
      '0\n',
      { wasBare: true },
      withPodAt('10.200.0.2'),
      'forwarding:a',
    ],
  ])('%s', (_, value, os, machine, id) => {
    const files = { '/proc/sys/net/ipv4/ip_forward': value };
    const states = createMachine('a', { os, machine, files });
    expect(check({ objects: [createNode(READY)], states })?.id).toBe(id);
  });

  test.each([
    ['MemoryPressure', [null, 1], { certain: ['acted kubelet/a'] }],
    ['DiskPressure', [1, null], {}],
    // The condition outlasts its cause.
    ['MemoryPressure', [null, null], undefined],
  ])('with %s since %j, after memory was taken, suspects %j', (type, metSince, suspects) => {
    const finding = check({
      objects: [
        createNode(READY, { type: 'PIDPressure', status: 'False' }, { type, status: 'True' }),
      ],
      earlierStates: createMachine('a'),
      actions: [['kubelet/a', 'FILL']],
      states: createMachine('a', { machine: { taken: { memory: 1 } }, pressure: { metSince } }),
    });
    expect(finding?.text.en).toBe(`Node a reports ${type}.`);
    expect(getSuspects(finding)).toEqual(suspects);
  });
});

test.each<[string, MachineFields, boolean]>([
  ['has joined', { os: {}, files: { '/etc/kubernetes/kubelet.conf': '' } }, true],
  ['was reset', { os: {} }, false],
  [
    'is an off control plane',
    { os: { usualComponents: ['etcd'] }, machine: { offSince: 0 } },
    true,
  ],
  ['is an off spare', { os: { usualComponents: [] }, machine: { offSince: 0 } }, false],
  [
    'is bare',
    { os: { wasBare: true, units: { kubelet: { state: 'inactive', loaded: {} } } } },
    false,
  ],
  ['was bare', { os: { wasBare: true, units: { kubelet: { state: 'activating' } } } }, true],
  ['is managed, and never started', { starts: 0 }, false],
])('whether a machine without a Node that %s is in the cluster', (_, fields, expected) => {
  const scope = createTestScope({ states: createMachine('a', fields) });
  expect(isInCluster(scope, scope.getKubelet('a') as KubeletState)).toBe(expected);
});

describe("the kubelet's unit", () => {
  const endWith = (error: string, units: object) =>
    createTestScope({
      actions: [noteAction('unitChanged', { unit: 'kubelet', error })],
      states: createMachine('a', { status: 'stopped', os: { units } }),
    });
  const RESTARTING = { state: 'activating' };
  const STOPPED = { state: 'inactive', loaded: {} };
  const NO_RUNTIME = 'validate CRI v1 runtime API';

  test.each([
    ['killed by SIGKILL', RESTARTING, 'kubelet on a is starting.', undefined],
    ['killed by SIGKILL', { ...STOPPED, hasFailed: true }, 'is stopped', 'failed'],
    ['unknown flag', RESTARTING, 'fails to start', 'activating'],
    ['unknown flag', { ...STOPPED, hasFailed: true }, 'fails to start', 'failed'],
  ])('after "%s" in the state %j', (error, kubelet, text, shows) => {
    const finding = checkUnit(endWith(error, { kubelet }), 'a', 'kubelet');
    expect(finding?.text.en).toContain(text);
    expect(finding?.evidence?.shows).toBe(shows);
  });

  test.each([
    [NO_RUNTIME, ['unit:a/containerd']],
    ['unknown flag', ['unit:a/kubelet:error', 'unit:a/containerd']],
  ])('that exits with "%s" while containerd is stopped leads to %j', (error, ids) => {
    const scope = endWith(error, { kubelet: RESTARTING, containerd: STOPPED });
    expect(checkKubeletProcess(scope, 'a')?.causes?.map(({ id }) => id)).toEqual(ids);
  });
});

describe('a stopped component', () => {
  const ENTITY = 'scheduler/kube-scheduler-a';
  const runBy = (owner: object, error: string) => ({
    staticPods: {},
    starters: { [ENTITY]: 'shell' },
    units: { scheduler: { state: 'inactive', loaded: {} } },
    daemons: [{ program: 'kube-scheduler', entity: ENTITY, pid: 7, owner, exit: { error } }],
  });
  const UNIT = { kind: 'unit', unit: 'scheduler' };
  const DEPENDENCY = { id: 'api', subject: '', text: { en: '', ko: '' } };
  function checkStopped(fields: MachineFields, actions: Moment['actions'] = []) {
    const states = { ...createMachine('a', fields), [ENTITY]: { status: 'stopped' } };
    return checkProcess(createTestScope({ states, actions }), ENTITY, () => DEPENDENCY);
  }

  test.each<[string, MachineFields]>([
    ['power:a', { os: runBy(UNIT, 'leaderelection lost'), machine: { offSince: 0 } }],
    ['api', { os: runBy(UNIT, 'leaderelection lost') }],
    ['unit:a/scheduler', { os: runBy(UNIT, 'unknown flag') }],
  ])('that runs as a unit leads to %s', (id, fields) => {
    expect(checkStopped(fields)?.causes?.map((cause) => cause.id)).toEqual([id]);
  });

  test.each([
    [7, { certain: [`acted ${ENTITY}`] }],
    [8, {}],
  ])('that a shell ran as process 7, after process %i was ended, suspects %j', (pid, suspects) => {
    const os = runBy({ kind: 'shell' }, 'terminated');
    expect(getSuspects(checkStopped({ os }, [noteAction('processEnded', { pid })]))).toEqual(
      suspects,
    );
  });
});

test.each<[string, object, number, string | undefined]>([
  ['runs', { at: NOW + 1 }, 0, undefined],
  ['has crashed', { exitCode: 1, reason: 'Error' }, 0, 'exited'],
  ['was stopped after one restart', { exitCode: 0, reason: 'Completed' }, 1, undefined],
  ['was killed after one restart', { exitCode: 137, reason: 'Error' }, 1, undefined],
  ['was killed after two', { exitCode: 137, reason: 'Error' }, 2, 'exited'],
  ['has run out of memory', { exitCode: 137, reason: 'OOMKilled' }, 0, 'exited'],
  ['has no program', { exitCode: 128, reason: 'StartError', message: 'no' }, 0, 'cannotStart'],
  ['has lost power', { exitCode: 255, reason: 'Unknown' }, 0, undefined],
])("the trouble of a static pod's container that %s", (_, end, restarts, kind) => {
  const source = partial<StaticPodSource>({
    pod: { metadata: { name: 'web', uid: 'web' }, spec: { containers: [{ name: 'web' }] } },
  });
  const containers = [{ name: 'web', id: 'abc', restarts, end: { at: 0, ...end } }];
  const machine = { pods: new Map([['web', { containers }]]) };
  const scope = createTestScope({ states: createMachine('a', { machine, workers: new Map() }) });
  expect(findContainerTrouble(scope, scope.getKubelet('a') as KubeletState, source)?.kind).toBe(
    kind,
  );
});

test.each([
  ['machine/a', 'node:a'],
  ['machine/b', ''],
])('a question about %s starts at "%s" while only node a has vanished', (subject, symptom) => {
  const states = { ...createMachine('a'), ...createMachine('b') };
  const objects = [createObject('Node', 'b', { status: { conditions: [READY] } })];
  expect(explainSubjects(createTestScope({ states, objects }), [subject]).symptom).toBe(symptom);
});

test("a unit's log is read only since its program last started, and long lines are cut", () => {
  const find = (at: number, text: string) => {
    const daemons = [{ entity: 'etcd/a', startedAt: 5, owner: { kind: 'unit', unit: 'etcd' } }];
    const states = createMachine('a', { os: { daemons, journal: [{ at, unit: 'etcd', text }] } });
    return findLogLine(createTestScope({ states }), 'etcd/a', () => true)?.quote;
  };
  expect(find(4, 'earlier')).toBeUndefined();
  expect(find(5, '{"level":"warn","msg":"no leader"}')).toBe('"no leader"}');
  expect(find(5, 'x'.repeat(301))).toBe(`${'x'.repeat(300)}…`);
});

describe('a bare machine', () => {
  const checkMachines = (moment: Moment) =>
    [listFailedPrograms, checkBareMachines].flatMap((check) => check(createTestScope(moment)));
  const FAILED = { units: { app: { state: 'inactive', loaded: {}, hasFailed: true, pid: 7 } } };
  const bare = (os: object) => ({ os: { wasBare: true, ...os } });

  test.each<[string, MachineFields, string[]]>([
    ['a failed unit', bare(FAILED), ['unit:a/app']],
    ['a restarting unit', bare({ units: { app: { state: 'activating' } } }), ['unit:a/app']],
    [
      'no unit that is merely stopped',
      bare({ units: { app: { state: 'inactive', loaded: {} } } }),
      [],
    ],
    [
      "no component's unit",
      bare({
        ...FAILED,
        daemons: [{ pid: 7, program: 'kube-scheduler', owner: { kind: 'unit', unit: 'app' } }],
      }),
      [],
    ],
    [
      'a failed unit beside a component',
      bare({
        ...FAILED,
        daemons: [{ pid: 8, program: 'kube-scheduler', owner: { kind: 'unit', unit: 'other' } }],
      }),
      ['unit:a/app'],
    ],
    ['nothing while it is off', { ...bare(FAILED), machine: { offSince: 0 } }, []],
    ['a failed unit also if it was not bare', { os: FAILED }, ['unit:a/app']],
    ['no missing program before it is a node', bare({ runtimeError: 'no runc' }), []],
  ])('reports %s', (_, fields, ids) => {
    expect(checkMachines({ states: createMachine('a', fields) }).map(({ id }) => id)).toEqual(ids);
  });

  test.each([
    ['/opt/cni/bin/bridge', { pluginError: 'missing' }, 'deleted machine/a'],
    ['/usr/local/sbin/runc', { runtimeError: 'missing' }, 'deleted machine/a'],
    ['/usr/bin/kubectl', { runtimeError: 'missing' }, 'start machine/a'],
  ])('that cannot start pods after %s was deleted, with %j, blames: %s', (path, os, suspect) => {
    const objects = [createNode(READY)];
    const [finding] = checkMachines({ ...afterDeleting(path, bare(os)), objects });
    expect(finding?.quote).toBe('missing');
    expect(getSuspects(finding)).toEqual({ certain: [suspect] });
  });

  describe("and another machine's pods", () => {
    const other = createMachine('b', {
      address: '10.0.0.2',
      machine: withPodAt('10.200.1.2'),
      files: { '/etc/cni/net.d/10.conf': '{"type":"bridge","ipam":{"subnet":"10.200.1.0/24"}}' },
    });
    function checkVia(gateway: string, wasEmpty = true) {
      const range = { first: parseAddress('10.200.1.0') ?? 0, size: 256 };
      const files = {
        [ROUTES_PATH]: formatRoutes([{ range, gateway: parseAddress(gateway) ?? 0 }]),
      };
      const own = createMachine('a', { address: '10.0.0.1', os: { wasEmpty }, files });
      return checkRoutes(createTestScope({ states: { ...own, ...other } }), 'a');
    }

    test('need a route via that machine, and the answer has the command', () => {
      expect(checkVia('10.0.0.2')).toEqual([]);
      const [finding] = checkVia('10.0.0.9');
      expect(finding?.text.en).toBe('a has no route to the pods on b.');
      expect(finding?.listSuspects?.().certain?.[0]?.condition?.en).toContain(
        '`ip route add 10.200.1.0/24 via 10.0.0.2`',
      );
    });

    test('need none in a cluster that was there from the start', () => {
      expect(checkVia('10.0.0.9', false)).toEqual([]);
    });
  });
});

describe("a kubelet's 403 to the API server", () => {
  const kube = { controlPlane: { isEmpty: true } };
  const deny = (ending: string) =>
    `Forbidden (user=kubernetes, verb=get, resource=nodes, ${ending})`;

  test.each(['subresource=proxy', 'subresource(s)=[proxy]'])('is read from %s', (ending) => {
    const finding = checkKubeletDenial(createTestScope({ kube }), deny(ending));
    expect(finding?.text.en).toContain('user `kubernetes` is not allowed to get nodes/proxy');
    expect(finding?.evidence?.command).toBe(
      'kubectl auth can-i get nodes --subresource=proxy --as=kubernetes',
    );
    expect(getSuspects(finding)).toEqual({ certain: ['start kubectl/kubectl'] });
  });

  test('is blamed on the deletion of the binding that allowed the request', () => {
    const role = createObject('ClusterRole', 'kubelet-api', {
      rules: [{ apiGroups: [''], resources: ['nodes/proxy'], verbs: ['*'] }],
    });
    const binding = createObject('ClusterRoleBinding', 'apiserver', {
      roleRef: { kind: 'ClusterRole', name: 'kubelet-api' },
      subjects: [{ kind: 'User', name: 'kubernetes' }],
    });
    const scope = createTestScope({ kube, objects: [role], writes: [[binding, null]] });
    expect(getSuspects(checkKubeletDenial(scope, deny('subresource=proxy')))).toEqual({
      certain: ['deleted clusterrolebinding/apiserver'],
    });
  });

  test('is no omitted step in a cluster that was there from the start', () => {
    expect(checkKubeletDenial(createTestScope(), deny('subresource=proxy'))).toBeNull();
  });
});
