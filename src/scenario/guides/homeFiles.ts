/** Chooses the files of a guide's folder that the student finds in the home folder. */

import { HOME, type MachineFile } from './draft';
import type { Folder } from './folder';
import { findSiteFile, listSampleNames, SITE_FRAGMENT } from './hugo/siteFiles';
import { getBaseName } from './paths';
import { MARKDOWN_PATH } from './types';

/** Beyond this, the home folder gets only the files that the guide names. */
const MAX_UNNAMED = { files: 100, chars: 100_000 };

interface Options {
  readonly onlyNamed?: boolean;
  /** For a documentation page, the site's samples stay out, unless a command has the whole path of one. */
  readonly isHugoPage?: boolean;
}

/** Returns the text files below `base`, other than Markdown. `text` is the guide's. */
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

/** A documentation page may link to a sample, tell the reader to download it, and then apply the copy. */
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

/** Returns whether a text names a file, or one of the folders that it is in. */
function createNameTest(text: string): (path: string) => boolean {
  const words = text.normalize('NFC').match(/[\p{L}\p{N}_.%/-]+/gu) ?? [];
  // `/root/app/`, `./app` and `app.` at the end of a sentence all name `app`.
  const named = new Set(words.map((word) => word.replace(/^(\/root\/|\.?\/)|[/.]+$/g, '')));
  return (path) =>
    named.has(getBaseName(path)) ||
    text.includes(path) ||
    path.split('/').some((_, i, names) => named.has(names.slice(0, i + 1).join('/')));
}
