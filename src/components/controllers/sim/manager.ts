import { assert } from '../../../kernel/assert';
import { drawFraction } from '../../../kernel/draw';
import { SortedMap } from '../../../kernel/sortedMap';
import type { Body, EventId } from '../../../kernel/types';
import { type Answer, closeConnection, reconnected } from '../../../kube/client/apiClient';
import { type Change, follow, listen } from '../../../kube/client/informer';
import {
  campaign,
  candidate,
  hearElection,
  leadUnopposed,
  tickElection,
} from '../../../kube/client/leaderElection';
import { hearRecorder, recorder } from '../../../kube/client/recorder';
import { add, ripen, workQueue } from '../../../kube/client/workqueue';
import { failToStart, note, processOf, type Turn, wake } from '../../../kube/daemon';
import { flagsOf, isSwitchedOn, leaseTimesOf } from '../managerFlags';
import type { ControllersState } from '../types';
import { roleAggregation, rootCaPublisher, serviceAccountController } from './accounts';
import { type Cache, RESOURCES, withChange } from './caches';
import { cronJobController } from './cronjob';
import { daemonSetController } from './daemonset';
import { deploymentController } from './deployment';
import { disruptionController } from './disruption';
import { endpointSliceController } from './endpoints/slices';
import { endpointsController } from './endpoints/subsets';
import { ephemeralVolumeController } from './ephemeral';
import { garbageCollector, tendMonitors } from './garbagecollector';
import { jobController } from './job';
import { namespaceController } from './namespace';
import { nodeIpamController } from './newNodes';
import { nodeLifecycleController } from './nodelifecycle';
import { volumeBinder } from './persistentvolume';
import { autoscalerController } from './podautoscaler';
import { podGarbageCollector } from './podgc';
import { claimProtection, volumeProtection } from './protection';
import { replicaSetController, replicationController } from './replicaset';
import { resourceQuotaController } from './resourcequota';
import { statefulSetController } from './statefulset';
import {
  amountOf,
  begin,
  type Controller,
  type ControllerBody,
  cachesIn,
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
import { ttlAfterFinishedController } from './ttlafterfinished';

/** All that run. A new one is a file or a folder beside this one, and a line here. */
export const CONTROLLERS: readonly Controller[] = [
  deploymentController,
  replicaSetController,
  replicationController,
  statefulSetController,
  daemonSetController,
  jobController,
  cronJobController,
  ttlAfterFinishedController,
  nodeLifecycleController,
  taintEvictionController,
  nodeIpamController,
  garbageCollector,
  podGarbageCollector,
  namespaceController,
  serviceAccountController,
  rootCaPublisher,
  roleAggregation,
  disruptionController,
  autoscalerController,
  endpointsController,
  endpointSliceController,
  resourceQuotaController,
  volumeBinder,
  claimProtection,
  volumeProtection,
  ephemeralVolumeController,
];

/** By the names of the shared caches. */
const FOLLOWERS = new Map(
  Object.keys(RESOURCES).map((cache) => [cache, CONTROLLERS.filter(({ hears }) => cache in hears)]),
);
const WITH_OWN_CACHES = CONTROLLERS.filter(({ hearsOwn }) => hearsOwn);

/** Each one is a place in every state of a run. */
const MOST_WORKERS = 500;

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
  start,
  hear,
  close: closeConnection,
});

function start(turn: ManagerTurn): void {
  const { line, release, election } = turn.state;
  const flags = flagsOf(line, release);
  if (typeof flags === 'string') {
    failToStart(turn, flags);
    return;
  }
  const times = leaseTimesOf(flags);
  turn.state = { ...turn.state, flags, failure: null, election: { ...election, times } };
  if (flags['leader-elect']) campaign(turn);
  else {
    leadUnopposed(turn);
    startControllers(turn);
  }
}

/** Whoever has heard nothing has nothing new to do, and costs nothing. */
function hear(turn: ManagerTurn): void {
  if (tickElection(turn) !== null) return;
  const { body } = turn.event;
  if (body.type === 'SYNC' || body.type === 'QUEUE') {
    const found = controllerFor(body);
    if (body.type === 'SYNC') begin(turn, found);
    else ripenQueue(turn, found);
    attend(turn, found);
  } else
    for (const found of body.type === 'RESYNC' ? resync(turn) : hearNews(turn)) attend(turn, found);
}

/** Gives those whom it concerns. */
function hearNews(turn: ManagerTurn): Iterable<Controller> {
  if (tendMonitors(turn)) return [garbageCollector];
  const { informers } = turn.state.connection;
  const news = listen(turn);
  const hasListed =
    turn.event.body.type !== 'ApiWatch' && turn.state.connection.informers !== informers;
  const busy = new Set(hasListed ? CONTROLLERS : []);
  for (const answer of news?.answers ?? []) hearAnswer(turn, answer, busy);
  for (const change of news?.changes ?? []) spread(turn, change, busy);
  return busy;
}

function hearAnswer(turn: ManagerTurn, answer: Answer, busy: Set<Controller>): void {
  const election = hearElection(turn, answer);
  if (election === 'elected') startControllers(turn);
  if (election !== null || hearRecorder(turn, answer)) return;
  const found = controllerFor(answer.what);
  hearSync(turn, found, answer);
  busy.add(found);
}

/** Once to twice --min-resync-period, drawn at each start (ResyncPeriod); informers take no less than a second. */
function resyncLater(turn: ManagerTurn): void {
  const { flags, seed, starts } = turn.state;
  const period =
    flags['min-resync-period'] * (1 + drawFraction(seed, `${turn.self}/resync`, starts));
  if (period > 0) wake(turn, 'resync', Math.max(Math.round(period), 1_000_000), { type: 'RESYNC' });
}

/** What the caches hold is told again, as an update that changes nothing. The server is not asked. */
function resync(turn: ManagerTurn): Iterable<Controller> {
  note(turn, 'resync', {});
  for (const [informer, { objects }] of Object.entries(turn.state.connection.informers))
    for (const found of FOLLOWERS.get(informer) ?? []) {
      // It wants none (garbagecollector.go, ResourceResyncTime).
      if (found === garbageCollector) continue;
      for (const object of objects.values())
        tell(turn, found, { informer, type: 'updated', object, before: object });
    }
  resyncLater(turn);
  return CONTROLLERS;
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
  const { flags, release } = turn.state;
  const running = CONTROLLERS.filter(
    ({ name, needs }) =>
      isSwitchedOn(name, flags, release) && (needs === undefined || flags[needs]),
  );
  const followed = new Set(running.flatMap(cachesOf));
  const controllers = running.map(({ name, workers, memory, limiter, period }) => {
    const idle = Array.from(
      { length: Math.min(amountOf(turn, workers), MOST_WORKERS) },
      () => IDLE,
    );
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
      ...(name === 'namespaces' && running.includes(garbageCollector) && { standsIn }),
    });
  resyncLater(turn);
}

/** Tells a change to whoever follows that cache. */
function spread(turn: ManagerTurn, change: Change, busy: Set<Controller>): void {
  const following = FOLLOWERS.get(change.informer);
  if (following !== undefined)
    turn.state = { ...turn.state, controlled: withChange(turn.state.controlled, change) };
  for (const found of following ?? WITH_OWN_CACHES) {
    const before = turn.state;
    tell(turn, found, change);
    if (turn.state !== before) busy.add(found);
  }
}

function tell(turn: ManagerTurn, { name, hears, hearsOwn }: Controller, change: Change): void {
  if (name in turn.state.controllers)
    (hears[change.informer as Cache] ?? hearsOwn)?.(
      change as Change<never>,
      new OwnDesk(turn, name),
    );
}

/** A class, since one is made for each controller at each change: it has two fields and no closures. */
class OwnDesk implements Desk {
  constructor(
    private readonly turn: ManagerTurn,
    private readonly name: string,
  ) {}
  get now() {
    return this.turn.now;
  }
  get event() {
    return this.turn.event.id;
  }
  get epoch() {
    return this.turn.state.epoch;
  }
  get release() {
    return this.turn.state.release;
  }
  get flags() {
    return this.turn.state.flags;
  }
  get caches() {
    return cachesIn(this.turn);
  }
  get memory() {
    return stateOf(this.turn, this.name).memory;
  }
  remember(change: (memory: unknown) => unknown): void {
    remember(this.turn, this.name, change);
  }
  queue(key: string, after = 0): void {
    enqueue(this.turn, this.name, key, after);
  }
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
    !controller.awaitsOwn?.(new OwnDesk(turn, name))
  )
    occupy(turn, controller);
  const { queue, alarm } = stateOf(turn, name);
  const next = queue.delayed[0]?.at ?? 0;
  if (next === 0 || next === alarm) return;
  const body: ControllerBody = { type: 'QUEUE', controller: name };
  setState(turn, name, { alarm: next });
  wake(turn, `queue/${name}`, Math.max(0, next - turn.now), body);
}
