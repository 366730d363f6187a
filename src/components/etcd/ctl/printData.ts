import type { KvRequest, LocalRequest, MemberRecord } from '../kv/types';
import type { KeyValue, TxnOpResponse } from '../mvcc/types';
import type { Release, ResponseBody } from '../types';

/** Answers for programs to read: `-w json` and `-w fields` (etcdctl printer_json.go, printer_fields.go). */

export type Request = KvRequest | LocalRequest;
export type Response = NonNullable<ResponseBody['response']>;
export type Members = Readonly<Record<string, MemberRecord>>;

export const peerUrl = (name: string) => `http://${name}:2380`;
export const clientUrl = (name: string) => `http://${name}:2379`;

/** By their ids, as etcd lists them. Who has never started has told neither its name nor where it serves. */
export function listed(members: Members) {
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

/** An id has 64 bits: more than a number holds. */
export function decimal(id: string | null | undefined): bigint {
  return BigInt(`0x${id ?? 0}`);
}

export function header({ by, revision, term = 0 }: Pick<ResponseBody, 'by' | 'revision' | 'term'>) {
  return lean({
    cluster_id: decimal(by?.cluster),
    member_id: decimal(by?.member),
    revision,
    raft_term: term,
  });
}

export function headerLines({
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

export function named(
  values: Readonly<Record<string, string | number | bigint | boolean>>,
  prefix = '',
): string[] {
  return Object.entries(values).map(
    ([name, value]) =>
      `"${prefix}${name}" : ${typeof value === 'string' ? JSON.stringify(value) : value}`,
  );
}

export function fields(response: Response): string[] {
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
export function lean(values: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(values).filter(([, value]) =>
      Array.isArray(value) ? value.length > 0 : Boolean(value),
    ),
  );
}

export function json(value: unknown): string {
  const marked = JSON.stringify(value, (_, one) =>
    typeof one === 'bigint' ? { digits: String(one) } : one,
  );
  return marked.replace(/\{"digits":"(\d+)"\}/g, '$1');
}

/** Of the text's UTF-8. */
export function base64(text: string): string {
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

export function asJson(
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
