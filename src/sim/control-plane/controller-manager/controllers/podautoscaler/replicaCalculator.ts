/**
 * Computes a replica count from metric samples (pkg/controller/podautoscaler, replica_calculator.go
 * and horizontal.go).
 */

import { SECOND } from '../../../../base/kernel/time';
import type { Micros } from '../../../../base/kernel/types';
import type {
  Autoscaler,
  MetricSource,
  PodMetrics,
  ScalingRules,
} from '../../../../kube/api/autoscalers';
import { toMilliValue } from '../../../../kube/api/quantity';
import { toRunMicros } from '../../../../kube/api/time';
import type { Pod } from '../../../../kube/api/types';
import type {
  AutoscalerState,
  MetricCalculation,
  MetricMean,
  PodMetricSample,
} from '../../autoscaling';

/** The current time and the `--horizontal-pod-autoscaler-…` flags. */
export interface AutoscalerSettings {
  readonly now: Micros;
  readonly epoch: Micros;
  readonly tolerance: number;
  /** An autoscaler's own tolerances, which replace the flag. */
  readonly scaleUpTolerance?: number | undefined;
  readonly scaleDownTolerance?: number | undefined;
  readonly stabilization: Micros;
  readonly cpuInitialization: Micros;
  readonly readinessDelay: Micros;
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}

export function createFailedCalculation(
  { name, metric, target }: MetricSource,
  error: string,
): MetricCalculation {
  return {
    resource: name ?? metric?.name ?? '',
    isPercent: target.averageUtilization !== undefined,
    target: target.averageUtilization ?? toMilliValue(target.averageValue ?? target.value),
    pods: [],
    first: null,
    second: null,
    verdict: 'failed',
    replicas: 0,
    error,
  };
}

/** Computes the replica count that one resource metric proposes. */
export function calculateResourceReplicas(
  source: MetricSource,
  current: number,
  pods: readonly Pod[],
  metrics: readonly PodMetrics[],
  settings: AutoscalerSettings,
): MetricCalculation {
  const byName = new Map(metrics.map((item) => [item.metadata.name, item]));
  const samples = pods.map((pod) =>
    samplePod(source, pod, byName.get(pod.metadata.name), settings),
  );
  const base = { ...createFailedCalculation(source, ''), pods: samples };
  const { isPercent, target } = base;
  if (pods.length === 0)
    return { ...base, error: 'no pods returned by selector while calculating replica count' };
  if (!samples.some(({ sampleCategory }) => sampleCategory === 'counted'))
    return { ...base, error: 'did not receive metrics for targeted pods (pods might be unready)' };
  const missingRequestError = pods
    .map((pod) => getPodRequest(source, pod))
    .find((item) => typeof item === 'string');
  if (isPercent && missingRequestError !== undefined)
    return { ...base, error: missingRequestError };
  const first = computeMean(base, samples);
  if (isPercent && first.requested === 0)
    return { ...base, error: 'no metrics returned matched known pods' };

  // Pods without usable metrics are assumed to count against the change.
  const direction = Math.sign(first.ratio - 1);
  const getAssumedUsage = ({ sampleCategory, requested }: PodMetricSample) => {
    if (direction > 0)
      return ['missing', 'pending', 'unready', 'warming'].includes(sampleCategory) ? 0 : null;
    if (direction === 0 || sampleCategory !== 'missing') return null;
    return isPercent ? Math.floor((requested * Math.max(100, target)) / 100) : target;
  };
  const samplesWithAssumptions = samples.map((item) => ({
    ...item,
    assumed: getAssumedUsage(item),
  }));
  const second = samplesWithAssumptions.some((item) => item.assumed !== null)
    ? computeMean(base, samplesWithAssumptions)
    : null;
  const { ratio, pods: count } = second ?? first;
  const replicas = Math.ceil(ratio * count);
  const calculation = { ...base, pods: samplesWithAssumptions, first, second, replicas: current };
  const { tolerance, scaleUpTolerance = tolerance, scaleDownTolerance = tolerance } = settings;
  if (1 - scaleDownTolerance <= ratio && ratio <= 1 + scaleUpTolerance)
    return { ...calculation, verdict: 'tolerated' };
  if (second !== null && (direction * (ratio - 1) < 0 || direction * (replicas - current) < 0))
    return { ...calculation, verdict: 'reversed' };
  return { ...calculation, verdict: 'scaled', replicas };
}

function computeMean(
  { isPercent, target }: MetricCalculation,
  samples: readonly PodMetricSample[],
): MetricMean {
  const included = samples.filter(
    ({ sampleCategory, assumed }) => sampleCategory === 'counted' || assumed !== null,
  );
  const used = sum(included.map((sample) => sample.assumed ?? sample.used ?? 0));
  const requested = sum(included.map((sample) => sample.requested));
  const value = Math.floor(isPercent ? (used * 100) / requested : used / included.length);
  return { pods: included.length, used, requested, value, ratio: value / target };
}

function samplePod(
  source: MetricSource,
  pod: Pod,
  metrics: PodMetrics | undefined,
  settings: AutoscalerSettings,
): PodMetricSample {
  const { name = '', container } = source;
  const amounts = (metrics?.containers ?? [])
    .filter((item) => item.name === (container ?? item.name))
    .map(({ usage }) => usage[name]);
  const isComplete = amounts.length > 0 && !amounts.includes(undefined);
  return {
    name: pod.metadata.name,
    sampleCategory: classifyPod(name, pod, isComplete ? metrics : undefined, settings),
    used: isComplete ? sum(amounts.map((item) => toMilliValue(item))) : null,
    requested: Number(getPodRequest(source, pod)) || 0,
    assumed: null,
  };
}

/** Classifies a pod. CPU usage during startup says nothing about the load (groupPods). */
function classifyPod(
  resource: string,
  { metadata, status }: Pod,
  metrics: PodMetrics | undefined,
  settings: AutoscalerSettings,
): PodMetricSample['sampleCategory'] {
  if (metadata.deletionTimestamp !== undefined) return 'terminating';
  if (status.phase === 'Failed') return 'failed';
  if (status.phase === 'Pending') return 'pending';
  if (metrics === undefined) return 'missing';
  if (resource !== 'cpu') return 'counted';
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  if (ready === undefined || status.startTime === undefined) return 'unready';
  const started = toRunMicros(settings.epoch, status.startTime);
  const readyChangedAt = toRunMicros(settings.epoch, ready.lastTransitionTime ?? status.startTime);
  const isInitializing = settings.now < started + settings.cpuInitialization;
  if (ready.status === 'False')
    return isInitializing || readyChangedAt < started + settings.readinessDelay
      ? 'unready'
      : 'counted';
  const sampleStart =
    toRunMicros(settings.epoch, metrics.timestamp) - Number.parseFloat(metrics.window) * SECOND;
  return isInitializing && sampleStart < readyChangedAt ? 'warming' : 'counted';
}

/**
 * Returns the pod's request, or an error if one is missing. Sidecars count, and a pod-level request
 * takes precedence.
 */
function getPodRequest(
  { name = '', container }: MetricSource,
  { metadata, spec }: Pod,
): number | string {
  const podLevelRequest = spec.resources?.requests?.[name];
  if (podLevelRequest !== undefined && container === undefined)
    return toMilliValue(podLevelRequest);
  const sidecars =
    spec.initContainers?.filter((candidate) => candidate.restartPolicy === 'Always') ?? [];
  const containers = [...spec.containers, ...sidecars].filter(
    (candidate) => candidate.name === (container ?? candidate.name),
  );
  const withoutRequest = containers.find(
    ({ resources }) => resources?.requests?.[name] === undefined,
  );
  return withoutRequest === undefined
    ? sum(containers.map(({ resources }) => toMilliValue(resources?.requests?.[name])))
    : `missing request for ${name} in container ${withoutRequest.name} of Pod ${metadata.name}`;
}

type ScaleHistory = Pick<AutoscalerState, 'recommended' | 'changes'>;

/**
 * Applies stabilization, rate limits and bounds to a proposal. Also returns the recommendations to
 * keep.
 */
export function normalizeDesiredReplicas(
  { minReplicas, maxReplicas, behavior }: Autoscaler['spec'],
  current: number,
  proposed: number,
  history: ScaleHistory,
  { now, stabilization }: AutoscalerSettings,
) {
  const recommendations = [...history.recommended, { at: now, replicas: proposed }];
  const getRecent = (span: Micros) =>
    recommendations.filter(({ at }) => at === now || at > now - span);
  const getRecentSizes = (span: Micros) => getRecent(span).map(({ replicas }) => replicas);
  const upWindow = (behavior?.scaleUp.stabilizationWindowSeconds ?? 0) * SECOND;
  const downWindow =
    (behavior?.scaleDown.stabilizationWindowSeconds ?? stabilization / SECOND) * SECOND;
  const highest = Math.max(...getRecentSizes(downWindow));
  const stabilized = behavior
    ? Math.min(Math.max(current, Math.min(...getRecentSizes(upWindow))), highest)
    : highest;
  const scaleUpLimit = behavior
    ? calculateScaleLimit(behavior.scaleUp, 1, current, history, now)
    : Math.max(2 * current, 4);
  const scaleDownLimit = behavior
    ? calculateScaleLimit(behavior.scaleDown, -1, current, history, now)
    : minReplicas;
  const desired = Math.min(
    Math.max(stabilized, scaleDownLimit, minReplicas),
    scaleUpLimit,
    maxReplicas,
  );
  let limit = '';
  if (desired < stabilized) limit = scaleUpLimit < maxReplicas ? 'ScaleUpLimit' : 'TooManyReplicas';
  if (desired > stabilized)
    limit = scaleDownLimit > minReplicas ? 'ScaleDownLimit' : 'TooFewReplicas';
  return { stabilized, desired, limit, recommended: getRecent(Math.max(upWindow, downWindow)) };
}

/**
 * Returns how far the policies allow scaling in one direction. Each policy counts from the size at
 * the start of its period.
 */
function calculateScaleLimit(
  { selectPolicy, policies }: ScalingRules,
  direction: 1 | -1,
  current: number,
  { changes }: ScaleHistory,
  now: Micros,
): number {
  if (selectPolicy === 'Disabled') return current;
  const steps = policies.map(({ type, value, periodSeconds }) => {
    const recentChanges = changes.filter(({ at }) => at > now - periodSeconds * SECOND);
    const from = current - sum(recentChanges.map(({ replicas }) => replicas));
    const to =
      type === 'Pods'
        ? from + direction * value
        : (direction > 0 ? Math.ceil : Math.trunc)(from * (1 + (direction * value) / 100));
    return Math.max(0, direction * (to - current));
  });
  return current + direction * (selectPolicy === 'Min' ? Math.min : Math.max)(...steps);
}
