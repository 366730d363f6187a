/**
 * Checks a workload or a pod, starting from the reason that `diagnoseWorkload` or `diagnosePod`
 * returns. Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { WHY_TEXTS } from '../../explain/why/texts';
import { isPodActive } from '../../sim/controller-manager/runtime/pods';
import {
  getObjectId,
  getReplicaCounts,
  type WorkloadObject,
} from '../../sim/controller-manager/view-models/ownerChain';
import { diagnosePod } from '../../sim/controller-manager/view-models/podShortfall';
import { diagnoseWorkload } from '../../sim/controller-manager/view-models/shortfall';
import type { Shortfall } from '../../sim/controller-manager/view-models/shortfallEvidence';
import {
  blameDisabledController,
  findLastSyncNote,
} from '../../sim/controller-manager/view-models/workloads';
import type { Note } from '../../sim/kernel/types';
import { getObjectKey } from '../../sim/kube/api';
import { isReady } from '../../sim/kube/conditions';
import type { KubeObject, Pod } from '../../sim/kube/types';
import { checkRejection } from './admission';
import { checkController } from './controllers';
import { checkDeletion } from './deletions';
import { showObject } from './evidence';
import { collect, type Finding, isWrong } from './finding';
import { suspectFields } from './objectChanges';
import { listOwners, suspectSpec } from './podSpecs';
import { checkPodCause, findRestartLoop } from './pods';
import type { Scope } from './scope';

/**
 * The greatest depth below a workload at which `listPods` looks for children, so that it finds pods
 * up to three levels down.
 */
const MAX_OWNER_DEPTH = 2;

export function checkWorkload(scope: Scope, owner: WorkloadObject): Finding | null {
  const id = getObjectId(owner);
  return scope.once(`workload:${id}`, () => {
    if (owner.metadata.deletionTimestamp) return checkDeletion(scope, owner);
    const shortfall = blameDisabledController(scope.run, diagnoseWorkload(scope.run, owner));
    const pods = listPods(scope, owner);
    const shortfallFinding = checkShortfall(scope, owner, shortfall);
    const restartLoops = isWrong(shortfallFinding)
      ? []
      : pods.map((pod) => findRestartLoop(scope, pod));
    const cause = collect(...restartLoops)[0] ?? shortfallFinding;
    if (cause === null) return null;
    const { have, wanted } = getReplicaCounts(owner);
    const { kind, metadata } = owner;
    const isShort = have < wanted && kind !== 'Job';
    // `kubectl get` prints a count such as `1/3` for these kinds.
    const hasCount = isShort && /^(Deployment|StatefulSet)$/.test(kind);
    const isUnstable = cause !== shortfallFinding && !kind.endsWith('Job');
    const describeTrouble = isUnstable ? WHY_TEXTS.workloadUnstable : WHY_TEXTS.workloadStuck;
    const text = isShort
      ? WHY_TEXTS.workloadShort(kind, metadata.name, have, wanted)
      : describeTrouble(kind, metadata.name);
    const evidence = hasCount ? showObject('get', owner, `${have}/${wanted}`) : undefined;
    // Pods on different nodes may be missing for different reasons.
    const otherPodFindings =
      shortfall.cause === 'nodeSilent'
        ? pods.filter((pod) => !isReady(pod)).map((pod) => checkPod(scope, pod))
        : [];
    // Of the findings that have the same first cause, only one is kept.
    const causes = [cause, ...otherPodFindings.filter(isWrong)].filter(
      (finding, i, all) =>
        all.findIndex((other) => other.causes?.[0] === finding.causes?.[0]) === i,
    );
    return { id: `workload:${id}`, subject: id, text, evidence, causes };
  });
}

/**
 * Returns an owner's active pods. The depth is limited, because owner references may form a cycle.
 */
function listPods(scope: Scope, owner: KubeObject, depth = 0): Pod[] {
  if (owner.kind === 'Pod') return isPodActive(owner as Pod) ? [owner as Pod] : [];
  const children = depth > MAX_OWNER_DEPTH ? [] : scope.run.getChildren(owner);
  return children.flatMap((child) => listPods(scope, child, depth + 1));
}

export function checkPod(scope: Scope, pod: Pod): Finding | null {
  return scope.once(`pod:${getObjectKey(pod)}`, () => {
    if (pod.status.phase === 'Succeeded' && !pod.metadata.deletionTimestamp) return null;
    if (isReady(pod) && isPodActive(pod)) return findRestartLoop(scope, pod);
    const shortfall = diagnosePod(scope.run, pod);
    const hasFailed = pod.status.phase === 'Failed' && !pod.metadata.deletionTimestamp;
    return checkPodCause(scope, pod, hasFailed ? { ...shortfall, cause: 'failed' } : shortfall);
  });
}

/** Turns the reason why a workload lacks pods into a finding. */
function checkShortfall(scope: Scope, owner: WorkloadObject, shortfall: Shortfall): Finding | null {
  const { cause, values, evidence, rule } = shortfall;
  const subject = getObjectId(owner);
  const base = { id: `spec:${subject}`, subject };
  const blameFields = (text: Finding['text'], fields: RegExp): Finding => ({
    ...base,
    text,
    listSuspects: () => suspectSpec(scope, [owner], fields),
  });
  const pod = evidence.find(({ object }) => object.kind === 'Pod')?.object as Pod | undefined;
  // The innermost object that creates others, such as a Deployment's ReplicaSet.
  const creator = evidence.findLast(({ object }) => object.kind !== 'ResourceQuota');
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
      if (pod === undefined)
        return cause === 'failed'
          ? { ...blameFields(WHY_TEXTS.jobFailed(), /^spec\.(template|active)/), quote: message }
          : null;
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
): Finding {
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
  };
}
