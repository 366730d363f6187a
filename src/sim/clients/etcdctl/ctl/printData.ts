/**
 * Machine-readable etcdctl output: `-w json` and `-w fields` (etcdctl printer_json.go,
 * printer_fields.go).
 */

import { toByteString } from '../../../base/text/bytes';
import { getPrintedValue } from '../../../control-plane/apiserver/storage/loadRealValues';
import { formatMemberUrl, getAnnouncement, splitUrls } from '../../../kube/config/etcdUrls';
import type { ResponseBody } from '../../../kube/etcd-api/messages';
import { type EtcdRelease, hasEtcdChange } from '../../../kube/etcd-api/release';
import type { KvRequest, LocalRequest, MemberRecord } from '../../../kube/etcd-api/requests';
import type { KeyValue, TxnOpResponse } from '../../../kube/etcd-api/types';

export type EtcdRequest = KvRequest | LocalRequest;
export type EtcdResponse = NonNullable<ResponseBody['response']>;
export type MemberRecords = Readonly<Record<string, MemberRecord>>;

export const getPeerUrl = (name: string) => formatMemberUrl(name, 2380);
export const getClientUrl = (name: string) => formatMemberUrl(name, 2379);

/**
 * Lists members sorted by ID, as etcd does. A member that has never started has published neither
 * its name nor its client URL.
 */
export function toMemberList(members: MemberRecords) {
  return Object.entries(members)
    .sort(([, a], [, b]) => (parseHexId(a.id) < parseHexId(b.id) ? -1 : 1))
    .map(([slot, record]) => {
      const { id, isStarted, isLearner } = record;
      const own = getAnnouncement(slot, record);
      return {
        id,
        name: isStarted ? own.name : '',
        peer: own.peer,
        client: isStarted ? own.client : '',
        isLearner,
      };
    });
}

/** IDs have 64 bits, more than a number can hold. */
export function parseHexId(id: string | null | undefined): bigint {
  return BigInt(`0x${id ?? 0}`);
}

export function headerToJson({
  by,
  revision,
  term = 0,
}: Pick<ResponseBody, 'by' | 'revision' | 'term'>) {
  return omitEmpty({
    cluster_id: parseHexId(by?.cluster),
    member_id: parseHexId(by?.member),
    revision,
    raft_term: term,
  });
}

export function formatHeaderFields(
  { by, revision, term = 0 }: Pick<ResponseBody, 'by' | 'revision' | 'term'>,
  release: EtcdRelease,
): string[] {
  return formatFields({
    ClusterID: parseHexId(by?.cluster),
    MemberID: parseHexId(by?.member),
    ...((revision > 0 || !hasEtcdChange(release, 'etcdCtlOutputDetails')) && {
      Revision: revision,
    }),
    RaftTerm: term,
  });
}

export function formatFields(
  values: Readonly<Record<string, string | number | bigint | boolean>>,
  prefix = '',
): string[] {
  return Object.entries(values).map(
    ([name, value]) =>
      `"${prefix}${name}" : ${typeof value === 'string' ? quoteText(value) : value}`,
  );
}

/** Go's %q. */
export function quoteText(text: string): string {
  return JSON.stringify(text).replace(/\\(?:u(?:00|dc)(..)|.)/g, (sequence, hex) =>
    hex ? `\\x${hex}` : sequence,
  );
}

export function formatKeyFields(kv: KeyValue, prefix = ''): string[] {
  return formatFields(
    {
      Key: kv.key,
      CreateRevision: kv.create,
      ModRevision: kv.mod,
      Version: kv.version,
      Value: getPrintedValue(kv),
      Lease: kv.lease,
    },
    prefix,
  );
}

export function formatResponseFields(response: EtcdResponse, release: EtcdRelease): string[] {
  switch (response.op) {
    case 'range':
      return [
        ...response.kvs.flatMap((kv) => formatKeyFields(kv)),
        ...formatFields({ More: response.more, Count: response.count }),
      ];
    case 'put':
      return response.prevKv === null ? [] : formatKeyFields(response.prevKv, 'Prev');
    case 'delete':
      return [
        ...formatFields({ Deleted: response.deleted }),
        ...response.prevKvs.flatMap((kv) => formatKeyFields(kv, 'Prev')),
      ];
    case 'txn':
      return [
        ...formatFields({ Succeeded: response.succeeded }),
        ...response.responses.flatMap((item) => [
          ...formatHeaderFields({ revision: item.rev }, release),
          ...formatResponseFields(item, release),
        ]),
      ];
    case 'leaseGrant':
    case 'leaseKeepAlive':
      return formatFields({ ID: response.id, TTL: response.ttl });
    case 'leaseTTL':
      return [
        ...formatFields({ ID: response.id, TTL: response.ttl, GrantedTTL: response.grantedTTL }),
        ...response.keys.flatMap((Key) => formatFields({ Key })),
      ];
    case 'leases':
      return response.ids.flatMap((ID) => formatFields({ ID }));
    case 'alarms':
      return response.alarms.flatMap(({ id, type }) => [
        ...formatFields({ MemberID: parseHexId(id) }),
        `"AlarmType" : ${type}`,
        '',
      ]);
    case 'members':
      return response.changed !== ''
        ? []
        : toMemberList(response.members).flatMap(({ id, name, peer, client, isLearner }) => [
            ...formatFields({
              ID: parseHexId(id),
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
        return [[`"${name}" :`, ...names.map((item) => JSON.stringify(item))].join(' ')];
      return perm.flatMap((item) => [
        `"PermType" :  ${item.perm}`,
        ...formatFields({ Key: item.key, RangeEnd: item.end }),
      ]);
    }
    default:
      return [];
  }
}

/** Drops the empty values that Go omits (omitempty). */
export function omitEmpty(values: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(values).filter(([, value]) =>
      Array.isArray(value) ? value.length > 0 : Boolean(value),
    ),
  );
}

export function stringifyJson(value: unknown): string {
  const marked = JSON.stringify(value, (_, item) =>
    typeof item === 'bigint' ? { digits: String(item) } : item,
  );
  return marked.replace(/\{"digits":"(\d+)"\}/g, '$1');
}

/** Encodes the text's UTF-8 bytes. */
export function toBase64(text: string): string {
  return btoa(toByteString(text));
}

export function keyValueToJson({ key, create, mod, version, value, lease }: KeyValue) {
  return omitEmpty({
    key: toBase64(key),
    create_revision: create,
    mod_revision: mod,
    version,
    value: toBase64(getPrintedValue({ key, value })),
    lease,
  });
}

/** In 3.4 an alarm response has no header, and the fields format crashes on that. */
export function lacksAlarmHeader({ op }: EtcdRequest, release: EtcdRelease): boolean {
  return op.startsWith('alarm') && !hasEtcdChange(release, 'etcdCtlAdditions');
}

const PERMISSION_TYPES = ['READ', 'WRITE', 'READWRITE'];

export function responseToJson(
  answer: ResponseBody,
  response: EtcdResponse,
  request: EtcdRequest,
  release: EtcdRelease,
): object {
  const head = headerToJson(answer);
  switch (response.op) {
    case 'range':
    case 'put':
    case 'delete':
    case 'txn':
      return { header: head, ...txnOpToJson(response, release) };
    // The Go client's lease responses embed the header's fields.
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
        keys: keys.length > 0 ? keys.map(toBase64) : null,
      };
    }
    case 'leases':
      return { ...head, leases: response.ids.map((id) => ({ id })) };
    case 'alarms':
      return omitEmpty({
        header: lacksAlarmHeader(request, release) ? undefined : head,
        alarms: response.alarms.map(({ id }) => ({ memberID: parseHexId(id), alarm: 1 })),
      });
    case 'members': {
      const members = toMemberList(response.members).map(({ id, name, peer, client, isLearner }) =>
        omitEmpty({
          ID: parseHexId(id),
          name,
          peerURLs: splitUrls(peer),
          clientURLs: client && splitUrls(client),
          isLearner,
        }),
      );
      const added =
        request.op === 'memberAdd' && members.find(({ ID }) => ID === parseHexId(response.changed));
      return omitEmpty({ header: head, member: added, members });
    }
    case 'auth': {
      const { users, roles, perm = [], enabled, authRevision } = response;
      const granted = perm.map((permission) =>
        omitEmpty({
          permType: PERMISSION_TYPES.indexOf(permission.perm),
          key: toBase64(permission.key),
          range_end: toBase64(permission.end),
        }),
      );
      return omitEmpty({ header: head, users, roles, perm: granted, enabled, authRevision });
    }
    default:
      return { header: head };
  }
}

/** JSON field names of the responses inside a transaction, in 3.4 and later. */
const TXN_RESPONSE_FIELDS = {
  range: ['ResponseRange', 'response_range'],
  put: ['ResponsePut', 'response_put'],
  delete: ['ResponseDeleteRange', 'response_delete_range'],
  txn: ['ResponseTxn', 'response_txn'],
} as const;

function txnOpToJson(response: TxnOpResponse, release: EtcdRelease): object {
  switch (response.op) {
    case 'range':
      return omitEmpty({
        kvs: response.kvs.map(keyValueToJson),
        more: response.more,
        count: response.count,
      });
    case 'put':
      return omitEmpty({ prev_kv: response.prevKv && keyValueToJson(response.prevKv) });
    case 'delete':
      return omitEmpty({
        deleted: response.deleted,
        prev_kvs: response.prevKvs.map(keyValueToJson),
      });
    case 'txn': {
      const responses = response.responses.map((nested) => ({
        Response: {
          [TXN_RESPONSE_FIELDS[nested.op][hasEtcdChange(release, 'etcdCtlAdditions') ? 1 : 0]]: {
            header: { revision: nested.rev },
            ...txnOpToJson(nested, release),
          },
        },
      }));
      return omitEmpty({ succeeded: response.succeeded, responses });
    }
  }
}
