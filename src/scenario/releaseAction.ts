import type { Action } from '../actions/registry';

/**
 * Whether an action selects the Kubernetes or etcd release to simulate. This function is in a
 * separate file so that the page can import it without the large tables of releases.
 */
export function isReleaseAction(action: Action): boolean {
  return action.do === 'useKubernetes' || action.do === 'useEtcd';
}
