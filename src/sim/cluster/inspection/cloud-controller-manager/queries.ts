/** Builds the view model of the cloud figure. */

import type { DroppedBody } from '../../../base/kernel/effects';
import type { EventId, Micros } from '../../../base/kernel/types';
import { isCut } from '../../../base/network/state';
import { CLOUD_CONTROLLERS } from '../../../control-plane/cloud-controller-manager/component';
import {
  type CloudCall,
  type CloudReply,
  getCallResourceType,
  PROVIDER_ID,
  PROVIDER_NODE_LABELS,
  type ProviderState,
  UNINITIALIZED_TAINT,
} from '../../../control-plane/cloud-controller-manager/types';
import { getObjectKey } from '../../../kube/api/api';
import { isConditionTrue } from '../../../kube/api/conditions';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/api/storage';
import { toRunMicros } from '../../../kube/api/time';
import type { KubeEvent, KubeObject, Node, Pod, Service } from '../../../kube/api/types';
import { isLeading } from '../../../kube/client/leaderElection';
import {
  CLOUD_RESOURCE_TYPES,
  type CloudResourceType,
  type ProviderSettings,
} from '../../../kube/config/cloudSpec';
import type { ClusterWorld, QueryContext, QueryHandlers } from '../../../kube/contract/contract';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import type { ControllersState } from '../../../kube/controller-runtime/types';
import type { KubeletState } from '../../../nodes/host/kubeletTypes';
import type { ChartPathRequest } from '../chartPathView';
import { buildHeartbeatsView, type HeartbeatsView } from '../controller-manager/heartbeatsView';
import { getObjectId, getPlainEventMessage } from '../controller-manager/ownerChain';
import { buildReconcilePath } from '../controller-manager/reconcilePath';
import { buildLoadBalancerView, listObjectsOfKind } from '../controller-manager/serviceViews';
import { getRunSnapshot, type RunSnapshot } from '../controller-manager/workloads';

/**
 * Both sides of the cloud boundary: the objects in etcd and the resources that really exist. No
 * component in the run sees both.
 */
export interface CloudView {
  readonly kind: 'border';
  readonly terms: ProviderSettings;
  /** The leading replica, or else the first; '' = there is none. */
  readonly manager: string;
  readonly hasLeader: boolean;
  readonly initializesNodes: boolean;
  /** By the machine's name. */
  readonly registrations: Readonly<Record<string, Registration>>;
  readonly zoneRequests: readonly ZoneRequest[];
  /** Null unless there is exactly one machine, because only then has a picture room for it. */
  readonly timeline: MachineTimeline | null;
  /** The kind of driver that requests volumes. */
  readonly driver: 'csi' | 'in-tree' | 'nobody';
  readonly bands: readonly ResourceBand[];
  /** The newest Event in which a controller deletes a node or reports a provider error. */
  readonly latestEvent: { readonly text: string; readonly at: Micros } | null;
}

/** How a machine's kubelet stands to its Node. */
interface Registration {
  /** `cutOff`: the kubelet runs, but reaches no API server. */
  readonly kubelet: 'stopped' | 'cutOff' | 'running';
  readonly hasProviderId: boolean;
}

/** A machine's heartbeats, and the times at which the provider answered whether it exists. */
export interface MachineTimeline {
  readonly heartbeats: HeartbeatsView;
  readonly checks: readonly { readonly at: Micros; readonly isFailure: boolean }[];
}

/** A pod whose `nodeSelector` names a zone. */
interface ZoneRequest {
  readonly pod: string;
  readonly zone: string;
  /** The scheduler has found no node for it. */
  readonly isRejected: boolean;
}

export interface ResourceBand {
  readonly resourceType: CloudResourceType;
  /** True if the controller for this resource type is running. */
  readonly hasController: boolean;
  readonly pairs: readonly ResourcePair[];
  readonly last: CallExchange | null;
  readonly calls: number;
  readonly refused: number;
}

/** A Kubernetes object and its counterpart at the provider. */
export type ResourcePair = readonly [inside: CloudItem, outside: CloudItem];

export interface CloudItem {
  /** For an existing object, its view ID. */
  readonly id: string;
  readonly name: string;
  readonly state: CloudItemState;
  /** Values for the item's label. */
  readonly facts: readonly string[];
}

/**
 * States of a Node and its machine, a pod range and its route, a Service and its load balancer, and
 * a claim and its volume.
 */
export type CloudItemState =
  | ('ready' | 'uninitialized' | 'notReady' | 'off' | 'unregistered' | 'deleted')
  | ('running' | 'unseen' | 'shutdown' | 'scrapped' | 'noMachine')
  | ('range' | 'unrouted' | 'noRange')
  | ('route' | 'blackhole' | 'noRoute')
  | ('served' | 'pending' | 'refused' | 'deleting' | 'noService')
  | ('balancer' | 'noBalancer')
  | ('bound' | 'unbound' | 'noClaim')
  | ('attached' | 'free' | 'noVolume');

/** A call that reached the provider or was lost, with its response once that has arrived. */
export interface CallExchange extends Pick<CloudCall, 'call' | 'about'> {
  readonly at: Micros;
  readonly isLost: boolean;
  readonly answer: (Pick<CloudReply, 'code' | 'said'> & { readonly at: Micros }) | null;
}

export const queryHandlers = {
  kinds: ['provider', 'cloud'],
  queries: {
    cloudReconcilePath: (moment, query: ChartPathRequest) =>
      buildReconcilePath(moment, query, { kind: 'cloud', controllers: CLOUD_CONTROLLERS }),
  },
  buildFigureViews: (moment, { figure }) =>
    figure === 'cloud' ? [[figure, buildCloudView(moment)]] : [],
} satisfies QueryHandlers;

export function buildCloudView(moment: QueryContext): CloudView {
  const run = getRunSnapshot(moment);
  const getEntityState = (id: string) => moment.world.entities.get(id)?.state;
  const provider = getEntityState(PROVIDER_ID) as ProviderState;
  const { cloud, storage } = moment.history.runContext.cluster.kube ?? {};
  const replicas = (cloud?.names ?? []).map(
    (name) => getEntityState(`cloud/${name}`) as ControllersState,
  );
  const leader = replicas.find((item) => item.status === 'running' && isLeading(item));
  const driver = storage?.driver === 'csi' || storage?.driver === 'in-tree' ? storage.driver : null;
  const isRunning = (id: string) => (getEntityState(id) as ControllersState).status === 'running';
  const runsController = (...names: string[]) =>
    names.some((name) => leader?.controllers.get(name));
  const hasControllerFor = {
    machines: runsController('cloud-node-controller', 'cloud-node-lifecycle-controller'),
    routes: runsController('node-route-controller'),
    loadBalancers: runsController('service-lb-controller'),
    volumes:
      driver === 'csi'
        ? ['storage/provisioner', 'storage/attacher'].some(isRunning)
        : driver !== null && run.leader !== undefined,
  };
  const notableEvents = listObjectsOfKind<KubeEvent>(run, 'Event')
    .filter(({ reason = '', type }) =>
      type === 'Warning' ? /LoadBalancer|Route/.test(reason) : reason === 'DeletingNode',
    )
    .map((item) => ({
      text: `${item.reason}: ${getPlainEventMessage(item)}`,
      at: toRunMicros(run.epoch, item.lastTimestamp ?? item.metadata.creationTimestamp),
      node: item.reason === 'DeletingNode' ? item.involvedObject.name : '',
    }))
    .sort((a, b) => a.at - b.at);
  const nodes = new Map(listObjectsOfKind<Node>(run, 'Node').map((it) => [it.metadata.name, it]));
  const pairs = {
    machines: buildNodePairs(
      run,
      provider,
      (name) => notableEvents.findLast(({ node }) => node === name)?.text,
    ),
    routes: buildRoutePairs(run, provider),
    loadBalancers: buildServicePairs(run, provider),
    volumes: driver === null ? [] : buildClaimPairs(run, provider),
  };
  return {
    kind: 'border',
    terms: provider.terms,
    manager: (leader ?? replicas[0])?.name ?? '',
    hasLeader: leader !== undefined,
    initializesNodes: runsController('cloud-node-controller'),
    registrations: Object.fromEntries(
      provider.machines.map(({ name }) => [
        name,
        toRegistration(moment.world, name, nodes.get(name)),
      ]),
    ),
    zoneRequests: listObjectsOfKind<Pod>(run, 'Pod').flatMap(toZoneRequest),
    timeline: pairs.machines.length === 1 ? buildMachineTimeline(moment) : null,
    driver: driver ?? 'nobody',
    bands: CLOUD_RESOURCE_TYPES.map((resourceType) => ({
      resourceType,
      hasController: hasControllerFor[resourceType],
      pairs: pairs[resourceType],
      ...summarizeCalls(moment, resourceType),
    })),
    latestEvent: notableEvents.at(-1) ?? null,
  };
}

function toRegistration(
  { entities, network }: ClusterWorld,
  name: string,
  node?: Node,
): Registration {
  const id = `kubelet/${name}` as const;
  const kubelet = entities.get(id)?.state as KubeletState | undefined;
  const hasProviderId = Boolean(node?.spec?.providerID);
  if (kubelet?.status !== 'running') return { kubelet: 'stopped', hasProviderId };
  const { servers } = kubelet.connection;
  if (servers.length > 0 && servers.every((server) => isCut(network, id, server)))
    return { kubelet: 'cutOff', hasProviderId };
  return { kubelet: 'running', hasProviderId };
}

function toZoneRequest(pod: Pod): ZoneRequest[] {
  const zone = pod.spec.nodeSelector?.[PROVIDER_NODE_LABELS.zone[0]];
  const isRejected = pod.status.conditions?.some(({ reason }) => reason === 'Unschedulable');
  return zone ? [{ pod: getObjectId(pod), zone, isRejected: isRejected === true }] : [];
}

function createItem(
  id: string,
  name: string,
  state: CloudItemState,
  ...facts: string[]
): CloudItem {
  return { id, name, state, facts };
}

/**
 * Pairs each object with its counterpart, and adds the provider's resources that have no object.
 */
function pairUp<O extends KubeObject, W>(
  objects: readonly O[],
  resources: readonly W[],
  isMatch: (object: O, resource: W) => boolean,
  createPair: (object: O | undefined, resource: W | undefined) => ResourcePair,
): ResourcePair[] {
  const counterparts = objects.map((object) =>
    resources.find((resource) => isMatch(object, resource)),
  );
  const taken = new Set(counterparts);
  return [
    ...objects.map((object, i) => createPair(object, counterparts[i])),
    ...resources
      .filter((resource) => !taken.has(resource))
      .map((resource) => createPair(undefined, resource)),
  ].sort(([a], [b]) => NAME_COLLATOR.compare(a.name, b.name));
}

const NAME_COLLATOR = new Intl.Collator('en', { numeric: true });

function buildNodePairs(
  run: RunSnapshot,
  { machines, terms }: ProviderState,
  getDeletionReason: (name: string) => string | undefined,
): ResourcePair[] {
  function toClusterItem(name: string, node: Node | undefined): CloudItem {
    if (node === undefined) {
      const reason = getDeletionReason(name);
      return createItem(`no node ${name}`, name, reason ? 'deleted' : 'unregistered', reason ?? '');
    }
    const taints = node.spec?.taints?.map(({ key }) => key) ?? [];
    const zone = node.metadata.labels?.[PROVIDER_NODE_LABELS.zone[0]] ?? '';
    if (taints.includes(UNINITIALIZED_TAINT.key))
      return createItem(getObjectId(node), name, 'uninitialized');
    if (isConditionTrue(node.status?.conditions, 'Ready'))
      return createItem(getObjectId(node), name, 'ready', zone);
    const isOff = taints.some((key) => key.endsWith('/shutdown'));
    return createItem(getObjectId(node), name, isOff ? 'off' : 'notReady');
  }
  const states = {
    running: terms.rights.machines === 'hidden' ? 'unseen' : 'running',
    shutdown: 'shutdown',
    deleted: 'scrapped',
    unborn: 'noMachine',
  } as const;
  return pairUp(
    listObjectsOfKind<Node>(run, 'Node'),
    machines.filter(({ state }) => state !== 'unborn'),
    (node, { name }) => node.metadata.name === name,
    (node, machine) => {
      const name = node?.metadata.name ?? machine?.name ?? '';
      const { state = 'unborn', zone = '', providerID = '' } = machine ?? {};
      return [
        toClusterItem(name, node),
        createItem(`machine ${name}`, name, states[state], zone, providerID),
      ];
    },
  );
}

function buildRoutePairs(run: RunSnapshot, { routes }: ProviderState): ResourcePair[] {
  return pairUp(
    listObjectsOfKind<Node>(run, 'Node').filter(({ spec }) => spec?.podCIDRs?.length),
    routes,
    ({ metadata, spec }, { targetNode, destinationCIDR }) =>
      metadata.name === targetNode && spec.podCIDRs?.[0] === destinationCIDR,
    (node, route) => {
      const name = node?.metadata.name ?? route?.targetNode ?? '';
      const range = node?.spec.podCIDRs?.[0] ?? route?.destinationCIDR ?? '';
      const isUnrouted = isConditionTrue(node?.status?.conditions, 'NetworkUnavailable');
      const routeState = route ? (route.blackhole ? 'blackhole' : 'route') : 'noRoute';
      return [
        createItem(
          `range ${name} ${range.replace('/', ' ')}`,
          name,
          node ? (isUnrouted ? 'unrouted' : 'range') : 'noRange',
          range,
        ),
        createItem(`route ${name} ${range.replace('/', ' ')}`, name, routeState, range),
      ];
    },
  );
}

function buildServicePairs(run: RunSnapshot, { loadBalancers }: ProviderState): ResourcePair[] {
  function toClusterItem(service: Service): CloudItem {
    const { state, address, warning } = buildLoadBalancerView(run, service, []);
    const serviceState =
      state === 'deleting' || state === 'refused' ? state : address ? 'served' : 'pending';
    return createItem(getObjectId(service), service.metadata.name, serviceState, address, warning);
  }
  return pairUp(
    // A Service with a load balancer class belongs to another controller.
    listObjectsOfKind<Service>(run, 'Service').filter(
      ({ spec }) => spec.type === 'LoadBalancer' && spec.loadBalancerClass === undefined,
    ),
    loadBalancers,
    (service, balancer) => getObjectKey(service) === balancer.service,
    (service, balancer) => {
      const key = (service ? getObjectKey(service) : (balancer?.service ?? '')).replace('/', ' ');
      const name = key.replace(/.* /, '');
      const resource = balancer
        ? createItem(`balancer ${balancer.name}`, name, 'balancer', balancer.ip, ...balancer.hosts)
        : createItem(`no balancer ${key}`, name, 'noBalancer');
      return [
        service
          ? toClusterItem(service)
          : createItem(`no service ${balancer?.name}`, name, 'noService'),
        resource,
      ];
    },
  );
}

function buildClaimPairs(run: RunSnapshot, { volumes }: ProviderState): ResourcePair[] {
  const persistentVolumes = listObjectsOfKind<PersistentVolume>(run, 'PersistentVolume');
  function getDiskName({ metadata, spec }: PersistentVolumeClaim): string | undefined {
    const volume = persistentVolumes.find(
      (candidate) => candidate.metadata.name === spec.volumeName,
    )?.spec;
    return volume
      ? (volume.csi?.volumeHandle ?? volume.gcePersistentDisk?.pdName)
      : `pvc-${metadata.uid}`;
  }
  return pairUp(
    listObjectsOfKind<PersistentVolumeClaim>(run, 'PersistentVolumeClaim').filter(getDiskName),
    volumes,
    (claim, { name }) => getDiskName(claim) === name,
    (claim, disk) => {
      const name = disk?.name ?? (claim && getDiskName(claim)) ?? '';
      const state = disk ? (disk.attachedTo ? 'attached' : 'free') : 'noVolume';
      return [
        claim
          ? createItem(
              getObjectId(claim),
              claim.metadata.name,
              claim.status?.phase === 'Bound' ? 'bound' : 'unbound',
            )
          : createItem(`no claim ${name}`, name, 'noClaim'),
        createItem(`volume ${name}`, name, state, disk?.zone ?? '', disk?.attachedTo ?? ''),
      ];
    },
  );
}

interface TracedCall extends Omit<CallExchange, 'answer'> {
  readonly event: EventId;
  readonly from: string;
  answer: (NonNullable<CallExchange['answer']> & { readonly event: EventId }) | null;
}

/**
 * Built from the trace, because the provider's own log has neither lost calls nor the arrival time
 * of responses.
 */
const getTracedCalls = createRunIndex(
  (): TracedCall[] => [],
  (calls, { id: event, at, kind, body, from, to }) => {
    const isLost = kind === 'dropped';
    const message = isLost ? (body as DroppedBody).message : body;
    if (message.type !== 'CloudCall' && message.type !== 'CloudReply') return;
    const { call, about, code, said } = message as CloudReply;
    if (message.type === 'CloudCall') {
      calls.push({ call, about, at, event, from, isLost, answer: null });
      return;
    }
    const pending = calls.findLast(
      (tracedCall) =>
        tracedCall.from === to &&
        tracedCall.call === call &&
        tracedCall.about === about &&
        !tracedCall.answer,
    );
    if (pending && !isLost) pending.answer = { code, said, at, event };
  },
);

function buildMachineTimeline(moment: QueryContext): MachineTimeline {
  const checks = getTracedCalls(moment.history).flatMap(({ call, answer }) =>
    call === 'InstanceExists' && answer !== null && answer.event < moment.eventCount
      ? { at: answer.at, isFailure: answer.code !== 200 }
      : [],
  );
  return { heartbeats: buildHeartbeatsView(moment), checks };
}

/** For this long, a notable call is not replaced by the routine calls that follow it. */
const NOTABLE_CALL_HOLD_MICROS = 4_000_000;

function summarizeCalls(
  { history, eventCount, at }: QueryContext,
  resourceType: CloudResourceType,
): Pick<ResourceBand, 'last' | 'calls' | 'refused'> {
  const calls = getTracedCalls(history)
    .filter(({ event, call }) => event < eventCount && getCallResourceType(call) === resourceType)
    .map((tracedCall) =>
      tracedCall.answer && tracedCall.answer.event >= eventCount
        ? { ...tracedCall, answer: null }
        : tracedCall,
    );
  const isRejected = ({ answer }: TracedCall) => answer !== null && answer.code !== 200;
  const notableCalls = calls.filter(
    (tracedCall) =>
      isRejected(tracedCall) ||
      tracedCall.answer?.said === 'true' ||
      (!tracedCall.call.startsWith('List') && tracedCall.call !== 'InstanceShutdown'),
  );
  const notable = notableCalls.at(-1);
  const last =
    notable && at - (notable.answer?.at ?? notable.at) < NOTABLE_CALL_HOLD_MICROS
      ? notable
      : calls.at(-1);
  return {
    last: last ?? null,
    calls: calls.length,
    refused: calls.filter(isRejected).length,
  };
}
