/** The palette's entries for features whose buttons are on the home page or in its menu. */

import { FIRST_HOUR } from '../../../content/first-hour/firstHour';
import type { LocalizedText } from '../../../i18n/text';
import {
  CLUSTER_PAGE,
  FAILURES_PAGE,
  OWN_APP_PAGE,
  PRACTICE_PAGE,
  STORIES_PAGE,
} from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import { REVIEW_LINK } from '../../session/saved-work/testHistory';
import { headerTexts } from '../../stage/headerTexts';
import { notesTexts } from '../notes/notesTexts';
import { getSectionLink, TERMS_SECTION } from '../notes/sectionLinks';
import { reviewTexts } from '../review/reviewTexts';
import type { PaletteEntry } from './paletteEntry';

interface FeaturePage extends Pick<PaletteEntry, 'id' | 'title' | 'keywords'> {
  readonly link: string;
  /** The words that lead there besides the title, separated by commas. */
  readonly buttons?: LocalizedText;
}

const PAGES: readonly FeaturePage[] = [
  {
    id: 'first-hour',
    title: FIRST_HOUR.title,
    link: FIRST_HOUR.link,
    buttons: {
      en: 'first hour, start the first hour, continue the first hour',
      ko: '첫 1시간 시작하기',
    },
  },
  {
    ...OWN_APP_PAGE,
    id: 'own-app',
    keywords: 'manifests kustomize calls 매니페스트 호출',
    buttons: { en: 'own app, your app, edit manifests, paste yaml', ko: '매니페스트 편집' },
  },
  {
    ...FAILURES_PAGE,
    id: 'failures',
    buttons: { en: 'failures, down, who is down, who is down?', ko: '장애' },
  },
  { ...CLUSTER_PAGE, id: 'home', buttons: { en: 'home', ko: '홈' } },
  { ...STORIES_PAGE, id: 'stories', buttons: { en: 'examples', ko: '예제' } },
  { ...PRACTICE_PAGE, id: 'practice' },
  {
    id: 'terms',
    title: { en: notesTexts.en.terms, ko: notesTexts.ko.terms },
    link: getSectionLink(TERMS_SECTION),
    keywords: 'glossary 용어집',
  },
  {
    id: 'review',
    title: { en: reviewTexts.en.review, ko: reviewTexts.ko.review },
    link: REVIEW_LINK,
  },
];

export const FEATURE_ENTRIES: readonly PaletteEntry[] = [
  ...PAGES.map(
    ({ id, link, buttons, ...entry }): PaletteEntry => ({
      ...entry,
      firstFor: [
        entry.title.en,
        entry.title.ko,
        ...(buttons ? `${buttons.en}, ${buttons.ko}`.split(', ') : []),
      ],
      id: `feature/${id}`,
      group: 'commands',
      run: ({ navigate }) => navigate(link),
    }),
  ),
  {
    id: 'feature/progress',
    group: 'commands',
    title: { en: headerTexts.en.progress, ko: headerTexts.ko.progress },
    run: ({ store }) => changeView(store, { progressOpen: true }),
  },
];
