/**
 * Lists the processes of a simulated host and their sockets. `ps`, `pgrep`, `ss` and `crictl` print
 * this table, and connections and probes use it to find the process that listens on a port.
 */

import type { Entities, EntityId, Micros } from '../../base/kernel/types';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { Socket } from '../../kube/component-base/sockets';
import { ANY_ADDRESS, accepts, isLoopback, LOOPBACK } from '../../kube/component-base/sockets';
import { parseComponentId } from '../../kube/config/topology';
import { getContainerSpec, isRunning } from './containerd';
import { isHung } from './containerPrograms';
import { getImageBaseName } from './imageRegistry';
import type { KubeletState, RuntimeContainer, RuntimePod } from './kubeletTypes';
import type { Daemon, WatchedContainer } from './machineTypes';
import { readRules } from './serviceCache';
import { PROXY_ID_PREFIX, type ProxyState } from './serviceTypes';

export interface HostProcess {
  readonly pid: number;
  readonly argv: readonly string[];
  readonly startedAt: Micros;
  /** What started the process. This also determines how it is stopped. */
  readonly owner:
    | { readonly kind: 'system' }
    | Daemon['owner']
    | { readonly kind: 'container'; readonly id: string };
  /** The actor (entity) that simulates the process's program, or '' if there is none. */
  readonly entity: EntityId;
  /** The process is paused or hung: the kernel accepts connections, but they get no response. */
  readonly isFrozen: boolean;
  /** Identifies the network namespace of `sockets` by its IP address: the host's or the pod's. */
  readonly network: string;
  readonly sockets: readonly Socket[];
}

const SYSTEM_PROCESSES = [
  { pid: 1, argv: ['/sbin/init'], sockets: [] },
  { pid: 540, argv: ['/usr/sbin/sshd', '-D'], sockets: [{ address: ANY_ADDRESS, port: 22 }] },
];

/** Returns the host's processes sorted by PID, or [] if the host is powered off. */
export function listHostProcesses(
  state: KubeletState,
  entities: Entities,
  now: Micros,
): HostProcess[] {
  const { os, machine } = state;
  if (os === undefined || machine.offSince !== null) return [];
  // Every probe and connection lists the processes, and spreads would be most of that cost.
  const system = SYSTEM_PROCESSES.map(
    ({ pid, argv, sockets }): HostProcess => ({
      pid,
      argv,
      startedAt: os.bootedAt,
      owner: { kind: 'system' },
      entity: '',
      isFrozen: false,
      network: os.address,
      sockets,
    }),
  );
  const isPaused = (entity: EntityId) =>
    (entities.get(entity)?.state as ProcessState | undefined)?.status === 'paused';
  const daemons = os.daemons
    .filter(({ hasEnded }) => !hasEnded)
    .map(
      ({ pid, argv, startedAt, owner, entity, sockets }): HostProcess => ({
        pid,
        argv,
        startedAt,
        owner,
        entity,
        isFrozen: isPaused(entity),
        network: os.address,
        sockets,
      }),
    );
  const containers = [...machine.pods.values()].flatMap((pod) =>
    pod.containers
      .filter((container) => isRunning(container, now))
      .map((container): HostProcess => {
        const { id, startedAt, program } = container;
        const watched = os.containers.find((other) => other.id === id);
        const entity = watched?.entity ?? '';
        const { pid, argv } = getMainProcess(container);
        return {
          pid,
          argv,
          startedAt,
          owner: { kind: 'container', id },
          entity,
          isFrozen: isPaused(entity) || isHung(program, now - startedAt),
          network: getNetwork(state, pod, entity),
          sockets: watched?.entity
            ? listProgramSockets(watched, entities)
            : listImageSockets(container, now),
        };
      }),
  );
  return [...system, ...daemons, ...containers].sort((a, b) => a.pid - b.pid);
}

/** The process and the socket that accept a connection. */
export interface Acceptor {
  readonly process: HostProcess;
  readonly socket: Socket;
}

/**
 * Returns the process and socket that listen on `host` and `port`, or null. `host` is a loopback
 * address, the address of this machine, or the address of one of its pods.
 */
export function findAcceptor(
  { state, entities, now }: { state: KubeletState; entities: Entities; now: Micros },
  { host: dialed, port }: { host: string; port: number },
): Acceptor | null {
  // Linux treats a connection to 0.0.0.0 as a connection to the loopback address.
  const host = dialed === ANY_ADDRESS ? LOOPBACK : dialed;
  const network = isLoopback(host) || host === state.spec.name ? state.address : host;
  for (const process of listHostProcesses(state, entities, now)) {
    const socket = process.sockets.find((candidate) => accepts(candidate, host, port));
    if (socket !== undefined && process.network === network) return { process, socket };
  }
  return null;
}

export function listTakenSockets(
  { state, entities, now }: { state: KubeletState; entities: Entities; now: Micros },
  network: string,
): Socket[] {
  return listHostProcesses(state, entities, now).flatMap((process) =>
    process.network === network ? process.sockets : [],
  );
}

/**
 * Returns the IP address of a container's network namespace. A control plane component always uses
 * the host's address.
 */
export function getNetwork(
  { address }: KubeletState,
  { sandbox }: RuntimePod,
  entity: EntityId,
): string {
  return parseComponentId(entity) === null ? (sandbox?.address ?? '') : address;
}

/** A container's PID is derived from its ID, and lies in this range. */
const FIRST_CONTAINER_PID = 2_000;
const CONTAINER_PID_COUNT = 27_000;

/**
 * Returns the PID and command line of a container's main process. If the command is unknown, the
 * image's name is used as the program's name.
 */
export function getMainProcess(container: RuntimeContainer): Pick<HostProcess, 'pid' | 'argv'> {
  const { id, image, instance } = container;
  const { command = [], args = [] } = getContainerSpec(container);
  const started = instance.servers.find(({ isMain }) => isMain)?.argv ?? [];
  const declared = [...(command.length > 0 ? command : [getImageBaseName(image)]), ...args];
  const idAsNumber = Number.parseInt(id.slice(0, 8), 16);
  return {
    pid: FIRST_CONTAINER_PID + (idAsNumber % CONTAINER_PID_COUNT),
    argv: started.length > 0 ? started : declared,
  };
}

/** Returns the sockets of a system program's container, which are closed once it starts to stop. */
function listProgramSockets(
  { entity, isStopping, sockets = [] }: WatchedContainer,
  entities: Entities,
): readonly Socket[] {
  if (isStopping) return [];
  if (!entity.startsWith(PROXY_ID_PREFIX) || sockets.length === 0) return sockets;
  // kube-proxy also listens on the health check port of each Service that has one.
  const { services } = readRules(entities.get(entity)?.state as ProxyState, entities);
  const checks = services.flatMap(({ spec }) => spec.healthCheckNodePort || []);
  return [...sockets, ...checks.map((port) => ({ address: ANY_ADDRESS, port }))];
}

function listImageSockets({ program, startedAt }: RuntimeContainer, now: Micros): Socket[] {
  const { respondsAfter, ports } = program;
  if (respondsAfter === null || now < startedAt + respondsAfter) return [];
  return [...new Set(ports)].map((port) => ({ address: ANY_ADDRESS, port }));
}
