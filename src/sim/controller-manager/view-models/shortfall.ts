/**
 * Answers "Why 0/3?" by following owners and causes from a workload to the object that explains it.
 */

import { formatPodStatus } from '../../apiserver/kinds/podColumns';
import type { ExplanationValues } from '../../explanation';
import type { Micros } from '../../kernel/types';
import {
  getPodClaims,
  getUniqueVolumeName,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type VolumeAttachment,
} from '../../kube/storage';
import { toRunMicros } from '../../kube/time';
import type {
  Condition,
  Deployment,
  KubeEvent,
  KubeObject,
  Node,
  Pod,
  ReplicaSet,
} from '../../kube/types';
import { getRevisionHash } from '../controllers/controllerRevisions';
import { splitNewAndOldReplicaSets } from '../controllers/deployment/revisions';
import { isActiveSet, planOldReplicaSetsScaleDown } from '../controllers/deployment/rollout';
import { getTimeUntilAvailable, isPodActive, isPodTerminal, isReady } from '../runtime/pods';
import {
  getObjectId,
  getReplicaCounts,
  getStatefulPodNames,
  type ObjectIndex,
  type WorkloadObject,
} from './ownerChain';

/** Diagnosis of why a workload lacks ready pods. */
export interface Shortfall {
  readonly cause: ShortfallCause;
  /** The controller rule by which this cause also blocks other pods. */
  readonly rule?: 'predecessor' | 'rolling' | 'recreating' | 'forbidden' | 'outdated';
  readonly values: ExplanationValues;
  readonly evidence: readonly Evidence[];
  /** Every cause among the pods, each with one example pod. The diagnosis follows the first. */
  readonly troubles?: readonly (Pick<Shortfall, 'cause' | 'values'> & {
    readonly id: string;
    readonly count: number;
  })[];
  readonly retryAt?: Micros | null;
}

/** Pod-level causes. Those that will not resolve on their own come first. */
const POD_CAUSES = [
  'unconfirmed',
  'nodeSilent',
  'claimMissing',
  'claimUnbound',
  'unschedulable',
  'gated',
  'image',
  'config',
  'mount',
  'diskHeld',
  'outOfMemory',
  'killedByProbe',
  'outlived',
  'crashes',
  'probe',
  'readinessGate',
  'unjudged',
  'attaching',
  'ending',
  'initializing',
  'starting',
  'warming',
] as const;

export type ShortfallCause =
  | (typeof POD_CAUSES)[number]
  | 'quota'
  | 'webhook'
  | 'refused'
  | 'noLeader'
  | 'switchedOff'
  | 'syncFails'
  | 'behind'
  | 'deleted'
  | 'paused'
  | 'suspended'
  | 'partition'
  | 'onDelete'
  | 'noNodes'
  | 'backOff'
  | 'failed'
  | 'running'
  | 'complete'
  | 'notDue'
  | 'missed'
  | 'never'
  | 'managed'
  | 'whole';

export interface Evidence {
  readonly object: KubeObject;
  /**
   * Returns the object's message verbatim. It is also applied to earlier versions, to find when the
   * message first appeared.
   */
  readonly getMessage: (version: never) => string;
  readonly event?: KubeEvent | undefined;
}

/** The objects, plus runtime facts that no object records. */
export interface DiagnosisScope extends ObjectIndex {
  readonly epoch: Micros;
  readonly now: Micros;
  isKubeletRunning(node: string): boolean;
  /**
   * Returns the end of the Job's latest backoff. Its key may be synced earlier for other reasons.
   */
  getJobBackoffEnd(job: KubeObject): Micros;
  getControllerStatus(object: KubeObject): {
    readonly controller: string;
    readonly absence: 'noLeader' | 'switchedOff' | null;
    /** Error of the last sync, or ''. */
    readonly error: string;
    readonly retryAt: Micros | null;
  };
}

export function diagnoseWorkload(scope: DiagnosisScope, owner: WorkloadObject): Shortfall {
  if (owner.metadata.deletionTimestamp !== undefined)
    return appendEvidence(
      createShortfall('deleted', finalizerEvidence(owner)),
      findDeletionBlockers(scope, owner),
    );
  switch (owner.kind) {
    case 'Deployment':
      return diagnoseDeployment(scope, owner as Deployment);
    case 'StatefulSet':
      return diagnoseStatefulSet(scope, owner);
    case 'Job':
      return diagnoseJob(scope, owner);
    case 'CronJob':
      return diagnoseCronJob(scope, owner);
    default:
      return diagnosePodSet(scope, owner);
  }
}

function finalizerEvidence(object: KubeObject): Evidence {
  return createEvidence(object, ({ metadata }) => (metadata.finalizers ?? []).join(', '));
}

/**
 * An owner in foreground deletion waits for its dependents. Follows them down to the object that
 * waits for something else.
 */
function findDeletionBlockers(scope: DiagnosisScope, owner: KubeObject): Evidence[] {
  if (!owner.metadata.finalizers?.includes('foregroundDeletion')) return [];
  const children = ['ReplicaSet', 'Job', 'Pod'].flatMap((kind) => scope.getChildren(owner, kind));
  const next = children.find(({ metadata }) => metadata.finalizers?.length) ?? children[0];
  return next === undefined ? [] : [finalizerEvidence(next), ...findDeletionBlockers(scope, next)];
}

function diagnoseDeployment(scope: DiagnosisScope, deployment: Deployment): Shortfall {
  const { spec, status } = deployment;
  const sets = scope.getChildren<ReplicaSet>(deployment, 'ReplicaSet');
  const { newest, old } = splitNewAndOldReplicaSets(deployment, sets);
  const isRolling = old.some(isActiveSet);
  if (spec.paused && (newest === null || isRolling))
    return createShortfall(
      'paused',
      createEvidence(deployment, (item) => `spec.paused: ${item.spec.paused}`),
    );
  const evidence = conditionEvidence(deployment, 'Progressing');
  if (spec.strategy.type === 'Recreate' && !newest?.spec.replicas)
    for (const set of old) {
      const pod = getOwnedPods(scope, set).find(
        (item) => !isPodTerminal(item) && !isPodActive(item),
      );
      if (pod)
        return {
          ...prependEvidence([evidence, createEvidence(set)], diagnosePod(scope, pod)),
          rule: 'recreating',
        };
    }
  if (newest === null)
    return diagnoseCreationFailure(scope, deployment) ?? diagnoseController(scope, deployment);
  // Even if the new pods are fine, old pods may be stuck.
  for (const set of [newest, ...old]) {
    const inner = diagnoseWorkload(scope, set);
    if (inner.cause === 'whole') continue;
    const isBlocked =
      set === newest &&
      isRolling &&
      planOldReplicaSetsScaleDown(deployment, old, newest).length === 0;
    return { ...prependEvidence([evidence], inner), ...(isBlocked && { rule: 'rolling' }) };
  }
  const isComplete = !isRolling && (status.readyReplicas ?? 0) === spec.replicas;
  return isComplete ? createShortfall('whole', evidence) : diagnoseController(scope, deployment);
}

/** Diagnoses a workload that keeps a fixed number of pods. */
function diagnosePodSet(scope: DiagnosisScope, set: WorkloadObject): Shortfall {
  const { have, wanted } = getReplicaCounts(set);
  const pods = getOwnedPods(scope, set).filter((pod) => !isPodTerminal(pod));
  const active = pods.filter(isPodActive);
  const isShort = active.length < wanted;
  // Only these kinds wait for a terminating pod's slot to be free.
  const hasFixedSlots = set.kind === 'DaemonSet' || set.kind === 'StatefulSet';
  const problem =
    (isShort ? diagnoseCreationFailure(scope, set) : null) ??
    diagnosePods(scope, set, hasFixedSlots ? pods : active);
  if (problem !== null) return problem;
  const { metadata, spec, status } = set;
  if (
    active.length !== wanted ||
    have !== wanted ||
    status?.observedGeneration !== metadata.generation
  )
    return diagnoseController(scope, set);
  if (set.kind === 'DaemonSet' && wanted === 0)
    return createShortfall('noNodes', createEvidence(set));
  const updated = status?.updatedNumberScheduled ?? status?.updatedReplicas ?? 0;
  if (!hasFixedSlots || updated >= wanted) return createShortfall('whole', createEvidence(set));
  if (spec?.updateStrategy?.type === 'OnDelete')
    return createShortfall(
      'onDelete',
      createEvidence(set, (item) => `updateStrategy.type: ${item.spec?.updateStrategy?.type}`),
    );
  const partition = getPartition(set);
  const updatableNames = new Set(getStatefulPodNames(set).slice(partition));
  const isBlocked =
    partition > 0 &&
    active.every(
      (pod) =>
        !updatableNames.has(pod.metadata.name) || getRevisionHash(pod) === status?.updateRevision,
    );
  return isBlocked
    ? createShortfall(
        'partition',
        createEvidence(set, (item) => `rollingUpdate.partition: ${getPartition(item)}`),
        { partition },
      )
    : diagnoseController(scope, set);
}

export function getPartition({ spec }: WorkloadObject): number {
  return spec?.updateStrategy?.rollingUpdate?.partition ?? 0;
}

function diagnoseStatefulSet(scope: DiagnosisScope, set: WorkloadObject): Shortfall {
  const diagnosis = diagnoseOrdinals(scope, set);
  const pod = diagnosis.evidence.find(({ object }) => object.kind === 'Pod')?.object;
  const { podManagementPolicy, updateStrategy } = set.spec ?? {};
  // The controller waits for this pod before it applies any new revision (kubernetes#67250).
  const isOutdated =
    pod !== undefined &&
    TEMPLATE_CAUSES.includes(diagnosis.cause) &&
    podManagementPolicy !== 'Parallel' &&
    updateStrategy?.type !== 'OnDelete' &&
    getStatefulPodNames(set).indexOf(pod.metadata.name) >= getPartition(set) &&
    getRevisionHash(pod) !== set.status?.updateRevision;
  return isOutdated ? { ...diagnosis, rule: 'outdated' } : diagnosis;
}

/** Causes that a different template may fix. */
const TEMPLATE_CAUSES: readonly ShortfallCause[] = [
  'unschedulable',
  'image',
  'config',
  'mount',
  'outOfMemory',
  'killedByProbe',
  'crashes',
  'probe',
  'readinessGate',
];

function diagnoseOrdinals(scope: DiagnosisScope, set: WorkloadObject): Shortfall {
  const pods = new Map(getOwnedPods(scope, set).map((pod) => [pod.metadata.name, pod]));
  const names = getStatefulPodNames(set);
  const gap = names.findIndex((name) => !pods.has(name));
  if (gap > 0 && set.spec?.podManagementPolicy !== 'Parallel')
    for (const before of names.slice(0, gap)) {
      const problem = diagnosePods(scope, set, [pods.get(before) as Pod]); // it comes before the gap
      if (problem !== null)
        return {
          ...problem,
          rule: 'predecessor',
          values: { ...problem.values, before, next: names[gap] ?? '' },
        };
    }
  return diagnosePodSet(scope, set);
}

function diagnoseJob(scope: DiagnosisScope, job: WorkloadObject): Shortfall {
  const { spec = {}, status = {} } = job;
  const pods = getOwnedPods(scope, job);
  const lastFailed = pods
    .filter((pod) => pod.status.phase === 'Failed')
    .slice(-1)
    .map((pod) => createEvidence(pod, formatExitState));
  const isConditionTrue = (type: string) => findCondition(job, type)?.status === 'True';
  if (isConditionTrue('Complete'))
    return createShortfall('complete', conditionEvidence(job, 'Complete'));
  const end = ['Failed', 'FailureTarget'].find(isConditionTrue);
  if (end !== undefined)
    return appendEvidence(createShortfall('failed', conditionEvidence(job, end)), lastFailed);
  if (spec.suspend) return createSuspendedShortfall(job);
  if (spec.parallelism === 0)
    return createShortfall(
      'suspended',
      createEvidence(job, (item) => `spec.parallelism: ${item.spec?.parallelism}`),
    );
  if ((spec.managedBy ?? JOB_CONTROLLER) !== JOB_CONTROLLER)
    return createShortfall(
      'managed',
      createEvidence(job, () => `spec.managedBy: ${spec.managedBy}`),
    );
  const active = pods.filter(isPodActive);
  const { completions, parallelism = 1 } = spec;
  const { succeeded = 0, failed = 0 } = status;
  // Without completions, no further pod is created after the first success.
  const remaining =
    completions === undefined ? (succeeded > 0 ? 0 : parallelism) : completions - succeeded;
  if (active.length < Math.min(parallelism, remaining)) {
    const obstacle = diagnoseCreationFailure(scope, job);
    if (obstacle !== null) return obstacle;
    const retryAt = scope.getJobBackoffEnd(job);
    if (failed > 0 && retryAt > scope.now) {
      const evidence = createEvidence(job, (item) => `status.failed: ${item.status?.failed}`);
      return {
        ...appendEvidence(createShortfall('backOff', evidence, { failed }), lastFailed),
        retryAt,
      };
    }
  }
  return (
    diagnosePods(
      scope,
      job,
      active.length > 0 ? active : pods.filter((pod) => !isPodTerminal(pod)),
    ) ??
    (active.length > 0
      ? createShortfall('running', createEvidence(job), { active: active.length })
      : diagnoseController(scope, job))
  );
}
const JOB_CONTROLLER = 'kubernetes.io/job-controller';

function diagnoseCronJob(scope: DiagnosisScope, cron: WorkloadObject): Shortfall {
  if (cron.spec?.suspend) return createSuspendedShortfall(cron);
  const obstacle = diagnoseCreationFailure(scope, cron);
  if (obstacle !== null) return obstacle;
  const { retryAt } = scope.getControllerStatus(cron);
  const latestEvent = scope.getEvents(cron).at(-1);
  const evidence = createEvidence(cron, ({ spec }) => `spec.schedule: ${spec?.schedule}`);
  if (/^(Invalid|Unparseable)Schedule$/.test(latestEvent?.reason ?? '') && retryAt === null)
    return createShortfall('never', { ...evidence, event: latestEvent });
  if (latestEvent?.reason === 'MissSchedule')
    return { ...createShortfall('missed', { ...evidence, event: latestEvent }), retryAt };
  const job = scope.getChildren(cron, 'Job').at(-1);
  const inner = job && diagnoseWorkload(scope, job);
  if (inner === undefined || inner.cause === 'complete')
    return { ...createShortfall('notDue', evidence), retryAt };
  return latestEvent?.reason === 'JobAlreadyActive'
    ? { ...prependEvidence([{ ...evidence, event: latestEvent }], inner), rule: 'forbidden' }
    : prependEvidence([evidence], inner);
}

function createSuspendedShortfall(owner: WorkloadObject): Shortfall {
  return createShortfall(
    'suspended',
    createEvidence(owner, ({ spec }) => `spec.suspend: ${spec?.suspend}`),
  );
}

/**
 * Returns what prevents an owner from creating its missing objects, or null if nothing is known to.
 */
function diagnoseCreationFailure(scope: DiagnosisScope, owner: WorkloadObject): Shortfall | null {
  const { absence, error, retryAt } = scope.getControllerStatus(owner);
  if (absence !== null) return diagnoseController(scope, owner);
  // An Event stays for an hour after its cause, so it counts only while the controller still fails.
  const rejection = error || (findCondition(owner, 'ReplicaFailure')?.message ?? '');
  const event = scope.getEvents(owner).findLast(({ reason }) => reason === 'FailedCreate');
  if (!/forbidden|denied|webhook|is invalid/.test(rejection)) return null;
  const [cause, by] = parseRejectionSource(rejection);
  // After 25 Events about one object, further Events are dropped.
  const hasMatchingEvent =
    event !== undefined && parseRejectionSource(event.message).join() === [cause, by].join();
  const evidence = hasMatchingEvent
    ? { ...createEvidence(owner), event }
    : createEvidence(owner, () => rejection);
  const quota =
    cause === 'quota' ? scope.get(`resourcequota/${owner.metadata.namespace}/${by}`) : undefined;
  return {
    ...appendEvidence(
      createShortfall(cause, evidence, { by }),
      quota ? [createEvidence(quota, formatQuotaUsage)] : [],
    ),
    retryAt,
  };
}

function parseRejectionSource(message: string): readonly [ShortfallCause, name: string] {
  const quota = /(?:exceeded|failed|status unknown for) quota: ([\w.-]+)/.exec(message)?.[1];
  const webhook = /webhook "([^"]+)"/.exec(message)?.[1];
  return webhook ? ['webhook', webhook] : quota ? ['quota', quota] : ['refused', ''];
}

/** Formats usage as `kubectl get quota` prints it. */
function formatQuotaUsage({ spec, status }: WorkloadObject): string {
  return Object.entries(spec?.hard ?? {})
    .map(([name, hard]) => `${name}: ${status?.used?.[name] ?? 0}/${hard}`)
    .join(', ');
}

/** Diagnoses a workload that is waiting for its controller. */
function diagnoseController(scope: DiagnosisScope, owner: WorkloadObject): Shortfall {
  const { absence, controller, error, retryAt } = scope.getControllerStatus(owner);
  if (absence === null && error !== '')
    return {
      ...createShortfall(
        'syncFails',
        createEvidence(owner, () => error),
        { controller },
      ),
      retryAt,
    };
  return createShortfall(absence ?? 'behind', createEvidence(owner), { controller });
}

/** Returns null if all pods are available. */
function diagnosePods(
  scope: DiagnosisScope,
  owner: WorkloadObject,
  pods: readonly Pod[],
): Shortfall | null {
  const diagnoses = pods
    .filter(
      (pod) =>
        !isPodActive(pod) ||
        getTimeUntilAvailable(pod, owner.spec?.minReadySeconds ?? 0, scope) !== 0,
    )
    .map((pod) => ({ id: getObjectId(pod), diagnosis: diagnosePod(scope, pod) }));
  const byCause = POD_CAUSES.flatMap((cause) => {
    const sameCause = diagnoses.filter(({ diagnosis }) => diagnosis.cause === cause);
    return sameCause.slice(0, 1).map((item) => ({ ...item, count: sameCause.length }));
  });
  if (byCause[0] === undefined) return null;
  const troubles = byCause.map(({ id, count, diagnosis: { cause, values } }) => ({
    id,
    count,
    cause,
    values,
  }));
  return { ...prependEvidence([createEvidence(owner)], byCause[0].diagnosis), troubles };
}

function diagnosePod(scope: DiagnosisScope, pod: Pod): Shortfall {
  const { nodeName = '', readinessGates = [] } = pod.spec;
  const node = scope.get<Node>(`node/${nodeName}`);
  const events = scope.getEvents(pod);
  const findLastEvent = (pattern: RegExp) =>
    events.findLast(({ reason, message }) => pattern.test(`${reason} ${message}`));
  const createPodShortfall = (
    cause: ShortfallCause,
    event?: KubeEvent,
    getMessage?: (item: Pod) => string,
  ) => createShortfall(cause, { ...createEvidence(pod, getMessage), event }, { node: nodeName });
  if (nodeName !== '' && !(node && isReady(node) && scope.isKubeletRunning(nodeName)))
    return appendEvidence(
      createPodShortfall(pod.metadata.deletionTimestamp ? 'unconfirmed' : 'nodeSilent'),
      node ? [conditionEvidence(node, 'Ready')] : [],
    );
  if (!isPodActive(pod))
    return createPodShortfall(
      'ending',
      findLastEvent(/^Killing/),
      finalizerEvidence(pod).getMessage as (item: Pod) => string,
    );
  if (nodeName === '') return diagnoseUnscheduledPod(scope, pod);
  if (isReady(pod)) return createPodShortfall('warming');
  const waitingMessage = formatWaitingState(pod);
  if (/^\w*Image/.test(waitingMessage))
    return createPodShortfall('image', findLastEvent(/^Failed Failed to pull/), formatWaitingState);
  if (/^CreateContainer/.test(waitingMessage))
    return createPodShortfall('config', undefined, formatWaitingState);
  const [ended, survivor] = findOutlivedContainer(pod);
  if (ended && survivor)
    return createShortfall('outlived', createEvidence(pod), {
      container: ended.name,
      by: survivor.name,
    });
  const unready = getUnreadyContainers(pod);
  const wasKilled = findLastEvent(/^Killing .* failed \w+ probe/) !== undefined;
  // A container killed by a probe may be running again. It counts as recovered once it has run
  // twice as long as last time.
  const isDown = unready.some(({ state, lastState: { terminated: end } }) => {
    if (!state.running) return state.terminated ?? end;
    if (!wasKilled || !end?.startedAt || !end.finishedAt) return false;
    const ended = toRunMicros(scope.epoch, end.finishedAt);
    const began = toRunMicros(scope.epoch, state.running.startedAt);
    return scope.now - began < 2 * (ended - toRunMicros(scope.epoch, end.startedAt));
  });
  if (isDown) {
    if (formatExitState(pod).includes('OOMKilled'))
      return createPodShortfall('outOfMemory', findLastEvent(/^BackOff/), formatExitState);
    if (wasKilled)
      return createPodShortfall(
        'killedByProbe',
        findLastEvent(/^Unhealthy (Liveness|Startup)/),
        formatExitState,
      );
    return createPodShortfall('crashes', findLastEvent(/^BackOff/), formatExitState);
  }
  const probe = findLastEvent(/^Unhealthy/);
  if (probe && unready.some(({ state }) => state.running))
    return createPodShortfall('probe', probe);
  const disk =
    node && diagnoseVolumeAttachment(scope, pod, node, findLastEvent(/^FailedAttachVolume/));
  if (disk) return disk;
  if (events.at(-1)?.reason === 'FailedMount') return createPodShortfall('mount', events.at(-1));
  if (readinessGates.length > 0 && findCondition(pod, 'ContainersReady')?.status === 'True')
    return createShortfall('readinessGate', conditionEvidence(pod, 'Ready'));
  const init = pod.status.initContainerStatuses?.find(
    ({ state, ready }) => state.running && !ready,
  );
  if (init) return createShortfall('initializing', createEvidence(pod), { container: init.name });
  return createPodShortfall('starting', events.at(-1));
}

/** Returns a container that has terminated permanently, and one that keeps the pod running. */
function findOutlivedContainer({ spec: { restartPolicy = 'Always' }, status }: Pod) {
  const statuses = restartPolicy === 'Always' ? [] : (status.containerStatuses ?? []);
  return [
    statuses.find(
      ({ state: { terminated: end } }) => end && (restartPolicy === 'Never' || !end.exitCode),
    ),
    statuses.find(({ state }) => state.running),
  ] as const;
}

/** Returns null if the pod is not waiting for a volume to attach. */
function diagnoseVolumeAttachment(
  scope: DiagnosisScope,
  pod: Pod,
  node: Node,
  event?: KubeEvent,
): Shortfall | null {
  for (const { key, name: by } of getPodClaims(pod)) {
    const name = scope.get<PersistentVolumeClaim>(`persistentvolumeclaim/${key}`)?.spec.volumeName;
    const volume = scope.get<PersistentVolume>(`persistentvolume/${name}`);
    const disk = volume ? getUniqueVolumeName(volume) : '';
    const isAttachedTo = ({ status }: Node) =>
      status.volumesAttached?.some((item) => item.name === disk);
    if (disk === '' || isAttachedTo(node)) continue;
    const attachments = (scope.objects as VolumeAttachment[]).filter(
      ({ kind, spec }) => kind === 'VolumeAttachment' && spec.source.persistentVolumeName === name,
    );
    const holder = (scope.objects as Node[]).find(
      (item) => item.kind === 'Node' && isAttachedTo(item),
    );
    // A volume that nothing attaches is not waited for.
    if (!holder && attachments.length === 0 && !node.status.volumesInUse?.includes(disk)) continue;
    const ownAttachment = attachments.find(({ spec }) => spec.nodeName === pod.spec.nodeName);
    const attachment = ownAttachment ?? attachments[0];
    const attachedNode = attachment?.spec.nodeName ?? (holder ?? node).metadata.name;
    const cause = attachedNode === pod.spec.nodeName ? 'attaching' : 'diskHeld';
    const moreEvidence =
      holder && !ownAttachment
        ? createEvidence(holder, (item) => (isAttachedTo(item) ? `volumesAttached: ${disk}` : ''))
        : attachment &&
          createEvidence(
            attachment,
            ({ status }) =>
              (status?.detachError ?? status?.attachError)?.message ??
              `attached: ${status?.attached}`,
          );
    return appendEvidence(
      createShortfall(cause, { ...createEvidence(pod), event }, { by, node: attachedNode }),
      moreEvidence ? [moreEvidence] : [],
    );
  }
  return null;
}

function diagnoseUnscheduledPod(scope: DiagnosisScope, pod: Pod): Shortfall {
  const verdict = findCondition(pod, 'PodScheduled');
  const evidence = conditionEvidence(pod, 'PodScheduled');
  if (pod.spec.schedulingGates?.length) return createShortfall('gated', evidence);
  // A claim that waits for its first consumer is not the cause if the pod fits on no node.
  for (const { key, name: by } of getPodClaims(pod)) {
    const claim = scope.get<PersistentVolumeClaim>(`persistentvolumeclaim/${key}`);
    if (claim === undefined) return createShortfall('claimMissing', evidence, { by });
    const isBlamed =
      verdict === undefined
        ? claim.metadata.annotations?.['volume.kubernetes.io/selected-node']
        : /volume/i.test(verdict.message ?? '');
    if (claim.status?.phase === 'Bound' || !isBlamed) continue;
    // Prefer the failure to the uninformative "Provisioning" Event that follows it.
    const events = scope.getEvents(claim);
    const event = events.findLast(({ reason }) => reason === 'ProvisioningFailed') ?? events.at(-1);
    return appendEvidence(createShortfall('claimUnbound', evidence, { by }), [
      { ...createEvidence(claim), event },
    ]);
  }
  const isRefused = verdict?.status === 'False' && verdict.reason !== 'SchedulingGated';
  return createShortfall(isRefused ? 'unschedulable' : 'unjudged', evidence, {
    by: pod.spec.schedulerName ?? '',
  });
}

function getUnreadyContainers({ status, spec }: Pod) {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].filter(
    ({ ready, state }) =>
      !ready && (spec.restartPolicy === 'Always' || state.terminated?.exitCode !== 0),
  );
}

function formatWaitingState(pod: Pod): string {
  const waiting = getUnreadyContainers(pod).find(({ state }) => state.waiting?.message)?.state
    .waiting;
  return waiting ? `${waiting.reason}: ${waiting.message}` : '';
}

/** Formats the exit state as `kubectl describe` does. */
function formatExitState(pod: Pod): string {
  const [end] = getUnreadyContainers(pod).flatMap(
    ({ state, lastState }) => state.terminated ?? lastState.terminated ?? [],
  );
  return pod.status.message ?? (end ? `Reason: ${end.reason}, Exit Code: ${end.exitCode}` : '');
}

/** Returns the first status column that `kubectl get` would show. */
export function getStatusSummary(object: WorkloadObject): string {
  if (object.kind === 'Pod') return formatPodStatus(object as Pod);
  if (object.spec?.template === undefined) return object.status?.phase ?? '';
  const { have, wanted } = getReplicaCounts(object);
  return `${have}/${wanted}`;
}

function getOwnedPods(scope: DiagnosisScope, owner: KubeObject): readonly Pod[] {
  return scope.getChildren<Pod>(owner, 'Pod');
}

function findCondition(object: KubeObject, type: string): Condition | undefined {
  return (object as WorkloadObject).status?.conditions?.find((item) => item.type === type);
}

function createEvidence<O extends KubeObject>(
  object: O,
  getMessage: (version: O) => string = () => '',
): Evidence {
  return { object, getMessage };
}

function conditionEvidence(object: KubeObject, type: string): Evidence {
  return createEvidence(object, (version) => {
    const { reason, message } = findCondition(version, type) ?? {};
    return [reason, message].filter(Boolean).join(': ');
  });
}

function createShortfall(
  cause: ShortfallCause,
  evidence: Evidence,
  values: ExplanationValues = {},
): Shortfall {
  const { kind, metadata } = evidence.object;
  return { cause, values: { kind, name: metadata.name, ...values }, evidence: [evidence] };
}

function prependEvidence(owners: readonly Evidence[], inner: Shortfall): Shortfall {
  return { ...inner, evidence: [...owners, ...inner.evidence] };
}

function appendEvidence(outer: Shortfall, moreEvidence: readonly Evidence[]): Shortfall {
  return { ...outer, evidence: [...outer.evidence, ...moreEvidence] };
}
