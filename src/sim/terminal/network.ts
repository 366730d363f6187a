/** Answers curl, wget, nc and nslookup on the terminal's machines. */

import { connect } from '../control-plane/connect';
import { HOST_DNS_ADDRESS } from '../kube-proxy/resolverConfig';
import type { SendRequestBody } from '../kube-proxy/types';
import type { Program } from '../kubectl/cli/program';
import { readListeners } from '../kubectl/cli/tunnelCommands';
import { requestApi } from '../kubectl/taskSteps';
import { resolveHost } from '../node/topology';
import type { ControlPlaneSpec } from '../node/types';
import { formatStatus } from '../shell/commands/requests';
import type { NetworkReply, NetworkRequest } from '../shell/types';
import { probePort } from './nodeState';
import { getRunTime, inspect, type ToolIo } from './tool';
import { answerWorkstationRequest, refuseApiRequest, toReply } from './workstationNetwork';

type Connection = Exclude<NetworkRequest, { kind: 'resolve' }>;

export function* answerRequest(request: NetworkRequest, io: ToolIo): Program<NetworkReply> {
  const { controlPlane } = io.kube;
  if (request.kind === 'resolve') {
    const machine = controlPlane?.machines.find(({ name }) => name === request.name);
    if (machine) return { kind: 'addresses', name: machine.name, addresses: [machine.address] };
  } else if (controlPlane) {
    const reply = yield* callComponent(request, controlPlane, io);
    if (reply !== null) return reply;
  }
  if (io.node === null || (request.kind !== 'resolve' && hasListener(request, io)))
    return yield* answerWorkstationRequest(request, io);
  return yield* sendFromNode(
    io.node,
    request,
    request.kind === 'resolve' ? request.server : undefined,
  );
}

const hasListener = ({ host, port }: Connection, io: ToolIo) =>
  host.startsWith('127.') && readListeners(io).some((listener) => listener.port === port);

/** A node's own resolver is not the cluster's. */
export function* sendFromNode(
  node: string,
  request: SendRequestBody['request'],
  server = HOST_DNS_ADDRESS,
): Program<NetworkReply> {
  const resolver = { nameservers: [server], searches: [], ndots: 1 };
  // The terminal resolves this effect only with a reply.
  return (yield { kind: 'network', source: { kind: 'node', node, resolver }, request })
    .body as NetworkReply;
}

const COMPONENT_PORTS = [2379, 2381, 6443, 10_257, 10_259];

/** Returns null if no component of the control plane, and no kubelet, has the port. */
function* callComponent(
  request: Connection,
  spec: ControlPlaneSpec,
  io: ToolIo,
): Program<NetworkReply | null> {
  const nodes = resolveHost(spec, io.node ?? '', request.host);
  const { path = '', isTls = false } = request.kind === 'http' ? request : {};
  const probe = { host: request.host, port: request.port, path, isTls };
  const found = yield* inspect((entities) =>
    nodes.map((node) => probePort(entities, node, probe, getRunTime(io))).find(Boolean),
  );
  const isComponentPort =
    nodes.length > 0 && COMPONENT_PORTS.includes(request.port) && !hasListener(request, io);
  if (!found) return nodes.length > 1 || isComponentPort ? { kind: 'refused' } : null;
  const { component, answer } = found;
  if (request.kind === 'connect') return { kind: 'connected' };
  if (component === 'kube-apiserver' && isTls) return yield* callApiServer(request, spec, io);
  if (answer === 'timeout') {
    yield { kind: 'pause', after: request.timeout };
    return { kind: 'timeout' };
  }
  if (typeof answer !== 'number')
    return {
      kind: 'unsimulated',
      reason: `the connection to ${component} failed: ${answer.error}`,
    };
  if (isTls && !request.client?.isInsecure && component !== 'etcd')
    return { kind: 'refused', certificateProblem: 'self-signed certificate in certificate chain' };
  if (answer === 400 && !isTls)
    return {
      kind: 'response',
      status: 400,
      body: 'Client sent an HTTP request to an HTTPS server.\n',
    };
  if (!/^\/(healthz?|livez|readyz)$/.test(path))
    return {
      kind: 'unsimulated',
      reason: `${path} of ${component} is not simulated; its health checks are`,
    };
  const healthy = path === '/health' ? '{"health":"true","reason":""}' : 'ok';
  const body = answer === 200 ? healthy : `${formatStatus(answer)}\n`;
  return { kind: 'response', status: answer, body };
}

function* callApiServer(
  request: Connection & { kind: 'http' },
  spec: ControlPlaneSpec,
  io: ToolIo,
): Program<NetworkReply> {
  const { client, hostHeader, host, port, path, timeout } = request;
  if (client === undefined)
    return { kind: 'unsimulated', reason: 'TLS is not simulated for wget; use curl' };
  const refusal = refuseApiRequest(request, 'with curl');
  if (refusal !== null) return refusal;
  const config = {
    ...client,
    authority: client.isInsecure ? '' : client.authority,
    server: `${host}:${port}`,
    serverName: hostHeader.replace(/:\d*$/, ''),
    namespace: '',
  };
  const access = connect(config, spec, io.node ?? '');
  if (access instanceof Error) return { kind: 'refused', certificateProblem: access.message };
  const method = request.method === 'DELETE' ? 'DELETE' : 'GET';
  const result = yield* requestApi({
    method,
    path,
    timeout,
    headers: client.headers,
    retries: 0,
    ...access,
  });
  if (result.code !== 0) return toReply(result);
  if (!result.error.includes('x509'))
    return { kind: /timeout|deadline/i.test(result.error) ? 'timeout' : 'refused' };
  const certificateProblem = result.error.includes('expired')
    ? 'certificate has expired'
    : result.error.includes('unknown authority')
      ? 'unable to get local issuer certificate'
      : `no alternative certificate subject name matches target hostname '${config.serverName}'`;
  return { kind: 'refused', certificateProblem };
}
