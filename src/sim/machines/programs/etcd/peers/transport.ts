/**
 * The peer connections of etcd members that the user configured by hand
 * (server/etcdserver/api/rafthttp): which messages get through, and what a member logs about the
 * connections that fail.
 */

import type { CurrentEvent, Effect, Entities } from '../../../../base/kernel/types';
import { isMemberId } from '../../../../base/network/memberId';
import { listMembers } from '../../../../control-plane/etcd/members';
import { formatLogLine } from '../../../../control-plane/etcd/server/log';
import type { MemberState } from '../../../../control-plane/etcd/types';
import type { ProgramContext } from '../../../../kube/component-base/program';
import { getSlotMachine } from '../../../../kube/config/etcdSlots';
import { splitUrls } from '../../../../kube/config/etcdUrls';
import { dialPeer, type PeerDial, type Vantage } from './peerDial';

type World = Omit<Vantage, 'machine'>;

/** `id` is that of the member which the dialing one expects at the URL. */
type PeerAttempt = PeerDial & { readonly id: string };

/** Dials each peer that a member knows, at the first of its URLs that works. */
function dialKnownPeers(
  world: World,
  { config, store, joining, disk }: MemberState,
): PeerAttempt[] {
  const from = { ...world, machine: getSlotMachine(config.name) };
  const tls = config.listener?.peerTls;
  const known = { ...store.cluster.members, ...(joining && config.remotes) };
  const announcedById = new Map(Object.values(known).map(({ id, announced }) => [id, announced]));
  return [...announcedById].flatMap(([id, announced]) => {
    if (id === disk.identity?.member || !announced || !tls) return [];
    const dials = splitUrls(announced.peer).map((url) => ({ id, ...dialPeer(from, tls, url) }));
    return dials.find(({ error }) => error === '') ?? dials.slice(0, 1);
  });
}

const getClusterId = ({ disk }: MemberState): string | undefined => disk.identity?.cluster;

/**
 * One direction is enough: the member that can dial reads the other's messages from a stream, and
 * posts its own.
 */
function canConnect(world: World, a: MemberState, b: MemberState): boolean {
  const reaches = (client: MemberState, target: MemberState) =>
    dialKnownPeers(world, client).some(({ server, error }) => server === target && error === '');
  return getClusterId(a) === getClusterId(b) && (reaches(a, b) || reaches(b, a));
}

/** Returns the error with which `client` fails to dial `target`, unless the two can connect. */
export function findConnectionError(
  world: World,
  client: MemberState,
  target: MemberState,
): string | undefined {
  if (canConnect(world, client, target)) return undefined;
  const attempt = dialKnownPeers(world, client).find(
    ({ id }) => id === target.disk.identity?.member,
  );
  return attempt?.error === 'EOF' ? attempt.rejection : attempt?.error;
}

/**
 * Returns the effects of dropping a peer's message for which there is no connection, or null to
 * let it through. An open connection is not checked again, and the network applies the cuts.
 */
export function interceptPeerMessage(
  receiver: MemberState,
  { kind, from, body, at }: CurrentEvent,
  entities: Entities,
): Effect[] | null {
  const { announced, epoch = 0, name } = receiver.config;
  if (!announced || receiver.status === 'stopped' || kind !== 'message') return null;
  const isFromPeer = isMemberId(from) && ('from' in body || body.type === 'Dial');
  if (!isFromPeer) return null;
  const sender = entities.get(from)?.state as MemberState;
  const isOpen = receiver.connected[sender.config.name] !== undefined;
  if (isOpen || canConnect({ entities, epoch, now: at }, sender, receiver)) return null;
  const data = { reason: 'unconnected', message: body.type };
  const effects: Effect[] = [{ kind: 'note', reason: 'dropped', about: name, data, causes: [] }];
  // Both ends log the first failure at once, and then repeat it with their other faults.
  if (body.type === 'Dial')
    for (const machine of new Set([name, sender.config.name].map(getSlotMachine)))
      effects.push({ kind: 'call', to: `kubelet/${machine}`, body: { type: 'FAULT_LOG' } });
  return effects;
}

type Warning = readonly [message: string, fields: Readonly<Record<string, unknown>>];

function describeOutgoing(local: MemberState, { id, server, error }: PeerAttempt): Warning | null {
  if (error !== '' || server === undefined)
    return ['prober detected unhealthy status', { 'remote-peer-id': id, error }];
  if (getClusterId(server) === getClusterId(local)) return null;
  return [
    'request sent was ignored by remote peer due to cluster ID mismatch',
    {
      'remote-peer-id': id,
      'remote-peer-cluster-id': getClusterId(server),
      'local-member-id': local.disk.identity?.member,
      'local-member-cluster-id': getClusterId(local),
      error: 'cluster ID mismatch',
    },
  ];
}

function describeIncoming(
  local: MemberState,
  remote: MemberState,
  { server, error, rejection, source }: PeerAttempt,
): Warning | null {
  if (server !== local) return null;
  if (rejection !== undefined)
    return ['rejected connection on peer endpoint', { 'remote-addr': source, error: rejection }];
  if (error !== '' || getClusterId(remote) === getClusterId(local)) return null;
  return [
    'request cluster ID mismatch',
    {
      'local-member-id': local.disk.identity?.member,
      'local-member-cluster-id': getClusterId(local),
      'remote-peer-server-name': remote.disk.identity?.member,
      'remote-peer-cluster-id': getClusterId(remote),
    },
  ];
}

/** Returns a member's log lines for the connections that fail now, in either direction. */
export function describePeerFaults(context: ProgramContext<MemberState>): string[] {
  const { state: local, epoch, now } = context;
  const others = listMembers(context).filter(
    (member) => member !== local && member.status === 'running',
  );
  const warnings = [
    ...dialKnownPeers(context, local).map((attempt) => describeOutgoing(local, attempt)),
    ...others.flatMap((remote) =>
      dialKnownPeers(context, remote).map((attempt) => describeIncoming(local, remote, attempt)),
    ),
  ];
  return warnings.flatMap((warning) =>
    warning ? formatLogLine('warn', epoch + now, ...warning) : [],
  );
}
