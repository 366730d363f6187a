/** Before engine 16, `kubeadm init phase certs` took any flag, and replaced half a key pair. */

import { issueCertificate, parseKey } from '../../../kube/api/pki/certificates';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import type { ManagedCertificate } from '../../install/pki/catalog';
import { getBasePath, isKubeconfig, MANAGED_CERTIFICATES } from '../../install/pki/catalog';
import { findCertificate, PKI_DIR, toKeyPairFiles } from '../../install/pki/certificateFiles';
import { getTime, writeFiles } from '../../tool/machine';
import { type Command, type Context, fail, getList } from '../commands/command';

const KEY_PAIRS = MANAGED_CERTIFICATES.filter(({ name }) => !isKubeconfig(name));

/** Issues a new certificate and key if either file is missing. Flags are not validated. */
function ensureKeyPair(ctx: Context, { name, authority, getSubject }: ManagedCertificate): void {
  const { io, options, machine } = ctx;
  const locate = (pair: string) =>
    getBasePath(pair, io.resolve(options.get('cert-dir') || PKI_DIR));
  const readCertificate = (pair: string) => findCertificate(io.read(`${locate(pair)}.crt`) ?? '');
  const readKey = (pair: string) => io.read(`${locate(pair)}.key`) ?? '';
  const label = name.replace(/^etcd-/, 'etcd/');
  if (readCertificate(name) && readKey(name) !== '') {
    ctx.print(`[certs] Using existing ${label} certificate and key on disk`);
    return;
  }
  const issuer = readCertificate(authority);
  if (!issuer || parseKey(readKey(authority)) !== issuer.keyId)
    fail(`error execution phase certs/${name}: couldn't load CA certificate and key ${authority}`);
  const address = options.get('apiserver-advertise-address') || machine.address;
  const endpoint = options.get('control-plane-endpoint')?.replace(/:\d+$/, '') || address;
  const subject = getSubject({ ...machine, address }, endpoint);
  const extra = name === 'apiserver' ? getList(ctx, 'apiserver-cert-extra-sans') : [];
  const names = [...new Set([...(subject.names ?? []), ...extra])];
  const certificate = issueCertificate(
    { ...subject, names },
    issuer,
    getTime(io),
    machine.name + name,
  );
  writeFiles(io, toKeyPairFiles(locate(name), certificate));
  ctx.print(`[certs] Generating "${label}" certificate and key`);
}

export const legacyCertsPhase: Command = {
  name: 'init phase certs',
  description: 'Issue a certificate whose files are missing',
  operand: 'all|NAME',
  flags:
    'cert-dir= apiserver-advertise-address= apiserver-cert-extra-sans= control-plane-endpoint=',
  run(ctx): undefined {
    const [wanted = ''] = ctx.options.operands;
    const chosen = KEY_PAIRS.filter(({ name }) => wanted === 'all' || wanted === name);
    if (chosen.length === 0) throw new UnsimulatedError(`kubeadm init phase certs ${wanted}`);
    for (const pair of chosen) ensureKeyPair(ctx, pair);
  },
};
