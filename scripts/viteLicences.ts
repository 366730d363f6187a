import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import type { Work } from '../src/app/licences/Licences';

/** What may be shipped. Each asks for its text to go along and, EPL and MPL, for the way to the source; none for more. */
const ALLOWED = [
  'MIT',
  'ISC',
  '0BSD',
  'BSD-2-Clause',
  'BSD-3-Clause',
  'Apache-2.0',
  'OFL-1.1',
  'EPL-2.0',
  'MPL-2.0',
];

/** Of the service worker, which is built when the list is written already. */
const WORKBOX = 'workbox-precaching';
/** Their dependencies are shipped where this build does not see them: mqtt comes as one file. */
const PREBUNDLED = ['mqtt', WORKBOX];

const MARK = /(["'`])@@licences@@\1/;

/**
 * Writes the licences of all that is bundled into the page's list of them. Vite's own `build.license` knows nothing of
 * workers, which are built apart and before the page is written: they get the plugin `worker`.
 */
export function licences(): { readonly page: Plugin; readonly worker: Plugin } {
  const modules = new Set([resolve('node_modules', WORKBOX, 'index.js')]);
  const filled = (code: string) =>
    code.replace(MARK, () => JSON.stringify(JSON.stringify(worksOf(modules))));
  return {
    worker: {
      name: 'licences-of-workers',
      renderChunk(_code, { moduleIds }) {
        for (const id of moduleIds) modules.add(id);
      },
    },
    page: {
      name: 'licences',
      // While developing nothing is bundled: it lists what the project depends on.
      transform: {
        filter: { id: /shell\/Licences\.tsx/ },
        handler(code) {
          if (this.environment.mode === 'build') return null;
          for (const name of dependenciesOf('.')) modules.add(resolve('node_modules', name, 'x'));
          return filled(code);
        },
      },
      renderChunk(code, _chunk, _options, { chunks }) {
        if (!MARK.test(code)) return null;
        for (const { moduleIds } of Object.values(chunks))
          for (const id of moduleIds) modules.add(id);
        return filled(code);
      },
    },
  };
}

/** The list for some bundled modules, by their paths. Throws when a package has no licence text, or one that is not allowed. */
export function worksOf(modules: Iterable<string>): Work[] {
  // The bundlers leave a few lines of their own in every build.
  const folders = new Set(['vite', 'rolldown'].map((name) => resolve('node_modules', name)));
  const inner = new Set<string>();
  for (const id of modules) {
    const [, folder, name = ''] =
      /^\0?(.*\/node_modules\/((?:@[^/]+\/)?[^/]+))\//.exec(id.replaceAll('\\', '/')) ?? [];
    if (folder !== undefined) (PREBUNDLED.includes(name) ? inner : folders).add(resolve(folder));
  }
  for (const folder of inner)
    for (const name of dependenciesOf(folder)) inner.add(folderOf(name, folder));
  const packages = [...new Set([...folders, ...inner])].map(workIn);
  const text = readFileSync('node_modules/@kubernetes/client-node/LICENSE', 'utf8');
  const apache = (group: Work['group'], name: string, repository: string, by: string): Work => ({
    ...{ group, name, version: '', licence: 'Apache-2.0' },
    ...{ source: `https://github.com/${repository}`, text: `Copyright ${by}\n\n${text}` },
  });
  // It stands in for Node's own modules in mqtt's file, and is no dependency of it.
  if (inner.size > 0)
    packages.push(apache('code', '@jspm/core', 'jspm/jspm-core', 'the jspm authors'));
  return [
    { ...workIn('.'), group: 'own', name: 'Orrery' },
    apache('taken', 'Kubernetes', 'kubernetes/kubernetes', 'The Kubernetes Authors'),
    apache('taken', 'etcd', 'etcd-io/etcd', 'The etcd Authors'),
    apache('taken', 'etcd raft', 'etcd-io/raft', 'The etcd Authors'),
    apache('taken', 'Kubernetes CSI sidecars', 'kubernetes-csi', 'The Kubernetes Authors'),
    apache('taken', 'cel-go', 'google/cel-go', 'Google LLC'),
    {
      ...{ group: 'taken', name: 'robfig/cron', version: '', licence: 'MIT' },
      source: 'https://github.com/robfig/cron',
      text: `Copyright (C) 2012 Rob Figueiredo\n\n${mitWords()}`,
    },
    {
      ...{ group: 'taken', name: 'IANA time zone database', version: '', licence: 'public domain' },
      ...{ source: 'https://github.com/eggert/tz', text: 'Its data are in the public domain.' },
    },
    ...packages.sort((a, b) => (a.name + a.version < b.name + b.version ? -1 : 1)),
  ];
}

function manifestOf(folder: string) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

function dependenciesOf(folder: string): string[] {
  return Object.keys(manifestOf(folder).dependencies ?? {}).filter(
    (name) => !name.startsWith('@types/'),
  );
}

/** As Node finds it. */
function folderOf(name: string, from: string): string {
  const folder = join(from, 'node_modules', name);
  return existsSync(folder) || dirname(from) === from ? folder : folderOf(name, dirname(from));
}

function workIn(folder: string): Work {
  const { name, version, license, repository } = manifestOf(folder);
  const licence = String(license)
    .replace(/[()]/g, '')
    .split(' OR ')
    .find((one) => one.split(' AND ').every((part) => ALLOWED.includes(part)));
  if (licence === undefined)
    throw new Error(`${name} is bundled, but its licence ${license} is not allowed`);
  const files = [folder, join(folder, 'dist')]
    .filter((place) => existsSync(place) && (place === folder || folder !== '.'))
    .flatMap((place) => readdirSync(place).map((file) => [place, file] as const))
    .filter(([, file]) => /^(?:licen[cs]e|copying|notice)/i.test(file));
  const texts = files.map((path) => readFileSync(join(...path), 'utf8').trim());
  if (texts.length === 0 && licence === 'MIT') texts.push(...mitOf(folder));
  if (texts.length === 0) throw new Error(`${name} is bundled, but has no file with its licence`);
  // Of Vite only its own helper is shipped.
  const text = texts.join('\n\n').replace(/# Licenses of bundled dependencies[\s\S]*/, '');
  const path = String(repository?.url ?? repository ?? '')
    .replace(/^(?:git\+)?(?:\w+:\/\/)?(?:git@)?|\.git$/g, '')
    .replace(/^github(?:\.com)?:/, '');
  const source = path === '' ? '' : `https://${/^[^/]*\./.test(path) ? '' : 'github.com/'}${path}`;
  return { group: licence === 'OFL-1.1' ? 'fonts' : 'code', name, version, licence, source, text };
}

/** Of a package that only names the MIT licence: the notice of its README or its author, and the licence's words from our own. */
function mitOf(folder: string): string[] {
  const readme = join(folder, 'README.md');
  const notice = existsSync(readme) && /^Copyright .*/m.exec(readFileSync(readme, 'utf8'))?.[0];
  const { author } = manifestOf(folder);
  const holder = notice || (author && `Copyright ${author.name ?? author}`);
  return holder ? [holder, mitWords()] : [];
}

function mitWords(): string {
  const own = readFileSync('LICENSE', 'utf8');
  return own.slice(own.indexOf('Permission is'));
}
