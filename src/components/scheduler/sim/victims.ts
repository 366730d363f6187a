import type { Body } from '../../../kernel/types';
import { keyOf, pathOf } from '../../../kube/api';
import { type Answer, call } from '../../../kube/client/apiClient';
import { note } from '../../../kube/daemon';
import { timestamp } from '../../../kube/time';
import type { Pod } from '../../../kube/types';
import { schedulerNameOf } from '../configuration';
import type { Preemption } from '../types';
import { PREEMPTED, tell } from './eventSeries';
import { priorityOf } from './nodeCache';
import type { SchedulerTurn } from './schedulerTurn';
import { patchStatus } from './schedulingFailure';

/** Less important pods are marked, deleted, and told for whom (framework/preemption, prepareCandidate). */

interface VictimPurpose extends Body {
  readonly type: 'VICTIM_MARKED' | 'VICTIM_DELETED';
  readonly victim: Pod;
  readonly node: string;
  /** Uid of the pod that takes the place. */
  readonly for: string;
  /** Its profile speaks, whichever has placed the victim. */
  readonly by: string;
}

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
    const path = pathOf({ apiVersion: 'v1', resource: 'pods' }, { namespace, name });
    call(turn, { method: 'DELETE', path, body: {} }, { ...purpose, type: 'VICTIM_DELETED' });
  } else if (what.type === 'VICTIM_DELETED') {
    const { victim, node, for: preemptor, by } = what as VictimPurpose;
    tell(turn, victim, PREEMPTED, `Preempted by pod ${preemptor} on node ${node}`, by);
  }
}
