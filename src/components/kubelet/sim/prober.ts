import type { Micros } from '../../../kernel/types';
import { wake } from '../../../kube/daemon';
import type { Container, Pod, Probe } from '../../../kube/types';
import type { PodWorker, ProbeType, ProbeWorker, RuntimeContainer } from '../types';
import { isRunning, newestOf } from './containerd';
import type { KubeletTurn } from './kubeletTurn';
import { changeWorker, runtimeOf, say, workerOf } from './kubeletTurn';
import { isSidecar } from './podStatus';
import { changeAfter, findingOf } from './software';

/** Probes of a pod's containers (pkg/kubelet/prober/worker.go), each by its own clock. */

const SECOND = 1_000_000;
const FIELDS = {
  startup: 'startupProbe',
  liveness: 'livenessProbe',
  readiness: 'readinessProbe',
} as const;
const NAMES = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' } as const;
/** What counts as long as nobody has asked a container. */
const INITIAL = { startup: 'unknown', liveness: 'success', readiness: 'failure' } as const;
/** A question and its answer, within the machine. */
const ROUND_TRIP: Micros = 1_000;

/** Init containers are not asked, unless they stay. */
function probedIn({ spec }: Pod): readonly Container[] {
  return [...(spec.initContainers ?? []).filter(isSidecar), ...spec.containers];
}

export function probesFor(pod: Pod, now: Micros): ProbeWorker[] {
  return probedIn(pod).flatMap((container) =>
    (['startup', 'liveness', 'readiness'] as const)
      .filter((type) => container[FIELDS[type]] !== undefined)
      .map((type) => ({
        container: container.name,
        type,
        since: now,
        target: '',
        result: INITIAL[type],
        last: null,
        run: 0,
        isOnHold: false,
        probedAt: -1,
      })),
  );
}

/** What a probe says of a container; null = it has none of this type. */
export function resultOf(
  { probes }: PodWorker,
  container: Pick<RuntimeContainer, 'id' | 'name'>,
  type: ProbeType,
): ProbeWorker['result'] | null {
  const probe = probes.find((one) => one.container === container.name && one.type === type);
  if (probe === undefined) return null;
  return probe.target === container.id ? probe.result : INITIAL[type];
}

export function isStarted(worker: PodWorker, container: RuntimeContainer): boolean {
  return (resultOf(worker, container, 'startup') ?? 'success') === 'success';
}

export function isReady(worker: PodWorker, container: RuntimeContainer): boolean {
  return (
    isStarted(worker, container) &&
    (resultOf(worker, container, 'readiness') ?? 'success') === 'success'
  );
}

interface ProbeBody {
  readonly type: 'PROBE';
  readonly uid: string;
  readonly container: string;
  readonly probe: ProbeType;
}

/** After a look at the containers: each probe turns to the container that runs now, and knows when it asks next. */
export function tendProbes(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  if (worker === null || worker.probes.length === 0) return;
  const runtime = runtimeOf(turn, uid);
  const probes = worker.probes.map((probe): ProbeWorker => {
    const container = newestOf(runtime, probe.container);
    if (container === null || container.id === probe.target) return probe;
    const result = INITIAL[probe.type];
    const fresh = { result, last: null, run: 0, isOnHold: false, probedAt: -1 };
    return { ...probe, ...fresh, target: container.id };
  });
  changeWorker(turn, uid, { probes });
  for (const probe of probes) setClock(turn, uid, probe);
}

/** Who is asked to end is not asked how it is. */
export function stopProbes(turn: KubeletTurn, uid: string): void {
  for (const probe of workerOf(turn, uid)?.probes ?? [])
    turn.effects.push({ kind: 'cancel', key: keyOf(uid, probe) });
}

function keyOf(uid: string, { container, type }: ProbeWorker): string {
  return `probe/${uid}/${container}/${type}`;
}

function setClock(turn: KubeletTurn, uid: string, probe: ProbeWorker): void {
  const worker = workerOf(turn, uid);
  const container = newestOf(runtimeOf(turn, uid), probe.container);
  const spec = specOf(worker?.pod, probe);
  const key = keyOf(uid, probe);
  const due =
    worker === null || container === null || spec === null
      ? null
      : nextDue(worker, container, probe, spec, turn.now);
  if (due === null) {
    turn.effects.push({ kind: 'cancel', key });
    return;
  }
  const body: ProbeBody = { type: 'PROBE', uid, container: probe.container, probe: probe.type };
  wake(turn, key, due - turn.now, body);
}

function specOf(pod: Pod | undefined, { container, type }: ProbeWorker): Probe | null {
  if (pod === undefined) return null;
  return probedIn(pod).find(({ name }) => name === container)?.[FIELDS[type]] ?? null;
}

/** When a probe asks next; null = not before something else has changed. */
function nextDue(
  worker: PodWorker,
  container: RuntimeContainer,
  probe: ProbeWorker,
  spec: Probe,
  now: Micros,
): Micros | null {
  const { type, isOnHold, result, last, since, probedAt } = probe;
  if (!isRunning(container, now) || isOnHold) return null;
  if ((type === 'startup') === isStarted(worker, container)) return null;
  const delay = (spec.initialDelaySeconds ?? 0) * SECOND;
  let from = Math.max(now + 1, container.startedAt + delay);
  if (type === 'readiness' && result !== 'success' && probedAt < 0 && from === now + 1)
    // Whoever runs and is not ready is asked at once (prober_manager.go, UpdatePodStatus).
    return now + ROUND_TRIP;
  if (last === 'success' && result === 'success') {
    // As long as it finds the same nothing happens: only the next change is worth an event.
    const change = changeAfter(container.program, probedAt - container.startedAt);
    if (change === null) return null;
    from = Math.max(from, container.startedAt + change);
  }
  const period = (spec.periodSeconds ?? 10) * SECOND;
  return since + Math.ceil((from - since) / period) * period;
}

/** Asks a container. Returns whether the pod has to be looked at. */
export function askProbe(turn: KubeletTurn, body: object): boolean {
  // Only `setClock` sets these timers.
  const { uid, container: name, probe: type } = body as ProbeBody;
  const worker = workerOf(turn, uid);
  const probe = worker?.probes.find((one) => one.container === name && one.type === type);
  const runtime = runtimeOf(turn, uid);
  const container = newestOf(runtime, name);
  if (worker === null || probe === undefined || container === null) return false;
  const spec = specOf(worker.pod, probe);
  if (spec === null || !isRunning(container, turn.now)) return false;
  const { ports } = probedIn(worker.pod).find((one) => one.name === name) ?? {};
  const finding = findingOf(container.program, spec, {
    address: runtime?.sandbox?.address ?? '',
    age: turn.now - container.startedAt,
    ports,
  });
  if (finding !== null)
    say(turn, worker.pod, 'Warning', 'Unhealthy', `${NAMES[type]} probe failed: ${finding}`, name);
  const last = finding === null ? 'success' : 'failure';
  const run = probe.last === last ? probe.run + 1 : 1;
  const enough = last === 'failure' ? (spec.failureThreshold ?? 3) : (spec.successThreshold ?? 1);
  const result = run < enough ? probe.result : last;
  const isOnHold =
    run >= enough && (type === 'startup' || (type === 'liveness' && last === 'failure'));
  // Whoever was asked out of turn is asked again a whole period later.
  const isFirst = type === 'readiness' && probe.probedAt < 0;
  const next: ProbeWorker = {
    ...probe,
    ...(isFirst && { since: turn.now }),
    last,
    run: isOnHold ? 0 : run,
    result,
    isOnHold,
    probedAt: turn.now,
  };
  const probes = worker.probes.map((one) => (one === probe ? next : one));
  changeWorker(turn, uid, { probes });
  setClock(turn, uid, next);
  return result !== probe.result;
}
