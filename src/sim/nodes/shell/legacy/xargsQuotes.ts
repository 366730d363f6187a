/** Before engine 16, quotes and backslashes were ordinary characters in the input of xargs. */

import type { Options } from '../commands/options';

export function splitLegacyLine(line: string, { has }: Options): string[] {
  return has('I') ? [line] : (line.match(/\S+/g) ?? []);
}
