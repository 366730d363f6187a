/** Types of the simulated cloud provider and of the cloud-controller-manager that calls it. */

import type { Body, EntityId, EventId, Micros } from '../../base/kernel/types';
import type { CloudResourceType, CloudSpec } from '../../kube/config/cloudSpec';
import type { ControllersView, ExternalResponse } from '../../kube/controller-runtime/types';

/** The provider's host is named `cloud`, so `isolate cloud` partitions it. */
export const PROVIDER_ID = 'provider/cloud';

/** A kubelet with --cloud-provider=external registers its node with this taint. */
export const UNINITIALIZED_TAINT = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
} as const;

/** Node labels that only the provider can supply, each with its beta name. */
export const PROVIDER_NODE_LABELS = {
  instanceType: ['node.kubernetes.io/instance-type', 'beta.kubernetes.io/instance-type'],
  zone: ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'],
  region: ['topology.kubernetes.io/region', 'failure-domain.beta.kubernetes.io/region'],
} as const;

/**
 * The ClusterRole that kubernetes.io documents for a cloud-controller-manager, plus its Lease, in
 * the format of `bootstrapPolicy.json`.
 */
export const CLOUD_MANAGER_RULES = [
  'create,patch,update  events',
  '*  nodes',
  'patch  nodes/status',
  'list,watch  services',
  'patch,update  services/status',
  'create  serviceaccounts',
  'get,list,update,watch  persistentvolumes',
  'create,get,update coordination.k8s.io leases',
];

export interface CloudMachine {
  /** The name of the machine's node. */
  readonly name: string;
  /** `unborn` = the machine of a node that joins later; no view shows it. */
  readonly state: 'unborn' | 'running' | 'shutdown' | 'deleted';
  readonly providerID: string;
  readonly region: string;
  readonly zone: string;
  readonly instanceType: string;
  readonly addresses: readonly { readonly type: string; readonly address: string }[];
}

export interface CloudRoute {
  readonly targetNode: string;
  readonly destinationCIDR: string;
  /**
   * A provider lists these only if its routes target addresses (EnableNodeAddresses). This one's
   * routes target machines.
   */
  readonly targetNodeAddresses?: readonly string[];
  /** Set if the target machine has been deleted. */
  readonly blackhole?: true;
}

export interface LoadBalancer {
  /** Derived from the Service's UID. */
  readonly name: string;
  /** The Service's key, such as `default/shop`. */
  readonly service: string;
  readonly ip: string;
  readonly ports: readonly { readonly port: number; readonly nodePort: number }[];
  /** Node names. */
  readonly hosts: readonly string[];
}

export interface CloudVolume {
  readonly name: string;
  readonly bytes: number;
  /** '' = machines in any zone can attach it. */
  readonly zone: string;
  /** A machine name; '' = not attached. */
  readonly attachedTo: string;
}

/** Identifies a machine by providerID, or by name if it has none. */
type InstanceRef = Pick<CloudMachine, 'name' | 'providerID'>;
type Named = { readonly name: string };
type AttachmentRef = Named & { readonly machine: string };

/**
 * The argument and result of each call, named as in k8s.io/cloud-provider (cloud.go) and CSI's
 * controller service. All calls are idempotent.
 */
export interface CloudCalls {
  InstanceExists: [InstanceRef, boolean];
  InstanceShutdown: [InstanceRef, boolean];
  InstanceMetadata: [InstanceRef, CloudMachine];
  ListRoutes: [object, readonly CloudRoute[]];
  CreateRoute: [CloudRoute, null];
  DeleteRoute: [CloudRoute, null];
  GetLoadBalancer: [Pick<LoadBalancer, 'name' | 'service'>, boolean];
  /** An `ip` of '' means any address. */
  EnsureLoadBalancer: [LoadBalancer, LoadBalancer];
  UpdateLoadBalancer: [Pick<LoadBalancer, 'name' | 'service' | 'hosts'>, null];
  EnsureLoadBalancerDeleted: [Pick<LoadBalancer, 'name' | 'service'>, null];
  CreateVolume: [Omit<CloudVolume, 'attachedTo'>, CloudVolume];
  DeleteVolume: [Named, null];
  ControllerExpandVolume: [Pick<CloudVolume, 'name' | 'bytes'>, null];
  ListVolumes: [object, readonly CloudVolume[]];
  ControllerPublishVolume: [AttachmentRef, null];
  ControllerUnpublishVolume: [AttachmentRef, null];
}
export type CloudCallName = keyof CloudCalls;

export function getCallResourceType(call: CloudCallName): CloudResourceType {
  if (call.includes('Instance')) return 'machines';
  if (call.includes('Route')) return 'routes';
  return call.includes('Volume') ? 'volumes' : 'loadBalancers';
}

interface CallSubject {
  readonly call: CloudCallName;
  /** A node name, Service key or volume name; '' = all routes or volumes. */
  readonly about: string;
}

export interface CloudCall extends Body, CallSubject {
  readonly type: 'CloudCall';
  /** The call's argument. */
  readonly given: CloudCalls[CloudCallName][0];
  /** Opaque caller data that the reply echoes. */
  readonly ticket?: unknown;
}

/**
 * `code` is an HTTP status: 200, 403 forbidden, 404, 409 in use or in another zone, 429 over quota,
 * 503 outage.
 */
export interface CloudReply extends Body, CallSubject, ExternalResponse {
  readonly type: 'CloudReply';
  /** A short summary of the result: `true`, `false`, `ok`, an address or the error. */
  readonly said: string;
  readonly ticket: unknown;
}

/** A machine's report that it has been powered on or off. */
export interface PowerChanged extends Body {
  readonly type: 'POWER';
  readonly machine: string;
  readonly isOn: boolean;
}

export interface LoggedCall extends CallSubject {
  /** The resource type that the call is about. */
  readonly ware: CloudResourceType;
  readonly from: EntityId;
  /** The event in which the call arrived. */
  readonly event: EventId;
  readonly at: Micros;
  /** null = the provider is still processing the call. */
  readonly answer:
    | (Pick<CloudReply, 'code' | 'said'> & { readonly event: EventId; readonly at: Micros })
    | null;
}

export interface ProviderState extends Pick<CloudSpec, 'region' | 'terms' | 'carriesTraffic'> {
  readonly machines: readonly CloudMachine[];
  /** When each machine last stopped running. Absent if the load balancers know that without probes. */
  readonly stoppedAt?: Readonly<Record<string, Micros>>;
  readonly routes: readonly CloudRoute[];
  readonly loadBalancers: readonly LoadBalancer[];
  readonly volumes: readonly CloudVolume[];
  /**
   * Recent calls, oldest first. Of identical calls with identical results, only the last is kept.
   */
  readonly calls: readonly LoggedCall[];
  /**
   * The last event that changed a setting (`outage`), a resource type's settings (`routes`) or a
   * machine (`machines/node-a`).
   */
  readonly changedBy: Readonly<Record<string, EventId>>;
}

/** View model under the key `provider/cloud`. */
export interface ProviderView extends ProviderState {
  readonly kind: 'provider';
  readonly id: EntityId;
  readonly name: string;
}

/** View model under the key `cloud/cloud-controller-manager`. */
export interface CloudManagerView extends Omit<ControllersView, 'kind'> {
  readonly kind: 'cloud';
}
