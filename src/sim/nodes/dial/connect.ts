/** Turns what a kubeconfig says into the credentials and the endpoint of an API client. */

import type { ApiEndpoint, Credentials, ServerAddress } from '../../kube/api/api';
import { loadKeyPair, parseCertificates } from '../../kube/api/pki/certificates';
import type { ClientConfig } from '../../kube/component-base/kubeconfig';
import { dial } from './dial';
import { locateServers } from './endpoints';
import type { DialWorld } from './types';

export interface ClientAccess {
  readonly credentials: Credentials;
  readonly endpoint: ApiEndpoint;
}

/** Parses `https://10.0.0.11:6443` or `10.0.0.11:6443`. */
export function parseServerUrl(url: string): Pick<ApiEndpoint, 'host' | 'port' | 'isTls'> | null {
  const [, scheme, host, port] =
    /^(?:(https?):\/\/)?([\w.-]+)(?::(\d+))?(?:\/\S*)?$/.exec(url) ?? [];
  const isTls = scheme !== 'http';
  return host === undefined ? null : { host, port: Number(port ?? (isTls ? 443 : 80)), isTls };
}

/** For a component, which finds its servers as it starts. `from` is its machine. */
export function connect(
  config: ClientConfig,
  world: Pick<DialWorld, 'entities' | 'now'>,
  from: string,
): ClientAccess | Error {
  const access = createAccess(config);
  if (access instanceof Error) return access;
  return { ...access, endpoint: locateFrom(access.endpoint, world, from, config.hostsFile) };
}

/** Leaves the cuts out, because they come and go, and the component's messages meet them anyway. */
export function locateFrom(
  server: ServerAddress,
  { entities, now }: Pick<DialWorld, 'entities' | 'now'>,
  host: string,
  hostsFile: string | undefined,
): ApiEndpoint {
  return locateServers(
    server,
    dial({ entities, now }, { host, hostsFile }, server.host, server.port),
  );
}

/**
 * The endpoint has no servers yet: the terminal dials for each request. An Error is one that
 * client-go reports before any request.
 */
export function createAccess(config: ClientConfig): ClientAccess | Error {
  const url = parseServerUrl(config.server);
  if (url === null)
    return new Error(`host must be a URL or a host:port pair: ${JSON.stringify(config.server)}`);
  if (config.isInsecure && config.authority !== '')
    return new Error('specifying a root certificates file with the insecure flag is not allowed');
  const authorities = parseCertificates(config.authority);
  if (config.authority !== '' && authorities.length === 0)
    return new Error('unable to load root certificates: unable to parse bytes as PEM block');
  const certificate =
    config.certificate === '' ? null : loadKeyPair(config.certificate, config.key);
  if (certificate instanceof Error) return certificate;
  const token = config.token === '' ? null : { token: config.token };
  return {
    credentials: certificate ? { certificate, ...token } : token,
    endpoint: {
      ...url,
      address: '',
      targetPort: url.port,
      servers: [],
      serverName: config.serverName || url.host,
      authorities: config.isInsecure ? null : authorities,
    },
  };
}
