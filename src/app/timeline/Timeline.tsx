import './timeline.css';
import './marks.css';
import './controls.css';
import './variants.css';
import { type MouseEvent, memo, useMemo, useRef } from 'react';
import type { TimelineView } from '../../components/contract';
import type { Lang } from '../../i18n/text';
import { RATES, type Rate, speedOf } from '../../player/pace';
import type { SeekTarget } from '../../player/types';
import { formatTime } from '../../ui/axis';
import { Playhead, useWidth } from './Canvas';
import { useScrub } from './input';
import { axisOf } from './layout';
import { Plot, type PlotProps } from './Plot';
import { formatRate, newestEvent, texts } from './texts';

export interface TimelineProps extends Omit<PlotProps, 'timeline' | 'variant'> {
  readonly timeline: TimelineView | null;
  /** Study: 120 px with all lanes. Projector: 72 px, one merged lane. Article: a 56 px transport. */
  readonly variant: 'study' | 'projector' | 'article';
  readonly end: { readonly at: number; readonly step: number };
  readonly playing: boolean;
  readonly rate: Rate;
  /** What the machine really reaches, when that is less than the rate. */
  readonly realRate: number | null;
  readonly reducedMotion: boolean;
  onPlay(): void;
  onPause(): void;
  onRate(rate: Rate): void;
  onCompress(on: boolean): void;
  /** Opens and closes the list of bookmarks and conditions; absent = there is none. */
  onMarks?(): void;
  readonly marksOpen?: boolean;
  /** Number of conditions to pause at that are set. */
  readonly conditions?: number;
  /** Why playing has stopped where the cursor stands; null = not at a condition. */
  readonly stoppedBy?: string | null;
}

/** The run at a glance and the only clock on the page. Nothing in here moves by itself. */
export function Timeline(props: TimelineProps) {
  const { timeline, at, step, end, playing, lang, variant, hiddenFrom = null } = props;
  const stop = hiddenFrom === null ? end.at : Math.min(end.at, hiddenFrom);
  const isWaiting = hiddenFrom !== null && at >= hiddenFrom;
  const shown = useMemo(
    () => timeline ?? { start: 0, end: 0, events: [], bands: [], cuts: [] },
    [timeline],
  );
  const isAtStart = step <= 0 && at <= 0;
  const isAtEnd = isWaiting || (step >= end.step && at >= end.at);
  const transport = { isAtStart, isAtEnd, playing, lang, isWaiting };
  const { rate, realRate, compress, onRate, onCompress } = props;
  const pace = { rate, realRate, compress, lang, onRate, onCompress };
  const moves = { onSeek: props.onSeek, onPlay: props.onPlay, onPause: props.onPause };
  return (
    <section
      className={`tl tl-${variant}`}
      data-panel="timeline"
      data-reduced-motion={props.reducedMotion}
      aria-label={texts[lang].timeline}
      lang={lang}
    >
      {variant === 'article' ? (
        <>
          <Transport {...transport} {...moves} kind="article" />
          <ArticleBar {...props} timeline={shown} stop={stop} />
          <Readout at={at} step={step} lang={lang} isShort />
        </>
      ) : (
        <>
          {variant === 'study' && (
            <div className="tl-controls">
              <Transport {...transport} {...moves} kind="study" />
              <PaceControls {...pace} />
              <PauseWhen {...props} />
            </div>
          )}
          <Plot {...props} timeline={shown} variant={variant} stop={stop}>
            <Readout at={at} step={step} lang={lang} stoppedBy={props.stoppedBy ?? null} />
          </Plot>
        </>
      )}
    </section>
  );
}

type PaceProps = Pick<
  TimelineProps,
  'rate' | 'realRate' | 'compress' | 'lang' | 'onRate' | 'onCompress'
>;

/** A native select: its list works with every keyboard, finger and screen reader. */
const PaceControls = memo(function PaceControls(props: PaceProps) {
  const { rate, realRate, compress, lang, onRate, onCompress } = props;
  const words = texts[lang];
  const isSlower = realRate !== null && realRate < speedOf(rate) * 0.95;
  const rates = [...new Set([...RATES, rate])].sort((one, other) => speedOf(one) - speedOf(other));
  return (
    <div className="tl-pace">
      <span className="tl-rate">
        <select
          aria-label={words.rate}
          title={words.rate}
          value={rate}
          onChange={({ target: { value } }) => onRate(value === 'events' ? value : Number(value))}
        >
          {rates.map((each) => (
            <option key={each} value={each}>
              {each === 'events' ? words.byEvents : formatRate(each)}
            </option>
          ))}
        </select>
      </span>
      {isSlower ? (
        <span className="tl-real-rate">{words.realRate(formatRate(realRate))}</span>
      ) : (
        <button
          type="button"
          className="tl-compress"
          aria-pressed={compress}
          onClick={() => onCompress(!compress)}
        >
          {words.compressed}
        </button>
      )}
    </div>
  );
});

type PauseProps = Pick<TimelineProps, 'lang' | 'onMarks' | 'marksOpen' | 'conditions'>;

/** Opens the list of bookmarks and conditions; says how many conditions are set. */
function PauseWhen({ lang, onMarks, marksOpen = false, conditions = 0 }: PauseProps) {
  const words = texts[lang];
  if (onMarks === undefined) return null;
  return (
    <button
      type="button"
      className="tl-pause-when"
      aria-expanded={marksOpen}
      aria-haspopup="dialog"
      onClick={onMarks}
    >
      <svg className="tl-octagon" viewBox="-8 -8 16 16" width="14" height="14" aria-hidden="true">
        <path d="M-3 -7.2h6l4.2 4.2v6l-4.2 4.2h-6l-4.2 -4.2v-6z" />
      </svg>
      {words.pauseWhen}
      {conditions > 0 && (
        <b>
          <span aria-hidden="true">{conditions}</span>
          <span className="unseen">{words.conditions(conditions)}</span>
        </b>
      )}
    </button>
  );
}

interface ReadoutProps {
  readonly at: number;
  readonly step: number;
  readonly lang: Lang;
  readonly isShort?: boolean;
  /** The condition at which playing has stopped here. */
  readonly stoppedBy?: string | null;
}

/** Both clocks: virtual time and the newest event. */
function Readout({ at, step, lang, isShort = false, stoppedBy = null }: ReadoutProps) {
  return (
    <div className="tl-readout" data-time={Math.floor(at)} data-step={step}>
      <b>{formatTime(at)}</b>
      {!isShort && <span className="tl-event">{newestEvent(step, lang)}</span>}
      {stoppedBy !== null && (
        <span className="tl-stopped" title={stoppedBy}>
          <svg
            className="tl-octagon"
            viewBox="-8 -8 16 16"
            width="12"
            height="12"
            aria-hidden="true"
          >
            <path d="M-3 -7.2h6l4.2 4.2v6l-4.2 4.2h-6l-4.2 -4.2v-6z" />
          </svg>
          {stoppedBy}
        </span>
      )}
    </div>
  );
}

interface BarProps extends TimelineProps {
  readonly timeline: TimelineView;
  readonly stop: number;
}

/** A line to drag along: on a phone the story is read, not surveyed. */
function ArticleBar(props: BarProps) {
  const { timeline, at, step, stop, compress, lang, onScrub } = props;
  const frontier = Math.min(props.computedUntil ?? stop, stop);
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box, 140);
  const isHidden = stop < timeline.end;
  const axis = useMemo(
    () =>
      axisOf(
        timeline.events,
        [],
        { start: timeline.start, frontier, end: stop },
        compress && !timeline.detailed,
      ),
    [timeline, frontier, stop, compress],
  );
  // While a question is open the line goes on, but the way there is closed.
  const reach = isHidden ? width * 0.78 : width;
  const x = axis.toX(at, reach);
  const scrub = useScrub({
    timeAt: (position) => Math.floor(axis.toTime(position, reach)),
    playheadX: x,
    pickAt: () => null,
    onPick: () => undefined,
    onScrub,
  });
  return (
    <div className="tl-bar" ref={box} {...scrub.handlers}>
      <span className="tl-bar-past" style={{ width: x }} />
      {frontier < stop && (
        <span className="tl-bar-computing" style={{ left: axis.toX(frontier, reach) }} />
      )}
      <Playhead
        at={at}
        step={step}
        start={timeline.start}
        stop={stop}
        x={x}
        lang={lang}
        hasHandle={false}
      />
    </div>
  );
}

interface TransportProps {
  readonly isAtStart: boolean;
  /** At the end, or where a question waits. */
  readonly isAtEnd: boolean;
  readonly playing: boolean;
  readonly lang: Lang;
  /** A question is open: the run goes on only after an answer. */
  readonly isWaiting?: boolean;
  /** The article has no room for start and end; its targets are made for thumbs. */
  readonly kind?: 'study' | 'article';
  onSeek(target: SeekTarget): void;
  onPlay(): void;
  onPause(): void;
}

const ICONS = {
  toStart: 'M-6 -6h2v12h-2zM6 -6v12L-3 0z',
  previous: 'M5 -6v12L-5 0z',
  play: 'M-4 -6v12l10 -6z',
  pause: 'M-5 -6h3.5v12h-3.5zM1.5 -6h3.5v12h-3.5z',
  next: 'M-5 -6v12l10 -6z',
  toEnd: 'M-6 -6v12l9 -6zM4 -6h2v12h-2z',
};

/** Buttons stay focusable at either end of the run: who steps by keyboard keeps their place. */
export const Transport = memo(function Transport(props: TransportProps) {
  const { isAtStart, isAtEnd, playing, lang, isWaiting = false, kind = 'study' } = props;
  const words = texts[lang];
  // Alt steps through every event, as the keyboard does.
  const stepTo = (target: 'next' | 'previous') => (event: MouseEvent) => {
    props.onSeek(event.altKey ? `${target}Raw` : target);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    <div className={`tl-transport tl-transport-${kind}`} role="group" aria-label={words.transport}>
      {kind === 'study' && (
        <TransportButton
          name={words.toStart}
          icon="toStart"
          isOff={isAtStart}
          onPress={() => props.onSeek('start')}
        />
      )}
      <TransportButton
        name={words.previous}
        icon="previous"
        isOff={isAtStart}
        onPress={stepTo('previous')}
      />
      <TransportButton
        name={isWaiting ? words.answerFirst : playing ? words.pause : words.play}
        icon={isWaiting ? 'question' : playing ? 'pause' : 'play'}
        isOff={isWaiting}
        isMain
        onPress={playing ? props.onPause : props.onPlay}
      />
      <TransportButton name={words.next} icon="next" isOff={isAtEnd} onPress={stepTo('next')} />
      {kind === 'study' && (
        <TransportButton
          name={words.toEnd}
          icon="toEnd"
          isOff={isAtEnd}
          onPress={() => props.onSeek('end')}
        />
      )}
    </div>
  );
});

interface ButtonProps {
  readonly name: string;
  readonly icon: keyof typeof ICONS | 'question';
  readonly isOff: boolean;
  readonly isMain?: boolean;
  onPress(event: MouseEvent): void;
}

function TransportButton({ name, icon, isOff, isMain = false, onPress }: ButtonProps) {
  return (
    <button
      type="button"
      className={isMain ? 'tl-button is-main' : 'tl-button'}
      aria-label={name}
      title={name}
      aria-disabled={isOff}
      onClick={isOff ? undefined : onPress}
    >
      <svg viewBox="-16 -16 32 32" width="32" height="32" aria-hidden="true">
        {isMain && <circle r="16" />}
        {icon === 'question' ? (
          <text y="5" textAnchor="middle">
            ?
          </text>
        ) : (
          <path d={ICONS[icon]} />
        )}
      </svg>
    </button>
  );
}
