/** The function cases of the Deployment controller. */

import {
  calculateRolloutStatus,
  type DeploymentCondition,
  type DeploymentStatus,
  getDeploymentCondition,
  getTimeUntilDeadline,
  isDeploymentComplete,
  isProgressing,
  isTimedOut,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/deployment/progress';
import {
  areTemplatesEqual,
  getReplicaSetsToCleanUp,
  withReplicasAnnotations,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/deployment/revisions';
import {
  areOldPodsRunning,
  getMaxUnavailable,
  getMinAvailable,
  getNewReplicaSetSize,
  planAvailableScaleDown,
  planNewReplicaSetScale,
  planOldReplicaSetsScaleDown,
  planScaling,
  planUnhealthyCleanup,
  resolveFenceposts,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/deployment/rollout';
import type {
  Deployment,
  Pod,
  PodTemplate,
  ReplicaSet,
} from '../../../../../src/sim/kube/api/types';
import { SECOND } from '../durations';
import { clockAt, SOME_TIME } from './inputs';

type IntOrPercent = number | string;

interface DeploymentInput {
  readonly replicas?: number;
  /** Another name of `replicas`. */
  readonly desired?: number;
  readonly strategy?: string;
  readonly maxSurge?: IntOrPercent;
  readonly maxUnavailable?: IntOrPercent;
  readonly progressDeadlineSeconds?: number;
  readonly revisionHistoryLimit?: number;
  readonly now?: string;
}

/** `replicas` is the size in the status if `specReplicas` is given, and both sizes otherwise. */
interface ReplicaSetInput {
  readonly name?: string;
  readonly uid?: string;
  readonly created?: string;
  readonly deleting?: boolean;
  readonly replicas?: number;
  readonly specReplicas?: number;
  readonly statusReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly available?: number;
}

/** One step of a rolling update with one old ReplicaSet. */
interface StepInput extends DeploymentInput {
  readonly oldReplicas?: number;
  readonly newReplicas?: number;
  readonly available?: number;
  readonly availableOld?: number;
  readonly availableNew?: number;
}

interface ReplicaSetsInput extends DeploymentInput {
  readonly newRS?: ReplicaSetInput;
  readonly oldRSs?: readonly ReplicaSetInput[];
}

function buildDeployment(input: DeploymentInput, status: DeploymentStatus = {}): Deployment {
  const { replicas = input.desired ?? 0, strategy: type = 'RollingUpdate' } = input;
  const { maxSurge, maxUnavailable, progressDeadlineSeconds, revisionHistoryLimit } = input;
  const strategy = { type, rollingUpdate: { maxSurge, maxUnavailable } };
  return {
    metadata: { name: 'foo', generation: 0 },
    spec: { replicas, strategy, progressDeadlineSeconds, revisionHistoryLimit },
    status,
  } as unknown as Deployment;
}

function buildReplicaSet(input: ReplicaSetInput): ReplicaSet {
  const { name = 'foo', uid = name, created = SOME_TIME, deleting, replicas = 0 } = input;
  const { specReplicas = replicas, statusReplicas = replicas, readyReplicas } = input;
  const { availableReplicas = input.available } = input;
  return {
    metadata: {
      name,
      uid,
      creationTimestamp: created,
      ...(deleting && { deletionTimestamp: created }),
    },
    spec: { replicas: specReplicas },
    status: { replicas: statusReplicas, readyReplicas, availableReplicas },
  } as ReplicaSet;
}

function buildStep(input: StepInput) {
  const { oldReplicas = 0, newReplicas = 0, availableNew = 0 } = input;
  const { availableOld = input.available ?? 0 } = input;
  return {
    deployment: buildDeployment(input),
    old: buildReplicaSet({ name: 'old', replicas: oldReplicas, available: availableOld }),
    newest: buildReplicaSet({ name: 'new', replicas: newReplicas, available: availableNew }),
  };
}

/** Describes a step by the sizes after it. */
function describeStep(
  { old, newest }: ReturnType<typeof buildStep>,
  steps: readonly { readonly set: ReplicaSet; readonly to: number }[],
) {
  const getSize = (set: ReplicaSet) =>
    steps.findLast((step) => step.set === set)?.to ?? set.spec.replicas;
  return { scaled: steps.length > 0, oldReplicas: getSize(old), newReplicas: getSize(newest) };
}

export const DEPLOYMENT_FUNCTIONS = {
  resolveFenceposts({ desired = 0, ...limits }: DeploymentInput) {
    const found = resolveFenceposts(limits, desired);
    return { error: found === null, maxSurge: found?.surge, maxUnavailable: found?.unavailable };
  },
  maxUnavailable: (input: DeploymentInput) => getMaxUnavailable(buildDeployment(input)),
  newRSNewReplicas(input: StepInput & { readonly allReplicaSetReplicas?: readonly number[] }) {
    const all = (input.allReplicaSetReplicas ?? []).map((replicas) =>
      buildReplicaSet({ replicas }),
    );
    return getNewReplicaSetSize(buildDeployment(input), all, input.newReplicas ?? 0).to;
  },
  reconcileNewReplicaSet(input: StepInput) {
    const step = buildStep(input);
    const growth = planNewReplicaSetScale(step.deployment, [step.old, step.newest], step.newest);
    return describeStep(step, growth === null ? [] : [growth]);
  },
  reconcileOldReplicaSets(input: StepInput) {
    const step = buildStep(input);
    return describeStep(
      step,
      planOldReplicaSetsScaleDown(step.deployment, [step.old], step.newest),
    );
  },
  cleanupUnhealthyReplicas(input: StepInput & { readonly maxCleanup?: number }) {
    const step = buildStep(input);
    const after = describeStep(step, planUnhealthyCleanup([step.old], input.maxCleanup ?? 0));
    return step.old.spec.replicas - after.oldReplicas;
  },
  scaleDownOldForRollingUpdate(input: StepInput) {
    const step = buildStep(input);
    const { deployment, old, newest } = step;
    return describeStep(
      step,
      planAvailableScaleDown([old], [old.spec.replicas], newest, getMinAvailable(deployment)),
    );
  },
  scale(
    input: ReplicaSetsInput & {
      readonly previousReplicas?: number;
      readonly previousMaxSurge?: IntOrPercent;
      readonly desiredReplicasAnnotation?: Readonly<Record<string, number>>;
    },
  ) {
    const { newRS, oldRSs = [], previousReplicas = 0, previousMaxSurge: maxSurge = 0 } = input;
    const annotate = (set: ReplicaSetInput) => {
      const replicas = input.desiredReplicasAnnotation?.[set.name ?? ''] ?? previousReplicas;
      return withReplicasAnnotations(buildDeployment({ replicas, maxSurge }), buildReplicaSet(set));
    };
    const [newest, old] = [newRS ? annotate(newRS) : null, oldRSs.map(annotate)];
    const { steps } = planScaling(buildDeployment(input), newest, old);
    return Object.fromEntries(
      [...old, ...(newest ? [newest] : [])].map((set) => [
        set.metadata.name,
        steps.find((step) => step.set === set)?.to ?? set.spec.replicas,
      ]),
    );
  },
  cleanupHistory(input: ReplicaSetsInput) {
    const old = (input.oldRSs ?? []).map(buildReplicaSet);
    const deleted = getReplicaSetsToCleanUp(buildDeployment(input), old);
    return { deletions: deleted.length, names: deleted.map(({ metadata }) => metadata.name) };
  },
  isComplete: (input: DeploymentInput & { readonly status?: DeploymentStatus }) =>
    isDeploymentComplete(buildDeployment(input), input.status ?? {}),
  isProgressing: (input: Partial<Record<'old' | 'new', DeploymentStatus>>) =>
    isProgressing(input.old ?? {}, input.new ?? {}),
  isTimedOut({
    condition,
    ...input
  }: DeploymentInput & { readonly condition?: DeploymentCondition }) {
    const conditions = condition ? [condition] : [];
    return isTimedOut(buildDeployment(input), { conditions }, clockAt(input.now));
  },
  requeueAfterSeconds(
    input: DeploymentInput & {
      readonly status?: DeploymentStatus;
      readonly progressing?: Omit<DeploymentCondition, 'type'>;
    },
  ) {
    const { progressing, status = {} } = input;
    const conditions = progressing ? [{ ...progressing, type: 'Progressing' }] : [];
    const deployment = buildDeployment(input, { ...status, conditions });
    const left = getTimeUntilDeadline(deployment, status, clockAt(input.now));
    return left === null ? -1 : left / SECOND;
  },
  progressingCondition(
    input: ReplicaSetsInput & {
      readonly otherRSs?: readonly ReplicaSetInput[];
      readonly previousStatus?: DeploymentStatus;
      readonly previousConditions?: readonly DeploymentCondition[];
    },
  ) {
    const { previousStatus, previousConditions: conditions = [], newRS, otherRSs = [] } = input;
    const newest = newRS ? buildReplicaSet(newRS) : null;
    const all = [...otherRSs.map(buildReplicaSet), ...(newest ? [newest] : [])];
    const deployment = buildDeployment(input, { ...previousStatus, conditions });
    const status = calculateRolloutStatus(deployment, newest, all, clockAt(input.now));
    return getDeploymentCondition(status, 'Progressing');
  },
  templatesEqualIgnoringHash: ({ a, b }: Record<'a' | 'b', PodTemplate>) => areTemplatesEqual(a, b),
  oldPodsRunning(
    input: ReplicaSetsInput & { readonly podsByRS?: Readonly<Record<string, Pod['status'][]>> },
  ) {
    const { newRS, oldRSs = [], podsByRS = {} } = input;
    const pods = Object.entries(podsByRS).map(
      ([uid, statuses]) => [uid, statuses.map((status) => ({ status }))] as const,
    );
    const newest = newRS ? buildReplicaSet(newRS) : null;
    return areOldPodsRunning(newest, oldRSs.map(buildReplicaSet), new Map(pods));
  },
};
