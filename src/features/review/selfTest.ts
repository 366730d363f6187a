/** Draws a self-test from the question bank, and keeps its order and score. */

import { type Chapter, getChapterLessons, LESSON_PATH } from '../home/lessonPath';
import { QUESTIONS, type Question } from './questions/questionBank';

export interface TestQuestion extends Question {
  readonly options: readonly string[];
  readonly misses: number;
  readonly isSolved: boolean;
}

export type SelfTest = readonly TestQuestion[];

const CHAPTER_LENGTH = 8;
const COURSE_QUESTIONS_PER_CHAPTER = 2;
const MAX_OPTIONS = 4;
/** The share of a test that may come from the test before. */
const MAX_REPEATED_SHARE = 0.2;

/** Without a chapter, the test covers the course. Missed questions make up at most half of it. */
export function createSelfTest(
  chapter: Chapter | null,
  missed: readonly string[],
  previous: readonly string[],
  random: () => number,
): SelfTest {
  const chapters = chapter === null ? LESSON_PATH : [chapter];
  const count = chapter === null ? COURSE_QUESTIONS_PER_CHAPTER : CHAPTER_LENGTH;
  let repeatsLeft = Math.floor(chapters.length * count * MAX_REPEATED_SHARE);
  const questions = chapters.map(listQuestions).flatMap((bank) => {
    const due: Question[] = [];
    for (const id of new Set(missed)) {
      const question = bank.find((other) => other.id === id);
      if (question === undefined || due.length >= count / 2) continue;
      if (!previous.includes(id) || repeatsLeft-- > 0) due.push(question);
    }
    const others = bank.filter(
      (question) => !previous.includes(question.id) && !due.includes(question),
    );
    return [...due, ...orderEvenly(others, random)].slice(0, count);
  });
  return shuffle(questions, random).map((question) => ({
    ...question,
    options: drawOptions(question, random),
    misses: 0,
    isSolved: false,
  }));
}

function listQuestions(chapter: Chapter): Question[] {
  const lessons = getChapterLessons(chapter).map(({ id }) => id);
  return QUESTIONS.filter(({ topic }) => lessons.includes(topic.lesson));
}

/** Lessons take turns, as do their topics and each topic's answers, so no option is a better guess. */
function orderEvenly(questions: readonly Question[], random: () => number): Question[] {
  const group = (list: readonly Question[], getKey: (question: Question) => string) =>
    shuffle([...new Set(list.map(getKey))], random).map((key) =>
      list.filter((question) => getKey(question) === key),
    );
  const interleave = (groups: readonly Question[][]) =>
    groups.flat().flatMap((_, round) => groups.flatMap((list) => list[round] ?? []));
  const orderTopic = (list: readonly Question[]) => interleave(group(list, ({ answer }) => answer));
  const lessons = group(shuffle(questions, random), ({ topic }) => topic.lesson);
  return interleave(
    lessons.map((list) => interleave(group(list, ({ topic }) => topic.id).map(orderTopic))),
  );
}

/** Each wrong option is the answer to another question of the topic. */
function drawOptions({ topic, answer }: Question, random: () => number): string[] {
  const others = QUESTIONS.filter((other) => other.topic === topic && other.answer !== answer);
  const wrong = shuffle([...new Set(others.map((other) => other.answer))], random);
  return shuffle([answer, ...wrong].slice(0, MAX_OPTIONS), random);
}

function shuffle<T>(items: readonly T[], random: () => number): T[] {
  return items
    .map((item) => ({ item, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}

/** Every question is asked before a missed one is asked again. Null if all are solved. */
export function getCurrentQuestion(test: SelfTest): TestQuestion | null {
  return (
    test.filter(({ isSolved }) => !isSolved).toSorted((a, b) => a.misses - b.misses)[0] ?? null
  );
}

export function recordChoice(test: SelfTest, choice: string, random: () => number): SelfTest {
  const current = getCurrentQuestion(test);
  return test.map((question) => {
    if (question !== current) return question;
    return choice === question.answer
      ? { ...question, isSolved: true }
      : { ...question, misses: question.misses + 1, options: drawOptions(question, random) };
  });
}

/** A question stays missed until it is answered on the first try of a test. */
export function updateMissed(
  missed: readonly string[],
  question: TestQuestion,
  choice: string,
): string[] {
  const others = missed.filter((id) => id !== question.id);
  return choice === question.answer && question.misses === 0 ? others : [...others, question.id];
}
