/**
 * Parses and validates a starting server's command line and files. The messages were recorded from
 * 1.34.3.
 */

import type { ApiServerHost } from '../../../kube/config/apiServerSpec';
import {
  FLAGS,
  type FlagValues,
  hasAlwaysAllow,
  isIPv4,
  parseBool,
  parseCsvLine,
  parseFlags,
} from '../../../kube/config/flags';
import { ADMISSION_PLUGINS } from '../admission/plugins';
import { ipv4ToNumber } from '../kinds/serviceAllocation';
import type { RequestInfo, ServerOptions, TokenUser } from '../types';
import { validateCorsOrigins } from './cors';
import { getTimeoutParam } from './requestOptions';

/** A string result is the error with which the server exits. */
export function parseServerOptions(host: ApiServerHost): ServerOptions | string {
  const values = parseServerFlags(host.flags);
  if (typeof values === 'string') return values;
  const options = findListenerError(values, host) || createServerOptions(values, host);
  if (typeof options === 'string') return options;
  if (isLoopback(values['bind-address'])) return { ...options, unreachableReason: 'loopback' };
  const isSigned =
    values['tls-cert-file'] !== '' || values['cert-dir'].replace(/\/$/, '') === PKI_DIR;
  return isSigned ? options : { ...options, unreachableReason: 'self-signed' };
}

type ValidFlags = FlagValues & Pick<ServerOptions, 'services'>;

/** `otherErrors` are reported together with those of the flags. */
export function parseServerFlags(
  flags: ApiServerHost['flags'],
  otherErrors: readonly string[] = [],
): ValidFlags | string {
  const values = parseFlags(FLAGS, flags);
  if (typeof values === 'string') return values;
  const services = parseServiceRange(values['service-cluster-ip-range']);
  if (typeof services === 'string') return services;
  const errors = [...otherErrors, ...validateFlags(values)];
  if (errors.length > 0) return errors.length === 1 ? errors.join() : `[${errors.join(', ')}]`;
  return { ...values, services };
}

export function createServerOptions(
  values: ValidFlags,
  host: ApiServerHost,
): ServerOptions | string {
  const runtimeConfig = parseRuntimeConfig(values['runtime-config']);
  if (runtimeConfig instanceof Error) return runtimeConfig.message;
  const tokens =
    findSetupError(values, host) || parseTokenFile(values['token-auth-file'], host.tokens);
  if (typeof tokens === 'string') return tokens;
  const advertiseAddress = values['advertise-address'];
  return {
    ...values,
    'anonymous-auth': values['anonymous-auth'] && !hasAlwaysAllow(host.flags),
    'advertise-address': isWildcardAddress(advertiseAddress) ? host.address : advertiseAddress,
    ...(values['runtime-config'].length > 0 && { runtimeConfig }),
    tokens,
    audit: values['audit-policy-file'] && values['audit-log-path'] ? host.audit : null,
    unreachableReason: null,
  };
}

/**
 * Returns a request's timeout, which the client can shorten
 * (endpoints/filters/request_deadline.go).
 */
export function getRequestTimeout(options: ServerOptions, info: RequestInfo): number {
  const requested = getTimeoutParam(info);
  const max = options['request-timeout'];
  return typeof requested === 'number' && requested > 0 ? Math.min(requested, max) : max;
}

/** Whether each API is on, by keys such as `v1`, `batch/v1/jobs` and `api/all`. */
export function parseRuntimeConfig(entries: readonly string[]): Record<string, boolean> | Error {
  const switches: [key: string, isOn: boolean][] = [];
  for (const entry of entries) {
    const [typedKey = '', value] = entry.split('=');
    // The core group has three spellings: `v1`, `/v1` and `api/v1`.
    const key = typedKey.replace(/^(api)?\/v1\b/, 'v1');
    if (key !== 'v1' && !key.includes('/')) return new Error(`runtime-config invalid key ${key}`);
    const isOn = parseBool(value || 'true');
    if (isOn instanceof Error)
      return new Error(`invalid value of ${typedKey}: ${value}, err: ${isOn.message}`);
    switches.push([key, isOn]);
  }
  return Object.fromEntries(switches);
}

/** The directory in which kubeadm has put the host's only key pair. */
const PKI_DIR = '/etc/kubernetes/pki';

const isWildcardAddress = (address: string) => address === '' || address === '0.0.0.0';
const isLoopback = (address: string) => address.startsWith('127.');

function parseServiceRange(cidr: string): ServerOptions['services'] | string {
  const [base = '', bits = ''] = cidr.split(/[/,]/);
  if (!isIPv4(base) || !/^([12]?\d|3[0-2])$/.test(bits))
    return 'service-cluster-ip-range[0] is not a valid cidr';
  const size = (0xffffffff >>> Math.min(Number(bits), 31)) + 1;
  if (size < 8)
    return 'error determining service IP ranges for primary service cidr: the service cluster IP range must be at least 8 IP addresses';
  return { base: Math.floor(ipv4ToNumber(base) / size) * size, size };
}

function findListenerError(values: FlagValues, host: ApiServerHost): string {
  const bindAddress = values['bind-address'];
  if (!isWildcardAddress(bindAddress) && !isLoopback(bindAddress) && bindAddress !== host.address)
    return `failed to create listener: failed to listen on ${bindAddress}:6443: listen tcp ${bindAddress}:6443: bind: cannot assign requested address`;
  return validateCertKeyPair(values['tls-cert-file'], values['tls-private-key-file']);
}

/** Returns the first error that the server hits during setup, or ''. */
function findSetupError(values: FlagValues, host: ApiServerHost): string {
  const { 'audit-policy-file': policy, 'endpoint-reconciler-type': type } = values;
  if (
    values['enable-priority-and-fairness'] &&
    values['max-requests-inflight'] + values['max-mutating-requests-inflight'] === 0
  )
    return 'invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0; they must add up to something positive';
  if (policy !== '' && host.audit === null)
    return `loading audit policy file: failed to read file path "${policy}": ${formatNoSuchFile(policy)}`;
  return ['lease', 'master-count', 'none'].includes(type)
    ? ''
    : `Reconciler not implemented: ${type}`;
}

function validateCertKeyPair(certificate: string, key: string): string {
  if (certificate === '' || key === '')
    return certificate === key ? '' : 'missing filename for serving cert';
  const files = [`${PKI_DIR}/apiserver.crt`, `${PKI_DIR}/apiserver.key`];
  const missingFile = [certificate, key].find((path) => !files.includes(path));
  if (missingFile !== undefined) return formatNoSuchFile(missingFile);
  if (certificate !== files[0])
    return 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched';
  return key === files[1]
    ? ''
    : 'tls: found a certificate rather than a key in the PEM for the private key';
}

/** Returns all errors, in the order of cmd/kube-apiserver/app/options/validation.go. */
function validateFlags(values: FlagValues): string[] {
  const count = values['apiserver-count'];
  return [
    ...(['max-requests-inflight', 'max-mutating-requests-inflight', 'request-timeout'] as const)
      .filter((name) => values[name] < 0)
      .map((name) => `--${name} can not be negative value`),
    validateCorsOrigins(values['cors-allowed-origins']),
    ...validateAuthorizationModes(values['authorization-mode']),
    ...validateAdmissionPlugins(values),
    count > 0 ? '' : `--apiserver-count should be a positive number, but value '${count}' provided`,
  ].filter((error) => error !== '');
}

function validateAuthorizationModes(modes: readonly string[]): string[] {
  const errors = modes.map((mode) => {
    if (['AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC'].includes(mode)) return '';
    if (mode !== 'ABAC' && mode !== 'Webhook')
      return `authorization-mode "${mode}" is not a valid mode`;
    const file = mode === 'ABAC' ? 'policy' : 'config';
    return `authorization-mode ${mode}'s authorization ${file} file not passed`;
  });
  if (new Set(modes).size < modes.length)
    errors.push(`authorization-mode ["${modes.join('" "')}"] has mode specified more than once`);
  return errors;
}

function validateAdmissionPlugins(values: FlagValues): string[] {
  const [enableFlag, disableFlag] = [
    'enable-admission-plugins',
    'disable-admission-plugins',
  ] as const;
  const errors = [enableFlag, disableFlag].flatMap((flag) =>
    values[flag]
      .filter((name) => !ADMISSION_PLUGINS.some((plugin) => plugin.name === name))
      .map((name) => `${flag} plugin "${name}" is unknown`),
  );
  const overlapping = values[enableFlag]
    .filter((name) => values[disableFlag].includes(name))
    .sort();
  if (overlapping.length > 0)
    errors.push(`[${overlapping.join(' ')}] in ${enableFlag} and ${disableFlag} overlapped`);
  return errors;
}

const formatNoSuchFile = (path: string) => `open ${path}: no such file or directory`;

/** If two lines have the same token, the last one wins (authentication/token/tokenfile). */
function parseTokenFile(path: string, file: string | null): readonly TokenUser[] | string {
  if (path === '') return [];
  if (file === null) return formatNoSuchFile(path);
  const users = new Map<string, TokenUser>();
  for (const line of file.split(/\r?\n/).filter((text) => text !== '')) {
    const fields = parseCsvLine(line);
    const [token = '', name = '', uid, groups] = fields;
    if (uid === undefined)
      return `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${fields.length}`;
    if (token !== '') users.set(token, { token, name, uid, groups: groups?.split(',') ?? [] });
  }
  return [...users.values()];
}

/** The options of a server that has not started yet. The defaults are always valid. */
export const DEFAULT_SERVER_OPTIONS = parseServerOptions({
  address: '192.168.0.1',
  flags: {},
  tokens: null,
  audit: null,
}) as ServerOptions;
