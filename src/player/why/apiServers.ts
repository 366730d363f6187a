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
import { findLogLine } from './logs';
import { findCuts } from './network';
import { describeProgram, suspectByError, suspectExpiry, suspectInputs } from './processChanges';
import type { Scope } from './scope';

export function checkApiServer(scope: Scope, entity: string): Finding | null {
  return scope.once(`server:${entity}`, () => {
    const state = scope.getState<ApiServerState>(entity) as ApiServerState;
    const process = checkProcess(scope, entity, () => checkStorage(scope, entity));
    // What follows from a lack of memory, such as a restart, says less than that.
    const memory = checkServerMemory(scope, entity);
    if (memory && !state.isServing) return memory;
    if (process) return process;
    const label = labelProcess(scope, entity);
    const storage = checkStorage(scope, entity);
    if (storage) return storage;
    const base = { id: `server:${entity}`, subject: entity };
    if (!state.isServing) return { ...base, text: WHY_TEXTS.starting(label) };
    const { unreachableReason } = state.options;
    if (unreachableReason === null || state.hosting) return null;
    const listSuspects = () => {
      const changes = suspectInputs(scope, entity);
      return { possible: changes };
    };
    return { ...base, text: WHY_TEXTS.rejectsClients(label), listSuspects };
  });
}

function checkStorage(scope: Scope, entity: string): Finding | null {
  const state = scope.getState<ApiServerState>(entity) as ApiServerState;
  const { entities } = scope.world;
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
  const isBlocked = endpoints.length > 0 && obstacles.every((found) => found.length > 0);
  if (!isBlocked && state.status === 'running' && canReadEtcd(state, entities)) return null;
  const line = findLogLine(scope, entity, (text) => text.includes('failed to connect to'));
  const [, address = '', reason] = /Addr: "([^"]*)".*desc = "(.*)/.exec(line?.quote ?? '') ?? [];
  const finding = {
    id: `storage:${entity}`,
    subject: entity,
    peer: endpoints[0] ?? 'etcd',
    text: WHY_TEXTS.noEtcd(labelProcess(scope, entity), address),
    ...line,
    ...(reason && { quote: reason.replace(/"$/, '') }),
  };
  const listSuspects = (): Suspects => {
    if (members.length === 0 && scope.kube?.controlPlane?.isBare)
      return { certain: [createStartSuspect(entity, BARE_MACHINE_TEXTS.etcdNotStarted())] };
    const programs = [entity, ...endpoints].map((id) => describeProgram(scope, id));
    const expired = /expired|bad certificate/.test(line?.quote ?? '')
      ? programs.flatMap((program) =>
          suspectExpiry(
            scope,
            program && {
              ...program,
              isInput: (path) => program.isInput(path) && path.includes('etcd'),
            },
          ),
        )
      : [];
    if (expired.length > 0) return { certain: expired };
    const changes = [entity, ...endpoints].flatMap((id) => suspectInputs(scope, id));
    return suspectByError(changes, line?.quote ?? '');
  };
  if (endpoints.length === 0 && removals.length > 0) return { ...finding, causes: removals };
  // A server that dials no member's client port would fail even if etcd were well.
  const isMisdirected = address !== '' && (endpoints.length === 0 || !address.endsWith(':2379'));
  if (isBlocked)
    return {
      ...finding,
      causes: collect(...obstacles.flat()),
      ...(isMisdirected && { listSuspects }),
    };
  if (line === undefined || state.hosting === undefined)
    return state.status === 'running' && state.isServing ? finding : null;
  // The log may be about a member that has come back since.
  const isStale =
    !isMisdirected &&
    reason?.includes('connection refused') &&
    isListening(scope, endpoints, address);
  if (isStale) return state.status === 'running' ? finding : null;
  return { ...finding, listSuspects };
}

function isListening(scope: Scope, members: readonly string[], address: string): boolean {
  const [host = '', port] = address.split(':');
  return members.some((member) => {
    const { containers = [], daemons = [] } =
      scope.getKubelet(member.replace(/.*\//, ''))?.os ?? {};
    const runner = [...containers, ...daemons].findLast(
      (it) => it.entity === member && !it.hasEnded,
    );
    return runner?.sockets?.some((socket) => accepts(socket, host, Number(port))) ?? true;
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
    if (findings.includes(null)) {
      const space = checkSpace(scope) ?? checkQuorum(scope);
      return space && { ...base, text: WHY_TEXTS.readOnly(), causes: [space] };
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
      return failure && isClient && failure.code < 500 ? { client, ...failure } : [];
    });
    const since = refusals.map(({ firstAt }) => firstAt).sort((a, b) => a - b)[1];
    if (since === undefined || (servedAt.get(server) ?? 0) > since) return null;
    // Any client that still gets through shows that the others have faults of their own.
    const clients = ['scheduler', 'controllers'].flatMap((kind) => listExpected(scope, kind));
    const others = [...clients, ...scope.listEntities('kubelet')].filter(
      (client) =>
        scope.getState<ApiServerState>(client)?.status === 'running' &&
        listServers(scope, client).includes(server) &&
        !refusals.some((refusal) => refusal.client === client),
    );
    if (others.length > refusals.length) return null;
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

/** The start of a message, up to where a log would escape it or print a time. */
export const getMessageCore = (message: string): string => message.replace(/["\d].*/s, '').trim();

/** The API servers that a client's requests can go to. */
export function listServers(scope: Scope, client: string): string[] {
  const { connection } = scope.getState<Partial<ConnectedState>>(client) ?? {};
  const { servers = [] } = connection?.endpoint ?? connection ?? {};
  const expected = listExpected(scope, 'apiserver');
  // A load balancer also leads to the servers that have joined since.
  return servers.length > 1 ? expected : servers.filter((server) => expected.includes(server));
}
