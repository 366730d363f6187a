/** A student who takes only the core meets no term that is left to an optional lesson. */

import { expect, test } from 'vitest';
import {
  CORE_CHAPTERS,
  listCoreLessons,
} from '../../../../../src/features/session/catalog/lessonPath';
import { listStepSentences } from '../../../../../src/scenario/format/stepTexts';
import { SHIPPED } from '../../../scenario/shipped/shipped';

/** Terms of optional lessons that the core uses in their everyday sense. */
const EVERYDAY_WORDS = [
  'backup',
  'event',
  'load balancer',
  'promote',
  'restore',
  'seat',
  'timestamp',
];
/** Terms that a core lesson explains in passing, without listing them in its summary. */
const EXPLAINED_IN_PASSING = {
  'cluster-components': ['Deployment'],
  'cap-side-by-side': ['stale read'],
  feasible: ['taint'],
};

const CORE = CORE_CHAPTERS.flatMap(listCoreLessons).map((id) => SHIPPED.find((it) => it.id === id));
const OPTIONAL = SHIPPED.filter((lesson) => !CORE.includes(lesson));

const listTerms = ({ summary }) => (summary?.terms ?? []).map(({ en }) => en);
const mentions = (text, term) =>
  new RegExp(`\\b${term.replace(/[^\w ]/g, '\\$&')}(e?s)?\\b`, /[A-Z]/.test(term) ? '' : 'i').test(
    text,
  );

/** A step's sentences, its question and the options, without names and commands in backticks. */
function listProse(step) {
  const options = (step.ask?.options ?? []).flatMap(({ text, because }) => [text, because]);
  return [...listStepSentences(step), step.ask?.question, step.ask?.because, ...options].flatMap(
    (text) => text?.en.replace(/`.*?`|\{.*?\}/g, '…') ?? [],
  );
}

function findUntaughtTerms(lessons) {
  const taught = [...EVERYDAY_WORDS];
  return lessons.flatMap((scenario) => {
    taught.push(...listTerms(scenario), ...(EXPLAINED_IN_PASSING[scenario.id] ?? []));
    const prose = scenario.lesson.flatMap(listProse);
    return [...new Set(OPTIONAL.flatMap(listTerms))]
      .filter((term) => !taught.some((known) => mentions(known, term)))
      .flatMap((term) => {
        const use = prose.find((text) => mentions(text, term));
        return use ? `${scenario.id} needs "${term}": ${use}` : [];
      });
  });
}

test('a term of an optional lesson appears in the core only once the core has taught it', () => {
  expect(findUntaughtTerms(CORE), 'explain the term, and add it to summary.terms').toEqual([]);
});

test('such a term is found in a lesson that does not teach it', () => {
  const lesson = [{ say: [{ text: { en: 'The pod waits in backoffQ.' } }] }];
  expect(findUntaughtTerms([{ id: 'mine', lesson }])).toEqual([
    'mine needs "backoffQ": The pod waits in backoffQ.',
  ]);
});

test('no step of the core refers to an optional lesson', () => {
  const steps = JSON.stringify(CORE.map(({ lesson }) => lesson.flatMap(listProse)));
  const named = OPTIONAL.filter(
    ({ id, title }) => steps.includes(`“${title.en}`) || steps.includes(`#/s/${id}`),
  );
  expect(named.map(({ id }) => id)).toEqual([]);
});
