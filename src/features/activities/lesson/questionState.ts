/** The state of lesson questions in Explore: open, answered but not yet revealed, or revealed. */

import { useMemo } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import type { Guess } from '../../../protocols/guess';
import type { LessonQuestion } from '../../../scenario/format/types';
import {
  clearGuess,
  recordAnswer,
  recordGuess,
  recordSkip,
} from '../../../store/actions/questions';
import { findOpenQuestion, type Guesses, getRevealTime } from '../../../store/guesses';
import { findLessonStepAt, getNextStop } from '../../../store/lessonSteps';
import { logError } from '../../../store/logError';
import type { Session } from '../../../store/services/session';
import { isGuided, type Store } from '../../../store/store';
import { recordVerdict, trackOwnGuess } from './lessonMisses';

export interface ExploreQuestion {
  readonly index: number;
  readonly question: LessonQuestion;
  readonly state: 'open' | 'pinned' | 'revealed';
  readonly guess: Guesses[number] | undefined;
}

export function useQuestions(): readonly ExploreQuestion[] {
  const run = useOrreryState((state) => state.run);
  const at = useOrreryState(({ instant }) => instant.at);
  const end = useOrreryState(({ instant }) => instant.end.at);
  const guesses = useOrreryState((state) => state.guesses);
  const isFreeMode = !useOrreryState(isGuided);
  return useMemo(() => {
    if (run === null || isFreeMode) return [];
    const { lesson } = run.input.scenario;
    const { steps } = run.lesson;
    const openIndex = findOpenQuestion(lesson, steps, guesses, at);
    const currentStep = findLessonStepAt(steps, at);
    return lesson.flatMap(({ ask }, index): ExploreQuestion[] => {
      const stop = steps[index]?.at ?? null;
      if (ask === null || stop === null || at < stop) return [];
      const guess = guesses[index];
      if (index === openIndex) return [{ index, question: ask, state: 'open', guess }];
      if (guess === undefined) return [];
      const reveal = getRevealTime(steps, index, end);
      if (at < reveal) return [{ index, question: ask, state: 'pinned', guess }];
      const last = Math.max(index + 1, findLessonStepAt(steps, reveal));
      return currentStep <= last ? [{ index, question: ask, state: 'revealed', guess }] : [];
    });
  }, [run, at, end, guesses, isFreeMode]);
}

/** Records a guess and plays on to reveal the answer. */
export function submitGuess(store: Store, session: Session, index: number, guess: Guess): void {
  trackOwnGuess(store.getState(), index, guess);
  recordGuess(store, index, guess);
  playToReveal(store, session, index);
}

export function skipQuestion(store: Store, session: Session, index: number): void {
  recordSkip(store, index);
  playToReveal(store, session, index);
}

/** Clears the guess and seeks back to the question. */
export function resetQuestion(store: Store, session: Session, index: number): void {
  const stop = store.getState().run?.lesson.steps[index]?.at ?? null;
  clearGuess(store, index);
  if (stop !== null) session.pauseAndSeek({ at: stop });
}

/** Queries the correct answer. Call it only once the run reveals the answer anyway. */
export async function fetchAnswer(store: Store, session: Session, index: number): Promise<void> {
  const { run } = store.getState();
  const answer = await session.query('answer', { lessonStep: index }).catch(logError);
  if (store.getState().run?.input !== run?.input || answer === null) return;
  recordAnswer(store, index, answer);
  recordVerdict(store.getState(), index);
}

/** Plays to the next stop, or to the reveal if that comes first. */
function playToReveal(store: Store, session: Session, index: number): void {
  const { run, instant } = store.getState();
  if (run === null) return;
  const { steps } = run.lesson;
  const reveal = getRevealTime(steps, index, instant.end.at);
  const next = getNextStop(steps, instant.at) ?? instant.end.at;
  session.playTo(reveal > instant.at ? Math.min(next, reveal) : next);
}

const en = {
  predict: 'Predict',
  waitingForAnswer: 'The run waits for your answer.',
  skip: 'Skip',
  submit: 'Submit my guess',
  pickHint: 'Choose it in the picture or here.',
  picked: (name: string) => `You picked ${name}.`,
  orderHint: 'Put these in the order that you expect.',
  moveEarlier: (text: string) => `Move earlier: ${text}`,
  moveLater: (text: string) => `Move later: ${text}`,
  number: 'Your number',
  notANumber: 'Write a number, such as 12 or 1.5.',
  yourGuess: 'You predicted',
  guessPending: 'Your guess stays here until the run shows the answer.',
  computing: 'The answer needs the whole run, which is still being computed.',
  right: 'Correct',
  wrong: 'Not quite',
  actualAnswer: 'the answer is',
  skipped: 'You skipped this one',
  tryAnotherSeed: 'Try another seed',
  askAgain: 'Ask me again',
};

const ko: typeof en = {
  predict: '예측',
  waitingForAnswer: '답을 기다리고 있어요.',
  skip: '건너뛰기',
  submit: '이렇게 예측하기',
  pickHint: '그림에서 누르거나 여기서 고르세요.',
  picked: (name) => `고른 것: ${name}`,
  orderHint: '일어날 순서대로 놓아 보세요.',
  moveEarlier: (text) => `앞으로: ${text}`,
  moveLater: (text) => `뒤로: ${text}`,
  number: '숫자',
  notANumber: '12나 1.5처럼 숫자를 써 주세요.',
  yourGuess: '예측한 답',
  guessPending: '실행이 답을 보여 줄 때까지 예측이 여기 남아 있어요.',
  computing: '답을 알려면 실행 전체가 필요해요. 아직 계산하고 있어요.',
  right: '맞았어요',
  wrong: '예측과 달라요',
  actualAnswer: '실제 답',
  skipped: '건너뛴 질문이에요',
  tryAnotherSeed: '다른 시드로 해 보기',
  askAgain: '다시 물어보기',
};

export const questionTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
