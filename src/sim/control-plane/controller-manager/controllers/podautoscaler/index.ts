/**
 * The HorizontalPodAutoscaler controller.
 *
 * Simplified: It behaves as in 1.34, except for its own `tolerance`. Custom and external metrics
 * fail as if there were no adapter.
 */

import { isSameJson } from '../../../../base/kernel/json';
import { SortedMap } from '../../../../base/kernel/sortedMap';
import { buildApiPath, getObjectKey } from '../../../../kube/api/api';
import type { Scale, ScalingRules } from '../../../../kube/api/autoscalers';
import {
  type Autoscaler,
  getMetricSourceName,
  METRICS_API_VERSION,
  type Metric,
  type MetricSource,
  type PodMetrics,
} from '../../../../kube/api/autoscalers';
import {
  matchesRequirements,
  parseSelectorOrError,
  tryParseSelector,
} from '../../../../kube/api/labelSelectors';
import { canonicalizeQuantity, parseQuantityNanos } from '../../../../kube/api/quantity';
import { isFeatureEnabled } from '../../../../kube/api/release';
import { formatTimestamp } from '../../../../kube/api/time';
import type { Condition, Pod } from '../../../../kube/api/types';
import type { ApiResult } from '../../../../kube/client/apiClient';
import type { InformerChange } from '../../../../kube/client/informer';
import { getCached, listCachedInNamespace } from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  callApiWithBackoff,
  defineController,
  type SyncContext,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import { buildUpdateRequest } from '../../../../kube/controller-runtime/controllerRef';
import {
  type AutoscalerState,
  type AutoscalerStates,
  HPA_CONTROLLER_NAME,
  type MetricCalculation,
  type ScaleCalculation,
} from '../../autoscaling';
import {
  type AutoscalerSettings,
  calculateResourceReplicas,
  createFailedCalculation,
  normalizeDesiredReplicas,
} from './replicaCalculator';

const CACHE = 'horizontalpodautoscalers';

/**
 * Scales a workload according to its pods' resource usage
 * (pkg/controller/podautoscaler/horizontal.go).
 */
export const autoscalerController = defineController<AutoscalerStates>({
  name: HPA_CONTROLLER_NAME,
  account: 'horizontal-pod-autoscaler',
  eventSource: 'horizontal-pod-autoscaler',
  workers: 'concurrent-horizontal-pod-autoscaler-syncs',
  retries: 0,
  memory: SortedMap.of(),
  // Only a generation tells a user's change from the controller's own status write. Without it,
  // even a new autoscaler waits a full sync period.
  eventHandlers: {
    [CACHE]: ({ object, before }: InformerChange, ctx) => {
      const isChanged =
        before === null || before.metadata.generation !== object.metadata.generation;
      if (isChanged && isFeatureEnabled(ctx.release, 'HPAGeneration'))
        ctx.enqueue(getObjectKey(object));
      else ctx.enqueue(getObjectKey(object), getAutoscalerSettings(ctx).period);
    },
  },
  readOnlyCaches: ['pods'],
  sync: syncAutoscaler,
});

function getAutoscalerSettings({
  now,
  epoch,
  flags,
}: ControllerContext<AutoscalerStates>): AutoscalerSettings & { readonly period: number } {
  return {
    now,
    epoch,
    period: flags['horizontal-pod-autoscaler-sync-period'],
    tolerance: flags['horizontal-pod-autoscaler-tolerance'],
    stabilization: flags['horizontal-pod-autoscaler-downscale-stabilization'],
    cpuInitialization: flags['horizontal-pod-autoscaler-cpu-initialization-period'],
    readinessDelay: flags['horizontal-pod-autoscaler-initial-readiness-delay'],
  };
}

function readTolerance(rules: ScalingRules | undefined): number | undefined {
  const nanos = rules?.tolerance === undefined ? null : parseQuantityNanos(rules.tolerance);
  return nanos === null ? undefined : Number(nanos) / 1e9;
}

/** Working state of one sync, including the status being built. */
interface AutoscalerSync {
  readonly ctx: SyncContext<AutoscalerStates>;
  readonly hpa: Autoscaler;
  status: Autoscaler['status'];
}

function* syncAutoscaler(ctx: SyncContext<AutoscalerStates>): SyncTask {
  const hpa = getCached(ctx.caches, CACHE, ctx.key);
  if (hpa === null) {
    ctx.updateMemory((memory) => memory.without(ctx.key));
    return;
  }
  const state: AutoscalerSync = { ctx, hpa, status: hpa.status };
  const target = yield* fetchTargetScale(hpa);
  if (typeof target === 'string')
    reportFailure(
      state,
      'AbleToScale',
      'FailedGetScale',
      target,
      "the HPA controller was unable to get the target's current scale: ",
    );
  else yield* reconcileAutoscaler(state, target.path, target.scale);
  if (!isSameJson(state.status, hpa.status)) {
    const next = { ...hpa, status: state.status };
    const { error } = yield* callApi(buildUpdateRequest(CACHE, next, 'status'));
    if (error !== '') ctx.recordEvent(hpa, 'Warning', 'FailedUpdateStatus', error);
  }
  ctx.enqueue(ctx.key, getAutoscalerSettings(ctx).period);
}

function setCondition(
  state: AutoscalerSync,
  type: string,
  isTrue: boolean,
  reason: string,
  message: string,
): void {
  const { conditions = [] } = state.status;
  const index = conditions.findIndex((condition) => condition.type === type);
  const status = isTrue ? 'True' : 'False';
  const since =
    conditions[index]?.status === status ? conditions[index].lastTransitionTime : undefined;
  const lastTransitionTime = since ?? formatTimestamp(state.ctx.epoch, state.ctx.now);
  const next: Condition = { type, status, lastTransitionTime, reason, message };
  state.status = {
    ...state.status,
    conditions: index < 0 ? [...conditions, next] : conditions.with(index, next),
  };
}

function reportFailure(
  state: AutoscalerSync,
  type: string,
  reason: string,
  error: string,
  prefix = '',
): void {
  state.ctx.recordEvent(state.hpa, 'Warning', reason, error);
  setCondition(state, type, false, reason, prefix + error);
}

const BUILT_IN_TARGETS =
  /^(apps\/\w+ (Deployment|ReplicaSet|StatefulSet)|v1 ReplicationController)$/;

/** Returns the target's scale subresource, or an error message. */
function* fetchTargetScale({
  metadata: { namespace },
  spec,
}: Autoscaler): SyncTask<{ readonly path: string; readonly scale: Scale } | string> {
  const { apiVersion: specifiedVersion = 'v1', kind, name } = spec.scaleTargetRef;
  // Only the group matters, not the version.
  const apiVersion = specifiedVersion.replace(/^apps\/.*/, 'apps/v1');
  let resource: string | undefined = `${kind.toLowerCase()}s`;
  if (!BUILT_IN_TARGETS.test(`${apiVersion} ${kind}`)) {
    const { body } = yield* callApi({ method: 'GET', path: `/apis/${apiVersion}` });
    const { resources = [] }: { resources?: { kind: string; name: string }[] } = Object(body);
    resource = resources.find((candidate) => candidate.kind === kind)?.name;
  }
  if (resource === undefined)
    return `no matches for kind "${kind}" in group "${apiVersion.split('/')[0]}"`;
  const path = buildApiPath({ apiVersion, resource }, { namespace, name, sub: 'scale' });
  const { error, body } = yield* callApi({ method: 'GET', path });
  return error || { path, scale: body as Scale };
}

/** No scaling policy can have a longer period. */
const MAX_POLICY_PERIOD_MICROS = 1_800_000_000;

function* reconcileAutoscaler(state: AutoscalerSync, path: string, scale: Scale): SyncTask {
  const { ctx, hpa } = state;
  const { minReplicas: min, maxReplicas: max, scaleTargetRef: targetRef } = hpa.spec;
  const { replicas: current = 0 } = scale.spec;
  setCondition(
    state,
    'AbleToScale',
    true,
    'SucceededGetScale',
    "the HPA controller was able to get the target's current scale",
  );
  const { currentReplicas: _, ...rest } = state.status;
  state.status = {
    ...rest,
    ...(current > 0 && { currentReplicas: current }),
    currentMetrics: null,
    ...(hpa.metadata.generation && { observedGeneration: hpa.metadata.generation }),
  };
  let autoscalerState: AutoscalerState = {
    recommended: [{ at: ctx.now, replicas: current }],
    changes: [],
    ...ctx.memory.get(ctx.key),
    selector: scale.status.selector ?? '',
    last: {
      at: ctx.now,
      event: 0,
      target: `${targetRef.kind}/${targetRef.name}`,
      min,
      max,
      current,
      averages: [],
      proposed: null,
      stabilized: null,
      limit: '',
      desired: current && Math.min(Math.max(current, min), max),
    },
  };
  const needsMetrics = current > 0 && autoscalerState.last.desired === current;
  if (needsMetrics) autoscalerState = yield* computeReplicasForMetrics(state, autoscalerState);
  else if (current === 0)
    setCondition(
      state,
      'ScalingActive',
      false,
      'ScalingDisabled',
      'scaling is disabled since the replica count of the target is zero',
    );
  // Read the event inside the callback, which does not run during a replay.
  ctx.updateMemory((memory) =>
    memory.with(ctx.key, {
      ...autoscalerState,
      last: { ...autoscalerState.last, event: ctx.event },
    }),
  );
  const { desired, proposed } = autoscalerState.last;
  if (desired !== current) yield* rescale(state, path, scale, autoscalerState.last);
  else if (!needsMetrics || proposed !== null)
    state.status = { ...state.status, desiredReplicas: desired };
}

/** client-go util/retry, DefaultRetry. */
const MAX_SCALE_TRIES = 5;
const SCALE_PAUSE_MICROS = 10_000;

function* rescale(
  state: AutoscalerSync,
  path: string,
  scale: Scale,
  calculation: ScaleCalculation,
): SyncTask {
  const { ctx, hpa } = state;
  const { target, current, desired } = calculation;
  const why = getRescaleReason(hpa, calculation);
  const message = `New size: ${desired}; reason: ${why}`;
  ctx.note('rescaled', { autoscaler: ctx.key, target, from: current, to: desired, why });
  const put = (latest: unknown) =>
    callApi({ method: 'PUT', path, body: { ...(latest as Scale), spec: { replicas: desired } } });
  let response = yield* put(scale);
  for (let tries = 1; response.code === 409 && tries < MAX_SCALE_TRIES; tries += 1) {
    response = yield* callApiWithBackoff({ method: 'GET', path }, tries, SCALE_PAUSE_MICROS);
    if (response.error === '') response = yield* put(response.body);
  }
  if (response.error !== '') {
    ctx.recordEvent(hpa, 'Warning', 'FailedRescale', `${message}; error: ${response.error}`);
    setCondition(
      state,
      'AbleToScale',
      false,
      'FailedUpdateScale',
      `the HPA controller was unable to update the target scale: ${response.error}`,
    );
    return;
  }
  setCondition(
    state,
    'AbleToScale',
    true,
    'SucceededRescale',
    `the HPA controller was able to update the target scale to ${desired}`,
  );
  ctx.recordEvent(hpa, 'Normal', 'SuccessfulRescale', message);
  state.status = {
    ...state.status,
    desiredReplicas: desired,
    lastScaleTime: formatTimestamp(ctx.epoch, ctx.now),
  };
  if (hpa.spec.behavior === undefined) return;
  ctx.updateMemory((memory) => {
    const autoscalerState = memory.get(ctx.key) as AutoscalerState; // stored earlier in this sync
    const changes = [
      ...autoscalerState.changes.filter(({ at }) => at > ctx.now - MAX_POLICY_PERIOD_MICROS),
      { at: ctx.now, replicas: desired - current },
    ];
    return memory.with(ctx.key, { ...autoscalerState, changes });
  });
}

function getRescaleReason(
  hpa: Autoscaler,
  { current, min, proposed, averages }: ScaleCalculation,
): string {
  if (proposed === null)
    return `Current number of replicas ${current < min ? 'below Spec.MinReplicas' : 'above Spec.MaxReplicas'}`;
  if (proposed > current) return `${describeDecidingMetric(hpa, averages, proposed)} above target`;
  return proposed < current ? 'All metrics below target' : '';
}

function describeDecidingMetric(
  { spec }: Autoscaler,
  averages: readonly MetricCalculation[],
  proposed: number,
): string {
  const index = averages.findIndex(({ error, replicas }) => error === '' && replicas === proposed);
  const { resource, isPercent } = averages[index] as MetricCalculation; // one metric proposed this count
  const scope = isPercent && spec.metrics[index]?.containerResource ? ' container' : '';
  return `${resource}${scope} resource${isPercent ? ' utilization (percentage of request)' : ''}`;
}

const LIMIT_MESSAGES: Readonly<Record<string, string>> = {
  TooManyReplicas: 'more than the maximum replica count',
  TooFewReplicas: 'less than the minimum replica count',
  ScaleUpLimit: 'increasing faster than the maximum scale rate',
  ScaleDownLimit: 'decreasing faster than the maximum scale rate',
};

/**
 * Evaluates all metrics. The largest replica count wins, and there is no scale-down while any
 * metric fails.
 */
function* computeReplicasForMetrics(
  state: AutoscalerSync,
  autoscalerState: AutoscalerState,
): SyncTask<AutoscalerState> {
  const { ctx, hpa } = state;
  const { metrics, behavior } = hpa.spec;
  const { current } = autoscalerState.last;
  const pods = getTargetPods(state, autoscalerState.selector);
  if (typeof pods === 'string') {
    ctx.recordEvent(hpa, 'Warning', 'FailedComputeMetricsReplicas', pods);
    return autoscalerState;
  }
  const averages: MetricCalculation[] = [];
  const failures: { readonly metric: Metric; readonly error: string }[] = [];
  for (const metric of metrics) {
    const calculation = yield* computeReplicasForMetric(state, metric, autoscalerState, pods);
    averages.push(calculation);
    if (calculation.error === '') continue;
    failures.push({ metric, error: calculation.error });
    ctx.recordEvent(hpa, 'Warning', `FailedGet${metric.type}Metric`, calculation.error);
  }
  state.status = {
    ...state.status,
    currentMetrics: metrics.map((metricSpec, i) => toMetricStatus(metricSpec, averages[i])),
  };
  const proposed = Math.max(...averages.map(({ replicas }) => replicas));
  if (failures[0] !== undefined && proposed < current) {
    const { metric, error } = failures[0];
    setCondition(
      state,
      'ScalingActive',
      false,
      `FailedGet${metric.type}Metric`,
      `the HPA was unable to compute the replica count: ${error}`,
    );
    ctx.recordEvent(
      hpa,
      'Warning',
      'FailedComputeMetricsReplicas',
      `invalid metrics (${failures.length} invalid out of ${metrics.length}), first error is: failed to get ${describeMetric(metric)} metric value: ${error}`,
    );
    return { ...autoscalerState, last: { ...autoscalerState.last, averages } };
  }
  setCondition(
    state,
    'ScalingActive',
    true,
    'ValidMetricFound',
    `the HPA was able to successfully calculate a replica count from ${describeDecidingMetric(hpa, averages, proposed)}`,
  );
  const { recommended, ...result } = normalizeDesiredReplicas(
    hpa.spec,
    current,
    proposed,
    autoscalerState,
    getAutoscalerSettings(ctx),
  );
  const { stabilized, limit } = result;
  const [direction, extreme] = behavior && proposed >= current ? ['Up', 'low'] : ['Down', 'high'];
  if (stabilized === proposed)
    setCondition(
      state,
      'AbleToScale',
      true,
      'ReadyForNewScale',
      'recommended size matches current size',
    );
  else
    setCondition(
      state,
      'AbleToScale',
      true,
      `Scale${direction}Stabilized`,
      `recent recommendations were ${extreme}er than current one, applying the ${extreme}est recent recommendation`,
    );
  if (limit === '')
    setCondition(
      state,
      'ScalingLimited',
      false,
      'DesiredWithinRange',
      'the desired count is within the acceptable range',
    );
  else
    setCondition(
      state,
      'ScalingLimited',
      true,
      limit,
      `the desired replica count is ${LIMIT_MESSAGES[limit]}`,
    );
  return {
    ...autoscalerState,
    recommended,
    last: { ...autoscalerState.last, averages, proposed, ...result },
  };
}

/** Names a metric as the errors of computeReplicasForMetric in horizontal.go do. */
function describeMetric({ resource, containerResource, external, pods }: Metric): string {
  if (resource) return `${resource.name} resource`;
  if (containerResource) return `${containerResource.container} container`;
  if (external) return `${external.metric?.name} external`;
  return pods ? 'pods' : 'object';
}

/**
 * Returns the target's pods, or an error if the selector is missing, invalid or shared
 * (validateAndParseSelector).
 */
function getTargetPods(state: AutoscalerSync, selector: string): Pod[] | string {
  const { ctx, hpa } = state;
  const { namespace, name } = hpa.metadata;
  if (selector === '') {
    ctx.recordEvent(hpa, 'Warning', 'SelectorRequired', 'selector is required');
    setCondition(
      state,
      'ScalingActive',
      false,
      'InvalidSelector',
      "the HPA target's scale is missing a selector",
    );
    return 'selector is required';
  }
  const parsed = parseSelectorOrError(selector);
  if (typeof parsed === 'string') {
    const error = `couldn't convert selector into a corresponding internal selector object: ${parsed}`;
    reportFailure(state, 'ScalingActive', 'InvalidSelector', error);
    return error;
  }
  const pods = listCachedInNamespace(ctx.caches, 'pods', namespace).filter(({ metadata }) =>
    matchesRequirements(parsed, metadata.labels),
  );
  const competingAutoscalers = listCachedInNamespace(ctx.caches, CACHE, namespace).filter(
    (autoscaler) => {
      const selectorText =
        autoscaler.metadata.name === name
          ? selector
          : ctx.memory.get(getObjectKey(autoscaler))?.selector;
      const otherSelector = selectorText ? tryParseSelector(selectorText) : null;
      return (
        otherSelector !== null &&
        pods.some(({ metadata }) => matchesRequirements(otherSelector, metadata.labels))
      );
    },
  );
  if (competingAutoscalers.length < 2) return pods;
  const error = `pods by selector ${selector} are controlled by multiple HPAs: [${competingAutoscalers.map(getObjectKey).join(' ')}]`;
  reportFailure(state, 'ScalingActive', 'AmbiguousSelector', error);
  return error;
}

/** Returns client-go's error for a response that is not a Status (NewGenericServerResponse). */
function formatServerError({ code, error }: ApiResult, resource: string): string {
  if (code === 404) return `the server could not find the requested resource (get ${resource})`;
  return code === 503
    ? `the server is currently unable to handle the request (get ${resource})`
    : error;
}

function* computeReplicasForMetric(
  { ctx, hpa }: AutoscalerSync,
  metric: Metric,
  { selector, last }: AutoscalerState,
  pods: readonly Pod[],
): SyncTask<MetricCalculation> {
  const { namespace } = hpa.metadata;
  const source = metric[getMetricSourceName(metric) ?? 'resource'] as MetricSource; // validated by the API server
  if (source.metric !== undefined)
    return createFailedCalculation(source, formatMissingAdapterError(metric, source, namespace));
  const path = `${buildApiPath({ apiVersion: METRICS_API_VERSION, resource: 'pods' }, { namespace })}?labelSelector=${encodeURIComponent(selector)}`;
  const response = yield* callApi({ method: 'GET', path });
  const { items = [] }: { items?: PodMetrics[] } = Object(response.body);
  const reason =
    response.error === ''
      ? 'no metrics returned from resource metrics API'
      : `unable to fetch metrics from resource metrics API: ${formatServerError(response, 'pods.metrics.k8s.io')}`;
  const { scaleUp, scaleDown } = hpa.spec.behavior ?? {};
  const calculation = calculateResourceReplicas(source, last.current, pods, items, {
    ...getAutoscalerSettings(ctx),
    scaleUpTolerance: readTolerance(scaleUp),
    scaleDownTolerance: readTolerance(scaleDown),
  });
  const error =
    items.length === 0
      ? `unable to get metrics for resource ${source.name}: ${reason}`
      : calculation.error;
  return {
    ...calculation,
    error:
      error &&
      `failed to get ${source.name} ${calculation.isPercent ? 'utilization' : 'usage'}: ${error}`,
  };
}

/**
 * Custom and external metrics adapters are not simulated. These are the errors of a cluster without
 * one.
 */
function formatMissingAdapterError(
  { external }: Metric,
  { metric, describedObject: object }: MetricSource,
  namespace = '',
): string {
  const name = metric?.name;
  if (external)
    return `unable to get external metric ${namespace}/${name}/nil: unable to fetch metrics from external metrics API: the server could not find the requested resource (get ${name}.external.metrics.k8s.io)`;
  const scope = object ? `${object.kind} on ${namespace} ${object.name}/` : '';
  return `unable to get metric ${name}: ${scope}unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered`;
}

/** The status reports the first mean, which includes no assumed values. */
function toMetricStatus(metric: Metric, calculation: MetricCalculation | undefined): Metric {
  if (!calculation?.first) return { type: '' };
  const field = getMetricSourceName(metric) ?? 'resource';
  const { target: _, ...identifier } = metric[field] as MetricSource; // this source was measured
  const { used, pods, value } = calculation.first;
  const current = {
    averageValue: canonicalizeQuantity(`${Math.floor(used / pods)}m`),
    ...(calculation.isPercent && { averageUtilization: value }),
  };
  return { type: metric.type, [field]: { ...identifier, current } };
}
