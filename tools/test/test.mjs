import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { chromium } from './chromium.mjs';
import { V8_FLAGS } from './v8Flags.mjs';

/**
 * `npm test`: runs all checks on two cores. Independent checks run in parallel, but output appears
 * in the order of this file. The last line gives the totals.
 */
const CACHE_DIR = 'node_modules/.cache/orrery';
const NO_BROWSER =
  'The browser tests need Chromium or Chrome: install the package "chromium" or set CHROME_PATH.\n';
/**
 * Seed for property tests. A different seed finds different bugs; the same seed reproduces them.
 */
const SEED = process.env.ORRERY_SEED ?? '20260101';
const PATH = [resolve('node_modules/.bin'), process.env.PATH].join(delimiter);
const NODE_TOOLS = ['knip', 'vite', 'vitest', 'playwright'];
mkdirSync(CACHE_DIR, { recursive: true });

/** Sections in output order. The first unfinished one prints immediately, and later ones buffer. */
const sections = [];
const children = new Set();

class Section {
  pendingOutput = [];
  isFinished = false;
  counts = { passed: 0, failed: 0 };

  constructor(title) {
    this.title = title;
    sections.push(this);
    this.print(`\n— ${title}\n`);
  }

  print(text) {
    this.pendingOutput.push(text);
    flushOutput();
  }

  /** Runs a program and resolves to whether it succeeded. */
  run(command, args, env = {}) {
    return new Promise((done) => {
      const [program, ...first] = NODE_TOOLS.includes(command)
        ? [process.execPath, ...V8_FLAGS, join('node_modules/.bin', command)]
        : [command];
      const child = spawn(program, [...first, ...args], {
        stdio: ['ignore', 'pipe', 'pipe'],
        env: { ...process.env, PATH, ...(process.stdout.isTTY && { FORCE_COLOR: '1' }), ...env },
      });
      children.add(child);
      for (const stream of [child.stdout, child.stderr])
        stream.setEncoding('utf8').on('data', (text) => this.print(text));
      const end = (succeeded) => {
        children.delete(child);
        done(succeeded);
      };
      child.on('error', (error) => {
        this.print(`${command}: ${error.message}\n`);
        end(false);
      });
      child.on('close', (code, signal) => {
        if (signal !== null) this.print(`${command} was ended by ${signal}\n`);
        end(code === 0);
      });
    });
  }

  finish(passed, failed) {
    this.counts = { passed, failed };
    this.isFinished = true;
    flushOutput();
  }
}

function flushOutput() {
  for (const section of sections) {
    for (const text of section.waiting.splice(0)) process.stdout.write(text);
    if (!section.isOver) return;
  }
}

/** Runs a command that counts as a single test. */
async function runCheck(section, command, args) {
  const succeeded = await section.run(command, args);
  section.over(succeeded ? 1 : 0, succeeded ? 0 : 1);
  return succeeded;
}

/**
 * Runs a test runner that writes its counts to a file. A nonzero exit or a missing report counts as
 * a failure even if no test failed.
 */
async function runTestRunner(section, command, args, { file, env, read }) {
  rmSync(file, { force: true });
  const succeeded = await section.run(command, args, env);
  try {
    const { passed, failed } = read(JSON.parse(readFileSync(file, 'utf8')));
    section.over(passed, succeeded ? failed : Math.max(1, failed));
  } catch {
    section.say(`${command} has left no report\n`);
    section.over(0, 1);
  }
}

for (const signal of ['SIGINT', 'SIGTERM'])
  process.on(signal, () => {
    for (const child of children) child.kill(signal);
    process.exit(1);
  });

const lint = new Section('lint and format');
const types = new Section('types');
const deadCode = new Section('dead code');
const build = new Section('build');
const size = new Section('size of the first load');
const unit = new Section(`unit, property, conformance (ORRERY_SEED=${SEED})`);
const browser = new Section('browser');

async function runChecks() {
  await Promise.all([
    runCheck(lint, 'biome', ['ci', '.']),
    runCheck(types, 'tsc', ['-p', '.']),
    runCheck(deadCode, 'knip', []),
  ]);
  const file = join(CACHE_DIR, 'vitest.json');
  await runTestRunner(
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

async function runBuildAndBrowserTests() {
  const isBuilt = await runCheck(build, 'vite', [
    'build',
    '--configLoader',
    'runner',
    '--logLevel',
    'warn',
  ]);
  if (!isBuilt) {
    size.finish(0, 0);
    browser.print('not run: there is nothing to open\n');
    browser.finish(0, 0);
    return;
  }
  await runCheck(size, 'node', ['tools/build/size.mjs']);
  if (chromium({ mayInstall: true }) === null) {
    browser.print(NO_BROWSER);
    browser.finish(0, 1);
    return;
  }
  const file = join(CACHE_DIR, 'playwright.json');
  await runTestRunner(browser, 'playwright', ['test', '--reporter=list,json'], {
    file,
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: file },
    read: ({ stats }) => {
      if (stats.flaky > 0)
        browser.print(`${stats.flaky} passed only at the second try, see above\n`);
      return { passed: stats.expected + stats.flaky, failed: stats.unexpected };
    },
  });
}

await Promise.all([runChecks(), runBuildAndBrowserTests()]);

const failed = sections.filter(({ counts }) => counts.failed > 0);
process.stdout.write('\n');
for (const { title, counts } of failed)
  process.stdout.write(`${title}: ${counts.failed} failed, see above\n`);
const sum = (field) => sections.reduce((all, { counts }) => all + counts[field], 0);
process.stdout.write(`${sum('passed')} passed, ${sum('failed')} failed\n`);
process.exitCode = failed.length > 0 ? 1 : 0;
