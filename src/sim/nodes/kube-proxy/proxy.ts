/**
 * One node's Service network: its kube-proxy, and the answers of cluster DNS. It needs a powered
 * host but no kubelet, and costs nothing until the node's first request.
 */

import type { Body, Component } from '../../base/kernel/types';
import { copyFields, extend, omitKey } from '../../base/kernel/update';
import type { ApiEndpoint } from '../../kube/api/api';
import { isManagedAuthority } from '../../kube/api/managedKeys';
import { parseCertificates } from '../../kube/api/pki/certificates';
import { addNote, setProcessTimer } from '../../kube/api/processLifecycle';
import { type ApiResult, resetConnection, sendRequest } from '../../kube/client/apiClient';
import {
  handleClientEvent,
  hasSynced,
  startInformer,
  stopInformer,
} from '../../kube/client/informer';
import type { Connection, ConnectionFailure } from '../../kube/component-base/connection';
import { getSymptom, type Symptom } from '../../kube/component-base/dialErrors';
import { stampLine } from '../../kube/component-base/klog';
import type { NetworkReply } from '../../kube/component-base/networkRequests';
import { reportOutput } from '../../kube/component-base/program';
import { isLoopback } from '../../kube/component-base/sockets';
import type {
  ConnectionRequest,
  FailedCall,
  PodRequest,
  PodResponse,
} from '../../kube/contract/podMessages';
import { locateServers } from '../dial/endpoints';
import { lookUpDns } from '../dial/names';
import { getDialWorld } from '../dial/origin';
import { findCut } from '../dial/path';
import { findHost, isPoweredOn } from '../host/hostLookup';
import { formatWatchFailure } from '../host/informerLog';
import { isFirstBoot } from '../host/kubeletContext';
import type { KubeletState } from '../host/kubeletTypes';
import {
  EMPTY_CACHE,
  getNodeCache,
  readRules,
  readStoredServices,
  SERVICE_INFORMERS,
} from '../host/serviceCache';
import {
  type OpenRequest,
  PROXY_ID_PREFIX,
  type ProxyState,
  type RequestReason,
  type RequestRecord,
  type RequestResult,
  type SendRequestBody,
  type ServiceCache,
  TRAFFIC_ID,
} from '../host/serviceTypes';
import { copyProxy } from '../host/updates';
import { getServerName, toApiCall, toCredentials, toDirectReply } from './apiCalls';
import { formatIptablesSave } from './iptablesSave';
import { getClientAddress, type ProxyContext, routeRequest, toOrigin } from './routing';
import { type RecordBody, sendResult } from './traffic';

/**
 * The time that a client program takes to start (an assumption). It also
 * bounds the rate of a loop without `sleep`.
 */
const CLIENT_DELAY_MICROS = 20_000;
/** Linux gives up on a connection after six retransmissions (tcp_syn_retries). */
const MAX_TIMEOUT_MICROS = 127_000_000;

interface StartTimer extends Omit<SendRequestBody, 'type'> {
  readonly type: 'START_REQUEST';
  readonly id: string;
}

interface TimeoutTimer {
  readonly type: 'REQUEST_TIMEOUT';
  readonly id: string;
}

interface ResponseTimer {
  readonly type: 'RESPONSE_READY';
  readonly response: PodResponse;
}

/** Asks the node of a node port to pass a request on to the endpoint's node. */
interface RelayBody {
  readonly type: 'RELAY';
  readonly node: string;
  readonly request: PodRequest;
}

interface ApiCallPurpose extends Body {
  readonly id: string;
  readonly request: ConnectionRequest;
}

export const proxyComponent: Component<ProxyState> = {
  react: (state, event, entities, network) => {
    // Only the kernel calls this component, and every proxy has a host.
    const world = entities as NonNullable<typeof entities>;
    const host = findHost(world, event.to.slice(PROXY_ID_PREFIX.length)) as KubeletState;
    const ctx: ProxyContext = {
      now: event.at,
      event,
      self: event.to,
      state,
      effects: [],
      entities: world,
      network,
      host,
    };
    handleEvent(ctx);
    if (host.os !== undefined) writeLog(ctx, state);
    return [ctx.state, ctx.effects];
  },
};

function handleEvent(ctx: ProxyContext): void {
  const { host } = ctx;
  const body = ctx.event.body as
    | SendRequestBody
    | PodResponse
    | StartTimer
    | TimeoutTimer
    | ResponseTimer
    | RelayBody;
  if (followContainer(ctx)) return;
  if (isPoweredOn(host) && !ctx.state.isFrozen && ctx.state.boot !== host.machine.boots) start(ctx);
  if (body.type === 'SEND_REQUEST') acceptRequest(ctx, body);
  else if (body.type === 'START_REQUEST') startRequest(ctx, body);
  else if (body.type === 'REQUEST_TIMEOUT') timeOut(ctx, body.id);
  else if (!isPoweredOn(host)) return;
  else if (body.type === 'RESPONSE_READY') receiveResponse(ctx, body.response);
  else if (body.type === 'RELAY')
    ctx.effects.push({ kind: 'send', to: `kubelet/${body.node}`, body: body.request });
  else if (
    body.type === 'PodResponse' &&
    body.relayedFor !== undefined &&
    body.relayedFor !== ctx.self
  )
    ctx.effects.push({ kind: 'send', to: body.relayedFor, body });
  else if (body.type === 'PodResponse') receiveResponse(ctx, body);
  else for (const result of handleClientEvent(ctx)?.results ?? []) onApiResult(ctx, result);
}

/** On a kubeadm cluster, the rules stay as they are while the node's kube-proxy pod does not run. */
function followContainer(ctx: ProxyContext): boolean {
  const { type, settings } = ctx.event.body as { type: string; settings?: Partial<ProxyState> };
  const { boot, isFrozen, connection } = ctx.state;
  const { boots } = ctx.host.machine;
  // The rules are in the kernel's memory.
  if (type === 'FLUSH' || (isFrozen && boot !== 0 && boot !== boots))
    ctx.state = { ...ctx.state, initialCache: EMPTY_CACHE };
  if (type === 'FLUSH') return true;
  if (type === 'START' || type === 'RESUME') {
    ctx.state = { ...ctx.state, ...settings, isFrozen: false };
    if (boot === 0 && isFirstBoot({ state: ctx.host, now: ctx.now })) print(ctx, SYNCED_LINES);
    else start(ctx, ctx.state.initialCache);
    return true;
  }
  if (type !== 'STOP' && type !== 'PAUSE') return false;
  const rules = readRules(ctx.state, ctx.entities);
  for (const name of connection.informers.keys()) stopInformer(ctx, name);
  const initialCache = isPoweredOn(ctx.host) ? rules : EMPTY_CACHE;
  ctx.state = { ...ctx.state, isFrozen: true, boot: boots, initialCache };
  return true;
}

const SYNCED_LINES = ['service config', 'endpoint slice config'].map(
  (name) => `I shared_informer.go:356] "Caches are synced" controller="${name}"`,
);

function print({ self, state, now, effects }: ProxyContext, lines: readonly string[]): void {
  const log = lines.map((line) => stampLine(line, state.epoch + now));
  if (log.length > 0) effects.push(...reportOutput(self, { log }));
}

function writeLog(ctx: ProxyContext, before: ProxyState): void {
  const { state, effects } = ctx;
  const failures = effects.flatMap((effect) =>
    effect.kind === 'note' ? formatWatchFailure(state.connection, effect, state.serverAddress) : [],
  );
  const hasJustSynced =
    state.starts > 0 && !state.isFrozen && hasSynced(state) && !hasSynced(before);
  print(ctx, hasJustSynced ? SYNCED_LINES : failures);
}

/**
 * A real kube-proxy would have been watching all along, so this one starts from what etcd holds. A
 * host that has rebooted and not reached the API server since has no rules. A pod that starts
 * during the run has only the rules that its predecessor has `left`, until it has listed. One that
 * is woken by the start of an outage cannot list, and goes on from the version that its kubelet saw.
 */
function start(ctx: ProxyContext, left?: ServiceCache): void {
  const { machine, connection, status } = ctx.host;
  const hasRules =
    machine.boots === 1 ||
    status !== 'running' ||
    connection.informers.get('nodes')?.hasSynced === true;
  const isWoken = ctx.event.body.type === 'WAKE_UP' && ctx.state.boot === 0;
  const version = isWoken && hasRules && connection.informers.get('pods')?.version;
  for (const name of ctx.state.connection.informers.keys())
    ctx.effects.push({ kind: 'cancel', key: `relist/${name}` });
  ctx.state = {
    ...ctx.state,
    status: 'running',
    boot: machine.boots,
    connection: resetConnection(ctx.state.connection),
    starts: ctx.state.starts + Number(left !== undefined),
    initialCache: left ?? (hasRules ? readStoredServices(ctx.entities) : EMPTY_CACHE),
    affinities: {},
  };
  const { services, slices } = ctx.state.initialCache;
  for (const [name, options] of Object.entries(SERVICE_INFORMERS)) {
    const items = name === 'services' ? services : slices;
    startInformer(ctx, name, options, version ? { items, version } : undefined);
  }
}

function acceptRequest(ctx: ProxyContext, body: SendRequestBody): void {
  const sentCount = ctx.state.sentCount + 1;
  const id = `${ctx.host.spec.name}#${sentCount}`;
  const timer: StartTimer = extend(body, { type: 'START_REQUEST', id } as const);
  ctx.state = copyProxy(ctx.state, { sentCount });
  const { delay = 0 } = (body.request.kind === 'http' && body.request.client) || {};
  if (body.source.kind === 'load') startRequest(ctx, timer);
  else setProcessTimer(ctx, `request/${timer.id}`, CLIENT_DELAY_MICROS + delay, timer);
}

function startRequest(ctx: ProxyContext, { id, source, request, callback }: StartTimer): void {
  if (request.kind === 'hosts') return;
  if (request.kind === 'rules') {
    const body = formatIptablesSave(getNodeCache(ctx.state));
    if (callback) ctx.effects.push(sendResult(callback, { kind: 'response', status: 200, body }));
    return;
  }
  if (request.kind === 'resolve') {
    if (!('resolver' in source) || callback === undefined) return;
    const reply = lookUpDns(getDialWorld(ctx), toOrigin(ctx, source), request.name);
    if (source.kind === 'pod')
      addNote(ctx, 'resolved', { pod: source.pod, name: request.name, reply });
    ctx.effects.push(sendResult(callback, reply));
    return;
  }
  const route = routeRequest(ctx, source, request);
  const { connection } = route;
  const record: RequestRecord = {
    id,
    source: source.kind,
    client: source.kind === 'pod' ? source.pod : '',
    node: ctx.host.spec.name,
    service: source.kind === 'load' ? source.service : connection.service,
    address: `${connection.address || request.host}:${connection.port}`,
    destination: route.kind === 'forward' ? route.destination : null,
    sentAt: ctx.now,
    ...(source.kind === 'load' && source.weight > 1 && { weight: source.weight }),
    event: ctx.event.id,
    result: null,
  };
  const open: OpenRequest = {
    record,
    failure: connection.failure,
    ...(callback && { callback }),
  };
  ctx.state = copyProxy(ctx.state, { openRequests: ctx.state.openRequests.with(id, open) });
  if (route.kind === 'reply') {
    finishRequest(ctx, id, route.reply);
    return;
  }
  report(ctx, record);
  const timeout = Math.ceil(Math.min(request.timeout || MAX_TIMEOUT_MICROS, MAX_TIMEOUT_MICROS));
  const timer: TimeoutTimer = { type: 'REQUEST_TIMEOUT', id };
  setProcessTimer(ctx, `request/${id}`, timeout, timer);
  if (route.kind === 'apiserver') callApiServer(ctx, id, request, timeout, connection);
  if (route.kind !== 'forward') return;
  const { ip, port } = route.destination;
  const body: PodRequest = {
    type: 'PodRequest',
    id,
    clientAddress:
      source.kind === 'tunnel' && source.isFromLoopback
        ? '127.0.0.1'
        : getClientAddress(ctx, source),
    request: { ...request, host: ip, port },
    ...(source.kind === 'load' && { flow: source.flow }),
    ...(ctx.host.os && record.service === '' && isLoopback(request.host) && { isLoopback: true }),
  };
  const { node } = route.destination;
  // The detour through the node of a node port is simulated only if it matters.
  const needsRelay =
    connection.entry !== '' && findCut(getDialWorld(ctx), record.node, node) !== null;
  if (needsRelay) {
    const relay: RelayBody = { type: 'RELAY', node, request: { ...body, relayedFor: ctx.self } };
    ctx.effects.push({ kind: 'call', to: PROXY_ID_PREFIX + connection.entry, body: relay });
  } else ctx.effects.push({ kind: 'send', to: `kubelet/${node}`, body });
}

function callApiServer(
  ctx: ProxyContext,
  id: string,
  request: ConnectionRequest,
  timeout: number,
  connection: Connection,
): void {
  const purpose: ApiCallPurpose = { type: 'FOR_REQUEST', id, request };
  const server = {
    host: request.host,
    port: connection.port,
    isTls: true,
    serverName: '',
    authorities: null,
  };
  const located = locateServers(server, connection);
  if (request.kind === 'connect' || !request.isTls || request.client === undefined) {
    sendRequest(
      ctx,
      { method: 'GET', path: '/livez', credentials: null, endpoint: located, timeout, retries: 0 },
      purpose,
    );
    return;
  }
  const { client, userAgent } = request;
  const call = toApiCall({ ...request, timeout });
  const serverName = getServerName(request);
  if ('kind' in call) finishRequest(ctx, id, call);
  else if (!ctx.host.os && !client.isInsecure && !isManagedAuthority(client.authority)) {
    const error = `Get "${request.path}": tls: failed to verify certificate: x509: certificate signed by unknown authority`;
    finishRequest(ctx, id, toDirectReply(request, { code: 0, body: null, error }));
  } else {
    const endpoint: ApiEndpoint = {
      ...located,
      serverName,
      authorities: client.isInsecure ? null : parseCertificates(client.authority),
    };
    const agent = userAgent.replace(/\/.*/, '');
    sendRequest(ctx, { ...call, agent, endpoint, credentials: toCredentials(client) }, purpose);
  }
}

function onApiResult(ctx: ProxyContext, result: ApiResult): void {
  const { id, request } = result.what as ApiCallPurpose;
  if (result.code === 0 && !/connection refused$|x509/.test(result.error)) return;
  finishRequest(ctx, id, toApiServerReply(request, result));
}

function toApiServerReply(request: ConnectionRequest, result: ApiResult): NetworkReply {
  if (result.code === 0 && !result.error.includes('x509')) return { kind: 'refused' };
  if (request.kind === 'connect') return { kind: 'connected' };
  // net/http, Server.serve.
  const body = 'Client sent an HTTP request to an HTTPS server.\n';
  return request.isTls ? toDirectReply(request, result) : { kind: 'response', status: 400, body };
}

function receiveResponse(ctx: ProxyContext, response: PodResponse): void {
  const { id, reply, failure, failedCall, delay = 0 } = response;
  const open = ctx.state.openRequests.get(id);
  if (open === undefined) return;
  if (failure !== undefined) {
    // The client learns nothing, and waits for its timeout.
    const openRequests = ctx.state.openRequests.with(id, { ...open, failure });
    ctx.state = copyProxy(ctx.state, { openRequests });
  } else if (delay > 0) {
    const timer: ResponseTimer = { type: 'RESPONSE_READY', response: omitKey(response, 'delay') };
    setProcessTimer(ctx, `response/${id}`, delay, timer);
  } else finishRequest(ctx, id, reply, null, failedCall);
}

function timeOut(ctx: ProxyContext, id: string): void {
  const open = ctx.state.openRequests.get(id);
  if (open === undefined) return;
  const node = open.record.destination?.node;
  const wentOff = node !== undefined && !isPoweredOn(findHost(ctx.entities, node));
  finishRequest(
    ctx,
    id,
    { kind: 'timeout' },
    wentOff ? { reason: 'hostOff', machine: node } : null,
  );
}

function getReason(reply: NetworkReply, failure: ConnectionFailure | null): RequestReason {
  if (failure !== null) return failure.reason;
  if (reply.kind === 'timeout') return 'noResponse';
  if (reply.kind === 'refused') return 'notListening';
  if (reply.kind === 'unsimulated') return 'notSimulated';
  return reply.kind === 'response' && reply.status >= 500 ? 'serverError' : 'answered';
}

/** What `dial` has foreseen counts only if it has come true: a cut may have healed since. */
function confirmFailure({ failure }: OpenRequest, reply: NetworkReply): ConnectionFailure | null {
  const symptom = getSymptom({ failure });
  return symptom !== null && REPLY_KINDS[symptom] === reply.kind ? failure : null;
}

const REPLY_KINDS: Readonly<Record<Symptom, NetworkReply['kind']>> = {
  unknownName: 'nxdomain',
  dnsTimeout: 'timeout',
  timeout: 'timeout',
  refused: 'refused',
  notSimulated: 'unsimulated',
};

function finishRequest(
  ctx: ProxyContext,
  id: string,
  reply: NetworkReply,
  laterFailure: ConnectionFailure | null = null,
  failedCall?: FailedCall,
): void {
  const open = ctx.state.openRequests.get(id);
  if (open === undefined) return;
  ctx.state = copyProxy(ctx.state, { openRequests: ctx.state.openRequests.without(id) });
  ctx.effects.push({ kind: 'cancel', key: `request/${id}` });
  const status = reply.kind === 'response' ? reply.status : 0;
  const failure = laterFailure ?? confirmFailure(open, reply);
  const isAssumed =
    open.record.source === 'load' && reply.kind === 'unsimulated' && reply.isWebServer;
  const ownReason = isAssumed ? 'answered' : getReason(reply, failure);
  const reason = failedCall ? 'callFailed' : ownReason;
  const outcome: RequestResult['outcome'] =
    reply.kind === 'refused' || reply.kind === 'timeout'
      ? reply.kind
      : reason === 'answered'
        ? 'served'
        : 'error';
  const result = {
    outcome,
    reason,
    ...(failure && { failure }),
    ...(failedCall && { failedCall }),
    status,
    at: ctx.now,
  };
  const record = extend(open.record, { event: ctx.event.id, result });
  report(ctx, record);
  if (open.callback) ctx.effects.push(sendResult(open.callback, reply));
}

function report(ctx: ProxyContext, record: RequestRecord): void {
  addNote(ctx, record.result === null ? 'requestSent' : 'requestEnded', copyFields(record));
  const body: RecordBody = { type: 'RECORD', record };
  ctx.effects.push({ kind: 'call', to: TRAFFIC_ID, body });
}
