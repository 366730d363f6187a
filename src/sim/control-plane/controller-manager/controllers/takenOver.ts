/**
 * In a level, a student can decide in the ReplicaSet controller's place how many pods to add or
 * delete. kernel/takeover.ts explains `decide`.
 */

import type { Micros } from '../../../base/kernel/types';
import type { Pod, ReplicaSet, ReplicationController } from '../../../kube/api/types';
import type { SyncContext } from '../../../kube/controller-runtime/controller';
import { checkPendingExpectations, type Expectations } from '../../../kube/controller-runtime/pods';
import { toCountMove, toDeleteMove } from '../moves';

/** What the student sees before deciding. */
export interface PodCountKnowledge {
  readonly replicaSet: ReplicaSet | ReplicationController;
  /** The active pods in the cache. */
  readonly pods: readonly Pod[];
}

export interface PodCountReason {
  /** The controller's own writes that its cache does not show yet. */
  readonly unseenWrites: number;
}

interface CountedSync extends PodCountKnowledge {
  readonly ctx: SyncContext<Expectations>;
  readonly startedAt: Micros;
}

/** The numbers of pods that the student is offered to add, besides the controller's own choice. */
const OFFERED_CHANGES = [-1, 0, 1, 2, 3];

/**
 * Returns the student's move, which adds or deletes some pods, or undefined if the
 * controller should follow its normal rules. The kind of decision is `expectations` while the cache
 * has not observed the controller's own writes, and otherwise `replicas`.
 */
export function decidePodCount(sync: CountedSync): string | undefined {
  const { ctx, startedAt, replicaSet, pods } = sync;
  const { metadata, spec, status } = replicaSet;
  const missing = spec.replicas - pods.length;
  // If the pod count is already right, the student is not asked. The exception is a scale-down that
  // coincides with the loss of a pod, where the student has to recognize that nothing needs doing.
  const hasShrunkWithLostPod =
    metadata.generation !== status?.observedGeneration && pods.length < (status?.replicas ?? 0);
  if ((missing === 0 && !hasShrunkWithLostPod) || metadata.deletionTimestamp !== undefined)
    return undefined;

  const pending = checkPendingExpectations(ctx.memory, ctx.key, startedAt);
  const awaitsOwnWrites = pending.answer;
  const kind = awaitsOwnWrites ? 'expectations' : 'replicas';
  const ownChange = awaitsOwnWrites ? 0 : missing;
  const componentChoice = toCountMove(ownChange);
  const move = ctx.decide(kind, componentChoice, () => {
    const changes = [...new Set([...OFFERED_CHANGES, ownChange])].sort((a, b) => a - b);
    const lastWrite = ctx.memory.get(ctx.key)?.at;
    // While expectations are pending, the pod names are left out of the identity, so that the
    // student is not asked again for each pod that arrives.
    const podNames = awaitsOwnWrites ? [] : pods.map((pod) => pod.metadata.name);
    return {
      subject: ctx.key,
      // No more pods can be deleted than exist.
      options: changes.filter((change) => -change <= pods.length).map(toCountMove),
      refinements: pods.map((pod) => toDeleteMove(pod.metadata.name)),
      known: { replicaSet, pods } satisfies PodCountKnowledge,
      reason: { unseenWrites: pending.creations + pending.deletions } satisfies PodCountReason,
      identity: [kind, ctx.key, metadata.generation, lastWrite, ...podNames].join(' '),
    };
  });
  return move === componentChoice ? undefined : move;
}
