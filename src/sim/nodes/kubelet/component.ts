import { sumBy } from '../../base/kernel/lists';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { Component } from '../../base/kernel/types';
import { getPodRequests } from '../../kube/api/helpers/podRequests';
import { toMilliValue } from '../../kube/api/quantity';
import { ZONE_LABEL } from '../../kube/api/wellKnownNames';
import { createConnection } from '../../kube/client/apiClient';
import { createRecorder } from '../../kube/client/recorder';
import type { KubeletSpec } from '../../kube/config/kubeletSpec';
import {
  createClientCertificate,
  getApiServerIds,
  getNearestApiServerIndex,
  getNodeAddresses,
  type KubeSpec,
} from '../../kube/config/spec';
import type { ClusterWorld, ComponentModule } from '../../kube/contract/contract';
import { listStates } from '../../kube/contract/entities';
import { createHostState } from '../host/containerd';
import type { KubeletEnvironment } from '../host/kubeletContext';
import type {
  KubeletState,
  KubeletView,
  NodePodView,
  PodWorker,
  RuntimePod,
} from '../host/kubeletTypes';
import { isLocalDriver } from '../storage/types';
import { withCpuMeter } from './cpuMeter';
import { INITIAL_EVICTION_STATE } from './evictionManager';
import {
  FLEET_ID,
  FLEET_THRESHOLD_NODES,
  fleetComponent,
  INITIAL_FLEET_STATE,
  withBatchedTimers,
} from './fleet';
import { createKubeletProcess, withCloudPowerReports } from './kubelet';
import { INITIAL_NODE_STATUS_STATE } from './nodeStatus';
import { computePodCpu, getPodMemoryBytes } from './usage';

/** Component module of the kubelets. */
export const createKubeletModule = (environment: KubeletEnvironment): ComponentModule => ({
  kinds: ['kubelet', FLEET_ID],
  createResolver: ({ kube }) => {
    const metered = withCpuMeter(createKubeletProcess(environment));
    const baseProcess = kube?.cloud ? withCloudPowerReports(metered) : metered;
    const nodeProcess = hasFleet(kube) ? withBatchedTimers(baseProcess) : baseProcess;
    // The cast is safe because each entity is bootstrapped with the matching state.
    return (id) => (id === FLEET_ID ? fleetComponent : nodeProcess) as unknown as Component;
  },
  bootstrap: ({ kube }, seed) => {
    const reachableNodes = kube?.kubelets.map(({ name }) => name) ?? [];
    const kubelets = (kube?.kubelets ?? []).map((spec, i) => ({
      id: `kubelet/${spec.name}`,
      state: { ...createInitialState(spec, kube as KubeSpec, seed, i), reachableNodes }, // nodes exist only when kube is defined
      autoStart: !spec.joinsLater,
      isFleetMember: hasFleet(kube),
    }));
    return hasFleet(kube)
      ? [...kubelets, { id: FLEET_ID, state: INITIAL_FLEET_STATE, autoStart: false }]
      : kubelets;
  },
  getHost: (id) => (id === FLEET_ID ? null : id.slice(id.indexOf('/') + 1)),
  *view({ world, at }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('kubelet/'))
        yield [id, buildKubeletView(id, slot.state as KubeletState, at)];
  },
  outcome: ({ world, at }) => ({
    get machines() {
      return Object.fromEntries(
        getKubeletStates(world).map((kubeletState) => [
          kubeletState.spec.name,
          getHostUsage(kubeletState, at),
        ]),
      );
    },
    get reallyRunning() {
      return countRunningPods(getKubeletStates(world), at);
    },
    get fullestZone() {
      const counts = new Map<string, number>();
      for (const { spec, machine } of getKubeletStates(world)) {
        const zone = spec.labels[ZONE_LABEL];
        if (zone !== undefined) counts.set(zone, (counts.get(zone) ?? 0) + machine.pods.size);
      }
      return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? '';
    },
  }),
  outcomeSourceKind: 'kubelet',
});

function hasFleet(kube: KubeSpec | null): boolean {
  return (kube?.kubelets.length ?? 0) > FLEET_THRESHOLD_NODES;
}

function getKubeletStates({ entities }: ClusterWorld): KubeletState[] {
  return listStates({ entities }, 'kubelet');
}

/** Returns a host's real usage in cores and bytes, regardless of what the API server reports. */
export function getHostUsage(state: KubeletState, at: number) {
  const { machine, workers, spec } = state;
  const getCpuUsage = computePodCpu(state, at);
  const pods = [...machine.pods.values()];
  const getCpuRequest = (worker?: PodWorker) =>
    worker === undefined || worker.chart.value === 'terminated'
      ? 0
      : (getPodRequests(worker.pod).requests.cpu ?? 0);
  const capacity = toMilliValue(spec.capacity.cpu);
  const used = sumBy(pods, (pod) => getCpuUsage(pod).used);
  const requested = sumBy([...workers.values()], getCpuRequest);
  return {
    isOff: machine.offSince !== null,
    cpu: {
      used: used / 1_000,
      // Truncated rather than rounded, as in `kubectl top`.
      percent: Math.floor((used * 100) / Math.max(1, capacity)),
      requested: requested / 1_000,
      free: (capacity - requested) / 1_000,
    },
    pods: pods.map((pod) => ({
      name: pod.name,
      cpu: {
        used: getCpuUsage(pod).used / 1_000,
        requested: getCpuRequest(workers.get(pod.uid)) / 1_000,
      },
      memory: getPodMemoryBytes(machine, pod, at),
    })),
  };
}

/**
 * Counts pods with a running container, in total and by label. Labels are known only to a running
 * kubelet.
 */
function countRunningPods(kubelets: readonly KubeletState[], at: number) {
  const running = { total: 0, labels: {} as Record<string, number> };
  for (const { machine, workers } of kubelets)
    for (const { uid, containers } of machine.pods.values()) {
      const isRunning =
        machine.offSince === null && containers.some(({ end }) => !end || end.at > at);
      running.total += Number(isRunning);
      for (const pair of Object.entries(workers.get(uid)?.pod.metadata.labels ?? {}))
        running.labels[pair.join('=')] = (running.labels[pair.join('=')] ?? 0) + Number(isRunning);
    }
  return running;
}

function createInitialState(
  spec: KubeletSpec,
  kube: KubeSpec,
  seed: number,
  position: number,
): Omit<KubeletState, 'reachableNodes'> {
  const user = createClientCertificate(`system:node:${spec.name}`, 'system:nodes');
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    spec,
    epoch: kube.epoch,
    seed,
    release: kube.release,
    ...getNodeAddresses(kube, position),
    ...(kube.cloud && { isInCloud: true }),
    ...(/^[1t]/i.test(kube.controllers.line['allocate-node-cidrs'] ?? '') && { podRange: '' }),
    connection: createConnection(
      user,
      getApiServerIds(kube),
      getNearestApiServerIndex(kube, spec.name, position),
    ),
    recorder: createRecorder({ component: 'kubelet', host: spec.name }),
    machine: createHostState(spec),
    startedAt: 0,
    node: INITIAL_NODE_STATUS_STATE,
    pressure: INITIAL_EVICTION_STATE,
    workers: SortedMap.of(),
    fetched: {},
    ...(kube.storage && !isLocalDriver(kube.storage.driver) && { storage: kube.storage.driver }),
    backoffs: SortedMap.of(),
    unsentStatusPods: [],
    statusInFlightPod: '',
    pullsUntil: 0,
    randomCounter: 0,
  };
}

const viewCache = new WeakMap<KubeletState, { readonly at: number; readonly view: KubeletView }>();

/** The view depends on the instant `at`, because containers exit without an event. */
export function buildKubeletView(id: string, state: KubeletState, at: number): KubeletView {
  const cached = viewCache.get(state);
  if (cached !== undefined && (cached.at === at || !hasContainerExitBetween(state, cached.at, at)))
    return cached.view;
  const { spec, status, machine, workers } = state;
  const getCpuUsage = computePodCpu(state, at);
  const view: KubeletView = {
    kind: 'kubelet',
    id,
    name: spec.name,
    status,
    isOff: machine.offSince !== null,
    ...(spec.isAddable && { addition: machine.boots === 0 ? 'possible' : 'done' }),
    zone: machine.boots === 0 ? '' : (spec.labels[ZONE_LABEL] ?? ''),
    pods: [...machine.pods.values()].map((pod) => ({
      ...buildNodePodView(
        pod,
        workers.get(pod.uid) ?? null,
        machine.offSince ?? at,
        machine.offSince !== null,
      ),
      cpu: getCpuUsage(pod),
      answer: pod.answer ?? null,
      ...((pod.fault ||
        pod.containers.some(({ programWithoutFault, end }) => programWithoutFault && !end)) && {
        isAfflicted: true as const,
      }),
    })),
    images: [...machine.images.keys()],
    ...(state.loads && { loads: state.loads }),
    ...(machine.taken && {
      filled: Object.entries(machine.taken)
        .filter(([, bytes]) => bytes > 0)
        .map(([resource]) => (resource === 'memory' ? resource : 'disk')),
    }),
  };
  viewCache.set(state, { at, view });
  return view;
}

function hasContainerExitBetween({ machine }: KubeletState, from: number, to: number): boolean {
  const [first, last] = from < to ? [from, to] : [to, from];
  for (const { containers } of machine.pods.values())
    if (containers.some(({ end }) => end !== null && end.at > first && end.at <= last)) return true;
  return false;
}

function buildNodePodView(
  { uid, namespace, name, sandbox, containers }: RuntimePod,
  worker: PodWorker | null,
  at: number,
  isOff: boolean,
): Omit<NodePodView, 'cpu' | 'answer'> {
  const newest = containers.filter((container, i) =>
    containers.slice(i + 1).every((later) => later.name !== container.name),
  );
  return {
    id: `pod/${namespace}/${name}`,
    uid,
    worker: worker === null ? null : (worker.chart.value as NodePodView['worker']),
    address: sandbox?.isReady === true ? sandbox.address : '',
    containers: newest.map(({ name, end, restarts }) => {
      const isRunning = !isOff && (end === null || end.at > at);
      return { name, isRunning, restarts, exitCode: isRunning ? null : (end?.exitCode ?? null) };
    }),
  };
}
