/** Converts simulated etcd responses to the format of the etcd-kv vectors. */

import type { GrpcCode } from '../../../../src/sim/kube/etcd-api/errors';
import type { ResponseBody } from '../../../../src/sim/kube/etcd-api/messages';
import type { WatchResponseBody } from '../../../../src/sim/kube/etcd-api/requests';
import type { KeyValue, TxnOpResponse } from '../../../../src/sim/kube/etcd-api/types';

type VectorResponse = Record<string, unknown>;

/** HTTP status codes of etcd's JSON gateway (grpc-gateway 1.9.5). */
const HTTP_STATUS: Readonly<Record<GrpcCode, number>> = {
  InvalidArgument: 400,
  OutOfRange: 400,
  NotFound: 404,
  FailedPrecondition: 400,
  ResourceExhausted: 429,
  PermissionDenied: 403,
  Unauthenticated: 401,
  Unavailable: 503,
  DeadlineExceeded: 504,
  Unknown: 500,
};

/** Converts a response to the vectors' format, which omits absent and zero fields. */
export function toVectorResponse(body: ResponseBody): VectorResponse {
  if (!body.ok) return { error: toVectorError(body) };
  const { response } = body;
  if (response === undefined) return { rev: body.revision };
  switch (response.op) {
    case 'range':
    case 'put':
    case 'delete':
    case 'txn':
      return { rev: response.rev, ...toVectorOpResponse(response) };
    case 'leaseGrant':
      return { rev: response.rev, id: response.id, ttl: response.ttl };
    case 'leaseKeepAlive':
      return { rev: response.rev, id: response.id, ttl: response.ttl };
    case 'leaseTTL': {
      const { rev, id, ttl, grantedTTL, keys } = response;
      const base = { rev, id, ...(grantedTTL > 0 && { grantedTTL }) };
      return { ...base, ttl, ...(keys.length > 0 && { keys }) };
    }
    case 'leases':
      return { rev: response.rev, ids: response.ids };
    case 'alarms':
      return { rev: response.rev, alarms: response.alarms.map(({ type }) => type) };
    case 'alarm':
      return { rev: response.rev, disarmed: response.disarmed };
    case 'authLogin':
      return { token: true };
    case 'defrag':
      return {};
    default:
      return { rev: response.rev };
  }
}

export function toVectorError({ error, grpc = 'Unknown' }: ResponseBody): VectorResponse {
  return { grpc, message: error, http: HTTP_STATUS[grpc] };
}

function toVectorOpResponse(response: TxnOpResponse): VectorResponse {
  switch (response.op) {
    case 'range': {
      const { kvs, count, more } = response;
      return { kvs: kvs.map(toVectorKeyValue), count, ...(more && { more }) };
    }
    case 'put':
      return response.prevKv === null ? {} : { prevKv: toVectorKeyValue(response.prevKv) };
    case 'delete': {
      const { deleted, prevKvs } = response;
      return { deleted, ...(prevKvs.length > 0 && { prevKvs: prevKvs.map(toVectorKeyValue) }) };
    }
    case 'txn':
      return {
        succeeded: response.succeeded,
        responses: response.responses.map((item) => ({ [item.op]: toVectorOpResponse(item) })),
      };
  }
}

function toVectorKeyValue({ key, value, create, mod, version, lease }: KeyValue): VectorResponse {
  return { key, value, create, mod, version, ...(lease !== 0 && { lease }) };
}

/** Merges all messages of a watch into one response. */
export function toVectorWatchResponse(messages: readonly WatchResponseBody[]): VectorResponse {
  const created = messages.find((item) => item.created === true);
  const canceled = messages.find((item) => item.canceled !== undefined)?.canceled;
  return {
    ...(created !== undefined && { created: true, createdAtRev: created.revision }),
    events: messages.flatMap(({ events }) =>
      events.map(({ type, kv, prevKv }) => ({
        type,
        kv: type === 'PUT' ? toVectorKeyValue(kv) : { key: kv.key, mod: kv.mod },
        ...(prevKv !== null && { prevKv: toVectorKeyValue(prevKv) }),
      })),
    ),
    ...(canceled !== undefined && {
      canceled: true,
      compactRevision: canceled.compactRevision,
    }),
  };
}
