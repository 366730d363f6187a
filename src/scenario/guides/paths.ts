/** Paths among a guide's files. They are relative to the folder that was opened, and stay in it. */

/** With a trailing slash, or ''. */
export const getFolder = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

export const getBaseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns null if the path is absolute, or leaves the opened folder. */
export function joinInside(folder: string, path: string): string | null {
  if (/^([/\\]|[a-z][\w+.-]*:)/i.test(path)) return null;
  const names: string[] = [];
  for (const name of `${folder}/${path}`.normalize('NFC').split(/[/\\]/)) {
    if (name === '..' && names.pop() === undefined) return null;
    if (name !== '..' && name !== '.' && name !== '') names.push(name);
  }
  return names.join('/');
}

/** The file that an address in a Markdown file names. As on GitHub, `/` is the opened folder. */
export function resolveReference(file: string, address: string): string | null {
  let path = address.replace(/[?#].*/s, '');
  try {
    path = decodeURIComponent(path);
  } catch {
    // A `%` that starts no escape is part of the name.
  }
  return /^\/[^/]/.test(path) ? joinInside('', path.slice(1)) : joinInside(getFolder(file), path);
}
