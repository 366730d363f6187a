/** Describers for workloads, autoscalers and disruption budgets. */

import { isSameJson } from '../../../../base/kernel/json';
import {
  formatLabelSelector,
  formatLabels,
  NONE_CELL,
} from '../../../../control-plane/apiserver/kinds/columns';
import {
  type Autoscaler,
  getMetricSourceName,
  type Metric,
  type ScalingRules,
} from '../../../../kube/api/autoscalers';
import type { BatchJob, CronJob } from '../../../../kube/api/jobs';
import { getStorageClassName, type PersistentVolumeClaim } from '../../../../kube/api/storage';
import { formatHumanDuration, parseTime } from '../../../../kube/api/time';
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
} from '../../../../kube/api/types';
import type { RequestResult } from '../../types';
import type { Program, Shell } from '../program';
import {
  coreResource,
  type Describer,
  describeController,
  describeCreationTime,
  describeLabelsAndAnnotations,
  describeName,
  field,
  formatBool,
  formatGoList,
  formatOptionalSeconds,
  formatPairs,
  formatTimestamp,
  getControllerRef,
  getListItems,
  indentLines,
  type Lines,
  listRelated,
  multilineField,
  optionalField,
  requireSuccess,
  section,
  sectionIfAny,
  sortByKey,
  table,
  UNSET,
} from './describeLayout';
import { describePodTemplate } from './describePods';

function getOwnedItems<O extends KubeObject>(response: RequestResult, { uid }: ObjectMeta): O[] {
  return getListItems<O>(response).filter(
    ({ metadata }) => getControllerRef(metadata)?.uid === uid,
  );
}

/** Only a ReplicaSet is still described if its pods cannot be read. */
function* describePodCounts(
  owner: ObjectMeta,
  labelSelector: string,
  isRequired = true,
): Program<Lines> {
  const response = yield* listRelated(coreResource('pods'), owner.namespace, { labelSelector });
  if (response.error !== '' && !isRequired)
    return field('Pods Status', `error in fetching pods: ${response.error}`);
  const pods = getOwnedItems<Pod>(requireSuccess(response), owner);
  const counts = ['Running', 'Pending', 'Succeeded', 'Failed'].map((phase) => {
    const { length } = pods.filter(({ status }) => status.phase === phase);
    return `${length} ${phase === 'Pending' ? 'Waiting' : phase}`;
  });
  return field('Pods Status', counts.join(' / '));
}

function describeConditions(conditions: readonly Condition[] = []): Lines {
  const rows = conditions.map(({ type, status, reason }) => [`${type} `, status, reason]);
  return rows.length > 0 && section('Conditions', table('Type\tStatus\tReason', rows));
}

function withoutHash({ metadata, spec }: PodTemplate) {
  const { 'pod-template-hash': _, ...labels } = metadata?.labels ?? {};
  return { metadata: { ...metadata, labels }, spec };
}

function* describeDeployment({ metadata, spec, status }: Deployment, shell: Shell): Program<Lines> {
  const labelSelector = formatLabelSelector(spec.selector);
  const replicaSets = { apiVersion: 'apps/v1', resource: 'replicasets' };
  const sets = sortByKey(
    getOwnedItems<ReplicaSet>(
      yield* listRelated(replicaSets, metadata.namespace, { labelSelector }),
      metadata,
    ),
    (replicaSet) => replicaSet.metadata.creationTimestamp,
  );
  const newest = sets.find((replicaSet) =>
    isSameJson(withoutHash(replicaSet.spec.template), withoutHash(spec.template)),
  );
  const formatReplicaSets = (isNew: boolean) =>
    sets
      .filter((replicaSet) => (replicaSet === newest) === isNew)
      .map(
        (replicaSet) =>
          `${replicaSet.metadata.name} (${replicaSet.status.replicas ?? 0}/${replicaSet.spec.replicas} replicas created)`,
      )
      .join(', ') || NONE_CELL;
  const counts = Object.entries({
    desired: spec.replicas,
    updated: status.updatedReplicas,
    total: status.replicas,
    available: status.availableReplicas,
    unavailable: status.unavailableReplicas,
  });
  const rolling = spec.strategy.rollingUpdate;
  return [
    describeName(metadata),
    describeCreationTime(metadata),
    describeLabelsAndAnnotations(metadata),
    field('Selector', labelSelector),
    field('Replicas', counts.map(([word, count = 0]) => `${count} ${word}`).join(' | ')),
    field('StrategyType', spec.strategy.type),
    field('MinReadySeconds', spec.minReadySeconds ?? 0),
    optionalField(
      'RollingUpdateStrategy',
      rolling && `${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`,
    ),
    describePodTemplate(spec.template, shell),
    describeConditions(status.conditions),
    sets.length > 0 && [
      field('OldReplicaSets', formatReplicaSets(false)),
      field('NewReplicaSet', formatReplicaSets(true)),
    ],
  ];
}

function* describeReplicaSet(
  object: ReplicaSet | ReplicationController,
  shell: Shell,
): Program<Lines> {
  const { metadata, spec, status } = object;
  const isReplicaSet = object.kind === 'ReplicaSet';
  const selector = isReplicaSet
    ? formatLabelSelector(object.spec.selector)
    : formatLabels(object.spec.selector);
  return [
    describeName(metadata),
    field('Selector', selector),
    describeLabelsAndAnnotations(metadata),
    isReplicaSet && describeController(metadata),
    field('Replicas', `${status.replicas ?? 0} current / ${spec.replicas} desired`),
    yield* describePodCounts(metadata, selector, !isReplicaSet),
    describePodTemplate(spec.template, shell),
    describeConditions(status.conditions),
  ];
}

function describeClaimTemplate(template: KubeObject): Lines {
  const claim = { ...template, metadata: template.metadata ?? {} } as PersistentVolumeClaim;
  return [
    field('Name', claim.metadata.name),
    field('StorageClass', getStorageClassName(claim)),
    multilineField('Labels', formatPairs(claim.metadata.labels)),
    multilineField('Annotations', formatPairs(claim.metadata.annotations)),
    field('Capacity', claim.spec?.resources?.requests?.storage ?? '<default>'),
    field('Access Modes', formatGoList(claim.spec?.accessModes)),
  ];
}

function* describeStatefulSet(
  { metadata, spec, status }: StatefulSet,
  shell: Shell,
): Program<Lines> {
  const { type, rollingUpdate } = spec.updateStrategy;
  const showsPolicies = shell.hasChange('kubectlStatefulSetFields');
  const retention = spec.persistentVolumeClaimRetentionPolicy;
  return [
    describeName(metadata),
    describeCreationTime(metadata),
    field('Selector', formatLabelSelector(spec.selector)),
    describeLabelsAndAnnotations(metadata),
    showsPolicies && [
      optionalField('Service Name', spec.serviceName),
      optionalField('Pod Management Policy', spec.podManagementPolicy),
    ],
    field('Replicas', `${spec.replicas} desired | ${status.replicas ?? 0} total`),
    field('Update Strategy', type),
    indentLines([
      optionalField('Partition', rollingUpdate?.partition),
      optionalField('MaxUnavailable', rollingUpdate?.maxUnavailable),
    ]),
    showsPolicies &&
      retention &&
      section(
        'Persistent Volume Claim Retention Policy',
        field('WhenDeleted', retention.whenDeleted),
        field('WhenScaled', retention.whenScaled),
      ),
    yield* describePodCounts(metadata, formatLabelSelector(spec.selector)),
    describePodTemplate(spec.template, shell),
    sectionIfAny(
      'Volume Claims',
      spec.volumeClaimTemplates?.map(describeClaimTemplate),
      `\t${NONE_CELL}`,
    ),
  ];
}

function* describeDaemonSet({ metadata, spec, status }: DaemonSet, shell: Shell): Program<Lines> {
  return [
    describeName(metadata),
    field('Selector', formatLabelSelector(spec.selector)),
    field('Node-Selector', formatLabels(spec.template.spec.nodeSelector)),
    describeLabelsAndAnnotations(metadata),
    `Desired Number of Nodes Scheduled: ${status.desiredNumberScheduled ?? 0}`,
    `Current Number of Nodes Scheduled: ${status.currentNumberScheduled ?? 0}`,
    `Number of Nodes Scheduled with Up-to-date Pods: ${status.updatedNumberScheduled ?? 0}`,
    `Number of Nodes Scheduled with Available Pods: ${status.numberAvailable ?? 0}`,
    `Number of Nodes Misscheduled: ${status.numberMisscheduled ?? 0}`,
    yield* describePodCounts(metadata, formatLabelSelector(spec.selector)),
    describePodTemplate(spec.template, shell),
  ];
}

function describeJob({ metadata, spec, status }: BatchJob, shell: Shell): Lines[] {
  const { startTime, completionTime, active = 0, ready, succeeded = 0, failed = 0 } = status;
  const running = `${active} Active${ready === undefined ? '' : ` (${ready} Ready)`}`;
  return [
    describeName(metadata),
    field('Selector', formatLabelSelector(spec.selector)),
    describeLabelsAndAnnotations(metadata),
    describeController(metadata),
    optionalField('Parallelism', spec.parallelism),
    field('Completions', spec.completions ?? UNSET),
    optionalField('Completion Mode', spec.completionMode),
    optionalField('Suspend', spec.suspend),
    optionalField('Backoff Limit', spec.backoffLimit),
    optionalField('TTL Seconds After Finished', spec.ttlSecondsAfterFinished),
    optionalField('Start Time', startTime && formatTimestamp(startTime)),
    optionalField('Completed At', completionTime && formatTimestamp(completionTime)),
    optionalField(
      'Duration',
      startTime &&
        completionTime &&
        formatHumanDuration(parseTime(completionTime) - parseTime(startTime)),
    ),
    optionalField('Active Deadline Seconds', formatOptionalSeconds(spec.activeDeadlineSeconds)),
    field('Pods Statuses', `${running} / ${succeeded} Succeeded / ${failed} Failed`),
    spec.completionMode === 'Indexed' &&
      // A long list is cut at the first comma after 50 characters.
      field(
        'Completed Indexes',
        status.completedIndexes?.replace(/^(.{50,}?,).*/, '$1...') || NONE_CELL,
      ),
    describePodTemplate(spec.template, shell),
  ];
}

function describeCronJob({ metadata, spec, status }: CronJob, shell: Shell): Lines[] {
  const job = spec.jobTemplate.spec;
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('Schedule', spec.schedule),
    field('Concurrency Policy', spec.concurrencyPolicy),
    field('Suspend', formatBool(spec.suspend)),
    shell.hasChange('kubectlDescribeFields') && field('Time Zone', spec.timeZone ?? UNSET),
    field('Successful Job History Limit', spec.successfulJobsHistoryLimit ?? UNSET),
    field('Failed Job History Limit', spec.failedJobsHistoryLimit ?? UNSET),
    field(
      'Starting Deadline Seconds',
      formatOptionalSeconds(spec.startingDeadlineSeconds) ?? UNSET,
    ),
    field('Selector', job.selector ? formatLabelSelector(job.selector) : UNSET),
    field('Parallelism', job.parallelism ?? UNSET),
    field('Completions', job.completions ?? UNSET),
    optionalField('Active Deadline Seconds', formatOptionalSeconds(job.activeDeadlineSeconds)),
    describePodTemplate(job.template, shell),
    field(
      'Last Schedule Time',
      status?.lastScheduleTime ? formatTimestamp(status.lastScheduleTime) : UNSET,
    ),
    field('Active Jobs', status?.active?.map(({ name }) => name).join(', ') || NONE_CELL),
  ];
}

function describeMetric(metric: Metric, currentMetric: Metric | undefined): string {
  const sourceKey = getMetricSourceName(metric);
  const source = sourceKey && metric[sourceKey];
  if (!sourceKey || !source) return `<unknown metric type "${metric.type}">`;
  const { target, container, describedObject: object } = source;
  const current = currentMetric?.[sourceKey]?.current;
  const isAverage = target.averageValue !== undefined;
  const valueField = isAverage ? 'averageValue' : 'value';
  const amounts = `${current?.[valueField] ?? '<unknown>'} / ${target[valueField]}`;
  if (source.metric !== undefined) {
    const targetLabel = `(target ${isAverage ? 'average ' : ''}value)`;
    const subject = object ? `on ${object.kind}/${object.name} ${targetLabel}` : targetLabel;
    return field(`"${source.metric.name}" ${sourceKey === 'pods' ? 'on pods' : subject}`, amounts);
  }
  const title = `resource ${source.name}${container ? ` of container "${container}"` : ''} on pods`;
  if (isAverage) return field(title, amounts);
  const utilization =
    current?.averageUtilization === undefined
      ? '<unknown>'
      : `${current.averageUtilization}% (${current.averageValue})`;
  return field(
    `${title}  (as a percentage of request)`,
    `${utilization} / ${target.averageUtilization}%`,
  );
}

function describeScalingRules(title: string, rules: ScalingRules | undefined): Lines {
  if (rules === undefined) return false;
  const { stabilizationWindowSeconds: seconds, selectPolicy, policies } = rules;
  return section(
    title,
    seconds !== undefined && `Stabilization Window: ${seconds} seconds`,
    `Select Policy: ${selectPolicy}`,
    section(
      'Policies',
      policies.map(
        (policy) =>
          `- Type: ${policy.type}\tValue: ${policy.value}\tPeriod: ${policy.periodSeconds} seconds`,
      ),
    ),
  );
}

function describeAutoscaler({ metadata, spec, status }: Autoscaler): Lines[] {
  const { scaleTargetRef: target, behavior } = spec;
  const { currentReplicas = 0, desiredReplicas = 0, conditions = [] } = status;
  const rows = conditions.map((condition) => [
    condition.type,
    condition.status,
    condition.reason,
    condition.message,
  ]);
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    describeCreationTime(metadata),
    field('Reference', `${target.kind}/${target.name}`),
    field('Metrics', '( current / target )'),
    indentLines(spec.metrics?.map((item, i) => describeMetric(item, status.currentMetrics?.[i]))),
    field('Min replicas', spec.minReplicas ?? UNSET),
    field('Max replicas', spec.maxReplicas),
    sectionIfAny('Behavior', [
      describeScalingRules('Scale Up', behavior?.scaleUp),
      describeScalingRules('Scale Down', behavior?.scaleDown),
    ]),
    field(`${target.kind} pods`, `${currentReplicas} current / ${desiredReplicas} desired`),
    rows.length > 0 && section('Conditions', table('Type\tStatus\tReason\tMessage', rows)),
  ];
}

function describeDisruptionBudget({ metadata, spec, status }: PodDisruptionBudget): Lines[] {
  return [
    describeName(metadata),
    optionalField('Min available', spec?.minAvailable),
    optionalField('Max unavailable', spec?.maxUnavailable),
    field('Selector', spec?.selector ? formatLabelSelector(spec.selector) : UNSET),
    section(
      'Status',
      indentLines([
        field('Allowed disruptions', status?.disruptionsAllowed ?? 0),
        field('Current', status?.currentHealthy ?? 0),
        field('Desired', status?.desiredHealthy ?? 0),
        field('Total', status?.expectedPods ?? 0),
      ]),
    ),
  ];
}

export const WORKLOAD_DESCRIBERS: Readonly<Record<string, Describer>> = {
  Deployment: describeDeployment,
  ReplicaSet: describeReplicaSet,
  ReplicationController: describeReplicaSet,
  StatefulSet: describeStatefulSet,
  DaemonSet: describeDaemonSet,
  Job: describeJob,
  CronJob: describeCronJob,
  HorizontalPodAutoscaler: describeAutoscaler,
  PodDisruptionBudget: describeDisruptionBudget,
};
