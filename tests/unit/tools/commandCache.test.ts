/** Runs `bin/orrery.js` in a tiny checkout, whose build copies one source file. */

import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, test } from 'vitest';

const BUILD = `
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
appendFileSync('builds.txt', '.');
writeFileSync(process.argv[2] + '/cli.js', readFileSync('src/cli/run.ts', 'utf8').replace('source', 'bundle'));`;

let root = '';

function write(path: string, text: string) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

async function runCommand() {
  const args = [join(root, 'bin/orrery.js')];
  return (await promisify(execFile)(process.execPath, args, { cwd: tmpdir() })).stdout.trim();
}

const countBuilds = () => readFileSync(join(root, 'builds.txt'), 'utf8').length;
const listCache = () => readdirSync(join(root, '.cache'));

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'orrery checkout '));
  for (const path of ['bin/orrery.js', 'tools/build/commandCache.mjs'])
    cpSync(path, join(root, path));
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction');
  write('package.json', '{ "type": "module" }');
  write('tsconfig.json', '{}');
  write('tools/build/command.ts', BUILD);
  write('src/cli/run.ts', "console.log('source 1');");
});

afterEach(() => rmSync(root, { recursive: true }));

test('the bundle is reused until a source file is changed or added', async () => {
  expect([await runCommand(), await runCommand(), countBuilds()]).toEqual([
    'bundle 1',
    'bundle 1',
    1,
  ]);
  write('src/cli/run.ts', "console.log('source 2');");
  expect([await runCommand(), countBuilds()]).toEqual(['bundle 2', 2]);
  write('src/sim/new.ts', '');
  expect([await runCommand(), countBuilds()]).toEqual(['bundle 2', 3]);
});

test('simultaneous first calls leave one bundle', async () => {
  const outputs = await Promise.all([runCommand(), runCommand(), runCommand()]);
  expect(outputs).toEqual(['bundle 1', 'bundle 1', 'bundle 1']);
  expect(listCache()).toHaveLength(1);
});

test('after a failed build the sources run, not the earlier bundle', async () => {
  await runCommand();
  write('tools/build/command.ts', `${BUILD} process.exit(1);`);
  expect(await runCommand()).toBe('source 1');
  expect(listCache()).toHaveLength(1);
});

test('the sources run if the cache cannot be written', async () => {
  write('.cache', '');
  expect(await runCommand()).toBe('source 1');
});

test('only the newest bundles stay, and nothing else in the cache is removed', async () => {
  write('.cache/other/file', '');
  for (let i = 0; i < 12; i += 1) write(`.cache/command-${i}/cli.js`, '');
  expect(await runCommand()).toBe('bundle 1');
  expect(listCache()).toContain('other');
  expect(listCache()).toHaveLength(9);
});
