/** The palette's search over the shipped course, as on the home page. */

import { SHIPPED_STORIES } from '../../../../../src/content/stories/stories';
import { createAnswerSearch } from '../../../../../src/features/pages/palette/answers/answerSearch';
import { toNotesPages } from '../../../../../src/features/pages/palette/answers/notesPages';
import { GLOSSARY_PAGES } from '../../../../../src/features/pages/palette/answers/passages';
import {
  toLabPage,
  toLessonPage,
} from '../../../../../src/features/pages/palette/answers/scenarioPage';
import {
  mergeResults,
  type SearchResults,
} from '../../../../../src/features/pages/palette/answers/searchResults';
import { toStoryPage } from '../../../../../src/features/pages/palette/answers/storyPage';
import { TABLE_PAGES } from '../../../../../src/features/pages/palette/answers/tablePages';
import { createGestureSearch } from '../../../../../src/features/pages/palette/gestures/gestureSearch';
import gestures from '../../../../../src/features/pages/palette/gestures/gestures.json' with {
  type: 'json',
};
import { buildPaletteEntries } from '../../../../../src/features/pages/palette/paletteEntries';
import {
  type PaletteEntry,
  searchEntries,
} from '../../../../../src/features/pages/palette/paletteEntry';
import { toCatalogEntry } from '../../../../../src/features/session/catalog/catalogEntry';
import { createOrreryStore } from '../../../../../src/store/store';
import labErrors from '../../../../../tools/build/labErrors.json' with { type: 'json' };
import { readRecordedFacts } from '../../../../../tools/build/lessonFacts';
import { readNotes } from '../../../../../tools/build/notes/readNotes';
import { parseScenarioFolder } from '../../../../support/parsedScenarios';
import { readDigest } from '../../../../support/testApp';
import { SHIPPED } from '../../../scenario/shipped/shipped';

export const labs = parseScenarioFolder('public/labs').map(({ scenario }) => scenario);
export const notes = { en: readNotes('en'), ko: readNotes('ko') };
export const findAnswers = createAnswerSearch([
  ...GLOSSARY_PAGES,
  ...TABLE_PAGES,
  ...SHIPPED_STORIES.map(toStoryPage),
  ...labs.map((lab) => toLabPage(lab, labErrors)),
  ...SHIPPED.map((lesson) =>
    toLessonPage(lesson, readRecordedFacts(lesson.id) ?? { steps: [], summary: {}, real: [] }),
  ),
  ...toNotesPages(notes.en, notes.ko),
]);
export const findGestures = createGestureSearch(gestures);
export const store = createOrreryStore({});
const entries = buildPaletteEntries(
  store.getState(),
  SHIPPED.map(toCatalogEntry),
  SHIPPED.map(readDigest),
);

export function findResults(question: string): SearchResults {
  const named = searchEntries(entries, question);
  return mergeResults(named, question, findAnswers(question), findGestures(question));
}

export function findEntries(question: string): PaletteEntry[] {
  const found = findResults(question).entries;
  // The palette keeps each group together.
  return [...new Set(found.map(({ group }) => group))].flatMap((group) =>
    found.filter((entry) => entry.group === group),
  );
}

export function findFirstThree(question: string): PaletteEntry[] {
  return findEntries(question).slice(0, 3);
}

export function listFirstThree(question: string): string[] {
  return findFirstThree(question).map(({ title, detail }) => `${title.en}: ${detail?.en}`);
}
