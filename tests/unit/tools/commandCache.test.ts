/** Runs `bin/orrery.js` in a tiny checkout, whose build copies one source file. */

import { execFile } from 'node:child_process';
import { once } from 'node:events';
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

const startCommand = () =>
  promisify(execFile)(process.execPath, [join(root, 'bin/orrery.js')], { cwd: tmpdir() });
const runCommand = async () => (await startCommand()).stdout.trim();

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
  await runCommand();
  write('src/page.css', '');
  expect([await runCommand(), countBuilds()]).toEqual(['bundle 1', 1]);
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
  write('tools/build/command.ts', `${BUILD} throw new Error('no bundler');`);
  expect(await startCommand()).toEqual({
    stdout: 'source 1\n',
    stderr: expect.stringMatching(/no bundler.*bundling failed/s),
  });
  expect(listCache()).toHaveLength(1);
});

test('a damaged bundle is made again', async () => {
  await runCommand();
  write(`.cache/${listCache()[0]}/cli.js`, 'not a script');
  expect([await runCommand(), countBuilds()]).toEqual(['bundle 1', 2]);
});

test('the sources run if the cache cannot be written', async () => {
  write('.cache', '');
  expect(await runCommand()).toBe('source 1');
});

test('an old bundle stays as long as a command runs from it', async () => {
  write('.cache/other/file', '');
  write(
    'src/cli/run.ts',
    "import { text } from 'node:stream/consumers'; console.log('up'); await text(process.stdin);",
  );
  const running = startCommand();
  await once(running.child.stdout ?? running.child, 'data');
  write('src/cli/run.ts', "console.log('source 2');");
  await runCommand();
  expect(listCache()).toHaveLength(3);
  running.child.kill('SIGKILL');
  await running.catch(() => {});
  await runCommand();
  expect(listCache()).toEqual([expect.stringMatching(/^command-/), 'other']);
});
