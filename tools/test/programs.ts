/** Starts the project's tools through Node, because `node_modules/.bin` needs a shell on Windows. */

import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import { resolve } from 'node:path';
import { MEMORY_FLAGS, V8_FLAGS } from './v8Flags';

const PACKAGES = {
  biome: '@biomejs/biome',
  knip: 'knip',
  playwright: '@playwright/test',
  tsc: 'typescript',
  vite: 'vite',
  vitest: 'vitest',
} as const;

export type Program = keyof typeof PACKAGES | 'node';

export function toNodeArguments(program: Program, args: readonly string[]): string[] {
  if (program === 'node') return [...args];
  const folder = resolve('node_modules', PACKAGES[program]);
  const { bin } = JSON.parse(readFileSync(resolve(folder, 'package.json'), 'utf8'));
  return [resolve(folder, bin[program]), ...args];
}

const GIB = 2 ** 30;

/**
 * The type checker keeps nearly all of its 2 GB until it exits, so Go's garbage collector would
 * spend half of the check on scanning them again and again.
 */
export function getProgramEnvironment(program: Program): Readonly<Record<string, string>> {
  return program === 'tsc' && totalmem() > 7 * GIB ? { GOGC: 'off', GOMEMLIMIT: '4GiB' } : {};
}

interface NodeChoice {
  readonly path: string;
  readonly flags: readonly string[];
}

/** `.ci/run` sets `ORRERY_FASTER_NODE` to a newer Node, which rejects this one's optimizer flags. */
export function chooseNode(isSlowSuite: boolean): NodeChoice {
  const fasterNode = process.env.ORRERY_FASTER_NODE;
  return isSlowSuite && fasterNode
    ? { path: fasterNode, flags: MEMORY_FLAGS }
    : { path: process.execPath, flags: V8_FLAGS };
}
