/**
 * What the map shows at one instant. It is plain JSON and has no language, size or position.
 *
 * Pod states, `NotReady` and taints are what etcd holds, while kubelets, static pods and cuts are
 * what is really so. A card shows the leading replica. Healthy CoreDNS and kube-proxy pods are
 * omitted.
 */

import type { Symptom } from '../../explain/why/types';
import type { QuorumView } from '../../sim/control-plane/etcd/viewTypes';
import type { UsersVerdict } from '../../sim/nodes/host/serviceTypes';
import type { MemberRole } from '../../viz/kit/member';
import type { PodItem } from '../../viz/kit/pod';
import type { StepItem } from '../../viz/kit/step';

/** The five components, in reading order. Each name is also the component's tone. */
export const MAP_COMPONENTS = [
  'controller-manager',
  'scheduler',
  'apiserver',
  'cloud-controller-manager',
  'etcd',
] as const;
export type MapComponent = (typeof MAP_COMPONENTS)[number];

export interface MapModel {
  readonly kubectl: MapClient;
  readonly 'controller-manager': MapControllerManager;
  readonly scheduler: MapScheduler;
  readonly apiserver: MapApiServer;
  readonly 'cloud-controller-manager': MapCloudManager;
  readonly etcd: MapEtcd;
  /** Sorted by zone, then by name. */
  readonly nodes: readonly MapNode[];
  /** Absent if the control plane is managed. One that runs a user's pod is also in `nodes`. */
  readonly controlPlaneNodes?: readonly MapNode[];
  /** What a lab's student has yet to look at, such as `cp-1 etcd`, `cp-1 files` or `node-a kubelet`. */
  readonly unchecked?: readonly string[];
  /** The user's workloads that have no owner, and the namespaces that not every cluster has. */
  readonly workloads?: readonly MapWorkload[];
  readonly namespaces?: readonly { readonly id: string; readonly name: string }[];
  /** The IDs of those, and of the Services, that a problem affects. */
  readonly failing?: readonly string[];
  readonly services: readonly MapService[];
  readonly calls?: readonly MapCall[];
  /** The Services that have or had users, even if one does not exist. */
  readonly usedServices?: readonly MapService[];
  /** By Service ID: the users' requests per second, and their latest ones, oldest first. */
  readonly userRequests?: Readonly<
    Record<
      string,
      {
        readonly rate: number;
        readonly verdict?: UsersVerdict;
        readonly requests: readonly MapRequest[];
      }
    >
  >;
  /** The latest request of a pod or the terminal to each Service, and to any other address. */
  readonly latestRequests?: readonly MapRequest[];
  readonly messages: readonly MapMessage[];
  readonly podCount: number;
  /** The cursor is before the first event. Nothing runs yet, and that is no failure. */
  readonly isBeforeStart?: boolean;
}

export interface MapLink {
  /** For example `link/scheduler-api1`. */
  readonly id: string;
  /** No message gets through to an API server that can reach etcd. */
  readonly isCut: boolean;
}

export interface MapInstance {
  readonly id: string;
  readonly name: string;
  /** The profile of a scheduler that works beside the default one, which is shown as its name. */
  readonly profile?: string;
  readonly status: 'running' | 'stopped' | 'paused';
  readonly isLeading: boolean;
  /** Its link is cut. For an API server: it cannot reach etcd's leader, even through a follower. */
  readonly isCutOff: boolean;
  /** It has exited by itself, and is about to start again. */
  readonly willRestart?: boolean;
  /** It runs but does not work, or it keeps exiting. */
  readonly trouble?: Symptom;
}

/** How a power button stops or starts one of several instances. */
export interface InstanceSwitch {
  /** The instance's ID. */
  readonly id: string;
  /** Its name on the button. */
  readonly name: string;
  /** Its name in actions. */
  readonly target: string;
  readonly isOff: boolean;
}

export interface MapProcess {
  /** Empty if the run does not have the component. */
  readonly instances: readonly MapInstance[];
  /** The instance whose inside is drawn: the leader, or else one that runs. */
  readonly active: MapInstance | null;
  /** Its DaemonSet has yet to start its first pod. That is no failure. */
  readonly isBeforeStart?: boolean;
  /** Nobody has started it yet, on machines that began without a cluster. */
  readonly isOutline?: boolean;
  /** Absent if no single action switches it off or on. */
  readonly power?: 'on' | 'off' | 'restarting' | undefined;
  /** The instances that are switched one at a time, in the order in which they are stopped. */
  readonly switches?: readonly InstanceSwitch[];
  /** Set if it runs outside of a pod. */
  readonly origin?: { readonly startedBy: 'shell' | 'systemd'; readonly port: number | null };
  readonly link: MapLink;
}

export interface MapClient {
  readonly id: string;
  /** The latest command, without `kubectl`. */
  readonly command: string;
  /** The last line that it printed. */
  readonly output: string;
  readonly link: MapLink;
}

export interface MapController {
  /** For example `deployment-controller`. */
  readonly name: string;
  /** Set if the scenario defines the controller. */
  readonly isCustom?: true;
  /** The keys that wait in its queue or are being synced. */
  readonly keyCount: number;
}

export interface MapWorkload {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly wanted: number;
  /** `wanted`, or a newer count that is not stored yet. Absent if it cannot be scaled. */
  readonly asked?: number | undefined;
  /** A HorizontalPodAutoscaler targets it, so its count need not be the user's. */
  readonly isAutoscaled?: boolean;
  readonly ready: number;
}

export interface MapControllerManager extends MapProcess {
  readonly controllers: readonly MapController[];
  /** A workload that lacks ready pods, or else the first one. */
  readonly workload: MapWorkload | null;
  /** The first workload or namespace that has a problem. */
  readonly troubled?: { readonly id: string; readonly name: string; readonly symptom: Symptom };
}

export interface MapScheduler extends MapProcess {
  /** The first pods of the queue, in pop order. */
  readonly queue: readonly PodItem[];
  readonly queueLength: number;
  readonly cycle: {
    readonly pod: PodItem;
    readonly phase: string;
    readonly feasibleCount: number;
    readonly rejectedCount: number;
  } | null;
  readonly bindings: readonly { readonly pod: PodItem; readonly node: string }[];
  /** A queued pod whose last attempt failed, with the scheduler's message. */
  readonly unschedulable: { readonly pod: PodItem; readonly message: string } | null;
  /** The pods without a node, whether or not the scheduler knows them. */
  readonly pending: readonly PodItem[];
  /** When each recently bound pod left the scheduler, in virtual microseconds, by pod ID. */
  readonly boundAt: Readonly<Record<string, number>>;
}

/** A request that changes an object. */
export interface MapWrite {
  readonly verb: 'create' | 'update' | 'delete' | 'status' | 'bind' | 'evict';
  /** For example `ReplicaSet` or `web x7`. */
  readonly subject: string;
  /** For a binding, the chosen node. */
  readonly node?: string;
}

export const API_STAGES = [
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
  'storage',
] as const;
export type ApiStage = (typeof API_STAGES)[number];

export interface MapFlood {
  /** The requests in the queues of API Priority and Fairness. */
  readonly waiting: number;
  /** Empty if they are unknown, or for a lab's student to find. */
  readonly senders: readonly { readonly wire: MapWire; readonly pod?: string }[];
}

export interface MapApiServer extends MapProcess {
  readonly flood?: MapFlood | undefined;
  readonly isReady: boolean;
  /** The writes in progress, oldest first, without Leases, Events and node heartbeats. */
  readonly writes: readonly (MapWrite & { readonly sender: MapWire; readonly stage: ApiStage })[];
  readonly watchCount: number;
  readonly revision: number;
}

export interface MapCloudManager extends MapProcess {
  readonly controllers: readonly MapController[];
  readonly provider: {
    readonly id: string;
    readonly link: MapLink;
    readonly machineCount: number;
    readonly routeCount: number;
    readonly diskCount: number;
    readonly loadBalancerIps: readonly string[];
    /** Users enter through the load balancers. */
    readonly carriesTraffic?: true;
    /** The machines whose pods the other nodes cannot reach, for lack of a route. */
    readonly unrouted?: readonly string[];
    /** The latest call, if it failed or has no response yet. `error` is '' while it waits. */
    readonly call: { readonly name: string; readonly error: string } | null;
  } | null;
}

export interface MapMember extends MapInstance {
  /** See `MemberView`. */
  readonly givenName?: string;
  readonly role: MemberRole;
  readonly term: number;
  readonly commitIndex: number;
}

export interface MapEtcd extends MapProcess {
  /** A member is cut off if it cannot reach the leader. */
  readonly instances: readonly MapMember[];
  readonly quorum: QuorumView;
  /** The key that was stored last. What a cluster stores before the user's first change is left out. */
  readonly storedKey?: string | undefined;
  /** The leader's oldest uncommitted entry, and the number of voters that have stored it. */
  readonly uncommitted: { readonly index: number; readonly copies: number } | null;
  /** The first Deployment and ReplicaSet, and the first pod, for the lesson that follows them. */
  readonly workloads: readonly MapWorkload[];
  readonly pod: { readonly item: PodItem; readonly node: string } | null;
}

export interface MapPod extends PodItem {
  /** Its Deployment has a newer pod template. */
  readonly isOld: boolean;
  readonly milliCpu: number;
}

export interface MapNode {
  /** Set on machines that began without a cluster, whose users need it for their settings. */
  readonly address?: string | undefined;
  /** The kubelet's ID, such as `kubelet/node-a`. */
  readonly id: string;
  readonly name: string;
  readonly zone: string;
  /** What the API server reports. `unregistered`: it has no Node object. */
  readonly condition: 'ready' | 'notReady' | 'unregistered';
  /** What is really so. `off`: the whole host is down. */
  readonly kubelet: 'running' | 'stopped' | 'paused' | 'off' | 'notStarted';
  /** The provider has deleted its machine, so it cannot be switched on. */
  readonly isDeleted?: boolean;
  /** The kubelet's version, in a picture that is about versions. */
  readonly version?: string;
  readonly isCordoned: boolean;
  /** The first taint that keeps pods out, such as `gpu:NoSchedule`, or ''. */
  readonly taint: string;
  readonly milliCpu: number;
  /** Requested by the pods of kube-system that are not drawn. */
  readonly systemMilliCpu?: number;
  readonly pods: readonly MapPod[];
  readonly link: MapLink;
}

export interface MapService {
  readonly id: string;
  readonly name: string;
  /** The pods that its EndpointSlices list as ready. */
  readonly endpoints: readonly PodItem[];
  /** All ready endpoints, including those that are not pods. */
  readonly endpointCount: number;
  /** Former endpoints to which some node's kube-proxy still sends users, by the IDs of their marks. */
  readonly oldRoutes?: readonly {
    readonly node: string;
    readonly pod: string;
    readonly isRunning: boolean;
  }[];
  /** The nodes, by the IDs of their marks, of deleted pods that it still lists. */
  readonly emptyRoutes?: readonly string[];
  /** Set for the type LoadBalancer: whether the cloud has given it an address. */
  readonly hasPublicAddress?: boolean;
  /** The latest one from a pod or the terminal. */
  readonly request?: MapRequest;
}

/** A call from a workload's pods that the scenario assumes. */
export interface MapCall {
  readonly id: string;
  /** The name of the calling workload. */
  readonly from: string;
  /** The name of the Service, or a host outside the cluster. */
  readonly to: string;
  /** The Service's ID, or '' if there is no such Service. */
  readonly service: string;
  readonly isOptional: boolean;
  readonly isFailing: boolean;
}

export interface MapRequest {
  readonly id: string;
  /** The event that a click selects. */
  readonly entity: string;
  /** The IDs of the stops on its way, each '' if it has none. */
  readonly client: string;
  readonly service: string;
  readonly pod: string;
  readonly node: string;
  /** The name of the pod that it went to, or else the address. */
  readonly target: string;
  readonly outcome: 'open' | 'served' | 'refused' | 'timeout' | 'error';
  /** It failed before it got into its node. */
  readonly isUnreached: boolean;
  /** The HTTP status, or 0. */
  readonly status: number;
  /** Virtual microseconds. */
  readonly sentAt: number;
  readonly endedAt: number | null;
}

/** A wire is named after its end that is not the API server. */
export type MapWire =
  | Exclude<MapComponent, 'apiserver'>
  | 'kubectl'
  | 'provider'
  | `kubelet/${string}`;

export interface MapMessage {
  readonly id: string;
  /** The event that a click selects. */
  readonly entity: string;
  readonly label: string;
  readonly wire: MapWire;
  /** It travels toward the API server, or from the cloud provider. */
  readonly isInbound: boolean;
  readonly kind: 'request' | 'response' | 'watch' | 'rejected';
  /** Verbatim text or a write. A routine message has ''. */
  readonly content: string | MapWrite;
  /** Virtual microseconds. */
  readonly sentAt: number;
  readonly dueAt: number;
  /** How far it gets, from 0 to 1. */
  readonly reach: number;
}

/** The wire on which a step is shown. A request's step is on kubectl's. */
export type MapPlace = Exclude<MapComponent, 'apiserver'> | 'kubectl' | 'nodes';

/** A step of the current command, in the user's language. */
export interface MapStep extends StepItem {
  readonly place: MapPlace;
  /** It is neither a wait nor a refusal. */
  readonly isWork: boolean;
  /** It happens on a machine or in etcdctl, so nothing passes between its place and the API server. */
  readonly bypassesApiServer?: boolean;
  /** It is done to a machine, a process or the network, so its disc is on the first target drawn. */
  readonly isDirect?: boolean;
  /** It is about requests to a Service, which pass no part of the control plane. */
  readonly isTraffic?: boolean;
  /** A program starts or exits, or etcdctl talks to etcd. The disc is on this card, not on its wire. */
  readonly card?: MapComponent;
  /** Who acts, and what it does. */
  readonly actor: string;
  readonly predicate: string;
  /** A few words for its wire. */
  readonly caption: string;
  readonly nodes: readonly string[];
  /** The keys of the marks at which the Machines view may show it, best first. */
  readonly targets?: readonly string[];
  /** The stages that a request went through. A refused one ended at the last. */
  readonly request?: { readonly stages: readonly ApiStage[]; readonly isRefused: boolean };
  readonly placement?: MapPlacement;
  readonly comparison?: MapComparison;
}

/** The pods that a controller wants, and those that it has counted. */
export interface MapComparison {
  readonly wants: number;
  readonly has: number;
}

/** The scheduler's decision about one pod. */
export interface MapPlacement {
  readonly pod: string;
  /** The chosen node, or ''. */
  readonly node: string;
  /** Best first. A node that a filter rejected has that plugin's name. */
  readonly nodes: readonly {
    readonly node: string;
    readonly score?: number;
    readonly plugin?: string;
  }[];
}
