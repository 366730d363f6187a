/**
 * Lets a guide run `git clone` on the repository that contains it. The simulation has no internet,
 * so the clone is served from the folder that the user opened.
 */

import { parseCloneUrl, type Repository, toFileUrl } from '../../sim/base/text/repositoryUrl';
import { type Draft, joinTexts } from './draft';
import type { Folder } from './folder';
import { MARKDOWN_PATH } from './types';

/** `git clone` with its options, which may continue over several lines, up to its URL. */
const CLONE_COMMAND = /\bgit clone\b(?:[^\n]|\\\n){0,200}?\s["']?((?:https?:\/\/|git@)[\w.:/-]+)/g;

/**
 * The cloned files are stored in the guide's scenario document, which is limited to 4 MB in total.
 */
const MAX_CLONE = { files: 500, chars: 1_000_000 };

/**
 * If a guide mentions this many of the opened files after `cd REPOSITORY`, the opened folder is
 * assumed to be that repository.
 */
const MIN_NAMED_FILES = 3;

const toSlug = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^-|-$/g, '');

/** Returns the folder that holds all opened files, with its slash, or ''. */
function findRoot(folder: Folder): string {
  const paths = folder.list('');
  const root = `${paths[0]?.split('/')[0]}/`;
  return paths.every((path) => path.startsWith(root)) ? root : '';
}

/**
 * Whether a cloned repository is the folder that the user has opened. The folder may have been
 * renamed, so besides its name, this checks the README's title and the files that `text` mentions.
 */
function isOpenedFolder({ name }: Repository, text: string, folder: Folder): boolean {
  const root = findRoot(folder);
  // GitHub's archive of a branch unpacks to NAME-BRANCH.
  if (`${toSlug(root)}-`.startsWith(`${toSlug(name)}-`)) return true;
  const title = /^# (.+)/m.exec(folder.readIfText(`${root}README.md`) ?? '')?.[1] ?? '';
  if (toSlug(title) === toSlug(name)) return true;
  const cdPosition = text.indexOf(`cd ${name}`);
  const isNamed = (path: string) =>
    !MARKDOWN_PATH.test(path) && text.includes(` ${path}`, cdPosition);
  return cdPosition >= 0 && folder.list(root).filter(isNamed).length >= MIN_NAMED_FILES;
}

/**
 * Returns the text files of the clone. Markdown is left out, because it contains the solutions that
 * are hidden when the guide is assigned as homework.
 */
function readRepository(draft: Draft, folder: Folder): [path: string, text: string][] {
  const root = findRoot(folder);
  const files: [string, string][] = [];
  let chars = 0;
  for (const path of folder.list(root).filter((name) => !MARKDOWN_PATH.test(name))) {
    const text = folder.readIfText(root + path);
    if (text === null) continue;
    chars += text.length;
    if (files.length === MAX_CLONE.files || chars > MAX_CLONE.chars) {
      const message = `git clone leaves out ${path} and the files after it, because the folder is too large`;
      folder.warn(
        { file: draft.path, line: 1 },
        message,
        'remove the files that the guide does not need',
      );
      break;
    }
    files.push([path, text]);
  }
  return files;
}

/** Returns entries for `cluster.urls`; none unless the guide clones the opened folder. */
export function listCloneUrls(draft: Draft, folder: Folder): [url: string, text: string][] {
  const text = joinTexts(draft);
  const repository = [...text.matchAll(CLONE_COMMAND)]
    .flatMap(([, url = '']) => parseCloneUrl(url) ?? [])
    .find((candidate) => isOpenedFolder(candidate, text, folder));
  if (repository === undefined) return [];
  return readRepository(draft, folder).map(([path, content]) => [
    toFileUrl(repository, path),
    content,
  ]);
}
