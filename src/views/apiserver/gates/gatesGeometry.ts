/**
 * Where the API server's five gates stand, and the tracks on which requests pass them. A wide picture
 * has the gates in columns, and a narrow one in rows.
 */

import { GATES } from '../../../actions/gateActions';
import type { Size } from '../../../scenario/format/size';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { splitRow, splitStack, type Track } from '../../../viz/stack';

export interface TrackPlaces {
  readonly road: Area;
  /** For each gate, its bar across the road. */
  readonly bars: readonly Area[];
  /** Where a request can stand: at its sender, before each gate, and after the last. */
  readonly stops: readonly Point[];
}

interface GatePlaces {
  /** The room for the gate's name. */
  readonly heading: Area;
  /** The room for its rule, or for what it has found. */
  readonly words: Area;
}

export interface GatesGeometry {
  readonly isNarrow: boolean;
  readonly gates: readonly GatePlaces[];
  readonly tracks: readonly TrackPlaces[];
  readonly requestSize: Size;
  /** The most height that a request can have after the last gate. */
  readonly storeRowHeight: number;
}

export const LINE = 15;
export const TRACK_WIDTH = 12;
export const BAR_THICKNESS = 7;
export const TITLE_HEIGHT = 26;
export const MAX_REQUEST_HEIGHT = 52;
/** In a narrow picture, the space around the tracks. */
const TRACK_MARGIN = 4;
const TRACK_GAP = 4;
const HEADING_GAP = 6;
const ONE_LINE_HEIGHT = 22;
const NAME_WIDTH = 120;
const EQUAL_SHARES = GATES.map((): Track => ({}));

interface Room {
  readonly requestSize: Size;
  readonly trackCount?: number;
  /** Each gate's share of the way. By default they are equal. */
  readonly shares?: readonly Track[];
}

interface ColumnsRoom extends Room {
  /** The headings stand above this area, which the tracks divide. */
  readonly bars: Area;
  readonly words: Area;
  /** The x of the road's two ends. */
  readonly road: readonly [number, number];
  /** The x of a request's left edge at its sender, and of its right edge after the last gate. */
  readonly reach: readonly [number, number];
}

export function placeColumns(room: ColumnsRoom): GatesGeometry {
  const { requestSize, trackCount = 1, shares = EQUAL_SHARES, road, reach } = room;
  const columns = splitRow(room.words, shares);
  const centers = columns.map((column) => getCenter(column).x);
  const half = requestSize.width / 2;
  const stops = [
    reach[0] + half,
    ...centers.map((x) => Math.max(half, x - BAR_THICKNESS - half)),
    reach[1] - half,
  ];
  const rows = splitStack(room.bars, Array<Track>(trackCount).fill({}), { gap: TRACK_GAP });
  const tracks = rows.map((row): TrackPlaces => {
    const { y } = getCenter(row);
    return {
      road: area(road[0], y - TRACK_WIDTH / 2, road[1] - road[0], TRACK_WIDTH),
      bars: centers.map((x) => ({ ...row, x: x - BAR_THICKNESS / 2, width: BAR_THICKNESS })),
      stops: stops.map((x) => ({ x, y })),
    };
  });
  const gates = columns.map((words) => ({
    words,
    heading: { ...words, y: room.bars.y - HEADING_GAP - 3 * LINE, height: 3 * LINE },
  }));
  return { isNarrow: false, gates, tracks, requestSize, storeRowHeight: requestSize.height };
}

interface RowsRoom extends Room {
  /** The tracks run down the left of this area, with the gates' headings and words beside them. */
  readonly rows: Area;
  /** The y of the road's two ends. */
  readonly road: readonly [number, number];
  readonly trackWidth: number;
  readonly storeRowHeight?: number;
  /** If set, a gate's words are under a heading of this many lines, instead of beside it. */
  readonly headingLines?: number;
}

export function placeRows(room: RowsRoom): GatesGeometry {
  const { requestSize, trackCount = 1, shares = EQUAL_SHARES, road, trackWidth } = room;
  const { storeRowHeight = ONE_LINE_HEIGHT } = room;
  const rows = splitStack(room.rows, shares);
  const waits = rows.map((row) => getCenter(row).y - BAR_THICKNESS / 2);
  const tracks = Array.from({ length: trackCount }, (_, i): TrackPlaces => {
    const left = room.rows.x + TRACK_MARGIN + i * (trackWidth + TRACK_GAP);
    const x = left + trackWidth / 2;
    return {
      road: area(x - TRACK_WIDTH / 2, road[0], TRACK_WIDTH, road[1] - road[0]),
      bars: rows.map(({ y, height }) =>
        area(left, y + height - BAR_THICKNESS + 1, trackWidth, BAR_THICKNESS - 2),
      ),
      stops: [...waits.slice(0, 1), ...waits, road[1]].map((y) => ({ x, y })),
    };
  });
  const tracksWidth = trackCount * (trackWidth + TRACK_GAP) + TRACK_MARGIN;
  const gates = rows.map((row): GatePlaces => {
    if (room.headingLines === undefined) {
      const [, heading, words] = splitRow(row, [tracksWidth + 2, NAME_WIDTH, {}, 2], { gap: 2 });
      return { heading, words };
    }
    const [, beside] = splitRow(row, [tracksWidth, {}, TRACK_MARGIN]);
    const [heading, words] = splitStack(beside, [
      Math.min(row.height, room.headingLines * LINE),
      {},
    ]);
    return { heading, words };
  });
  return { isNarrow: true, gates, tracks, requestSize, storeRowHeight };
}
