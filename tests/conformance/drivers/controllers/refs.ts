/** References to objects as the vectors write them: `Pod default/web-0` or `Node n1`. */

import { KINDS } from '../../../../src/sim/control-plane/apiserver/kinds';
import type { Kind } from '../../../../src/sim/control-plane/apiserver/kinds/kind';
import { buildApiPath, getObjectKey } from '../../../../src/sim/kube/api/api';
import type { KubeObject } from '../../../../src/sim/kube/api/types';

export function getObjectRef(object: KubeObject): string {
  return `${object.kind} ${getObjectKey(object)}`;
}

export function findKind(name: string): Kind {
  const found = KINDS.find(({ kind }) => kind === name);
  if (found === undefined) throw new Error(`the API server serves no ${name}`);
  return found;
}

/** A namespaced object without a namespace is in `default`. */
export function parseRef(ref: string) {
  const [kindName = '', path = ''] = ref.split(' ');
  const kind = findKind(kindName);
  const [name = '', given = 'default'] = path.split('/').reverse();
  const namespace = kind.isNamespaced ? given : undefined;
  return { kind, namespace, name, key: kind.isNamespaced ? `${given}/${name}` : name };
}

export function normalizeRef(ref: string): string {
  const { kind, key } = parseRef(ref);
  return `${kind.kind} ${key}`;
}

export function getObjectPath(ref: string): string {
  const { kind, namespace, name } = parseRef(ref);
  return buildApiPath(kind, { namespace, name });
}
