import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { pageOf } from '../../scripts/lessonArticle';
import { factsIn, factsOf, RECORD, recorded } from '../../scripts/lessonFacts';
import type { Scenario } from '../../src/scenario/types';
import { SHIPPED, told } from './shipped';

const RENEW = `The pages for readers without JavaScript would tell of another run. Renew the record and commit it:
  npm run regenerate`;

function factsNow(scenario: Scenario) {
  const { history, branchOf } = told(scenario, scenario.seed);
  return factsIn(scenario, history, branchOf);
}

test('articles: the facts on record are those of the runs', () => {
  const lines = SHIPPED.map((scenario) => JSON.stringify(factsNow(scenario)));
  if (process.env.UPDATE === '1') writeFileSync(RECORD, `${lines.join('\n')}\n`);
  expect(recorded(), RENEW).toEqual(lines.map((line) => JSON.parse(line)));
}, 900_000);

test('articles: a lesson that has changed since the record is run', async () => {
  const scenario = SHIPPED.find(({ id }) => id === 'first-election') as Scenario;
  const other = { ...scenario, lesson: scenario.lesson.slice(1) };
  const facts = await factsOf(other, recorded());
  expect(facts).toEqual(factsNow(other));
  expect(facts.steps).toEqual(factsNow(scenario).steps.slice(1));
});

test('articles: each has all its words in both languages, its answers folded, and a whole address of its picture', () => {
  for (const scenario of SHIPPED) {
    const picture = { en: '', ko: '' };
    const site = 'https://example.org/o/';
    const page = pageOf({ scenario, facts: factsNow(scenario), picture, site, sheets: [] });
    const questions = scenario.lesson.filter(({ ask }) => ask !== null).length;
    expect(page.match(/<details>/g) ?? [], scenario.id).toHaveLength(2 * questions);
    expect(page, scenario.id).not.toMatch(/\{\w+(?::[^}]*)?\}|undefined|<p[^>]*><\/p>/);
    expect(page).toContain(`"og:image" content="${site}s/${scenario.id}/card.png"`);
  }
}, 900_000);
