/**
 * Explains a Service's endpoints and why a namespace is still terminating. It reads etcd, which is
 * more current than any controller's cache.
 */

import type { Micros } from '../../../base/kernel/types';
import { KINDS, STORED_ONLY_KINDS } from '../../../control-plane/apiserver/kinds';
import type { ApiService } from '../../../control-plane/apiserver/kinds/matchRules';
import { formatPodStatus } from '../../../control-plane/apiserver/kinds/podColumns';
import { getAvailableCondition } from '../../../control-plane/apiserver/kinds/webhookKinds';
import { decodeStoredObject } from '../../../control-plane/apiserver/server/etcdClient';
import {
  PROVIDER_ID,
  type ProviderState,
} from '../../../control-plane/cloud-controller-manager/types';
import { podToEndpoint } from '../../../control-plane/controller-manager/controllers/endpoints/endpointSlices';
import {
  hasPodSelector,
  resolveEndpointPorts,
  serviceSelectsPod,
  shouldPodBeInEndpoints,
} from '../../../control-plane/controller-manager/controllers/endpoints/shared';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { getApiGroup, getObjectKey } from '../../../kube/api/api';
import { isReady } from '../../../kube/api/conditions';
import { type Endpoint, type EndpointSlice, SERVICE_NAME_LABEL } from '../../../kube/api/endpoints';
import { isPodTerminal } from '../../../kube/api/pods';
import { toRunMicros } from '../../../kube/api/time';
import type {
  Deployment,
  KubeObject,
  Labels,
  Namespace,
  Pod,
  Service,
} from '../../../kube/api/types';
import type { QueryContext } from '../../../kube/contract/contract';
import { createRunIndex } from '../../../kube/contract/eventIndex';
import { getControllerRef } from '../../../kube/controller-runtime/caches';
import { listRegistryEntries, SYSTEM_NAMESPACE_PATTERN } from '../apiserver/objectViews';
import { getObjectId, getPlainEventMessage } from './ownerChain';
import { getRunSnapshot, type RunSnapshot } from './workloads';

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

/** A selected pod, a listed endpoint, or both. */
/** The view model of the `services` figure. */
export interface ServicesFigureView {
  readonly kind: 'services';
  readonly service: ServiceView | null;
}

export interface ServiceBackend {
  readonly id: string;
  readonly name: string;
  /** Null if the selector matches no such pod. */
  readonly pod: { readonly status: string; readonly isReady: boolean } | null;
  readonly endpoint: ReturnType<typeof toEndpointEntry> | null;
  /** Whether the controller would now list it differently. */
  readonly isStale: boolean;
}

interface SelectorNearMiss {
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

/** Number of rows sent to the page, and number of rows that fit in every drawing. */
const [MAX_ROWS, MIN_VISIBLE_ROWS] = [24, 3];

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

/**
 * Returns the given Service or else the first user-created one, plus the workloads that could be
 * exposed.
 */
export function buildServicesView(moment: QueryContext, { id }: { readonly id: string }) {
  const run = getRunSnapshot(moment);
  const services = listObjectsOfKind<Service>(run, 'Service');
  const userServices = services.filter(
    (object) => getObjectId(object) !== 'service/default/kubernetes',
  );
  const shown =
    services.find((object) => getObjectId(object) === id) ??
    userServices.find(({ metadata }) => metadata.namespace !== 'kube-system') ??
    userServices[0];
  const exposable = (['Deployment', 'ReplicaSet', 'Pod'] as const)
    .flatMap((kind) => listObjectsOfKind<KubeObject>(run, kind) as (Pod | Deployment)[])
    .filter(
      (object) =>
        getControllerRef(object) === null && (object.kind !== 'Pod' || object.metadata.labels),
    )
    .map((object) => ({
      id: getObjectId(object),
      hasPorts: (object.kind === 'Pod' ? object : object.spec.template).spec.containers.some(
        ({ ports }) => ports?.length,
      ),
    }));
  return {
    choices: services.map(getObjectId),
    exposable,
    service: shown ? buildServiceView(run, shown) : null,
  };
}

function toEndpointEntry({ addresses: [address = ''], conditions = {} }: Endpoint) {
  const { ready = true, serving = ready, terminating = false } = conditions;
  return { address, ready, serving, terminating };
}

export function buildServiceView(run: RunSnapshot, service: Service): ServiceView {
  const { name, namespace = '' } = service.metadata;
  const { selector = {}, clusterIP = '', externalName, ports = [] } = service.spec;
  const pods = hasPodSelector(service) ? listObjectsOfKind<Pod>(run, 'Pod', namespace) : [];
  const selectedPods = pods.filter((pod) => serviceSelectsPod(service, pod));
  const rows = buildBackends(run, service, selectedPods);
  const misses = findNearMisses(selector, pods);
  const [cause, detail = ''] = diagnoseService(run, service, selectedPods, rows, misses);
  const urgency = ({ isStale, endpoint }: ServiceBackend) =>
    isStale ? 2 : endpoint?.ready ? 0 : 1;
  if (rows.length > MIN_VISIBLE_ROWS) rows.sort((a, b) => urgency(b) - urgency(a));
  return {
    id: getObjectId(service),
    name,
    namespace,
    address:
      externalName ??
      (clusterIP === 'None' ? 'clusterIP: None' : `${clusterIP}:${ports.map(({ port }) => port)}`),
    type: service.spec.type ?? 'ClusterIP',
    portFields: (['targetPort', 'nodePort'] as const).flatMap((field) => {
      const values = ports.flatMap((port) => port[field] ?? []);
      return values.length === 0 ? [] : `${field}: ${values}`;
    }),
    selector: Object.entries(selector).map((pair) => pair.join('=')),
    rows: rows.slice(0, MAX_ROWS),
    total: rows.length,
    ready: rows.filter(({ endpoint }) => endpoint?.ready).length,
    misses,
    cause,
    detail,
    balancer:
      service.spec.type === 'LoadBalancer'
        ? buildLoadBalancerView(run, service, selectedPods)
        : null,
  };
}

function buildBackends(
  run: RunSnapshot,
  service: Service,
  selectedPods: readonly Pod[],
): ServiceBackend[] {
  const { name, namespace } = service.metadata;
  const rows = new Map<string, ServiceBackend>();
  for (const slice of listObjectsOfKind<EndpointSlice>(run, 'EndpointSlice', namespace)) {
    if (slice.metadata.labels?.[SERVICE_NAME_LABEL] !== name) continue;
    // No controller removes manually written endpoints.
    const isManaged = hasPodSelector(service) && getControllerRef(slice) !== null;
    for (const sliceEndpoint of slice.endpoints ?? []) {
      const pod = sliceEndpoint.targetRef?.name ?? '';
      const id = pod ? `pod/${namespace}/${pod}` : sliceEndpoint.addresses.join();
      rows.set(id, {
        id,
        name: pod,
        pod: null,
        endpoint: toEndpointEntry(sliceEndpoint),
        isStale: isManaged,
      });
    }
  }
  for (const pod of selectedPods) {
    const id = getObjectId(pod);
    const endpoint = rows.get(id)?.endpoint ?? null;
    const expected = shouldPodBeInEndpoints(pod, true)
      ? toEndpointEntry(podToEndpoint(pod, service, undefined))
      : null;
    rows.set(id, {
      id,
      name: pod.metadata.name,
      pod: { status: formatPodStatus(pod), isReady: isReady(pod) },
      endpoint,
      isStale: JSON.stringify(expected) !== JSON.stringify(endpoint),
    });
  }
  return [...rows.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

/**
 * Finds pods that fail exactly one selector term but have its key, its value, or all other terms.
 */
function findNearMisses(selector: Labels, pods: readonly Pod[]): SelectorNearMiss[] {
  const terms = Object.entries(selector);
  const found = new Map<string, SelectorNearMiss>();
  for (const pod of pods) {
    const { name, labels = {} } = pod.metadata;
    const [failed, another] = terms.filter(([key, value]) => labels[key] !== value);
    if (failed === undefined || another !== undefined) continue;
    const podLabels = Object.entries(labels);
    const closestLabel =
      podLabels.find(([key]) => key === failed[0]) ??
      podLabels.find(([key, value]) => value === failed[1] && !(key in selector));
    const [wanted, has] = [failed.join('='), closestLabel?.join('=') ?? ''];
    if (closestLabel || terms.length > 1)
      found.set(`${wanted} ${has}`, {
        id: getObjectId(pod),
        name,
        wanted,
        has,
        status: formatPodStatus(pod),
        isReady: isReady(pod),
      });
  }
  const getCommonPrefixLength = ({ wanted, has }: SelectorNearMiss) =>
    [...wanted, ''].findIndex((letter, i) => letter !== has[i]);
  return [...found.values()]
    .sort((a, b) => getCommonPrefixLength(b) - getCommonPrefixLength(a))
    .slice(0, 2);
}

function diagnoseService(
  run: RunSnapshot,
  service: Service,
  selectedPods: readonly Pod[],
  rows: readonly ServiceBackend[],
  [miss]: readonly SelectorNearMiss[],
): [ServiceView['cause'], detail?: string | undefined] {
  const { type, externalName, ports = [] } = service.spec;
  if (type === 'ExternalName') return ['external', externalName];
  if (!hasPodSelector(service)) return ['manual'];
  // The EndpointSlice controller's queue uses the Service's key.
  if (rows.some(({ isStale }) => isStale))
    return [
      run.getControllerStatus({ ...service, kind: 'EndpointSlice' }).inactiveReason ?? 'lags',
    ];
  if (selectedPods.length === 0) {
    const podElsewhere = listObjectsOfKind<Pod>(run, 'Pod').find((pod) =>
      serviceSelectsPod(service, pod),
    );
    if (podElsewhere) return ['elsewhere', podElsewhere.metadata.namespace];
    return miss ? ['nearMiss', miss.wanted] : ['noPods'];
  }
  const unresolvedPort = ports.find(
    ({ name }) =>
      !selectedPods.some((pod) =>
        resolveEndpointPorts(pod, service).some((port) => port.name === name),
      ),
  );
  if (unresolvedPort) return ['noPort', String(unresolvedPort.targetPort)];
  if (rows.some(({ endpoint }) => endpoint?.ready)) return ['served'];
  const activePods = selectedPods.filter(
    (pod) => !isPodTerminal(pod) && !pod.metadata.deletionTimestamp,
  );
  if (activePods.length === 0) return ['ending'];
  return [activePods.some((pod) => shouldPodBeInEndpoints(pod, false)) ? 'notReady' : 'noAddress'];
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

const getEmptiedNamespaces = createRunIndex(
  () => [] as { readonly id: number; readonly name: string }[],
  (entries, { id, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'emptied') entries.push({ id, name: String(data.namespace) });
  },
);

/** For the ID '', uses the first user-created namespace, or else the last deleted one. */
export function buildNamespaceView(
  moment: QueryContext,
  { id }: { readonly id: string },
): NamespaceView | null {
  const run = getRunSnapshot(moment);
  const object = listObjectsOfKind<Namespace>(run, 'Namespace').find((item) =>
    id ? getObjectId(item) === id : !SYSTEM_NAMESPACE_PATTERN.test(item.metadata.name),
  );
  const name =
    object?.metadata.name ??
    (id
      ? undefined
      : getEmptiedNamespaces(moment.history).findLast((item) => item.id < moment.eventCount)?.name);
  if (name === undefined) return null;
  // Includes custom resources, whose finalizers are the usual cause.
  const content = listRegistryEntries(getNewestStore(listMembers(moment.world)))
    .map(decodeStoredObject)
    .filter(({ metadata }) => metadata.namespace === name);
  const countsByGroup = new Map(
    KINDS.filter((kind) => kind.isNamespaced && !STORED_ONLY_KINDS.includes(kind)).map(
      ({ apiVersion }) => [getApiGroup(apiVersion), 0],
    ),
  );
  for (const group of content.map(({ apiVersion }) => getApiGroup(apiVersion)))
    countsByGroup.set(group, (countsByGroup.get(group) ?? 0) + 1);
  const withFinalizers = content.filter(({ metadata }) => metadata.finalizers?.length);
  const terminatingPods = content.filter(
    ({ kind, metadata }) => kind === 'Pod' && metadata.deletionTimestamp,
  );
  const unavailableApis = findUnavailableApis(run);
  const controllerStatus = object && run.getControllerStatus(object);
  const deletedAt = object?.metadata.deletionTimestamp;
  function diagnoseNamespace(): [NamespaceView['cause'], detail?: readonly string[]] {
    if (!object || !deletedAt) return [object ? 'active' : 'gone'];
    const finalizers = [...(object.spec?.finalizers ?? []), ...(object.metadata.finalizers ?? [])];
    if (!finalizers.includes('kubernetes')) return ['finalizer', finalizers];
    if (controllerStatus?.inactiveReason) return [controllerStatus.inactiveReason];
    if (unavailableApis.length > 0) return ['silent', unavailableApis.map(({ group }) => group)];
    const blockingFinalizers = withFinalizers.flatMap(
      ({ metadata }) => (metadata.deletionTimestamp && metadata.finalizers) || [],
    );
    if (blockingFinalizers.length > 0) return ['held', blockingFinalizers];
    return content.length > 0
      ? [
          'content',
          (terminatingPods.length > 0 ? terminatingPods : content).map(({ kind }) => kind),
        ]
      : ['due'];
  }
  const [cause, detail] = diagnoseNamespace();
  const [service] = listObjectsOfKind<Service>(run, 'Service', name);
  return {
    kind: 'namespace',
    id: `namespace/${name}`,
    name,
    cause,
    detail: [...new Set(detail)].join(', '),
    now: moment.at,
    deletedAt: deletedAt ? toRunMicros(run.epoch, deletedAt) : null,
    retryAt: controllerStatus?.retryAt ?? null,
    hasAccount: run.get(`serviceaccount/${name}/default`) !== undefined,
    service: service ? buildServiceView(run, service) : null,
    held: [...new Set([...withFinalizers, ...terminatingPods])]
      .slice(0, MIN_VISIBLE_ROWS)
      .map((item) => ({
        id: getObjectId(item),
        type: item.kind,
        name: item.metadata.name,
        finalizers: item.metadata.finalizers ?? [],
      })),
    apis: [...countsByGroup].map(([group, count]) => ({ group: group || 'core', left: count })),
    silent: unavailableApis,
    conditions: (object?.status?.conditions ?? [])
      .filter(({ status }) => status === 'True')
      .map(({ reason = '', message = '' }) => ({ reason, message })),
  };
}

function findUnavailableApis(run: RunSnapshot): NamespaceView['silent'] {
  return listObjectsOfKind<ApiService>(run, 'APIService').flatMap((api) => {
    const { group = '', service: serviceRef } = api.spec;
    const { status, reason, message } = getAvailableCondition(api) ?? {};
    if (serviceRef === undefined || status !== 'False') return [];
    const service = run.get<Service>(`service/${serviceRef.namespace}/${serviceRef.name}`);
    return {
      group,
      name: api.metadata.name,
      message: `${reason}: ${message}`,
      service: service ? buildServiceView(run, service) : null,
    };
  });
}
