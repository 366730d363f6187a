/**
 * Writes a Vitest run's counts, failures and durations to the file that `ORRERY_RESULTS` names.
 * Vitest's JSON reporter leaves out the time that a file takes to load, in which many simulate.
 */

import { writeFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { formatFailure, type TestCounts } from './report.ts';

export default class ResultsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const count = (state: 'passed' | 'failed' | 'skipped') =>
      modules.flatMap(({ children }) => [...children.allTests(state)]).length;
    const counts: TestCounts = {
      passed: count('passed'),
      failed: count('failed'),
      skipped: count('skipped'),
      failures: modules.flatMap(listFailures),
      fileSeconds: Object.fromEntries(modules.map((it) => [it.relativeModuleId, getSeconds(it)])),
    };
    writeFileSync(process.env.ORRERY_RESULTS ?? '', JSON.stringify(counts));
  }
}

function listFailures(module: TestModule): string[] {
  const { relativeModuleId: file, children } = module;
  const errors = [module, ...children.allSuites()].flatMap((suite) => suite.errors());
  return [
    ...errors.map(({ message }) => formatFailure(file, message)),
    ...[...children.allTests('failed')].map((test) =>
      formatFailure(`${file} › ${test.fullName}`, test.result().errors?.[0]?.message),
    ),
  ];
}

function getSeconds(module: TestModule): number {
  const { setupDuration, collectDuration, duration } = module.diagnostic();
  return Math.round(setupDuration + collectDuration + duration) / 1_000;
}
