/**
 * Validates etcd's --initial-cluster flags, and builds a new cluster's membership from them. The
 * initial members are called founders. Each gets a slot: the simulated process that will run it.
 */

import { getSlotMachine, isUnplacedSlot, toUnplacedSlot } from '../../../../kube/config/etcdSlots';
import { findUrlError, splitUrls } from '../../../../kube/config/etcdUrls';
import type { MemberRecord, Membership } from '../../../../kube/etcd-api/requests';
import { resolveName } from '../../../../nodes/dial/names';
import { DEFAULT_PEER_URL, type EtcdFlags } from '../initialCluster';
import { parseAddress } from '../listener';
import { StartError } from '../startError';
import { computeClusterId, computeMemberId } from './ids';
import type { Vantage } from './peerDial';
import { chooseSlot, findUrlMachine, listLiveMembers } from './placement';

/** One member of --initial-cluster. */
export interface ListedMember {
  readonly name: string;
  readonly urls: readonly string[];
  /** The ID that it has if it founds the cluster. */
  readonly id: string;
}

export interface InitialCluster {
  /** Sorted by URL, because the order in the flag means nothing. */
  readonly members: readonly ListedMember[];
  /** The member that --name selects. */
  readonly own: ListedMember;
  /** Its --listen-peer-urls. */
  readonly listenUrls: string;
}

const listAdvertisedUrls = (flags: EtcdFlags): string[] =>
  splitUrls(flags['initial-advertise-peer-urls'] ?? DEFAULT_PEER_URL);

const formatPairs = (name: string, urls: readonly string[]): string =>
  urls.map((url) => `${name}=${url}`).join(',');

/** Throws the errors that founding and joining share (server/config/config.go). */
export function readInitialCluster(flags: EtcdFlags): InitialCluster {
  const { name: ownName = 'default', 'initial-cluster-token': token = 'etcd-cluster' } = flags;
  // Only a member with a name of its own gets its advertised URLs as the default.
  const defaultUrls = ownName === 'default' ? [DEFAULT_PEER_URL] : listAdvertisedUrls(flags);
  const text = flags['initial-cluster'] ?? formatPairs(ownName, defaultUrls);
  const urlsByName = new Map<string, string[]>();
  for (const pair of text.split(',').filter(Boolean)) {
    const [name = '', url = ''] = pair.split('=');
    const error = findUrlError(url);
    if (error !== null) throw new StartError(`error setting up initial cluster: ${error}`);
    urlsByName.set(name, [...(urlsByName.get(name) ?? []), url.trim()].sort());
  }
  const members = [...urlsByName]
    .map(([name, urls]) => ({ name, urls, id: computeMemberId(urls, token) }))
    .sort((a, b) => (a.urls.join() < b.urls.join() ? -1 : 1));
  const own = members.find(({ name }) => name === ownName);
  if (own === undefined)
    throw new StartError(
      `couldn't find local name "${ownName}" in the initial cluster configuration`,
    );
  const allUrls = members.flatMap(({ urls }) => urls);
  if (new Set(allUrls).size < allUrls.length)
    throw new StartError(`initial cluster ${text.split(',').sort().join(',')} has duplicate url`);
  return { members, own, listenUrls: flags['listen-peer-urls'] ?? DEFAULT_PEER_URL };
}

/**
 * Returns how two sorted lists of URLs differ once their names are resolved, or null if they are
 * equal (pkg/netutil, urlsEqual). etcd does not resolve `localhost`.
 */
export function compareUrls(
  from: Vantage,
  first: readonly string[],
  second: readonly string[],
): string | null {
  const quote = (urls: readonly string[]) => `[${urls.map((url) => `"${url}"`).join(' ')}]`;
  if (first.length !== second.length) return `len(${quote(first)}) != len(${quote(second)})`;
  const resolve = (url: string) => {
    const { scheme, host, port } = parseAddress(url);
    const address = host !== 'localhost' && resolveName(from, { host: from.machine }, host);
    return typeof address === 'string' ? `${scheme}://${address}:${port}` : url;
  };
  const [left, right] = [first.map(resolve).sort(), second.map(resolve).sort()];
  const at = left.findIndex((url, i) => url !== right[i]);
  return at < 0 ? null : `resolved urls: "${left[at]}" != "${right[at]}"`;
}

/** A founder must advertise the URLs that the list has for it (advertiseMatchesCluster). */
export function findAdvertisingError(
  from: Vantage,
  flags: EtcdFlags,
  own: ListedMember,
): string | null {
  const advertised = listAdvertisedUrls(flags);
  const difference = compareUrls(from, advertised, own.urls);
  if (difference === null) return null;
  const unadvertised = own.urls.filter((url) => !advertised.includes(url));
  const unlisted = advertised.filter((url) => !own.urls.includes(url));
  return unadvertised.length > 0
    ? `--initial-cluster has ${formatPairs(own.name, unadvertised)} but missing from --initial-advertise-peer-urls=${advertised} (${difference})`
    : `--initial-advertise-peer-urls has ${unlisted} but missing from --initial-cluster=${formatPairs(own.name, advertised)}`;
}

export function findSlotById(members: Membership['members'], id: string): string | undefined {
  return Object.keys(members).find((slot) => members[slot]?.id === id);
}

/** Returns the founders by slot, if a running member of this cluster has already assigned slots. */
function findPlacedFounders(
  from: Vantage,
  clusterId: string,
  { members }: InitialCluster,
): Membership['founders'] {
  // The same loopback URLs give the same ID on every machine, but never the same cluster.
  const isLocal = members.every(({ urls }) => findUrlMachine(from, urls[0] ?? '') === from.machine);
  const founder = listLiveMembers(from).find(
    ({ store, config }) =>
      store.cluster.id === clusterId && (!isLocal || getSlotMachine(config.name) === from.machine),
  );
  return members.length > 1 ? founder?.store.cluster.founders : undefined;
}

export function createFirstMembership(from: Vantage, initial: InitialCluster): Membership {
  const clusterId = computeClusterId(initial.members.map(({ id }) => id));
  const placed = findPlacedFounders(from, clusterId, initial) ?? {};
  const founders: Record<string, MemberRecord> = {};
  for (const { name, urls, id } of initial.members) {
    const peer = urls.join(',');
    const machine = id === initial.own.id ? from.machine : findUrlMachine(from, urls[0] ?? '');
    // Nobody dials a member without peers, so several on one machine may advertise the same URL.
    const knownBy = initial.members.length === 1 ? initial.listenUrls : peer;
    let slot = findSlotById(placed, id);
    const needsSlot = slot === undefined || (id === initial.own.id && isUnplacedSlot(slot));
    if (needsSlot && machine)
      slot = chooseSlot(from, machine, knownBy, Object.keys({ ...placed, ...founders }));
    slot ??= toUnplacedSlot(id);
    // etcd calls a member started once it knows its name, which the flag gives for a founder.
    const announced = { name, peer, client: '' };
    founders[slot] = { id, isStarted: true, isLearner: false, announced };
  }
  return { id: clusterId, members: founders, founders, removed: [], isAsFounded: false };
}
