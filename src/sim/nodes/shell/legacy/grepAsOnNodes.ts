/** Before engine 16, the workstation's grep was more lenient than that of the nodes. */

import { hasMatch } from '../../../base/text/re2';
import type { Options } from '../commands/options';

export const LEGACY_GREP_RULES = {
  groupSeparator: '',
  takesPerlSyntax: ({ has }: Options): boolean => has('P') || has('E'),
  /** Ignores the spaces with which kubectl pads its columns. */
  matchesLine: (...[steps, line, charge]: Parameters<typeof hasMatch>): boolean =>
    hasMatch(steps, line.trimEnd(), charge),
  getExitCode: (hasMatched: boolean, { has }: Options): number => (hasMatched || has('c') ? 0 : 1),
};
