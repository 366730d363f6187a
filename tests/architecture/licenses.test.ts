/** The build passes every bundled module to `listBundledWorks`, so an error here fails the build. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { listBundledWorks } from '../../tools/build/viteLicenses';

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

test('a bundled package is listed with the chosen license, its text and its source', () => {
  expect(bundle('@a/b', '(GPL-3.0-only OR MIT)', 'All of it.')).toMatchObject({
    license: 'MIT',
    text: 'All of it.',
    source: 'https://github.com/some/body',
  });
});

test('a package whose license is not allowed, or has no text, is rejected by name', () => {
  expect(() => bundle('viral', 'MIT AND GPL-3.0-only', 'All of it.')).toThrow(
    /viral .* not allowed/,
  );
  expect(() => bundle('mute', 'MIT')).toThrow(/mute .* no file/);
});
