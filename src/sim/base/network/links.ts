/** Resolves the link between two entities, with its keys and random streams. */

import { openStream, type RandomStream } from '../kernel/random';
import type { EntityId } from '../kernel/types';

/** The random streams for one delivery. */
export interface LatencyStreams {
  readonly latency: RandomStream;
  readonly jitter: string;
}

/**
 * The precomputed keys of a directed link. Building them per message would be the most expensive
 * part of sending.
 */
export interface Link {
  readonly from: EntityId;
  readonly to: EntityId;
  /** The key between entities: `lab/etcd/n1>lab/etcd/n2`. */
  readonly key: string;
  /** The key between their hosts: `etcd/n1>etcd/n2`. */
  readonly hostKey: string;
  /** Messages arrive at once: both ends are on the same host, or the sender is the viewer. */
  readonly isLocal: boolean;
  /** Where this link's usage was last found. Branches may differ, so a reader must check it. */
  positionHint: number;
  /** One end is not on a host of the cluster. */
  readonly isOutside: boolean;
  readonly streams: {
    readonly first: LatencyStreams;
    readonly duplicateLatency: LatencyStreams;
    readonly loss: string;
    readonly copy: string;
    /** Decides whether acknowledgments sent on this link are lost. */
    readonly acknowledgement: string;
  };
}

/** Returns an entity's host, as its component module reports it. */
export type HostLookup = (id: EntityId) => string | null | undefined;
export type LinkLookup = (from: EntityId, to: EntityId) => Link;

/**
 * Creates a cached lookup of the link between two entities. Entities on one host share its links
 * and partitions.
 */
export function createLinkLookup(getHost: HostLookup): LinkLookup {
  const links = new Map<string, Map<string, Link>>();
  return (from, to) => {
    let targets = links.get(from);
    if (targets === undefined) {
      targets = new Map();
      links.set(from, targets);
    }
    let link = targets.get(to);
    if (link === undefined) {
      link = createLink(from, to, getHost);
      targets.set(to, link);
    }
    return link;
  };
}

function createLink(from: EntityId, to: EntityId, getHost: HostLookup): Link {
  const [fromHost, toHost] = [getHost(from), getHost(to)];
  const getAddress = (id: EntityId, ownHost: typeof fromHost, peerHost: typeof fromHost) => {
    // An entity with a null host is colocated with its peer.
    const name = ownHost === null ? peerHost : ownHost;
    return name == null ? id : toHostId(name);
  };
  const ends = [getAddress(from, fromHost, toHost), getAddress(to, toHost, fromHost)] as const;
  const hostKey = getLinkKey(...ends);
  return {
    from,
    to,
    key: getLinkKey(from, to),
    hostKey,
    isLocal: ends[0] === ends[1] || from.startsWith('you/'),
    positionHint: -1,
    isOutside: fromHost === undefined || toHost === undefined,
    streams: {
      first: createLatencyStreams(hostKey),
      duplicateLatency: createLatencyStreams(`${hostKey}/again`),
      loss: `${hostKey}/loss`,
      copy: `${hostKey}/copy`,
      acknowledgement: `${hostKey}/acknowledgement`,
    },
  };
}

function createLatencyStreams(name: string): LatencyStreams {
  return { latency: openStream(name), jitter: `${name}/jitter` };
}

export function getLinkKey(from: string, to: string): string {
  return `${from}>${to}`;
}

/** Random streams are named after host ids, so changing this prefix would change every run. */
const HOST_ID_PREFIX = 'etcd/';

/** Returns a host's id as used in link keys. */
export function toHostId(name: string): string {
  return `${HOST_ID_PREFIX}${name}`;
}

/** Returns the short names of both hosts in a link key. */
export function parseLinkKey(hostKey: string): { readonly from: string; readonly to: string } {
  const [from = '', to = ''] = hostKey.split('>').map((end) => end.slice(HOST_ID_PREFIX.length));
  return { from, to };
}
