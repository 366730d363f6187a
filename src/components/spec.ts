import type { EntityId } from '../kernel/types';
import type { Credentials } from '../kube/api';
import type { Surroundings } from '../kube/release';
import type { ApiServerSpec } from './apiserver/types';
import type { ClientSpec } from './client/types';
import type { CloudSpec } from './cloud/types';
import type { ControllersSpec } from './controllers/types';
import type { EtcdSpec } from './etcd/types';
import type { Manifest } from './kubectl/types';
import type { KubeletSpec } from './kubelet/types';
import type { LabSpec } from './laboratory/types';
import type { NetworkSpec, Zones } from './network/types';
import type { SchedulerSpec } from './scheduler/types';
import type { StorageSpec } from './storage/types';

/** What a simulated cluster is built from. Complete data: parsing and defaulting happen in `scenario/`. */
export interface ClusterSpec {
  readonly etcd: EtcdSpec;
  readonly network: NetworkSpec;
  readonly clients: readonly ClientSpec[];
  /** Several protocols side by side instead of one etcd cluster; null = none. */
  readonly lab: LabSpec | null;
  /** A Kubernetes cluster over this etcd; null = etcd alone. */
  readonly kube: KubeSpec | null;
}

/** What a Kubernetes cluster is made of, over the etcd that every run has. */
export interface KubeSpec extends Surroundings {
  readonly apiserver: ApiServerSpec;
  readonly scheduler: SchedulerSpec;
  readonly controllers: ControllersSpec;
  /** Absent = its machines stand in nobody's cloud. */
  readonly cloud?: CloudSpec;
  /** Absent = nobody makes or attaches volumes. */
  readonly storage?: StorageSpec;
  /** One for each node. */
  readonly kubelets: readonly KubeletSpec[];
  /** Nodes by their label, and what else a zone holds; absent = there are none. */
  readonly zones?: Zones;
  /** What pods use is served, as by metrics-server. */
  readonly hasMetrics?: true;
  /** Manifests that are applied as soon as the API server answers. */
  readonly objects: readonly Manifest[];
}

/** Every process talks to the API servers through a balancer in front of them. */
export function apiServersOf({ apiserver }: KubeSpec): readonly EntityId[] {
  return apiserver.names.map((name) => `apiserver/${name}`);
}

/** Position of the API server that a machine turns to first: the one in its own zone, if there is one. */
export function nearestServer(
  { apiserver, zones = {} }: KubeSpec,
  machine: string,
  otherwise = 0,
): number {
  const beside = Object.values(zones).find((machines) => machines.includes(machine));
  const at = apiserver.names.findIndex((name) => beside?.includes(name));
  return at < 0 ? otherwise : at;
}

/** A client certificate as kubeadm writes it. */
export function certificate(commonName: string, ...organizations: string[]): Credentials {
  return { certificate: { commonName, organizations } };
}

/** `scheduler`; of several copies `scheduler-1`, `scheduler-2`. */
export function copiesOf(name: string, count: number): readonly string[] {
  if (count === 1) return [name];
  return Array.from({ length: count }, (_, i) => `${name}-${i + 1}`);
}
