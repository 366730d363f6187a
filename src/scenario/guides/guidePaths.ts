/** Decides which of the opened files are guides, sorts them, and assigns their ids. */

import { sha256Hex } from '../../sim/base/kernel/sha256';
import { type Files, Folder } from './folder';
import { SITE_FRAGMENT } from './hugo/siteFiles';
import { hasShortcodes } from './hugo/syntax';
import { parseJson } from './killercoda';
import { getBaseName, getFolder, isFolderIndex, joinInside, KOREAN_SUFFIX } from './paths';
import { type Guide, GuideError, MARKDOWN_PATH } from './types';

/** Matches standard repository files, such as LICENSE and CHANGELOG, which are not guides. */
const PROJECT_FILE =
  /(^|\/)(license|copyright|changelog|contributing|code.of.conduct|security\.md$)[^/]*$/i;
/**
 * Distinguishes the content of Killercoda's `index.json` from other files of that name. An empty
 * file matches too, so that it is reported as broken.
 */
const KILLERCODA_INDEX = /"(details|backend)"|^\s*$/;
const MAX_SLUG_CHARS = 45;
/** Numbers are padded to this width, so that they sort as text. */
const SORT_DIGITS = 9;
/** Prefixes of sort keys: a folder's index sorts first, then the names in `structure.json`. */
const SORT_PREFIX = { index: 'a', listed: 'b', other: 'c' };
/** The length of the hash that makes an id unique. */
const ID_HASH_CHARS = 6;

/**
 * Returns the sorted paths of the guides. A Killercoda scenario is listed by its `index.json`,
 * without the Markdown files of its steps. Translations are not listed separately.
 */
export function listGuidePaths(files: Files): string[] {
  const paths = [...files.keys()];
  const folder = new Folder(files);
  const indexes = paths.filter(
    (path) =>
      getBaseName(path).toLowerCase() === 'index.json' &&
      KILLERCODA_INDEX.test(folder.readIfText(path) ?? ''),
  );
  const isStep = (path: string) => indexes.some((index) => path.startsWith(getFolder(index)));
  const isTranslation = (path: string) =>
    KOREAN_SUFFIX.test(path) && files.has(path.replace(KOREAN_SUFFIX, ''));
  const describesScenarios = (path: string) =>
    isFolderIndex(path) && indexes.some((index) => index.startsWith(getFolder(path)));
  const markdown = paths.filter(
    (path) => MARKDOWN_PATH.test(path) && !isStep(path) && !isTranslation(path),
  );
  const isSitePage = (path: string) =>
    !SITE_FRAGMENT.test(path) && hasShortcodes(folder.readIfText(path) ?? '');
  const isSite = markdown.some((path) => SITE_FRAGMENT.test(path)) && markdown.some(isSitePage);
  const handouts = markdown.filter(
    (path) =>
      !PROJECT_FILE.test(path) &&
      !describesScenarios(path) &&
      !(isSite && SITE_FRAGMENT.test(path)),
  );
  // If the filters leave nothing, fall back to any Markdown file, and then to any `index.json`.
  const choices = [
    [...indexes, ...handouts],
    markdown,
    paths.filter((path) => getBaseName(path) === 'index.json'),
  ];
  return sortPaths(choices.find((choice) => choice.length > 0) ?? [], folder);
}

/** In each folder, its index comes first, then what `structure.json` lists, then the rest by name. */
function sortPaths(paths: readonly string[], folder: Folder): string[] {
  const ranks = new Map<string, number>();
  for (const path of folder.list(''))
    if (getBaseName(path) === 'structure.json')
      for (const [i, name] of listStructureItems(path, folder).entries())
        ranks.set(joinInside(getFolder(path), name) ?? '', i);
  const padNumbers = (text: string) =>
    text.replace(/\d+/g, (digits) => digits.padStart(SORT_DIGITS, '0'));
  const toSortKey = (name: string, depth: number, names: readonly string[]) => {
    if (isFolderIndex(name)) return SORT_PREFIX.index;
    const rank = ranks.get(names.slice(0, depth + 1).join('/'));
    return padNumbers(
      rank === undefined
        ? `${SORT_PREFIX.other}${name.toLowerCase()}`
        : `${SORT_PREFIX.listed}${rank}`,
    );
  };
  return paths
    .map((path) => ({ path, key: path.split('/').map(toSortKey).join('\0') }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ path }) => path);
}

/** Returns the paths listed in a `structure.json`, or [] if the file is invalid. */
function listStructureItems(path: string, folder: Folder): string[] {
  try {
    const { items } = Object(parseJson(path, folder.read(path)));
    return Array.isArray(items) ? items.map((item) => String(Object(item).path)) : [];
  } catch (error) {
    if (error instanceof GuideError) return [];
    throw error;
  }
}

/**
 * Returns a guide's id. Saved work and submissions refer to it, so it is derived from the path
 * alone where possible. A hash is appended if the name has non-ASCII characters, or if a guide in
 * `earlier` already has the id.
 */
export function createGuideId(path: string, root: string, earlier: readonly Guide[]): string {
  // An index page, such as a README, is named after its folder. The top-level index is named after
  // the opened folder, so `root` stays in its path.
  const isTopIndex = getFolder(path) === root && isFolderIndex(path);
  const idPath = isTopIndex ? path : path.slice(root.length);
  const isNamedByFolder = isFolderIndex(idPath) && idPath.includes('/');
  const name = isNamedByFolder ? getFolder(idPath).slice(0, -1) : idPath.replace(/\.\w+$/, '');
  const slug = name
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .slice(-MAX_SLUG_CHARS)
    .replace(/^-|-$/g, '');
  const id = /^[a-z]/.test(slug) ? slug : `guide-${slug}`.replace(/-$/, '');
  const hasLostLetters = /[^\0-\x7f]/.test(name);
  const isTaken = earlier.some((guide) => guide.id === id);
  return hasLostLetters || isTaken ? `${id}-${sha256Hex(idPath).slice(0, ID_HASH_CHARS)}` : id;
}
