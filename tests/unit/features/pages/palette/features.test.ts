/** Search finds Orrery's own features by the words on their buttons. */

import { expect, test } from 'vitest';
import { buildPaletteEntries } from '../../../../../src/features/pages/palette/paletteEntries';
import { searchEntries } from '../../../../../src/features/pages/palette/paletteEntry';
import { createOrreryStore } from '../../../../../src/store/store';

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
