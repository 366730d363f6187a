/** Runs checks and test runners as child processes, and counts their results. */

import { type ChildProcess, spawn } from 'node:child_process';
import { createWriteStream, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import { findChromium } from './chromium';
import { chooseNode, getProgramEnvironment, type Program, toNodeArguments } from './programs';
import { formatFailure, type Section, type TestCounts } from './report';
import { RESULTS_DIR } from './results';
import type { FileSet } from './testFiles';

/** Environment variables that are added to those of this process. */
export type Environment = Readonly<Record<string, string>>;

interface Command {
  readonly program: Program;
  readonly args: readonly string[];
  readonly env?: Environment;
  /** Whether it may run on `ORRERY_FASTER_NODE`. What users run themselves keeps their Node. */
  readonly isSlowSuite?: boolean;
}

interface Ending {
  readonly succeeded: boolean;
  readonly seconds: number;
}

const ONE_PASSED: TestCounts = { passed: 1, failed: 0 };
const ONE_FAILED: TestCounts = { passed: 0, failed: 1 };

const OUTPUT_DIR = 'test-results';

const runningChildren = new Set<ChildProcess>();

/** Runs a command that counts as one test, and returns whether it succeeded. */
export async function runCheck(
  section: Section,
  program: Program,
  ...args: string[]
): Promise<boolean> {
  const { succeeded, seconds } = await runCommand(section, { program, args });
  section.finish(succeeded ? ONE_PASSED : ONE_FAILED, seconds);
  return succeeded;
}

export function runVitest(
  section: Section,
  files: FileSet,
  args: readonly string[] = [],
  env: Environment = {},
): Promise<void> {
  const resultsFile = join(RESULTS_DIR, `vitest-${files}.json`);
  const reporters = [section.isBrief ? 'minimal' : 'default', './tools/test/vitestReporter.ts'];
  const command: Command = {
    program: 'vitest',
    args: ['run', ...reporters.map((reporter) => `--reporter=${reporter}`), ...args],
    env: { ...env, ORRERY_FILES: files, ORRERY_RESULTS: resultsFile },
    isSlowSuite: files === 'slow',
  };
  return runTests<TestCounts>(section, command, resultsFile, (counts) => counts);
}

/** Runs browser tests against the build in `dist`. A missing browser is a failure. */
export async function runPlaywright(
  section: Section,
  args: readonly string[],
  env: Environment,
): Promise<void> {
  if (findChromium({ mayInstall: true }) === null) {
    section.print(
      'The browser tests need Chromium or Chrome: install the package "chromium" or set CHROME_PATH.\n',
    );
    section.finish(ONE_FAILED);
    return;
  }
  const resultsFile = join(RESULTS_DIR, 'playwright.json');
  const command: Command = {
    program: 'playwright',
    args: [
      'test',
      `--reporter=${section.isBrief ? 'dot' : 'list'},json`,
      `--output=${getOutputPath(section)}`,
      ...args,
    ],
    env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: resultsFile },
    isSlowSuite: true,
  };
  // A test that passes only on retry is a failure.
  await runTests<JSONReport>(section, command, resultsFile, ({ stats, suites }) => ({
    passed: stats.expected,
    failed: stats.unexpected + stats.flaky,
    skipReasons: suites.flatMap(listPlaywrightSkipReasons),
    failures: suites.flatMap(listPlaywrightFailures),
    fileSeconds: Object.fromEntries(suites.map((it) => [`tests/e2e/${it.file}`, sumSeconds(it)])),
  }));
}

function sumSeconds({ specs, suites = [] }: JSONReportSuite): number {
  const results = specs.flatMap(({ tests }) => tests.flatMap((test) => test.results));
  const seconds = [...results.map(({ duration }) => duration / 1_000), ...suites.map(sumSeconds)];
  return seconds.reduce((a, b) => a + b, 0);
}

function listPlaywrightFailures({ specs, suites = [] }: JSONReportSuite): string[] {
  const failures = specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === 'unexpected' || status === 'flaky')
      .map(({ results }) => formatFailure(`${file} › ${title}`, results[0]?.error?.message)),
  );
  return [...failures, ...suites.flatMap(listPlaywrightFailures)];
}

function listPlaywrightSkipReasons({ file, specs, suites = [] }: JSONReportSuite): string[] {
  const reasons = specs
    .flatMap(({ tests }) => tests.filter(({ status }) => status === 'skipped'))
    .map(({ annotations }) => annotations.find(({ type }) => type === 'skip')?.description)
    .map((reason) => reason ?? `no reason given in tests/e2e/${file}`);
  return [...reasons, ...suites.flatMap(listPlaywrightSkipReasons)];
}

export function stopRunningSteps(signal: NodeJS.Signals): void {
  for (const child of runningChildren) child.kill(signal);
}

/**
 * Runs a test runner that writes its results to a JSON file. A nonzero exit code or a missing file
 * counts as a failure even if no test failed.
 */
async function runTests<Results>(
  section: Section,
  command: Command,
  resultsFile: string,
  countResults: (results: Results) => TestCounts,
): Promise<void> {
  mkdirSync(RESULTS_DIR, { recursive: true });
  rmSync(resultsFile, { force: true });
  const { succeeded, seconds } = await runCommand(section, command);
  try {
    const counts = countResults(JSON.parse(readFileSync(resultsFile, 'utf8')));
    section.finish({ ...counts, failed: Math.max(succeeded ? 0 : 1, counts.failed) }, seconds);
  } catch {
    section.print(`${command.program} wrote no results\n`);
    section.finish(ONE_FAILED, seconds);
  }
}

/** Each section has its own, because Playwright begins by emptying its output folder. */
function getOutputPath({ title }: Section): string {
  return join(OUTPUT_DIR, title.replace(/ \(.*/, '').replace(/\W+/g, '-'));
}

/** Runs a command, and prints its output to the section and to its log file. */
function runCommand(section: Section, command: Command): Promise<Ending> {
  const { program, args, env, isSlowSuite = false } = command;
  const { path, flags } = chooseNode(isSlowSuite);
  const start = performance.now();
  mkdirSync(OUTPUT_DIR, { recursive: true });
  const log = createWriteStream(`${getOutputPath(section)}.log`);
  const child = spawn(path, [...flags, ...toNodeArguments(program, args)], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...getProgramEnvironment(program),
      ...process.env,
      ...(process.stdout.isTTY && { FORCE_COLOR: '1' }),
      ...env,
    },
  });
  runningChildren.add(child);
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      section.print(text);
      log.write(text);
    });
  // Node also emits `close` after a failure to start.
  child.on('error', (error) => section.print(`${program}: ${error.message}\n`));
  return new Promise((done) => {
    child.on('close', (code, signal) => {
      runningChildren.delete(child);
      log.end();
      if (signal !== null) section.print(`${program} was killed by ${signal}\n`);
      done({ succeeded: code === 0, seconds: (performance.now() - start) / 1_000 });
    });
  });
}
