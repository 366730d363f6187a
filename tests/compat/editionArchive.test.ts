/** The archive has every edition, and each earlier one still plays. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { listBundledIds, SCENARIOS_DIR } from '../../src/cli/packageFiles';
import { resolveMoment } from '../../src/player/moments';
import {
  type EditionIndex,
  findCurrentEdition,
  findEdition,
} from '../../src/scenario/editions/editions';
import { checkExpectation, getOutcome } from '../../src/scenario/run/outcome';
import { findMatchingVariant, renderNarration } from '../../src/worker/lessons/narration';
import { readRecordedFacts, recordFacts } from '../../tools/build/lessonFacts';
import {
  describeEdition,
  getCopyFile,
  INDEX_FILE,
  toStoredText,
} from '../../tools/codegen/storeEditions';
import { EARLIER_EDITIONS } from '../support/earlierEditions';
import { nightlyUnless } from '../support/nightly';
import { readScenarioFile } from '../support/testApp';
import { drawLesson } from '../unit/scenario/shipped/drawLesson';
import { getCachedFacts, getCachedRun } from '../unit/scenario/shipped/shipped';

const HINT = 'run: npm run revisions';

test.each(listBundledIds(SCENARIOS_DIR))("today's edition of %s is stored", (lesson) => {
  const text = readScenarioFile(lesson);
  const { release: _release, ...edition } = describeEdition(lesson, text);
  expect(findCurrentEdition(lesson), HINT).toMatchObject(edition);
  expect(readFileSync(getCopyFile(lesson), 'utf8') === toStoredText(text), HINT).toBe(true);
});

test('the archive has each earlier edition of the index, and no other', () => {
  const index: EditionIndex = JSON.parse(readFileSync(INDEX_FILE, 'utf8'));
  const listed = Object.entries(index).flatMap(([lesson, editions]) =>
    editions.flatMap(({ id, isCurrent }) => (isCurrent ? [] : `${lesson}.${id}`)),
  );
  expect(EARLIER_EDITIONS.map(({ name }) => name).sort()).toEqual(listed.sort());
});

/** One lesson for each kind of cluster: etcd alone, replicated stores, and Kubernetes. */
const DRAWN_IN_CI = ['first-election', 'cap-side-by-side', 'taints'];

/** CI plays the last edition of each figure. */
const PLAYED_IN_CI = new Map(EARLIER_EDITIONS.map(({ name, scenario }) => [scenario.figure, name]));

describe.each(EARLIER_EDITIONS)('$name', ({ name, lesson, edition, text, scenario }) => {
  test('has changed only in its words', () => {
    const { release: _release, ...described } = describeEdition(lesson, text);
    expect(findEdition(lesson, edition)).toMatchObject(described);
    expect(text === toStoredText(text), HINT).toBe(true);
  });

  const playOptions = nightlyUnless(PLAYED_IN_CI.get(scenario.figure) === name);
  test('meets its expectations, and has its recorded facts', playOptions, async () => {
    const { history, branchOf } = getCachedRun(scenario, scenario.seed);
    expect(history.failure).toBeNull();
    for (const expectation of scenario.expect) {
      const run = branchOf(expectation.branch) ?? history;
      const { eventCount, at = run.getTimeAfterEvents(eventCount) } =
        expectation.at === 'end' ? { eventCount: run.length } : resolveMoment(run, expectation.at);
      const outcome = getOutcome(run.worldAt(eventCount), run.runContext, at);
      expect(checkExpectation(expectation, outcome)).toMatchObject({ ok: true });
    }
    const facts = JSON.parse(JSON.stringify(await getCachedFacts(scenario)));
    if (process.env.UPDATE === '1') recordFacts(name, facts);
    expect(readRecordedFacts(name), 'run: npm run regenerate').toEqual(facts);
    for (const [i, { stop, say, ask }] of scenario.lesson.entries()) {
      expect(resolveMoment(history, stop)).not.toBeNull();
      expect(facts.answers[i] === null).toBe(ask === null);
      const { text: sentence } = findMatchingVariant(say, facts.steps[i]);
      const segments = ['en', 'ko'].flatMap((lang) =>
        renderNarration(sentence[lang], facts.steps[i], lang),
      );
      expect(segments.filter(({ kind }) => kind === 'missing')).toEqual([]);
    }
  });

  test('is drawn without overlaps', nightlyUnless(DRAWN_IN_CI.includes(lesson)), async () => {
    for (const [screen, lang] of [
      ['laptop', 'en'],
      ['phone', 'ko'],
      ['projector', 'en'],
    ]) {
      const steps = await drawLesson(scenario, screen, lang);
      expect(
        steps.flatMap(({ problems }) => problems),
        `${screen}, ${lang}`,
      ).toEqual([]);
    }
  });
});
