import type { Note, SimEvent } from '../../kernel/types';
import { isLeading } from '../../kube/client/leaderElection';
import type { Described, Seen } from '../contract';
import { describeApi, flightOfApi } from '../kubeTalk';
import { schedulerNameOf, strategyOf } from './schedulerConfig';
import type { QueuedPod, QueuedPodView, SchedulerState, SchedulerView } from './types';

export const schedulerSeen: Seen = {
  kinds: ['scheduler'],
  describe: (event) => describeNotes(event) ?? describeApi(event, 'scheduler'),
  flight: flightOfApi,
};

/** What it has decided matters more than what it heard; the first of these wins. */
const TELLING: readonly (readonly [string, Described['shape'], (data: Note['data']) => string])[] =
  [
    ['preempted', 'decision', ({ pod, node, victims }) => `${pod} preempts ${victims} on ${node}`],
    ['scheduled', 'decision', ({ pod, node }) => `${pod} → ${node}`],
    ['unschedulable', 'error', ({ pod }) => `FailedScheduling ${pod}`],
    ['bindingRejected', 'error', ({ pod, node }) => `${pod} not bound to ${node}`],
    ['bound', 'commit', ({ pod, node }) => `${pod} bound to ${node}`],
    ['elected', 'role', ({ identity }) => `${identity} leads`],
    ['leaseReleased', 'role', ({ identity }) => `${identity} releases its lease`],
    ['leaseLost', 'error', ({ identity }) => `${identity} has lost its lease`],
  ];

function describeNotes({ kind, notes }: SimEvent): Described | null {
  for (const [reason, shape, label] of TELLING) {
    const note = notes.find((one) => one.reason === reason);
    if (note !== undefined)
      return { lane: 'scheduler', shape, label: label(note.data), visible: true };
  }
  // Phases of a search: 2/3 nodes are feasible.
  const phase = kind === 'timer' ? notes.find(({ reason }) => reason === 'transition') : undefined;
  if (phase === undefined) return null;
  const { pod, because } = phase.data;
  return { lane: 'scheduler', shape: 'timer', label: `${pod}: ${because}`, visible: true };
}

const views = new WeakMap<SchedulerState, SchedulerView>();

export function viewScheduler(id: string, state: SchedulerState): SchedulerView {
  const known = views.get(state);
  if (known !== undefined) return known;
  const { name, status, cycle, queue, bindings } = state;
  const view: SchedulerView = {
    kind: 'scheduler',
    id,
    name,
    status,
    isLeading: isLeading(state),
    configuration: state.file,
    strategies: Object.fromEntries(
      state.file.profiles.map((one) => [schedulerNameOf(one), strategyOf(one).type]),
    ),
    cycle:
      cycle === null
        ? null
        : {
            pod: idOf(cycle.queued),
            phase: String(cycle.chart.value),
            since: cycle.startedAt,
          },
    queue: Object.values(queue.order).flatMap((order) =>
      // The order names nobody else.
      [...order.values()].map((key) => viewQueued(queue.pods.get(key) as QueuedPod)),
    ),
    bindings: [...bindings.values()].map(({ queued, node }) => ({ pod: idOf(queued), node })),
  };
  views.set(state, view);
  return view;
}

function idOf({ pod: { metadata } }: Pick<QueuedPod, 'pod'>): string {
  return `pod/${metadata.namespace}/${metadata.name}`;
}

function viewQueued(queued: QueuedPod): QueuedPodView {
  const { part, attempts, last, gate, backoffEnd } = queued;
  const isTimed = part === 'backoffQ' || part === 'errorBackoffQ';
  return {
    pod: idOf(queued),
    part,
    attempts,
    until: isTimed ? backoffEnd : null,
    message: gate?.reasons.join(', ') ?? last?.message ?? '',
  };
}
