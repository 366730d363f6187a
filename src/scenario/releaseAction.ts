import type { Action } from '../actions/registry';

/** Kept apart from `getRunCluster`, whose tables of releases the page's first load does without. */
export function isReleaseAction(action: Action): boolean {
  return action.do === 'useKubernetes' || action.do === 'useEtcd';
}
