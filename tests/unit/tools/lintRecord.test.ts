import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { planLint } from '../../../tools/test/lintRecord';

test('a file is linted until it has been accepted as it is, with the same settings', () => {
  const root = mkdtempSync(join(tmpdir(), 'orrery-lint-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string) => writeFileSync(join(root, file), text);
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  write('.gitignore', 'node_modules');
  for (const file of ['a.ts', 'b.ts', 'c.ts']) write(file, '1');

  const first = planLint(root);
  expect(first.paths).toEqual(['.']);
  write('b.ts', 'edited during the check');
  first.recordSuccess();
  write('c.ts', 'edited later');
  write('d.ts', '1');
  const changed = ['./b.ts', './c.ts', './d.ts', 'biome.json'];
  expect(planLint(root).paths.toSorted()).toEqual(changed);
  // That check has failed, so it has recorded nothing.
  expect(planLint(root).paths.toSorted()).toEqual(changed);

  planLint(root).recordSuccess();
  expect(planLint(root).paths).toEqual(['biome.json']);
  write('biome.json', '{}');
  expect(planLint(root).paths).toEqual(['.']);
});
