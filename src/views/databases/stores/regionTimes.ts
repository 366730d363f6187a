/** The layer `places` of a store: how long messages take between its regions. */

import { groups } from 'd3-array';
import { getTypicalLatency } from '../../../sim/base/network/latency';
import { areasOverlap } from '../../../viz/geometry';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import { getStoreTone, type StoreContext } from './storeMarks';
import { ROW_HEIGHTS } from './storeRows';
import { layoutTripArrows, TRIP_LEVEL_HEIGHT, type Trip } from './tripArrows';

/** In font sizes. A label between two nodes may cover their edges, but not their names. */
const NAME_WIDTH = 1.4;

/**
 * Labels one wire between each two regions with its latency, unless a message is in the way. In a
 * step about time, the messages between regions stay as arrows instead, so that the parts of a wait
 * can be added up. A low row has room only for the first of these.
 */
export function layoutRegionTimes(
  store: StoreContext,
  messages: readonly Mark[],
  handles: readonly Mark[],
): { trips: Mark[]; latencies: Mark[] } {
  const { geometry, show, fontSize } = store;
  const [[node], [plate]] = [geometry.nodes, geometry.plates];
  if (node?.side !== '' || !plate || !show.has('places')) return { trips: [], latencies: [] };
  const maxLevels = Math.floor((node.y - geometry.r - plate.y) / (TRIP_LEVEL_HEIGHT * fontSize));
  const trips = show.has('times') ? listTrips(store).slice(0, maxLevels) : [];
  if (trips.length > 0)
    return { trips: layoutTripArrows(trips, trips.length, store, handles), latencies: [] };
  const latencies: Mark[] = [];
  for (const label of listLatencies(store, handles))
    if (![...messages, ...latencies].some((mark) => areasOverlap(mark, label)))
      latencies.push(label);
  return { trips: [], latencies };
}

/** One trip for each two nodes in different regions, with the latest message in each direction. */
function listTrips({ geometry: { nodes, plates }, arrivedMessages, lane }: StoreContext): Trip[] {
  const findPlate = (id: string) => plates.find((plate) => plate.nodes.some((it) => it.id === id));
  const crossing = arrivedMessages.filter(({ from, to }) => findPlate(from) !== findPlate(to));
  return groups(crossing, ({ from, to }) => [from, to].sort().join()).flatMap(([, messages]) => {
    const from = nodes.find(({ id }) => id === messages[0]?.from);
    const to = nodes.find(({ id }) => id === messages[0]?.to);
    if (!from || !to) return [];
    const text = [from, to]
      .flatMap(({ id }) => messages.findLast((message) => message.from === id) ?? [])
      .map(({ sentAt, dueAt }) => formatSpan(dueAt - sentAt))
      .join(' + ');
    const id = `${from.id} to ${to.name}`;
    return { id, from, to, text, tone: getStoreTone(lane), isCrossSite: true };
  });
}

/** Neighboring regions have their label in the gap, and others on the wire that passes above. */
function listLatencies(
  { geometry, network, fontSize }: StoreContext,
  handles: readonly Mark[],
): Mark[] {
  const { plates, r, arcHeight } = geometry;
  return plates.flatMap((left, i) =>
    plates.slice(i + 1).flatMap((right, k) => {
      const [a, b] = [left.nodes.at(-1), right.nodes[0]];
      const link = network?.links.find(({ from, to }) => from === a?.name && to === b?.name);
      if (!a || !b || !link) return [];
      const text = formatSpan(getTypicalLatency(link.latency));
      const tag = { id: `${a.id} ${b.name} latency`, text, tone: 'ink' } as const;
      const { width, height } = measureTag(tag, fontSize);
      const mark = createTagMark(
        tag,
        { x: (a.x + b.x - width) / 2, y: a.y - height / 2 },
        fontSize,
      );
      if (k === 0) return b.x - a.x - NAME_WIDTH * fontSize > width ? moveBelow(mark, handles) : [];
      const underHeadings = left.y + ROW_HEIGHTS.heading * fontSize;
      const y = Math.max(underHeadings, mark.y - r - arcHeight);
      return arcHeight > height ? { ...mark, y } : [];
    }),
  );
}

/** Moves a label down, past the handles that would cover it. */
function moveBelow(label: Mark, handles: readonly Mark[]): Mark {
  const edges = handles.filter((it) => areasOverlap(it, label)).map(({ y, height }) => y + height);
  return { ...label, y: Math.max(label.y, ...edges) };
}
