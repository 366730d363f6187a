/** Completes a node's `member add` and `member update` with the member's URLs, ID and slot. */

import { SECOND } from '../../kernel/time';
import { getTime } from '../../kubeadm/tools/machine';
import type { Program } from '../../kubectl/cli/program';
import { UnsimulatedError } from '../../shell/limits';
import type { ToolIo } from '../../terminal/tool';
import type { CtlCall } from '../ctl/types';
import type { Membership } from '../kv/types';
import { EtcdToolError, inspectFrom } from '../program/toolSupport';
import { resolveMemberName } from '../server/membership';
import { getSlotMachine, toUnplacedSlot } from '../slots';
import { findUrlError, splitUrls } from '../urls';
import { computeMemberId } from './ids';
import { chooseSlot, findUrlMachine } from './placement';

/**
 * `contacted` is the slot of the member that gets the request, and `cluster` is its membership.
 * Any other command is returned as it is.
 */
export function* completeMemberChange(
  io: ToolIo,
  call: CtlCall,
  contacted: string,
  cluster: Membership,
): Program<CtlCall> {
  if (call.does !== 'request' || call.peerUrls === undefined) return call;
  const { kv, peerUrls, offMachineProblem } = call;
  const isHandBuilt = cluster.founders !== undefined;
  // In kubeadm's cluster, a member that has its machine's name stores no URL.
  if (!isHandBuilt && !offMachineProblem) return call;
  const urlError = findUrlError(peerUrls);
  if (urlError !== null) throw new EtcdToolError(urlError);
  const urls = splitUrls(peerUrls);
  const peer = urls.join(',');
  const freeSlot = yield* inspectFrom(io, getSlotMachine(contacted), (from) => {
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
