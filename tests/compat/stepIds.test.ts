import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { listBundledIds } from '../../src/cli/packageFiles';
import { getLessonLink } from '../../src/features/catalog/lessonPath';
import { findLinkTarget } from '../../src/features/links/olderLinks';
import { resolveLink } from '../../src/features/links/resolveLink';
import { toPreviewUrl } from '../../src/features/links/sharedLink';
import { parseLink } from '../../src/protocols/link/link';
import { listNumberedSteps, NUMBERED_STEPS } from '../../src/protocols/link/numberedSteps';
import { followRedirects, STEP_REDIRECTS } from '../../src/protocols/link/stepIds';
import { listStepIds } from '../../src/scenario/stepIds';
import type { Scenario } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';
import type { Library } from '../../src/store/services/library';
import { createTestLibrary } from '../support/testApp';
import { followLink } from './page';

const SHIPPED_IDS_FILE = 'tests/compat/shippedStepIds.json';
const library = createTestLibrary(...listBundledIds());
const lessons = (await Promise.all(listBundledIds().map(library.find))).flatMap((s) => s ?? []);
const currentIds = lessons.flatMap((lesson) =>
  listStepIds(lesson).map((id) => `${lesson.id}/${id}`),
);
const readShippedIds = (): string[] => JSON.parse(readFileSync(SHIPPED_IDS_FILE, 'utf8'));

/** Returns `LESSON/ID` of the step that a link opens, and the notice. */
async function openStep(hash: string, from: Library = library) {
  const { place, openOptions } = await resolveLink(await parseLink(hash), hash, from);
  if (place.page !== 'lesson' || openOptions === null) throw new Error(`${hash} opens no lesson`);
  const { scenario } = openOptions.input;
  return { step: `${scenario.id}/${listStepIds(scenario)[place.step]}`, notice: place.notice };
}

function findCurrentId(key: string): string {
  const [lesson = '', id = ''] = key.split('/');
  const moved = currentIds.includes(key) ? null : followRedirects({ lesson, id }, STEP_REDIRECTS);
  return moved === null ? key : `${moved.lesson}/${moved.id}`;
}

test('every step of a shipped lesson has an id', () => {
  expect(currentIds.filter((key) => key.endsWith('/undefined'))).toEqual([]);
});

test('the list of shipped step ids has every current one', () => {
  // The list only grows.
  const all = [...new Set([...readShippedIds(), ...currentIds])].sort();
  if (process.env.UPDATE === '1')
    writeFileSync(SHIPPED_IDS_FILE, `${JSON.stringify(all, null, 2)}\n`);
  expect(readShippedIds(), 'run: npm run regenerate').toEqual(all);
});

test('a step id that was shipped still exists or has a redirect', () => {
  const lost = readShippedIds().filter((key) => !currentIds.includes(findCurrentId(key)));
  expect(lost, 'keep the id, or add to STEP_REDIRECTS in src/protocols/link/stepIds.ts').toEqual(
    [],
  );
});

test('the table of step numbers is frozen', () => {
  expect(createHash('sha256').update(JSON.stringify(NUMBERED_STEPS)).digest('hex')).toBe(
    '0663025773df7d2c3e56ab0bb2ef043acc7854d94ed57aba906ee8351a0ae177',
  );
});

test.each(Object.keys(NUMBERED_STEPS))(
  'every n, step and s of %s opens its step',
  async (lesson) => {
    for (const [i, { label, id }] of listNumberedSteps(lesson).entries())
      for (const query of [`n=${label}`, `step=${i + 1}`, `step=${i + 1}&e=8`, `s=${id}`]) {
        const { step, notice } = await openStep(`#/s/${lesson}?${query}`);
        expect(step).toBe(findCurrentId(`${lesson}/${id}`));
        if (step === `${lesson}/${id}` && query !== `step=${i + 1}`) expect(notice).toBeNull();
      }
  },
);

describe('after a lesson is rewritten', () => {
  const original = lessons.find(({ id }) => id === 'first-election') as Scenario;
  const steps = original.lesson.filter(({ id }) => id !== 'late-votes');
  const rewritten = { ...original, lesson: [...steps.slice(-1), ...steps.slice(0, -1)] };
  const newLibrary = { ...library, find: async () => rewritten };

  test.each(['n=3', 'step=4&e=8', 'n=3&s=majority', 's=majority'])(
    '%s opens the same step',
    async (query) => {
      expect(await openStep(`#/s/first-election?${query}`, newLibrary)).toEqual({
        step: 'first-election/majority',
        notice: null,
      });
    },
  );

  test('progress that was stored with or without an id resumes at the same step', async () => {
    const visit = { lesson: 'first-election', step: 3, isFinished: false };
    for (const stored of [visit, { ...visit, step: 1, stepId: 'majority' }])
      expect(await openStep(getLessonLink('first-election', [stored]), newLibrary)).toEqual({
        step: 'first-election/majority',
        notice: null,
      });
  });

  test.each(['n=4', 'n=4&s=late-votes'])('%s says that its step is gone', async (query) => {
    expect((await openStep(`#/s/first-election?${query}`, newLibrary)).notice).toEqual({
      kind: 'adjusted',
      adjustments: [{ part: 's', requested: 'late-votes', used: '4' }],
    });
  });

  test('redirects lead to the replacement, even in another lesson, and say so', async () => {
    const redirects = {
      'first-election/late-votes': 'first-election/gone-too',
      'first-election/gone-too': 'split-vote/new-term',
    };
    for (const current of [rewritten, null])
      expect(
        await findLinkTarget('first-election', { number: '4' }, current, library, redirects),
      ).toMatchObject({
        route: { id: 'split-vote' },
        view: { stepId: 'new-term' },
        note: { reason: 'replacedStep' },
      });
  });
});

test('a shared link has the number and the id of its step, and keeps its preview page', async () => {
  const [shared] = await followLink('#/s/first-election?s=election-timeout');
  expect(shared).toBe('#/s/first-election?n=2&s=election-timeout');
  expect(toPreviewUrl(`https://a.org/${shared}`)).toBe(
    'https://a.org/s/first-election/?n=2&s=election-timeout',
  );
});

test.each([
  ['a', 'step 1 already has the id "a"'],
  ['summary', `"summary" is the id of the lesson's summary`],
])('a second step cannot have the id %s', (id, message) => {
  const parsed = parseScenario(`apiVersion: orrery/v1
kind: Scenario
metadata: { name: ids, title: Ids }
lesson: [{ id: a, stop: 1s, say: One. }, { id: ${id}, stop: 2s, say: Two. }]`);
  expect(parsed).toMatchObject({ problems: [{ path: 'lesson[1].id', message }] });
});
