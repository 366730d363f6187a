/**
 * Decides whether an etcd with an empty data directory bootstraps (founds) a new cluster or joins
 * an existing one, and as which member (server/etcdserver/bootstrap.go). It asks the peers in
 * --initial-cluster once.
 */

import { SECOND } from '../../../../base/kernel/time';
import { toMemberList } from '../../../../clients/etcdctl/ctl/printData';
import type { PortTls } from '../../../../control-plane/etcd/server/listener';
import { formatLogLine } from '../../../../control-plane/etcd/server/log';
import type { Admission, MemberState } from '../../../../control-plane/etcd/types';
import { isLoopback } from '../../../../kube/component-base/sockets';
import { splitUrls } from '../../../../kube/config/etcdUrls';
import type { Membership } from '../../../../kube/etcd-api/requests';
import type { EtcdFlags } from '../initialCluster';
import { parseAddress } from '../listener';
import { StartError } from '../startError';
import {
  compareUrls,
  createFirstMembership,
  findAdvertisingError,
  findSlotById,
  type InitialCluster,
  readInitialCluster,
} from './founding';
import { dialPeer, type PeerDial, type Vantage } from './peerDial';

/** One second plus the default election timeout (server/config/config.go, PeerDialTimeout). */
const PEER_DIAL_TIMEOUT_MICROS = 2 * SECOND;

type PeerAnswer = PeerDial & { readonly url: string };

/** Throws a StartError if the flags, or the first peer that answers, rule the member out. */
export function seekAdmission(from: Vantage, flags: EtcdFlags, tls: PortTls): Admission {
  const initial = readInitialCluster(flags);
  const answers = initial.members
    .filter((member) => member !== initial.own)
    .flatMap(({ urls }) => urls.map((url) => ({ url, ...dialPeer(from, tls, url) })));
  const peer = answers.find(({ error }) => error === '')?.server;
  if (flags['initial-cluster-state'] === 'existing') {
    if (peer === undefined) throw createUnansweredError(from, answers);
    return joinCluster(from, initial, peer);
  }
  const advertisingError = findAdvertisingError(from, flags, initial.own);
  if (advertisingError !== null) throw new StartError(advertisingError);
  // A member that has published its client URLs has had a log, and may have voted.
  const known = toMemberList(peer?.store.cluster.members ?? {});
  if (known.some(({ id, client }) => id === initial.own.id && client !== ''))
    throw new StartError(`member ${initial.own.id} has already been bootstrapped`);
  return foundCluster(from, initial);
}

export function foundCluster(from: Vantage, initial: InitialCluster): Admission {
  const cluster = createFirstMembership(from, initial);
  // Loopback URLs give the same ID to clusters that never meet.
  const isLocal = initial.own.urls.every((url) => isLoopback(parseAddress(url).host));
  const lineage = `founded ${cluster.id}${isLocal ? ` in ${Object.keys(cluster.members)}` : ''}`;
  return {
    slot: findSlotById(cluster.members, initial.own.id) ?? '',
    identity: { cluster: cluster.id, member: initial.own.id, lineage, since: 0 },
    cluster,
    isFounder: true,
  };
}

function createUnansweredError(from: Vantage, answers: readonly PeerAnswer[]): StartError {
  const failure = new StartError(
    'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs',
  );
  failure.warnings = answers.map(({ url, error }) =>
    formatLogLine('warn', from.epoch + from.now, 'failed to get cluster response', {
      address: `${url}/members`,
      error: `Get "${url}/members": ${error}`,
    }),
  );
  const silent = answers.filter(({ error }) => error.endsWith('i/o timeout'));
  failure.waited = silent.length * PEER_DIAL_TIMEOUT_MICROS;
  return failure;
}

/** The flag must list exactly the cluster's peer URLs (ValidateClusterAndAssignIDs). */
function joinCluster(from: Vantage, initial: InitialCluster, peer: MemberState): Admission {
  const { cluster } = peer.store;
  const existing = toMemberList(cluster.members);
  const reject = (reason: string) =>
    new StartError(`error validating peerURLs ${formatCluster(cluster)}: ${reason}`);
  if (existing.length !== initial.members.length) throw reject('member count is unequal');
  const listed = initial.members.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  let ownId = '';
  for (const { id, peer: urls } of existing) {
    const differences = listed.map((member) => compareUrls(from, splitUrls(urls), member.urls));
    const match = listed[differences.indexOf(null)];
    if (match === undefined)
      throw reject(
        `PeerURLs: no match found for existing member (${id}, ${formatUrls(urls)}), last resolver error (${differences.at(-1)})`,
      );
    if (match === initial.own) ownId = id;
  }
  // A cluster's first leader decides its version, and a joining member needs one to compare with.
  if (peer.raft.applied === 0 || peer.disk.identity === null)
    throw new StartError('incompatible with current running cluster');
  return {
    slot: findSlotById(cluster.members, ownId) ?? '',
    identity: { ...peer.disk.identity, member: ownId },
    cluster,
    isFounder: false,
  };
}

const formatUrls = (list: string): string => `[${splitUrls(list).join(' ')}]`;

/** Formats a peer's answer as Go does. The answer names no removed members. */
function formatCluster(cluster: Membership): string {
  const members = toMemberList(cluster.members).map(
    ({ id, name, peer, client, isLearner }) =>
      `&{ID:${id} RaftAttributes:{PeerURLs:${formatUrls(peer)} IsLearner:${isLearner}} Attributes:{Name:${name} ClientURLs:${formatUrls(client)}}}`,
  );
  return `{ClusterID:${cluster.id} Members:[${members.join(' ')}] RemovedMemberIDs:[]}`;
}
