/**
 * The strip under a lesson's figure that shows the simulated users' served and failed requests, up
 * to the time that the lesson is showing.
 */

import { sum } from 'd3-array';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ChartsView } from '../../sim/inspection/chartsView';
import { select } from '../../store/store';
import { useChartsView } from '../../views/metrics/useChartsView';
import { getRoundStep } from '../../viz/axis';
import { UsersBand } from '../users/UsersBand';
import { useActiveQuestion, useLessonPlaybackState } from './lessonContext';

/**
 * No charts are requested: the query always returns the users' requests, which is all that is
 * needed.
 */
const NO_CHARTS = [] as const;
const MIN_AXIS_MICROS = 50_000_000;

export default function LessonBand() {
  const { store } = useOrrery();
  const cursor = useLessonPlaybackState(({ sceneFrame }) => sceneFrame?.at ?? 0);
  const isAsking = useActiveQuestion()?.state === 'open';
  const end = useOrreryState(({ instant }) => instant.end.at);
  const step = useLessonPlaybackState((playback) => playback.step);
  const stepEnd = useOrreryState(({ run }) => run?.lesson.steps[step]?.at) ?? end;
  const view = useChartsView(end, NO_CHARTS);
  // The axis is extended in round steps as the lesson advances. An axis over the whole run would
  // squeeze the first steps together if the run ends with a long wait.
  const axisEnd = Math.max(MIN_AXIS_MICROS, getRoundStep(Math.max(1, stepEnd, cursor)));
  return (
    <UsersBand
      view={view}
      totals={sumUntil(view, cursor)}
      from={0}
      to={Math.min(end, axisEnd)}
      cursor={cursor}
      showsFuture={false}
      // Selecting a failure explains it, which would give away the answer to an open question.
      onFailure={({ event }) => {
        if (!isAsking) select(store, { kind: 'event', id: event });
      }}
    />
  );
}

/**
 * Adds up the sampled counts until `cursor`. The totals cannot be read from the lesson's animation,
 * which has the cluster's state only at a few key moments.
 */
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
