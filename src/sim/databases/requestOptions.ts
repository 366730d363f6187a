/**
 * The consistency options of a single request to etcd, Cassandra, MongoDB and the other simulated
 * stores, each spelled as in that product's client.
 */

import type { LaneSpec } from '../kube/config/consistencySpec';
import type { ReadMode } from './settings';

/** Overrides the store's settings for one request. */
export interface RequestLevel {
  readonly reads?: ReadMode;
  /** The number of replicas that must answer. */
  readonly acks?: number;
}

/**
 * Returns the options that a store offers for a read or a write, keyed by the text that the
 * product's client uses, such as `CONSISTENCY QUORUM`.
 */
export function getRequestOptions(
  { preset, protocol }: LaneSpec,
  op: 'read' | 'write',
  nodeCount: number,
): Readonly<Record<string, RequestLevel>> {
  // A preset's ID begins with its product, as in `cassandra-one`.
  const [product] = preset.split('-');
  const replicaCount = protocol.kind === 'leaderless' ? protocol.n : nodeCount;
  const majority = Math.floor(replicaCount / 2) + 1;
  if (protocol.kind === 'leaderless') {
    // Cassandra uses `CONSISTENCY` for reads and writes. The other stores use `r` and `w`.
    const parameter = op === 'read' ? 'r' : 'w';
    const spell = (level: string) =>
      product === 'cassandra' ? `CONSISTENCY ${level.toUpperCase()}` : `${parameter}=${level}`;
    return {
      [spell('one')]: { acks: 1 },
      [spell('quorum')]: { acks: majority },
      [spell('all')]: { acks: replicaCount },
    };
  }
  switch (`${product} ${protocol.kind} ${op}`) {
    case 'etcd raft read':
      return {
        '--consistency=l': { reads: 'linearizable' },
        '--consistency=s': { reads: 'serializable' },
      };
    case 'dynamodb raft read':
      return {
        'ConsistentRead: true': { reads: 'lease' },
        'ConsistentRead: false': { reads: 'serializable' },
      };
    case 'mongodb primary read':
      return {
        'readPreference: nearest': { reads: 'any' },
        'readPreference: primary': { reads: 'primary' },
        'readConcern: majority': { reads: 'majority' },
        'readConcern: linearizable': { reads: 'linearizable' },
      };
    case 'mongodb primary write':
      return {
        'writeConcern: {w: 1}': { acks: 1 },
        'writeConcern: {w: "majority"}': { acks: majority },
      };
    default:
      return {};
  }
}
