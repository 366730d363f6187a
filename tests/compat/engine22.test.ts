/** What users kept from engine 22. `e2e/keptStories.spec.ts` has the cases that need a page. */

import { expect, onTestFinished, test } from 'vitest';
import { parseProgressFile } from '../../src/features/progress-file/progressFile';
import { parseLink } from '../../src/protocols/link/link';
import { getStagePanel } from '../../src/store/panelSelectors';
import { getUserActions } from '../../src/store/store';
import { createTestLibrary } from '../support/testApp';
import { runScript } from './commandLine';
import { openLink } from './page';
import { RECORDED_DIR, readRecorded, readRecordedText } from './recorded';
import { createRecordingMatcher } from './recordingMatcher';

const DOCUMENTS = `${RECORDED_DIR}/engine-22/documents`;
const expectRecorded = createRecordingMatcher('engine-22/expected.json');
const links = readRecorded<{ name: string; link: string; paths?: string[] }[]>(
  'engine-22/links.json',
).map((entry) => ({ ...entry, link: entry.link.replace(/&[chkw]=[^&]*/g, '') }));

test.each(links.filter(({ paths }) => paths))(
  'touches keep their times and effects: $name',
  async ({ name, link, paths = [] }) => {
    const { stdout } = await runScript('sim', [link, '--json']);
    const { scenario, seed, failure, outcome } = JSON.parse(stdout);
    // `--json` has no actions, so they are read from the link that `--link` writes again.
    const { view } = (await parseLink((await runScript('sim', [link, '--link'])).stdout)).link;
    const touches = (view.actions as unknown[][])
      .map(([wait, action]) => `+${wait} ${action}`)
      .join(', ');
    const found: Record<string, unknown> = { scenario, seed, failure, touches };
    if (name === 'continued') found.startEngine = String(view.startEngine);
    for (const path of paths)
      found[path] = path.split('.').reduce((value, key) => value?.[key], outcome);
    expectRecorded(`touches: ${name}`, found);
  },
);

test('a story keeps the components that its sender opened', async () => {
  const { link } = links.find(({ name }) => name === 'components') ?? expect.fail('no link');
  const { story } = (await parseLink(link)).link.view;
  expect(story?.views.map(({ at, panel }) => `${at / 1e6} ${panel}`)).toEqual([
    '0 loops',
    '45 placement',
    '48 gates',
    '54 provider',
  ]);
});

test('a link to a moment keeps its time, touches and open component', async () => {
  const { link } = links.find(({ name }) => name === 'moment') ?? expect.fail('no link');
  const { store, session } = await openLink(link, createTestLibrary('try-cluster'));
  onTestFinished(session.close);
  const state = store.getState();
  expect(state).toMatchObject({ place: { notice: null }, instant: { at: 63_000_001 } });
  expect([getUserActions(state).length, getStagePanel(state)?.name]).toEqual([7, 'provider']);
});

test('a lesson with gestures meets its expectations, and keeps both languages', async () => {
  const name = 'document: a lesson in two languages';
  const file = `${DOCUMENTS}/gestures.yaml`;
  const { exit } = await runScript('sim', [file]);
  let printed = '';
  for (const lang of ['en', 'ko'])
    printed += (await runScript('sim', [file, '--lesson', lang])).stdout;
  const texts =
    readRecorded<Record<string, { kept: string[] }>>('engine-22/expected.json')[name]?.kept;
  expectRecorded(name, { exit, kept: texts?.filter((text) => printed.includes(text)) });
});

test('a document with addable nodes and carriesTraffic meets its expectations', async () => {
  const { exit } = await runScript('sim', [`${DOCUMENTS}/cloud.yaml`]);
  expectRecorded('document: addable nodes and carriesTraffic', { exit });
});

test("a progress file keeps a chapter's picture, the lessons and the first hour", () => {
  const text = readRecordedText('engine-22/progress.json');
  const { lessons, talks } = JSON.parse(text);
  expect(parseProgressFile(text)).toMatchObject({ progress: lessons, talks });
});
