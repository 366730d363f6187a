/** Formats responses as etcdctl does (its printer_*.go). Compared with 3.4.23 and 3.5.16. */

import { sha256Hex } from '../../../base/kernel/sha256';
import { toBytes } from '../../../base/text/bytes';
import { getPrintedValue } from '../../../control-plane/apiserver/storage/loadRealValues';
import { splitUrls } from '../../../kube/config/etcdUrls';
import { formatAlarm } from '../../../kube/etcd-api/formatRequest';
import { getKeysAt, toPrefixInterval } from '../../../kube/etcd-api/keys';
import type { ResponseBody } from '../../../kube/etcd-api/messages';
import {
  type EtcdRelease,
  formatEtcdVersion,
  formatStorageVersion,
  hasEtcdChange,
} from '../../../kube/etcd-api/release';
import type { AuthInfo, KvStore, Permission } from '../../../kube/etcd-api/requests';
import type { KeyInterval, KeyValue, TxnOpResponse } from '../../../kube/etcd-api/types';
import {
  type EtcdRequest,
  type EtcdResponse,
  formatFields,
  formatHeaderFields,
  formatResponseFields,
  getPeerUrl,
  headerToJson,
  type MemberRecords,
  omitEmpty,
  parseHexId,
  responseToJson,
  stringifyJson,
  toMemberList,
} from './printData';
import type { OutputFormat } from './types';

/** printer.go, printerUnsupported. */
export const TABLE_NOT_SUPPORTED = 'table not supported as output format';

/** printer_fields.go has no method for these. */
const OPS_WITHOUT_FIELDS: readonly EtcdRequest['op'][] = [
  'authUserGet',
  'authUsers',
  'memberAdd',
  'memberRemove',
  'memberPromote',
  'memberUpdate',
  'moveLeader',
];

export interface PrintOptions {
  readonly format: OutputFormat;
  readonly release: EtcdRelease;
  readonly valueOnly?: boolean | undefined;
  readonly isHex?: boolean | undefined;
}

/** Formats one response. Returns null if it does not support the format. */
export function printResponse(
  answer: ResponseBody,
  request: EtcdRequest,
  options: PrintOptions,
): string | null {
  const { response } = answer;
  if (response === undefined) return 'OK';
  // These commands print their own output regardless of the format.
  if (options.format === 'simple' || ['compact', 'authEnable', 'authDisable'].includes(request.op))
    return printSimple(answer, response, request, options);
  if (options.format === 'table')
    return response.op === 'members' && request.op === 'members'
      ? printTable(MEMBER_COLUMNS, toMemberRows(response.members))
      : null;
  if (options.format === 'fields' && OPS_WITHOUT_FIELDS.includes(request.op)) return null;
  if (request.op === 'moveLeader') return '{}';
  // Responses of the Cluster service have no revision.
  const headerSource = response.op === 'members' ? { ...answer, revision: 0 } : answer;
  return options.format === 'json'
    ? stringifyJson(responseToJson(headerSource, response, request, options.release))
    : [
        ...formatHeaderFields(headerSource, options.release),
        ...formatResponseFields(response, options.release),
      ].join('\n');
}

function printSimple(
  answer: ResponseBody,
  response: EtcdResponse,
  request: EtcdRequest,
  options: PrintOptions,
): string {
  switch (response.op) {
    case 'range':
    case 'put':
    case 'delete':
    case 'txn':
      return printOp(response, options);
    case 'leaseGrant':
      return `lease ${formatLeaseId(response.id)} granted with TTL(${response.ttl}s)`;
    case 'leaseKeepAlive':
      return `lease ${formatLeaseId(response.id)} keepalived with TTL(${response.ttl})`;
    case 'leaseTTL': {
      const { id, ttl, grantedTTL, keys } = response;
      if (ttl === -1) return `lease ${formatLeaseId(id)} already expired`;
      const showsKeys = request.op === 'leaseTTL' && request.keys;
      const attached = showsKeys ? `, attached keys([${keys.join(' ')}])` : '';
      return `lease ${formatLeaseId(id)} granted with TTL(${grantedTTL}s), remaining(${ttl}s)${attached}`;
    }
    case 'leases':
      return [`found ${response.ids.length} leases`, ...response.ids.map(formatLeaseId)].join('\n');
    case 'alarms':
      return response.alarms.map(formatAlarm).join('\n');
    case 'members':
      return printMembers(answer, response.members, response.changed, request, options);
    case 'auth':
      return printAuthInfo(response, request);
    default:
      return printDone(request);
  }
}

/** etcdctl prints lease IDs with all 16 digits (%016x). */
function formatLeaseId(lease: number): string {
  return lease.toString(16).padStart(16, '0');
}

/** The response is empty, so the text comes from the request (etcdctl's *_command.go). */
function printDone(request: EtcdRequest): string {
  switch (request.op) {
    case 'compact':
      return `compacted revision ${request.rev}`;
    case 'leaseRevoke':
      return `lease ${formatLeaseId(request.id)} revoked`;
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
      return `Permission of ${request.end === '' ? 'key' : 'range'} ${formatInterval(request)} is revoked from role ${request.role}`;
    default:
      return 'OK';
  }
}

function formatInterval({ key, end }: KeyInterval): string {
  if (end === '') return key;
  return end === '\0' ? `[${key}, <open ended>` : `[${key}, ${end})`;
}

function printAuthInfo(
  { users, roles = [], perm = [], enabled, authRevision }: AuthInfo,
  request: EtcdRequest,
): string {
  if (request.op === 'authStatus')
    return `Authentication Status: ${enabled}\nAuthRevision: ${authRevision}`;
  if (request.op === 'authUserGet')
    return `User: ${request.name}\n${['Roles:', ...roles].join(' ')}`;
  if (request.op !== 'authRoleGet') return (users ?? roles).join('\n');
  const listPermissionsExcept = (other: Permission['perm']) =>
    perm
      .filter((permission) => permission.perm !== other)
      .map(
        (permission) =>
          `\t${formatInterval(permission)}${toPrefixInterval(permission.key).end === permission.end ? ` (prefix ${permission.key})` : ''}`,
      );
  return [
    `Role ${request.name}`,
    'KV Read:',
    ...listPermissionsExcept('WRITE'),
    'KV Write:',
    ...listPermissionsExcept('READ'),
  ].join('\n');
}

/** Returns the lines of a key and its value in the simple format. */
export function printKeyValue(kv: KeyValue, { valueOnly, isHex }: PrintOptions): string[] {
  const value = getPrintedValue(kv);
  const toHex = (text: string) =>
    Array.from(toBytes(text), (byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
  return (valueOnly ? [value] : [kv.key, value]).map((text) => (isHex ? toHex(text) : text));
}

function printOp(response: TxnOpResponse, options: PrintOptions): string {
  const toLines = (kvs: readonly KeyValue[]) => kvs.flatMap((kv) => printKeyValue(kv, options));
  switch (response.op) {
    case 'put':
      return ['OK', ...toLines(response.prevKv === null ? [] : [response.prevKv])].join('\n');
    case 'delete':
      return [String(response.deleted), ...toLines(response.prevKvs)].join('\n');
    case 'range':
      return toLines(response.kvs).join('\n');
    case 'txn': {
      // A range without keys prints no line.
      const isBlank = (nested: TxnOpResponse) => nested.op === 'range' && nested.kvs.length === 0;
      return [
        response.succeeded ? 'SUCCESS' : 'FAILURE',
        ...response.responses.flatMap((nested) =>
          isBlank(nested) ? [''] : ['', printOp(nested, options)],
        ),
      ].join('\n');
    }
  }
}

const MEMBER_COLUMNS = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'];

function toMemberRows(members: MemberRecords): Row[] {
  return toMemberList(members).map(({ id, name, peer, client, isLearner }) => [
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
  members: MemberRecords,
  changed: string,
  request: EtcdRequest,
  { release }: PrintOptions,
): string {
  const report = (what: string) =>
    `Member ${changed.padStart(16)} ${what} cluster ${by?.cluster.padStart(16)}`;
  switch (request.op) {
    case 'memberAdd': {
      const { member, listed, isLearner } = request;
      const { name, peer } = listed?.announced ?? { name: member, peer: getPeerUrl(member) };
      const pairs = listed
        ? toMemberList(members).flatMap((other) =>
            splitUrls(other.peer).map(
              (url) => `${other.id === changed ? name : other.name}=${url}`,
            ),
          )
        : Object.entries(members).map(
            ([slot, { isStarted }]) =>
              `${isStarted || slot === member ? slot : ''}=${getPeerUrl(slot)}`,
          );
      const namesRole = listed && isLearner && hasEtcdChange(release, 'etcdCtlOutputDetails');
      return [
        report(namesRole ? 'added as learner to' : 'added to'),
        '',
        `ETCD_NAME="${name}"`,
        `ETCD_INITIAL_CLUSTER="${pairs}"`,
        `ETCD_INITIAL_ADVERTISE_PEER_URLS="${peer}"`,
        'ETCD_INITIAL_CLUSTER_STATE="existing"',
      ].join('\n');
    }
    case 'memberRemove':
      return report('removed from');
    case 'memberUpdate':
      return report('updated in');
    case 'memberPromote':
      return report('promoted in');
    case 'moveLeader':
      return `Leadership transferred from ${by?.member} to ${changed}`;
    default:
      return printRows(toMemberRows(members));
  }
}

/** One endpoint's response and its latency in microseconds. */
export interface EndpointResponse {
  readonly endpoint: string;
  readonly answer: ResponseBody;
  readonly took: number;
}

/** The columns of a status that exist only since 3.6. */
const STORAGE_COLUMNS = [
  'STORAGE VERSION',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'QUOTA',
  'DOWNGRADE TARGET VERSION',
  'DOWNGRADE ENABLED',
];
const STATUS_COLUMNS = [
  'ENDPOINT',
  'ID',
  'VERSION',
  'STORAGE VERSION',
  'DB SIZE',
  'IN USE',
  'PERCENTAGE NOT IN USE',
  'QUOTA',
  'IS LEADER',
  'IS LEARNER',
  'RAFT TERM',
  'RAFT INDEX',
  'RAFT APPLIED INDEX',
  'ERRORS',
  'DOWNGRADE TARGET VERSION',
  'DOWNGRADE ENABLED',
];

export function printStatus(
  responses: readonly EndpointResponse[],
  { format, release }: PrintOptions,
): string {
  const [version, storageVersion] = [formatEtcdVersion(release), formatStorageVersion(release)];
  const hasStorage = hasEtcdChange(release, 'etcdStorageVersion');
  const statuses = responses.flatMap(({ endpoint, answer }) =>
    answer.response?.op === 'status'
      ? [{ ...answer.response, endpoint, answer, id: answer.by?.member }]
      : [],
  );
  if (format === 'json')
    return stringifyJson(
      statuses.map((status) => ({
        Endpoint: status.endpoint,
        Status: omitEmpty({
          header: headerToJson(status.answer),
          version,
          dbSize: status.dbSize,
          leader: parseHexId(status.leader),
          raftIndex: status.raftIndex,
          raftTerm: status.raftTerm,
          raftAppliedIndex: status.raftAppliedIndex,
          errors: status.errors,
          dbSizeInUse: status.dbSizeInUse,
          isLearner: status.isLearner,
          ...(hasStorage && { storageVersion, dbSizeQuota: status.dbSizeQuota, downgradeInfo: {} }),
        }),
      })),
    );
  if (format === 'fields')
    return statuses
      .flatMap((status) => [
        ...formatHeaderFields(status.answer, release),
        ...formatFields({
          Version: version,
          ...(hasStorage && { StorageVersion: storageVersion }),
          DBSize: status.dbSize,
          ...(hasStorage && {
            DBSizeInUse: status.dbSizeInUse,
            DBSizeQuota: status.dbSizeQuota ?? 0,
          }),
          Leader: parseHexId(status.leader),
          IsLearner: status.isLearner,
          RaftIndex: status.raftIndex,
          RaftTerm: status.raftTerm,
          RaftAppliedIndex: status.raftAppliedIndex,
        }),
        `"Errors" : [${status.errors.join(' ')}]`,
        ...formatFields({
          Endpoint: status.endpoint,
          ...(hasStorage && { DowngradeTargetVersion: '', DowngradeEnabled: false }),
        }),
        '',
      ])
      .join('\n');
  const rows = statuses.map(
    (status): Row => [
      status.endpoint,
      status.id ?? '',
      version,
      storageVersion,
      formatBytes(status.dbSize),
      formatBytes(status.dbSizeInUse),
      `${100 - Math.floor((status.dbSizeInUse * 100) / status.dbSize)}%`,
      formatBytes(status.dbSizeQuota ?? 0),
      status.leader === status.id,
      status.isLearner,
      status.raftTerm,
      status.raftIndex,
      status.raftAppliedIndex,
      status.errors.join(', '),
      '',
      false,
    ],
  );
  const isShown = (_: unknown, i: number) =>
    hasStorage || !STORAGE_COLUMNS.includes(STATUS_COLUMNS[i] ?? '');
  const shown = rows.map((row) => row.filter(isShown));
  return format === 'table' ? printTable(STATUS_COLUMNS.filter(isShown), shown) : printRows(shown);
}

export interface EndpointHealth {
  readonly endpoint: string;
  readonly took: number;
  /** '' if the endpoint is healthy. */
  readonly error: string;
}

export function printHealth(results: readonly EndpointHealth[], { format }: PrintOptions): string {
  const records = results.map(({ endpoint, took, error }) => ({
    endpoint,
    health: error === '',
    took: formatElapsedTime(took),
    error,
  }));
  if (format === 'json')
    return stringifyJson(
      records.map(({ error, ...rest }) => ({ ...rest, ...omitEmpty({ error }) })),
    );
  if (format === 'table')
    return printTable(['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'], records.map(Object.values));
  return records
    .map(({ endpoint, health, took, error }) => {
      if (format === 'fields')
        return `"Endpoint" : "${endpoint}"\n"Health" : ${health}\n"Took" : ${took}\n"Error" : ${error}\n`;
      return health
        ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
        : `${endpoint} is unhealthy: failed to commit proposal: ${error}`;
    })
    .join('\n');
}

/**
 * Formats `snapshot status`. The real hash is a CRC, and before 3.6 the real count includes etcd's
 * bookkeeping keys.
 */
export function printSnapshotStatus(store: KvStore, { format, release }: PrintOptions): string {
  const { changes, revision } = store;
  const hash = sha256Hex(JSON.stringify([...changes])).slice(0, 8);
  const totalKey = hasEtcdChange(release, 'etcdSnapshotCountsLiveKeys')
    ? getKeysAt(store, toPrefixInterval(''), revision).length
    : changes.length;
  const [hashNumber, totalSize] = [Number.parseInt(hash, 16), store.bytes.allocated];
  const versions = hasEtcdChange(release, 'etcdStorageVersion')
    ? [formatStorageVersion(release)]
    : [];
  if (format === 'json')
    return stringifyJson({ hash: hashNumber, revision, totalKey, totalSize, version: versions[0] });
  if (format === 'fields')
    return [
      ...formatFields({ Hash: hashNumber, Revision: revision, Keys: totalKey, Size: totalSize }),
      ...versions.map((version) => `"Version" : ${version}`),
    ].join('\n');
  const rows = [[hash, revision, totalKey, formatBytes(totalSize), ...versions]];
  return format === 'table'
    ? printTable(
        ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', ...versions.map(() => 'VERSION')],
        rows,
      )
    : printRows(rows);
}

type Row = readonly (string | number | boolean)[];

function printRows(rows: readonly Row[]): string {
  return rows.map((row) => row.join(', ')).join('\n');
}

/** Headers are centered and cells are right-aligned. */
function printTable(headers: readonly string[], rows: readonly Row[]): string {
  const widths = headers.map((head, i) =>
    Math.max(head.length, ...rows.map((row) => String(row[i]).length)),
  );
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (cells: Row, pad: (text: string, width: number) => string) =>
    `| ${cells.map((cell, i) => pad(String(cell), widths[i] ?? 0)).join(' | ')} |`;
  const head = line(headers, (text, width) =>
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

/** Formats bytes like Go's humanize: powers of 1000, with one decimal below 10. */
function formatBytes(bytes: number): string {
  if (bytes === 0) return '0 B';
  const power = bytes < 1e6 ? 1 : bytes < 1e9 ? 2 : 3;
  const size = bytes / 1000 ** power;
  return `${size.toFixed(size < 10 ? 1 : 0)} ${' kMG'[power]}B`;
}

/** Formats microseconds like Go's time.Duration. */
export function formatElapsedTime(micros: number): string {
  if (micros < 1_000) return `${micros}µs`;
  return micros < 1_000_000 ? `${micros / 1_000}ms` : `${micros / 1_000_000}s`;
}
