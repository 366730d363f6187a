/** The view models of a Service and a namespace, which `src/diagnosis/services` fills in. */

import type { Micros } from '../../../base/kernel/types';
import {
  PROVIDER_ID,
  type ProviderState,
} from '../../../control-plane/cloud-controller-manager/types';
import { getObjectKey } from '../../../kube/api/api';
import { isReady } from '../../../kube/api/conditions';
import type { KubeObject, Pod, Service } from '../../../kube/api/types';
import { getPlainEventMessage } from './ownerChain';
import type { RunSnapshot } from './workloads';

/** View model of a Service and its endpoints. */
export interface ServiceView {
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
  /** For example `10.96.0.7:80`. */
  readonly address: string;
  readonly type: string;
  /** Port fields other than `port`, such as `targetPort: 8080`. */
  readonly portFields: readonly string[];
  /** Selector terms, such as `app=web`. */
  readonly selector: readonly string[];
  /** If there are many rows, stale and unready ones come first. */
  readonly rows: readonly ServiceBackend[];
  readonly total: number;
  readonly ready: number;
  /** The pods that come closest to matching, one per differing label. */
  readonly misses: readonly SelectorNearMiss[];
  readonly cause:
    | 'served'
    | 'external'
    | 'manual'
    | 'lags'
    | 'noLeader'
    | 'switchedOff'
    | 'noPods'
    | 'nearMiss'
    | 'elsewhere'
    | 'noAddress'
    | 'ending'
    | 'notReady'
    | 'noPort';
  /** The name or value that the cause's sentence mentions. */
  readonly detail: string;
  readonly balancer: LoadBalancerView | null;
}

export interface ServicesView {
  /** The IDs of all Services. */
  readonly choices: readonly string[];
  /** The workloads and bare pods for which a Service could be created. */
  readonly exposable: readonly { readonly id: string; readonly hasPorts: boolean }[];
  readonly service: ServiceView | null;
}

/** The view model of the `services` figure. */
export interface ServicesFigureView {
  readonly kind: 'services';
  readonly service: ServiceView | null;
}

/** A selected pod, a listed endpoint, or both. */
export interface ServiceBackend {
  readonly id: string;
  readonly name: string;
  /** Null if the selector matches no such pod. */
  readonly pod: { readonly status: string; readonly isReady: boolean } | null;
  readonly endpoint: EndpointEntry | null;
  /** Whether the controller would now list it differently. */
  readonly isStale: boolean;
}

export interface EndpointEntry {
  readonly address: string;
  readonly ready: boolean;
  readonly serving: boolean;
  readonly terminating: boolean;
}

export interface SelectorNearMiss {
  readonly id: string;
  readonly name: string;
  readonly wanted: string;
  /** The pod's closest label, or '' if it has none. */
  readonly has: string;
  /** The status that `kubectl get pods` prints. */
  readonly status: string;
  readonly isReady: boolean;
}

interface LoadBalancerView {
  readonly state:
    | 'ready'
    | 'local'
    | 'noCloud'
    | 'foreign'
    | 'refused'
    | 'ordered'
    | 'unclaimed'
    | 'deleting';
  /** '' while pending. */
  readonly address: string;
  /**
   * Backend nodes as the provider has them. With `externalTrafficPolicy: Local`, only those with a
   * ready pod.
   */
  readonly hosts: readonly string[];
  /** The latest result verbatim, if it is a warning. */
  readonly warning: string;
}

export function listObjectsOfKind<O extends KubeObject>(
  run: RunSnapshot,
  kind: O['kind'],
  namespace?: string,
): O[] {
  return run.objects.filter(
    (object): object is O =>
      object.kind === kind && (namespace === undefined || object.metadata.namespace === namespace),
  );
}

export function buildLoadBalancerView(
  run: RunSnapshot,
  service: Service,
  selectedPods: readonly Pod[],
): LoadBalancerView {
  const [ingress] = service.status?.loadBalancer?.ingress ?? [];
  const address = ingress?.ip ?? ingress?.hostname ?? '';
  // Each retry starts with a progress Event, so a warning applies until an attempt succeeds.
  const events = run
    .getEvents(service)
    .filter(({ reason = '' }) => reason.includes('LoadBalancer'));
  const result = events.findLast(({ reason = '' }) => !reason.endsWith('ingLoadBalancer'));
  const warning =
    result?.type === 'Warning' ? `${result.reason}: ${getPlainEventMessage(result)}` : '';
  const provider = run.queryContext.world.entities.get(PROVIDER_ID)?.state as
    | ProviderState
    | undefined;
  const loadBalancer = provider?.loadBalancers.findLast(
    (candidate) => candidate.service === getObjectKey(service),
  );
  const isLocal = service.spec.externalTrafficPolicy === 'Local';
  const hosts = (loadBalancer?.hosts ?? []).filter(
    (host) => !isLocal || selectedPods.some((pod) => pod.spec.nodeName === host && isReady(pod)),
  );
  function getBalancerState(): LoadBalancerView['state'] {
    if (service.metadata.deletionTimestamp) return 'deleting';
    if (address !== '') return isLocal ? 'local' : 'ready';
    if ('loadBalancerClass' in service.spec) return 'foreign';
    if (provider === undefined) return 'noCloud';
    return warning ? 'refused' : events.length > 0 ? 'ordered' : 'unclaimed';
  }
  return { state: getBalancerState(), address, warning, hosts };
}

export interface NamespaceView {
  readonly kind: 'namespace';
  readonly id: string;
  readonly name: string;
  readonly cause:
    | 'active'
    | 'gone'
    | 'noLeader'
    | 'switchedOff'
    | 'silent'
    | 'held'
    | 'content'
    | 'finalizer'
    | 'due';
  readonly detail: string;
  readonly now: Micros;
  /** Null if the namespace is not deleted or is already gone. */
  readonly deletedAt: Micros | null;
  readonly retryAt: Micros | null;
  readonly hasAccount: boolean;
  /** The first Service in the namespace. */
  readonly service: ServiceView | null;
  /** The first few objects with a finalizer, then terminating pods. */
  readonly held: readonly {
    readonly id: string;
    readonly type: string;
    readonly name: string;
    readonly finalizers: readonly string[];
  }[];
  /** API groups with namespaced resources, and how many of this namespace's objects each has. */
  readonly apis: readonly { readonly group: string; readonly left: number }[];
  readonly silent: readonly {
    readonly group: string;
    /** Name and status message of the APIService. */
    readonly name: string;
    readonly message: string;
    readonly service: ServiceView | null;
  }[];
  /** The conditions that were True in the controller's last attempt. */
  readonly conditions: readonly { readonly reason: string; readonly message: string }[];
}
