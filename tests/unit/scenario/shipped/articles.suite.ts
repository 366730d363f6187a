import { expect, test } from 'vitest';
import { setPageUrl } from '../../../../src/cli/siteUrl';
import type { Scenario } from '../../../../src/scenario/format/types';
import { escapeHtml } from '../../../../src/viz/escapeHtml';
import { renderLessonPage } from '../../../../tools/build/lessonArticle';
import {
  getLessonFacts,
  readRecordedFacts,
  recordFacts,
} from '../../../../tools/build/lessonFacts';
import { listLessonChanges } from '../../../../tools/codegen/answerChanges';
import { mayRecord, reportChanges } from '../../../support/acceptChanges';
import { getCachedFacts, SHIPPED } from './shipped';

const UPDATE_HINT = `The pages for readers without JavaScript would tell of another run. Renew the record and commit it:
  npm run regenerate`;

async function renewRecords(): Promise<void> {
  const allChanges: string[] = [];
  for (const scenario of SHIPPED) {
    const recorded = readRecordedFacts(scenario.id);
    const current = JSON.parse(JSON.stringify(await getCachedFacts(scenario)));
    const changes = recorded === null ? [] : listLessonChanges(scenario, recorded, current);
    if (mayRecord(changes)) recordFacts(scenario.id, current);
    allChanges.push(...changes);
  }
  reportChanges(allChanges);
}

test('articles: the recorded facts match the runs', async () => {
  if (process.env.UPDATE === '1') await renewRecords();
  for (const scenario of SHIPPED) {
    const facts = await getCachedFacts(scenario);
    expect(readRecordedFacts(scenario.id), UPDATE_HINT).toEqual(JSON.parse(JSON.stringify(facts)));
  }
}, 900_000);

test('articles: a lesson that has changed since the recording is run again', async () => {
  const scenario = SHIPPED.find(({ id }) => id === 'first-election') as Scenario;
  const other = { ...scenario, lesson: scenario.lesson.slice(1) };
  const facts = await getLessonFacts(other);
  expect(facts).toEqual(await getCachedFacts(other));
  expect(facts.steps).toEqual((await getCachedFacts(scenario)).steps.slice(1));
});

test('articles: each has all its text in both languages, collapsed answers, and an absolute image URL', async () => {
  for (const scenario of SHIPPED) {
    const picture = { en: '', ko: '' };
    const site = 'https://example.org/o/';
    const article = { scenario, facts: await getCachedFacts(scenario), picture, sheets: [] };
    const page = setPageUrl(renderLessonPage(article), `${site}s/${scenario.id}/`);
    const questions = scenario.lesson.filter(({ ask, experiment }) => ask || experiment).length;
    expect(page.match(/<details>/g) ?? [], scenario.id).toHaveLength(2 * questions);
    for (const { url } of scenario.summary?.references ?? [])
      expect(page).toContain(escapeHtml(url));
    for (const { lines } of article.facts.real.flat())
      expect(page).toContain(escapeHtml(lines.at(-1)?.text ?? ''));
    // Command lines and their output may contain braces.
    expect(page.replace(/<pre>.*?<\/pre>/gs, ''), scenario.id).not.toMatch(
      /\{\w+(?::[^}]*)?\}|undefined|<p[^>]*><\/p>/,
    );
    expect(page).toContain(`"og:image" content="${site}s/${scenario.id}/card.png"`);
  }
}, 900_000);
