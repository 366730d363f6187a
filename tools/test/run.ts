/**
 * The entry point of the test scripts in package.json, and of the totals of `.ci/run`. The first
 * argument names the suite. See tests/README.md.
 */

import { availableParallelism } from 'node:os';
import { findContentTests } from './contentTests';
import { formatTotals, hasFailed, Report, type SectionResult } from './report';
import { forgetResults, readResults, saveResults } from './results';
import { runCheck, runPlaywright, runVitest, stopRunningSteps } from './steps';
import { listJourneyFiles } from './testFiles';

const SUITES = new Map<string, () => Promise<void>>([
  ['quick', runQuickSuite],
  ['rest', runRemainingSuite],
  ['e2e', runBrowserSuite],
  ['full', runFullSuite],
  ['one', runContentSuite],
]);
const REST_PARTS = ['knip', 'vitest', 'package', 'browser'];
/** TypeScript's default. */
const MAX_TYPE_CHECKERS = 4;
const USAGE = `usage: tools/test/run.ts quick|e2e|full [PLAYWRIGHT ARGUMENTS]
       tools/test/run.ts rest [${REST_PARTS.join('] [')}]
       tools/test/run.ts one ID
       tools/test/run.ts totals
`;

const [suiteName = '', ...suiteArgs] = process.argv.slice(2);
const report = new Report(suiteName === 'quick');

/** Runs the checks, the fast Vitest files and the browser's smoke tests. */
async function runQuickSuite(): Promise<void> {
  const checks = runStaticChecks();
  const build = runBuild('--quick');
  // Vitest already uses every core, and each further browser loads the page again.
  const journeys = [...listJourneyFiles(), '--grep=@smoke', '--workers=50%', ...suiteArgs];
  const fastFiles = report.addSection('fast files and conformance');
  await Promise.all([
    // Vitest waits for the checks, so that their results appear quickly.
    checks.then(() => runVitest(fastFiles, 'fast')),
    runBrowserTests('browser journeys', build, journeys),
  ]);
}

/** Runs what the quick suite leaves out, or only the parts that the arguments name. */
async function runRemainingSuite(): Promise<void> {
  const has = (part: string) => suiteArgs.length === 0 || suiteArgs.includes(part);
  const build = has('package') || has('browser') ? runMeasuredBuild() : Promise.resolve(false);
  await Promise.all([
    has('knip') && findDeadCode(),
    has('package') && runPackageTests(build),
    has('vitest') && runVitest(report.addSection('slow files'), 'slow'),
  ]);
  if (has('browser')) await runBrowserTests('browser', build, ['--grep-invert=@smoke']);
}

async function runBrowserSuite(): Promise<void> {
  await runBrowserTests('browser', runMeasuredBuild(), suiteArgs);
}

async function runFullSuite(): Promise<void> {
  // The variable is set here, because npm scripts on Windows cannot begin with `NAME=1`.
  process.env.ORRERY_FULL = '1';
  const checks = Promise.all([runStaticChecks(), findDeadCode()]);
  const build = runMeasuredBuild();
  const packageTests = runPackageTests(build);
  const allFiles = report.addSection('unit, conformance, compatibility and architecture');
  await Promise.all([packageTests, checks.then(() => runVitest(allFiles, 'all'))]);
  await runBrowserTests('browser', build, suiteArgs);
}

/** Runs the sweeps for one lesson, lab, level or guide, whether or not their samples have it. */
async function runContentSuite(): Promise<void> {
  const id = suiteArgs.join(' ');
  const tests = findContentTests(id);
  if (tests === null) {
    process.stderr.write(
      `"${id}" is not in public/scenarios, public/labs or public/guides. Give one id, as in: npm run test:one -- taints\n`,
    );
    process.exit(2);
  }
  process.env.ORRERY_SAMPLE = 'off';
  await runVitest(report.addSection(id), 'all', tests.vitest);
  if (tests.playwright) await runBrowserTests('browser', runBuild('--quick'), tests.playwright);
}

async function runStaticChecks(): Promise<void> {
  const project = 'tsconfig.source.json';
  const typesCache = [
    '--incremental',
    '--tsBuildInfoFile',
    `node_modules/.cache/orrery/${project}.tsbuildinfo`,
  ];
  // Each checker repeats part of the work, which pays only if it has a core of its own.
  const checkers = `${Math.min(MAX_TYPE_CHECKERS, Math.ceil(availableParallelism() / 2))}`;
  // `biome ci` colors its output even for a pipe, letter by letter.
  const colors = `--colors=${process.stdout.isTTY ? 'force' : 'off'}`;
  await Promise.all([
    runCheck(report.addSection('lint and format'), 'biome', 'ci', colors, '.'),
    runCheck(
      report.addSection('types'),
      'tsc',
      '-p',
      project,
      '--checkers',
      checkers,
      ...typesCache,
    ),
  ]);
}

function findDeadCode(): Promise<boolean> {
  return runCheck(report.addSection('dead code'), 'knip');
}

/** Returns whether there is a build to test. */
function runBuild(...args: string[]): Promise<boolean> {
  const script = ['--import', 'tsx', 'tools/build/build.ts'];
  return runCheck(report.addSection('build'), 'node', ...script, ...args);
}

/** Builds the whole site and checks its size. Returns whether there is a build to test. */
async function runMeasuredBuild(): Promise<boolean> {
  const build = runBuild();
  const size = report.addSection('size of the first load');
  if (await build) await runCheck(size, 'node', 'tools/build/size.mjs');
  else size.skip('the build failed');
  return build;
}

async function runPackageTests(build: Promise<boolean>): Promise<void> {
  const section = report.addSection('installed package');
  if (await build) await runVitest(section, 'package');
  else section.skip('the build failed');
}

async function runBrowserTests(
  title: string,
  build: Promise<boolean>,
  args: readonly string[],
): Promise<void> {
  const section = report.addSection(title);
  if (await build) await runPlaywright(section, args);
  else section.skip('the build failed');
}

function printTotals(results: readonly SectionResult[]): void {
  // `.ci/run` prints the totals of two suites as one line, which must be the only one in its log.
  if (process.env.ORRERY_TOTALS !== 'later') process.stdout.write(formatTotals(results));
  process.exitCode = hasFailed(results) ? 1 : 0;
}

for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.on(signal, () => {
    stopRunningSteps(signal);
    process.exit(1);
  });

const runSuite = SUITES.get(suiteName);
const hasUnknownPart = suiteName === 'rest' && suiteArgs.some((it) => !REST_PARTS.includes(it));
if (suiteName === 'totals') printTotals(['quick', 'rest'].flatMap((suite) => readResults(suite)));
else if (runSuite === undefined || hasUnknownPart) {
  process.stderr.write(USAGE);
  process.exitCode = 2;
} else {
  forgetResults(suiteName);
  await runSuite();
  saveResults(suiteName, report.listResults());
  printTotals(report.listResults());
}
