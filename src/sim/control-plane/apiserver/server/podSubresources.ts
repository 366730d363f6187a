/**
 * Routes pods/log, pods/exec and pods/attach to the kubelet of the pod's node
 * (registry/core/pod/rest; strategy.go, LogLocation and streamLocation).
 */

import type { EntityId } from '../../../base/kernel/types';
import type { ApiResponse } from '../../../kube/api/api';
import {
  formatKubeletPath,
  type KubeletRequest,
  type LogOptions,
  type SessionOptions,
  TUNNEL_HEADER,
} from '../../../kube/api/podStreams';
import {
  addNote,
  type ProcessState,
  setProcessTimer,
  updateState,
} from '../../../kube/api/processLifecycle';
import { isFeatureEnabled } from '../../../kube/api/release';
import type { Node, Pod, Status } from '../../../kube/api/types';
import type { Connection } from '../../../kube/component-base/connection';
import {
  FAILED_DIAL_MICROS,
  formatDialError,
  GO_DIAL_TIMEOUT_MICROS,
  isSilent,
} from '../../../kube/component-base/dialErrors';
import { checkCreatePermission } from '../auth/authorization';
import type { Kind } from '../kinds/kind';
import { nodeKind } from '../kinds/nodeKind';
import type { InFlightRequest, ProxiedStream, StageResult } from '../types';
import { recordAuditEvent } from './audit';
import { findControlPlanePod } from './controlPlanePods';
import { countResponse } from './counters';
import { mustWithholdRequest } from './dialing';
import type { ApiServerContext } from './etcdClient';
import { setInFlight } from './fairness';
import { parseLogOptions, parseSessionOptions, selectContainer } from './podStreamOptions';
import { reportReply } from './replyListener';
import {
  badRequestStatus,
  createFailureStatus,
  internalErrorStatus,
  METHOD_NOT_ALLOWED_STATUS,
  notFoundStatus,
  rejectWith,
} from './status';

const KUBELET_PORT = 10250;
/** A managed control plane has kubeadm's --kubelet-preferred-address-types. */
const MANAGED_ADDRESS_TYPES = ['InternalIP', 'ExternalIP', 'Hostname'];

/** The timer that ends an attempt to reach a kubelet. */
export interface DialTimeout {
  readonly type: 'DIAL_OVER';
  readonly id: string;
  readonly error: string;
}

/** Returns null for a request that these subresources do not serve. */
export function servePodSubresource(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  kind: Kind | null,
): StageResult | null {
  const { subresource, namespace, name, query } = inFlight.info;
  if (kind?.type !== 'Pod' || !['log', 'exec', 'attach', 'portforward'].includes(subresource))
    return null;
  const { method } = inFlight.request;
  if (method !== 'GET' && (method !== 'POST' || subresource === 'log'))
    return rejectWith(METHOD_NOT_ALLOWED_STATUS);
  if (
    subresource !== 'log' &&
    isFeatureEnabled(ctx.state.release, 'AuthorizePodWebsocketUpgradeCreatePermission')
  ) {
    const denial = checkCreatePermission(ctx, inFlight, kind);
    if (denial !== null) return rejectWith(denial);
  }
  const options =
    subresource === 'log'
      ? parseLogOptions(ctx, inFlight)
      : parseSessionOptions(subresource === 'exec' ? 'exec' : 'attach', inFlight);
  if (options.kind === 'Status') return rejectWith(options);
  const component = findControlPlanePod(ctx, namespace, name);
  const stored = ctx.state.cache.objects.get(`${kind.prefix}${namespace}/${name}`);
  const pod = component?.pod ?? (stored as Pod | undefined);
  if (pod === undefined) return rejectWith(notFoundStatus(kind, name));
  const container = selectContainer(pod, query.container);
  if (subresource !== 'portforward' && typeof container !== 'string') return rejectWith(container);
  if (!pod.spec.nodeName)
    return subresource === 'log'
      ? { event: 'ANSWERED', reply: { code: 204, body: '' } }
      : rejectWith(badRequestStatus(`pod ${name} does not have a host assigned`));
  const { id, headers } = inFlight.request;
  const isTunnel = subresource === 'portforward';
  if (isTunnel && headers?.[TUNNEL_HEADER] === undefined) return null;
  const request: KubeletRequest = {
    ...{ type: 'KubeletRequest', id, namespace, pod: name },
    container: typeof container === 'string' ? container : '',
    options: isTunnel ? { kind: 'portForward' } : options,
  };
  if (component === undefined) return dialKubelet(ctx, inFlight, pod.spec.nodeName, request);
  if (options.kind !== 'log') return rejectWith(COMPONENT_SESSION_STATUS);
  addStream(ctx, inFlight, request, { peer: component.entity, address: '' });
  ctx.effects.push({ kind: 'call', to: component.entity, body: request });
  return { event: 'WAITS' };
}

const COMPONENT_SESSION_STATUS = createFailureStatus(
  501,
  'NotImplemented',
  "Orrery: the containers of the control plane are not simulated, only their logs; the page's console has etcdctl",
);

function dialKubelet(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  node: string,
  request: KubeletRequest,
): StageResult {
  const { id, options } = request;
  const target = getKubeletAddress(ctx, node);
  if (!('host' in target)) return rejectWith(target);
  const isSession = options.kind === 'exec' || options.kind === 'attach';
  const rejection = isSession ? checkUpgrade(inFlight) : null;
  if (rejection !== null) return rejectWith(rejection);
  const { host, port } = target;
  const connection = ctx.environment.dial(ctx, host, port);
  const peer = `kubelet/${connection.destination?.node ?? ''}`;
  addStream(ctx, inFlight, request, { peer, address: `${host}:${port}` });
  const error = findImmediateError(ctx, host, connection, peer);
  const hasHost = ctx.state.nodes.includes(connection.destination?.node ?? '');
  if (error === null && hasHost && !mustWithholdRequest(ctx, connection))
    ctx.effects.push({ kind: 'send', to: peer, body: request });
  const timeout = `dial tcp ${connection.address}:${port}: i/o timeout`;
  scheduleDialTimeout(
    ctx,
    id,
    error === null ? GO_DIAL_TIMEOUT_MICROS : FAILED_DIAL_MICROS,
    error ?? timeout,
  );
  // The server accepts a WebSocket before it dials, and sends later errors on the stream
  // (apiserver pkg/util/proxy/streamtranslator.go).
  if (isSession) startStreaming(ctx, inFlight, 101);
  return { event: 'WAITS' };
}

function checkUpgrade({ request }: InFlightRequest): Status | null {
  const upgrade = request.headers?.upgrade?.toLowerCase();
  if (upgrade === undefined) return badRequestStatus('Upgrade request required');
  return upgrade === 'websocket'
    ? null
    : badRequestStatus(
        'Orrery: exec and attach are served over WebSocket only, which kubectl uses from 1.30 on',
      );
}

/** Returns null if the kubelet answers or the dial times out. A stopped kubelet's host refuses by itself. */
function findImmediateError(
  { entities }: ApiServerContext,
  host: string,
  connection: Connection,
  peer: EntityId,
): string | null {
  if (isSilent(connection) || connection.entity === peer) return null;
  if (connection.failure === null) return 'tls: first record does not look like a TLS handshake';
  const kubelet = entities?.get(peer)?.state as ProcessState | undefined;
  return kubelet?.status === 'stopped' ? null : formatDialError(host, connection);
}

/** pkg/kubelet/client, NodeConnectionInfoGetter. */
function getKubeletAddress(
  { state }: ApiServerContext,
  name: string,
): { readonly host: string; readonly port: number } | Status {
  const node = state.cache.objects.get(nodeKind.prefix + name) as Node | undefined;
  if (node === undefined) return notFoundStatus(nodeKind, name);
  const addresses = node.status?.addresses ?? [];
  const types = state.hosting?.kubeletAddressTypes ?? MANAGED_ADDRESS_TYPES;
  const [preferred] = types.flatMap((wanted) => addresses.filter(({ type }) => type === wanted));
  const port = node.status?.daemonEndpoints?.kubeletEndpoint?.Port || KUBELET_PORT;
  if (preferred !== undefined) return { host: preferred.address, port };
  const known = addresses.map(({ type, address }) => `{${type} ${address}}`).join(' ');
  return internalErrorStatus(`no preferred addresses found; known addresses: [${known}]`);
}

function addStream(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  request: KubeletRequest,
  { peer, address }: Pick<ProxiedStream, 'peer' | 'address'>,
): void {
  const { options } = request;
  const query = 'command' in options ? formatSessionQuery(options) : formatLogQuery(inFlight);
  const stream: ProxiedStream = {
    inFlight,
    peer,
    address,
    url: `https://${address}${formatKubeletPath(request)}${query && `?${query}`}`,
    kind: options.kind,
    isConnected: false,
  };
  updateState(ctx, { streams: [...(ctx.state.streams ?? []), stream] });
}

const LOG_PARAMS: readonly (keyof LogOptions | 'sinceSeconds' | 'sinceTime')[] = [
  'follow',
  'limitBytes',
  'previous',
  'sinceSeconds',
  'sinceTime',
  'tailLines',
  'timestamps',
];

function formatLogQuery({ info: { query } }: InFlightRequest): string {
  return LOG_PARAMS.flatMap((name) =>
    query[name] ? `${name}=${encodeURIComponent(query[name])}` : [],
  ).join('&');
}

function formatSessionQuery({ command, stdin, stdout, stderr, tty }: SessionOptions): string {
  return [
    ...command.map((word) => `command=${encodeURIComponent(word).replaceAll('%20', '+')}`),
    ...Object.entries({ error: stderr, input: stdin, output: stdout, tty }).flatMap(
      ([name, isSet]) => (isSet ? `${name}=1` : []),
    ),
  ].join('&');
}

export function scheduleDialTimeout(
  ctx: ApiServerContext,
  id: string,
  after: number,
  error: string,
): void {
  const timer: DialTimeout = { type: 'DIAL_OVER', id, error };
  setProcessTimer(ctx, `dial/${id}`, after, timer);
}

/** Sends the head of the response. From here on the request holds no seat and has no deadline. */
export function startStreaming(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  code: 101 | 200,
): void {
  const { request } = inFlight;
  const { id, method, path, client } = request;
  const head: ApiResponse = { type: 'ApiResponse', id, code, body: null };
  reportReply(inFlight, { code, body: '' });
  countResponse(ctx, inFlight, { code });
  addNote(ctx, 'replied', { request: id, method, path, code });
  recordAuditEvent(ctx, inFlight, 'ResponseStarted', { code, body: '' });
  ctx.effects.push({ kind: 'send', to: client, body: head });
  setInFlight(ctx, request, null);
}
