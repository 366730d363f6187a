/**
 * The answer options of a lesson question, positioned next to the part of the figure that will
 * answer it.
 */

import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { QuestionOptions } from '../../components/QuestionOptions';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getLayoutRect } from '../../hooks/useSize';
import type { Lang } from '../../i18n/text';
import { findMatchingVariant, renderNarration } from '../../player/narration';
import type { QuestionAnswer } from '../../player/types';
import type { Guess } from '../../protocols/guess';
import type { Figure } from '../../scenario/figures';
import type { Size } from '../../scenario/panel';
import { isCorrectGuess } from '../../store/guesses';
import { getFigureQuestion } from '../playback/trackSegments';
import {
  type ActiveQuestion,
  useActiveQuestion,
  useLessonContext,
  useStepFacts,
} from './lessonContext';
import { getFigureVariant, type LessonAreas } from './lessonLayout';
import { lessonTexts } from './lessonTexts';
import { layoutOptions, type OptionsPlacement, type Rect } from './optionsLayout';
import { fetchAnswer } from './questionState';
import { InlineNarration } from './Sentence';

interface Props {
  readonly figureRef: RefObject<HTMLElement | null>;
  readonly size: Size;
  readonly aside: LessonAreas['aside'];
  readonly choicesPlacement: Figure['choicesPlacement'];
}

/** One click submits the answer and resumes playback. */
export function AnswerOptions(props: Props) {
  const activeQuestion = useActiveQuestion();
  if (activeQuestion === null) return null;
  return (
    <>
      {activeQuestion.state === 'open' && (
        <PreviousFeedback index={activeQuestion.index - 1} aside={props.aside} />
      )}
      <AnchoredOptions key={activeQuestion.index} activeQuestion={activeQuestion} {...props} />
    </>
  );
}

/**
 * A step that answers one question and asks the next keeps the verdict visible, because its
 * animation is too short to read it.
 */
function PreviousFeedback({ index, aside }: { index: number; aside: LessonAreas['aside'] }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const question = getFigureQuestion(
    useOrreryState(({ run }) => run?.input.scenario.lesson[index]),
  );
  const guessRecord = useOrreryState(({ guesses }) => guesses[index]);
  const stepFacts = useStepFacts(index);
  const needsAnswer = guessRecord?.state === 'guessed' && guessRecord.answer === null;
  useEffect(() => {
    if (needsAnswer) void fetchAnswer(store, session, index);
  }, [needsAnswer, store, session, index]);
  if (question === null || guessRecord?.state !== 'guessed' || guessRecord.answer === null)
    return null;
  const { guess, answer } = guessRecord;
  const chosenOption = listOptions(question, guess, answer, lang).find((option) =>
    isSameGuess(option.guess, guess),
  );
  if (chosenOption === undefined) return null;
  const isCorrect = isCorrectGuess(guess, answer);
  const { yourGuess, correctAnswer } = lessonTexts[lang];
  const feedbackText = `${chosenOption.text} (${yourGuess}): ${isCorrect ? correctAnswer : (chosenOption.explanation ?? '')}`;
  return (
    <p className="earlier-guess" lang={lang} style={{ left: aside.x, width: aside.width }}>
      <b data-right={isCorrect} aria-hidden="true">
        {isCorrect ? '✓' : '✗'}
      </b>{' '}
      <InlineNarration
        segments={renderNarration(feedbackText, { ...stepFacts, ...answer.facts }, lang)}
        lang={lang}
      />
    </p>
  );
}

/** One row of the list: an option, or the entity picked in the figure. */
interface AnswerOption {
  readonly text: string;
  readonly guess: Guess;
  /** Why the option is wrong, shown to a user who chose it. */
  readonly explanation: string | null;
}

function AnchoredOptions({
  activeQuestion,
  figureRef,
  size,
  aside,
  choicesPlacement,
}: Props & { activeQuestion: ActiveQuestion }) {
  const { store, session } = useOrrery();
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const guessRecord = useOrreryState(({ guesses }) => guesses[activeQuestion.index]);
  const stepFacts = useStepFacts(activeQuestion.index);
  const { index, question, state } = activeQuestion;
  const answer = state === 'answered' ? (guessRecord?.answer ?? null) : null;
  const needsAnswer = state === 'answered' && guessRecord !== undefined && answer === null;
  useEffect(() => {
    if (needsAnswer) void fetchAnswer(store, session, index);
  }, [needsAnswer, store, session, index]);
  const guess = guessRecord?.state === 'guessed' ? guessRecord.guess : null;
  // After a wrong guess, options that were neither chosen nor correct make way for the explanation.
  const options = listOptions(question, guess, answer, lang).filter(
    (item) =>
      answer === null ||
      guess === null ||
      isCorrectGuess(guess, answer) ||
      isCorrectGuess(item.guess, answer) ||
      isSameGuess(item.guess, guess),
  );
  const list = useRef<HTMLFieldSetElement>(null);
  const isPhone = aside.y > 0 && choicesPlacement === 'beside';
  const key = `${lang} ${answer === null} ${options.length} ${size.width} ${size.height}`;
  const isAnswered = answer !== null;
  const placement = useOptionsPlacement(
    figureRef,
    list,
    question.at,
    { stage: size, aside, isPhone },
    key,
    isAnswered,
  );
  const labels = lessonTexts[lang];
  const facts = answer === null ? stepFacts : { ...stepFacts, ...answer.facts };
  const chosen = options.findIndex((option) => guess !== null && isSameGuess(option.guess, guess));
  const correct = options.findIndex((option) => answer && isCorrectGuess(option.guess, answer));

  function renderLabel({ text, explanation }: AnswerOption, i: number) {
    const whyWrong = isAnswered && i === chosen ? explanation : null;
    const reason =
      i === correct ? findMatchingVariant(question.explain, facts)?.text[lang] : whyWrong;
    return (
      <span lang={lang}>
        <InlineNarration segments={renderNarration(text, facts, lang)} lang={lang} />
        {i === chosen && (
          <>
            <span className="sr-only">, </span>
            <em>{labels.yourGuess}</em>
          </>
        )}
        {isAnswered && (
          <span className="sr-only">{i === correct ? `, ${labels.correctAnswer}. ` : '. '}</span>
        )}
        {reason != null && (
          <small>
            <InlineNarration segments={renderNarration(reason, facts, lang)} lang={lang} />
          </small>
        )}
      </span>
    );
  }

  function getClassName(i: number): string {
    if (!isAnswered) return 'option';
    return i === correct ? 'option correct' : 'option incorrect';
  }

  return (
    <>
      {choicesPlacement === 'beside' && (
        <ConnectorLines placement={placement} options={options} answer={answer} size={size} />
      )}
      <QuestionOptions
        ref={list}
        className={`options ${choicesPlacement} ${state}`}
        aria-label={labels.options}
        style={
          choicesPlacement === 'below'
            ? { left: aside.x, width: aside.width, ...getRowPosition(aside, size) }
            : {
                left: placement?.left ?? aside.x,
                top: placement?.top ?? aside.y,
                width: aside.width,
              }
        }
        options={options.map((option, i) => ({
          label: renderLabel(option, i),
          attributes: {
            className: getClassName(i),
            // The lesson's digit keys press these and the figure's candidates, by this number.
            'data-option': question.kind === 'choice' ? i + 1 : undefined,
          },
        }))}
        chosen={chosen < 0 ? null : chosen}
        answer={isAnswered ? correct : undefined}
        state={state === 'open' ? 'open' : 'closed'}
        marker={question.kind === 'choice' || isAnswered ? 'key' : 'none'}
        onChoose={(i) => options[i] && lessonNavigation.answer(options[i].guess)}
      >
        {question.kind === 'entity' && state === 'open' && (
          <p className="pick">{labels.pickHint}</p>
        )}
      </QuestionOptions>
    </>
  );
}

/**
 * A row grows upward, away from the edge, when it shows an explanation. A phone's list grows
 * downward.
 */
function getRowPosition({ y, height }: LessonAreas['aside'], stage: Size) {
  return getFigureVariant(stage.width, false) === 'article'
    ? { top: y }
    : { bottom: `calc(100% - ${y + height}px)` };
}

/**
 * For an entity question, lists only the picked and the correct entity, because the candidates are
 * in the figure.
 */
function listOptions(
  question: ActiveQuestion['question'],
  guess: Guess | null,
  answer: QuestionAnswer | null,
  lang: Lang,
): readonly AnswerOption[] {
  if (question.kind === 'choice')
    return question.options.map(({ text, because }, option) => ({
      text: text[lang],
      guess: { kind: 'choice', option },
      explanation: because?.[lang] ?? null,
    }));
  const pickedEntities = guess?.kind === 'entity' ? [guess.entity] : [];
  const correctEntities = answer?.kind === 'entity' ? [answer.entity] : [];
  return [...new Set([...correctEntities, ...pickedEntities])].map((entity) => {
    const name = entity.slice(entity.lastIndexOf('/') + 1);
    const text = question.among === 'zone' ? `${lessonTexts[lang].zone} ${name}` : name;
    const because = (question.others[name] ?? question.because)?.[lang] ?? null;
    return { text, guess: { kind: 'entity', entity }, explanation: because };
  });
}

function isSameGuess(a: Guess, b: Guess): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

interface ConnectorLinesProps {
  readonly placement: OptionsPlacement | null;
  readonly options: readonly AnswerOption[];
  readonly answer: QuestionAnswer | null;
  readonly size: Size;
}

/** Connects every option to the figure, and after the reveal only the correct one. */
function ConnectorLines({ placement, options, answer, size }: ConnectorLinesProps) {
  if (placement === null || placement.connectorPaths.length === 0) return null;
  return (
    <svg className="lines" width={size.width} height={size.height} aria-hidden="true">
      {placement.connectorPaths.map((line, i) => {
        const option = options[i];
        const isCorrect =
          answer !== null && option !== undefined && isCorrectGuess(option.guess, answer);
        return answer === null || isCorrect ? (
          <path key={line} d={line} className={isCorrect ? 'correct' : 'possible-answer'} />
        ) : null;
      })}
    </svg>
  );
}

type PlacementBounds = Pick<Parameters<typeof layoutOptions>[0], 'stage' | 'aside' | 'isPhone'>;

/** Measures once the figure is drawn. `key` covers everything that affects the sizes. */
function useOptionsPlacement(
  stage: RefObject<HTMLElement | null>,
  list: RefObject<HTMLElement | null>,
  anchor: string,
  bounds: PlacementBounds,
  key: string,
  isAnswered: boolean,
): OptionsPlacement | null {
  const [placement, setPlacement] = useState<OptionsPlacement | null>(null);
  /** The anchor was not drawn yet when the options were placed. */
  const isUnanchored = useRef(true);
  /** The size of the lesson area when the options were placed. */
  const placedFor = useRef('');
  const latest = useRef(bounds);
  latest.current = bounds;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` changes whenever a measured element does.
  useLayoutEffect(() => {
    let frame = 0;
    const { width, height } = latest.current.stage;
    const isResized = placedFor.current !== `${width} ${height}`;
    placedFor.current = `${width} ${height}`;
    function measure(): void {
      const target = anchor === '' ? null : findFigureRect(stage.current, anchor);
      // The figure's code may still be loading.
      if (anchor !== '' && target === null) frame = requestAnimationFrame(measure);
      const items = [...(list.current?.children ?? [])];
      const heights = items.map((item) => getLayoutRect(item).height);
      const gap = Number.parseFloat(getComputedStyle(list.current ?? document.body).rowGap) || 0;
      const otherLayers = measureElements(
        stage.current,
        `[data-layer]:not([data-layer="${anchor}"])`,
      );
      const entityRects = measureElements(
        stage.current,
        `[data-entity*="/"]:not([data-entity="${anchor}"], [data-entity^="event"], [data-entity^="flight"])`,
      );
      const isEntity = anchor.includes('/');
      const next = layoutOptions({
        ...latest.current,
        target,
        isEntity,
        obstacles: otherLayers,
        entityRects,
        heights,
        gap,
      });
      const keepsPosition = isAnswered && !isUnanchored.current && !isResized;
      isUnanchored.current = anchor !== '' && target === null;
      // An explanation makes the list taller.
      const maxTop =
        latest.current.stage.height - heights.reduce((sum, item) => sum + item + gap, 0);
      setPlacement((before) =>
        keepsPosition && before !== null ? keepPosition(before, next, maxTop) : next,
      );
    }
    measure();
    return () => cancelAnimationFrame(frame);
  }, [stage, list, anchor, key]);
  return placement;
}

/** The figure shows more after the reveal, so the options stay where they were. */
function keepPosition(
  before: OptionsPlacement,
  next: OptionsPlacement,
  maxTop: number,
): OptionsPlacement {
  const isUnmoved = before.left === next.left && before.top === next.top;
  return isUnmoved
    ? next
    : { ...before, top: Math.max(0, Math.min(before.top, maxTop)), connectorPaths: [] };
}

/**
 * Returns the bounds of an entity or layer relative to the lesson area, or null if it is not drawn.
 */
export function findFigureRect(stage: HTMLElement | null, name: string): Rect | null {
  const [entityRect] = measureElements(stage, `[data-entity="${name}"]`);
  return entityRect ?? getBoundingRect(measureElements(stage, `[data-layer="${name}"]`));
}

function getBoundingRect(rects: readonly Rect[]): Rect | null {
  if (rects.length === 0) return null;
  const x = Math.min(...rects.map((rect) => rect.x));
  const y = Math.min(...rects.map((rect) => rect.y));
  const width = Math.max(...rects.map((rect) => rect.x + rect.width)) - x;
  const height = Math.max(...rects.map((rect) => rect.y + rect.height)) - y;
  return { x, y, width, height };
}

function measureElements(stage: HTMLElement | null, selectors: string): readonly Rect[] {
  if (stage === null) return [];
  const stageRect = getLayoutRect(stage);
  return [...stage.querySelectorAll(selectors)].flatMap((element) => {
    const shapes = getVisibleShapes(element).map((shape) => getLayoutRect(shape));
    const visible = shapes.filter(({ width, height }) => width > 0 && height > 0);
    if (visible.length === 0) return [];
    const bounds = getBoundingRect(visible);
    return bounds === null
      ? []
      : [{ ...bounds, x: bounds.x - stageRect.x, y: bounds.y - stageRect.y }];
  });
}

/**
 * Uses an entity's body, or else the leaf shapes: empty elements in a group would enlarge its
 * bounds.
 */
function getVisibleShapes(element: Element): readonly Element[] {
  const body = element.querySelector('.body, .plate, rect');
  if (element.hasAttribute('data-entity') && body !== null) return [body];
  const leaves = [...element.querySelectorAll('*')].filter(
    (descendant) => descendant.childElementCount === 0,
  );
  return leaves.length === 0 ? [element] : leaves;
}
