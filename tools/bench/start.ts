/** Times `npm start` until a lesson plays, in fresh clones of an earlier commit and of HEAD. */

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Browser } from '@playwright/test';
import { launchBrowser } from './browser';
import { cloneCommit, resolveCommit } from './compare';
import { type BenchResults, roundTo } from './measure';

interface StartTimes {
  readonly address: number;
  readonly lesson: number;
}

export async function benchStart(commit: string): Promise<BenchResults> {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-start-'));
  const browser = await launchBrowser();
  try {
    const before = await measureClone(commit, join(folder, 'before'), browser);
    const after = await measureClone('HEAD', join(folder, 'after'), browser);
    const compare = (run: 'first' | 'second', until: keyof StartTimes) => {
      const [from, to] = [before[run][until], after[run][until]];
      return `${roundTo(from)} → ${roundTo(to)} (× ${roundTo(to / from)})`;
    };
    return {
      'each row, in seconds': `${commit} → HEAD (ratio)`,
      'first start, until the address': compare('first', 'address'),
      'first start, until a lesson plays': compare('first', 'lesson'),
      'second start, until the address': compare('second', 'address'),
      'second start, until a lesson plays': compare('second', 'lesson'),
    };
  } finally {
    await browser.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measureClone(commit: string, root: string, browser: Browser) {
  cloneCommit(resolveCommit(commit), root);
  execFileSync('npm', ['ci'], { cwd: root, stdio: 'pipe' });
  // The first start is stopped as soon as the lesson plays, so the second finds only the bundle.
  return { first: await timeStart(root, browser), second: await timeStart(root, browser) };
}

async function timeStart(root: string, browser: Browser): Promise<StartTimes> {
  const page = await browser.newPage({ serviceWorkers: 'block' });
  const began = performance.now();
  const getSeconds = () => (performance.now() - began) / 1_000;
  // Its own process group, so that the signal below reaches all that npm has started.
  const npm = spawn('npm', ['start', '--', '--port', '0'], {
    cwd: root,
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(npm, 'exit');
  try {
    for await (const line of createInterface(npm.stdout)) {
      const [url] = /http:\S+/.exec(line) ?? [];
      if (url === undefined) continue;
      const address = getSeconds();
      await page.goto(`${url}#/s/first-election`);
      await page.waitForSelector('.lesson-figure svg');
      return { address, lesson: getSeconds() };
    }
    throw new Error('npm start has ended without an address');
  } finally {
    await page.close();
    if (npm.pid !== undefined && npm.exitCode === null) process.kill(-npm.pid, 'SIGINT');
    await exited;
  }
}
