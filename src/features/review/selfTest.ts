/** Draws a self-test from the question bank, and keeps its order and score. */

import { type Chapter, getChapterLessons, LESSON_PATH } from '../catalog/lessonPath';
import { QUESTIONS, type Question } from './questions/questionBank';

export interface TestQuestion extends Question {
  readonly options: readonly string[];
  readonly misses: number;
  readonly isSolved: boolean;
}

export type SelfTest = readonly TestQuestion[];

const MIN_CHAPTER_LENGTH = 8;
const COURSE_QUESTIONS_PER_CHAPTER = 2;
const MAX_OPTIONS = 4;
/** The share of a test that may come from the test before. */
const MAX_REPEATED_SHARE = 0.2;

/**
 * A chapter's test asks about each of its required lessons. Without a chapter, the test covers the
 * course. Missed questions make up at most half of it.
 */
export function createSelfTest(
  chapter: Chapter | null,
  missed: readonly string[],
  previous: readonly string[],
  random: () => number,
): SelfTest {
  const chapters = chapter === null ? LESSON_PATH : [chapter];
  const count =
    chapter === null
      ? COURSE_QUESTIONS_PER_CHAPTER
      : Math.max(MIN_CHAPTER_LENGTH, countLessons(listQuestions(chapter)));
  let repeatsLeft = Math.floor(chapters.length * count * MAX_REPEATED_SHARE);
  const questions = chapters.map(listQuestions).flatMap((bank) => {
    const due: Question[] = [];
    for (const id of new Set(missed)) {
      const question = bank.find((other) => other.id === id);
      if (question === undefined || due.length >= count / 2) continue;
      const lessonsLeft = countLessons(bank) - countLessons([...due, question]);
      if (chapter !== null && due.length + lessonsLeft >= count) continue;
      if (!previous.includes(id) || repeatsLeft-- > 0) due.push(question);
    }
    const others = bank.filter(
      (question) => !previous.includes(question.id) && !due.includes(question),
    );
    // With so few questions a chapter, a coin would hide too many of the weak ones.
    const pool =
      chapter === null ? others.filter(({ topic }) => listAnswers(topic).length > 2) : others;
    const ordered = [...due, ...orderEvenly(pool, random)];
    const firstOfLessons = ordered.filter(
      ({ topic }, i) => ordered.findIndex((other) => other.topic.lesson === topic.lesson) === i,
    );
    return [...new Set([...due, ...firstOfLessons, ...ordered])].slice(0, count);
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
  return QUESTIONS.filter(({ topic, isTrivial }) => !isTrivial && lessons.includes(topic.lesson));
}

function countLessons(questions: readonly Question[]): number {
  return new Set(questions.map(({ topic }) => topic.lesson)).size;
}

function listAnswers(topic: Question['topic']): string[] {
  return [...new Set(QUESTIONS.filter((it) => it.topic === topic).map(({ answer }) => answer))];
}

/** Returns the chapters with a miss, the weakest first. */
export function listWeakChapters(
  test: SelfTest,
): { chapter: Chapter; correct: number; count: number }[] {
  return LESSON_PATH.map((chapter) => {
    const lessons = getChapterLessons(chapter).map(({ id }) => id);
    const own = test.filter(({ topic }) => lessons.includes(topic.lesson));
    return { chapter, correct: own.filter(({ misses }) => misses === 0).length, count: own.length };
  })
    .filter(({ correct, count }) => correct < count)
    .sort((a, b) => a.correct - b.correct);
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
  const wrong = shuffle(listAnswers(topic), random).filter((other) => other !== answer);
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
