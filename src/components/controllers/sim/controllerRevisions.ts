import { isSameJson } from '../../../kernel/json';
import { pathOf } from '../../../kube/api';
import type { ControllerRevision, DaemonSet, KubeObject } from '../../../kube/types';
import { templateHash } from './deployment/revisions';
import { type Cache, controlledBy, orphansIn, RESOURCES } from './machinery/caches';
import { claim, getting, referenceOf, updating } from './machinery/owning';
import { ask, must, type Sync, type SyncContext } from './machinery/syncing';

/**
 * Who has no ReplicaSets keeps each version of its template as a ControllerRevision: a patch with which
 * `kubectl rollout undo` brings it back (pkg/controller/history, daemon/update.go).
 */
type Revised = KubeObject & {
  readonly spec: Pick<DaemonSet['spec'], 'selector' | 'template' | 'revisionHistoryLimit'>;
};

export const REVISION_HASH = 'controller-revision-hash';
const CACHE = 'controllerrevisions';

/** Of a revision, or of the one that a pod was made from. */
export function hashOf({ metadata }: KubeObject): string {
  return metadata.labels?.[REVISION_HASH] ?? '';
}

function patchOf({ spec }: Revised): object {
  return { spec: { template: { ...spec.template, $patch: 'replace' } } };
}

export function isCurrent(owner: Revised, { data }: ControllerRevision): boolean {
  return isSameJson(data, patchOf(owner));
}

/** All that an owner has, after adoption and release; the oldest first. */
export function* revisionsOf(
  job: Pick<SyncContext, 'caches' | 'note'>,
  owner: Revised,
  ownerCache: Cache,
): Sync<ControllerRevision[]> {
  const { uid, namespace } = owner.metadata;
  const candidates = [
    ...controlledBy(job.caches, CACHE, uid),
    ...orphansIn(job.caches, CACHE, namespace),
  ];
  const own = yield* claim(job, CACHE, owner, ownerCache, candidates);
  return own.sort((a, b) => a.revision - b.revision);
}

/** Writes the template down. `collision` = the server's words if another template has that name; else ''. */
export function* snapshot(
  owner: Revised,
  revision: number,
  collisions: number | undefined,
  label = REVISION_HASH,
): Sync<{ readonly hash: string; readonly there: ControllerRevision; readonly collision: string }> {
  const { namespace, annotations } = owner.metadata;
  const { template } = owner.spec;
  const hash = templateHash(template, collisions);
  const name = `${owner.metadata.name}-${hash}`;
  const metadata = {
    name,
    labels: { ...template.metadata?.labels, [label]: hash },
    ...(annotations !== undefined && { annotations }),
    ownerReferences: [referenceOf(owner)],
  };
  const body = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata,
    data: patchOf(owner),
    revision,
  };
  const made = yield* ask({ method: 'POST', path: pathOf(RESOURCES[CACHE], { namespace }), body });
  // Mostly it is the one of the last sync, which the cache has not heard of yet.
  const answer = made.code === 409 ? yield* ask(getting(CACHE, `${namespace}/${name}`)) : made;
  const there = yield* must<ControllerRevision>(answer);
  return { hash, there, collision: isCurrent(owner, there) ? '' : made.error };
}

export function* rewrite(revision: ControllerRevision): Sync<ControllerRevision> {
  return yield* must<ControllerRevision>(yield* ask(updating(CACHE, revision)));
}

export function* discard(revisions: readonly ControllerRevision[]): Sync {
  for (const { metadata } of revisions)
    yield* must(yield* ask({ method: 'DELETE', path: pathOf(RESOURCES[CACHE], metadata) }));
}

/** The oldest of those that are too many, but none that a pod is still made of. */
export function beyondLimit(
  { spec }: Revised,
  old: readonly ControllerRevision[],
  pods: readonly KubeObject[],
): ControllerRevision[] {
  const live = new Set(pods.map(hashOf));
  return old
    .filter((one) => !live.has(hashOf(one)))
    .slice(0, Math.max(0, old.length - spec.revisionHistoryLimit));
}
