/** The objects that have no view of their own, but whose existence a picture shows. */

import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import type { ClusterWorld } from '../../../kube/contract/contract';
import { getKeysAt, toPrefixInterval } from '../../../kube/etcd-api/keys';

/** View model under the key `unlisted`. It is absent if there are none. */
export interface UnlistedView {
  readonly kind: 'unlisted';
  /** Such as `resourcequota/default/few-pods`. */
  readonly ids: readonly string[];
}

const RESOURCES = ['limitranges', 'resourcequotas', 'rolebindings', 'serviceaccounts'];
/** Every cluster has these. */
const BUILT_IN = /^\w+\/(kube-|default\/default$)/;

export function listUnlistedIds(world: ClusterWorld): string[] {
  const store = getNewestStore(listMembers(world));
  if (store === null) return [];
  return RESOURCES.flatMap((resource) => {
    const prefix = `/registry/${resource}/`;
    return getKeysAt(store, toPrefixInterval(prefix), store.revision)
      .map(({ key }) => `${resource.slice(0, -1)}/${key.slice(prefix.length)}`)
      .filter((id) => !BUILT_IN.test(id));
  });
}

let latest: UnlistedView = { kind: 'unlisted', ids: [] };

/** The view keeps its identity while its content stays the same. */
export function buildUnlistedView(world: ClusterWorld): UnlistedView | null {
  const ids = listUnlistedIds(world);
  if (ids.length === 0) return null;
  if (ids.join() !== latest.ids.join()) latest = { kind: 'unlisted', ids };
  return latest;
}
