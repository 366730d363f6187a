import { assert } from '../../../../kernel/assert';
import { drawFraction } from '../../../../kernel/draw';
import { SortedMap } from '../../../../kernel/sortedMap';
import type { Body, Component, EventId } from '../../../../kernel/types';
import type { Credentials } from '../../../../kube/api';
import {
  type Answer,
  closeConnection,
  connect,
  reconnected,
} from '../../../../kube/client/apiClient';
import { type Change, follow, listen } from '../../../../kube/client/informer';
import {
  campaign,
  candidate,
  hearElection,
  isLeading,
  leadUnopposed,
  tickElection,
} from '../../../../kube/client/leaderElection';
import { hearRecorder, recorder } from '../../../../kube/client/recorder';
import { add, ripen, workQueue } from '../../../../kube/client/workqueue';
import { failToStart, note, processOf, type Turn, wake } from '../../../../kube/daemon';
import type { Release } from '../../../../kube/release';
import { apiServersOf, type KubeSpec, nearestServer } from '../../../spec';
import type { CommandLine } from '../../flagNames';
import { flagsOf, leaseTimesOf, type ManagerFlags } from '../../managerFlags';
import type { ControllersState, ControllersView } from '../../types';
import { type Cache, RESOURCES, withChange } from './caches';
import {
  amountOf,
  begin,
  type Controller,
  type ControllerBody,
  cachesIn,
  type Desk,
  enqueue,
  hearReply,
  hearSync,
  IDLE,
  occupy,
  type PartyReply,
  ROUND,
  remember,
  setState,
  stateOf,
} from './syncing';

/** A process that runs controllers: it holds a lease, fills their caches, and tells each what concerns it. */
export interface Program {
  readonly controllers: readonly Controller[];
  /** A text = its last words. */
  flagsOf(line: CommandLine, release: Release): ManagerFlags | string;
  isSwitchedOn(name: string, flags: ManagerFlags, release: Release): boolean;
  /** The garbage collector follows kinds in a way of its own; `tend` says whether the event was about that. */
  readonly collector?: { readonly controller: Controller; tend(turn: ManagerTurn): boolean };
}

interface Wired extends Program {
  /** By the names of the shared caches. */
  readonly followers: ReadonlyMap<string, readonly Controller[]>;
  readonly withOwnCaches: readonly Controller[];
}

/** Each one is a place in every state of a run. */
const MOST_WORKERS = 500;

type ManagerTurn = Turn<ControllersState>;

export function managerOf(given: Program): Component<ControllersState> {
  const { controllers } = given;
  const program: Wired = {
    ...given,
    followers: new Map(
      Object.keys(RESOURCES).map((cache) => [
        cache,
        controllers.filter(({ hears }) => cache in hears),
      ]),
    ),
    withOwnCaches: controllers.filter(({ hearsOwn }) => hearsOwn),
  };
  return processOf<ControllersState>({
    fresh: (state) => ({
      ...state,
      connection: reconnected(state.connection),
      election: candidate(state.election.identity, state.election.name),
      recorder: recorder(state.recorder.source),
      controlled: {},
      controllers: {},
    }),
    start: (turn) => start(program, turn),
    hear: (turn) => hear(program, turn),
    close: closeConnection,
  });
}

function start(program: Wired, turn: ManagerTurn): void {
  const { line, release, election } = turn.state;
  const flags = program.flagsOf(line, release);
  if (typeof flags === 'string') {
    failToStart(turn, flags);
    return;
  }
  const times = leaseTimesOf(flags);
  turn.state = { ...turn.state, flags, failure: null, election: { ...election, times } };
  if (flags['leader-elect']) campaign(turn);
  else {
    leadUnopposed(turn);
    startControllers(program, turn);
  }
}

/** Whoever has heard nothing has nothing new to do, and costs nothing. */
function hear(program: Wired, turn: ManagerTurn): void {
  if (tickElection(turn) !== null) return;
  const { body } = turn.event;
  if (body.type === 'SYNC' || body.type === 'QUEUE') {
    const found = controllerFor(program, body);
    if (body.type === 'SYNC') begin(turn, found);
    else ripenQueue(turn, found);
    attend(turn, found);
  } else if ('ticket' in body) {
    const found = controllerFor(program, (body as PartyReply).ticket);
    hearReply(turn, found, body as PartyReply);
    attend(turn, found);
  } else
    for (const found of body.type === 'RESYNC' ? resync(program, turn) : hearNews(program, turn))
      attend(turn, found);
}

/** Gives those whom it concerns. */
function hearNews(program: Wired, turn: ManagerTurn): Iterable<Controller> {
  if (program.collector?.tend(turn)) return [program.collector.controller];
  const { informers } = turn.state.connection;
  const news = listen(turn);
  const hasListed =
    turn.event.body.type !== 'ApiWatch' && turn.state.connection.informers !== informers;
  const busy = new Set(hasListed ? program.controllers : []);
  for (const answer of news?.answers ?? []) hearAnswer(program, turn, answer, busy);
  for (const change of news?.changes ?? []) spread(program, turn, change, busy);
  return busy;
}

function hearAnswer(
  program: Wired,
  turn: ManagerTurn,
  answer: Answer,
  busy: Set<Controller>,
): void {
  const election = hearElection(turn, answer);
  if (election === 'elected') startControllers(program, turn);
  if (election !== null || hearRecorder(turn, answer)) return;
  const found = controllerFor(program, answer.what);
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
function resync(program: Wired, turn: ManagerTurn): Iterable<Controller> {
  note(turn, 'resync', {});
  for (const [informer, { objects }] of Object.entries(turn.state.connection.informers))
    for (const found of program.followers.get(informer) ?? []) {
      // It wants none (garbagecollector.go, ResourceResyncTime).
      if (found === program.collector?.controller) continue;
      for (const object of objects.values())
        tell(turn, found, { informer, type: 'updated', object, before: object });
    }
  resyncLater(turn);
  return program.controllers;
}

/** Timers and requests of controllers say whose they are. */
function controllerFor(program: Program, body: Body): Controller {
  const { controller } = body as ControllerBody;
  const found = program.controllers.find(({ name }) => name === controller);
  assert(found !== undefined, `${controller} is a controller`);
  return found;
}

function cachesOf({ hears, reads = [] }: Controller): Cache[] {
  return [...Object.keys(hears), ...reads] as Cache[];
}

/** Only who leads has caches and controllers (app/controllermanager.go, Run). */
function startControllers(program: Wired, turn: ManagerTurn): void {
  const running = program.controllers.filter(
    ({ name, needs }) =>
      (needs === undefined || turn.state.flags[needs]) &&
      program.isSwitchedOn(name, turn.state.flags, turn.state.release),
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
  const collects = running.some((one) => one === program.collector?.controller);
  const standsIn = Object.values(RESOURCES);
  for (const name of followed)
    follow(turn, name, {
      ...RESOURCES[name],
      query: '',
      ...(name === 'namespaces' && collects && { standsIn }),
    });
  for (const { own = {} } of running)
    for (const [name, wanted] of Object.entries(own)) follow(turn, name, wanted);
  resyncLater(turn);
}

/** Tells a change to whoever follows that cache. */
function spread(program: Wired, turn: ManagerTurn, change: Change, busy: Set<Controller>): void {
  const following = program.followers.get(change.informer);
  if (following !== undefined)
    turn.state = { ...turn.state, controlled: withChange(turn.state.controlled, change) };
  for (const found of following ?? program.withOwnCaches) {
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
    (!controller.own ||
      Object.keys(controller.own).every((cache) => informers[cache]?.hasSynced)) &&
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

interface Copy extends Pick<ControllersState, 'name' | 'line'> {
  /** Of its Lease in kube-system. */
  readonly lease: string;
  readonly credentials: Credentials;
}

/** A copy of such a process before its first start. */
export function newManager(
  { name, line, lease, credentials }: Copy,
  kube: KubeSpec,
  seed: number,
): ControllersState {
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    name,
    epoch: kube.epoch,
    seed,
    release: kube.release,
    line,
    syncTime: {},
    flags: flagsOf({}, kube.release) as ManagerFlags, // the defaults are sound
    failure: null,
    node: '',
    formerStarts: 0,
    connection: connect(credentials, apiServersOf(kube), nearestServer(kube, name)),
    election: candidate(name, lease),
    recorder: recorder({ component: lease }),
    controlled: {},
    controllers: {},
  };
}

const views = new WeakMap<ControllersState, ControllersView>();

export function viewControllers(id: string, state: ControllersState): ControllersView {
  const known = views.get(state);
  if (known !== undefined) return known;
  const { name, status, controllers, connection } = state;
  const view: ControllersView = {
    kind: 'controllers',
    id,
    line: state.line,
    failure: state.failure?.why ?? '',
    name,
    status,
    isLeading: isLeading(state),
    controllers: Object.entries(controllers).map(([name, { queue, workers }]) => ({
      name,
      waiting: queue.waiting,
      delayed: queue.delayed,
      workers: workers.map(({ stage, syncing }) => ({ stage, key: syncing?.key ?? '' })),
    })),
    caches: Object.entries(connection.informers).map(([name, { objects, version, heardAt }]) => ({
      name,
      objects: objects.size,
      version,
      heardAt,
    })),
  };
  views.set(state, view);
  return view;
}
