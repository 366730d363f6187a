/** Suggests the word that a failed console line probably meant. */

import type { Lang } from '../i18n/text';
import { findClosestMatch } from '../sim/base/text/suggest';

const MISTAKES = [
  [/^sh: (\S{4,40}): command not found/m, 'kubectl etcdctl etcdutl'],
  [
    /doesn't have a resource type "(\w{3,40})"/,
    'pods nodes deployments deploy replicasets statefulsets daemonsets jobs cronjobs services endpoints configmaps secrets namespaces events ingresses serviceaccounts',
  ],
] as const;

/** Returns '' if the output has no such error, or no word is close. */
export function suggestSpelling(output: string, lang: Lang): string {
  for (const [error, words] of MISTAKES) {
    const typed = error.exec(output)?.[1];
    const word = typed && findClosestMatch(typed, words.split(' '), 2);
    if (word && word !== typed)
      return { en: `Did you mean ${word}?`, ko: `혹시 ${word}인가요?` }[lang];
  }
  return '';
}

const STARTS_IN_HANGUL = /^\s*\p{Script=Hangul}/u;

/** `kubectl` comes out as `ㅏㅕㅠㄷㅊ시` on a keyboard in Hangul mode. Returns '' for other lines. */
export function suggestKeyboard(line: string, lang: Lang): string {
  if (!STARTS_IN_HANGUL.test(line)) return '';
  return {
    en: 'Your keyboard seems to be in Hangul mode. Switch it to English, and type again.',
    ko: '한글 입력 상태인 것 같아요. 한/영 키를 누르고 다시 입력하세요.',
  }[lang];
}
