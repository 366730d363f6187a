/**
 * Writes a Vitest run's counts, failures and durations to the file that `ORRERY_RESULTS` names.
 * Vitest's JSON reporter leaves out the time that a file takes to load, in which many simulate.
 */

import { writeFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { formatFailure, type TestCounts } from './report.ts';

export default class ResultsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly { message: string }[]): void {
    const list = (state: 'passed' | 'failed' | 'skipped') =>
      modules.flatMap(({ children }) => [...children.allTests(state)]);
    const counts: TestCounts = {
      passed: list('passed').length,
      failed: list('failed').length,
      skipReasons: list('skipped').filter(isSelected).map(getSkipReason),
      failures: [
        ...modules.flatMap(listFailures),
        ...new Set(unhandled.map(({ message }) => formatFailure('outside any test', message))),
      ],
      fileSeconds: Object.fromEntries(modules.map((it) => [it.relativeModuleId, getSeconds(it)])),
    };
    writeFileSync(process.env.ORRERY_RESULTS ?? '', JSON.stringify(counts));
  }
}

/** Vitest also calls a test skipped if its name or tag is not among those that were asked for. */
function isSelected({ project, fullName, tags }: TestCase): boolean {
  const { tagsFilter = [], testNamePattern } = project.globalConfig;
  if (!tagsFilter.every((tag) => tags.includes(tag))) return false;
  return testNamePattern?.test(fullName.replaceAll(' > ', ' ')) ?? true;
}

function getSkipReason(test: TestCase): string {
  const result = test.result();
  const note = result.state === 'skipped' ? result.note : undefined;
  // tests/support/skipping.ts sets this field.
  const { skipReason } = test.meta() as { skipReason?: string };
  return note ?? skipReason ?? `no reason given in ${test.module.relativeModuleId}`;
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
