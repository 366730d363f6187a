import { describe, expect, test } from 'vitest';
import {
  getExtraSchedulerNode,
  listAllExtraSchedulers,
} from '../../../../../src/sim/kube/config/extraSchedulers';
import type { ControlPlaneSpec } from '../../../../../src/sim/kube/config/machineSpec';
import {
  askProcess,
  type MachineSnapshot,
  replyToClient,
} from '../../../../../src/sim/machines/os/connections';
import { answerContainerd } from '../../../../../src/sim/machines/os/containerRuntime';
import type { MachineContext } from '../../../../../src/sim/machines/os/context';
import {
  findFreeEntity,
  findRunner,
  getTemplateEntity,
} from '../../../../../src/sim/machines/os/entities';
import { checkRuntimeEndpoint } from '../../../../../src/sim/machines/os/runtimeEndpoint';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import {
  type Acceptor,
  findAcceptor,
  listHostProcesses,
} from '../../../../../src/sim/nodes/host/processTable';
import { partial } from '../../../../support/partial';
import { toEntities } from '../../../../support/toolBench';
import { toFiles } from '../../machines/os/files';

const ADDRESS = '10.0.0.5';
const SCHEDULER = 'scheduler/kube-scheduler-cp-1';
const EXTRA_SCHEDULER = 'scheduler/scheduler-2@cp-1';

const KUBELET = {
  pid: 700,
  argv: ['kubelet'],
  entity: 'kubelet/cp-1',
  owner: { kind: 'unit' },
  sockets: [
    { address: '127.0.0.1', port: 10_248 },
    { address: ADDRESS, port: 10_250, isTls: true },
  ],
};

/** The machine cp-1, without pods. `system` has the fields of its operating system. */
function createMachine(system: object, machine: object = {}): MachineContext {
  const os = { name: 'cp-1', address: ADDRESS, daemons: [], containers: [], ...system };
  return {
    state: {
      address: ADDRESS,
      spec: { name: 'cp-1' },
      os,
      machine: { offSince: null, pods: new Map(), ...machine },
    },
    entities: toEntities({
      [SCHEDULER]: { status: 'paused' },
      [EXTRA_SCHEDULER]: {},
      'etcd/cp-2': {},
    }),
    now: 0,
  } as unknown as MachineContext;
}

test('the table has the running processes by ID, and none while the machine is off', () => {
  const daemons = [KUBELET, { pid: 650, hasEnded: true }, { pid: 600, entity: SCHEDULER }];
  const list = ({ state, entities }: MachineSnapshot) => listHostProcesses(state, entities, 0);
  const processes = list(createMachine({ daemons }));
  expect(processes.map(({ pid }) => pid)).toEqual([1, 540, 600, 700]);
  expect(processes.filter(({ isFrozen }) => isFrozen)).toMatchObject([{ entity: SCHEDULER }]);
  expect(list(createMachine({ daemons }, { offSince: 0 }))).toEqual([]);
});

test.each([
  ['localhost', 10_248, true],
  ['0.0.0.0', 10_248, true],
  [ADDRESS, 10_248, false],
  ['cp-1', 10_250, true],
  ['127.0.0.1', 10_250, false],
  ['10.244.0.9', 22, false],
])('a connection to %s:%d is accepted: %s', (host, port, expected) => {
  expect(findAcceptor(createMachine({ daemons: [KUBELET] }), { host, port }) !== null).toBe(
    expected,
  );
});

describe('a connection', () => {
  const machine = createMachine({
    daemons: [KUBELET],
    kubelet: { healthPort: 10_248, anonymousStatus: 401 },
  });
  const accept = (port: number) =>
    findAcceptor(machine, { host: port === 10_248 ? 'localhost' : ADDRESS, port }) as Acceptor;

  test.each([
    [10_248, false, '/healthz', 200],
    [10_248, false, '/pods', 404],
    [10_250, true, '/pods', 401],
    [10_250, false, '/pods', 400],
    [10_250, false, '', 200],
    [10_248, true, '/healthz', { error: 'http: server gave HTTP response to HTTPS client' }],
    [22, false, '/', { error: 'malformed HTTP response' }],
  ])('to port %d (TLS: %s) for %j gets %j', (port, isTls, path, answer) => {
    expect(askProcess(machine, accept(port), partial({ port, isTls, path }))[0]).toEqual(answer);
  });

  test.each([
    [10_248, false, { status: 200, body: 'ok' }],
    [10_248, true, { failure: { code: 35 } }],
    [22, false, { failure: { code: 1 } }],
  ])('of curl to port %d (TLS: %s) gets %j', (port, isTls, reply) => {
    const request = { kind: 'http', port, isTls, path: '/healthz' } as Parameters<
      typeof replyToClient
    >[2];
    expect(replyToClient(machine, accept(port), request)).toMatchObject(reply);
  });
});

describe('an entity', () => {
  test.each([
    [{ daemons: [{ entity: SCHEDULER }] }, true],
    [{ daemons: [{ entity: SCHEDULER, hasEnded: true }] }, false],
    [{ containers: [{ entity: SCHEDULER }] }, true],
    [{ containers: [{ entity: SCHEDULER, isStopping: true }] }, false],
    [{ containers: [{ entity: SCHEDULER, hasEnded: true }] }, false],
  ])('is in use by %j: %s', (system, isInUse) => {
    const machine = createMachine(system);
    expect(findRunner(machine, SCHEDULER) !== undefined).toBe(isInUse);
    expect(findFreeEntity(machine, 'kube-scheduler')).toBe(isInUse ? EXTRA_SCHEDULER : SCHEDULER);
  });

  test("for a scheduler in a pod is never the machine's own", () => {
    const isInPod = true;
    expect(findFreeEntity(createMachine({}), 'kube-scheduler', isInPod)).toBe(EXTRA_SCHEDULER);
  });

  test('of another machine is only a template', () => {
    expect(findFreeEntity(createMachine({}), 'etcd')).toBe('');
    expect(getTemplateEntity(createMachine({}), 'etcd')).toBe('etcd/cp-2');
  });

  test('for an extra scheduler exists three times on each of the first twenty machines', () => {
    const machines = Array.from({ length: 21 }, (_, i) => ({ name: `node-${i + 1}` }));
    const nodes = listAllExtraSchedulers(partial<ControlPlaneSpec>({ machines })).map(
      getExtraSchedulerNode,
    );
    expect([nodes.length, nodes[0], nodes.at(-1)]).toEqual([60, 'node-1', 'node-20']);
  });
});

describe('containerd', () => {
  const SOCKET = 'unix:///run/containerd/containerd.sock';
  const RUNNING = { daemons: [{ program: 'containerd' }] };

  test.each([
    [SOCKET, RUNNING, /^null$/],
    ['unix:///var/run/containerd/containerd.sock', RUNNING, /^null$/],
    ['unix:///run/crio/crio.sock', RUNNING, /code = Unavailable/],
    [SOCKET, { ...RUNNING, isCriDisabled: true }, /code = Unimplemented/],
    [SOCKET, { daemons: [{ program: 'containerd', hasEnded: true }] }, /code = Unavailable/],
  ])('at %s with %j', (endpoint, system, error) => {
    const os = { units: { containerd: { state: 'inactive' } }, ...system };
    expect(String(checkRuntimeEndpoint({ os } as unknown as KubeletState, endpoint))).toMatch(
      error,
    );
  });

  test('prints its file for config dump, and the defaults for config default', () => {
    const host = toFiles({ '/etc/containerd/config.toml': 'version = 2\n' });
    const machine = createMachine({}, { volumeData: { host } });
    expect(answerContainerd(machine, ['config', 'dump'])).toEqual(['version = 2']);
    expect(answerContainerd(machine, ['config', 'default'])?.join()).toContain(
      'SystemdCgroup = false',
    );
    expect(answerContainerd(machine, [])).toBeNull();
  });
});
