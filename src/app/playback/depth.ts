import { PANELS } from '../../scenario/panels';
import type { Session } from '../../store/services/session';
import { hasScenes, lessonStepAt } from '../../store/steps';
import type { Store } from '../../store/store';

/** Lesson and Explore are one run at one instant, looked at from two distances. */

/** What the lesson shows at this moment. */
interface Here {
  readonly step: number;
  /** Virtual microseconds, and the events delivered by then. */
  readonly at: number;
  readonly events: number;
  /** One sets out to do the lesson's task: its picture goes along, if a panel draws it. */
  readonly isTask?: boolean;
}

/** Everything that there is to see of this instant, with the same thing selected. */
export function explore(store: Store, session: Session, { step, at, events, isTask }: Here): void {
  const { place, run, view } = store.getState();
  if (place.page !== 'lesson') return;
  session.step({ at, step: events });
  const { route, explicit } = place;
  const scenario = run?.input.scenario;
  const picture = PANELS.find(({ figure }) => figure === scenario?.figure);
  const own = (isTask || picture?.isOnlyView) && picture;
  store.setState({
    // The request that the lesson tells of, whichever was looked at before.
    view: { ...view, request: '', option: '' },
    place: {
      page: 'stage',
      route,
      explicit,
      notice: null,
      cameFrom: step,
      ...(own && { panels: [own.name] }),
    },
  });
}

/** Back to the step that is named, that one came from, or to the one that tells of this instant. */
export async function backToLesson(store: Store, session: Session, to?: number): Promise<void> {
  const { place, run, instant, branches, beside } = store.getState();
  if (place.page !== 'stage' || run === null || !hasScenes(run.input.scenario)) return;
  session.pause();
  // Whatever was done in Explore stays on its branch: the lesson tells of the run itself.
  if (beside !== null) await session.compareWith(null);
  if (branches.current !== 'A') await session.switchBranch('A');
  const { route, explicit, cameFrom } = place;
  const step = to ?? cameFrom ?? Math.max(0, lessonStepAt(run.lesson.steps, instant.at));
  store.setState({
    place: { page: 'lesson', route, explicit, notice: null, step, isReturn: true },
  });
}
