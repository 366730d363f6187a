/** The summary screen after a lesson's last step. */

import './summary.css';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { StruckText } from '../../components/StruckText';
import { useOrreryState } from '../../hooks/useOrrery';
import { renderNarration } from '../../player/narration';
import type { Size } from '../../scenario/panel';
import type { CatalogEntry } from '../../store/services/library';
import { findClaim } from '../home/claims';
import { LessonSearchButton } from './LessonSearchButton';
import { useLessonContext, useLessonPlaybackState } from './lessonContext';
import { getFigureVariant, type LessonAreas } from './lessonLayout';
import { lessonTexts } from './lessonTexts';
import { InlineNarration } from './Sentence';

interface Props {
  /** The next lesson, or null after the last. */
  readonly nextLesson: CatalogEntry | null;
  readonly figureRef: RefObject<HTMLElement | null>;
  readonly size: Size;
  readonly aside: LessonAreas['aside'];
  /**
   * Receives the scale at which the figure fits above the text. Null if it needs no scaling or does
   * not fit at all.
   */
  readonly onFigureScale: (figureScale: FigureScale | null) => void;
}

/** Shows what the study note claims, what to try, and the next lesson. */
export default function LessonSummary({
  nextLesson,
  figureRef,
  size,
  aside,
  onFigureScale,
}: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const facts = useOrreryState(({ run }) => run?.lesson.summary) ?? {};
  const step = useLessonPlaybackState((playback) => playback.step);
  const { lessonNavigation, lessonPlayback } = useLessonContext();
  const box = useRef<HTMLDivElement>(null);
  const isShown = scenario?.summary != null && step >= scenario.lesson.length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the available space depends on the length of the text.
  useLayoutEffect(() => {
    let frame = 0;
    function measure(): void {
      const picture = figureRef.current?.querySelector<HTMLElement>('.picture') ?? null;
      const marks = measureMarks(picture);
      const availableHeight = size.height - (box.current?.offsetHeight ?? 0);
      // The figure's code may still be loading.
      if (picture === null || marks.length === 0) frame = requestAnimationFrame(measure);
      else
        onFigureScale(
          computeFigureScale(picture.getBoundingClientRect(), marks, size.width, availableHeight),
        );
    }
    if (isShown && getFigureVariant(size.width, false) === 'article') measure();
    else onFigureScale(null);
    return () => cancelAnimationFrame(frame);
  }, [figureRef, size, onFigureScale, isShown, nextLesson, lang]);
  if (scenario?.summary == null || step < scenario.lesson.length) return null;
  const { note, card, challenge, actions: buttons } = scenario.summary;
  const claim = findClaim(note);
  const isCorrected = claim?.remark != null;
  const labels = lessonTexts[lang];
  return (
    <div
      ref={box}
      className="lesson-summary"
      lang={lang}
      style={{ left: aside.x, width: aside.width }}
    >
      {(claim !== null || card !== undefined) && (
        <section>
          {claim !== null && (
            <blockquote>
              <h2>{claim.incorrectPart ? labels.wrongNote : labels.note}</h2>
              <p>
                <StruckText
                  text={labels.quoted(claim.claim[lang])}
                  wrong={claim.incorrectPart?.[lang]}
                />
              </p>
            </blockquote>
          )}
          {card !== undefined && (
            <>
              <h2 className="fact-label">{isCorrected ? labels.inFact : labels.goodToKnow}</h2>
              <p>
                <InlineNarration segments={renderNarration(card[lang], facts, lang)} lang={lang} />
              </p>
            </>
          )}
        </section>
      )}
      <section>
        <h2>{labels.tryIt}</h2>
        {challenge !== undefined && (
          <p>
            <InlineNarration segments={renderNarration(challenge[lang], facts, lang)} lang={lang} />
          </p>
        )}
        {buttons.map(
          ({ label, inPicture }, i) =>
            inPicture && (
              <button
                key={label.en}
                type="button"
                className="btn"
                onClick={() => lessonPlayback.playbackStore.setState({ whatIf: i })}
              >
                {label[lang]}
              </button>
            ),
        )}
        <button type="button" className="btn" onClick={() => lessonNavigation.explore()}>
          {labels.exploreHere} <kbd>E</kbd>
        </button>
        <LessonSearchButton className="btn" />
      </section>
      {nextLesson !== null && (
        <section className="next-lesson">
          <h2>{labels.nextLesson}</h2>
          <p>
            <a href={`#/s/${nextLesson.id}`}>{nextLesson.title[lang]}</a>
          </p>
        </section>
      )}
    </div>
  );
}

/** A figure's scale and vertical offset, in the lesson area's pixels. */
export interface FigureScale {
  readonly scale: number;
  readonly top: number;
}

/** Text is unreadable below this scale. */
const MIN_SCALE = 0.55;
const PADDING = 12;

function measureMarks(picture: HTMLElement | null): readonly DOMRect[] {
  return [...(picture?.querySelectorAll('svg :is(text, .body, .plate)') ?? [])]
    .map((mark) => mark.getBoundingClientRect())
    .filter((mark) => mark.height > 0);
}

/** `width` is the lesson area's width; `availableHeight` is the space left above the text. */
function computeFigureScale(
  pictureRect: DOMRect,
  marks: readonly DOMRect[],
  width: number,
  availableHeight: number,
): FigureScale | null {
  // The figure may already be scaled down.
  const currentScale = pictureRect.width / width;
  const top = (Math.min(...marks.map((mark) => mark.top)) - pictureRect.top) / currentScale;
  const bottom = (Math.max(...marks.map((mark) => mark.bottom)) - pictureRect.top) / currentScale;
  const scale = Math.min(1, (availableHeight - 2 * PADDING) / (bottom - top));
  return scale >= MIN_SCALE ? { scale, top: PADDING - top * scale } : null;
}
