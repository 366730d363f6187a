import { readFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { normalizePath } from 'vite';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { labsStandIn } from './tools/test/labsStandIn.ts';
import { moduleCacheKey } from './tools/test/moduleCacheKey.ts';
import { listTestFiles, SLOW_FILES } from './tools/test/testFiles.ts';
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
  'diagnosis',
  'explain',
  'worker',
  'protocols',
  'scenario',
  'migrations',
  'find',
  'player',
  'api',
  'cli',
];

const FILES = listTestFiles(process.env.ORRERY_FILES ?? 'all');

/**
 * Test files that replace or reload modules get a process of their own. In a shared one, a mock
 * would miss the modules that earlier files have loaded, and a reset would discard their cached runs.
 * So do files that measure the heap, which would count what other files have left in it.
 */
const ISOLATED_FILES = filterByContent(
  FILES,
  /\b(?:vi\.(?:mock|doMock|resetModules)|measureHeap)\(/,
);
const SHARING_FILES = FILES.filter((file) => !ISOLATED_FILES.includes(file));
/** Test files that need a DOM. Vitest restarts a worker whenever the environment changes. */
const DOM_FILES = filterByContent(SHARING_FILES, /@vitest-environment/);

/** A worker holds the whole simulation, and the runs that its files share. */
const WORKER_BYTES = 2 * 2 ** 30;

/**
 * Starts the slowest files first, so that all workers end together. A project's files stay together,
 * because a worker ends when the next file is from another project.
 */
class SlowFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankProject = ({ project }: TestSpecification) =>
      ['node', 'dom', 'isolated'].indexOf(project.name);
    const rankFile = ({ moduleId }: TestSpecification) => {
      const index = SLOW_FILES.indexOf(normalizePath(relative('.', moduleId)));
      return index < 0 ? SLOW_FILES.length : index;
    };
    return (await super.sort(files)).sort(
      (a, b) => rankProject(a) - rankProject(b) || rankFile(a) - rankFile(b),
    );
  }
}

const plugins = [labsStandIn, moduleCacheKey];

const sharedOptions = {
  setupFiles: [
    'tests/setup/rotation.ts',
    'tests/setup/properties.ts',
    'tests/setup/explainer.ts',
    'tests/setup/migrationWorker.ts',
  ],
  // The files of a worker share loaded modules, optimized code and cached runs.
  isolate: false,
  execArgv: [
    ...V8_FLAGS,
    // One worker keeps the runs of all lessons at once.
    '--max-old-space-size=6144',
    '--enable-source-maps',
    // Newer Nodes have a `localStorage` of their own, which would hide that of happy-dom.
    ...('localStorage' in globalThis ? ['--no-experimental-webstorage'] : []),
    `--import=${new URL('./tools/test/registerLoader.mjs', import.meta.url)}`,
  ],
  server: { deps: { external: NATIVE_LAYERS.map(createLayerPattern) } },
  tags: [{ name: 'nightly', timeout: 900_000 }],
  // The timeouts only end a test that hangs, so they are long enough for a busy machine.
  testTimeout: 300_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 30_000 } },
};

export default defineConfig({
  test: {
    // The default is one less than the number of cores, which would leave one of two idle.
    maxWorkers: Math.min(availableParallelism(), Math.ceil(totalmem() / WORKER_BYTES)),
    sequence: { sequencer: SlowFirstSequencer },
    // The slow files, the fast files and later runs share the transformed modules.
    experimental: { fsModuleCache: true, fsModuleCachePath: 'node_modules/.cache/orrery/vitest' },
    projects: [
      {
        plugins,
        test: {
          ...sharedOptions,
          name: 'node',
          include: SHARING_FILES.filter((file) => !DOM_FILES.includes(file)),
          setupFiles: [...sharedOptions.setupFiles, 'tests/setup/determinismGuard.ts'],
        },
      },
      {
        plugins,
        test: {
          ...sharedOptions,
          name: 'dom',
          include: DOM_FILES,
        },
      },
      {
        plugins,
        test: { ...sharedOptions, name: 'isolated', include: ISOLATED_FILES, isolate: true },
      },
    ],
  },
});

function filterByContent(files: readonly string[], content: RegExp): string[] {
  return files.filter((file) => content.test(readFileSync(file, 'utf8')));
}

/** Matches the absolute paths of a layer's files. */
function createLayerPattern(layer: string): RegExp {
  const folder = normalizePath(fileURLToPath(new URL(`./src/${layer}/`, import.meta.url)));
  return new RegExp(`^${folder.replace(/[^\w/]/g, '\\$&')}`);
}
