/** The default timeline: playback controls, a scrubber with milestones, the time and the feed. */

import '../../viz/kit/kit.css';
import './activity.css';
import { useMemo, useRef, useState } from 'react';
import {
  describeActivity,
  formatMilestone,
  formatSentence,
} from '../../explain/activity/describeActivity';
import type { Milestones } from '../../explain/activity/types';
import { useBranchKey, useLatestQuery } from '../../hooks/queryHooks';
import { useOrreryState } from '../../hooks/useOrrery';
import { useWordingContext } from '../../hooks/useWordingContext';
import { useElementWidth } from './Canvas';
import { Feed } from './Feed';
import { Scrubber } from './Scrubber';
import {
  getTransportState,
  LanesButton,
  PaceControls,
  Readout,
  type TimelineProps,
  Transport,
} from './Timeline';
import { timelineTexts } from './texts';

export type ActivityVariant = 'study' | 'projector' | 'article';

interface ActivityTimelineProps extends Omit<TimelineProps, 'variant'> {
  readonly variant: ActivityVariant;
  /** Leaves more height to the rest of the page. */
  readonly isCompact: boolean;
  /** Shows the raw events that led to an event. */
  onShowEvents(event: number): void;
}

const MAX_MILESTONES = 6;
/** The least room for one milestone, in pixels. A phone shows dots without labels. */
const MILESTONE_WIDTHS = { study: 116, projector: 190, article: 28 } as const;
/** Time between queries while the run grows. */
const POLL_MS = 500;
const NO_MILESTONES: Milestones = { rows: [], busyTimes: [] };

export function ActivityTimeline(props: ActivityTimelineProps) {
  const { at, step, lang, variant, hiddenFrom = null, onSeek, onPlay, onPause } = props;
  const { rate, actualRate, compress, onRate, onCompress, onToggleLanes } = props;
  const texts = timelineTexts[lang];
  const { stop, ...transport } = getTransportState(props);
  const [hasRoutine, setHasRoutine] = useState(false);
  const [isExpanded, setExpanded] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const width = useElementWidth(box, 800);
  const count = Math.min(MAX_MILESTONES, Math.floor(width / MILESTONE_WIDTHS[variant]));
  const computedUntil = useOrreryState(({ run }) =>
    run === null || run.isComplete ? stop : Math.min(stop, run.computedUntil),
  );
  const { milestones, busyTimes } = useMilestones(computedUntil, count);
  const size = isExpanded ? 'is-expanded' : props.isCompact ? 'is-compact' : '';
  return (
    <section
      className={`tl tl-activity tl-activity-${variant} ${size}`}
      data-panel="timeline"
      aria-label={texts.timeline}
      lang={lang}
    >
      {variant !== 'projector' && (
        <div className="tl-activity-controls">
          <Transport {...transport} {...{ onSeek, onPlay, onPause }} kind="article" />
          {variant === 'study' && (
            <PaceControls {...{ rate, actualRate, compress, lang, onRate, onCompress }} isShort />
          )}
        </div>
      )}
      <div className="tl-activity-line" ref={box}>
        <Scrubber
          {...{ at, step, stop, computedUntil, milestones, busyTimes, width, lang, onSeek }}
          hidesFuture={hiddenFrom !== null && hiddenFrom < props.end.at}
          onScrub={props.onScrub}
        />
      </div>
      <Readout at={at} step={step} lang={lang} isShort />
      {variant === 'study' && (
        <div className="tl-activity-title">
          <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {texts.activity}
          </button>
          <span>{texts.newestFirst}</span>
        </div>
      )}
      <Feed hasRoutine={hasRoutine} onShowEvents={props.onShowEvents} />
      {variant !== 'article' && (
        <div className="tl-activity-options">
          {variant === 'study' && (
            <button type="button" className="tl-option" onClick={() => setHasRoutine(!hasRoutine)}>
              {hasRoutine ? texts.hideRoutine : texts.showRoutine}
            </button>
          )}
          <LanesButton label={texts.showLanes} onPress={onToggleLanes} />
        </div>
      )}
    </section>
  );
}

function useMilestones(until: number, count: number) {
  const isLoading = useOrreryState(({ playback }) => playback.state === 'loading');
  const isComplete = useOrreryState(({ run }) => run?.isComplete === true);
  const key = `${useBranchKey()} ${isLoading} ${until} ${count}`;
  const { rows, busyTimes } =
    useLatestQuery('milestones', { until, count }, key, isComplete ? 0 : POLL_MS) ?? NO_MILESTONES;
  const context = useWordingContext(rows);
  const milestones = useMemo(
    () =>
      rows.map((row) => {
        const sentence = describeActivity(row, context);
        return {
          at: row.at,
          event: row.event,
          label: formatMilestone(row, context),
          sentence: formatSentence(sentence),
          tone: sentence.actor.tone,
        };
      }),
    [rows, context],
  );
  return { milestones, busyTimes };
}
