/**
 * Lets a student make the scheduler's decisions in a level: which node a pod is bound to, and which
 * pods are preempted for it. `decide` (kernel/takeover.ts) returns the student's answer if there is
 * one, and otherwise the scheduler's own choice.
 */

import { decide, isTakenOver } from '../../../base/kernel/takeover';
import { getObjectKey } from '../../../kube/api/api';
import { getPodRequests } from '../../../kube/api/helpers/podRequests';
import type { Node, Pod, PodDisruptionBudget } from '../../../kube/api/types';
import { LEAVE_PENDING } from '../moves';
import type { NodeInfo, Preemption, SchedulingAttempt, SchedulingCycle, Snapshot } from '../types';
import { withoutPod } from './nodeCache';

/** What the student sees before deciding: the pod and the scheduler's snapshot, as plain data. */
export interface SchedulerKnowledge {
  readonly pod: Pod;
  readonly nodes: readonly { readonly node: Node; readonly pods: readonly Pod[] }[];
  readonly budgets: readonly PodDisruptionBudget[];
  /** The names of the victims that are already chosen. */
  readonly victims: readonly string[];
}

/** Returns `attempt` with the student's decision applied, or unchanged if there is none. */
export function decideAttempt(
  cycle: SchedulingCycle,
  attempt: SchedulingAttempt,
): SchedulingAttempt {
  if (attempt.preemption !== null) {
    if (!isTakenOver('preempt')) return attempt;
    const preemption = decideVictims(cycle, attempt, attempt.preemption);
    return { ...attempt, preemption, nominated: preemption.node };
  }
  // The pod has a nominated node and waits for its victims to terminate, so the student is not
  // asked.
  if (attempt.node === '' && attempt.nominated !== '') return attempt;
  const componentChoice = attempt.node || LEAVE_PENDING;
  const choice = decide('schedule', componentChoice, () => ({
    subject: getObjectKey(cycle.queued.pod),
    options: [...cycle.snapshot.order.toSorted(), LEAVE_PENDING],
    known: getKnowledge(cycle, []),
    reason: attempt,
  }));
  if (choice === componentChoice) return attempt;
  if (choice !== LEAVE_PENDING) return { ...attempt, node: choice, tied: [choice], message: '' };
  // No plugin has rejected the pod, so it is tried again after its backoff.
  return { ...attempt, node: '', refusals: [], message: 'the scheduler chose no node' };
}

/** Asks for one victim after another, until some node has room for the pod. */
function decideVictims(
  cycle: SchedulingCycle,
  attempt: SchedulingAttempt,
  planned: Preemption,
): Preemption {
  const { snapshot, queued } = cycle;
  const running = listNodes(snapshot).flatMap(({ pods }) => pods);
  const victims: Pod[] = [];
  for (;;) {
    const candidates = running.filter((pod) => !victims.includes(pod));
    const plannedVictim = planned.victims.find((pod) => !victims.includes(pod));
    if (plannedVictim === undefined) return { ...planned, victims };
    const name = decide('preempt', plannedVictim.metadata.name, () => ({
      subject: getObjectKey(queued.pod),
      options: candidates.map(({ metadata }) => metadata.name),
      known: getKnowledge(cycle, victims),
      reason: attempt,
    }));
    victims.push(candidates.find(({ metadata }) => metadata.name === name) ?? plannedVictim);
    const followsPlan = victims.every((pod, i) => pod === planned.victims[i]);
    // While the student's victims match the scheduler's plan, `hasRoom` is skipped. It checks only
    // resource requests, and the plan may need more victims, for example to free a host port.
    if (followsPlan) continue;
    const freedNode = listNodes(snapshot).find(
      (info) =>
        victims.some((pod) => info.pods.includes(pod)) && hasRoom(info, victims, queued.pod),
    );
    if (freedNode !== undefined) return { ...planned, node: freedNode.name, victims };
  }
}

function hasRoom(info: NodeInfo, victims: readonly Pod[], pod: Pod): boolean {
  const { allocatable, requested } = victims
    .filter((victim) => info.pods.includes(victim))
    .reduce(withoutPod, info);
  return Object.entries(getPodRequests(pod).requests).every(
    ([resource, amount]) => (requested[resource] ?? 0) + amount <= (allocatable[resource] ?? 0),
  );
}

function listNodes({ nodes }: Snapshot): NodeInfo[] {
  return [...nodes.values()];
}

function getKnowledge(
  { queued, snapshot }: SchedulingCycle,
  victims: readonly Pod[],
): SchedulerKnowledge {
  return {
    pod: queued.pod,
    nodes: listNodes(snapshot).flatMap(({ node, pods }) => (node === null ? [] : { node, pods })),
    // The cast is safe, because this cache holds only PodDisruptionBudgets.
    budgets: [...snapshot.objects.poddisruptionbudgets.values()] as PodDisruptionBudget[],
    victims: victims.map(({ metadata }) => metadata.name),
  };
}
