/** The props that the workspaces of labs and of levels share. */

import type { ReactNode } from 'react';
import type { Attempt, OpenedLab } from './openLab';
import type { ChecklistState } from './useChecklist';
import type { LabMode } from './useLabRun';

export interface LabWorkspaceProps {
  /** Compared by identity: a new object starts a new run. */
  readonly opened: OpenedLab;
  /** An attempt to replay. Without one, the student's own work is opened and saved. */
  readonly replayed?: Attempt | null;
  /**
   * `exam` has no hints, solution or links. `assignment` has hints, but no solution or links.
   * `preview` has everything, and saves nothing. Nor does `talk`, in which a guide starts afresh.
   */
  readonly mode?: LabMode;
  /** False if the page's header names the lab. */
  readonly hasTitle?: boolean;
  /** Rendered below the task's text, where `useOrrery` gives the lab's own store and session. */
  readonly renderExtra?: (state: ChecklistState) => ReactNode;
}
