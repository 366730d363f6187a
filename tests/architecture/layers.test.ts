import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { modules } from './files';
import { graphOf, packagesOf } from './imports';

/**
 * The layers of ARCHITECTURE.md, the lowest first: a module imports from its own layer and from lower ones, and of
 * packages only what stands beside its layer. The first pattern that fits says where a module belongs.
 */
const LAYERS: readonly (readonly [string, RegExp, RegExp])[] = [
  ['kernel', /^src\/kernel\//, /^(xstate|@noble\/hashes\/.*)$/],
  ['kube', /^src\/kube\//, /^$/],
  ['link', /^src\/link\//, /^$/],
  ['following', /^src\/following\//, /^(mqtt|valibot|@noble\/.*)$/],
  // Panels say of themselves where they stand; scenarios and links read it.
  [
    'components',
    /^src\/components\/(?!.*\/page\/(?!panels?\.ts))/,
    /^(valibot|es-hangul|js-yaml|yaml|shell-quote|rfc6902|@marcbachmann\/cel-js)$/,
  ],
  ['scenario', /^src\/scenario\//, /^(valibot|yaml)$/],
  ['search', /^src\/search\//, /^valibot$/],
  ['player', /^src\/player\//, /^$/],
  ['store', /^src\/store\//, /^zustand\/vanilla$/],
  [
    'ui',
    /^src\/ui\//,
    /^(react|zustand|d3-.*|@codemirror\/.*|@lezer\/highlight|elkjs\/.*|pretendard\/.*|@fontsource-variable\/.*)$/,
  ],
  ['page', /^src\/components\/[^/]+\/page\//, /^(react|@tanstack\/react-virtual|yaml|d3-.*)$/],
  ['app', /^src\/app\//, /./],
  [
    'cli',
    /^src\/cli\//,
    /^(node:.*|d3-array|yaml|vite|@playwright\/test|@bufbuild\/protobuf\/wire|selfsigned|sirv|aedes|ws|uqr)$/,
  ],
];
/** The command line needs no page. */
const NOT_FOR_CLI = ['store', 'ui', 'page', 'app'];

/** Imports that point the wrong way, with the reason why they stand. */
const EXCEPTIONS: readonly string[] = [
  // What the context hands to every part of the page; types only.
  'src/hooks/useOrrery.ts -> src/features/home/library.ts',
  'src/hooks/useOrrery.ts -> src/features/playback/session.ts',
  'src/hooks/useOrrery.ts -> src/features/share/addressBar.ts',
  // What a panel is made of; a type only.
  'src/components/panel.ts -> react',
  'src/components/panels.ts -> react',
];

const rankOf = (file: string) => LAYERS.findIndex(([, pattern]) => pattern.test(file));
const getLabel = (file: string) => LAYERS[rankOf(file)]?.[0] ?? '';

function breaches(files: ReadonlyMap<string, string>): string[] {
  const imports = [...graphOf(files)].flatMap(([file, found]) =>
    found
      .filter(
        (other) =>
          rankOf(other) > rankOf(file) ||
          (getLabel(file) === 'cli' && NOT_FOR_CLI.includes(getLabel(other))),
      )
      .filter((other) =>
        [file, getLabel(file)].every((from) => !EXCEPTIONS.includes(`${from} -> ${other}`)),
      )
      .map((other) => `${file} -> ${other}`),
  );
  const packages = [...files].flatMap(([file, text]) =>
    packagesOf(text)
      .filter((name) => LAYERS[rankOf(file)]?.[2].test(name) !== true)
      .map((name) => `${file} -> ${name}`)
      .filter((found) => !EXCEPTIONS.includes(found)),
  );
  return [...imports, ...packages];
}

describe('layers', () => {
  test('every module has one, and imports nothing from above', () => {
    expect([...modules.keys()].filter((file) => getLabel(file) === '')).toEqual([]);
    expect(breaches(modules)).toEqual([]);
  });

  test.each([
    ['src/kernel/a.ts', "import { a } from '../components/contract';"],
    ['src/kernel/a.ts', "import { a } from 'react';"],
    ['src/kube/a.ts', "import type { a } from '../scenario/read';"],
    ['src/components/etcd/raft/a.ts', "import type { a } from '../../../scenario/read';"],
    ['src/components/etcd/raft/a.ts', "import { a } from 'xstate';"],
    ['src/sim/etcd/observer.ts', "import { a } from './page/world';"],
    ['src/sim/etcd/observer.ts', "import 'd3-selection';"],
    ['src/scenario/read.ts', "import { a } from '../player/history';"],
    ['src/player/history.ts', "import { a } from '../app/App';"],
    ['src/player/history.ts', "import { a } from 'zustand';"],
    ['src/link/a.ts', "import { a } from '../scenario/read';"],
    ['src/store/a.ts', "import { a } from '../ui/i18n';"],
    ['src/views/etcd/raftWorld.ts', "export { a } from '../../../app/App';"],
    ['src/cli/a.ts', "import { a } from '../ui/i18n';"],
    ['src/cli/a.ts', "import { a } from 'react-dom';"],
  ])('%s may not say %s', (file, line) => {
    const others = [
      'src/sim/contract.ts',
      'src/sim/etcd/observer.ts',
      'src/views/etcd/raftWorld.ts',
      'src/scenario/read.ts',
      'src/player/history.ts',
      'src/hooks/useTexts.ts',
      'src/app/App.tsx',
    ].map((path): [string, string] => [path, '']);
    expect(breaches(new Map([...others, [file, line]]))).toHaveLength(1);
  });
});

describe('a simulation knows no clock and no page', () => {
  const PLACES = ['kernel', 'kube', 'components/etcd/sim', 'components/etcd', 'scenario'];
  const FORBIDDEN = [
    'Date.now()',
    'performance.now()',
    'setTimeout(() => {}, 1)',
    'setInterval(() => {}, 1)',
    'crypto.randomUUID()',
    'window.name',
    'document.title',
    'queueMicrotask(() => {})',
    'requestAnimationFrame(() => {})',
  ];

  test('the linter reports each of their names, and only there', () => {
    const wrong = PLACES.flatMap((place) =>
      FORBIDDEN.map((line, i): [string, string] => [`src/${place}/global${i}.ts`, line]),
    );
    const right = ['components/etcd/page', 'app', 'player'].map((place): [string, string] => [
      `src/${place}/allowed.ts`,
      'Date.now()',
    ]);
    const found = reported([...wrong, ...right]);
    expect(wrong.map(([path]) => path).filter((path) => !found.has(path))).toEqual([]);
    expect(right.map(([path]) => path).filter((path) => found.has(path))).toEqual([]);
  });

  test('nor does it throw dice of its own', () => {
    const place = /^(kernel|kube|link|rules|components|scenario)$/;
    const found = [...modules].filter(
      ([file, text]) => place.test(getLabel(file)) && /\bMath\.random\b/.test(text),
    );
    expect(found.map(([file]) => file)).toEqual([]);
  });
});

/** Lints a tree of one-line files with the project's own rules; returns the files that were reported. */
function reported(lines: readonly (readonly [string, string])[]): Set<string> {
  const root = mkdtempSync(join(tmpdir(), 'orrery-lint-'));
  const config = JSON.parse(readFileSync('biome.json', 'utf8'));
  writeFileSync(
    join(root, 'biome.json'),
    JSON.stringify({ ...config, $schema: undefined, vcs: { enabled: false } }),
  );
  for (const [path, line] of lines) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), `export const a = ${line};\n`);
  }
  const { stdout } = spawnSync(
    resolve('node_modules/.bin/biome'),
    ['lint', '--reporter=json', '--max-diagnostics=none', 'src'],
    { cwd: root, encoding: 'utf8' },
  );
  const { diagnostics } = JSON.parse(stdout) as {
    diagnostics: { category: string; location: { path: unknown } }[];
  };
  return new Set(
    diagnostics
      .filter(({ category }) => category.includes('noRestrictedGlobals'))
      .map(({ location }) => JSON.stringify(location.path).match(/src\/[\w/.]+/)?.[0] ?? ''),
  );
}
