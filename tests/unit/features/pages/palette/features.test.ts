/** Search finds Orrery's own features by the words on their buttons. */

import { expect, test, vi } from 'vitest';
import { buildPaletteEntries } from '../../../../../src/features/pages/palette/paletteEntries';
import {
  type PaletteContext,
  searchEntries,
} from '../../../../../src/features/pages/palette/paletteEntry';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import { partial } from '../../../../support/partial';

const entries = buildPaletteEntries(createOrreryStore({}).getState(), []);

test.each([
  ['first hour', 'feature/first-hour'],
  ['Start the first hour', 'feature/first-hour'],
  ['첫 1시간', 'feature/first-hour'],
  ['export progress', 'feature/progress'],
  ['진도 가져오기', 'feature/progress'],
  ['your own app', 'feature/own-app'],
  ['down', 'feature/failures'],
  ['Failures', 'feature/failures'],
  ['practice', 'feature/practice'],
  ['use offline', 'classroom-file'],
  ['open a file', 'open'],
  ['keyboard shortcuts', 'command/help'],
  ['for instructors', 'instructors'],
])('%s finds %s first', (words, id) => {
  expect(searchEntries(entries, words)[0]?.id).toBe(id);
});

test.each([
  ['timeline', 'course', '#/s/playground', { timelineOpen: true }],
  ['timeline', 'stage', undefined, { timelineOpen: true }],
  ['embed', 'lesson', undefined, { shareOpen: true }],
  ['handout, video', 'stage', '#/s/cluster-components', { shareOpen: 'print' }],
])('%s, chosen on the page %s, opens %s', async (words, page, link, view) => {
  const store = createOrreryStore({});
  store.setState(partial<State>({ place: { page } }));
  const open = vi.fn(async (_hash: string) => undefined);
  searchEntries(entries, words)[0]?.run(partial<PaletteContext>({ store, address: { open } }));
  await vi.waitFor(() => expect(store.getState().view).toMatchObject(view));
  expect(open.mock.calls[0]?.[0]).toBe(link);
});
