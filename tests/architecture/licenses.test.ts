import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { listBundledWorks } from '../../tools/build/viteLicenses';

/** The build asks `listBundledWorks` with all that it has bundled, so what throws here fails the build. */

const root = mkdtempSync(join(tmpdir(), 'orrery-'));
afterAll(() => rmSync(root, { recursive: true }));

function bundle(name: string, license: string, text?: string) {
  const folder = join(root, 'node_modules', name);
  mkdirSync(folder, { recursive: true });
  const manifest = { name, version: '1.0.0', license, repository: 'github:some/body' };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  if (text !== undefined) writeFileSync(join(folder, 'LICENSE'), text);
  return listBundledWorks([join(folder, 'lib/index.js')]).find((work) => work.name === name);
}

test('a bundled package has its entry, with the licence that we choose, its text and its source', () => {
  expect(bundle('@a/b', '(GPL-3.0-only OR MIT)', 'All of it.')).toMatchObject({
    license: 'MIT',
    text: 'All of it.',
    source: 'https://github.com/some/body',
  });
});

test('one whose licence is not allowed, or has no text, is refused by name', () => {
  expect(() => bundle('viral', 'MIT AND GPL-3.0-only', 'All of it.')).toThrow(
    /viral .* not allowed/,
  );
  expect(() => bundle('mute', 'MIT')).toThrow(/mute .* no file/);
});
