/**
 * The "Why?" checks for an etcd cluster that the user set up by hand: a member that was never
 * started, has another cluster ID, or cannot connect to its peers.
 */

import { WHY_TEXTS } from '../../explain/why/texts';
import { listMembers } from '../../sim/etcd/members';
import { findConnectionError } from '../../sim/etcd/peers/transport';
import { findShownCluster } from '../../sim/etcd/shownMembers';
import { getSlotMachine } from '../../sim/etcd/slots';
import type { MemberState } from '../../sim/etcd/types';
import { readLog } from './changeLog';
import { createStartSuspect, type Finding, type Suspects } from './finding';
import { getNameFromId } from './ids';
import { findLogLine } from './logs';
import { suspectEvent, suspectInputs } from './processChanges';
import type { Scope } from './scope';

/** Returns a finding for a member of --initial-cluster that nobody has tried to start. */
export function checkUnstartedFounder(scope: Scope, entity: string): Finding | null {
  const slot = getNameFromId(entity);
  const listed = findShownCluster(listMembers(scope.world))?.store.cluster.founders?.[slot];
  if (!listed?.announced || scope.getState<MemberState>(entity)?.starts) return null;
  const daemons = scope.getKubelet(getSlotMachine(slot))?.os?.daemons ?? [];
  const hasFailedStart = daemons.some(
    ({ program, entity: used, exit }) => program === 'etcd' && used === '' && exit?.error,
  );
  if (hasFailedStart) return null;
  const text = WHY_TEXTS.founderNotStarted(listed.announced.name, listed.announced.peer);
  const listSuspects = () => ({ certain: [createStartSuspect(entity)] });
  return { id: `process:${entity}`, subject: entity, text, listSuspects };
}

/** Returns a finding for a running member that has another cluster ID, or no way to its peers. */
export function checkPeerConnection(scope: Scope, entity: string): Finding | null {
  const member = scope.getState<MemberState>(entity);
  const { announced, epoch = 0 } = member?.config ?? {};
  if (member?.status !== 'running' || announced === undefined) return null;
  const peer = findShownCluster(listMembers(scope.world));
  if (peer === null || peer === member) return null;
  const base = {
    id: `peers:${entity}`,
    subject: entity,
    listSuspects: () => suspectStart(scope, entity),
  };
  const [ownId, peerId] = [member.store.cluster.id, peer.store.cluster.id];
  if (ownId !== peerId) {
    const line = findLogLine(scope, entity, (text) => text.includes('cluster ID mismatch'));
    return { ...base, ...line, text: WHY_TEXTS.otherClusterId(announced.name, ownId, peerId) };
  }
  if (Object.keys(member.connected).length > 0) return null;
  const world = { entities: scope.world.entities, now: scope.at, epoch };
  const quote = findConnectionError(world, peer, member);
  if (quote === undefined) return null;
  const text = WHY_TEXTS.noPeerConnection(announced.name, peer.config.announced?.name ?? '');
  return { ...base, text, quote };
}

/** The commands that have started the member, and the changes to the files that it reads. */
function suspectStart(scope: Scope, entity: string): Suspects {
  const starts = readLog(scope, 'notes')
    .filter(({ reason, data }) => reason === 'processStarted' && data.entity === entity)
    .flatMap(({ id }) => suspectEvent(scope, id, entity));
  const inputs = suspectInputs(scope, entity);
  if (starts.length === 1 && inputs.length === 0) return { certain: starts };
  return { possible: [...inputs, ...starts] };
}
