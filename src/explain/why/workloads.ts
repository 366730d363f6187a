/**
 * Checks a workload or a pod, starting from the reason that `diagnoseWorkload` or `diagnosePod`
 * returns. Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { listContainerStatuses } from '../../diagnosis/clusterMessages';
import { isBetweenCrashes } from '../../diagnosis/pods/crashes';
import { diagnosePod } from '../../diagnosis/shortfalls/podShortfall';
import { diagnoseWorkload } from '../../diagnosis/shortfalls/shortfall';
import type { Shortfall } from '../../diagnosis/shortfalls/shortfallEvidence';
import { blameDisabledController } from '../../diagnosis/shortfalls/shortfallView';
import { SECOND } from '../../sim/base/kernel/time';
import type { Note } from '../../sim/base/kernel/types';
import {
  getObjectId,
  getReplicaCounts,
  type WorkloadObject,
} from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { findLastSyncNote } from '../../sim/cluster/inspection/controller-manager/workloads';
import { getObjectKey } from '../../sim/kube/api/api';
import { isReady } from '../../sim/kube/api/conditions';
import type { CronJob } from '../../sim/kube/api/jobs';
import type { KubeObject, Pod } from '../../sim/kube/api/types';
import { isPodActive } from '../../sim/kube/controller-runtime/pods';
import { checkRejection } from './admission';
import { checkController } from './controllers';
import { describeCrash } from './crashes';
import { checkDeletion } from './deletions';
import { DEPENDENCY_TEXTS } from './dependencyTexts';
import { formatObjectName, showObject } from './evidence';
import { collect, isWrong, listRoots, type WhyFinding } from './finding';
import { checkStartingDeadline, describeFailedJob } from './jobs';
import { promoteIfLasting } from './lasting';
import { checkPower } from './machines';
import { suspectFields } from './objectChanges';
import { checkCalls } from './podCalls';
import { getPodFindingId, listOwners, suspectSpec } from './podSpecs';
import { checkPodCause, listLaterObstacles } from './pods';
import { checkPreemptor } from './preemption';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

/**
 * The greatest depth below a workload at which `listPods` looks for children, so that it finds pods
 * up to three levels down.
 */
const MAX_OWNER_DEPTH = 2;

export function checkWorkload(scope: Scope, owner: WorkloadObject): WhyFinding | null {
  const id = getObjectId(owner);
  return scope.once(`workload:${id}`, () => {
    if (owner.metadata.deletionTimestamp) return checkDeletion(scope, owner);
    const shortfall = blameDisabledController(scope.run, diagnoseWorkload(scope.run, owner));
    const causes = listObstacles(scope, owner, shortfall);
    if (causes.length === 0)
      return owner.kind === 'CronJob' ? checkStartingDeadline(scope, owner as CronJob) : null;
    return { id: `workload:${id}`, subject: id, ...summarize(owner, shortfall, causes), causes };
  });
}

function summarize(
  owner: WorkloadObject,
  { cause }: Shortfall,
  causes: readonly WhyFinding[],
): Pick<WhyFinding, 'text' | 'evidence'> {
  const {
    kind,
    metadata: { name },
  } = owner;
  const { have, wanted } = getReplicaCounts(owner);
  // `kubectl get` prints a count such as `1/3` for these kinds.
  const hasCount = /^(Deployment|StatefulSet)$/.test(kind);
  const evidence = showObject('get', owner, hasCount ? `${have}/${wanted}` : name);
  if (have < wanted && kind !== 'Job')
    return { text: WHY_TEXTS.workloadShort(kind, name, have, wanted), evidence };
  if (cause !== 'whole') return { text: WHY_TEXTS.workloadStuck(kind, name), evidence };
  const text = causes.every(({ id }) => /^(calls|unreported):/.test(id))
    ? DEPENDENCY_TEXTS.readyButFailing(formatObjectName(owner))
    : WHY_TEXTS.workloadUnstable(kind, name);
  return { text, evidence };
}

/**
 * Returns every obstacle of a workload. `shortfall` names only the first, but a quota may reject
 * some pods while others wait for a scheduler.
 */
function listObstacles(scope: Scope, owner: WorkloadObject, shortfall: Shortfall): WhyFinding[] {
  const first = checkShortfall(scope, owner, shortfall);
  if (shortfall.rule === 'outdated') return collect(first);
  const podFindings = listSamplePods(scope, owner).map((pod) => checkPod(scope, pod));
  const obstacles: WhyFinding[] = [];
  const rootIds = new Set<string>();
  for (const finding of collect(checkPreemptor(scope, owner), first, ...podFindings)) {
    const newRoots = listRoots(finding).filter(({ id }) => !rootIds.has(id));
    if (newRoots.length > 0) obstacles.push(finding);
    for (const { id } of newRoots) rootIds.add(id);
  }
  return obstacles.length > 0 ? obstacles : collect(first, ...podFindings).slice(0, 1);
}

/** Returns one of a workload's current pods for each node and state. */
function listSamplePods(scope: Scope, owner: WorkloadObject): Pod[] {
  const samples = new Map<string, Pod>();
  for (const pod of listPods(scope, owner)) {
    if (!isPodActive(pod) && !wasJustRefused(scope, pod)) continue;
    const cause = isPodActive(pod) ? diagnosePod(scope.run, pod).cause : 'failed';
    const hasRestarted = listContainerStatuses(pod).some(({ restartCount }) => restartCount > 0);
    const key = `${cause} ${pod.spec.nodeName} ${hasRestarted}`;
    if (!samples.has(key) && !isReplaced(scope, pod, cause)) samples.set(key, pod);
  }
  return [...samples.values()];
}

/** A failed pod stays until it is collected, but speaks for its successors only for this long. */
const REFUSAL_MICROS = 90 * SECOND;

/** Whether a kubelet has lately refused or evicted a pod for a reason that its successor shares. */
function wasJustRefused(scope: Scope, pod: Pod): boolean {
  const { phase, reason, message = '' } = pod.status;
  if (phase !== 'Failed' || !reason || pod.metadata.deletionTimestamp) return false;
  const [, owner] = listOwners(scope, pod);
  const { have, wanted } = getReplicaCounts(owner ?? pod);
  // A pod that exceeds its own limits is ready until it is evicted.
  const mayRecur = have < wanted || /exceed\w+ (the|its) .*limit/.test(message);
  const isNodeFault = /^The node|[nN]ode (had|shutdown)/.test(message);
  return mayRecur && !isNodeFault && scope.getAge(pod.metadata.creationTimestamp) < REFUSAL_MICROS;
}

/**
 * Returns an owner's pods. The depth is limited, because owner references may form a cycle.
 */
function listPods(scope: Scope, owner: KubeObject, depth = 0): Pod[] {
  if (owner.kind === 'Pod') return [owner as Pod];
  const children = depth > MAX_OWNER_DEPTH ? [] : scope.run.getChildren(owner);
  return children.flatMap((child) => listPods(scope, child, depth + 1));
}

export function checkPod(scope: Scope, pod: Pod): WhyFinding | null {
  return scope.once(`pod:${getObjectKey(pod)}`, () => {
    if (pod.status.phase === 'Succeeded' && !pod.metadata.deletionTimestamp) return null;
    if (isReady(pod) && isPodActive(pod))
      return (
        checkReporting(scope, pod) ??
        (isBetweenCrashes(scope.run, pod) ? describeCrash(scope, pod) : checkCalls(scope, pod))
      );
    const shortfall = diagnosePod(scope.run, pod);
    const hasFailed = pod.status.phase === 'Failed' && !pod.metadata.deletionTimestamp;
    const observed = checkPodCause(
      scope,
      pod,
      hasFailed ? { ...shortfall, cause: 'failed' } : shortfall,
    );
    const finding = promoteIfLasting(scope, pod, observed, () =>
      suspectSpec(
        scope,
        listOwners(scope, pod),
        /(readiness|startup)Probe\.initialDelay|postStart/,
      ),
    );
    if (!isWrong(finding)) return withPreemptor(scope, pod, finding);
    const { causes = [] } = finding;
    const later = listLaterObstacles(scope, pod).filter(({ id }) =>
      causes.every((cause) => cause.id !== id),
    );
    return later.length > 0 ? { ...finding, causes: [...causes, ...later] } : finding;
  });
}

/** A pod that is only starting or ending is a problem if each pod of its workload is preempted. */
function withPreemptor(scope: Scope, pod: Pod, finding: WhyFinding | null): WhyFinding | null {
  const preemptor = checkPreemptor(scope, pod);
  return finding && preemptor ? { ...finding, causes: [preemptor] } : finding;
}

/** Finds a pod that is Ready only because its machine, which is off, cannot report otherwise. */
function checkReporting(scope: Scope, pod: Pod): WhyFinding | null {
  const { nodeName = '' } = pod.spec;
  const power = checkPower(scope, scope.getKubelet(nodeName)?.spec?.name ?? nodeName);
  // The pods of a deleted Node are about to be collected.
  if (!isWrong(power) || scope.run.get(`node/${nodeName}`) === undefined) return null;
  return {
    id: getPodFindingId(scope, pod, 'unreported'),
    subject: getObjectId(pod),
    text: WHY_TEXTS.podOnLostNode(pod.metadata.name, nodeName),
    evidence: showObject('get', pod, nodeName, '-o wide'),
    causes: [power],
  };
}

/** Turns the reason why a workload lacks pods into a finding. */
function checkShortfall(
  scope: Scope,
  owner: WorkloadObject,
  shortfall: Shortfall,
): WhyFinding | null {
  const { cause, values, evidence, rule } = shortfall;
  const subject = getObjectId(owner);
  const base = {
    id: `spec:${subject}`,
    subject,
    evidence: showObject('get', owner, 'spec:', '-o yaml'),
  };
  const blameFields = (text: WhyFinding['text'], fields: RegExp): WhyFinding => ({
    ...base,
    text,
    listSuspects: () => suspectSpec(scope, listOwners(scope, owner), fields),
  });
  const pod = evidence.find(({ object }) => object.kind === 'Pod')?.object as Pod | undefined;
  // The innermost object that creates others, such as a Deployment's ReplicaSet.
  const creator = evidence.findLast(
    ({ object }) => object.kind !== 'ResourceQuota' && object.kind !== 'Pod',
  );
  const message = creator?.event?.message ?? creator?.getMessage(creator.object as never) ?? '';
  switch (cause) {
    // The workload has all its pods (`whole`), or lacks some by design.
    case 'whole':
    case 'complete':
    case 'running':
    case 'notDue':
    case 'warming':
    case 'suspended':
    case 'partition':
    case 'onDelete':
    case 'managed':
    case 'missed':
    case 'deleted':
      return null;
    case 'paused':
      return blameFields(WHY_TEXTS.paused(), /^spec\.paused$/);
    case 'noNodes':
      return scope.listObjects('Node').length > 0 && owner.spec?.template?.spec.nodeSelector
        ? {
            ...blameFields(WHY_TEXTS.noNodes(), /nodeSelector|nodeAffinity/),
            listSuspects: () => suspectNodeChoice(scope, owner),
          }
        : null;
    // A CronJob whose schedule matches no time.
    case 'never':
      return {
        ...blameFields(WHY_TEXTS.neverDue(), /^spec\.(schedule|timeZone)$/),
        quote: message,
      };
    // Its controller does not run, or has not caught up.
    case 'noLeader':
    case 'switchedOff':
    case 'behind':
      return (
        checkController(scope, String(values.controller)) ?? {
          ...base,
          text: WHY_TEXTS.controllerBehind(),
        }
      );
    // The API server rejects what its controller creates.
    case 'quota':
    case 'webhook':
    case 'refused':
    case 'syncFails':
      return creator
        ? checkFailedSync(scope, creator.object, message, creator.event?.reason)
        : null;
    default:
      if (cause === 'failed' && (pod === undefined || message.startsWith('DeadlineExceeded')))
        return describeFailedJob(scope, creator?.object ?? owner, message);
      if (pod === undefined) return null;
      if (rule === 'outdated')
        return {
          ...base,
          text: WHY_TEXTS.outdatedPod(pod.metadata.name),
          listSuspects: () => ({}),
        };
      return isReplaced(scope, pod, cause) ? null : checkPod(scope, pod);
  }
}

/**
 * Lists the suspects for a pod template that selects no node: the changes that removed a node's
 * matching label, or else the writes to the selector.
 */
function suspectNodeChoice(scope: Scope, owner: WorkloadObject) {
  const selector = Object.entries(owner.spec?.template?.spec.nodeSelector ?? {});
  const matches = ({ metadata }: KubeObject) =>
    selector.every(([key, value]) => metadata.labels?.[key] === value);
  const certain = suspectFields(
    scope,
    ({ before, after }) => before.kind === 'Node' && matches(before) && !matches(after),
    /^metadata\.labels/,
  );
  return certain.length > 0
    ? { certain }
    : suspectSpec(scope, [owner], /nodeSelector|nodeAffinity/);
}

/**
 * Whether a pod belongs to an old ReplicaSet of an unpaused Deployment. The rollout will remove the
 * pod, so its faults are not reported, unless its node is lost or it is terminating.
 */
function isReplaced(scope: Scope, pod: Pod, cause: Shortfall['cause']): boolean {
  const [replicaSet, deployment] = listOwners(scope, pod).slice(1);
  if (deployment?.kind !== 'Deployment' || /^(nodeSilent|unconfirmed|ending)$/.test(cause))
    return false;
  return (
    scope.run.getChildren(deployment, 'ReplicaSet').at(-1) !== replicaSet &&
    !Object(deployment).spec.paused
  );
}

/** Explains why a controller cannot create an owner's pods or ReplicaSets. */
function checkFailedSync(
  scope: Scope,
  owner: KubeObject,
  message: string,
  reason?: string,
): WhyFinding {
  const key = getObjectKey(owner);
  const isFailure = (data: Note['data']) => data.key === key && Boolean(data.error);
  const triedAt =
    findLastSyncNote(scope, scope.run.leader?.name ?? '', 'synced', isFailure)?.event ?? null;
  const owners = listOwners(scope, owner);
  const cause = checkRejection(scope, {
    message,
    owners,
    namespace: owner.metadata.namespace,
    triedAt,
  });
  return {
    id: `creation:${getObjectId(owners.at(-1) ?? owner)}`,
    subject: getObjectId(owner),
    text: WHY_TEXTS.creationRejected(owner.kind, owner.metadata.name),
    quote: message,
    evidence: reason ? showObject('describe', owner, reason) : undefined,
    causes: collect(cause),
    // Without a cause, the controller only waits out its backoff.
    endsByItself: true,
  };
}
