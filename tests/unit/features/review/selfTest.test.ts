import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import {
  findChapter,
  getChapterLessons,
  LESSON_PATH,
} from '../../../../src/features/catalog/lessonPath';
import { getLabel } from '../../../../src/features/review/questions/questionBank';
import {
  createSelfTest,
  getCurrentQuestion,
  listWeakChapters,
  recordChoice,
  type SelfTest,
  type TestQuestion,
  updateMissed,
} from '../../../../src/features/review/selfTest';
import { decode, KEY_KINDS } from '../../../../src/store/storage/keys';

function createRandom(name: string): () => number {
  let state = createHash('sha256').update(name).digest().readUInt32BE();
  return () => {
    state = (state * 48271) % 2147483647;
    return state / 2147483647;
  };
}

const listIds = (selfTest: SelfTest) => selfTest.map(({ id }) => id);

const STRATEGIES: ((question: TestQuestion) => string | undefined)[] = [
  ...[0, 1, 2, 3].map(
    (i) =>
      ({ options }: TestQuestion) =>
        options[i] ?? options.at(-1),
  ),
  ...(['en', 'ko'] as const).map(
    (lang) => (question: TestQuestion) =>
      question.options.toSorted(
        (a, b) => getLabel(question, b)[lang].length - getLabel(question, a)[lang].length,
      )[0],
  ),
];

test.each([...LESSON_PATH.map(({ slug }) => slug), 'course'])(
  '%s: position and length are no clue in 200 tests, and few questions repeat',
  (slug) => {
    const random = createRandom(slug);
    const asked: TestQuestion[] = [];
    let previous: string[] = [];
    for (let i = 0; i < 200; i += 1) {
      const selfTest = createSelfTest(findChapter(slug), i % 2 ? previous : [], previous, random);
      const ids = listIds(selfTest);
      expect(new Set(ids).size).toBe(slug === 'course' ? 2 * LESSON_PATH.length : 8);
      expect(ids.filter((id) => previous.includes(id)).length).toBeLessThanOrEqual(ids.length / 5);
      asked.push(...selfTest);
      previous = ids;
    }
    const chance = asked.reduce((sum, { options }) => sum + 1 / options.length, 0);
    for (const choose of STRATEGIES) {
      const score = asked.filter((question) => choose(question) === question.answer).length;
      expect((score - chance) / asked.length).toBeLessThanOrEqual(0.05);
    }
  },
);

test.each(LESSON_PATH)('$slug: every test asks about each required lesson', (chapter) => {
  const random = createRandom('lessons');
  const required = getChapterLessons(chapter).flatMap(({ id, isOptional }) =>
    isOptional ? [] : id,
  );
  const missed: string[] = [];
  let previous: string[] = [];
  for (let i = 0; i < 30; i += 1) {
    const selfTest = createSelfTest(chapter, missed, previous, random);
    expect(selfTest.map(({ topic }) => topic.lesson)).toEqual(expect.arrayContaining(required));
    previous = listIds(selfTest);
    missed.push(...listIds(selfTest.filter(({ topic }) => topic.lesson === required[0])));
  }
});

test('the course test has no question with two options, and names the weak chapters', () => {
  const selfTest = createSelfTest(null, [], [], createRandom('weak'));
  expect(selfTest.filter(({ options }) => options.length < 3)).toEqual([]);
  const select = (slug: string) =>
    selfTest.filter(({ topic }) => findChapter(slug)?.lessons.includes(topic.lesson));
  const missed = [select('overview')[0], ...select('cap')];
  const answered = selfTest.map((it) => ({ ...it, misses: Number(missed.includes(it)) }));
  expect(listWeakChapters(answered).map(({ chapter, correct }) => [chapter.slug, correct])).toEqual(
    [
      ['cap', 0],
      ['overview', 1],
    ],
  );
});

test('missed questions return at the end, and in later tests until a first try is right', () => {
  const random = createRandom('missed');
  let missed: string[] = [];
  let previous: string[] = [];
  const counts = [3, 0, 0].map((mistakes) => {
    let selfTest = createSelfTest(findChapter('etcd'), missed, previous, random);
    previous = listIds(selfTest);
    const asked: string[] = [];
    for (let next = getCurrentQuestion(selfTest); next; next = getCurrentQuestion(selfTest)) {
      const choice = asked.push(next.id) <= mistakes ? '' : next.answer;
      missed = updateMissed(missed, next, choice);
      selfTest = recordChoice(selfTest, choice, random);
    }
    expect(asked).toEqual([...previous, ...previous.slice(0, mistakes)]);
    return missed.length;
  });
  expect(counts).toEqual([3, 2, 0]);
});

test.each(['', 'null', '{"missed":3}'])('the stored history %j counts as empty', (text) => {
  expect(decode(KEY_KINDS.selfTests, text).value).toBeUndefined();
});
