import { spanOf } from '../../kube/addresses';
import type { LeaseTimes } from '../../kube/client/leaderElection';
import { isSince, type Release } from '../../kube/release';
import { unknownFlag } from '../apiserver/commandLine';
import { goDuration, list, truth, type ValuesOf, valuesOf, whole } from '../apiserver/flags';
import { type CommandLine, MANAGER_FLAGS, type ManagerFlag } from './flagNames';

/** What a starting kube-controller-manager makes of its command line. Defaults and errors are recorded from 1.34.3. */

export function int32(text: string): number | Error {
  const value = whole(text);
  if (value instanceof Error || value === (value | 0)) return value;
  return new Error(`strconv.ParseInt: parsing "${text}": value out of range`);
}

function fraction(text: string): number | Error {
  if (/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d\d?)?$/i.test(text)) return Number(text);
  return new Error(`strconv.ParseFloat: parsing ${JSON.stringify(text)}: invalid syntax`);
}

/** A real loop without a pause burns a processor; here it would hold the run up. So 100 ms at least. */
export function period(text: string): number | Error {
  const value = goDuration(text);
  return value instanceof Error ? value : Math.max(value, 100_000);
}

const FLAGS = {
  controllers: { read: list, usual: '*' },
  'leader-elect': { read: truth, usual: 'true' },
  'leader-elect-lease-duration': { read: goDuration, usual: '15s' },
  'leader-elect-renew-deadline': { read: goDuration, usual: '10s' },
  'leader-elect-retry-period': { read: goDuration, usual: '2s' },
  'kube-api-qps': { read: fraction, usual: '20' },
  'kube-api-burst': { read: int32, usual: '30' },
  'use-service-account-credentials': { read: truth, usual: 'false' },
  'min-resync-period': { read: goDuration, usual: '12h0m0s' },
  'node-monitor-period': { read: period, usual: '5s' },
  'node-monitor-grace-period': { read: goDuration, usual: '50s' },
  'node-startup-grace-period': { read: goDuration, usual: '1m0s' },
  'node-eviction-rate': { read: fraction, usual: '0.1' },
  'secondary-node-eviction-rate': { read: fraction, usual: '0.01' },
  'unhealthy-zone-threshold': { read: fraction, usual: '0.55' },
  'large-cluster-size-threshold': { read: int32, usual: '50' },
  'allocate-node-cidrs': { read: truth, usual: 'false' },
  'cluster-cidr': { read: (text: string) => text.trim(), usual: '' },
  'node-cidr-mask-size': { read: (text: string) => int32(text) || 24, usual: '24' },
  'terminated-pod-gc-threshold': { read: int32, usual: '12500' },
  'disable-force-detach-on-timeout': { read: truth, usual: 'false' },
  'horizontal-pod-autoscaler-sync-period': { read: period, usual: '15s' },
  'horizontal-pod-autoscaler-tolerance': { read: fraction, usual: '0.1' },
  'horizontal-pod-autoscaler-downscale-stabilization': { read: goDuration, usual: '5m0s' },
  'horizontal-pod-autoscaler-cpu-initialization-period': { read: goDuration, usual: '5m0s' },
  'horizontal-pod-autoscaler-initial-readiness-delay': { read: goDuration, usual: '30s' },
  'concurrent-deployment-syncs': { read: int32, usual: '5' },
  'concurrent-replicaset-syncs': { read: int32, usual: '5' },
  'concurrent-rc-syncs': { read: int32, usual: '5' },
  'concurrent-daemonset-syncs': { read: int32, usual: '2' },
  'concurrent-statefulset-syncs': { read: int32, usual: '5' },
  'concurrent-endpoint-syncs': { read: int32, usual: '5' },
  'concurrent-service-endpoint-syncs': { read: int32, usual: '5' },
  'concurrent-ephemeralvolume-syncs': { read: int32, usual: '5' },
  'concurrent-gc-syncs': { read: int32, usual: '20' },
  'concurrent-horizontal-pod-autoscaler-syncs': { read: int32, usual: '5' },
  'concurrent-job-syncs': { read: int32, usual: '5' },
  'concurrent-cron-job-syncs': { read: int32, usual: '5' },
  'concurrent-namespace-syncs': { read: int32, usual: '10' },
  'concurrent-resource-quota-syncs': { read: int32, usual: '5' },
  'concurrent-ttl-after-finished-syncs': { read: int32, usual: '5' },
} satisfies Record<ManagerFlag, unknown>;

/** Durations are in microseconds. */
export type ManagerFlags = ValuesOf<typeof FLAGS>;
export type NumberFlag = {
  [N in ManagerFlag]: ManagerFlags[N] extends number ? N : never;
}[ManagerFlag];

/** What holds when a flag is not on the command line. */
export function usualOf(name: ManagerFlag, release: Release): string {
  return name === 'node-monitor-grace-period' && !isSince(release, 32) ? '40s' : FLAGS[name].usual;
}

/** A text = the last words of a manager that does not start. */
export function flagsOf(
  line: CommandLine,
  release: Release,
  registeredNames: readonly string[] = [],
): ManagerFlags | string {
  const usual = Object.fromEntries(MANAGER_FLAGS.map((name) => [name, usualOf(name, release)]));
  const flags = unknownFlag(release, 'manager', line) ?? valuesOf(FLAGS, { ...usual, ...line });
  if (typeof flags === 'string') return flags;
  const faults = [...new Set([...unknownIn(flags, registeredNames), ...faultsOfWorkers(flags)])];
  if (faults.length > 0) return faults.length === 1 ? faults.join() : `[${faults.join(', ')}]`;
  if (flags['kube-api-qps'] > 0 && flags['kube-api-burst'] <= 0)
    return 'burst is required to be greater than 0 when RateLimiter is not set and QPS is set to greater than 0';
  const fault = flags['leader-elect'] ? faultOfTimes(leaseTimesOf(flags)) : '';
  return fault === '' ? faultOfRanges(flags, release) || flags : `panic: ${fault}`;
}

function faultOfRanges(flags: ManagerFlags, release: Release): string {
  if (!flags['allocate-node-cidrs'] || !isSwitchedOn('node-ipam-controller', flags, release))
    return '';
  const { 'cluster-cidr': cidr, 'node-cidr-mask-size': mask } = flags;
  const whole = spanOf(cidr);
  if (/[:,]/.test(cidr) || mask > 32) return 'Not modelled: any range for pods but one of IPv4';
  if (whole === null) return `invalid CIDR[0]: <nil> (invalid CIDR address: ${cidr})`;
  return whole.size < 2 ** (32 - mask)
    ? 'Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size configured for CIDR family'
    : '';
}

/** '' = these times leave a leader the time to notice that it is none any more (leaderelection.go, NewLeaderElector). */
export function faultOfTimes({ duration, renewDeadline, retryPeriod }: LeaseTimes): string {
  if (duration <= renewDeadline) return 'leaseDuration must be greater than renewDeadline';
  if (renewDeadline <= 1.2 * retryPeriod)
    return 'renewDeadline must be greater than retryPeriod*JitterFactor';
  const none = Object.entries({ leaseDuration: duration, renewDeadline, retryPeriod }).find(
    ([, time]) => time <= 0,
  );
  return none === undefined ? '' : `${none[0]} must be greater than zero`;
}

export function leaseTimesOf(flags: ManagerFlags): LeaseTimes {
  return {
    duration: flags['leader-elect-lease-duration'],
    renewDeadline: flags['leader-elect-renew-deadline'],
    retryPeriod: flags['leader-elect-retry-period'],
  };
}

/** The others start without workers, and never do anything. */
const CHECKED = [
  'daemonset',
  'statefulset',
  'service-endpoint',
  'ephemeralvolume',
  'horizontal-pod-autoscaler',
  'job',
  'cron-job',
] as const;

function faultsOfWorkers(flags: ManagerFlags): string[] {
  return CHECKED.flatMap((what) => {
    const name = `concurrent-${what}-syncs` as const;
    const must = (rule: string) => `${name} must ${rule}, but got ${flags[name]}`;
    if (what !== 'service-endpoint') return flags[name] < 1 ? must('be greater than 0') : [];
    if (flags[name] > 50) return must('not be more than 50');
    return flags[name] < 1 ? must('not be less than 1') : [];
  });
}

/** All that the real program has, each without its `-controller`. These were called just so before 1.28 … */
const PLAIN = [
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
/** … these otherwise … */
const RENAMED = new Map(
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
/** … and these have no second name. */
const YOUNG = [
  'device-taint-eviction',
  'kube-apiserver-serving-clustertrustbundle-publisher',
  'podcertificaterequest-cleaner',
  'selinux-warning',
  'service-cidr',
  'taint-eviction',
  'validatingadmissionpolicy-status',
  'volumeattributesclass-protection',
];

/** The name that a controller has today; null = there is no such controller. */
function canonical(word: string): string | null {
  const known = [...PLAIN, ...RENAMED.values(), ...YOUNG];
  const stem = PLAIN.includes(word)
    ? word
    : (RENAMED.get(word) ?? known.find((one) => word === `${one}-controller`));
  return stem === undefined ? null : `${stem}-controller`;
}

const unsigned = (word: string) => word.replace(/^-/, '');

function unknownIn({ controllers }: ManagerFlags, registeredNames: readonly string[]): string[] {
  return controllers
    .filter((word) => word !== '*' && canonical(unsigned(word)) === null)
    .filter((word) => !registeredNames.includes(unsigned(word)))
    .map((word) => `${JSON.stringify(unsigned(word))} is not in the list of known controllers`);
}

/** The first word that names it holds, wherever the star stands (controller-manager/app, IsControllerEnabled). */
export function isSwitchedOn(
  name: string,
  { controllers }: ManagerFlags,
  release: Release,
): boolean {
  const isPart = name === 'taint-eviction-controller' && !isSince(release, 29);
  const own = isPart ? 'node-lifecycle-controller' : name;
  const said = controllers.find(
    (word) => word !== '*' && (canonical(unsigned(word)) ?? unsigned(word)) === own,
  );
  return said === undefined ? controllers.includes('*') : !said.startsWith('-');
}
