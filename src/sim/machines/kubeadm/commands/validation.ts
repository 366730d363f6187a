/**
 * Validates kubeadm's flags and configuration, with the messages of apis/kubeadm/validation. The
 * checks return their errors instead of throwing, so that all of them can be reported together.
 */

import { parseIpv4Cidr } from '../../../base/network/addresses';
import { checkWildcardHost } from '../../../control-plane/apiserver/kinds/metadataRules';
import { checkDnsSubdomain } from '../../../kube/api/nameRules';
import { formatAggregate } from '../../../kube/component-base/configFile';
import { MAX_PORT } from '../../../kube/component-base/sockets';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { type ClusterConfiguration, fail } from '../../install/types';

const IPV4_BITS = 32;
const SHA256_BYTES = 32;

/** One entry per validation rule: an error message, or a falsy value if the rule is satisfied. */
type Problems = readonly (string | false | undefined)[];

export function failOnProblems(problems: Problems): void {
  const errors = problems.flatMap((problem) => problem || []);
  if (errors.length > 0) fail(formatAggregate(errors));
}

/** Formats an "Invalid value" error for `field`, or returns false if `reason` is falsy. */
export const formatInvalid = (field: string, value: unknown, reason: Problems[number]) =>
  reason ? `${field}: Invalid value: ${JSON.stringify(value)}: ${reason}` : false;

function checkEndpoint(endpoint: string): string | false {
  // Split `HOST:PORT`. With more than one colon, as in a URL, the whole text is validated as the
  // host.
  const [, host = endpoint, port = ''] = /^([^:]*):([^:]*)$/.exec(endpoint) ?? [];
  const isValidPort = /^\d+$/.test(port) && Number(port) >= 1 && Number(port) <= MAX_PORT;
  if (port !== '' && !isValidPort)
    return `hostport ${endpoint}: port ${port} must be a valid number between 1 and 65535, inclusive`;
  return (
    endpoint !== '' &&
    checkDnsSubdomain(host).length > 0 &&
    `hostport ${endpoint}: host '${host}' must be a valid IP address or a valid RFC-1123 DNS subdomain`
  );
}

/**
 * Returns the error for an invalid CIDR or one with fewer than `minSize` addresses. Otherwise
 * returns the result of calling `checkMask` with the prefix length.
 */
function checkSubnet(text: string, minSize: number, checkMask: (mask: number) => string | false) {
  if (text.includes(':')) throw new UnsimulatedError('IPv6');
  const ranges = text.split(',').map((part) => parseIpv4Cidr(part));
  const size = ranges[0]?.size ?? 0;
  if (!ranges.every(Boolean)) return "couldn't parse subnet";
  if (ranges.length > 1)
    return 'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking';
  return size < minSize
    ? `subnet with ${size} address(es) is too small, the minimum is ${minSize}`
    : checkMask(IPV4_BITS - Math.log2(size));
}

/** The Service range needs at least ten addresses, because the cluster's DNS uses the tenth. */
const MIN_SERVICE_ADDRESSES = 10;
const MIN_SERVICE_MASK = 12;
const DEFAULT_NODE_MASK = 24;
/** The pod range may be split into at most 2^16 ranges for nodes. */
const MAX_MASK_DIFFERENCE = 16;

function checkNetworking(config: ClusterConfiguration): Problems {
  const { dnsDomain, serviceSubnet, podSubnet, extraArgs } = config;
  const nodeMask = Number(
    extraArgs?.['kube-controller-manager']?.['node-cidr-mask-size'] ?? DEFAULT_NODE_MASK,
  );
  const checkServiceMask = (mask: number) =>
    mask < MIN_SERVICE_MASK &&
    'specified service subnet is too large; for 32-bit addresses, the mask must be >= 12';
  const checkPodMask = (mask: number) => {
    if (mask > nodeMask)
      return `the size of pod subnet with mask ${mask} is smaller than the size of node subnet with mask ${nodeMask}`;
    return (
      nodeMask - mask > MAX_MASK_DIFFERENCE &&
      `pod subnet mask (${mask}) and node-mask (${nodeMask}) difference is greater than 16`
    );
  };
  return [
    formatInvalid('networking.dnsDomain', dnsDomain, checkDnsSubdomain(dnsDomain)[0]),
    formatInvalid(
      'networking.serviceSubnet',
      serviceSubnet,
      checkSubnet(serviceSubnet, MIN_SERVICE_ADDRESSES, checkServiceMask),
    ),
    podSubnet &&
      formatInvalid('networking.podSubnet', podSubnet, checkSubnet(podSubnet, 1, checkPodMask)),
  ];
}

function checkAlternativeName(name: string): string | false {
  const isIpv6 = /^[\da-f]*:[\da-f]*:[\da-f:]*$/i.test(name);
  if (isIpv6 || checkWildcardHost(name).length === 0) return false;
  // The real error includes the wildcard rule's message. Appending `*` makes that check fail too.
  const reasons = [...checkDnsSubdomain(name), ...checkWildcardHost(`${name}*`)];
  return `altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards: ${reasons.join('; ')}`;
}

/**
 * Validates a ClusterConfiguration. `etcd` is the raw field from the file. It is needed because the
 * decoded `config` does not show whether both `local` and `external` were set.
 */
export function checkCluster(config: ClusterConfiguration, etcd: unknown): Problems {
  const checkAbsolute = (field: string, path: string) =>
    formatInvalid(field, path, !path.startsWith('/') && 'path is not absolute');
  const isLocalAndExternal = Boolean(Object(etcd).local && Object(etcd).external);
  const componentsByField = {
    apiServer: 'kube-apiserver',
    controllerManager: 'kube-controller-manager',
    scheduler: 'kube-scheduler',
    'etcd.local': 'etcd',
  } as const;
  return [
    ...checkNetworking(config),
    ...config.certSans.map((name) =>
      formatInvalid('apiServer.certSANs', name, checkAlternativeName(name)),
    ),
    ...Object.entries(componentsByField).map(([field, name]) => {
      const unnamedIndex = Object.keys(config.extraArgs?.[name] ?? {}).indexOf('');
      return formatInvalid(
        `${field}.extraArgs`,
        `index ${unnamedIndex}`,
        unnamedIndex >= 0 && 'argument has no name',
      );
    }),
    checkAbsolute('certificatesDir', config.certificatesDir),
    checkEndpoint(config.controlPlaneEndpoint),
    formatInvalid(
      'etcd',
      '',
      isLocalAndExternal && '.Etcd.Local and .Etcd.External are mutually exclusive',
    ),
    checkAbsolute('etcd.local.dataDir', config.etcdDataDir),
    // Of the malformed URLs, only the usual one is detected: an address and port without a scheme.
    ...(config.externalEtcd ?? []).map((url) =>
      formatInvalid(
        'etcd.external.endpoints',
        url,
        /^\d[^/]*:/.test(url) &&
          `URL parse error: parse "${url}": first path segment in URL cannot contain colon`,
      ),
    ),
  ];
}

const GROUP_FORMAT = 'system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]';

/** Validates the usages and groups of the bootstrap token at `bootstrapTokens[index]`. */
export function checkTokenRights(
  { usages, groups }: { readonly usages: readonly string[]; readonly groups: readonly string[] },
  index = 0,
): Problems {
  const unknown = usages.filter((usage) => usage !== 'signing' && usage !== 'authentication');
  const checkGroups = (reason: string | false) =>
    formatInvalid(`bootstrapTokens.${index}.groups`, groups, reason);
  return [
    formatInvalid(
      `bootstrapTokens.${index}.usages`,
      usages,
      unknown.length > 0 &&
        `invalid bootstrap token usage string: ${unknown}, valid usage options: signing,authentication`,
    ),
    checkGroups(
      groups.length > 0 &&
        !usages.includes('authentication') &&
        'token groups cannot be specified unless --usages includes "authentication"',
    ),
    ...groups.map((group) =>
      checkGroups(
        !new RegExp(`^${GROUP_FORMAT}$`).test(group) &&
          String.raw`bootstrap group "${group}" is invalid (must match \A${GROUP_FORMAT}\z)`,
      ),
    ),
  ];
}

/** Returns the error of Go's hex.DecodeString, or false. */
function checkHex(text: string): string | false {
  const [invalid] = /[^\da-f]/i.exec(text) ?? [];
  if (invalid === undefined) return text.length % 2 === 1 && 'encoding/hex: odd length hex string';
  const code = invalid.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  return `encoding/hex: invalid byte: U+${code} '${invalid}'`;
}

/** The length of the certificate key, an AES-256 key, in hexadecimal digits. */
export const CERTIFICATE_KEY_DIGITS = 64;

export function checkCertificateKey(field: string, key: string): string | false {
  const hexError = checkHex(key);
  if (hexError) return formatInvalid(field, key, `certificate key decoding error: ${hexError}`);
  if (key === '' || key.length === CERTIFICATE_KEY_DIGITS) return false;
  return formatInvalid(
    field,
    key,
    `invalid certificate key size ${key.length / 2}, the key must be an AES key of size 32`,
  );
}

/** Returns the error for an invalid `--discovery-token-ca-cert-hash`, or false (util/pubkeypin). */
export function checkPin(pin: string): string | false {
  const [format = '', hash, ...rest] = pin.split(':');
  const known = 'Known format(s) are: sha256';
  if (hash === undefined || rest.length > 0)
    return `invalid hash, expected "format:hex-value". ${known}`;
  if (format.toLowerCase() !== 'sha256') return `unknown hash format "${format}". ${known}`;
  const bytes = Math.floor(hash.length / 2);
  const error =
    bytes === SHA256_BYTES
      ? checkHex(hash)
      : `expected a 32 byte SHA-256 hash, found ${bytes} bytes`;
  return error && `invalid hash "${pin}", ${error}`;
}
