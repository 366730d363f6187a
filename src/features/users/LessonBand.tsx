/** The strip of served and failed requests under a lesson's figure, up to the scene's time. */

import { sum } from 'd3-array';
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
  const stepEnd = useOrreryState(({ run }) => run?.lesson.steps[step]?.at) ?? end;
  const view = useChartsView(end, NO_CHARTS);
  // The axis grows in leaps, so that a long wait at the end does not squeeze the first steps.
  const axisEnd = Math.max(MIN_AXIS_MICROS, getRoundStep(Math.max(1, stepEnd, cursor)));
  return (
    <UsersBand
      view={view}
      totals={sumUntil(view, cursor)}
      from={0}
      to={Math.min(end, axisEnd)}
      cursor={cursor}
      showsFuture={false}
      // An explanation would answer the question.
      onFailure={({ event }) => {
        if (!isAsking) select(store, { kind: 'event', id: event });
      }}
    />
  );
}

/** A scene knows only its key moments, so the counts between them come from the samples. */
function sumUntil(view: ChartsView | null, cursor: number) {
  const sampleCount = view?.times.filter((at) => at <= cursor).length ?? 0;
  const sumPast = (counts: readonly number[] = []) => sum(counts.slice(0, sampleCount));
  return {
    served: sumPast(view?.users.served),
    failed: sumPast(view?.users.failed),
    lastFailure:
      view?.users.failures.slice(0, sampleCount).findLast((failure) => failure !== null) ?? null,
  };
}
