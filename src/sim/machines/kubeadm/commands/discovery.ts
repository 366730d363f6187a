/**
 * The token-based discovery of `kubeadm join`, in which a new node uses a bootstrap token to fetch
 * and verify the cluster's CA (app/discovery/token).
 */

import { SECOND } from '../../../base/kernel/time';
import type { Program } from '../../../clients/kubectl/cli/program';
import { SIGNATURE_PREFIX, signClusterInfo } from '../../../kube/api/bootstrapTokens';
import { formatGoDuration } from '../../../kube/api/goDuration';
import { type Certificate, formatCertificate } from '../../../kube/api/pki/certificates';
import type { ClientConfig } from '../../../kube/component-base/kubeconfig';
import { findCertificate } from '../../install/pki/certificateFiles';
import {
  type Client,
  createClient,
  fail,
  poll,
  reportStep,
  request,
  type WithData,
} from './command';
import type { NodeContext } from './settings';
import { getPin, parseToken } from './token';
import { checkPin } from './validation';

export interface Discovery {
  /** `HOST:PORT`. */
  readonly endpoint: string;
  readonly token: string;
  /** The accepted hashes of the CA's public key. If empty, any CA is accepted. */
  readonly pins: readonly string[];
  /** The token with which the node authenticates after discovery. */
  readonly bootstrapToken: string;
}

const INFO_PATH = '/api/v1/namespaces/kube-public/configmaps/cluster-info';
const UNVERIFIED = "couldn't validate the identity of the API Server";
const RETRY_SECONDS = 5;

/**
 * Polls the ConfigMap cluster-info until the bootstrap signer has added a signature for `token`.
 * Verifies that signature, and returns the ConfigMap's kubeconfig.
 */
function* fetchSignedInfo(ctx: NodeContext, client: Client, token: string): Program<string> {
  const { id, secret } = parseToken(token);
  let data: WithData['data'];
  let reason = '';
  const check = function* () {
    const { error, body } = yield* client.send('GET', INFO_PATH);
    data = error === '' ? (body as WithData).data : undefined;
    reason = error
      ? `failed to request the cluster-info ConfigMap: ${error}`
      : `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`;
    return data?.[SIGNATURE_PREFIX + id] !== undefined;
  };
  const seconds = ctx.timeouts.discovery;
  // After a short wait, the user is told why the command hangs.
  if (!(yield* poll(ctx, Math.min(seconds, RETRY_SECONDS), check))) {
    yield* reportStep(ctx, 'blocked', reason);
    ctx.io.err(
      `Orrery: kubeadm tries again for ${formatGoDuration(seconds * SECOND)}, unless you press Ctrl+C. So far: ${reason}\n`,
    );
    if (!(yield* poll(ctx, seconds - RETRY_SECONDS, check, RETRY_SECONDS)))
      fail(`${UNVERIFIED}: ${reason}`);
  }
  const kubeconfig = data?.kubeconfig ?? '';
  if (data?.[SIGNATURE_PREFIX + id] !== signClusterInfo(kubeconfig, id, secret))
    fail(
      `${UNVERIFIED}: failed to verify JWS signature of received cluster info object, can't trust this API Server`,
    );
  return kubeconfig;
}

/** Fetches the CA without trusting the server, then checks it against the token and the pins. */
export function* discover(
  ctx: NodeContext,
  { endpoint, token, pins, bootstrapToken }: Discovery,
): Program<{ authority: Certificate; client: Client }> {
  const problem = pins.map(checkPin).find(Boolean);
  if (problem) fail(`${UNVERIFIED}: invalid discovery token CA certificate hash: ${problem}`);
  const anonymous: ClientConfig = {
    serverName: '',
    authority: '',
    certificate: '',
    key: '',
    token: '',
    namespace: '',
    server: `https://${endpoint}`,
    isInsecure: true,
  };
  const kubeconfig = yield* fetchSignedInfo(ctx, createClient(anonymous), token);
  const invalid = `${UNVERIFIED}: cluster CA found in cluster-info ConfigMap is invalid`;
  const authority = findCertificate(kubeconfig, 'certificate-authority-data') ?? fail(invalid);
  const secure = { ...anonymous, isInsecure: false, authority: formatCertificate(authority) };
  if (pins.length > 0) {
    if (!pins.some((pin) => pin.toLowerCase() === getPin(authority)))
      fail(`${invalid}: none of the public keys "${getPin(authority)}" are pinned`);
    // A second request, now with TLS verified, proves that the server has a certificate of that CA.
    const errorPrefix = `${UNVERIFIED}: failed to request the cluster-info ConfigMap`;
    yield* request(createClient(secure), errorPrefix, 'GET', INFO_PATH);
  }
  yield* reportStep(ctx, 'discovered');
  const server = /server: (\S+)/.exec(kubeconfig)?.[1] ?? anonymous.server;
  return { authority, client: createClient({ ...secure, server, token: bootstrapToken }) };
}
