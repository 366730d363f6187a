/**
 * Lays out the API server as a road with five gates, each with one rule to switch. A request
 * travels along it. A wide picture has the gates in columns, and another in rows.
 */

import { GATES } from '../../../actions/gateActions';
import { API_STAGE_NAMES } from '../../../i18n/apiStages';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createPersonMark } from '../../../viz/kit/flow';
import { SWITCH_SIZE } from '../../../viz/kit/handle';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import { measureText, truncateEnd, wrapText } from '../../../viz/text';
import {
  CONTROLS_HEIGHT,
  getFrameInsets,
  isWide,
  STORE_ROW_HEIGHT,
} from '../../map/opened/frameInsets';
import {
  type CompactGatesInput,
  createBar,
  createEntrance,
  createHeading,
  createStore,
  type GateState,
  type GatesContent,
  type GatesInput,
  LINE,
  layoutNote,
  layoutRefusal,
  layoutRequest,
  layoutRoad,
  layoutRule,
  layoutWatchers,
} from './gatesMarks';
import type { GatesRequest } from './gatesRequest';
import { gatesTexts } from './gatesTexts';

type AnyGatesInput = GatesInput | CompactGatesInput;

const BAR = 7;
const ROAD_WIDTH = 12;
const TITLE_HEIGHT = 26;
const COMPACT_INSETS = { left: 62, right: 60 };

export function layoutApiServerGates(input: GatesInput): Mark[] {
  return isWide(input.size) ? layoutColumns(input) : layoutRows(input);
}

/** Returns the marks, and the place of the server's frame around the gates. */
export function layoutCompactGates(input: CompactGatesInput): { marks: Mark[]; frame: Area } {
  const { width, height } = input.size;
  const { left, right } = COMPACT_INSETS;
  if (!input.isNarrow)
    return { marks: layoutColumns(input), frame: area(left, 0, width - left - right, height) };
  const size = { width, height: height - TITLE_HEIGHT };
  return {
    marks: layoutRows({ ...input, size }).map((mark) => ({ ...mark, y: mark.y + TITLE_HEIGHT })),
    frame: area(0, 0, width, height - STORE_ROW_HEIGHT),
  };
}

function getGateState({ request }: GatesContent, index: number): GateState {
  if (request === undefined) return 'ahead';
  if (index === request.passed && request.refusal !== '' && !request.isRefusedElsewhere)
    return 'refused';
  return index < request.passed && (!request.isRead || index < 2) ? 'open' : 'ahead';
}

function arrangeColumns(input: AnyGatesInput) {
  if ('notes' in input)
    return { ...COMPACT_INSETS, top: 0, barsTop: TITLE_HEIGHT + 2 * LINE + 9, barHeight: 50 };
  const { height } = input.size;
  const { left, right, bottom } = getFrameInsets('apiserver', input.size);
  const barHeight = clamp(height - bottom - 150, 84, 150);
  const top = Math.max(0, (height - bottom - barHeight - 146) / 2);
  return { left, right, top, barsTop: top + TITLE_HEIGHT + 3 * LINE + 6, barHeight };
}

function layoutColumns(input: AnyGatesInput): Mark[] {
  const { size, lang, request } = input;
  const texts = gatesTexts[lang];
  const isCompact = 'notes' in input;
  const { left, right, top, barsTop, barHeight } = arrangeColumns(input);
  const pitch = (size.width - left - right - 12) / GATES.length;
  const y = barsTop + barHeight / 2;
  const getX = (index: number): number => left + 6 + (index + 0.5) * pitch;
  const store = area(size.width - right + 8, y - 24, right - 10, 48);
  const requestSize = { width: pitch - BAR - 8, height: Math.min(52, barHeight) };
  // The first gate stands half a column from the entrance, so the request waits across the frame's edge.
  const stops = [
    requestSize.width / 2,
    ...GATES.map((_, i) => Math.max(requestSize.width / 2, getX(i) - pitch / 2)),
    Math.min(getX(GATES.length - 1) + pitch / 2, size.width - requestSize.width / 2),
  ].map((x) => ({ x, y }));
  const gates = GATES.flatMap((gate, i) => {
    const x = getX(i);
    const state = getGateState(input, i);
    const names = wrapText(API_STAGE_NAMES[lang][gate], 12, pitch - 4, 'strong');
    const lines = isCompact ? names : [...names, texts.questions[gate]];
    const heading = area(
      x - pitch / 2,
      barsTop - 6 - lines.length * LINE,
      pitch,
      lines.length * LINE,
    );
    const switchY = barsTop + barHeight + 18;
    const rule = area(x - pitch / 2 + 6, switchY + 14, pitch - 12, 2 * LINE);
    const noteY = barsTop + barHeight + 4;
    const note = area(x - pitch / 2 + 2, noteY, pitch - 4, size.height - noteY - 2);
    return [
      createBar(gate, state, area(x - BAR / 2, barsTop, BAR, barHeight)),
      createHeading(input, gate, state, lines, names.length, heading, 'middle'),
      ...(isCompact
        ? layoutNote(input, gate, state, note, 'middle')
        : layoutRule(input, gate, { x, y: switchY }, rule, 'middle')),
    ];
  });
  const sender = (request?.sender ?? (isCompact ? '' : input.sender))
    .split(' ')
    .filter((word) => word !== '')
    .slice(0, 2)
    .map((word) => truncateEnd(word, 12, left + 2));
  const personY = barsTop - 34 - (isCompact && sender.length > 1 ? 12 : 0);
  const refusedX = getX(Math.min(request?.passed ?? 0, GATES.length - 1));
  return [
    ...layoutRoad(input, area(26, y - ROAD_WIDTH / 2, store.x - 26, ROAD_WIDTH), stops),
    ...gates,
    createPersonMark({ id: 'sender' }, 'ink', { x: 27, y: personY }),
    ...sender.map((text, i) =>
      createLabelMark(
        { id: `sender ${i}`, text, style: 'middle' },
        { x: Math.max(27, measureText(text, 12) / 2), y: personY + 21 + i * LINE },
      ),
    ),
    ...(isCompact ? [] : [createEntrance(input, { x: 27, y: barsTop + barHeight + 18 })]),
    // The stored object takes etcd's place on the road, so etcd stands above it.
    createStore(input, isAtStore(request) ? { ...store, y: y - 28 - 34, height: 32 } : store),
    ...layoutWatchers(input, [
      { x: store.x + store.width / 2, y: y - 66 },
      { x: store.x + store.width / 2, y: top + 12 },
      { x: size.width / 2, y: top + 12 },
    ]),
    ...layoutRequest(input, stops, requestSize),
    ...(isCompact ? [] : layoutRefusal(input, { x: refusedX + BAR, y: barsTop - 4 })),
  ];
}

function isAtStore(request: GatesRequest | undefined): boolean {
  return request !== undefined && request.passed >= GATES.length;
}

function layoutRows(input: AnyGatesInput): Mark[] {
  const { size, lang, request } = input;
  const texts = gatesTexts[lang];
  const isCompact = 'notes' in input;
  const bottom = isCompact ? 0 : CONTROLS_HEIGHT;
  const pitch = (size.height - bottom - STORE_ROW_HEIGHT - 4) / GATES.length;
  const isLow = pitch < 34 || isCompact;
  const lane = isCompact ? 92 : clamp(size.width - (isLow ? 325 : 268), 70, 124);
  const requestSize = { width: lane - 8, height: clamp(pitch - BAR - 2, 17, 52) };
  const storeY = size.height - bottom - 13;
  const stops = [...[0, ...GATES.keys()].map((i) => (i + 0.5) * pitch - BAR / 2), storeY].map(
    (y) => ({ x: lane / 2 + 4, y }),
  );
  const nameX = lane + 12;
  const switchX = nameX + 122 + SWITCH_SIZE.width / 2;
  const ruleX = switchX + SWITCH_SIZE.width / 2 + 6;
  const gates = GATES.flatMap((gate, i) => {
    const state = getGateState(input, i);
    const y = (i + 0.5) * pitch;
    const status = state === 'refused' ? (request?.refusal ?? '') : texts.questions[gate];
    const lines = [API_STAGE_NAMES[lang][gate], ...(isLow ? [] : [status])];
    const getBox = (x: number, width: number, count: number) =>
      area(x, y - (count * LINE) / 2, width, count * LINE);
    const rule = getBox(ruleX, size.width - ruleX - 4, isLow ? 1 : 2);
    const note = area(nameX + 124, i * pitch, size.width - nameX - 128, pitch);
    return [
      createBar(gate, state, area(4, (i + 1) * pitch - BAR + 1, lane, BAR - 2)),
      createHeading(input, gate, state, lines, 1, getBox(nameX, 120, lines.length), ''),
      ...(isCompact
        ? layoutNote(input, gate, state, note, '')
        : layoutRule(input, gate, { x: switchX, y }, rule, '')),
    ];
  });
  const store = area(nameX, storeY - 11, 44, 22);
  const entrance = createEntrance(input, { x: lane / 2 + 4, y: 9 });
  const watchers = layoutWatchers(input, [
    { x: store.x + store.width + 2, y: storeY },
    { x: store.x + store.width + 18, y: storeY },
  ]);
  return [
    ...layoutRoad(input, area(lane / 2 + 4 - ROAD_WIDTH / 2, 0, ROAD_WIDTH, storeY), stops),
    createArrowMark({
      id: 'to store',
      route: [
        { x: lane / 2 + 4, y: storeY },
        { x: store.x - 2, y: storeY },
      ],
    }),
    ...gates,
    createStore(input, store),
    ...watchers,
    ...(isCompact ? [] : [{ ...entrance, body: { fill: 'card' } } as const]),
    ...layoutRequest(
      input,
      stops,
      isAtStore(request)
        ? { ...requestSize, height: Math.min(requestSize.height, 22) }
        : requestSize,
    ),
  ];
}
