import type { Micros } from '../../../kernel/types';
import { RESOLUTION, type Scraped } from '../../../kube/autoscalers';
import { milliValueOf, unitsOf } from '../../../kube/quantity';
import { timestamp } from '../../../kube/time';
import type { Container, Pod } from '../../../kube/types';
import type {
  Cgroup,
  CpuUse,
  KubeletState,
  Load,
  Machine,
  RuntimeContainer,
  RuntimePod,
  Scarce,
} from '../types';
import type { KubeletTurn } from './kubeletTurn';
import { readyPeers, watchPeers } from './podTalk';

/** What programs really use of their machine. It follows from the time and the load, and no scheduler hears of it. */

/** pkg/kubelet/cm/helpers_linux.go, MilliCPUToShares. */
const SHARES = { perCpu: 1_024, least: 2 };

export function cgroupOf({ resources }: Container): Cgroup {
  const shares = Math.floor((milliValueOf(resources?.requests?.cpu) * SHARES.perCpu) / 1_000);
  return {
    shares: Math.max(SHARES.least, shares),
    milliCpu: milliValueOf(resources?.limits?.cpu),
    bytes: unitsOf(resources?.limits?.memory),
  };
}

function runningIn({ offSince }: Machine, pod: RuntimePod, now: Micros): RuntimeContainer[] {
  return offSince === null ? pod.containers.filter(({ end }) => end === null || end.at > now) : [];
}

/** Nobody gets more than the limit; where the machine has too little, it is shared in proportion to requests. */
function cpuOfContainers(state: KubeletState, now: Micros): (one: RuntimeContainer) => CpuUse {
  const { machine, spec } = state;
  const loaded = sharesOfLoads(state, now);
  const wanted = (one: RuntimeContainer) => one.program.uses.milliCpu + (loaded.get(one) ?? 0);
  const most = (one: RuntimeContainer) => Math.min(wanted(one), one.cgroup.milliCpu || wanted(one));
  // The modest first: what they leave of their share goes to the others.
  const all = [...machine.pods.values()]
    .flatMap((pod) => runningIn(machine, pod, now))
    .sort((a, b) => most(a) / a.cgroup.shares - most(b) / b.cgroup.shares);
  let left = milliValueOf(spec.capacity.cpu);
  let shares = sumOf(all, ({ cgroup }) => cgroup.shares);
  const given = new Map<RuntimeContainer, number>();
  for (const one of all) {
    const used = Math.min(most(one), Math.floor((left * one.cgroup.shares) / shares));
    given.set(one, used);
    left -= used;
    shares -= one.cgroup.shares;
  }
  return (one) => ({ used: given.get(one) ?? 0, wanted: wanted(one) });
}

/** A pod's share is done by its first container. */
function sharesOfLoads(state: KubeletState, now: Micros): Map<RuntimeContainer, number> {
  const { machine, loads = [] } = state;
  const shares = new Map<RuntimeContainer, number>();
  const add = ({ metadata, spec }: Pod, milliCpu: number) => {
    const pod = machine.pods.get(metadata.uid);
    const first =
      pod && runningIn(machine, pod, now).find(({ name }) => name === spec.containers[0]?.name);
    if (first) shares.set(first, (shares.get(first) ?? 0) + Math.floor(milliCpu));
  };
  for (const { namespace, label, milliCpu } of loads) {
    const peers = readyPeers(state, namespace, label);
    for (const peer of peers) add(peer, milliCpu / peers.length);
  }
  for (const { pod } of state.workers.values()) {
    if (loadOn(pod) <= 0) continue;
    const { namespace = '', uid } = pod.metadata;
    const label = selectorOf(pod);
    const peers = readyPeers(state, namespace, label).filter(
      (one) => loadOn(one) > 0 && selectorOf(one) === label,
    );
    if (peers.some(({ metadata }) => metadata.uid === uid)) add(pod, loadOn(pod) / peers.length);
  }
  return shares;
}

/** The load that kubectl can set. */
function loadOn({ metadata }: Pod): number {
  return milliValueOf(metadata.annotations?.['orrery/load']);
}

/** Labels by which controllers tell the pods and revisions of one workload apart. */
const PARTICULAR =
  /^(pod-template-(hash|generation)|controller-revision-hash)$|kubernetes\.io\/(pod-name|pod-index|job-completion-index)$/;

function selectorOf({ metadata }: Pod): string {
  return Object.entries(metadata.labels ?? {})
    .flatMap(([key, value]) => (PARTICULAR.test(key) ? [] : `${key}=${value}`))
    .sort()
    .join();
}

export function watchLoadOn(turn: KubeletTurn, pod: Pod): void {
  if (loadOn(pod) > 0) watchPeers(turn, pod.metadata.namespace ?? '', selectorOf(pod));
}

/** A load comes whether or not the kubelet runs, in place of the last one on these pods. */
export function withLoad(state: KubeletState, load: Load): KubeletState {
  const others = state.loads?.filter(
    (one) => one.label !== load.label || one.namespace !== load.namespace,
  );
  return { ...state, loads: [...(others ?? []), load] };
}

export function watchLoads(turn: KubeletTurn): void {
  for (const { namespace, label } of turn.state.loads ?? []) watchPeers(turn, namespace, label);
}

/** metrics-server needs two points of a container, or so long since its start (freshContainerMinMetricsResolution). */
const YOUNGEST = 10_000_000;

/** What is used at this instant stands for the whole window. */
export function answerScrape({ state, now, event, effects }: KubeletTurn): void {
  const { machine } = state;
  const cpuOf = cpuOfContainers(state, now);
  const when = { timestamp: timestamp(state.epoch, now), window: `${RESOLUTION}s` };
  const usageOf = (pods: readonly RuntimePod[]) => ({
    cpu: `${sumOf(
      pods.flatMap(({ containers }) => containers),
      (one) => cpuOf(one).used,
    )}m`,
    memory: `${Math.floor(sumOf(pods, (pod) => memoryUse(machine, pod, now)) / 1_024)}Ki`,
  });
  const all = [...machine.pods.values()];
  const pods = all.flatMap((pod) => {
    const running = runningIn(machine, pod, now);
    if (running.length === 0 || running.some(({ startedAt }) => now - startedAt < YOUNGEST))
      return [];
    const containers = running.map((one) => ({
      name: one.name,
      usage: usageOf([{ ...pod, containers: [one] }]),
    }));
    return { metadata: { name: pod.name, namespace: pod.namespace }, ...when, containers };
  });
  const body: Scraped = { type: 'Scraped', node: { ...when, usage: usageOf(all) }, pods };
  effects.push({ kind: 'send', to: event.from, body });
}

export function cpuUse(state: KubeletState, now: Micros): (pod: RuntimePod) => CpuUse {
  const cpuOf = cpuOfContainers(state, now);
  return (pod) => {
    const own = runningIn(state.machine, pod, now);
    return {
      used: sumOf(own, (one) => cpuOf(one).used),
      wanted: sumOf(own, (one) => cpuOf(one).wanted),
    };
  };
}

/** Bytes. */
export function memoryUse(machine: Machine, pod: RuntimePod, now: Micros): number {
  return sumOf(runningIn(machine, pod, now), (one) => bytesUsed(one, 'memory', now));
}

export function bytesUsed(container: RuntimeContainer, resource: Scarce, now: Micros): number {
  const { uses } = container.program;
  const { bytes = 0, grows = 0 } = (resource === 'memory' ? uses : uses.disk) ?? {};
  return Math.floor(bytes + (grows * (now - container.startedAt)) / 1_000_000);
}

export function sumOf<T>(all: readonly T[], amount: (one: T) => number): number {
  return all.reduce((sum, one) => sum + amount(one), 0);
}
