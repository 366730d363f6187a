/** Uploads the keys that all control plane nodes share to a Secret, and downloads them (phases/copycerts). */

import type { Program } from '../../../clients/kubectl/cli/program';
import { deriveHex } from '../../../kube/api/pki/certificates';
import type { KubeObject } from '../../../kube/api/types';
import { createCertificatesSecret } from '../../install/init/clusterObjects';
import { toFile } from '../../install/pki/certificateFiles';
import type { ClusterConfiguration } from '../../install/types';
import { writeFiles } from '../../tool/machine';
import {
  type Client,
  type Context,
  createOrUpdate,
  fail,
  readFile,
  reportStep,
  request,
  type WithData,
} from './command';
import { createTokenSecret, generateToken, SECRETS_PATH } from './token';

const LOCATION = 'Secret "kubeadm-certs" in the "kube-system" Namespace';

/** Returns the paths of the shared files, relative to the certificates directory. */
function listSharedFiles({ externalEtcd }: ClusterConfiguration): string[] {
  const etcd = externalEtcd
    ? ['etcd/ca.crt', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key']
    : ['etcd/ca.crt', 'etcd/ca.key'];
  return [
    'ca.crt',
    'ca.key',
    'sa.key',
    'sa.pub',
    'front-proxy-ca.crt',
    'front-proxy-ca.key',
    ...etcd,
  ];
}

/**
 * A simple substitute for AES-GCM. It XORs `bytes` with a keystream derived from `key`, so the same
 * function encrypts and decrypts.
 */
function scramble(bytes: string, key: string): string {
  const padHex = deriveHex(key.toLowerCase(), 2 * bytes.length);
  return bytes.replace(/./gs, (character, i: number) => {
    const padByte = Number.parseInt(padHex.slice(2 * i, 2 * i + 2), 16);
    return String.fromCharCode((character.charCodeAt(0) & 0xff) ^ padByte);
  });
}

/** Precedes each text before it is scrambled, so that a wrong key is detected. */
const PLAINTEXT_PREFIX = 'kubeadm ';

/** The keys of a Secret cannot have a slash. */
const toSecretKey = (file: string): string => file.replace('/', '-');

export function* uploadCertificates(
  ctx: Context,
  client: Client,
  config: ClusterConfiguration,
  key: string,
): Program {
  ctx.print(`[upload-certs] Storing the certificates in ${LOCATION}`);
  // This token's Secret is the owner of kubeadm-certs, so the garbage collector deletes the
  // certificates when the token expires.
  const token = createTokenSecret(ctx, {
    token: generateToken(ctx),
    ttl: '2h',
    description: 'Proxy for managing TTL for the kubeadm-certs secret',
    usages: [],
    groups: [],
  });
  const errorPrefix = 'error uploading certs: error creating token';
  const { name, uid } = (yield* request<KubeObject>(
    client,
    errorPrefix,
    'POST',
    SECRETS_PATH,
    token,
  )).metadata;
  const data = listSharedFiles(config).map((file) => {
    const text = readFile(ctx, `${config.certificatesDir}/${file}`);
    return [
      toSecretKey(file),
      text instanceof Error ? '' : btoa(scramble(PLAINTEXT_PREFIX + text, key)),
    ];
  });
  const owner = {
    apiVersion: 'v1',
    kind: 'Secret',
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
  yield* createOrUpdate(client, createCertificatesSecret(Object.fromEntries(data), owner));
  yield* reportStep(ctx, 'uploaded');
}

export function* downloadCertificates(
  ctx: Context,
  client: Client,
  config: ClusterConfiguration,
  key: string,
): Program {
  ctx.print(`[download-certs] Downloading the certificates in ${LOCATION}`);
  const { code, error, body } = yield* client.send('GET', `${SECRETS_PATH}/kubeadm-certs`);
  const errorPrefix = 'error downloading certs: error downloading the secret';
  if (code === 404)
    fail(
      `${errorPrefix}: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    );
  if (error !== '') fail(`${errorPrefix}: ${error}`);
  const files = listSharedFiles(config).flatMap((file) => {
    const text = scramble(atob((body as WithData).data?.[toSecretKey(file)] ?? ''), key);
    // An empty entry means that the file was missing on the node that uploaded the certificates.
    if (text === '') return [];
    if (!text.startsWith(PLAINTEXT_PREFIX))
      fail(
        'error downloading certs: error decoding secret data with provided key: cipher: message authentication failed',
      );
    const entry = toFile(
      text.slice(PLAINTEXT_PREFIX.length),
      file.endsWith('.crt') ? 0o644 : 0o600,
    );
    return [[`${config.certificatesDir}/${file}`, entry] as const];
  });
  ctx.print(`[download-certs] Saving the certificates to the folder: "${config.certificatesDir}"`);
  writeFiles(ctx.io, Object.fromEntries(files));
  yield* reportStep(ctx, 'downloaded');
}
