/** Suggests the word that a failed console line probably meant. */

import type { Lang } from '../i18n/text';
import { findClosestMatch } from '../sim/text/suggest';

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
      return lang === 'ko' ? `혹시 ${word}인가요?` : `Did you mean ${word}?`;
  }
  return '';
}
