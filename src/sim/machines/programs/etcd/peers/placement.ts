/**
 * Maps an etcd member's peer URL to a machine, and to a slot: one of the simulated etcd processes
 * reserved on that machine (etcdSlots.ts). Real etcd has no slots, but all simulated members must
 * agree on them. Whether the URL is reachable is up to peerDial.ts.
 */

import { isAddress, resolveLocally } from '../../../../base/network/hostsFile';
import { toMemberId } from '../../../../base/network/memberId';
import { listMembers } from '../../../../control-plane/etcd/members';
import type { MemberState } from '../../../../control-plane/etcd/types';
import { ANY_ADDRESS, isLoopback } from '../../../../kube/component-base/sockets';
import { listMachineSlots } from '../../../../kube/config/etcdSlots';
import { splitUrls } from '../../../../kube/config/etcdUrls';
import { getHostsFile } from '../../../../nodes/dial/origin';
import { listHosts } from '../../../../nodes/host/hostLookup';
import { parseAddress } from '../listener';
import type { Vantage } from './peerDial';

/** Lists the members that are neither stopped nor handing over leadership after SIGTERM. */
export function listLiveMembers(from: Vantage): MemberState[] {
  return listMembers(from).filter(({ status, leaving }) => status !== 'stopped' && !leaving);
}

/**
 * Returns the machine that a URL is meant for. A name that this machine cannot resolve yet counts
 * if any other machine can, so that the member keeps its slot once /etc/hosts is repaired.
 */
export function findUrlMachine(from: Vantage, url: string): string | undefined {
  const { host } = parseAddress(url);
  const machines = listHosts(from.entities);
  const named = machines.find(({ spec }) => spec.name === host);
  if (named) return host;
  for (const asked of [from.machine, ...machines.map(({ spec }) => spec.name)]) {
    const hostsFile = getHostsFile(from, { host: asked });
    const address = isAddress(host) ? host : resolveLocally(hostsFile, host);
    if (address === undefined) continue;
    if (isLoopback(address) || address === ANY_ADDRESS) return asked;
    const owner = machines.find((machine) => machine.address === address);
    if (owner) return owner.spec.name;
  }
  return undefined;
}

const getPort = (urls: string): number => parseAddress(splitUrls(urls)[0] ?? '').port;

/** Maps the slots in which members run, or expect a peer, to their peer ports. */
function listClaimedPorts(from: Vantage): Map<string, number | undefined> {
  const ports = new Map<string, number | undefined>();
  const live = listLiveMembers(from);
  for (const { store } of live)
    for (const [slot, { announced }] of Object.entries(store.cluster.members))
      ports.set(slot, announced && getPort(announced.peer));
  for (const { config } of live) ports.set(config.name, config.listener?.peerUrls[0]?.port);
  return ports;
}

/**
 * Returns the machine's slot that already uses the port of `peerUrls`, or else a free slot.
 * Undefined if none is left. `taken` are the slots of the cluster's other members.
 */
export function chooseSlot(
  from: Vantage,
  machine: string,
  peerUrls: string,
  taken: readonly string[],
): string | undefined {
  const claimed = listClaimedPorts(from);
  const slots = listMachineSlots(machine).filter(
    (slot) => from.entities.get(toMemberId(slot)) !== undefined && !taken.includes(slot),
  );
  const known = slots.find((slot) => claimed.get(slot) === getPort(peerUrls));
  return known ?? slots.find((slot) => !claimed.has(slot));
}
