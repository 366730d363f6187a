/**
 * Each etcdctl command as a generator (ctlv3/command, clientv3/concurrency). A program yields its
 * next step and receives the result. The client stores only the results and replays the program
 * from the start, so its state stays plain data.
 */

import { createPutRequest } from '../../../control-plane/etcd/kv/apply';
import { isDefaultDataDir } from '../../../control-plane/etcd/paths';
import type { RestoreBody } from '../../../control-plane/etcd/types';
import { splitUrls } from '../../../kube/config/etcdUrls';
import { isControlPlaneName } from '../../../kube/config/topology';
import {
  AUTH_NOT_ENABLED,
  BAD_TRANSFEREE,
  formatRpcError,
  LEASE_NOT_FOUND,
  MEMBER_NOT_FOUND,
  PERMISSION_DENIED,
  ROOT_ROLE_MISSING,
} from '../../../kube/etcd-api/errors';
import { formatKvRequest, toLeaseHex } from '../../../kube/etcd-api/formatRequest';
import { createRangeRequest, toPrefixInterval } from '../../../kube/etcd-api/keys';
import type { ResponseBody } from '../../../kube/etcd-api/messages';
import {
  type EtcdRelease,
  formatEtcdVersion,
  formatStorageVersion,
  hasEtcdChange,
} from '../../../kube/etcd-api/release';
import type { KvRequest, KvStore, LocalRequest } from '../../../kube/etcd-api/requests';
import type { KeyInterval, KeyValue, RangeRequest } from '../../../kube/etcd-api/types';
import { PUT_ARGUMENTS_ERROR } from './commands';
import { getClientUrl, lacksAlarmHeader, toMemberList } from './printData';
import {
  type EndpointResponse,
  formatElapsedTime,
  type PrintOptions,
  printHealth,
  printResponse,
  printSnapshotStatus,
  printStatus,
} from './printResponse';
import { formatRangeDeleteWarning } from './rangeDelete';
import { type CtlCall, isLoopback, parseMemberAddress } from './types';

export interface CtlRequest {
  readonly kv: KvRequest | LocalRequest;
  readonly token?: string;
  /** The endpoint to use; if absent, the first one that accepts a connection. */
  readonly at?: string;
}

export type CtlStep =
  /**
   * Sends all requests at once. With `isAfresh` they get a new --command-timeout. A login uses
   * --dial-timeout.
   */
  | { readonly step: 'ask'; readonly asks: readonly CtlRequest[]; readonly isAfresh?: true }
  | {
      readonly step: 'restore';
      readonly at: string;
      readonly how: Omit<RestoreBody, 'type' | 'id' | 'client'>;
    }
  /** Waits for a change to these keys at or after a revision. */
  | { readonly step: 'watch'; readonly keys: KeyInterval; readonly from: number }
  /** Ends the command and leaves a watch open in its place. */
  | {
      readonly step: 'stream';
      readonly request: Extract<LocalRequest, { op: 'watch' }>;
      readonly token?: string;
    }
  | { readonly step: 'sleep'; readonly micros: number }
  /** Waits until the command's session ends. */
  | { readonly step: 'hold' }
  | { readonly step: 'keepAlive'; readonly lease: number; readonly ttl: number }
  | { readonly step: 'print'; readonly text: string }
  | { readonly step: 'save'; readonly file: string; readonly store: KvStore };

/**
 * A step's result: the responses in request order, the reason why a wait ended, or null for a step
 * that does not block.
 */
export type CtlStepResult =
  | readonly Omit<EndpointResponse, 'endpoint'>[]
  | 'changed'
  | 'expired'
  | 'interrupted'
  | null;

/**
 * How a command exits: with its output, or with an error and the response that caused it. Null
 * means no output.
 */
export type CtlExit = {
  readonly text: string;
  readonly isError?: true;
  readonly answer?: ResponseBody;
  readonly kv?: CtlRequest['kv'];
} | null;

/** The environment in which a command runs. */
export interface CtlEnvironment {
  readonly endpoints: readonly string[];
  /** The member whose host the command runs on, or talks to by default. */
  readonly localMember?: string;
  readonly endpointMembers?: CtlCall['endpointMembers'] | undefined;
  readonly release: EtcdRelease;
  /** The snapshot file that the command names, as it was when the command started. */
  readonly file: KvStore | null;
}

/** Returns the member that listens at an endpoint. */
export function resolveEndpoint(
  { localMember, endpointMembers = {} }: CtlEnvironment,
  endpoint: string,
): string {
  const dialed = Object.hasOwn(endpointMembers, endpoint) && endpointMembers[endpoint];
  if (dialed) return dialed;
  return localMember !== undefined && isLoopback(endpoint)
    ? localMember
    : parseMemberAddress(endpoint, localMember ?? '');
}

type Program<T = CtlExit> = Generator<CtlStep, T, CtlStepResult>;
type ProgramContext = CtlEnvironment & PrintOptions & { readonly token?: string };

/** Thrown to end a program with an error. */
class ProgramFailure {
  constructor(readonly exit: NonNullable<CtlExit>) {}
}

function fail(text: string, cause: Pick<NonNullable<CtlExit>, 'answer' | 'kv'> = {}): never {
  throw new ProgramFailure({ text, isError: true, ...cause });
}

/** Replays a program with the results so far, and returns its next step or its exit. */
export function getNextStep(
  call: CtlCall,
  environment: CtlEnvironment,
  results: readonly CtlStepResult[],
): IteratorResult<CtlStep, CtlExit> {
  const program = runProgram(call, environment);
  try {
    let next = program.next();
    for (const result of results) next = program.next(result);
    return next;
  } catch (error) {
    if (!(error instanceof ProgramFailure)) throw error;
    const text = formatRangeDeleteWarning(call, environment.release) + error.exit.text;
    return { done: true, value: { ...error.exit, text } };
  }
}

/**
 * Whether a command runs until it is interrupted. --command-timeout does not apply to such
 * commands.
 */
export function isLongRunning({ does }: CtlCall): boolean {
  return does === 'lock' || does === 'elect' || does === 'observe';
}

/**
 * Whether --command-timeout limits the command. The others wait for the server.
 */
export function hasDeadline(call: CtlCall): boolean {
  if (call.does !== 'request') return true;
  return !/^(txn|lease(KeepAlive|TTL|s)|auth(User|Role|Grant|Revoke))/.test(call.kv.op);
}

/** The label of a command that its environment variables make invalid. */
export const REJECTED_COMMAND_LABEL = 'etcdctl';

/** Formats a command briefly, without its flags. */
export function formatCtlCall(call: CtlCall): string {
  switch (call.does) {
    case 'request':
      return formatKvRequest(call.kv);
    case 'keepAlive':
      return `lease keep-alive ${toLeaseHex(call.id)}`;
    case 'status':
    case 'health':
      return `endpoint ${call.does}`;
    case 'defrag':
    case 'export':
    case 'version':
      return call.does;
    case 'lock':
    case 'elect':
      return `${call.does} ${call.name} ${call.value}`.trim();
    case 'observe':
      return `elect --listen ${call.name}`;
    default:
      return `snapshot ${call.does === 'inspect' ? 'status' : call.does} ${call.file}`;
  }
}

function* runProgram(call: CtlCall, environment: CtlEnvironment): Program {
  if (call.does === 'export') return { text: '' };
  const anonymous = { ...environment, format: call.format, isHex: call.isHex };
  if (call.does === 'version') {
    const version = formatEtcdVersion(environment.release);
    return {
      text: `${call.program} version: ${version}\nAPI version: ${version.split('.', 2).join('.')}`,
    };
  }
  if (call.does === 'request') checkRequestCall(call, anonymous);
  if (call.does === 'inspect')
    return {
      text: printSnapshotStatus(
        environment.file ?? fail(`stat ${call.file}: no such file or directory`),
        anonymous,
      ),
    };
  if (call.does === 'restore') return yield* restoreSnapshot(call, environment);
  const context = { ...anonymous, ...(yield* logIn(call, anonymous)) };
  switch (call.does) {
    case 'request':
      return yield* runRequestCall(call, { ...context, valueOnly: call.valueOnly });
    case 'status':
    case 'health':
    case 'defrag':
      return yield* runOnEndpoints(
        call.does,
        call.isCluster ? yield* listMemberEndpoints(context) : environment.endpoints,
        context,
      );
    case 'lock':
    case 'elect':
      return yield* runLockOrElect(call, context);
    case 'observe':
      return yield* observeElection(call.name, context);
    case 'save':
      return yield* saveSnapshot(call.file, context);
    default:
      return null;
  }
}

/** Sends one request and returns its response, which may be an error. */
function* tryRequest(
  kv: CtlRequest['kv'],
  { token }: ProgramContext,
  options: Pick<CtlRequest, 'at'> = {},
): Program<ResponseBody> {
  const [result] = yield* sendAll(
    [{ kv, ...(token !== undefined && { token }), ...options }],
    false,
  );
  return (result as EndpointResponse).answer; // one result per request
}

function* sendAll(requests: readonly CtlRequest[], isAfresh: boolean): Program<EndpointResponse[]> {
  const results = yield { step: 'ask', asks: requests, ...(isAfresh && { isAfresh }) };
  if (results === null || typeof results === 'string') return fail('context canceled');
  return results.map((result, i) => ({ ...result, endpoint: requests[i]?.at ?? '' }));
}

/** Sends one request and ends the program if it fails. */
function* requestOrFail(
  kv: CtlRequest['kv'],
  context: ProgramContext,
  options: Pick<CtlRequest, 'at'> = {},
): Program<ResponseBody> {
  const answer = yield* tryRequest(kv, context, options);
  return answer.ok ? answer : fail(formatError(answer, kv), { answer, kv });
}

/**
 * Returns an error with the text that etcdctl puts around it. The client
 * strips gRPC's prefix only from the errors that it knows (rpctypes/error.go).
 */
function formatError({ error, grpc }: ResponseBody, kv: CtlRequest['kv']): string {
  const isKnown =
    grpc === undefined || error.startsWith('etcdserver: ') || error.startsWith('rpc error');
  const text = isKnown ? error : formatRpcError({ grpc, message: error });
  if (kv.op === 'leaseGrant') return `failed to grant lease (${text})`;
  if (kv.op === 'leaseRevoke') return `failed to revoke lease (${text})`;
  // A name such as e2 is also a hexadecimal number.
  const isName =
    'member' in kv &&
    kv.member.startsWith('00000000') &&
    [MEMBER_NOT_FOUND, BAD_TRANSFEREE].some(({ message }) => message === error);
  return isName ? `${text}\nOrrery: write the ID that member list prints, not a name` : text;
}

/**
 * Logs in if `--user` is given. If authentication is disabled, etcdctl continues without a token
 * (clientv3 client.go, getToken).
 */
function* logIn({ user }: CtlCall, context: ProgramContext): Program<{ token?: string }> {
  if (user === null) return {};
  const { ok, error, response } = yield* tryRequest({ op: 'authLogin', ...user }, context);
  if (!ok && error !== AUTH_NOT_ENABLED.message) fail(error);
  return response?.op === 'authLogin' ? { token: response.token } : {};
}

const VALUE_ONLY_ERROR = 'print-value-only is only for `--write-out=simple`';

function printOrFail(answer: ResponseBody, kv: CtlRequest['kv'], context: ProgramContext): string {
  // An unsupported format fails only now, after the request has been executed.
  if (context.valueOnly && context.format !== 'simple') fail(VALUE_ONLY_ERROR);
  if (context.format === 'fields' && lacksAlarmHeader(kv, context.release))
    fail('panic: runtime error: invalid memory address or nil pointer dereference');
  return (
    printResponse(answer, kv, context) ?? fail(`${context.format} not supported as output format`)
  );
}

type RequestCall = Extract<CtlCall, { does: 'request' }>;

/** Rejects what the command's release or output format does not allow. */
function checkRequestCall(
  { kv, lacksValue }: RequestCall,
  { release, format }: ProgramContext,
): void {
  const hasAdditions = hasEtcdChange(release, 'etcdCtlAdditions');
  if (lacksValue) fail(PUT_ARGUMENTS_ERROR);
  if (kv.op === 'authStatus' && !hasAdditions) fail('etcdctl 3.4 has no auth status');
  if (kv.op === 'range' && kv.countOnly) {
    if (!hasAdditions) fail('unknown flag: --count-only');
    if (format !== 'fields') fail('--count-only is only for `--write-out=fields`');
  }
}

const TXN_PROMPTS =
  'compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\n';
const RANGE_DELETE_DELAY_MICROS = 2_000_000;

function* runRequestCall(call: RequestCall, context: ProgramContext): Program {
  const { kv, longLeaseId, inputProblem } = call;
  if (inputProblem !== undefined) fail(`${inputProblem.problem}\nOrrery: ${inputProblem.fix}`);
  if (kv.op === 'watch') {
    yield {
      step: 'stream',
      request: kv,
      ...(context.token !== undefined && { token: context.token }),
    };
    return null;
  }
  const prompts = call.isInteractive ? TXN_PROMPTS : '';
  const preface = formatRangeDeleteWarning(call, context.release) + prompts;
  if (call.implicitRanges && hasEtcdChange(context.release, 'etcdRangeDeleteDelay'))
    yield { step: 'sleep', micros: call.implicitRanges.length * RANGE_DELETE_DELAY_MICROS };
  const { text } = yield* runRequest(kv, context);
  if (longLeaseId === undefined) return { text: `${preface}${text}` };
  // The response has the ID rounded to a number.
  const [exact, rounded] = [BigInt(longLeaseId), Number(longLeaseId)];
  const toHex = (id: bigint | number) => id.toString(16).padStart(16, '0');
  return { text: text.replace(toHex(rounded), toHex(exact)).replace(String(rounded), longLeaseId) };
}

function* runRequest(
  original: CtlRequest['kv'],
  context: ProgramContext,
): Program<{ text: string }> {
  const isLocalList =
    original.op === 'members' && !hasEtcdChange(context.release, 'etcdLinearizableMemberList');
  const kv = isLocalList ? { ...original, isLinearizable: false } : original;
  if (kv.op === 'authEnable') return { text: printOrFail(yield* enableAuth(context), kv, context) };
  // `alarm disarm` prints the alarms that were active.
  const alarms = kv.op === 'alarm' ? yield* requestOrFail({ op: 'alarms' }, context) : null;
  const answer = yield* requestOrFail(
    kv,
    context,
    kv.op === 'moveLeader' ? { at: yield* findLeaderEndpoint(context) } : {},
  );
  // The server answers an unknown lease with a TTL of 0 (clientv3 lease.go, KeepAliveOnce).
  if (answer.response?.op === 'leaseKeepAlive' && answer.response.ttl <= 0)
    fail(LEASE_NOT_FOUND.message, { answer: { ...answer, grpc: LEASE_NOT_FOUND.grpc } });
  return { text: printOrFail(alarms ?? answer, kv, context) };
}

/** If the root user lacks the root role, etcdctl creates and grants it (auth_command.go). */
function* enableAuth(context: ProgramContext): Program<ResponseBody> {
  const kv = { op: 'authEnable' } as const;
  const answer = yield* tryRequest(kv, context);
  if (answer.ok) return answer;
  if (answer.error !== ROOT_ROLE_MISSING.message) fail(answer.error, { answer, kv });
  yield* requestOrFail({ op: 'authRoleAdd', name: 'root' }, context);
  yield* requestOrFail({ op: 'authGrantRole', user: 'root', role: 'root' }, context);
  return yield* requestOrFail(kv, context);
}

function* findLeaderEndpoint(context: ProgramContext): Program<string> {
  for (const at of context.endpoints) {
    const { response, by } = yield* requestOrFail({ op: 'status' }, context, { at });
    if (response?.op === 'status' && response.leader === by?.member) return at;
  }
  return fail(`no leader endpoint given at [${context.endpoints.join(' ')}]`);
}

/** For --cluster: returns the client URLs of all members that have published one. */
function* listMemberEndpoints(context: ProgramContext): Program<string[]> {
  const { response, ok, error } = yield* tryRequest(
    { op: 'members', isLinearizable: hasEtcdChange(context.release, 'etcdLinearizableMemberList') },
    context,
  );
  if (!ok) fail(`failed to fetch endpoints from etcd cluster member list: ${error}`);
  const members = Object.entries(response?.op === 'members' ? response.members : {});
  if (members.every(([, { announced }]) => announced))
    return toMemberList(Object.fromEntries(members)).flatMap(({ client }) => splitUrls(client));
  return members
    .filter(([, { isStarted }]) => isStarted)
    .flatMap(([name, { address, announced }]) => {
      if (announced) return splitUrls(announced.client);
      return address && !isControlPlaneName(name) ? `https://${name}:2379` : getClientUrl(name);
    });
}

function* runOnEndpoints(
  command: 'status' | 'health' | 'defrag',
  endpoints: readonly string[],
  context: ProgramContext,
): Program {
  const { token } = context;
  const toRequests = (kv: CtlRequest['kv'], targets: readonly string[]) =>
    targets.map((at) => ({ kv, at, ...(token !== undefined && { token }) }));
  if (command === 'health') {
    // An endpoint is healthy if a linearizable read succeeds or is denied permission. In 3.5 it
    // must also have no alarm.
    const readResults = yield* sendAll(
      toRequests(createRangeRequest({ key: 'health', end: '' }), endpoints),
      true,
    );
    const statuses = readResults.map(({ endpoint, took, answer }) => ({
      endpoint,
      took,
      error: answer.error === PERMISSION_DENIED.message ? '' : answer.error,
    }));
    const checksAlarms = hasEtcdChange(context.release, 'etcdHealthChecksAlarms');
    for (const status of statuses.filter(({ error }) => checksAlarms && error === '')) {
      const [responses] = yield* sendAll(toRequests({ op: 'alarms' }, [status.endpoint]), true);
      const response = responses?.answer.response;
      if (response?.op !== 'alarms') status.error = 'Unable to fetch the alarm list';
      else if (response.alarms.length > 0)
        status.error = `Active Alarm(s): ${response.alarms.map(({ type }) => `${type} `).join('')}`;
    }
    const text = printHealth(statuses, context);
    return statuses.every(({ error }) => error === '')
      ? { text }
      : fail(`${text}\nError: unhealthy cluster`);
  }
  const responses: EndpointResponse[] = [];
  for (const at of endpoints)
    responses.push(...(yield* sendAll(toRequests({ op: command }, [at]), true)));
  const failed = responses.filter(({ answer }) => !answer.ok);
  const showsTime = hasEtcdChange(context.release, 'etcdCtlOutputDetails');
  const lines =
    command === 'status'
      ? [
          ...failed.map(
            ({ endpoint, answer }) =>
              `Failed to get the status of endpoint ${endpoint} (${answer.error})`,
          ),
          printStatus(responses, context),
        ]
      : responses.map(({ endpoint, answer, took }) => {
          const member = `etcd member[${endpoint}]${showsTime ? `. took ${formatElapsedTime(took)}` : ''}`;
          return answer.ok
            ? `Finished defragmenting ${member}`
            : `Failed to defragment ${member}${showsTime ? '.' : ''} (${answer.error})`;
        });
  const text = lines.join('\n');
  if (failed.length === 0) return { text };
  return fail(text.replace(/\n+$/, ''));
}

function* saveSnapshot(file: string, context: ProgramContext): Program {
  const { endpoints } = context;
  if (endpoints.length > 1)
    fail(`snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`);
  const { response } = yield* requestOrFail({ op: 'snapshot' }, context);
  if (response?.op === 'snapshot') yield { step: 'save', file, store: response.store };
  const version = hasEtcdChange(context.release, 'etcdStorageVersion')
    ? `\nServer version ${formatStorageVersion(context.release)}`
    : '';
  return { text: `Snapshot saved at ${file}${version}` };
}

/** Matches the remark of `restoreSnapshot`, and captures its member and directory. */
export const OLD_DIRECTORY_REMARK = /\nOrrery: (\S+) keeps its old directory .*? --data-dir=(.*)/;

/** Writes a data directory on the member's host. It needs no running etcd. */
function* restoreSnapshot(
  call: Extract<CtlCall, { does: 'restore' }>,
  environment: CtlEnvironment,
): Program {
  const { token, bump, directory } = call;
  if (bump > 0 && !hasEtcdChange(environment.release, 'etcdCtlAdditions'))
    fail('unknown flag: --bump-revision');
  const at = call.name || resolveEndpoint(environment, environment.endpoints[0] ?? '');
  const members = call.members.length > 0 || call.name !== '' ? call.members : [at];
  if (!members.includes(at))
    fail(`couldn't find local name "${at}" in the initial cluster configuration`);
  const store = environment.file ?? fail(`open ${call.file}: no such file or directory`);
  const beside = isDefaultDataDir(directory, at) ? '' : directory;
  const result = yield { step: 'restore', at, how: { store, members, token, bump, beside } };
  const error = Array.isArray(result) ? result[0].answer.error : 'context canceled';
  if (error !== '') fail(error);
  const remark = `\nOrrery: ${at} keeps its old directory until it is stopped and started with --data-dir=${beside}`;
  return { text: `restored snapshot${beside === '' ? '' : remark}` };
}

function rangeByCreation(
  name: string,
  sortOrder: 'ASCEND' | 'DESCEND',
  maxCreate = 0,
): RangeRequest {
  return {
    ...createRangeRequest(toPrefixInterval(`${name}/`)),
    sortTarget: 'CREATE',
    sortOrder,
    limit: 1,
    maxCreate,
  };
}

function getFirstKeyValue({ response }: ResponseBody): KeyValue | undefined {
  return response?.op === 'range' ? response.kvs[0] : undefined;
}

/**
 * Locks and elections use the same queue: each client puts a key with its own lease under the name
 * and waits until the preceding key is deleted. The oldest key holds the lock or leads.
 */
function* runLockOrElect(
  { does, name, value, ttl }: Extract<CtlCall, { does: 'lock' | 'elect' }>,
  context: ProgramContext,
): Program {
  const { response } = yield* requestOrFail({ op: 'leaseGrant', id: 0, ttl }, context);
  if (response?.op !== 'leaseGrant') return null;
  const lease = response.id;
  yield { step: 'keepAlive', lease, ttl: response.ttl };
  const ownKey = { key: `${name}/${toLeaseHex(lease)}`, end: '' };
  const deleteOwnKey = { op: 'delete', ...ownKey, prevKv: false } as const;
  const compare = [{ ...ownKey, target: 'CREATE', result: 'EQUAL', value: 0 }] as const;
  const success = [{ ...createPutRequest(ownKey.key, value), lease }];
  const { response: put } = yield* requestOrFail(
    { op: 'txn', compare, success, failure: [] },
    context,
  );
  for (;;) {
    const predecessor = yield* requestOrFail(
      rangeByCreation(name, 'DESCEND', (put?.rev ?? 0) - 1),
      context,
    );
    const key = getFirstKeyValue(predecessor)?.key;
    if (key === undefined) break;
    const wakeReason = yield {
      step: 'watch',
      keys: { key, end: '' },
      from: predecessor.revision + 1,
    };
    if (wakeReason !== 'interrupted') continue;
    yield* requestOrFail(deleteOwnKey, context);
    fail('context canceled');
  }
  const expired = does === 'lock' ? 'session expired' : 'elect: session expired';
  const ownRange = yield* requestOrFail(createRangeRequest(ownKey), context);
  if (getFirstKeyValue(ownRange) === undefined)
    fail(does === 'lock' ? 'mutex: session is expired' : expired);
  yield { step: 'print', text: printOrFail(ownRange, createRangeRequest(ownKey), context) };
  if ((yield { step: 'hold' }) !== 'interrupted') fail(expired);
  yield* requestOrFail(deleteOwnKey, context);
  return null;
}

/** Prints each new leader of an election. */
function* observeElection(name: string, context: ProgramContext): Program {
  const kv = rangeByCreation(name, 'ASCEND');
  for (;;) {
    const answer = yield* requestOrFail(kv, context);
    const leader = getFirstKeyValue(answer);
    if (leader !== undefined) yield { step: 'print', text: printOrFail(answer, kv, context) };
    const keys = leader === undefined ? kv : { key: leader.key, end: '' };
    const wakeReason = yield {
      step: 'watch',
      keys: { key: keys.key, end: keys.end },
      from: answer.revision + 1,
    };
    if (wakeReason === 'interrupted') return null;
  }
}
