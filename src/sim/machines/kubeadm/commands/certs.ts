/** `kubeadm certs` (cmd/kubeadm/app/cmd/certs.go). */

import type { Program } from '../../../clients/kubectl/cli/program';
import { formatTable } from '../../../clients/kubectl/cli/resources';
import { type Certificate, issueCertificate, parseKey } from '../../../kube/api/pki/certificates';
import { formatDate } from '../../../nodes/shell/commands/format';
import {
  AUTHORITIES,
  getBasePath,
  getCertificatePath,
  isKubeconfig,
  MANAGED_CERTIFICATES,
  type ManagedCertificate,
} from '../../install/pki/catalog';
import {
  findCertificate,
  PKI_DIR,
  replaceCertificate,
  toFile,
  toKeyPairFiles,
} from '../../install/pki/certificateFiles';
import { getTime, writeFiles } from '../../tool/machine';
import {
  announceConfiguration,
  type Command,
  type Context,
  drawHex,
  fail,
  formatRemainingTime,
  KubeadmError,
  loadClient,
  SYSTEM_PATH,
} from './command';

const getDirectory = ({ io, options }: Context) => io.resolve(options.get('cert-dir') || PKI_DIR);
const locate = (ctx: Context, name: string) => getBasePath(name, getDirectory(ctx));

function readCertificate(ctx: Context, name: string): Certificate | undefined {
  const path = getCertificatePath(name, getDirectory(ctx));
  const text = ctx.io.read(path);
  if (text === undefined) return undefined;
  return (
    findCertificate(text) ??
    fail(
      `failed to load existing certificate ${name}: error reading ${path}: data does not contain any valid RSA or ECDSA certificates`,
    )
  );
}

const readKey = (ctx: Context, name: string) => ctx.io.read(`${locate(ctx, name)}.key`);

/** The subject and the names come from the old certificate. A CA without its key is external. */
export function renewCertificate(
  ctx: Context,
  { name, authority }: ManagedCertificate,
): 'renewed' | 'missing' | 'external' {
  const old = readCertificate(ctx, name);
  if (old === undefined) return 'missing';
  const issuer =
    readCertificate(ctx, authority) ??
    fail(
      `Error checking external CA condition for ${authority} certificate authority: couldn't load the certificate file ${locate(ctx, authority)}.crt: no such file or directory`,
    );
  const key = readKey(ctx, authority);
  if (key === undefined) return 'external';
  if (parseKey(key) !== issuer.keyId)
    fail(
      `failed to renew certificate ${name}: x509: provided PrivateKey doesn't match parent's PublicKey`,
    );
  const certificate = issueCertificate(old, issuer, getTime(ctx.io), old.keyId);
  const path = locate(ctx, name);
  writeFiles(
    ctx.io,
    isKubeconfig(name)
      ? { [path]: toFile(replaceCertificate(ctx.io.read(path) ?? '', certificate)) }
      : toKeyPairFiles(path, certificate),
  );
  return 'renewed';
}

/** These commands work without the API server, which expired certificates take away. */
function* listCertificates(ctx: Context, phase: string): Program<readonly ManagedCertificate[]> {
  try {
    const client = loadClient(ctx);
    announceConfiguration(ctx, phase);
    const { error } = yield* client.send('GET', `${SYSTEM_PATH}/configmaps/kubeadm-config`);
    if (error !== '')
      ctx.print(
        `[${phase}] Error reading configuration from the Cluster. Falling back to default configuration`,
      );
    ctx.print('');
    if (error === '' && ctx.topology.externalEtcd.length > 0)
      return MANAGED_CERTIFICATES.filter(({ authority }) => authority !== 'etcd-ca');
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
  }
  return MANAGED_CERTIFICATES;
}

const checkExpiration: Command = {
  name: 'certs check-expiration',
  description: "Show when this node's certificates expire",
  flags: 'cert-dir= kubeconfig=',
  *run(ctx) {
    const certificates = yield* listCertificates(ctx, 'check-expiration');
    const toRow = (name: string, ...authority: string[]) => {
      const certificate = readCertificate(ctx, name);
      if (!certificate) return [`!MISSING! ${name}`, '', '', '', ...authority.map(() => '')];
      return [
        name,
        formatDate('%b %d, %Y %H:%M UTC', certificate.notAfter),
        formatRemainingTime(certificate.notAfter - getTime(ctx.io)),
        ...authority,
        (readKey(ctx, authority[0] ?? name) === undefined ? 'yes' : 'no').padEnd(8),
      ];
    };
    const tables = [
      [
        ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
        ...certificates.map(({ name, authority }) => toRow(name, authority)),
      ],
      [
        ['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'],
        ...Object.keys(AUTHORITIES).map((name) => toRow(name)),
      ],
    ];
    ctx.io.out(tables.map((rows) => formatTable(rows)).join('\n'));
  },
};

const NAMES = ['all', ...MANAGED_CERTIFICATES.map(({ name }) => name)];

const renew: Command = {
  name: 'certs renew',
  description: 'Issue one certificate, or all, again for a year',
  operand: NAMES.join('|'),
  flags: 'cert-dir= kubeconfig=',
  *run(ctx) {
    const wanted = ctx.options.operands[0] ?? fail(`subcommand is required: ${NAMES.join(', ')}`);
    if (!NAMES.includes(wanted)) fail(`unknown command "${wanted}" for "kubeadm certs renew"`);
    for (const managed of yield* listCertificates(ctx, 'renew')) {
      if (wanted !== 'all' && wanted !== managed.name) continue;
      const subject = `certificate ${managed.purpose}`;
      const messages = {
        renewed: `${subject} renewed`,
        missing: `MISSING! ${subject}`,
        external: `Detected external ${managed.authority}, ${subject} can't be renewed`,
      };
      ctx.print(messages[renewCertificate(ctx, managed)]);
    }
    if (wanted === 'all')
      ctx.print(
        '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
      );
  },
};

const certificateKey: Command = {
  name: 'certs certificate-key',
  description: 'Print a key for init --upload-certs',
  flags: '',
  run(ctx): undefined {
    ctx.print(drawHex(ctx, 64));
  },
};

export const CERTS_COMMANDS = [checkExpiration, renew, certificateKey];
