/** Adds the branch that "Replay without it" opens: the same run without the cause of a problem. */

import {
  allocateBranchName,
  type Branch,
  type Branches,
  type Cursor,
  MAX_BRANCH_LABEL_CHARS,
  recordEdit,
} from './branches';

/** Forks the current branch with other actions, such as its own without one of them. */
export function addReplayBranch(
  branches: Branches,
  replay: Pick<Branch, 'actions' | 'label' | 'forkedAt'>,
  cursor: Cursor,
): Branches {
  const { list, name, evicted } = allocateBranchName(branches);
  const label = replay.label.replaceAll(/\s+/g, ' ').slice(0, MAX_BRANCH_LABEL_CHARS).trim();
  const branch = { ...replay, name, label, parent: branches.current };
  const branchSet = { list: [...list, branch], current: name };
  return recordEdit(branches, cursor, branchSet, { kind: 'replay', label, evicted });
}
