/** `orrery sim FOLDER --solution` on independent exercises, which commit a1f52e5c played one by one. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runScript } from './commandLine';

const ROOT = mkdtempSync(join(tmpdir(), 'numbered-'));
const FOLDER = join(ROOT, 'labs');
const COMMAND = 'kubectl create deployment web --image=nginx';
mkdirSync(FOLDER);
for (const name of ['lab1', 'lab2'])
  writeFileSync(join(FOLDER, `${name}.md`), `# ${name}\n\n~~~sh\n${COMMAND}\n~~~\n`);
afterAll(() => rmSync(ROOT, { recursive: true }));

async function runSolution(...flags: string[]) {
  const { exit, stdout, stderr } = await runScript('sim', [
    FOLDER,
    '--solution',
    '--json',
    ...flags,
  ]);
  const lines = stdout.split('\n').filter(Boolean);
  return { exit, reports: lines.map((line) => JSON.parse(line)), stderr };
}

test('two pages that create the same Deployment give two reports and exit with 0', async () => {
  expect(await runSolution()).toMatchObject({
    exit: 0,
    reports: ['lab1', 'lab2'].map((name) => ({
      scenario: name,
      seed: 1,
      ok: true,
      entries: [
        {
          file: join(FOLDER, `${name}.md`),
          line: 4,
          part: 1,
          kind: 'command',
          text: COMMAND,
          status: 'ok',
          output: ['deployment.apps/web created'],
        },
      ],
    })),
    stderr: expect.stringContaining('played separately'),
  });
});

test('--together gives their shared run, as commit 49b0351d did', async () => {
  expect(await runSolution('--together')).toMatchObject({
    exit: 1,
    reports: [{ scenario: 'labs-course', ok: false }],
  });
});

test('--together and --separate exclude each other', async () => {
  expect(await runSolution('--together', '--separate')).toMatchObject({ exit: 2, reports: [] });
});
