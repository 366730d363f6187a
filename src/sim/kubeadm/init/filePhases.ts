/**
 * The phases that only write files: certificates, kubeconfigs and manifests. `kubeadm init` and
 * `join` run them on a machine, and so does a cluster that was made before the run.
 */

import { hasChange } from '../../kube/release';
import type { FileTree } from '../../shell/types';
import { AUTHORITIES, type AuthorityName, getBasePath, MANAGED_CERTIFICATES } from '../pki/catalog';
import {
  embedKeyPair,
  findCertificate,
  formatKubeconfig,
  KUBERNETES_DIR,
  toFile,
  toKeyPairFiles,
} from '../pki/certificateFiles';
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
} from '../pki/certificates';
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
  /** In microseconds since 1970. */
  getTime(): number;
  /** Returns a new key's identifier. Without it, the keys of the CAs are derived from the time. */
  readonly createKey?: () => string;
  read(path: string): string | undefined;
  write(files: FileTree): void;
  print(...lines: string[]): void;
  warn(text: string): void;
}

export interface FilePhase {
  /** Such as `certs/ca`. The entry `certs` only prints a heading, when all of its parts run. */
  readonly name: string;
  run(ctx: FileContext): undefined;
}

const toLabel = (name: string) => name.replace(/^etcd-/, 'etcd/');
const locate = ({ config }: FileContext, name: string) => getBasePath(name, config.certificatesDir);
const readCertificate = (ctx: FileContext, name: string) =>
  findCertificate(ctx.read(`${locate(ctx, name)}.crt`) ?? '');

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

/** Loads a CA, and fails unless it has its key (pkiutil.TryLoadCertAndKeyFromDisk). */
export function loadAuthority(
  ctx: FileContext,
  name: AuthorityName,
  errorPrefix: string,
): Certificate {
  const base = locate(ctx, name);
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
  ['crt', 'key'].some((extension) => ctx.read(`${locate(ctx, name)}.${extension}`) !== undefined);

/** A CA without its key is external, so what it signs must be there already (UsingExternalCA). */
export function checkExternalAuthority(ctx: FileContext): void {
  if (!readCertificate(ctx, 'ca') || ctx.read(`${locate(ctx, 'ca')}.key`) !== undefined) return;
  for (const name of ['apiserver', 'apiserver-kubelet-client']) {
    const [keyError, certificateError] = ['key', 'crt'].map((extension) =>
      checkPemFile(ctx, `${locate(ctx, name)}.${extension}`),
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
  const base = locate(ctx, name);
  const label = toLabel(name);
  if (readCertificate(ctx, name)) {
    const keyless = ctx.read(`${base}.key`) === undefined ? ' keyless' : '';
    ctx.print(`[certs] Using existing ${label}${keyless} certificate authority`);
    return;
  }
  // Half a key pair is not overwritten: loading it fails with the reason.
  if (hasEitherFile(ctx, name)) loadAuthority(ctx, name, `failure loading ${label} certificate`);
  const keyId = ctx.createKey?.();
  const authority = createAuthority(name, ctx.getTime());
  ctx.print(`[certs] Generating "${label}" certificate and key`);
  ctx.write(toKeyPairFiles(base, keyId ? { ...authority, keyId, issuerKeyId: keyId } : authority));
}

/** The subject of a certificate or kubeconfig, and the name of the CA that signs it. */
function describeCertificate({ config, node }: FileContext, name: string) {
  const managed = MANAGED_CERTIFICATES.find((candidate) => candidate.name === name);
  const host = config.controlPlaneEndpoint.replace(/:\d+$/, '') || node.address;
  const subject: Subject = managed?.getSubject(node, host) ?? getNodeSubject(node.name);
  const authority = managed?.authority ?? 'ca';
  // Later releases grant this client its rights by a binding of its own, instead of by a group.
  if (
    name === 'apiserver-kubelet-client' &&
    hasChange(config.version, 'kubeadmKubeletClientBinding')
  )
    return { subject: { ...subject, organizations: [] }, authority };
  if (name !== 'apiserver') return { subject, authority };
  // The catalog has the names for the default Service range and DNS domain.
  const names = (subject.names ?? []).map((usual) =>
    usual === '10.96.0.1'
      ? getServiceAddress(config, 1)
      : usual.replace(/(?<=\.svc\.)cluster\.local$/, () => config.dnsDomain),
  );
  return {
    subject: { ...subject, names: [...new Set([...names, ...config.certSans])] },
    authority,
  };
}

function ensureCertificate(ctx: FileContext, name: string): void {
  const base = locate(ctx, name);
  const label = toLabel(name);
  const { subject, authority } = describeCertificate(ctx, name);
  const errorPrefix = `couldn't load CA certificate ${authority}`;
  const existing = readCertificate(ctx, name);
  const issuer =
    readCertificate(ctx, authority) ??
    fail(
      `${errorPrefix}: couldn't load ${toLabel(authority)} certificate authority from ${ctx.config.certificatesDir}`,
    );
  // kubeadm looks neither for the key of a certificate that exists, nor at its names.
  if (existing) {
    if (existing.issuerKeyId !== issuer.keyId)
      fail(
        `[certs] certificate ${label} not signed by CA certificate ${toLabel(authority)}: x509: certificate signed by unknown authority`,
      );
    ctx.print(`[certs] Using existing ${label} certificate and key on disk`);
    return;
  }
  // Fails unless the CA's key is there to sign with.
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
  const base = locate(ctx, 'sa');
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

/** The administrators use the shared endpoint, and a node's own programs its API server. */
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

/** Gives the cluster and the context of a kubeconfig the configured name. */
export const renameCluster = (kubeconfig: string, { clusterName }: ClusterConfiguration) =>
  kubeconfig.replace(/(?<=^ {2}name: |cluster: |@)kubernetes$/gm, () => clusterName);

export function writeManifest({ config, node, members, write }: FileContext, name: ComponentName) {
  if (name === 'etcd') write({ [config.etcdDataDir]: { kind: 'directory', mode: 0o700 } });
  write({ [getManifestPath(name)]: toFile(formatManifest(name, config, node, members)) });
}

const KEY_PAIRS = `ca apiserver apiserver-kubelet-client front-proxy-ca front-proxy-client etcd-ca
  etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client sa`.split(/\s+/);

/** A phase that announces itself, and its parts. */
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

/** In the order of `kubeadm init`. */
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

/** What only the first control plane node has. The kubelet of any other asks for its certificate. */
export const isOnlyForInit = ({ name }: FilePhase) => /\/(super-admin|kubelet)$/.test(name);
