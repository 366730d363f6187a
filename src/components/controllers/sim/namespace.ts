import { isSameJson } from '../../../kernel/json';
import { keyOf, pathOf, type Resource } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { isSince } from '../../../kube/release';
import { sinceStart, timestamp } from '../../../kube/time';
import type { Condition, KubeList, Namespace, Pod } from '../../../kube/types';
import { known } from './machinery/caches';
import { aggregated, getting, updating } from './machinery/owning';
import { hasEnded } from './machinery/pods';
import {
  ask,
  controller,
  fail,
  must,
  type Sync,
  type SyncContext,
  together,
} from './machinery/syncing';

const SECOND = 1_000_000;

/** Empties a namespace that is deleted, and then lets it go (pkg/controller/namespace). */
export const namespaceController = controller<null>({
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
  // It asks for every kind that there is (startNamespaceController).
  haste: { qps: 20, burst: 100 },
  memory: null,
  hears: {
    // By then every API server refuses what is new in it (namespaceDeletionGracePeriod).
    namespaces: ({ type, object }: Change<Namespace>, desk) => {
      if (type !== 'deleted' && object.metadata.deletionTimestamp !== undefined)
        desk.queue(keyOf(object), 5 * SECOND);
    },
  },
  sync,
});

/** Seconds that other people's finalizers are thought to take (finalizerEstimateSeconds). */
const FINALIZING = 15;

/** Type, reason and message when all is well, and the reason when not (deletion/status_condition_utils.go). */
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
/** Messages by the types of their conditions; '' = all is well. */
type Troubles = Partial<Record<(typeof CONDITIONS)[number][0], string>>;

/** What one pass has left behind. */
interface Left {
  /** `pods.`, `deployments.apps`: once for each object. */
  readonly resources: string[];
  readonly finalizers: string[];
  readonly errors: string[];
  /** Group versions of which nobody can say what they hold, each with why. */
  readonly stale: string[];
  /** Until all of it may be gone. */
  seconds: number;
}

function* sync(job: SyncContext<null>): Sync {
  if (known(job.caches, 'namespaces', job.key) === null) return;
  // Another one of that name may have taken its place.
  const found = yield* ask(getting('namespaces', job.key));
  if (found.code === 404) return;
  let namespace = yield* must<Namespace>(found);
  const { deletionTimestamp } = namespace.metadata;
  const { finalizers = [] } = namespace.spec ?? {};
  if (deletionTimestamp === undefined || finalizers.length === 0) return;
  job.note('emptying', { namespace: job.key });
  const left = yield* empty(job, deletionTimestamp);
  const time = timestamp(job.epoch, job.now);
  const conditions = withTroubles(namespace.status?.conditions ?? [], troublesOf(left), time);
  const told = { ...namespace, status: { phase: 'Terminating', conditions } };
  if (!isSameJson(told.status, namespace.status))
    namespace = yield* must<Namespace>(yield* ask(updating('namespaces', told, 'status')));
  const errors = [...undiscovered(left.stale), ...left.errors];
  if (errors.length > 0) yield* fail(aggregated(errors));
  if (left.seconds > 0) return job.queue(job.key, (Math.floor(left.seconds / 2) + 1) * SECOND);
  job.note('emptied', { namespace: job.key });
  const free = {
    ...namespace,
    spec: { finalizers: finalizers.filter((one) => one !== 'kubernetes') },
  };
  const answer = yield* ask(updating('namespaces', free, 'finalize'));
  if (answer.code !== 404) yield* must(answer);
}

interface Served extends Resource {
  readonly group: string;
  readonly version: string;
}
interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    /** The preferred one first. */
    readonly versions: readonly {
      readonly version: string;
      readonly freshness?: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly scope: string;
        readonly verbs: readonly string[];
      }[];
    }[];
  }[];
}

/** What a namespace can hold, the server says each time. */
export function* discover(path: string, stale: string[] = []): Sync<Served[]> {
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const { items } = yield* must<Discovery>(
    yield* ask({ method: 'GET', path, headers: { accept } }),
  );
  return items.flatMap(({ metadata: { name: group = '' }, versions }) => {
    for (const one of versions)
      if (one.freshness === 'Stale') stale.push(`${group}/${one.version}`);
    const { version = '', resources = [] } = versions[0] ?? {};
    const apiVersion = group === '' ? version : `${group}/${version}`;
    return resources
      .filter(({ scope, verbs }) => scope === 'Namespaced' && verbs.includes('delete'))
      .map(({ resource }) => ({ group, version, apiVersion, resource }));
  });
}

function isPods({ group, resource }: Served): boolean {
  return group === '' && resource === 'pods';
}

/** deleteAllContent. */
function* empty(job: SyncContext<null>, since: string): Sync<Left> {
  const stale: string[] = [];
  const kinds = [...(yield* discover('/api', stale)), ...(yield* discover('/apis', stale))];
  // Before discovery was aggregated, each group was asked by itself, and answered 503.
  const told = stale.map((one) =>
    isSince(job.release, 27)
      ? `${one}: stale GroupVersion discovery: ${one}`
      : `${one}: the server is currently unable to handle the request`,
  );
  const left: Left = { resources: [], finalizers: [], errors: [], stale: told, seconds: 0 };
  for (const some of [kinds.filter(isPods), kinds.filter((one) => !isPods(one))]) {
    // No pod outlives what it needs or what guards it; the conditions keep quiet about it (OrderedNamespaceDeletion).
    if (left.resources.length > 0 && isSince(job.release, 33))
      return { ...left, resources: [], finalizers: [] };
    // The real one takes them in turn, over loopback. Links here are slow enough to be seen: a pass would take seconds.
    const errors = yield* together(some.map((kind) => clear(job, kind, since, left)));
    left.errors.push(...errors.filter((error) => error !== ''));
  }
  return left;
}

/** Deletes all of a kind, and adds what stays to `left`. Gives the error. */
function* clear(job: SyncContext<null>, kind: Served, since: string, left: Left): Sync<string> {
  const { group, version, resource } = kind;
  const path = pathOf(kind, { namespace: job.key });
  const deleted = yield* ask({ method: 'DELETE', path, body: { propagationPolicy: 'Background' } });
  if (deleted.error !== '') return deleted.error;
  const { error, body } = yield* ask({ method: 'GET', path });
  if (error !== '') return error;
  const { items } = body as KubeList;
  if (items.length === 0) return '';
  const finalizers = items.flatMap(({ metadata }) => metadata.finalizers ?? []);
  left.resources.push(...items.map(() => `${resource}.${group}`));
  left.finalizers.push(...finalizers);
  const running = isPods(kind)
    ? (deleted.body as KubeList<Pod>).items.filter((pod) => !hasEnded(pod))
    : [];
  const grace = Math.max(0, ...running.map(({ spec }) => spec.terminationGracePeriodSeconds ?? 0));
  const isInTime = grace > 0 && job.now < sinceStart(job.epoch, since) + grace * SECOND;
  if (!isInTime && finalizers.length === 0)
    return `unexpected items still remain in namespace: ${job.key} for gvr: ${group}/${version}, Resource=${resource}`;
  left.seconds = Math.max(left.seconds, isInTime ? grace : FINALIZING);
  return '';
}

/** client-go discovery, ErrGroupDiscoveryFailed. */
function undiscovered(stale: readonly string[]): string[] {
  const all = stale.toSorted();
  return all.length === 0
    ? []
    : [`unable to retrieve the complete list of server APIs: ${all.join(', ')}`];
}

function troublesOf({ resources, finalizers, errors, stale }: Left): Troubles {
  const listed = (words: string, all: string[]) =>
    all.length === 0 ? '' : `${words}: ${all.toSorted().join(', ')}`;
  const counted = (names: string[], word: string) =>
    [...new Set(names)].map(
      (name) => `${name} ${word} ${names.filter((one) => one === name).length} resource instances`,
    );
  return {
    NamespaceDeletionDiscoveryFailure: listed(
      `Discovery failed for some groups, ${stale.length} failing`,
      undiscovered(stale),
    ),
    NamespaceDeletionContentFailure: listed(
      `Failed to delete all resource types, ${errors.length} remaining`,
      errors,
    ),
    NamespaceContentRemaining: listed('Some resources are remaining', counted(resources, 'has')),
    NamespaceFinalizersRemaining: listed(
      'Some content in the namespace has finalizers remaining',
      counted(finalizers, 'in'),
    ),
  };
}

/** All five conditions, each in the place that it had (updateConditions). */
export function withTroubles(
  before: readonly Condition[],
  troubles: Troubles,
  time: string,
): Condition[] {
  const all = new Map(before.map((one) => [one.type, one]));
  for (const [type, fine, words, bad] of CONDITIONS) {
    const trouble = troubles[type] ?? '';
    const [status, reason, message] =
      trouble === '' ? (['False', fine, words] as const) : (['True', bad, trouble] as const);
    const old = all.get(type);
    const { lastTransitionTime = time } = old?.status === status ? old : {};
    all.set(type, { type, status, lastTransitionTime, reason, message });
  }
  return [...all.values()];
}
