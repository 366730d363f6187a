/**
 * The props shared by `LabWorkspace` and `LevelWorkspace`. A lab is an exercise with checked goals,
 * and a level is a lab in which the student makes a component's decisions.
 */

import type { ReactNode } from 'react';
import type { Attempt, OpenedLab } from './openLab';
import type { ChecklistState } from './useChecklist';
import type { LabMode } from './useLabRun';

export interface LabWorkspaceProps {
  /** Compared by identity: a new object starts a new run. */
  readonly opened: OpenedLab;
  /** A recorded attempt to show. If absent, the student's own work is opened and saved. */
  readonly replayed?: Attempt | null;
  /**
   * `exam` has no hints, solution or links. `assignment` has hints, but no solution or links.
   * `preview` has all three, but saves nothing. `talk` (a presentation) also saves nothing, and
   * opens a guide at its beginning.
   */
  readonly mode?: LabMode;
  /** Whether to show the lab's title. False if the page's header already shows it. */
  readonly hasTitle?: boolean;
  /** Rendered below the task's text, where `useOrrery` gives the lab's own store and session. */
  readonly renderExtra?: (state: ChecklistState) => ReactNode;
}
