import './end.css';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { Size } from '../../scenario/panel';
import type { CatalogueEntry } from '../../store/services/library';
import { renderNarration } from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import { Struck } from '../../ui/Struck';
import { claimOf } from '../gallery/claims';
import { AskButton } from './AskButton';
import { texts } from './lessonTexts';
import { type Shares, variantOf } from './room';
import { Words } from './Sentence';
import { useScreen, useWatching } from './watching';

interface Props {
  /** null = this was the last one. */
  readonly next: CatalogueEntry | null;
  readonly stage: RefObject<HTMLElement | null>;
  readonly size: Size;
  readonly aside: Shares['aside'];
  /** Hears how large the last picture can be above the words; null = it has its own room, or there is none. */
  readonly onStill: (still: Still | null) => void;
}

/** Behind the last step: what the study note says, what to try, and how it goes on. */
export default function End({ next, stage, size, aside, onStill }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const facts = useOrreryState(({ run }) => run?.lesson.closing) ?? {};
  const step = useScreen((screen) => screen.step);
  const { moves, screening } = useWatching();
  const box = useRef<HTMLDivElement>(null);
  const isShown = scenario?.closing != null && step >= scenario.lesson.length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: words of another length leave other room.
  useLayoutEffect(() => {
    let frame = 0;
    function look(): void {
      const picture = stage.current?.querySelector<HTMLElement>('.picture') ?? null;
      const marks = marksOf(picture);
      const room = size.height - (box.current?.offsetHeight ?? 0);
      // The figure's code may still be on its way.
      if (picture === null || marks.length === 0) frame = requestAnimationFrame(look);
      else onStill(stillOf(picture.getBoundingClientRect(), marks, size.width, room));
    }
    if (isShown && variantOf(size.width, false) === 'article') look();
    else onStill(null);
    return () => cancelAnimationFrame(frame);
  }, [stage, size, onStill, isShown, next, lang]);
  if (scenario?.closing == null || step < scenario.lesson.length) return null;
  const { note, card, challenge, deeds } = scenario.closing;
  const claim = claimOf(note);
  const isCorrected = claim?.margin != null;
  const words = texts[lang];
  return (
    <div ref={box} className="end" lang={lang} style={{ left: aside.x, width: aside.width }}>
      {(claim !== null || card !== undefined) && (
        <section>
          {claim !== null && (
            <blockquote>
              <h2>{claim.wrong ? words.wrongNote : words.note}</h2>
              <p>
                <Struck text={words.quoted(claim.claim[lang])} wrong={claim.wrong?.[lang]} />
              </p>
            </blockquote>
          )}
          {card !== undefined && (
            <>
              <h2 className="holds">{isCorrected ? words.inFact : words.adds}</h2>
              <p>
                <Words segments={renderNarration(card[lang], facts, lang)} lang={lang} />
              </p>
            </>
          )}
        </section>
      )}
      <section>
        <h2>{words.tryIt}</h2>
        {challenge !== undefined && (
          <p>
            <Words segments={renderNarration(challenge[lang], facts, lang)} lang={lang} />
          </p>
        )}
        {deeds.map(
          ({ label, inPicture }, i) =>
            inPicture && (
              <button
                key={label.en}
                type="button"
                className="btn"
                onClick={() => screening.screen.setState({ supposed: i })}
              >
                {label[lang]}
              </button>
            ),
        )}
        <button type="button" className="btn" onClick={() => moves.explore()}>
          {words.exploreHere} <kbd>E</kbd>
        </button>
        <AskButton className="btn" />
      </section>
      {next !== null && (
        <section className="next-lesson">
          <h2>{words.nextLesson}</h2>
          <p>
            <a href={`#/s/${next.id}`}>{next.title[lang]}</a>
          </p>
        </section>
      )}
    </div>
  );
}

/** How a picture is drawn smaller: by how much, and what it is moved by first, in pixels of the stage. */
export interface Still {
  readonly scale: number;
  readonly top: number;
}

/** Smaller letters than these cannot be read. */
const LEAST = 0.55;
const AIR = 12;

function marksOf(picture: HTMLElement | null): readonly DOMRect[] {
  return [...(picture?.querySelectorAll('svg :is(text, .body, .plate)') ?? [])]
    .map((mark) => mark.getBoundingClientRect())
    .filter((mark) => mark.height > 0);
}

/** `width` = of the stage, `room` = what the words leave above them. */
function stillOf(
  ground: DOMRect,
  marks: readonly DOMRect[],
  width: number,
  room: number,
): Still | null {
  // It may be drawn smaller already.
  const shrunk = ground.width / width;
  const top = (Math.min(...marks.map((mark) => mark.top)) - ground.top) / shrunk;
  const bottom = (Math.max(...marks.map((mark) => mark.bottom)) - ground.top) / shrunk;
  const scale = Math.min(1, (room - 2 * AIR) / (bottom - top));
  return scale >= LEAST ? { scale, top: AIR - top * scale } : null;
}
