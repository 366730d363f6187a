/** The gates with a track (lane) for each of several pods, and each gate's rule. */

import { GATES } from '../../../../actions/gateActions';
import type { FigureControl } from '../../../../hooks/viewProps';
import type { Lang } from '../../../../i18n/text';
import type { Size } from '../../../../scenario/format/size';
import { type Area, area, getCenter, insetArea, type Point } from '../../../../viz/geometry';
import { createOpenedFrameMark } from '../../../../viz/kit/component';
import { layoutControlRow, measureControlRow } from '../../../../viz/kit/controlRow';
import { createKitMark } from '../../../../viz/kit/kitMark';
import { createLabelMark } from '../../../../viz/kit/label';
import { createNoteMark } from '../../../../viz/kit/note';
import { createVerdictMark } from '../../../../viz/kit/verdict';
import type { Mark } from '../../../../viz/marks';
import { measureTracks, splitRow, splitStack } from '../../../../viz/stack';
import { wrapText } from '../../../../viz/text';
import {
  BAR_THICKNESS,
  type GatesGeometry,
  LINE,
  MAX_REQUEST_HEIGHT,
  placeColumns,
  placeRows,
  TITLE_HEIGHT,
  type TrackPlaces,
} from '../gatesGeometry';
import {
  createStore,
  layoutNote,
  layoutSender,
  layoutStoreBelow,
  SENDER,
  STORE,
} from '../gatesMarks';
import { type Passage, TRACK_END } from '../gatesRequest';
import { layoutGates, type Traveler } from '../layoutGates';
import type { Lane, LaneModel } from './laneModel';
import { laneTexts } from './laneTexts';

interface LanesInput extends LaneModel, Size {
  readonly lang: Lang;
  readonly controls: readonly FigureControl[];
}

/** The gates' places, and the server's frame with the senders and etcd around it. */
interface Arrangement {
  readonly geometry: GatesGeometry;
  readonly frame: Mark;
  readonly ends: readonly Mark[];
}

const MAX_HEIGHT = 330;
const WIDE = { left: 92, right: 92, requestWidth: 90, verdict: { width: 260, height: 22 } };
/** Each gate's column holds the longest word of its name. */
const SHARES = [{ min: 90 }, { min: 92 }, { min: 66 }, { min: 66 }, { min: 72, grow: 3 }];
const FRAME_PADDING = 4;
const MIN_WIDE_WIDTH = WIDE.left + measureTracks(SHARES) + 2 * FRAME_PADDING + WIDE.right;
/** A row has room for a verdict of two lines, and the headings for the longest name. */
const NARROW = { senders: 3 * LINE + 2, store: 30, minRow: 35, headings: 126, requestHeight: 24 };
const SERVER = { id: 'server', name: 'kube-apiserver', tone: 'apiserver' } as const;

export function layoutLanes(input: LanesInput): Mark[] {
  const { lanes, rules, lang, width, height, controls } = input;
  const [box, controlRow] = splitStack(
    area(0, 0, width, height),
    [{ max: MAX_HEIGHT }, measureControlRow(controls).height],
    { gap: 5, justify: 'center' },
  );
  const arrange = width < MIN_WIDE_WIDTH ? arrangeRows : arrangeColumns;
  const { geometry, frame, ends } = arrange(input, box);
  const { roads, gates, requests } = layoutGates({
    lang,
    geometry,
    travelers: lanes.map((lane, i) => toLaneTraveler(lane, i, geometry)),
    layoutWords: (gate, _, room) =>
      layoutNote(gate, 'open', rules[gate] ? [rules[gate]] : [], room, geometry.isNarrow),
  });
  const verdicts = lanes.flatMap(({ verdict, message, position }, i) => {
    const track = geometry.tracks[i];
    if (verdict === null || track === undefined) return [];
    const item = { id: `lane/${i} verdict`, label: message, ...verdict };
    const box = placeVerdict(position, track, geometry);
    // A verdict's tint is translucent, and would let the bars show through its words.
    const backing = createKitMark('stage', { id: `${item.id} backing` }, 'muted', box, {
      body: { radius: 3, fill: 'card' },
    });
    return [backing, createVerdictMark(item, box)];
  });
  // A control that names no gate belongs to the senders.
  const anchors = controls.map(
    ({ on }) => geometry.gates.find((_, i) => on === `gate/${GATES[i]}`)?.words ?? area(0, 0, 0, 0),
  );
  const controlMarks = layoutControlRow(controls, controlRow, anchors);
  return [frame, ...roads, ...gates, ...ends, ...requests, ...verdicts, ...controlMarks];
}

/** Only a rejection that the lesson counts as a failure turns its gate red. */
function toPassage({ position, state, verdict, message }: Lane): Passage {
  const passed = state === 'stored' ? TRACK_END : Math.ceil(position);
  const refusal = verdict?.isFailure ? message : '';
  return { passed, from: passed - 1, refusal, isRead: false, isRefusedElsewhere: false };
}

/** A narrow sheet has only the pod's name. Its fields are then under its sender. */
function toLaneTraveler(lane: Lane, index: number, { isNarrow }: GatesGeometry): Traveler {
  const { name, entity, fields, harm, position } = lane;
  const passage = toPassage(lane);
  const details = harm === '' ? fields : [...fields.slice(0, 1), harm];
  return {
    passage,
    progress: 1 - (Math.ceil(position) - position),
    sheet: {
      id: `lane/${index}`,
      entity,
      label: `${name}: ${[...fields, lane.message].filter(Boolean).join(', ')}`,
      lines: isNarrow ? [name] : [name, ...details],
      tone: passage.refusal === '' && harm === '' ? 'apiserver' : 'fail',
    },
  };
}

/** A verdict lies on the track behind its request, or ahead of it at the first two gates. */
function placeVerdict(gate: number, { stops, bars }: TrackPlaces, geometry: GatesGeometry): Area {
  const isAhead = gate < 2;
  const { x, y } = stops[gate + 1] ?? { x: 0, y: 0 };
  if (geometry.isNarrow) {
    const row = gate + (isAhead ? 1 : -1);
    const bar = bars[Math.min(row, GATES.length - 1)] ?? area(x, y, 0, 0);
    const height = NARROW.minRow - 3;
    return { ...bar, y: bar.y + 2 - height, height };
  }
  const { height } = WIDE.verdict;
  const reach = geometry.requestSize.width / 2 + BAR_THICKNESS;
  const width = Math.min(WIDE.verdict.width, isAhead ? Infinity : x - reach - WIDE.left);
  const left = isAhead ? x + reach + 2 * BAR_THICKNESS : x - reach - width;
  return area(left, y - height / 2, width, height);
}

function findStored({ lanes }: LanesInput): Passage | undefined {
  return lanes.map(toPassage).find(({ passed }) => passed === TRACK_END);
}

function arrangeColumns(input: LanesInput, box: Area): Arrangement {
  const { lanes, lang } = input;
  const [, frame, outside] = splitRow(box, [WIDE.left, {}, WIDE.right]);
  const [, bars, , words] = splitStack(insetArea(frame, FRAME_PADDING, 0), [
    TITLE_HEIGHT + LINE + 6,
    {},
    3,
    2 * LINE + 2,
    3,
  ]);
  const trackCount = Math.max(1, lanes.length);
  const height = Math.min(MAX_REQUEST_HEIGHT, bars.height / trackCount - 2);
  const storeX = getCenter(outside).x;
  const geometry = placeColumns({
    bars,
    words,
    trackCount,
    shares: SHARES,
    road: [SENDER.trackX, storeX],
    reach: [SENDER.trackX, box.width - 1],
    requestSize: { width: WIDE.requestWidth, height },
  });
  const senders = lanes.flatMap(({ sender }, i) => {
    const y = geometry.tracks[i]?.stops[0]?.y ?? 0;
    return layoutSender(`sender ${i}`, [sender], { x: SENDER.x - 4, y: y - 8 });
  });
  const store = area(storeX - STORE.width / 2, box.y, STORE.width, 32);
  return {
    geometry,
    frame: createOpenedFrameMark({ ...SERVER, label: SERVER.name }, frame),
    ends: [
      ...senders,
      createStore(lang, findStored(input), store),
      ...layoutResident(input, { x: storeX, y: box.y + 40 }, 'middle'),
    ],
  };
}

/** The frame has its name above it, beside the senders. */
function arrangeRows(input: LanesInput, box: Area): Arrangement {
  const { lanes, rules, lang } = input;
  const [top, frame, , storeRow] = splitStack(box, [NARROW.senders, {}, 3, NARROW.store - 3]);
  const trackCount = Math.max(1, lanes.length);
  const trackWidth = (box.width - NARROW.headings - 8) / trackCount - 4;
  const geometry = placeRows({
    rows: insetArea(frame, 0, 2),
    trackCount,
    trackWidth,
    headingLines: 1,
    shares: GATES.map((gate) => {
      const lineCount = 1 + wrapText(rules[gate] ?? '', 12, NARROW.headings).length;
      return { min: Math.max(NARROW.minRow, lineCount * (LINE + 0.5)) };
    }),
    road: [frame.y, getCenter(storeRow).y],
    requestSize: {
      width: Math.min(trackWidth - 4, WIDE.requestWidth),
      height: NARROW.requestHeight,
    },
  });
  const senders = lanes.map(({ sender, fields, harm }, i) => {
    const { x, width } = geometry.tracks[i]?.bars[0] ?? top;
    const paragraphs = [
      [sender, 'strong middle'] as const,
      ...fields.slice(0, harm ? 1 : 2).map((field) => [field, 'quiet middle'] as const),
      [harm, 'no middle'] as const,
    ];
    const room = area(x - 3, top.y, width + 6, top.height);
    return createNoteMark({ id: `sender ${i}`, paragraphs }, room);
  });
  const x = geometry.gates[0]?.heading.x ?? 0;
  const title = { id: 'server name', text: SERVER.name, style: 'strong tone', tone: SERVER.tone };
  return {
    geometry,
    frame: { ...createOpenedFrameMark({ ...SERVER, label: SERVER.name }, frame), texts: [] },
    ends: [
      createLabelMark(title, { x, y: frame.y - 11 }, 13),
      ...senders,
      ...layoutStoreBelow(lang, findStored(input), geometry, storeRow),
      ...layoutResident(input, { x: x + STORE.width, y: getCenter(storeRow).y }, ''),
    ],
  };
}

function layoutResident({ resident, lang }: LanesInput, at: Point, style: string): Mark[] {
  if (resident === '') return [];
  const texts = laneTexts[lang];
  const label = `${resident}: ${texts.resident}`;
  return [createLabelMark({ id: 'resident', text: texts.earlier(resident), label, style }, at)];
}
