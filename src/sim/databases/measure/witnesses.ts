/** The clients that a lane's picture shows: the user's own, and two of the workload. */

import type { Micros } from '../../base/kernel/types';
import type { ConsistencySpec, LaneSpec } from '../../kube/config/consistencySpec';
import type { ClusterWorld, PartitionInterval } from '../../kube/contract/contract';
import { DEADLINE_EXCEEDED } from '../../kube/etcd-api/errors';
import type { LaneView, ReaderView, SentRequest } from '../laneView';
import { toLaneEntityId } from '../runtime/protocol';
import type { UserClientState } from '../runtime/userClient';
import { hasWorkload } from '../settings';
import { viewReader, viewResult } from './readers';
import { getLaneClients, isFixedClient } from './recordColumns';

/** The clients of the first node and of the last node on the last side. */
export function viewWitnesses(
  world: ClusterWorld,
  consistency: ConsistencySpec,
  lane: LaneView,
): readonly ReaderView[] {
  const clients = hasWorkload(consistency) ? getLaneClients(world, consistency, lane, 'c') : [];
  const nodes = lane.nodes.toSorted((a, b) => a.side.localeCompare(b.side));
  const ends = [nodes[0]?.id, nodes.at(-1)?.id];
  return clients
    .filter((client) => isFixedClient(client) && ends.includes(client.spec.node))
    .map((client) => viewReader(consistency, lane, client, clients, lane.window.from));
}

/** The user's requests, oldest first. */
export function viewSentRequests(
  world: ClusterWorld,
  consistency: ConsistencySpec,
  lane: LaneSpec,
  at: Micros,
  partitions: readonly PartitionInterval[],
): readonly SentRequest[] {
  const sent = consistency.nodes
    .flatMap((node) => {
      const id = toLaneEntityId(lane.name, `u${node.slice(1)}`);
      const state = world.entities.get(id)?.state as UserClientState | undefined;
      return state?.requests.map((request) => ({ id, node, request })) ?? [];
    })
    .sort((a, b) => a.request.called - b.request.called);
  const done = sent.flatMap(({ request }) => ('outcome' in request ? request : []));
  const clients = [{ done }, ...getLaneClients(world, consistency, lane, 'c')];
  return sent.map(({ id, node, request }) => {
    const { call, operation, option } = request;
    const partition = partitions.find(({ from, to }) => from <= call && call < (to ?? Infinity));
    const side = partition?.sides.find(({ members }) => members.includes(node));
    const isInPartition = side !== undefined && (partition?.to ?? Infinity) > at;
    const isMajority = 2 * (side?.members.length ?? 0) > consistency.nodes.length;
    const isDone = 'outcome' in request;
    return {
      ...{ id, node, option, lane: lane.name, key: operation.key, ahead: 0 },
      kind: 'reader',
      writes: request.f === 'write',
      written: operation.op === 'get' ? null : operation.value,
      hasError: isDone && request.outcome !== 'ok' && request.error !== DEADLINE_EXCEEDED,
      askedAt: isDone ? null : call,
      heard: isDone ? viewResult(request, clients) : null,
      event: isDone ? request.ended : request.called,
      side: side?.letter ?? '',
      group: isInPartition ? (isMajority ? 'majority' : 'minority') : null,
    };
  });
}
