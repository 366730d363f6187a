import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { Lang } from '../../i18n/text';
import type { QuestionAnswer } from '../../player/types';
import type { Figure } from '../../scenario/figures';
import type { Size } from '../../scenario/panel';
import { type Guess, isRight } from '../../store/guesses';
import { chooseFrom, renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { rectOf } from '../../ui/size';
import { type Hanging, hang, type Rect } from './hanging';
import { texts } from './lessonTexts';
import { fetchAnswer } from './questions';
import { type Shares, variantOf } from './room';
import { Words } from './Sentence';
import { questionOf } from './segments';
import { type Asked, useAsked, useFacts, useWatching } from './watching';

interface Props {
  readonly stage: RefObject<HTMLElement | null>;
  readonly size: Size;
  readonly aside: Shares['aside'];
  readonly asks: Figure['asks'];
}

/** What one can answer, hung on what will answer it. One click answers and plays. */
export function Options(props: Props) {
  const asked = useAsked();
  if (asked === null) return null;
  return (
    <>
      {asked.state === 'open' && <Earlier index={asked.index - 1} aside={props.aside} />}
      <Hung key={asked.index} asked={asked} {...props} />
    </>
  );
}

/** A step that answers one question and asks the next keeps the verdict, for its film is too short to read it. */
function Earlier({ index, aside }: { index: number; aside: Shares['aside'] }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const ask = questionOf(useOrreryState(({ run }) => run?.input.scenario.lesson[index]));
  const guessed = useOrreryState(({ guesses }) => guesses[index]);
  const own = useFacts(index);
  const isWanted = guessed?.state === 'guessed' && guessed.answer === null;
  useEffect(() => {
    if (isWanted) void fetchAnswer(store, session, index);
  }, [isWanted, store, session, index]);
  if (ask === null || guessed?.state !== 'guessed' || guessed.answer === null) return null;
  const { guess, answer } = guessed;
  const mine = optionsOf(ask, guess, answer, lang).find((one) => isSame(one.guess, guess));
  if (mine === undefined) return null;
  const isIt = isRight(guess, answer);
  const { yourGuess, soItIs } = texts[lang];
  const said = `${mine.text} (${yourGuess}): ${isIt ? soItIs : (mine.because ?? '')}`;
  return (
    <p className="earlier-guess" lang={lang} style={{ left: aside.x, width: aside.width }}>
      <b data-right={isIt} aria-hidden="true">
        {isIt ? '✓' : '✗'}
      </b>{' '}
      <Words segments={renderNarration(said, { ...own, ...answer.facts }, lang)} lang={lang} />
    </p>
  );
}

/** One line of the list: an option, or the thing that was picked in the picture. */
interface Option {
  readonly key: string;
  readonly text: string;
  readonly guess: Guess;
  /** Why this is not it, for whoever chose it. */
  readonly because: string | null;
}

function Hung({ asked, stage, size, aside, asks }: Props & { asked: Asked }) {
  const { store, session } = useOrrery();
  const { moves } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const guessed = useOrreryState(({ guesses }) => guesses[asked.index]);
  const own = useFacts(asked.index);
  const { index, ask, state } = asked;
  const answer = state === 'answered' ? (guessed?.answer ?? null) : null;
  const isWanted = state === 'answered' && guessed !== undefined && answer === null;
  useEffect(() => {
    if (isWanted) void fetchAnswer(store, session, index);
  }, [isWanted, store, session, index]);
  const guess = guessed?.state === 'guessed' ? guessed.guess : null;
  // The reason for a wrong guess gets the room of the options that were neither chosen nor right.
  const options = optionsOf(ask, guess, answer, lang).filter(
    (one) =>
      answer === null ||
      guess === null ||
      isRight(guess, answer) ||
      isRight(one.guess, answer) ||
      isSame(one.guess, guess),
  );
  const list = useRef<HTMLOListElement>(null);
  const isPhone = aside.y > 0 && asks === 'beside';
  const key = `${lang} ${answer === null} ${options.length} ${size.width} ${size.height}`;
  const isAnswered = answer !== null;
  const place = useHanging(stage, list, ask.at, { stage: size, aside, isPhone }, key, isAnswered);
  const words = texts[lang];
  const facts = answer === null ? own : { ...own, ...answer.facts };
  return (
    <>
      {asks === 'beside' && <Lines place={place} options={options} answer={answer} size={size} />}
      <ol
        ref={list}
        className={`options ${asks} ${state}`}
        aria-label={words.options}
        style={
          asks === 'below'
            ? { left: aside.x, width: aside.width, ...rowIn(aside, size) }
            : { left: place?.left ?? aside.x, top: place?.top ?? aside.y, width: aside.width }
        }
      >
        {ask.kind === 'entity' && state === 'open' && <li className="pick">{words.pick}</li>}
        {options.map((option, i) => {
          const isMine = guess !== null && isSame(option.guess, guess);
          const isIt = answer !== null && isRight(option.guess, answer);
          const fate = answer === null ? '' : isIt ? 'was' : 'not';
          const explained = isIt ? (chooseFrom(ask.explain, facts)?.text[lang] ?? null) : null;
          const why = answer !== null && isMine && !isIt ? option.because : explained;
          return (
            <li key={option.key}>
              <button
                type="button"
                className={`option ${fate}`}
                data-option={ask.kind === 'choice' ? i + 1 : undefined}
                disabled={state !== 'open'}
                aria-pressed={state === 'open' ? isMine : undefined}
                onClick={() => moves.answer(option.guess)}
              >
                {isIt || (isMine && isAnswered) ? (
                  <b className="verdict" aria-hidden="true">
                    {isIt ? '✓' : '✗'}
                  </b>
                ) : (
                  ask.kind === 'choice' && <kbd>{i + 1}</kbd>
                )}
                <span lang={lang}>
                  <Words segments={renderNarration(option.text, facts, lang)} lang={lang} />
                  {isMine && (
                    <>
                      <span className="unseen">, </span>
                      <em>{words.yourGuess}</em>
                    </>
                  )}
                  {isAnswered && (
                    <span className="unseen">{isIt ? `, ${words.soItIs}. ` : '. '}</span>
                  )}
                  {why !== null && (
                    <small>
                      <Words segments={renderNarration(why, facts, lang)} lang={lang} />
                    </small>
                  )}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </>
  );
}

/** A row grows upwards, away from the stage's edge, when it says why a guess was wrong; a phone's list downwards. */
function rowIn({ y, height }: Shares['aside'], stage: Size) {
  return variantOf(stage.width, false) === 'article'
    ? { top: y }
    : { bottom: stage.height - y - height };
}

/** What is picked in the picture is not offered here as well; it is only said what was picked, and what was right. */
function optionsOf(
  ask: Asked['ask'],
  guess: Guess | null,
  answer: QuestionAnswer | null,
  lang: Lang,
): readonly Option[] {
  if (ask.kind === 'choice')
    return ask.options.map(({ text, because }, option) => ({
      key: text.en,
      text: text[lang],
      guess: { kind: 'choice', option },
      because: because?.[lang] ?? null,
    }));
  const picked = guess?.kind === 'entity' ? [guess.entity] : [];
  const right = answer?.kind === 'entity' ? [answer.entity] : [];
  return [...new Set([...right, ...picked])].map((entity) => {
    const name = entity.slice(entity.lastIndexOf('/') + 1);
    const text = ask.among === 'zone' ? `${texts[lang].zone} ${name}` : name;
    const because = (ask.others[name] ?? ask.because)?.[lang] ?? null;
    return { key: entity, text, guess: { kind: 'entity', entity }, because };
  });
}

function isSame(one: Guess, other: Guess): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

interface LinesProps {
  readonly place: Hanging | null;
  readonly options: readonly Option[];
  readonly answer: QuestionAnswer | null;
  readonly size: Size;
}

/** All may be true; then one is. */
function Lines({ place, options, answer, size }: LinesProps) {
  if (place === null || place.lines.length === 0) return null;
  return (
    <svg className="lines" width={size.width} height={size.height} aria-hidden="true">
      {place.lines.map((line, i) => {
        const option = options[i];
        const isIt = answer !== null && option !== undefined && isRight(option.guess, answer);
        return answer === null || isIt ? (
          <path key={option?.key ?? line} d={line} className={isIt ? 'was' : 'may'} />
        ) : null;
      })}
    </svg>
  );
}

type Around = Pick<Parameters<typeof hang>[0], 'stage' | 'aside' | 'isPhone'>;

/** Measured once the figure stands; `key` = what changes the sizes. */
function useHanging(
  stage: RefObject<HTMLElement | null>,
  list: RefObject<HTMLOListElement | null>,
  at: string,
  around: Around,
  key: string,
  isAnswered: boolean,
): Hanging | null {
  const [place, setPlace] = useState<Hanging | null>(null);
  /** Nothing was there to hang them on when they were placed. */
  const isLoose = useRef(true);
  /** The stage for which they were placed. */
  const placedFor = useRef('');
  const latest = useRef(around);
  latest.current = around;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for everything that is measured.
  useLayoutEffect(() => {
    let frame = 0;
    const { width, height } = latest.current.stage;
    const isResized = placedFor.current !== `${width} ${height}`;
    placedFor.current = `${width} ${height}`;
    function look(): void {
      const target = at === '' ? null : thingAt(stage.current, at);
      // The figure's code may still be on its way.
      if (at !== '' && target === null) frame = requestAnimationFrame(look);
      const items = [...(list.current?.children ?? [])];
      const heights = items.map((item) => rectOf(item).height);
      const gap = Number.parseFloat(getComputedStyle(list.current ?? document.body).rowGap) || 0;
      const others = thingsOn(stage.current, `[data-layer]:not([data-layer="${at}"])`);
      const things = thingsOn(
        stage.current,
        `[data-entity*="/"]:not([data-entity="${at}"], [data-entity^="event"], [data-entity^="flight"])`,
      );
      const isThing = at.includes('/');
      const next = hang({ ...latest.current, target, isThing, others, things, heights, gap });
      const stays = isAnswered && !isLoose.current && !isResized;
      isLoose.current = at !== '' && target === null;
      // A reason makes the list longer.
      const lowest = latest.current.stage.height - heights.reduce((sum, one) => sum + one + gap, 0);
      setPlace((before) => (stays && before !== null ? stayed(before, next, lowest) : next));
    }
    look();
    return () => cancelAnimationFrame(frame);
  }, [stage, list, at, key]);
  return place;
}

/** The picture has more to show once it has answered: the options keep out of its way where they were. */
function stayed(before: Hanging, next: Hanging, lowest: number): Hanging {
  const isSame = before.left === next.left && before.top === next.top;
  return isSame ? next : { ...before, top: Math.max(0, Math.min(before.top, lowest)), lines: [] };
}

/** An entity or a layer of the figure, as it lies on the stage; null = it is not there. */
export function thingAt(stage: HTMLElement | null, name: string): Rect | null {
  const [thing] = thingsOn(stage, `[data-entity="${name}"]`);
  return thing ?? around(thingsOn(stage, `[data-layer="${name}"]`));
}

function around(things: readonly Rect[]): Rect | null {
  if (things.length === 0) return null;
  const x = Math.min(...things.map((one) => one.x));
  const y = Math.min(...things.map((one) => one.y));
  const width = Math.max(...things.map((one) => one.x + one.width)) - x;
  const height = Math.max(...things.map((one) => one.y + one.height)) - y;
  return { x, y, width, height };
}

function thingsOn(stage: HTMLElement | null, selectors: string): readonly Rect[] {
  if (stage === null) return [];
  const ground = rectOf(stage);
  return [...stage.querySelectorAll(selectors)].flatMap((thing) => {
    const shapes = shapesOf(thing).map((shape) => rectOf(shape));
    const seen = shapes.filter(({ width, height }) => width > 0 && height > 0);
    if (seen.length === 0) return [];
    const all = around(seen);
    return all === null ? [] : [{ ...all, x: all.x - ground.x, y: all.y - ground.y }];
  });
}

/** A thing is its body; what is empty in a group still has a place, which nobody sees. */
function shapesOf(thing: Element): readonly Element[] {
  const body = thing.querySelector('.body, .plate, rect');
  if (thing.hasAttribute('data-entity') && body !== null) return [body];
  const inside = [...thing.querySelectorAll('*')].filter((one) => one.childElementCount === 0);
  return inside.length === 0 ? [thing] : inside;
}
