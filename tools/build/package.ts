/**
 * `npm run build:package` writes `lib`: the command and the API for Node, the API for browsers, the
 * type declarations, and the licenses of the bundled libraries.
 */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { type BuildOptions, build, type Plugin } from 'rolldown';
import { isolatedDeclarationSync } from 'rolldown/experimental';
import { listBundledWorks } from './viteLicenses';

const API_ENTRY = 'src/index.ts';

/** The source files behind `imports` in package.json read files, so they are replaced by their values. */
const inlineData: Plugin = {
  name: 'inline-data',
  load: {
    filter: {
      id: Object.values<string>(JSON.parse(readFileSync('package.json', 'utf8')).imports)
        .filter((path) => path.endsWith('.ts'))
        .map((path) => `**/${path.replace('./', '')}`),
    },
    handler: async (id) =>
      Object.entries(await import(pathToFileURL(id).href))
        .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
        .join('\n'),
  },
};

const omitServer: Plugin = {
  name: 'omit-server',
  load: {
    filter: { id: '**/src/cli/startCluster.ts' },
    handler: () => `import { OrreryError } from '../api/error';
export async function startCluster() {
  throw new OrreryError('startCluster opens a port, so it needs Node; in a browser, use runScenario');
}`,
  },
};

/** Returns the ids of the bundled modules. */
async function bundle(dir: string, options: BuildOptions): Promise<string[]> {
  const { output } = await build({
    ...options,
    transform: { target: 'es2023' },
    output: {
      dir,
      entryFileNames: ({ name }) => (name.endsWith('.mjs') ? name : `${name}.js`),
      // Names stay, so that stack traces can be read.
      minify: { compress: false, mangle: false },
    },
  });
  return output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
}

/** Joins the declarations of the files that the entry exports from. They import only each other. */
function buildDeclarations(): string {
  const paths = [...readFileSync(API_ENTRY, 'utf8').matchAll(/ from '\.(.+)';/g)];
  const declarations = paths.map(([, path]) => {
    const file = `src${path}.ts`;
    const { code, errors } = isolatedDeclarationSync(file, readFileSync(file, 'utf8'));
    if (errors.length > 0) throw new Error(`${file}: ${errors[0]?.message}`);
    return code.replace(/^import .*\n/gm, '');
  });
  return declarations.join('');
}

rmSync('lib', { recursive: true, force: true });
const modules = [
  ...(await bundle('lib/node', {
    platform: 'node',
    input: {
      index: API_ENTRY,
      cli: 'src/cli/run.ts',
      // `find` and `grade` start their worker threads from files of these names beside them.
      'workerEntry.mjs': 'src/cli/find/searchWorker.ts',
      'gradeEntry.mjs': 'src/cli/grade/gradeWorker.ts',
    },
    // Optional native add-ons of `ws`.
    external: ['bufferutil', 'utf-8-validate'],
    plugins: [inlineData],
  })),
  ...(await bundle('lib/browser', {
    platform: 'browser',
    input: { index: API_ENTRY },
    plugins: [inlineData, omitServer],
  })),
];
writeFileSync('lib/index.d.ts', buildDeclarations());
const notices = listBundledWorks(modules).map(
  ({ name, version, license, source, text }) =>
    `${[name, version, `(${license})`, source].filter(Boolean).join(' ')}\n\n${text}\n`,
);
writeFileSync('lib/LICENSES.txt', notices.join(`\n${'-'.repeat(80)}\n\n`));
