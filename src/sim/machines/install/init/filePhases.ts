/**
 * The kubeadm phases that only write files: certificates, kubeconfigs and static pod manifests.
 * They are run by `kubeadm init` and `kubeadm join`, and also generate the files of a cluster that
 * is already installed when the simulation starts.
 */

import {
  type Certificate,
  deriveHex,
  formatPrivateKey,
  formatPublicKey,
  isIpAddress,
  issueCertificate,
  KEY_ID_DIGITS,
  parseKey,
  type Subject,
} from '../../../kube/api/pki/certificates';
import { hasChange } from '../../../kube/api/release';
import type { FileTree } from '../../../kube/component-base/files';
import { AUTHORITIES, type AuthorityName, getBasePath, MANAGED_CERTIFICATES } from '../pki/catalog';
import {
  embedKeyPair,
  findCertificate,
  formatKubeconfig,
  KUBERNETES_DIR,
  toFile,
  toKeyPairFiles,
} from '../pki/certificateFiles';
import { type ClusterConfiguration, type ComponentName, fail, type NodeAddress } from '../types';
import { getLocalServer, getServiceAddress, getSharedServer } from './clusterConfiguration';
import { getNodeSubject } from './kubeletFiles';
import { formatManifest, getManifestPath } from './manifests';

export interface FileContext {
  readonly config: ClusterConfiguration;
  readonly node: NodeAddress;
  /** The members that etcd's manifest lists, including this node. */
  readonly members: readonly NodeAddress[];
  readonly kubeconfigDir: string;
  /** Returns the current time, in microseconds since 1970. */
  getTime(): number;
  /**
   * Returns the identifier of a new key. If this function is absent, the keys of the CAs are
   * derived from the time.
   */
  readonly createKey?: () => string;
  read(path: string): string | undefined;
  write(files: FileTree): void;
  print(...lines: string[]): void;
  warn(text: string): void;
}

export interface FilePhase {
  /**
   * Such as `certs/ca`. A parent entry such as `certs` only prints a heading, and runs only when
   * all of its subphases are selected.
   */
  readonly name: string;
  run(ctx: FileContext): undefined;
}

const toLabel = (name: string) => name.replace(/^etcd-/, 'etcd/');
/** Returns the path of a key pair's files, without the extension `.crt` or `.key`. */
const getKeyPairPath = ({ config }: FileContext, name: string) =>
  getBasePath(name, config.certificatesDir);
const readCertificate = (ctx: FileContext, name: string) =>
  findCertificate(ctx.read(`${getKeyPairPath(ctx, name)}.crt`) ?? '');

/** Returns why a certificate or key cannot be loaded, or '' (util/pkiutil). */
export function checkPemFile({ read }: Pick<FileContext, 'read'>, path: string): string {
  const text = read(path);
  const isKey = path.endsWith('.key');
  if (text !== undefined && (isKey ? parseKey(text) : findCertificate(text))) return '';
  const reason = isKey
    ? `error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`
    : `error reading ${path}: data does not contain any valid RSA or ECDSA certificates`;
  return `couldn't load the ${isKey ? 'private key' : 'certificate'} file ${path}: ${text === undefined ? `open ${path}: no such file or directory` : reason}`;
}

/**
 * Loads a CA's certificate, and fails if its private key is missing or does not match
 * (pkiutil.TryLoadCertAndKeyFromDisk).
 */
export function loadAuthority(
  ctx: FileContext,
  name: AuthorityName,
  errorPrefix: string,
): Certificate {
  const base = getKeyPairPath(ctx, name);
  const authority =
    readCertificate(ctx, name) ??
    fail(`${errorPrefix}: failed to load certificate: ${checkPemFile(ctx, `${base}.crt`)}`);
  const key =
    parseKey(ctx.read(`${base}.key`) ?? '') ??
    fail(`${errorPrefix}: failed to load key: ${checkPemFile(ctx, `${base}.key`)}`);
  if (key !== authority.keyId)
    fail(`${errorPrefix}: x509: provided PrivateKey doesn't match parent's PublicKey`);
  return authority;
}

const hasEitherFile = (ctx: FileContext, name: string) =>
  ['crt', 'key'].some(
    (extension) => ctx.read(`${getKeyPairPath(ctx, name)}.${extension}`) !== undefined,
  );

/**
 * If `ca.crt` exists without `ca.key`, the CA is external and kubeadm cannot sign with it. In that
 * case, fails unless the API server's key pairs already exist (UsingExternalCA).
 */
export function checkExternalAuthority(ctx: FileContext): void {
  if (!readCertificate(ctx, 'ca') || ctx.read(`${getKeyPairPath(ctx, 'ca')}.key`) !== undefined)
    return;
  for (const name of ['apiserver', 'apiserver-kubelet-client']) {
    const [keyError, certificateError] = ['key', 'crt'].map((extension) =>
      checkPemFile(ctx, `${getKeyPairPath(ctx, name)}.${extension}`),
    );
    if (keyError || certificateError)
      fail(
        `invalid or incomplete external CA: failure loading ${keyError ? 'key' : 'certificate'} for ${name}: ${keyError || certificateError}`,
      );
  }
}

export function createAuthority(name: AuthorityName, now: number): Certificate {
  const commonName = AUTHORITIES[name];
  return issueCertificate({ commonName, names: [commonName] }, null, now);
}

function ensureAuthority(ctx: FileContext, name: AuthorityName): void {
  const base = getKeyPairPath(ctx, name);
  const label = toLabel(name);
  if (readCertificate(ctx, name)) {
    const keyless = ctx.read(`${base}.key`) === undefined ? ' keyless' : '';
    ctx.print(`[certs] Using existing ${label}${keyless} certificate authority`);
    return;
  }
  // If there is a key or an unreadable certificate, do not overwrite it. `loadAuthority` fails with
  // the reason.
  if (hasEitherFile(ctx, name)) loadAuthority(ctx, name, `failure loading ${label} certificate`);
  const keyId = ctx.createKey?.();
  const authority = createAuthority(name, ctx.getTime());
  ctx.print(`[certs] Generating "${label}" certificate and key`);
  ctx.write(toKeyPairFiles(base, keyId ? { ...authority, keyId, issuerKeyId: keyId } : authority));
}

/** Returns the subject of a certificate or kubeconfig, and the name of the CA that signs it. */
function describeCertificate({ config, node }: FileContext, name: string) {
  const managed = MANAGED_CERTIFICATES.find((candidate) => candidate.name === name);
  const host = config.controlPlaneEndpoint.replace(/:\d+$/, '') || node.address;
  const subject: Subject = managed?.getSubject(node, host) ?? getNodeSubject(node.name);
  const authority = managed?.authority ?? 'ca';
  // Newer kubeadm releases authorize this client with a dedicated binding, so its certificate has
  // no group (organization).
  if (
    name === 'apiserver-kubelet-client' &&
    hasChange(config.version, 'kubeadmKubeletClientBinding')
  )
    return { subject: { ...subject, organizations: [] }, authority };
  if (name !== 'apiserver') return { subject, authority };
  // `MANAGED_CERTIFICATES` assumes the default Service range and DNS domain. Replace those names
  // with the configured ones.
  const names = (subject.names ?? []).map((defaultName) =>
    defaultName === '10.96.0.1'
      ? getServiceAddress(config, 1)
      : defaultName.replace(/(?<=\.svc\.)cluster\.local$/, () => config.dnsDomain),
  );
  return {
    subject: { ...subject, names: [...new Set([...names, ...config.certSans])] },
    authority,
  };
}

function ensureCertificate(ctx: FileContext, name: string): void {
  const base = getKeyPairPath(ctx, name);
  const label = toLabel(name);
  const { subject, authority } = describeCertificate(ctx, name);
  const errorPrefix = `couldn't load CA certificate ${authority}`;
  const existing = readCertificate(ctx, name);
  const issuer =
    readCertificate(ctx, authority) ??
    fail(
      `${errorPrefix}: couldn't load ${toLabel(authority)} certificate authority from ${ctx.config.certificatesDir}`,
    );
  // For an existing certificate, kubeadm checks only the issuer, not the key file or the SANs.
  if (existing) {
    if (existing.issuerKeyId !== issuer.keyId)
      fail(
        `[certs] certificate ${label} not signed by CA certificate ${toLabel(authority)}: x509: certificate signed by unknown authority`,
      );
    ctx.print(`[certs] Using existing ${label} certificate and key on disk`);
    return;
  }
  // Called only to fail if the CA's private key cannot be loaded.
  loadAuthority(ctx, authority, errorPrefix);
  if (hasEitherFile(ctx, name))
    fail(
      `failed to write or validate certificate "${name}": failure loading ${label} certificate: ${checkPemFile(ctx, `${base}.crt`)}`,
    );
  const certificate = issueCertificate(subject, issuer, ctx.getTime(), ctx.node.name + name);
  ctx.print(`[certs] Generating "${label}" certificate and key`);
  ctx.write(toKeyPairFiles(base, certificate));
  const { names } = certificate;
  const hosts = names.filter((host) => !isIpAddress(host)).sort();
  if (names.length > 0)
    ctx.print(
      `[certs] ${label} serving cert is signed for DNS names [${hosts.join(' ')}] and IPs [${names.filter(isIpAddress).join(' ')}]`,
    );
}

function ensureSigningKey(ctx: FileContext): void {
  const base = getKeyPairPath(ctx, 'sa');
  if (ctx.read(`${base}.key`) !== undefined) {
    ctx.print('[certs] Using the existing "sa" key');
    return;
  }
  const key = ctx.createKey?.() ?? deriveHex(`sa ${ctx.getTime()}`, KEY_ID_DIGITS);
  ctx.print('[certs] Generating "sa" key and public key');
  ctx.write({
    [`${base}.key`]: toFile(formatPrivateKey(key)),
    [`${base}.pub`]: toFile(formatPublicKey(key)),
  });
}

export function ensureKeyPair(ctx: FileContext, name: string): undefined {
  const isAuthority = name in AUTHORITIES;
  if (ctx.config.externalEtcd && name.includes('etcd'))
    ctx.print(
      `[certs] External etcd mode: Skipping ${toLabel(name)} certificate ${isAuthority ? 'authority ' : ''}generation`,
    );
  else if (name === 'sa') ensureSigningKey(ctx);
  else if (isAuthority) ensureAuthority(ctx, name as AuthorityName);
  else ensureCertificate(ctx, name);
}

/**
 * Writes the kubeconfig `NAME.conf`, or validates it if it exists. `admin` and `super-admin` point
 * to the control plane endpoint, and the others to this node's own API server.
 */
export function ensureKubeconfig(ctx: FileContext, name: string): undefined {
  const { config, node } = ctx;
  const file = `${name}.conf`;
  const path = `${ctx.kubeconfigDir}/${file}`;
  const errorPrefix = "couldn't create a kubeconfig; the CA files couldn't be loaded";
  const server = name.endsWith('admin') ? getSharedServer(config, node) : getLocalServer(node);
  if (!getSharedServer(config, node).endsWith(`:${node.port}`))
    ctx.warn(
      '[endpoint] WARNING: port specified in controlPlaneEndpoint overrides bindPort in the controlplane address',
    );
  const existing = ctx.read(path);
  if (existing !== undefined) {
    const authority = readCertificate(ctx, 'ca') ?? loadAuthority(ctx, 'ca', errorPrefix);
    if (findCertificate(existing, 'certificate-authority-data')?.keyId !== authority.keyId)
      fail(
        `a kubeconfig file "${path}" exists but does not contain a trusted CA in its current context's cluster. Total CA certificates found: 1`,
      );
    const found = /server: (\S+)/.exec(existing)?.[1];
    if (found !== server)
      ctx.warn(
        `a kubeconfig file "${path}" exists already but has an unexpected API Server URL: expected: ${server}, got: ${found}`,
      );
    ctx.print(`[kubeconfig] Using existing kubeconfig file: "${path}"`);
    return;
  }
  const authority = loadAuthority(ctx, 'ca', errorPrefix);
  const { subject } = describeCertificate(ctx, file);
  const certificate = issueCertificate(subject, authority, ctx.getTime(), node.name + file);
  const text = formatKubeconfig(server, authority, subject.commonName, embedKeyPair(certificate));
  ctx.print(`[kubeconfig] Writing "${file}" kubeconfig file`);
  ctx.write({ [path]: toFile(renameCluster(text, config)) });
}

/** Replaces the default cluster name `kubernetes` in a kubeconfig's cluster and context entries. */
export const renameCluster = (kubeconfig: string, { clusterName }: ClusterConfiguration) =>
  kubeconfig.replace(/(?<=^ {2}name: |cluster: |@)kubernetes$/gm, () => clusterName);

export function writeManifest({ config, node, members, write }: FileContext, name: ComponentName) {
  if (name === 'etcd') write({ [config.etcdDataDir]: { kind: 'directory', mode: 0o700 } });
  write({ [getManifestPath(name)]: toFile(formatManifest(name, config, node, members)) });
}

const KEY_PAIRS = `ca apiserver apiserver-kubelet-client front-proxy-ca front-proxy-client etcd-ca
  etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client sa`.split(/\s+/);

/**
 * Returns a parent phase that only prints its title, followed by one subphase for each of `parts`.
 */
function definePhase(
  name: string,
  getTitle: (ctx: FileContext) => string,
  parts: readonly string[],
  runPart: (ctx: FileContext, part: string) => undefined,
): FilePhase[] {
  return [
    { name, run: (ctx) => void ctx.print(`[${name}] ${getTitle(ctx)}`) },
    ...parts.map(
      (part): FilePhase => ({ name: `${name}/${part}`, run: (ctx) => runPart(ctx, part) }),
    ),
  ];
}

/** All phases that write files, in the order in which `kubeadm init` runs them. */
export const FILE_PHASES: readonly FilePhase[] = [
  ...definePhase(
    'certs',
    ({ config }) => `Using certificateDir folder "${config.certificatesDir}"`,
    KEY_PAIRS,
    ensureKeyPair,
  ),
  ...definePhase(
    'kubeconfig',
    ({ kubeconfigDir }) => `Using kubeconfig folder "${kubeconfigDir}"`,
    ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'],
    ensureKubeconfig,
  ),
  {
    name: 'etcd/local',
    run(ctx): undefined {
      if (ctx.config.externalEtcd) return;
      ctx.print(
        `[etcd] Creating static Pod manifest for local etcd in "${KUBERNETES_DIR}/manifests"`,
      );
      writeManifest(ctx, 'etcd');
    },
  },
  ...definePhase(
    'control-plane',
    () => `Using manifest folder "${KUBERNETES_DIR}/manifests"`,
    ['apiserver', 'controller-manager', 'scheduler'],
    (ctx, part): undefined => {
      ctx.print(`[control-plane] Creating static Pod manifest for "kube-${part}"`);
      writeManifest(ctx, `kube-${part}` as ComponentName);
    },
  ),
];

/**
 * Whether the phase runs only on the first control plane node. The other nodes have no
 * super-admin.conf, and their kubelets get a certificate through TLS bootstrapping.
 */
export const isOnlyForInit = ({ name }: FilePhase) => /\/(super-admin|kubelet)$/.test(name);
