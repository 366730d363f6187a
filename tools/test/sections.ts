/** The checks and builds that several suites share. Each adds its sections to a report. */

import { availableParallelism } from 'node:os';
import { planLint } from './lintRecord';
import type { Report } from './report';
import { type Environment, runCheck, runPlaywright } from './steps';

/** TypeScript's default. */
const MAX_TYPE_CHECKERS = 4;

export async function runStaticChecks(report: Report): Promise<void> {
  const project = 'tsconfig.source.json';
  const typesCache = [
    '--incremental',
    '--tsBuildInfoFile',
    `node_modules/.cache/orrery/${project}.tsbuildinfo`,
  ];
  // Each checker repeats part of the work, which pays only if it has a core of its own.
  const checkers = `${Math.min(MAX_TYPE_CHECKERS, Math.ceil(availableParallelism() / 2))}`;
  await Promise.all([
    runLint(report),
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

async function runLint(report: Report): Promise<void> {
  const section = report.addSection('lint and format');
  // `biome ci` colors its output even for a pipe, letter by letter.
  const colors = `--colors=${process.stdout.isTTY ? 'force' : 'off'}`;
  const { paths, recordSuccess } = planLint();
  if (await runCheck(section, 'biome', 'ci', colors, '--files-ignore-unknown=true', ...paths))
    recordSuccess();
}

/** Returns whether there is a build to test. */
export function runBuild(report: Report, ...args: string[]): Promise<boolean> {
  const script = ['--import', 'tsx', 'tools/build/build.ts'];
  return runCheck(report.addSection('build'), 'node', ...script, ...args);
}

/** Builds the whole site and checks its size. Returns whether there is a build to test. */
export async function runMeasuredBuild(report: Report): Promise<boolean> {
  const build = runBuild(report);
  const size = report.addSection('size of the first load');
  if (await build) await runCheck(size, 'node', 'tools/build/size.mjs');
  else size.skip('the build failed');
  return build;
}

export async function runBrowserTests(
  report: Report,
  title: string,
  build: Promise<boolean>,
  args: readonly string[],
  env: Environment = {},
): Promise<void> {
  const section = report.addSection(title);
  if (await build) await runPlaywright(section, args, env);
  else section.skip('the build failed');
}
