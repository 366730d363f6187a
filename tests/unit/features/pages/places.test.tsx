// @vitest-environment happy-dom

/** Each page belongs to one place, and whatever can be studied is close to the home page. */

import { readdirSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import CoursePage from '../../../../src/features/pages/course/CoursePage';
import PracticePage from '../../../../src/features/pages/course/PracticePage';
import { resolveLink } from '../../../../src/features/session/links/resolveLink';
import { PlaceLinks } from '../../../../src/features/session/places/PlaceLinks';
import { getCurrentPlace } from '../../../../src/features/session/places/places';
import type { Orrery } from '../../../../src/hooks/useOrrery';
import { parseLink } from '../../../../src/protocols/link/link';
import type { Library } from '../../../../src/store/services/library';
import { createOrreryStore, type State, type Store } from '../../../../src/store/store';
import { waitUntil } from '../../../support/controls';
import { partial } from '../../../support/partial';
import { renderAlone } from '../../../support/renderAlone';

vi.mock('../../../../src/features/session/catalog/shippedLabs', async () => {
  const fs = await import('node:fs');
  const guides = fs.readdirSync('public/guides').map((id) => ({ id, title: { en: id, ko: id } }));
  return { ...(await import('../../../support/labEntries')), GUIDE_ENTRIES: guides };
});

afterEach(() => vi.unstubAllGlobals());

function listIds(folder: string): string[] {
  return readdirSync(`public/${folder}`).map((file) => file.replace('.yaml', ''));
}

const LESSONS = listIds('scenarios');
const library = partial<Library>({
  list: async () => LESSONS.map((id) => ({ id, title: { en: id, ko: id }, minutes: 1 })),
  loadDigests: async () => [],
});

async function openAddress(hash: string): Promise<Store> {
  const store = createOrreryStore({});
  const { place } = await resolveLink(await parseLink(hash), hash, library);
  store.setState({ place });
  return store;
}

test.each([
  ['Live cluster', ['', 'own-app', 'why-pending', 'stories', 'course/examples']],
  ['Notes', ['notes', 'notes/terms', 'course/terms']],
  ['Course', ['course', 'talk/first-hour', 'talk/first-hour/3', 'review/etcd', 'self-test/missed']],
  ['Practice', ['levels', 'labs', 'lab/restore-etcd', 'exam', 'hard-way', 'assignment/1.x']],
  ['For instructors', ['instructors', 'build', 'talk', 'talk/first-hour-50', 'assign', 'grade']],
])('%s has the addresses %j', async (title, paths) => {
  for (const path of paths) {
    const state = (await openAddress(`#/${path}`)).getState();
    expect(state.place, path).toMatchObject({ notice: null });
    expect(getCurrentPlace(state).title.en, path).toBe(title);
  }
});

test.each([
  ['#/course/examples', { page: 'stories' }],
  ['#/course/terms?lang=ko', { page: 'notes', section: 'terms' }],
])('%s opens the list at its new place', async (hash, place) => {
  expect((await openAddress(hash)).getState().place).toMatchObject(place);
});

test.each([
  ['Live cluster', [], undefined],
  ['Course', [{}], undefined],
  ['Notes', [{}], { notesSection: 'pacelc' }],
])('a run on the stage can belong to %s', (title, lesson, whatIf) => {
  const state = partial<State>({
    place: { page: 'stage', ...(whatIf && { whatIf }) },
    run: { input: { scenario: { lesson } } },
  });
  expect(getCurrentPlace(state).title.en).toBe(title);
});

/** The links that a page shows without a press on a menu or a fold. */
async function listLinks(hash: string): Promise<string[]> {
  const isCourse = hash.startsWith('#/course');
  const Page = hash === '#/' ? PlaceLinks : isCourse ? CoursePage : PracticePage;
  const orrery = partial<Orrery>({ store: await openAddress(hash), library });
  const { container } = renderAlone(<Page />, orrery);
  if (isCourse) await waitUntil(() => expect(container.querySelector('.stops')).not.toBeNull());
  return [...container.querySelectorAll('a')]
    .filter((anchor) => anchor.closest('details:not([open])') === null)
    .map((anchor) => anchor.getAttribute('href')?.split('?')[0] ?? '');
}

test('each place is one press from home, and each lesson, level, lab and guide at most three', async () => {
  vi.stubGlobal('fetch', () => new Promise(() => {}));
  const reached = new Set(await listLinks('#/'));
  expect([...reached]).toEqual(['#/', '#/notes', '#/course', '#/levels', '#/instructors']);
  const opened = new Set<string>();
  for (const _press of [2, 3])
    for (const hash of [...reached]) {
      if (!/^#\/(course|levels|labs)/.test(hash) || opened.has(hash)) continue;
      opened.add(hash);
      for (const link of await listLinks(hash)) reached.add(link);
    }
  const all = [
    ...LESSONS.map((id) => `#/s/${id}`),
    ...[...listIds('labs'), ...listIds('guides')].map((id) => `#/lab/${id}`),
  ];
  expect(all.filter((link) => !reached.has(link))).toEqual([]);
});
