/**
 * Selects the requests of one data center (site) that the replicated databases' figure shows.
 * `side` is '' for a request on a healthy network, and `group` is null unless it was sent during
 * the current partition.
 */

import type { LaneView, SentRequest } from '../../../sim/databases/laneView';

export function isPartitioned({ nodes }: LaneView): boolean {
  return nodes.some(({ side }) => side !== '');
}

/**
 * A site's latest request of either kind, unless a partition has begun or healed since, or the
 * other site has changed to another option.
 */
export function findCurrentRequest(lane: LaneView, site: number): SentRequest | undefined {
  const { sent = [], sites } = lane;
  const request = sent.findLast(({ node }) => sites?.[site]?.nodes.includes(node));
  if (request?.option !== sent.at(-1)?.option) return undefined;
  return (isPartitioned(lane) ? request?.group !== null : request?.side === '')
    ? request
    : undefined;
}

/** The reads of the same kind as the latest one. A class describes one setting, not a mix. */
export function listLatestReads({ sent = [] }: LaneView): SentRequest[] {
  const reads = sent.filter(({ writes }) => !writes);
  return reads.filter(({ option }) => option === reads.at(-1)?.option);
}

/**
 * Leaves out a first write on a healthy network, which only gives the key a value, and the reads of
 * a partition that has healed.
 */
export function listSiteRequests({ sent = [], sites }: LaneView, site: number): SentRequest[] {
  return sent
    .filter(({ writes, side }, i) => i > 0 || !writes || side !== '')
    .filter(({ writes, side, group }) => writes || side === '' || group !== null)
    .filter(({ node }) => sites?.[site]?.nodes.includes(node));
}
