/**
 * Maps between a simulated Git repository and its files' URLs. A scenario stores a repository as
 * one entry of `cluster.urls` per file, under the URL at which GitHub serves that file on the
 * default branch. `git clone` collects these entries.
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

/** Returns the URL of a repository's file, with whitespace and `%` in `path` percent-encoded. */
export const toFileUrl = ({ filePrefix }: Repository, path: string): string =>
  filePrefix + path.replace(/[\s%]/g, encodeURIComponent);

/** Returns the path and text of each file of the repository. Paths with `..` are skipped. */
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
