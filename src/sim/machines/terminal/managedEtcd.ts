/**
 * Lets curl on the workstation (the user's computer outside the cluster) read `/metrics` from the
 * etcd members of a managed cluster, which etcdctl can reach from there too.
 */

import type { Entities, Micros } from '../../base/kernel/types';
import { toMemberId } from '../../base/network/memberId';
import { collectEtcdMetrics } from '../../control-plane/etcd/etcdMetrics';
import type { MemberState } from '../../control-plane/etcd/types';
import { formatMetrics, SCRAPE_HEADERS } from '../../kube/component-base/metrics/textFormat';
import type { NetworkReply, NetworkRequest } from '../../kube/component-base/networkRequests';
import { toScrapeTarget } from '../../nodes/kubelet/programUsage';

const CLIENT_PORT = 2379;

/**
 * Answers a request to an etcd member, or returns null for any other host. These members have no IP
 * address, so a member's name resolves to the name itself.
 */
export function answerForManagedMember(
  request: NetworkRequest,
  entities: Entities,
  now: Micros,
): NetworkReply | null {
  const name = request.kind === 'resolve' ? request.name : request.host;
  const self = toMemberId(name);
  const state = entities.get(self)?.state as MemberState | undefined;
  if (state === undefined) return null;
  if (request.kind === 'resolve') return { kind: 'addresses', name, addresses: [name] };
  if (state.status === 'stopped') return { kind: 'refused' };
  if (request.kind === 'connect' && request.port === CLIENT_PORT) return { kind: 'connected' };
  const isScrape = request.kind === 'http' && !request.isTls && request.path === '/metrics';
  if (request.port !== CLIENT_PORT || !isScrape)
    return {
      kind: 'unsimulated',
      reason: `only http://${name}:${CLIENT_PORT}/metrics is simulated; use etcdctl for the rest`,
    };
  if (state.status === 'paused') return { kind: 'timeout' };
  const body = formatMetrics(
    'etcd',
    collectEtcdMetrics(toScrapeTarget({ self, state, entities, now })),
  );
  return { kind: 'response', status: 200, body, headers: SCRAPE_HEADERS };
}
