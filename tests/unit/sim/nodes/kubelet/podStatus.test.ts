import { expect, test } from 'vitest';
import type { RuntimeContainer, RuntimePod } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { getNextPodAction } from '../../../../../src/sim/nodes/kubelet/podActions';
import {
  buildStatusPatch,
  generatePodStatus,
} from '../../../../../src/sim/nodes/kubelet/podStatus';
import {
  ago,
  DELETING,
  EPOCH,
  patched,
  pod,
  RELEASE,
  ready,
  spec,
  status,
} from '../../../../support/kubeObjects';

/**
 * What has become of a container. `starting` has not passed its startup probe, and `new` is not
 * created yet. A number is its exit code, and a number in a list adds CrashLoopBackOff.
 */
type ContainerState =
  | 'running'
  | 'unready'
  | 'starting'
  | 'new'
  | number
  | readonly [backingOffAfter: number];
type TestContainer = readonly [state: ContainerState, specFields?: object];

const SIDECAR = { restartPolicy: 'Always' };

/** The init containers are named `init0`, `init1` and so on, and the others `app0`, `app1`. */
function createInput(
  restartPolicy: string,
  init: TestContainer[],
  main: TestContainer[],
  ...more: object[]
) {
  const toSpec =
    (prefix: string) =>
    ([, fields]: TestContainer, i: number) => ({ name: prefix + i, image: 'web:1', ...fields });
  const [initContainers, containers] = [init.map(toSpec('init')), main.map(toSpec('app'))];
  const states = new Map(
    [...init, ...main].map(([state], i) => [
      String([...initContainers, ...containers][i]?.name),
      state,
    ]),
  );
  const instances = [...states]
    .filter(([, state]) => state !== 'new')
    .map(([name, state]) => ({
      id: name,
      name,
      image: 'docker.io/library/web:1',
      restarts: 0,
      startedAt: 1,
      end: typeof state === 'string' ? null : { at: 2, exitCode: Number(state), reason: 'Error' },
    }));
  return {
    pod: pod('p', spec({ restartPolicy, initContainers, containers }), ...more),
    runtime: {
      sandbox: { address: '10.1.0.1', since: 0, isReady: true },
      containers: instances,
    } as unknown as RuntimePod,
    previousStatus: {},
    reasons: Object.fromEntries(
      [...states]
        .filter(([, state]) => Array.isArray(state))
        .map(([name]) => [name, { reason: 'CrashLoopBackOff', message: '' }]),
    ),
    isStarted: ({ name }: RuntimeContainer) => states.get(name) !== 'starting',
    isReady: ({ name }: RuntimeContainer) => states.get(name) === 'running',
    getFailedProbe: () => null,
    isTerminated: false,
    attempted: [],
    syncStartedAt: 9,
    now: 9,
    epoch: EPOCH,
    release: RELEASE,
    hostAddress: '10.0.0.11',
  };
}

const rule = (operator: string) => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action: 'Restart', exitCodes: { operator, values: [42] } }],
});

test.each<
  [
    title: string,
    policy: string,
    init: TestContainer[],
    main: TestContainer[],
    expectedPhase: string,
    expectedAction: string,
  ]
>([
  ['Always restarts a container that succeeded', 'Always', [], [[0]], 'Running', 'start app0'],
  ['OnFailure restarts a failed container', 'OnFailure', [], [[1]], 'Running', 'start app0'],
  ['OnFailure does not restart a success', 'OnFailure', [], [[0]], 'Succeeded', ''],
  ['one failure fails the pod under Never', 'Never', [], [[0], [1]], 'Failed', ''],
  ['a pod runs while one container does', 'Never', [], [[1], ['running']], 'Running', ''],
  [
    'a pod is Pending until all containers were created',
    'Always',
    [],
    [['running'], ['new']],
    'Pending',
    'start app1',
  ],
  ['a pod in CrashLoopBackOff is Running', 'OnFailure', [], [[[1]]], 'Running', 'start app0'],
  ['init containers run one at a time', 'Always', [['running'], ['new']], [['new']], 'Pending', ''],
  [
    'init containers run in order, and not again under Always',
    'Always',
    [[0], ['new']],
    [['new']],
    'Pending',
    'start init1',
  ],
  ['a failed init container is retried', 'OnFailure', [[1]], [['new']], 'Pending', 'start init0'],
  ['a failed init container fails the pod under Never', 'Never', [[1]], [['new']], 'Failed', ''],
  [
    'the next container waits until a sidecar has started',
    'Always',
    [['starting', SIDECAR]],
    [['new']],
    'Pending',
    '',
  ],
  [
    'the next container does not wait until a sidecar is ready',
    'Always',
    [['unready', SIDECAR]],
    [['new']],
    'Pending',
    'start app0',
  ],
  [
    'a sidecar is restarted under Never',
    'Never',
    [[1, SIDECAR]],
    [['running']],
    'Running',
    'start init0',
  ],
  ["a sidecar's exit code does not fail the pod", 'Never', [[1, SIDECAR]], [[0]], 'Succeeded', ''],
  [
    "a container's own policy overrides the pod's",
    'Always',
    [],
    [[1, { restartPolicy: 'Never' }]],
    'Failed',
    '',
  ],
  [
    'a restart rule with In matches its codes',
    'Never',
    [],
    [[42, rule('In')]],
    'Running',
    'start app0',
  ],
  ['a restart rule with NotIn does not', 'Never', [], [[42, rule('NotIn')]], 'Failed', ''],
])('%s', (_, policy, init, main, expectedPhase, expectedAction) => {
  const input = createInput(policy, init, main);
  const action = getNextPodAction(input);
  expect([
    generatePodStatus(input).phase,
    action?.do === 'start' ? `start ${action.container.name}` : (action?.do ?? ''),
  ]).toEqual([expectedPhase, expectedAction]);
});

test('sidecars are stopped in reverse order once the containers have finished', () => {
  expect(
    getNextPodAction(
      createInput(
        'Never',
        [
          ['running', SIDECAR],
          ['running', SIDECAR],
        ],
        [[0]],
      ),
    ),
  ).toMatchObject({ do: 'stop', container: 'init1' });
});

test('a new sandbox runs the init containers again', () => {
  const input = createInput('Always', [[0]], [[255]]);
  const runtime = patched(input.runtime, { sandbox: { since: 5 } });
  expect(getNextPodAction({ ...input, runtime })).toMatchObject({
    do: 'start',
    container: { name: 'init0' },
  });
});

test('a sidecar whose probe has failed is stopped', () => {
  const input = createInput('Always', [['running', SIDECAR]], [['new']]);
  expect(getNextPodAction({ ...input, getFailedProbe: () => 'liveness' })).toMatchObject({
    do: 'stop',
    container: 'init0',
  });
});

test.each([
  [0, 'Succeeded'],
  [137, 'Failed'],
])('a deleted pod whose container exits with %i ends as %s', (code, expected) => {
  expect(
    generatePodStatus({ ...createInput('Always', [], [[code]], DELETING), isTerminated: true })
      .phase,
  ).toBe(expected);
});

const gated = (value: string) => [
  spec({ readinessGates: [{ conditionType: 'a' }] }),
  status({ conditions: [{ type: 'a', status: value }] }),
];

test.each<
  [title: string, init: TestContainer[], main: TestContainer[], types: string, more?: object[]]
>([
  ['a running init container', [['running']], [['new']], 'Initialized Ready ContainersReady'],
  ['a finished init container', [[0]], [['running']], ''],
  [
    'a sidecar that has not started',
    [['starting', SIDECAR]],
    [['new']],
    'Initialized Ready ContainersReady',
  ],
  ['an unready sidecar', [['unready', SIDECAR]], [['running']], 'Ready ContainersReady'],
  ['a sidecar that exits later', [[1, SIDECAR]], [['running']], 'Ready ContainersReady'],
  ['one unready container of two', [], [['running'], ['unready']], 'Ready ContainersReady'],
  ['an Unknown readiness gate', [], [['running']], 'Ready', gated('Unknown')],
  [
    'a true readiness gate and an unready container',
    [],
    [['unready']],
    'Ready ContainersReady',
    gated('True'),
  ],
])('the conditions that are false with %s', (_, init, main, types, more = []) => {
  const { conditions = [] } = generatePodStatus(createInput('Always', init, main, ...more));
  expect(
    conditions
      .filter((item) => item.status === 'False')
      .map(({ type }) => type)
      .join(' '),
  ).toBe(types);
});

test('a container behind an init container waits as PodInitializing', () => {
  expect(
    generatePodStatus(createInput('Always', [['running']], [['new']])).containerStatuses,
  ).toMatchObject([{ state: { waiting: { reason: 'PodInitializing' } } }]);
});

test('a terminal phase and the start time never change', () => {
  const previousStatus = { phase: 'Failed', startTime: ago(9), reason: 'Evicted' } as const;
  expect(
    generatePodStatus({ ...createInput('Always', [], [['running']]), previousStatus }),
  ).toMatchObject(previousStatus);
});

test('lastTransitionTime changes only with the status', () => {
  const getTime = (before: string) =>
    generatePodStatus({
      ...createInput('Always', [], [['running']]),
      previousStatus: pod('p', ready(before, 9)).status,
    }).conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime;
  expect([getTime('True'), getTime('False')]).toEqual([ago(9), ago(0)]);
});

test("a pod on the host's network has the host's address", () => {
  expect(
    generatePodStatus(createInput('Always', [], [['running']], spec({ hostNetwork: true }))).podIP,
  ).toBe('10.0.0.11');
});

test('a terminal phase is reported only when no container can be running', () => {
  expect(
    [true, false].map(
      (mayRun) => buildStatusPatch({ phase: 'Running' }, { phase: 'Failed' }, mayRun)?.phase,
    ),
  ).toEqual([undefined, 'Failed']);
});

test("other writers' conditions are kept", () => {
  const gate = { type: 'a', status: 'True' } as const;
  const desired = generatePodStatus(createInput('Always', [], [['running']]));
  expect(buildStatusPatch({ conditions: [gate] }, desired, true)?.conditions).toContainEqual(gate);
});

test('a container is attempted once in a sync', () => {
  expect(
    getNextPodAction({ ...createInput('Always', [], [[1], [1]]), attempted: ['app0'] }),
  ).toMatchObject({ container: { name: 'app1' } });
});
