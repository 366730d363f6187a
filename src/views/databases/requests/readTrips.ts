/**
 * Draws arrows in the replicated databases' figure (the layer `trips`) for the round trips that the
 * slower site's latest linearizable read has waited for: to the leader, and from there to a quorum.
 * A plate is the background of one site's nodes.
 */

import { getTypicalLatency } from '../../../sim/base/network/latency';
import { getQuorumSize } from '../../../sim/base/network/quorumSize';
import type { SentRequest } from '../../../sim/databases/laneView';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import { assignLayer, type Mark } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import type { PlacedNode } from '../stores/storeGeometry';
import { getStoreTone, type StoreContext } from '../stores/storeMarks';
import { layoutTripArrows, TRIP_LEVEL_HEIGHT, type Trip } from '../stores/tripArrows';
import { findSlowest } from './measuredChoices';
import { REQUEST_TEXTS } from './requestTexts';
import { isPartitioned, listSiteRequests } from './siteRequests';

interface ReadTrip {
  readonly purpose: 'toLeader' | 'toQuorum';
  readonly from: PlacedNode;
  readonly to: PlacedNode;
  readonly micros: number;
  /** Whether the trip crosses to the other site. */
  readonly isCrossSite: boolean;
}

const LEVEL_COUNT = 2;
export const TRIPS_HEIGHT = LEVEL_COUNT * TRIP_LEVEL_HEIGHT * BASE_FONT_SIZE;

export function listReadTrips(
  { lane, geometry, network }: StoreContext,
  read: SentRequest | undefined,
): ReadTrip[] {
  const { nodes, plates } = geometry;
  const isAtSecondSite = (name: string) => plates[1]?.nodes.some((node) => node.name === name);
  const reader = nodes.find(({ name }) => name === read?.node);
  const leader = nodes.find(({ leads }) => leads);
  if (lane.protocol.kind !== 'raft' || !reader || !leader || read?.side !== '') return [];
  if (read.heard?.outcome !== 'ok') return [];
  const getRoundTrip = ({ name }: PlacedNode) => {
    const link = network?.links.find(({ from, to }) => from === leader.name && to === name);
    return link ? 2 * getTypicalLatency(link.latency) : 0;
  };
  const followers = nodes
    .filter((node) => node !== leader && node.status === 'running')
    .sort((a, b) => getRoundTrip(a) - getRoundTrip(b) || a.name.localeCompare(b.name));
  const lastOfQuorum = followers[getQuorumSize(nodes.length) - 2] ?? leader;
  const { took } = read.heard;
  const toLeader = Math.min(took, getRoundTrip(reader));
  const trips = [
    { purpose: 'toLeader', from: reader, to: leader, micros: toLeader },
    { purpose: 'toQuorum', from: leader, to: lastOfQuorum, micros: took - toLeader },
  ] as const;
  return trips
    .filter(({ micros }) => micros > 0)
    .map((trip) => ({
      ...trip,
      isCrossSite: isAtSecondSite(trip.from.name) !== isAtSecondSite(trip.to.name),
    }));
}

export function layoutReadTrips(store: StoreContext): Mark[] {
  const { lane, lang } = store;
  const latest = [0, 1].map((site) =>
    listSiteRequests(lane, site).findLast(({ writes }) => !writes),
  );
  // The slower read's trips include the other's, because both wait for the same quorum.
  const read = findSlowest((lane.sent ?? []).filter((request) => latest.includes(request)));
  const trips = listReadTrips(store, isPartitioned(lane) ? undefined : read).map(
    ({ purpose, from, to, micros, isCrossSite }): Trip => ({
      id: `trip/${purpose}`,
      from,
      to,
      text: REQUEST_TEXTS[lang][purpose](formatSpan(micros)),
      tone: isCrossSite ? 'fail' : getStoreTone(lane),
      isCrossSite,
    }),
  );
  return [
    ...layoutDistance(store),
    ...assignLayer('trips', layoutTripArrows(trips, LEVEL_COUNT, store)),
  ];
}

/** The one-way latency, on the wire between the sites. */
function layoutDistance({ lane, geometry, network, figureTexts }: StoreContext): Mark[] {
  const [near, far] = geometry.plates.map(({ nodes }) => nodes[0]);
  const link = network?.links.find(({ from, to }) => from === near?.name && to === far?.name);
  const [x] = geometry.gaps;
  if (!link || !far || x === undefined || isPartitioned(lane)) return [];
  const text = formatSpan(getTypicalLatency(link.latency));
  const tag = { id: 'distance', text, label: `${figureTexts.distanceTo(far.name)}: ${text}` };
  const { width, height } = measureTag(tag);
  return [createTagMark(tag, { x: x - width / 2, y: far.y - height / 2 })];
}
