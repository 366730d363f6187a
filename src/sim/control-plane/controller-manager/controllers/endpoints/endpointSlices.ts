/** The EndpointSlice controller and the EndpointSlice mirroring controller. */

import { canonicalJson, isSameJson } from '../../../../base/kernel/json';
import { SortedMap } from '../../../../base/kernel/sortedMap';
import { SECOND } from '../../../../base/kernel/time';
import { aggregateErrors } from '../../../../base/text/goFormat';
import { getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  type Endpoints,
  SERVICE_NAME_LABEL,
} from '../../../../kube/api/endpoints';
import type { KubeObject, Labels, Pod, Service } from '../../../../kube/api/types';
import type { RequestOptions } from '../../../../kube/client/apiClient';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
} from '../../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  isNamespaceTerminatingError,
  type SyncContext,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildUpdateRequest,
  newControllerRef,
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

/** Last written generation of each slice, by UID (EndpointSliceTracker). */
type SliceGenerations = Readonly<Record<string, number>>;
type SliceMemory = EndpointsMemory<SliceGenerations>;
/** Marks a deleted slice. The cache is stale as long as it still contains that slice. */
const DELETED_GENERATION = Number.MAX_SAFE_INTEGER;

/** --max-endpoints-per-slice. */
const MAX_ENDPOINTS_PER_SLICE = 100;
const MANAGED_BY_LABEL = 'endpointslice.kubernetes.io/managed-by';
const SLICE_CONTROLLER_NAME = 'endpointslice-controller.k8s.io';

/**
 * Every write of a slice is sent to every node, so both controllers back off longer than others
 * (defaultSyncBackOff, maxSyncBackOff).
 */
function createSliceLimiter(maxBackoffMicros: number) {
  return {
    type: 'maxOf',
    of: [
      { type: 'itemExponential', base: SECOND, max: maxBackoffMicros },
      { type: 'bucket', burst: 100, every: 100_000 },
    ],
  } as const;
}

/**
 * Lists each Service's pods in EndpointSlices, writing as few slices as possible
 * (k8s.io/endpointslice).
 */
export const endpointSliceController = defineEndpointsPublisher<SliceGenerations>({
  name: 'endpointslice-controller',
  workers: 'concurrent-service-endpoint-syncs',
  eventSource: 'endpoint-slice-controller',
  limiter: createSliceLimiter(1000 * SECOND),
  eventHandlers: {
    endpointslices: (change, ctx) => onSliceChange(change, ctx, SLICE_CONTROLLER_NAME),
  },
  readOnlyCaches: ['nodes'],
  sync(ctx) {
    const service = getCached(ctx.caches, 'services', ctx.key);
    const plan = { create: [], update: [], delete: [] };
    return endpointSliceChart.run(ctx, { ctx, service, plan, trigger: {}, errors: [] });
  },
});

interface SliceSync extends PublisherSync<SliceGenerations> {
  plan: SlicePlan;
  /** The annotation with the time of the change that caused this sync. */
  trigger: Labels;
  readonly errors: string[];
}

/** The reconcile of a Service's EndpointSlices (endpointslice_controller.go, syncService). */
export const endpointSliceChart = setupReconcile<SliceSync>().createMachine({
  id: 'endpointSlice',
  controllers: ['endpointslice-controller'],
  initial: 'getService',
  states: {
    getService: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isServiceGone', target: 'forgetService' },
          { guard: 'hasSelector', target: 'planSlices' },
          { target: 'done' },
        ],
      },
    },
    forgetService: { tags: 'compare', on: { DONE: 'done' } },
    planSlices: {
      tags: 'compare',
      on: { DONE: [{ guard: 'needsWrites', target: 'writeSlices' }, { target: 'reportErrors' }] },
    },
    writeSlices: { tags: 'act', on: { DONE: 'reportErrors' } },
    reportErrors: { tags: 'wait', on: { DONE: 'done' } },
  },
  steps: {
    forgetService,
    planSlices: planServiceSlices,
    *writeSlices({ ctx, plan, trigger, errors }) {
      errors.push(...(yield* applySlicePlan(ctx, plan, trigger)));
    },
    reportErrors,
  },
  guards: {
    ...SERVICE_GUARDS,
    needsWrites: ({ plan }) => {
      const [create, update, remove] = [plan.create.length, plan.update.length, plan.delete.length];
      return { answer: create + update + remove > 0, create, update, remove };
    },
  },
});

const MIRRORING_CONTROLLER_NAME = 'endpointslicemirroring-controller.k8s.io';
/** --mirroring-max-endpoints-per-subset. */
const MAX_MIRRORED_ENDPOINTS = 1000;

/**
 * Mirrors user-written Endpoints of a Service without a selector into slices
 * (pkg/controller/endpointslicemirroring).
 */
export const mirroringController = defineController<SliceMemory>({
  name: 'endpointslice-mirroring-controller',
  account: 'endpointslicemirroring-controller',
  eventSource: 'endpoint-slice-mirroring-controller',
  workers: 5,
  retries: 15,
  limiter: createSliceLimiter(100 * SECOND),
  memory: { triggers: SortedMap.of(), written: SortedMap.of() },
  eventHandlers: {
    endpoints: onMirrorSourceChange,
    services: onMirrorSourceChange,
    endpointslices: (change, ctx) => onSliceChange(change, ctx, MIRRORING_CONTROLLER_NAME),
  },
  *sync(ctx) {
    const slices = yield* getCachedSlices(ctx, MIRRORING_CONTROLLER_NAME);
    const source = getEndpointsToMirror(ctx, ctx.key);
    if (source) reportSkippedAddresses(ctx, source);
    const plan = source
      ? planSlices(
          source,
          getMirroredMetadata(source),
          groupSubsetsByPorts(source),
          slices,
          [],
          MAX_MIRRORED_ENDPOINTS,
        )
      : { create: [], update: [], delete: slices };
    const errors = yield* applySlicePlan(ctx, plan, {});
    if (errors.length > 0) yield* failSync(aggregateErrors(errors));
  },
});

/** Labels and annotations are copied, except the two annotations about the Endpoints' own writes. */
function getMirroredMetadata({ metadata }: Endpoints): SliceMetadata {
  const {
    [TRIGGER_TIME_ANNOTATION]: _triggerTime,
    'kubectl.kubernetes.io/last-applied-configuration': _lastApplied,
    ...annotations
  } = metadata.annotations ?? {};
  return {
    labels: { ...metadata.labels, [MANAGED_BY_LABEL]: MIRRORING_CONTROLLER_NAME },
    annotations,
  };
}

/**
 * Upstream's reconciler.go also has the Event InvalidIPAddress. It cannot occur, because the API
 * server rejects such an address.
 */
function reportSkippedAddresses(ctx: SyncContext<SliceMemory>, source: Endpoints): void {
  let skipped = 0;
  for (const { addresses = [], notReadyAddresses = [] } of source.subsets ?? [])
    skipped += Math.max(0, addresses.length + notReadyAddresses.length - MAX_MIRRORED_ENDPOINTS);
  if (skipped === 0) return;
  const message = `A max of ${MAX_MIRRORED_ENDPOINTS} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`;
  ctx.recordEvent(source, 'Warning', 'TooManyAddressesToMirror', message);
}

function onMirrorSourceChange(
  { object }: InformerChange,
  ctx: ControllerContext<SliceMemory>,
): void {
  const key = getObjectKey(object);
  if (getEndpointsToMirror(ctx, key) !== null || ctx.memory.written.has(key)) ctx.enqueue(key);
}

/** Returns the Endpoints to mirror, or null if there are none (shouldMirror). */
function getEndpointsToMirror(
  { caches }: Pick<ControllerContext, 'caches'>,
  key: string,
): Endpoints | null {
  const [source, service] = [
    getCached(caches, 'endpoints', key),
    getCached(caches, 'services', key),
  ];
  const { labels = {}, annotations = {} } = source?.metadata ?? {};
  const isSkipped =
    labels['endpointslice.kubernetes.io/skip-mirror'] === 'true' ||
    'control-plane.alpha.kubernetes.io/leader' in annotations;
  return service === null || Object.keys(service.spec.selector ?? {}).length > 0 || isSkipped
    ? null
    : source;
}

function groupSubsetsByPorts({ subsets = [] }: Endpoints): Map<string, PortGroup> {
  const groups = new Map<string, PortGroup>();
  for (const { addresses = [], notReadyAddresses = [], ports: subsetPorts = [] } of subsets) {
    const ports = subsetPorts.map((port) => ({ name: '', ...port }));
    const endpoints = [...addresses, ...notReadyAddresses]
      .slice(0, MAX_MIRRORED_ENDPOINTS)
      .map(({ ip, ...rest }, i) => ({
        addresses: [ip],
        conditions: { ready: i < addresses.length },
        ...rest,
      }))
      .filter(({ addresses: [ip] }) => !ip?.includes(':'));
    const before = groups.get(getPortsKey(ports))?.endpoints ?? [];
    if (endpoints.length > 0)
      groups.set(getPortsKey(ports), { ports, endpoints: [...before, ...endpoints] });
  }
  return groups;
}

/** Returns the key of the slice's Service, or '' if another controller manages the slice. */
function getSliceServiceKey(
  { metadata: { namespace, labels } }: EndpointSlice,
  manager: string,
): string {
  return labels?.[MANAGED_BY_LABEL] === manager ? `${namespace}/${labels[SERVICE_NAME_LABEL]}` : '';
}

function trackGeneration(
  ctx: ControllerContext<SliceMemory>,
  key: string,
  uid: string,
  generation: number | null,
): void {
  ctx.updateMemory((memory) => {
    const { [uid]: _, ...others } = memory.written.get(key) ?? {};
    const generations = generation === null ? others : { ...others, [uid]: generation };
    return { ...memory, written: memory.written.with(key, generations) };
  });
}

/**
 * Outside changes to managed slices are reverted one second later
 * (endpointSliceChangeMinSyncDelay).
 */
function onSliceChange(
  { type, object, before }: InformerChange<EndpointSlice>,
  ctx: ControllerContext<SliceMemory>,
  manager: string,
): void {
  const { uid, generation = 1 } = object.metadata;
  const oldServiceKey = before === null ? '' : getSliceServiceKey(before, manager);
  const newServiceKey = type === 'deleted' ? '' : getSliceServiceKey(object, manager);
  const expected = ctx.memory.written.get(oldServiceKey)?.[uid];
  if (oldServiceKey !== newServiceKey && expected !== undefined) {
    trackGeneration(ctx, oldServiceKey, uid, null);
    if (expected !== DELETED_GENERATION) ctx.enqueue(oldServiceKey, SECOND);
  }
  if (newServiceKey !== '' && generation > (ctx.memory.written.get(newServiceKey)?.[uid] ?? 0))
    ctx.enqueue(newServiceKey, SECOND);
}

/**
 * Returns the slices of the current key. Fails the sync while the cache lacks one of the
 * controller's own writes.
 */
function* getCachedSlices(
  ctx: SyncContext<SliceMemory>,
  manager: string,
): SyncTask<EndpointSlice[]> {
  const { key, caches, memory } = ctx;
  const slices = listCachedInNamespace(caches, 'endpointslices', key.split('/')[0]).filter(
    (slice) => getSliceServiceKey(slice, manager) === key,
  );
  const cachedGenerations = new Map(
    slices.map(({ metadata: { uid, generation = 1 } }) => [uid, generation]),
  );
  for (const [uid, generation] of Object.entries(memory.written.get(key) ?? {}))
    if (
      generation === DELETED_GENERATION
        ? cachedGenerations.has(uid)
        : generation > (cachedGenerations.get(uid) ?? 0)
    )
      yield* failSync('EndpointSlice informer cache is out of date');
  for (const [uid, generation] of cachedGenerations) trackGeneration(ctx, key, uid, generation);
  return slices.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

function* planServiceSlices(sync: SliceSync): SyncTask {
  const { ctx } = sync;
  const [service, pods] = selectPods(sync);
  const slices = yield* getCachedSlices(ctx, SLICE_CONTROLLER_NAME);
  const { groups, errors } = groupPodsByPorts(ctx, service, pods);
  // A Service without pods gets one empty placeholder slice.
  sync.plan = planSlices(
    service,
    { labels: { ...getEndpointsLabels(service), [MANAGED_BY_LABEL]: SLICE_CONTROLLER_NAME } },
    groups,
    slices,
    [{ ports: [], endpoints: [] }],
  );
  sync.trigger = computeTriggerTimeAnnotation(ctx, service, pods);
  sync.errors.push(...errors);
}

function* reportErrors({ ctx, service, errors }: SliceSync): SyncTask {
  if (service === null || errors.length === 0) return;
  const { key } = ctx;
  const message = `Error updating Endpoint Slices for Service ${key}: ${aggregateErrors(errors)}`;
  ctx.recordEvent(service, 'Warning', 'FailedToUpdateEndpointSlices', message);
  yield* failSync(aggregateErrors(errors));
}

/** Pods share a slice only if they have the same ports. */
interface PortGroup {
  readonly ports: readonly EndpointPort[];
  readonly endpoints: Endpoint[];
}

function getPortsKey(ports: EndpointSlice['ports']): string {
  return (ports ?? [])
    .map((port) => canonicalJson({ name: '', ...port }))
    .sort()
    .join();
}

function groupPodsByPorts(
  { caches, key }: SyncContext<SliceMemory>,
  service: Service,
  pods: readonly Pod[],
) {
  const groups = new Map<string, PortGroup>();
  const errors: string[] = [];
  for (const pod of pods.filter((candidate) => shouldPodBeInEndpoints(candidate, true))) {
    const { nodeName = '' } = pod.spec;
    const node = getCached(caches, 'nodes', nodeName);
    if (node === null && service.spec.publishNotReadyAddresses !== true) {
      errors.push(
        `skipping Pod ${pod.metadata.name} for Service ${key}: Node ${nodeName} Not Found`,
      );
      continue;
    }
    const ports = resolveEndpointPorts(pod, service).map((port) => ({ name: '', ...port }));
    const group = groups.get(getPortsKey(ports)) ?? { ports, endpoints: [] };
    group.endpoints.push(
      podToEndpoint(pod, service, node?.metadata.labels?.['topology.kubernetes.io/zone']),
    );
    groups.set(getPortsKey(ports), group);
  }
  return { groups, errors };
}

export function podToEndpoint(pod: Pod, service: Service, zone: string | undefined): Endpoint {
  const { publishNotReadyAddresses = false, trafficDistribution } = service.spec;
  const serving = isReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const hints = {
    ...(trafficDistribution && zone && { forZones: [{ name: zone }] }),
    ...(trafficDistribution === 'PreferSameNode' && { forNodes: [{ name: pod.spec.nodeName }] }),
  };
  return {
    addresses: [getPodIp(pod)],
    conditions: {
      ready: publishNotReadyAddresses || (serving && !terminating),
      serving,
      terminating,
    },
    ...getEndpointLocation(pod, service),
    ...(zone && { zone }),
    ...(Object.keys(hints).length > 0 && { hints }),
  };
}

interface SliceContents {
  readonly endpoints: Endpoint[];
  isChanged: boolean;
}

/**
 * Returns the contents of the existing slices followed by any new slices. Endpoints are never moved
 * just to rebalance (reconcileByPortMapping).
 */
export function packEndpoints(
  slices: readonly SliceContents[],
  desired: readonly Endpoint[],
  maxPerSlice: number,
) {
  const getEndpointId = ({ addresses, targetRef }: Endpoint) => `${addresses}/${targetRef?.name}`;
  const unplaced = new Map(desired.map((endpoint) => [getEndpointId(endpoint), endpoint]));
  const result = slices.map((slice): SliceContents => {
    const endpoints = slice.endpoints.flatMap((endpoint) => {
      const found = unplaced.get(getEndpointId(endpoint));
      unplaced.delete(getEndpointId(endpoint));
      return found ?? [];
    });
    return { endpoints, isChanged: slice.isChanged || !isSameJson(endpoints, slice.endpoints) };
  });
  const rest = [...unplaced.values()];
  const fill = (slice: SliceContents) => {
    slice.endpoints.push(...rest.splice(0, maxPerSlice - slice.endpoints.length));
    slice.isChanged = true;
  };
  const fullest = result.toSorted((a, b) => b.endpoints.length - a.endpoints.length);
  for (const slice of fullest) if (slice.isChanged && slice.endpoints.length > 0) fill(slice);
  while (rest.length > 0) {
    const sliceWithSpace = fullest.find(
      ({ isChanged, endpoints }) => !isChanged && endpoints.length + rest.length <= maxPerSlice,
    );
    if (sliceWithSpace === undefined)
      result.push({ endpoints: rest.splice(0, maxPerSlice), isChanged: true });
    else fill(sliceWithSpace);
  }
  return result;
}

type SlicePlan = Record<'create' | 'update' | 'delete', EndpointSlice[]>;

/** What a controller sets on its slices. Without `annotations`, a slice keeps those that it has. */
interface SliceMetadata {
  readonly labels: Labels;
  readonly annotations?: Labels;
}

/**
 * `owner` is a Service or the Endpoints with its name. `placeholders` are used if there are no
 * groups.
 */
function planSlices(
  owner: KubeObject,
  { labels: ownLabels, annotations }: SliceMetadata,
  groups: ReadonlyMap<string, PortGroup>,
  slices: readonly EndpointSlice[],
  placeholders: readonly PortGroup[],
  maxPerSlice = MAX_ENDPOINTS_PER_SLICE,
): SlicePlan {
  const { name, namespace, uid, deletionTimestamp } = owner.metadata;
  const labels = { ...ownLabels, [SERVICE_NAME_LABEL]: name };
  const newMetadata = {
    generateName: `${name}-`,
    namespace,
    ownerReferences: [newControllerRef(owner)],
  };
  const buildSlice = (metadata: object, group: PortGroup): EndpointSlice => ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...metadata, labels, ...(annotations && { annotations }) } as never, // the server fills in the rest
    addressType: 'IPv4',
    ...group,
  });
  const ownedSlices = slices.filter((existing) => getControllerRef(existing)?.uid === uid);
  const unused = new Set(slices);
  const update: EndpointSlice[] = [];
  const added: PortGroup[] = groups.size === 0 ? [...placeholders] : [];
  const hasOtherMetadata = ({ metadata }: EndpointSlice) =>
    !isSameJson(metadata.labels, labels) ||
    (annotations !== undefined && !isSameJson(metadata.annotations ?? {}, annotations));
  for (const [key, { ports, endpoints: desired }] of groups) {
    const samePorts = ownedSlices.filter((existing) => getPortsKey(existing.ports) === key);
    const contents = samePorts.map((existing) => ({
      endpoints: [...(existing.endpoints ?? [])],
      isChanged: hasOtherMetadata(existing),
    }));
    packEndpoints(contents, desired, maxPerSlice).forEach(({ endpoints, isChanged }, i) => {
      const old = samePorts[i];
      if (old === undefined) added.push({ ports, endpoints });
      else if (endpoints.length > 0 && unused.delete(old) && isChanged)
        update.push(buildSlice(old.metadata, { ports, endpoints }));
    });
  }
  // Reuse an unused slice: one update is cheaper than a delete and a create.
  const create = added.flatMap((group) => {
    const old = ownedSlices.find((existing) => unused.has(existing));
    if (old === undefined)
      return deletionTimestamp === undefined ? buildSlice(newMetadata, group) : [];
    unused.delete(old);
    const current = { ports: old.ports ?? [], endpoints: old.endpoints ?? [] };
    if (hasOtherMetadata(old) || !isSameJson(current, group))
      update.push(buildSlice(old.metadata, group));
    return [];
  });
  return { create, update, delete: [...unused] };
}

const REQUEST_BUILDERS: Readonly<
  Record<keyof SlicePlan, (slice: EndpointSlice) => RequestOptions>
> = {
  create: (slice) => buildCreateRequest('endpointslices', slice),
  update: (slice) => buildUpdateRequest('endpointslices', slice),
  delete: (slice) => ({
    ...buildGetRequest('endpointslices', getObjectKey(slice)),
    method: 'DELETE',
  }),
};

/** Applies the plan and stops at the first error, which it returns. */
function* applySlicePlan(
  ctx: SyncContext<SliceMemory>,
  plan: SlicePlan,
  trigger: Labels,
): SyncTask<string[]> {
  for (const verb of ['create', 'update', 'delete'] as const)
    for (const slice of plan[verb]) {
      const { [TRIGGER_TIME_ANNOTATION]: _, ...otherAnnotations } =
        slice.metadata.annotations ?? {};
      const metadata = { ...slice.metadata, annotations: { ...otherAnnotations, ...trigger } };
      // The watch may report a deletion before the response arrives.
      if (verb === 'delete') trackGeneration(ctx, ctx.key, metadata.uid, DELETED_GENERATION);
      const { error, body } = yield* callApi(REQUEST_BUILDERS[verb]({ ...slice, metadata }));
      if (isNamespaceTerminatingError(body)) return [];
      if (error !== '') {
        if (verb === 'delete') trackGeneration(ctx, ctx.key, metadata.uid, null);
        const action = verb === 'create' ? verb : `${verb} ${metadata.name}`;
        return [`failed to ${action} EndpointSlice for Service ${ctx.key}: ${error}`];
      }
      if (verb === 'delete') continue;
      const { uid, generation = 1 } = (body as EndpointSlice).metadata;
      trackGeneration(ctx, ctx.key, uid, generation);
    }
  return [];
}
