/**
 * `kubectl proxy` and `kubectl port-forward` (kubectl pkg/cmd/proxy, portforward). The console is
 * one terminal, so both return at once and leave their listener in a hidden file.
 *
 * Simplified: `port-forward` and `proxy` return at once and keep listening, and the terminal itself
 * finds the pod. A broken forward refuses connections. `minikube` commands use the first node.
 */

import { buildApiPath } from '../../../kube/api/api';
import { TUNNEL_HEADER } from '../../../kube/api/podStreams';
import type { Pod, Service } from '../../../kube/api/types';
import type { RequestOptions } from '../../../kube/client/apiClient';
import { createRequestError } from '../errors';
import { getKubeconfigPath } from './kubeconfig';
import { PODS, resolvePod } from './podLookup';
import {
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequest,
  sendRequestOrFail,
} from './program';
import { failUsage } from './writeHelpers';

/** A local port that leads to the API server or, with `pod`, to one pod. */
export interface Listener {
  readonly port: number;
  readonly pod?: { readonly path: string; readonly uid: string; readonly port: number };
  /** On a cluster that the user has built, only this file knows the server and the credentials. */
  readonly kubeconfig?: string;
}

type ListenerFiles = Pick<Shell, 'read' | 'write'>;

const LISTENERS_FILE = '/root/.kube/listeners';
const DEFAULT_PROXY_PORT = 8001;
/** Where Linux's range of ephemeral ports begins. */
const FIRST_FREE_PORT = 32_768;
const MAX_PORT = 65_535;

/** Each line is `PORT [POD_PATH UID POD_PORT] [kubeconfig=PATH]`. */
export function readListeners({ read }: ListenerFiles): Listener[] {
  const lines = (read(LISTENERS_FILE) ?? '').matchAll(
    /^(\d+)(?: (\/api\/\S+) (\S+) (\d+))?(?: kubeconfig=(.+))?$/gm,
  );
  return [...lines].map(([, port, path, uid = '', podPort, kubeconfig]) => ({
    port: Number(port),
    ...(path && { pod: { path, uid, port: Number(podPort) } }),
    ...(kubeconfig && { kubeconfig }),
  }));
}

export function writeListeners({ write }: ListenerFiles, listeners: readonly Listener[]): void {
  const format = ({ port, pod, kubeconfig }: Listener) => {
    const podFields = pod ? ` ${pod.path} ${pod.uid} ${pod.port}` : '';
    return `${port}${podFields}${kubeconfig ? ` kubeconfig=${kubeconfig}` : ''}\n`;
  };
  write(LISTENERS_FILE, listeners.map(format).join(''));
}

/** Port 0 takes a free port. Any other replaces the listener that had it. Returns the port. */
function listen(shell: Shell, listener: Listener): number {
  const others = readListeners(shell).filter(({ port }) => port !== listener.port);
  let port = listener.port || FIRST_FREE_PORT;
  while (others.some((other) => other.port === port)) port += 1;
  const kubeconfig = shell.kube?.controlPlane?.isEmpty && shell.resolve?.(getKubeconfigPath(shell));
  writeListeners(shell, [...others, { ...listener, port, ...(kubeconfig && { kubeconfig }) }]);
  return port;
}

function printBackgroundNote(shell: Shell, example: string): void {
  shell.err(
    `Orrery: this keeps running in the background until pkill kubectl. Try: curl ${example}\n`,
  );
}

const isPortNumber = (text: string) => /^\d+$/.test(text) && Number(text) <= MAX_PORT;

// biome-ignore lint/correctness/useYield: a command is a generator, and this one sends no request
function* runProxy(shell: Shell): Program {
  const text = shell.getString('port', String(DEFAULT_PROXY_PORT));
  if (!isPortNumber(text)) fatal(`listen tcp: address ${text}: invalid port`);
  const port = listen(shell, { port: Number(text) });
  shell.out(`Starting to serve on 127.0.0.1:${port}\n`);
  printBackgroundNote(shell, `localhost:${port}/version`);
}

function findNamedPort({ metadata, spec }: Pod, name: string): number {
  const ports = spec.containers.flatMap((container) => container.ports ?? []);
  return (
    ports.find((port) => port.name === name)?.containerPort ??
    fatal(`Pod '${metadata.name}' does not have a named port '${name}'`)
  );
}

/** Returns the number that the user's port stands for, and the pod's port behind it. */
function translatePort(text: string, pod: Pod, service: Service | null): [number, number] {
  if (service === null) {
    const port = /^\d+$/.test(text) ? Number(text) : findNamedPort(pod, text);
    return [port, port];
  }
  const { name } = service.metadata;
  const { port, targetPort = port } =
    service.spec.ports?.find((item) => item.name === text || String(item.port) === text) ??
    fatal(
      /^\d+$/.test(text)
        ? `Service ${name} does not have a service port ${text}`
        : `Service '${name}' does not have a named port '${text}'`,
    );
  if (service.spec.clusterIP === 'None') return [port, port];
  return [port, typeof targetPort === 'number' ? targetPort : findNamedPort(pod, targetPort)];
}

/** Succeeds if the API server reaches the pod's kubelet, and the kubelet its runtime. */
export function buildTunnelRequest(podPath: string): RequestOptions {
  return { method: 'POST', path: `${podPath}/portforward`, headers: { [TUNNEL_HEADER]: 'true' } };
}

function* runPortForward(shell: Shell): Program {
  const [target = '', ...mappings] = shell.args;
  if (mappings.length === 0)
    failUsage('port-forward', 'TYPE/NAME and list of ports are required for port-forward');
  const pod = yield* resolvePod(shell, target);
  const { namespace, name, uid } = pod.metadata;
  const serviceName = /^(?:svc|services?)\/(.+)/i.exec(target)?.[1];
  const servicePath = buildApiPath(
    { apiVersion: 'v1', resource: 'services' },
    { namespace, name: serviceName ?? '' },
  );
  const service = serviceName
    ? yield* sendRequestOrFail<Service>(shell, { method: 'GET', path: servicePath })
    : null;
  const path = buildApiPath(PODS, { namespace, name });
  const listeners = mappings.map((mapping) => {
    const [local = '', remote = local, extra] = mapping.split(':');
    if (extra !== undefined) fatal(`invalid port format '${mapping}'`);
    const [servicePort, port] = translatePort(remote, pod, service);
    const localText = local === remote ? String(servicePort) : local || '0';
    if (!isPortNumber(localText)) fatal(`error parsing local port '${local}'`);
    if (port > MAX_PORT) fatal(`error parsing remote port '${remote}'`);
    if (port === 0) fatal('remote port must be > 0');
    return { port: Number(localText), pod: { path, uid, port } };
  });
  if (pod.status.phase !== 'Running')
    fatal(`unable to forward port because pod is not running. Current status=${pod.status.phase}`);
  const response = yield* sendRequest(shell, buildTunnelRequest(path));
  if (response.code === 500) fatal(`error upgrading connection: ${response.error}`);
  if (response.error !== '') fatal(createRequestError(response));
  const isPublic = shell.getString('address').includes('0.0.0.0');
  const ports = listeners.map((listener) => {
    const port = listen(shell, listener);
    for (const address of isPublic ? ['0.0.0.0'] : ['127.0.0.1', '[::1]'])
      shell.out(`Forwarding from ${address}:${port} -> ${listener.pod.port}\n`);
    return port;
  });
  if (isPublic) shell.err('Warning: Orrery: only localhost reaches a forwarded port\n');
  printBackgroundNote(shell, `localhost:${ports[0]}`);
}

export const TUNNEL_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'port-forward',
    impliedKind: 'pod',
    description: 'Let curl in this console reach a port of one pod',
    usage: 'POD|TYPE/NAME [LOCAL:]REMOTE',
    flags: { address: 'text' },
    unmodeledFlags: ['pod-running-timeout'],
    run: runPortForward,
  },
  {
    name: 'proxy',
    description: 'Let curl in this console reach the API server',
    usage: '[--port=PORT]',
    flags: { 'port,p': 'text' },
    unmodeledFlags: `address accept-hosts accept-paths reject-methods reject-paths api-prefix
      append-server-path disable-filter keepalive unix-socket u www w www-prefix P`.split(/\s+/),
    run: runProxy,
  },
];
