/** A line to drag along, with the run's milestones. */

import { type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import type { Lang } from '../../../i18n/text';
import { REACHABLE_SHARE } from '../../../views/metrics/timeAxis';
import { formatSecondsNumber, formatTime } from '../../../viz/axis';
import type { Tone } from '../../../viz/marks';
import type { SeekTarget } from '../../../worker/protocol/types';
import { type ScrubPhase, useScrub } from './gestures';
import { createEvenScale, createScrubberScale, type ScrubberScale } from './scrubberScale';
import { formatCurrentEvent, timelineTexts } from './texts';

export interface Milestone {
  readonly at: number;
  readonly event: number;
  readonly label: string;
  readonly sentence: string;
  readonly tone: Tone;
}

export interface ScrubberProps {
  readonly at: number;
  readonly eventCount: number;
  readonly start: number;
  /** If set, time runs evenly from here on, and the milestones have no labels. */
  readonly evenFrom?: number | undefined;
  readonly bookmarks: readonly { readonly at: number }[];
  /** The end of the run, or the time of the open question. */
  readonly stop: number;
  readonly computedUntil: number;
  /** An open question hides the rest of the run. */
  readonly hidesFuture: boolean;
  readonly milestones: readonly Milestone[];
  readonly busyTimes: readonly number[];
  /** In pixels. */
  readonly width: number;
  readonly lang: Lang;
  onScrub(phase: ScrubPhase, at: number): void;
  onSeek(target: SeekTarget): void;
  /** `findTime` takes the cursor's time once earlier commands have ended, and returns where to go. */
  onStep(findTime: (from: number) => number, isRepeat: boolean): void;
}

/** A click this near a milestone's dot, or on its label above the line, goes to the milestone. */
const DOT_RADIUS = 8;
const LABEL_HEIGHT = 26;

export function Scrubber(props: ScrubberProps) {
  const { at, eventCount, start, stop, computedUntil, hidesFuture, busyTimes, lang, onSeek } =
    props;
  const { evenFrom } = props;
  const texts = timelineTexts[lang];
  const latest = useMemo(() => {
    const milestones = props.milestones.filter((milestone) => milestone.at <= stop);
    if (evenFrom !== undefined) return { milestones, scale: createEvenScale(evenFrom, stop) };
    const times = milestones.map((milestone) => milestone.at);
    return { milestones, scale: createScrubberScale(times, busyTimes, stop, start) };
  }, [props.milestones, busyTimes, stop, start, evenFrom]);
  // A run that grows must not move the line under the pointer.
  const [frozen, setFrozen] = useState<typeof latest | null>(null);
  const { milestones, scale } = frozen ?? latest;
  const width = props.width * (hidesFuture ? REACHABLE_SHARE : 1);
  const toX = (time: number) => Math.round(scale.toPosition(time) * width * 2) / 2;
  const x = toX(at);
  const passed = milestones.filter((milestone) => milestone.at <= at);
  const line = useRef<HTMLDivElement>(null);

  const scrubHandlers = useScrub({
    timeAt: (position) => Math.max(start, Math.round(scale.toPosition.invert(position / width))),
    pickAt(position, y) {
      const hasLabels = (line.current?.offsetTop ?? 0) > LABEL_HEIGHT;
      const reach = hasLabels && y < LABEL_HEIGHT ? (scale.spacing * width) / 2 : DOT_RADIUS;
      const near = milestones.find((milestone) => Math.abs(toX(milestone.at) - position) <= reach);
      return near === undefined ? null : String(near.at);
    },
    onPick: (time) => onSeek({ at: Number(time) }),
    onScrub(phase, time) {
      if (phase !== 'move') setFrozen(phase === 'start' ? latest : null);
      props.onScrub(phase, time);
    },
  });

  // The page handles ←, →, Home and End.
  function goToMilestone(event: KeyboardEvent): void {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    event.stopPropagation();
    const findNext = (from: number) =>
      milestones.find((milestone) => milestone.at > from)?.at ?? Math.max(from, stop);
    const findPrevious = (from: number) =>
      milestones.findLast((milestone) => milestone.at < from)?.at ?? 0;
    props.onStep(event.key === 'ArrowUp' ? findNext : findPrevious, event.repeat);
  }

  const position = texts.position(formatSecondsNumber(at), formatCurrentEvent(eventCount, lang));
  return (
    <div className="tl-scrubber" {...scrubHandlers}>
      <div className="tl-track" ref={line} style={{ width }}>
        <span className="tl-track-past" style={{ transform: `scaleX(${x / width})` }} />
        {computedUntil < stop && (
          <span
            className="tl-track-computing"
            title={texts.computing}
            style={{ left: toX(computedUntil) }}
          />
        )}
        {props.bookmarks
          .filter((bookmark) => bookmark.at <= stop)
          .map((bookmark) => (
            <span
              key={bookmark.at}
              className="tl-track-bookmark"
              style={{ left: toX(bookmark.at) }}
            />
          ))}
        {hidesFuture && (
          <span
            className="tl-track-hidden"
            title={texts.hidden}
            style={{ width: props.width - width }}
          />
        )}
      </div>
      <div
        className="tl-thumb"
        role="slider"
        tabIndex={0}
        aria-label={texts.playhead}
        aria-orientation="horizontal"
        aria-valuemin={start}
        aria-valuemax={Math.floor(Math.max(stop, at))}
        aria-valuenow={Math.floor(at)}
        aria-valuetext={[position, ...passed.slice(-1).map(({ label }) => label)].join(', ')}
        style={{ transform: `translateX(${x}px)` }}
        onKeyDown={goToMilestone}
      />
      <MilestoneList {...{ milestones, scale, width, lang, onSeek }} passedCount={passed.length} />
    </div>
  );
}

interface MilestoneListProps extends Pick<ScrubberProps, 'milestones' | 'width' | 'lang'> {
  readonly scale: ScrubberScale;
  readonly passedCount: number;
  onSeek(target: SeekTarget): void;
}

const MilestoneList = memo(function MilestoneList(props: MilestoneListProps) {
  const { milestones, scale, width, passedCount, lang, onSeek } = props;
  if (milestones.length === 0) return null;
  return (
    <ol className="tl-milestones" aria-label={timelineTexts[lang].milestones}>
      {milestones.map(({ at, event, label, sentence, tone }, i) => (
        <li
          key={event}
          className={`tone-${tone}${i < passedCount ? ' is-past' : ''}`}
          style={
            scale.spacing === 0
              ? { left: scale.toPosition(at) * width }
              : { left: (i + 0.5) * scale.spacing * width, width: scale.spacing * width }
          }
        >
          <button
            type="button"
            // The slider's ↑ and ↓ go to the milestones.
            tabIndex={-1}
            // The label alone, such as "Heal the network", would read as a command.
            aria-label={timelineTexts[lang].goToMilestone(formatTime(at), label)}
            title={`${formatTime(at)} · ${sentence}`}
            onClick={() => onSeek({ at })}
          >
            {label}
          </button>
        </li>
      ))}
    </ol>
  );
});
