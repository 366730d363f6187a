import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import {
  checkWritable,
  checkWritableFolder,
  enterCallerFolder,
  formatSimCommand,
  quoteShellWord,
} from '../../../src/cli/paths';

const checkout = process.cwd();
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'orrery-')));

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

describe("the caller's folder", () => {
  function getEnteredFolder(script: string, packageDir: string, cwd = checkout) {
    vi.stubEnv('INIT_CWD', folder);
    vi.stubEnv('npm_lifecycle_event', script);
    vi.stubEnv('npm_package_json', join(packageDir, 'package.json'));
    vi.spyOn(process, 'cwd').mockReturnValue(cwd);
    const chdir = vi.spyOn(process, 'chdir').mockImplementation(() => {});
    enterCallerFolder('sim');
    return chdir.mock.calls[0]?.[0] ?? null;
  }

  test('is INIT_CWD when npm runs the command', () => {
    expect(getEnteredFolder('sim', checkout)).toBe(folder);
  });

  test.each([
    ['another script of this package', 'test', checkout, checkout],
    ["another package's script of the same name", 'sim', tmpdir(), checkout],
    ['a process that has changed its folder since', 'sim', checkout, tmpdir()],
  ])('is not an INIT_CWD inherited from %s', (_, script, packageDir, cwd) => {
    expect(getEnteredFolder(script, packageDir, cwd)).toBeNull();
  });

  test('is read and written under npm --prefix', () => {
    copyFileSync('public/scenarios/first-election.yaml', join(folder, 'mine.yaml'));
    const args = ['--prefix', checkout, 'run', 'sim', '--', 'mine.yaml', '--trace', 'trace.jsonl'];
    expect(spawnSync('npm', args, { cwd: folder }).status).toBe(0);
    expect(existsSync(join(folder, 'trace.jsonl'))).toBe(true);
  });
});

test('the command that replays a file works in the current folder', () => {
  vi.spyOn(process, 'cwd').mockReturnValue(join(checkout, 'docs'));
  expect(formatSimCommand('a.yaml')).toBe('npm run sim -- a.yaml');
  vi.spyOn(process, 'cwd').mockReturnValue(folder);
  expect(formatSimCommand("Kim's run.yaml")).toBe(
    `npm --prefix ${quoteShellWord(checkout)} run sim -- 'Kim'\\''s run.yaml'`,
  );
});

test('an output path that cannot be written is refused before the work', () => {
  expect(checkWritable('--trace', join(folder, 'new'))).toBe(join(folder, 'new'));
  for (const path of [folder, join(folder, 'no/file'), 'package.json/file', ''])
    expect(() => checkWritable('--trace', path)).toThrow(`--trace ${path}: it cannot be written`);
  expect(checkWritableFolder('--histories', join(folder, 'a/b'))).toBe(join(folder, 'a/b'));
  expect(() => checkWritableFolder('--histories', 'package.json/a')).toThrow('name a folder');
});
