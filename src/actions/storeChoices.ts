/** The stores that a lane can be switched to in the picture: each a product with its main setting. */

import { inBothLanguages, type LocalizedText } from '../i18n/text';
import { STORE_PRESETS } from '../sim/databases/presets';
import type { ConsistencySpec, LaneSpec, ProtocolSpec } from '../sim/kube/config/consistencySpec';

export interface StoreChoice {
  readonly id: string;
  readonly product: string;
  /** Absent if the product has only one choice. */
  readonly setting?: LocalizedText;
  /** The preset's ID, if it is not `id`. `set` overrides values of its protocol. */
  readonly preset?: string;
  readonly set?: Partial<ProtocolSpec>;
}

/**
 * Real Riak would start fallback replicas on a lone machine. Here a machine counts only once, so
 * r = w = 1 gives it the same availability.
 */
const ONE_REPLICA = { r: 1, w: 1 };

/** A product's first choice is the one that it starts with. */
export const STORE_CHOICES: readonly StoreChoice[] = [
  { id: 'etcd-linearizable', product: 'etcd', setting: inBothLanguages('linearizable') },
  { id: 'etcd-serializable', product: 'etcd', setting: inBothLanguages('serializable') },
  { id: 'rdbms-single', product: 'PostgreSQL', setting: { en: 'one server', ko: '서버 1대' } },
  { id: 'postgresql-async', product: 'PostgreSQL', setting: { en: 'async', ko: '비동기' } },
  { id: 'postgresql-sync', product: 'PostgreSQL', setting: { en: 'sync', ko: '동기' } },
  { id: 'mongodb-4', product: 'MongoDB', setting: inBothLanguages('w:1') },
  { id: 'mongodb-5', product: 'MongoDB', setting: inBothLanguages('w:majority') },
  { id: 'hbase', product: 'HBase' },
  { id: 'redis-sentinel', product: 'Redis', setting: inBothLanguages('Sentinel') },
  {
    id: 'redis-min-replicas',
    product: 'Redis',
    setting: inBothLanguages('min-replicas 1'),
    preset: 'redis-sentinel',
    set: { minReplicas: 1 },
  },
  { id: 'couchdb', product: 'CouchDB' },
  { id: 'cassandra-one', product: 'Cassandra', setting: inBothLanguages('ONE') },
  { id: 'cassandra-quorum', product: 'Cassandra', setting: inBothLanguages('QUORUM') },
  {
    id: 'cassandra-all',
    product: 'Cassandra',
    setting: inBothLanguages('ALL'),
    preset: 'cassandra-quorum',
    set: { r: 3, w: 3 },
  },
  { id: 'dynamodb-default', product: 'DynamoDB', setting: { en: 'default', ko: '기본 읽기' } },
  {
    id: 'dynamodb-consistent',
    product: 'DynamoDB',
    setting: { en: 'consistent', ko: '강한 읽기' },
  },
  { id: 'dynamodb-global', product: 'DynamoDB', setting: { en: 'global', ko: '글로벌' } },
  { id: 'riak-siblings', product: 'Riak', setting: inBothLanguages('siblings'), set: ONE_REPLICA },
  {
    id: 'riak-lww',
    product: 'Riak',
    setting: { en: 'last write', ko: '마지막 쓰기' },
    set: ONE_REPLICA,
  },
];

export function findStoreChoice(id: string): StoreChoice | undefined {
  return STORE_CHOICES.find((choice) => choice.id === id);
}

export function getChoiceTitle({ product, setting }: StoreChoice): LocalizedText {
  return setting
    ? { en: `${product}, ${setting.en}`, ko: `${product}, ${setting.ko}` }
    : inBothLanguages(product);
}

export function withStore(spec: ConsistencySpec, laneName: string, id: string): ConsistencySpec {
  const choice = findStoreChoice(id);
  const preset = STORE_PRESETS.find((other) => other.id === (choice?.preset ?? id));
  if (choice === undefined || preset === undefined) return spec;
  const store: Partial<LaneSpec> = {
    title: getChoiceTitle(choice),
    choice: id,
    preset: preset.id,
    // A choice sets only fields of its preset's protocol.
    protocol: { ...preset.protocol, ...choice.set } as ProtocolSpec,
  };
  const lanes = spec.lanes.map((lane) => (lane.name === laneName ? { ...lane, ...store } : lane));
  return { ...spec, lanes };
}

export function withFirstLeader(spec: ConsistencySpec, firstLeader: string): ConsistencySpec {
  return { ...spec, lanes: spec.lanes.map((lane) => ({ ...lane, firstLeader })) };
}
