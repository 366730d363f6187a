/**
 * Store actions for state that is derived from the user's selection: the selection's chain of
 * causes, and the workload (such as a Deployment) whose details are drawn.
 */

import type { CausalChainView } from '../../sim/kube/contract/contract';
import type { Store } from '../store';

export function showCausalChain(store: Store, chain: CausalChainView | null): void {
  if (store.getState().chain !== chain) store.setState({ chain });
}

export function focusWorkload(store: Store, workload: string): void {
  store.setState({ workload });
}
