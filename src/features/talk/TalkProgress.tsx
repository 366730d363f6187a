/**
 * While a student goes through a talk (a sequence of slides, lessons and labs) without a presenter,
 * this stores where they are and how they answer. It renders nothing.
 */

import { useEffect } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { renderNarration } from '../../player/narration';
import type { QuestionAnswer } from '../../player/types';
import type { Guess } from '../../protocols/guess';
import { getPartKey, type TalkPart } from '../../protocols/talk';
import { listStepIds } from '../../scenario/stepIds';
import type { AppLocation } from '../../store/appLocation';
import { isCorrectGuess } from '../../store/guesses';
import { changeView, type State } from '../../store/store';
import { readPlayedTalk, recordAnswer, type TalkAnswer, updatePlayedTalk } from './playedTalks';
import { findChapterIndex, isEnding } from './talkChapters';
import { getPartLink } from './talkNavigation';

export default function TalkProgress() {
  const { store } = useOrrery();
  const talk = useOrreryState(({ view }) => view.talk);
  useEffect(() => {
    const part = talk?.parts[talk.index];
    if (!talk?.alone || part === undefined) return;
    const { name } = talk.alone;
    const partKey = getPartKey(part);
    const stored = readPlayedTalk(name);
    updatePlayedTalk(name, {
      part: partKey,
      chapter: findChapterIndex(talk),
      isFinished: isEnding(part),
      link: stored.part === partKey ? stored.link : undefined,
    });
    const storeProgress = (state: State, previous?: State): void => {
      const { place, run, guesses, view } = state;
      if (view.talk !== talk) return;
      // If the student navigates elsewhere, the talk ends, so that its buttons do not appear there.
      if (!showsPart(place, part)) changeView(store, { talk: null });
      if (place.page !== 'lesson' || run?.input.scenario.id !== part.target) return;
      // Within a lesson, the step is stored too.
      if (place !== previous?.place) {
        const from = listStepIds(run.input.scenario)[place.step];
        updatePlayedTalk(name, { link: getPartLink({ ...part, from }) });
      }
      if (guesses !== previous?.guesses)
        for (const answer of listLessonAnswers(state))
          recordAnswer(name, { ...answer, part: partKey });
    };
    storeProgress(store.getState());
    return store.subscribe(storeProgress);
  }, [store, talk]);
  return null;
}

/** Whether the page shows this part of the talk, or may be about to. */
function showsPart(place: AppLocation, { kind, target }: TalkPart): boolean {
  if (place.page === 'opening') return true;
  if (place.page === 'talk') return kind === 'slide';
  const runRoute = 'route' in place ? place.route : null;
  const source = place.page === 'lab' ? place.source : runRoute;
  if (source === null) return false;
  // A part of kind `moment` is a link to an arbitrary run, so it has no id to compare.
  return kind === 'moment' || ('id' in source && source.id === target);
}

/**
 * Returns the open lesson's questions that the student has answered, and whose correct answer is
 * known.
 */
function listLessonAnswers({ run, guesses, view: { lang } }: State): Omit<TalkAnswer, 'part'>[] {
  return (run?.input.scenario.lesson ?? []).flatMap(({ id, ask }, step) => {
    const entry = guesses[step];
    if (ask === null || entry?.state !== 'guessed' || entry.answer === null) return [];
    const { guess, answer } = entry;
    const facts = { ...run?.lesson.steps[step]?.facts, ...answer.facts };
    const render = (text: string) =>
      renderNarration(text, facts, lang)
        .map((segment) => ('text' in segment ? segment.text : '…'))
        .join('');
    const format = (given: Guess | QuestionAnswer): string => {
      if (given.kind === 'entity') return given.entity.slice(given.entity.lastIndexOf('/') + 1);
      if (given.kind === 'number') return String(given.value);
      if (given.kind === 'order') return given.order.map((index) => index + 1).join(', ');
      return ask.kind === 'choice' ? render(ask.options[given.option]?.text[lang] ?? '') : '';
    };
    return {
      id: id ?? String(step),
      question: render(ask.question[lang]),
      chosen: format(guess),
      correct: format(answer),
      isRight: isCorrectGuess(guess, answer),
    };
  });
}
