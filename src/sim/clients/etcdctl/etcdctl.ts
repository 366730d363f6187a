/**
 * Runs etcdctl processes: connections, retries and timeouts (clientv3). `getNextStep` decides which
 * requests each command sends.
 */

import { toMemberId } from '../../base/network/memberId';
import { isSamePath } from '../../control-plane/etcd/paths';
import type { RestoreBody } from '../../control-plane/etcd/types';
import { DEADLINE_EXCEEDED, NOT_FOR_LEARNER } from '../../kube/etcd-api/errors';
import type { Operation, ResponseBody } from '../../kube/etcd-api/messages';
import { getNamedMembers, parseCtl } from './ctl/parseCtl';
import { TABLE_NOT_SUPPORTED } from './ctl/printResponse';
import {
  type CtlExit,
  type CtlRequest,
  type CtlStep,
  type CtlStepResult,
  formatCtlCall,
  getNextStep,
  hasDeadline,
  isLongRunning,
  REJECTED_COMMAND_LABEL,
  resolveEndpoint,
} from './ctl/programs';
import { type CtlCall, type CtlProblem, isCtlProblem, problem } from './ctl/types';
import {
  allocateNumber,
  cancelTimer,
  createOperation,
  finishOperation,
  getErrorOutcome,
  KILLED,
  RETRY_BACKOFF_MICROS,
  sendLocal,
  sendRequest,
  setClientTimer,
  shouldRetry,
} from './operations';
import { endCommandStreams, openWatch, sendKeepAlive } from './streams';
import type {
  CallBody,
  ClientBody,
  ClientContext,
  ClientState,
  ClientWatch,
  CommandRequest,
  EtcdctlCommand,
  SettledOutcome,
} from './types';

export { relayOutput } from './terminalCalls';

/** The default of --command-timeout. */
const COMMAND_TIMEOUT_MICROS = 5_000_000;
/** gRPC waits one second before it redials an address (backoff, BaseDelay). */
const REDIAL_DELAY_MICROS = 1_000_000;
const CONNECT_ID_SUFFIX = '/connect';

export function runCommand(
  ctx: ClientContext,
  { command, member, timeout: defaultTimeout }: Extract<ClientBody, { type: 'ETCDCTL' }>,
): void {
  const { client } = ctx;
  const call = parseWithVariables(client, command, member);
  if (isCtlProblem(call)) {
    const fields = {
      number: allocateNumber(ctx),
      label: REJECTED_COMMAND_LABEL,
      to: toMemberId(member),
    };
    finishOperation(ctx, createOperation(ctx, fields), 'failed', `${call.problem}; ${call.fix}`);
    return;
  }
  if (call.exported !== undefined) client.exportedVariables = call.exported;
  startCall(ctx, call, member, defaultTimeout);
}

export function runTerminalCall(ctx: ClientContext, { call, member, callback }: CallBody): void {
  const { client, event } = ctx;
  const started = {
    call,
    callback,
    number: client.sent + 1,
    label: formatCtlCall(call),
    since: event.at,
  };
  client.terminalCalls = [...(client.terminalCalls ?? []), started];
  startCall(ctx, call, member, COMMAND_TIMEOUT_MICROS);
}

function startCall(
  ctx: ClientContext,
  call: CtlCall,
  member: string,
  defaultTimeout: number | null,
): void {
  const { client, event } = ctx;
  const endpoints = call.endpoints.length > 0 ? call.endpoints : [`${member}:2379`];
  const file =
    'file' in call ? client.files.find(({ name }) => isSamePath(name, call.file)) : undefined;
  const shell = {
    endpoints,
    localMember: member,
    ...(call.endpointMembers && { endpointMembers: call.endpointMembers }),
    release: call.release ?? client.release,
    file: file?.store ?? null,
  };
  const hosts = endpoints.map((endpoint) => resolveEndpoint(shell, endpoint));
  const first = toMemberId(hosts[0] ?? member);
  if (call.does === 'keepAlive') {
    sendKeepAlive(ctx, { lease: call.id, to: first, endpoints: hosts });
    return;
  }
  if (call.does === 'request' && call.kv.op === 'watch' && call.user === null) {
    openCommandWatch(ctx, call, hosts, { request: call.kv });
    return;
  }
  const [number, label] = [allocateNumber(ctx), formatCtlCall(call)];
  const timeout = isLongRunning(call) ? null : (call.timeout ?? defaultTimeout);
  client.waiting = [...client.waiting, createOperation(ctx, { number, label, to: first })];
  resumeCommand(ctx, {
    number,
    label,
    call,
    shell,
    timeout,
    deadline: timeout === null || !hasDeadline(call) ? null : event.at + timeout,
    to: hosts.length > 1 ? '' : first,
    completedStepResults: [],
    step: 'ask',
    sentRequests: [],
    sent: 0,
    isExpired: false,
  });
}

/** Opens the watch of `etcdctl watch`. Without endpoints, it may resume on any initial member. */
function openCommandWatch(
  ctx: ClientContext,
  { endpoints, format }: CtlCall,
  hosts: readonly string[],
  { request, ...options }: Pick<ClientWatch, 'request' | 'token'>,
  number?: number,
): void {
  const isRoaming = endpoints.length === 0;
  openWatch(
    ctx,
    {
      request: { ...request, needsLeader: true },
      to: toMemberId(hosts[0] ?? ''),
      members: isRoaming ? ctx.client.members : hosts,
      usesDefaultEndpoints: isRoaming,
      ...(format === 'table' && { printError: TABLE_NOT_SUPPORTED }),
      ...options,
    },
    number,
  );
}

/**
 * A command is validated when its scenario or link is read, but without the variables that earlier
 * commands export. The errors that those or a named release cause are found here.
 */
function parseWithVariables(
  client: ClientState,
  command: string,
  member: string,
): CtlCall | CtlProblem {
  const call = parseCtl(command, client.exportedVariables, client.release);
  if (isCtlProblem(call) || !command.includes('$')) return call;
  const written = parseCtl(command, {}, client.release);
  const known = [
    member,
    ...client.members,
    ...(isCtlProblem(written) ? [] : getNamedMembers(written)),
  ];
  const unknown = getNamedMembers(call).find((name) => name.includes('$') || !known.includes(name));
  if (unknown === undefined) return call;
  return unknown.includes('$')
    ? problem(`${unknown} is not set`, 'export it first, or write https://127.0.0.1:2379')
    : problem(
        `${unknown} is not one of the cluster's initial members`,
        `write one of ${client.members.join(', ')}`,
      );
}

function getEndpointMembers({ shell }: EtcdctlCommand): string[] {
  return shell.endpoints.map((endpoint) => resolveEndpoint(shell, endpoint));
}

function saveCommand({ client }: ClientContext, command: EtcdctlCommand): void {
  client.commands = [...client.commands.filter(({ number }) => number !== command.number), command];
}

/** Runs a command's program until it blocks or ends. */
function resumeCommand(
  ctx: ClientContext,
  before: EtcdctlCommand,
  ...results: CtlStepResult[]
): void {
  const command = {
    ...before,
    completedStepResults: [...before.completedStepResults, ...results],
    sentRequests: [],
  };
  const next = getNextStep(command.call, command.shell, command.completedStepResults);
  if (next.done) endCommand(ctx, command, next.value);
  else performStep(ctx, command, next.value);
}

function performStep(ctx: ClientContext, command: EtcdctlCommand, step: CtlStep): void {
  const { client, event } = ctx;
  const { number, to } = command;
  const endpoints = getEndpointMembers(command);
  switch (step.step) {
    case 'ask':
      sendStepRequests(ctx, command, step.asks, step.isAfresh === true);
      return;
    case 'restore': {
      const pending = createCommandRequest(ctx, command, { kv: { op: 'connect' } });
      saveCommand(ctx, { ...command, step: 'restore', sentRequests: [pending] });
      const body: RestoreBody = { type: 'RESTORE', id: pending.id, client: event.to, ...step.how };
      ctx.effects.push({ kind: 'call', to: toMemberId(step.at), body });
      return;
    }
    case 'watch': {
      saveCommand(ctx, { ...command, step: 'watch' });
      const request = {
        op: 'watch',
        ...step.keys,
        startRev: step.from,
        prevKv: false,
        filters: [],
      } as const;
      openWatch(ctx, { request, to, members: endpoints, command: number });
      return;
    }
    case 'stream': {
      const { step: _, ...options } = step;
      client.commands = client.commands.filter((other) => other.number !== number);
      client.waiting = client.waiting.filter((other) => other.number !== number);
      ctx.effects.push(cancelTimer(`giveup/${number}`));
      openCommandWatch(ctx, command.call, endpoints, options, number);
      return;
    }
    case 'sleep': {
      // The timeout starts after the delay.
      const deadline = command.deadline && command.deadline + step.micros;
      saveCommand(ctx, { ...command, step: 'sleep', deadline });
      setClientTimer(ctx, `giveup/${number}`, step.micros, { type: 'GIVE_UP', number });
      return;
    }
    case 'hold':
      if (command.isExpired) resumeCommand(ctx, command, 'expired');
      else saveCommand(ctx, { ...command, step: 'hold' });
      return;
    case 'keepAlive': {
      const session = { command: number, until: event.at + step.ttl * 1_000_000 };
      sendKeepAlive(ctx, { lease: step.lease, to, endpoints, session });
      break;
    }
    case 'print':
      reportOutput(ctx, command, 'ok', step.text);
      break;
    case 'save':
      client.files = [
        ...client.files.filter(({ name }) => !isSamePath(name, step.file)),
        { name: step.file, store: step.store },
      ];
  }
  resumeCommand(ctx, command, null);
}

/**
 * The first output of a command finishes its operation. Later output is recorded as a new
 * operation.
 */
function reportOutput(
  ctx: ClientContext,
  { number, label, to }: EtcdctlCommand,
  outcome: SettledOutcome,
  text: string,
  code?: string,
): void {
  const waiting = ctx.client.waiting.find((operation) => operation.number === number);
  const operation = waiting ?? createOperation(ctx, { number: allocateNumber(ctx), label, to });
  finishOperation(ctx, { ...operation, to: to || operation.to }, outcome, text, code);
}

function endCommand(ctx: ClientContext, command: EtcdctlCommand, exit: CtlExit): void {
  const { client } = ctx;
  client.commands = client.commands.filter(({ number }) => number !== command.number);
  endCommandStreams(ctx, command.number);
  if (exit === null && client.waiting.every(({ number }) => number !== command.number)) return;
  const { text = '', isError, answer, kv } = exit ?? {};
  const failure =
    kv === undefined ? 'failed' : getErrorOutcome({ op: 'kv', kv }, answer?.error ?? text);
  reportOutput(
    ctx,
    command,
    isError ? failure : 'ok',
    addTlsRemark(command.call, text),
    answer?.grpc,
  );
}

/** Output that is meant for a program stays as it is. */
function addTlsRemark(call: CtlCall, text: string): string {
  if (!call.usesTls || call.format === 'json' || 'valueOnly' in call) return text;
  const remark = 'Orrery: TLS is not simulated, so certificates are neither read nor checked';
  return text === '' ? remark : `${text}\n${remark}`;
}

function createCommandRequest(
  { event }: ClientContext,
  { number, sent }: EtcdctlCommand,
  request: CtlRequest,
  position = 0,
): CommandRequest {
  const count = sent + position;
  const id = `${event.to}#${number}${count === 0 ? '' : `/${count}`}`;
  return {
    ...request,
    id,
    since: event.at,
    isAwaitingConnection: false,
    retries: 0,
    lastResponse: null,
  };
}

function sendStepRequests(
  ctx: ClientContext,
  before: EtcdctlCommand,
  requests: readonly CtlRequest[],
  isAfresh: boolean,
): void {
  const { number, timeout, sent } = before;
  const now = ctx.event.at;
  if (requests.length === 0) {
    resumeCommand(ctx, before, []);
    return;
  }
  const deadline = isAfresh && timeout !== null ? now + timeout : before.deadline;
  const sentRequests = requests.map((request, i) => createCommandRequest(ctx, before, request, i));
  saveCommand(ctx, {
    ...before,
    step: 'ask',
    sentRequests,
    deadline,
    sent: sent + requests.length,
  });
  for (const { id } of sentRequests) dispatchRequest(ctx, id);
  const isLogin =
    requests[0]?.kv.op === 'authLogin' && (timeout !== null || isLongRunning(before.call));
  const remaining = isLogin ? before.call.dialTimeout : deadline && Math.max(0, deadline - now);
  if (remaining === null) ctx.effects.push(cancelTimer(`giveup/${number}`));
  else setClientTimer(ctx, `giveup/${number}`, remaining, { type: 'GIVE_UP', number });
}

/** Finds the unanswered request with this ID, and its command. */
function findOpenRequest(
  { client }: ClientContext,
  id: string,
): readonly [EtcdctlCommand, CommandRequest] | null {
  for (const command of client.commands) {
    const pending = command.sentRequests.find(
      (candidate) => candidate.id === id && candidate.lastResponse === null,
    );
    if (pending !== undefined) return [command, pending];
  }
  return null;
}

function updateRequest(
  ctx: ClientContext,
  [command, pending]: readonly [EtcdctlCommand, CommandRequest],
  changes: Partial<CommandRequest>,
  to = command.to,
): EtcdctlCommand {
  const sentRequests = command.sentRequests.map((other) =>
    other === pending ? { ...other, ...changes } : other,
  );
  const next = { ...command, sentRequests, to };
  saveCommand(ctx, next);
  return next;
}

function toOperation({ kv, token }: CommandRequest): Operation {
  return { op: 'kv', kv, ...(token !== undefined && { token }) };
}

/**
 * Sends a request over the command's connection. Without one, dials every endpoint except `failed`
 * and uses the first that responds.
 */
function dispatchRequest(ctx: ClientContext, id: string, failed = ''): void {
  const found = findOpenRequest(ctx, id);
  if (found === null) return;
  const [command, pending] = found;
  const to =
    pending.at === undefined ? command.to : toMemberId(resolveEndpoint(command.shell, pending.at));
  updateRequest(ctx, found, { isAwaitingConnection: to === '' });
  if (command.call.unreachableMembers?.some((name) => toMemberId(name) === to)) return;
  if (to !== '') {
    sendRequest(ctx, to, id, toOperation(pending), command.deadline);
    return;
  }
  for (const member of new Set(getEndpointMembers(command).map(toMemberId)))
    if (member !== failed) sendLocal(ctx, member, `${id}${CONNECT_ID_SUFFIX}`, { op: 'connect' });
  setClientTimer(ctx, `again/${id}`, REDIAL_DELAY_MICROS, { type: 'AGAIN', id });
}

export function resendCommandRequest(ctx: ClientContext, id: string): void {
  dispatchRequest(ctx, id);
}

/** Whether the request may fail over to another endpoint. */
function hasOtherEndpoints([{ shell }, { at }]: readonly [
  EtcdctlCommand,
  CommandRequest,
]): boolean {
  return at === undefined && shell.endpoints.length > 1;
}

function retryRequest(
  ctx: ClientContext,
  found: readonly [EtcdctlCommand, CommandRequest],
  after: number,
): void {
  const [{ to }, { id, retries }] = found;
  updateRequest(ctx, found, { retries: retries + 1 }, hasOtherEndpoints(found) ? '' : to);
  if (hasOtherEndpoints(found)) dispatchRequest(ctx, id, to);
  else setClientTimer(ctx, `again/${id}`, after, { type: 'AGAIN', id });
}

/** The request never reached a server, so any request may be resent (WaitForReady). */
export function handleConnectionRefused(ctx: ClientContext, id: string): void {
  const found = findOpenRequest(ctx, id);
  if (found !== null) retryRequest(ctx, found, REDIAL_DELAY_MICROS);
}

export function handleCommandResponse(ctx: ClientContext, answer: ResponseBody): void {
  const isConnect = answer.id.endsWith(CONNECT_ID_SUFFIX);
  const found = findOpenRequest(
    ctx,
    isConnect ? answer.id.slice(0, -CONNECT_ID_SUFFIX.length) : answer.id,
  );
  if (found === null) return;
  const [command, pending] = found;
  if (isConnect) {
    if (!pending.isAwaitingConnection || !answer.ok) return;
    ctx.effects.push(cancelTimer(`again/${pending.id}`));
    updateRequest(ctx, found, {}, ctx.event.from);
    dispatchRequest(ctx, pending.id);
    return;
  }
  // A command that has no timeout and is not long-running takes the server's first response without
  // retrying.
  const mayRetry = command.timeout !== null || isLongRunning(command.call);
  const wasRejectedByLearner =
    answer.error === NOT_FOR_LEARNER.message &&
    hasOtherEndpoints(found) &&
    pending.retries < command.shell.endpoints.length;
  if (
    !answer.ok &&
    mayRetry &&
    (wasRejectedByLearner || shouldRetry(toOperation(pending), answer, pending.retries))
  )
    retryRequest(ctx, found, RETRY_BACKOFF_MICROS);
  else
    resumeIfAnswered(
      ctx,
      updateRequest(ctx, found, { lastResponse: { answer, took: ctx.event.at - pending.since } }),
    );
}

function resumeIfAnswered(ctx: ClientContext, command: EtcdctlCommand): void {
  const responses = command.sentRequests.flatMap((pending) => pending.lastResponse ?? []);
  if (responses.length === command.sentRequests.length) resumeCommand(ctx, command, responses);
}

/** Fails all unanswered requests with a client-side error. */
function failOpenRequests(
  ctx: ClientContext,
  command: EtcdctlCommand,
  error: string,
): EtcdctlCommand {
  const sentRequests = command.sentRequests.map((pending) => {
    const answer: ResponseBody = {
      type: 'Response',
      id: pending.id,
      ok: false,
      value: null,
      revision: 0,
      error,
    };
    return {
      ...pending,
      lastResponse: pending.lastResponse ?? { answer, took: ctx.event.at - pending.since },
    };
  });
  return { ...command, sentRequests };
}

export function handleCommandTimeout(ctx: ClientContext, number: number): void {
  const command = ctx.client.commands.find((candidate) => candidate.number === number);
  if (command !== undefined)
    resumeIfAnswered(ctx, failOpenRequests(ctx, command, DEADLINE_EXCEEDED));
}

/** Resumes a command because its watched key changed or its lease expired. */
export function wakeCommand(
  ctx: ClientContext,
  number: number,
  reason: 'changed' | 'expired',
): void {
  const command = ctx.client.commands.find((candidate) => candidate.number === number);
  if (command === undefined) return;
  // A command still queued for a lock learns that its key is gone only when its turn comes.
  if (reason === 'expired' && command.step !== 'hold')
    saveCommand(ctx, { ...command, isExpired: true });
  else resumeCommand(ctx, command, reason);
}

/** Ends all commands. On INT, a command that holds or waits for a lock deletes its key first. */
export function endCommands(ctx: ClientContext, signal: 'KILL' | 'INT'): void {
  for (const command of ctx.client.commands) {
    const { step, number, sentRequests } = command;
    const kv = sentRequests[0]?.kv;
    const hasPrinted = ctx.client.waiting.every((operation) => operation.number !== number);
    if (signal === 'INT' && (step === 'watch' || step === 'hold'))
      resumeCommand(ctx, command, 'interrupted');
    else
      endCommand(
        ctx,
        command,
        hasPrinted ? null : { text: KILLED, isError: true, ...(kv && { kv }) },
      );
  }
}
