import type { Release } from '../../kube/release';
import { list, truth, type ValuesOf, valuesOf } from '../apiserver/flags';
import { networkOf } from '../apiserver/kinds/addressRules';
import { flagsOf, int32, type ManagerFlags, period } from '../controllers/managerFlags';
import { aggregated } from '../controllers/sim/machinery/owning';
import { CLOUD_FLAGS, type OWN_FLAGS } from './schema';
import type { CloudSpec } from './types';

/** What a starting cloud-controller-manager makes of its command line (k8s.io/cloud-provider, options and names). */

export const OWN = {
  'configure-cloud-routes': { read: truth, usual: 'true' },
  'route-reconciliation-period': { read: period, usual: '10s' },
  'cluster-cidr': { read: (text: string) => text.trim(), usual: '' },
  'node-status-update-frequency': { read: period, usual: '5m0s' },
  'concurrent-node-syncs': { read: int32, usual: '1' },
  'concurrent-service-syncs': { read: int32, usual: '1' },
} satisfies Record<(typeof OWN_FLAGS)[number], unknown>;
type Own = ValuesOf<typeof OWN>;

/** Reads one of its own flags, which `cloudFlagsOf` has put beside those of every manager. */
export function flag<N extends keyof Own>(name: N): (flags: ManagerFlags) => Own[N] {
  return (flags) => (flags as unknown as Own)[name];
}

/** By the names that they had before 1.28, which still hold. */
const NAMES = new Map([
  ['cloud-node', 'cloud-node-controller'],
  ['cloud-node-lifecycle', 'cloud-node-lifecycle-controller'],
  ['route', 'node-route-controller'],
  ['service', 'service-lb-controller'],
]);

function meantBy(word: string): string {
  const name = word.replace(/^-/, '');
  return NAMES.get(name) ?? name;
}

export function runsInCloud(name: string, flags: ManagerFlags): boolean {
  if (name === NAMES.get('route') && !flag('configure-cloud-routes')(flags)) return false;
  const said = flags.controllers.find((word) => meantBy(word) === name);
  return said === undefined ? flags.controllers.includes('*') : !said.startsWith('-');
}

/** A text = its last words. */
export function cloudFlagsOf(
  { controllers = '*', ...rest }: CloudSpec['line'],
  release: Release,
): ManagerFlags | string {
  const line = Object.fromEntries(
    CLOUD_FLAGS.flatMap((name) => (rest[name] === undefined ? [] : [[name, rest[name]]])),
  );
  const [shared, own] = [flagsOf(line, release), valuesOf(OWN, line)];
  if (typeof own === 'string') return own;
  if (typeof shared === 'string') return shared;
  const flags = { ...shared, ...own, controllers: list(controllers) };
  const faults = flags.controllers
    .map(meantBy)
    .filter((name) => !['*', ...NAMES.values()].includes(name))
    .map((name) => `"${name}" is not in the list of known controllers`);
  if (own['concurrent-node-syncs'] < 1)
    faults.push('concurrent-node-syncs must be a positive number');
  if (faults.length > 0) return aggregated(faults);
  const ranges = runsInCloud('node-route-controller', flags) ? own['cluster-cidr'].split(',') : [];
  const at = ranges.findIndex((one) => networkOf(one) === '');
  return at < 0 ? flags : `invalid CIDR[${at}]: <nil> (invalid CIDR address: ${ranges[at]})`;
}
