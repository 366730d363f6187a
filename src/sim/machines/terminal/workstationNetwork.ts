/**
 * The network as the workstation sees it: nodes, load balancers, and the local ports of
 * `kubectl proxy` and `kubectl port-forward`. Nothing leaves the simulation.
 */

import type { EntitySlot } from '../../base/kernel/types';
import { readClientConfig } from '../../clients/kubectl/cli/kubeconfig';
import type { Program } from '../../clients/kubectl/cli/program';
import type { ConsoleIo } from '../../clients/kubectl/cli/runKubectl';
import {
  buildTunnelRequest,
  type Listener,
  readListeners,
  writeListeners,
} from '../../clients/kubectl/cli/tunnelCommands';
import { requestApi } from '../../clients/kubectl/taskSteps';
import type { KubectlState, RequestResult } from '../../clients/kubectl/types';
import { buildApiPath } from '../../kube/api/api';
import { type EndpointSlice, SERVICE_NAME_LABEL } from '../../kube/api/endpoints';
import type { KubeList, Pod, Service } from '../../kube/api/types';
import type { Connection } from '../../kube/component-base/connection';
import type { NetworkReply, NetworkRequest } from '../../kube/component-base/networkRequests';
import { getServerHost } from '../../kube/config/topology';
import type { ConnectionRequest } from '../../kube/contract/podMessages';
import { createAccess } from '../../nodes/dial/connect';
import { isPublicName, rejectInternet } from '../../nodes/dial/dns';
import { listEndpoints } from '../../nodes/dial/rules';
import { isPrivateAddress } from '../../nodes/host/hostLookup';
import type { RequestSource } from '../../nodes/host/serviceTypes';
import { type HttpRequest, toApiCall, toReply } from '../../nodes/kube-proxy/apiCalls';
import { inspect } from '../tool/tool';

const FROM_A_POD = 'kubectl run tmp -it --rm --restart=Never --image=busybox -- wget -qO-';
const PROXY_PATH = /^\/api\/v1\/namespaces\/([^/]+)\/(pods|services)\/([^/]+)\/proxy(\/.*|\?.*)?$/;
/** The API server's dial timeout (net/http, DefaultTransport). */
const PROXY_TIMEOUT_MICROS = 30_000_000;

const notSimulated = (reason: string): NetworkReply => ({ kind: 'unsimulated', reason });

export function* answerWorkstationRequest(
  request: NetworkRequest,
  io: ConsoleIo,
): Program<NetworkReply> {
  if (request.kind === 'resolve')
    return isPublicName(request.name)
      ? rejectInternet(request.name)
      : notSimulated(
          `the console is outside the cluster, and has no DNS. For a node, use its address from kubectl get nodes -o wide. For a Service, try: ${FROM_A_POD} ${request.name}`,
        );
  const { host, port } = request;
  if (!host.startsWith('127.') && host !== '0.0.0.0') {
    const reply = yield* sendPacket({ kind: 'outside' }, request);
    if (reply.kind !== 'unsimulated' || reply.reason !== '') return reply;
    return isPrivateAddress(host)
      ? notSimulated(
          `the console is outside the cluster, and ${host} is neither a node nor a load balancer. Use kubectl port-forward or minikube ssh -- curl ${host}:${port}, or try: ${FROM_A_POD} ${host}:${port}`,
        )
      : rejectInternet(host);
  }
  const listener = readListeners(io).find((candidate) => candidate.port === port);
  if (listener === undefined) return { kind: 'refused' };
  if (request.kind === 'connect') return { kind: 'connected' };
  const exchange =
    listener.pod === undefined ? callApiProxy(request) : forwardToPod(request, listener.pod, io);
  return yield* listener.kubeconfig ? withKubeconfig(exchange, listener.kubeconfig, io) : exchange;
}

/** Sends the API requests of `exchange` to the server of a kubeconfig, as its user. */
function* withKubeconfig(
  exchange: Program<NetworkReply>,
  path: string,
  { read }: ConsoleIo,
): Program<NetworkReply> {
  const getString = (flag: string, fallback = '') => (flag === 'kubeconfig' ? path : fallback);
  const config = readClientConfig({ getString, read });
  const access = config instanceof Error ? config : createAccess(config);
  if (access instanceof Error) return { kind: 'refused' };
  let step = exchange.next();
  while (!step.done) {
    const effect = step.value;
    const isRequest = effect.kind === 'request';
    step = exchange.next(
      yield isRequest ? { ...effect, request: { ...effect.request, ...access } } : effect,
    );
  }
  return step.value;
}

function* sendPacket(source: RequestSource, request: ConnectionRequest): Program<NetworkReply> {
  // The terminal resolves this effect only with a reply.
  return (yield { kind: 'network', source, request }).body as NetworkReply;
}

function* get(path: string): Program<RequestResult> {
  return yield* requestApi({ method: 'GET', path });
}

/** A port forward is bound to one pod, and ends with its first failed connection. */
function* forwardToPod(
  request: HttpRequest,
  target: NonNullable<Listener['pod']>,
  io: ConsoleIo,
): Program<NetworkReply> {
  const { error, body } = yield* get(target.path);
  const tunnel = { ...buildTunnelRequest(target.path), timeout: request.timeout };
  const isOpen = error === '' && (yield* requestApi(tunnel)).error === '';
  const pod = isOpen ? (body as Pod) : undefined;
  const host = pod?.metadata.uid === target.uid ? pod.status.podIP : undefined;
  const reply =
    host &&
    (yield* sendPacket(
      { kind: 'tunnel', isFromLoopback: true },
      { ...request, host, port: target.port },
    ));
  if (reply && reply.kind !== 'refused' && !(reply.kind === 'unsimulated' && reply.reason === ''))
    return reply;
  writeListeners(
    io,
    readListeners(io).filter((listener) => listener.pod?.uid !== target.uid),
  );
  const cause =
    reply && reply.kind === 'refused'
      ? `an error occurred forwarding ${request.port} -> ${target.port}: dial tcp4 127.0.0.1:${target.port}: connect: connection refused\n`
      : '';
  io.err(`${cause}error: lost connection to pod\n`);
  return { kind: 'refused' };
}

function* callApiProxy(request: HttpRequest): Program<NetworkReply> {
  const { path, isTls } = request;
  if (isTls) return notSimulated('kubectl proxy serves plain HTTP; write http://');
  const [, namespace = '', resource, target = '', rest = ''] = PROXY_PATH.exec(path) ?? [];
  if (resource !== undefined) {
    const podPath = rest.startsWith('/') ? rest : `/${rest}`;
    return yield* proxyToPod({ ...request, path: podPath }, { namespace, resource, target });
  }
  const call = toApiCall(request);
  return 'kind' in call ? call : toReply(yield* requestApi(call));
}

function createFailure(code: 400 | 503, message: string): NetworkReply {
  const reason = code === 400 ? 'BadRequest' : 'ServiceUnavailable';
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' };
  return toReply({ code, body: { ...status, message, reason, code }, error: message });
}

/** `target` is `[SCHEME:]NAME[:PORT]` (ResourceLocation in pkg/registry/core, pod and service). */
function* proxyToPod(
  request: HttpRequest,
  { namespace, resource, target }: Readonly<Record<'namespace' | 'resource' | 'target', string>>,
): Program<NetworkReply> {
  const parts = target.split(':');
  const [name = '', portText = ''] = parts.slice(parts.length === 3 ? 1 : 0);
  const response = yield* get(buildApiPath({ apiVersion: 'v1', resource }, { namespace, name }));
  if (response.error !== '') return toReply(response);
  const location =
    resource === 'pods'
      ? locatePod(response.body as Pod, portText)
      : yield* locateEndpoint(response.body as Service, portText);
  if ('kind' in location) return location;
  const timeout = Math.min(request.timeout, PROXY_TIMEOUT_MICROS);
  const isTls = parts.length === 3 && parts[0] === 'https';
  const isCut = yield* isCutFromServer(location);
  if (isCut) yield { kind: 'pause', after: timeout };
  const reply: NetworkReply = isCut
    ? { kind: 'timeout' }
    : yield* sendPacket({ kind: 'tunnel' }, { ...request, ...location, isTls, timeout });
  if (reply.kind === 'response' || (reply.kind === 'unsimulated' && reply.reason !== ''))
    return reply;
  if (reply.kind === 'timeout' && timeout < PROXY_TIMEOUT_MICROS) return reply;
  const cause = reply.kind === 'refused' ? 'connect: connection refused' : 'i/o timeout';
  const address = `${location.host}:${location.port}`;
  return createFailure(503, `error trying to reach service: dial tcp ${address}: ${cause}`);
}

/** The API server that has just answered kubectl opens the connection to the pod. */
function* isCutFromServer(target: {
  readonly host: string;
  readonly port: number;
}): Program<boolean> {
  const server = yield* inspect((entities) => {
    const { servers, at } = (
      entities.get('kubectl/kubectl') as EntitySlot & { state: KubectlState }
    ).state.connection;
    return servers[at % servers.length] ?? '';
  });
  const { body } = yield { kind: 'dial', ...target, from: getServerHost(server) };
  return (body as Connection).failure?.reason === 'cut';
}

type Location = { readonly host: string; readonly port: number } | NetworkReply;

/** The default is the first declared port, or else 80. */
function locatePod({ spec, status }: Pod, portText: string): Location {
  if (!status.podIP) return createFailure(400, 'address not allowed');
  if (!/^\d*$/.test(portText))
    return notSimulated(`${portText} is not a port number; write pods/NAME:8080/proxy/`);
  const [declared] = spec.containers.flatMap(({ ports }) => ports ?? []);
  return { host: status.podIP, port: Number(portText || (declared?.containerPort ?? 80)) };
}

function* locateEndpoint(service: Service, portText: string): Program<Location> {
  const { namespace, name } = service.metadata;
  const port = service.spec.ports?.find(
    (item) => (item.name ?? '') === portText || String(item.port) === portText,
  );
  if (port === undefined && /^\d+$/.test(portText))
    return createFailure(503, `no service port ${portText} found for service "${name}"`);
  const resource = { apiVersion: 'discovery.k8s.io/v1', resource: 'endpointslices' };
  const selector = encodeURIComponent(`${SERVICE_NAME_LABEL}=${name}`);
  const response = yield* get(`${buildApiPath(resource, { namespace })}?labelSelector=${selector}`);
  if (response.error !== '') return toReply(response);
  const cache = { services: [service], slices: (response.body as KubeList<EndpointSlice>).items };
  const endpoint = (port ? listEndpoints(cache, service, port) : []).find(
    ({ conditions }) => conditions?.ready !== false,
  );
  return endpoint === undefined
    ? createFailure(
        503,
        `no endpoints available for service "${[name, portText || []].flat().join(':')}"`,
      )
    : { host: endpoint.ip, port: endpoint.port };
}
