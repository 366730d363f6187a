/** Lays out the opened API server: the gates for one request, each with one rule to switch. */

import { GATES } from '../../../actions/gateActions';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, clamp, getCenter, insetArea } from '../../../viz/geometry';
import { createPersonMark } from '../../../viz/kit/flow';
import { SWITCH_SIZE } from '../../../viz/kit/handle';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { splitRow, splitStack } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { CONTROLS_HEIGHT, getFrameInsets, isWide } from '../../map/opened/frameInsets';
import {
  BAR_THICKNESS,
  LINE,
  MAX_REQUEST_HEIGHT,
  placeColumns,
  placeRows,
  TITLE_HEIGHT,
  TRACK_WIDTH,
} from './gatesGeometry';
import {
  createStore,
  layoutSender,
  layoutStoreBelow,
  NARROW_STORE_WIDTH,
  SENDER,
  STORE,
  wrapSender,
} from './gatesMarks';
import type { GatesRequest } from './gatesRequest';
import { gatesTexts } from './gatesTexts';
import { getGateState, layoutGates, toTraveler } from './layoutGates';
import {
  createEntrance,
  ENTRANCE_LABEL_WIDTH,
  type GatesContent,
  type GatesInput,
  layoutRefusal,
  layoutRule,
  layoutWatchers,
} from './openedGatesMarks';

const ENTRANCE = { width: ENTRANCE_LABEL_WIDTH + 18, height: 26 };
const SENDER_ROW_HEIGHT = 25;
const PERSON_WIDTH = 20;
/** The pitch is the distance between two gates. Below this, a gate's row has one line of text. */
const MIN_TWO_LINE_PITCH = 34;

export function layoutApiServerGates(input: GatesInput): Mark[] {
  return isWide(input.size) ? layoutColumns(input) : layoutRows(input);
}

function layoutColumns(input: GatesInput): Mark[] {
  const { size, lang, request, progress } = input;
  const { left, right, bottom } = getFrameInsets('apiserver', size);
  const [picture] = splitStack({ x: 0, y: 0, ...size }, [{}, bottom + 2]);
  // The way to the first gate is longer, so that a request can wait there beside its sender.
  const [, columns, , outside] = splitRow(picture, [left + 14, {}, 6, right]);
  const [title, , bars, switches, words] = splitStack(
    columns,
    [
      { min: TITLE_HEIGHT - 6, max: TITLE_HEIGHT },
      3 * LINE + 6,
      { min: 84, max: 170 },
      32,
      { min: 2 * LINE, max: 4 * LINE, grow: 0.5 },
    ],
    { justify: 'center' },
  );
  const pitch = bars.width / GATES.length;
  const { y } = getCenter(bars);
  const store = { ...STORE, x: size.width - STORE.width - 2, y: y - STORE.height / 2 };
  const width = Math.min(pitch, bars.x + pitch / 2 - SENDER.trackX + 6) - BAR_THICKNESS - 8;
  const geometry = placeColumns({
    bars,
    words,
    road: [SENDER.trackX, store.x],
    reach: [SENDER.trackX, Math.min(outside.x - 6 + width / 2, store.x - 3)],
    requestSize: { width, height: Math.min(MAX_REQUEST_HEIGHT, bars.height) },
  });
  const { roads, gates, requests } = layoutGates({
    lang,
    geometry,
    travelers: [toTraveler(request, progress, geometry)],
    // A refused gate shows the error in place of its question.
    getStatus: (gate, state) => (state === 'refused' ? '' : gatesTexts[lang].questions[gate]),
    layoutWords(gate, _, room) {
      const toggle = { x: getCenter(room).x, y: getCenter(switches).y + 2 };
      return layoutRule(input, gate, toggle, insetArea(room, 4, 0), 'middle');
    },
  });
  const entrance = { ...ENTRANCE, x: SENDER.trackX, y: y - ENTRANCE.height / 2 };
  const turn = { x: getCenter(store).x, y: title.y + 12 };
  return [
    ...roads,
    ...layoutWideEntrance(input, entrance, left),
    ...gates,
    ...placeSender(input, y, left - 4),
    createStore(lang, request, store),
    ...layoutWatchers(input, [{ ...turn, y: store.y - 4 }, turn, { ...turn, x: size.width / 2 }]),
    ...requests,
    ...placeRefusal(input, bars, title),
  ];
}

/**
 * A request that waits before the first gate covers the entrance, so the entrance's name moves
 * above it.
 */
function layoutWideEntrance(input: GatesContent, box: Area, frameX: number): Mark[] {
  const entrance = createEntrance(input, box, 'left');
  if (!isAtEntrance(input.request)) return [entrance];
  const { target, ...funnel } = entrance;
  const item = {
    id: entrance.key,
    text: gatesTexts[input.lang].entrance,
    label: target?.label ?? '',
  };
  const y = getCenter(box).y - (MAX_REQUEST_HEIGHT + LINE) / 2 - 2;
  return [{ ...funnel, key: 'mouth', texts: [] }, createLabelMark(item, { x: frameX + 3, y })];
}

function isAtEntrance(request: GatesRequest | undefined): boolean {
  return request !== undefined && request.passed <= 0;
}

/**
 * Places a gate's error on its bar, between its neighbors' labels. Any other error goes above the
 * gates.
 */
function placeRefusal(input: GatesContent, bars: Area, title: Area): Mark[] {
  const index = input.request?.passed ?? 0;
  const getX = (i: number) => getCenter(getColumn(bars, i, GATES.length, 0)).x;
  if (index >= GATES.length || getGateState(input.request, index) !== 'refused')
    return layoutRefusal(input, title, getX(index));
  const getEdge = (side: number) => {
    const neighbor = GATES[index + side];
    const question = neighbor ? gatesTexts[input.lang].questions[neighbor] : '';
    return getX(index + side) - side * (measureText(question, 12) / 2 + 2);
  };
  return layoutRefusal(input, area(getEdge(-1), 0, getEdge(1) - getEdge(-1), bars.y), getX(index));
}

/** A long name moves down, so that a request that waits beside the sender does not cover it. */
function placeSender({ request, sender }: GatesInput, trackY: number, width: number): Mark[] {
  const lines = wrapSender(request?.sender ?? sender, width);
  const isLong = lines.some((line) => SENDER.x + measureText(line, 12) / 2 > SENDER.trackX);
  const nameY = trackY + (isLong ? SENDER.clearance : SENDER.nameOffset);
  return layoutSender('sender', lines, { x: SENDER.x, y: trackY - 2 }, nameY);
}

function layoutRows(input: GatesInput): Mark[] {
  const { size, lang, request, progress } = input;
  const outside = getFrameInsets('apiserver', size).bottom - CONTROLS_HEIGHT;
  // The frame's lower edge runs through the second track.
  const [inside, , storeRow] = splitStack({ x: 0, y: 0, ...size }, [
    {},
    8,
    outside - 4,
    CONTROLS_HEIGHT,
  ]);
  const hasSenderRow = inside.height >= SENDER_ROW_HEIGHT + GATES.length * MIN_TWO_LINE_PITCH;
  const [, rows] = splitStack(inside, [hasSenderRow ? SENDER_ROW_HEIGHT : 0, {}]);
  const pitch = rows.height / GATES.length;
  const isLow = pitch < MIN_TWO_LINE_PITCH;
  const trackWidth = clamp(size.width - (isLow ? 325 : 268), 70, 124);
  const storeY = getCenter(storeRow).y;
  const geometry = placeRows({
    rows,
    trackWidth,
    road: [(SENDER_ROW_HEIGHT - TRACK_WIDTH) / 2, storeY],
    requestSize: {
      width: trackWidth - 8,
      height: clamp(pitch - BAR_THICKNESS - (hasSenderRow ? 0 : 2), 17, MAX_REQUEST_HEIGHT),
    },
  });
  const { roads, gates, requests } = layoutGates({
    lang,
    geometry,
    travelers: [toTraveler(request, progress, geometry)],
    getStatus(gate, state) {
      if (isLow) return undefined;
      return state === 'refused' ? request?.refusal : gatesTexts[lang].questions[gate];
    },
    layoutWords(gate, _, room) {
      const [toggle, rule] = splitRow(room, [SWITCH_SIZE.width, {}], { gap: 6 });
      const height = (isLow ? 1 : 2) * LINE;
      const box = { ...rule, y: getCenter(rule).y - height / 2, height };
      return layoutRule(input, gate, getCenter(toggle), box, '');
    },
  });
  const road = geometry.tracks[0]?.road ?? rows;
  const storeEnd = (geometry.gates[0]?.heading.x ?? 0) + NARROW_STORE_WIDTH;
  return [
    ...roads,
    ...gates,
    ...layoutStoreBelow(lang, request, geometry, storeRow),
    ...layoutWatchers(input, [
      { x: storeEnd + 2, y: storeY },
      { x: storeEnd + 18, y: storeY },
    ]),
    ...(hasSenderRow ? layoutSenderRow(input, road) : layoutLowEntrance(input, road, pitch)),
    ...requests,
  ];
}

/** Draws the sender and the entrance in a row above the gates. */
function layoutSenderRow(input: GatesInput, track: Area): Mark[] {
  const x = track.x + track.width;
  const [entrance, person, name] = splitRow(
    area(x, 0, input.size.width - x, SENDER_ROW_HEIGHT),
    [ENTRANCE.width, PERSON_WIDTH, {}],
    { gap: 5 },
  );
  const text = input.request?.sender ?? input.sender;
  return [
    createEntrance(input, insetArea(entrance, 0, 2), 'right'),
    createPersonMark({ id: 'sender' }, 'ink', getCenter(person)),
    createLabelMark({ id: 'sender 0', text }, { x: name.x, y: getCenter(name).y }, 12, name.width),
  ];
}

/**
 * Draws the sender and the entrance before the first gate, when there is no room for a row of their
 * own.
 */
function layoutLowEntrance(input: GatesInput, track: Area, pitch: number): Mark[] {
  const x = Math.max(PERSON_WIDTH + 3, track.x + track.width - ENTRANCE_LABEL_WIDTH);
  const height = clamp(pitch - BAR_THICKNESS - 2, TRACK_WIDTH + 2, SENDER_ROW_HEIGHT - 4);
  const entrance = createEntrance(input, area(x, 1, ENTRANCE_LABEL_WIDTH, height), 'left');
  return [
    // There is no room for both the name and a request that waits.
    isAtEntrance(input.request) ? { ...entrance, texts: [] } : entrance,
    createPersonMark({ id: 'sender' }, 'ink', {
      x: x - PERSON_WIDTH / 2 - 1,
      y: SENDER_ROW_HEIGHT / 2 - 1,
    }),
  ];
}
