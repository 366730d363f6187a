import { SortedMap } from '../../kernel/sortedMap';
import type { Component } from '../../kernel/types';
import { connect } from '../../kube/client/apiClient';
import { recorder } from '../../kube/client/recorder';
import { milliValueOf } from '../../kube/quantity';
import type { ClusterWorld, SimPart } from '../contract';
import { requestsOf } from '../scheduler/sim/podRequests';
import { apiServersOf, certificate, type KubeSpec, nearestServer } from '../spec';
import { newMachine } from './sim/containerd';
import { FLEET, FLEET_BEYOND, fleet, NEW_FLEET, ofFleet } from './sim/fleet';
import { kubeletProcess, rented } from './sim/kubelet';
import { NEW_NODE } from './sim/nodeStatus';
import { NO_PRESSURE } from './sim/pressure';
import { cpuUse, memoryUse, sumOf } from './sim/usage';
import {
  type KubeletSpec,
  type KubeletState,
  type KubeletView,
  type NodePodView,
  type PodWorker,
  type RuntimePod,
  ZONE,
} from './types';

/** The nodes' kubelets, as the simulation knows them. */
export const kubelet: SimPart = {
  kinds: ['kubelet', FLEET],
  reacting: ({ kube }) => {
    const own = kube?.cloud ? rented(kubeletProcess) : kubeletProcess;
    const one = hasFleet(kube) ? ofFleet(own) : own;
    // Each is founded with the state that it needs.
    return (id) => (id === FLEET ? fleet : one) as unknown as Component;
  },
  found: ({ kube }, seed) => {
    const neighbours = kube?.kubelets.map(({ name }) => name) ?? [];
    const kubelets = (kube?.kubelets ?? []).map((spec, i) => ({
      id: `kubelet/${spec.name}`,
      state: { ...stateOf(spec, kube as KubeSpec, seed, i), neighbours }, // there are nodes only then
      starts: !spec.joinsLater,
      isOfFleet: hasFleet(kube),
    }));
    return hasFleet(kube)
      ? [...kubelets, { id: FLEET, state: NEW_FLEET, starts: false }]
      : kubelets;
  },
  machineOf: (id) => (id === FLEET ? null : id.slice(id.indexOf('/') + 1)),
  *view({ world, at }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('kubelet/')) yield [id, viewKubelet(id, slot.state as KubeletState, at)];
  },
  outcome: ({ world, at }) => ({
    get machines() {
      return Object.fromEntries(
        kubeletsIn(world).map((one) => [one.spec.name, outcomeOf(one, at)]),
      );
    },
    get reallyRunning() {
      return runningIn(kubeletsIn(world), at);
    },
    get fullestZone() {
      const counts = new Map<string, number>();
      for (const { spec, machine } of kubeletsIn(world)) {
        const zone = spec.labels[ZONE];
        if (zone !== undefined) counts.set(zone, (counts.get(zone) ?? 0) + machine.pods.size);
      }
      return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? '';
    },
  }),
  outcomeFrom: 'kubelet',
};

function hasFleet(kube: KubeSpec | null): boolean {
  return (kube?.kubelets.length ?? 0) > FLEET_BEYOND;
}

function kubeletsIn({ entities }: ClusterWorld): KubeletState[] {
  return [...entities].flatMap(([id, { state }]) =>
    id.startsWith('kubelet/') ? (state as KubeletState) : [],
  );
}

/** What really goes on on a machine, whatever the API server believes. In processors and bytes. */
function outcomeOf(state: KubeletState, at: number) {
  const { machine, workers, spec } = state;
  const cpuOf = cpuUse(state, at);
  const pods = [...machine.pods.values()];
  const requestOf = (worker?: PodWorker) =>
    worker === undefined || worker.chart.value === 'terminated'
      ? 0
      : (requestsOf(worker.pod).requests.cpu ?? 0);
  const capacity = milliValueOf(spec.capacity.cpu);
  const used = sumOf(pods, (pod) => cpuOf(pod).used);
  const requested = sumOf([...workers.values()], requestOf);
  return {
    isOff: machine.offSince !== null,
    cpu: {
      used: used / 1_000,
      // Cut, not rounded, as by `kubectl top`.
      percent: Math.floor((used * 100) / Math.max(1, capacity)),
      requested: requested / 1_000,
      free: (capacity - requested) / 1_000,
    },
    pods: pods.map((pod) => ({
      name: pod.name,
      cpu: { used: cpuOf(pod).used / 1_000, requested: requestOf(workers.get(pod.uid)) / 1_000 },
      memory: memoryUse(machine, pod, at),
    })),
  };
}

/** Pods of which a container runs, in all and by label. Only a kubelet that runs knows their labels. */
function runningIn(kubelets: readonly KubeletState[], at: number) {
  const running = { total: 0, labels: {} as Record<string, number> };
  for (const { machine, workers } of kubelets)
    for (const { uid, containers } of machine.pods.values()) {
      const runs = machine.offSince === null && containers.some(({ end }) => !end || end.at > at);
      running.total += Number(runs);
      for (const pair of Object.entries(workers.get(uid)?.pod.metadata.labels ?? {}))
        running.labels[pair.join('=')] = (running.labels[pair.join('=')] ?? 0) + Number(runs);
    }
  return running;
}

function stateOf(
  spec: KubeletSpec,
  kube: KubeSpec,
  seed: number,
  position: number,
): Omit<KubeletState, 'neighbours'> {
  const user = certificate(`system:node:${spec.name}`, 'system:nodes');
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    spec,
    epoch: kube.epoch,
    seed,
    release: kube.release,
    ...addressesOf(position),
    ...(kube.cloud && { isInCloud: true }),
    ...(/^[1t]/i.test(kube.controllers.line['allocate-node-cidrs'] ?? '') && { podRange: '' }),
    connection: connect(user, apiServersOf(kube), nearestServer(kube, spec.name, position)),
    recorder: recorder({ component: 'kubelet', host: spec.name }),
    machine: newMachine(spec),
    startedAt: 0,
    node: NEW_NODE,
    pressure: NO_PRESSURE,
    workers: SortedMap.of(),
    fetched: {},
    ...(kube.storage && kube.storage.driver !== 'local' && { storage: kube.storage.driver }),
    backoffs: SortedMap.of(),
    unsent: [],
    sending: '',
    pullsUntil: 0,
    draws: 0,
  };
}

/** Machines count from 10.0.0.11; each has 256 addresses for its pods, from 10.244.1.0 on. */
export function addressesOf(position: number): Pick<KubeletState, 'address' | 'podRange'> {
  const [host, range] = [position + 11, position + 1];
  return {
    address: `10.0.${host >> 8}.${host & 255}`,
    podRange: `10.${244 + (range >> 8)}.${range & 255}.0/24`,
  };
}

const views = new WeakMap<KubeletState, { readonly at: number; readonly view: KubeletView }>();

/** `at` = the instant: containers end by themselves. */
export function viewKubelet(id: string, state: KubeletState, at: number): KubeletView {
  const known = views.get(state);
  if (known !== undefined && (known.at === at || !changes(state, known.at, at))) return known.view;
  const { spec, status, machine, workers } = state;
  const cpuOf = cpuUse(state, at);
  const view: KubeletView = {
    kind: 'kubelet',
    id,
    name: spec.name,
    status,
    isOff: machine.offSince !== null,
    zone: machine.boots === 0 ? '' : (spec.labels[ZONE] ?? ''),
    pods: [...machine.pods.values()].map((pod) => ({
      ...viewPod(
        pod,
        workers.get(pod.uid) ?? null,
        machine.offSince ?? at,
        machine.offSince !== null,
      ),
      cpu: cpuOf(pod),
      answer: pod.answer ?? null,
      ...((pod.fault || pod.containers.some(({ healthy, end }) => healthy && !end)) && {
        isAfflicted: true as const,
      }),
    })),
    images: [...machine.images.keys()],
    ...(state.loads && { loads: state.loads }),
    ...(machine.taken && {
      filled: Object.entries(machine.taken)
        .filter(([, bytes]) => bytes > 0)
        .map(([what]) => (what === 'memory' ? what : 'disk')),
    }),
  };
  views.set(state, { at, view });
  return view;
}

/** Whether a container ends between two instants. */
function changes({ machine }: KubeletState, from: number, to: number): boolean {
  const [first, last] = from < to ? [from, to] : [to, from];
  for (const { containers } of machine.pods.values())
    if (containers.some(({ end }) => end !== null && end.at > first && end.at <= last)) return true;
  return false;
}

function viewPod(
  { uid, namespace, name, sandbox, containers }: RuntimePod,
  worker: PodWorker | null,
  at: number,
  isOff: boolean,
): Omit<NodePodView, 'cpu' | 'answer'> {
  const newest = containers.filter((one, i) =>
    containers.slice(i + 1).every((later) => later.name !== one.name),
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
