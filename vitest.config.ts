import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { V8_FLAGS } from './tools/test/v8Flags.ts';

/**
 * Layers that Node loads itself. Vitest's module runner reads every imported name through a getter,
 * which costs a third of a simulation's time. These layers use no Vite feature such as CSS imports,
 * and import only each other, so no module is loaded twice. `vi.mock` has no effect inside them.
 */
const NATIVE_LAYERS = [
  'i18n',
  'sim',
  'actions',
  'explain',
  'protocols',
  'scenario',
  'find',
  'player',
  'api',
  'cli',
];

const TEST_FILES = readdirSync('tests', { recursive: true, encoding: 'utf8' })
  .map((file) => normalizePath(`tests/${file}`))
  .filter((file) => /\.test\.tsx?$/.test(file));

/** Test files that need a DOM. Vitest restarts a worker whenever the environment changes. */
const DOM_TEST_FILES = findTestFiles(/@vitest-environment/);

/**
 * Test files that replace or reload modules get a process of their own. In a shared one, a mock
 * would miss the modules that earlier files have loaded, and a reset would discard their cached runs.
 */
const ISOLATED_TEST_FILES = findTestFiles(/\bvi\.(?:mock|doMock|resetModules)\(/);

/**
 * Small files that take long. Without a cache of durations Vitest starts the largest files first,
 * so these would run last and leave a core idle.
 */
const SLOW_TEST_FILES = [
  'tests/compat/allLabs.test.ts',
  'tests/compat/rightAnswers.test.ts',
  'tests/unit/scenario/shipped.test.ts',
  'tests/conformance/vectors.test.ts',
  'tests/unit/cli/kubectl.test.ts',
  'tests/unit/player/long.test.ts',
  'tests/unit/scenario/labProofs.test.ts',
  'tests/unit/scenario/lessonTasks.test.ts',
  'tests/unit/scenario/personalLab.test.ts',
  'tests/unit/sim/apiserver/badManifests.test.ts',
  'tests/unit/sim/consistency/assertions/pacelcLetters.test.ts',
  'tests/unit/sim/consistency/checker/agreement.test.ts',
  'tests/unit/sim/controller-manager/convergence.test.ts',
  // These are long only in the full run.
  'tests/compat/fingerprints.test.ts',
  'tests/unit/app/parsers.test.ts',
  'tests/unit/cli/cli.test.ts',
  'tests/unit/features/palette/labErrors.test.ts',
  'tests/unit/features/review/questions.test.ts',
  'tests/unit/scenario/mutants.test.ts',
];

/** Slow files that `npm test` (ORRERY_QUICK=1) leaves to CI, to stay short. */
const CI_ONLY_FILES = [
  'tests/compat/engine15.test.ts',
  'tests/compat/engine17.test.ts',
  'tests/unit/cli/cli.test.ts',
  'tests/unit/cli/kubectl.test.ts',
  'tests/unit/cli/manualExamples.test.ts',
  'tests/unit/player/determinism.test.ts',
  'tests/unit/player/laneChart.test.ts',
  'tests/unit/player/runLimits.test.ts',
  'tests/unit/sim/apiserver/badManifests.test.ts',
  'tests/unit/sim/controller-manager/convergence.test.ts',
  'tests/unit/viz/statechart/layout.test.ts',
];

/** These need the build in `dist`, so they run only with ORRERY_PACKAGE=1. */
const PACKAGE_FILES = process.env.ORRERY_PACKAGE === '1' ? [] : ['tests/package/**'];

class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) =>
      SLOW_TEST_FILES.some((file) => moduleId.endsWith(file)) ? 0 : 1;
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

const sharedOptions = {
  // The files of a worker share loaded modules, optimized code and cached runs.
  isolate: false,
  execArgv: [
    ...V8_FLAGS,
    // The full run keeps the runs of all lessons with all seeds at once.
    '--max-old-space-size=6144',
    '--enable-source-maps',
    `--import=${new URL('./tools/test/registerLoader.mjs', import.meta.url)}`,
  ],
  // The frozen engine is plain JavaScript, and too large to transform.
  server: { deps: { external: [...NATIVE_LAYERS.map(createLayerPattern), /\/engine12\.js$/] } },
  testTimeout: process.env.ORRERY_FULL === '1' ? 900_000 : 120_000,
  hookTimeout: 120_000,
};

export default defineConfig({
  test: {
    // The default is one less than the number of cores, which would be one worker on two cores.
    maxWorkers: 2,
    sequence: { sequencer: SlowFirstSequencer },
    projects: [
      {
        test: {
          ...sharedOptions,
          name: 'node',
          include: ['tests/**/*.test.{ts,tsx}'],
          exclude: [
            ...DOM_TEST_FILES,
            ...ISOLATED_TEST_FILES,
            ...PACKAGE_FILES,
            ...(process.env.ORRERY_QUICK === '1' ? CI_ONLY_FILES : []),
          ],
          sequence: { groupOrder: 2 },
          setupFiles: ['tests/setup/properties.ts', 'tests/setup/determinismGuard.ts'],
        },
      },
      {
        test: {
          ...sharedOptions,
          name: 'dom',
          include: DOM_TEST_FILES,
          exclude: ISOLATED_TEST_FILES,
          // A second worker would load everything again for only a few files.
          maxWorkers: 1,
          setupFiles: ['tests/setup/properties.ts'],
        },
      },
      {
        test: {
          ...sharedOptions,
          name: 'isolated',
          include: ISOLATED_TEST_FILES,
          isolate: true,
          sequence: { groupOrder: 1 },
          maxWorkers: 1,
        },
      },
    ],
  },
});

function findTestFiles(content: RegExp): string[] {
  return TEST_FILES.filter((file) => content.test(readFileSync(file, 'utf8')));
}

/** Matches the absolute paths of a layer's files. */
function createLayerPattern(layer: string): RegExp {
  const folder = normalizePath(fileURLToPath(new URL(`./src/${layer}/`, import.meta.url)));
  return new RegExp(`^${folder.replace(/[^\w/]/g, '\\$&')}`);
}
