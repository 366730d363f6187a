/**
 * Fills in what `etcdctl member add` and `member update` cannot know from their arguments alone:
 * the new member's ID, and its slot, which is the simulated process that will run it
 * (etcdSlots.ts).
 */

import { SECOND } from '../../../../base/kernel/time';
import type { CtlCall } from '../../../../clients/etcdctl/ctl/types';
import type { Program } from '../../../../clients/kubectl/cli/program';
import { resolveMemberName } from '../../../../control-plane/etcd/server/membership';
import { getSlotMachine, toUnplacedSlot } from '../../../../kube/config/etcdSlots';
import { findUrlError, splitUrls } from '../../../../kube/config/etcdUrls';
import type { Membership } from '../../../../kube/etcd-api/requests';
import { UnsimulatedError } from '../../../../nodes/shell/limits';
import { computeMemberId } from '../../../programs/etcd/peers/ids';
import { chooseSlot, findUrlMachine } from '../../../programs/etcd/peers/placement';
import { getTime } from '../../../tool/machine';
import type { ToolIo } from '../../../tool/tool';
import { EtcdToolError, inspectFrom } from './toolSupport';

/**
 * `cluster` is the membership as the contacted member knows it. A call that changes no member's
 * URLs is returned as it is.
 */
export function* completeMemberChange(
  io: ToolIo,
  call: CtlCall,
  contactedSlot: string,
  cluster: Membership,
): Program<CtlCall> {
  if (call.does !== 'request' || call.peerUrls === undefined) return call;
  const { kv, peerUrls, offMachineProblem } = call;
  const isHandBuilt = cluster.founders !== undefined;
  // `offMachineProblem` is absent if the member is named after its machine. In kubeadm's cluster,
  // its URL then follows from that name.
  if (!isHandBuilt && !offMachineProblem) return call;
  const urlError = findUrlError(peerUrls);
  if (urlError !== null) throw new EtcdToolError(urlError);
  const urls = splitUrls(peerUrls);
  const peer = urls.join(',');
  const freeSlot = yield* inspectFrom(io, getSlotMachine(contactedSlot), (from) => {
    const machine = findUrlMachine(from, urls[0] ?? '');
    return (machine && chooseSlot(from, machine, peer, Object.keys(cluster.members))) ?? null;
  });
  if (kv.op === 'memberAdd') {
    const id = computeMemberId(urls, String(Math.floor(getTime(io) / SECOND)));
    // kubeadm's members publish no client URL, because theirs is always on this port.
    const client = isHandBuilt ? '' : peer.replace(/:\d+/g, ':2379');
    const listed = { id, announced: { name: kv.member, peer, client } };
    return { ...call, kv: { ...kv, member: freeSlot ?? toUnplacedSlot(id), listed } };
  }
  if (kv.op !== 'memberUpdate') return call;
  if (!isHandBuilt)
    throw new UnsimulatedError(
      "member update in kubeadm's etcd",
      'remove the member, and add it with the new URL',
    );
  const slot = resolveMemberName(cluster, kv.member);
  const hasNeverRun = cluster.members[slot]?.announced?.client === '';
  const isMoving = hasNeverRun && freeSlot && getSlotMachine(freeSlot) !== getSlotMachine(slot);
  return { ...call, kv: { ...kv, peer, ...(isMoving && { movesTo: freeSlot }) } };
}
