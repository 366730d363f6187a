/** The Endpoints controller. */

import { canonicalJson, isSameJson } from '../../../../base/kernel/json';
import { getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import type { EndpointPort, Endpoints } from '../../../../kube/api/endpoints';
import { hasChange } from '../../../../kube/api/release';
import type { Pod, Service } from '../../../../kube/api/types';
import type { RequestOptions } from '../../../../kube/client/apiClient';
import type { InformerChange } from '../../../../kube/client/informer';
import { getCached } from '../../../../kube/controller-runtime/caches';
import {
  callApi,
  failSync,
  isNamespaceTerminatingError,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildUpdateRequest,
} from '../../../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import {
  buildCreateRequest,
  computeTriggerTimeAnnotation,
  defineEndpointsPublisher,
  type EndpointsMemory,
  forgetService,
  getEndpointLocation,
  getEndpointsLabels,
  getPodIp,
  type PublisherSync,
  resolveEndpointPorts,
  SERVICE_GUARDS,
  selectPods,
  shouldPodBeInEndpoints,
  TRIGGER_TIME_ANNOTATION,
} from './shared';

/** Stores the resourceVersion that the last write replaced. A cache that still has it is stale. */
type EndpointsControllerMemory = EndpointsMemory<string>;

const MANAGED_BY_LABEL = 'endpoints.kubernetes.io/managed-by';
const CONTROLLER_NAME = 'endpoint-controller';

/** Keeps one Endpoints object per Service, with the Service's name (pkg/controller/endpoint). */
export const endpointsController = defineEndpointsPublisher<string>({
  name: 'endpoints-controller',
  workers: 'concurrent-endpoint-syncs',
  account: CONTROLLER_NAME,
  eventSource: CONTROLLER_NAME,
  eventHandlers: {
    endpoints: ({ type, object }: InformerChange, ctx) => {
      const key = getObjectKey(object);
      // The Service may have been deleted while there was no leader (checkLeftoverEndpoints).
      const isLeftover =
        object.metadata.labels?.[MANAGED_BY_LABEL] === CONTROLLER_NAME &&
        getCached(ctx.caches, 'services', key) === null;
      if (type === 'deleted' || isLeftover) ctx.enqueue(key);
    },
  },
  sync(ctx) {
    const service = getCached(ctx.caches, 'services', ctx.key);
    const before = getCached(ctx.caches, 'endpoints', ctx.key);
    return endpointsChart.run(ctx, { ctx, service, before } as EndpointsSync); // `selectPods` sets `next`
  },
});

interface EndpointsSync extends PublisherSync<string> {
  readonly before: Endpoints | null;
  next: Endpoints;
}

/** The reconcile of a Service's Endpoints (endpoints_controller.go, syncService). */
export const endpointsChart = setupReconcile<EndpointsSync>().createMachine({
  id: 'endpoints',
  controllers: ['endpoints-controller'],
  initial: 'getService',
  states: {
    getService: {
      on: {
        DONE: [
          { guard: 'isServiceGone', target: 'deleteEndpoints' },
          { guard: 'hasSelector', target: 'selectPods' },
          { target: 'done' },
        ],
      },
    },
    deleteEndpoints: { on: { DONE: 'done' } },
    selectPods: {
      on: {
        DONE: [
          { guard: 'isMissing', target: 'createEndpoints' },
          { guard: 'hasChanged', target: 'updateEndpoints' },
          { target: 'done' },
        ],
      },
    },
    createEndpoints: { on: { DONE: 'done' } },
    updateEndpoints: { on: { DONE: 'done' } },
  },
  steps: {
    *deleteEndpoints(sync) {
      const response = yield* callApi({
        ...buildGetRequest('endpoints', sync.ctx.key),
        method: 'DELETE',
      });
      if (response.code !== 404) yield* unwrapResponse(response);
      forgetService(sync);
    },
    selectPods: computeEndpoints,
    createEndpoints: (sync) => writeEndpoints(sync, buildCreateRequest('endpoints', sync.next)),
    updateEndpoints: (sync) => writeEndpoints(sync, buildUpdateRequest('endpoints', sync.next)),
  },
  guards: {
    ...SERVICE_GUARDS,
    isMissing: ({ before }) => ({ answer: before === null }),
    hasChanged: ({ before, next }) => ({
      answer: before === null || !isSameJson(getComparedFields(before), getComparedFields(next)),
      listed: countReadyAddresses(before),
      ready: countReadyAddresses(next),
    }),
  },
});

/** Maximum number of addresses in one object (maxCapacity). */
const MAX_CAPACITY = 1000;
const OVER_CAPACITY_ANNOTATION = 'endpoints.kubernetes.io/over-capacity';

function getComparedFields({ subsets = [], metadata: { labels = {}, annotations } }: Endpoints) {
  return [subsets, labels, annotations?.[OVER_CAPACITY_ANNOTATION]];
}

function countReadyAddresses(endpoints: Endpoints | null): number {
  return (endpoints?.subsets ?? []).reduce((sum, { addresses = [] }) => sum + addresses.length, 0);
}

function* computeEndpoints(sync: EndpointsSync): SyncTask {
  const { ctx, before } = sync;
  const { key } = ctx;
  const version = before?.metadata.resourceVersion ?? '';
  if (ctx.memory.written.get(key) === version)
    yield* failSync(
      `endpoints informer cache is out of date, resource version ${version} already processed for endpoints ${key}`,
    );
  sync.next = buildEndpoints(ctx, ...selectPods(sync), before);
}

function* writeEndpoints({ ctx, before, next }: EndpointsSync, request: RequestOptions): SyncTask {
  const { key } = ctx;
  const version = before?.metadata.resourceVersion ?? '';
  const { error, body } = yield* callApi(request);
  if (isNamespaceTerminatingError(body)) return;
  if (error !== '') {
    const [reason, action] =
      before === null
        ? ['FailedToCreateEndpoint', 'create endpoint for service']
        : ['FailedToUpdateEndpoint', 'update endpoint'];
    ctx.recordEvent(next, 'Warning', reason, `Failed to ${action} ${key}: ${error}`);
    yield* failSync(error);
  }
  if (before !== null && (body as Endpoints).metadata.resourceVersion !== version)
    ctx.updateMemory((memory) => ({ ...memory, written: memory.written.with(key, version) }));
}

function buildEndpoints(
  ctx: SyncContext<EndpointsControllerMemory>,
  service: Service,
  pods: readonly Pod[],
  before: Endpoints | null,
): Endpoints {
  const { name, namespace } = service.metadata;
  const allSubsets = buildSubsets(service, pods);
  const isOverCapacity =
    countAddresses(allSubsets, 'addresses') + countAddresses(allSubsets, 'notReadyAddresses') >
    MAX_CAPACITY;
  const {
    [TRIGGER_TIME_ANNOTATION]: _,
    [OVER_CAPACITY_ANNOTATION]: __,
    ...otherAnnotations
  } = before?.metadata.annotations ?? {};
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: {
      ...before?.metadata,
      name,
      namespace,
      labels: {
        ...getEndpointsLabels(service),
        ...(hasChange(ctx.release, 'endpointsManagedByLabel') && {
          [MANAGED_BY_LABEL]: CONTROLLER_NAME,
        }),
      },
      annotations: {
        ...otherAnnotations,
        ...computeTriggerTimeAnnotation(ctx, service, pods),
        ...(isOverCapacity && { [OVER_CAPACITY_ANNOTATION]: 'truncated' }),
      },
    } as Endpoints['metadata'], // the server fills in the rest
    subsets: (isOverCapacity ? truncateSubsets(allSubsets) : allSubsets).map((subset) =>
      Object.fromEntries(Object.entries(subset).filter(([, list]) => list.length > 0)),
    ),
  };
}

type AddressField = 'addresses' | 'notReadyAddresses';
type Subset = Record<AddressField, { readonly ip: string }[]> & { readonly ports: EndpointPort[] };

/** Groups ports that are served by the same pods into one subset (RepackSubsets). */
function buildSubsets(service: Service, pods: readonly Pod[]): Subset[] {
  const { publishNotReadyAddresses: includesUnready = false, ports = [] } = service.spec;
  const byPort = new Map<string, Subset>();
  for (const pod of pods.toSorted((a, b) => (getPodIp(a) < getPodIp(b) ? -1 : 1))) {
    if (!shouldPodBeInEndpoints(pod, includesUnready)) continue;
    const address = { ip: getPodIp(pod), ...getEndpointLocation(pod, service) };
    // Only a headless Service can be without ports.
    for (const subsetPorts of ports.length === 0
      ? [[]]
      : resolveEndpointPorts(pod, service).map((port) => [port])) {
      const key = canonicalJson(subsetPorts);
      const subset = byPort.get(key) ?? {
        addresses: [],
        notReadyAddresses: [],
        ports: subsetPorts,
      };
      subset[includesUnready || isReady(pod) ? 'addresses' : 'notReadyAddresses'].push(address);
      byPort.set(key, subset);
    }
  }
  const byPods = new Map<string, Subset>();
  for (const { ports: subsetPorts, ...addressLists } of byPort.values()) {
    const key = JSON.stringify(addressLists);
    byPods.set(key, {
      ...addressLists,
      ports: [...(byPods.get(key)?.ports ?? []), ...subsetPorts],
    });
  }
  return [...byPods.values()];
}

function countAddresses(subsets: readonly Subset[], field: AddressField): number {
  return subsets.reduce((sum, subset) => sum + subset[field].length, 0);
}

/** Drops unready addresses first, and truncates each subset proportionally (truncateEndpoints). */
function truncateSubsets(subsets: readonly Subset[]): Subset[] {
  const ready = countAddresses(subsets, 'addresses');
  const field = ready > MAX_CAPACITY ? 'addresses' : 'notReadyAddresses';
  const capacity = ready > MAX_CAPACITY ? MAX_CAPACITY : MAX_CAPACITY - ready;
  let remaining = capacity;
  return subsets.map((subset) => {
    const share = Math.min(
      remaining,
      Math.ceil((subset[field].length / countAddresses(subsets, field)) * capacity),
    );
    remaining -= share;
    return { ...subset, notReadyAddresses: [], [field]: subset[field].slice(0, share) };
  });
}
