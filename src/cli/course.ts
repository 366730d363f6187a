/** Reads guides from the disk: a folder, a zip archive, a Markdown file or Killercoda's index.json. */

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isSystemFile } from '../scenario/grading/submissions';
import { MEGABYTE } from '../scenario/grading/zip';
import type { Clusters } from '../scenario/guides/document';
import { collectGuideFiles, FILE_LIMITS } from '../scenario/guides/files';
import { joinInside, resolveReference } from '../scenario/guides/paths';
import { readGuides } from '../scenario/guides/readGuides';
import { type Course, type GuideProblem, MARKDOWN_PATH } from '../scenario/guides/types';
import { decodeText } from '../sim/text/decode';
import { readYaml } from '../sim/text/yamlReader';
import { RefusalError } from './errors';
import { EXAMPLES_DIR, listBundledIds } from './packageFiles';

interface DiskFile {
  readonly path: string;
  readonly size: number;
}

/** `toDiskPath` turns the path of a file in a guide into one that an editor can open. */
export async function loadCourse(
  path: string,
): Promise<Course & { readonly toDiskPath: (file: string) => string }> {
  if (!existsSync(path)) throw new RefusalError(`${path}: no such file or folder; check the path`);
  const real = realpathSync(basename(path) === 'index.json' ? dirname(path) : path);
  // The name of a guide's folder is part of its paths, because it may be the guide's id.
  const isMarkdown = MARKDOWN_PATH.test(real) && statSync(real).isFile();
  const top = isMarkdown ? dirname(real) : real;
  const root = dirname(top);
  const listed = isMarkdown
    ? listNamedFiles(root, basename(top), basename(real))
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
function listNamedFiles(root: string, folder: string, name: string): DiskFile[] {
  const own = [name, name.replace(/\.\w+$/, '.ko$&')].flatMap((it) =>
    listFolder(root, `${folder}/${it}`),
  );
  const text = own
    .filter(({ size }) => size <= FILE_LIMITS.fileMegabytes * MEGABYTE)
    .map(({ path }) => decodeText(readFileSync(join(root, path))).text)
    .join('\n');
  // A bare word counts only as an argument, because prose has words such as "documents".
  const words =
    text.match(
      /(?<=(?:-[fk]|\bcd|\bls) +)[\w-]+(?![\w./-])|(?<![\p{L}\p{N}_%./-])[\p{L}\p{N}_%-]*[./][\p{L}\p{N}_%./-]*/gu,
    ) ?? [];
  const paths = [...new Set(words)]
    .map((word) => resolveReference('', word.replace(/^\/root\/|\.+$/g, '')))
    .flatMap((inner) => (inner ? (joinInside(folder, inner) ?? []) : []))
    .filter((path) => existsSync(join(root, path)));
  const named = [...new Set(paths)].flatMap((path) => listFolder(root, path));
  const others = named.filter(
    ({ path }) => !MARKDOWN_PATH.test(path) && basename(path) !== 'index.json',
  );
  return [...new Map([...own, ...others].map((file) => [file.path, file])).values()];
}
