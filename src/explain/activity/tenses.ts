/** Changes the tense of the verbs that actions and activities use. */

import type { Lang } from '../../i18n/text';

const IRREGULAR_VERBS: ReadonlyMap<string, string> = new Map([
  ...['cut', 'let', 'read', 'set', 'shut'].map((verb) => [verb, verb] as const),
  ['apply', 'applied'],
  ['begin', 'began'],
  ['retry', 'retried'],
  ['try', 'tried'],
  ['bind', 'bound'],
  ['choose', 'chose'],
  ['find', 'found'],
  ['see', 'saw'],
  ['tell', 'told'],
  ['win', 'won'],
  ['become', 'became'],
  ['step', 'stepped'],
  ['commit', 'committed'],
  ['deny', 'denied'],
  ['lose', 'lost'],
  ['do', 'did'],
  ['make', 'made'],
  ['send', 'sent'],
  ['stop', 'stopped'],
  ['drop', 'dropped'],
  ['write', 'wrote'],
]);

/** An action's English phrase is an imperative, or the new value of a setting: `preVote off`. */
export function toPastTense(phrase: string): string {
  if (/^\w+ (on|off)( at .*)?$/.test(phrase)) return `turned ${phrase}`;
  const [, node, command] = /^(\S+): (systemctl .*)/.exec(phrase) ?? [];
  if (command !== undefined) return `ran ${command} on ${node}`;
  return phrase.replace(
    /^\w+/,
    (verb) => IRREGULAR_VERBS.get(verb) ?? `${verb}${verb.endsWith('e') ? 'd' : 'ed'}`,
  );
}

const KOREAN_ENDINGS = Object.entries({
  했: '해',
  됐: '돼',
  냈: '내',
  었: '어',
  았: '아',
  였: '여',
  렸: '려',
  났: '나',
  췄: '춰',
});

/** Changes the verbs of a template that has no subject. */
export function toPresentTense(template: string, lang: Lang, isPlural = false): string {
  if (lang === 'ko')
    return KOREAN_ENDINGS.reduce(
      (text, [past, now]) => text.replaceAll(`${past}어요`, `${now}요`),
      template,
    );
  return template.replace(/(^|and |so it |; \S+ )(\w+)/g, (whole, before: string, verb: string) => {
    const irregular = [...IRREGULAR_VERBS].find(([, past]) => past === verb)?.[0];
    if (irregular === undefined && !verb.endsWith('ed')) return whole;
    const stem =
      irregular ??
      verb
        .replace(/((?<!pe)at|let|out|ot|ais|[vzg]|al|im|um|ir|as|gre)ed$/, '$1e')
        .replace(/ed$/, '');
    if (isPlural) return before + stem;
    return `${before}${stem.replace(/y$/, 'ie').replace(/(ch|sh|ss|o)$/, '$1e')}s`;
  });
}
