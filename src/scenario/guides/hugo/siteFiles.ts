/** Where a documentation site keeps its code samples, included texts and glossary. */

import type { Source } from '../../labs/types';
import type { Folder } from '../folder';
import { getBaseName, getFolder, joinInside } from '../paths';
import { GuideError } from '../types';

export type SiteFolder = 'examples' | 'includes' | 'glossary';

/** The site serves its folder `examples` under these addresses. The group is the path in it. */
export const EXAMPLE_URL =
  /https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/(?:[a-z]{2}(?:-[a-z]{2})?\/)?examples\/([\w./-]*\w)/g;

/** The same files in the site's repository on GitHub. */
const REPOSITORY_SAMPLE_URL = /\/content\/[\w-]+\/examples\/([\w./-]*\w)/g;

/** Markdown in these folders is a piece of other pages. */
export const SITE_FRAGMENT = /(^|\/)(examples|includes|included|glossary)\//;

/** Of several folders with one name, that with the highest rank is used. */
const RANK = { other: 0, english: 1, abovePage: 2 };

export function formatMissingFileFix(kind: SiteFolder): string {
  return `put the site's folder ${kind} beside the page, and open both`;
}

/** Returns the path of the file that a page names at `source`, if it is among the opened ones. */
export function findSiteFile(
  kind: SiteFolder,
  name: string,
  source: Source,
  folder: Folder,
): string | undefined {
  const pageFolder = getFolder(source.file);
  // As in Hugo, a leading slash stands for the site's folder and not for the disk's.
  const relativeName = name.replace(/^\/(?!\/)/, '');
  const besidePage = joinInside(pageFolder, relativeName);
  if (besidePage === null)
    throw new GuideError(source, `${name} is outside the opened folder`, 'move the file into it');
  const paths = folder.list('');
  const tail = `/${joinInside(kind, relativeName)}`;
  // A site has one such folder for each language. The nearest comes first, and then the English one.
  const rank = (path: string) => {
    // What precedes the site's folder in the path, such as `content/en/`.
    const parent = `/${path}`.slice(1, 1 - tail.length);
    if (pageFolder.startsWith(parent)) return RANK.abovePage + parent.length;
    return /(^|\/)en\//.test(parent) ? RANK.english : RANK.other;
  };
  const [inSiteFolder] = paths
    .filter((path) => `/${path}`.endsWith(tail))
    .sort((a, b) => rank(b) - rank(a));
  if (inSiteFolder !== undefined) return inSiteFolder;
  // A glossary term never names a file beside the page.
  if (kind === 'glossary') return undefined;
  if (paths.includes(besidePage)) return besidePage;
  // Files that are dropped singly lose their folders.
  const hasFolders = paths.some((path) => path.includes('/'));
  return hasFolders ? undefined : paths.find((path) => path === getBaseName(name));
}

const listGroups = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, group = '']) => group);

/** The paths in `examples` that a text's shortcodes and URLs name. */
export function listSampleNames(text: string): string[] {
  const inShortcodes = /[<%] ?(?:code\w*|example) [^{}]{0,200}?file="\/?(\w[\w./-]*)/g;
  return [
    ...listGroups(text, inShortcodes),
    ...listGroups(text, EXAMPLE_URL),
    ...listGroups(text, REPOSITORY_SAMPLE_URL),
  ];
}

/** Returns the paths, from the page's folder or from the site's, at which a text may expect files. */
export function listSiteReferences(text: string): string[] {
  const samples = listSampleNames(text);
  const included = listGroups(text, /(?:[<%] ?include +|\binclude=)"?\/?([\w./-]+\w)/g);
  return [
    // A translation uses the English site's samples where it has none of its own.
    ...samples.flatMap((name) => [name, `examples/${name}`, `en/examples/${name}`]),
    ...included.flatMap((name) => [name, `${name}.md`, `includes/${name}`, `includes/${name}.md`]),
    ...listGroups(text, /\bterm_id="([\w-]+)"/g).flatMap((id) => [
      `glossary/${id}.md`,
      `docs/reference/glossary/${id}.md`,
    ]),
  ];
}
