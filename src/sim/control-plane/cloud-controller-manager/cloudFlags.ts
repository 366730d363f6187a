/**
 * Parses the command line of a starting cloud-controller-manager (k8s.io/cloud-provider, options
 * and names).
 */

import { cidrToPrefix } from '../../base/network/addressBits';
import { aggregateErrors } from '../../base/text/goFormat';
import type { Release } from '../../kube/api/release';
import type { CloudSpec } from '../../kube/config/cloudSpec';
import {
  type ParsedFlags,
  parseBool,
  parseFlags,
  parseInt32,
  parseList,
} from '../../kube/config/flags';
import { type ManagerFlags, parseManagerFlags, parsePeriod } from '../../kube/config/managerFlags';
import { CLOUD_FLAGS, type CLOUD_ONLY_FLAGS } from './schema';

export const CLOUD_FLAG_PARSERS = {
  'configure-cloud-routes': { parse: parseBool, defaultValue: 'true' },
  'route-reconciliation-period': { parse: parsePeriod, defaultValue: '10s' },
  'cluster-cidr': { parse: (text: string) => text.trim(), defaultValue: '' },
  'node-status-update-frequency': { parse: parsePeriod, defaultValue: '5m0s' },
  'concurrent-node-syncs': { parse: parseInt32, defaultValue: '1' },
  'concurrent-service-syncs': { parse: parseInt32, defaultValue: '1' },
} satisfies Record<(typeof CLOUD_ONLY_FLAGS)[number], unknown>;
type CloudFlagValues = ParsedFlags<typeof CLOUD_FLAG_PARSERS>;

/**
 * Returns a getter for a cloud-only flag, which `parseCloudFlags` stores beside the common manager
 * flags.
 */
export function createCloudFlagGetter<N extends keyof CloudFlagValues>(
  name: N,
): (flags: ManagerFlags) => CloudFlagValues[N] {
  return (flags) => (flags as unknown as CloudFlagValues)[name];
}

/** Controller names from before 1.28, which still work. */
const CONTROLLER_ALIASES = new Map([
  ['cloud-node', 'cloud-node-controller'],
  ['cloud-node-lifecycle', 'cloud-node-lifecycle-controller'],
  ['route', 'node-route-controller'],
  ['service', 'service-lb-controller'],
]);

function resolveControllerName(word: string): string {
  const name = word.replace(/^-/, '');
  return CONTROLLER_ALIASES.get(name) ?? name;
}

export function isCloudControllerEnabled(name: string, flags: ManagerFlags): boolean {
  if (
    name === CONTROLLER_ALIASES.get('route') &&
    !createCloudFlagGetter('configure-cloud-routes')(flags)
  )
    return false;
  const entry = flags.controllers.find((word) => resolveControllerName(word) === name);
  return entry === undefined ? flags.controllers.includes('*') : !entry.startsWith('-');
}

/** A string result is the error with which the manager exits. */
export function parseCloudFlags(
  { controllers = '*', ...rest }: CloudSpec['line'],
  release: Release,
): ManagerFlags | string {
  const line = Object.fromEntries(
    CLOUD_FLAGS.flatMap((name) => (rest[name] === undefined ? [] : [[name, rest[name]]])),
  );
  const [managerFlags, cloudValues] = [
    parseManagerFlags(line, release),
    parseFlags(CLOUD_FLAG_PARSERS, line),
  ];
  if (typeof cloudValues === 'string') return cloudValues;
  if (typeof managerFlags === 'string') return managerFlags;
  const flags = { ...managerFlags, ...cloudValues, controllers: parseList(controllers) };
  const errors = flags.controllers
    .map(resolveControllerName)
    .filter((name) => !['*', ...CONTROLLER_ALIASES.values()].includes(name))
    .map((name) => `"${name}" is not in the list of known controllers`);
  if (cloudValues['concurrent-node-syncs'] < 1)
    errors.push('concurrent-node-syncs must be a positive number');
  if (errors.length > 0) return aggregateErrors(errors);
  const ranges = isCloudControllerEnabled('node-route-controller', flags)
    ? cloudValues['cluster-cidr'].split(',')
    : [];
  const at = ranges.findIndex((range) => cidrToPrefix(range) === '');
  return at < 0 ? flags : `invalid CIDR[${at}]: <nil> (invalid CIDR address: ${ranges[at]})`;
}
