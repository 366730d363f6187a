/**
 * The `etcd-kv` target: requests to etcd's JSON gateway in the format of the etcd-kv vectors. It
 * reaches what etcdctl cannot express, such as nested transactions and revision filters.
 */

import { omitZeroValues } from '../../../tests/conformance/drivers/compare';
import { OperationRunner, type VectorResponse } from '../../../tests/conformance/drivers/etcdKv';
import { EtcdVectorCluster } from '../../../tests/conformance/drivers/etcdKv/cluster';
import type { VectorOp } from '../../../tests/conformance/drivers/etcdKv/requests';
import type { Random } from '../random';
import type { Target } from '../target';
import { getRealEtcdVersion, RealCluster } from './realCluster';

export const etcdKvTarget: Target<VectorOp, VectorResponse> = {
  generate: (random) =>
    Array.from({ length: 60 }, (_, i) => generateOp(random, 2 + Math.floor(i / 3))),
  start: async (programs) => {
    const etcdVersion = getRealEtcdVersion();
    return async () => {
      const cluster = new RealCluster(programs);
      await cluster.start({ members: 1 });
      const orrery = new OperationRunner(new EtcdVectorCluster({ etcdVersion, members: 1 }));
      return {
        play: async (op) => ({ real: await callGateway(cluster, op), orrery: orrery.play(op) }),
        close: () => cluster.stop(),
      };
    };
  },
  // Protobuf does not send zero values.
  mask: omitZeroValues,
  isRejected: (response) => 'error' in response,
  hasDiverged: ({ step }) => step.op !== 'range',
  formatStep: (op) => JSON.stringify(op),
  *simplify(op) {
    for (const [name, value] of Object.entries(op))
      if (Array.isArray(value))
        for (const i of value.keys()) yield { ...op, [name]: value.toSpliced(i, 1) };
      else if (value !== undefined && name !== 'op' && name !== 'key')
        yield { ...op, [name]: undefined };
  },
  area: 'etcd-kv',
  toVector: (name, played) => ({
    format: 'etcd-kv/1',
    cases: [
      {
        name,
        server: { version: getRealEtcdVersion() },
        ops: played.map(({ step }) => step),
        expect: played.map(({ real }) => real),
      },
    ],
  }),
};

function generateOp(random: Random, maxRevision: number, depth = 0): VectorOp {
  const key = () => (random.chance(0.02) ? '' : random.word('a a ab b c d e \0'));
  const revision = () => random.integer(-1, maxRevision);
  const lease = () => random.integer(1, 3);
  const some = (probability: number, fields: object) =>
    Object.fromEntries(Object.entries(fields).filter(() => random.chance(probability)));
  const interval = () => ({
    key: key(),
    ...random.pick([
      {},
      { prefix: true },
      { fromKey: true },
      { fromKey: true },
      { rangeEnd: key() },
    ]),
  });
  const list = <T>(max: number, create: () => T) =>
    Array.from({ length: random.integer(0, max) }, create);
  const compare = () => {
    const target = random.word('VALUE VERSION CREATE MOD LEASE');
    const value = target === 'VALUE' ? random.word('1 2 3') : random.integer(0, 3);
    return { ...interval(), target, result: random.word('EQUAL GREATER LESS NOT_EQUAL'), value };
  };
  const branch = () => list(3, () => generateOp(random, maxRevision, depth + 1));
  const isTop = Number(depth === 0);
  return random.weighted<() => VectorOp>([
    [
      8,
      () => ({
        op: 'put',
        key: key(),
        ...some(0.9, { value: random.word('1 2 3') }),
        ...some(0.15, { lease: lease(), prevKv: true }),
        ...some(0.06, { ignoreValue: true, ignoreLease: true }),
      }),
    ],
    [
      8,
      () => ({
        op: 'range',
        ...interval(),
        ...some(0.4, {
          limit: random.integer(-1, 3),
          sortTarget: random.word('KEY VERSION CREATE MOD VALUE'),
          sortOrder: random.word('ASCEND DESCEND'),
        }),
        ...some(0.1, {
          rev: revision(),
          keysOnly: true,
          countOnly: true,
          serializable: true,
          minMod: revision(),
          maxMod: revision(),
          minCreate: revision(),
          maxCreate: revision(),
        }),
      }),
    ],
    [isTop ? 1 : 4, () => ({ op: 'delete', ...interval(), ...some(0.5, { prevKv: true }) })],
    [
      depth < 2 ? 6 : 0,
      () => ({ op: 'txn', compare: list(2, compare), success: branch(), failure: branch() }),
    ],
    [0.7 * isTop, () => ({ op: 'compact', rev: revision(), physical: true })],
    [isTop, () => ({ op: 'leaseGrant', id: lease(), ttl: 600 })],
    [0.5 * isTop, () => ({ op: 'leaseRevoke', id: lease() })],
  ])();
}

type Json = Record<string, unknown>;

const PATHS: Readonly<Record<string, string>> = {
  put: 'kv/put',
  range: 'kv/range',
  delete: 'kv/deleterange',
  txn: 'kv/txn',
  compact: 'kv/compaction',
  leaseGrant: 'lease/grant',
  leaseRevoke: 'lease/revoke',
};
/** The gateway's names of the vectors' fields, where they differ. */
// biome-ignore format: a table
const GATEWAY_NAMES: Readonly<Record<string, string>> = {
  rangeEnd: 'range_end', prevKv: 'prev_kv', prevKvs: 'prev_kvs', ignoreValue: 'ignore_value',
  ignoreLease: 'ignore_lease', keysOnly: 'keys_only', countOnly: 'count_only', rev: 'revision',
  sortTarget: 'sort_target', sortOrder: 'sort_order', minMod: 'min_mod_revision',
  maxMod: 'max_mod_revision', minCreate: 'min_create_revision', maxCreate: 'max_create_revision',
  create: 'create_revision', mod: 'mod_revision', id: 'ID', ttl: 'TTL', put: 'response_put',
  range: 'response_range', delete: 'response_delete_range', txn: 'response_txn',
};
const VECTOR_NAMES = new Map(
  Object.entries(GATEWAY_NAMES).map(([name, gatewayName]) => [gatewayName, name]),
);
const BYTE_FIELDS = ['key', 'value', 'rangeEnd'];
const GRPC_CODES: Readonly<Record<number, string>> = {
  2: 'Unknown',
  3: 'InvalidArgument',
  5: 'NotFound',
  9: 'FailedPrecondition',
  11: 'OutOfRange',
};

async function callGateway(cluster: RealCluster, op: VectorOp): Promise<VectorResponse> {
  const response = await fetch(cluster.toReal(`http://e1:2379/v3/${PATHS[op.op]}`), {
    method: 'POST',
    body: JSON.stringify(toGatewayRequest(op)),
  });
  const body = (await response.json()) as Json;
  return response.ok
    ? { rev: Number((body.header as Json).revision), ...(fromGateway(body) as Json) }
    : {
        error: {
          grpc: GRPC_CODES[Number(body.code)],
          message: body.message,
          http: response.status,
        },
      };
}

function toGatewayRequest({ op, prefix, fromKey, ...fields }: Json): Json {
  const key = String(fields.key);
  if (fromKey) fields.rangeEnd = '\0';
  if (prefix && key === '') Object.assign(fields, { key: '\0', rangeEnd: '\0' });
  else if (prefix)
    fields.rangeEnd = key.slice(0, -1) + String.fromCharCode(key.charCodeAt(key.length - 1) + 1);
  const toOperation = (item: Json) => ({
    [`request_${item.op === 'delete' ? 'delete_range' : item.op}`]: toGatewayRequest(item),
  });
  return Object.fromEntries(
    Object.entries(fields).map(([field, value]) => {
      // A comparison names its value after its target.
      const name =
        field === 'value' && op === undefined ? String(fields.target).toLowerCase() : field;
      if (Array.isArray(value))
        return [name, value.map(name === 'compare' ? toGatewayRequest : toOperation)];
      return [
        GATEWAY_NAMES[name] ?? name,
        BYTE_FIELDS.includes(name) && value ? btoa(String(value)) : value,
      ];
    }),
  );
}

function fromGateway(value: unknown, name = ''): unknown {
  if (Array.isArray(value)) return value.map((item) => fromGateway(item));
  if (typeof value === 'string') return BYTE_FIELDS.includes(name) ? atob(value) : Number(value);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([field]) => field !== 'header');
  return Object.fromEntries(
    fields.map(([field, item]) => [VECTOR_NAMES.get(field) ?? field, fromGateway(item, field)]),
  );
}
