/** Reads guides from the disk: a folder, a zip archive, a Markdown file or Killercoda's index.json. */

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isSystemFile } from '../scenario/grading/submissions';
import { MEGABYTE } from '../scenario/grading/zip';
import type { Clusters } from '../scenario/guides/document';
import { collectGuideFiles, FILE_LIMITS } from '../scenario/guides/files';
import { listSiteReferences } from '../scenario/guides/hugo/siteFiles';
import { getFolder, joinInside, resolveReference } from '../scenario/guides/paths';
import { readGuides } from '../scenario/guides/readGuides';
import { type Course, type GuideProblem, MARKDOWN_PATH } from '../scenario/guides/types';
import { decodeText } from '../sim/text/decode';
import { readYaml } from '../sim/text/yamlReader';
import { RefusalError } from './errors';
import { EXAMPLES_DIR, listBundledIds } from './packageFiles';

/** A word with a dot or a slash. A bare word counts only as an argument: prose has words such as "documents". */
const NAMED_PATH =
  /(?<=(?:-[fk]|\bcd|\bls) +)[\w-]+(?![\w./-])|(?<![\p{L}\p{N}_%./-])[\p{L}\p{N}_%-]*[./][\p{L}\p{N}_%./-]*/gu;

interface DiskFile {
  readonly path: string;
  readonly size: number;
}

/**
 * `siteFolder` is a folder above a single Markdown file, in which its samples and includes are found.
 * `toDiskPath` turns the path of a file in a guide into one that an editor can open.
 */
export async function loadCourse(
  path: string,
  siteFolder?: string,
): Promise<Course & { readonly toDiskPath: (file: string) => string }> {
  if (!existsSync(path)) throw new RefusalError(`${path}: no such file or folder; check the path`);
  const real = realpathSync(basename(path) === 'index.json' ? dirname(path) : path);
  // The name of a guide's folder is part of its paths, because it may be the guide's id.
  const isMarkdown = MARKDOWN_PATH.test(real) && statSync(real).isFile();
  const top = isMarkdown ? chooseTopFolder(real, siteFolder) : real;
  const root = dirname(top);
  const listed = isMarkdown
    ? listNamedFiles(root, relative(root, real).replaceAll(sep, '/'))
    : listFolder(root, basename(top));
  const { files, problems } = await collectGuideFiles(
    // The folder was named on purpose, so it counts even if it is hidden.
    listed.map((file) => ({
      ...file,
      path: file.path.replace(/^\.+/, ''),
      read: async () => readFileSync(join(root, file.path)),
    })),
  );
  const course =
    problems.length > 0 ? { title: '', guides: [], problems } : readGuides(files, readClusters());
  const toDiskPath = (file: string) => {
    if (/\.zip$/i.test(real) && file !== basename(real)) return `${path}/${file}`;
    const short = relative(resolve(), join(root, file)) || '.';
    return short.startsWith('..') ? join(root, file) : short;
  };
  const locate = (problem: GuideProblem) => ({
    ...problem,
    file: toDiskPath(problem.file || basename(top)),
  });
  return {
    title: course.title,
    guides: course.guides.map((guide) => ({
      ...guide,
      path: toDiskPath(guide.path),
      warnings: guide.warnings.map(locate),
    })),
    problems: course.problems.map(locate),
    toDiskPath,
  };
}

function chooseTopFolder(page: string, siteFolder: string | undefined): string {
  if (siteFolder === undefined) return dirname(page);
  const top = existsSync(siteFolder) ? realpathSync(siteFolder) : null;
  if (top === null || !page.startsWith(top + sep))
    throw new RefusalError(
      `--folder ${siteFolder}: the page is not in it; name a folder above the page`,
    );
  return top;
}

export function readClusters(): Clusters {
  return Object.fromEntries(
    listBundledIds(EXAMPLES_DIR).map((id) => {
      const result = readYaml(readFileSync(new URL(`${id}.yaml`, EXAMPLES_DIR), 'utf8'));
      return [id, Object('value' in result && result.value)];
    }),
  );
}

/**
 * Lists the files at or below `start`, by their paths from `root`. It follows no symbolic link out
 * of the first folder of `start`, and stops soon after there are too many files.
 */
export function listFolder(root: string, start: string): DiskFile[] {
  const boundary = realpathSync(join(root, start.split('/', 1).join('')));
  const files: DiskFile[] = [];
  const seen = new Set<string>();
  const visit = (path: string) => {
    try {
      const real = realpathSync(join(root, path));
      const stats = statSync(real);
      if (!`${real}${sep}`.startsWith(boundary + sep) || files.length > FILE_LIMITS.count) return;
      if (stats.isFile()) files.push({ path, size: stats.size });
      if (!stats.isDirectory() || seen.has(real)) return;
      seen.add(real);
      for (const name of readdirSync(real).sort())
        if (!isSystemFile(name)) visit(`${path}/${name}`);
    } catch {
      // A broken link, or a folder that may not be read, is not part of the guide.
    }
  };
  visit(start);
  return files;
}

/** A single file may lie among private ones, so it brings only its translation and what it names. */
function listNamedFiles(root: string, page: string): DiskFile[] {
  const [top = ''] = page.split('/');
  const listExisting = (paths: readonly (string | null)[]) =>
    [...new Set(paths)]
      .flatMap((path) => (path?.startsWith(`${top}/`) && existsSync(join(root, path)) ? path : []))
      .flatMap((path) => listFolder(root, path));
  const texts = new Map(
    listExisting([page, page.replace(/\.\w+$/, '.ko$&')]).map((file) => [file.path, file]),
  );
  const others = new Map<string, DiskFile>();
  // A map's iterator also visits the included texts that are added on the way.
  for (const { path, size } of texts.values()) {
    if (size > FILE_LIMITS.fileMegabytes * MEGABYTE) continue;
    const { text } = decodeText(readFileSync(join(root, path)));
    const named = (text.match(NAMED_PATH) ?? [])
      .map((word) => resolveReference('', word.replace(/^\/root\/|\.+$/g, '')))
      .map((inner) => (inner ? joinInside(getFolder(page), inner) : null));
    for (const file of listExisting(named))
      if (!MARKDOWN_PATH.test(file.path) && basename(file.path) !== 'index.json')
        others.set(file.path, file);
    const siteFiles = listSiteReferences(text).flatMap((name) =>
      listParentFolders(path).map((folder) => joinInside(folder, name)),
    );
    for (const file of listExisting(siteFiles))
      (MARKDOWN_PATH.test(file.path) ? texts : others).set(file.path, file);
  }
  return [...texts.values(), ...others.values()];
}

/** `a/b/c.md` has `a` and `a/b`. */
function listParentFolders(path: string): string[] {
  const names = path.split('/').slice(0, -1);
  return names.map((_, i) => names.slice(0, i + 1).join('/'));
}
