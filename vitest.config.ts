import { defineConfig, type Plugin } from 'vitest/config';

/** The full counts take as long as they take: a slow machine is no failed test. */
const testTimeout = process.env.ORRERY_FULL === '1' ? 900_000 : 120_000;
/** A run makes a new world for each event, and nearly all of them are garbage at once. No core is idle that could help with that. */
const execArgv = ['--max-semi-space-size=64', '--single-threaded-gc'];

/**
 * Vitest reads an imported name through a getter at each use, which is much of a simulation's time. Our modules stand in
 * no circle and export nothing that changes, so each name can be read once.
 */
const bindImports: Plugin = {
  name: 'bind-imports',
  enforce: 'post',
  transform: {
    filter: { id: /\/src\/.*\.ts$/ },
    handler: (code) => ({
      code: code.replace(
        /^import (\{[^}]*\}) from ("\.[^"]+");/gm,
        (_all, names: string, from: string, at: number) =>
          `import * as $${at} from ${from}; const ${names.replaceAll(' as ', ': ')} = $${at};`,
      ),
      // Every line stays where it was.
      map: null,
    }),
  },
};

export default defineConfig({
  test: {
    // By itself it would leave one of two cores idle.
    maxWorkers: 2,
    projects: [
      {
        plugins: [bindImports],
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
        plugins: [bindImports],
        test: {
          // These mount React and replace globals: they share modules only with each other.
          name: 'mounted',
          isolate: false,
          execArgv,
          include: ['tests/**/*.test.tsx'],
          setupFiles: ['tests/setup/properties.ts'],
          testTimeout,
        },
      },
    ],
  },
});
