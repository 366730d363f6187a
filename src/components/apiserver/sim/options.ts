import {
  allowsAll,
  FLAGS,
  type FlagValues,
  fieldsOf,
  goDuration,
  isIPv4,
  valuesOf,
} from '../flags';
import { numberOfAddress } from '../kinds/serviceKind';
import type { Machine, Options, RequestInfo, TokenUser } from '../types';
import { PLUGINS } from './admission/plugins';
import { faultOfOrigins } from './cors';

/** What a starting server makes of its command line and its files. The texts are recorded from 1.34.3. */

/** A text = the last words of a server that does not start. */
export function optionsOf(machine: Machine): Options | string {
  const values = valuesOf(FLAGS, machine.flags);
  if (typeof values === 'string') return values;
  const services = rangeOf(values['service-cluster-ip-range']);
  if (typeof services === 'string') return services;
  const faults = faultsOf(values);
  if (faults.length > 0) return faults.length === 1 ? faults.join() : `[${faults.join(', ')}]`;
  const obstacle = obstacleOf(values, machine);
  if (obstacle !== '') return obstacle;
  const tokens = tokensOf(values['token-auth-file'], machine.tokens);
  if (typeof tokens === 'string') return tokens;
  const isSigned = values['tls-cert-file'] !== '' || values['cert-dir'].replace(/\/$/, '') === PKI;
  const advertised = values['advertise-address'];
  return {
    ...values,
    'anonymous-auth': values['anonymous-auth'] && !allowsAll(machine.flags),
    'advertise-address': isAnywhere(advertised) ? machine.address : advertised,
    tokens,
    services,
    audit: values['audit-policy-file'] && values['audit-log-path'] ? machine.audit : null,
    barred: isLoopback(values['bind-address']) ? 'loopback' : isSigned ? null : 'self-signed',
  };
}

/** How long a request may take: its client may ask for less (endpoints/filters/request_deadline.go). */
export function patienceOf(options: Options, { query }: RequestInfo): number {
  const asked = query.timeout ? goDuration(query.timeout) : 0;
  const most = options['request-timeout'];
  return typeof asked === 'number' && asked > 0 ? Math.min(asked, most) : most;
}

/** Where kubeadm has put the one pair that the machine has. */
const PKI = '/etc/kubernetes/pki';

const isAnywhere = (address: string) => address === '' || address === '0.0.0.0';
const isLoopback = (address: string) => address.startsWith('127.');

function rangeOf(cidr: string): Options['services'] | string {
  const [base = '', bits = ''] = cidr.split(/[/,]/);
  if (!isIPv4(base) || !/^([12]?\d|3[0-2])$/.test(bits))
    return 'service-cluster-ip-range[0] is not a valid cidr';
  const size = (0xffffffff >>> Math.min(Number(bits), 31)) + 1;
  if (size < 8)
    return 'error determining service IP ranges for primary service cidr: the service cluster IP range must be at least 8 IP addresses';
  return { base: Math.floor(numberOfAddress(base) / size) * size, size };
}

/** What it runs into while it sets itself up; the first one ends it. */
function obstacleOf(values: FlagValues, machine: Machine): string {
  const {
    'bind-address': bound,
    'audit-policy-file': policy,
    'endpoint-reconciler-type': type,
  } = values;
  if (!isAnywhere(bound) && !isLoopback(bound) && bound !== machine.address)
    return `failed to create listener: failed to listen on ${bound}:6443: listen tcp ${bound}:6443: bind: cannot assign requested address`;
  const unusable = faultOfPair(values['tls-cert-file'], values['tls-private-key-file']);
  if (unusable !== '') return unusable;
  if (
    values['enable-priority-and-fairness'] &&
    values['max-requests-inflight'] + values['max-mutating-requests-inflight'] === 0
  )
    return 'invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0; they must add up to something positive';
  if (policy !== '' && machine.audit === null)
    return `loading audit policy file: failed to read file path "${policy}": ${missing(policy)}`;
  return ['lease', 'master-count', 'none'].includes(type)
    ? ''
    : `Reconciler not implemented: ${type}`;
}

function faultOfPair(certificate: string, key: string): string {
  if (certificate === '' || key === '')
    return certificate === key ? '' : 'missing filename for serving cert';
  const files = [`${PKI}/apiserver.crt`, `${PKI}/apiserver.key`];
  const lacking = [certificate, key].find((path) => !files.includes(path));
  if (lacking !== undefined) return missing(lacking);
  if (certificate !== files[0])
    return 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched';
  return key === files[1]
    ? ''
    : 'tls: found a certificate rather than a key in the PEM for the private key';
}

/** All that are found, in the order of cmd/kube-apiserver/app/options/validation.go. */
function faultsOf(values: FlagValues): string[] {
  const count = values['apiserver-count'];
  return [
    ...(['max-requests-inflight', 'max-mutating-requests-inflight', 'request-timeout'] as const)
      .filter((name) => values[name] < 0)
      .map((name) => `--${name} can not be negative value`),
    faultOfOrigins(values['cors-allowed-origins']),
    ...faultsOfModes(values['authorization-mode']),
    ...faultsOfPlugins(values),
    count > 0 ? '' : `--apiserver-count should be a positive number, but value '${count}' provided`,
  ].filter((fault) => fault !== '');
}

function faultsOfModes(modes: readonly string[]): string[] {
  const faults = modes.map((mode) => {
    if (['AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC'].includes(mode)) return '';
    if (mode !== 'ABAC' && mode !== 'Webhook')
      return `authorization-mode "${mode}" is not a valid mode`;
    const file = mode === 'ABAC' ? 'policy' : 'config';
    return `authorization-mode ${mode}'s authorization ${file} file not passed`;
  });
  if (new Set(modes).size < modes.length)
    faults.push(`authorization-mode ["${modes.join('" "')}"] has mode specified more than once`);
  return faults;
}

function faultsOfPlugins(values: FlagValues): string[] {
  const [on, off] = ['enable-admission-plugins', 'disable-admission-plugins'] as const;
  const faults = [on, off].flatMap((flag) =>
    values[flag]
      .filter((name) => !PLUGINS.some((plugin) => plugin.name === name))
      .map((name) => `${flag} plugin "${name}" is unknown`),
  );
  const both = values[on].filter((name) => values[off].includes(name)).sort();
  if (both.length > 0) faults.push(`[${both.join(' ')}] in ${on} and ${off} overlapped`);
  return faults;
}

const missing = (path: string) => `open ${path}: no such file or directory`;

/** Of two lines with one token the last holds (authentication/token/tokenfile). */
function tokensOf(path: string, file: string | null): readonly TokenUser[] | string {
  if (path === '') return [];
  if (file === null) return missing(path);
  const users = new Map<string, TokenUser>();
  for (const line of file.split(/\r?\n/).filter((one) => one !== '')) {
    const fields = fieldsOf(line);
    const [token = '', name = '', uid, groups] = fields;
    if (uid === undefined)
      return `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${fields.length}`;
    if (token !== '') users.set(token, { token, name, uid, groups: groups?.split(',') ?? [] });
  }
  return [...users.values()];
}

/** Of a server that has not started yet; the defaults have no fault. */
export const NO_OPTIONS = optionsOf({
  address: '192.168.0.1',
  flags: {},
  tokens: null,
  audit: null,
}) as Options;
