import { sha256Hex } from '../../../kernel/sha256';
import type {
  AuthFacts,
  KvRequest,
  LocalRequest,
  MemberRecord,
  Permission,
  Store,
} from '../kv/types';
import { wordsOfAlarm } from '../kv/words';
import { prefixInterval } from '../mvcc/keys';
import type { Interval, KeyValue, TxnOpResponse } from '../mvcc/types';
import type { Release, ResponseBody } from '../types';
import type { Format } from './types';

/** What etcdctl prints (its printer_*.go), compared with 3.4.23 and 3.5.16. */

type Request = KvRequest | LocalRequest;
type Response = NonNullable<ResponseBody['response']>;
type Members = Readonly<Record<string, MemberRecord>>;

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

const peerUrl = (name: string) => `http://${name}:2380`;
export const clientUrl = (name: string) => `http://${name}:2379`;

/** By their ids, as etcd lists them. Who has never started has told neither its name nor where it serves. */
function listed(members: Members) {
  return Object.entries(members)
    .sort(([, a], [, b]) => (a.id < b.id ? -1 : 1))
    .map(([name, { id, isStarted, isLearner }]) => ({
      id,
      name: isStarted ? name : '',
      peer: peerUrl(name),
      client: isStarted ? clientUrl(name) : '',
      isLearner,
    }));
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
      all.map(
        ({
          endpoint,
          answer,
          dbSize,
          leader,
          raftIndex,
          raftTerm,
          raftAppliedIndex,
          errors,
          dbSizeInUse,
          isLearner,
        }) => ({
          Endpoint: endpoint,
          Status: lean({
            header: header(answer),
            version,
            dbSize,
            leader: decimal(leader),
            raftIndex,
            raftTerm,
            raftAppliedIndex,
            errors,
            dbSizeInUse,
            isLearner,
          }),
        }),
      ),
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

/** An id has 64 bits: more than a number holds. */
function decimal(id: string | null | undefined): bigint {
  return BigInt(`0x${id ?? 0}`);
}

function header({ by, revision, term = 0 }: Pick<ResponseBody, 'by' | 'revision' | 'term'>) {
  return lean({
    cluster_id: decimal(by?.cluster),
    member_id: decimal(by?.member),
    revision,
    raft_term: term,
  });
}

function headerLines({
  by,
  revision,
  term = 0,
}: Pick<ResponseBody, 'by' | 'revision' | 'term'>): string[] {
  return named({
    ClusterID: decimal(by?.cluster),
    MemberID: decimal(by?.member),
    Revision: revision,
    RaftTerm: term,
  });
}

function named(
  values: Readonly<Record<string, string | number | bigint | boolean>>,
  prefix = '',
): string[] {
  return Object.entries(values).map(
    ([name, value]) =>
      `"${prefix}${name}" : ${typeof value === 'string' ? JSON.stringify(value) : value}`,
  );
}

function fields(response: Response): string[] {
  const ofKey = (prefix: string) => (kv: KeyValue) =>
    named(
      {
        Key: kv.key,
        CreateRevision: kv.create,
        ModRevision: kv.mod,
        Version: kv.version,
        Value: kv.value,
        Lease: kv.lease,
      },
      prefix,
    );
  switch (response.op) {
    case 'range':
      return [
        ...response.kvs.flatMap(ofKey('')),
        ...named({ More: response.more, Count: response.count }),
      ];
    case 'put':
      return response.prevKv === null ? [] : ofKey('Prev')(response.prevKv);
    case 'delete':
      return [...named({ Deleted: response.deleted }), ...response.prevKvs.flatMap(ofKey('Prev'))];
    case 'txn':
      return [
        ...named({ Succeeded: response.succeeded }),
        ...response.responses.flatMap((one) => [
          ...headerLines({ revision: one.rev }),
          ...fields(one),
        ]),
      ];
    case 'leaseGrant':
    case 'leaseKeepAlive':
      return named({ ID: response.id, TTL: response.ttl });
    case 'leaseTTL':
      return [
        ...named({ ID: response.id, TTL: response.ttl, GrantedTTL: response.grantedTTL }),
        ...response.keys.flatMap((Key) => named({ Key })),
      ];
    case 'leases':
      return response.ids.flatMap((ID) => named({ ID }));
    case 'alarms':
      return response.alarms.flatMap(({ id, type }) => [
        ...named({ MemberID: decimal(id) }),
        `"AlarmType" : ${type}`,
        '',
      ]);
    case 'members':
      return response.changed !== ''
        ? []
        : listed(response.members).flatMap(({ id, name, peer, client, isLearner }) => [
            ...named({
              ID: decimal(id),
              Name: name,
              PeerURL: peer,
              ...(client !== '' && { ClientURL: client }),
              IsLearner: isLearner,
            }),
            '',
          ]);
    case 'auth': {
      const { users, roles, perm = [] } = response;
      const [name, names] = users === undefined ? ['Roles', roles] : ['Users', users];
      if (names !== undefined)
        return [[`"${name}" :`, ...names.map((one) => JSON.stringify(one))].join(' ')];
      return perm.flatMap((one) => [
        `"PermType" :  ${one.perm}`,
        ...named({ Key: one.key, RangeEnd: one.end }),
      ]);
    }
    default:
      return [];
  }
}

/** Without what Go leaves out (omitempty). */
function lean(values: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(values).filter(([, value]) =>
      Array.isArray(value) ? value.length > 0 : Boolean(value),
    ),
  );
}

function json(value: unknown): string {
  const marked = JSON.stringify(value, (_, one) =>
    typeof one === 'bigint' ? { digits: String(one) } : one,
  );
  return marked.replace(/\{"digits":"(\d+)"\}/g, '$1');
}

function base64(text: string): string {
  return btoa(
    Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''),
  );
}

function keyAsJson({ key, create, mod, version, value, lease }: KeyValue) {
  return lean({
    key: base64(key),
    create_revision: create,
    mod_revision: mod,
    version,
    value: base64(value),
    lease,
  });
}

const PERMISSIONS = ['READ', 'WRITE', 'READWRITE'];

function asJson(
  answer: ResponseBody,
  response: Response,
  request: Request,
  release: Release,
): object {
  const head = header(answer);
  switch (response.op) {
    case 'range':
    case 'put':
    case 'delete':
    case 'txn':
      return { header: head, ...opAsJson(response, release) };
    // The client's own types for leases have the header's fields among theirs.
    case 'leaseGrant':
      return { ...head, ID: response.id, TTL: response.ttl, Error: '' };
    case 'leaseKeepAlive':
      return { ...head, ID: response.id, TTL: response.ttl };
    case 'leaseTTL': {
      const { id, ttl, grantedTTL, keys } = response;
      return {
        ...head,
        id,
        ttl,
        'granted-ttl': grantedTTL,
        keys: keys.length > 0 ? keys.map(base64) : null,
      };
    }
    case 'leases':
      return { ...head, leases: response.ids.map((id) => ({ id })) };
    case 'alarms':
      return lean({
        header: head,
        alarms: response.alarms.map(({ id }) => ({ memberID: decimal(id), alarm: 1 })),
      });
    case 'members': {
      const members = listed(response.members).map(({ id, name, peer, client, isLearner }) =>
        lean({
          ID: decimal(id),
          name,
          peerURLs: [peer],
          clientURLs: client && [client],
          isLearner,
        }),
      );
      const added =
        request.op === 'memberAdd' && members.find(({ ID }) => ID === decimal(response.changed));
      return lean({ header: head, member: added, members });
    }
    case 'auth': {
      const { users, roles, perm = [], enabled, authRevision } = response;
      const granted = perm.map((one) =>
        lean({
          permType: PERMISSIONS.indexOf(one.perm),
          key: base64(one.key),
          range_end: base64(one.end),
        }),
      );
      return lean({ header: head, users, roles, perm: granted, enabled, authRevision });
    }
    default:
      return { header: head };
  }
}

/** What the answers within a transaction are called. */
const WITHIN = {
  range: { '3.4': 'ResponseRange', '3.5': 'response_range' },
  put: { '3.4': 'ResponsePut', '3.5': 'response_put' },
  delete: { '3.4': 'ResponseDeleteRange', '3.5': 'response_delete_range' },
  txn: { '3.4': 'ResponseTxn', '3.5': 'response_txn' },
} as const;

function opAsJson(response: TxnOpResponse, release: Release): object {
  switch (response.op) {
    case 'range':
      return lean({ kvs: response.kvs.map(keyAsJson), more: response.more, count: response.count });
    case 'put':
      return lean({ prev_kv: response.prevKv && keyAsJson(response.prevKv) });
    case 'delete':
      return lean({ deleted: response.deleted, prev_kvs: response.prevKvs.map(keyAsJson) });
    case 'txn': {
      const responses = response.responses.map((one) => ({
        Response: {
          [WITHIN[one.op][release]]: { header: { revision: one.rev }, ...opAsJson(one, release) },
        },
      }));
      return lean({ succeeded: response.succeeded, responses });
    }
  }
}
