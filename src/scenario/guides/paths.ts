/**
 * Path helpers for the files of a guide. All paths are relative to the folder that the user opened,
 * and must not leave that folder.
 */

/** The folder of a path, with a trailing slash, or '' for a file at the top. */
export const getFolder = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

export const getBaseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Matches the suffix of a Korean translation, as in `lab.ko.md` and `lab_ko-KR.md`. */
export const KOREAN_SUFFIX = /[._-]ko(?:-kr)?(?=\.\w+$)/i;

/** Whether a file is the main page of its folder, such as a README. */
export const isFolderIndex = (path: string): boolean =>
  /^(readme|index|instructions)\.\w+$/i.test(getBaseName(path));

/**
 * Joins and normalizes the paths. Returns null if `path` is absolute, or leaves the opened folder.
 */
export function joinInside(folder: string, path: string): string | null {
  // A leading slash, a drive letter or a URL's scheme.
  if (/^([/\\]|[a-z][\w+.-]*:)/i.test(path)) return null;
  const names: string[] = [];
  for (const name of `${folder}/${path}`.normalize('NFC').split(/[/\\]/)) {
    if (name === '..' && names.pop() === undefined) return null;
    if (name !== '..' && name !== '.' && name !== '') names.push(name);
  }
  return names.join('/');
}

/**
 * Returns the path that the link `address` in `file` refers to. As on GitHub, `/` is the root,
 * which here is the opened folder.
 */
export function resolveReference(file: string, address: string): string | null {
  const path = decodeAddress(address.replace(/[?#].*/s, ''));
  return /^\/[^/]/.test(path) ? joinInside('', path.slice(1)) : joinInside(getFolder(file), path);
}

export function decodeAddress(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    // A `%` that starts no escape is part of the name.
    return address;
  }
}
