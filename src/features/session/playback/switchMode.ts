/** Switches between the lesson page and Explore, which show the same run at the same instant. */

import { PANELS } from '../../../scenario/format/panels';
import { leaveLessonForExplore, showPage } from '../../../store/actions/navigation';
import type { LinkNoticeData } from '../../../store/appLocation';
import { getInitialBranchSet } from '../../../store/branches';
import { findLessonStepAt, hasScenes } from '../../../store/lessonSteps';
import type { Session } from '../../../store/services/session';
import { changeView, type Store } from '../../../store/store';
import { getWhatIf } from '../../../store/whatIf';

interface LessonPosition {
  readonly step: number;
  /** Simulated time in microseconds, and the number of events delivered by then. */
  readonly at: number;
  readonly events: number;
  /**
   * The user is starting the lesson's challenge, so Explore opens the panel that draws the lesson's
   * figure, if there is one.
   */
  readonly isChallenge?: boolean;
}

/** Opens Explore at the given instant, keeping the selection. */
export function switchToExplore(
  store: Store,
  session: Session,
  { step, at, events, isChallenge }: LessonPosition,
): void {
  const { place, run } = store.getState();
  if (place.page !== 'lesson') return;
  session.pauseAndSeek({ at, eventCount: events });
  const { route, explicit } = place;
  const scenario = run?.input.scenario;
  const figurePanel = PANELS.find(({ figure }) => figure === scenario?.figure);
  const panelToShow = (isChallenge || figurePanel?.isOnlyView) && figurePanel;
  leaveLessonForExplore(store, {
    page: 'stage',
    route,
    explicit,
    notice: keepEditionNotice(place.notice),
    fromLessonStep: step,
    ...(panelToShow && { panels: [panelToShow.name], showsPicture: true }),
  });
}

/**
 * Returns to the given step, else the step that the user came from, else the step at the current
 * instant.
 */
export function switchToLesson(store: Store, session: Session, to?: number): Promise<void> {
  if (getWhatIf(store.getState()) !== null) return leaveWhatIf(store, session, to);
  return session.enqueue(async (turn) => {
    const { place, run, instant, branches } = store.getState();
    if (place.page !== 'stage' || run === null || !hasScenes(run.input.scenario)) return;
    turn.pause();
    // The lesson narrates the original run; actions from Explore stay on their branch.
    await turn.compareWith(null);
    if (branches.current !== 'A') await turn.switchBranch('A');
    await turn.setRunEnd(undefined);
    const { route, explicit, fromLessonStep } = place;
    const step =
      to ?? fromLessonStep ?? Math.max(0, findLessonStepAt(run.lesson.steps, instant.at));
    const notice = keepEditionNotice(place.notice);
    showPage(store, { page: 'lesson', route, explicit, notice, step, isReturn: true });
  });
}

/** Reopens the lesson's run as it was before the what-if, discarding the user's changes. */
async function leaveWhatIf(store: Store, session: Session, to?: number): Promise<void> {
  const { place, guesses, view } = store.getState();
  if (place.page !== 'stage' || place.whatIf === undefined) return;
  const { lesson: input, step, trial, left } = place.whatIf;
  const { route, explicit } = place;
  const lessonPlace = left?.place ?? {
    page: 'lesson',
    route,
    explicit,
    step,
    trial,
    isReturn: true,
  };
  changeView(store, { dock: null, consoleLine: null, cutting: null });
  await session.open({
    input,
    branchSet: left?.branchSet ?? getInitialBranchSet(input.scenario, view.lang, [], undefined),
    bookmarks: [],
    comparedBranchName: null,
    expectedFingerprint: null,
    moment: { lessonStep: Math.min(to ?? step, input.scenario.lesson.length - 1) },
    selection: null,
    guesses,
    place: { ...lessonPlace, step: to ?? step, notice: keepEditionNotice(place.notice) },
  });
}

/**
 * Keeps only the notice that an earlier edition is open, which is true on both pages. Other notices
 * are about the link that was opened.
 */
export function keepEditionNotice(notice: LinkNoticeData | null): LinkNoticeData | null {
  const isAboutEdition = notice?.kind === 'version' && notice.note.reason === 'earlierEdition';
  return isAboutEdition ? { ...notice, also: null } : null;
}
