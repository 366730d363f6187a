import { useOrreryState } from '../../../hooks/useOrrery';

export const pageMenuTexts = {
  en: {
    search: 'Search',
    otherLang: '한국어',
    label: 'More',
    theme: 'Theme',
    light: 'Light',
    dark: 'Dark',
    projector: 'Projector',
    keys: 'Keyboard shortcuts',
    open: 'Open a file…',
    progress: 'Export or import progress…',
    classroom: 'Use offline, or download…',
  },
  ko: {
    search: '검색',
    otherLang: 'English',
    label: '더 보기',
    theme: '테마',
    light: '밝게',
    dark: '어둡게',
    projector: '프로젝터',
    keys: '단축키',
    open: '파일 열기…',
    progress: '진도 내보내기, 가져오기…',
    classroom: '오프라인으로 쓰기, 내려받기…',
  },
};

export function usePageMenuTexts(): typeof pageMenuTexts.en {
  return pageMenuTexts[useOrreryState(({ view }) => view.lang)];
}
