import type { Body, EntityId, EventId, Micros } from '../../kernel/types';
import type { ControllersView, Reply } from '../controllers/types';

/** A cloud provider, and the cloud-controller-manager that speaks with it. */

/** Its machine is called `cloud`: `isolate cloud` cuts it off. */
export const PROVIDER = 'provider/cloud';
export const CLOUD_MANAGER = 'cloud-controller-manager';

/** A kubelet with --cloud-provider=external registers with it. */
export const UNINITIALIZED = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
} as const;

/** Labels that only the provider can give a node, each with its beta name. */
export const ZONAL = {
  instanceType: ['node.kubernetes.io/instance-type', 'beta.kubernetes.io/instance-type'],
  zone: ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'],
  region: ['topology.kubernetes.io/region', 'failure-domain.beta.kubernetes.io/region'],
} as const;

/** The ClusterRole that kubernetes.io gives a cloud-controller-manager, and its Lease; written as in `bootstrapPolicy.json`. */
export const CLOUD_RIGHTS = [
  'create,patch,update  events',
  '*  nodes',
  'patch  nodes/status',
  'list,watch  services',
  'patch,update  services/status',
  'create  serviceaccounts',
  'get,list,update,watch  persistentvolumes',
  'create,get,update coordination.k8s.io leases',
];

/** What a provider has; rights and quotas go by these. */
export const WARES = ['machines', 'routes', 'loadBalancers', 'volumes'] as const;
export type Ware = (typeof WARES)[number];

/** How the provider treats the cluster's account. The verb `cloud` changes it. */
export interface Terms {
  /** Between a call's arrival and its answer. */
  readonly latency: Micros;
  /** So much longer it takes to make a load balancer, or to make, attach or detach a volume. */
  readonly provisioning: Micros;
  /** Every call is answered with 503. What exists goes on working. */
  readonly outage: boolean;
  /** Absent = granted. `denied` is answered with 403; `hidden` as if there were no such thing. */
  readonly rights: { readonly [W in Ware]?: 'granted' | 'denied' | 'hidden' | undefined };
  /** Absent or null = no limit. */
  readonly quota: { readonly [W in Exclude<Ware, 'machines'>]?: number | null | undefined };
}

export interface CloudSpec {
  readonly region: string;
  readonly terms: Terms;
  /** Short names of the manager's copies. */
  readonly names: readonly string[];
  readonly line: Readonly<Record<string, string | undefined>>;
}

export interface Machine {
  /** That of its node. */
  readonly name: string;
  /** `unborn` = of a node that joins later; no view has it. */
  readonly state: 'unborn' | 'running' | 'shutdown' | 'deleted';
  readonly providerID: string;
  readonly region: string;
  readonly zone: string;
  readonly instanceType: string;
  readonly addresses: readonly { readonly type: string; readonly address: string }[];
}

export interface Route {
  readonly targetNode: string;
  readonly destinationCIDR: string;
  /** A provider lists them only if its routes lead to addresses (EnableNodeAddresses); ours lead to machines. */
  readonly targetNodeAddresses?: readonly string[];
  /** Its machine has been deleted. */
  readonly blackhole?: true;
}

export interface LoadBalancer {
  /** Made of the uid of its Service. */
  readonly name: string;
  /** `default/shop`. */
  readonly service: string;
  readonly ip: string;
  readonly ports: readonly { readonly port: number; readonly nodePort: number }[];
  /** Names of nodes. */
  readonly hosts: readonly string[];
}

export interface Volume {
  readonly name: string;
  readonly bytes: number;
  /** '' = machines of any zone can have it. */
  readonly zone: string;
  /** Name of a machine; '' = none. */
  readonly attachedTo: string;
}

/** By its providerID, or without one by its name. */
type Instance = Pick<Machine, 'name' | 'providerID'>;
type Named = { readonly name: string };
type Attaching = Named & { readonly machine: string };

/**
 * What can be asked, and what comes back, by the names of k8s.io/cloud-provider (cloud.go) and of CSI's controller
 * service. Each can be asked twice without harm.
 */
export interface Calls {
  InstanceExists: [Instance, boolean];
  InstanceShutdown: [Instance, boolean];
  InstanceMetadata: [Instance, Machine];
  ListRoutes: [object, readonly Route[]];
  CreateRoute: [Route, null];
  DeleteRoute: [Route, null];
  GetLoadBalancer: [Pick<LoadBalancer, 'name' | 'service'>, boolean];
  /** `ip` '' = any. */
  EnsureLoadBalancer: [LoadBalancer, LoadBalancer];
  UpdateLoadBalancer: [Pick<LoadBalancer, 'name' | 'service' | 'hosts'>, null];
  EnsureLoadBalancerDeleted: [Pick<LoadBalancer, 'name' | 'service'>, null];
  CreateVolume: [Omit<Volume, 'attachedTo'>, Volume];
  DeleteVolume: [Named, null];
  ListVolumes: [object, readonly Volume[]];
  ControllerPublishVolume: [Attaching, null];
  ControllerUnpublishVolume: [Attaching, null];
}
export type CallName = keyof Calls;

export function wareOf(call: CallName): Ware {
  if (call.includes('Instance')) return 'machines';
  if (call.includes('Route')) return 'routes';
  return call.includes('Volume') ? 'volumes' : 'loadBalancers';
}

interface Topic {
  readonly call: CallName;
  /** A node, the key of a Service, or a volume; '' = all routes or volumes. */
  readonly about: string;
}

export interface CloudCall extends Body, Topic {
  readonly type: 'CloudCall';
  readonly given: Calls[CallName][0];
  /** The asker's own; it comes back with the reply. */
  readonly ticket?: unknown;
}

/** `code` as in HTTP: 200, 403 no right, 404, 409 in use or elsewhere, 429 quota, 503 outage. */
export interface CloudReply extends Body, Topic, Reply {
  readonly type: 'CloudReply';
  /** In a word or a few: `true`, `false`, `ok`, an address, or the error. */
  readonly said: string;
  readonly ticket: unknown;
}

/** A machine's own word that it is on or off. */
export interface Powered extends Body {
  readonly type: 'POWER';
  readonly machine: string;
  readonly isOn: boolean;
}

export interface LoggedCall extends Topic {
  readonly ware: Ware;
  readonly from: EntityId;
  /** Of its arrival. */
  readonly event: EventId;
  readonly at: Micros;
  /** null = the provider is at work. */
  readonly answer:
    | (Pick<CloudReply, 'code' | 'said'> & { readonly event: EventId; readonly at: Micros })
    | null;
}

export interface ProviderState extends Pick<CloudSpec, 'region' | 'terms'> {
  readonly machines: readonly Machine[];
  readonly routes: readonly Route[];
  readonly loadBalancers: readonly LoadBalancer[];
  readonly volumes: readonly Volume[];
  /** The newest, oldest first; of those that were asked and answered alike only the last. */
  readonly calls: readonly LoggedCall[];
  /** The last event that changed a term (`outage`), those of a ware (`routes`), or a machine (`machines/node-a`). */
  readonly changedBy: Readonly<Record<string, EventId>>;
}

/** Under the key `provider/cloud`. */
export interface ProviderView extends ProviderState {
  readonly kind: 'provider';
  readonly id: EntityId;
  readonly name: string;
}

/** Under the key `cloud/cloud-controller-manager`. */
export interface CloudManagerView extends Omit<ControllersView, 'kind'> {
  readonly kind: 'cloud';
}
