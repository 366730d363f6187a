import { isSameJson } from '../../../../kernel/json';
import { SortedMap } from '../../../../kernel/sortedMap';
import type { Micros } from '../../../../kernel/types';
import { keyOf } from '../../../../kube/api';
import type { Change } from '../../../../kube/client/informer';
import { selects } from '../../../../kube/labelSelectors';
import type { ControllerRevision, DaemonSet, KubeObject, Node, Pod } from '../../../../kube/types';
import {
  beyondLimit,
  discard,
  hashOf,
  isCurrent,
  REVISION_HASH,
  revisionsOf,
  rewrite,
  snapshot,
} from '../controllerRevisions';
import {
  allKnown,
  controlledBy,
  controllerOf,
  known,
  knownIn,
  orphansIn,
  resolved,
} from '../machinery/caches';
import { aggregated, claim, getting, patching, updating } from '../machinery/owning';
import {
  createPod,
  deletePod,
  type Expectations,
  hasEnded,
  isReady,
  isSatisfied,
  lower,
  slowStart,
} from '../machinery/pods';
import {
  ask,
  controller,
  type Desk,
  fail,
  must,
  type Sync,
  type SyncContext,
  together,
} from '../machinery/syncing';
import {
  fitOf,
  isStaying,
  type Plan,
  postsOf,
  rolling,
  type Survey,
  staffing,
  statusOf,
  templateFor,
} from './posts';

/** Keeps one pod on each node that a DaemonSet is meant for (pkg/controller/daemon). */
export const daemonSetController = controller<Memory>({
  name: 'daemonset-controller',
  account: 'daemon-set-controller',
  workers: 'concurrent-daemonset-syncs',
  retries: Number.POSITIVE_INFINITY,
  memory: { expected: SortedMap.of(), failures: SortedMap.of() },
  hears: { daemonsets: hearSet, controllerrevisions: hearOwned, pods: hearPod, nodes: hearNode },
  sync,
});

interface Memory {
  readonly expected: Expectations;
  /** When a failed pod was replaced last, and how long the next has to wait; by `UID/GENERATION/NODE`. */
  readonly failures: SortedMap<{ readonly at: Micros; readonly wait: Micros }>;
}

/** Pods that are created, and that are deleted, in one sync at most (BurstReplicas). */
const BURST = 250;
const SECOND = 1_000_000;
/** A kubelet may refuse each new pod at once (cmd/kube-controller-manager/app/apps.go, NewBackOff). */
const BACKOFF = { first: SECOND, longest: 900 * SECOND };

function expect(desk: Desk<Memory>, change: (all: Expectations) => Expectations): void {
  desk.remember((memory) => ({ ...memory, expected: change(memory.expected) }));
}

function hearSet({ type, object, before }: Change<DaemonSet>, desk: Desk<Memory>): void {
  const key = keyOf(object);
  const { uid } = (before ?? object).metadata;
  if (type === 'deleted' || uid !== object.metadata.uid)
    desk.remember(({ expected, failures }) => ({
      expected: expected.without(key),
      failures: failures.withAll(
        failures.range(`${uid}/`, `${uid}0`).map(([one]) => [one, null] as const),
      ),
    }));
  desk.queue(key);
}

function setOf(object: KubeObject, { caches }: Desk<Memory>): DaemonSet | null {
  return resolved(caches, 'daemonsets', 'DaemonSet', object);
}

/** It concerns who controls it, who did, and who might want to. */
function hearOwned({ type, object, before }: Change, desk: Desk<Memory>): void {
  for (const set of [before && setOf(before, desk), setOf(object, desk)])
    if (set !== null) desk.queue(keyOf(set));
  if (type === 'deleted' || controllerOf(object) !== null) return;
  const { namespace, labels } = object.metadata;
  if (
    before !== null &&
    controllerOf(before) === null &&
    isSameJson(before.metadata.labels, labels)
  )
    return;
  for (const set of knownIn(desk.caches, 'daemonsets', namespace))
    if (selects(set.spec.selector, labels)) desk.queue(keyOf(set));
}

function hearPod(change: Change<Pod>, desk: Desk<Memory>): void {
  if (change.before === change.object) return; // a resync
  hearOwned(change, desk);
  const { type, object: pod, before } = change;
  const set = setOf(pod, desk);
  if (set === null) return;
  const key = keyOf(set);
  const { minReadySeconds = 0 } = set.spec;
  if (type === 'deleted' || !isStaying(pod)) expect(desk, (all) => lower(all, key, { del: 1 }));
  else if (before === null) expect(desk, (all) => lower(all, key, { add: 1 }));
  else if (!isReady(before) && isReady(pod) && minReadySeconds > 0)
    desk.queue(key, (minReadySeconds + 1) * SECOND);
}

/** Of a node's end it hears by the end of its pod. */
function hearNode({ type, object, before }: Change<Node>, desk: Desk<Memory>): void {
  if (type === 'deleted') return;
  for (const set of allKnown(desk.caches, 'daemonsets')) {
    const { spec } = set.spec.template;
    const fit = fitOf(spec, object);
    if (before === null ? fit.shouldRun : !isSameJson(fit, fitOf(spec, before)))
      desk.queue(keyOf(set));
  }
}

function* sync(job: SyncContext<Memory>): Sync {
  const { caches, key } = job;
  const set = known(caches, 'daemonsets', key);
  if (set === null || set.metadata.deletionTimestamp !== undefined) return;
  const { uid, namespace, generation } = set.metadata;
  const candidates = [
    ...controlledBy(caches, 'pods', uid),
    ...orphansIn(caches, 'pods', namespace),
  ];
  const pods = yield* claim(job, 'pods', set, 'daemonsets', candidates);
  const { hash, old } = yield* historyOf(job, set, pods);
  const posts = postsOf(set, allKnown(caches, 'nodes'), pods);
  const survey = { set, hash, posts, now: job.now, epoch: job.epoch };
  const mayAct = isSatisfied(job.memory.expected, key, job.now);
  const error = mayAct ? yield* carryOut(job, survey, planOf(job, survey)) : '';
  // It looks at its cache again, which may know some of the new pods by now (updateDaemonSetStatus).
  const since = controlledBy(job.newest, 'pods', uid).filter(({ metadata }) =>
    selects(set.spec.selector, metadata.labels),
  );
  const adopted = pods.filter((pod) => {
    const now = known(job.newest, 'pods', keyOf(pod));
    return now !== null && controllerOf(now) === null;
  });
  const counted =
    job.newest === caches ? posts : postsOf(set, allKnown(caches, 'nodes'), [...since, ...adopted]);
  const status = statusOf(
    { ...survey, posts: counted, now: job.now },
    mayAct ? generation : set.status?.observedGeneration,
  );
  yield* writeStatus(set, status, mayAct);
  if (error !== '') yield* fail(error);
  if (mayAct) yield* discard(beyondLimit(set, old, pods));
  const { minReadySeconds = 0 } = set.spec;
  if (minReadySeconds > 0 && status.numberReady !== (status.numberAvailable ?? 0))
    job.queue(key, minReadySeconds * SECOND);
}

/** Afterwards the template has exactly one revision, and that has the highest number (constructHistory). */
function* historyOf(
  job: SyncContext<Memory>,
  set: DaemonSet,
  pods: readonly Pod[],
): Sync<{ hash: string; old: ControllerRevision[] }> {
  const all: ControllerRevision[] = [];
  for (const one of yield* revisionsOf(job, set, 'daemonsets')) {
    const labels = { ...one.metadata.labels, [REVISION_HASH]: one.metadata.name };
    all.push(
      hashOf(one) === '' ? yield* rewrite({ ...one, metadata: { ...one.metadata, labels } }) : one,
    );
  }
  const old = all.filter((one) => !isCurrent(set, one));
  const [current, ...twins] = all.filter((one) => !old.includes(one)).reverse();
  const revision = (old.at(-1)?.revision ?? 0) + 1;
  if (current === undefined) return { hash: yield* writeDown(set, revision), old };
  const hash = hashOf(current);
  const relabelled = { metadata: { labels: { [REVISION_HASH]: hash } } };
  for (const pod of twins.length === 0 ? [] : pods)
    if (hashOf(pod) !== hash) yield* must(yield* ask(patching('pods', pod, relabelled)));
  yield* discard(twins);
  if (current.revision < revision) yield* rewrite({ ...current, revision });
  return { hash, old };
}

/** A collision is counted, so that the next sync comes to another hash. */
function* writeDown(set: DaemonSet, revision: number): Sync<string> {
  const { collisionCount } = set.status ?? {};
  const { hash, collision } = yield* snapshot(set, revision, collisionCount);
  if (collision === '') return hash;
  const live = yield* must<DaemonSet>(yield* ask(getting('daemonsets', keyOf(set))));
  if (live.status.collisionCount === collisionCount)
    yield* writeStatus(live, { ...live.status, collisionCount: (collisionCount ?? 0) + 1 });
  return yield* fail(collision);
}

/** An update goes on only when there is nothing to mend. */
function planOf(job: SyncContext<Memory>, survey: Survey): Plan {
  const { set, posts } = survey;
  const { create, remove } = staffing(survey);
  const ended = posts
    .filter(({ shouldContinueRunning }) => shouldContinueRunning)
    .flatMap(({ node, pods }) => endedOn(job, set, node, pods.filter(hasEnded)));
  const isWhole = create.length + remove.length + ended.length === 0;
  return isWhole && set.spec.updateStrategy.type === 'RollingUpdate'
    ? rolling(survey)
    : { create, remove: [...ended, ...remove] };
}

/** Those of a node's ended pods that make way now: each failed one later than the one before. */
function endedOn(
  job: SyncContext<Memory>,
  set: DaemonSet,
  node: string,
  pods: readonly Pod[],
): Pod[] {
  const succeeded = pods.filter(({ status }) => status.phase === 'Succeeded');
  for (const pod of succeeded)
    job.report(
      set,
      'Normal',
      'SucceededDaemonPod',
      `Found succeeded daemon pod ${keyOf(pod)} on node ${node}, will try to delete it`,
    );
  const failed = pods.find(({ status }) => status.phase === 'Failed');
  if (failed === undefined) return succeeded;
  const key = `${set.metadata.uid}/${set.status?.observedGeneration ?? 0}/${node}`;
  const last = job.memory.failures.get(key);
  const { now } = job;
  if (last !== undefined && now - last.at < last.wait) {
    job.queue(job.key, last.wait);
    return succeeded;
  }
  const isForgotten = last === undefined || now - last.at > 2 * BACKOFF.longest;
  const wait = isForgotten ? BACKOFF.first : Math.min(2 * last.wait, BACKOFF.longest);
  job.remember((memory) => ({ ...memory, failures: memory.failures.with(key, { at: now, wait }) }));
  job.report(
    set,
    'Warning',
    'FailedDaemonPod',
    `Found failed daemon pod ${keyOf(failed)} on node ${node}, will try to kill it`,
  );
  return [...succeeded, failed];
}

/** Gives what has gone wrong (syncNodes). */
function* carryOut(job: SyncContext<Memory>, survey: Survey, plan: Plan): Sync<string> {
  const { key, now } = job;
  const { set } = survey;
  const [nodes, pods] = [plan.create.slice(0, BURST), plan.remove.slice(0, BURST)];
  const [add, del] = [nodes.length, pods.length];
  expect(job, (all) => all.with(key, { add, del, going: [], at: now }));
  if (add > 0) job.note('daemonsMissing', { daemonSet: key, nodes });
  if (del > 0)
    job.note('daemonsDismissed', {
      daemonSet: key,
      pods: pods.map(({ metadata }) => metadata.name),
    });
  const open = [...nodes];
  const started = yield* slowStart(add, () =>
    createPod(job, set, templateFor(survey, open.shift() ?? '')),
  );
  const answers = yield* together(pods.map((pod) => deletePod(job, set, pod)));
  const refused = answers.filter(({ error }) => error !== '');
  // These will never be seen.
  expect(job, (all) => lower(all, key, { add: add - started.successes, del: refused.length }));
  const errors = refused
    .filter(({ code }) => code !== 404)
    .map(({ error }) => `unable to delete pods: ${error}`);
  return aggregated([started.error, ...errors].filter((error) => error !== ''));
}

/** Who was too late looks once more what there is now (StatusUpdateRetries). */
function* writeStatus(set: DaemonSet, status: DaemonSet['status'], hasActed = false): Sync {
  if (isSameJson(set.status, status)) return;
  const write = (one: DaemonSet) => ask(updating('daemonsets', one, 'status'));
  if ((yield* write({ ...set, status })).error === '') return;
  const live = yield* must<DaemonSet>(yield* ask(getting('daemonsets', keyOf(set))));
  // An old cache must not take back which generation was acted on.
  const { observedGeneration } = hasActed ? status : live.status;
  yield* must(
    yield* write({
      ...live,
      status: { ...status, ...(observedGeneration !== undefined && { observedGeneration }) },
    }),
  );
}
