/** Checks of the flags that only a server on a machine has (pkg/controlplane/apiserver/options). */

import { FLAGS, parseBool, parseGoDuration, parseList } from '../../../kube/config/flags';
import { validatePort } from '../serving';
import { orFail, type Startup } from '../startup';

type Flags = Startup['flags'];

export function validateHostFlags(startup: Startup): string[] {
  const { flags } = startup;
  const chance = Number(flags['goaway-chance'] ?? 0);
  return [
    (chance < 0 || chance > 0.02) && '--goaway-chance can not be less than 0 or greater than 0.02',
    ...validateRunOptions(flags),
    ...validateStorage(flags),
    validatePort(startup),
    ...validateAuthentication(flags),
    ...validateAuthorization(flags),
    ...validateAuditLog(flags),
    'admission-control' in flags &&
      hasFlag(flags, /able-admission-plugins$/) &&
      'admission-control and enable-admission-plugins/disable-admission-plugins flags are mutually exclusive',
    ...validateServiceRanges(flags),
    !(flags['service-account-signing-key-file'] && flags['service-account-issuer']) &&
      (flags['service-account-signing-key-file'] ||
      flags['service-account-issuer'] ||
      flags['api-audiences']
        ? '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together'
        : '--service-account-signing-key-file and --service-account-issuer are required flags'),
  ].flatMap((error) => error || []);
}

const hasFlag = (flags: Flags, pattern: RegExp) =>
  Object.keys(flags).some((name) => pattern.test(name));

const NEGATIVE_VALUE_ERRORS = {
  'livez-grace-period': '--% can not be a negative value',
  'min-request-timeout': '--% can not be negative value',
  'storage-initialization-timeout': '--% can not be negative value',
  'shutdown-delay-duration': '--% can not be negative value',
  'shutdown-watch-termination-grace-period': '%, if provided, can not be a negative value',
};

const FORWARD_OPTIONS = {
  'emulation-forward-compatible': 'EmulationForwardCompatible',
  'runtime-config-emulation-forward-compatible': 'RuntimeConfigEmulationForwardCompatible',
};

/** In the order in which their values must fall. */
const LEADERSHIP_TIMES = { 'lease-duration': '15s', 'renew-deadline': '10s', 'retry-period': '2s' };

function validateRunOptions(flags: Flags): (string | false)[] {
  const isOn = (name: string) => parseBool(flags[name] ?? '') === true;
  const times = Object.entries(LEADERSHIP_TIMES).map(([suffix, usual]) => {
    const name = `coordinated-leadership-${suffix}`;
    return { name, value: Number(parseGoDuration(flags[name] ?? usual)) };
  });
  return [
    ...Object.entries(NEGATIVE_VALUE_ERRORS).map(
      ([name, error]) => Number.parseFloat(flags[name] ?? '') < 0 && error.replace('%', name),
    ),
    ...Object.entries(FORWARD_OPTIONS).map(
      ([name, field]) =>
        isOn(name) &&
        !flags['emulated-version'] &&
        `ServerRunOptions.${field} cannot be set to true if the emulation version is the same as the binary version`,
    ),
    isOn('encryption-provider-config-automatic-reload') &&
      !flags['encryption-provider-config'] &&
      '--encryption-provider-config-automatic-reload must be set with --encryption-provider-config',
    ...times.map(
      ({ name, value }, i) =>
        value <= (times[i + 1]?.value ?? -Infinity) &&
        `--${name} must be greater than --${times[i + 1]?.name}`,
    ),
  ];
}

const MEDIA_TYPES = ['application/json', 'application/vnd.kubernetes.protobuf', 'application/yaml'];

function validateStorage(flags: Flags) {
  const type = flags['storage-media-type'];
  return [
    !flags['etcd-servers'] && '--etcd-servers must be specified',
    (flags['storage-backend'] || 'etcd3') !== 'etcd3' &&
      "--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'",
    parseList(flags['etcd-servers-overrides'] ?? '').some(
      (entry) => !/^[^/#]*\/[^/#]*#[^#]*$/.test(entry),
    ) &&
      '--etcd-servers-overrides invalid, must be of format: group/resource#servers, where servers are URLs, semicolon separated',
    type &&
      !MEDIA_TYPES.includes(type) &&
      `--storage-media-type "${type}" invalid, allowed values: ${MEDIA_TYPES.join(', ')}`,
  ];
}

function validateServiceRanges(flags: Flags) {
  const { parse, defaultValue } = FLAGS['service-node-port-range'];
  const { first, last } = orFail(parse(flags['service-node-port-range'] ?? defaultValue));
  const port = Number(flags['kubernetes-service-node-port'] ?? 0);
  const second = flags['service-cluster-ip-range']?.split(',')[1];
  return [
    second !== undefined &&
      !/^[\da-f.:]+\/\d+$/i.test(second) &&
      'service-cluster-ip-range[1] is not an ip net',
    port > 0 &&
      (port < first || port > last) &&
      `kubernetes service node port range ${first}-${last} doesn't contain ${port}`,
  ];
}

function validateAuthentication(flags: Flags) {
  const lifetime = Number(parseGoDuration(flags['service-account-max-token-expiration'] ?? '0'));
  return [
    hasFlag(flags, /^oidc-/) &&
      !(flags['oidc-issuer-url'] && flags['oidc-client-id']) &&
      'oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set',
    flags['service-account-issuer'] === undefined && 'service-account-issuer is a required flag',
    flags['service-account-issuer'] === '' &&
      'service-account-issuer should not be an empty string',
    lifetime !== 0 &&
      lifetime < 3_600_000_000 &&
      'the service-account-max-token-expiration must be between 1 hour and 2^32 seconds',
    !flags['service-account-key-file'] &&
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
  ];
}

/** The modes that are not simulated, with the flag that names their file. */
export const FILE_MODES = [
  ['ABAC', 'authorization-policy-file'],
  ['Webhook', 'authorization-webhook-config-file'],
] as const;

function validateAuthorization(flags: Flags) {
  if (flags['authorization-config'])
    return [
      hasFlag(flags, /^authorization-(mode|webhook-)/) &&
        '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined',
    ];
  const modes = parseList(flags['authorization-mode'] ?? '');
  return FILE_MODES.map(
    ([mode, flag]) =>
      flags[flag] && !modes.includes(mode) && `cannot specify --${flag} without mode ${mode}`,
  );
}

function validateAuditLog(flags: Flags) {
  if (!flags['audit-log-path']) return [];
  const choices = Object.entries({
    mode: ['batch', 'blocking', 'blocking-strict'],
    format: ['legacy', 'json'],
  });
  return [
    ...choices.map(([name, allowed]) => {
      const value = flags[`audit-log-${name}`];
      return (
        value !== undefined &&
        !allowed.includes(value) &&
        `invalid audit log ${name} ${value}, allowed ${name}s are "${allowed}"`
      );
    }),
    ...['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize'].map(
      (name) => Number(flags[name]) < 0 && `--${name} ${flags[name]} can't be a negative number`,
    ),
  ];
}
