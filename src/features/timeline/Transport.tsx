/** The bar under the picture: playback, pace, the scrubber and the page's only clock. */

import './transport.css';
import type { CSSProperties, ReactNode } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import { getRateSpeed, PLAYBACK_RATES } from '../../player/playbackRate';
import { isPlayground } from '../../scenario/runEnd';
import { showsCharts } from '../../store/panelSelectors';
import { isPlaying } from '../../store/playback';
import { changeView, getQuestionHorizon } from '../../store/store';
import { findBreakHitAt } from '../../store/timelineMarks';
import { getAxisScale, getPlotRange } from '../../views/metrics/plotRange';
import { formatTime } from '../../viz/axis';
import { IconButton } from './IconButton';
import { RunScrubber } from './RunScrubber';
import { formatRate, timelineTexts } from './texts';

const Lanes = lazyComponent(() => import('./Lanes'));
const RunBand = lazyComponent(() => import('../users/RunBand'));

interface TransportProps {
  /** Goes before the time, and `undo` after it. */
  readonly branch?: ReactNode;
  readonly undo?: ReactNode;
  /** The map needs all of the height, so the Users band appears only with the charts. */
  readonly isLow?: boolean;
}

export default function Transport({ branch, undo, isLow = false }: TransportProps) {
  const { labRules } = useOrrery();
  const texts = timelineTexts[useOrreryState(({ view }) => view.lang)];
  const hasLanes = useOrreryState(({ view }) => view.lanesOpen || view.marksOpen);
  const hasBand = useOrreryState(
    (state) => (state.run?.hasUsers === true && !isLow) || showsCharts(state),
  );
  const [box, size] = useSize<HTMLElement>();
  const width = size?.width ?? 0;
  const scale = useOrreryState(({ view }) => getAxisScale(width, view.theme));
  const { left, right, isNarrow } = getPlotRange(width, scale);
  const margins = { '--axis-left': `${left}px`, '--axis-right': `${width - right}px` };
  return (
    <section
      ref={box}
      className="tl"
      id="timeline"
      tabIndex={-1}
      data-panel="timeline"
      aria-label={texts.timeline}
    >
      {hasLanes && labRules === undefined && <Lanes />}
      {hasBand && (
        <div
          className="tl-axis"
          style={margins as CSSProperties}
          data-narrow-axis={isNarrow || undefined}
        >
          <RunBand />
          <RunScrubber isEven />
        </div>
      )}
      <div className={hasBand ? 'tl-bar under-axis' : 'tl-bar'}>
        <PlaybackButtons />
        <PaceControls />
        {!hasBand && <RunScrubber isEven={false} />}
        <div className="tl-chip">{branch}</div>
        <Clock />
        <div className="tl-undo">{undo}</div>
      </div>
    </section>
  );
}

function PlaybackButtons() {
  const { session, labRules } = useOrrery();
  const texts = timelineTexts[useOrreryState(({ view }) => view.lang)];
  const icon = useOrreryState(({ playback }) => (isPlaying(playback) ? 'pause' : 'play'));
  const isAtStart = useOrreryState(({ instant }) =>
    labRules === undefined
      ? instant.at <= 0 && instant.eventCount <= 0
      : instant.at <= labRules.start,
  );
  const isAtEnd = useOrreryState(
    ({ instant: { at, eventCount, end } }) => at >= end.at && eventCount >= end.eventCount,
  );
  const isAtQuestion = useOrreryState(
    (state) => state.instant.at >= (getQuestionHorizon(state) ?? Number.POSITIVE_INFINITY),
  );
  // The position on screen is outdated while a command is under way.
  const acceptsPress = (isDisabled: boolean) => !isDisabled || session.isBusy();
  // Alt steps through every event, as it does with the arrow keys.
  const renderStep = (target: 'next' | 'previous', isDisabled: boolean) => (
    <IconButton
      name={texts[target]}
      icon={target}
      isDisabled={isDisabled}
      onPress={({ altKey }) =>
        acceptsPress(isDisabled) && session.pauseAndSeek(altKey ? `${target}Raw` : target)
      }
    />
  );
  return (
    <fieldset className="tl-playback" aria-label={texts.transport}>
      {renderStep('previous', isAtStart)}
      <IconButton
        name={isAtQuestion ? texts.answerFirst : texts[icon]}
        icon={icon}
        isDisabled={isAtQuestion}
        onPress={() => acceptsPress(isAtQuestion) && session[icon]()}
      />
      {renderStep('next', isAtEnd || isAtQuestion)}
    </fieldset>
  );
}

/** The speed is a native select, which works with any keyboard, touch screen and screen reader. */
function PaceControls() {
  const { store } = useOrrery();
  const { lang, pace, rate, compress } = useOrreryState(({ view }) => view);
  const texts = timelineTexts[lang];
  // In a playground only commands happen, and their steps have no speed.
  const isAllSteps = useOrreryState(({ run }) => run !== null && isPlayground(run.input.scenario));
  const rates = [...new Set([...PLAYBACK_RATES, rate])].sort(
    (a, b) => getRateSpeed(a) - getRateSpeed(b),
  );
  function choose(value: string): void {
    if (value === 'compress') changeView(store, { compress: !compress });
    else changeView(store, { rate: value === 'events' ? value : Number(value) });
  }
  return (
    <div className="tl-pace">
      <fieldset aria-label={texts.pace}>
        {(['steps', 'real'] as const).map((option) => (
          <button
            key={option}
            type="button"
            aria-pressed={pace === option}
            onClick={() => changeView(store, { pace: option })}
          >
            {texts.paces[option]}
          </button>
        ))}
      </fieldset>
      <span className="tl-rate" hidden={pace === 'steps' && isAllSteps}>
        {rate === 'events' ? texts.byEvents : formatRate(rate)}
        <select
          aria-label={texts.rate}
          value={rate}
          onChange={({ target }) => choose(target.value)}
        >
          {rates.map((option) => (
            <option key={option} value={option}>
              {option === 'events' ? texts.byEvents : formatRate(option)}
            </option>
          ))}
          <option value="compress">{compress ? texts.keepIdle : texts.compressIdle}</option>
        </select>
      </span>
    </div>
  );
}

/** Seconds, as in the lessons' sentences, and from ten minutes on `31:41.618`. */
function formatClock(micros: number): string {
  if (micros < 600e6) return formatTime(micros);
  const seconds = (Math.floor(micros / 1_000) % 60_000) / 1_000;
  return `${Math.floor(micros / 60e6)}:${seconds.toFixed(3).padStart(6, '0')}`;
}

/** Also says which breakpoint stopped playback, or that playback is slower than requested. */
function Clock() {
  const { at, eventCount } = useOrreryState(({ instant }) => instant);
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
