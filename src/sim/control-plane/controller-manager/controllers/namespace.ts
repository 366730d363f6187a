/**
 * The namespace controller.
 *
 * Simplified: After the pods, all kinds are deleted concurrently. A sync that cannot read discovery
 * or write conditions fails as a whole.
 */

import { isSameJson } from '../../../base/kernel/json';
import { SECOND } from '../../../base/kernel/time';
import { aggregateErrors } from '../../../base/text/goFormat';
import {
  buildApiPath,
  type DiscoveryList,
  getObjectKey,
  type Resource,
} from '../../../kube/api/api';
import { isPodTerminal } from '../../../kube/api/pods';
import { hasChange } from '../../../kube/api/release';
import { formatTimestamp, toRunMicros } from '../../../kube/api/time';
import type { Condition, KubeList, Namespace, Pod } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached } from '../../../kube/controller-runtime/caches';
import {
  callApi,
  defineController,
  failSync,
  runConcurrently,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildUpdateRequest,
} from '../../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../../kube/controller-runtime/reconcileChart';

/**
 * Deletes the contents of a terminating namespace, then removes its finalizer
 * (pkg/controller/namespace).
 */
export const namespaceController = defineController<null>({
  name: 'namespace-controller',
  workers: 'concurrent-namespace-syncs',
  retries: Number.POSITIVE_INFINITY,
  // nsControllerRateLimiter
  limiter: {
    type: 'maxOf',
    of: [
      { type: 'itemExponential', base: 5_000, max: 60 * SECOND },
      { type: 'bucket', burst: 100, every: 100_000 },
    ],
  },
  // The rate limit is raised because it queries every resource type (startNamespaceController).
  rateLimitMultiplier: { qps: 20, burst: 100 },
  memory: null,
  eventHandlers: {
    // The delay lets every API server start rejecting new objects in the namespace
    // (namespaceDeletionGracePeriod).
    namespaces: ({ type, object }: InformerChange<Namespace>, ctx) => {
      if (type !== 'deleted' && object.metadata.deletionTimestamp !== undefined)
        ctx.enqueue(getObjectKey(object), 5 * SECOND);
    },
  },
  sync: (ctx) => namespaceChart.run(ctx, startSync(ctx)),
});

/** Estimated time that other controllers' finalizers take (finalizerEstimateSeconds). */
const FINALIZER_ESTIMATE_SECONDS = 15;

/**
 * Each condition's type, its reason and message on success, and its reason on failure
 * (deletion/status_condition_utils.go).
 */
const CONDITIONS = [
  [
    'NamespaceDeletionDiscoveryFailure',
    'ResourcesDiscovered',
    'All resources successfully discovered',
    'DiscoveryFailed',
  ],
  [
    'NamespaceDeletionGroupVersionParsingFailure',
    'ParsedGroupVersions',
    'All legacy kube types successfully parsed',
    'GroupVersionParsingFailed',
  ],
  [
    'NamespaceDeletionContentFailure',
    'ContentDeleted',
    'All content successfully deleted, may be waiting on finalization',
    'ContentDeletionFailed',
  ],
  [
    'NamespaceContentRemaining',
    'ContentRemoved',
    'All content successfully removed',
    'SomeResourcesRemain',
  ],
  [
    'NamespaceFinalizersRemaining',
    'ContentHasNoFinalizers',
    'All content-preserving finalizers finished',
    'SomeFinalizersRemain',
  ],
] as const;
/** Failure messages by condition type; '' means no failure. */
type ConditionMessages = Partial<Record<(typeof CONDITIONS)[number][0], string>>;

/** Content that remains after one deletion pass. */
interface RemainingContent {
  /** One entry per remaining object, such as `pods.` or `deployments.apps`. */
  resources: string[];
  finalizers: string[];
  readonly errors: string[];
  /** Group versions whose discovery failed, each with its error. */
  stale: string[];
  /** Estimated time until everything is gone. */
  seconds: number;
}

interface NamespaceSync {
  readonly ctx: SyncContext<null>;
  /** The cached namespace, until the server returns a newer one. */
  namespace: Namespace;
  /** The server has responded that the namespace does not exist. */
  isGone: boolean;
  /** `spec.finalizers` as read from the server. */
  finalizers: readonly string[];
  kinds: readonly ServedResource[];
  readonly remaining: RemainingContent;
}

/** A namespace's deletion (deletion/namespaced_resources_deleter.go, Delete). */
export const namespaceChart = setupReconcile<NamespaceSync>().createMachine({
  id: 'namespace',
  controllers: ['namespace-controller'],
  initial: 'getNamespace',
  states: {
    getNamespace: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'needsFinalizing', target: 'discoverResources' },
          { target: 'done' },
        ],
      },
    },
    discoverResources: { tags: 'act', on: { DONE: 'deletePods' } },
    deletePods: {
      tags: 'act',
      on: {
        DONE: [{ guard: 'mustWaitForPods', target: 'waitForPods' }, { target: 'deleteAllContent' }],
      },
    },
    waitForPods: { tags: 'act', on: { DONE: 'updateConditions' } },
    deleteAllContent: { tags: 'act', on: { DONE: 'updateConditions' } },
    updateConditions: {
      tags: 'status',
      on: {
        DONE: [{ guard: 'isContentLeft', target: 'requeue' }, { target: 'finalizeNamespace' }],
      },
    },
    requeue: { tags: 'status', on: { DONE: 'done' } },
    finalizeNamespace: { tags: 'status', on: { DONE: 'done' } },
  },
  steps: {
    getNamespace,
    discoverResources,
    deletePods: (sync) => deleteResources(sync, sync.kinds.filter(isPodResource)),
    // The conditions do not report the pods (OrderedNamespaceDeletion).
    waitForPods({ remaining }) {
      remaining.resources = [];
      remaining.finalizers = [];
    },
    deleteAllContent: (sync) =>
      deleteResources(
        sync,
        sync.kinds.filter((kind) => !isPodResource(kind)),
      ),
    updateConditions,
    requeue({ ctx, remaining }) {
      ctx.enqueue(ctx.key, (Math.floor(remaining.seconds / 2) + 1) * SECOND);
    },
    finalizeNamespace,
  },
  guards: {
    needsFinalizing: ({ namespace, isGone, finalizers }) => ({
      answer:
        !isGone && namespace.metadata.deletionTimestamp !== undefined && finalizers.length > 0,
      finalizers: finalizers.join(', '),
    }),
    // Other resources wait until all pods are gone, so no pod outlives its dependencies or policies.
    mustWaitForPods: ({ ctx, remaining: { resources } }) => ({
      answer: resources.length > 0 && hasChange(ctx.release, 'orderedNamespaceDeletion'),
      pods: resources.length,
    }),
    isContentLeft: ({ remaining: { seconds, finalizers } }) => ({
      answer: seconds > 0,
      seconds,
      finalizers: [...new Set(finalizers)].join(', '),
    }),
  },
});

function startSync(ctx: SyncContext<null>): NamespaceSync | null {
  const namespace = getCached(ctx.caches, 'namespaces', ctx.key);
  const remaining = { resources: [], finalizers: [], errors: [], stale: [], seconds: 0 };
  return namespace && { ctx, namespace, isGone: false, finalizers: [], kinds: [], remaining };
}

/** Reads from the server, because the namespace may have been replaced by one with the same name. */
function* getNamespace(sync: NamespaceSync): SyncTask {
  const response = yield* callApi(buildGetRequest('namespaces', sync.ctx.key));
  sync.isGone = response.code === 404;
  if (sync.isGone) return;
  sync.namespace = yield* unwrapResponse<Namespace>(response);
  sync.finalizers = sync.namespace.spec?.finalizers ?? [];
}

function* updateConditions(sync: NamespaceSync): SyncTask {
  const { ctx, namespace, remaining } = sync;
  const time = formatTimestamp(ctx.epoch, ctx.now);
  const conditions = updateDeletionConditions(
    namespace.status?.conditions ?? [],
    buildConditionMessages(remaining),
    time,
  );
  const updated = { ...namespace, status: { phase: 'Terminating', conditions } };
  if (!isSameJson(updated.status, namespace.status))
    sync.namespace = yield* unwrapResponse<Namespace>(
      yield* callApi(buildUpdateRequest('namespaces', updated, 'status')),
    );
  const errors = [...formatDiscoveryErrors(remaining.stale), ...remaining.errors];
  if (errors.length > 0) yield* failSync(aggregateErrors(errors));
}

function* finalizeNamespace({ ctx, namespace, finalizers }: NamespaceSync): SyncTask {
  ctx.note('emptied', { namespace: ctx.key });
  const finalized = {
    ...namespace,
    spec: { finalizers: finalizers.filter((finalizer) => finalizer !== 'kubernetes') },
  };
  const response = yield* callApi(buildUpdateRequest('namespaces', finalized, 'finalize'));
  if (response.code !== 404) yield* unwrapResponse(response);
}

interface ServedResource extends Resource {
  readonly group: string;
  readonly version: string;
}

/** Lists the deletable namespaced resources. Discovery is queried on every call. */
export function* discoverNamespacedResources(
  path: string,
  stale: string[] = [],
): SyncTask<ServedResource[]> {
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const { items } = yield* unwrapResponse<DiscoveryList>(
    yield* callApi({ method: 'GET', path, headers: { accept } }),
  );
  return items.flatMap(({ metadata: { name: group = '' }, versions }) => {
    for (const groupVersion of versions)
      if (groupVersion.freshness === 'Stale') stale.push(`${group}/${groupVersion.version}`);
    const { version = '', resources = [] } = versions[0] ?? {};
    const apiVersion = group === '' ? version : `${group}/${version}`;
    return resources
      .filter(({ scope, verbs }) => scope === 'Namespaced' && verbs.includes('delete'))
      .map(({ resource }) => ({ group, version, apiVersion, resource }));
  });
}

function isPodResource({ group, resource }: ServedResource): boolean {
  return group === '' && resource === 'pods';
}

function* discoverResources(sync: NamespaceSync): SyncTask {
  const { ctx } = sync;
  ctx.note('emptying', { namespace: ctx.key });
  const stale: string[] = [];
  sync.kinds = [
    ...(yield* discoverNamespacedResources('/api', stale)),
    ...(yield* discoverNamespacedResources('/apis', stale)),
  ];
  // Before aggregated discovery, each group was queried separately and responded with 503.
  sync.remaining.stale = stale.map((item) =>
    hasChange(ctx.release, 'staleDiscoveryMessage')
      ? `${item}: stale GroupVersion discovery: ${item}`
      : `${item}: the server is currently unable to handle the request`,
  );
}

/**
 * Upstream deletes resource types sequentially over loopback. Simulated links are slow enough to be
 * visible, so a sequential pass would take seconds.
 */
function* deleteResources(
  { ctx, namespace, remaining }: NamespaceSync,
  kinds: readonly ServedResource[],
): SyncTask {
  const { deletionTimestamp = '' } = namespace.metadata;
  const errors = yield* runConcurrently(
    kinds.map((kind) => deleteCollection(ctx, kind, deletionTimestamp, remaining)),
  );
  remaining.errors.push(...errors.filter((error) => error !== ''));
}

/**
 * Deletes all objects of one resource type and adds those that stay to `remaining`. Returns an
 * error message, or ''.
 */
function* deleteCollection(
  ctx: SyncContext<null>,
  kind: ServedResource,
  deletedAt: string,
  remaining: RemainingContent,
): SyncTask<string> {
  const { group, version, resource } = kind;
  const path = buildApiPath(kind, { namespace: ctx.key });
  const deleteResponse = yield* callApi({
    method: 'DELETE',
    path,
    body: { propagationPolicy: 'Background' },
  });
  if (deleteResponse.error !== '') return deleteResponse.error;
  const { error, body } = yield* callApi({ method: 'GET', path });
  if (error !== '') return error;
  const { items } = body as KubeList;
  if (items.length === 0) return '';
  const finalizers = items.flatMap(({ metadata }) => metadata.finalizers ?? []);
  remaining.resources.push(...items.map(() => `${resource}.${group}`));
  remaining.finalizers.push(...finalizers);
  const running = isPodResource(kind)
    ? (deleteResponse.body as KubeList<Pod>).items.filter((pod) => !isPodTerminal(pod))
    : [];
  const grace = Math.max(0, ...running.map(({ spec }) => spec.terminationGracePeriodSeconds ?? 0));
  const isWithinGracePeriod =
    grace > 0 && ctx.now < toRunMicros(ctx.epoch, deletedAt) + grace * SECOND;
  if (!isWithinGracePeriod && finalizers.length === 0)
    return `unexpected items still remain in namespace: ${ctx.key} for gvr: ${group}/${version}, Resource=${resource}`;
  remaining.seconds = Math.max(
    remaining.seconds,
    isWithinGracePeriod ? grace : FINALIZER_ESTIMATE_SECONDS,
  );
  return '';
}

/** client-go discovery, ErrGroupDiscoveryFailed. */
function formatDiscoveryErrors(stale: readonly string[]): string[] {
  const sorted = stale.toSorted();
  return sorted.length === 0
    ? []
    : [`unable to retrieve the complete list of server APIs: ${sorted.join(', ')}`];
}

function buildConditionMessages({
  resources,
  finalizers,
  errors,
  stale,
}: RemainingContent): ConditionMessages {
  const formatList = (prefix: string, items: string[]) =>
    items.length === 0 ? '' : `${prefix}: ${items.toSorted().join(', ')}`;
  const formatCounts = (names: string[], connector: string) =>
    [...new Set(names)].map(
      (name) =>
        `${name} ${connector} ${names.filter((other) => other === name).length} resource instances`,
    );
  return {
    NamespaceDeletionDiscoveryFailure: formatList(
      `Discovery failed for some groups, ${stale.length} failing`,
      formatDiscoveryErrors(stale),
    ),
    NamespaceDeletionContentFailure: formatList(
      `Failed to delete all resource types, ${errors.length} remaining`,
      errors,
    ),
    NamespaceContentRemaining: formatList(
      'Some resources are remaining',
      formatCounts(resources, 'has'),
    ),
    NamespaceFinalizersRemaining: formatList(
      'Some content in the namespace has finalizers remaining',
      formatCounts(finalizers, 'in'),
    ),
  };
}

/** Returns all five conditions, keeping the order of the existing ones (updateConditions). */
export function updateDeletionConditions(
  before: readonly Condition[],
  messages: ConditionMessages,
  time: string,
): Condition[] {
  const byType = new Map(before.map((condition) => [condition.type, condition]));
  for (const [type, okReason, okMessage, failureReason] of CONDITIONS) {
    const failureMessage = messages[type] ?? '';
    const [status, reason, message] =
      failureMessage === ''
        ? (['False', okReason, okMessage] as const)
        : (['True', failureReason, failureMessage] as const);
    const old = byType.get(type);
    const { lastTransitionTime = time } = old?.status === status ? old : {};
    byType.set(type, { type, status, lastTransitionTime, reason, message });
  }
  return [...byType.values()];
}
