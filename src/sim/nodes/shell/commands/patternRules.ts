/** How grep and sed read a pattern, where POSIX differs from JavaScript. */

import { type CommandOrigin, hasCorrection } from '../../../base/kernel/corrections';
import { LEGACY_PATTERN_RULES } from '../legacy/posixPatterns';
import { WORD_EDGES, withoutDigitClass } from '../patterns';

const PATTERN_RULES = {
  /** Of several alternatives, the longest matches, and not the first. */
  prefersLongest: true,
  /** Each line of grep's argument is a pattern. */
  splitPatterns: (text: string): string[] => text.split('\n'),
  /** `\d` is a plain `d`. In sed, an empty pattern repeats the previous one. */
  readPattern: (text: string, previous = ''): string => withoutDigitClass(text) || previous,
  /** `grep -w`: no letter may stand next to the match, which need not begin or end with one itself. */
  toWord: (source: string): string => `${WORD_EDGES.start}(?:${source})${WORD_EDGES.end}`,
};

export function getPatternRules(origin: CommandOrigin): typeof PATTERN_RULES {
  return hasCorrection(origin, 'posixPatterns') ? PATTERN_RULES : LEGACY_PATTERN_RULES;
}
