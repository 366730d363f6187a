/**
 * Selectors and hooks for the classroom poll: the question on screen, on which students vote with
 * their phones. A lesson's poll is derived from its current step. All other activities, not only
 * levels, publish theirs in `view.levelPoll`, because the speaker view does not open them.
 */

import { useMemo } from 'react';
import { useStore } from 'zustand';
import { useOrreryState, usePageStore } from '../../../hooks/useOrrery';
import type { Lang, LocalizedText } from '../../../i18n/text';
import type { Guess } from '../../../protocols/guess';
import { listNewCaseOptions } from '../../../scenario/experiments/newCase';
import { recordGuess } from '../../../store/actions/questions';
import { formatPosition, type Question, type VoteCounts } from '../../../store/activity';
import { findTrial } from '../../../store/lessonSteps';
import { changeView, type State, type Store } from '../../../store/store';
import { type FigureQuestion, getFigureQuestion } from '../../session/playback/trackSegments';
import { findVotedControl, findVotedNewCase, getSettingBeforeVote } from './controlVote';

/** As in peer instruction, a class votes, discusses, and votes again. */
export type VoteRound = 1 | 2;

export interface Poll extends Question {
  /** The asking activity's `position`, a string that identifies its current step. */
  readonly id: string;
  /** False once a lesson has gone on to the answer. */
  readonly isOpen: boolean;
  /** Set in a lesson, whose texts have placeholders for the facts of that step. */
  readonly lesson: { readonly step: number; readonly ask: FigureQuestion } | null;
}

interface PollOption {
  readonly guess: Guess;
  readonly text: string;
  readonly reason: string | undefined;
}

/**
 * Returns the current lesson step if it has a question, or else the previous step if that has one.
 */
function findAskingStep({ place, run }: State): number | null {
  if (place.page !== 'lesson') return null;
  const asks = (step: number) => getFigureQuestion(run?.input.scenario.lesson[step]) !== null;
  return [place.step, place.step - 1].find(asks) ?? null;
}

/** Returns '' if there is no poll. */
export function getPollId(state: State): string {
  const { place, run, view } = state;
  if (place.page !== 'lesson') return view.levelPoll?.id ?? '';
  const subject = findVotedNewCase(state) ? 'newCase' : findVotedControl(state)?.name;
  // After another choice, the vote on the same control is a new one.
  const step = subject
    ? [place.step, subject, ...getSettingBeforeVote(state)].join('.')
    : findAskingStep(state);
  if (step === null || run === null) return '';
  return formatPosition(step, run.input.seed, run.input.scenario.id);
}

/** Returns `round/id`, which names the poll in the messages of a class; '' if there is no poll. */
export function getRoundId(state: State, round: VoteRound): string {
  const id = getPollId(state);
  return id === '' ? '' : `${round}/${id}`;
}

export function isPollOpen(state: State): boolean {
  const { place } = state;
  if (place.page !== 'lesson') return getPollId(state) !== '';
  if (findVotedNewCase(state)) return findTrial(place)?.phase === 'ask';
  return findAskingStep(state) === place.step || findVotedControl(state) !== null;
}

export function usePoll(): Poll | null {
  const id = useOrreryState(getPollId);
  const isOpen = useOrreryState(isPollOpen);
  const step = useOrreryState(findAskingStep);
  const ask = useOrreryState(({ run }) =>
    getFigureQuestion(run?.input.scenario.lesson[step ?? -1]),
  );
  const control = useOrreryState(findVotedControl);
  const experiment = useOrreryState(findVotedNewCase);
  const published = useOrreryState(({ view }) => view.levelPoll);
  const lang = useOrreryState(({ view }) => view.lang);
  return useMemo(() => {
    if (control !== null) {
      const options = control.values.map(({ label }) => label[lang]);
      return { text: control.label[lang], options, id, isOpen, lesson: null };
    }
    if (experiment?.newCase) {
      const toPlain = (text: LocalizedText) => text[lang].replaceAll('`', '');
      const options = listNewCaseOptions(experiment).map(({ text }) => toPlain(text));
      return { text: toPlain(experiment.newCase.question), options, id, isOpen, lesson: null };
    }
    if (ask !== null && step !== null)
      return { ...toQuestion(ask, lang), id, isOpen, lesson: { step, ask } };
    if (id === '' || published === null) return null;
    const { question: text, options, answer, reasons } = published;
    return { text, options, answer, reasons, id, isOpen, lesson: null };
  }, [id, isOpen, step, ask, control, experiment, published, lang]);
}

export function toQuestion(ask: FigureQuestion, lang: Lang): Question {
  const options = ask.kind === 'choice' ? ask.options : [];
  return {
    text: ask.question[lang],
    options: options.map(({ text }) => text[lang]),
    reasons: options.map(({ because }) => because?.[lang] ?? ''),
  };
}

/** `candidates` are the entities that a lesson's figure offers, if the answer is picked there. */
export function listPollOptions(
  { options, reasons, lesson }: Poll,
  candidates: readonly string[],
  lang: Lang,
): readonly PollOption[] {
  const ask = lesson?.ask;
  if (ask?.kind !== 'entity')
    return options.map((text, option) => ({
      guess: { kind: 'choice', option },
      text,
      reason: reasons?.[option] || undefined,
    }));
  return candidates.map((entity) => {
    const text = entity.slice(entity.lastIndexOf('/') + 1);
    const reason = (ask.others[text] ?? ask.because)?.[lang];
    return { guess: { kind: 'entity', entity }, text, reason };
  });
}

/** Returns the lesson's step if a vote there is a guess, and null if it is a `levelVote`. */
function findGuessedStep(state: State): number | null {
  const { place } = state;
  const isGuess = place.page === 'lesson' && !findVotedControl(state) && !findVotedNewCase(state);
  return isGuess ? place.step : null;
}

/** Marks a choice in the open poll as this window's. */
export function showOwnVote(store: Store, guess: Guess): void {
  const step = findGuessedStep(store.getState());
  if (step !== null) recordGuess(store, step, guess);
  else if (guess.kind === 'choice')
    changeView(store, { levelVote: { poll: getPollId(store.getState()), option: guess.option } });
}

/** Returns this window's choice in the open poll, or null. */
export function getOwnVote(state: State): Guess | null {
  const { guesses, view } = state;
  if (!isPollOpen(state)) return null;
  const step = findGuessedStep(state);
  if (step !== null) {
    const entry = guesses[step];
    return entry?.state === 'guessed' ? entry.guess : null;
  }
  const vote = view.levelVote;
  return vote?.poll === getPollId(state) ? { kind: 'choice', option: vote.option } : null;
}

export function countVotes(votes: VoteCounts, round: VoteRound, id: string, guess: Guess): number {
  return votes[`${round}/${id}`]?.[JSON.stringify(guess)] ?? 0;
}

/** Returns each option's votes. The second round decides, if there was one. */
export function countDecidingVotes(
  votes: VoteCounts,
  id: string,
  options: readonly unknown[],
): number[] {
  const countRound = (round: VoteRound) =>
    options.map((_, option) => countVotes(votes, round, id, { kind: 'choice', option }));
  return countRound(countRound(2).some((count) => count > 0) ? 2 : 1);
}

/** Lists the indexes of the options with the most votes. */
export function listLeadingOptions(counts: readonly number[]): number[] {
  const most = Math.max(1, ...counts);
  return counts.flatMap((count, option) => (count === most ? option : []));
}

/** Returns the votes for each value of the control on which the class votes, or else none. */
export function countControlVotes(state: State): number[] {
  return countDecidingVotes(state.votes, getPollId(state), findVotedControl(state)?.values ?? []);
}

/** Returns the option that won the published poll, or null without votes and after a tie. */
export function findClassChoice({ view, votes }: State): number | null {
  const { id = '', options = [] } = view.levelPoll ?? {};
  const [winner = null, ...tied] = listLeadingOptions(countDecidingVotes(votes, id, options));
  return tied.length === 0 ? winner : null;
}

/** Votes can be shown at an open question, once phones or the speaker view count them. */
export function canShowVotes(state: State): boolean {
  return state.view.classroom !== null && isPollOpen(state);
}

export function toggleVotes(page: Store): void {
  const state = page.getState();
  if (canShowVotes(state)) changeView(page, { votesOpen: !state.view.votesOpen });
}

/** Returns a function that shows or hides the votes, or null unless this window can do that. */
export function useShowVotes(): (() => void) | null {
  const page = usePageStore();
  const canShow = useStore(page, (state) => state.view.role === 'own' && canShowVotes(state));
  return canShow ? () => toggleVotes(page) : null;
}

export interface Ballot {
  readonly chosen: number | null;
  vote(option: number): void;
}

/** Returns a ballot on a phone that follows the class, where choosing an option is a vote. */
export function useBallot({ isInTalk }: { readonly isInTalk: boolean }): Ballot | null {
  const page = usePageStore();
  const isFollowing = useStore(page, ({ view }) => view.role === 'follower' && view.isLed);
  const chosen = useStore(page, ({ view: { levelVote }, activity }) =>
    levelVote !== null && levelVote.poll === activity?.position ? levelVote.option : null,
  );
  function vote(option: number): void {
    changeView(page, { levelVote: { poll: page.getState().activity?.position ?? '', option } });
  }
  return isInTalk && isFollowing ? { chosen, vote } : null;
}
