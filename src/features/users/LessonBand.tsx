/** The Users band under a lesson's figure. It shows nothing that the scene has not reached. */

import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ChartsView } from '../../sim/inspection/chartsView';
import { select } from '../../store/store';
import { useChartsView } from '../../views/metrics/useChartsView';
import { getRoundStep } from '../../viz/axis';
import { useActiveQuestion, useLessonPlaybackState } from '../lesson/lessonContext';
import { UsersBand } from './UsersBand';

const NO_CHARTS = [] as const;
const MIN_AXIS_MICROS = 50e6;

export default function LessonBand() {
  const { store } = useOrrery();
  const cursor = useLessonPlaybackState(({ sceneFrame }) => sceneFrame?.at ?? 0);
  const isAsking = useActiveQuestion()?.state === 'open';
  const end = useOrreryState(({ instant }) => instant.end.at);
  const step = useLessonPlaybackState((playback) => playback.step);
  const stop = useOrreryState(({ run }) => run?.lesson.steps[step]?.at) ?? end;
  const view = useChartsView(end, NO_CHARTS);
  return (
    <UsersBand
      view={view}
      totals={sumUntil(view, cursor)}
      from={0}
      // The axis grows in leaps, so that a long wait at the end does not squeeze the first steps.
      to={Math.min(end, Math.max(MIN_AXIS_MICROS, getRoundStep(Math.max(1, stop, cursor))))}
      cursor={cursor}
      showsFuture={false}
      // An explanation would answer the question.
      onFailure={({ event }) => isAsking || select(store, { kind: 'event', id: event })}
    />
  );
}

/** A scene knows only its key moments, so the counts between them come from the samples. */
function sumUntil(view: ChartsView | null, cursor: number) {
  const count = view?.times.filter((at) => at <= cursor).length ?? 0;
  const sum = (counts: readonly number[] = []) => counts.slice(0, count).reduce((a, b) => a + b, 0);
  return {
    served: sum(view?.users.served),
    failed: sum(view?.users.failed),
    lastFailure: view?.users.failures.slice(0, count).findLast((it) => it !== null) ?? null,
  };
}
