import { HBASE_PRESETS, RANGE_PRESETS, RELATIONAL_PRESETS, VOLTDB_PRESETS } from './databases';
import { CASSANDRA_PRESETS, COUCHDB_PRESETS, DYNAMO_PRESETS, DYNAMODB_PRESETS } from './leaderless';
import {
  ETCD_PRESETS,
  MONGODB_PRESETS,
  PNUTS_PRESETS,
  REDIS_PRESETS,
  ZOOKEEPER_PRESETS,
} from './leaders';
import type { StorePreset } from './types';

/** All store presets, in display order. */
export const STORE_PRESETS: readonly StorePreset[] = [
  ...ETCD_PRESETS,
  ...ZOOKEEPER_PRESETS,
  ...RANGE_PRESETS,
  ...RELATIONAL_PRESETS,
  ...VOLTDB_PRESETS,
  ...MONGODB_PRESETS,
  ...HBASE_PRESETS,
  ...REDIS_PRESETS,
  ...DYNAMO_PRESETS,
  ...CASSANDRA_PRESETS,
  ...DYNAMODB_PRESETS,
  ...COUCHDB_PRESETS,
  ...PNUTS_PRESETS,
];
