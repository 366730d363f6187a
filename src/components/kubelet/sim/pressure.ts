import type { Micros } from '../../../kernel/types';
import { wake } from '../../../kube/daemon';
import { sumOf as added, canonicalQuantity, unitsOf } from '../../../kube/quantity';
import type { Container, Pod } from '../../../kube/types';
import { requestsOf } from '../../scheduler/sim/podRequests';
import { tolerates } from '../../scheduler/sim/taints';
import type { Pressure, RuntimeContainer, Scarce, Threshold, Verdict } from '../types';
import { isRunning } from './containerd';
import { type KubeletTurn, runtimeOf, say, setMachine } from './kubeletTurn';
import type { Refusal } from './nodeAdmission';
import { referenceOf, tendNode } from './nodeStatus';
import { fullReference } from './registry';
import { bytesUsed, sumOf } from './usage';

/**
 * A machine that runs short of memory or disk: what the eviction manager does about it (pkg/kubelet/eviction,
 * eviction_manager.go and helpers.go), and the kernel where that comes too late. It decides; pod workers end the pods.
 */

const SECOND = 1_000_000;
/** evictionMonitoringPeriod. */
const PERIOD: Micros = 10 * SECOND;
/** So long it waits for whom it has evicted, looking once a second (podCleanupTimeout). */
const CLEANUP: Micros = 30 * SECOND;
/** immediateEvictionGracePeriodSeconds. */
const AT_ONCE = 1;
/** SystemCriticalPriority. */
const CRITICAL = 2_000_000_000;
const DISK = 'ephemeral-storage';
const CONDITIONS = { memory: 'MemoryPressure', [DISK]: 'DiskPressure' } as const;

export const NO_PRESSURE: Pressure = {
  lookedAt: null,
  metSince: [],
  conditions: {},
  evicted: null,
};

function runningOf(turn: KubeletTurn, uid: string): RuntimeContainer[] {
  return runtimeOf(turn, uid)?.containers.filter((one) => isRunning(one, turn.now)) ?? [];
}

function allRunning(turn: KubeletTurn): RuntimeContainer[] {
  return [...turn.state.machine.pods.keys()].flatMap((uid) => runningOf(turn, uid));
}

function activePods({ state }: KubeletTurn): Pod[] {
  return [...state.workers.values()].flatMap(({ chart, pod }) =>
    chart.value === 'terminated' ? [] : pod,
  );
}

function containersOf({ spec }: Pod): Container[] {
  return [...spec.containers, ...(spec.initContainers ?? [])];
}

function takenBy(turn: KubeletTurn, { metadata }: Pod, resource: Scarce, only?: string): number {
  return sumOf(runningOf(turn, metadata.uid), (one) =>
    one.name === (only ?? one.name) ? bytesUsed(one, resource, turn.now) : 0,
  );
}

/** Bytes; below 0 = more is wanted than there is. */
export function available(turn: KubeletTurn, resource: Scarce): number {
  const { spec, machine } = turn.state;
  const images = resource === DISK ? sumOf([...machine.images.values()], Number) : 0;
  const used = sumOf(allRunning(turn), (one) => bytesUsed(one, resource, turn.now));
  return unitsOf(spec.capacity[resource]) - (machine.taken?.[resource] ?? 0) - images - used;
}

function isMet(turn: KubeletTurn, { resource, bytes }: Threshold): boolean {
  return Math.max(0, available(turn, resource)) < bytes;
}

/** Use has changed. The real manager looks every 10 s; here only those looks are events that may find something. */
export function tendPressure(turn: KubeletTurn): void {
  const { state, now } = turn;
  const { lookedAt, conditions, evicted } = state.pressure;
  const running = allRunning(turn);
  const grows = sumOf(running, ({ program }) => program.uses.grows);
  const left = available(turn, 'memory');
  if (left < 0 || grows > 0) {
    const after = left < 0 ? 0 : Math.ceil(((left + running.length) / grows) * SECOND);
    wake(turn, 'oom', after, { type: 'OUT_OF_MEMORY' });
  }
  const mayFind =
    grows > 0 ||
    evicted !== null ||
    Object.keys(conditions).length > 0 ||
    running.some(({ program }) => program.uses.disk !== undefined) ||
    state.spec.eviction.thresholds.some((one) => isMet(turn, one));
  if (!mayFind) return;
  const from = lookedAt ?? state.startedAt;
  const period = evicted === null ? PERIOD : SECOND;
  const due = from + Math.max(1, Math.ceil((now - from) / period)) * period;
  wake(turn, 'pressure', due - now, { type: 'PRESSURE' });
}

function set(turn: KubeletTurn, change: Partial<Pressure>): void {
  turn.state = { ...turn.state, pressure: { ...turn.state.pressure, ...change } };
}

type Eviction = readonly [Pod, Verdict];

/** One look of the manager: who has to go. */
export function synchronize(turn: KubeletTurn): readonly Eviction[] {
  const { now } = turn;
  const { evicted } = turn.state.pressure;
  const pods = activePods(turn).filter(({ spec }) => (spec.priority ?? 0) < CRITICAL);
  set(turn, { lookedAt: now });
  const isLeft = pods.some(({ metadata }) => evicted?.uids.includes(metadata.uid));
  if (isLeft && now < (evicted?.at ?? 0) + CLEANUP) return [];
  const due = observe(turn);
  const greedy = pods.flatMap((pod) => overLimit(turn, pod));
  const all = greedy.length > 0 || due === undefined ? greedy : reclaim(turn, due, pods);
  for (const [pod, { reason, message }] of all) say(turn, pod, 'Warning', reason, message);
  const uids = all.map(([{ metadata }]) => metadata.uid);
  set(turn, { evicted: uids.length === 0 ? null : { uids, at: now } });
  return all;
}

/** A condition comes at once and outlasts its cause. Returns the threshold to act on: memory before all else. */
function observe(turn: KubeletTurn): Threshold | undefined {
  const { now, state } = turn;
  const { thresholds, transition } = state.spec.eviction;
  const metSince = thresholds.map((one, i) =>
    isMet(turn, one) ? (state.pressure.metSince[i] ?? now) : null,
  );
  const conditions = Object.fromEntries(
    Object.entries(state.pressure.conditions).filter(([, at]) => now - at < transition),
  );
  for (const [i, { resource }] of thresholds.entries())
    if (metSince[i] !== null) conditions[CONDITIONS[resource]] = now;
  set(turn, { metSince, conditions });
  if (`${Object.keys(conditions)}` !== `${Object.keys(state.pressure.conditions)}`) tendNode(turn);
  const due = thresholds.filter(({ grace }, i) => now - (metSince[i] ?? now + 1) >= grace);
  return due.find(({ resource }) => resource === 'memory') ?? due[0];
}

/** Who writes more than its own limit goes, however much room there is; that is no disruption. */
function overLimit(turn: KubeletTurn, pod: Pod): Eviction[] {
  const limitOf = ({ resources }: Container) => resources?.limits?.[DISK];
  const limited = containersOf(pod).filter(
    (one) =>
      limitOf(one) !== undefined &&
      (pod.spec.containers.includes(one) || one.restartPolicy === 'Always'),
  );
  if (limited.length === 0) return [];
  const total = limited.map((one) => limitOf(one) ?? '0').reduce((a, b) => added(a, b));
  const over = limited.find((one) => takenBy(turn, pod, DISK, one.name) > unitsOf(limitOf(one)));
  const message =
    takenBy(turn, pod, DISK) > unitsOf(total)
      ? `Pod ephemeral local storage usage exceeds the total limit of containers ${total}. `
      : over &&
        `Container ${over.name} exceeded its local ephemeral storage limit "${limitOf(over)}". `;
  return message === undefined ? [] : [[pod, { reason: 'Evicted', message, grace: AT_ONCE }]];
}

/** Unused images go first, then one pod. */
function reclaim(turn: KubeletTurn, met: Threshold, pods: readonly Pod[]): Eviction[] {
  const { resource } = met;
  const { thresholds, maxPodGrace } = turn.state.spec.eviction;
  const left = printed(available(turn, resource));
  const attempt = `Attempting to reclaim ${resource}`;
  say(turn, referenceOf(turn), 'Warning', 'EvictionThresholdMet', attempt);
  if (resource === DISK) removeUnusedImages(turn);
  const [pod] = ranked(turn, pods, resource);
  if (pod === undefined || !thresholds.some((one) => isMet(turn, one))) return [];
  let message = `The node was low on resource: ${resource}. Threshold quantity: ${met.quantity}, available: ${left}. `;
  for (const { name, resources } of containersOf(pod)) {
    const used = takenBy(turn, pod, resource, name);
    const request = resources?.requests?.[resource] ?? '0';
    if (used > unitsOf(request))
      message += `Container ${name} was using ${printed(used)}, request is ${request}, has larger consumption of ${resource}. `;
  }
  const grace = met.grace === 0 ? AT_ONCE : maxPodGrace;
  return [[pod, { reason: 'Evicted', message, grace, isDisruption: true }]];
}

/** Who has no figures yet, then who is above its request, then by priority, then by how far. The class plays no part. */
function ranked(turn: KubeletTurn, pods: readonly Pod[], resource: Scarce): Pod[] {
  const isKnown = (pod: Pod) => Number(runtimeOf(turn, pod.metadata.uid) !== null);
  const excess = (pod: Pod) =>
    takenBy(turn, pod, resource) - (requestsOf(pod).requests[resource] ?? 0);
  return pods.toSorted(
    (a, b) =>
      isKnown(a) - isKnown(b) ||
      Number(excess(b) > 0) - Number(excess(a) > 0) ||
      (a.spec.priority ?? 0) - (b.spec.priority ?? 0) ||
      excess(b) - excess(a),
  );
}

function removeUnusedImages(turn: KubeletTurn): void {
  const { machine } = turn.state;
  const used = activePods(turn)
    .flatMap(containersOf)
    .map(({ image = '' }) => fullReference(image));
  let { images } = machine;
  for (const name of machine.images.keys()) if (!used.includes(name)) images = images.without(name);
  if (images === machine.images) return;
  setMachine(turn, { ...machine, images });
  tendNode(turn);
}

/** The kernel counts in pages. */
function printed(bytes: number): string {
  return canonicalQuantity(`${Math.floor(Math.max(0, bytes) / 4_096) * 4}Ki`);
}

/** Short of disk a node takes nobody; short of memory, nobody who asks for nothing. Critical pods come all the same. */
export function refusalUnder({ conditions }: Pressure, pod: Pod): Refusal | null {
  const all = Object.keys(conditions).join(' ');
  if (all === '' || (pod.spec.priority ?? 0) >= CRITICAL) return null;
  const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' } as const;
  if (all === 'MemoryPressure' && (pod.status.qosClass !== 'BestEffort' || tolerates(pod, taint)))
    return null;
  return { reason: 'Evicted', message: `The node had condition: [${all}]. ` };
}

/** Whom the kernel kills when no memory is left: thousandths of the machine, plus oom_score_adj (pkg/kubelet/qos). */
export function oomVictim(turn: KubeletTurn): { uid: string; name: string } | undefined {
  if (available(turn, 'memory') >= 0) return undefined;
  const share = (bytes: number) => (1_000 * bytes) / unitsOf(turn.state.spec.capacity.memory);
  const adjustment = ({ spec, status }: Pod, { resources }: Container) => {
    if (status.qosClass === 'Guaranteed' || spec.priorityClassName === 'system-node-critical')
      return -997;
    if (status.qosClass === 'BestEffort') return 1_000;
    const own = 1_000 - Math.floor(share(unitsOf(resources?.requests?.memory)));
    return Math.min(999, Math.max(3, own));
  };
  const scored = activePods(turn).flatMap((pod) =>
    containersOf(pod).flatMap((one) => {
      const used = takenBy(turn, pod, 'memory', one.name);
      const score = share(used) + adjustment(pod, one);
      return used > 0 ? { uid: pod.metadata.uid, name: one.name, score } : [];
    }),
  );
  return scored.sort((a, b) => b.score - a.score)[0];
}
