import type { RoleBinding, Subject } from '../../../../kube/rbac';
import type { PersistentVolume } from '../../../../kube/storage';
import type { KubeObject, Pod } from '../../../../kube/types';
import type { WatchCache } from '../../types';

/**
 * Which bindings name somebody, which pods are on a node, which volume a claim has. It is kept with each change, so
 * that what a request costs does not grow with the cluster.
 */

type Relations = WatchCache['relations'];
const NONE: readonly string[] = [];

/** A service account is a user with a long name. `scope` = the binding's namespace; '' = the cluster. */
export function subjectTopic(scope: string, { kind, name, namespace }: Subject): string {
  return kind === 'ServiceAccount'
    ? `User ${scope} system:serviceaccount:${namespace || scope}:${name}`
    : `${kind} ${scope} ${name}`;
}

export function nodeTopic(node: string): string {
  return `Node ${node}`;
}

/** `claim` = `NAMESPACE/NAME`. */
export function claimTopic(claim: string): string {
  return `Claim ${claim}`;
}

function topicsOf(key: string, object: KubeObject | null): readonly string[] {
  if (object === null) return NONE;
  if (key.startsWith('/registry/pods/')) {
    const node = (object as Partial<Pod>).spec?.nodeName;
    return node ? [nodeTopic(node)] : NONE;
  }
  if (key.startsWith('/registry/persistentvolumes/')) {
    const claim = (object as Partial<PersistentVolume>).spec?.claimRef;
    return claim ? [claimTopic(`${claim.namespace}/${claim.name}`)] : NONE;
  }
  if (!/^\/registry\/(cluster)?rolebindings\//.test(key)) return NONE;
  const { subjects = [], metadata } = object as RoleBinding;
  return subjects.map((one) => subjectTopic(metadata.namespace ?? '', one));
}

export function relationsOf(key: string, object: KubeObject | null): [string, string][] {
  return topicsOf(key, object).map((topic) => [`${topic}\0${key}`, key]);
}

export function withRelations(
  relations: Relations,
  key: string,
  object: KubeObject | null,
  before: KubeObject | null,
): Relations {
  if (topicsOf(key, object).join('\0') === topicsOf(key, before).join('\0')) return relations;
  return relations
    .withAll(relationsOf(key, before).map(([at]) => [at, null]))
    .withAll(relationsOf(key, object));
}

/** In the order of their keys. */
export function relatedTo<O extends KubeObject>(
  { relations, objects }: WatchCache,
  topic: string,
): O[] {
  // Both are changed together.
  return relations.range(`${topic}\0`, `${topic}\x01`).map(([, key]) => objects.get(key) as O);
}
