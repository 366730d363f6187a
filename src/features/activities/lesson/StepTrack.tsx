import { useMemo } from 'react';
import type { ActorTone } from '../../../explain/wording/describeActor';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Scenario } from '../../../scenario/format/types';
import {
  buildSegments,
  findSegmentIndex,
  type TrackSegment,
} from '../../session/playback/trackSegments';
import { MarkRow } from '../../tools/bar/MarkRow';
import { useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';
import { getStepComponent } from './stepComponent';
import { getStepRange } from './stepRange';

/** A lesson's steps as the bar's marks. In a talk, whose chapters are the marks, only their count. */
export function StepTrack() {
  const labels = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const step = useLessonPlaybackState((playback) => playback.step);
  const { lessonNavigation } = useLessonContext();
  const part = useOrreryState(({ view: { talk } }) => talk?.parts[talk.index]);
  const marks = useMemo(() => {
    if (scenario === undefined) return [];
    const all = buildSegments(scenario.lesson, scenario.summary !== null).map((segment) => ({
      ...segment,
      actor: getActor(scenario, segment),
    }));
    if (part?.target !== scenario.id) return all;
    const [first, last] = getStepRange(scenario, part);
    return all.slice(findSegmentIndex(all, first), findSegmentIndex(all, last) + 1);
  }, [scenario, part]);
  const current = findSegmentIndex(marks, step);
  const place = (
    <span className="track-caption place">
      {step >= 0 && labels.position(current + 1, marks.length)}
    </span>
  );
  if (part !== undefined) return place;
  return (
    <>
      <MarkRow
        marks={marks}
        current={current}
        label={labels.track}
        getKey={(mark) => mark.step}
        getText={(mark) => labels.goTo(marks.indexOf(mark) + 1, mark.hasQuestion)}
        onChoose={(mark) => lessonNavigation.goTo(mark.step)}
      />
      {place}
    </>
  );
}

/** As on the stage, a square is the user's turn, and a dot has the color of its component. */
function getActor(scenario: Scenario, { step, hasQuestion }: TrackSegment): ActorTone | 'user' {
  if (hasQuestion || scenario.lesson[step]?.experiment !== undefined) return 'user';
  const component = getStepComponent(scenario, step);
  if (component === 'node') return 'kubelet';
  return component === null || component === 'cluster' ? 'ink' : component;
}
