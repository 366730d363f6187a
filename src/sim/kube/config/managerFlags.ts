/**
 * Parses and validates the command line of kube-controller-manager. Defaults and error messages are
 * recorded from 1.34.3.
 */

import type { Micros } from '../../base/kernel/types';
import { parseIpv4Cidr } from '../../base/network/addresses';
import { hasChange, type Release } from '../api/release';
import { getUnknownFlagError } from './commandLine';
import {
  type ParsedFlags,
  parseBool,
  parseFlags,
  parseFloat64,
  parseGoDuration,
  parseInt32,
  parseList,
} from './flags';
import { MANAGER_FLAGS, type ManagerFlag, type RawManagerFlags } from './managerFlagNames';

/**
 * Parses a loop period and clamps it to at least 100 ms. A real loop without a pause only burns
 * CPU, but here it would stall the simulation.
 */
export function parsePeriod(text: string): number | Error {
  const value = parseGoDuration(text);
  return value instanceof Error ? value : Math.max(value, 100_000);
}

const FLAGS = {
  controllers: { parse: parseList, defaultValue: '*' },
  'leader-elect': { parse: parseBool, defaultValue: 'true' },
  'leader-elect-lease-duration': { parse: parseGoDuration, defaultValue: '15s' },
  'leader-elect-renew-deadline': { parse: parseGoDuration, defaultValue: '10s' },
  'leader-elect-retry-period': { parse: parseGoDuration, defaultValue: '2s' },
  'kube-api-qps': { parse: parseFloat64, defaultValue: '20' },
  'kube-api-burst': { parse: parseInt32, defaultValue: '30' },
  'use-service-account-credentials': { parse: parseBool, defaultValue: 'false' },
  'min-resync-period': { parse: parseGoDuration, defaultValue: '12h0m0s' },
  'node-monitor-period': { parse: parsePeriod, defaultValue: '5s' },
  'node-monitor-grace-period': { parse: parseGoDuration, defaultValue: '50s' },
  'node-startup-grace-period': { parse: parseGoDuration, defaultValue: '1m0s' },
  'node-eviction-rate': { parse: parseFloat64, defaultValue: '0.1' },
  'secondary-node-eviction-rate': { parse: parseFloat64, defaultValue: '0.01' },
  'unhealthy-zone-threshold': { parse: parseFloat64, defaultValue: '0.55' },
  'large-cluster-size-threshold': { parse: parseInt32, defaultValue: '50' },
  'allocate-node-cidrs': { parse: parseBool, defaultValue: 'false' },
  'cluster-cidr': { parse: (text: string) => text.trim(), defaultValue: '' },
  'node-cidr-mask-size': { parse: (text: string) => parseInt32(text) || 24, defaultValue: '24' },
  'terminated-pod-gc-threshold': { parse: parseInt32, defaultValue: '12500' },
  'disable-force-detach-on-timeout': { parse: parseBool, defaultValue: 'false' },
  'horizontal-pod-autoscaler-sync-period': { parse: parsePeriod, defaultValue: '15s' },
  'horizontal-pod-autoscaler-tolerance': { parse: parseFloat64, defaultValue: '0.1' },
  'horizontal-pod-autoscaler-downscale-stabilization': {
    parse: parseGoDuration,
    defaultValue: '5m0s',
  },
  'horizontal-pod-autoscaler-cpu-initialization-period': {
    parse: parseGoDuration,
    defaultValue: '5m0s',
  },
  'horizontal-pod-autoscaler-initial-readiness-delay': {
    parse: parseGoDuration,
    defaultValue: '30s',
  },
  'concurrent-deployment-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-replicaset-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-rc-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-daemonset-syncs': { parse: parseInt32, defaultValue: '2' },
  'concurrent-statefulset-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-endpoint-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-service-endpoint-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-ephemeralvolume-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-gc-syncs': { parse: parseInt32, defaultValue: '20' },
  'concurrent-horizontal-pod-autoscaler-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-job-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-cron-job-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-namespace-syncs': { parse: parseInt32, defaultValue: '10' },
  'concurrent-resource-quota-syncs': { parse: parseInt32, defaultValue: '5' },
  'concurrent-ttl-after-finished-syncs': { parse: parseInt32, defaultValue: '5' },
} satisfies Record<ManagerFlag, unknown>;

/** Parsed flag values. Durations are in microseconds. */
export type ManagerFlags = ParsedFlags<typeof FLAGS>;
export type NumberFlag = {
  [N in ManagerFlag]: ManagerFlags[N] extends number ? N : never;
}[ManagerFlag];

/** Returns the value of a flag that is not on the command line. */
export function getManagerFlagDefault(name: ManagerFlag, release: Release): string {
  return name === 'node-monitor-grace-period' && !hasChange(release, 'longerNodeGracePeriod')
    ? '40s'
    : FLAGS[name].defaultValue;
}

/** Returns the parsed flags, or the fatal error message of a manager that fails to start. */
export function parseManagerFlags(
  line: RawManagerFlags,
  release: Release,
  registeredNames: readonly string[] = [],
): ManagerFlags | string {
  const defaults = Object.fromEntries(
    MANAGER_FLAGS.map((name) => [name, getManagerFlagDefault(name, release)]),
  );
  const flags =
    getUnknownFlagError(release, 'manager', line) ?? parseFlags(FLAGS, { ...defaults, ...line });
  if (typeof flags === 'string') return flags;
  const errors = [
    ...new Set([
      ...validateControllerNames(flags, registeredNames),
      ...validateWorkerCounts(flags),
    ]),
  ];
  if (errors.length > 0) return errors.length === 1 ? errors.join() : `[${errors.join(', ')}]`;
  if (flags['kube-api-qps'] > 0 && flags['kube-api-burst'] <= 0)
    return 'burst is required to be greater than 0 when RateLimiter is not set and QPS is set to greater than 0';
  const error = flags['leader-elect'] ? validateLeaseTimes(getLeaseTimes(flags)) : '';
  return error === '' ? validateCidrFlags(flags, release) || flags : `panic: ${error}`;
}

function validateCidrFlags(flags: ManagerFlags, release: Release): string {
  if (!flags['allocate-node-cidrs'] || !isControllerEnabled('node-ipam-controller', flags, release))
    return '';
  const { 'cluster-cidr': cidr, 'node-cidr-mask-size': mask } = flags;
  const clusterRange = parseIpv4Cidr(cidr);
  if (/[:,]/.test(cidr) || mask > 32) return 'Not modeled: any range for pods but one of IPv4';
  if (clusterRange === null) return `invalid CIDR[0]: <nil> (invalid CIDR address: ${cidr})`;
  return clusterRange.size < 2 ** (32 - mask)
    ? 'Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family'
    : '';
}

/**
 * Returns an error, or '' if these times let a leader notice that it has lost the lease
 * (leaderelection.go, NewLeaderElector).
 */
export function validateLeaseTimes({ duration, renewDeadline, retryPeriod }: LeaseTimes): string {
  if (duration <= renewDeadline) return 'leaseDuration must be greater than renewDeadline';
  if (renewDeadline <= 1.2 * retryPeriod)
    return 'renewDeadline must be greater than retryPeriod*JitterFactor';
  const nonPositive = Object.entries({ leaseDuration: duration, renewDeadline, retryPeriod }).find(
    ([, time]) => time <= 0,
  );
  return nonPositive === undefined ? '' : `${nonPositive[0]} must be greater than zero`;
}

export function getLeaseTimes(flags: ManagerFlags): LeaseTimes {
  return {
    duration: flags['leader-elect-lease-duration'],
    renewDeadline: flags['leader-elect-renew-deadline'],
    retryPeriod: flags['leader-elect-retry-period'],
  };
}

/** Controllers whose worker count is validated. The others accept 0 and then never sync. */
const VALIDATED_WORKER_FLAGS = [
  'daemonset',
  'statefulset',
  'service-endpoint',
  'ephemeralvolume',
  'horizontal-pod-autoscaler',
  'job',
  'cron-job',
] as const;

function validateWorkerCounts(flags: ManagerFlags): string[] {
  return VALIDATED_WORKER_FLAGS.flatMap((controller) => {
    const name = `concurrent-${controller}-syncs` as const;
    const formatError = (rule: string) => `${name} must ${rule}, but got ${flags[name]}`;
    if (controller !== 'service-endpoint')
      return flags[name] < 1 ? formatError('be greater than 0') : [];
    if (flags[name] > 50) return formatError('not be more than 50');
    return flags[name] < 1 ? formatError('not be less than 1') : [];
  });
}

/**
 * This list and the next two name all controllers of the real program, without the `-controller`
 * suffix. These had the same names before 1.28.
 */
const PLAIN_CONTROLLERS = [
  'cloud-node-lifecycle',
  'clusterrole-aggregation',
  'cronjob',
  'daemonset',
  'deployment',
  'disruption',
  'endpointslice',
  'ephemeral-volume',
  'job',
  'namespace',
  'persistentvolume-binder',
  'persistentvolume-expander',
  'replicaset',
  'replicationcontroller',
  'resourcequota',
  'serviceaccount',
  'serviceaccount-token',
  'statefulset',
  'ttl',
  'ttl-after-finished',
];
/** Controllers that had a different name before 1.28, keyed by the old name. */
const CONTROLLER_ALIASES = new Map(
  Object.entries({
    bootstrapsigner: 'bootstrap-signer',
    csrapproving: 'certificatesigningrequest-approving',
    csrcleaner: 'certificatesigningrequest-cleaner',
    csrsigning: 'certificatesigningrequest-signing',
    endpoint: 'endpoints',
    endpointslicemirroring: 'endpointslice-mirroring',
    garbagecollector: 'garbage-collector',
    horizontalpodautoscaling: 'horizontal-pod-autoscaler',
    'legacy-service-account-token-cleaner': 'legacy-serviceaccount-token-cleaner',
    nodeipam: 'node-ipam',
    nodelifecycle: 'node-lifecycle',
    route: 'node-route',
    attachdetach: 'persistentvolume-attach-detach',
    'pv-protection': 'persistentvolume-protection',
    'pvc-protection': 'persistentvolumeclaim-protection',
    podgc: 'pod-garbage-collector',
    'resource-claim-controller': 'resourceclaim',
    'root-ca-cert-publisher': 'root-ca-certificate-publisher',
    service: 'service-lb',
    svm: 'storage-version-migrator',
    'storage-version-gc': 'storageversion-garbage-collector',
    tokencleaner: 'token-cleaner',
  }),
);
/** `*` does not stand for these. */
export const DISABLED_BY_DEFAULT = [
  'bootstrap-signer-controller',
  'selinux-warning-controller',
  'token-cleaner-controller',
];
/** Controllers that have no alias. */
const UNALIASED_CONTROLLERS = [
  'device-taint-eviction',
  'kube-apiserver-serving-clustertrustbundle-publisher',
  'podcertificaterequest-cleaner',
  'selinux-warning',
  'service-cidr',
  'taint-eviction',
  'validatingadmissionpolicy-status',
  'volumeattributesclass-protection',
];

/** The current names of all controllers of the real program, in alphabetical order. */
export const CONTROLLER_NAMES: readonly string[] = [
  ...PLAIN_CONTROLLERS,
  ...CONTROLLER_ALIASES.values(),
  ...UNALIASED_CONTROLLERS,
]
  .map((stem) => `${stem}-controller`)
  .sort();

/** Returns a controller's current name, or null if there is no such controller. */
export function toCanonicalControllerName(entry: string): string | null {
  if (CONTROLLER_NAMES.includes(entry)) return entry;
  const stem = PLAIN_CONTROLLERS.includes(entry) ? entry : CONTROLLER_ALIASES.get(entry);
  return stem === undefined ? null : `${stem}-controller`;
}

const stripMinus = (entry: string) => entry.replace(/^-/, '');

/** Whether --controllers turns the controller on or off by name. */
export function isControllerNamed(name: string, { controllers }: ManagerFlags): boolean {
  return controllers.some((entry) => toCanonicalControllerName(stripMinus(entry)) === name);
}

function validateControllerNames(
  { controllers }: ManagerFlags,
  registeredNames: readonly string[],
): string[] {
  return controllers
    .filter((entry) => entry !== '*' && toCanonicalControllerName(stripMinus(entry)) === null)
    .filter((entry) => !registeredNames.includes(stripMinus(entry)))
    .map((entry) => `${JSON.stringify(stripMinus(entry))} is not in the list of known controllers`);
}

/**
 * The first entry that names the controller decides, regardless of the position of `*`
 * (controller-manager/app, IsControllerEnabled).
 */
export function isControllerEnabled(
  name: string,
  { controllers }: Pick<ManagerFlags, 'controllers'>,
  release: Release,
): boolean {
  const isInNodeLifecycle =
    name === 'taint-eviction-controller' && !hasChange(release, 'taintEvictionController');
  const canonicalName = isInNodeLifecycle ? 'node-lifecycle-controller' : name;
  const match = controllers.find(
    (entry) =>
      entry !== '*' &&
      (toCanonicalControllerName(stripMinus(entry)) ?? stripMinus(entry)) === canonicalName,
  );
  if (match !== undefined) return !match.startsWith('-');
  return controllers.includes('*') && !DISABLED_BY_DEFAULT.includes(name);
}

/** In microseconds. */
export interface LeaseTimes {
  readonly duration: Micros;
  readonly renewDeadline: Micros;
  readonly retryPeriod: Micros;
}
