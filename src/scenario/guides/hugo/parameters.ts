/**
 * The values that Hugo's shortcodes `param` and `skew` put into a documentation page. `skew` gives
 * a Kubernetes version relative to the current one, which here is the one that Orrery runs.
 */

import { NEWEST_VERSION } from '../../../sim/kube/api/release';
import type { Folder } from '../folder';
import { type Settings, splitFrontMatter } from '../frontMatter';
import { getFolder } from '../paths';

export interface Page {
  readonly path: string;
  readonly text: string;
  readonly settings: Settings;
  readonly folder: Folder;
}

/** Default parameters for a page of etcd.io that was opened without its release's `_index.md`. */
const ETCD_PARAMETERS: Settings = {
  version: 'v3.6',
  git_version_tag: 'v3.6.0',
  github_branch: 'main',
};
/** Arguments of `skew`, and how many minor releases they are from the current one. */
const SKEW_OFFSETS = new Map([
  ['nextMinorVersion', 1],
  ['prevMinorVersion', -1],
  ['oldestMinorVersion', -2],
]);

/**
 * Returns a parameter's value from the page's front matter, or else from the `cascade` of a parent
 * folder's `_index.md`, or else from the site's defaults.
 */
export function findParameter(name: string, page: Page): string | undefined {
  const value = [page.settings, ...listCascades(page), getSiteParameters(page)]
    .map((settings) => settings[name])
    .find((candidate) => ['string', 'number', 'boolean'].includes(typeof candidate));
  return value === undefined ? undefined : String(value);
}

/**
 * Returns the version for a `skew` shortcode, whose arguments look like `currentVersion` or
 * `currentVersionAddMinor -1 "-"`.
 */
export function formatSkew(
  [name = '', added = '0', separator = '.']: readonly string[],
  page: Page,
): string {
  const { minor, patch } = getRelease(page);
  if (name === 'currentPatchVersion') return `1.${minor}.${patch}`;
  const offset = SKEW_OFFSETS.get(name) ?? (Number.parseInt(added, 10) || 0);
  return `1${separator}${minor + offset}`;
}

function getRelease({ settings }: Page): { readonly minor: number; readonly patch: number } {
  const written = typeof settings.kubeVersion === 'string' ? settings.kubeVersion : '';
  const [, minor, patch = '0'] = /^v?1\.(\d+)(?:\.(\d+))?/.exec(written) ?? [];
  return minor === undefined ? NEWEST_VERSION : { minor: Number(minor), patch: Number(patch) };
}

/** The `cascade` of each `_index.md` above the page, nearest first. */
function listCascades({ path, folder }: Page): Settings[] {
  return folder
    .list('')
    .filter((other) => /(^|\/)_index\.md$/.test(other) && path.startsWith(getFolder(other)))
    .sort((a, b) => b.length - a.length)
    .map((index) => Object(splitFrontMatter(index, folder.read(index)).settings.cascade));
}

function getSiteParameters(page: Page): Settings {
  const count = (pattern: RegExp) => page.text.match(pattern)?.length ?? 0;
  // Guesses which site the page is from. Only pages of kubernetes.io have a `content_type`.
  if (!('content_type' in page.settings) && count(/etcd/gi) > count(/kube/gi))
    return ETCD_PARAMETERS;
  const { minor, patch } = getRelease(page);
  const version = `v1.${minor}`;
  const fullversion = `${version}.${patch}`;
  return { version, latest: version, fullversion, githubbranch: fullversion, docsbranch: 'main' };
}
