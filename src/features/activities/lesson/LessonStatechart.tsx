/**
 * The statechart beside a lesson's figure, such as a Raft member's roles. It reads the same
 * animation frame as the figure, so both always show the same moment.
 */

import './lessonStatechart.css';
import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import type { Size } from '../../../scenario/format/size';
import type { LessonStep } from '../../../scenario/format/types';
import { cutPath, type Firing, type FoldedChartView } from '../../../sim/kube/contract/foldedChart';
import { FoldedChart } from '../../../views/charts/folded/FoldedChart';
import { MIN_CHART_HEIGHT, StateRow } from '../../../views/charts/folded/StateRow';
import type { SceneFrame } from '../../../worker/lessons/sceneTiming';
import { CompanionRow } from '../../stage/CompanionRow';
import { useLessonContext, useLessonPlaybackState } from './lessonContext';
import type { StatechartArea } from './lessonLayout';

export default function LessonStatechart({
  area,
}: {
  readonly area: StatechartArea;
}): ReactElement {
  const { x, y, width, height, placement } = area;
  return (
    <div className={`lesson-statechart ${placement}`} style={{ left: x, top: y, width, height }}>
      {height < MIN_CHART_HEIGHT ? <UnfoldingChart /> : <Chart size={{ width, height }} />}
    </div>
  );
}

function UnfoldingChart(): ReactElement {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <CompanionRow isStatechart>
      <div ref={ref}>{size && <Chart size={size} />}</div>
    </CompanionRow>
  );
}

function Chart({ size }: { readonly size: Size }): ReactElement | null {
  const { store, session } = useOrrery();
  const { lessonPlayback, lessonNavigation } = useLessonContext();
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson) ?? [];
  const variant = useOrreryState(({ view }) =>
    view.theme === 'projector' ? 'projector' : 'study',
  );
  const step = useLessonPlaybackState((playback) => playback.step);
  const frame = useLessonPlaybackState((playback) => playback.sceneFrame);
  const view = frame?.objects.get('statechart');

  /** On a click on a transition, plays the lesson step in which that transition was last taken. */
  async function goToLastFiring(
    { machine }: FoldedChartView,
    edgeId: string,
  ): Promise<Firing | null> {
    const eventCount = frame?.eventCount;
    const firing = await session.query('lastFiring', { machine, edgeId, eventCount });
    const { run, view: settings } = store.getState();
    if (firing === null || run === null || settings.isLed) return firing;
    const target = run.lesson.steps.findIndex(({ at }) => at !== null && at >= firing.at);
    if (target === step) lessonPlayback.replay();
    else if (target >= 0 && target < step) lessonNavigation.goTo(target);
    return firing;
  }

  if (frame === null || view?.kind !== 'foldedChart') return null;
  const lastState = getLastShownState(lesson[step], frame, view.path[0]?.subject);
  const shown = { ...view, path: cutPath(view.path, lastState) };
  if (size.height < MIN_CHART_HEIGHT) return <StateRow view={shown} objects={frame.objects} />;
  return (
    <FoldedChart
      view={shown}
      objects={frame.objects}
      size={size}
      variant={variant}
      hidesConditions={lesson.slice(step).some(({ ask }) => ask !== null)}
      isAsking={lesson[step]?.ask != null}
      onChooseEdge={(edgeId) => goToLastFiring(view, edgeId)}
      onOpenWhole={() => {
        lessonPlayback.pause();
        session.pauseAndSeek({ at: frame.at, eventCount: frame.eventCount });
      }}
    />
  );
}

/**
 * A lesson spreads one scheduling attempt over several steps. Until a step shows the result or the bound pod, the
 * chart stops at the scheduler's `filter` state. Undefined sets no limit.
 */
function getLastShownState(
  step: LessonStep | undefined,
  frame: SceneFrame,
  podKey: string | undefined,
): string | undefined {
  const placement = frame.objects.get('placement');
  const isWaiting =
    placement?.kind === 'placement' &&
    placement.pods.some(({ id, pod }) => id === `pod/${podKey}` && !pod.spec.nodeName);
  const showsResult = step?.scene?.show.some((layer) => layer === 'totals' || layer === 'message');
  return showsResult || !isWaiting ? undefined : 'filter';
}
