/**
 * Chooses which files from the folder of a guide are copied to the student's home directory on the
 * simulated machine.
 */

import { HOME, type MachineFile } from './draft';
import type { Folder } from './folder';
import { findSiteFile, listSampleNames, SITE_FRAGMENT } from './hugo/siteFiles';
import { getBaseName } from './paths';
import { MARKDOWN_PATH } from './types';

/** If the folder exceeds either limit, only the files that the guide mentions are copied. */
const MAX_UNNAMED = { files: 100, chars: 100_000 };

interface Options {
  readonly onlyNamed?: boolean;
  /**
   * If true, files in the site's shared folders, such as `examples`, are copied only if the guide
   * mentions their full path.
   */
  readonly isHugoPage?: boolean;
}

/**
 * Returns the text files below `base`, other than Markdown. `text` is the guide's text, which is
 * searched for file names.
 */
export function listHomeFiles(
  base: string,
  text: string,
  folder: Folder,
  { onlyNamed = false, isHugoPage = false }: Options = {},
): MachineFile[] {
  const isSiteFile = (name: string) =>
    isHugoPage && SITE_FRAGMENT.test(name) && !text.includes(` ${name}`);
  const names = folder.list(base).filter((name) => !MARKDOWN_PATH.test(name) && !isSiteFile(name));
  const readFiles = (chosen: readonly string[]) =>
    chosen.flatMap((name) => {
      const content = folder.readIfText(base + name);
      return content === null ? [] : { path: `${HOME}/${name}`, text: content };
    });
  if (!onlyNamed && names.length <= MAX_UNNAMED.files) {
    const files = readFiles(names);
    const charCount = files.reduce((sum, file) => sum + file.text.length, 0);
    if (charCount <= MAX_UNNAMED.chars) return files;
  }
  return readFiles(names.filter(createNameTest(text)));
}

/**
 * Returns the site's sample files that `text` links to and also passes to `-f` by their bare name.
 * Such a page expects the reader to have downloaded them.
 */
export function listDownloadedSamples(page: string, text: string, folder: Folder): MachineFile[] {
  // The file names that follow `-f`.
  const appliedNames = new Set(text.match(/(?<=\s-f (?:\.\/)?)[\w.-]+/g));
  const samples = listSampleNames(text).filter(
    (name) => appliedNames.has(getBaseName(name)) && !name.includes('..'),
  );
  return [...new Set(samples)].flatMap((name) => {
    const path = findSiteFile('examples', name, { file: page, line: 1 }, folder);
    const content = path === undefined ? null : folder.readIfText(path);
    return content === null ? [] : { path: `${HOME}/${getBaseName(name)}`, text: content };
  });
}

/** Returns a predicate for whether `text` mentions a file or one of its parent folders. */
function createNameTest(text: string): (path: string) => boolean {
  const words = text.normalize('NFC').match(/[\p{L}\p{N}_.%/-]+/gu) ?? [];
  // `/root/app/`, `./app` and `app.` at the end of a sentence all name `app`.
  const named = new Set(words.map((word) => word.replace(/^(\/root\/|\.?\/)|[/.]+$/g, '')));
  return (path) =>
    named.has(getBaseName(path)) ||
    text.includes(path) ||
    path.split('/').some((_, i, names) => named.has(names.slice(0, i + 1).join('/')));
}
