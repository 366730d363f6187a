/** `orrery export`, which copies the static site to a folder. */

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { createCommand, parseCommandLine, reportErrors } from './commandLine';
import { createEncodingOption, type EncodingValues } from './encodingOption';
import { RefusalError, UsageError } from './errors';
import type { Io } from './io';
import { findSiteDir, isSiteUnfinished, NO_SITE_MESSAGE, PACKAGE_DIR } from './packageFiles';
import { checkWritableFolder } from './paths';
import { parseSiteUrl, setPageUrl } from './siteUrl';

const NAME = 'orrery export';
/** Lists the hash and path of each exported file, as `sha256sum` does. */
const RECORD_FILE = '.orrery-export.sha256';
const MAX_LISTED_CONFLICTS = 5;

function createExportCommand() {
  return createCommand(NAME, {
    examples: [
      ['orrery export site', 'Write the site to ./site'],
      ['orrery export site --guides course/', 'Publish your guides with it'],
      ['orrery export site --site https://example.org/orrery/', 'Give link previews a picture'],
    ],
    footer:
      'An earlier export is replaced. Other files are never changed or deleted.\nExit codes: 0 exported, 2 invalid call or a file is in the way.',
  })
    .description('Copy the static site to a folder that any web host can serve.')
    .argument('<DIR>', 'the folder; it is created if needed')
    .option('--guides <PATH>', 'also publish this guide, or this folder or zip of guides')
    .addOption(createEncodingOption())
    .option(
      '--site <URL>',
      "the site's public address, which only the pictures of link previews need (default: $ORRERY_SITE)",
    );
}

export function runExportCommand(args: readonly string[], io: Io): number | Promise<number> {
  return reportErrors(NAME, io, () => {
    const { values, positionals } = parseCommandLine<
      EncodingValues & { site?: string; guides?: string }
    >(createExportCommand(), args, io);
    const [folder = ''] = positionals;
    checkWritableFolder('DIR', folder);
    const { site = process.env.ORRERY_SITE ?? '' } = values;
    const siteUrl = parseSiteUrl(site);
    if (site !== '' && siteUrl === null)
      throw new UsageError(`--site ${site}: write a URL such as https://example.org/orrery/`);
    const siteDir = findSiteDir();
    if (siteDir === null) throw new RefusalError(NO_SITE_MESSAGE);
    if (isSiteUnfinished(siteDir)) finishBuild(io);
    const write = (added?: ReadonlyMap<string, string>) => {
      const count = exportSite(siteDir, folder, siteUrl, added);
      io.out(`Exported ${count} files to ${resolve(folder)}\n`);
      return 0;
    };
    const { guides } = values;
    if (guides === undefined) return write();
    return import('./courseSite').then(async ({ buildCourseFiles }) =>
      write(await buildCourseFiles(guides, io, values.encoding)),
    );
  });
}

/** In a checkout, `npm test` and an interrupted `npm start` leave a site without its static pages. */
function finishBuild(io: Io): void {
  io.err('Finishing the build of the site first…\n');
  const args = ['--import', 'tsx', 'tools/build/build.ts'];
  const { status } = spawnSync(process.execPath, args, {
    cwd: PACKAGE_DIR,
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) throw new RefusalError(NO_SITE_MESSAGE);
}

/** Returns the number of files. If a file is in the way, it throws before it writes anything. */
export function exportSite(
  siteDir: string,
  folder: string,
  siteUrl: string | null,
  added: ReadonlyMap<string, string> = new Map(),
): number {
  const files = new Map(listFiles(siteDir).map((path) => [path, readPage(siteDir, path, siteUrl)]));
  for (const [path, text] of added) files.set(path, Buffer.from(text));
  const ownFiles = findOwnFiles(folder);
  const conflicts = new Set(
    [...files.keys()].flatMap((path) => (ownFiles.has(path) ? [] : findObstacle(folder, path))),
  );
  if (conflicts.size > 0) {
    const listed = [...conflicts].slice(0, MAX_LISTED_CONFLICTS).join(', ');
    const rest = conflicts.size - MAX_LISTED_CONFLICTS;
    throw new RefusalError(
      `${folder} has files that an export did not write, or that have changed since: ${listed}${rest > 0 ? ` and ${rest} more` : ''}; move them, or name another folder`,
    );
  }
  for (const path of [...ownFiles, RECORD_FILE]) rmSync(join(folder, path), { force: true });
  mkdirSync(folder, { recursive: true });
  // The record comes first, so that an interrupted export can be repeated.
  const record = [...files].map(([path, content]) => `${hash(content)}  ${path}\n`);
  writeFileSync(join(folder, RECORD_FILE), record.join(''));
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return files.size;
}

/** Skips hidden files, such as Vite's manifest, and does not follow symbolic links. */
function listFiles(folder: string, prefix = ''): string[] {
  return readdirSync(join(folder, prefix), { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.')) return [];
    if (entry.isDirectory()) return listFiles(folder, `${prefix}${entry.name}/`);
    return entry.isFile() ? prefix + entry.name : [];
  });
}

function readPage(siteDir: string, path: string, siteUrl: string | null): Buffer {
  const content = readFileSync(join(siteDir, path));
  const [, folder] = /^(s\/[^/]+\/|notes\/(?:ko\/)?)index\.html$/.exec(path) ?? [];
  if (siteUrl === null || folder === undefined) return content;
  return Buffer.from(setPageUrl(content.toString(), siteUrl + folder));
}

/** Returns the files of an earlier export that are unchanged. */
function findOwnFiles(folder: string): Set<string> {
  const recordPath = join(folder, RECORD_FILE);
  if (!lstatSync(recordPath, { throwIfNoEntry: false })?.isFile()) return new Set();
  const record = readFileSync(recordPath, 'utf8');
  const hashes = new Map(record.split(/\r?\n/).map((line) => [line.slice(66), line.slice(0, 64)]));
  return new Set(
    listFiles(folder).filter(
      (path) => hashes.has(path) && hashes.get(path) === hash(readFileSync(join(folder, path))),
    ),
  );
}

/** Returns what is at the path, or takes the place of one of its folders; otherwise an empty list. */
function findObstacle(folder: string, path: string): string[] {
  const names = path.split('/');
  for (let depth = 1; depth <= names.length; depth += 1) {
    const prefix = names.slice(0, depth).join('/');
    const stats = lstatSync(join(folder, prefix), { throwIfNoEntry: false });
    if (stats === undefined) return [];
    if (!stats.isDirectory()) return [prefix];
  }
  return [path];
}

function hash(content: Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
