/**
 * The node IPAM controller, which assigns pod CIDRs to nodes.
 *
 * Simplified: It has one worker and one IPv4 range, which does not exclude the Service range. An
 * unwritten range is kept for the retry. In a managed cluster, invalid flags stop the manager
 * before its election, and a node with a foreign range does not stop it.
 */

import { SortedMap } from '../../../base/kernel/sortedMap';
import { formatIpv4, type Ipv4Range, parseIpv4Cidr } from '../../../base/network/addresses';
import { getObjectKey } from '../../../kube/api/api';
import type { Node } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached } from '../../../kube/controller-runtime/caches';
import {
  callApi,
  defineController,
  failSync,
  type SyncContext,
} from '../../../kube/controller-runtime/controller';
import { buildPatchRequest } from '../../../kube/controller-runtime/controllerRef';
import { recordNodeEvent } from './nodeLifecycle/sync';

/** Pod CIDRs allocated to registered nodes. */
interface CidrAllocations {
  /** Allocated ranges by node name, including those written but not yet in the cache. */
  readonly rangesByNode: SortedMap<Ipv4Range>;
  /**
   * Offset where the next search starts, so that a released range is reused as late as possible
   * (cidr_set.go).
   */
  readonly next: number;
}

/**
 * Splits --cluster-cidr into a pod range for each node
 * (pkg/controller/nodeipam/ipam/range_allocator.go).
 */
export const nodeIpamController = defineController<CidrAllocations>({
  name: 'node-ipam-controller',
  account: 'node-controller',
  eventSource: 'cidrAllocator',
  requiredFlag: 'allocate-node-cidrs',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: { rangesByNode: SortedMap.of(), next: 0 },
  eventHandlers: {
    nodes: ({ type, object, before }: InformerChange<Node>, ctx) => {
      const [name, range] = [getObjectKey(object), object.spec?.podCIDR];
      if (type !== 'deleted' && range === undefined) ctx.enqueue(name);
      else if (type === 'deleted' || range !== before?.spec?.podCIDR) {
        const span = type === 'deleted' ? null : parseIpv4Cidr(range ?? '');
        ctx.updateMemory(({ rangesByNode, next }) => ({
          rangesByNode: rangesByNode.withAll([[name, span]]),
          next,
        }));
      }
    },
  },
  *sync(ctx) {
    const node = getCached(ctx.caches, 'nodes', ctx.key);
    if (node === null || node.spec?.podCIDR || node.metadata.deletionTimestamp) return;
    const span = ctx.memory.rangesByNode.get(ctx.key) ?? allocateCidr(ctx);
    if (span === null) {
      recordNodeEvent(ctx, node.metadata, 'CIDRNotAvailable');
      return yield* failSync(
        'failed to allocate cidr from cluster cidr at idx:0: CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range',
      );
    }
    const podCIDR = `${formatIpv4(span.first)}/${ctx.flags['node-cidr-mask-size']}`;
    const patch = buildPatchRequest('nodes', node, { spec: { podCIDR, podCIDRs: [podCIDR] } });
    for (let tries = 1; ; tries += 1) {
      const { error } = yield* callApi(patch);
      if (error === '') return;
      if (tries < 3) continue; // cidrUpdateRetries
      recordNodeEvent(ctx, node.metadata, 'CIDRAssignmentFailed');
      yield* failSync(error);
    }
  },
});

function allocateCidr(ctx: SyncContext<CidrAllocations>): Ipv4Range | null {
  const { flags, memory, key } = ctx;
  const clusterRange = parseIpv4Cidr(flags['cluster-cidr']) as Ipv4Range; // validated when the manager started
  const size = 2 ** (32 - flags['node-cidr-mask-size']);
  const allocatedRanges = [...memory.rangesByNode.values()];
  for (let offset = 0; offset < clusterRange.size; ) {
    const first = clusterRange.first + ((memory.next + offset) % clusterRange.size);
    const overlap = allocatedRanges.find(
      (range) => range.first < first + size && first < range.first + range.size,
    );
    if (overlap === undefined) {
      const next = first + size - clusterRange.first;
      ctx.updateMemory(({ rangesByNode }) => ({
        rangesByNode: rangesByNode.with(key, { first, size }),
        next,
      }));
      return { first, size };
    }
    offset += Math.max(size, overlap.first + overlap.size - first);
  }
  return null;
}
