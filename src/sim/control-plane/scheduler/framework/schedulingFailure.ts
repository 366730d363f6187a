/** Handles failed scheduling attempts and preemption. */

import type { Body } from '../../../base/kernel/types';
import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import { addNote } from '../../../kube/api/processLifecycle';
import { hasChange } from '../../../kube/api/release';
import { formatTimestamp } from '../../../kube/api/time';
import type { Condition, Pod } from '../../../kube/api/types';
import type { ApiResult } from '../../../kube/client/apiClient';
import { getCached } from '../../../kube/client/informer';
import { getSchedulerName } from '../schedulerConfig';
import type { ClusterEvent, Preemption, QueuedPod, SchedulingAttempt } from '../types';
import { countAttempt } from './attemptDurations';
import { FAILED_SCHEDULING_EVENT, PREEMPTED_EVENT, recordPodEvent } from './eventSeries';
import { getPodPriority } from './nodeCache';
import { sendPodRequest } from './podChart';
import {
  getNodeName,
  getQueueClock,
  type SchedulerContext,
  updateSchedulerState,
} from './schedulerContext';
import { requeuePod, setNominatedNode } from './schedulingQueue';

/** An attempt that found no node. */
export interface SchedulingFailure {
  readonly reason: 'Unschedulable' | 'SchedulerError';
  /** The message verbatim. */
  readonly message: string;
  /**
   * Empty after an error or if there are no nodes. The pod is then retried after a backoff rather
   * than on events.
   */
  readonly refusedBy: readonly string[];
  readonly events: readonly ClusterEvent[];
  readonly attempt: SchedulingAttempt | null;
}

/** Requeues the pod's current version, and records the reason in an Event and in its status. */
export function handleSchedulingFailure(
  ctx: SchedulerContext,
  queued: QueuedPod,
  failure: SchedulingFailure,
): void {
  const { reason, message, refusedBy, events, attempt } = failure;
  const { pod } = queued;
  const result = reason === 'Unschedulable' ? 'unschedulable' : 'error';
  countAttempt(ctx, pod, result, (attempt ?? queued.last)?.at);
  const current = getCached<Pod>(ctx.state, 'pods', getObjectKey(pod));
  const nominated = attempt?.nominated ?? '';
  // The pod may have been replaced by one with the same name.
  const isQueued = ctx.state.queue.pods.has(getObjectKey(pod));
  if (current !== null && getNodeName(current) === '' && !isQueued) {
    const outcome = { refusedBy, events, last: attempt };
    const nextQueue = requeuePod(
      setNominatedNode(ctx.state.queue, current, nominated),
      { ...queued, pod: current },
      outcome,
      getQueueClock(ctx),
    );
    updateSchedulerState(ctx, { queue: nextQueue });
  }
  recordPodEvent(ctx, pod, FAILED_SCHEDULING_EVENT, message);
  updatePodStatus(ctx, pod, { reason, message, nominated });
}

/** Patches only what changed (api/pod util.go, UpdatePodCondition). */
function updatePodStatus(
  ctx: SchedulerContext,
  { metadata, status = {} }: Pod,
  {
    reason,
    message,
    nominated,
  }: Pick<SchedulingFailure, 'reason' | 'message'> & { nominated: string },
): void {
  const { epoch, release } = ctx.state;
  const { name, namespace, generation } = metadata;
  const before = status.conditions?.find(({ type }) => type === 'PodScheduled');
  const condition: Condition = {
    type: 'PodScheduled',
    status: 'False',
    reason,
    message,
    ...(hasChange(release, 'podObservedGeneration') &&
      generation !== undefined && { observedGeneration: generation }),
  };
  const isSameCondition =
    before?.status === 'False' && before.reason === reason && before.message === message;
  const isSameNode = (status.nominatedNodeName ?? '') === nominated;
  if (isSameCondition && isSameNode) return;
  const lastTransitionTime =
    before?.status === 'False' ? before.lastTransitionTime : formatTimestamp(epoch, ctx.now);
  const body = {
    status: {
      ...(!isSameCondition && {
        conditions: [{ lastProbeTime: null, lastTransitionTime, ...condition }],
      }),
      ...(!isSameNode && { nominatedNodeName: nominated === '' ? null : nominated }),
    },
  };
  patchStatus(ctx, metadata.uid, { name, namespace }, body, { type: 'STATUS_WRITTEN' });
}

const PODS = { apiVersion: 'v1', resource: 'pods' };

/** `uid` is the pod whose attempt sends the patch. */
function patchStatus(
  ctx: SchedulerContext,
  uid: string,
  { name, namespace }: { readonly name: string; readonly namespace: string | undefined },
  body: object,
  what: { readonly type: string },
): void {
  const path = buildApiPath(PODS, { namespace, name, sub: 'status' });
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  sendPodRequest(ctx, uid, { method: 'PATCH', path, headers, body }, what);
}

interface VictimRequestTag extends Body {
  readonly type: 'VICTIM_MARKED' | 'VICTIM_DELETED';
  readonly victim: Pod;
  readonly node: string;
  /** UID of the preemptor. */
  readonly for: string;
  /**
   * The preemptor's scheduler name, which reports the Event regardless of which profile placed the
   * victim.
   */
  readonly by: string;
}

/**
 * Marks each victim, deletes it, and records an Event that names the preemptor
 * (framework/preemption, prepareCandidate).
 */
export function preemptVictims(
  ctx: SchedulerContext,
  { metadata, spec }: Pod,
  { node, victims }: Preemption,
): void {
  const by = getSchedulerName(spec);
  addNote(ctx, 'preempted', {
    pod: getObjectKey({ metadata }),
    node,
    victims: victims.map(getObjectKey),
  });
  // Lower-priority pods nominated for this node are unlikely to fit there now.
  for (const { pod, node: nominatedNode } of ctx.state.queue.nominated) {
    if (nominatedNode !== node || getPodPriority(pod) >= (spec.priority ?? 0)) continue;
    const { name, namespace } = pod.metadata;
    patchStatus(
      ctx,
      metadata.uid,
      { name, namespace },
      { status: { nominatedNodeName: null } },
      { type: 'STATUS_WRITTEN' },
    );
  }
  for (const victim of victims) {
    const { name, namespace } = victim.metadata;
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'PreemptionByScheduler',
      message: `${by}: preempting to accommodate a higher priority pod`,
      lastTransitionTime: formatTimestamp(ctx.state.epoch, ctx.now),
    };
    const what: VictimRequestTag = { type: 'VICTIM_MARKED', victim, node, for: metadata.uid, by };
    patchStatus(
      ctx,
      metadata.uid,
      { name, namespace },
      { status: { conditions: [condition] } },
      what,
    );
  }
}

/**
 * Performs the next step for a victim. A failed step is retried with the preemptor's next attempt.
 */
export function handleVictimResponse(ctx: SchedulerContext, { what, error }: ApiResult): void {
  if (error !== '') return;
  if (what.type === 'VICTIM_MARKED') {
    const tag = what as VictimRequestTag;
    const { name, namespace } = tag.victim.metadata;
    const path = buildApiPath(PODS, { namespace, name });
    sendPodRequest(
      ctx,
      tag.for,
      { method: 'DELETE', path, body: {} },
      { ...tag, type: 'VICTIM_DELETED' },
    );
  } else if (what.type === 'VICTIM_DELETED') {
    const { victim, node, for: preemptor, by } = what as VictimRequestTag;
    recordPodEvent(
      ctx,
      victim,
      PREEMPTED_EVENT,
      `Preempted by pod ${preemptor} on node ${node}`,
      by,
    );
  }
}
