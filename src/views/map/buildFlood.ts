/**
 * Detects API server overload (a "flood") from the API Priority and Fairness queues, and finds the
 * client that causes it. The cluster map highlights that client's connection (`wire`).
 */

import { greatest, rollup, sum } from 'd3-array';
import type { ApiServerView } from '../../sim/control-plane/apiserver/types';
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
    // A workload's pods share a ServiceAccount, and the server records only the latest sender.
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
