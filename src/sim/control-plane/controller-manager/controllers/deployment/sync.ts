/** The steps of a Deployment's reconcile. `deploymentChart` decides which of them run. */

import { canonicalJson } from '../../../../base/kernel/json';
import { buildApiPath } from '../../../../kube/api/api';
import { hasChange } from '../../../../kube/api/release';
import type { Deployment, Pod, ReplicaSet } from '../../../../kube/api/types';
import { REVISION_ANNOTATION } from '../../../../kube/api/wellKnownNames';
import type { ApiResult } from '../../../../kube/client/apiClient';
import {
  getCached,
  getControllerRef,
  listControlledBy,
  listOrphans,
  RESOURCES,
} from '../../../../kube/controller-runtime/caches';
import {
  callApi,
  failSync,
  isNamespaceTerminatingError,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../../kube/controller-runtime/controller';
import {
  buildUpdateRequest,
  claimObjects,
} from '../../../../kube/controller-runtime/controllerRef';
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
  splitNewAndOldReplicaSets,
  withReplicasAnnotations,
  withRevision,
} from './revisions';
import {
  getNewReplicaSetSize,
  isActiveSet,
  planNewReplicaSetScale,
  planOldReplicaSetsScaleDown,
  planScaling,
  type ScaleReason,
  type ScaleStep,
} from './rollout';
import { decideRollingStep, type RollingPlan } from './takenOver';

/** A Deployment during one sync: the cached object plus the controller's own changes. */
export class DeploymentSync {
  newest: ReplicaSet | null = null;
  old: readonly ReplicaSet[] = [];
  private sets: readonly ReplicaSet[] = [];
  /** Set if a student takes another step than the controller would. */
  private studentsPlan: RollingPlan | null = null;

  constructor(
    private readonly ctx: SyncContext<null>,
    public deployment: Deployment,
  ) {}

  get all(): readonly ReplicaSet[] {
    return this.newest === null ? this.old : [...this.old, this.newest];
  }

  *reportEmptySelector(): SyncTask {
    const { ctx, deployment } = this;
    const message = 'This deployment is selecting all pods. A non-empty selector is required.';
    ctx.recordEvent(deployment, 'Warning', 'SelectingAll', message);
    const { generation = 0 } = deployment.metadata;
    if ((deployment.status.observedGeneration ?? 0) >= generation) return;
    yield* this.updateStatus({ ...deployment.status, observedGeneration: generation });
  }

  *claimReplicaSets(): SyncTask {
    const { ctx, deployment } = this;
    this.sets = yield* claimObjects(ctx, 'replicasets', deployment, 'deployments', [
      ...listControlledBy(ctx.caches, 'replicasets', deployment.metadata.uid),
      ...listOrphans(ctx.caches, 'replicasets', deployment.metadata.namespace),
    ]);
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
  *scale(): SyncTask {
    const { steps, isProportional } = planScaling(this.deployment, this.newest, this.old);
    for (const step of steps)
      yield* unwrapResponse(yield* this.scaleReplicaSet(step, isProportional));
    if (this.deployment.spec.paused === true) yield* this.cleanUp();
  }

  decideRollingStep(): void {
    const { ctx, deployment, old, newest } = this;
    this.studentsPlan = newest && decideRollingStep(ctx, { deployment, old, newest });
  }

  /** The next size of the new ReplicaSet, or null if it stays or there is none. */
  planNewScale(): ScaleStep | null {
    if (this.studentsPlan !== null) return this.studentsPlan.growth;
    return this.newest && planNewReplicaSetScale(this.deployment, this.all, this.newest);
  }

  planOldScaleDown(): ScaleStep[] {
    if (this.studentsPlan !== null) return this.studentsPlan.scaleDown;
    return this.newest ? planOldReplicaSetsScaleDown(this.deployment, this.old, this.newest) : [];
  }

  *reconcileNewReplicaSet(): SyncTask {
    yield* this.syncNewReplicaSet(true);
    const growth = this.planNewScale();
    if (growth !== null) yield* unwrapResponse(yield* this.scaleReplicaSet(growth));
  }

  /** A rejected write counts as no change, so the cleanup follows as if there had been no step. */
  *reconcileOldReplicaSets(): SyncTask {
    if (!(yield* this.scaleReplicaSets(this.planOldScaleDown()))) yield* this.cleanUpWhenDone();
  }

  *scaleDownForRecreate(): SyncTask {
    for (const replicaSet of this.old.filter(isActiveSet))
      yield* unwrapResponse(
        yield* this.scaleReplicaSet({ set: replicaSet, to: 0, why: { rule: 'Recreate' } }),
      );
  }

  /** The cached pods of each ReplicaSet, by its UID. */
  getPodsBySet(): Map<string, readonly Pod[]> {
    return new Map(
      this.sets.map(({ metadata }) => [
        metadata.uid,
        listControlledBy(this.ctx.caches, 'pods', metadata.uid),
      ]),
    );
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
      hasChange(release, 'scalingEventOldSize') && !isNew ? `to ${to} from ${from}` : `to ${to}`;
    const sizes = hasChange(release, 'scalingEventFromTo') ? `from ${from} to ${to}` : legacySizes;
    const { name } = replicaSet.metadata;
    const message = `Scaled ${from < to ? 'up' : 'down'} replica set ${name} ${sizes}`;
    this.ctx.recordEvent(this.deployment, 'Normal', 'ScalingReplicaSet', message);
    this.ctx.note('scaled', { deployment: this.ctx.key, replicaSet: name, from, to, why });
  }

  *cleanUpWhenDone(): SyncTask {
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

  *syncRolloutStatus(): SyncTask {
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
