import { SortedMap } from '../../../base/kernel/sortedMap';
import type { Component } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { createProcess, setProcessTimer } from '../../../kube/api/processLifecycle';
import type { Node, Pod } from '../../../kube/api/types';
import { closeConnection, resetConnection } from '../../../kube/client/apiClient';
import {
  handleClientEvent,
  hasSynced,
  type InformerChange,
  startInformer,
} from '../../../kube/client/informer';
import {
  createElection,
  handleElectionResult,
  handleElectionTimer,
  handleReleaseResult,
  isLeading,
  leadWithoutElection,
  startCampaign,
  startLeaseRelease,
} from '../../../kube/client/leaderElection';
import { createRecorder, handleRecorderResult } from '../../../kube/client/recorder';
import { NO_SERIES } from '../../../kube/component-base/metrics/series';
import { reconfigureProfiles } from '../profileConfig';
import type { ProfileChanges } from '../schedulerConfig';
import type { SchedulerState } from '../types';
import { confirmBinding, handleBindingResponse, isAssumed, pollBinding } from './binding';
import { getNodeClusterEvents, getPodClusterEvents } from './clusterEvents';
import { advanceCycle, beginCycle } from './cycle';
import { finishSeries, handleEventResponse } from './eventSeries';
import {
  dropNode,
  dropPod,
  EMPTY_NODE_CACHE,
  forgetAssumedObject,
  LISTER_RESOURCES,
  placePod,
  putNode,
} from './nodeCache';
import { isResponsibleForPod } from './profile';
import {
  dispatchClusterEvents,
  getNodeName,
  getQueueClock,
  type SchedulerContext,
  updateSchedulerState,
} from './schedulerContext';
import { handleVictimResponse } from './schedulingFailure';
import {
  addPod,
  EMPTY_QUEUE,
  flushQueue,
  getNextFlushTime,
  popPod,
  removePod,
  updatePod,
} from './schedulingQueue';
import { copyScheduler } from './updates';

/** kube-scheduler: watches for unscheduled pods and binds each to a node. */
export const schedulerProcess: Component<SchedulerState> = {
  react(state, event) {
    // Bodies of the `reconfigure` and `crash` actions.
    const body = event.body as ProfileChanges & { type: string; profile?: string; signal?: string };
    const terminate = (before: SchedulerState, ending: SchedulerState['ending']) =>
      baseProcess.react(before, { ...event, body: { type: 'SIGTERM', ending } as Termination });
    if (body.type === 'RECONFIGURE') {
      // The configuration file changes whether or not the process is running.
      return terminate(
        { ...state, file: reconfigureProfiles(state.file, body) },
        state.ending ?? 'EXIT',
      );
    }
    if (body.type === 'STOP' && body.signal === 'TERM' && state.status === 'running')
      return terminate(state, 'STOP');
    if (body.type === 'START' && state.ending !== null) return terminate(state, 'EXIT');
    return baseProcess.react(state, event);
  },
};

interface Termination extends Pick<SchedulerState, 'ending'> {
  readonly type: 'SIGTERM';
}

const baseProcess = createProcess<SchedulerState>({
  resetState: (state) => ({
    ...state,
    configuration: state.file,
    ending: null,
    connection: { ...resetConnection(state.connection), resultCounts: NO_SERIES },
    election: createElection(state.election.identity, state.election.name, state.election.times),
    recorder: createRecorder(state.recorder.source),
    recentEventSeries: SortedMap.of(),
    cache: EMPTY_NODE_CACHE,
    queue: EMPTY_QUEUE,
    cycle: null,
    bindings: SortedMap.of(),
    nextStart: 0,
    schedulingSince: null,
    flushAt: null,
    attemptDurations: NO_SERIES,
  }),
  update: copyScheduler,
  start: (ctx) => {
    updateSchedulerState(ctx, { startedAt: ctx.now });
    // Terminated pods use no resources (scheduler.go, newPodInformer).
    const activePodsQuery = 'fieldSelector=status.phase%21%3DSucceeded%2Cstatus.phase%21%3DFailed';
    startInformer(ctx, 'pods', { apiVersion: 'v1', resource: 'pods', query: activePodsQuery });
    startInformer(ctx, 'nodes', { apiVersion: 'v1', resource: 'nodes', query: '' });
    for (const [resource, { apiVersion }] of Object.entries(LISTER_RESOURCES))
      startInformer(ctx, resource, { apiVersion, resource, query: '' });
    if (ctx.state.configuration.leaderElection.leaderElect) startCampaign(ctx);
    else leadWithoutElection(ctx);
  },
  handleEvent,
  close: closeConnection,
});

function handleEvent(ctx: SchedulerContext): void {
  const { type } = ctx.event.body;
  if (type === 'SIGTERM' || ctx.state.ending !== null) {
    shutDown(ctx);
    return;
  }
  if (type === 'SCHEDULING') advanceCycle(ctx);
  else if (type === 'PRE_BIND') pollBinding(ctx);
  else if (type === 'FLUSH') updateSchedulerState(ctx, { flushAt: null });
  else if (type === 'SERIES') finishSeries(ctx);
  else if (handleElectionTimer(ctx) === null) handleApiMessage(ctx);
  scheduleNext(ctx);
}

/**
 * Stops scheduling and releases the lease, so that a successor need not wait for it to expire
 * (cmd/kube-scheduler, ReleaseOnCancel).
 */
function shutDown(ctx: SchedulerContext): void {
  const { body } = ctx.event;
  const isFirstSignal = ctx.state.ending === null;
  if (body.type === 'SIGTERM')
    updateSchedulerState(ctx, { ending: (body as Termination).ending, cycle: null });
  const isDone = isFirstSignal
    ? !startLeaseRelease(ctx)
    : handleClientEvent(ctx)?.results.some((response) => handleReleaseResult(ctx, response));
  if (isDone) setProcessTimer(ctx, 'exit', 0, { type: ctx.state.ending ?? 'STOP' });
}

function handleApiMessage(ctx: SchedulerContext): void {
  const received = handleClientEvent(ctx);
  for (const response of received?.results ?? [])
    if (handleElectionResult(ctx, response) === null && !handleRecorderResult(ctx, response))
      if (!handleEventResponse(ctx, response) && !handleBindingResponse(ctx, response))
        handleVictimResponse(ctx, response);
  for (const change of received?.changes ?? [])
    if (change.informer === 'nodes') onNodeChange(ctx, change as InformerChange<Node>);
    else if (change.informer === 'pods') onPodChange(ctx, change as InformerChange<Pod>);
    else onStorageChange(ctx, change);
}

const STORAGE_KINDS = [
  'PersistentVolume',
  'PersistentVolumeClaim',
  'StorageClass',
  'CSINode',
] as const;

function onStorageChange(ctx: SchedulerContext, { type, object, before }: InformerChange): void {
  const resource = STORAGE_KINDS.find((kind) => kind === object.kind);
  if (resource === undefined) return;
  updateSchedulerState(ctx, { cache: forgetAssumedObject(ctx.state.cache, before ?? object) });
  if (type !== 'deleted')
    dispatchClusterEvents(ctx, [
      { resource, action: before === null ? 'Add' : 'Update', before, after: object },
    ]);
}

/** Flushes the queue and starts the next pod's cycle if none is in progress. */
function scheduleNext(ctx: SchedulerContext): void {
  const { queue: waiting, flushAt, schedulingSince } = ctx.state;
  if (schedulingSince !== null && waiting.pods.size === 0 && flushAt === null) return;
  if (!isLeading(ctx.state) || !hasSynced(ctx.state)) return;
  const since = ctx.state.schedulingSince ?? ctx.now;
  if (ctx.state.schedulingSince === null) updateSchedulerState(ctx, { schedulingSince: since });
  const clock = getQueueClock(ctx);
  const due = getNextFlushTime(ctx.state.queue, since, clock);
  if (due !== null && due <= ctx.now)
    updateSchedulerState(ctx, { queue: flushQueue(ctx.state.queue, since, clock) });
  while (ctx.state.cycle === null) {
    const popped = popPod(ctx.state.queue, clock);
    if (popped === null) break;
    const [queue, queued] = popped;
    updateSchedulerState(ctx, { queue });
    beginCycle(ctx, queued);
  }
  const next = getNextFlushTime(ctx.state.queue, since, clock);
  if (next === ctx.state.flushAt) return;
  updateSchedulerState(ctx, { flushAt: next });
  if (next === null) ctx.effects.push({ kind: 'cancel', key: 'flush' });
  else setProcessTimer(ctx, 'flush', next - ctx.now, { type: 'FLUSH' });
}

function onNodeChange(ctx: SchedulerContext, { type, object, before }: InformerChange<Node>): void {
  const { cache } = ctx.state;
  if (type === 'deleted') {
    updateSchedulerState(ctx, { cache: dropNode(cache, object.metadata.name) });
    dispatchClusterEvents(ctx, [
      { resource: 'Node', action: 'Delete', before: object, after: null },
    ]);
    return;
  }
  updateSchedulerState(ctx, { cache: putNode(cache, object) });
  dispatchClusterEvents(
    ctx,
    before === null
      ? [{ resource: 'Node', action: 'Add', before, after: object }]
      : getNodeClusterEvents(before, object),
  );
}

/** Pods with a node go into the cache, and others into the queue (eventhandlers.go). */
function onPodChange(ctx: SchedulerContext, { type, object, before }: InformerChange<Pod>): void {
  const node = getNodeName(object);
  if (type === 'deleted') {
    onPodDelete(ctx, object);
  } else if (node !== '') {
    updateSchedulerState(ctx, { cache: placePod(ctx.state.cache, object, node) });
    if (before !== null && getNodeName(before) !== '') {
      dispatchClusterEvents(ctx, getPodClusterEvents('AssignedPod', before, object));
      return;
    }
    updateSchedulerState(ctx, { queue: removePod(ctx.state.queue, object) });
    confirmBinding(ctx, object);
    dispatchClusterEvents(ctx, [
      { resource: 'AssignedPod', action: 'Add', before: null, after: object },
    ]);
  } else if (isResponsibleForPod(ctx.state, object) && !isAssumed(ctx.state, object)) {
    onUnscheduledPodChange(ctx, object, before);
  }
}

function onUnscheduledPodChange(ctx: SchedulerContext, pod: Pod, before: Pod | null): void {
  const { queue, cycle } = ctx.state;
  const events = before === null ? [] : getPodClusterEvents('TargetPod', before, pod);
  if (cycle !== null && getObjectKey(cycle.queued.pod) === getObjectKey(pod)) {
    // The pod is in its scheduling cycle, so the changes apply when it returns to the queue.
    updateSchedulerState(ctx, { cycle: { ...cycle, events: [...cycle.events, ...events] } });
    return;
  }
  const clock = getQueueClock(ctx);
  const next = before === null ? addPod(queue, pod, clock) : updatePod(queue, pod, events, clock);
  updateSchedulerState(ctx, { queue: next });
}

function onPodDelete(ctx: SchedulerContext, pod: Pod): void {
  const { queue, cache } = ctx.state;
  const isPlaced = cache.placed.has(getObjectKey(pod));
  const isNominated = (pod.status?.nominatedNodeName ?? '') !== '';
  updateSchedulerState(ctx, {
    queue: removePod(queue, pod),
    cache: dropPod(cache, getObjectKey(pod)),
  });
  if (isPlaced || isNominated)
    dispatchClusterEvents(ctx, [
      { resource: 'AssignedPod', action: 'Delete', before: pod, after: null },
    ]);
}
