import { keyOf, pathOf } from '../../../../kube/api';
import type { Answer, Ask } from '../../../../kube/client/apiClient';
import { selects } from '../../../../kube/labelSelectors';
import type { KubeObject, LabelSelector, OwnerReference } from '../../../../kube/types';
import { type Cache, controllerOf, RESOURCES } from './caches';
import { ask, fail, type Sync, type SyncContext } from './syncing';

/** Requests about an object, and who controls it (controller_ref_manager.go). */

export function referenceOf({ apiVersion, kind, metadata }: KubeObject): OwnerReference {
  const { name, uid } = metadata;
  return { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true };
}

export const STRATEGIC = { 'content-type': 'application/strategic-merge-patch+json' };

interface Served {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/** Asks discovery what an owner's kind is called in paths; null = it is not served. */
export function* servedAs({ apiVersion, kind }: OwnerReference) {
  const path = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}`;
  const list = (yield* ask({ method: 'GET', path })).body as { resources?: Served[] } | null;
  const all = list?.resources ?? [];
  const found = all.find((one) => one.kind === kind && !one.name.includes('/'));
  if (found === undefined) return null;
  const hasScale = all.some(({ name }) => name === `${found.name}/scale`);
  return { apiVersion, resource: found.name, isNamespaced: found.namespaced, hasScale };
}

/** Asks the server itself, by `keyOf`. */
export function getting(cache: Cache, key: string): Ask {
  const [name = '', namespace] = key.split('/').reverse();
  return { method: 'GET', path: pathOf(RESOURCES[cache], { namespace, name }) };
}

export function patching(
  cache: Cache,
  { metadata }: KubeObject,
  body: object,
  sub?: 'status',
): Ask {
  const { namespace, name } = metadata;
  const path = pathOf(RESOURCES[cache], { namespace, name, ...(sub && { sub }) });
  return { method: 'PATCH', path, headers: STRATEGIC, body };
}

/** Writes an object as it is now, or its status, if nobody was quicker. */
export function updating(cache: Cache, object: KubeObject, sub?: 'status' | 'finalize'): Ask {
  const { namespace, name } = object.metadata;
  const to = { namespace, name, ...(sub !== undefined && { sub }) };
  return { method: 'PUT', path: pathOf(RESOURCES[cache], to), body: object };
}

type Selecting = KubeObject & { readonly spec: { readonly selector: LabelSelector } };

/**
 * Which of these objects an owner controls, after it has taken those that nobody has and that its selector chooses,
 * and has let go of those that it does not choose any more. `finalizers` come and go with its control.
 */
export function* claim<O extends KubeObject>(
  job: Pick<SyncContext, 'note'>,
  cache: Cache,
  owner: Selecting,
  ownerCache: Cache,
  candidates: readonly O[],
  finalizers?: readonly string[],
  isMember: (object: O) => boolean = () => true,
): Sync<O[]> {
  const claimed: O[] = [];
  const errors: string[] = [];
  const isEnding = owner.metadata.deletionTimestamp !== undefined;
  let mayAdopt: string | null = null;
  for (const object of candidates) {
    const controller = controllerOf(object);
    const isChosen = selects(owner.spec.selector, object.metadata.labels) && isMember(object);
    if (controller !== null && controller.uid !== owner.metadata.uid) continue;
    if (controller !== null && isChosen) {
      claimed.push(object);
      continue;
    }
    if (isEnding) continue;
    if (controller !== null) {
      const { code, error } = yield* ask(
        patching(cache, object, releaseOf(object, owner, finalizers)),
      );
      // It has gone, or it has no owner any more: that is what was wanted.
      if (error !== '' && code !== 404 && code !== 422) errors.push(error);
      continue;
    }
    if (!isChosen || object.metadata.deletionTimestamp !== undefined) continue;
    mayAdopt ??= yield* recheck(owner, ownerCache);
    const { uid } = object.metadata;
    if (mayAdopt !== '') {
      errors.push(`can't adopt ${object.kind} ${keyOf(object)} (${uid}): ${mayAdopt}`);
      continue;
    }
    const metadata = {
      uid,
      ownerReferences: [referenceOf(owner)],
      ...(finalizers && { finalizers }),
    };
    const adopted = yield* ask(patching(cache, object, { metadata }));
    if (adopted.error === '') {
      job.note('adopted', { object: keyOf(object), owner: keyOf(owner) });
      claimed.push(object);
    } else if (adopted.code !== 404) errors.push(adopted.error);
  }
  if (errors.length > 0) yield* fail(aggregated(errors));
  return claimed;
}

function releaseOf(
  { metadata }: KubeObject,
  owner: KubeObject,
  finalizers?: readonly string[],
): object {
  const gone = { $patch: 'delete', uid: owner.metadata.uid };
  const off = finalizers && { '$deleteFromPrimitiveList/finalizers': finalizers };
  return { metadata: { uid: metadata.uid, ownerReferences: [gone], ...off } };
}

/** The cache may not know yet that an owner goes, and it would take things with it: only the server can tell. */
function* recheck(owner: KubeObject, cache: Cache): Sync<string> {
  const { uid } = owner.metadata;
  const { error, body }: Answer = yield* ask(getting(cache, keyOf(owner)));
  if (error !== '') return `can't recheck DeletionTimestamp: ${error}`;
  const { metadata } = body as KubeObject;
  const who = keyOf(owner);
  if (metadata.uid !== uid)
    return `can't recheck DeletionTimestamp: original ${owner.kind} ${who} is gone: got uid ${metadata.uid}, wanted ${uid}`;
  if (metadata.deletionTimestamp === undefined) return '';
  const at = metadata.deletionTimestamp.replace('T', ' ').replace('Z', ' +0000 UTC');
  return `${who} has just been deleted at ${at}`;
}

/** Several errors as one (apimachinery util/errors, NewAggregate). */
export function aggregated(errors: readonly string[]): string {
  const [first = '', ...more] = new Set(errors);
  return more.length === 0 ? first : `[${[first, ...more].join(', ')}]`;
}
