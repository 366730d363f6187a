/** Checks the API servers, and their connection to etcd. */

import { BARE_MACHINE_TEXTS } from '../../explain/why/bareMachineTexts';
import { WHY_TEXTS } from '../../explain/why/texts';
import { canReadEtcd } from '../../sim/apiserver/server/health';
import type { ApiServerState } from '../../sim/apiserver/types';
import type { ConnectedState } from '../../sim/kube/client/apiClient';
import { accepts } from '../../sim/node/sockets';
import { checkServerMemory } from './apiLoad';
import { checkProcess, labelProcess, listExpected } from './components';
import { checkMember, checkQuorum, checkRemoval, checkSpace, listEtcdMembers } from './etcd';
import { collect, createStartSuspect, type Finding, isWrong, type Suspects } from './finding';
import { getNameFromId } from './ids';
import { findLogLine } from './logs';
import { findCuts } from './network';
import { describeProgram, suspectByError, suspectExpiry, suspectInputs } from './processChanges';
import type { Scope } from './scope';

export function checkApiServer(scope: Scope, entity: string): Finding | null {
  return scope.once(`server:${entity}`, () => {
    const state = scope.getState<ApiServerState>(entity) as ApiServerState;
    const process = checkProcess(scope, entity, () => checkStorage(scope, entity));
    // A lack of memory explains more than the restart that follows from it.
    const memory = checkServerMemory(scope, entity);
    if (memory && !state.isServing) return memory;
    if (process) return process;
    const label = labelProcess(scope, entity);
    const storage = checkStorage(scope, entity);
    if (storage) return storage;
    const base = { id: `server:${entity}`, subject: entity };
    if (!state.isServing) return { ...base, text: WHY_TEXTS.starting(label) };
    // A managed server's flags can make it unreachable. On a machine, `checkAdmittance` finds that.
    const { unreachableReason } = state.options;
    if (unreachableReason === null || state.hosting) return null;
    const listSuspects = () => ({ possible: suspectInputs(scope, entity) });
    return { ...base, text: WHY_TEXTS.rejectsClients(label), listSuspects };
  });
}

/** gRPC's log line for a failed connection. The groups are the address and the reason. */
const DIAL_ERROR = /Addr: "([^"]*)".*desc = "(.*)/;
const ETCD_CLIENT_PORT = 2379;
const FIRST_SERVER_ERROR_CODE = 500;

/** Checks that an API server can use etcd. */
function checkStorage(scope: Scope, entity: string): Finding | null {
  const state = scope.getState<ApiServerState>(entity) as ApiServerState;
  const isRunning = state.status === 'running';
  const members = listEtcdMembers(scope);
  const endpoints = state.etcd.endpoints.filter((member) => members.includes(member));
  const removals = collect(
    ...state.etcd.endpoints
      .filter((member) => !members.includes(member))
      .map((member) => checkRemoval(scope, member)),
  );
  // Without a quorum, it no longer matters which member a server dials.
  const obstacles = endpoints.map((member) =>
    collect(checkQuorum(scope) ?? checkMember(scope, member), ...findCuts(scope, entity, member)),
  );
  const areAllBlocked = endpoints.length > 0 && obstacles.every((found) => found.length > 0);
  if (!areAllBlocked && isRunning && canReadEtcd(state, scope.world.entities)) return null;

  const logLine = findLogLine(scope, entity, (text) => text.includes('failed to connect to'));
  const error = logLine?.quote ?? '';
  const [, address = '', reason] = DIAL_ERROR.exec(error) ?? [];
  const finding = {
    id: `storage:${entity}`,
    subject: entity,
    peer: endpoints[0] ?? 'etcd',
    text: WHY_TEXTS.noEtcd(labelProcess(scope, entity), address),
    ...logLine,
    ...(reason && { quote: reason.replace(/"$/, '') }),
  };
  const listSuspects = (): Suspects => {
    if (members.length === 0 && scope.kube?.controlPlane?.isBare)
      return { certain: [createStartSuspect(entity, BARE_MACHINE_TEXTS.etcdNotStarted())] };
    return suspectEtcdConnection(scope, [entity, ...endpoints], error);
  };
  if (endpoints.length === 0 && removals.length > 0) return { ...finding, causes: removals };
  // A server that dials no member's client port would fail even if etcd were well.
  const isMisdirected =
    address !== '' && (endpoints.length === 0 || !address.endsWith(`:${ETCD_CLIENT_PORT}`));
  if (areAllBlocked)
    return {
      ...finding,
      causes: collect(...obstacles.flat()),
      ...(isMisdirected && { listSuspects }),
    };
  // Without an error to go by, or with a managed server, the failure is taken to be temporary.
  if (logLine === undefined || state.hosting === undefined)
    return isRunning && state.isServing ? finding : null;
  // The log may be about a member that has come back since.
  const isStale =
    !isMisdirected &&
    reason?.includes('connection refused') &&
    isListening(scope, endpoints, address);
  if (isStale) return isRunning ? finding : null;
  return { ...finding, listSuspects };
}

/** `ends` are the API server and the members that it dials. */
function suspectEtcdConnection(scope: Scope, ends: readonly string[], error: string): Suspects {
  const suspectEtcdCertificates = (entity: string) => {
    const program = describeProgram(scope, entity);
    if (program === null) return [];
    const isInput = (path: string) => program.isInput(path) && path.includes('etcd');
    return suspectExpiry(scope, { ...program, isInput });
  };
  const expired = /expired|bad certificate/.test(error)
    ? ends.flatMap(suspectEtcdCertificates)
    : [];
  if (expired.length > 0) return { certain: expired };
  return suspectByError(
    ends.flatMap((entity) => suspectInputs(scope, entity)),
    error,
  );
}

/** Whether a member accepts connections at an address. One with unknown sockets is assumed to. */
function isListening(scope: Scope, members: readonly string[], address: string): boolean {
  const [host = '', port] = address.split(':');
  return members.some((member) => {
    const { containers = [], daemons = [] } = scope.getKubelet(getNameFromId(member))?.os ?? {};
    const etcdProcess = [...containers, ...daemons].findLast(
      (process) => process.entity === member && !process.hasEnded,
    );
    return etcdProcess?.sockets?.some((socket) => accepts(socket, host, Number(port))) ?? true;
  });
}

/** Returns a finding if no API server can store a change. */
export function checkApi(scope: Scope): Finding | null {
  return scope.once('api', () => {
    const servers = listExpected(scope, 'apiserver');
    const findings = servers.map(
      (server) => checkApiServer(scope, server) ?? checkAdmittance(scope, server),
    );
    const base = { id: 'api', subject: 'kubectl/kubectl' };
    if (servers.length === 0) return null;
    const hasWorkingServer = findings.includes(null);
    if (hasWorkingServer) {
      const cause = checkSpace(scope) ?? checkQuorum(scope);
      return cause && { ...base, text: WHY_TEXTS.readOnly(), causes: [cause] };
    }
    const causes = collect(...findings);
    return {
      ...base,
      text: causes.some(isWrong) ? WHY_TEXTS.noApi() : WHY_TEXTS.apiStarting(),
      causes,
    };
  });
}

/** Returns a finding if a server runs, but every component that dials it is turned away. */
export function checkAdmittance(scope: Scope, server: string): Finding | null {
  return scope.once(`admittance:${server}`, () => {
    const { failures, servedAt, settledAt } = scope.recent;
    const refusals = [...failures].flatMap(([client, byRequest]) => {
      const failure = [...byRequest.values()].findLast(({ at }) => at > settledAt);
      const isClient =
        !client.startsWith('kubectl/') && listServers(scope, client).includes(server);
      return failure && isClient && failure.code < FIRST_SERVER_ERROR_CODE
        ? { client, ...failure }
        : [];
    });
    // It takes two refused clients to suspect the server, and no success since the second refusal.
    const [, secondRefusalAt] = refusals.map(({ firstAt }) => firstAt).sort((a, b) => a - b);
    if (secondRefusalAt === undefined || (servedAt.get(server) ?? 0) > secondRefusalAt) return null;
    // If most clients are not refused, the refused ones have faults of their own.
    const clients = ['scheduler', 'controllers'].flatMap((kind) => listExpected(scope, kind));
    const unrefusedClients = [...clients, ...scope.listEntities('kubelet')].filter(
      (client) =>
        scope.getState<ApiServerState>(client)?.status === 'running' &&
        listServers(scope, client).includes(server) &&
        !refusals.some((refusal) => refusal.client === client),
    );
    if (unrefusedClients.length > refusals.length) return null;
    const { client, message } = refusals[0] as (typeof refusals)[number];
    const line = findLogLine(scope, client, (text) => text.includes(getMessageCore(message)));
    const listSuspects = (): Suspects => {
      const expired = /expired|Unauthorized/.test(message)
        ? suspectExpiry(scope, describeProgram(scope, server))
        : [];
      return expired.length > 0 ? { certain: expired } : { possible: suspectInputs(scope, server) };
    };
    const text = WHY_TEXTS.rejectsClients(labelProcess(scope, server));
    return {
      id: `server:${server}`,
      subject: server,
      text,
      evidence: line?.evidence,
      quote: message,
      listSuspects,
    };
  });
}

/** The start of a message, for finding it in a log, which escapes quotes and prints other numbers. */
export const getMessageCore = (message: string): string => message.replace(/["\d].*/s, '').trim();

/** The API servers that a client's requests can go to. */
export function listServers(scope: Scope, client: string): string[] {
  const { connection } = scope.getState<Partial<ConnectedState>>(client) ?? {};
  const { servers = [] } = connection?.endpoint ?? connection ?? {};
  const expected = listExpected(scope, 'apiserver');
  // A load balancer also leads to the servers that have joined since.
  return servers.length > 1 ? expected : servers.filter((server) => expected.includes(server));
}
