/**
 * The controller manager process: holds a lease, fills the informer caches and dispatches changes
 * to controllers.
 */

import type { AppendList } from '../../base/kernel/appendList';
import { failInvariant } from '../../base/kernel/assert';
import { memoizeByIdentity } from '../../base/kernel/memoize';
import { OrderedMap } from '../../base/kernel/orderedMap';
import { randomFraction } from '../../base/kernel/random';
import { SortedMap } from '../../base/kernel/sortedMap';
import type { Body, Component, EventId } from '../../base/kernel/types';
import type { Credentials } from '../api/api';
import {
  addNote,
  createProcess,
  createProcessState,
  type EventContext,
  failToStart,
  setProcessTimer,
  updateState,
} from '../api/processLifecycle';
import type { Release } from '../api/release';
import type { WakeUp } from '../api/wakeUp';
import {
  type ApiResult,
  closeConnection,
  createConnection,
  resetConnection,
} from '../client/apiClient';
import { type InformerChange, startInformer } from '../client/informer';
import {
  createElection,
  handleElectionResult,
  handleElectionTimer,
  isLeading,
  leadWithoutElection,
  startCampaign,
} from '../client/leaderElection';
import { createRecorder, handleRecorderResult } from '../client/recorder';
import { addKey, createWorkQueue, promoteDueKeys } from '../client/workqueue';
import { NO_SERIES } from '../component-base/metrics/series';
import type { RawManagerFlags } from '../config/managerFlagNames';
import { getLeaseTimes, type ManagerFlags, parseManagerFlags } from '../config/managerFlags';
import { getApiServerIds, getNearestApiServerIndex, type KubeSpec } from '../config/spec';
import { type CacheName, RESOURCES, updateOwnerIndex } from './caches';
import {
  type Controller,
  type ControllerBody,
  type ControllerContext,
  type ExternalReply,
  PERIODIC_KEY,
} from './controller';
import {
  enqueueKey,
  getCaches,
  getControllerState,
  setControllerState,
  updateControllerMemory,
  updateManagerState,
} from './controllerState';
import {
  assignIdleWorkers,
  beginSync,
  handleExternalReply,
  handleSyncResponse,
  IDLE_WORKER,
  resolveNumberSetting,
} from './syncRunner';
import type { ControllersState, ControllersView, OwnerIndex } from './types';
import { delayWatchEvents, handleDelayedClientEvent } from './watchDelay';

/** Defines a process that runs controllers. */
export interface ManagerDefinition {
  readonly controllers: readonly Controller[];
  /** Returns the parsed flags, or the fatal error message. */
  parseFlags(line: RawManagerFlags, release: Release): ManagerFlags | string;
  isEnabled(name: string, flags: ManagerFlags, release: Release): boolean;
  /**
   * The garbage collector manages its own watches. `handleEvent` returns whether it consumed the
   * event.
   */
  readonly collector?: {
    readonly controller: Controller;
    handleEvent(ctx: ManagerContext): boolean;
  };
}

interface WiredManager extends ManagerDefinition {
  /** The controllers that handle each shared cache's changes, by cache name. */
  readonly subscribers: ReadonlyMap<string, readonly Subscriber[]>;
  readonly privateSubscribers: readonly Subscriber[];
  readonly controllersByName: ReadonlyMap<string, Controller>;
}

/** A controller's handler for one cache. Unlike controllers, all subscribers have one shape. */
interface Subscriber {
  readonly controller: Controller;
  readonly name: string;
  readonly handle: Controller['onPrivateChange'];
  /** The handler does nothing while this cache is empty. */
  readonly needs: CacheName | undefined;
}

function createSubscriber(controller: Controller, cache: string): Subscriber {
  const { name, eventHandlers, onPrivateChange, ignoresPodsWithout } = controller;
  // A cache delivers the kind of object that its handler takes.
  const handle = (eventHandlers[cache as CacheName] as Subscriber['handle']) ?? onPrivateChange;
  return { controller, name, handle, needs: cache === 'pods' ? ignoresPodsWithout : undefined };
}

/** Workers are capped because each one takes space in every state snapshot of a run. */
const MAX_WORKERS = 500;

type ManagerContext = EventContext<ControllersState>;

export function createManagerProcess(definition: ManagerDefinition): Component<ControllersState> {
  const { controllers } = definition;
  const manager: WiredManager = {
    ...definition,
    subscribers: new Map(
      Object.keys(RESOURCES).map((cache) => [
        cache,
        controllers
          .filter(({ eventHandlers }) => cache in eventHandlers)
          .map((controller) => createSubscriber(controller, cache)),
      ]),
    ),
    privateSubscribers: controllers
      .filter(({ onPrivateChange }) => onPrivateChange)
      .map((controller) => createSubscriber(controller, '')),
    controllersByName: new Map(controllers.map((controller) => [controller.name, controller])),
  };
  const process = createProcess<ControllersState>({
    resetState: (state) => ({
      ...state,
      connection: { ...resetConnection(state.connection), resultCounts: NO_SERIES },
      election: createElection(state.election.identity, state.election.name),
      recorder: createRecorder(state.recorder.source),
      controlled: OrderedMap.of(),
      controllers: OrderedMap.of(),
    }),
    update: updateManagerState,
    start: (ctx) => startManager(manager, ctx),
    handleEvent: (ctx) => handleEvent(manager, ctx),
    close: closeConnection,
  });
  return {
    react(state, event) {
      if (event.body.type !== 'WAKE_UP') return process.react(state, event);
      const wakeUps = [...new Set(state.wakeUps).add((event.body as WakeUp).topic)];
      return process.react({ ...state, wakeUps }, event);
    },
  };
}

function startManager(manager: WiredManager, ctx: ManagerContext): void {
  const { line, release, election } = ctx.state;
  const flags = manager.parseFlags(line, release);
  if (typeof flags === 'string') {
    failToStart(ctx, flags);
    return;
  }
  const times = getLeaseTimes(flags);
  ctx.state = {
    ...ctx.state,
    flags,
    failure: null,
    startedAt: ctx.now,
    election: { ...election, times },
  };
  if (flags['leader-elect']) startCampaign(ctx);
  else {
    leadWithoutElection(ctx);
    startControllers(manager, ctx);
  }
}

/** Only the controllers affected by an event are run, so idle ones cost nothing. */
function handleEvent(manager: WiredManager, ctx: ManagerContext): void {
  if (handleElectionTimer(ctx) !== null || delayWatchEvents(ctx)) return;
  const { body } = ctx.event;
  if (body.type === 'WAKE_UP') startWokenControllers(manager, ctx);
  else if (body.type === 'SYNC' || body.type === 'QUEUE') {
    const controller = findController(manager, body);
    if (body.type === 'SYNC') beginSync(ctx, controller);
    else promoteDelayedKeys(ctx, controller);
    runWorkers(ctx, controller);
  } else if ('ticket' in body) {
    const controller = findController(manager, (body as ExternalReply).ticket);
    handleExternalReply(ctx, controller, body as ExternalReply);
    runWorkers(ctx, controller);
  } else
    for (const controller of body.type === 'RESYNC'
      ? resync(manager, ctx)
      : handleApiMessage(manager, ctx))
      runWorkers(ctx, controller);
}

/** Returns the affected controllers. */
function handleApiMessage(manager: WiredManager, ctx: ManagerContext): Iterable<Controller> {
  if (manager.collector?.handleEvent(ctx)) return [manager.collector.controller];
  const { informers } = ctx.state.connection;
  const received = handleDelayedClientEvent(ctx);
  const { type } = ctx.event.body;
  const hasListed =
    type !== 'ApiWatch' && type !== 'DELAYED_WATCH' && ctx.state.connection.informers !== informers;
  const affected = new Set(hasListed ? manager.controllers : []);
  for (const response of received?.results ?? []) handleResponse(manager, ctx, response, affected);
  for (const change of received?.changes ?? []) dispatchChange(manager, ctx, change, affected);
  return affected;
}

function handleResponse(
  manager: WiredManager,
  ctx: ManagerContext,
  response: ApiResult,
  affected: Set<Controller>,
): void {
  const election = handleElectionResult(ctx, response);
  if (election === 'elected') startControllers(manager, ctx);
  if (election !== null || handleRecorderResult(ctx, response)) return;
  const controller = findController(manager, response.what);
  handleSyncResponse(ctx, controller, response);
  affected.add(controller);
}

/**
 * The period is between one and two times --min-resync-period, randomized at each start
 * (ResyncPeriod). Informers use at least one second.
 */
function scheduleResync(ctx: ManagerContext): void {
  const { flags, seed, starts } = ctx.state;
  const period =
    flags['min-resync-period'] * (1 + randomFraction(seed, `${ctx.self}/resync`, starts));
  if (period > 0)
    setProcessTimer(ctx, 'resync', Math.max(Math.round(period), 1_000_000), { type: 'RESYNC' });
}

/** Replays the cache contents as no-op updates. The server is not contacted. */
function resync(manager: WiredManager, ctx: ManagerContext): Iterable<Controller> {
  addNote(ctx, 'resync', {});
  for (const [informer, { objects }] of ctx.state.connection.informers)
    for (const subscriber of manager.subscribers.get(informer) ?? []) {
      // The garbage collector opts out of resyncs (garbagecollector.go, ResourceResyncTime).
      if (subscriber.controller === manager.collector?.controller) continue;
      for (const object of objects.values())
        notify(ctx, subscriber, { informer, type: 'updated', object, before: object });
    }
  scheduleResync(ctx);
  return manager.controllers;
}

/** Returns the controller named in a timer or request body. */
function findController(manager: WiredManager, body: Body): Controller {
  const { controller } = body as ControllerBody;
  const match = manager.controllersByName.get(controller);
  if (match === undefined) failInvariant(`${controller} is a controller`);
  return match;
}

const getRequiredCaches = memoizeByIdentity(
  ({ eventHandlers, readOnlyCaches = [] }: Controller) =>
    [...Object.keys(eventHandlers), ...readOnlyCaches] as readonly CacheName[],
);

function listEnabledControllers(manager: WiredManager, { state }: ManagerContext): Controller[] {
  return manager.controllers.filter(
    ({ name, requiredFlag, wakesOn }) =>
      (requiredFlag === undefined || state.flags[requiredFlag]) &&
      (wakesOn === undefined || state.wakeUps?.includes(wakesOn)) &&
      manager.isEnabled(name, state.flags, state.release),
  );
}

function createControllerState(
  ctx: ManagerContext,
  { workers, memory, limiter, period }: Controller,
) {
  const idle = Array.from(
    { length: Math.min(resolveNumberSetting(ctx, workers), MAX_WORKERS) },
    () => IDLE_WORKER,
  );
  const queue =
    period === undefined
      ? createWorkQueue(limiter)
      : addKey(createWorkQueue(limiter), PERIODIC_KEY);
  const because = SortedMap.of<AppendList<EventId>>();
  return { queue, because, delayedKeysCheckAt: 0, workers: idle, memory, throttle: 0, syncs: 0 };
}

function createOwnerIndex(caches: readonly CacheName[]): OwnerIndex {
  return OrderedMap.of(caches.map((name) => [name, SortedMap.of()]));
}

/** A controller that starts late sees the objects that are already cached as added. */
function startWokenControllers(manager: WiredManager, ctx: ManagerContext): void {
  if (!isLeading(ctx.state)) return;
  for (const controller of listEnabledControllers(manager, ctx)) {
    const { controllers, connection } = ctx.state;
    if (controllers.has(controller.name)) continue;
    const caches = getRequiredCaches(controller);
    ctx.state = {
      ...ctx.state,
      controllers: controllers.with(controller.name, createControllerState(ctx, controller)),
      controlled: OrderedMap.of([...createOwnerIndex(caches), ...ctx.state.controlled]),
    };
    const shared = caches.map((name) => [name, { ...RESOURCES[name], query: '' }] as const);
    for (const [informer, options] of [
      ...shared,
      ...Object.entries(controller.privateInformers ?? {}),
    ]) {
      const cached = connection.informers.get(informer)?.objects;
      if (cached === undefined) startInformer(ctx, informer, options);
      for (const object of cached?.values() ?? [])
        notify(ctx, createSubscriber(controller, informer), {
          informer,
          type: 'added',
          object,
          before: null,
        });
    }
    runWorkers(ctx, controller);
  }
}

/** Only the leader has caches and controllers (app/controllermanager.go, Run). */
function startControllers(manager: WiredManager, ctx: ManagerContext): void {
  const { hosting, flags, release } = ctx.state;
  if (hosting) {
    const names = manager.controllers.map(({ name }) => name);
    const enabled = names.filter((name) => manager.isEnabled(name, flags, release));
    const disabled = names.filter((name) => !enabled.includes(name));
    addNote(ctx, 'controllersStarted', { error: hosting.controllerError, enabled, disabled });
    if (hosting.controllerError !== '') return;
  }
  const running = listEnabledControllers(manager, ctx);
  const watchedCaches = new Set(running.flatMap(getRequiredCaches));
  const controllers = running.map(
    (controller) => [controller.name, createControllerState(ctx, controller)] as const,
  );
  ctx.state = {
    ...ctx.state,
    controllers: OrderedMap.of(controllers),
    controlled: createOwnerIndex([...watchedCaches]),
  };
  const hasCollector = running.some((candidate) => candidate === manager.collector?.controller);
  const standsIn = Object.values(RESOURCES);
  for (const name of watchedCaches)
    startInformer(ctx, name, {
      ...RESOURCES[name],
      query: '',
      ...(name === 'namespaces' && hasCollector && { standsIn }),
    });
  for (const { privateInformers = {} } of running)
    for (const [name, watchSpec] of Object.entries(privateInformers))
      if (!ctx.state.connection.informers.has(name)) startInformer(ctx, name, watchSpec);
  scheduleResync(ctx);
}

/** Passes a change to the controllers that watch its cache. */
function dispatchChange(
  manager: WiredManager,
  ctx: ManagerContext,
  change: InformerChange,
  affected: Set<Controller>,
): void {
  const subscribers = manager.subscribers.get(change.informer);
  if (subscribers !== undefined)
    updateState(ctx, { controlled: updateOwnerIndex(ctx.state.controlled, change) });
  for (const subscriber of subscribers ?? manager.privateSubscribers) {
    const before = ctx.state;
    notify(ctx, subscriber, change);
    if (ctx.state !== before) affected.add(subscriber.controller);
  }
}

function notify(
  ctx: ManagerContext,
  { name, handle, needs }: Subscriber,
  change: InformerChange,
): void {
  const { connection, controllers } = ctx.state;
  if (needs !== undefined && connection.informers.get(needs)?.objects.size === 0) return;
  if (controllers.has(name)) handle?.(change, new EventHandlerContext(ctx, name));
}

/**
 * This is a class because one instance is created per controller per change: it has two fields and
 * no closures.
 */
class EventHandlerContext implements ControllerContext {
  constructor(
    private readonly ctx: ManagerContext,
    private readonly name: string,
  ) {}
  get now() {
    return this.ctx.now;
  }
  get event() {
    return this.ctx.event.id;
  }
  get epoch() {
    return this.ctx.state.epoch;
  }
  get release() {
    return this.ctx.state.release;
  }
  get flags() {
    return this.ctx.state.flags;
  }
  get caches() {
    return getCaches(this.ctx);
  }
  get memory() {
    return getControllerState(this.ctx, this.name).memory;
  }
  updateMemory(change: (memory: unknown) => unknown): void {
    updateControllerMemory(this.ctx, this.name, change);
  }
  enqueue(key: string, after = 0): void {
    enqueueKey(this.ctx, this.name, key, after);
  }
}

/** Moves delayed keys that are due into the queue. */
function promoteDelayedKeys(ctx: ManagerContext, { name }: Controller): void {
  setControllerState(ctx, name, {
    queue: promoteDueKeys(getControllerState(ctx, name).queue, ctx.now),
  });
}

/**
 * Starts workers once all of the controller's caches have synced (WaitForNamedCacheSync), and sets
 * the timer for delayed keys.
 */
function runWorkers(ctx: ManagerContext, controller: Controller): void {
  const { name } = controller;
  if (ctx.state.controllers.get(name) === undefined) return;
  const { informers } = ctx.state.connection;
  const hasWork = getControllerState(ctx, name).queue.waiting.length > 0;
  // The garbage collector goes on without a resource that --runtime-config has turned off.
  const isDispensable = (cache: string) =>
    ctx.state.hosting !== undefined &&
    name === 'garbage-collector-controller' &&
    (informers.get(cache)?.failures ?? 0) > 1;
  if (
    hasWork &&
    getRequiredCaches(controller).every(
      (cache) => informers.get(cache)?.hasSynced || isDispensable(cache),
    ) &&
    (!controller.privateInformers ||
      Object.keys(controller.privateInformers).every((cache) => informers.get(cache)?.hasSynced)) &&
    !controller.isWaitingForPrivateInformers?.(new EventHandlerContext(ctx, name))
  )
    assignIdleWorkers(ctx, controller);
  const { queue, delayedKeysCheckAt } = getControllerState(ctx, name);
  const next = queue.delayed[0]?.at ?? 0;
  if (next === 0 || next === delayedKeysCheckAt) return;
  const body: ControllerBody = { type: 'QUEUE', controller: name };
  setControllerState(ctx, name, { delayedKeysCheckAt: next });
  setProcessTimer(ctx, `queue/${name}`, Math.max(0, next - ctx.now), body);
}

interface ManagerReplica extends Pick<ControllersState, 'name' | 'line'> {
  /** Name of the Lease in kube-system. */
  readonly lease: string;
  readonly credentials: Credentials;
}

/** Returns the state of a manager replica before its first start. */
export function createManagerState(
  { name, line, lease, credentials }: ManagerReplica,
  kube: KubeSpec,
  seed: number,
): ControllersState {
  return {
    ...createProcessState(kube.epoch, seed),
    name,

    release: kube.release,
    line,
    syncTime: {},
    flags: parseManagerFlags({}, kube.release) as ManagerFlags, // the defaults are valid
    failure: null,
    node: '',
    startsOfEarlierPods: 0,
    startedAt: 0,
    connection: createConnection(
      credentials,
      getApiServerIds(kube),
      getNearestApiServerIndex(kube, name),
    ),
    election: createElection(name, lease),
    recorder: createRecorder({ component: lease }),
    controlled: OrderedMap.of(),
    controllers: OrderedMap.of(),
  };
}

const viewCache = new WeakMap<ControllersState, ControllersView>();

export function buildControllersView(
  id: string,
  state: ControllersState,
  custom: readonly { readonly name: string }[] = [],
): ControllersView {
  const cached = viewCache.get(state);
  if (cached !== undefined) return cached;
  const { name, status, controllers, connection } = state;
  const view: ControllersView = {
    kind: 'controllers',
    id,
    line: state.line,
    failure: state.failure?.why ?? '',
    name,
    status,
    isLeading: isLeading(state),
    controllers: [...controllers].map(([name, { queue, workers }]) => ({
      name,
      ...(custom.some((rule) => rule.name === name) && { isCustom: true as const }),
      waiting: queue.waiting,
      delayed: queue.delayed,
      workers: workers.map(({ stage, syncing }) => ({ stage, key: syncing?.key ?? '' })),
    })),
    ...(custom.length > 0 && { customNames: custom.map((rule) => rule.name) }),
    caches: [...connection.informers].map(([name, { objects, version, lastReceivedAt }]) => ({
      name,
      objects: objects.size,
      version,
      heardAt: lastReceivedAt,
    })),
  };
  viewCache.set(state, view);
  return view;
}
