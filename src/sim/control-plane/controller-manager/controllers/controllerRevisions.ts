/** ControllerRevision history of DaemonSets and StatefulSets. */

import { isSameJson } from '../../../base/kernel/json';
import { buildApiPath } from '../../../kube/api/api';
import type { ControllerRevision, DaemonSet, KubeObject } from '../../../kube/api/types';
import {
  type CacheName,
  listControlledBy,
  listOrphans,
  RESOURCES,
} from '../../../kube/controller-runtime/caches';
import {
  callApi,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import {
  buildGetRequest,
  buildUpdateRequest,
  claimObjects,
  newControllerRef,
} from '../../../kube/controller-runtime/controllerRef';
import { computeTemplateHash } from './deployment/revisions';

/**
 * A workload without ReplicaSets. It stores each version of its template as a ControllerRevision, a
 * patch that `kubectl rollout undo` applies (pkg/controller/history, daemon/update.go).
 */
type RevisionOwner = KubeObject & {
  readonly spec: Pick<DaemonSet['spec'], 'selector' | 'template' | 'revisionHistoryLimit'>;
};

export const REVISION_HASH_LABEL = 'controller-revision-hash';
const CACHE = 'controllerrevisions';

/** Returns the hash of a revision, or of the revision that a pod was created from. */
export function getRevisionHash({ metadata }: KubeObject): string {
  return metadata.labels?.[REVISION_HASH_LABEL] ?? '';
}

function buildTemplatePatch({ spec }: RevisionOwner): object {
  return { spec: { template: { ...spec.template, $patch: 'replace' } } };
}

export function matchesCurrentTemplate(
  owner: RevisionOwner,
  { data }: ControllerRevision,
): boolean {
  return isSameJson(data, buildTemplatePatch(owner));
}

/** Returns the owner's revisions after adoption and release, oldest first. */
export function* claimControllerRevisions(
  ctx: Pick<SyncContext, 'caches' | 'note'>,
  owner: RevisionOwner,
  ownerCache: CacheName,
): SyncTask<ControllerRevision[]> {
  const { uid, namespace } = owner.metadata;
  const candidates = [
    ...listControlledBy(ctx.caches, CACHE, uid),
    ...listOrphans(ctx.caches, CACHE, namespace),
  ];
  const claimed = yield* claimObjects(ctx, CACHE, owner, ownerCache, candidates);
  return claimed.sort((a, b) => a.revision - b.revision);
}

/**
 * Stores the current template as a revision. `collision` is the server's error if a different
 * template has the same name, otherwise ''.
 */
export function* createControllerRevision(
  owner: RevisionOwner,
  revision: number,
  collisions: number | undefined,
  label = REVISION_HASH_LABEL,
): SyncTask<{
  readonly hash: string;
  readonly stored: ControllerRevision;
  readonly collision: string;
}> {
  const { namespace, annotations } = owner.metadata;
  const { template } = owner.spec;
  const hash = computeTemplateHash(template, collisions);
  const name = `${owner.metadata.name}-${hash}`;
  const metadata = {
    name,
    labels: { ...template.metadata?.labels, [label]: hash },
    ...(annotations !== undefined && { annotations }),
    ownerReferences: [newControllerRef(owner)],
  };
  const body = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata,
    data: buildTemplatePatch(owner),
    revision,
  };
  const createResponse = yield* callApi({
    method: 'POST',
    path: buildApiPath(RESOURCES[CACHE], { namespace }),
    body,
  });
  // A conflict usually means that the previous sync created it and the cache has not seen it yet.
  const response =
    createResponse.code === 409
      ? yield* callApi(buildGetRequest(CACHE, `${namespace}/${name}`))
      : createResponse;
  const stored = yield* unwrapResponse<ControllerRevision>(response);
  return {
    hash,
    stored,
    collision: matchesCurrentTemplate(owner, stored) ? '' : createResponse.error,
  };
}

export function* updateControllerRevision(
  revision: ControllerRevision,
): SyncTask<ControllerRevision> {
  return yield* unwrapResponse<ControllerRevision>(
    yield* callApi(buildUpdateRequest(CACHE, revision)),
  );
}

export function* deleteControllerRevisions(revisions: readonly ControllerRevision[]): SyncTask {
  for (const { metadata } of revisions)
    yield* unwrapResponse(
      yield* callApi({ method: 'DELETE', path: buildApiPath(RESOURCES[CACHE], metadata) }),
    );
}

/** Returns the oldest revisions beyond the history limit, except those that a pod still uses. */
export function getRevisionsToPrune(
  { spec }: RevisionOwner,
  old: readonly ControllerRevision[],
  pods: readonly KubeObject[],
): ControllerRevision[] {
  const live = new Set(pods.map(getRevisionHash));
  return old
    .filter((revision) => !live.has(getRevisionHash(revision)))
    .slice(0, Math.max(0, old.length - spec.revisionHistoryLimit));
}
