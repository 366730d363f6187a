/**
 * Maps between a simulated Git repository and its files' URLs. A scenario holds one as entries of
 * `cluster.urls`, one for each file, at the addresses where GitHub serves the files of the default
 * branch. `git clone` collects them.
 */

/** `https://HOST/PATH` or `git@HOST:PATH`, with or without `.git`. */
const CLONE_URL = /^(?:https?:\/\/|git@)([\w.-]+)[/:]((?:[\w.-]+\/)+([\w.-]+?))(?:\.git)?\/?$/;

export interface Repository {
  /** The folder that a clone creates. */
  readonly name: string;
  /** What the URL of each file begins with. */
  readonly filePrefix: string;
}

export function parseCloneUrl(url: string): Repository | null {
  const [, host, path, name] = CLONE_URL.exec(url) ?? [];
  // `.` and `..` cannot be the name of a new folder.
  if (name === undefined || /^\.+$/.test(name)) return null;
  return { name, filePrefix: `${`https://${host}/${path}`.toLowerCase()}/raw/HEAD/` };
}

/** A URL has no white space. */
export const toFileUrl = ({ filePrefix }: Repository, path: string): string =>
  filePrefix + path.replace(/[\s%]/g, encodeURIComponent);

/** Returns the texts by path. A path that would leave the clone's folder is left out. */
export function listRepositoryFiles(
  { filePrefix }: Repository,
  urls: Readonly<Record<string, string>>,
): [path: string, text: string][] {
  return Object.entries(urls).flatMap(([url, text]): [string, string][] => {
    const path = decodePath(url.slice(filePrefix.length));
    return url.startsWith(filePrefix) && !path.split('/').includes('..') ? [[path, text]] : [];
  });
}

function decodePath(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
