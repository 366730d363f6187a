/** Finds out whether the API servers get more requests than they can serve, and from whom. */

import { greatest, rollup, sum } from 'd3-array';
import type { ApiServerView } from '../../sim/apiserver/types';
import { findWire } from './buildMessages';
import type { PodIndex } from './buildNodes';
import type { MapFlood } from './mapModel';

/** A shorter queue is an ordinary burst. */
const MIN_WAITING = 5;

export function buildFlood(
  servers: readonly ApiServerView[],
  pods: PodIndex,
): MapFlood | undefined {
  const waiting = Math.round(
    sum(
      servers.flatMap(({ levels }) => levels),
      (level) => level.waiting,
    ),
  );
  if (waiting < MIN_WAITING) return undefined;
  const heaviest = servers.find(({ heaviestClient }) => heaviestClient)?.heaviestClient;
  const pod = pods.views.find(({ id }) => id === `pod/${heaviest?.pod}`);
  if (pod !== undefined) {
    // The pods of one workload share their account, and the server keeps only the latest of them.
    const senders = pods.views.filter(
      (other) =>
        other === pod || (pod.owner !== '' && other.owner === pod.owner && other.node !== ''),
    );
    return {
      waiting,
      senders: senders.map(({ id, node }) => ({ wire: `kubelet/${node}`, pod: id })),
    };
  }
  const queued = servers
    .flatMap(({ requests }) => requests)
    .filter(({ stage }) => stage === 'fairness');
  const counts = rollup(
    queued,
    ({ length }) => length,
    ({ from }) => from,
  );
  const wire = findWire(heaviest?.client ?? greatest(counts, ([, count]) => count)?.[0] ?? '');
  return { waiting, senders: wire ? [{ wire }] : [] };
}
