/** Enters and leaves the branch that a touch starts in a lesson's figure. */

import type { Orrery } from '../../hooks/useOrrery';
import type { SceneFrame } from '../../player/sceneTiming';
import type { FigureName } from '../../scenario/figures';
import type { PanelName } from '../../scenario/panels';
import type { AnyAction } from '../../sim/cluster/dispatch';
import { requestRun } from '../../store/actions/request';
import { dropBranch, getCurrentBranch } from '../../store/branches';
import { isLessonTouched } from '../../store/lessonSteps';
import { withRunEnd } from '../../store/runExtension';
import { type State, select } from '../../store/store';

type Services = Pick<Orrery, 'store' | 'session'>;

const CAPTION_PANELS: Partial<Record<FigureName, PanelName>> = {
  ring: 'raft',
  revisions: 'raft',
  placement: 'placement',
};

/** Returns the panel whose narrator speaks for the lesson's figure. */
export function getCaptionPanel({ run }: State): PanelName {
  return CAPTION_PANELS[run?.input.scenario.figure ?? 'cluster'] ?? 'cluster';
}

/** A step plays without moving the cursor, so the first touch moves it to the frame on screen. */
export async function touchLesson(
  { store, session }: Services,
  { at, eventCount }: SceneFrame,
  action: AnyAction,
): Promise<void> {
  select(store, null);
  await session.enqueue(async (turn) => {
    if (!isLessonTouched(store.getState())) {
      turn.setCaptionPanel(getCaptionPanel(store.getState()));
      turn.pauseAndSeek({ at: Math.floor(at), eventCount });
    }
    await turn.touch(action);
  });
}

/** Discards the touches, because a run has few branches and a class may have many questions. */
export async function returnToLesson({ store, session }: Services): Promise<void> {
  await session.enqueue(async (turn) => {
    turn.pause();
    await turn.waitUntilSettled();
    const state = store.getState();
    if (state.run === null || !isLessonTouched(state)) return;
    const cursor = { at: Math.max(0, (state.run.input.actions[0]?.at ?? 0) - 1) };
    let { branches } = state;
    while (getCurrentBranch(branches).parent !== null)
      branches = dropBranch(branches, branches.current, cursor);
    const input = withRunEnd({ ...state.run.input, actions: [] }, undefined, false);
    select(store, null);
    requestRun(store, { input, branches, change: { kind: 'branch', present: null } }, cursor);
    await turn.waitUntilSettled();
  });
}
