/** Compares the terminal's shell with Bash, the GNU tools and jq. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { findJq } from '../../../tests/support/kubectl';
import { ProgramError, requireProgram } from '../programs';
import type { Target } from '../target';
import { FILES } from './files';
import { generateLine } from './generate';
import { findChanges, runInOrrery, type ShellOutcome } from './orrery';

export const shellTarget: Target<string, ShellOutcome> = {
  area: 'differential',
  generate: (random) => [generateLine(random)],
  async start({ folder }) {
    const path = `${dirname(requireProgram(findJq()))}:/usr/bin:/bin`;
    if (runInBash('sed --version && type awk column envsubst', folder, path).exit !== 0)
      throw new ProgramError('this target needs Bash, the GNU tools, awk, column and envsubst');
    return async () => ({
      play: async (line) => ({
        real: runInBash(line, folder, path),
        orrery: await runInOrrery(line),
      }),
      close: async () => {},
    });
  },
  // `notice` is compared first, so a difference at any other path is a silent one.
  mask: (outcome) => ({ notice: null, ...outcome }),
  isRejected: ({ exit }) => exit !== 0,
  hasDiverged: () => false,
  formatStep: (line) => line,
  toVector: (name, played) => ({
    format: 'differential-shell/1',
    cases: played.map(({ step, real }) => ({ name, line: step, expect: real })),
  }),
};

function runInBash(line: string, parent: string, path: string): ShellOutcome {
  const cwd = mkdtempSync(join(parent, 'line-'));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(cwd, name), text);
  const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', line], {
    cwd,
    env: { PATH: path, HOME: cwd, TMPDIR: cwd, LC_ALL: 'C', TZ: 'UTC' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    timeout: 20_000,
  });
  const files = readdirSync(cwd, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((file) => [relative(cwd, file), readFileSync(file, 'utf8')] as const);
  return { stdout, exit: status, hasError: stderr !== '', files: findChanges(new Map(files)) };
}
