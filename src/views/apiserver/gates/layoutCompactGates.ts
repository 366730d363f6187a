/** The gates for one request in a frame of their own, with a note in place of each rule and switch. */

import { GATES, type Gate } from '../../../actions/gateActions';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/format/size';
import { type Area, area, clamp, getCenter, insetArea } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { splitRow, splitStack } from '../../../viz/stack';
import { STORE_ROW_HEIGHT } from '../../map/opened/frameInsets';
import {
  BAR_THICKNESS,
  type GatesGeometry,
  LINE,
  MAX_REQUEST_HEIGHT,
  placeColumns,
  placeRows,
  TITLE_HEIGHT,
} from './gatesGeometry';
import {
  createStore,
  layoutNote,
  layoutSender,
  layoutStoreBelow,
  SENDER,
  STORE,
  wrapSender,
} from './gatesMarks';
import type { GatesRequest } from './gatesRequest';
import { isAtStore, layoutGates, toTraveler } from './layoutGates';

interface CompactGatesInput {
  readonly size: Size;
  readonly lang: Lang;
  readonly request: GatesRequest | undefined;
  /** How far the request's latest move has got, from 0 to 1. */
  readonly progress: number;
  /** For each gate, from the longest wording to the shortest. */
  readonly notes: Readonly<Partial<Record<Gate, readonly string[]>>>;
  readonly isNarrow: boolean;
}

interface CompactGates {
  readonly marks: Mark[];
  /** The place of the server's frame around the gates. */
  readonly frame: Area;
}

/** The room outside the frame, for the sender and for etcd. */
const INSETS = { left: 62, right: 60 };
const BARS_HEIGHT = 50;
const NARROW_TRACK_WIDTH = 92;

export function layoutCompactGates(input: CompactGatesInput): CompactGates {
  return input.isNarrow ? layoutRows(input) : layoutColumns(input);
}

function layoutWithNotes(
  { lang, request, progress, notes }: CompactGatesInput,
  geometry: GatesGeometry,
) {
  return layoutGates({
    lang,
    geometry,
    travelers: [toTraveler(request, progress, geometry)],
    layoutWords: (gate, state, room) =>
      layoutNote(gate, state, notes[gate] ?? [], room, geometry.isNarrow),
  });
}

function layoutColumns(input: CompactGatesInput): CompactGates {
  const { size, lang, request } = input;
  const [, frame] = splitRow({ x: 0, y: 0, ...size }, [INSETS.left, {}, INSETS.right]);
  const [, bars, , words] = splitStack(insetArea(frame, 6, 0), [
    TITLE_HEIGHT + 2 * LINE + 9,
    BARS_HEIGHT,
    4,
    {},
    2,
  ]);
  const { y } = getCenter(bars);
  const onTrack = { ...STORE, x: size.width - STORE.width - 2, y: y - STORE.height / 2 };
  // The track has no room for both at its end, so etcd moves above a request that has reached it.
  const store = isAtStore(request) ? { ...onTrack, y: y - 68, height: 40 } : onTrack;
  const geometry = placeColumns({
    bars,
    words,
    road: [SENDER.trackX, store.x],
    reach: [0, size.width - 1],
    requestSize: { width: bars.width / GATES.length - BAR_THICKNESS - 8, height: BARS_HEIGHT },
  });
  const { roads, gates, requests } = layoutWithNotes(input, geometry);
  const ends = [...placeSender(request, y), createStore(lang, request, store)];
  return { frame, marks: [...roads, ...gates, ...ends, ...requests] };
}

/** Places the sender at the start of the track, or above it while a request waits there. */
function placeSender(request: GatesRequest | undefined, trackY: number): Mark[] {
  const lines = wrapSender(request?.sender ?? '', INSETS.left + 2);
  if (request === undefined || request.passed > 0)
    return layoutSender('sender', lines, { x: SENDER.x, y: trackY - 2 });
  const bottom = trackY - SENDER.clearance - Math.max(0, lines.length - 1) * LINE;
  const center = { x: SENDER.x, y: bottom - SENDER.nameOffset };
  return layoutSender('sender', lines, center, bottom);
}

function layoutRows(input: CompactGatesInput): CompactGates {
  const { size, lang, request } = input;
  // The frame's lower edge runs through the third part.
  const [, rows, , storeRow] = splitStack({ x: 0, y: 0, ...size }, [
    TITLE_HEIGHT,
    {},
    8,
    STORE_ROW_HEIGHT - 4,
  ]);
  const geometry = placeRows({
    rows,
    road: [rows.y, getCenter(storeRow).y],
    trackWidth: NARROW_TRACK_WIDTH,
    requestSize: {
      width: NARROW_TRACK_WIDTH - 8,
      height: clamp(rows.height / GATES.length - BAR_THICKNESS - 2, 17, MAX_REQUEST_HEIGHT),
    },
  });
  const { roads, gates, requests } = layoutWithNotes(input, geometry);
  return {
    frame: area(0, 0, size.width, size.height - STORE_ROW_HEIGHT),
    marks: [
      ...roads,
      ...gates,
      ...layoutStoreBelow(lang, request, geometry, storeRow),
      ...requests,
    ],
  };
}
