/**
 * The state of a "round": the multiple-choice questions (cards) of one self-test or review, and the
 * student's progress through them.
 */

import { getLabel, listAnswers, type Question } from '../../../content/questions/questionBank';
import type { LocalizedText } from '../../../i18n/text';
import type { StepRef } from '../../../scenario/format/stepIds';
import type { ExperimentSetting } from '../../../scenario/format/types';

export interface Option {
  readonly label: LocalizedText;
  /** For a question from the question bank, this is the answer value that the label describes. */
  readonly answer?: string;
  /** Why it is wrong, if its lesson says so. */
  readonly because?: LocalizedText | null;
}

export interface EditionStepRef extends StepRef {
  readonly edition?: string | undefined;
}

export interface Card {
  /** The ID under which the answer is recorded. In the review, the ID of the original miss. */
  readonly id: string;
  readonly prompt: LocalizedText;
  readonly options: readonly (Option & { readonly isRight: boolean })[];
  /** The paragraphs that follow an answer. */
  readonly reasons: readonly LocalizedText[];
  /** The lesson step that teaches the answer. */
  readonly step: EditionStepRef | null;
  /** A page that shows the answer, for a card without a step. */
  readonly page?: { readonly link: string; readonly title: LocalizedText };
  /** The question bank's entry, if the card was made from the bank. */
  readonly question?: Question;
  /**
   * For a question from a lesson: the step whose picture the question is about, and the sentences
   * that lead up to the question.
   */
  readonly scene?: {
    readonly lesson: string;
    /** Set for an earlier edition. */
    readonly edition?: string;
    readonly index: number;
    readonly context: readonly LocalizedText[];
  };
  /** For an experiment's new case: its step, and the setting whose run draws and explains it. */
  readonly newCase?: {
    readonly lesson: string;
    readonly index: number;
    readonly setting: ExperimentSetting;
  };
  /** How many times the card has been answered wrongly in this round. */
  readonly misses: number;
  readonly isSolved: boolean;
}

export type Round = readonly Card[];

const MAX_OPTIONS = 4;

/**
 * Creates a card whose wrong options are the answers to the topic's other questions. The `tempting`
 * answer is always among them.
 */
export function createCard(question: Question, random: () => number, tempting?: string): Card {
  const { id, prompt, reason, topic, answer, step } = question;
  const wrong = shuffle(
    listAnswers(topic).filter((other) => other !== answer),
    random,
  ).sort((a, b) => Number(b === tempting) - Number(a === tempting));
  const labels = [answer, ...wrong]
    .slice(0, MAX_OPTIONS)
    .map((option) => ({ label: getLabel(question, option), answer: option }));
  const reasons = [reason].concat(topic.rule ?? []);
  return {
    id,
    prompt,
    reasons,
    step,
    question,
    options: pickAnswerOptions(labels, random),
    misses: 0,
    isSolved: false,
  };
}

/**
 * Returns the right option and random wrong options, shuffled. `all[0]` must be the right option.
 */
export function pickAnswerOptions(all: readonly Option[], random: () => number): Card['options'] {
  const options = all.map((option, i) => ({ ...option, isRight: i === 0 }));
  const wrong = shuffle(options.slice(1), random).slice(0, MAX_OPTIONS - 1);
  return shuffle([...options.slice(0, 1), ...wrong], random);
}

export function shuffle<T>(items: readonly T[], random: () => number): T[] {
  return items
    .map((item) => ({ item, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}

/**
 * Returns the unsolved card with the fewest misses, so every question is asked before any is
 * repeated. Returns null if all cards are solved.
 */
export function getCurrentCard(round: Round): Card | null {
  return (
    round.filter(({ isSolved }) => !isSolved).toSorted((a, b) => a.misses - b.misses)[0] ?? null
  );
}

export function answerCard(round: Round, isRight: boolean, random: () => number): Round {
  const current = getCurrentCard(round);
  return round.map((card) => {
    if (card !== current) return card;
    return isRight
      ? { ...card, isSolved: true }
      : { ...card, misses: card.misses + 1, options: shuffle(card.options, random) };
  });
}

/** Counts the questions that were right on the first try. */
export function getScore(round: Round): { correct: number; count: number } {
  return {
    correct: round.filter(({ isSolved, misses }) => isSolved && misses === 0).length,
    count: round.length,
  };
}
