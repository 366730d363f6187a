/** Before engine 16, grep and sed read their patterns much as JavaScript does, `\d` included. */

export const LEGACY_PATTERN_RULES = {
  prefersLongest: false,
  splitPatterns: (text: string): string[] => [text],
  readPattern: (text: string): string => text,
  toWord: (source: string): string => `\\b(?:${source})\\b`,
};
