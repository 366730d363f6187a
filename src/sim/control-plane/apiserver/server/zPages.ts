/** The text of `/statusz` and `/flagz` (apiserver pkg/server/statusz and pkg/server/flagz). */

import { compareStrings } from '../../../base/kernel/lists';
import { SECOND } from '../../../base/kernel/time';
import { formatReleaseVersion, isFeatureEnabled, type Release } from '../../../kube/api/release';
import { strftime } from '../../../kube/api/strftime';
import { FLAGS } from '../../../kube/config/flags';
import type { ApiServerContext } from './etcdClient';

/** The feature gate that turns each page on. */
const GATES = { '/flagz': 'ComponentFlagz', '/statusz': 'ComponentStatusz' } as const;

export function listZPagePaths(release: Release): string[] {
  return Object.entries(GATES).flatMap(([path, gate]) =>
    isFeatureEnabled(release, gate) ? path : [],
  );
}

/**
 * Returns the page's text, or null if the server's release does not serve `path`. A real server
 * picks the separator between names and values at random, to discourage parsing. The separators
 * here are fixed.
 */
export function formatZPage(ctx: ApiServerContext, path: string): string | null {
  if (!listZPagePaths(ctx.state.release).includes(path)) return null;
  return [
    '',
    `kube-apiserver ${path.slice(1)}`,
    'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.',
    ...(path === '/statusz' ? describeStatus(ctx) : listFlags(ctx)),
    '',
  ].join('\n');
}

function describeStatus({ state, now }: ApiServerContext): string[] {
  const { release, epoch, counters } = state;
  const paths = [
    '/healthz',
    '/livez',
    '/metrics',
    '/readyz',
    '/version',
    ...listZPagePaths(release),
  ];
  return [
    '',
    `Started: ${strftime('%a %b %e %H:%M:%S UTC %Y', epoch + counters.startedAt)}`,
    `Up: ${formatUptime(Math.floor((now - counters.startedAt) / SECOND))}`,
    `Binary version: ${formatReleaseVersion(release).slice(1)}`,
    `Emulation version: 1.${release.minor}`,
    `Paths: ${paths.sort().join(' ')}`,
  ];
}

function formatUptime(seconds: number): string {
  const pad = (count: number) => String(count).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  return `${Math.floor(minutes / 60)} hr ${pad(minutes % 60)} min ${pad(seconds % 60)} sec`;
}

function listFlags({ state }: ApiServerContext): string[] {
  const defaults = Object.entries(FLAGS).map(([name, { defaultValue }]) => [name, defaultValue]);
  const flags: Record<string, string> = { ...Object.fromEntries(defaults), ...state.machine.flags };
  return [
    ...Object.keys(flags)
      .sort(compareStrings)
      .map((name) => `${name}=${flags[name]}`),
    'Orrery: of the flags that were not given, only those that are simulated are listed',
  ];
}
