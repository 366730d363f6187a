/**
 * Simulates one etcd member connecting to another's peer URL, including the mutual TLS checks, and
 * returns the errors that each side would log.
 */

import type { Micros } from '../../../../base/kernel/types';
import { isMemberId } from '../../../../base/network/memberId';
import type { PortTls } from '../../../../control-plane/etcd/server/listener';
import type { MemberState } from '../../../../control-plane/etcd/types';
import {
  type Certificate,
  isIpAddress,
  verifyCertificate,
} from '../../../../kube/api/pki/certificates';
import { formatDialError } from '../../../../kube/component-base/dialErrors';
import { isLoopback, LOOPBACK } from '../../../../kube/component-base/sockets';
import { getSlotMachine } from '../../../../kube/config/etcdSlots';
import { dial } from '../../../../nodes/dial/dial';
import { resolveName } from '../../../../nodes/dial/names';
import { getAddress } from '../../../../nodes/dial/origin';
import type { DialWorld } from '../../../../nodes/dial/types';
import { findListeningUrl, parseAddress } from '../listener';

/** The world as a process on one machine sees it. */
export interface Vantage extends DialWorld {
  readonly machine: string;
  /** The date of time 0, in microseconds since 1970. */
  readonly epoch: Micros;
}

export interface PeerDial {
  /** The member whose peer port is at the URL, even if the TLS handshake fails. */
  readonly server?: MemberState;
  /** The dialing member's error; '' if the connection opens. */
  readonly error: string;
  /** The server's error for a failed TLS handshake. */
  readonly rejection?: string;
  /** The address from which the server sees the connection come. */
  readonly source?: string;
}

const NOT_TLS = 'tls: first record does not look like a TLS handshake';
const UNVERIFIED = 'tls: failed to verify certificate:';

/** `tls` holds the dialing member's peer certificate and CA. */
export function dialPeer(from: Vantage, tls: PortTls, url: string): PeerDial {
  const { scheme, host, port } = parseAddress(url);
  const origin = { host: from.machine };
  const connection = dial(from, origin, host, port);
  if (connection.failure !== null) return { error: formatDialError(host, connection) };
  const { entity, address } = connection;
  const server = isMemberId(entity) ? (from.entities.get(entity)?.state as MemberState) : undefined;
  const listener = server?.config.listener;
  const served = listener && findListeningUrl(listener.peerUrls, { host: address, port });
  if (!server || !served) return { error: `Orrery: ${url} is not the peer port of an etcd` };
  if (served.scheme === 'http') return { server, error: scheme === 'http' ? '' : NOT_TLS };
  const source = isLoopback(address) ? LOOPBACK : getAddress(from, origin);
  if (scheme === 'http') return { server, source, error: 'EOF', rejection: NOT_TLS };
  const atServer = { ...from, machine: getSlotMachine(server.config.name) };
  const failure =
    verifyServer(from, tls, listener.peerTls, host) ??
    verifyClient(atServer, tls, listener.peerTls, source);
  return { server, source, error: '', ...failure };
}

/** The dialing member checks that its CA has signed the server's certificate for `host`. */
function verifyServer(
  { epoch, now }: Vantage,
  client: PortTls,
  { certificate }: PortTls,
  host: string,
): PeerDial | null {
  if (certificate === null) return { error: 'remote error: tls: internal error' };
  if (client.isSelfSigned) return null;
  const expected = { now: epoch + now, host, usage: 'serverAuth' } as const;
  const problem = verifyCertificate(certificate, client.clientRoots ?? [], expected);
  if (problem === null) return null;
  return { error: `${UNVERIFIED} ${problem}`, rejection: 'remote error: tls: bad certificate' };
}

/** A server that has a CA checks the dialing member's certificate too. */
function verifyClient(
  atServer: Vantage,
  { certificate }: PortTls,
  { clientRoots }: PortTls,
  source: string,
): PeerDial | null {
  if (clientRoots === null) return null;
  if (certificate === null)
    return {
      error: 'remote error: tls: certificate required',
      rejection: "tls: client didn't provide a certificate",
    };
  const now = atServer.epoch + atServer.now;
  const problem = verifyCertificate(certificate, clientRoots, { now, usage: 'clientAuth' });
  if (problem !== null)
    return {
      error: `remote error: tls: ${toAlert(problem)}`,
      rejection: `${UNVERIFIED} ${problem}`,
    };
  const rejection = checkSourceAddress(atServer, certificate, source);
  return rejection === null ? null : { error: 'EOF', rejection };
}

/** The alert that Go's TLS server sends for a client certificate with this problem. */
function toAlert(problem: string): string {
  if (problem.includes('unknown authority')) return 'unknown certificate authority';
  return problem.includes('expired') ? 'expired certificate' : 'bad certificate';
}

/**
 * Unlike most servers, etcd also requires that a peer's certificate names the address that it
 * connects from (client/pkg/transport/listener_tls.go, checkCertSAN).
 */
function checkSourceAddress(
  atServer: Vantage,
  { names }: Certificate,
  source: string,
): string | null {
  const isSource = (name: string) =>
    resolveName(atServer, { host: atServer.machine }, name) === source;
  if (names.length === 0 || names.some(isSource)) return null;
  const dnsNames = names.filter((name) => !isIpAddress(name)).map((name) => `"${name}"`);
  return dnsNames.length > 0
    ? `tls: "${source}" does not match any of DNSNames [${dnsNames.join(' ')}]`
    : `x509: certificate is valid for ${names.join(', ')}, not ${source}`;
}
