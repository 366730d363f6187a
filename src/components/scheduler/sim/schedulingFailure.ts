import type { Body } from '../../../kernel/types';
import { keyOf, pathOf } from '../../../kube/api';
import { type Answer, call } from '../../../kube/client/apiClient';
import { cachedOne } from '../../../kube/client/informer';
import { note } from '../../../kube/daemon';
import { isSince } from '../../../kube/release';
import { timestamp } from '../../../kube/time';
import type { Condition, Pod } from '../../../kube/types';
import { schedulerNameOf } from '../schedulerConfig';
import type { Attempt, ClusterEvent, Preemption, QueuedPod } from '../types';
import { FAILED, PREEMPTED, tell } from './eventSeries';
import { priorityOf } from './nodeCache';
import { clockOf, nodeOf, type SchedulerTurn, set } from './schedulerTurn';
import { nominate, returnPod } from './schedulingQueue';

/** An attempt without a node (handleSchedulingFailure). */
export interface Failing {
  readonly reason: 'Unschedulable' | 'SchedulerError';
  /** Verbatim. */
  readonly message: string;
  /** Empty = something went wrong, or there is no node at all: time brings the pod back, not events. */
  readonly refusedBy: readonly string[];
  readonly events: readonly ClusterEvent[];
  readonly attempt: Attempt | null;
}

/** The pod goes back to the queue as it is now, and everybody can read why. */
export function putBack(turn: SchedulerTurn, queued: QueuedPod, failing: Failing): void {
  const { reason, message, refusedBy, events, attempt } = failing;
  const { pod } = queued;
  const current = cachedOne<Pod>(turn.state, 'pods', keyOf(pod));
  const nominated = attempt?.nominated ?? '';
  // Another one of its name may have taken its place.
  const isKnown = turn.state.queue.pods.has(keyOf(pod));
  if (current !== null && nodeOf(current) === '' && !isKnown) {
    const ending = { refusedBy, events, last: attempt };
    const back = returnPod(
      nominate(turn.state.queue, current, nominated),
      { ...queued, pod: current },
      ending,
      clockOf(turn),
    );
    set(turn, { queue: back });
  }
  tell(turn, pod, FAILED, message);
  writeStatus(turn, pod, { reason, message, nominated });
}

/** Only what is new is written (api/pod util.go, UpdatePodCondition). */
function writeStatus(
  turn: SchedulerTurn,
  { metadata, status = {} }: Pod,
  { reason, message, nominated }: Pick<Failing, 'reason' | 'message'> & { nominated: string },
): void {
  const { epoch, release } = turn.state;
  const { name, namespace, generation } = metadata;
  const before = status.conditions?.find(({ type }) => type === 'PodScheduled');
  const condition: Condition = {
    type: 'PodScheduled',
    status: 'False',
    reason,
    message,
    ...(isSince(release, 34) && generation !== undefined && { observedGeneration: generation }),
  };
  const isKnown =
    before?.status === 'False' && before.reason === reason && before.message === message;
  const isSameNode = (status.nominatedNodeName ?? '') === nominated;
  if (isKnown && isSameNode) return;
  const lastTransitionTime =
    before?.status === 'False' ? before.lastTransitionTime : timestamp(epoch, turn.now);
  const body = {
    status: {
      ...(!isKnown && { conditions: [{ lastProbeTime: null, lastTransitionTime, ...condition }] }),
      ...(!isSameNode && { nominatedNodeName: nominated === '' ? null : nominated }),
    },
  };
  patchStatus(turn, { name, namespace }, body, { type: 'STATUS_WRITTEN' });
}

const PODS = { apiVersion: 'v1', resource: 'pods' };

function patchStatus(
  turn: SchedulerTurn,
  { name, namespace }: { readonly name: string; readonly namespace: string | undefined },
  body: object,
  what: { readonly type: string },
): void {
  const path = pathOf(PODS, { namespace, name, sub: 'status' });
  const headers = { 'content-type': 'application/strategic-merge-patch+json' };
  call(turn, { method: 'PATCH', path, headers, body }, what);
}

interface VictimPurpose extends Body {
  readonly type: 'VICTIM_MARKED' | 'VICTIM_DELETED';
  readonly victim: Pod;
  readonly node: string;
  /** Uid of the pod that takes the place. */
  readonly for: string;
  /** Its profile speaks, whichever has placed the victim. */
  readonly by: string;
}

/** Less important pods are marked, deleted, and told for whom (framework/preemption, prepareCandidate). */
export function evict(
  turn: SchedulerTurn,
  { metadata, spec }: Pod,
  { node, victims }: Preemption,
): void {
  const by = schedulerNameOf(spec);
  note(turn, 'preempted', { pod: keyOf({ metadata }), node, victims: victims.map(keyOf) });
  // Less important pods that others have left this node for will hardly fit there any more.
  for (const { pod, node: promised } of turn.state.queue.nominated) {
    if (promised !== node || priorityOf(pod) >= (spec.priority ?? 0)) continue;
    const { name, namespace } = pod.metadata;
    patchStatus(
      turn,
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
      lastTransitionTime: timestamp(turn.state.epoch, turn.now),
    };
    const what: VictimPurpose = { type: 'VICTIM_MARKED', victim, node, for: metadata.uid, by };
    patchStatus(turn, { name, namespace }, { status: { conditions: [condition] } }, what);
  }
}

/** One step after the other for each of them. What fails is tried again with the pod that needs the place. */
export function hearVictim(turn: SchedulerTurn, { what, error }: Answer): void {
  if (error !== '') return;
  if (what.type === 'VICTIM_MARKED') {
    const purpose = what as VictimPurpose;
    const { name, namespace } = purpose.victim.metadata;
    const path = pathOf(PODS, { namespace, name });
    call(turn, { method: 'DELETE', path, body: {} }, { ...purpose, type: 'VICTIM_DELETED' });
  } else if (what.type === 'VICTIM_DELETED') {
    const { victim, node, for: preemptor, by } = what as VictimPurpose;
    tell(turn, victim, PREEMPTED, `Preempted by pod ${preemptor} on node ${node}`, by);
  }
}
