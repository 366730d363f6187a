/** A shipped guide with any flaw stops the build, even one that a user's guide may have. */

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { afterEach, expect, test, vi } from 'vitest';
import { readShippedGuide } from '../../../src/cli/shippedGuides';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test.each([
  ['a problem', () => '---\nstart: soon\n---\nText', /README\.md:\d+: .*start/],
  ['a warning', (text: string) => `${text}\n![](missing.png)\n`, /README\.md:\d+: .*missing\.png/],
])('a guide with %s is refused with its place', (_, edit, message) => {
  const { readFileSync } = fs;
  vi.spyOn(fs, 'readFileSync').mockImplementation((path, options) =>
    String(path).endsWith('new-user/README.md')
      ? Buffer.from(edit(readFileSync(path, 'utf8')))
      : readFileSync(path, options),
  );
  syncBuiltinESMExports();
  expect(() => readShippedGuide('new-user')).toThrow(message);
});

test("a path that is not a guide's id is refused", () => {
  expect(() => readShippedGuide('new-user/')).toThrow('new-user/ must hold one guide');
});
