import type { DroppedBody } from '../../kernel/effects';
import type { EventId, Micros } from '../../kernel/types';
import { keyOf } from '../../kube/api';
import { isLeading } from '../../kube/client/leaderElection';
import type { PersistentVolume, PersistentVolumeClaim } from '../../kube/storage';
import { sinceStart } from '../../kube/time';
import type { KubeEvent, KubeObject, Node, Service } from '../../kube/types';
import { isTrue } from '../apiserver/objects';
import type { Answers, Moment } from '../contract';
import type { ControllersState } from '../controllers/types';
import { idOf, plainly } from '../controllers/views/ownerChain';
import { balancerOf, every } from '../controllers/views/serviceViews';
import { type Run, runAt } from '../controllers/views/workloads';
import { runIndex } from '../noted';
import {
  type CloudCall,
  type CloudReply,
  PROVIDER,
  type ProviderState,
  type Terms,
  UNINITIALIZED,
  WARES,
  type Ware,
  wareOf,
  ZONAL,
} from './types';

/** Both sides of the provider's border: what etcd has, and what really exists. Nobody in the run sees both. */
export interface BorderView {
  readonly kind: 'border';
  readonly terms: Terms;
  /** The copy that leads, else the first; '' = there is none. */
  readonly manager: string;
  readonly isLed: boolean;
  /** Who asks for volumes. */
  readonly driver: 'csi' | 'in-tree' | 'nobody';
  readonly bands: readonly Band[];
  /** The newest Event in which a controller deletes a node, or complains of the provider. */
  readonly news: { readonly text: string; readonly at: Micros } | null;
}

export interface Band {
  readonly ware: Ware;
  /** Whoever asks the provider for this ware is running. */
  readonly isKept: boolean;
  readonly pairs: readonly Pair[];
  readonly last: Exchange | null;
  readonly calls: number;
  readonly refused: number;
}

/** An object, and what stands for it at the provider. */
export type Pair = readonly [inside: Thing, outside: Thing];

export interface Thing {
  /** Of an object that exists, its id in a frame. */
  readonly id: string;
  readonly name: string;
  readonly state: State;
  /** What its words name. */
  readonly facts: readonly string[];
}

/** Of a Node and a machine, a range and a route, a Service and a load balancer, a claim and a volume. */
export type State =
  | ('ready' | 'uninitialized' | 'notReady' | 'off' | 'unregistered' | 'deleted')
  | ('running' | 'unseen' | 'shutdown' | 'scrapped' | 'noMachine')
  | ('range' | 'unrouted' | 'noRange')
  | ('route' | 'blackhole' | 'noRoute')
  | ('served' | 'pending' | 'refused' | 'going' | 'noService')
  | ('balancer' | 'noBalancer')
  | ('bound' | 'unbound' | 'noClaim')
  | ('attached' | 'free' | 'noVolume');

/** A call that has reached the provider or was lost on its way, and its answer once that has come back. */
export interface Exchange extends Pick<CloudCall, 'call' | 'about'> {
  readonly at: Micros;
  readonly isLost: boolean;
  readonly answer: (Pick<CloudReply, 'code' | 'said'> & { readonly at: Micros }) | null;
}

export const answers = {
  kinds: ['provider', 'cloud'],
  questions: {},
  scenery: (moment, { figure }) => (figure === 'cloud' ? [[figure, borderAt(moment)]] : []),
} satisfies Answers;

export function borderAt(moment: Moment): BorderView {
  const run = runAt(moment);
  const stateOf = (id: string) => moment.world.entities.get(id)?.state;
  const provider = stateOf(PROVIDER) as ProviderState;
  const { cloud, storage } = moment.history.watched.cluster.kube ?? {};
  const copies = (cloud?.names ?? []).map((name) => stateOf(`cloud/${name}`) as ControllersState);
  const leader = copies.find((one) => one.status === 'running' && isLeading(one));
  const driver = storage?.driver === 'csi' || storage?.driver === 'in-tree' ? storage.driver : null;
  const works = (id: string) => (stateOf(id) as ControllersState).status === 'running';
  const has = (...names: string[]) => names.some((name) => leader?.controllers[name]);
  const isKept = {
    machines: has('cloud-node-controller', 'cloud-node-lifecycle-controller'),
    routes: has('node-route-controller'),
    loadBalancers: has('service-lb-controller'),
    volumes:
      driver === 'csi'
        ? ['storage/provisioner', 'storage/attacher'].some(works)
        : driver !== null && run.leader !== undefined,
  };
  const told = every<KubeEvent>(run, 'Event')
    .filter(({ reason = '', type }) =>
      type === 'Warning' ? /LoadBalancer|Route/.test(reason) : reason === 'DeletingNode',
    )
    .map((one) => ({
      text: `${one.reason}: ${plainly(one)}`,
      at: sinceStart(run.epoch, one.lastTimestamp ?? one.metadata.creationTimestamp),
      node: one.reason === 'DeletingNode' ? one.involvedObject.name : '',
    }))
    .sort((a, b) => a.at - b.at);
  const pairs = {
    machines: nodePairs(run, provider, (name) => told.findLast(({ node }) => node === name)?.text),
    routes: routePairs(run, provider),
    loadBalancers: servicePairs(run, provider),
    volumes: driver === null ? [] : claimPairs(run, provider),
  };
  return {
    kind: 'border',
    terms: provider.terms,
    manager: (leader ?? copies[0])?.name ?? '',
    isLed: leader !== undefined,
    driver: driver ?? 'nobody',
    bands: WARES.map((ware) => ({
      ware,
      isKept: isKept[ware],
      pairs: pairs[ware],
      ...talkOf(moment, ware),
    })),
    news: told.at(-1) ?? null,
  };
}

function thing(id: string, name: string, state: State, ...facts: string[]): Thing {
  return { id, name, state, facts };
}

/** Each object with its counterpart; then what the provider has that no object asks for. */
function paired<O extends KubeObject, W>(
  objects: readonly O[],
  wares: readonly W[],
  fits: (object: O, ware: W) => boolean,
  pair: (object: O | undefined, ware: W | undefined) => Pair,
): Pair[] {
  const found = objects.map((object) => wares.find((ware) => fits(object, ware)));
  const taken = new Set(found);
  return [
    ...objects.map((object, i) => pair(object, found[i])),
    ...wares.filter((ware) => !taken.has(ware)).map((ware) => pair(undefined, ware)),
  ].sort(([a], [b]) => ORDER.compare(a.name, b.name));
}

const ORDER = new Intl.Collator('en', { numeric: true });

function nodePairs(
  run: Run,
  { machines, terms }: ProviderState,
  whyDeleted: (name: string) => string | undefined,
): Pair[] {
  function inside(name: string, node: Node | undefined): Thing {
    if (node === undefined) {
      const why = whyDeleted(name);
      return thing(`no node ${name}`, name, why ? 'deleted' : 'unregistered', why ?? '');
    }
    const taints = node.spec?.taints?.map(({ key }) => key) ?? [];
    const zone = node.metadata.labels?.[ZONAL.zone[0]] ?? '';
    if (taints.includes(UNINITIALIZED.key)) return thing(idOf(node), name, 'uninitialized');
    if (isTrue(node.status?.conditions, 'Ready')) return thing(idOf(node), name, 'ready', zone);
    const isOff = taints.some((key) => key.endsWith('/shutdown'));
    return thing(idOf(node), name, isOff ? 'off' : 'notReady');
  }
  const states = {
    running: terms.rights.machines === 'hidden' ? 'unseen' : 'running',
    shutdown: 'shutdown',
    deleted: 'scrapped',
    unborn: 'noMachine',
  } as const;
  return paired(
    every<Node>(run, 'Node'),
    machines.filter(({ state }) => state !== 'unborn'),
    (node, { name }) => node.metadata.name === name,
    (node, machine) => {
      const name = node?.metadata.name ?? machine?.name ?? '';
      const { state = 'unborn', zone = '', providerID = '' } = machine ?? {};
      return [inside(name, node), thing(`machine ${name}`, name, states[state], zone, providerID)];
    },
  );
}

function routePairs(run: Run, { routes }: ProviderState): Pair[] {
  return paired(
    every<Node>(run, 'Node').filter(({ spec }) => spec?.podCIDRs?.length),
    routes,
    ({ metadata, spec }, { targetNode, destinationCIDR }) =>
      metadata.name === targetNode && spec.podCIDRs?.[0] === destinationCIDR,
    (node, route) => {
      const name = node?.metadata.name ?? route?.targetNode ?? '';
      const range = node?.spec.podCIDRs?.[0] ?? route?.destinationCIDR ?? '';
      const isCut = isTrue(node?.status?.conditions, 'NetworkUnavailable');
      const there = route ? (route.blackhole ? 'blackhole' : 'route') : 'noRoute';
      return [
        thing(
          `range ${name} ${range.replace('/', ' ')}`,
          name,
          node ? (isCut ? 'unrouted' : 'range') : 'noRange',
          range,
        ),
        thing(`route ${name} ${range.replace('/', ' ')}`, name, there, range),
      ];
    },
  );
}

function servicePairs(run: Run, { loadBalancers }: ProviderState): Pair[] {
  function inside(service: Service): Thing {
    const { state, address, warning } = balancerOf(run, service, []);
    const own = state === 'going' || state === 'refused' ? state : address ? 'served' : 'pending';
    return thing(idOf(service), service.metadata.name, own, address, warning);
  }
  return paired(
    // One that names a class is another controller's.
    every<Service>(run, 'Service').filter(
      ({ spec }) => spec.type === 'LoadBalancer' && spec.loadBalancerClass === undefined,
    ),
    loadBalancers,
    (service, made) => keyOf(service) === made.service,
    (service, made) => {
      const key = (service ? keyOf(service) : (made?.service ?? '')).replace('/', ' ');
      const name = key.replace(/.* /, '');
      return [
        service ? inside(service) : thing(`no service ${made?.name}`, name, 'noService'),
        made
          ? thing(`balancer ${made.name}`, name, 'balancer', made.ip, ...made.hosts)
          : thing(`no balancer ${key}`, name, 'noBalancer'),
      ];
    },
  );
}

function claimPairs(run: Run, { volumes }: ProviderState): Pair[] {
  const written = every<PersistentVolume>(run, 'PersistentVolume');
  function diskOf({ metadata, spec }: PersistentVolumeClaim): string | undefined {
    const volume = written.find((one) => one.metadata.name === spec.volumeName)?.spec;
    return volume
      ? (volume.csi?.volumeHandle ?? volume.gcePersistentDisk?.pdName)
      : `pvc-${metadata.uid}`;
  }
  return paired(
    every<PersistentVolumeClaim>(run, 'PersistentVolumeClaim').filter(diskOf),
    volumes,
    (claim, { name }) => diskOf(claim) === name,
    (claim, disk) => {
      const name = disk?.name ?? (claim && diskOf(claim)) ?? '';
      const state = disk ? (disk.attachedTo ? 'attached' : 'free') : 'noVolume';
      return [
        claim
          ? thing(
              idOf(claim),
              claim.metadata.name,
              claim.status?.phase === 'Bound' ? 'bound' : 'unbound',
            )
          : thing(`no claim ${name}`, name, 'noClaim'),
        thing(`volume ${name}`, name, state, disk?.zone ?? '', disk?.attachedTo ?? ''),
      ];
    },
  );
}

interface Talk extends Omit<Exchange, 'answer'> {
  readonly event: EventId;
  readonly from: string;
  answer: (NonNullable<Exchange['answer']> & { readonly event: EventId }) | null;
}

/** From the trace: the provider's own log knows neither what was lost nor when an answer arrived. */
const talksOf = runIndex(
  (): Talk[] => [],
  (talks, { id: event, at, kind, body, from, to }) => {
    const isLost = kind === 'dropped';
    const message = isLost ? (body as DroppedBody).message : body;
    if (message.type !== 'CloudCall' && message.type !== 'CloudReply') return;
    const { call, about, code, said } = message as CloudReply;
    if (message.type === 'CloudCall') {
      talks.push({ call, about, at, event, from, isLost, answer: null });
      return;
    }
    const asked = talks.findLast(
      (one) => one.from === to && one.call === call && one.about === about && !one.answer,
    );
    if (asked && !isLost) asked.answer = { code, said, at, event };
  },
);

/** For so long a call that tells something is not pushed aside by those that always follow it. */
const STANDS = 4_000_000;

function talkOf({ history, step, at }: Moment, ware: Ware) {
  const talks = talksOf(history)
    .filter(({ event, call }) => event < step && wareOf(call) === ware)
    .map((one) => (one.answer && one.answer.event >= step ? { ...one, answer: null } : one));
  const isRefused = ({ answer }: Talk) => answer !== null && answer.code !== 200;
  const telling = talks.findLast(
    (one) =>
      isRefused(one) ||
      one.answer?.said === 'true' ||
      (!one.call.startsWith('List') && one.call !== 'InstanceShutdown'),
  );
  const last = telling && at - (telling.answer?.at ?? telling.at) < STANDS ? telling : talks.at(-1);
  return { last: last ?? null, calls: talks.length, refused: talks.filter(isRefused).length };
}
