import { canonicalJson } from '../../../kernel/json';
import { buildApiPath, getObjectKey } from '../../../kube/api';
import type { ApiResult } from '../../../kube/client/apiClient';
import type { InformerChange } from '../../../kube/client/informer';
import { selectorMatches } from '../../../kube/labelSelectors';
import { isAtLeastRelease } from '../../../kube/release';
import type { Deployment, KubeObject, Pod, ReplicaSet } from '../../../kube/types';
import {
  getCached,
  getControllerRef,
  listCachedInNamespace,
  listControlledBy,
  listOrphans,
  RESOURCES,
  resolveControllerRef,
} from '../../runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  failSync,
  isNamespaceTerminatingError,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../runtime/controller';
import { buildUpdateRequest, claimObjects } from '../../runtime/controllerRef';
import {
  calculateDeploymentStatus,
  calculateRolloutStatus,
  type DeploymentStatus,
  getDeploymentCondition,
  getTimeUntilDeadline,
  hasProgressDeadline,
  isDeploymentComplete,
  newDeploymentCondition,
  withCondition,
} from './progress';
import {
  areTemplatesEqual,
  buildNewReplicaSet,
  getNextRevision,
  getReplicaSetsToCleanUp,
  REVISION_ANNOTATION,
  splitNewAndOldReplicaSets,
  withReplicasAnnotations,
  withRevision,
} from './revisions';
import {
  areOldPodsRunning,
  getNewReplicaSetSize,
  isActiveSet,
  isScalingEvent,
  planNewReplicaSetScale,
  planOldReplicaSetsScaleDown,
  planScaling,
  type ScaleReason,
  type ScaleStep,
} from './rollout';

/**
 * Rolls a Deployment from one version to the next by scaling its ReplicaSets
 * (pkg/controller/deployment).
 */
export const deploymentController = defineController<null>({
  name: 'deployment-controller',
  workers: 'concurrent-deployment-syncs',
  retries: 15,
  memory: null,
  eventHandlers: {
    deployments: onDeploymentChange,
    replicasets: onReplicaSetChange,
    pods: onPodChange,
  },
  sync: syncDeployment,
});

function onDeploymentChange(
  { object }: InformerChange<Deployment>,
  ctx: ControllerContext<null>,
): void {
  ctx.enqueue(getObjectKey(object));
}

function onReplicaSetChange(
  { type, object: replicaSet, before }: InformerChange<ReplicaSet>,
  ctx: ControllerContext<null>,
): void {
  const { caches } = ctx;
  const queueOwner = (candidate: ReplicaSet) => {
    const owner = resolveControllerRef(caches, 'deployments', 'Deployment', candidate);
    if (owner !== null) ctx.enqueue(getObjectKey(owner));
  };
  const controllerChanged =
    before !== null && getControllerRef(before)?.uid !== getControllerRef(replicaSet)?.uid;
  if (controllerChanged) queueOwner(before);
  if (getControllerRef(replicaSet) !== null) {
    queueOwner(replicaSet);
    return;
  }
  if (type === 'deleted' || replicaSet.metadata.deletionTimestamp !== undefined) return;
  // The ReplicaSet is an orphan, so a matching Deployment may adopt it.
  const labelsChanged =
    canonicalJson(before?.metadata.labels) !== canonicalJson(replicaSet.metadata.labels);
  if (before !== null && !labelsChanged && !controllerChanged) return;
  for (const candidate of listCachedInNamespace(
    caches,
    'deployments',
    replicaSet.metadata.namespace,
  ))
    if (selectorMatches(candidate.spec.selector, replicaSet.metadata.labels))
      ctx.enqueue(getObjectKey(candidate));
}

/** A Deployment with the Recreate strategy waits for its last old pod to be deleted. */
function onPodChange({ type, object }: InformerChange<Pod>, ctx: ControllerContext<null>): void {
  if (type !== 'deleted') return;
  const replicaSet = resolveControllerRef(ctx.caches, 'replicasets', 'ReplicaSet', object);
  if (replicaSet === null) return;
  const owner = resolveControllerRef(ctx.caches, 'deployments', 'Deployment', replicaSet);
  if (owner?.spec.strategy.type === 'Recreate') ctx.enqueue(getObjectKey(owner));
}

type DeploymentSyncContext = SyncContext<null>;

function* syncDeployment(ctx: DeploymentSyncContext): SyncTask {
  const deployment = getCached(ctx.caches, 'deployments', ctx.key);
  if (deployment === null) return;
  if (canonicalJson(deployment.spec.selector) === '{}') {
    yield* reportEmptySelector(ctx, deployment);
    return;
  }
  const sets = yield* claimObjects(ctx, 'replicasets', deployment, 'deployments', [
    ...listControlledBy(ctx.caches, 'replicasets', deployment.metadata.uid),
    ...listOrphans(ctx.caches, 'replicasets', deployment.metadata.namespace),
  ]);
  const rollout = new Rollout(ctx, deployment, sets);
  if (deployment.metadata.deletionTimestamp !== undefined) {
    yield* rollout.syncNewReplicaSet(false);
    yield* rollout.syncDeploymentStatus();
    return;
  }
  yield* rollout.checkPausedConditions();
  if (deployment.spec.paused === true) {
    yield* rollout.syncScale();
    return;
  }
  yield* rollout.syncNewReplicaSet(false);
  if (isScalingEvent(deployment, rollout.all)) yield* rollout.syncScale();
  else if (deployment.spec.strategy.type === 'Recreate') yield* rollout.rolloutRecreate();
  else yield* rollout.rolloutRolling();
}

function* reportEmptySelector(ctx: DeploymentSyncContext, deployment: Deployment): SyncTask {
  const message = 'This deployment is selecting all pods. A non-empty selector is required.';
  ctx.recordEvent(deployment, 'Warning', 'SelectingAll', message);
  const { generation = 0 } = deployment.metadata;
  if ((deployment.status.observedGeneration ?? 0) >= generation) return;
  const status = { ...deployment.status, observedGeneration: generation };
  yield* callApi(
    buildUpdateRequest('deployments', { ...deployment, status } as KubeObject, 'status'),
  );
}

/** A Deployment during one sync: the cached object plus the controller's own changes. */
class Rollout {
  private newest: ReplicaSet | null = null;
  private old: readonly ReplicaSet[] = [];

  constructor(
    private readonly ctx: DeploymentSyncContext,
    private deployment: Deployment,
    private readonly sets: readonly ReplicaSet[],
  ) {}

  get all(): readonly ReplicaSet[] {
    return this.newest === null ? this.old : [...this.old, this.newest];
  }

  /**
   * Finds the ReplicaSet of the current template, or creates it if `mayCreate` is set, and updates
   * the revision annotations.
   */
  *syncNewReplicaSet(mayCreate: boolean): SyncTask {
    const { newest, old } = splitNewAndOldReplicaSets(this.deployment, this.sets);
    this.old = old;
    // Already updated or created earlier in this sync.
    if (this.newest !== null) return;
    if (newest !== null) this.newest = yield* this.updateNewReplicaSet(newest);
    else if (mayCreate) this.newest = yield* this.createNewReplicaSet();
  }

  private *updateNewReplicaSet(replicaSet: ReplicaSet): SyncTask<ReplicaSet> {
    const { spec, metadata, status } = this.deployment;
    const numbered = withRevision(this.deployment, replicaSet, getNextRevision(this.old));
    const { minReadySeconds = 0 } = spec;
    const hasSameMinReadySeconds = (replicaSet.spec.minReadySeconds ?? 0) === minReadySeconds;
    if (numbered !== replicaSet || !hasSameMinReadySeconds) {
      const changed = { ...numbered, spec: { ...numbered.spec, minReadySeconds } };
      return yield* unwrapResponse(yield* callApi(buildUpdateRequest('replicasets', changed)));
    }
    const { clock } = this;
    const message = `Found new replica set "${replicaSet.metadata.name}"`;
    const addsCondition =
      hasProgressDeadline(this.deployment) &&
      getDeploymentCondition(status, 'Progressing') === null;
    const foundCondition = newDeploymentCondition(
      'Progressing',
      'True',
      'FoundNewReplicaSet',
      message,
      clock,
    );
    const next = this.withDeploymentRevision(
      replicaSet.metadata.annotations?.[REVISION_ANNOTATION],
    );
    if (next.metadata !== metadata || addsCondition)
      yield* unwrapResponse(
        yield* this.updateStatus(
          addsCondition ? withCondition(status, foundCondition) : status,
          next.metadata,
        ),
      );
    return replicaSet;
  }

  /** Returns the Deployment annotated with the revision of its current ReplicaSet. */
  private withDeploymentRevision(revision = ''): Deployment {
    const { metadata } = this.deployment;
    if (metadata.annotations?.[REVISION_ANNOTATION] === revision) return this.deployment;
    const annotations = { ...metadata.annotations, [REVISION_ANNOTATION]: revision };
    return { ...this.deployment, metadata: { ...metadata, annotations } };
  }

  private *createNewReplicaSet(): SyncTask<ReplicaSet> {
    const { deployment, old, ctx } = this;
    const revision = getNextRevision(old);
    const { to, why } = getNewReplicaSetSize(deployment, old, 0);
    const manifest = buildNewReplicaSet(deployment, revision, to);
    const { name, namespace } = manifest.metadata;
    const path = buildApiPath(RESOURCES.replicasets, { namespace });
    const response = yield* callApi({ method: 'POST', path, body: manifest });
    const alreadyExists = response.code === 409;
    if (alreadyExists) yield* this.checkHashCollision(name, response);
    else if (response.error !== '') yield* this.failCreation(name, response);
    const created = alreadyExists
      ? (getCached(ctx.caches, 'replicasets', `${namespace}/${name}`) as ReplicaSet) // checkHashCollision verified that it exists
      : (response.body as ReplicaSet);
    if (!alreadyExists && to > 0) this.recordScaling(created, 0, to, why, true);
    const { metadata } = this.withDeploymentRevision(String(revision));
    const message = `Created new replica set "${name}"`;
    const condition = newDeploymentCondition(
      'Progressing',
      'True',
      'NewReplicaSetCreated',
      message,
      this.clock,
    );
    const addsCondition = !alreadyExists && hasProgressDeadline(deployment);
    const { status } = this.deployment;
    yield* unwrapResponse(
      yield* this.updateStatus(addsCondition ? withCondition(status, condition) : status, metadata),
    );
    return created;
  }

  /**
   * Handles a name conflict: the existing ReplicaSet is either ours and new to the cache, or has a
   * different template with the same hash.
   */
  private *checkHashCollision(name: string, { error }: ApiResult): SyncTask {
    const { metadata, spec, status } = this.deployment;
    const found = getCached(this.ctx.caches, 'replicasets', `${metadata.namespace}/${name}`);
    if (found === null) yield* failSync(`replicaset.apps "${name}" not found`);
    else if (
      getControllerRef(found)?.uid !== metadata.uid ||
      !areTemplatesEqual(found.spec.template, spec.template)
    ) {
      const collisionCount = (status.collisionCount ?? 0) + 1;
      this.ctx.note('hashCollision', { replicaSet: name, collisionCount });
      yield* this.updateStatus({ ...status, collisionCount });
      yield* failSync(error);
    }
  }

  private *failCreation(name: string, { error, body }: ApiResult): SyncTask {
    const { deployment, ctx } = this;
    if (isNamespaceTerminatingError(body)) yield* failSync(error, true);
    const message = `Failed to create new replica set "${name}": ${error}`;
    const reason = 'ReplicaSetCreateError';
    const condition = newDeploymentCondition('Progressing', 'False', reason, message, this.clock);
    if (hasProgressDeadline(deployment))
      yield* this.updateStatus(withCondition(deployment.status, condition));
    ctx.recordEvent(deployment, 'Warning', reason, message);
    yield* failSync(error);
  }

  /**
   * Pausing and resuming update the Progressing condition, so that a pause is not mistaken for a
   * stuck rollout.
   */
  *checkPausedConditions(): SyncTask {
    const { spec, status } = this.deployment;
    const before = getDeploymentCondition(status, 'Progressing')?.reason;
    if (!hasProgressDeadline(this.deployment) || before === 'ProgressDeadlineExceeded') return;
    const isPaused = spec.paused === true;
    if (isPaused === (before === 'DeploymentPaused')) return;
    const [reason, message] = isPaused
      ? ['DeploymentPaused', 'Deployment is paused']
      : ['DeploymentResumed', 'Deployment is resumed'];
    const condition = newDeploymentCondition('Progressing', 'Unknown', reason, message, this.clock);
    yield* unwrapResponse(yield* this.updateStatus(withCondition(status, condition)));
  }

  /**
   * Handles a scaled or paused Deployment: its ReplicaSets are scaled proportionally and the
   * rollout does not advance.
   */
  *syncScale(): SyncTask {
    yield* this.syncNewReplicaSet(false);
    const { steps, isProportional } = planScaling(this.deployment, this.newest, this.old);
    for (const step of steps)
      yield* unwrapResponse(yield* this.scaleReplicaSet(step, isProportional));
    if (this.deployment.spec.paused === true) yield* this.cleanUp();
    yield* this.syncDeploymentStatus();
  }

  *rolloutRolling(): SyncTask {
    yield* this.syncNewReplicaSet(true);
    const newest = this.newest as ReplicaSet; // it exists, or the sync has already failed
    const growth = planNewReplicaSetScale(this.deployment, this.all, newest);
    if (growth !== null) yield* unwrapResponse(yield* this.scaleReplicaSet(growth));
    else if (
      !(yield* this.scaleReplicaSets(
        planOldReplicaSetsScaleDown(this.deployment, this.old, newest),
      ))
    )
      yield* this.cleanUpWhenDone();
    yield* this.syncRolloutStatus();
  }

  *rolloutRecreate(): SyncTask {
    const old = this.old.filter(isActiveSet);
    for (const replicaSet of old)
      yield* unwrapResponse(
        yield* this.scaleReplicaSet({ set: replicaSet, to: 0, why: { rule: 'Recreate' } }),
      );
    const pods = new Map(
      this.sets.map(({ metadata }) => [
        metadata.uid,
        listControlledBy(this.ctx.caches, 'pods', metadata.uid),
      ]),
    );
    if (old.length > 0 || areOldPodsRunning(this.newest, this.old, pods)) {
      yield* this.syncRolloutStatus();
      return;
    }
    yield* this.syncNewReplicaSet(true);
    const growth = planNewReplicaSetScale(this.deployment, this.all, this.newest as ReplicaSet); // as above
    if (growth !== null) yield* unwrapResponse(yield* this.scaleReplicaSet(growth));
    yield* this.cleanUpWhenDone();
    yield* this.syncRolloutStatus();
  }

  /**
   * Applies the steps in order until one fails. Returns true if there were steps and all succeeded.
   * Two steps may target the same ReplicaSet.
   */
  private *scaleReplicaSets(steps: readonly ScaleStep[]): SyncTask<boolean> {
    const written = new Map<string, ReplicaSet>();
    for (const { set: replicaSet, ...step } of steps) {
      const { uid } = replicaSet.metadata;
      const response = yield* this.scaleReplicaSet({
        ...step,
        set: written.get(uid) ?? replicaSet,
      });
      if (response.error !== '') return false;
      written.set(uid, response.body as ReplicaSet);
    }
    return steps.length > 0;
  }

  private *scaleReplicaSet(
    { set: replicaSet, to, why }: ScaleStep,
    isForced = false,
  ): SyncTask<Pick<ApiResult, 'error' | 'body'>> {
    const from = replicaSet.spec.replicas;
    const annotated = withReplicasAnnotations(this.deployment, replicaSet);
    if (from === to && (!isForced || annotated === replicaSet))
      return { error: '', body: replicaSet };
    const changed = { ...annotated, spec: { ...annotated.spec, replicas: to } };
    const response = yield* callApi(buildUpdateRequest('replicasets', changed));
    if (response.error === '' && from !== to) this.recordScaling(replicaSet, from, to, why);
    return response;
  }

  private recordScaling(
    replicaSet: ReplicaSet,
    from: number,
    to: number,
    why: ScaleReason,
    isNew = false,
  ): void {
    const { release } = this.ctx;
    const legacySizes =
      isAtLeastRelease(release, 25) && !isNew ? `to ${to} from ${from}` : `to ${to}`;
    const sizes = isAtLeastRelease(release, 31) ? `from ${from} to ${to}` : legacySizes;
    const { name } = replicaSet.metadata;
    const message = `Scaled ${from < to ? 'up' : 'down'} replica set ${name} ${sizes}`;
    this.ctx.recordEvent(this.deployment, 'Normal', 'ScalingReplicaSet', message);
    this.ctx.note('scaled', { deployment: this.ctx.key, replicaSet: name, from, to, why });
  }

  private *cleanUpWhenDone(): SyncTask {
    if (isDeploymentComplete(this.deployment, this.deployment.status)) yield* this.cleanUp();
  }

  private *cleanUp(): SyncTask {
    for (const { metadata } of getReplicaSetsToCleanUp(this.deployment, this.old)) {
      const { namespace, name } = metadata;
      const path = buildApiPath(RESOURCES.replicasets, { namespace, name });
      const response = yield* callApi({ method: 'DELETE', path });
      if (response.code !== 404) yield* unwrapResponse(response);
    }
  }

  *syncDeploymentStatus(): SyncTask {
    const { deployment, newest, all } = this;
    const status = calculateDeploymentStatus(deployment, newest, all, this.clock);
    if (!isSameStatus(status, deployment.status))
      yield* unwrapResponse(yield* this.updateStatus(status));
  }

  private *syncRolloutStatus(): SyncTask {
    const { deployment, newest, all, ctx } = this;
    const status = calculateRolloutStatus(deployment, newest, all, this.clock);
    if (!isSameStatus(status, deployment.status)) {
      yield* unwrapResponse(yield* this.updateStatus(status));
      return;
    }
    // Nothing changed, and no event fires at the progress deadline, so requeue for it.
    const remaining = getTimeUntilDeadline(deployment, status, this.clock);
    if (remaining === 0) ctx.enqueueRateLimited();
    else if (remaining !== null) ctx.enqueue(ctx.key, remaining + 1_000_000);
  }

  /**
   * Writes the status together with the revision. The Deployment keeps its cached resourceVersion,
   * so the server rejects a second write in the same sync and the next sync repeats it.
   */
  private *updateStatus(
    status: DeploymentStatus,
    metadata = this.deployment.metadata,
  ): SyncTask<ApiResult> {
    this.deployment = { ...this.deployment, metadata, status };
    return yield* callApi(buildUpdateRequest('deployments', this.deployment, 'status'));
  }

  private get clock() {
    const { epoch, now } = this.ctx;
    return { epoch, now };
  }
}

function isSameStatus(a: DeploymentStatus, b: DeploymentStatus): boolean {
  return canonicalJson(a) === canonicalJson(b);
}
