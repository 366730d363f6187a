import { useMemo } from 'react';
import type { Lang } from '../../i18n/text';
import type { Question } from '../../scenario/types';
import { type Guess, type Guesses, openQuestion, revealAt } from '../../store/guesses';
import type { Session } from '../../store/services/session';
import { lessonStepAt, nextStop } from '../../store/steps';
import { isTold, type Store } from '../../store/store';
import { useOrreryState } from '../../ui/orrery';

/** Which questions concern the moment on screen: one that waits, guesses that wait for the run, verdicts. */

export interface Asked {
  readonly index: number;
  readonly ask: Question;
  readonly state: 'open' | 'pinned' | 'revealed';
  readonly guess: Guesses[number] | undefined;
}

export function useQuestions(): readonly Asked[] {
  const run = useOrreryState((state) => state.run);
  const at = useOrreryState(({ instant }) => instant.at);
  const end = useOrreryState(({ instant }) => instant.end.at);
  const guesses = useOrreryState((state) => state.guesses);
  const free = !useOrreryState(isTold);
  return useMemo(() => {
    if (run === null || free) return [];
    const { lesson } = run.input.scenario;
    const { steps } = run.lesson;
    const open = openQuestion(lesson, steps, guesses, at);
    const here = lessonStepAt(steps, at);
    return lesson.flatMap(({ ask }, index): Asked[] => {
      const stop = steps[index]?.at ?? null;
      if (ask === null || stop === null || at < stop) return [];
      const guess = guesses[index];
      if (index === open) return [{ index, ask, state: 'open', guess }];
      if (guess === undefined) return [];
      const reveal = revealAt(steps, index, end);
      if (at < reveal) return [{ index, ask, state: 'pinned', guess }];
      const last = Math.max(index + 1, lessonStepAt(steps, reveal));
      return here <= last ? [{ index, ask, state: 'revealed', guess }] : [];
    });
  }, [run, at, end, guesses, free]);
}

/** A question is answered: the way is free, and the run goes on to show what is right. */
export function guessAt(store: Store, session: Session, index: number, guess: Guess): void {
  store.setState(({ guesses }) => ({
    guesses: { ...guesses, [index]: { state: 'guessed', guess, answer: null } },
  }));
  goOn(store, session, index);
}

export function skipAt(store: Store, session: Session, index: number): void {
  store.setState(({ guesses }) => ({
    guesses: { ...guesses, [index]: { state: 'skipped', answer: null } },
  }));
  goOn(store, session, index);
}

/** Back to before the question was answered. */
export function askAgain(store: Store, session: Session, index: number): void {
  const stop = store.getState().run?.lesson.steps[index]?.at ?? null;
  store.setState(({ guesses }) => {
    const { [index]: _gone, ...rest } = guesses;
    return { guesses: rest };
  });
  if (stop !== null) session.step({ at: stop });
}

/** Asks the run for what is right; only called when the run shows it anyway. */
export async function fetchAnswer(store: Store, session: Session, index: number): Promise<void> {
  const { run } = store.getState();
  // A run that is left while it is being computed has no answer any more.
  const answer = await session.query('answer', { step: index }).catch(() => null);
  if (store.getState().run?.input !== run?.input || answer === null) return;
  store.setState(({ guesses }) => {
    const guess = guesses[index];
    return guess === undefined ? {} : { guesses: { ...guesses, [index]: { ...guess, answer } } };
  });
}

/** Plays on to the next stop, or to where the answer shows if that comes first. */
function goOn(store: Store, session: Session, index: number): void {
  const { run, instant } = store.getState();
  if (run === null) return;
  const { steps } = run.lesson;
  const reveal = revealAt(steps, index, instant.end.at);
  const next = nextStop(steps, instant.at) ?? instant.end.at;
  session.playTo(reveal > instant.at ? Math.min(next, reveal) : next);
}

interface QuestionTexts {
  readonly predict: string;
  readonly waits: string;
  readonly skip: string;
  readonly submit: string;
  readonly pick: string;
  readonly picked: (name: string) => string;
  readonly order: string;
  readonly earlier: (text: string) => string;
  readonly later: (text: string) => string;
  readonly number: string;
  readonly notANumber: string;
  readonly yourGuess: string;
  readonly pinned: string;
  readonly computing: string;
  readonly right: string;
  readonly notRight: string;
  readonly itWas: string;
  readonly skipped: string;
  readonly within: (tolerance: string) => string;
  readonly another: string;
  readonly again: string;
}

const en: QuestionTexts = {
  predict: 'Predict',
  waits: 'The run waits for your answer.',
  skip: 'Skip',
  submit: 'That is my guess',
  pick: 'Click it on the stage, or choose here.',
  picked: (name) => `You picked ${name}.`,
  order: 'Bring them into the order in which you expect them.',
  earlier: (text) => `Move earlier: ${text}`,
  later: (text) => `Move later: ${text}`,
  number: 'Your number',
  notANumber: 'Write a number, such as 12 or 1.5.',
  yourGuess: 'You predicted',
  pinned: 'Your guess stays here until the run shows the answer.',
  computing: 'The answer needs the whole run, which is still being computed.',
  right: 'So it is',
  notRight: 'It came differently',
  itWas: 'it was',
  skipped: 'You skipped this one',
  within: (tolerance) => `within ${tolerance}`,
  another: 'Try another seed',
  again: 'Ask me again',
};

const ko: QuestionTexts = {
  predict: '예측',
  waits: '답을 기다리고 있어요.',
  skip: '건너뛰기',
  submit: '이렇게 예측하기',
  pick: '그림에서 누르거나 여기서 고르세요.',
  picked: (name) => `고른 것: ${name}`,
  order: '일어날 순서대로 놓아 보세요.',
  earlier: (text) => `앞으로: ${text}`,
  later: (text) => `뒤로: ${text}`,
  number: '숫자',
  notANumber: '12나 1.5처럼 숫자를 써 주세요.',
  yourGuess: '예측한 답',
  pinned: '실행이 답을 보여 줄 때까지 예측이 여기 남아 있어요.',
  computing: '답을 알려면 실행 전체가 필요해요. 아직 계산하고 있어요.',
  right: '맞았어요',
  notRight: '다르게 되었어요',
  itWas: '실제 답',
  skipped: '건너뛴 질문이에요',
  within: (tolerance) => `오차 ${tolerance}`,
  another: '다른 시드로 해 보기',
  again: '다시 물어보기',
};

export const texts: Readonly<Record<Lang, QuestionTexts>> = { en, ko };
