/** The timeline above the bar's buttons: the Users band, the scrubber and the clock. */

import './scrubber.css';
import type { CSSProperties, ReactElement } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import { READABLE_MS, useThrottledState } from '../../../hooks/useThrottledState';
import { showsCharts } from '../../../store/panelSelectors';
import type { State } from '../../../store/store';
import { findBreakHitAt } from '../../../store/timelineMarks';
import { getAxisScale, getPlotRange } from '../../../views/metrics/plotRange';
import { formatTime } from '../../../viz/axis';
import { RunScrubber } from './RunScrubber';
import { formatRate, timelineTexts } from './texts';

const RunBand = lazyComponent(() => import('../users/RunBand'));

/**
 * Says whether to show the Users band. Unless the charts are open, it is hidden if the map needs
 * all of the height (`isHeightLimited`), and in a comparison, where it would count only one of
 * the runs.
 */
export function showsUsersBand(state: State, isHeightLimited: boolean): boolean {
  return (
    (state.run?.hasUsers === true && !isHeightLimited && state.comparison === null) ||
    showsCharts(state)
  );
}

/**
 * Draws the timeline. With the Users band there is no room for the clock, so the bar shows it
 * instead.
 */
export function Timeline({ isHeightLimited }: { readonly isHeightLimited: boolean }): ReactElement {
  const hasBand = useOrreryState((state) => showsUsersBand(state, isHeightLimited));
  const [box, size] = useSize<HTMLDivElement>();
  const width = size?.width ?? 0;
  const scale = useOrreryState(({ view }) => getAxisScale(width, view.theme));
  const { left, right, isNarrow } = getPlotRange(width, scale);
  const margins = { '--axis-left': `${left}px`, '--axis-right': `${width - right}px` };
  return (
    <div ref={box} className="tl">
      {hasBand ? (
        <div
          className="tl-axis"
          style={margins as CSSProperties}
          data-narrow-axis={isNarrow || undefined}
        >
          <RunBand />
          <RunScrubber isEven />
        </div>
      ) : (
        <div className="tl-time" data-low={isHeightLimited || undefined}>
          <RunScrubber isEven={false} />
          <Clock />
        </div>
      )}
    </div>
  );
}

/** Formats a time in seconds, as the lessons do, or like `31:41.618` from ten minutes on. */
function formatClock(micros: number): string {
  if (micros < 600e6) return formatTime(micros);
  const seconds = (Math.floor(micros / 1_000) % 60_000) / 1_000;
  return `${Math.floor(micros / 60e6)}:${seconds.toFixed(3).padStart(6, '0')}`;
}

/**
 * Shows the simulated time. It also says which breakpoint stopped playback, or that playback is
 * slower than requested.
 */
export function Clock(): ReactElement {
  const { at, eventCount } = useThrottledState(({ instant }) => instant, READABLE_MS);
  const time = formatClock(at);
  const remark = useOrreryState(({ marks, instant, playback, view, steps }) => {
    if (playback.state !== 'playing') return findBreakHitAt(marks, instant.at)?.label;
    if (playback.factor === 1 || view.rate === 'events' || at < (steps.present ?? 0)) return '';
    return timelineTexts[view.lang].actualRate(formatRate(view.rate * playback.factor));
  });
  return (
    <div className="tl-readout" data-time={Math.floor(at)} data-step={eventCount}>
      <b style={{ width: `${Math.max(7, time.length - 1)}ch` }}>{time}</b>
      {remark && <span className="tl-stopped">{remark}</span>}
    </div>
  );
}
