import type { Micros } from '../../../../kernel/types';
import type { Autoscaler, PodMetrics, Rules, Source } from '../../../../kube/autoscalers';
import { milliValueOf } from '../../../../kube/quantity';
import { sinceStart } from '../../../../kube/time';
import type { Pod } from '../../../../kube/types';
import type { Autoscaling, Average, Mean, Sample } from '../../autoscaling';

/** From samples to a size (pkg/controller/podautoscaler, replica_calculator.go and horizontal.go). */

/** The clock, and the flags `--horizontal-pod-autoscaler-…`. */
export interface Terms {
  readonly now: Micros;
  readonly epoch: Micros;
  readonly tolerance: number;
  readonly stabilization: Micros;
  readonly cpuInitialization: Micros;
  readonly readinessDelay: Micros;
}

const SECOND = 1_000_000;

function sum(amounts: readonly number[]): number {
  return amounts.reduce((all, one) => all + one, 0);
}

export function failedAverage({ name, metric, target }: Source, error: string): Average {
  return {
    resource: name ?? metric?.name ?? '',
    isPercent: target.averageUtilization !== undefined,
    target: target.averageUtilization ?? milliValueOf(target.averageValue ?? target.value),
    pods: [],
    first: null,
    second: null,
    verdict: 'failed',
    replicas: 0,
    error,
  };
}

/** The size that one resource asks for. */
export function averageOf(
  source: Source,
  current: number,
  pods: readonly Pod[],
  metrics: readonly PodMetrics[],
  terms: Terms,
): Average {
  const byName = new Map(metrics.map((one) => [one.metadata.name, one]));
  const samples = pods.map((pod) => sampleOf(source, pod, byName.get(pod.metadata.name), terms));
  const begun = { ...failedAverage(source, ''), pods: samples };
  const { isPercent, target } = begun;
  if (pods.length === 0)
    return { ...begun, error: 'no pods returned by selector while calculating replica count' };
  if (!samples.some(({ standing }) => standing === 'counted'))
    return { ...begun, error: 'did not receive metrics for targeted pods (pods might be unready)' };
  const unsaid = pods.map((pod) => requestOf(source, pod)).find((one) => typeof one === 'string');
  if (isPercent && unsaid !== undefined) return { ...begun, error: unsaid };
  const first = meanOf(begun, samples);
  if (isPercent && first.requested === 0)
    return { ...begun, error: 'no metrics returned matched known pods' };

  // Whoever is in doubt counts against the change.
  const way = Math.sign(first.ratio - 1);
  const assumed = ({ standing, requested }: Sample) => {
    if (way > 0) return ['missing', 'pending', 'unready', 'warming'].includes(standing) ? 0 : null;
    if (way === 0 || standing !== 'missing') return null;
    return isPercent ? Math.floor((requested * Math.max(100, target)) / 100) : target;
  };
  const filled = samples.map((one) => ({ ...one, assumed: assumed(one) }));
  const second = filled.some((one) => one.assumed !== null) ? meanOf(begun, filled) : null;
  const { ratio, pods: count } = second ?? first;
  const replicas = Math.ceil(ratio * count);
  const reckoned = { ...begun, pods: filled, first, second, replicas: current };
  if (1 - terms.tolerance <= ratio && ratio <= 1 + terms.tolerance)
    return { ...reckoned, verdict: 'tolerated' };
  if (second !== null && (way * (ratio - 1) < 0 || way * (replicas - current) < 0))
    return { ...reckoned, verdict: 'reversed' };
  return { ...reckoned, verdict: 'scaled', replicas };
}

function meanOf({ isPercent, target }: Average, samples: readonly Sample[]): Mean {
  const entered = samples.filter(
    ({ standing, assumed }) => standing === 'counted' || assumed !== null,
  );
  const used = sum(entered.map((one) => one.assumed ?? one.used ?? 0));
  const requested = sum(entered.map((one) => one.requested));
  const value = Math.floor(isPercent ? (used * 100) / requested : used / entered.length);
  return { pods: entered.length, used, requested, value, ratio: value / target };
}

function sampleOf(source: Source, pod: Pod, metrics: PodMetrics | undefined, terms: Terms): Sample {
  const { name = '', container } = source;
  const amounts = (metrics?.containers ?? [])
    .filter((one) => one.name === (container ?? one.name))
    .map(({ usage }) => usage[name]);
  const isWhole = amounts.length > 0 && !amounts.includes(undefined);
  return {
    name: pod.metadata.name,
    standing: standingOf(name, pod, isWhole ? metrics : undefined, terms),
    used: isWhole ? sum(amounts.map((one) => milliValueOf(one))) : null,
    requested: Number(requestOf(source, pod)) || 0,
    assumed: null,
  };
}

/** A program that is starting takes processor time that says nothing of the load (groupPods). */
function standingOf(
  resource: string,
  { metadata, status }: Pod,
  metrics: PodMetrics | undefined,
  terms: Terms,
): Sample['standing'] {
  if (metadata.deletionTimestamp !== undefined) return 'terminating';
  if (status.phase === 'Failed') return 'failed';
  if (status.phase === 'Pending') return 'pending';
  if (metrics === undefined) return 'missing';
  if (resource !== 'cpu') return 'counted';
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  if (ready === undefined || status.startTime === undefined) return 'unready';
  const started = sinceStart(terms.epoch, status.startTime);
  const changed = sinceStart(terms.epoch, ready.lastTransitionTime ?? status.startTime);
  const isYoung = terms.now < started + terms.cpuInitialization;
  if (ready.status === 'False')
    return isYoung || changed < started + terms.readinessDelay ? 'unready' : 'counted';
  const from =
    sinceStart(terms.epoch, metrics.timestamp) - Number.parseFloat(metrics.window) * SECOND;
  return isYoung && from < changed ? 'warming' : 'counted';
}

/** Or what is missing. Sidecars count, and what is said of the whole pod comes first. */
function requestOf({ name = '', container }: Source, { metadata, spec }: Pod): number | string {
  const whole = spec.resources?.requests?.[name];
  if (whole !== undefined && container === undefined) return milliValueOf(whole);
  const sidecars = spec.initContainers?.filter((one) => one.restartPolicy === 'Always') ?? [];
  const meant = [...spec.containers, ...sidecars].filter(
    (one) => one.name === (container ?? one.name),
  );
  const silent = meant.find(({ resources }) => resources?.requests?.[name] === undefined);
  return silent === undefined
    ? sum(meant.map(({ resources }) => milliValueOf(resources?.requests?.[name])))
    : `missing request for ${name} in container ${silent.name} of Pod ${metadata.name}`;
}

type Past = Pick<Autoscaling, 'recommended' | 'changes'>;

/** What is left of a proposal after the recent ones, the pace and the bounds; and the recommendations to be kept. */
export function tempered(
  { minReplicas, maxReplicas, behavior }: Autoscaler['spec'],
  current: number,
  proposed: number,
  past: Past,
  { now, stabilization }: Terms,
) {
  const all = [...past.recommended, { at: now, replicas: proposed }];
  const within = (span: Micros) => all.filter(({ at }) => at === now || at > now - span);
  const sizes = (span: Micros) => within(span).map(({ replicas }) => replicas);
  const up = (behavior?.scaleUp.stabilizationWindowSeconds ?? 0) * SECOND;
  const down = (behavior?.scaleDown.stabilizationWindowSeconds ?? stabilization / SECOND) * SECOND;
  const highest = Math.max(...sizes(down));
  const stabilized = behavior
    ? Math.min(Math.max(current, Math.min(...sizes(up))), highest)
    : highest;
  const most = behavior ? reach(behavior.scaleUp, 1, current, past, now) : Math.max(2 * current, 4);
  const least = behavior ? reach(behavior.scaleDown, -1, current, past, now) : minReplicas;
  const desired = Math.min(Math.max(stabilized, least, minReplicas), most, maxReplicas);
  let limit = '';
  if (desired < stabilized) limit = most < maxReplicas ? 'ScaleUpLimit' : 'TooManyReplicas';
  if (desired > stabilized) limit = least > minReplicas ? 'ScaleDownLimit' : 'TooFewReplicas';
  return { stabilized, desired, limit, recommended: within(Math.max(up, down)) };
}

/** How far the policies let it go one way. Each counts from the size at the beginning of its period. */
function reach(
  { selectPolicy, policies }: Rules,
  way: 1 | -1,
  current: number,
  { changes }: Past,
  now: Micros,
): number {
  if (selectPolicy === 'Disabled') return current;
  const steps = policies.map(({ type, value, periodSeconds }) => {
    const lately = changes.filter(({ at }) => at > now - periodSeconds * SECOND);
    const from = current - sum(lately.map(({ replicas }) => replicas));
    const to =
      type === 'Pods'
        ? from + way * value
        : (way > 0 ? Math.ceil : Math.trunc)(from * (1 + (way * value) / 100));
    return Math.max(0, way * (to - current));
  });
  return current + way * (selectPolicy === 'Min' ? Math.min : Math.max)(...steps);
}
