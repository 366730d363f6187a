/** Starts a real etcd and kube-apiserver on loopback, with the flags of the simulated server. */

import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generate } from 'selfsigned';
import type { HttpServer } from '../../../tests/support/httpCases';
import { findApiServer, findEtcd } from '../../../tests/support/kubectl';
import { findFreePorts, type Programs, requireProgram } from '../programs';
import { ApiClient } from './apiClient';
import { EtcdStore } from './etcdStore';

export interface ControlPlane {
  readonly server: HttpServer;
  readonly client: ApiClient;
  readonly store: EtcdStore;
  /** The API server's command line. */
  readonly flags: Readonly<Record<string, string | number>>;
}

/** The administrator's name, uid and groups, as in a line of a token file. */
export const ADMIN = 'admin,uid-admin,system:masters';
export const SHARED_FLAGS = {
  // The server has no endpoint of its own, because a loopback address is not a valid one.
  'endpoint-reconciler-type': 'none',
  'service-cluster-ip-range': '10.96.0.0/12',
};
/** The values that the simulated server has by default. Most are those that kubeadm sets. */
const KUBEADM_FLAGS = {
  'allow-privileged': 'true',
  'authorization-mode': 'Node,RBAC',
  'enable-admission-plugins': 'NodeRestriction',
  'service-account-issuer': 'https://kubernetes.default.svc',
};

export function formatFlags(flags: Readonly<Record<string, string | number>>): string[] {
  return Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
}

export async function startControlPlane(programs: Programs, admin = ADMIN): Promise<ControlPlane> {
  const [etcd, apiServer] = [requireProgram(findEtcd()), requireProgram(findApiServer())];
  const [etcdPort = 0, peerPort = 0, port = 0] = await findFreePorts(3);
  const [clientUrl, peerUrl] = [`http://127.0.0.1:${etcdPort}`, `http://127.0.0.1:${peerPort}`];
  const etcdFlags = {
    'data-dir': join(programs.folder, 'etcd'),
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': `default=${peerUrl}`,
    'max-txn-ops': 100_000,
    'unsafe-no-fsync': 'true',
    // A watch waits until its cache is as new as etcd. Before 3.4.31 the API server cannot ask etcd
    // for its progress, and without this flag the watch would time out.
    'experimental-watch-progress-notify-interval': '300ms',
  };
  programs.start(etcd, formatFlags(etcdFlags));

  const write = (name: string, text: string) => {
    writeFileSync(join(programs.folder, name), text);
    return join(programs.folder, name);
  };
  const token = randomBytes(24).toString('hex');
  const { private: key, cert: certificate } = await generateCertificate();
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const signingKey = write('sa.key', String(privateKey.export({ type: 'pkcs1', format: 'pem' })));
  const flags = {
    ...KUBEADM_FLAGS,
    ...SHARED_FLAGS,
    'etcd-servers': clientUrl,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'secure-port': port,
    'tls-cert-file': write('server.crt', certificate),
    'tls-private-key-file': write('server.key', key),
    'token-auth-file': write('tokens.csv', `${token},${admin}\n`),
    'service-account-key-file': signingKey,
    'service-account-signing-key-file': signingKey,
    'egress-selector-config-file': write('egress.json', buildClosedEgress(programs.folder)),
  };
  programs.start(apiServer, formatFlags(flags));

  const server = { port, token, certificate };
  const client = new ApiClient(server);
  programs.onStop(() => client.close());
  for (const path of ['/readyz', '/api/v1/namespaces/default/services/kubernetes'])
    await programs.waitUntil(`kube-apiserver serves ${path}`, async () => {
      return (await client.send({ method: 'GET', path })).code === 200;
    });
  return { server, client, flags, store: new EtcdStore(etcdPort) };
}

function generateCertificate() {
  return generate([{ name: 'commonName', value: 'kube-apiserver' }], {
    keyType: 'ec',
    algorithm: 'sha256',
    extensions: [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'subjectAltName', altNames: [{ type: 7, ip: '127.0.0.1' }] },
    ],
  });
}

/**
 * Generated webhooks, APIServices and nodes name addresses. The server's calls to them are routed
 * to a socket that does not exist, so that none leaves the process.
 */
function buildClosedEgress(folder: string): string {
  const transport = { uds: { udsName: join(folder, 'closed.sock') } };
  return JSON.stringify({
    apiVersion: 'apiserver.k8s.io/v1beta1',
    kind: 'EgressSelectorConfiguration',
    egressSelections: ['cluster', 'controlplane'].map((name) => ({
      name,
      connection: { proxyProtocol: 'HTTPConnect', transport },
    })),
  });
}

export function buildKubeconfig({ server: { port, token, certificate } }: ControlPlane): string {
  const cluster = {
    server: `https://127.0.0.1:${port}`,
    'certificate-authority-data': btoa(certificate),
  };
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'real', cluster }],
    users: [{ name: 'admin', user: { token } }],
    contexts: [{ name: 'real', context: { cluster: 'real', user: 'admin' } }],
    'current-context': 'real',
  });
}
