import { assert } from '../../../kernel/assert';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Body, EventId } from '../../../kernel/types';
import { type Answer, closeConnection, reconnected } from '../../../kube/client/apiClient';
import { type Change, follow, listen } from '../../../kube/client/informer';
import {
  campaign,
  candidate,
  hearElection,
  tickElection,
} from '../../../kube/client/leaderElection';
import { hearRecorder, recorder } from '../../../kube/client/recorder';
import { add, ripen, workQueue } from '../../../kube/client/workqueue';
import { processOf, type Turn, wake } from '../../../kube/daemon';
import type { ControllersState } from '../types';
import { roleAggregation, rootCaPublisher, serviceAccountController } from './accounts';
import { daemonSetController } from './daemonset';
import { deploymentController } from './deployment';
import { disruptionController } from './disruption';
import { endpointSliceController } from './endpoints/slices';
import { endpointsController } from './endpoints/subsets';
import { ephemeralVolumeController } from './ephemeral';
import { garbageCollector, tendMonitors } from './garbagecollector';
import { namespaceController } from './namespace';
import { nodeLifecycleController } from './nodelifecycle';
import { type Cache, RESOURCES, withChange } from './owning';
import { volumeBinder } from './persistentvolume';
import { podGarbageCollector } from './podgc';
import { claimProtection, volumeProtection } from './protection';
import { replicaSetController } from './replicaset';
import { resourceQuotaController } from './resourcequota';
import {
  begin,
  type Controller,
  type ControllerBody,
  type Desk,
  enqueue,
  hearSync,
  IDLE,
  occupy,
  ROUND,
  remember,
  setState,
  stateOf,
} from './syncing';
import { taintEvictionController } from './tainteviction';

/** All that run. A new one is a file or a folder beside this one, and a line here. */
export const CONTROLLERS: readonly Controller[] = [
  deploymentController,
  replicaSetController,
  daemonSetController,
  nodeLifecycleController,
  taintEvictionController,
  garbageCollector,
  podGarbageCollector,
  namespaceController,
  serviceAccountController,
  rootCaPublisher,
  roleAggregation,
  disruptionController,
  endpointsController,
  endpointSliceController,
  resourceQuotaController,
  volumeBinder,
  claimProtection,
  volumeProtection,
  ephemeralVolumeController,
];

type ManagerTurn = Turn<ControllersState>;

/** kube-controller-manager: its controllers make what there is into what is wanted. */
export const controllersProcess = processOf<ControllersState>({
  fresh: (state) => ({
    ...state,
    connection: reconnected(state.connection),
    election: candidate(state.election.identity, state.election.name),
    recorder: recorder(state.recorder.source),
    controlled: {},
    controllers: {},
  }),
  start: campaign,
  hear,
  close: closeConnection,
});

function hear(turn: ManagerTurn): void {
  if (tickElection(turn) !== null) return;
  const { body } = turn.event;
  // Whoever has heard nothing has nothing new to do, but for the moment when its caches are filled.
  const busy = new Set(body.type === 'ApiResponse' ? CONTROLLERS : []);
  if (body.type === 'SYNC' || body.type === 'QUEUE') {
    const found = controllerFor(body);
    if (body.type === 'SYNC') begin(turn, found);
    else ripenQueue(turn, found);
    busy.add(found);
  }
  if (tendMonitors(turn)) return;
  const news = listen(turn);
  for (const answer of news?.answers ?? []) hearAnswer(turn, answer);
  for (const change of news?.changes ?? [])
    for (const found of spread(turn, change)) busy.add(found);
  for (const found of busy) attend(turn, found);
}

function hearAnswer(turn: ManagerTurn, answer: Answer): void {
  const election = hearElection(turn, answer);
  if (election === 'elected') startControllers(turn);
  if (election !== null || hearRecorder(turn, answer)) return;
  hearSync(turn, controllerFor(answer.what), answer);
}

/** Timers and requests of controllers say whose they are. */
function controllerFor(body: Body): Controller {
  const { controller } = body as ControllerBody;
  const found = CONTROLLERS.find(({ name }) => name === controller);
  assert(found !== undefined, `${controller} is a controller`);
  return found;
}

function cachesOf({ hears, reads = [] }: Controller): Cache[] {
  return [...Object.keys(hears), ...reads] as Cache[];
}

/** Only who leads has caches and controllers (app/controllermanager.go, Run). */
function startControllers(turn: ManagerTurn): void {
  const followed = new Set(CONTROLLERS.flatMap(cachesOf));
  const controllers = CONTROLLERS.map(({ name, workers, memory, limiter, period }) => {
    const idle = Array.from({ length: workers }, () => IDLE);
    const queue = period === undefined ? workQueue(limiter) : add(workQueue(limiter), ROUND);
    const because = SortedMap.of<readonly EventId[]>();
    return [
      name,
      { queue, because, alarm: 0, workers: idle, memory, throttle: 0, syncs: 0 },
    ] as const;
  });
  turn.state = {
    ...turn.state,
    controllers: Object.fromEntries(controllers),
    controlled: Object.fromEntries([...followed].map((name) => [name, SortedMap.of<never>()])),
  };
  const standsIn = Object.values(RESOURCES);
  for (const name of followed)
    follow(turn, name, {
      ...RESOURCES[name],
      query: '',
      ...(name === 'namespaces' && { standsIn }),
    });
}

/** Tells a change to whoever follows that cache. */
function spread(turn: ManagerTurn, change: Change): readonly Controller[] {
  if (!(change.informer in RESOURCES)) {
    const following = CONTROLLERS.filter(({ hearsOwn }) => hearsOwn);
    for (const { name, hearsOwn } of following) hearsOwn?.(change, deskOf(turn, name));
    return following;
  }
  const { controlled } = turn.state;
  turn.state = { ...turn.state, controlled: withChange(controlled, change) };
  const concerned = CONTROLLERS.filter(({ hears }) => change.informer in hears);
  for (const { name, hears } of concerned)
    hears[change.informer]?.(change as Change<never>, deskOf(turn, name));
  return concerned;
}

function deskOf(turn: ManagerTurn, name: string): Desk {
  return {
    now: turn.now,
    event: turn.event.id,
    epoch: turn.state.epoch,
    release: turn.state.release,
    get caches() {
      const { connection, controlled } = turn.state;
      return { informers: connection.informers, controlled };
    },
    get memory() {
      return stateOf(turn, name).memory;
    },
    remember: (change) => remember(turn, name, change),
    queue: (key, after = 0) => enqueue(turn, name, key, after),
  };
}

/** The time of delayed keys has come. */
function ripenQueue(turn: ManagerTurn, { name }: Controller): void {
  setState(turn, name, { queue: ripen(stateOf(turn, name).queue, turn.now) });
}

/** Workers begin when all caches of their controller are filled (WaitForNamedCacheSync). */
function attend(turn: ManagerTurn, controller: Controller): void {
  const { name } = controller;
  if (turn.state.controllers[name] === undefined) return;
  const { informers } = turn.state.connection;
  const hasWork = stateOf(turn, name).queue.waiting.length > 0;
  if (
    hasWork &&
    cachesOf(controller).every((cache) => informers[cache]?.hasSynced === true) &&
    !controller.awaitsOwn?.(deskOf(turn, name))
  )
    occupy(turn, controller);
  const { queue, alarm } = stateOf(turn, name);
  const next = queue.delayed[0]?.at ?? 0;
  if (next === 0 || next === alarm) return;
  const body: ControllerBody = { type: 'QUEUE', controller: name };
  setState(turn, name, { alarm: next });
  wake(turn, `queue/${name}`, Math.max(0, next - turn.now), body);
}
