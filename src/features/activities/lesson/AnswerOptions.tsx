/** The options of a lesson's question, and afterwards their verdicts and reasons. */

import '../../tools/activity/frameChoices.css';
import './answerOptions.css';
import { useEffect } from 'react';
import { QuestionOptions } from '../../../components/QuestionOptions';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import type { Guess } from '../../../protocols/guess';
import { isCorrectGuess } from '../../../store/guesses';
import { compareNames } from '../../../viz/compareNames';
import { findMatchingVariant, renderNarration } from '../../../worker/lessons/narration';
import type { QuestionAnswer } from '../../../worker/protocol/types';
import { getFigureQuestion } from '../../session/playback/trackSegments';
import {
  type ActiveQuestion,
  useActiveQuestion,
  useLessonContext,
  useStepFacts,
} from './lessonContext';
import { lessonTexts } from './lessonTexts';
import { fetchAnswer } from './questionState';
import { InlineNarration } from './Sentence';

/** One click submits the answer and resumes playback. */
export function AnswerOptions() {
  const activeQuestion = useActiveQuestion();
  if (activeQuestion === null) return null;
  return (
    <div className="lesson-question">
      {activeQuestion.state === 'open' && <PreviousFeedback index={activeQuestion.index - 1} />}
      <OptionList key={activeQuestion.index} activeQuestion={activeQuestion} />
    </div>
  );
}

/**
 * A step that answers one question and asks the next keeps the verdict visible, because its
 * animation is too short to read it.
 */
function PreviousFeedback({ index }: { readonly index: number }) {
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
    <p className="earlier-guess" lang={lang}>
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

function OptionList({ activeQuestion }: { readonly activeQuestion: ActiveQuestion }) {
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
  const isAnswered = answer !== null;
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
    <QuestionOptions
      className={`frame-choices options ${state}`}
      aria-label={labels.options}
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
      {question.kind === 'entity' && state === 'open' && <p className="pick">{labels.pickHint}</p>}
    </QuestionOptions>
  );
}

/**
 * For an entity question, lists only the picked and the correct entity, because the candidates are
 * in the figure. They are in the figure's order, by name.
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
  return [...new Set([...correctEntities, ...pickedEntities])].sort(compareNames).map((entity) => {
    const name = entity.slice(entity.lastIndexOf('/') + 1);
    const text = question.among === 'zone' ? `${lessonTexts[lang].zone} ${name}` : name;
    const because = (question.others[name] ?? question.because)?.[lang] ?? null;
    return { text, guess: { kind: 'entity', entity }, explanation: because };
  });
}

function isSameGuess(a: Guess, b: Guess): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
