import { plainPut } from '../kv/apply';
import type { KvRequest, LocalRequest, Store } from '../kv/types';
import { hex, wordsOf } from '../kv/words';
import { plainRange, prefixInterval } from '../mvcc/keys';
import type { Interval, KeyValue, RangeRequest } from '../mvcc/types';
import { AUTH_NOT_ENABLED, PERMISSION_DENIED, ROOT_ROLE_MISSING } from '../sim/errors';
import type { Release, ResponseBody, RestoreBody } from '../types';
import {
  type AtEndpoint,
  type Printing,
  printAnswer,
  printFile,
  printHealth,
  printStatus,
} from './printAnswer';
import { clientUrl } from './printData';
import { type CtlCall, hostOf } from './types';

/**
 * What etcdctl does for each command (ctlv3/command, clientv3/concurrency). A program says its next step and is told what
 * came of it. Its client keeps only what it was told, and plays it again from the start (decision 025).
 */

export interface Ask {
  readonly kv: KvRequest | LocalRequest;
  readonly token?: string;
  /** An endpoint; absent = whichever lets it in first. */
  readonly at?: string;
}

export type Step =
  /** All at once. `isAfresh`: with a --command-timeout of its own. A login has --dial-timeout. */
  | { readonly step: 'ask'; readonly asks: readonly Ask[]; readonly isAfresh?: true }
  | {
      readonly step: 'restore';
      readonly at: string;
      readonly how: Omit<RestoreBody, 'type' | 'id' | 'client'>;
    }
  /** Waits for a change of these keys from a revision on. */
  | { readonly step: 'watch'; readonly keys: Interval; readonly from: number }
  /** Waits until its session ends. */
  | { readonly step: 'hold' }
  | { readonly step: 'keepAlive'; readonly lease: number; readonly ttl: number }
  | { readonly step: 'print'; readonly text: string }
  | { readonly step: 'save'; readonly file: string; readonly store: Store };

/** Answers in the order of the asks; what ends a wait; null after a step that waits for nothing. */
export type Told =
  | readonly Omit<AtEndpoint, 'endpoint'>[]
  | 'changed'
  | 'expired'
  | 'interrupted'
  | null;

/** How a command ends: with what it prints, or with an error and the answer that was one. null = without a word. */
export type Ending = {
  readonly text: string;
  readonly isError?: true;
  readonly answer?: ResponseBody;
  readonly kv?: Ask['kv'];
} | null;

/** Where a command is run. */
export interface Shell {
  readonly endpoints: readonly string[];
  readonly release: Release;
  /** The saved database that the command names, as it was when the command began. */
  readonly file: Store | null;
}

type Program<T = Ending> = Generator<Step, T, Told>;
type Context = Shell & Printing & { readonly token?: string };

/** Ends a program from within. */
class Failure {
  constructor(readonly ending: NonNullable<Ending>) {}
}

function fail(text: string, cause: Pick<NonNullable<Ending>, 'answer' | 'kv'> = {}): never {
  throw new Failure({ text, isError: true, ...cause });
}

/** The step that follows on everything that the program was told, or its end. */
export function nextOf(
  call: CtlCall,
  shell: Shell,
  told: readonly Told[],
): IteratorResult<Step, Ending> {
  const program = run(call, shell);
  try {
    let next = program.next();
    for (const each of told) next = program.next(each);
    return next;
  } catch (error) {
    if (error instanceof Failure) return { done: true, value: error.ending };
    throw error;
  }
}

/** Whether it goes on until somebody ends it; --command-timeout is for the others. */
export function isLasting({ does }: CtlCall): boolean {
  return does === 'lock' || does === 'elect' || does === 'observe';
}

/** A command in a few words, without its flags. */
export function labelOfCall(call: CtlCall): string {
  switch (call.does) {
    case 'request':
      return wordsOf(call.kv);
    case 'keepAlive':
      return `lease keep-alive ${hex(call.id)}`;
    case 'status':
    case 'health':
      return `endpoint ${call.does}`;
    case 'defrag':
      return 'defrag';
    case 'lock':
    case 'elect':
      return `${call.does} ${call.name} ${call.value}`.trim();
    case 'observe':
      return `elect --listen ${call.name}`;
    default:
      return `snapshot ${call.does === 'inspect' ? 'status' : call.does} ${call.file}`;
  }
}

function* run(call: CtlCall, shell: Shell): Program {
  const anonymous = { ...shell, format: call.format };
  if (call.does === 'inspect')
    return {
      text: printFile(
        shell.file ?? fail(`stat ${call.file}: no such file or directory`),
        anonymous,
      ),
    };
  if (call.does === 'restore') return yield* restore(call, shell);
  const context = { ...anonymous, ...(yield* logIn(call, anonymous)) };
  switch (call.does) {
    case 'request':
      if (call.lacksValue) fail('put command needs 1 argument and input from stdin or 2 arguments');
      return yield* request(call.kv, { ...context, valueOnly: call.valueOnly });
    case 'status':
    case 'health':
    case 'defrag':
      return yield* atEach(
        call.does,
        call.isCluster ? yield* everyMember(context) : shell.endpoints,
        context,
      );
    case 'lock':
    case 'elect':
      return yield* queue(call, context);
    case 'observe':
      return yield* observe(call.name, context);
    case 'save':
      return yield* save(call.file, context);
    default:
      return null;
  }
}

/** One request; its answer may be an error. */
function* attempt(
  kv: Ask['kv'],
  { token }: Context,
  more: Pick<Ask, 'at'> = {},
): Program<ResponseBody> {
  const [heard] = yield* askAll([{ kv, ...(token !== undefined && { token }), ...more }], false);
  return (heard as AtEndpoint).answer; // one for each ask
}

function* askAll(asks: readonly Ask[], isAfresh: boolean): Program<AtEndpoint[]> {
  const told = yield { step: 'ask', asks, ...(isAfresh && { isAfresh }) };
  if (told === null || typeof told === 'string') return fail('context canceled');
  return told.map((heard, i) => ({ ...heard, endpoint: asks[i]?.at ?? '' }));
}

/** One request that must succeed. */
function* ask(kv: Ask['kv'], context: Context, more: Pick<Ask, 'at'> = {}): Program<ResponseBody> {
  const answer = yield* attempt(kv, context, more);
  return answer.ok ? answer : fail(answer.error, { answer, kv });
}

/** With `--user` a login comes first; without authentication etcdctl goes on without one (clientv3 client.go, getToken). */
function* logIn({ user }: CtlCall, context: Context): Program<{ token?: string }> {
  if (user === null) return {};
  const { ok, error, response } = yield* attempt({ op: 'authLogin', ...user }, context);
  if (!ok && error !== AUTH_NOT_ENABLED.message) fail(error);
  return response?.op === 'authLogin' ? { token: response.token } : {};
}

function printed(answer: ResponseBody, kv: Ask['kv'], context: Context): string {
  // The request has been carried out all the same.
  return (
    printAnswer(answer, kv, context) ?? fail(`${context.format} not supported as output format`)
  );
}

function* request(asked: Ask['kv'], context: Context): Program {
  const isOld = context.release === '3.4';
  const kv = asked.op === 'members' ? { ...asked, isLinearizable: !isOld } : asked;
  if (kv.op === 'authStatus' && isOld) fail('etcdctl 3.4 has no auth status');
  if (kv.op === 'range' && kv.countOnly) {
    if (isOld) fail('unknown flag: --count-only');
    if (context.format !== 'fields') fail('--count-only is only for `--write-out=fields`');
  }
  if (context.valueOnly && context.format !== 'simple')
    fail('print-value-only is only for `--write-out=simple`');
  if (kv.op === 'authEnable') return { text: printed(yield* enableAuth(context), kv, context) };
  // It prints the alarms that there were.
  const alarms = kv.op === 'alarm' ? yield* ask({ op: 'alarms' }, context) : null;
  const answer = yield* ask(
    kv,
    context,
    kv.op === 'moveLeader' ? { at: yield* leaderAmong(context) } : {},
  );
  return { text: printed(alarms ?? answer, kv, context) };
}

/** Where root lacks its role, etcdctl makes and grants it (auth_command.go). */
function* enableAuth(context: Context): Program<ResponseBody> {
  const kv = { op: 'authEnable' } as const;
  const answer = yield* attempt(kv, context);
  if (answer.ok) return answer;
  if (answer.error !== ROOT_ROLE_MISSING.message) fail(answer.error, { answer, kv });
  yield* ask({ op: 'authRoleAdd', name: 'root' }, context);
  yield* ask({ op: 'authGrantRole', user: 'root', role: 'root' }, context);
  return yield* ask(kv, context);
}

function* leaderAmong(context: Context): Program<string> {
  for (const at of context.endpoints) {
    const { response, by } = yield* ask({ op: 'status' }, context, { at });
    if (response?.op === 'status' && response.leader === by?.member) return at;
  }
  return fail(`no leader endpoint given at [${context.endpoints.join(' ')}]`);
}

/** --cluster: the addresses of all who have told one. */
function* everyMember(context: Context): Program<string[]> {
  const { response, ok, error } = yield* attempt(
    { op: 'members', isLinearizable: context.release !== '3.4' },
    context,
  );
  if (!ok) fail(`failed to fetch endpoints from etcd cluster member list: ${error}`);
  const members = Object.entries(response?.op === 'members' ? response.members : {});
  return members.filter(([, { isStarted }]) => isStarted).map(([name]) => clientUrl(name));
}

function* atEach(
  does: 'status' | 'health' | 'defrag',
  endpoints: readonly string[],
  context: Context,
): Program {
  const { token } = context;
  const asks = (kv: Ask['kv'], among: readonly string[]) =>
    among.map((at) => ({ kv, at, ...(token !== undefined && { token }) }));
  if (does === 'health') {
    // Healthy is whoever can read a key linearizably, or knows by the log that it may not; in 3.5 also without an alarm.
    const read = yield* askAll(asks(plainRange({ key: 'health', end: '' }), endpoints), true);
    const found = read.map(({ endpoint, took, answer }) => ({
      endpoint,
      took,
      error: answer.error === PERMISSION_DENIED.message ? '' : answer.error,
    }));
    for (const one of context.release === '3.4' ? [] : found.filter(({ error }) => error === '')) {
      const [heard] = yield* askAll(asks({ op: 'alarms' }, [one.endpoint]), true);
      const response = heard?.answer.response;
      if (response?.op !== 'alarms') one.error = 'Unable to fetch the alarm list';
      else if (response.alarms.length > 0)
        one.error = `Active Alarm(s): ${response.alarms.map(({ type }) => `${type} `).join('')}`;
    }
    const text = printHealth(found, context);
    return found.every(({ error }) => error === '')
      ? { text }
      : fail(`${text}\nError: unhealthy cluster`);
  }
  const heard: AtEndpoint[] = [];
  for (const at of endpoints) heard.push(...(yield* askAll(asks({ op: does }, [at]), true)));
  const failed = heard.filter(({ answer }) => !answer.ok);
  const [only, more] = heard;
  // Of one endpoint the error alone is kept, as of every other command.
  if (only !== undefined && more === undefined && !only.answer.ok) fail(only.answer.error);
  const lines =
    does === 'status'
      ? [
          ...failed.map(
            ({ endpoint, answer }) =>
              `Failed to get the status of endpoint ${endpoint} (${answer.error})`,
          ),
          printStatus(heard, context),
        ]
      : heard.map(({ endpoint, answer }) =>
          answer.ok
            ? `Finished defragmenting etcd member[${endpoint}]`
            : `Failed to defragment etcd member[${endpoint}] (${answer.error})`,
        );
  const text = lines.join('\n').trimEnd();
  return failed.length === 0 ? { text: lines.join('\n') } : fail(text);
}

function* save(file: string, context: Context): Program {
  const { endpoints } = context;
  if (endpoints.length > 1)
    fail(`snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`);
  const { response } = yield* ask({ op: 'snapshot' }, context);
  if (response?.op === 'snapshot') yield { step: 'save', file, store: response.store };
  return { text: `Snapshot saved at ${file}` };
}

/** Names of the data directory that a member uses: etcd's default, and kubeadm's. */
const inUse = (name: string) => ['', `${name}.etcd`, '/var/lib/etcd'];

/** Needs no running etcd: it writes a directory on the member's machine. */
function* restore(call: Extract<CtlCall, { does: 'restore' }>, shell: Shell): Program {
  const { token, bump, directory } = call;
  if (bump > 0 && shell.release === '3.4') fail('unknown flag: --bump-revision');
  const at = call.name || hostOf(shell.endpoints[0] ?? '');
  const members = call.members.length > 0 || call.name !== '' ? call.members : [at];
  if (!members.includes(at))
    fail(`couldn't find local name "${at}" in the initial cluster configuration`);
  const store = shell.file ?? fail(`open ${call.file}: no such file or directory`);
  const beside = inUse(at).includes(directory) ? '' : directory;
  const told = yield { step: 'restore', at, how: { store, members, token, bump, beside } };
  const error = Array.isArray(told) ? told[0].answer.error : 'context canceled';
  if (error !== '') fail(error);
  const remark = `\nOrrery: ${at} keeps its old directory until it is stopped and started with --data-dir=${beside}`;
  return { text: `restored snapshot${beside === '' ? '' : remark}` };
}

function byCreation(name: string, sortOrder: 'ASCEND' | 'DESCEND', maxCreate = 0): RangeRequest {
  return {
    ...plainRange(prefixInterval(`${name}/`)),
    sortTarget: 'CREATE',
    sortOrder,
    limit: 1,
    maxCreate,
  };
}

function firstOf({ response }: ResponseBody): KeyValue | undefined {
  return response?.op === 'range' ? response.kvs[0] : undefined;
}

/**
 * A lock and an election are one queue: everybody puts a key with a lease of its own under the name, and waits for the
 * key before its own to go. Whoever has the oldest holds the lock, or leads.
 */
function* queue(
  { does, name, value, ttl }: Extract<CtlCall, { does: 'lock' | 'elect' }>,
  context: Context,
): Program {
  const { response } = yield* ask({ op: 'leaseGrant', id: 0, ttl }, context);
  if (response?.op !== 'leaseGrant') return null;
  const lease = response.id;
  yield { step: 'keepAlive', lease, ttl: response.ttl };
  const own = { key: `${name}/${hex(lease)}`, end: '' };
  const leave = { op: 'delete', ...own, prevKv: false } as const;
  const compare = [{ ...own, target: 'CREATE', result: 'EQUAL', value: 0 }] as const;
  const success = [{ ...plainPut(own.key, value), lease }];
  const { response: put } = yield* ask({ op: 'txn', compare, success, failure: [] }, context);
  for (;;) {
    const before = yield* ask(byCreation(name, 'DESCEND', (put?.rev ?? 0) - 1), context);
    const key = firstOf(before)?.key;
    if (key === undefined) break;
    const woken = yield { step: 'watch', keys: { key, end: '' }, from: before.revision + 1 };
    if (woken !== 'interrupted') continue;
    yield* ask(leave, context);
    fail('context canceled');
  }
  const expired = does === 'lock' ? 'session expired' : 'elect: session expired';
  const mine = yield* ask(plainRange(own), context);
  if (firstOf(mine) === undefined) fail(does === 'lock' ? 'mutex: session is expired' : expired);
  yield { step: 'print', text: printed(mine, plainRange(own), context) };
  if ((yield { step: 'hold' }) !== 'interrupted') fail(expired);
  yield* ask(leave, context);
  return null;
}

/** Prints each leader of an election as it comes. */
function* observe(name: string, context: Context): Program {
  const kv = byCreation(name, 'ASCEND');
  for (;;) {
    const answer = yield* ask(kv, context);
    const leader = firstOf(answer);
    if (leader !== undefined) yield { step: 'print', text: printed(answer, kv, context) };
    const keys = leader === undefined ? kv : { key: leader.key, end: '' };
    const woken = yield {
      step: 'watch',
      keys: { key: keys.key, end: keys.end },
      from: answer.revision + 1,
    };
    if (woken === 'interrupted') return null;
  }
}
