/**
 * Summarizes a scheduling attempt as one verdict per node: the filter that rejected the node, or
 * its score. The pod placement picture and its captions show these verdicts.
 */

import type { SchedulingReview, Snapshot } from '../../../control-plane/scheduler/types';
import { getObjectKey } from '../../../kube/api/api';
import type { QueryContext, RunHistory } from '../../../kube/contract/contract';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import { getCause, type NodeVerdict, RESOURCES, type RefusalCause, toVerdict } from './nodeVerdict';
import { getSchedulerBeforeEvent, reviewAttemptAtEvent } from './review';

/** A node on which the pod would pass every filter if this one cause were gone. */
interface Remedy {
  readonly node: string;
  readonly cause: RefusalCause;
}

export interface AttemptVerdicts {
  /** For example `pod/default/web`. */
  readonly podId: string;
  readonly podName: string;
  readonly milliCpu: number;
  /** The pod requests more CPU or memory than any node has in all. */
  readonly isOversized: boolean;
  /** An earlier attempt found no node. */
  readonly isRetry: boolean;
  /** The nodes that were evaluated, by name. */
  readonly verdicts: readonly NodeVerdict[];
  /** Empty if a node was chosen. */
  readonly remedies: readonly Remedy[];
  /** The chosen node, or ''. */
  readonly node: string;
  /** All nodes with the highest total. */
  readonly tied: readonly string[];
  readonly preemption: { readonly node: string; readonly victims: readonly string[] } | null;
}

/** Returns the verdicts of the attempt that ended in `event`. */
export function getVerdictsAtEvent(history: RunHistory, event: number): AttemptVerdicts | null {
  const review = reviewAttemptAtEvent(history, event);
  if (review === null) return null;
  const { pod, nodes, node, tied, preemption, requests } = review;
  const snapshot = getSchedulerBeforeEvent(history, event)?.cycle?.snapshot;
  return {
    podId: `pod/${getObjectKey(pod)}`,
    podName: pod.metadata.name,
    milliCpu: requests.cpu ?? 0,
    isOversized: nodes.every(({ allocatable }) =>
      RESOURCES.some((name) => (allocatable[name] ?? 0) < (requests[name] ?? 0)),
    ),
    isRetry: (pod.status?.conditions ?? []).some(({ reason }) => reason === 'Unschedulable'),
    verdicts: nodes
      .filter(({ wasAsked, refusals }) => wasAsked || refusals.length > 0)
      .map((item) => toVerdict(item, requests, snapshot))
      .sort((a, b) => (a.node < b.node ? -1 : 1)),
    remedies: node === '' ? listRemedies(review, snapshot) : [],
    node,
    tied,
    preemption: preemption && {
      node: preemption.node,
      victims: preemption.victims.map(({ metadata }) => metadata.name),
    },
  };
}

function listRemedies(review: SchedulingReview, snapshot: Snapshot | undefined): Remedy[] {
  const requests = Object.entries(review.requests);
  return review.nodes.flatMap((node) => {
    const { name, allocatable, refusals } = node;
    // A cordon is rejected twice: as a field, and as a taint.
    const causes = refusals.map((refusal) => getCause(refusal, node, review.requests, snapshot));
    const [cause] = causes;
    if (cause === undefined || (causes.length > 1 && causes.some((other) => other !== 'cordon')))
      return [];
    if (requests.some(([resource, amount]) => amount > (allocatable[resource] ?? 0))) return [];
    // TaintToleration reports only the first taint, so a second one may be in the way too.
    const taints = snapshot?.nodes.get(name)?.node?.spec.taints ?? [];
    const hasSeveralTaints = new Set(taints.map(({ key }) => key)).size > 1;
    if (refusals.some(({ plugin }) => plugin === 'TaintToleration') && hasSeveralTaints) return [];
    return [{ node: name, cause }];
  });
}

interface AttemptEnd {
  readonly event: number;
  readonly podId: string;
  /** Kept once computed, because computing it rewinds the run. */
  verdicts?: AttemptVerdicts | null;
}

const getAttemptEnds = createRunIndex(
  (): AttemptEnd[] => [],
  (ends, { id, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'scheduled' || reason === 'unschedulable')
        ends.push({ event: id, podId: `pod/${data.pod}` });
  },
);

/** Returns the latest attempt for the pod with this ID, or with '' for any pod. */
export function queryLatestVerdicts(
  { history, eventCount }: QueryContext,
  { pod }: { readonly pod: string },
): AttemptVerdicts | null {
  const end = getAttemptEnds(history).findLast(
    ({ event, podId }) => event < eventCount && (pod === '' || pod === podId),
  );
  if (end === undefined) return null;
  end.verdicts ??= getVerdictsAtEvent(history, end.event);
  return end.verdicts;
}
