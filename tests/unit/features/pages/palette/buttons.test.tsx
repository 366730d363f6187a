// @vitest-environment happy-dom

/** Search finds each button that the header, Share, the stage's bar and the instructors' page draw. */

import { expect, test } from 'vitest';
import { RunHeader } from '../../../../../src/features/pages/explore/RunHeader';
import InstructorsPage from '../../../../../src/features/pages/instructors/InstructorsPage';
import { buildPaletteEntries } from '../../../../../src/features/pages/palette/paletteEntries';
import {
  FIRST_RESULTS,
  type PaletteEntry,
  searchEntries,
} from '../../../../../src/features/pages/palette/paletteEntry';
import { toTermKey } from '../../../../../src/features/pages/palette/spellings';
import { StageBar } from '../../../../../src/features/stage/StageBar';
import ShareDialog from '../../../../../src/features/tools/share/ShareDialog';
import { LANGS } from '../../../../../src/i18n/text';
import { changeView, createOrreryStore } from '../../../../../src/store/store';
import { mountApp } from '../../../../support/mountApp';

/** They lead home, to search itself, and out of a dialog. */
const UNSEARCHED = ['Orrery', 'Search', '검색', 'Close', '닫기'];

// Search leaves out the present language and theme.
const entries = [
  { lang: 'en', theme: 'light' } as const,
  { lang: 'ko', theme: 'dark' } as const,
].map((view) => buildPaletteEntries(createOrreryStore(view).getState(), []));

function isFound(label: string): boolean {
  const key = toTermKey(label);
  const isNamed = ({ title, firstFor = [] }: PaletteEntry) =>
    [title.en, title.ko, ...firstFor].some((name) => toTermKey(name).includes(key));
  return entries.some((list) => searchEntries(list, label).slice(0, FIRST_RESULTS).some(isNamed));
}

const Nothing = () => null;

test('each button is found by its words, in both languages, from a page without a run', async () => {
  const { container, store, find, settle } = await mountApp(
    <>
      <RunHeader />
      <StageBar hasDock hasViews isShort={false} isHeightLimited={false} />
      <ShareDialog parts={{ ExportList: Nothing, StoryExport: Nothing, AddToTalk: Nothing }} />
      <InstructorsPage />
    </>,
    '#/s/two-nodes',
    'two-nodes',
  );
  await find('.share-actions');
  for (const menu of container.querySelectorAll('details')) menu.querySelector('summary')?.click();
  for (const lang of LANGS) {
    changeView(store, { lang });
    await settle();
    const labels = [...container.querySelectorAll('a, button')].map((control) =>
      (control.getAttribute('aria-label') ?? control.textContent).replace('→', '').trim(),
    );
    expect(labels.length).toBeGreaterThan(60);
    expect
      .soft(labels.filter((label) => !UNSEARCHED.includes(label) && !isFound(label)))
      .toEqual([]);
  }
});
