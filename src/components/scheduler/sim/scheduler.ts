import { SortedMap } from '../../../kernel/sortedMap';
import type { Component } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { closeConnection, reconnected } from '../../../kube/client/apiClient';
import { type Change, follow, hasSynced, listen } from '../../../kube/client/informer';
import {
  campaign,
  candidate,
  hasResigned,
  hearElection,
  isLeading,
  leadUnopposed,
  resign,
  tickElection,
} from '../../../kube/client/leaderElection';
import { hearRecorder, recorder } from '../../../kube/client/recorder';
import { processOf, wake } from '../../../kube/daemon';
import type { Node, Pod } from '../../../kube/types';
import { tuned } from '../profileConfig';
import { schedulerNameOf, type Tuning } from '../schedulerConfig';
import type { QueuedPod, SchedulerState } from '../types';
import { confirmBinding, hearBinding, isAssumed, pollBinding } from './binding';
import { nodeEvents, podEvents } from './clusterEvents';
import { beginCycle, proceed } from './cycle';
import { endSeries, FAILED, hearTold, tell } from './eventSeries';
import { dropNode, dropPod, LISTED, NO_NODES, placePod, putNode, restore } from './nodeCache';
import { isResponsible } from './profile';
import { clockOf, happen, nodeOf, type SchedulerTurn, set } from './schedulerTurn';
import { hearVictim } from './schedulingFailure';
import {
  addPod,
  flushQueue,
  NO_PODS,
  nextFlush,
  popPod,
  removePod,
  updatePod,
} from './schedulingQueue';

/** kube-scheduler: it watches for pods without a node and writes one on each. */
export const schedulerProcess: Component<SchedulerState> = {
  react(state, event) {
    // Of the verbs `reconfigure` and `crash`.
    const body = event.body as Tuning & { type: string; profile?: string; signal?: string };
    const terminate = (before: SchedulerState, ending: SchedulerState['ending']) =>
      living.react(before, { ...event, body: { type: 'SIGTERM', ending } as Termination });
    if (body.type === 'RECONFIGURE') {
      // The file changes whether or not the process runs.
      const profiles = state.file.profiles.map((one, i) => {
        const isMeant =
          body.profile === undefined ? i === 0 : schedulerNameOf(one) === body.profile;
        return isMeant ? tuned(one, body) : one;
      });
      return terminate({ ...state, file: { ...state.file, profiles } }, state.ending ?? 'EXIT');
    }
    if (body.type === 'STOP' && body.signal === 'TERM' && state.status === 'running')
      return terminate(state, 'STOP');
    if (body.type === 'START' && state.ending !== null) return terminate(state, 'EXIT');
    return living.react(state, event);
  },
};

interface Termination extends Pick<SchedulerState, 'ending'> {
  readonly type: 'SIGTERM';
}

const living = processOf<SchedulerState>({
  fresh: (state) => ({
    ...state,
    configuration: state.file,
    ending: null,
    connection: reconnected(state.connection),
    election: candidate(state.election.identity, state.election.name),
    recorder: recorder(state.recorder.source),
    told: SortedMap.of(),
    cache: NO_NODES,
    queue: NO_PODS,
    cycle: null,
    bindings: SortedMap.of(),
    nextStart: 0,
    worksSince: null,
    flushAt: null,
  }),
  start: (turn) => {
    // Pods that have ended take up nothing (scheduler.go, newPodInformer).
    const running = 'fieldSelector=status.phase%21%3DSucceeded%2Cstatus.phase%21%3DFailed';
    follow(turn, 'pods', { apiVersion: 'v1', resource: 'pods', query: running });
    follow(turn, 'nodes', { apiVersion: 'v1', resource: 'nodes', query: '' });
    for (const [resource, { apiVersion }] of Object.entries(LISTED))
      follow(turn, resource, { apiVersion, resource, query: '' });
    if (turn.state.configuration.leaderElection.leaderElect) campaign(turn);
    else leadUnopposed(turn);
  },
  hear,
  close: closeConnection,
});

function hear(turn: SchedulerTurn): void {
  const { type } = turn.event.body;
  if (type === 'SIGTERM' || turn.state.ending !== null) {
    shutDown(turn);
    return;
  }
  if (type === 'SCHEDULING') proceed(turn);
  else if (type === 'PRE_BIND') pollBinding(turn);
  else if (type === 'FLUSH') set(turn, { flushAt: null });
  else if (type === 'SERIES') endSeries(turn);
  else if (tickElection(turn) === null) listenTo(turn);
  work(turn);
}

/** It works no more, and spares its successor the wait for its lease (cmd/kube-scheduler, ReleaseOnCancel). */
function shutDown(turn: SchedulerTurn): void {
  const { body } = turn.event;
  const isNews = turn.state.ending === null;
  if (body.type === 'SIGTERM') set(turn, { ending: (body as Termination).ending, cycle: null });
  const isOver = isNews
    ? !resign(turn)
    : listen(turn)?.answers.some((answer) => hasResigned(turn, answer));
  if (isOver) wake(turn, 'exit', 0, { type: turn.state.ending ?? 'STOP' });
}

function listenTo(turn: SchedulerTurn): void {
  const news = listen(turn);
  for (const answer of news?.answers ?? [])
    if (hearElection(turn, answer) === null && !hearRecorder(turn, answer))
      if (!hearTold(turn, answer) && !hearBinding(turn, answer)) hearVictim(turn, answer);
  for (const change of news?.changes ?? [])
    if (change.informer === 'nodes') hearNode(turn, change as Change<Node>);
    else if (change.informer === 'pods') hearPod(turn, change as Change<Pod>);
    else hearStorage(turn, change);
}

const STORAGE = ['PersistentVolume', 'PersistentVolumeClaim', 'StorageClass', 'CSINode'] as const;

function hearStorage(turn: SchedulerTurn, { type, object, before }: Change): void {
  const resource = STORAGE.find((kind) => kind === object.kind);
  if (resource === undefined) return;
  set(turn, { cache: restore(turn.state.cache, before ?? object) });
  if (type !== 'deleted')
    happen(turn, [{ resource, action: before === null ? 'Add' : 'Update', before, after: object }]);
}

/** The next pod, if there is one and nobody else is being dealt with. */
function work(turn: SchedulerTurn): void {
  if (!isLeading(turn.state) || !hasSynced(turn.state)) return;
  const since = turn.state.worksSince ?? turn.now;
  if (turn.state.worksSince === null) set(turn, { worksSince: since });
  const clock = clockOf(turn);
  const due = nextFlush(turn.state.queue, since, clock);
  if (due !== null && due <= turn.now)
    set(turn, { queue: flushQueue(turn.state.queue, since, clock) });
  while (turn.state.cycle === null) {
    const popped = popPod(turn.state.queue, turn.state);
    if (popped === null) break;
    const [queue, queued] = popped;
    set(turn, { queue });
    if (isWorthTrying(turn, queued)) beginCycle(turn, queued);
  }
  const next = nextFlush(turn.state.queue, since, clock);
  if (next === turn.state.flushAt) return;
  set(turn, { flushAt: next });
  if (next === null) turn.effects.push({ kind: 'cancel', key: 'flush' });
  else wake(turn, 'flush', next - turn.now, { type: 'FLUSH' });
}

function isWorthTrying(turn: SchedulerTurn, { pod }: QueuedPod): boolean {
  if (isAssumed(turn.state, pod)) return false;
  if (pod.metadata.deletionTimestamp === undefined) return true;
  tell(turn, pod, FAILED, `skip schedule deleting pod: ${keyOf(pod)}`);
  return false;
}

function hearNode(turn: SchedulerTurn, { type, object, before }: Change<Node>): void {
  const { cache } = turn.state;
  if (type === 'deleted') {
    set(turn, { cache: dropNode(cache, object.metadata.name) });
    happen(turn, [{ resource: 'Node', action: 'Delete', before: object, after: null }]);
    return;
  }
  set(turn, { cache: putNode(cache, object) });
  happen(
    turn,
    before === null
      ? [{ resource: 'Node', action: 'Add', before, after: object }]
      : nodeEvents(before, object),
  );
}

/** Pods with a node count there, those without one wait (eventhandlers.go). */
function hearPod(turn: SchedulerTurn, { type, object, before }: Change<Pod>): void {
  const node = nodeOf(object);
  if (type === 'deleted') {
    leave(turn, object);
  } else if (node !== '') {
    set(turn, { cache: placePod(turn.state.cache, object, node) });
    if (before !== null && nodeOf(before) !== '') {
      happen(turn, podEvents('AssignedPod', before, object));
      return;
    }
    set(turn, { queue: removePod(turn.state.queue, object) });
    confirmBinding(turn, object);
    happen(turn, [{ resource: 'AssignedPod', action: 'Add', before: null, after: object }]);
  } else if (isResponsible(turn.state, object) && !isAssumed(turn.state, object)) {
    keepWaiting(turn, object, before);
  }
}

/** A pod without a node is new, or has changed. */
function keepWaiting(turn: SchedulerTurn, pod: Pod, before: Pod | null): void {
  const { queue, cycle } = turn.state;
  const events = before === null ? [] : podEvents('TargetPod', before, pod);
  if (cycle !== null && keyOf(cycle.queued.pod) === keyOf(pod)) {
    // It is being dealt with: what has changed counts when it comes back.
    set(turn, { cycle: { ...cycle, events: [...cycle.events, ...events] } });
    return;
  }
  const clock = clockOf(turn);
  const next = before === null ? addPod(queue, pod, clock) : updatePod(queue, pod, events, clock);
  set(turn, { queue: next });
}

function leave(turn: SchedulerTurn, pod: Pod): void {
  const { queue, cache } = turn.state;
  const isPlaced = cache.placed.has(keyOf(pod));
  const isNominated = (pod.status?.nominatedNodeName ?? '') !== '';
  set(turn, { queue: removePod(queue, pod), cache: dropPod(cache, keyOf(pod)) });
  if (isPlaced || isNominated)
    happen(turn, [{ resource: 'AssignedPod', action: 'Delete', before: pod, after: null }]);
}
