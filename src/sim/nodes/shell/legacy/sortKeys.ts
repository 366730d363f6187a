/** Before engine 16, every key of sort took the global options, and -u compared whole lines. */

import type { Options } from '../commands/options';

export const LEGACY_SORT_RULES = {
  chooseModifiers: (own: string[], global: string[]): string[] => [...own, ...global],
  getTieBreakDirection({ has }: Options, firstKeyModifiers?: ReadonlySet<string>): number {
    if (has('s')) return 0;
    return firstKeyModifiers?.has('r') ? -1 : 1;
  },
};
