/** Builds the network of the consistency cluster from its regions. */

import type { Micros } from '../../base/kernel/types';
import type { LatencyModel, NetworkSpec } from '../../base/network/types';
import type { ConsistencySpec } from '../../kube/config/consistencySpec';

/** One-way delays between hosts within a region and across regions. */
interface RegionLatencies {
  readonly near: LatencyModel;
  readonly far: LatencyModel;
  /** Maximum extra delay, chosen uniformly at random for each message. */
  readonly jitter: Micros;
}

/** Clients run next to their nodes, so their own latency is zero. */
export function createConsistencyNetwork(
  { regions }: Pick<ConsistencySpec, 'regions'>,
  { near, far, jitter }: RegionLatencies,
): NetworkSpec {
  const links = regions.flatMap((region, i) =>
    regions.slice(i + 1).flatMap((other) =>
      region.flatMap((from) =>
        other.map((to) => ({
          from,
          to,
          oneWay: false,
          latency: far,
        })),
      ),
    ),
  );
  return {
    latency: near,
    clientLatency: { kind: 'constant', value: 0 },
    jitter,
    loss: 0,
    duplicate: 0,
    reorder: false,
    raw: false,
    links,
  };
}
