import { sha256Hex } from '../../../kernel/sha256';
import type { AuthFacts, Permission, Store } from '../kv/types';
import { wordsOfAlarm } from '../kv/words';
import { prefixInterval } from '../mvcc/keys';
import type { Interval, KeyValue, TxnOpResponse } from '../mvcc/types';
import type { Release, ResponseBody } from '../types';
import {
  asJson,
  decimal,
  fields,
  header,
  headerLines,
  json,
  lean,
  listed,
  type Members,
  named,
  peerUrl,
  type Request,
  type Response,
} from './printData';
import type { Format } from './types';

/** What etcdctl prints (its printer_*.go), compared with 3.4.23 and 3.5.16. */

/** The releases whose answers these are. */
const VERSIONS: Readonly<Record<Release, string>> = { '3.4': '3.4.23', '3.5': '3.5.16' };

export interface Printing {
  readonly format: Format;
  readonly release: Release;
  readonly valueOnly?: boolean | undefined;
}

/** One answer; null = there is no such format for it. */
export function printAnswer(answer: ResponseBody, request: Request, how: Printing): string | null {
  const { response } = answer;
  if (response === undefined) return 'OK';
  // These are printed by their commands, whatever the format.
  if (how.format === 'simple' || ['compact', 'authEnable', 'authDisable'].includes(request.op))
    return simple(answer, response, request, how.valueOnly === true);
  if (how.format === 'table')
    return response.op === 'members' && request.op === 'members'
      ? table(MEMBER_COLUMNS, memberRows(response.members))
      : null;
  if (request.op === 'moveLeader')
    return how.format === 'json' ? '{}' : headerLines(answer).join('\n');
  // The answers of the cluster's own service have no revision.
  const headed = response.op === 'members' ? { ...answer, revision: 0 } : answer;
  return how.format === 'json'
    ? json(asJson(headed, response, request, how.release))
    : [...headerLines(headed), ...fields(response)].join('\n');
}

function simple(
  answer: ResponseBody,
  response: Response,
  request: Request,
  valueOnly: boolean,
): string {
  switch (response.op) {
    case 'range':
    case 'put':
    case 'delete':
    case 'txn':
      return printOp(response, valueOnly);
    case 'leaseGrant':
      return `lease ${leaseId(response.id)} granted with TTL(${response.ttl}s)`;
    case 'leaseKeepAlive':
      return response.ttl > 0
        ? `lease ${leaseId(response.id)} keepalived with TTL(${response.ttl})`
        : `lease ${leaseId(response.id)} expired or revoked.`;
    case 'leaseTTL': {
      const { id, ttl, grantedTTL, keys } = response;
      if (ttl === -1) return `lease ${leaseId(id)} already expired`;
      const isAsked = request.op === 'leaseTTL' && request.keys;
      const attached = isAsked ? `, attached keys([${keys.join(' ')}])` : '';
      return `lease ${leaseId(id)} granted with TTL(${grantedTTL}s), remaining(${ttl}s)${attached}`;
    }
    case 'leases':
      return [`found ${response.ids.length} leases`, ...response.ids.map(leaseId)].join('\n');
    case 'alarms':
      return response.alarms.map(wordsOfAlarm).join('\n');
    case 'members':
      return printMembers(answer, response.members, response.changed, request);
    case 'auth':
      return printFacts(response, request);
    default:
      return printDone(request);
  }
}

/** etcdctl prints a lease with all sixteen digits (%016x). */
function leaseId(lease: number): string {
  return lease.toString(16).padStart(16, '0');
}

/** The answer says only that it is done; the words come from what was asked (etcdctl's *_command.go). */
function printDone(request: Request): string {
  switch (request.op) {
    case 'compact':
      return `compacted revision ${request.rev}`;
    case 'leaseRevoke':
      return `lease ${leaseId(request.id)} revoked`;
    case 'authEnable':
      return 'Authentication Enabled';
    case 'authDisable':
      return 'Authentication Disabled';
    case 'authUserAdd':
      return `User ${request.name} created`;
    case 'authUserDelete':
      return `User ${request.name} deleted`;
    case 'authRoleAdd':
      return `Role ${request.name} created`;
    case 'authRoleDelete':
      return `Role ${request.name} deleted`;
    case 'authGrantRole':
      return `Role ${request.role} is granted to user ${request.user}`;
    case 'authRevokeRole':
      return `Role ${request.role} is revoked from user ${request.user}`;
    case 'authGrantPerm':
      return `Role ${request.role} updated`;
    case 'authRevokePerm':
      return `Permission of ${request.end === '' ? 'key' : 'range'} ${interval(request)} is revoked from role ${request.role}`;
    default:
      return 'OK';
  }
}

function interval({ key, end }: Interval): string {
  if (end === '') return key;
  return end === '\0' ? `[${key}, <open ended>` : `[${key}, ${end})`;
}

function printFacts(
  { users, roles = [], perm = [], enabled, authRevision }: AuthFacts,
  request: Request,
): string {
  if (request.op === 'authStatus')
    return `Authentication Status: ${enabled}\nAuthRevision: ${authRevision}`;
  if (request.op === 'authUserGet')
    return `User: ${request.name}\n${['Roles:', ...roles].join(' ')}`;
  if (request.op !== 'authRoleGet') return (users ?? roles).join('\n');
  const but = (other: Permission['perm']) =>
    perm
      .filter((one) => one.perm !== other)
      .map(
        (one) =>
          `\t${interval(one)}${prefixInterval(one.key).end === one.end ? ` (prefix ${one.key})` : ''}`,
      );
  return [`Role ${request.name}`, 'KV Read:', ...but('WRITE'), 'KV Write:', ...but('READ')].join(
    '\n',
  );
}

function printOp(response: TxnOpResponse, valueOnly = false): string {
  const pairs = (kvs: readonly KeyValue[]) =>
    kvs.flatMap(({ key, value }) => (valueOnly ? [value] : [key, value]));
  switch (response.op) {
    case 'put':
      return ['OK', ...pairs(response.prevKv === null ? [] : [response.prevKv])].join('\n');
    case 'delete':
      return [String(response.deleted), ...pairs(response.prevKvs)].join('\n');
    case 'range':
      return pairs(response.kvs).join('\n');
    case 'txn':
      return [
        response.succeeded ? 'SUCCESS' : 'FAILURE',
        ...response.responses.map((one) => printOp(one)),
      ].join('\n\n');
  }
}

const MEMBER_COLUMNS = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'];

function memberRows(members: Members): Row[] {
  return listed(members).map(({ id, name, peer, client, isLearner }) => [
    id,
    name === '' ? 'unstarted' : 'started',
    name,
    peer,
    client,
    isLearner,
  ]);
}

function printMembers(
  { by }: ResponseBody,
  members: Members,
  changed: string,
  request: Request,
): string {
  switch (request.op) {
    case 'memberAdd':
      return [
        `Member ${changed} added to cluster ${by?.cluster}`,
        '',
        `ETCD_NAME="${request.member}"`,
        `ETCD_INITIAL_CLUSTER="${Object.keys(members).map((name) => `${name}=${peerUrl(name)}`)}"`,
        `ETCD_INITIAL_ADVERTISE_PEER_URLS="${peerUrl(request.member)}"`,
        'ETCD_INITIAL_CLUSTER_STATE="existing"',
      ].join('\n');
    case 'memberRemove':
      return `Member ${changed} removed from cluster ${by?.cluster}`;
    case 'memberPromote':
      return `Member ${changed} promoted in cluster ${by?.cluster}`;
    case 'moveLeader':
      return `Leadership transferred from ${by?.member} to ${changed}`;
    default:
      return lines(memberRows(members));
  }
}

/** What one endpoint has answered, and how many microseconds that took. */
export interface AtEndpoint {
  readonly endpoint: string;
  readonly answer: ResponseBody;
  readonly took: number;
}

const STATUS_COLUMNS = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'DB SIZE',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
];

export function printStatus(heard: readonly AtEndpoint[], { format, release }: Printing): string {
  const version = VERSIONS[release];
  const all = heard.flatMap(({ endpoint, answer }) =>
    answer.response?.op === 'status'
      ? [{ ...answer.response, endpoint, answer, id: answer.by?.member }]
      : [],
  );
  if (format === 'json')
    return json(
      all.map((one) => ({
        Endpoint: one.endpoint,
        Status: lean({
          header: header(one.answer),
          version,
          dbSize: one.dbSize,
          leader: decimal(one.leader),
          raftIndex: one.raftIndex,
          raftTerm: one.raftTerm,
          raftAppliedIndex: one.raftAppliedIndex,
          errors: one.errors,
          dbSizeInUse: one.dbSizeInUse,
          isLearner: one.isLearner,
        }),
      })),
    );
  if (format === 'fields')
    return all
      .flatMap((one) => [
        ...headerLines(one.answer),
        ...named({
          Version: version,
          DBSize: one.dbSize,
          Leader: decimal(one.leader),
          IsLearner: one.isLearner,
          RaftIndex: one.raftIndex,
          RaftTerm: one.raftTerm,
          RaftAppliedIndex: one.raftAppliedIndex,
        }),
        `"Errors" : [${one.errors.join(' ')}]`,
        ...named({ Endpoint: one.endpoint }),
        '',
      ])
      .join('\n');
  const rows = all.map(
    (one): Row => [
      one.endpoint,
      one.id ?? '',
      version,
      sizeText(one.dbSize),
      one.leader === one.id,
      one.isLearner,
      one.raftTerm,
      one.raftIndex,
      one.raftAppliedIndex,
      one.errors.join(', '),
    ],
  );
  return format === 'table' ? table(STATUS_COLUMNS, rows) : lines(rows);
}

export interface Health {
  readonly endpoint: string;
  readonly took: number;
  /** '' = it is healthy. */
  readonly error: string;
}

export function printHealth(found: readonly Health[], { format }: Printing): string {
  const all = found.map(({ endpoint, took, error }) => ({
    endpoint,
    health: error === '',
    took: durationText(took),
    error,
  }));
  if (format === 'json')
    return json(all.map(({ error, ...rest }) => ({ ...rest, ...lean({ error }) })));
  if (format === 'table')
    return table(['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'], all.map(Object.values));
  return all
    .map(({ endpoint, health, took, error }) => {
      if (format === 'fields')
        return `"Endpoint" : "${endpoint}"\n"Health" : ${health}\n"Took" : ${took}\n"Error" : ${error}\n`;
      return health
        ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
        : `${endpoint} is unhealthy: failed to commit proposal: ${error}`;
    })
    .join('\n');
}

/** A saved database. The real file also counts its own bookkeeping among the keys, and its hash is a CRC. */
export function printFile({ changes, revision, bytes }: Store, { format }: Printing): string {
  const hash = sha256Hex(JSON.stringify([...changes])).slice(0, 8);
  const [number, totalKey, totalSize] = [
    Number.parseInt(hash, 16),
    changes.length,
    bytes.allocated,
  ];
  if (format === 'json') return json({ hash: number, revision, totalKey, totalSize });
  if (format === 'fields')
    return named({ Hash: number, Revision: revision, Keys: totalKey, Size: totalSize }).join('\n');
  const rows = [[hash, revision, totalKey, sizeText(totalSize)]];
  return format === 'table'
    ? table(['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'], rows)
    : lines(rows);
}

type Row = readonly (string | number | boolean)[];

function lines(rows: readonly Row[]): string {
  return rows.map((row) => row.join(', ')).join('\n');
}

/** Heads in the middle, cells to the right. */
function table(heads: readonly string[], rows: readonly Row[]): string {
  const widths = heads.map((head, i) =>
    Math.max(head.length, ...rows.map((row) => String(row[i]).length)),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (cells: Row, pad: (text: string, width: number) => string) =>
    `| ${cells.map((cell, i) => pad(String(cell), widths[i] ?? 0)).join(' | ')} |`;
  const head = line(heads, (text, width) =>
    text.padStart(Math.floor((width + text.length) / 2)).padEnd(width),
  );
  return [
    rule,
    head,
    rule,
    ...rows.map((row) => line(row, (text, width) => text.padStart(width))),
    rule,
  ].join('\n');
}

/** As humanize prints bytes: powers of 1000, one decimal below ten. */
function sizeText(bytes: number): string {
  const power = bytes < 1e6 ? 1 : bytes < 1e9 ? 2 : 3;
  const size = bytes / 1000 ** power;
  return `${size.toFixed(size < 10 ? 1 : 0)} ${' kMG'[power]}B`;
}

/** As Go prints microseconds. */
function durationText(micros: number): string {
  if (micros < 1_000) return `${micros}µs`;
  return micros < 1_000_000 ? `${micros / 1_000}ms` : `${micros / 1_000_000}s`;
}
