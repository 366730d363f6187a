/** Resolves the links in a guide that lead to the guide's pages and headings. */

import { decodeAddress, KOREAN_SUFFIX, resolveReference } from './paths';

/**
 * Starts a footnote's anchor, as in `fn:1`. Numbering restarts in each section. The colon avoids
 * clashes with the anchors of headings, which never contain a colon.
 */
export const FOOTNOTE_ANCHOR_PREFIX = 'fn:';

/**
 * Returns the anchor that GitHub and Hugo give a heading, without the `-1` suffix of a duplicate.
 */
export function toAnchor(heading: string): string {
  return heading
    .normalize('NFC')
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}_\s-]/gu, '')
    .replace(/\s/g, '-');
}

/** What follows the `#`, or ''. */
export function getFragment(address: string): string {
  const start = address.indexOf('#');
  return start < 0 ? '' : decodeAddress(address.slice(start + 1)).normalize('NFC');
}

/** False for an address with a scheme or a host, such as `javascript:…` and `//example.org`. */
export function isLocalAddress(address: string): boolean {
  return address !== '' && !/^\s*([/\\]{2}|[^/?#]*:)/.test(address);
}

/** Returns the entry of `paths` that the link `address` in `file` leads to, if any. */
export function findLinkedPage(
  file: string,
  address: string,
  paths: readonly string[],
): string | undefined {
  if (!isLocalAddress(address)) return undefined;
  if (address.startsWith('#')) return file;
  // Hugo publishes `a/b.md` as the folder `a/b/`, from which relative links then start.
  for (const base of [file, `${toPageKey(file)}/`]) {
    const target = resolveReference(base, address);
    if (target === null) continue;
    const key = toPageKey(target);
    // An absolute address is relative to the root of the repository or site, which may be any
    // opened folder, so it is matched against the end of each path.
    const isTail = (path: string) => address.startsWith('/') && toPageKey(path).endsWith(`/${key}`);
    const found = paths.find((path) => toPageKey(path) === key) ?? paths.find(isTail);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** `a/b.md`, `a/b.ko.md`, `a/b.html`, `a/b/README.md` and `a/b` are all the page `a/b`. */
function toPageKey(path: string): string {
  return path
    .toLowerCase()
    .replace(KOREAN_SUFFIX, '')
    .replace(/\.(md|markdown|html)$/, '')
    .replace(/(^|\/)(readme|_?index)$/, '');
}
