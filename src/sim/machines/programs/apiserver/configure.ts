/** Reads kube-apiserver's flags and files, in the order in which the real program fails on them. */

import { formatIpv4, parseIpv4Cidr } from '../../../base/network/addresses';
import { HOSTS_PATH } from '../../../base/network/hostsFile';
import {
  createServerOptions,
  parseRuntimeConfig,
  parseServerFlags,
} from '../../../control-plane/apiserver/server/options';
import { parseEncryptionConfig } from '../../../control-plane/apiserver/storage/encryptionConfig';
import type { ApiServerState, ServerOptions } from '../../../control-plane/apiserver/types';
import { TOKEN_ISSUER } from '../../../kube/api/accountTokens';
import {
  type Certificate,
  formatCertificate,
  issueCertificate,
  loadKeyPair,
  parseCertificates,
  parseKey,
} from '../../../kube/api/pki/certificates';
import { formatReleaseVersion } from '../../../kube/api/release';
import type { Service } from '../../../kube/api/types';
import { decodeDocument } from '../../../kube/component-base/configFile';
import type { ServerHosting } from '../../../kube/component-base/hosting';
import { loadKubeconfig } from '../../../kube/component-base/kubeconfig';
import { ANY_ADDRESS } from '../../../kube/component-base/sockets';
import { listUnsimulatedApis } from '../../../kube/config/commandLine';
import { hasAlwaysAllow, parseBool, parseList } from '../../../kube/config/flags';
import { API_SERVER_PORT } from '../../../kube/config/topology';
import { dial } from '../../../nodes/dial/dial';
import { listStoredObjects } from '../../../nodes/host/serviceCache';
import { toFile, toKeyPairFiles } from '../../install/pki/certificateFiles';
import { parseAddress } from '../etcd/listener';
import { checkCsv } from '../flags/flagTypes';
import {
  listen,
  readAuthorities,
  readKeyPair,
  readPrivateKey,
  readServingCertificate,
} from '../serving';
import { Exit, fail, failOn, orFail, type Startup, toAbsolutePath } from '../startup';
import { readAdmissionFiles } from './admissionFiles';
import { setUpAudit } from './auditFiles';
import { FILE_MODES, validateHostFlags } from './validateFlags';

export const STORAGE_FAILURE =
  'F instance.go:232] Error creating leases: error creating storage factory: ';

export function configureServer(startup: Startup<ApiServerState>): Partial<ApiServerState> {
  const { flags, getFlag, readFile, log, machine, release, state } = startup;
  if (!flags['service-cluster-ip-range'])
    log(
      'W options.go:369] No CIDR for service cluster IPs specified. Default value which was 10.0.0.0/24 is deprecated and will be removed in future releases. Please specify it using --service-cluster-ip-range on kube-apiserver.',
    );
  if (!flags['external-hostname'])
    log(
      `I options.go:263] external host was not specified, using ${flags['advertise-address'] || machine.address}`,
    );
  if (flags['service-account-issuer'] === TOKEN_ISSUER) getFlag('service-account-issuer');
  const keyPath = getFlag('service-account-signing-key-file');
  const signingKey =
    keyPath &&
    orFail(readPrivateKey(startup, keyPath), 'failed to parse service-account-issuer-key-file: ');
  const { 'audit-log-path': auditPath = '' } = flags;
  const line = {
    ...flags,
    ...(/^[^/-]/.test(auditPath) && { 'audit-log-path': toAbsolutePath(auditPath, startup.cwd) }),
    'authorization-mode': readAuthorizationModes(startup)
      .map((mode) => (mode.includes(',') ? `"${mode}"` : mode))
      .join(),
  };
  if (hasAlwaysAllow(line) && parseBool(flags['anonymous-auth'] ?? '') !== false)
    log(
      'W authentication.go:815] AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. You should use a different authorizer',
    );
  const values = parseServerFlags(line, validateHostFlags(startup));
  if (typeof values === 'string') fail(values);
  log(`I server.go:150] Version: ${formatReleaseVersion(release)}`);

  const port = listen(startup, API_SERVER_PORT);
  const certificate = readServingCertificate(startup) ?? findDefaultCertificate(startup);
  checkRuntimeConfig(startup);
  const encryption = readEncryptionConfig(startup);
  const clientAuthorities = orFail(readAuthorities(startup, 'client-ca-file'));
  orFail(readAuthorities(startup, 'requestheader-client-ca-file'));
  const tokenKeys = readVerificationKeys(startup);
  const tokens = values['token-auth-file'] ? orFail(readFile(values['token-auth-file'])) : null;
  if (tokens !== null) failOn(checkCsv(tokens));
  const host = { address: machine.address, flags: line, tokens, audit: setUpAudit(startup) };
  const options = createServerOptions(values, host);
  if (typeof options === 'string' && options.startsWith('Reconciler'))
    throw new Exit(`F instance.go:249] ${options}`, 255);
  if (typeof options === 'string') fail(options);
  checkUnsimulatedFiles(startup);
  checkServiceRange(startup, options);
  const kubeletAuthorities = readKubeletAuthorities(startup);
  const kubeletCertificate = readKubeletCertificate(startup);
  const admission = readAdmissionFiles(startup);
  log(`I instance.go:239] Using reconciler: ${values['endpoint-reconciler-type']}`);
  const etcd = readEtcdClient(startup);
  const proxyCertificate = orFail(
    readKeyPair(startup, 'proxy-client-cert-file', 'proxy-client-key-file'),
  );
  return {
    machine: host,
    options: { ...options, ...encryption, ...admission },
    hosting: {
      ...port,
      certificate,
      kubeletCertificate,
      ...(kubeletAuthorities && { kubeletAuthorities }),
      proxyCertificate,
      kubeletAddressTypes: parseList(
        startup.getFlag('kubelet-preferred-address-types') || DEFAULT_ADDRESS_TYPES,
      ),
      hostsFile: readHostsFile(startup),
      authenticationInfo: readAuthenticationInfo(startup),
      clientAuthorities,
      verifiesOwnTokens: tokenKeys.includes(signingKey),
      signingKeys: addSigningKey(startup, signingKey),
      tokenKeys,
      etcd,
    },
    etcd: { ...state.etcd, endpoints: etcd.servers.map(({ member }) => member), at: 0 },
  };
}

/** Since 1.33, a real server takes addresses from the stored ServiceCIDR, whatever its flag says. */
function checkServiceRange({ entities, release, ignore }: Startup, { services }: ServerOptions) {
  const own = listStoredObjects<Service>(entities, 'services/specs/default').find(
    ({ metadata }) => metadata.name === 'kubernetes',
  );
  if (release.minor >= 33 && own && own.spec.clusterIP !== formatIpv4(services.base + 1))
    ignore('a Service range that differs from the stored ServiceCIDR');
}

function addSigningKey(
  { state, epoch, now }: Startup<ApiServerState>,
  key: string,
): ServerHosting['signingKeys'] {
  const earlier = state.hosting?.signingKeys ?? [];
  const since = Math.floor((epoch + now) / 1_000_000);
  return earlier.at(-1)?.key === key ? earlier : [...earlier, { key, since }];
}

function checkRuntimeConfig({ getFlag, ignore }: Startup): void {
  const text = getFlag('runtime-config');
  orFail(parseRuntimeConfig(parseList(text)));
  ignore(...listUnsimulatedApis(text).map((entry) => `--runtime-config=${entry}`));
}

/** Without `.crt` or `.key`. */
export const getDefaultCertificatePath = ({ getFlag }: Startup) =>
  `${getFlag('cert-dir') || '/var/run/kubernetes'}/apiserver`;

/** Without the flags, the server takes the certificate in --cert-dir, or signs one itself. */
function findDefaultCertificate(startup: Startup): Certificate {
  const { flags, readFile, write, log, machine, epoch, now, cwd } = startup;
  const base = getDefaultCertificatePath(startup);
  const text = readFile(`${base}.crt`);
  const key = readFile(`${base}.key`);
  if (typeof text === 'string' && typeof key === 'string') return orFail(loadKeyPair(text, key));
  if (typeof text === 'string' || typeof key === 'string')
    fail(
      `error creating self-signed certificates: error reading ${base}.${key instanceof Error ? 'key' : 'crt'}, certificate and key must be supplied as a pair`,
    );
  // client-go util/cert, GenerateSelfSignedCertKey: the file also has a CA that is made for it.
  const [address, time] = [flags['advertise-address'] || machine.address, epoch + now];
  const stamp = Math.floor(time / 1_000_000);
  const range = parseIpv4Cidr(flags['service-cluster-ip-range']?.split(',')[0] ?? '10.0.0.0/24');
  const names = [
    ...['kubernetes.default.svc', 'kubernetes.default', 'kubernetes'],
    ...[address, ...(range ? [formatIpv4(range.first + 1)] : [])],
    (flags['bind-address'] ?? ANY_ADDRESS).replace(ANY_ADDRESS, 'localhost'),
  ];
  const authority = issueCertificate({ commonName: `${address}-ca@${stamp}` }, null, time);
  const subject = { commonName: `${address}@${stamp}`, names, usages: ['serverAuth' as const] };
  const certificate = issueCertificate(subject, authority, time);
  const path = toAbsolutePath(base, cwd);
  write({
    ...toKeyPairFiles(path, certificate),
    [`${path}.crt`]: toFile([certificate, authority].map(formatCertificate).join(''), 0o644),
  });
  log(`I serving.go:380] Generated self-signed cert (${base}.crt, ${base}.key)`);
  return certificate;
}

/** Leaves out the modes that are not simulated, so that they allow nothing. */
function readAuthorizationModes({ ignore, flags, getFlag, readFile }: Startup): readonly string[] {
  const path = getFlag('authorization-config');
  const isFromFile = path !== '' && flags['authorization-mode'] === undefined;
  const modes = isFromFile
    ? parseAuthorizers(orFail(readFile(path)))
    : parseList(flags['authorization-mode'] || 'AlwaysAllow');
  const simulated = modes.filter(
    (name) => !FILE_MODES.some(([mode, flag]) => mode === name && (isFromFile || flags[flag])),
  );
  if (isFromFile && simulated.length < modes.length)
    ignore('an authorizer with a file or a webhook');
  return simulated.length > 0 ? simulated : ['AlwaysDeny'];
}

const MODES = ['ABAC', 'AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC', 'Webhook'];

function parseAuthorizers(text: string): string[] {
  const file = decodeDocument<{ authorizers?: { type?: string }[] }>(text, {
    apiVersion:
      /apiserver\.config\.k8s\.io\/v1(alpha1|beta1)/.exec(text)?.[0] ??
      'apiserver.config.k8s.io/v1',
    kind: 'AuthorizationConfiguration',
    scheme: 'pkg/apis/apiserver/load/load.go:32',
    fields: {
      authorizers: [
        { $: 'AuthorizerConfiguration', type: 'string', name: 'string', webhook: 'any' },
      ],
    },
    isStrict: true,
  });
  const { authorizers = [] } = orFail(
    file,
    'failed to load AuthorizationConfiguration from file: ',
  );
  if (authorizers.length === 0)
    fail('authorizers: Required value: at least one authorization mode must be defined');
  return authorizers.map(({ type = '' }, i) =>
    MODES.includes(type)
      ? type
      : fail(
          `authorizers[${i}].type: Unsupported value: "${type}": supported values: "${MODES.join('", "')}"`,
        ),
  );
}

function readEncryptionConfig({ getFlag, readFile }: Startup): Pick<ServerOptions, 'encryption'> {
  const path = getFlag('encryption-provider-config');
  if (path === '') return {};
  const prefix = `error while parsing file: error while loading file: error reading encryption provider configuration file "${path}": `;
  const encryption = parseEncryptionConfig(orFail(readFile(path), prefix), path);
  return typeof encryption === 'string' ? fail(encryption) : { encryption };
}

const KUBELET_FILE_ERROR = 'problem initializing API group "": ';

function readKubeletAuthorities({ getFlag, readFile }: Startup): Certificate[] | null {
  const path = getFlag('kubelet-certificate-authority');
  return path === '' ? null : parseCertificates(orFail(readFile(path), KUBELET_FILE_ERROR));
}

/** Only a missing file ends the server. */
function readKubeletCertificate(startup: Startup): Certificate | null {
  const pair = readKeyPair(startup, 'kubelet-client-certificate', 'kubelet-client-key');
  if (!(pair instanceof Error)) return pair;
  if (/^(open|read) /.test(pair.message)) fail(KUBELET_FILE_ERROR + pair.message);
  startup.log(
    `E cert_rotation.go:172] "Loading client cert failed" err="${pair.message}" logger="tls-transport-cache.UnhandledError" key="key"`,
  );
  return null;
}

function readAuthenticationInfo({ flags, readFile }: Startup): Record<string, string> {
  // Without their CA, the other flags of the front proxy count for nothing.
  const isPublished = (name: string) =>
    name === 'client-ca-file' ||
    (name.startsWith('requestheader-') && Boolean(flags['requestheader-client-ca-file']));
  const entries = Object.entries(flags).filter(
    ([name, value]) => value !== '' && isPublished(name),
  );
  return Object.fromEntries(
    entries.map(([name, value]) => [
      name,
      name.endsWith('-file') ? orFail(readFile(value)) : JSON.stringify(parseList(value)),
    ]),
  );
}

function readVerificationKeys({ getFlag, readFile }: Startup): string[] {
  return parseList(getFlag('service-account-key-file')).map(
    (path) =>
      parseKey(orFail(readFile(path)), 'public') ??
      fail(
        `error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`,
      ),
  );
}

/** Files that must exist although their content has no effect here, with the error if one does not. */
const UNSIMULATED_FILES: Readonly<Record<string, (path: string, error: string) => string>> = {
  'egress-selector-config-file': (path, error) =>
    `failed to read egress selector config: unable to read egress selector configuration from "${path}" [${error}]`,
  'tracing-config-file': (path, error) =>
    `failed to read tracing config: unable to read tracing configuration from "${path}": ${error}`,
  'authentication-config': (path, error) =>
    `failed to load authentication configuration from file "${path}": ${error}`,
  'oidc-ca-file': (_, error) => error,
  'authorization-policy-file': (_, error) => `invalid authorization config: ${error}`,
};
const WEBHOOK_KUBECONFIGS = {
  'authentication-token-webhook-config-file': '',
  'authorization-webhook-config-file': 'invalid authorization config: ',
};

function checkUnsimulatedFiles({ flags, readFile }: Startup): void {
  for (const [flag, formatError] of Object.entries(UNSIMULATED_FILES)) {
    const path = flags[flag] ?? '';
    const text = path && readFile(path);
    if (text instanceof Error) fail(formatError(path, text.message));
  }
  for (const [flag, prefix] of Object.entries(WEBHOOK_KUBECONFIGS))
    if (flags[flag]) orFail(loadKubeconfig(flags[flag], readFile), prefix);
  const webhook = flags['audit-policy-file'] && flags['audit-webhook-config-file'];
  if (webhook) orFail(loadKubeconfig(webhook, readFile), 'initializing audit webhook: ');
}

function readEtcdClient(startup: Startup): ServerHosting['etcd'] {
  const { getFlag, readFile } = startup;
  const orExit = <T>(result: T | Error): T => {
    if (result instanceof Error) throw new Exit(STORAGE_FAILURE + result.message, 255);
    return result;
  };
  const [certificatePath, keyPath, caPath] = ['etcd-certfile', 'etcd-keyfile', 'etcd-cafile'].map(
    getFlag,
  );
  if (!certificatePath !== !keyPath)
    orExit(
      new Error(
        `KeyFile and CertFile must both be present[key: ${keyPath}, cert: ${certificatePath}]`,
      ),
    );
  return {
    certificate: orExit(readKeyPair(startup, 'etcd-certfile', 'etcd-keyfile')),
    authorities: caPath ? parseCertificates(orExit(readFile(caPath))) : [],
    servers: parseList(getFlag('etcd-servers')).map((url) => locateEtcd(startup, url)),
  };
}

/** The default of --kubelet-preferred-address-types, which kubeadm overrides. */
const DEFAULT_ADDRESS_TYPES = 'Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP';

function readHostsFile({ readFile }: Startup): string {
  const text = readFile(HOSTS_PATH);
  return text instanceof Error ? '' : text;
}

function locateEtcd(startup: Startup, url: string) {
  const { entities, now, machine } = startup;
  const { host, port } = parseAddress(url);
  const origin = { host: machine.name, hostsFile: readHostsFile(startup) };
  const { destination, isBalanced } = dial({ entities, now }, origin, host, port);
  // The load balancer forwards nothing to etcd.
  return { url, member: `etcd/${(!isBalanced && destination?.node) || ''}` };
}
