/** The texts of the site's entries in the header's menu. */

export const headerTexts = {
  en: {
    theme: 'Theme',
    keys: 'Keyboard shortcuts',
    open: 'Open a file…',
    progress: 'Export or import progress…',
    classroom: 'Use offline, or download…',
  },
  ko: {
    theme: '테마',
    keys: '단축키',
    open: '파일 열기…',
    progress: '진도 내보내기, 가져오기…',
    classroom: '오프라인으로 쓰기, 내려받기…',
  },
};
