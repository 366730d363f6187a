import type { Action } from '../actions/registry';

/**
 * Whether an action chooses the release of Kubernetes or etcd for a run. It has a file of its own,
 * so that the page can import it without the large tables of releases.
 */
export function isReleaseAction(action: Action): boolean {
  return action.do === 'useKubernetes' || action.do === 'useEtcd';
}
