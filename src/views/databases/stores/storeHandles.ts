/**
 * The controls (handles) in the pictures that compare replicated data stores: power, partition,
 * write, read and latency. The stores (`lanes`) share machines, so each control affects them all.
 */

import { leastIndex } from 'd3-array';
import { getPowerAction } from '../../../actions/powerButtons';
import { getTypicalLatency } from '../../../sim/base/network/latency';
import type { NetworkView } from '../../../sim/base/network/types';
import type { LaneView } from '../../../sim/databases/laneView';
import type { Area } from '../../../viz/geometry';
import {
  type ButtonItem,
  createButtonHandle,
  createRoundHandle,
  HANDLE_RADIUS,
  measureButton,
} from '../../../viz/kit/handle';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createSliderHandle, SLIDER_HEIGHT } from '../../../viz/kit/slider';
import type { Mark, SliderOption } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import type { StoreFigureTexts } from './figureTexts';
import type { StoreContext } from './storeMarks';

/** etcdctl's `--command-timeout`. */
const REQUEST_TIMEOUT_MICROS = 5_000_000;
const REGION_DISTANCES_MS = [0.5, 5, 10, 20, 40, 80, 160];
/** Between closer nodes, a power button would cover the next node's name. */
const MIN_SLOT_FOR_POWER = 44;

/** Makes a control's key unique by appending the store's name, except for the first store. */
function getHandleKey(key: string, { order, name }: LaneView): string {
  return order === 0 ? key : `${key}/${name}`;
}

function getRoundHandleSize(fontSize: number): number {
  return Math.max(11, 0.78 * fontSize);
}

export function layoutPowerHandles({
  lane,
  geometry,
  figureTexts,
  fontSize,
}: StoreContext): Mark[] {
  const { nodes, r, slotWidth } = geometry;
  if (slotWidth < MIN_SLOT_FOR_POWER) return [];
  const size = getRoundHandleSize(fontSize);
  return nodes.map(({ name, status, x, y }) => {
    const isOff = status === 'stopped';
    const item = {
      id: getHandleKey(`power/${name}`, lane),
      label: figureTexts.power(name, isOff),
      action: getPowerAction(name, isOff),
    };
    // Keep the 44-pixel touch area off the node's center, where a tap opens the inspector.
    const pastName =
      measureText(name, fontSize, 'strong') / 2 + (HANDLE_RADIUS * size) / BASE_FONT_SIZE;
    const center = {
      x: x + Math.max(r, 23, pastName),
      y: y - r + 0.4 * size,
    };
    return createRoundHandle(isOff ? 'switchOn' : 'switchOff', item, center, size);
  });
}

/** Cuts between two groups of machines, or heals whatever is cut. */
export function describeCutHandle(
  groups: readonly (readonly string[])[],
  farName: string,
  { lane, network, figureTexts: texts }: StoreContext,
): ButtonItem {
  const id = 'cut/sites';
  if (lane.nodes.some(({ side }) => side !== '') || network?.cuts.length)
    return { id, text: texts.heal, label: texts.healLabel, icon: 'plug', action: { do: 'heal' } };
  const action = { do: 'partition', groups };
  return { id, text: texts.cut, label: texts.cutLabel(farName), icon: 'scissors', action };
}

/**
 * Places the button that cuts off the last group of nodes (a `plate`). If all nodes are in one
 * group, the button cuts off the largest possible minority.
 */
export function layoutCutHandle(store: StoreContext): Mark[] {
  const { lane, geometry, fontSize } = store;
  const { nodes, plates, gaps } = geometry;
  const plate = plates.at(-1);
  if (plate === undefined || nodes.length < 2) return [];
  const minority = Math.max(1, Math.ceil(nodes.length / 2) - 1);
  const split = nodes.length - (plates.length > 1 ? plate.nodes.length : minority);
  const names = nodes.map(({ name }) => name);
  const far = names.slice(split);
  const item = describeCutHandle([names.slice(0, split), far], far.join(', '), store);
  const size = getRoundHandleSize(fontSize);
  // The scissors are on the line that they would cut.
  const line = (nodes[split]?.x ?? plate.x) - geometry.slotWidth / 2;
  const center = { x: gaps.at(-1) ?? line, y: plate.y + 1.3 * size };
  const kind = item.action?.do === 'heal' ? 'heal' : 'cut';
  return [createRoundHandle(kind, { ...item, id: getHandleKey(item.id, lane) }, center, size)];
}

/** A write sends the number after the highest one so far. */
export function describeRequestHandle(
  operation: 'write' | 'read',
  node: string,
  lane: LaneView,
  texts: StoreFigureTexts,
): ButtonItem {
  const { userKey: key = 'y', sent = [] } = lane;
  const numbers = sent
    .filter((request) => request.key === key)
    .map(({ written }) => Number(written));
  const value = String(Math.max(0, ...numbers.filter(Number.isSafeInteger)) + 1);
  const read = { do: 'send', node, key, option: '', timeout: REQUEST_TIMEOUT_MICROS };
  const text = texts[operation](key);
  const action = operation === 'write' ? { ...read, value } : read;
  return { id: getHandleKey(operation, lane), text, label: text, action };
}

/**
 * Returns the latency slider's options. The option nearest to the current latency is selected, and
 * is labeled with the actual value.
 */
export function listDistances(
  stopsMs: readonly number[],
  targets: readonly string[],
  network: NetworkView | null,
): { options: SliderOption[]; index: number } {
  const link = network?.links.find(({ from, to }) => !targets.includes(from) && to === targets[0]);
  const currentMs = link ? Math.round(getTypicalLatency(link.latency) / 100) / 10 : 0;
  const index = leastIndex(stopsMs, (ms) => Math.abs(ms - currentMs)) ?? 0;
  const options = stopsMs.map((ms, i) => ({
    text: `${i === index ? currentMs : ms}\u00a0ms`,
    action: { do: 'distance', targets, delay: 1_000 * ms },
  }));
  return { options, index };
}

/** The bottom row of controls: write to the first node, read from the last, and set its latency. */
export function layoutHandleRow(
  lane: LaneView,
  network: NetworkView | null,
  texts: StoreFigureTexts,
  stage: Area,
  fontSize: number,
): Mark[] {
  const { nodes, regions = [] } = lane;
  const [first = '', last = ''] = [nodes[0]?.name, nodes.at(-1)?.name];
  const height = (SLIDER_HEIGHT * fontSize) / BASE_FONT_SIZE;
  const top = stage.height - height;
  const buttons = (['write', 'read'] as const).map((operation) => {
    const item = describeRequestHandle(
      operation,
      operation === 'write' ? first : last,
      lane,
      texts,
    );
    const size = measureButton(item, fontSize);
    const x = operation === 'write' ? 1 : stage.width - size.width - 1;
    return createButtonHandle(item, { ...size, x, y: top + (height - size.height) / 2 }, fontSize);
  });
  if (first === last) return buttons;
  const farRegion = regions.find((names) => names.includes(last) && !names.includes(first));
  const targets = farRegion ?? [last];
  const slider = {
    id: 'distance',
    label: texts.distanceTo(targets.join(', ')),
    ...listDistances(REGION_DISTANCES_MS, targets, network),
  };
  const width = 17 * fontSize;
  return [
    ...buttons,
    createSliderHandle(slider, { x: (stage.width - width) / 2, y: top }, width, fontSize),
  ];
}
