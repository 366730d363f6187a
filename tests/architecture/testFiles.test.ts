import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listTestFiles, SLOW_FILES } from '../../tools/test/testFiles';
import { files } from './projectFiles';

test('every Vitest file of the project is in exactly one set that CI runs', () => {
  expect(['fast', 'slow', 'package'].flatMap(listTestFiles).sort()).toEqual(
    files.filter((file) => /\.test\.[cm]?[jt]sx?$/.test(file)).sort(),
  );
});

test('every browser test is in the folder that Playwright reads', () => {
  expect(files.filter((file) => /^(?!tests\/e2e\/).*\.spec\.tsx?$/.test(file))).toEqual([]);
});

test('at most twenty journeys rotate', () => {
  const specs = files
    .filter((file) => file.endsWith('.spec.ts'))
    .map((file) => readFileSync(file, 'utf8'));
  expect(specs.join('\n').match(/^(?!import).*\bROTATING\b/gm).length).toBeLessThanOrEqual(20);
});

test('tests/slowFiles.txt names only files that exist, so a renamed one stays out of npm test', () => {
  expect(SLOW_FILES.filter((file) => !existsSync(file))).toEqual([]);
});
