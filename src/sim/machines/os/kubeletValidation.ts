/**
 * Validates the kubelet's flags and configuration, as the kubelet does before it contacts the
 * container runtime. The messages are those of 1.34.3 (pkg/kubelet/apis/config/validation;
 * cmd/kubelet/app/options).
 */

import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import { formatGoDuration } from '../../kube/api/goDuration';
import { canKubeletSetLabel } from '../../kube/api/labelSelectors';
import { checkLabelValue, checkQualifiedName } from '../../kube/api/nameRules';
import type { Taint } from '../../kube/api/types';
import { formatAggregate } from '../../kube/component-base/configFile';
import { MAX_PORT } from '../../kube/component-base/sockets';
import { parseBool, parseGoDuration } from '../../kube/config/flags';
import { findTlsError } from '../programs/serving';
import { type Fields, type Flags, SIMPLE_FIELDS } from './kubeletFields';
import { readNodeLabels } from './kubeletSettings';

export interface KubeletInput {
  /** The effective configuration, after defaults and flags have been applied. */
  readonly fields: Fields;
  readonly flags: Flags;
  readonly gates: Readonly<Record<string, unknown>>;
  readonly minor: number;
}

/** One entry for each rule: its message if it is broken, and otherwise a falsy value. */
type Problems = readonly (string | false | undefined)[];

/**
 * The minor release whose feature gate defaults are known. A later release may have enabled any
 * alpha gate, so there a gate is assumed to be on unless it is explicitly disabled.
 */
const RECORDED_MINOR = 34;

const MIN_CFS_PERIOD_MICROS = 1_000;
const DEFAULT_CFS_PERIOD_MICROS = 100_000;
/** `userNamespaces.idsPerPod` must be a multiple of this. */
const USER_ID_BLOCK = 65_536;
const MAX_RESTART_PERIOD_SECONDS = 300;
const MAX_SAMPLES_PER_MILLION = 1_000_000;

const quote = JSON.stringify;
const toMicros = (value: unknown): Micros => Number(parseGoDuration(`${value ?? 0}`));

function isAlphaGateOff({ gates, minor }: KubeletInput, name: string): boolean {
  return (gates[name] ?? gates.AllAlpha ?? minor > RECORDED_MINOR) === false;
}

/** Returns the error with which the kubelet exits, or null if the configuration is valid. */
export function validateKubelet(input: KubeletInput): string | null {
  const { fields, flags } = input;
  const labelError = checkLabels(readNodeLabels(flags));
  if (labelError) return `failed to validate kubelet flags: ${labelError}`;
  const loggingError = joinProblems(checkLogging(input));
  if (loggingError) return `initialize logging: ${loggingError}`;
  const invalid = (problems: Problems) =>
    problems.map((problem) => problem && `invalid configuration: ${problem}`);
  const error = joinProblems([
    ...invalid([...checkRanges(fields), ...checkImages(input)]),
    ...((fields.registerWithTaints ?? []) as readonly Partial<Taint>[]).map(checkTaint),
    ...invalid([...checkChoices(input), ...checkShutdown(input), ...checkReservations(fields)]),
    ...checkDiagnostics(input),
    ...invalid(checkLogFiles(input)),
  ]);
  if (error)
    return `failed to validate kubelet configuration, error: ${error}, path: &TypeMeta{Kind:,APIVersion:,}`;
  const suites = (fields.tlsCipherSuites ?? []) as readonly string[];
  const tlsError = findTlsError(suites, `${fields.tlsMinVersion ?? ''}`);
  if (tlsError) return `failed to construct kubelet dependencies: ${tlsError}`;
  return parseBool(flags['exit-on-lock-contention'] ?? '') === true && !flags['lock-file']
    ? 'failed to run Kubelet: cannot exit on lock file contention: no lock file specified'
    : null;
}

function joinProblems(problems: Problems): string {
  return formatAggregate(problems.flatMap((problem) => problem || []));
}

function checkLabels(labels: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(labels);
  const reserved = pairs.flatMap(([key]) => (canKubeletSetLabel(key) ? [] : key));
  if (reserved.length > 0)
    return `unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.sort().join(' ')}]
--node-labels in the 'kubernetes.io' namespace must begin with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the specifically allowed set (beta.kubernetes.io/arch, beta.kubernetes.io/instance-type, beta.kubernetes.io/os, failure-domain.beta.kubernetes.io/region, failure-domain.beta.kubernetes.io/zone, kubernetes.io/arch, kubernetes.io/hostname, kubernetes.io/os, node.kubernetes.io/instance-type, topology.kubernetes.io/region, topology.kubernetes.io/zone)`;
  const formatErrors = (text: string, errors: readonly string[]) =>
    errors.length > 0 ? [`'${text}' - ${errors.join(', ')}`] : [];
  const errors = pairs.flatMap(([key, value]) => [
    ...formatErrors(key, checkQualifiedName(key)),
    ...formatErrors(value, checkLabelValue(value)),
  ]);
  return errors.length > 0 ? `invalid node labels: ${errors.join('; ')}` : '';
}

function checkLogging(input: KubeletInput): Problems {
  const { flags, fields } = input;
  const logging = Object(fields.logging);
  const format = flags['logging-format'] ?? (logging.format || 'text');
  const options = isAlphaGateOff(input, 'LoggingAlphaOptions') ? ['text', 'json'] : [];
  return [
    !/^(text|json)$/.test(format) &&
      `logging.format: Invalid value: ${quote(format)}: Unsupported log format`,
    ...options.flatMap((name) => {
      const { splitStream, infoBufferSize = 0 } = Object(logging.options?.[name]);
      const isSplit = parseBool(flags[`log-${name}-split-stream`] ?? `${splitStream}`) === true;
      const size = Number.parseFloat(flags[`log-${name}-info-buffer-size`] ?? infoBufferSize);
      const forbid = (option: string) =>
        `logging.options.${name}.${option}: Forbidden: Feature LoggingAlphaOptions is disabled`;
      return [isSplit && forbid('splitStream'), size !== 0 && forbid('infoBufferSize')];
    }),
  ];
}

/** Returns a field's name with its flag, as errors print it: `maxPods (--max-pods)`. */
function nameSetting(field: string): string {
  return `${field} (--${SIMPLE_FIELDS.find((other) => other.field === field)?.flag})`;
}

interface Range {
  readonly field: string;
  /** The default is 0. */
  readonly min?: number;
  readonly max?: number;
  /** Zero is valid although it lies outside the range, and turns the feature off. */
  readonly allowsZero?: true;
}

const RANGES: readonly Range[] = [
  { field: 'eventBurst' },
  { field: 'eventRecordQPS' },
  { field: 'healthzPort', min: 1, max: MAX_PORT, allowsZero: true },
  { field: 'imageGCHighThresholdPercent', max: 100 },
  { field: 'imageGCLowThresholdPercent', max: 100 },
  { field: 'iptablesDropBit', max: 31 },
  { field: 'iptablesMasqueradeBit', max: 31 },
  { field: 'kubeAPIBurst' },
  { field: 'kubeAPIQPS' },
  { field: 'maxOpenFiles' },
  { field: 'maxPods' },
  { field: 'oomScoreAdj', min: -1_000, max: 1_000 },
  { field: 'podsPerCore' },
  { field: 'port', min: 1, max: MAX_PORT },
  { field: 'readOnlyPort', max: MAX_PORT },
  { field: 'registryBurst' },
  { field: 'registryPullQPS' },
];

function checkRanges(fields: Fields): Problems {
  return [
    Number(fields.nodeLeaseDurationSeconds) <= 0 &&
      'nodeLeaseDurationSeconds must be greater than 0',
    ...RANGES.map(({ field, min = 0, max, allowsZero }) => {
      const value = Number(fields[field] ?? min);
      const isInRange = value >= min && value <= (max ?? Infinity);
      if (isInRange || (allowsZero && value === 0)) return false;
      const rule =
        max === undefined ? 'not be a negative number' : `be between ${min} and ${max}, inclusive`;
      return `${nameSetting(field)} ${value} must ${rule}`;
    }),
  ];
}

function checkImages(input: KubeletInput): Problems {
  const { fields } = input;
  const [low, high] = ['imageGCLowThresholdPercent', 'imageGCHighThresholdPercent'] as const;
  const [minAge, maxAge] = [toMicros(fields.imageMinimumGCAge), toMicros(fields.imageMaximumGCAge)];
  const pulls = Number(fields.maxParallelImagePulls ?? 1);
  const isVerificationOff = isAlphaGateOff(input, 'KubeletEnsureSecretPulledImages');
  return [
    Number(fields[low]) >= Number(fields[high]) &&
      `${nameSetting(low)} ${fields[low]} must be less than ${nameSetting(high)} ${fields[high]}`,
    maxAge < 0 && `imageMaximumGCAge ${formatGoDuration(maxAge)} must not be negative`,
    maxAge > 0 &&
      maxAge <= minAge &&
      `imageMaximumGCAge ${formatGoDuration(maxAge)} must be greater than imageMinimumGCAge ${formatGoDuration(minAge)}`,
    Number(fields.nodeStatusMaxImages) < -1 &&
      `${nameSetting('nodeStatusMaxImages')} ${fields.nodeStatusMaxImages} must be -1 or greater`,
    pulls < 1 && `maxParallelImagePulls ${pulls} must be a positive number`,
    pulls > 1 &&
      fields.serializeImagePulls === true &&
      'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false',
    ...['imagePullCredentialsVerificationPolicy', 'preloadedImagesVerificationAllowlist'].map(
      (field) =>
        isVerificationOff &&
        `${fields[field] ?? ''}` !== '' &&
        `\`${field}\` must not be set if KubeletEnsureSecretPulledImages feature gate is not enabled`,
    ),
  ];
}

function checkTaint({ key = '', value = '', effect }: Partial<Taint>): string | false {
  const isValid =
    checkQualifiedName(key).length + checkLabelValue(value).length === 0 &&
    /^(NoSchedule|PreferNoSchedule|NoExecute)?$/.test(effect ?? '');
  return !isValid && `invalid taint: {${key} ${value} ${effect ?? ''} <nil>}`;
}

function checkChoices(input: KubeletInput): Problems {
  const { fields } = input;
  const isNoneOf = (value: unknown, words: string) => !words.split(' ').includes(`${value}`);
  const { topologyManagerPolicy: policy, topologyManagerScope: scope, hairpinMode } = fields;
  const { swapBehavior } = Object(fields.memorySwap);
  const period = toMicros(fields.cpuCFSQuotaPeriod);
  const quota = `${nameSetting('cpuCFSQuotaPeriod')} {${formatGoDuration(period)}}`;
  const factor = Number(fields.memoryThrottlingFactor);
  const { idsPerPod = USER_ID_BLOCK } = Object(fields.userNamespaces);
  return [
    isAlphaGateOff(input, 'CustomCPUCFSQuotaPeriod')
      ? period !== DEFAULT_CFS_PERIOD_MICROS &&
        `${quota} requires feature gate CustomCPUCFSQuotaPeriod`
      : (period < MIN_CFS_PERIOD_MICROS || period > SECOND) &&
        `${quota} must be between 1ms and 1sec, inclusive`,
    fields.runOnce === true &&
      'runOnce (--runOnce) true, Runonce mode has been deprecated and should not be set',
    isNoneOf(policy, 'none best-effort restricted single-numa-node') &&
      `${nameSetting('topologyManagerPolicy')} ${quote(policy)} must be one of: ["none" "best-effort" "restricted" "single-numa-node"]`,
    isNoneOf(scope, 'container pod') &&
      `${nameSetting('topologyManagerScope')} ${quote(scope)} must be one of: "container", or "pod"`,
    swapBehavior &&
      isNoneOf(swapBehavior, 'LimitedSwap NoSwap') &&
      `memorySwap.swapBehavior ${quote(swapBehavior)} must be one of: "", "LimitedSwap" or "NoSwap"`,
    isNoneOf(hairpinMode, 'none hairpin-veth promiscuous-bridge') &&
      `option ${quote(hairpinMode)} specified for ${nameSetting('hairpinMode')}. Valid options are "none", "hairpin-veth" or "promiscuous-bridge"`,
    (factor <= 0 || factor > 1) &&
      `memoryThrottlingFactor ${factor} must be greater than 0 and less than or equal to 1.0`,
    idsPerPod < USER_ID_BLOCK
      ? 'userNamespaces.idsPerPod must not be less than 65536'
      : idsPerPod % USER_ID_BLOCK !== 0 && 'userNamespaces.idsPerPod must be a multiple of 65536',
  ];
}

function checkShutdown(input: KubeletInput): Problems {
  const { fields } = input;
  const readPeriod = (field: string) => {
    const micros = toMicros(fields[field]);
    return { micros, text: `${field} {${formatGoDuration(micros)}}` };
  };
  const all = readPeriod('shutdownGracePeriod');
  const critical = readPeriod('shutdownGracePeriodCriticalPods');
  const { maxContainerRestartPeriod } = Object(fields.crashLoopBackOff);
  const restartSeconds = toMicros(maxContainerRestartPeriod ?? '5m') / SECOND;
  return [
    critical.micros > all.micros && `${critical.text} must be <= ${all.text}`,
    ...[all, critical].map(
      ({ micros, text }) =>
        micros !== 0 && micros < SECOND && `${text} must be either zero or otherwise >= 1 sec`,
    ),
    Object(fields.shutdownGracePeriodByPodPriority).length > 0 &&
      Math.max(all.micros, critical.micros) > 0 &&
      'Cannot specify both shutdownGracePeriodByPodPriority and shutdownGracePeriod at the same time',
    isAlphaGateOff(input, 'KubeletCrashLoopBackOffMax')
      ? maxContainerRestartPeriod !== undefined &&
        'FeatureGate KubeletCrashLoopBackOffMax not enabled, CrashLoopBackOff.MaxContainerRestartPeriod must not be set'
      : (restartSeconds < 1 || restartSeconds > MAX_RESTART_PERIOD_SECONDS) &&
        `CrashLoopBackOff.MaxContainerRestartPeriod (got: ${restartSeconds} seconds) must be set between 1s and 300s`,
  ];
}

function checkReservations(fields: Fields): Problems {
  const setting = nameSetting('enforceNodeAllocatable');
  const options = fields.enforceNodeAllocatable as readonly string[];
  const checkOption = (option: string, index: number): Problems => {
    if (options.indexOf(option) < index)
      return [`duplicated enforcements ${quote(option)} in ${setting}`];
    if (option === 'none')
      return [
        options.length > 1 &&
          `${setting} may not contain additional enforcements when "none" is specified`,
      ];
    const owner = /^(system|kube)-reserved(-compressible)?$/.exec(option)?.[1];
    if (owner === undefined && option !== 'pods')
      return [
        `option ${quote(option)} specified for ${setting}. Valid options are "pods", "system-reserved", "system-reserved-compressible", "kube-reserved", "kube-reserved-compressible" or "none"`,
      ];
    return [
      owner !== undefined &&
        !fields[`${owner}ReservedCgroup`] &&
        `${nameSetting(`${owner}ReservedCgroup`)} must be specified when "${owner}-reserved" or "${owner}-reserved-compressible" included in ${setting}`,
      fields.cgroupsPerQOS === false &&
        `${nameSetting('cgroupsPerQOS')} must be set to true when ${quote(option)} contained in ${setting}`,
    ];
  };
  const cpus = `${fields.reservedSystemCPUs ?? ''}`;
  const cpuError = cpus !== '' && cpus.split(',').map(checkCpuRange).find(Boolean);
  return [
    Boolean(fields.systemCgroups) &&
      !fields.cgroupRoot &&
      `${nameSetting('systemCgroups')} was specified and ${nameSetting('cgroupRoot')} was not specified`,
    ...options.flatMap(checkOption),
    Boolean(cpus && (fields.systemReservedCgroup || fields.kubeReservedCgroup)) &&
      `can't use ${nameSetting('reservedSystemCPUs')} with ${nameSetting('systemReservedCgroup')} or ${nameSetting('kubeReservedCgroup')}`,
    cpuError && `unable to parse ${nameSetting('reservedSystemCPUs')} ${cpus}, error: ${cpuError}`,
  ];
}

/** Returns the error of k8s.io/utils/cpuset for an item such as `3` or `0-3`, or false. */
function checkCpuRange(range: string): string | false {
  const bounds = range.split(/-(.*)/, 2);
  const invalid = bounds.find((bound) => !/^[+-]?\d+$/.test(bound));
  if (invalid !== undefined) return `strconv.Atoi: parsing ${quote(invalid)}: invalid syntax`;
  const [first, last] = bounds;
  return Number(first) > Number(last) && `invalid range ${quote(range)} (${first} > ${last})`;
}

/** These rules are component-base's, whose messages do not begin with `invalid configuration`. */
function checkDiagnostics({ fields, minor }: KubeletInput): Problems {
  const previous = `1.${minor - 1}`;
  const { samplingRatePerMillion: rate = 0 } = Object(fields.tracing);
  const invalidRate = `tracing.samplingRatePerMillion: Invalid value: ${rate}: sampling rate`;
  return [
    (fields.showHiddenMetricsForVersion || previous) !== previous &&
      `--show-hidden-metrics-for-version must be omitted or have the value '${previous}'. Only the previous minor version is allowed`,
    rate < 0 && `${invalidRate} must be positive`,
    rate > MAX_SAMPLES_PER_MILLION &&
      `${invalidRate} per million must be less than or equal to one million`,
  ];
}

/** Matches a path that contains `//`, has a segment `.` or `..`, or ends with a slash. */
const UNNORMALIZED_PATH = /\/\.{0,2}\/|.\/\.{0,2}$/;

function checkLogFiles(input: KubeletInput): Problems {
  const { fields } = input;
  const folder = `${fields.podLogsDir}`;
  return [
    fields.enableSystemLogQuery === true &&
      isAlphaGateOff(input, 'NodeLogQuery') &&
      'NodeLogQuery feature gate is required for enableSystemLogHandler',
    Number(fields.containerLogMaxWorkers) < 1 &&
      'containerLogMaxWorkers must be greater than or equal to 1',
    toMicros(fields.containerLogMonitorInterval) < 3 * SECOND &&
      'containerLogMonitorInterval must be a positive time duration greater than or equal to 3s',
    Number(fields.containerLogMaxFiles) <= 1 && 'containerLogMaxFiles must be greater than 1',
    // Only absolute paths are checked. A relative path is resolved against the configuration file's
    // folder, which normalizes it.
    folder.startsWith('/') &&
      UNNORMALIZED_PATH.test(folder) &&
      `pod logs path ${quote(folder)} must be normalized`,
  ];
}
