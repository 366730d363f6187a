/**
 * In a level, a student can choose a rolling update's next step in the Deployment controller's
 * place. kernel/takeover.ts explains `decide`.
 */

import type { Deployment, ReplicaSet } from '../../../../kube/api/types';
import type { SyncContext } from '../../../../kube/controller-runtime/controller';
import type { RolloutMove } from '../../moves';
import {
  compareByCreationTime,
  getMaxSurge,
  getMinAvailable,
  isActiveSet,
  planNewReplicaSetScale,
  planOldReplicaSetsScaleDown,
  type ScaleStep,
} from './rollout';

/** What the student sees before deciding: the Deployment and its ReplicaSets. */
export interface RolloutKnowledge {
  readonly deployment: Deployment;
  readonly old: readonly ReplicaSet[];
  readonly newest: ReplicaSet;
}

/** The limits that follow from `maxSurge` and `maxUnavailable`. */
export interface RolloutReason {
  readonly maxPods: number;
  readonly minAvailable: number;
}

export interface RollingPlan {
  readonly growth: ScaleStep | null;
  readonly scaleDown: ScaleStep[];
}

/**
 * Returns a plan for the student's choice, which resizes one ReplicaSet by one pod or waits.
 * Returns null if the controller should follow its normal rules.
 */
export function decideRollingStep(
  ctx: SyncContext<null>,
  known: RolloutKnowledge,
): RollingPlan | null {
  const { deployment, old, newest } = known;
  const [oldest] = old.filter(isActiveSet).sort(compareByCreationTime);
  // Without an old ReplicaSet that has pods, no rollout is in progress.
  if (oldest === undefined) return null;
  const replicaSets = [...old, newest];
  const componentChoice = findControllerMove(known);
  // If the controller would wait and a ReplicaSet is still scaling, the student is not asked: the
  // ReplicaSet's status update will trigger another sync.
  if (componentChoice === 'wait' && !replicaSets.every(hasReachedItsSize)) return null;

  const wanted = deployment.spec.replicas;
  const move = ctx.decide<RolloutMove>('rollout', componentChoice, () => ({
    subject: ctx.key,
    options: ['shrink-old', 'grow-new', 'wait'],
    known,
    reason: {
      maxPods: wanted + getMaxSurge(deployment),
      minAvailable: getMinAvailable(deployment),
    } satisfies RolloutReason,
    identity: [componentChoice, ...replicaSets.map(describeSize).sort()].join(' '),
  }));
  if (move === componentChoice) return null;
  const resize = (set: ReplicaSet, change: number): ScaleStep => ({
    set,
    to: set.spec.replicas + change,
    why: { rule: 'replicas', wanted },
  });
  return {
    growth: move === 'grow-new' ? resize(newest, 1) : null,
    scaleDown: move === 'shrink-old' ? [resize(oldest, -1)] : [],
  };
}

function findControllerMove({ deployment, old, newest }: RolloutKnowledge): RolloutMove {
  const growth = planNewReplicaSetScale(deployment, [...old, newest], newest);
  if (growth !== null) return 'grow-new';
  return planOldReplicaSetsScaleDown(deployment, old, newest).length > 0 ? 'shrink-old' : 'wait';
}

function hasReachedItsSize({ spec, status }: ReplicaSet): boolean {
  return (status.replicas ?? 0) === spec.replicas;
}

/**
 * Describes a ReplicaSet for the key that detects a repeated question. Available pods in excess of
 * `spec.replicas` are ignored, so that their deletion does not produce a new question.
 */
function describeSize({ metadata, spec, status }: ReplicaSet): string {
  const available = Math.min(status.availableReplicas ?? 0, spec.replicas);
  return `${metadata.name}=${available}/${spec.replicas}`;
}
