import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const UNDIVIDED_VIEWPORT_UNIT = /\d[dsl]?v[wh]\b(?! \/ var\(--zoom\))/;

test('style sheets divide every viewport unit by the page zoom, which would otherwise scale it', () => {
  const sheets = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.css'),
  );
  expect(sheets).not.toEqual([]);
  const undivided = sheets.filter((file) =>
    UNDIVIDED_VIEWPORT_UNIT.test(readFileSync(`src/${file}`, 'utf8').replace(/\s+/g, ' ')),
  );
  expect(undivided).toEqual([]);
});
