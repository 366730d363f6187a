/**
 * Handles a host that runs low on memory or disk: the eviction manager (pkg/kubelet/eviction,
 * eviction_manager.go and helpers.go), and the kernel's OOM killer when eviction comes too late.
 * This module decides; pod workers terminate the pods.
 *
 * Simplified: Nothing is reserved or used by the system. Images and containers share one disk, and
 * no write or pull fails for lack of space. A container's writes are freed when it ends, and unused
 * images are removed regardless of age. The host's total memory is enforced only while the kubelet
 * runs.
 */

import { sumBy } from '../../base/kernel/lists';
import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import { getPodRequests } from '../../kube/api/helpers/podRequests';
import { podToleratesTaint } from '../../kube/api/helpers/taints';
import { listContainers } from '../../kube/api/pods';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import { canonicalizeQuantity, toWholeUnits } from '../../kube/api/quantity';
import type { Container, Pod } from '../../kube/api/types';
import type { EvictionResource, EvictionThreshold } from '../../kube/config/kubeletSpec';
import { isRunning } from '../host/containerd';
import { normalizeImageReference } from '../host/imageRegistry';
import {
  getRuntimePod,
  type KubeletContext,
  recordKubeletEvent,
  setHostState,
} from '../host/kubeletContext';
import type {
  EvictionManagerState,
  PodFailureReason,
  RuntimeContainer,
} from '../host/kubeletTypes';
import { isStaticPod } from './mirrorPod';
import type { AdmissionRejection } from './nodeAdmission';
import { getNodeReference, scheduleNodeStatusUpdate } from './nodeStatus';
import { findExceededStorageLimit, hasStorageLimit } from './refusals/storageLimits';
import { getContainerBytes } from './usage';

/** evictionMonitoringPeriod. */
const MONITORING_PERIOD_MICROS: Micros = 10 * SECOND;
/** Maximum wait for evicted pods to terminate, checked once a second (podCleanupTimeout). */
const POD_CLEANUP_TIMEOUT_MICROS: Micros = 30 * SECOND;
/** immediateEvictionGracePeriodSeconds. */
const IMMEDIATE_GRACE_SECONDS = 1;
const SYSTEM_CRITICAL_PRIORITY = 2_000_000_000;
const DISK = 'ephemeral-storage';
const PRESSURE_CONDITION_TYPES = { memory: 'MemoryPressure', [DISK]: 'DiskPressure' } as const;

export const INITIAL_EVICTION_STATE: EvictionManagerState = {
  lastObservedAt: null,
  metSince: [],
  conditions: {},
  evicted: null,
};

function getRunningContainers(ctx: KubeletContext, uid: string): RuntimeContainer[] {
  return (
    getRuntimePod(ctx, uid)?.containers.filter((container) => isRunning(container, ctx.now)) ?? []
  );
}

function getAllRunningContainers({ state, now }: KubeletContext): RuntimeContainer[] {
  const running: RuntimeContainer[] = [];
  for (const { containers } of state.machine.pods.values())
    for (const container of containers) if (isRunning(container, now)) running.push(container);
  return running;
}

function getActivePods({ state }: KubeletContext): Pod[] {
  return [...state.workers.values()].flatMap(({ chart, pod }) =>
    chart.value === 'terminated' ? [] : pod,
  );
}

function getPodUsage(
  ctx: KubeletContext,
  { metadata }: Pod,
  resource: EvictionResource,
  containerName?: string,
): number {
  return sumBy(getRunningContainers(ctx, metadata.uid), (container) =>
    container.name === (containerName ?? container.name)
      ? getContainerBytes(container, resource, ctx.now)
      : 0,
  );
}

/** Negative if demand exceeds capacity. */
export function getAvailableBytes(
  ctx: KubeletContext,
  resource: EvictionResource,
  running = getAllRunningContainers(ctx),
): number {
  const { spec, machine } = ctx.state;
  const images = resource === DISK ? sumBy([...machine.images.values()], Number) : 0;
  const used = sumBy(running, (container) => getContainerBytes(container, resource, ctx.now));
  return toWholeUnits(spec.capacity[resource]) - (machine.taken?.[resource] ?? 0) - images - used;
}

function isThresholdMet(
  ctx: KubeletContext,
  { resource, bytes }: EvictionThreshold,
  running?: RuntimeContainer[],
): boolean {
  return Math.max(0, getAvailableBytes(ctx, resource, running)) < bytes;
}

/**
 * Called when usage changes. The real manager checks every 10 s; here a check is scheduled only if
 * it could find something.
 */
export function schedulePressureChecks(ctx: KubeletContext): void {
  const { state, now } = ctx;
  const { lastObservedAt, conditions, evicted } = state.pressure;
  const running = getAllRunningContainers(ctx);
  const growthRate = sumBy(running, ({ program }) => program.uses.grows);
  const freeMemory = getAvailableBytes(ctx, 'memory', running);
  if (freeMemory < 0 || growthRate > 0) {
    const after =
      freeMemory < 0 ? 0 : Math.ceil(((freeMemory + running.length) / growthRate) * SECOND);
    setProcessTimer(ctx, 'oom', after, { type: 'OUT_OF_MEMORY' });
  }
  const needsCheck =
    growthRate > 0 ||
    evicted !== null ||
    Object.keys(conditions).length > 0 ||
    running.some(({ program }) => program.uses.disk !== undefined) ||
    running.some(({ instance }) => hasStorageLimit(instance.snapshot.pod)) ||
    state.spec.eviction.thresholds.some((threshold) => isThresholdMet(ctx, threshold, running));
  if (!needsCheck) return;
  const from = lastObservedAt ?? state.startedAt;
  const period = evicted === null ? MONITORING_PERIOD_MICROS : SECOND;
  const due = from + Math.max(1, Math.ceil((now - from) / period)) * period;
  setProcessTimer(ctx, 'pressure', due - now, { type: 'PRESSURE' });
}

function updateEvictionState(ctx: KubeletContext, change: Partial<EvictionManagerState>): void {
  ctx.state = { ...ctx.state, pressure: { ...ctx.state.pressure, ...change } };
}

type Eviction = readonly [Pod, PodFailureReason];

/** Runs one check and returns the pods to evict. */
export function synchronizeEvictions(ctx: KubeletContext): readonly Eviction[] {
  const { now } = ctx;
  const { evicted } = ctx.state.pressure;
  const pods = getActivePods(ctx).filter(
    (pod) => (pod.spec.priority ?? 0) < SYSTEM_CRITICAL_PRIORITY && !isStaticPod(pod),
  );
  updateEvictionState(ctx, { lastObservedAt: now });
  const isEvictionPending = pods.some(({ metadata }) => evicted?.uids.includes(metadata.uid));
  if (isEvictionPending && now < (evicted?.at ?? 0) + POD_CLEANUP_TIMEOUT_MICROS) return [];
  const threshold = updatePressureConditions(ctx);
  const overLimitEvictions = pods.flatMap((pod) => checkStorageLimits(ctx, pod));
  const evictions =
    overLimitEvictions.length > 0 || threshold === undefined
      ? overLimitEvictions
      : reclaimResource(ctx, threshold, pods);
  for (const [pod, { reason, message }] of evictions)
    recordKubeletEvent(ctx, pod, 'Warning', reason, message);
  const uids = evictions.map(([{ metadata }]) => metadata.uid);
  updateEvictionState(ctx, { evicted: uids.length === 0 ? null : { uids, at: now } });
  return evictions;
}

/**
 * A condition is set immediately and outlasts its cause. Returns the threshold to act on, memory
 * first.
 */
function updatePressureConditions(ctx: KubeletContext): EvictionThreshold | undefined {
  const { now, state } = ctx;
  const { thresholds, transition } = state.spec.eviction;
  const metSince = thresholds.map((threshold, i) =>
    isThresholdMet(ctx, threshold) ? (state.pressure.metSince[i] ?? now) : null,
  );
  const conditions = Object.fromEntries(
    Object.entries(state.pressure.conditions).filter(([, at]) => now - at < transition),
  );
  for (const [i, { resource }] of thresholds.entries())
    if (metSince[i] !== null) conditions[PRESSURE_CONDITION_TYPES[resource]] = now;
  updateEvictionState(ctx, { metSince, conditions });
  if (`${Object.keys(conditions)}` !== `${Object.keys(state.pressure.conditions)}`)
    scheduleNodeStatusUpdate(ctx);
  const due = thresholds.filter(({ grace }, i) => now - (metSince[i] ?? now + 1) >= grace);
  return due.find(({ resource }) => resource === 'memory') ?? due[0];
}

/**
 * A pod over its own ephemeral storage limit is evicted regardless of free space. This is not a
 * disruption.
 */
function checkStorageLimits(ctx: KubeletContext, pod: Pod): Eviction[] {
  const message = findExceededStorageLimit(ctx, pod);
  return message === undefined
    ? []
    : [[pod, { reason: 'Evicted', message, grace: IMMEDIATE_GRACE_SECONDS }]];
}

/** Removes unused images first, then evicts one pod. */
function reclaimResource(
  ctx: KubeletContext,
  threshold: EvictionThreshold,
  pods: readonly Pod[],
): Eviction[] {
  const { resource } = threshold;
  const { thresholds, maxPodGrace } = ctx.state.spec.eviction;
  const availableText = formatBytes(getAvailableBytes(ctx, resource));
  const attempt = `Attempting to reclaim ${resource}`;
  recordKubeletEvent(ctx, getNodeReference(ctx), 'Warning', 'EvictionThresholdMet', attempt);
  if (resource === DISK) removeUnusedImages(ctx);
  const [pod] = rankForEviction(ctx, pods, resource);
  if (pod === undefined || !thresholds.some((candidate) => isThresholdMet(ctx, candidate)))
    return [];
  let message = `The node was low on resource: ${resource}. Threshold quantity: ${threshold.quantity}, available: ${availableText}. `;
  for (const { name, resources } of listContainers(pod)) {
    const used = getPodUsage(ctx, pod, resource, name);
    const request = resources?.requests?.[resource] ?? '0';
    if (used > toWholeUnits(request))
      message += `Container ${name} was using ${formatBytes(used)}, request is ${request}, has larger consumption of ${resource}. `;
  }
  const grace = threshold.grace === 0 ? IMMEDIATE_GRACE_SECONDS : maxPodGrace;
  return [[pod, { reason: 'Evicted', message, grace, isDisruption: true }]];
}

/**
 * Ranks pods without stats first, then those above their request, then by priority, then by excess.
 * The QoS class is not used.
 */
function rankForEviction(
  ctx: KubeletContext,
  pods: readonly Pod[],
  resource: EvictionResource,
): Pod[] {
  const hasStats = (pod: Pod) => Number(getRuntimePod(ctx, pod.metadata.uid) !== null);
  const getExcessUsage = (pod: Pod) =>
    getPodUsage(ctx, pod, resource) - (getPodRequests(pod).requests[resource] ?? 0);
  return pods.toSorted(
    (a, b) =>
      hasStats(a) - hasStats(b) ||
      Number(getExcessUsage(b) > 0) - Number(getExcessUsage(a) > 0) ||
      (a.spec.priority ?? 0) - (b.spec.priority ?? 0) ||
      getExcessUsage(b) - getExcessUsage(a),
  );
}

function removeUnusedImages(ctx: KubeletContext): void {
  const { machine } = ctx.state;
  const used = getActivePods(ctx)
    .flatMap(listContainers)
    .map(({ image = '' }) => normalizeImageReference(image));
  let { images } = machine;
  for (const name of machine.images.keys()) if (!used.includes(name)) images = images.without(name);
  if (images === machine.images) return;
  setHostState(ctx, { ...machine, images });
  scheduleNodeStatusUpdate(ctx);
}

/** Rounds down to pages, as the kernel counts. */
function formatBytes(bytes: number): string {
  return canonicalizeQuantity(`${Math.floor(Math.max(0, bytes) / 4_096) * 4}Ki`);
}

/**
 * Disk pressure rejects all pods, and memory pressure rejects BestEffort pods. Critical pods are
 * always admitted.
 */
export function checkPressureAdmission(
  { conditions }: EvictionManagerState,
  pod: Pod,
): AdmissionRejection | null {
  const conditionList = Object.keys(conditions).join(' ');
  if (conditionList === '' || (pod.spec.priority ?? 0) >= SYSTEM_CRITICAL_PRIORITY) return null;
  const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' } as const;
  if (
    conditionList === 'MemoryPressure' &&
    (pod.status.qosClass !== 'BestEffort' || podToleratesTaint(pod, taint))
  )
    return null;
  return { reason: 'Evicted', message: `The node had condition: [${conditionList}]. ` };
}

/**
 * Returns the container that the kernel kills when memory runs out. Its score is its share of host
 * memory in thousandths, plus oom_score_adj (pkg/kubelet/qos).
 */
export function findOomVictim(ctx: KubeletContext): { uid: string; name: string } | undefined {
  if (getAvailableBytes(ctx, 'memory') >= 0) return undefined;
  const toPerMille = (bytes: number) =>
    (1_000 * bytes) / toWholeUnits(ctx.state.spec.capacity.memory);
  const getOomScoreAdjustment = ({ spec, status }: Pod, { resources }: Container) => {
    if (status.qosClass === 'Guaranteed' || spec.priorityClassName === 'system-node-critical')
      return -997;
    if (status.qosClass === 'BestEffort') return 1_000;
    const burstableScore =
      1_000 - Math.floor(toPerMille(toWholeUnits(resources?.requests?.memory)));
    return Math.min(999, Math.max(3, burstableScore));
  };
  const scored = getActivePods(ctx).flatMap((pod) =>
    listContainers(pod).flatMap((container) => {
      const used = getPodUsage(ctx, pod, 'memory', container.name);
      const score = toPerMille(used) + getOomScoreAdjustment(pod, container);
      return used > 0 ? { uid: pod.metadata.uid, name: container.name, score } : [];
    }),
  );
  return scored.sort((a, b) => b.score - a.score)[0];
}
