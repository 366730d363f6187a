/**
 * Computes the response to a connection to a port on a simulated host (a machine). Used for the
 * kubelet's probes, and for requests from pods and from the terminal.
 */

import type { EntityId } from '../../base/kernel/types';
import type { NetworkState } from '../../base/network/state';
import { createFailureStatus } from '../../control-plane/apiserver/server/status';
import type { MemberState } from '../../control-plane/etcd/types';
import { loadKeyPair, parseCertificates } from '../../kube/api/pki/certificates';
import type { ProcessState } from '../../kube/api/processLifecycle';
import { SCRAPE_HEADERS } from '../../kube/component-base/metrics/textFormat';
import type { NetworkReply } from '../../kube/component-base/networkRequests';
import type { ProbeAnswer, ProbeRequest, ProgramContext } from '../../kube/component-base/program';
import { LOOPBACK } from '../../kube/component-base/sockets';
import type { ConnectionRequest, PodRequest, PodResponse } from '../../kube/contract/podMessages';
import type { KubeletState } from '../../nodes/host/kubeletTypes';
import { listReceivers } from '../../nodes/host/podNetwork';
import { type Acceptor, findAcceptor, type HostProcess } from '../../nodes/host/processTable';
import { rejectCertificate } from '../../nodes/kube-proxy/apiCalls';
import { getBaseName } from '../../nodes/shell/files';
import { checkTls } from '../programs/etcd/listener';
import { getSystem, type MachineContext, passToKubelet } from './context';
import { findProgram } from './programs';

/** The part of `MachineContext` that is needed to read a host's current state. */
export type MachineSnapshot = Pick<
  MachineContext,
  'state' | 'cluster' | 'entities' | 'now' | 'network'
>;

/**
 * Whether the accepting process is an ordinary container, rather than a simulated system program
 * such as etcd. Requests to an ordinary container are served by the container runtime's code.
 */
export function isWorkload({ process }: Acceptor): boolean {
  return process.owner.kind === 'container' && process.entity === '';
}

export function getProgramContext(
  machine: MachineSnapshot,
  self: EntityId,
  instance: string,
): ProgramContext<ProcessState> {
  const { cluster, entities, now } = machine;
  const { name, role, address } = getSystem(machine);
  const state = entities.get(self)?.state as ProcessState;
  return {
    self,
    instance,
    state,
    machine: { name, role, address },
    cluster,
    entities,
    network: machine.network as NetworkState | undefined,
    now,
    epoch: machine.state.epoch,
  };
}

/**
 * Returns a process's response to a probe or an HTTP request. If the body is undefined, the default
 * body for the status applies (`getUsualBody`).
 */
export function askProcess(
  machine: MachineSnapshot,
  { process, socket }: Acceptor,
  request: ProbeRequest,
): readonly [answer: ProbeAnswer, body?: string | undefined] {
  const { entity, owner, isFrozen } = process;
  // A TCP probe has no path, and needs only an open port.
  if (request.path === '') return [200];
  if (isFrozen) return ['timeout'];
  if (request.isTls && !socket.isTls)
    return [{ error: 'http: server gave HTTP response to HTTPS client' }];
  if (!request.isTls && socket.isTls)
    return [400, 'Client sent an HTTP request to an HTTPS server.\n'];
  // The only system process with a port is sshd.
  if (owner.kind === 'system') return [{ error: 'malformed HTTP response' }];
  if (entity.startsWith('kubelet/')) return getKubeletResponse(machine.state, request);
  const program = findProgram(entity);
  const context = getProgramContext(machine, entity, 'id' in owner ? owner.id : '');
  return [program?.probe(request, context) ?? 200, program?.getBody?.(request, context)];
}

/**
 * Returns the kubelet's status code and body for an anonymous request
 * (pkg/kubelet/server/server.go). Only the HTTPS port authenticates and authorizes callers.
 */
function getKubeletResponse(
  { os, workers }: KubeletState,
  { port, path, isTls }: ProbeRequest,
): readonly [number, string?] {
  const { healthPort, anonymousStatus } = os?.kubelet ?? {};
  if (port === healthPort) return [/^\/healthz\b/.test(path) ? 200 : 404];
  if (isTls && anonymousStatus === 401) return [401, 'Unauthorized'];
  if (isTls && anonymousStatus === 403)
    return [
      403,
      'Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[proxy])',
    ];
  if (!/^\/pods\/?$/.test(path)) return [path === '/' ? 404 : 200];
  const items = [...workers.values()].map(({ pod: { metadata, spec }, status }) => ({
    metadata,
    spec,
    status,
  }));
  return [200, `${JSON.stringify({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items })}\n`];
}

/** curl's exit codes. */
const CURL_UNSUPPORTED_PROTOCOL = 1;
const CURL_SSL_CONNECT_ERROR = 35;
const CURL_GOT_NOTHING = 52;
const CURL_RECV_ERROR = 56;

/** Returns the reply for a failed transfer, with curl's exit code and error message. */
const failTransfer = (code: number, message: string): NetworkReply => ({
  kind: 'refused',
  failure: { code, message },
});

/** Returns the reply that curl, wget or nc receives from a system program, such as etcd or sshd. */
export function replyToClient(
  machine: MachineSnapshot,
  acceptor: Acceptor,
  request: ConnectionRequest,
): NetworkReply {
  if (request.kind === 'connect') return { kind: 'connected' };
  const { process, socket } = acceptor;
  const { path, isTls, client } = request;
  const name = getBaseName(process.argv[0] ?? '');
  if (process.isFrozen) return { kind: 'timeout' };
  if (isTls && !socket.isTls)
    return failTransfer(
      CURL_SSL_CONNECT_ERROR,
      'TLS connect error: error:0A00010B:SSL routines::wrong version number',
    );
  if (name === 'sshd')
    return failTransfer(CURL_UNSUPPORTED_PROTOCOL, 'Received HTTP/0.9 when not allowed');
  if (name === 'etcd' && socket.isTls) {
    const failure = shakeHandsWithEtcd(machine, process, request);
    if (failure !== null) return failure;
  } else if (client?.isInsecure === false)
    return { kind: 'refused', certificateProblem: 'self-signed certificate in certificate chain' };
  const [status, programBody] = askProcess(machine, acceptor, request);
  if (typeof status !== 'number') return { kind: 'timeout' };
  const hasCredentials =
    isTls && (client === undefined || client.certificate + client.token !== '');
  const isChecked = client !== undefined && findProgram(process.entity)?.checksCredentials;
  if (hasCredentials && !isChecked && (status === 401 || status === 403))
    return {
      kind: 'unsimulated',
      reason: `a request with credentials to ${name} is not simulated`,
    };
  const isScrape = status === 200 && /^\/metrics(\?|$)/.test(path);
  const body = programBody ?? getUsualBody(status, path);
  return body === undefined
    ? { kind: 'unsimulated', reason: `${path} of ${name} is not simulated; its health checks are` }
    : { kind: 'response', status, body, ...(isScrape && { headers: SCRAPE_HEADERS }) };
}

function getUsualBody(status: number, path: string): string | undefined {
  if (status === 404) return '404 page not found\n';
  if (status === 403) {
    const message = `forbidden: User "system:anonymous" cannot get path "${path}"`;
    return JSON.stringify(createFailureStatus(403, 'Forbidden', message), null, 2);
  }
  if (!/^\/(healthz|livez|readyz)$/.test(path)) return undefined;
  return status === 200 ? 'ok' : `${path.slice(1)} check failed\n`;
}

/**
 * Simulates the TLS handshake with etcd. Returns the failure, or null if the handshake succeeds.
 */
function shakeHandsWithEtcd(
  { entities, state, now }: MachineSnapshot,
  { entity }: HostProcess,
  { host, port, isTls, client }: ConnectionRequest & { readonly kind: 'http' },
): NetworkReply | null {
  if (!isTls) return failTransfer(CURL_GOT_NOTHING, 'Empty reply from server');
  const listener = (entities.get(entity)?.state as MemberState | undefined)?.config.listener;
  if (client === undefined || !listener)
    return {
      kind: 'unsimulated',
      reason: "TLS with etcd is not simulated, except for the terminal's curl",
    };
  const certificate = loadKeyPair(client.certificate, client.key);
  const tls = {
    url: `https://${host}:${port}`,
    roots: parseCertificates(client.authority),
    certificate: certificate instanceof Error ? null : certificate,
    skipsVerification: client.isInsecure,
  };
  const serverTls = listener.peerUrls.some((url) => url.port === port)
    ? listener.peerTls
    : listener;
  const error = checkTls({ scheme: 'https', host, port }, serverTls, tls, state.epoch + now);
  if (error === '') return null;
  return error.includes('x509')
    ? rejectCertificate(error, host)
    : failTransfer(
        CURL_RECV_ERROR,
        `OpenSSL SSL_read: tlsv13 alert ${error.replace(/.*tls: /, '')}`,
      );
}

/** Handles a connection that has come over the network. */
export function acceptConnection(ctx: MachineContext, body: PodRequest): void {
  const { request: arrived, clientAddress: _, isLoopback: isLocal, ...call } = body;
  const { state, event } = ctx;
  const isForMachine = arrived.host === state.address;
  const request = isForMachine && isLocal ? { ...arrived, host: LOOPBACK } : arrived;
  const acceptor = findAcceptor(ctx, request);
  // A connection to a pod's address or to a hostPort has no listening socket on the host, and is
  // forwarded to the pod. Port 0 matches any port of a pod.
  const isForwarded =
    !isForMachine ||
    request.port === 0 ||
    listReceivers(state, arrived.host, request.port).some(
      ({ pod }) => pod.sandbox?.address !== state.address,
    );
  if (state.machine.offSince !== null || (acceptor ? isWorkload(acceptor) : isForwarded)) {
    passToKubelet(ctx, body);
    return;
  }
  const reply: NetworkReply = acceptor
    ? replyToClient(ctx, acceptor, request)
    : { kind: 'refused' };
  const response: PodResponse = { ...call, type: 'PodResponse', reply };
  if (reply.kind !== 'timeout') ctx.effects.push({ kind: 'send', to: event.from, body: response });
}
