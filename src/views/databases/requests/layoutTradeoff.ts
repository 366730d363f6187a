/**
 * Lays out the lesson figure `requests`: one replicated database (`lane`) at two sites with one
 * request each, above the CAP or PACELC trade-off that the results show.
 */

import type { Point } from '../../../viz/geometry';
import { assignLayer, type Mark } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import { layoutMessages } from '../stores/figureMessages';
import type { PlacedNode } from '../stores/storeGeometry';
import {
  createStoreContext,
  getStoreTone,
  type StoreContext,
  type StoreInput,
} from '../stores/storeMarks';
import { layoutCuts, layoutNode, layoutPlates, layoutWires } from '../stores/storeNetwork';
import { placeNodesInRow, type RowForm } from '../stores/storeRows';
import { CHOICES_HEIGHT } from './choiceFork';
import {
  getWriterTone,
  layoutCapChoice,
  layoutPartitionNote,
  layoutTimestamps,
  TIMESTAMPS_HEIGHT,
} from './conflictingWrites';
import { layoutPacelcChoices } from './pacelcChoices';
import { layoutReadTrips, TRIPS_HEIGHT } from './readTrips';
import { layoutClockTags, layoutStoreHeading } from './siteHeadings';
import { isPartitioned, listLatestReads } from './siteRequests';
import { layoutSiteUser } from './siteUsers';

/** More height would only part the nodes from their headings. */
const MAX_STORE_HEIGHTS = { wide: 190, narrow: 230 };
const GAP = 3;

export function layoutTradeoff(input: StoreInput, form: RowForm): Mark[] {
  const { lane, show, lang } = input;
  const hasWrites = show.has('timestamps');
  const hasPacelc = show.has('choices') && !hasWrites;
  const [bounds, timestamps, choices] = splitStack(
    input.bounds,
    [
      { max: MAX_STORE_HEIGHTS[form] },
      hasWrites ? TIMESTAMPS_HEIGHT : 0,
      hasWrites || hasPacelc ? CHOICES_HEIGHT : 0,
    ],
    { gap: GAP, justify: 'center' },
  );
  const row = { ...input, bounds };
  const { geometry, footY } = placeNodesInRow(
    row,
    form,
    show.has('trips') ? TRIPS_HEIGHT : undefined,
  );
  // Messages pass halfway up the trips, clear of the sites' names.
  const arcHeight = Math.min(geometry.arcHeight, TRIPS_HEIGHT / 2);
  const store = createStoreContext(row, { ...geometry, arcHeight }, footY);
  const hasBothChoices = show.has('letters') || (lane.sent ?? []).some(({ side }) => side !== '');
  const routes = new Map<string, readonly Point[]>();
  return [
    ...(show.has('names') ? layoutStoreHeading(store) : []),
    ...layoutPlates(store),
    ...layoutClockTags(store),
    ...layoutWires(store, show.has('trips')),
    ...[0, 1].flatMap((site) => layoutSiteUser(store, site, routes)),
    ...layoutCuts(store),
    ...layoutPartitionNote(store),
    ...geometry.nodes.flatMap((node) => layoutReplica(node, store)),
    ...layoutMessages(store, routes).filter((mark) => !wasDroppedBeforeHealing(mark, store)),
    ...(show.has('trips') ? layoutReadTrips(store) : []),
    ...(hasWrites
      ? [...layoutTimestamps(store, timestamps), ...layoutCapChoice(store, choices)]
      : []),
    ...(hasPacelc
      ? assignLayer(
          'choices',
          layoutPacelcChoices(
            listLatestReads(lane),
            choices,
            getStoreTone(lane),
            lang,
            hasBothChoices,
          ),
        )
      : []),
  ];
}

/** Of two conflicting writes, neither is shown as outdated. Each has its writer's color instead. */
function layoutReplica(node: PlacedNode, store: StoreContext): Mark[] {
  if (!store.show.has('timestamps')) return layoutNode(node, store);
  const show = new Set([...store.show].filter((layer) => layer !== 'behind'));
  return layoutNode(node, { ...store, show }, getWriterTone(store.lane, node.values));
}

function wasDroppedBeforeHealing({ key }: Mark, { instant, lane }: StoreContext): boolean {
  const flight = instant.objects.get(key);
  return !isPartitioned(lane) && flight?.kind === 'flight' && flight.dropped !== null;
}
