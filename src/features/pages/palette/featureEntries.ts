/** The palette's entries for features whose buttons are on the home page or in its menu. */

import { FIRST_HOUR } from '../../../content/first-hour/firstHour';
import type { LocalizedText } from '../../../i18n/text';
import { FAILURES_PAGE, OWN_APP_PAGE, PRACTICE_PAGE } from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import { pageMenuTexts } from '../../teaching/page-menu/texts';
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
  { ...PRACTICE_PAGE, id: 'practice' },
];

export const FEATURE_ENTRIES: readonly PaletteEntry[] = [
  ...PAGES.map(
    ({ id, link, buttons, ...entry }): PaletteEntry => ({
      ...entry,
      firstFor: buttons ? `${buttons.en}, ${buttons.ko}`.split(', ') : [],
      id: `feature/${id}`,
      group: 'commands',
      run: ({ navigate }) => navigate(link),
    }),
  ),
  {
    id: 'feature/progress',
    group: 'commands',
    title: { en: pageMenuTexts.en.progress, ko: pageMenuTexts.ko.progress },
    run: ({ store }) => changeView(store, { progressOpen: true }),
  },
];
