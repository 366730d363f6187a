/**
 * Adds the branch (an alternative history of the run) that the button "Replay without it" opens:
 * the same run without the action that caused a problem.
 */

import {
  allocateBranchName,
  type Branch,
  type Branches,
  type Cursor,
  MAX_BRANCH_LABEL_CHARS,
  recordEdit,
} from './branches';

/** Adds a child of the current branch with the actions `replay.actions`, and makes it current. */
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
