import { isSameJson } from '../../../../kernel/json';
import { type Autoscaler, type Metric, type Rules, sourceOf } from '../../../../kube/autoscalers';
import type { BatchJob, CronJob } from '../../../../kube/jobs';
import { classOf, type PersistentVolumeClaim } from '../../../../kube/storage';
import { ageOf, parseTime } from '../../../../kube/time';
import type {
  Condition,
  DaemonSet,
  Deployment,
  KubeObject,
  ObjectMeta,
  Pod,
  PodDisruptionBudget,
  PodTemplate,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from '../../../../kube/types';
import { labelsText, NONE, selectorText } from '../../../apiserver/kinds/columns';
import type { Heard } from '../../types';
import type { Program } from '../program';
import {
  bracketed,
  capitalized,
  controlledBy,
  controllerOf,
  core,
  createdAt,
  type Describer,
  dated,
  field,
  ifSet,
  indented,
  inSeconds,
  itemsIn,
  type Lines,
  labelled,
  lookUpAll,
  named,
  needed,
  pairsOf,
  section,
  sectionIfAny,
  sortedBy,
  stacked,
  table,
  UNSET,
} from './describeLayout';
import { templateLines } from './describePods';

/** What makes pods, scales them, or guards them. */

function ownedIn<O extends KubeObject>(heard: Heard, { uid }: ObjectMeta): O[] {
  return itemsIn<O>(heard).filter(({ metadata }) => controllerOf(metadata)?.uid === uid);
}

/** Only a ReplicaSet is described even where its pods cannot be read. */
function* podCounts(owner: ObjectMeta, labelSelector: string, isNeeded = true): Program<Lines> {
  const heard = yield* lookUpAll(core('pods'), owner.namespace, { labelSelector });
  if (heard.error !== '' && !isNeeded)
    return field('Pods Status', `error in fetching pods: ${heard.error}`);
  const pods = ownedIn<Pod>(needed(heard), owner);
  const counts = ['Running', 'Pending', 'Succeeded', 'Failed'].map((phase) => {
    const { length } = pods.filter(({ status }) => status.phase === phase);
    return `${length} ${phase === 'Pending' ? 'Waiting' : phase}`;
  });
  return field('Pods Status', counts.join(' / '));
}

function conditionLines(conditions: readonly Condition[] = []): Lines {
  const rows = conditions.map(({ type, status, reason }) => [`${type} `, status, reason]);
  return rows.length > 0 && section('Conditions', table('Type\tStatus\tReason', rows));
}

function withoutHash({ metadata, spec }: PodTemplate) {
  const { 'pod-template-hash': _, ...labels } = metadata?.labels ?? {};
  return { metadata: { ...metadata, labels }, spec };
}

function* deploymentLines({ metadata, spec, status }: Deployment): Program<Lines> {
  const labelSelector = selectorText(spec.selector);
  const replicaSets = { apiVersion: 'apps/v1', resource: 'replicasets' };
  const sets = sortedBy(
    ownedIn<ReplicaSet>(
      yield* lookUpAll(replicaSets, metadata.namespace, { labelSelector }),
      metadata,
    ),
    (one) => one.metadata.creationTimestamp,
  );
  const newest = sets.find((one) =>
    isSameJson(withoutHash(one.spec.template), withoutHash(spec.template)),
  );
  const listed = (isNew: boolean) =>
    sets
      .filter((one) => (one === newest) === isNew)
      .map(
        (one) =>
          `${one.metadata.name} (${one.status.replicas ?? 0}/${one.spec.replicas} replicas created)`,
      )
      .join(', ') || NONE;
  const counts = Object.entries({
    desired: spec.replicas,
    updated: status.updatedReplicas,
    total: status.replicas,
    available: status.availableReplicas,
    unavailable: status.unavailableReplicas,
  });
  const rolling = spec.strategy.rollingUpdate;
  return [
    named(metadata),
    createdAt(metadata),
    labelled(metadata),
    field('Selector', labelSelector),
    field('Replicas', counts.map(([word, count = 0]) => `${count} ${word}`).join(' | ')),
    field('StrategyType', spec.strategy.type),
    field('MinReadySeconds', spec.minReadySeconds ?? 0),
    ifSet(
      'RollingUpdateStrategy',
      rolling && `${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`,
    ),
    templateLines(spec.template),
    conditionLines(status.conditions),
    sets.length > 0 && [
      field('OldReplicaSets', listed(false)),
      field('NewReplicaSet', listed(true)),
    ],
  ];
}

function* replicaLines(object: ReplicaSet | ReplicationController): Program<Lines> {
  const { metadata, spec, status } = object;
  const isSet = object.kind === 'ReplicaSet';
  const selector = isSet ? selectorText(object.spec.selector) : labelsText(object.spec.selector);
  return [
    named(metadata),
    field('Selector', selector),
    labelled(metadata),
    isSet && controlledBy(metadata),
    field('Replicas', `${status.replicas ?? 0} current / ${spec.replicas} desired`),
    yield* podCounts(metadata, selector, !isSet),
    templateLines(spec.template),
    conditionLines(status.conditions),
  ];
}

function claimTemplateLines(template: KubeObject): Lines {
  const claim = { ...template, metadata: template.metadata ?? {} } as PersistentVolumeClaim;
  return [
    field('Name', claim.metadata.name),
    field('StorageClass', classOf(claim)),
    stacked('Labels', pairsOf(claim.metadata.labels)),
    stacked('Annotations', pairsOf(claim.metadata.annotations)),
    field('Capacity', claim.spec?.resources?.requests?.storage ?? '<default>'),
    field('Access Modes', bracketed(claim.spec?.accessModes)),
  ];
}

function* statefulLines({ metadata, spec, status }: StatefulSet): Program<Lines> {
  const { type, rollingUpdate } = spec.updateStrategy;
  return [
    named(metadata),
    createdAt(metadata),
    field('Selector', selectorText(spec.selector)),
    labelled(metadata),
    field('Replicas', `${spec.replicas} desired | ${status.replicas ?? 0} total`),
    field('Update Strategy', type),
    indented([
      ifSet('Partition', rollingUpdate?.partition),
      ifSet('MaxUnavailable', rollingUpdate?.maxUnavailable),
    ]),
    yield* podCounts(metadata, selectorText(spec.selector)),
    templateLines(spec.template),
    sectionIfAny('Volume Claims', spec.volumeClaimTemplates?.map(claimTemplateLines), `\t${NONE}`),
  ];
}

function* daemonLines({ metadata, spec, status }: DaemonSet): Program<Lines> {
  return [
    named(metadata),
    field('Selector', selectorText(spec.selector)),
    field('Node-Selector', labelsText(spec.template.spec.nodeSelector)),
    labelled(metadata),
    `Desired Number of Nodes Scheduled: ${status.desiredNumberScheduled ?? 0}`,
    `Current Number of Nodes Scheduled: ${status.currentNumberScheduled ?? 0}`,
    `Number of Nodes Scheduled with Up-to-date Pods: ${status.updatedNumberScheduled ?? 0}`,
    `Number of Nodes Scheduled with Available Pods: ${status.numberAvailable ?? 0}`,
    `Number of Nodes Misscheduled: ${status.numberMisscheduled ?? 0}`,
    yield* podCounts(metadata, selectorText(spec.selector)),
    templateLines(spec.template),
  ];
}

function jobLines({ metadata, spec, status }: BatchJob): Lines[] {
  const { startTime, completionTime, active = 0, ready, succeeded = 0, failed = 0 } = status;
  const running = `${active} Active${ready === undefined ? '' : ` (${ready} Ready)`}`;
  return [
    named(metadata),
    field('Selector', selectorText(spec.selector)),
    labelled(metadata),
    controlledBy(metadata),
    ifSet('Parallelism', spec.parallelism),
    field('Completions', spec.completions ?? UNSET),
    ifSet('Completion Mode', spec.completionMode),
    ifSet('Suspend', spec.suspend),
    ifSet('Backoff Limit', spec.backoffLimit),
    ifSet('TTL Seconds After Finished', spec.ttlSecondsAfterFinished),
    ifSet('Start Time', startTime && dated(startTime)),
    ifSet('Completed At', completionTime && dated(completionTime)),
    ifSet(
      'Duration',
      startTime && completionTime && ageOf(parseTime(completionTime) - parseTime(startTime)),
    ),
    ifSet('Active Deadline Seconds', inSeconds(spec.activeDeadlineSeconds)),
    field('Pods Statuses', `${running} / ${succeeded} Succeeded / ${failed} Failed`),
    spec.completionMode === 'Indexed' &&
      // A long list ends at the first comma behind its fiftieth character.
      field(
        'Completed Indexes',
        status.completedIndexes?.replace(/^(.{50,}?,).*/, '$1...') || NONE,
      ),
    templateLines(spec.template),
  ];
}

function cronLines({ metadata, spec, status }: CronJob): Lines[] {
  const job = spec.jobTemplate.spec;
  return [
    named(metadata),
    labelled(metadata),
    field('Schedule', spec.schedule),
    field('Concurrency Policy', spec.concurrencyPolicy),
    field('Suspend', capitalized(spec.suspend)),
    field('Successful Job History Limit', spec.successfulJobsHistoryLimit ?? UNSET),
    field('Failed Job History Limit', spec.failedJobsHistoryLimit ?? UNSET),
    field('Starting Deadline Seconds', inSeconds(spec.startingDeadlineSeconds) ?? UNSET),
    field('Selector', job.selector ? selectorText(job.selector) : UNSET),
    field('Parallelism', job.parallelism ?? UNSET),
    field('Completions', job.completions ?? UNSET),
    ifSet('Active Deadline Seconds', inSeconds(job.activeDeadlineSeconds)),
    templateLines(job.template),
    field('Last Schedule Time', status?.lastScheduleTime ? dated(status.lastScheduleTime) : UNSET),
    field('Active Jobs', status?.active?.map(({ name }) => name).join(', ') || NONE),
  ];
}

function metricLine(metric: Metric, seen: Metric | undefined): string {
  const from = sourceOf(metric);
  const source = from && metric[from];
  if (!from || !source) return `<unknown metric type "${metric.type}">`;
  const { target, container, describedObject: object } = source;
  const current = seen?.[from]?.current;
  const isAverage = target.averageValue !== undefined;
  const which = isAverage ? 'averageValue' : 'value';
  const amounts = `${current?.[which] ?? '<unknown>'} / ${target[which]}`;
  if (source.metric !== undefined) {
    const aim = `(target ${isAverage ? 'average ' : ''}value)`;
    const what = object ? `on ${object.kind}/${object.name} ${aim}` : aim;
    return field(`"${source.metric.name}" ${from === 'pods' ? 'on pods' : what}`, amounts);
  }
  const title = `resource ${source.name}${container ? ` of container "${container}"` : ''} on pods`;
  if (isAverage) return field(title, amounts);
  const share =
    current?.averageUtilization === undefined
      ? '<unknown>'
      : `${current.averageUtilization}% (${current.averageValue})`;
  return field(
    `${title}  (as a percentage of request)`,
    `${share} / ${target.averageUtilization}%`,
  );
}

function behaviorLines(title: string, rules: Rules | undefined): Lines {
  if (rules === undefined) return false;
  const { stabilizationWindowSeconds: seconds, selectPolicy, policies } = rules;
  return section(
    title,
    seconds !== undefined && `Stabilization Window: ${seconds} seconds`,
    `Select Policy: ${selectPolicy}`,
    section(
      'Policies',
      policies.map(
        (one) => `- Type: ${one.type}\tValue: ${one.value}\tPeriod: ${one.periodSeconds} seconds`,
      ),
    ),
  );
}

function autoscalerLines({ metadata, spec, status }: Autoscaler): Lines[] {
  const { scaleTargetRef: target, behavior } = spec;
  const { currentReplicas = 0, desiredReplicas = 0, conditions = [] } = status;
  const rows = conditions.map((one) => [one.type, one.status, one.reason, one.message]);
  return [
    named(metadata),
    labelled(metadata),
    createdAt(metadata),
    field('Reference', `${target.kind}/${target.name}`),
    field('Metrics', '( current / target )'),
    indented(spec.metrics?.map((one, i) => metricLine(one, status.currentMetrics?.[i]))),
    field('Min replicas', spec.minReplicas ?? UNSET),
    field('Max replicas', spec.maxReplicas),
    sectionIfAny('Behavior', [
      behaviorLines('Scale Up', behavior?.scaleUp),
      behaviorLines('Scale Down', behavior?.scaleDown),
    ]),
    field(`${target.kind} pods`, `${currentReplicas} current / ${desiredReplicas} desired`),
    rows.length > 0 && section('Conditions', table('Type\tStatus\tReason\tMessage', rows)),
  ];
}

function budgetLines({ metadata, spec, status }: PodDisruptionBudget): Lines[] {
  return [
    named(metadata),
    ifSet('Min available', spec?.minAvailable),
    ifSet('Max unavailable', spec?.maxUnavailable),
    field('Selector', spec?.selector ? selectorText(spec.selector) : UNSET),
    section(
      'Status',
      indented([
        field('Allowed disruptions', status?.disruptionsAllowed ?? 0),
        field('Current', status?.currentHealthy ?? 0),
        field('Desired', status?.desiredHealthy ?? 0),
        field('Total', status?.expectedPods ?? 0),
      ]),
    ),
  ];
}

export const WORKLOAD_DESCRIBERS: Readonly<Record<string, Describer>> = {
  Deployment: deploymentLines,
  ReplicaSet: replicaLines,
  ReplicationController: replicaLines,
  StatefulSet: statefulLines,
  DaemonSet: daemonLines,
  Job: jobLines,
  CronJob: cronLines,
  HorizontalPodAutoscaler: autoscalerLines,
  PodDisruptionBudget: budgetLines,
};
