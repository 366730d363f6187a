import {
  type Ask,
  type Ending,
  isLasting,
  labelOfCall,
  nextOf,
  type Step,
  type Told,
} from '../../etcd/ctl/dialogues';
import { parseCtl } from '../../etcd/ctl/parseCtl';
import { hostOf, isProblem } from '../../etcd/ctl/types';
import { memberId } from '../../etcd/members';
import { DEADLINE_EXCEEDED, NOT_FOR_LEARNER } from '../../etcd/sim/errors';
import type { Operation, ResponseBody, RestoreBody } from '../../etcd/types';
import type { ClientBody, ClientTurn, Command, Question, Settled } from '../types';
import { endOwn, keepAlive, openWatch } from './running';
import {
  BACKOFF,
  begun,
  cancel,
  finish,
  isRetried,
  KILLED,
  nextNumber,
  outcomeOfError,
  sendLocal,
  sendRequest,
  wake,
} from './waiting';

/** Processes of etcdctl: their connections, retries and timeouts (clientv3). What each one asks is `ctl/dialogues.ts`. */

/** gRPC waits a second before it dials the same address again (backoff, BaseDelay). */
const REDIAL = 1_000_000;
const CONNECT = '/connect';

export function runCommand(
  turn: ClientTurn,
  { command, member, timeout: patience }: Extract<ClientBody, { type: 'ETCDCTL' }>,
): void {
  const call = parseCtl(command);
  // Lines are judged when a document or a link is read.
  if (isProblem(call)) return;
  const { client, event } = turn;
  const endpoints = call.endpoints.length > 0 ? call.endpoints : [`${member}:2379`];
  const hosts = endpoints.map(hostOf);
  const first = memberId(hosts[0] ?? member);
  if (call.does === 'keepAlive') {
    keepAlive(turn, { lease: call.id, to: first, endpoints: hosts });
    return;
  }
  if (call.does === 'request' && call.kv.op === 'watch') {
    const isRoaming = call.endpoints.length === 0;
    const request = { ...call.kv, needsLeader: true };
    openWatch(turn, { request, to: first, members: isRoaming ? client.members : hosts, isRoaming });
    return;
  }
  const [number, label] = [nextNumber(turn), labelOfCall(call)];
  const file = 'file' in call ? client.files.find(({ name }) => name === call.file) : undefined;
  const timeout = isLasting(call) ? null : (call.timeout ?? patience);
  client.waiting = [...client.waiting, begun(turn, { number, label, to: first })];
  goOn(turn, {
    number,
    label,
    call,
    shell: { endpoints, release: client.release, file: file?.store ?? null },
    timeout,
    deadline: timeout === null ? null : event.at + timeout,
    to: hosts.length > 1 ? '' : first,
    told: [],
    step: 'ask',
    asked: [],
    sent: 0,
    isExpired: false,
  });
}

function keep({ client }: ClientTurn, command: Command): void {
  client.commands = [...client.commands.filter(({ number }) => number !== command.number), command];
}

/** Runs a program until it has to wait, or ends. */
function goOn(turn: ClientTurn, before: Command, ...told: Told[]): void {
  const command = { ...before, told: [...before.told, ...told], asked: [] };
  const next = nextOf(command.call, command.shell, command.told);
  if (next.done) end(turn, command, next.value);
  else take(turn, command, next.value);
}

function take(turn: ClientTurn, command: Command, step: Step): void {
  const { client, event } = turn;
  const { number, to } = command;
  const endpoints = command.shell.endpoints.map(hostOf);
  switch (step.step) {
    case 'ask':
      begin(turn, command, step.asks, step.isAfresh === true);
      return;
    case 'restore': {
      const question = questionOf(turn, command, { kv: { op: 'connect' } });
      keep(turn, { ...command, step: 'restore', asked: [question] });
      const body: RestoreBody = { type: 'RESTORE', id: question.id, client: event.to, ...step.how };
      turn.effects.push({ kind: 'call', to: memberId(step.at), body });
      return;
    }
    case 'watch': {
      keep(turn, { ...command, step: 'watch' });
      const request = {
        op: 'watch',
        ...step.keys,
        startRev: step.from,
        prevKv: false,
        filters: [],
      } as const;
      openWatch(turn, { request, to, members: endpoints, command: number });
      return;
    }
    case 'hold':
      if (command.isExpired) goOn(turn, command, 'expired');
      else keep(turn, { ...command, step: 'hold' });
      return;
    case 'keepAlive': {
      const session = { command: number, until: event.at + step.ttl * 1_000_000 };
      keepAlive(turn, { lease: step.lease, to, endpoints, session });
      break;
    }
    case 'print':
      say(turn, command, 'ok', step.text);
      break;
    case 'save':
      client.files = [
        ...client.files.filter(({ name }) => name !== step.file),
        { name: step.file, store: step.store },
      ];
  }
  goOn(turn, command, null);
}

/** The first word of a command ends its operation; one that goes on has more to say. */
function say(
  turn: ClientTurn,
  { number, label, to }: Command,
  outcome: Settled,
  text: string,
  code?: string,
): void {
  const waiting = turn.client.waiting.find((one) => one.number === number);
  const one = waiting ?? begun(turn, { number: nextNumber(turn), label, to });
  finish(turn, { ...one, to: to || one.to }, outcome, text, code);
}

function end(turn: ClientTurn, command: Command, ending: Ending): void {
  const { client } = turn;
  client.commands = client.commands.filter(({ number }) => number !== command.number);
  endOwn(turn, command.number);
  if (ending === null && client.waiting.every(({ number }) => number !== command.number)) return;
  const { text = '', isError, answer, kv } = ending ?? {};
  const failure = kv === undefined ? 'failed' : outcomeOfError({ op: 'kv', kv }, text);
  say(turn, command, isError ? failure : 'ok', text, answer?.grpc);
}

function questionOf(
  { event }: ClientTurn,
  { number, sent }: Command,
  ask: Ask,
  position = 0,
): Question {
  const count = sent + position;
  const id = `${event.to}#${number}${count === 0 ? '' : `/${count}`}`;
  return { ...ask, id, since: event.at, isDialling: false, retries: 0, heard: null };
}

function begin(turn: ClientTurn, before: Command, asks: readonly Ask[], isAfresh: boolean): void {
  const { number, timeout, sent } = before;
  const now = turn.event.at;
  if (asks.length === 0) {
    goOn(turn, before, []);
    return;
  }
  const deadline = isAfresh && timeout !== null ? now + timeout : before.deadline;
  const asked = asks.map((ask, i) => questionOf(turn, before, ask, i));
  keep(turn, { ...before, step: 'ask', asked, deadline, sent: sent + asks.length });
  for (const { id } of asked) put(turn, id);
  const isLogin = asks[0]?.kv.op === 'authLogin' && (timeout !== null || isLasting(before.call));
  const left = isLogin ? before.call.dialTimeout : deadline && Math.max(0, deadline - now);
  if (left === null) turn.effects.push(cancel(`giveup/${number}`));
  else wake(turn, `giveup/${number}`, left, { type: 'GIVE_UP', number });
}

/** The command with the question of this id, if that is still open. */
function find({ client }: ClientTurn, id: string): readonly [Command, Question] | null {
  for (const command of client.commands) {
    const question = command.asked.find((one) => one.id === id && one.heard === null);
    if (question !== undefined) return [command, question];
  }
  return null;
}

function change(
  turn: ClientTurn,
  [command, question]: readonly [Command, Question],
  how: Partial<Question>,
  to = command.to,
): Command {
  const asked = command.asked.map((one) => (one === question ? { ...one, ...how } : one));
  const next = { ...command, asked, to };
  keep(turn, next);
  return next;
}

function operationOf({ kv, token }: Question): Operation {
  return { op: 'kv', kv, ...(token !== undefined && { token }) };
}

/** Sends a question where the command is connected. Where it is not, it dials all endpoints but `failed`, and takes the first that answers. */
function put(turn: ClientTurn, id: string, failed = ''): void {
  const found = find(turn, id);
  if (found === null) return;
  const [command, question] = found;
  const to = question.at === undefined ? command.to : memberId(hostOf(question.at));
  change(turn, found, { isDialling: to === '' });
  if (to !== '') {
    sendRequest(turn, to, id, operationOf(question), command.deadline);
    return;
  }
  for (const member of new Set(command.shell.endpoints.map((one) => memberId(hostOf(one)))))
    if (member !== failed) sendLocal(turn, member, `${id}${CONNECT}`, { op: 'connect' });
  wake(turn, `again/${id}`, REDIAL, { type: 'AGAIN', id });
}

export function askAgain(turn: ClientTurn, id: string): void {
  put(turn, id);
}

/** Whether another endpoint may be asked in the place of this one. */
function hasOthers([{ shell }, { at }]: readonly [Command, Question]): boolean {
  return at === undefined && shell.endpoints.length > 1;
}

function tryAgain(turn: ClientTurn, found: readonly [Command, Question], after: number): void {
  const [{ to }, { id, retries }] = found;
  change(turn, found, { retries: retries + 1 }, hasOthers(found) ? '' : to);
  if (hasOthers(found)) put(turn, id, to);
  else wake(turn, `again/${id}`, after, { type: 'AGAIN', id });
}

/** Nothing has reached a server, so anything may be sent again (WaitForReady). */
export function refuseCommand(turn: ClientTurn, id: string): void {
  const found = find(turn, id);
  if (found !== null) tryAgain(turn, found, REDIAL);
}

export function hearCommand(turn: ClientTurn, answer: ResponseBody): void {
  const isConnect = answer.id.endsWith(CONNECT);
  const found = find(turn, isConnect ? answer.id.slice(0, -CONNECT.length) : answer.id);
  if (found === null) return;
  const [command, question] = found;
  if (isConnect) {
    if (!question.isDialling || !answer.ok) return;
    turn.effects.push(cancel(`again/${question.id}`));
    change(turn, found, {}, turn.event.from);
    put(turn, question.id);
    return;
  }
  // Whoever waits for the server's own answer wants the first.
  const isPatient = command.timeout !== null || isLasting(command.call);
  const isMisplaced =
    answer.error === NOT_FOR_LEARNER.message &&
    hasOthers(found) &&
    question.retries < command.shell.endpoints.length;
  if (
    !answer.ok &&
    isPatient &&
    (isMisplaced || isRetried(operationOf(question), answer, question.retries))
  )
    tryAgain(turn, found, BACKOFF);
  else
    whenAnswered(
      turn,
      change(turn, found, { heard: { answer, took: turn.event.at - question.since } }),
    );
}

function whenAnswered(turn: ClientTurn, command: Command): void {
  const heard = command.asked.flatMap((one) => one.heard ?? []);
  if (heard.length === command.asked.length) goOn(turn, command, heard);
}

/** Whatever is still unanswered ends with an error of the client's own. */
function abandon(turn: ClientTurn, command: Command, error: string): Command {
  const asked = command.asked.map((one) => {
    const answer: ResponseBody = {
      type: 'Response',
      id: one.id,
      ok: false,
      value: null,
      revision: 0,
      error,
    };
    return { ...one, heard: one.heard ?? { answer, took: turn.event.at - one.since } };
  });
  return { ...command, asked };
}

export function giveUpCommand(turn: ClientTurn, number: number): void {
  const command = turn.client.commands.find((one) => one.number === number);
  if (command !== undefined) whenAnswered(turn, abandon(turn, command, DEADLINE_EXCEEDED));
}

/** What a command has watched has changed, or its lease is gone. */
export function wakeCommand(turn: ClientTurn, number: number, told: 'changed' | 'expired'): void {
  const command = turn.client.commands.find((one) => one.number === number);
  if (command === undefined) return;
  // Who still waits in the queue learns that its key is gone when its turn comes.
  if (told === 'expired' && command.step !== 'hold') keep(turn, { ...command, isExpired: true });
  else goOn(turn, command, told);
}

/** Interrupted, a command that waits for a lock or holds one takes its key away. */
export function endCommands(turn: ClientTurn, signal: 'KILL' | 'INT'): void {
  for (const command of turn.client.commands) {
    const { step, number, asked } = command;
    const kv = asked[0]?.kv;
    const hasSpoken = turn.client.waiting.every((one) => one.number !== number);
    if (signal === 'INT' && (step === 'watch' || step === 'hold'))
      goOn(turn, command, 'interrupted');
    else end(turn, command, hasSpoken ? null : { text: KILLED, isError: true, ...(kv && { kv }) });
  }
}
