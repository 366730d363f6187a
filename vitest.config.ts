import { defineConfig } from 'vitest/config';

/** The full counts take as long as they take: a slow machine is no failed test. */
const testTimeout = process.env.ORRERY_FULL === '1' ? 900_000 : 120_000;
/** A run makes a new world for each event, and nearly all of them are garbage at once. No core is idle that could help with that. */
const execArgv = ['--max-semi-space-size=64', '--single-threaded-gc'];

export default defineConfig({
  test: {
    // By itself it would leave one of two cores idle.
    maxWorkers: 2,
    projects: [
      {
        test: {
          name: 'node',
          // Its modules hold no state but code that was fetched: files may share them, and what they have run.
          isolate: false,
          execArgv,
          include: ['tests/**/*.test.ts'],
          setupFiles: ['tests/setup/properties.ts', 'tests/setup/throwing.ts'],
          testTimeout,
        },
      },
      {
        test: {
          // These mount React and replace globals: each file has its modules for itself.
          name: 'mounted',
          include: ['tests/**/*.test.tsx'],
          setupFiles: ['tests/setup/properties.ts'],
          testTimeout,
        },
      },
    ],
  },
});
