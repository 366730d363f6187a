import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { chromium } from './chromium.mjs';
import { THRIFT } from './thrift.mjs';

/**
 * `npm test`: everything, on two cores. What does not wait for something else runs at the same time; what is
 * printed stands in the order of this file all the same. The last line counts all that ran.
 */
const OUT = 'node_modules/.cache/orrery';
const NO_BROWSER =
  'The browser tests need Chromium or Chrome: install the package "chromium" or set CHROME_PATH.\n';
/** Of the examples that properties draw: another one finds other faults, and the same one finds them again. */
const SEED = process.env.ORRERY_SEED ?? '20260101';
const PATH = [resolve('node_modules/.bin'), process.env.PATH].join(delimiter);
const IN_NODE = ['knip', 'vite', 'vitest', 'playwright'];
mkdirSync(OUT, { recursive: true });

/** Parts in the order in which they are printed. The first that is not over speaks at once, the others wait. */
const parts = [];
const children = new Set();

class Part {
  waiting = [];
  isOver = false;
  counts = { passed: 0, failed: 0 };

  constructor(title) {
    this.title = title;
    parts.push(this);
    this.say(`\n— ${title}\n`);
  }

  say(text) {
    this.waiting.push(text);
    speak();
  }

  /** Runs a program to its end; whether it ended well. */
  run(command, args, env = {}) {
    return new Promise((done) => {
      const [program, ...first] = IN_NODE.includes(command)
        ? [process.execPath, ...THRIFT, join('node_modules/.bin', command)]
        : [command];
      const child = spawn(program, [...first, ...args], {
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { ...process.env, PATH, ...(process.stdout.isTTY && { FORCE_COLOR: '1' }), ...env },
      });
      children.add(child);
      for (const stream of [child.stdout, child.stderr])
        stream.setEncoding('utf8').on('data', (text) => this.say(text));
      const end = (isFine) => {
        children.delete(child);
        done(isFine);
      };
      child.on('error', (error) => {
        this.say(`${command}: ${error.message}\n`);
        end(false);
      });
      child.on('close', (code, signal) => {
        if (signal !== null) this.say(`${command} was ended by ${signal}\n`);
        end(code === 0);
      });
    });
  }

  over(passed, failed) {
    this.counts = { passed, failed };
    this.isOver = true;
    speak();
  }
}

function speak() {
  for (const part of parts) {
    for (const text of part.waiting.splice(0)) process.stdout.write(text);
    if (!part.isOver) return;
  }
}

/** A part that counts as one. */
async function single(part, command, args) {
  const isFine = await part.run(command, args);
  part.over(isFine ? 1 : 0, isFine ? 0 : 1);
  return isFine;
}

/** A runner that counts its tests in a file. One that fails without a failed test, or leaves no file, has failed. */
async function runner(part, command, args, { file, env, read }) {
  rmSync(file, { force: true });
  const isFine = await part.run(command, args, env);
  try {
    const { passed, failed } = read(JSON.parse(readFileSync(file, 'utf8')));
    part.over(passed, isFine ? failed : Math.max(1, failed));
  } catch {
    part.say(`${command} has left no report\n`);
    part.over(0, 1);
  }
}

for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => {
    for (const child of children) child.kill(signal);
    process.exit(1);
  });

const lint = new Part('lint and format');
const types = new Part('types');
const dead = new Part('dead code');
const build = new Part('build');
const size = new Part('size of the first load');
const unit = new Part(`unit, property, conformance (ORRERY_SEED=${SEED})`);
const browser = new Part('browser');

async function checks() {
  await Promise.all([
    single(lint, 'biome', ['ci', '.']),
    single(types, 'tsc', ['-p', '.']),
    single(dead, 'knip', []),
  ]);
  const file = join(OUT, 'vitest.json');
  await runner(
    unit,
    'vitest',
    ['run', '--reporter=default', '--reporter=json', `--outputFile.json=${file}`],
    {
      file,
      env: { ORRERY_SEED: SEED },
      read: ({ numPassedTests, numFailedTests }) => ({
        passed: numPassedTests,
        failed: numFailedTests,
      }),
    },
  );
}

async function page() {
  const isBuilt = await single(build, 'vite', [
    'build',
    '--configLoader',
    'runner',
    '--logLevel',
    'warn',
  ]);
  if (!isBuilt) {
    size.over(0, 0);
    browser.say('not run: there is nothing to open\n');
    browser.over(0, 0);
    return;
  }
  await single(size, 'node', ['scripts/size.mjs']);
  if (chromium({ mayInstall: true }) === null) {
    browser.say(NO_BROWSER);
    browser.over(0, 1);
    return;
  }
  const file = join(OUT, 'playwright.json');
  await runner(browser, 'playwright', ['test', '--reporter=list,json'], {
    file,
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: file },
    read: ({ stats }) => {
      if (stats.flaky > 0) browser.say(`${stats.flaky} passed only at the second try, see above\n`);
      return { passed: stats.expected + stats.flaky, failed: stats.unexpected };
    },
  });
}

await Promise.all([checks(), page()]);

const failed = parts.filter(({ counts }) => counts.failed > 0);
process.stdout.write('\n');
for (const { title, counts } of failed)
  process.stdout.write(`${title}: ${counts.failed} failed, see above\n`);
const sum = (what) => parts.reduce((all, { counts }) => all + counts[what], 0);
process.stdout.write(`${sum('passed')} passed, ${sum('failed')} failed\n`);
process.exitCode = failed.length > 0 ? 1 : 0;
