/** Closed formulas that the simulated stores are compared with. */

import type { QuorumSize } from '../../src/sim/databases/quorums';

/**
 * Probability that a read misses all of the last `versions` writes, if quorums are chosen uniformly
 * at random and writes reach no replica outside their quorum: (C(N−W, R) / C(N, R))^k, Bailis et
 * al. 2012, equations 1 and 2.
 */
export function getMissProbability(size: QuorumSize, versions: number): number {
  const missed = binomial(size.replicas - size.write, size.read);
  return (missed / binomial(size.replicas, size.read)) ** versions;
}

// Every step divides evenly, so the count is exact as long as it fits a double (up to 56 replicas).
function binomial(n: number, k: number): number {
  if (k < 0 || k > n) return 0;
  let count = 1;
  for (let i = 1; i <= k; i += 1) count = (count * (n - k + i)) / i;
  return count;
}

/**
 * Time until a node has `acks` acknowledgments, of which its own is immediate: the (acks − 1)-th
 * smallest round trip to its peers, in the unit of `roundTrips`. Infinite if there are too few
 * peers.
 */
export function getAckLatency(roundTrips: readonly number[], acks: number): number {
  if (acks <= 1) return 0;
  return [...roundTrips].sort((a, b) => a - b)[acks - 2] ?? Number.POSITIVE_INFINITY;
}
