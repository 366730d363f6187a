import { isSameJson } from '../../../../kernel/json';
import { SortedMap } from '../../../../kernel/sortedMap';
import { keyOf, pathOf } from '../../../../kube/api';
import {
  type Autoscaler,
  METRICS,
  type Metric,
  type PodMetrics,
  type Source,
  sourceOf,
} from '../../../../kube/autoscalers';
import type { Answer } from '../../../../kube/client/apiClient';
import type { Change } from '../../../../kube/client/informer';
import { matches, parseSelector, readSelector } from '../../../../kube/labelSelectors';
import { canonicalQuantity } from '../../../../kube/quantity';
import { timestamp } from '../../../../kube/time';
import type { Condition, KubeObject, Pod } from '../../../../kube/types';
import {
  AUTOSCALER,
  type Autoscalers,
  type Autoscaling,
  type Average,
  type Reckoning,
} from '../../autoscaling';
import { known, knownIn } from '../machinery/caches';
import { updating } from '../machinery/owning';
import { ask, controller, type Desk, type Sync, type SyncContext } from '../machinery/syncing';
import { averageOf, failedAverage, type Terms, tempered } from './arithmetic';

const CACHE = 'horizontalpodautoscalers';

/** Sets the size of a workload by what its pods use (pkg/controller/podautoscaler/horizontal.go). */
export const autoscalerController = controller<Autoscalers>({
  name: AUTOSCALER,
  account: 'horizontal-pod-autoscaler',
  signs: 'horizontal-pod-autoscaler',
  workers: 'concurrent-horizontal-pod-autoscaler-syncs',
  retries: 0,
  memory: SortedMap.of(),
  // Even a new one waits a whole period.
  hears: { [CACHE]: ({ object }: Change, desk) => desk.queue(keyOf(object), termsOf(desk).period) },
  reads: ['pods'],
  sync,
});

function termsOf({ now, epoch, flags }: Desk<Autoscalers>): Terms & { readonly period: number } {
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

interface Scale extends KubeObject {
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly selector?: string };
}

/** One look at one autoscaler, and the status that grows during it. */
interface Look {
  readonly job: SyncContext<Autoscalers>;
  readonly hpa: Autoscaler;
  status: Autoscaler['status'];
}

function* sync(job: SyncContext<Autoscalers>): Sync {
  const hpa = known(job.caches, CACHE, job.key);
  if (hpa === null) {
    job.remember((all) => all.without(job.key));
    return;
  }
  const look: Look = { job, hpa, status: hpa.status };
  const target = yield* targetOf(hpa);
  if (typeof target === 'string')
    complain(
      look,
      'AbleToScale',
      'FailedGetScale',
      target,
      "the HPA controller was unable to get the target's current scale: ",
    );
  else yield* reconcile(look, target.path, target.scale);
  if (!isSameJson(look.status, hpa.status)) {
    const next = { ...hpa, status: look.status };
    const { error } = yield* ask(updating(CACHE, next, 'status'));
    if (error !== '') job.report(hpa, 'Warning', 'FailedUpdateStatus', error);
  }
  job.queue(job.key, termsOf(job).period);
}

function tell(look: Look, type: string, holds: boolean, reason: string, message: string): void {
  const { conditions = [] } = look.status;
  const at = conditions.findIndex((one) => one.type === type);
  const status = holds ? 'True' : 'False';
  const since = conditions[at]?.status === status ? conditions[at].lastTransitionTime : undefined;
  const lastTransitionTime = since ?? timestamp(look.job.epoch, look.job.now);
  const next: Condition = { type, status, lastTransitionTime, reason, message };
  look.status = {
    ...look.status,
    conditions: at < 0 ? [...conditions, next] : conditions.with(at, next),
  };
}

function complain(look: Look, type: string, reason: string, error: string, preface = ''): void {
  look.job.report(look.hpa, 'Warning', reason, error);
  tell(look, type, false, reason, preface + error);
}

const BUILT_IN = /^(apps\/\w+ (Deployment|ReplicaSet|StatefulSet)|v1 ReplicationController)$/;

/** Or why there is none. */
function* targetOf({
  metadata: { namespace },
  spec,
}: Autoscaler): Sync<{ readonly path: string; readonly scale: Scale } | string> {
  const { apiVersion: written = 'v1', kind, name } = spec.scaleTargetRef;
  // Only the group counts.
  const apiVersion = written.replace(/^apps\/.*/, 'apps/v1');
  let resource: string | undefined = `${kind.toLowerCase()}s`;
  if (!BUILT_IN.test(`${apiVersion} ${kind}`)) {
    const { body } = yield* ask({ method: 'GET', path: `/apis/${apiVersion}` });
    const { resources = [] }: { resources?: { kind: string; name: string }[] } = Object(body);
    resource = resources.find((one) => one.kind === kind)?.name;
  }
  if (resource === undefined)
    return `no matches for kind "${kind}" in group "${apiVersion.split('/')[0]}"`;
  const path = pathOf({ apiVersion, resource }, { namespace, name, sub: 'scale' });
  const { error, body } = yield* ask({ method: 'GET', path });
  return error || { path, scale: body as Scale };
}

/** No policy has a longer period. */
const LONGEST = 1_800_000_000;

function* reconcile(look: Look, path: string, scale: Scale): Sync {
  const { job, hpa } = look;
  const { minReplicas: min, maxReplicas: max, scaleTargetRef: to } = hpa.spec;
  const { replicas: current = 0 } = scale.spec;
  tell(
    look,
    'AbleToScale',
    true,
    'SucceededGetScale',
    "the HPA controller was able to get the target's current scale",
  );
  const { currentReplicas: _, ...rest } = look.status;
  look.status = { ...rest, ...(current > 0 && { currentReplicas: current }), currentMetrics: null };
  let kept: Autoscaling = {
    recommended: [{ at: job.now, replicas: current }],
    changes: [],
    ...job.memory.get(job.key),
    selector: scale.status.selector ?? '',
    last: {
      at: job.now,
      event: 0,
      target: `${to.kind}/${to.name}`,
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
  const needsMetrics = current > 0 && kept.last.desired === current;
  if (needsMetrics) kept = yield* consult(look, kept);
  else if (current === 0)
    tell(
      look,
      'ScalingActive',
      false,
      'ScalingDisabled',
      'scaling is disabled since the replica count of the target is zero',
    );
  // Only here, where nothing is played again, is it known which event this is.
  job.remember((all) => all.with(job.key, { ...kept, last: { ...kept.last, event: job.event } }));
  const { desired, proposed } = kept.last;
  if (desired !== current) yield* rescale(look, path, scale, kept.last);
  else if (!needsMetrics || proposed !== null)
    look.status = { ...look.status, desiredReplicas: desired };
}

/** client-go util/retry, DefaultRetry. */
const TRIES = 5;

function* rescale(look: Look, path: string, scale: Scale, last: Reckoning): Sync {
  const { job, hpa } = look;
  const { target, current, desired } = last;
  const said = `New size: ${desired}; reason: ${reasonOf(hpa, last)}`;
  job.note('rescaled', { autoscaler: job.key, target, from: current, to: desired });
  const put = (read: unknown) =>
    ask({ method: 'PUT', path, body: { ...(read as Scale), spec: { replicas: desired } } });
  let answer = yield* put(scale);
  for (let tries = 1; answer.code === 409 && tries < TRIES; tries += 1) {
    answer = yield* ask({ method: 'GET', path });
    if (answer.error === '') answer = yield* put(answer.body);
  }
  if (answer.error !== '') {
    job.report(hpa, 'Warning', 'FailedRescale', `${said}; error: ${answer.error}`);
    tell(
      look,
      'AbleToScale',
      false,
      'FailedUpdateScale',
      `the HPA controller was unable to update the target scale: ${answer.error}`,
    );
    return;
  }
  tell(
    look,
    'AbleToScale',
    true,
    'SucceededRescale',
    `the HPA controller was able to update the target scale to ${desired}`,
  );
  job.report(hpa, 'Normal', 'SuccessfulRescale', said);
  look.status = {
    ...look.status,
    desiredReplicas: desired,
    lastScaleTime: timestamp(job.epoch, job.now),
  };
  if (hpa.spec.behavior === undefined) return;
  job.remember((all) => {
    const kept = all.get(job.key) as Autoscaling; // since this look has reckoned
    const changes = [
      ...kept.changes.filter(({ at }) => at > job.now - LONGEST),
      { at: job.now, replicas: desired - current },
    ];
    return all.with(job.key, { ...kept, changes });
  });
}

function reasonOf(hpa: Autoscaler, { current, min, proposed, averages }: Reckoning): string {
  if (proposed === null)
    return `Current number of replicas ${current < min ? 'below Spec.MinReplicas' : 'above Spec.MaxReplicas'}`;
  if (proposed > current) return `${deciding(hpa, averages, proposed)} above target`;
  return proposed < current ? 'All metrics below target' : '';
}

function deciding({ spec }: Autoscaler, averages: readonly Average[], proposed: number): string {
  const at = averages.findIndex(({ error, replicas }) => error === '' && replicas === proposed);
  const { resource, isPercent } = averages[at] as Average; // one has proposed it
  const whose = isPercent && spec.metrics[at]?.containerResource ? ' container' : '';
  return `${resource}${whose} resource${isPercent ? ' utilization (percentage of request)' : ''}`;
}

const LIMITS: Readonly<Record<string, string>> = {
  TooManyReplicas: 'more than the maximum replica count',
  TooFewReplicas: 'less than the minimum replica count',
  ScaleUpLimit: 'increasing faster than the maximum scale rate',
  ScaleDownLimit: 'decreasing faster than the maximum scale rate',
};

/** Asks all metrics. The largest size wins; while one of them fails, nothing shrinks. */
function* consult(look: Look, kept: Autoscaling): Sync<Autoscaling> {
  const { job, hpa } = look;
  const { metrics, behavior } = hpa.spec;
  const { current } = kept.last;
  const pods = podsOf(look, kept.selector);
  if (typeof pods === 'string') {
    job.report(hpa, 'Warning', 'FailedComputeMetricsReplicas', pods);
    return kept;
  }
  const averages: Average[] = [];
  const failures: { readonly metric: Metric; readonly error: string }[] = [];
  for (const metric of metrics) {
    const average = yield* measure(look, metric, kept, pods);
    averages.push(average);
    if (average.error === '') continue;
    failures.push({ metric, error: average.error });
    job.report(hpa, 'Warning', `FailedGet${metric.type}Metric`, average.error);
  }
  look.status = {
    ...look.status,
    currentMetrics: metrics.map((one, i) => measured(one, averages[i])),
  };
  const proposed = Math.max(...averages.map(({ replicas }) => replicas));
  if (failures[0] !== undefined && proposed < current) {
    const { metric, error } = failures[0];
    tell(
      look,
      'ScalingActive',
      false,
      `FailedGet${metric.type}Metric`,
      `the HPA was unable to compute the replica count: ${error}`,
    );
    job.report(
      hpa,
      'Warning',
      'FailedComputeMetricsReplicas',
      `invalid metrics (${failures.length} invalid out of ${metrics.length}), first error is: failed to get ${titleOf(metric)} metric value: ${error}`,
    );
    return { ...kept, last: { ...kept.last, averages } };
  }
  tell(
    look,
    'ScalingActive',
    true,
    'ValidMetricFound',
    `the HPA was able to successfully calculate a replica count from ${deciding(hpa, averages, proposed)}`,
  );
  const { recommended, ...result } = tempered(hpa.spec, current, proposed, kept, termsOf(job));
  const { stabilized, limit } = result;
  const [way, high] = behavior && proposed >= current ? ['Up', 'low'] : ['Down', 'high'];
  if (stabilized === proposed)
    tell(look, 'AbleToScale', true, 'ReadyForNewScale', 'recommended size matches current size');
  else
    tell(
      look,
      'AbleToScale',
      true,
      `Scale${way}Stabilized`,
      `recent recommendations were ${high}er than current one, applying the ${high}est recent recommendation`,
    );
  if (limit === '')
    tell(
      look,
      'ScalingLimited',
      false,
      'DesiredWithinRange',
      'the desired count is within the acceptable range',
    );
  else tell(look, 'ScalingLimited', true, limit, `the desired replica count is ${LIMITS[limit]}`);
  return { ...kept, recommended, last: { ...kept.last, averages, proposed, ...result } };
}

function titleOf({ resource, containerResource, external, pods, object }: Metric): string {
  if (resource) return `${resource.name} resource`;
  if (containerResource) return `${containerResource.container} container`;
  if (external) return `${external.metric?.name} external`;
  return pods ? `${pods.metric?.name} pods` : `${object?.metric?.name} object`;
}

/** Or why this autoscaler has none of its own (validateAndParseSelector). */
function podsOf(look: Look, selector: string): Pod[] | string {
  const { job, hpa } = look;
  const { namespace, name } = hpa.metadata;
  if (selector === '') {
    job.report(hpa, 'Warning', 'SelectorRequired', 'selector is required');
    tell(
      look,
      'ScalingActive',
      false,
      'InvalidSelector',
      "the HPA target's scale is missing a selector",
    );
    return 'selector is required';
  }
  const read = readSelector(selector);
  if (typeof read === 'string') {
    const error = `couldn't convert selector into a corresponding internal selector object: ${read}`;
    complain(look, 'ScalingActive', 'InvalidSelector', error);
    return error;
  }
  const pods = knownIn(job.caches, 'pods', namespace).filter(({ metadata }) =>
    matches(read, metadata.labels),
  );
  const rivals = knownIn(job.caches, CACHE, namespace).filter((one) => {
    const written = one.metadata.name === name ? selector : job.memory.get(keyOf(one))?.selector;
    const its = written ? parseSelector(written) : null;
    return its !== null && pods.some(({ metadata }) => matches(its, metadata.labels));
  });
  if (rivals.length < 2) return pods;
  const error = `pods by selector ${selector} are controlled by multiple HPAs: [${rivals.map(keyOf).join(' ')}]`;
  complain(look, 'ScalingActive', 'AmbiguousSelector', error);
  return error;
}

/** What client-go makes of an answer that is no Status (NewGenericServerResponse). */
function refusal({ code, error }: Answer, resource: string): string {
  if (code === 404) return `the server could not find the requested resource (get ${resource})`;
  return code === 503
    ? `the server is currently unable to handle the request (get ${resource})`
    : error;
}

function* measure(
  { job, hpa }: Look,
  metric: Metric,
  { selector, last }: Autoscaling,
  pods: readonly Pod[],
): Sync<Average> {
  const { namespace } = hpa.metadata;
  const source = metric[sourceOf(metric) ?? 'resource'] as Source; // the server has seen to that
  if (source.metric !== undefined)
    return failedAverage(source, unserved(metric, source, namespace));
  const path = `${pathOf({ apiVersion: METRICS, resource: 'pods' }, { namespace })}?labelSelector=${encodeURIComponent(selector)}`;
  const answer = yield* ask({ method: 'GET', path });
  const { items = [] }: { items?: PodMetrics[] } = Object(answer.body);
  const why =
    answer.error === ''
      ? 'no metrics returned from resource metrics API'
      : `unable to fetch metrics from resource metrics API: ${refusal(answer, 'pods.metrics.k8s.io')}`;
  const average = averageOf(source, last.current, pods, items, termsOf(job));
  const error =
    items.length === 0
      ? `unable to get metrics for resource ${source.name}: ${why}`
      : average.error;
  return {
    ...average,
    error:
      error &&
      `failed to get ${source.name} ${average.isPercent ? 'utilization' : 'usage'}: ${error}`,
  };
}

/** No adapter for other metrics can run here; these are the words of a cluster that has none. */
function unserved(
  { external }: Metric,
  { metric, describedObject: object }: Source,
  namespace = '',
): string {
  const name = metric?.name;
  if (external)
    return `unable to get external metric ${namespace}/${name}/nil: unable to fetch metrics from external metrics API: the server could not find the requested resource (get ${name}.external.metrics.k8s.io)`;
  const whose = object ? `${object.kind} on ${namespace} ${object.name}/` : '';
  return `unable to get metric ${name}: ${whose}unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered`;
}

/** The status shows the first mean, in which nothing is assumed. */
function measured(metric: Metric, average: Average | undefined): Metric {
  if (!average?.first) return { type: '' };
  const field = sourceOf(metric) ?? 'resource';
  const { target: _, ...named } = metric[field] as Source; // it was measured
  const { used, pods, value } = average.first;
  const current = {
    averageValue: canonicalQuantity(`${Math.floor(used / pods)}m`),
    ...(average.isPercent && { averageUtilization: value }),
  };
  return { type: metric.type, [field]: { ...named, current } };
}
