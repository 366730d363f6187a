import { canonicalJson } from '../../../../kernel/json';
import { keyOf, pathOf } from '../../../../kube/api';
import type { Answer } from '../../../../kube/client/apiClient';
import type { Change } from '../../../../kube/client/informer';
import { selects } from '../../../../kube/labelSelectors';
import { isSince } from '../../../../kube/release';
import type { Deployment, KubeObject, Pod, ReplicaSet } from '../../../../kube/types';
import {
  controlledBy,
  controllerOf,
  known,
  knownIn,
  orphansIn,
  RESOURCES,
  resolved,
} from '../machinery/caches';
import { claim, updating } from '../machinery/owning';
import {
  ask,
  controller,
  type Desk,
  fail,
  isTerminating,
  must,
  type Sync,
  type SyncContext,
} from '../machinery/syncing';
import {
  conditionOf,
  hasDeadline,
  isComplete,
  newCondition,
  rolloutStatus,
  type Status,
  statusFrom,
  untilDeadline,
  withCondition,
} from './progress';
import {
  areEqual,
  byTemplate,
  newSet,
  nextRevision,
  outdated,
  REVISION,
  withRevision,
  withSizes,
} from './revisions';
import {
  areOldPodsRunning,
  growNew,
  isActiveSet,
  isScaled,
  type Resize,
  scale,
  shrinkOld,
  sizeOfNew,
  type Why,
} from './rollout';

/** Leads a Deployment from one version to the next by the sizes of its ReplicaSets (pkg/controller/deployment). */
export const deploymentController = controller<null>({
  name: 'deployment-controller',
  workers: 'concurrent-deployment-syncs',
  retries: 15,
  memory: null,
  hears: { deployments: hearDeployment, replicasets: hearSet, pods: hearPod },
  sync,
});

function hearDeployment({ object }: Change<Deployment>, desk: Desk<null>): void {
  desk.queue(keyOf(object));
}

function hearSet({ type, object: set, before }: Change<ReplicaSet>, desk: Desk<null>): void {
  const { caches } = desk;
  const queueOwner = (one: ReplicaSet) => {
    const owner = resolved(caches, 'deployments', 'Deployment', one);
    if (owner !== null) desk.queue(keyOf(owner));
  };
  const isMoved = before !== null && controllerOf(before)?.uid !== controllerOf(set)?.uid;
  if (isMoved) queueOwner(before);
  if (controllerOf(set) !== null) {
    queueOwner(set);
    return;
  }
  if (type === 'deleted' || set.metadata.deletionTimestamp !== undefined) return;
  // Nobody controls it: perhaps somebody wants it now.
  const isOther = canonicalJson(before?.metadata.labels) !== canonicalJson(set.metadata.labels);
  if (before !== null && !isOther && !isMoved) return;
  for (const one of knownIn(caches, 'deployments', set.metadata.namespace))
    if (selects(one.spec.selector, set.metadata.labels)) desk.queue(keyOf(one));
}

/** A Deployment that recreates its pods waits for the last one to go. */
function hearPod({ type, object }: Change<Pod>, desk: Desk<null>): void {
  if (type !== 'deleted') return;
  const set = resolved(desk.caches, 'replicasets', 'ReplicaSet', object);
  if (set === null) return;
  const owner = resolved(desk.caches, 'deployments', 'Deployment', set);
  if (owner?.spec.strategy.type === 'Recreate') desk.queue(keyOf(owner));
}

type DeploymentJob = SyncContext<null>;

function* sync(job: DeploymentJob): Sync {
  const found = known(job.caches, 'deployments', job.key);
  if (found === null) return;
  if (canonicalJson(found.spec.selector) === '{}') {
    yield* selectingAll(job, found);
    return;
  }
  const sets = yield* claim(job, 'replicasets', found, 'deployments', [
    ...controlledBy(job.caches, 'replicasets', found.metadata.uid),
    ...orphansIn(job.caches, 'replicasets', found.metadata.namespace),
  ]);
  const rollout = new Rollout(job, found, sets);
  if (found.metadata.deletionTimestamp !== undefined) {
    yield* rollout.current(false);
    yield* rollout.writeNumbers();
    return;
  }
  yield* rollout.notePause();
  if (found.spec.paused === true) {
    yield* rollout.resize();
    return;
  }
  yield* rollout.current(false);
  if (isScaled(found, rollout.all)) yield* rollout.resize();
  else if (found.spec.strategy.type === 'Recreate') yield* rollout.recreate();
  else yield* rollout.roll();
}

function* selectingAll(job: DeploymentJob, deployment: Deployment): Sync {
  const why = 'This deployment is selecting all pods. A non-empty selector is required.';
  job.report(deployment, 'Warning', 'SelectingAll', why);
  const { generation = 0 } = deployment.metadata;
  if ((deployment.status.observedGeneration ?? 0) >= generation) return;
  const status = { ...deployment.status, observedGeneration: generation };
  yield* ask(updating('deployments', { ...deployment, status } as KubeObject, 'status'));
}

/** A Deployment in the course of a sync: what the controller believes of it, with its own changes. */
class Rollout {
  private newest: ReplicaSet | null = null;
  private old: readonly ReplicaSet[] = [];

  constructor(
    private readonly job: DeploymentJob,
    private deployment: Deployment,
    private readonly sets: readonly ReplicaSet[],
  ) {}

  get all(): readonly ReplicaSet[] {
    return this.newest === null ? this.old : [...this.old, this.newest];
  }

  /** Finds the ReplicaSet of the current template, and creates it if it may; revisions are brought up to date. */
  *current(mayCreate: boolean): Sync {
    const { newest, old } = byTemplate(this.deployment, this.sets);
    this.old = old;
    // It was brought up to date before, or created.
    if (this.newest !== null) return;
    if (newest !== null) this.newest = yield* this.adjust(newest);
    else if (mayCreate) this.newest = yield* this.create();
  }

  private *adjust(set: ReplicaSet): Sync<ReplicaSet> {
    const { spec, metadata, status } = this.deployment;
    const numbered = withRevision(this.deployment, set, nextRevision(this.old));
    const { minReadySeconds = 0 } = spec;
    const isWaiting = (set.spec.minReadySeconds ?? 0) === minReadySeconds;
    if (numbered !== set || !isWaiting) {
      const changed = { ...numbered, spec: { ...numbered.spec, minReadySeconds } };
      return yield* must(yield* ask(updating('replicasets', changed)));
    }
    const { clock } = this;
    const said = `Found new replica set "${set.metadata.name}"`;
    const isNews = hasDeadline(this.deployment) && conditionOf(status, 'Progressing') === null;
    const found = newCondition('Progressing', 'True', 'FoundNewReplicaSet', said, clock);
    const next = this.numbered(set.metadata.annotations?.[REVISION]);
    if (next.metadata !== metadata || isNews)
      yield* must(yield* this.write(isNews ? withCondition(status, found) : status, next.metadata));
    return set;
  }

  /** The Deployment with the revision of its current ReplicaSet. */
  private numbered(revision = ''): Deployment {
    const { metadata } = this.deployment;
    if (metadata.annotations?.[REVISION] === revision) return this.deployment;
    const annotations = { ...metadata.annotations, [REVISION]: revision };
    return { ...this.deployment, metadata: { ...metadata, annotations } };
  }

  private *create(): Sync<ReplicaSet> {
    const { deployment, old, job } = this;
    const revision = nextRevision(old);
    const { to, why } = sizeOfNew(deployment, old, 0);
    const wanted = newSet(deployment, revision, to);
    const { name, namespace } = wanted.metadata;
    const path = pathOf(RESOURCES.replicasets, { namespace });
    const answer = yield* ask({ method: 'POST', path, body: wanted });
    const isThere = answer.code === 409;
    if (isThere) yield* this.compare(name, answer);
    else if (answer.error !== '') yield* this.complain(name, answer);
    const created = isThere
      ? (known(job.caches, 'replicasets', `${namespace}/${name}`) as ReplicaSet) // compared
      : (answer.body as ReplicaSet);
    if (!isThere && to > 0) this.tell(created, 0, to, why, true);
    const { metadata } = this.numbered(String(revision));
    const said = `Created new replica set "${name}"`;
    const condition = newCondition('Progressing', 'True', 'NewReplicaSetCreated', said, this.clock);
    const isNews = !isThere && hasDeadline(deployment);
    const { status } = this.deployment;
    yield* must(yield* this.write(isNews ? withCondition(status, condition) : status, metadata));
    return created;
  }

  /** There is one of that name: ours, of which the cache did not know yet, or one whose template has the same hash. */
  private *compare(name: string, { error }: Answer): Sync {
    const { metadata, spec, status } = this.deployment;
    const found = known(this.job.caches, 'replicasets', `${metadata.namespace}/${name}`);
    if (found === null) yield* fail(`replicaset.apps "${name}" not found`);
    else if (
      controllerOf(found)?.uid !== metadata.uid ||
      !areEqual(found.spec.template, spec.template)
    ) {
      const collisionCount = (status.collisionCount ?? 0) + 1;
      this.job.note('hashCollision', { replicaSet: name, collisionCount });
      yield* this.write({ ...status, collisionCount });
      yield* fail(error);
    }
  }

  private *complain(name: string, { error, body }: Answer): Sync {
    const { deployment, job } = this;
    if (isTerminating(body)) yield* fail(error, true);
    const said = `Failed to create new replica set "${name}": ${error}`;
    const reason = 'ReplicaSetCreateError';
    const condition = newCondition('Progressing', 'False', reason, said, this.clock);
    if (hasDeadline(deployment)) yield* this.write(withCondition(deployment.status, condition));
    job.report(deployment, 'Warning', reason, said);
    yield* fail(error);
  }

  /** Pausing and going on count as news, so that nobody takes a pause for a rollout that is stuck. */
  *notePause(): Sync {
    const { spec, status } = this.deployment;
    const before = conditionOf(status, 'Progressing')?.reason;
    if (!hasDeadline(this.deployment) || before === 'ProgressDeadlineExceeded') return;
    const isPaused = spec.paused === true;
    if (isPaused === (before === 'DeploymentPaused')) return;
    const [reason, said] = isPaused
      ? ['DeploymentPaused', 'Deployment is paused']
      : ['DeploymentResumed', 'Deployment is resumed'];
    const condition = newCondition('Progressing', 'Unknown', reason, said, this.clock);
    yield* must(yield* this.write(withCondition(status, condition)));
  }

  /** It has another size, or is paused: its ReplicaSets follow in their proportions, and no rollout goes on. */
  *resize(): Sync {
    yield* this.current(false);
    const { steps, isShared } = scale(this.deployment, this.newest, this.old);
    for (const step of steps) yield* must(yield* this.apply(step, isShared));
    if (this.deployment.spec.paused === true) yield* this.cleanUp();
    yield* this.writeNumbers();
  }

  *roll(): Sync {
    yield* this.current(true);
    const newest = this.newest as ReplicaSet; // it is there, or the sync has ended
    const growth = growNew(this.deployment, this.all, newest);
    if (growth !== null) yield* must(yield* this.apply(growth));
    else if (!(yield* this.applyAll(shrinkOld(this.deployment, this.old, newest))))
      yield* this.cleanUpWhenDone();
    yield* this.writeProgress();
  }

  *recreate(): Sync {
    const old = this.old.filter(isActiveSet);
    for (const set of old)
      yield* must(yield* this.apply({ set, to: 0, why: { rule: 'Recreate' } }));
    const pods = new Map(
      this.sets.map(({ metadata }) => [
        metadata.uid,
        controlledBy(this.job.caches, 'pods', metadata.uid),
      ]),
    );
    if (old.length > 0 || areOldPodsRunning(this.newest, this.old, pods)) {
      yield* this.writeProgress();
      return;
    }
    yield* this.current(true);
    const growth = growNew(this.deployment, this.all, this.newest as ReplicaSet); // as above
    if (growth !== null) yield* must(yield* this.apply(growth));
    yield* this.cleanUpWhenDone();
    yield* this.writeProgress();
  }

  /** One after the other, until one fails; whether anything has changed. Two may concern the same ReplicaSet. */
  private *applyAll(steps: readonly Resize[]): Sync<boolean> {
    const written = new Map<string, ReplicaSet>();
    for (const { set, ...step } of steps) {
      const { uid } = set.metadata;
      const answer = yield* this.apply({ ...step, set: written.get(uid) ?? set });
      if (answer.error !== '') return false;
      written.set(uid, answer.body as ReplicaSet);
    }
    return steps.length > 0;
  }

  private *apply({ set, to, why }: Resize, isForced = false): Sync<Pick<Answer, 'error' | 'body'>> {
    const from = set.spec.replicas;
    const annotated = withSizes(this.deployment, set);
    if (from === to && (!isForced || annotated === set)) return { error: '', body: set };
    const changed = { ...annotated, spec: { ...annotated.spec, replicas: to } };
    const answer = yield* ask(updating('replicasets', changed));
    if (answer.error === '' && from !== to) this.tell(set, from, to, why);
    return answer;
  }

  private tell(set: ReplicaSet, from: number, to: number, why: Why, isNew = false): void {
    const { release } = this.job;
    const earlier = isSince(release, 25) && !isNew ? `to ${to} from ${from}` : `to ${to}`;
    const sizes = isSince(release, 31) ? `from ${from} to ${to}` : earlier;
    const { name } = set.metadata;
    const said = `Scaled ${from < to ? 'up' : 'down'} replica set ${name} ${sizes}`;
    this.job.report(this.deployment, 'Normal', 'ScalingReplicaSet', said);
    this.job.note('scaled', { deployment: this.job.key, replicaSet: name, from, to, why });
  }

  private *cleanUpWhenDone(): Sync {
    if (isComplete(this.deployment, this.deployment.status)) yield* this.cleanUp();
  }

  private *cleanUp(): Sync {
    for (const { metadata } of outdated(this.deployment, this.old)) {
      const { namespace, name } = metadata;
      const path = pathOf(RESOURCES.replicasets, { namespace, name });
      const answer = yield* ask({ method: 'DELETE', path });
      if (answer.code !== 404) yield* must(answer);
    }
  }

  *writeNumbers(): Sync {
    const { deployment, newest, all } = this;
    const status = statusFrom(deployment, newest, all, this.clock);
    if (!isSame(status, deployment.status)) yield* must(yield* this.write(status));
  }

  private *writeProgress(): Sync {
    const { deployment, newest, all, job } = this;
    const status = rolloutStatus(deployment, newest, all, this.clock);
    if (!isSame(status, deployment.status)) {
      yield* must(yield* this.write(status));
      return;
    }
    // Nothing moves: when its time is over nobody else would say so.
    const left = untilDeadline(deployment, status, this.clock);
    if (left === 0) job.queueRateLimited();
    else if (left !== null) job.queue(job.key, left + 1_000_000);
  }

  /**
   * Writes the status, and the revision with it. The Deployment keeps the version that it had in the cache: a second
   * change in the same sync is refused by the server, and the next sync makes it.
   */
  private *write(status: Status, metadata = this.deployment.metadata): Sync<Answer> {
    this.deployment = { ...this.deployment, metadata, status };
    return yield* ask(updating('deployments', this.deployment, 'status'));
  }

  private get clock() {
    const { epoch, now } = this.job;
    return { epoch, now };
  }
}

function isSame(a: Status, b: Status): boolean {
  return canonicalJson(a) === canonicalJson(b);
}
