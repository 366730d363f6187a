/** Opens and closes the sequence diagram of a pod or a workload. */

import { changeView, type Store } from '../../../store/store';

export function stopFollowing(store: Store): void {
  changeView(store, { followed: '' });
  document.getElementById('stage')?.focus();
}

/** Returns `deployment/web`, with the namespace unless that is `default`. */
export function formatObjectId(id: string): string {
  const [type, namespace, name] = id.split('/');
  return `${type}/${name}${namespace === 'default' ? '' : ` (${namespace})`}`;
}
