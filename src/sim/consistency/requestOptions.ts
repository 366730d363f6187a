/** What a single request can ask of each product, spelled as the product spells it. */

import type { LaneSpec, ReadMode } from './types';

/** Overrides the store's settings for one request. */
export interface RequestLevel {
  readonly reads?: ReadMode;
  /** The number of replicas that must answer. */
  readonly acks?: number;
}

export function getRequestOptions(
  { preset, protocol }: LaneSpec,
  op: 'read' | 'write',
  nodeCount: number,
): Readonly<Record<string, RequestLevel>> {
  const [product] = preset.split('-');
  const all = protocol.kind === 'leaderless' ? protocol.n : nodeCount;
  const majority = Math.floor(all / 2) + 1;
  if (protocol.kind === 'leaderless')
    return Object.fromEntries(
      Object.entries({ one: 1, quorum: majority, all }).map(([level, acks]) => [
        product === 'cassandra' ? `CONSISTENCY ${level.toUpperCase()}` : `${op[0]}=${level}`,
        { acks },
      ]),
    );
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
