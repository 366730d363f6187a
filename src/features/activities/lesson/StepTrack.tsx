import './stepTrack.css';
import { useMemo } from 'react';
import type { ActorTone } from '../../../explain/wording/describeActor';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Scenario } from '../../../scenario/format/types';
import {
  buildSegments,
  findSegmentIndex,
  type TrackSegment,
} from '../../session/playback/trackSegments';
import { ProgressBar } from '../../tools/activity/ProgressBar';
import { MarkRow } from '../../tools/story/MarkRow';
import { useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';
import { getStepComponent } from './stepComponent';
import { getStepRange } from './stepRange';

// It has the timeline's texts, which a lesson's first picture does not wait for.
export const LessonSpeed = lazyComponent(async () => ({
  default: (await import('../../tools/story/SpeedSelect')).SpeedSelect,
}));

/**
 * A lesson's steps as the marks of the stage's bar, with its speed. In a talk, whose chapters take
 * that place, only the step's number is shown.
 */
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
    <span className="place">{step >= 0 && labels.position(current + 1, marks.length)}</span>
  );
  if (part !== undefined) return place;
  return (
    <>
      <div className="story-bar">
        <div className="story-steps">
          <MarkRow
            marks={marks}
            current={current}
            label={labels.track}
            getKey={(mark) => mark.step}
            getText={(mark) => labels.goTo(marks.indexOf(mark) + 1, mark.hasQuestion)}
            onChoose={(mark) => lessonNavigation.goTo(mark.step)}
          />
        </div>
        {place}
        <LessonSpeed />
      </div>
      <ProgressBar count={marks.length} current={current} />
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
