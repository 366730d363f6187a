import { expect } from 'vitest';
import { readRecorded } from './recorded';

/**
 * Returns a function that compares a result with its entry in an `expected.json`. `kept` lists what
 * must not be lost, such as working commands and JSON fields, and may grow. Everything else must be
 * as it was recorded.
 */
export function createRecordingMatcher(file: string) {
  const expected = readRecorded<Record<string, { kept?: string[] }>>(file);
  return (name: string, { kept = [], ...found }: Record<string, unknown>): void => {
    const { kept: keptBefore = [], ...recorded } = expected[name] ?? expect.fail(name);
    expect(kept).toEqual(expect.arrayContaining(keptBefore));
    expect(found).toEqual(recorded);
  };
}
