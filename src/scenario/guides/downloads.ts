/** Decides which URLs the simulated machines get one of the guide's files for. */

import { isJsonObject } from '../../sim/kernel/json';
import { type Draft, HOME, joinTexts } from './draft';
import type { Folder } from './folder';
import { getFolder, joinInside } from './paths';
import { listCloneUrls } from './repository';
import { GuideError } from './types';

/** The path of a file in a repository on GitHub, after the owner, the repository and the branch. */
const REPOSITORY_URL =
  /https:\/\/(?:raw\.githubusercontent\.com\/[\w.-]+\/[\w.-]+|github\.com\/[\w.-]+\/[\w.-]+\/raw)\/(?:refs\/heads\/)?[\w.-]+\/([\w./-]*\w)/g;

/** Returns the text for each URL of the front matter, and for each that names a file of the course. */
export function listDownloads(draft: Draft, folder: Folder): Record<string, string> {
  // A chapter's `urls` name files beside that chapter.
  const mapped = (draft.chapters ?? [draft]).flatMap((page) => listMappedUrls(page, folder));
  return Object.fromEntries([
    ...listCloneUrls(draft, folder),
    ...listOwnUrls(draft, folder),
    ...mapped,
  ]);
}

function listMappedUrls(
  { path, settings, locate, parts }: Draft,
  folder: Folder,
): [string, string][] {
  const { urls = {} } = settings;
  const source = locate('urls');
  const example = 'write it as in "https://example.org/pod.yaml: pod.yaml"';
  if (!isJsonObject(urls)) throw new GuideError(source, 'urls is not a map', example);
  const base = getFolder(path);
  return Object.entries(urls).flatMap(([url, name]) => {
    if (!/^https?:\/\/\S+$/.test(url) || typeof name !== 'string')
      throw new GuideError(source, `${url} is not mapped to a file`, example);
    const file = folder.find(base, name, source);
    const block = parts.map(({ files }) => files[`${HOME}/${name}`]).find(Boolean);
    const text = file === undefined ? block : folder.readIfText(file);
    if (typeof text === 'string') return [[url, text] as [string, string]];
    const prefix = `${joinInside(base, name)}/`.replace(/^\//, '');
    const found = folder.list(prefix).flatMap((inner): [string, string][] => {
      const innerText = folder.readIfText(prefix + inner);
      return innerText === null ? [] : [[`${url.replace(/\/$/, '')}/${inner}`, innerText]];
    });
    if (found.length > 0) return found;
    throw new GuideError(source, `there is no text file ${name}`, 'put it beside the guide');
  });
}

/**
 * A course often downloads its own files from GitHub. A file's name alone could be another
 * project's, so its folder must match as well.
 */
function listOwnUrls(draft: Draft, folder: Folder): [string, string][] {
  const paths = folder.list('');
  return [...joinTexts(draft).matchAll(REPOSITORY_URL)].flatMap(([url, inner = '']) => {
    const isTail = (whole: string, tail: string) =>
      tail.includes('/') && `/${whole}`.endsWith(`/${tail}`);
    const matches = paths.filter((path) => isTail(path, inner) || isTail(inner, path));
    const text = matches.length === 1 ? folder.readIfText(matches.join()) : null;
    return text === null ? [] : [[url, text] as [string, string]];
  });
}
