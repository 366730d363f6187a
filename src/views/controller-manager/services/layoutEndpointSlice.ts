/** Lays out a Service's EndpointSlice, with its endpoints and its controller. */

import type { ServiceBackend } from '../../../sim/cluster/inspection/controller-manager/serviceViews';
import { addTexts } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, area, getCenter, insetArea, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createSheetMark } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import {
  createControllerArrow,
  isControllerLeftOut,
  layoutController,
} from '../objects/layoutController';
import { addSizeToKey, createEndpointLanes } from '../objects/layoutOwners';
import {
  CARD_HEIGHT,
  createManagerFrame,
  getCardBox,
  getManagerColumn,
  getManagerId,
  routeToObjects,
  TITLE_HEIGHT,
} from '../objects/managerColumn';
import { GAP, LINE, ROW_GAP, type ServiceContext } from './arrangeService';

const TONE = 'controller-manager';
const ENDPOINT_HEIGHT = 34;
const NARROW_CARD_WIDTH = 158;

/** Each endpoint is under its pod, and the slice's name under all of them. */
export function layoutSlice(ctx: ServiceContext, backends: readonly ServiceBackend[]): Mark[] {
  const { view, labels, rows, getCell } = ctx;
  const box = rows.slice;
  const [, endpoints, footer] = splitStack(rows.slice, [2 * GAP, ENDPOINT_HEIGHT, {}]);
  const getPlace = (i: number) => insetArea(getCell(endpoints, i), GAP, 0);
  const served = backends.flatMap(({ endpoint }, i) =>
    endpoint?.ready ? getCell(rows.pods, i) : [],
  );
  const label = view.selector.length > 0 ? labels.endpointsHint : labels.conclusion(view);
  const hidden = view.total - backends.length;
  const count = labels.readyCount(view.ready, view.total);
  const title = `EndpointSlice · ${count}`;
  const titles = [
    ...(hidden > 0 ? [`${title} · ${labels.notDrawn(hidden)}`] : []),
    title,
    'EndpointSlice',
  ];
  const sheet = addTexts(
    createSheetMark({ id: 'slice', entity: 'endpoints', label, lines: [], tone: 'muted' }, box),
    createLabelMark(
      { id: 'title', text: chooseFitting(titles, box.width - 10, 'strong'), style: 'strong' },
      { x: box.x + 7, y: getCenter(footer).y },
    ),
  );
  const none = { id: 'no endpoints', text: labels.none, label: labels.conclusion(view) };
  const lanes = createEndpointLanes(served, box);
  return [
    // A path cannot be animated either.
    { ...lanes, key: `lanes ${served.map(({ x }) => Math.round(x))}` },
    addSizeToKey(sheet),
    ...(backends.length === 0 ? [createBoxMark({ ...none, variant: 'empty' }, getPlace(0))] : []),
    ...backends.map((backend, i) => createEndpoint(ctx, backend, getPlace(i))),
  ];
}

function createEndpoint(
  { view, labels }: ServiceContext,
  { id, endpoint, isStale }: ServiceBackend,
  at: Area,
): Mark {
  const isPortless = view.cause === 'noPort';
  const isWrong = isStale || (isPortless && endpoint !== null);
  const item = { id: `endpoint ${id}`, tone: isWrong ? 'fail' : TONE } as const;
  if (endpoint === null) {
    const label = isStale ? labels.conclusion(view) : labels.entry.absent;
    return createBoxMark({ ...item, variant: 'empty', text: labels.unlisted, label }, at);
  }
  const { address, ready, serving, terminating } = endpoint;
  const hint = isWrong
    ? labels.conclusion(view)
    : labels.entry[ready ? 'ready' : serving ? 'serving' : 'idle'];
  const states = isWrong
    ? [isStale ? labels.stale : labels.portMissing, '!']
    : terminating
      ? [`terminating${serving ? ', serving' : ''}`, 'terminating']
      : [ready ? labels.ready : labels.notReady];
  const label = `${hint} (ready: ${ready}, serving: ${serving}, terminating: ${terminating})`;
  const paragraphs: Paragraph[] = [
    [address, 'middle'],
    [chooseFitting(states, at.width), isWrong ? 'middle no' : 'middle quiet'],
  ];
  return addTexts(
    createBoxMark({ ...item, variant: ready ? 'tinted' : 'empty', label }, at),
    createNoteMark({ id: item.id, paragraphs }, insetArea(at, 0, 1)),
  );
}

/** The controller is beside the EndpointSlice, or in a narrow layout under its right end. */
export function layoutSliceController(ctx: ServiceContext, bounds: Area): Mark[] {
  const { slice } = ctx.rows;
  const { objects, lang, isNarrow, isInNamespace } = ctx;
  const isOut = isControllerLeftOut('endpointSlice', objects);
  const layoutCard = (box: Area, route: readonly Point[]) => [
    createControllerArrow('endpointSlice', route, isOut),
    ...layoutController('endpointSlice', { objects, lang, isActive: false }, box),
  ];
  if (isNarrow) {
    const bottom = slice.y + slice.height;
    const x = bounds.x + bounds.width - NARROW_CARD_WIDTH;
    const card = area(x, bottom + ROW_GAP.min, NARROW_CARD_WIDTH, CARD_HEIGHT);
    return layoutCard(
      card,
      [card.y, bottom + 1].map((y) => ({ x: x + LINE, y })),
    );
  }
  const column = getManagerColumn(false);
  const card = getCardBox(column, slice.y - 3 * GAP);
  const frame = area(
    0,
    card.y - TITLE_HEIGHT - 2,
    column.width,
    TITLE_HEIGHT + CARD_HEIGHT + 2 * GAP,
  );
  const marks = [
    ...(isInNamespace ? [] : [createManagerFrame(getManagerId(objects), lang, frame)]),
    ...layoutCard(card, routeToObjects(column, card)),
  ];
  return marks.map((mark) => ({ ...mark, x: mark.x + bounds.x }));
}
