/** Container probes, each on its own timer (pkg/kubelet/prober/worker.go). */

import type { Micros } from '../kernel/types';
import { setProcessTimer } from '../kube/processLifecycle';
import type { Container, Pod, Probe } from '../kube/types';
import { findLatestContainer, isRunning } from './containerd';
import { findNextProgramChange, simulateProbe } from './containerPrograms';
import type { KubeletContext } from './kubeletContext';
import { getPodWorker, getRuntimePod, recordKubeletEvent, updatePodWorker } from './kubeletContext';
import { isSidecar } from './podStatus';
import type { PodWorker, ProbeType, ProbeWorker, RuntimeContainer } from './types';

const SECOND = 1_000_000;
const PROBE_FIELDS = {
  startup: 'startupProbe',
  liveness: 'livenessProbe',
  readiness: 'readinessProbe',
} as const;
const PROBE_NAMES = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' } as const;
/** Results that apply before a container is first probed. */
const INITIAL_RESULTS = { startup: 'unknown', liveness: 'success', readiness: 'failure' } as const;
/** Duration of a probe within the host. */
const PROBE_LATENCY_MICROS: Micros = 1_000;

/** Init containers are not probed unless they are sidecars. */
function getProbedContainers({ spec }: Pod): readonly Container[] {
  return [...(spec.initContainers ?? []).filter(isSidecar), ...spec.containers];
}

export function createProbeWorkers(pod: Pod, now: Micros): ProbeWorker[] {
  return getProbedContainers(pod).flatMap((container) =>
    (['startup', 'liveness', 'readiness'] as const)
      .filter((type) => container[PROBE_FIELDS[type]] !== undefined)
      .map((type) => ({
        container: container.name,
        type,
        since: now,
        target: '',
        result: INITIAL_RESULTS[type],
        last: null,
        consecutiveResults: 0,
        isOnHold: false,
        probedAt: -1,
      })),
  );
}

/** Returns a probe's result for a container, or null if it has no probe of this type. */
export function getProbeResult(
  { probes }: PodWorker,
  container: Pick<RuntimeContainer, 'id' | 'name'>,
  type: ProbeType,
): ProbeWorker['result'] | null {
  const probe = probes.find(
    (candidate) => candidate.container === container.name && candidate.type === type,
  );
  if (probe === undefined) return null;
  return probe.target === container.id ? probe.result : INITIAL_RESULTS[type];
}

export function isContainerStarted(worker: PodWorker, container: RuntimeContainer): boolean {
  return (getProbeResult(worker, container, 'startup') ?? 'success') === 'success';
}

export function isContainerReady(worker: PodWorker, container: RuntimeContainer): boolean {
  return (
    isContainerStarted(worker, container) &&
    (getProbeResult(worker, container, 'readiness') ?? 'success') === 'success'
  );
}

interface ProbeTimerBody {
  readonly type: 'PROBE';
  readonly uid: string;
  readonly container: string;
  readonly probe: ProbeType;
}

/** Points each probe at the currently running container and schedules its next run. */
export function updateProbes(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null || worker.probes.length === 0) return;
  const runtime = getRuntimePod(ctx, uid);
  const probes = worker.probes.map((probe): ProbeWorker => {
    const container = findLatestContainer(runtime, probe.container);
    if (container === null || container.id === probe.target) return probe;
    const result = INITIAL_RESULTS[probe.type];
    const reset = { result, last: null, consecutiveResults: 0, isOnHold: false, probedAt: -1 };
    return { ...probe, ...reset, target: container.id };
  });
  updatePodWorker(ctx, uid, { probes });
  for (const probe of probes) scheduleProbe(ctx, uid, probe);
}

/** A terminating pod is not probed. */
export function stopProbes(ctx: KubeletContext, uid: string): void {
  for (const probe of getPodWorker(ctx, uid)?.probes ?? [])
    ctx.effects.push({ kind: 'cancel', key: getTimerKey(uid, probe) });
}

function getTimerKey(uid: string, { container, type }: ProbeWorker): string {
  return `probe/${uid}/${container}/${type}`;
}

function scheduleProbe(ctx: KubeletContext, uid: string, probe: ProbeWorker): void {
  const worker = getPodWorker(ctx, uid);
  const container = findLatestContainer(getRuntimePod(ctx, uid), probe.container);
  const spec = getProbeSpec(worker?.pod, probe);
  const key = getTimerKey(uid, probe);
  const due =
    worker === null || container === null || spec === null
      ? null
      : getNextProbeTime(worker, container, probe, spec, ctx.now);
  if (due === null) {
    ctx.effects.push({ kind: 'cancel', key });
    return;
  }
  const body: ProbeTimerBody = {
    type: 'PROBE',
    uid,
    container: probe.container,
    probe: probe.type,
  };
  setProcessTimer(ctx, key, due - ctx.now, body);
}

function getProbeSpec(pod: Pod | undefined, { container, type }: ProbeWorker): Probe | null {
  if (pod === undefined) return null;
  return (
    getProbedContainers(pod).find(({ name }) => name === container)?.[PROBE_FIELDS[type]] ?? null
  );
}

/** Returns the time of a probe's next run, or null if it waits for another change. */
function getNextProbeTime(
  worker: PodWorker,
  container: RuntimeContainer,
  probe: ProbeWorker,
  spec: Probe,
  now: Micros,
): Micros | null {
  const { type, isOnHold, result, last, since, probedAt } = probe;
  if (!isRunning(container, now) || isOnHold) return null;
  if ((type === 'startup') === isContainerStarted(worker, container)) return null;
  const delay = (spec.initialDelaySeconds ?? 0) * SECOND;
  let from = Math.max(now + 1, container.startedAt + delay);
  if (type === 'readiness' && result !== 'success' && probedAt < 0 && from === now + 1)
    // A running container that is not ready is probed immediately (prober_manager.go,
    // UpdatePodStatus).
    return now + PROBE_LATENCY_MICROS;
  if (last === 'success' && result === 'success') {
    // Repeated successes have no effect, so skip ahead to the program's next change.
    const change = findNextProgramChange(container.program, probedAt - container.startedAt);
    if (change === null) return null;
    from = Math.max(from, container.startedAt + change);
  }
  const period = (spec.periodSeconds ?? 10) * SECOND;
  return since + Math.ceil((from - since) / period) * period;
}

/** Probes a container. Returns whether the pod needs a sync. */
export function runProbe(ctx: KubeletContext, body: object): boolean {
  // Only `scheduleProbe` sets these timers.
  const { uid, container: name, probe: type } = body as ProbeTimerBody;
  const worker = getPodWorker(ctx, uid);
  const probe = worker?.probes.find(
    (candidate) => candidate.container === name && candidate.type === type,
  );
  const runtime = getRuntimePod(ctx, uid);
  const container = findLatestContainer(runtime, name);
  if (worker === null || probe === undefined || container === null) return false;
  const spec = getProbeSpec(worker.pod, probe);
  if (spec === null || !isRunning(container, ctx.now)) return false;
  const { ports } =
    getProbedContainers(worker.pod).find((candidate) => candidate.name === name) ?? {};
  const failure = simulateProbe(container.program, spec, {
    address: runtime?.sandbox?.address ?? '',
    age: ctx.now - container.startedAt,
    ports,
  });
  if (failure !== null)
    recordKubeletEvent(
      ctx,
      worker.pod,
      'Warning',
      'Unhealthy',
      `${PROBE_NAMES[type]} probe failed: ${failure}`,
      name,
    );
  const last = failure === null ? 'success' : 'failure';
  const run = probe.last === last ? probe.consecutiveResults + 1 : 1;
  const threshold =
    last === 'failure' ? (spec.failureThreshold ?? 3) : (spec.successThreshold ?? 1);
  const result = run < threshold ? probe.result : last;
  const isOnHold =
    run >= threshold && (type === 'startup' || (type === 'liveness' && last === 'failure'));
  // After an immediate probe, the next one comes a full period later.
  const isFirst = type === 'readiness' && probe.probedAt < 0;
  const next: ProbeWorker = {
    ...probe,
    ...(isFirst && { since: ctx.now }),
    last,
    consecutiveResults: isOnHold ? 0 : run,
    result,
    isOnHold,
    probedAt: ctx.now,
  };
  const probes = worker.probes.map((candidate) => (candidate === probe ? next : candidate));
  updatePodWorker(ctx, uid, { probes });
  scheduleProbe(ctx, uid, next);
  return result !== probe.result;
}
