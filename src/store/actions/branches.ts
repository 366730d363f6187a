/** Store actions for a run's branches: alternative histories, each with its own user actions. */

import { type Branches, type Cursor, renameBranch } from '../branches';
import type { Store } from '../store';

/** Stores an edited list of branches. Only for edits that do not change the run being shown. */
export function commitBranchEdit(store: Store, branches: Branches): void {
  store.setState({ branches });
}

export function labelBranch(store: Store, name: string, label: string, cursor: Cursor): void {
  store.setState(({ branches }) => ({ branches: renameBranch(branches, name, label, cursor) }));
}
