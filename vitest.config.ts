import { readdirSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { V8_FLAGS as execArgv } from './tools/test/v8Flags.mjs';

/** The full counts take as long as they take: a slow machine is no failed test. */
const testTimeout = process.env.ORRERY_FULL === '1' ? 900_000 : 120_000;

/**
 * Files that ask for a document. A worker that meets a file of another environment is ended, with all that it has
 * loaded, compiled and run, so these must not stand between the others.
 */
const MOUNTED = readdirSync('tests', { recursive: true, encoding: 'utf8' })
  .map((file) => `tests/${file.replaceAll('\\', '/')}`)
  .filter((file) => /\.test\.tsx?$/.test(file))
  .filter((file) => readFileSync(file, 'utf8').includes('@vitest-environment'));

/** Vitest takes a short file for a quick one. These would come last, and leave a core idle. */
const LONG = /\/(?:scenario\/shipped|conformance\/vectors|cli\/kubectl|kube\/convergence)\.test/;

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (LONG.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  test: {
    // By itself it would leave one of two cores idle.
    maxWorkers: 2,
    sequence: { sequencer: LongFirst },
    projects: [
      {
        test: {
          name: 'node',
          // Its modules hold no state but code that was fetched: files may share them, and what they have run.
          isolate: false,
          execArgv,
          include: ['tests/**/*.test.{ts,tsx}'],
          exclude: MOUNTED,
          sequence: { groupOrder: 1 },
          setupFiles: ['tests/setup/properties.ts', 'tests/setup/determinismGuard.ts'],
          testTimeout,
        },
      },
      {
        test: {
          // These mount React and replace globals: they share modules only with each other.
          name: 'mounted',
          isolate: false,
          execArgv,
          include: MOUNTED,
          // A second one would load everything again. They come first, while the page is built.
          maxWorkers: 1,
          setupFiles: ['tests/setup/properties.ts'],
          testTimeout,
        },
      },
    ],
  },
});
