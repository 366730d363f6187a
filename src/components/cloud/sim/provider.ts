import { broken } from '../../../kernel/assert';
import type { Body, Component, EntityId, EventId } from '../../../kernel/types';
import { note, type Turn, wake } from '../../../kube/daemon';
import { askParty, type Sync } from '../../controllers/sim/machinery/syncing';
import type { Reply } from '../../controllers/types';
import {
  type CallName,
  type Calls,
  type CloudCall,
  type CloudReply,
  type LoggedCall,
  type Machine,
  type Powered,
  PROVIDER,
  type ProviderState,
  type Terms,
  wareOf,
} from '../types';

/** The provider: nobody's in particular, so its times and the words of its errors are our own. */

const PATIENCE = 30_000_000;
const MOST_CALLS = 24;

/** A sync's question to the provider. `body` holds only if there is no `error`. */
export function* askCloud<C extends CallName>(
  call: C,
  given: Calls[C][0],
): Sync<Reply & { readonly body: Calls[C][1] }> {
  const { service, targetNode, name } = given as Readonly<Record<string, string>>;
  const question: CloudCall = {
    type: 'CloudCall',
    call,
    about: service ?? targetNode ?? name ?? '',
    given,
  };
  return (yield* askParty(PROVIDER, question, PATIENCE)) as Reply & { readonly body: Calls[C][1] };
}

type ProviderTurn = Turn<ProviderState>;

interface Work extends Body {
  readonly asked: CloudCall;
  readonly from: EntityId;
  readonly arrival: EventId;
}

interface NewTerms extends Body {
  readonly terms: Partial<Terms>;
}

export const provider: Component<ProviderState> = {
  react(state, event) {
    const turn: ProviderTurn = { now: event.at, event, self: event.to, state, effects: [] };
    const { body } = event;
    if (body.type === 'CloudCall') accept(turn, body as CloudCall);
    else if (body.type === 'WORK') answer(turn, body as Work);
    else if (body.type === 'POWER') power(turn, body as Powered);
    else if (body.type === 'DELETE') scrap(turn, (body as Powered).machine);
    else if (body.type === 'TERMS') changeTerms(turn, (body as NewTerms).terms);
    else if (event.kind === 'action') broken(`the provider knows ${body.type}`);
    return [turn.state, turn.effects];
  },
};

function set(turn: ProviderTurn, change: Partial<ProviderState>): null {
  turn.state = { ...turn.state, ...change };
  return null;
}

/** What is done to a machine, a ware or the whole provider is a cause of later answers about it. */
function blame(turn: ProviderTurn, topics: readonly string[]): void {
  const now = Object.fromEntries(topics.map((topic) => [topic, turn.event.id]));
  set(turn, { changedBy: { ...turn.state.changedBy, ...now } });
}

function changeTerms(turn: ProviderTurn, change: Partial<Terms>): void {
  const { terms } = turn.state;
  const rights = { ...terms.rights, ...change.rights };
  set(turn, { terms: { ...terms, ...change, rights, quota: { ...terms.quota, ...change.quota } } });
  blame(turn, Object.keys({ ...change, ...change.rights, ...change.quota }));
}

function changing<T extends { readonly name: string }>(
  all: readonly T[],
  name: string,
  change: Partial<T>,
): T[] {
  return all.map((one) => (one.name === name ? { ...one, ...change } : one));
}

function named<T extends { readonly name: string }>(
  all: readonly T[],
  name: string,
): T | undefined {
  return all.find((one) => one.name === name);
}

function become(turn: ProviderTurn, machine: string, state: Machine['state']): void {
  set(turn, { machines: changing(turn.state.machines, machine, { state }) });
  blame(turn, [`machines/${machine}`]);
  note(turn, 'machine', { machine, state });
}

function power(turn: ProviderTurn, { machine, isOn }: Powered): void {
  const runs = named(turn.state.machines, machine)?.state === 'running';
  if (isOn !== runs) become(turn, machine, isOn ? 'running' : 'shutdown');
}

/** Its volumes come free; routes and load balancers point at it until somebody says otherwise. */
function scrap(turn: ProviderTurn, name: string): void {
  if (!existing(turn, { name, providerID: '' })) return;
  become(turn, name, 'deleted');
  const { routes, volumes } = turn.state;
  set(turn, {
    routes: routes.map((one) => (one.targetNode === name ? { ...one, blackhole: true } : one)),
    volumes: volumes.map((one) => (one.attachedTo === name ? { ...one, attachedTo: '' } : one)),
  });
}

function accept(turn: ProviderTurn, asked: CloudCall): void {
  const { id: arrival, from, at } = turn.event;
  const { terms, calls, loadBalancers, volumes } = turn.state;
  const { call, about } = asked;
  // A trial on a copy tells whether there is anything to build: refusals and repetitions are quick.
  const trial = { ...turn };
  resultOf(trial, asked);
  const builds =
    trial.state.loadBalancers.length > loadBalancers.length ||
    (trial.state.volumes !== volumes && call !== 'DeleteVolume');
  const logged: LoggedCall = {
    call,
    about,
    ware: wareOf(call),
    from,
    event: arrival,
    at,
    answer: null,
  };
  set(turn, { calls: [...calls, logged].slice(-MOST_CALLS) });
  const work: Work = { type: 'WORK', asked, from, arrival };
  wake(turn, `work/${arrival}`, terms.latency + (builds ? terms.provisioning : 0), work);
}

function answer(turn: ProviderTurn, { asked, from, arrival }: Work): void {
  const { call, about, ticket } = asked;
  const result = resultOf(turn, asked);
  const { code, error, body } =
    result instanceof Refusal ? { ...result, body: null } : { code: 200, error: '', body: result };
  const said =
    error || (typeof body === 'boolean' ? String(body) : body && 'ip' in body ? body.ip : 'ok');
  const { calls, changedBy } = turn.state;
  const answer = { code, said, event: turn.event.id, at: turn.now };
  set(turn, {
    calls: calls
      .filter((one) => one.call !== call || one.about !== about || one.answer?.said !== said)
      .map((one) => (one.event === arrival ? { ...one, answer } : one)),
  });
  const ware = wareOf(call);
  const causes = (code === 503 ? ['outage'] : [ware, `${ware}/${about}`]).flatMap(
    (topic) => changedBy[topic] ?? [],
  );
  const reply: CloudReply = { type: 'CloudReply', call, about, ticket, code, error, body, said };
  turn.effects.push({ kind: 'send', to: from, body: reply, causes: causes.sort((a, b) => a - b) });
}

class Refusal {
  constructor(
    readonly code: number,
    readonly error: string,
  ) {}
}

/** cloud.go, InstanceNotFound. */
const NO_INSTANCE = new Refusal(404, 'instance not found');

/** What an account hears that is shown only what it has a right to. It can change nothing. */
const UNSEEN: { readonly [C in CallName]?: Calls[C][1] | Refusal } = {
  InstanceExists: false,
  InstanceShutdown: NO_INSTANCE,
  InstanceMetadata: NO_INSTANCE,
  ListRoutes: [],
  ListVolumes: [],
  GetLoadBalancer: false,
};

function resultOf(turn: ProviderTurn, { call, given }: CloudCall): Calls[CallName][1] | Refusal {
  const { outage, rights } = turn.state.terms;
  if (outage) return new Refusal(503, 'the provider is unavailable');
  const right = rights[wareOf(call)] ?? 'granted';
  if (right === 'granted') return RULES[call](turn, given as never); // `askCloud` pairs them
  const denied = new Refusal(403, `the account may not call ${call}`);
  return right === 'hidden' ? (UNSEEN[call] ?? denied) : denied;
}

function existing({ state }: ProviderTurn, { name, providerID }: Calls['InstanceExists'][0]) {
  const found = providerID
    ? state.machines.find((one) => one.providerID === providerID)
    : named(state.machines, name);
  return found?.state === 'running' || found?.state === 'shutdown' ? found : undefined;
}

function overQuota({ state }: ProviderTurn, ware: keyof Terms['quota']): Refusal | null {
  const most = state.terms.quota[ware] ?? Number.POSITIVE_INFINITY;
  return state[ware].length < most
    ? null
    : new Refusal(429, `quota exceeded: ${ware} (limit ${most})`);
}

/** Of the range that RFC 5737 keeps for examples. */
const ADDRESSES = Array.from({ length: 245 }, (_, i) => `203.0.113.${i + 10}`);

const RULES: {
  readonly [C in CallName]: (turn: ProviderTurn, given: Calls[C][0]) => Calls[C][1] | Refusal;
} = {
  InstanceExists: (turn, given) => existing(turn, given) !== undefined,
  InstanceShutdown(turn, given) {
    const machine = existing(turn, given);
    return machine ? machine.state === 'shutdown' : NO_INSTANCE;
  },
  InstanceMetadata: (turn, given) => existing(turn, given) ?? NO_INSTANCE,

  ListRoutes: ({ state }) => state.routes,
  CreateRoute(turn, route) {
    const { routes } = turn.state;
    const { targetNode: name, destinationCIDR } = route;
    if (!existing(turn, { name, providerID: '' })) return NO_INSTANCE;
    const there = routes.find((one) => one.destinationCIDR === destinationCIDR);
    if (there)
      return there.targetNode === name
        ? null
        : new Refusal(409, `${destinationCIDR} has a route already`);
    return (
      overQuota(turn, 'routes') ??
      set(turn, { routes: [...routes, { targetNode: name, destinationCIDR }] })
    );
  },
  DeleteRoute: (turn, { targetNode, destinationCIDR }) =>
    set(turn, {
      routes: turn.state.routes.filter(
        (one) => one.targetNode !== targetNode || one.destinationCIDR !== destinationCIDR,
      ),
    }),

  GetLoadBalancer: ({ state }, { name }) => named(state.loadBalancers, name) !== undefined,
  EnsureLoadBalancer(turn, wanted) {
    const all = turn.state.loadBalancers;
    const there = named(all, wanted.name);
    const isFree = (ip: string) => all.every((one) => one === there || one.ip !== ip);
    const ip = wanted.ip || there?.ip || ADDRESSES.find(isFree);
    if (!ip || !isFree(ip)) return new Refusal(409, `${ip ?? 'every address'} is in use`);
    const made = { ...wanted, ip };
    const refusal = there ? null : overQuota(turn, 'loadBalancers');
    if (refusal) return refusal;
    set(turn, { loadBalancers: there ? changing(all, made.name, made) : [...all, made] });
    return made;
  },
  UpdateLoadBalancer: (turn, { name, hosts }) =>
    named(turn.state.loadBalancers, name)
      ? set(turn, { loadBalancers: changing(turn.state.loadBalancers, name, { hosts }) })
      : new Refusal(404, 'load balancer not found'),
  EnsureLoadBalancerDeleted: (turn, { name }) =>
    set(turn, { loadBalancers: turn.state.loadBalancers.filter((one) => one.name !== name) }),

  ListVolumes: ({ state }) => state.volumes,
  CreateVolume(turn, wanted) {
    const { volumes } = turn.state;
    const settled = named(volumes, wanted.name) ?? overQuota(turn, 'volumes');
    if (settled) return settled;
    const made = { ...wanted, attachedTo: '' };
    set(turn, { volumes: [...volumes, made] });
    return made;
  },
  DeleteVolume(turn, { name }) {
    const { volumes } = turn.state;
    const user = named(volumes, name)?.attachedTo;
    if (user) return new Refusal(409, `volume ${name} is attached to ${user}`);
    return set(turn, { volumes: volumes.filter((one) => one.name !== name) });
  },
  ControllerPublishVolume(turn, { name, machine }) {
    const volume = named(turn.state.volumes, name);
    const host = existing(turn, { name: machine, providerID: '' });
    if (!volume) return new Refusal(404, 'volume not found');
    if (!host) return NO_INSTANCE;
    const { attachedTo, zone } = volume;
    if (attachedTo === machine) return null;
    if (attachedTo) return new Refusal(409, `volume ${name} is attached to ${attachedTo}`);
    if (zone && zone !== host.zone) return new Refusal(409, `volume ${name} is in zone ${zone}`);
    return set(turn, { volumes: changing(turn.state.volumes, name, { attachedTo: machine }) });
  },
  ControllerUnpublishVolume: (turn, { name, machine }) =>
    named(turn.state.volumes, name)?.attachedTo === machine
      ? set(turn, { volumes: changing(turn.state.volumes, name, { attachedTo: '' }) })
      : null,
};
