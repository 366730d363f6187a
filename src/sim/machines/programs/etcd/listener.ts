/** Whether a client can connect to a member that runs on a machine. */

import type { Address, Listener, PortTls } from '../../../control-plane/etcd/server/listener';
import { type Certificate, verifyCertificate } from '../../../kube/api/pki/certificates';
import type { Socket } from '../../../kube/component-base/sockets';

export function parseAddress(url: string): Address {
  const [, scheme = '', host = '', port] = /^(?:(\w+):\/\/)?(.*?)(?::(\d+))?\/?$/s.exec(url) ?? [];
  return { scheme, host: host.replace(/^\[|\]$/g, ''), port: Number(port ?? 443) };
}

const toIp = (host: string) => (host === 'localhost' ? '127.0.0.1' : host);

/** `host` is an address or a name of the member's machine. */
export function findListeningUrl(
  urls: readonly Address[],
  { host, port }: Omit<Address, 'scheme'>,
): Address | undefined {
  const isLocal = (name: string) => toIp(name).startsWith('127.');
  return urls.find(
    (url) => url.port === port && (url.host === '0.0.0.0' || isLocal(url.host) === isLocal(host)),
  );
}

export interface EtcdClientTls {
  readonly url: string;
  /** The IP address of the URL's host. */
  readonly address?: string;
  readonly roots: readonly Certificate[];
  readonly certificate: Certificate | null;
  readonly skipsVerification?: boolean;
}

/**
 * Returns what gRPC prints after `connection error: desc =`, or '' if the client is admitted.
 * `listener` is null for a stopped member, and `now` is in microseconds since 1970.
 */
export function checkEtcdHandshake(
  listener: Listener | null,
  client: EtcdClientTls,
  now: number,
): string {
  const { host: named, port } = parseAddress(client.url);
  const host = client.address ?? named;
  const [forClients, forPeers, forMetrics] = (
    ['clientUrls', 'peerUrls', 'metricsUrls'] as const
  ).map((key) => findListeningUrl(listener?.[key] ?? [], { host, port }));
  const served = forClients ?? forPeers ?? forMetrics;
  if (!listener || !served)
    return `transport: Error while dialing: dial tcp ${toIp(host)}:${port}: connect: connection refused`;
  const tls = served === forPeers ? listener.peerTls : listener;
  const speaksGrpc = forClients || (forPeers && listener.servesClientsOnPeerPort);
  return checkTls(served, tls, client, now) || (speaksGrpc ? '' : NOT_GRPC_ERROR);
}

/** gRPC reads the start of an HTTP/1 response as the length of a frame. */
const NOT_GRPC_ERROR = 'error reading server preface: http2: frame too large';

export function checkTls(
  served: Address,
  listener: PortTls,
  { url, roots, certificate, skipsVerification }: EtcdClientTls,
  now: number,
): string {
  const { scheme, host } = parseAddress(url);
  const usesTls = scheme === '' ? roots.length > 0 || certificate !== null : scheme === 'https';
  if (!usesTls) return served.scheme === 'https' ? 'error reading server preface: EOF' : '';
  const failed = 'transport: authentication handshake failed:';
  if (served.scheme !== 'https' || listener.certificate === null) return `${failed} EOF`;
  const serverError = skipsVerification
    ? null
    : verifyCertificate(listener.certificate, roots, { now, host, usage: 'serverAuth' });
  if (serverError !== null) return `${failed} tls: failed to verify certificate: ${serverError}`;
  if (listener.clientRoots === null) return '';
  const rejected = 'error reading server preface: remote error: tls:';
  if (certificate === null) return `${rejected} certificate required`;
  return verifyCertificate(certificate, listener.clientRoots, { now, usage: 'clientAuth' })
    ? `${rejected} bad certificate`
    : '';
}

export function toSocket({ scheme, host, port }: Address): Socket {
  return { address: toIp(host), port, isTls: scheme === 'https' };
}
