/**
 * A generic cloud provider. It models no real one, so its timings and error messages are Orrery's
 * own.
 */

import { failInvariant } from '../../base/kernel/assert';
import type { Body, Component, EntityId, EventId } from '../../base/kernel/types';
import { addNote, type EventContext, setProcessTimer } from '../../kube/api/processLifecycle';
import type { ProviderSettings } from '../../kube/config/cloudSpec';
import { callExternalService, type SyncTask } from '../../kube/controller-runtime/controller';
import type { ExternalResponse } from '../../kube/controller-runtime/types';
import {
  type CloudCall,
  type CloudCallName,
  type CloudCalls,
  type CloudMachine,
  type CloudReply,
  getCallResourceType,
  type LoggedCall,
  type PowerChanged,
  PROVIDER_ID,
  type ProviderState,
} from './types';

const CALL_TIMEOUT_MICROS = 30_000_000;
const MAX_LOGGED_CALLS = 24;

/** Calls the provider from a sync. `body` is valid only if there is no `error`. */
export function* callCloud<C extends CloudCallName>(
  call: C,
  args: CloudCalls[C][0],
): SyncTask<ExternalResponse & { readonly body: CloudCalls[C][1] }> {
  const { service, targetNode, name } = args as Readonly<Record<string, string>>;
  const message: CloudCall = {
    type: 'CloudCall',
    call,
    about: service ?? targetNode ?? name ?? '',
    given: args,
  };
  return (yield* callExternalService(
    PROVIDER_ID,
    message,
    CALL_TIMEOUT_MICROS,
  )) as ExternalResponse & { readonly body: CloudCalls[C][1] };
}

type ProviderContext = EventContext<ProviderState>;

interface PendingWork extends Body {
  readonly asked: CloudCall;
  readonly from: EntityId;
  readonly arrival: EventId;
}

interface SettingsChange extends Body {
  readonly terms: Partial<ProviderSettings>;
}

export const cloudProvider: Component<ProviderState> = {
  react(state, event) {
    const ctx: ProviderContext = { now: event.at, event, self: event.to, state, effects: [] };
    const { body } = event;
    if (body.type === 'CloudCall') acceptCall(ctx, body as CloudCall);
    else if (body.type === 'WORK') completeCall(ctx, body as PendingWork);
    else if (body.type === 'POWER') onPowerChanged(ctx, body as PowerChanged);
    else if (body.type === 'DELETE') deleteMachine(ctx, (body as PowerChanged).machine);
    else if (body.type === 'TERMS') changeSettings(ctx, (body as SettingsChange).terms);
    else if (event.kind === 'action') failInvariant(`the provider knows ${body.type}`);
    return [ctx.state, ctx.effects];
  },
};

function updateState(ctx: ProviderContext, change: Partial<ProviderState>): null {
  ctx.state = { ...ctx.state, ...change };
  return null;
}

/**
 * Records the current event as a cause of later responses about a machine, a resource type or the
 * whole provider.
 */
function recordCause(ctx: ProviderContext, topics: readonly string[]): void {
  const causes = Object.fromEntries(topics.map((topic) => [topic, ctx.event.id]));
  updateState(ctx, { changedBy: { ...ctx.state.changedBy, ...causes } });
}

function changeSettings(ctx: ProviderContext, change: Partial<ProviderSettings>): void {
  const { terms } = ctx.state;
  const rights = { ...terms.rights, ...change.rights };
  updateState(ctx, {
    terms: { ...terms, ...change, rights, quota: { ...terms.quota, ...change.quota } },
  });
  recordCause(ctx, Object.keys({ ...change, ...change.rights, ...change.quota }));
}

function updateByName<T extends { readonly name: string }>(
  items: readonly T[],
  name: string,
  change: Partial<T>,
): T[] {
  return items.map((item) => (item.name === name ? { ...item, ...change } : item));
}

function findByName<T extends { readonly name: string }>(
  items: readonly T[],
  name: string,
): T | undefined {
  return items.find((item) => item.name === name);
}

function setMachineState(
  ctx: ProviderContext,
  machine: string,
  state: CloudMachine['state'],
): void {
  const { machines, stoppedAt } = ctx.state;
  if (stoppedAt && findByName(machines, machine)?.state === 'running')
    updateState(ctx, { stoppedAt: { ...stoppedAt, [machine]: ctx.now } });
  updateState(ctx, { machines: updateByName(machines, machine, { state }) });
  recordCause(ctx, [`machines/${machine}`]);
  addNote(ctx, 'machine', { machine, state });
}

function onPowerChanged(ctx: ProviderContext, { machine, isOn }: PowerChanged): void {
  const isRunning = findByName(ctx.state.machines, machine)?.state === 'running';
  if (isOn !== isRunning) setMachineState(ctx, machine, isOn ? 'running' : 'shutdown');
}

/**
 * The machine's volumes are detached. Routes and load balancers keep pointing at it until a
 * controller changes them.
 */
function deleteMachine(ctx: ProviderContext, name: string): void {
  if (!findMachine(ctx, { name, providerID: '' })) return;
  setMachineState(ctx, name, 'deleted');
  const { routes, volumes } = ctx.state;
  updateState(ctx, {
    routes: routes.map((item) => (item.targetNode === name ? { ...item, blackhole: true } : item)),
    volumes: volumes.map((item) => (item.attachedTo === name ? { ...item, attachedTo: '' } : item)),
  });
}

function acceptCall(ctx: ProviderContext, cloudCall: CloudCall): void {
  const { id: arrival, from, at } = ctx.event;
  const { terms, calls, loadBalancers, volumes } = ctx.state;
  const { call, about } = cloudCall;
  // A dry run on a copy shows whether anything must be provisioned. Errors and repeated calls
  // respond quickly.
  const dryRun = { ...ctx };
  executeCall(dryRun, cloudCall);
  const needsProvisioning =
    dryRun.state.loadBalancers.length > loadBalancers.length ||
    (dryRun.state.volumes !== volumes && call !== 'DeleteVolume');
  const logged: LoggedCall = {
    call,
    about,
    ware: getCallResourceType(call),
    from,
    event: arrival,
    at,
    answer: null,
  };
  updateState(ctx, { calls: [...calls, logged].slice(-MAX_LOGGED_CALLS) });
  const work: PendingWork = { type: 'WORK', asked: cloudCall, from, arrival };
  setProcessTimer(
    ctx,
    `work/${arrival}`,
    terms.latency + (needsProvisioning ? terms.provisioning : 0),
    work,
  );
}

function completeCall(
  ctx: ProviderContext,
  { asked: cloudCall, from, arrival }: PendingWork,
): void {
  const { call, about, ticket } = cloudCall;
  const result = executeCall(ctx, cloudCall);
  const { code, error, body } =
    result instanceof CloudError
      ? { ...result, body: null }
      : { code: 200, error: '', body: result };
  const summary =
    error || (typeof body === 'boolean' ? String(body) : body && 'ip' in body ? body.ip : 'ok');
  const { calls, changedBy } = ctx.state;
  const answer = { code, said: summary, event: ctx.event.id, at: ctx.now };
  updateState(ctx, {
    calls: calls
      .filter(
        (loggedCall) =>
          loggedCall.call !== call ||
          loggedCall.about !== about ||
          loggedCall.answer?.said !== summary,
      )
      .map((loggedCall) => (loggedCall.event === arrival ? { ...loggedCall, answer } : loggedCall)),
  });
  const resourceType = getCallResourceType(call);
  const causes = (code === 503 ? ['outage'] : [resourceType, `${resourceType}/${about}`]).flatMap(
    (topic) => changedBy[topic] ?? [],
  );
  const reply: CloudReply = {
    type: 'CloudReply',
    call,
    about,
    ticket,
    code,
    error,
    body,
    said: summary,
  };
  ctx.effects.push({ kind: 'send', to: from, body: reply, causes: causes.sort((a, b) => a - b) });
}

class CloudError {
  constructor(
    readonly code: number,
    readonly error: string,
  ) {}
}

/** cloud.go, InstanceNotFound. */
const INSTANCE_NOT_FOUND = new CloudError(404, 'instance not found');

/** Results for an account from which a resource type is hidden. It cannot change anything. */
const HIDDEN_RESULTS: { readonly [C in CloudCallName]?: CloudCalls[C][1] | CloudError } = {
  InstanceExists: false,
  InstanceShutdown: INSTANCE_NOT_FOUND,
  InstanceMetadata: INSTANCE_NOT_FOUND,
  ListRoutes: [],
  ListVolumes: [],
  GetLoadBalancer: false,
};

function executeCall(
  ctx: ProviderContext,
  { call, given: args }: CloudCall,
): CloudCalls[CloudCallName][1] | CloudError {
  const { outage, rights } = ctx.state.terms;
  if (outage) return new CloudError(503, 'the provider is unavailable');
  const right = rights[getCallResourceType(call)] ?? 'granted';
  if (right === 'granted') return CALL_HANDLERS[call](ctx, args as never); // `callCloud` pairs each call with its argument type
  const denied = new CloudError(403, `the account may not call ${call}`);
  return right === 'hidden' ? (HIDDEN_RESULTS[call] ?? denied) : denied;
}

function findMachine(
  { state }: ProviderContext,
  { name, providerID }: CloudCalls['InstanceExists'][0],
) {
  const machine = providerID
    ? state.machines.find((candidate) => candidate.providerID === providerID)
    : findByName(state.machines, name);
  return machine?.state === 'running' || machine?.state === 'shutdown' ? machine : undefined;
}

function checkQuota(
  { state }: ProviderContext,
  resourceType: keyof ProviderSettings['quota'],
): CloudError | null {
  const max = state.terms.quota[resourceType] ?? Number.POSITIVE_INFINITY;
  return state[resourceType].length < max
    ? null
    : new CloudError(429, `quota exceeded: ${resourceType} (limit ${max})`);
}

/** From the range that RFC 5737 reserves for documentation. */
const LOAD_BALANCER_ADDRESSES = Array.from({ length: 245 }, (_, i) => `203.0.113.${i + 10}`);

const CALL_HANDLERS: {
  readonly [C in CloudCallName]: (
    ctx: ProviderContext,
    args: CloudCalls[C][0],
  ) => CloudCalls[C][1] | CloudError;
} = {
  InstanceExists: (ctx, args) => findMachine(ctx, args) !== undefined,
  InstanceShutdown(ctx, args) {
    const machine = findMachine(ctx, args);
    return machine ? machine.state === 'shutdown' : INSTANCE_NOT_FOUND;
  },
  InstanceMetadata: (ctx, args) => findMachine(ctx, args) ?? INSTANCE_NOT_FOUND,

  ListRoutes: ({ state }) => state.routes,
  CreateRoute(ctx, route) {
    const { routes } = ctx.state;
    const { targetNode: name, destinationCIDR } = route;
    if (!findMachine(ctx, { name, providerID: '' })) return INSTANCE_NOT_FOUND;
    const current = routes.find((other) => other.destinationCIDR === destinationCIDR);
    if (current)
      return current.targetNode === name
        ? null
        : new CloudError(409, `${destinationCIDR} has a route already`);
    return (
      checkQuota(ctx, 'routes') ??
      updateState(ctx, { routes: [...routes, { targetNode: name, destinationCIDR }] })
    );
  },
  DeleteRoute: (ctx, { targetNode, destinationCIDR }) =>
    updateState(ctx, {
      routes: ctx.state.routes.filter(
        (item) => item.targetNode !== targetNode || item.destinationCIDR !== destinationCIDR,
      ),
    }),

  GetLoadBalancer: ({ state }, { name }) => findByName(state.loadBalancers, name) !== undefined,
  EnsureLoadBalancer(ctx, desired) {
    const balancers = ctx.state.loadBalancers;
    const current = findByName(balancers, desired.name);
    const isFree = (ip: string) =>
      balancers.every((balancer) => balancer === current || balancer.ip !== ip);
    const ip = desired.ip || current?.ip || LOAD_BALANCER_ADDRESSES.find(isFree);
    if (!ip || !isFree(ip)) return new CloudError(409, `${ip ?? 'every address'} is in use`);
    const created = { ...desired, ip };
    const quotaError = current ? null : checkQuota(ctx, 'loadBalancers');
    if (quotaError) return quotaError;
    updateState(ctx, {
      loadBalancers: current
        ? updateByName(balancers, created.name, created)
        : [...balancers, created],
    });
    return created;
  },
  UpdateLoadBalancer: (ctx, { name, hosts }) =>
    findByName(ctx.state.loadBalancers, name)
      ? updateState(ctx, { loadBalancers: updateByName(ctx.state.loadBalancers, name, { hosts }) })
      : new CloudError(404, 'load balancer not found'),
  EnsureLoadBalancerDeleted: (ctx, { name }) =>
    updateState(ctx, {
      loadBalancers: ctx.state.loadBalancers.filter((item) => item.name !== name),
    }),

  ListVolumes: ({ state }) => state.volumes,
  CreateVolume(ctx, desired) {
    const { volumes } = ctx.state;
    const existingOrError = findByName(volumes, desired.name) ?? checkQuota(ctx, 'volumes');
    if (existingOrError) return existingOrError;
    const created = { ...desired, attachedTo: '' };
    updateState(ctx, { volumes: [...volumes, created] });
    return created;
  },
  DeleteVolume(ctx, { name }) {
    const { volumes } = ctx.state;
    const attachedMachine = findByName(volumes, name)?.attachedTo;
    if (attachedMachine)
      return new CloudError(409, `volume ${name} is attached to ${attachedMachine}`);
    return updateState(ctx, { volumes: volumes.filter((volume) => volume.name !== name) });
  },
  ControllerExpandVolume(ctx, { name, bytes }) {
    const volume = findByName(ctx.state.volumes, name);
    if (!volume) return new CloudError(404, 'volume not found');
    if (bytes <= volume.bytes) return null;
    return updateState(ctx, { volumes: updateByName(ctx.state.volumes, name, { bytes }) });
  },
  ControllerPublishVolume(ctx, { name, machine }) {
    const volume = findByName(ctx.state.volumes, name);
    const host = findMachine(ctx, { name: machine, providerID: '' });
    if (!volume) return new CloudError(404, 'volume not found');
    if (!host) return INSTANCE_NOT_FOUND;
    const { attachedTo, zone } = volume;
    if (attachedTo === machine) return null;
    if (attachedTo) return new CloudError(409, `volume ${name} is attached to ${attachedTo}`);
    if (zone && zone !== host.zone) return new CloudError(409, `volume ${name} is in zone ${zone}`);
    return updateState(ctx, {
      volumes: updateByName(ctx.state.volumes, name, { attachedTo: machine }),
    });
  },
  ControllerUnpublishVolume: (ctx, { name, machine }) =>
    findByName(ctx.state.volumes, name)?.attachedTo === machine
      ? updateState(ctx, { volumes: updateByName(ctx.state.volumes, name, { attachedTo: '' }) })
      : null,
};
