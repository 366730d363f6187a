/**
 * Draws a request's stages, wherever they appear: in the opened API server, its details, the lessons
 * and the levels. A request is a sheet that moves along a track to etcd. Each stage that can refuse
 * it, such as authorization, is a gate: a bar across the track.
 *
 * Five of the stages are drawn, and a request takes no time between them. Only the user's requests
 * and the ReplicaSet controller's travel, and only the scheduler and the controller manager are
 * named as watchers.
 */

import { GATES, type Gate } from '../../../actions/gateActions';
import { API_STAGE_NAMES } from '../../../i18n/apiStages';
import type { Lang } from '../../../i18n/text';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { buildRect } from '../../../viz/kit/paths';
import { createSheetMark, type SheetItem } from '../../../viz/kit/storedObject';
import { type Mark, markText, type Tone } from '../../../viz/marks';
import { truncateEnd, wrapText } from '../../../viz/text';
import { type GatesGeometry, LINE, type TrackPlaces } from './gatesGeometry';
import type { GatesRequest, Passage } from './gatesRequest';
import { gatesTexts } from './gatesTexts';

/** `ahead`: the request has not passed this gate. */
export type GateState = 'ahead' | 'open' | 'refused';

/** A request on its track. */
export interface Traveler {
  readonly passage: Passage;
  /** How far its latest move has got, from 0 to 1. */
  readonly progress: number;
  readonly sheet: SheetItem;
}

interface GatesPicture {
  readonly lang: Lang;
  readonly geometry: GatesGeometry;
  /** One for each track. A track may be empty. */
  readonly travelers: readonly (Traveler | undefined)[];
  /** Returns the line under a gate's name. An empty one keeps its room. */
  readonly getStatus?: (gate: Gate, state: GateState) => string | undefined;
  readonly layoutWords: (gate: Gate, state: GateState, room: Area) => readonly Mark[];
}

const GATE_TONES: Readonly<Record<GateState, Tone>> = {
  ahead: 'muted',
  open: 'apiserver',
  refused: 'fail',
};
/** The share of an open gate's bar that stays on each side of the track. */
const STUB_SHARES = { across: 0.3, down: 0.2 };
/** The height that a request's sheet needs for two lines, and for three. */
const SHEET_HEIGHTS = { two: 30, three: 48 };

/** Returns the layers from back to front, so that a caller can put its own marks between them. */
export function layoutGates(picture: GatesPicture): Record<'roads' | 'gates' | 'requests', Mark[]> {
  const { geometry, travelers } = picture;
  const tracks = geometry.tracks.map((places, i) => ({
    places,
    traveler: travelers[i],
    prefix: i === 0 ? '' : `track ${i} `,
  }));
  const gates = GATES.flatMap((gate, i) => {
    const places = geometry.gates[i];
    if (places === undefined) return [];
    const states = travelers.map((traveler) => getGateState(traveler?.passage, i));
    const state = (['refused', 'open'] as const).find((it) => states.includes(it)) ?? 'ahead';
    const bars = tracks.flatMap(({ places: { bars }, prefix }, track) =>
      bars[i] ? createBar(`${prefix}bar ${gate}`, states[track] ?? 'ahead', bars[i]) : [],
    );
    return [
      ...bars,
      createHeading(picture, gate, state, places.heading),
      ...picture.layoutWords(gate, state, places.words),
    ];
  });
  return {
    roads: tracks.flatMap(({ places, traveler, prefix }) => layoutRoad(places, traveler, prefix)),
    gates,
    requests: tracks.flatMap(({ places, traveler }) =>
      traveler ? createRequest(traveler, places, geometry) : [],
    ),
  };
}

export function getGateState(passage: Passage | undefined, index: number): GateState {
  if (passage === undefined) return 'ahead';
  if (index === passage.passed && passage.refusal !== '' && !passage.isRefusedElsewhere)
    return 'refused';
  return index < passage.passed && (!passage.isRead || index < 2) ? 'open' : 'ahead';
}

export function isAtStore(passage: Passage | undefined): boolean {
  return passage !== undefined && passage.passed >= GATES.length;
}

/** Gives the request's sheet as many lines as it has room for. */
export function toTraveler(
  request: GatesRequest | undefined,
  progress: number,
  geometry: GatesGeometry,
): Traveler | undefined {
  if (request === undefined) return undefined;
  const { title, stamp, gained, refusal } = request;
  const height = getSheetHeight(request, geometry);
  // With room for only one line, a refused request shows its status code instead of its title.
  const lines =
    height < SHEET_HEIGHTS.two
      ? [refusal.split(' ')[0] || title]
      : height < SHEET_HEIGHTS.three
        ? [title, gained || stamp]
        : [title, stamp, gained];
  const sheet = { id: 'request', lines, tone: refusal === '' ? 'apiserver' : 'fail' } as const;
  return { passage: request, progress, sheet };
}

function getSheetHeight(passage: Passage, { requestSize, storeRowHeight }: GatesGeometry): number {
  return isAtStore(passage) ? Math.min(requestSize.height, storeRowHeight) : requestSize.height;
}

function getRequestCenter({ passage, progress }: Traveler, { stops, road }: TrackPlaces): Point {
  const [from = road, to = road] = [passage.from, passage.passed].map(
    (passed = 0) => stops[Math.min(passed + 1, stops.length - 1)],
  );
  const share = progress * (2 - progress);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** Draws the road, tinted up to the request's position. */
function layoutRoad(places: TrackPlaces, traveler: Traveler | undefined, prefix: string): Mark[] {
  const { road } = places;
  const { x, y } = traveler ? getRequestCenter(traveler, places) : road;
  const traveled =
    road.width > road.height
      ? { ...road, width: Math.max(0, x - road.x) }
      : { ...road, height: Math.max(0, y - road.y) };
  return [
    createKitMark('flow', { id: `${prefix}road` }, 'muted', road, { body: { fill: 'rule' } }),
    createKitMark('flow', { id: `${prefix}traveled` }, 'apiserver', traveled, {
      body: { fill: 'tint' },
    }),
  ];
}

/** Draws a gate's bar. An open gate has a gap where the track passes. */
const createBar = memoizeByValue((id: string, state: GateState, box: Area): Mark => {
  const { width, height } = box;
  const [across, down] =
    width > height ? [STUB_SHARES.across * width, height] : [width, STUB_SHARES.down * height];
  const pieces =
    state === 'open'
      ? [area(0, 0, across, down), area(width - across, height - down, across, down)]
      : [area(0, 0, width, height)];
  const part = {
    path: pieces.map(buildRect).join(''),
    fill: state === 'ahead' ? 'edge' : 'tone',
  } as const;
  return { ...createKitMark('stage', { id }, GATE_TONES[state], box, { parts: [part] }), state };
});

/** A heading stands on its bar, or in the middle of its row. */
function createHeading(picture: GatesPicture, gate: Gate, state: GateState, room: Area): Mark {
  const { lang, geometry } = picture;
  const { isNarrow } = geometry;
  const name = API_STAGE_NAMES[lang][gate];
  const names = isNarrow ? [name] : wrapText(name, 12, room.width - 4, 'strong');
  const status = picture.getStatus?.(gate, state);
  const height = (names.length + (status === undefined ? 0 : 1)) * LINE;
  const y = isNarrow ? getCenter(room).y - height / 2 : room.y + room.height - height;
  const nameStyle = `strong ${state === 'ahead' ? '' : 'tone'}`;
  const statusStyle = state === 'refused' ? 'no' : 'quiet';
  const texts = [...names, ...(status ? [status] : [])].map((text, i) => {
    const style = i < names.length ? nameStyle : statusStyle;
    const line = truncateEnd(text, 12, room.width + 2, style);
    const [x, align] = isNarrow ? [0, ''] : [room.width / 2, 'middle'];
    return markText(line, x, (i + 0.5) * LINE, 12, `${style} ${align}`);
  });
  const item = { id: `gate/${gate}`, label: `${name}: ${gatesTexts[lang].jobs[gate]}` };
  const box = { ...room, y, height };
  return createKitMark('label', item, GATE_TONES[state], box, { body: {}, texts });
}

function createRequest(traveler: Traveler, places: TrackPlaces, geometry: GatesGeometry): Mark {
  const { x, y } = getRequestCenter(traveler, places);
  const [width, height] = [geometry.requestSize.width, getSheetHeight(traveler.passage, geometry)];
  const mark = createSheetMark(traveler.sheet, area(x - width / 2, y - height / 2, width, height));
  // The message class draws the request on top of the gates.
  return { ...mark, className: `kit-message ${mark.className}` };
}
