/**
 * One row in the lesson figure that tests a database's CAP class: a request, drawn as an arrow from
 * its user to the nodes that must take part, with its result. A `lane` is one simulated database.
 */

import { greatest } from 'd3-array';
import type { SentRequest } from '../../../sim/databases/laneView';
import { getRequestResult } from '../../../sim/databases/measure/requestResults';
import { getRequestOptions } from '../../../sim/databases/requestOptions';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../../viz/kit/link';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark, Tone } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import { REQUEST_TEXTS } from '../requests/requestTexts';
import { layoutMessages } from '../stores/figureMessages';
import type { PlacedNode } from '../stores/storeGeometry';
import type { StoreContext } from '../stores/storeMarks';
import { CLASS_TEXTS } from './classTexts';
import { getRequiredNodes } from './storeRules';

const PADDING = 5;
const DOT_RADIUS = 5;
/** Vertical offsets from the row's center. */
const OFFSETS = { caption: -7, arrow: 9 };
const CUT_CLEARANCE = 13;
/** Keeps a message inside the picture as it sets out. */
const MESSAGE_INSET = 26;

export function layoutRequestRow(request: SentRequest, store: StoreContext, row: Area): Mark[] {
  const { lane, geometry } = store;
  const contactedNode = geometry.nodes.find(({ name }) => name === request.node);
  if (contactedNode === undefined) return [];
  const id = `request/${lane.sent?.indexOf(request)}`;
  const center = getCenter(row);
  const borderX = geometry.gaps[0] ?? center.x;
  // The direction from the user toward the partition: 1 for right, and -1 for left.
  const inward = contactedNode.x < borderX ? 1 : -1;
  const [y, captionY] = [center.y + OFFSETS.arrow, center.y + OFFSETS.caption];
  const { needed, reason } = findRequiredNodes(request, contactedNode, store);
  const isReached = ({ side }: PlacedNode) => side === contactedNode.side;
  const isBlockedByPartition = !needed.every(isReached);
  const farthest = greatest(needed, ({ x }) => inward * x) ?? contactedNode;
  const start = { x: center.x - inward * (row.width / 2 - PADDING), y };
  const end = { x: (isBlockedByPartition ? borderX : farthest.x) - inward * DOT_RADIUS, y };
  const captionItem = { id, text: getCaption(request, store), style: inward > 0 ? '' : 'right' };
  const caption = createLabelMark(captionItem, { x: start.x, y: captionY });
  const result = describeResult(request, store);
  const tone = result?.tone ?? 'ink';
  const arrow = createArrowMark({ id: `${id} arrow`, route: [start, end], tone, weight: 'strong' });
  const dots = needed.map((node) =>
    createDot(`${id} ${node.name}`, { x: node.x, y }, tone, result !== null && isReached(node)),
  );
  if (result === null) {
    const user = `${lane.id}/u${contactedNode.name.slice(1)}`;
    const inset = Math.min(MESSAGE_INSET, 0.7 * Math.abs(end.x - start.x));
    const route = [end, { x: start.x + inward * inset, y }];
    const messages = layoutMessages(store, new Map([[user, route]]));
    // A message would cover the caption, and says the same.
    return messages.length > 0 ? [...dots, ...messages] : [caption, ...dots, arrow];
  }
  const tag = {
    ...result,
    id: `${id} result`,
    layer: 'answers',
    label: `${captionItem.text}, ${result.text} (${reason})`,
  };
  const { width, height } = measureTag(tag);
  const tagX = start.x + inward * (caption.width + PADDING) - (inward > 0 ? 0 : width);
  const style = `${inward > 0 ? '' : 'right'} ${tone === 'fail' ? 'strong tone' : 'quiet'}`;
  const marks = [
    caption,
    arrow,
    ...dots,
    createTagMark(tag, { x: tagX, y: captionY - height / 2 }),
  ];
  if (store.show.has('letters') && !request.writes && request.side === '')
    marks.push(createClassTag(id, needed.length, { ...row, y: captionY - height / 2 }));
  if (!isBlockedByPartition) return marks;
  return [
    createLinkMark({ id: `${id} rest`, route: [end, { x: farthest.x, y }], state: 'unused' }),
    ...marks,
    createLabelMark(
      { id: `${id} reason`, text: reason, style, tone },
      { x: borderX + inward * CUT_CLEARANCE, y: captionY },
      BASE_FONT_SIZE,
      row.width / 2 + inward * (center.x - borderX) - CUT_CLEARANCE,
    ),
  ];
}

/**
 * The nodes that the request needs, and the reason for its result. The first node was the primary
 * when the partition began.
 */
function findRequiredNodes(
  request: SentRequest,
  contactedNode: PlacedNode,
  { lane, geometry: { nodes }, lang }: StoreContext,
): { needed: PlacedNode[]; reason: string } {
  const texts = CLASS_TEXTS[lang];
  const { needsPrimary, count: usualCount } = getRequiredNodes(lane, request.writes);
  const options = getRequestOptions(lane, request.writes ? 'write' : 'read', nodes.length);
  const count = options[request.option]?.acks ?? usualCount;
  const nearest = nodes.toSorted(
    (a, b) => Math.abs(a.x - contactedNode.x) - Math.abs(b.x - contactedNode.x),
  );
  const reached = nearest.filter(({ side }) => side === contactedNode.side);
  const [first = contactedNode] = nodes;
  // A later election must not redraw a request that has already failed.
  const hasFailed = getRequestResult(request, lane) === 'failed';
  const primary = reached.find(({ leads }) => leads && !hasFailed) ?? first;
  const server = needsPrimary ? primary : contactedNode;
  if (!reached.includes(server)) return { needed: [server], reason: texts.cutOff };
  const needed = [...new Set([server, ...reached, ...nearest])].slice(0, count);
  if (needsPrimary && server !== first) return { needed, reason: texts.newPrimary(server.name) };
  const reason = count === 1 ? texts.alone(server.name) : texts.reach(count, reached.length);
  return { needed, reason };
}

function getCaption(request: SentRequest, { network, lang }: StoreContext): string {
  const { key, written, heard: response, askedAt, side, option } = request;
  const sincePartition = (response?.sentAt ?? askedAt ?? 0) - (network?.cutSince ?? 0);
  const seconds = Math.round(sincePartition / 100_000) / 10;
  const texts = CLASS_TEXTS[lang];
  const action = written === null ? texts.read : texts.write(`${key}=${written}`);
  const caption = option ? `${action} (${option.replace('CONSISTENCY ', '')})` : action;
  return side === '' ? caption : texts.after(seconds, caption);
}

/** A failed read is the price of consistency, so it is not drawn as a fault. */
function describeResult(
  { heard: response, writes: isWrite, key, side }: SentRequest,
  { lang, show }: StoreContext,
): Omit<TagItem, 'id'> | null {
  if (response === null) return null;
  const texts = CLASS_TEXTS[lang];
  const value = response.value ?? '∅';
  // `missed` is the newer value that a stale read should have returned.
  if (response.missed !== null)
    return { text: texts.stale(value, response.missed), tone: 'stale', isSolid: true };
  const wait = response.took === 0 ? REQUEST_TEXTS[lang].noWait : formatSpan(response.took);
  const time = show.has('times') && side === '' ? `, ${wait}` : '';
  if (response.outcome === 'ok')
    return { text: isWrite ? texts.ok : `${key}=${value}${time}`, tone: 'ok' };
  return { text: texts.failed, tone: isWrite ? 'fail' : 'ink', isSolid: isWrite };
}

/**
 * A read's PACELC class. One that needs a single node also answers in a partition, and one that
 * waits for others cannot.
 */
function createClassTag(id: string, nodeCount: number, row: Area): Mark {
  const text = nodeCount === 1 ? 'PA/EL' : 'PC/EC';
  const tag = { id: `${id} class`, layer: 'letters', text, isSolid: true };
  return createTagMark(tag, { x: row.x + row.width - measureTag(tag).width - PADDING, y: row.y });
}

function createDot(id: string, { x, y }: Point, tone: Tone, isFilled: boolean): Mark {
  const box = area(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS);
  const fill = isFilled ? 'tone' : 'card';
  return createKitMark('link', { id }, tone, box, {
    body: { radius: DOT_RADIUS, fill, stroke: 'tone', strokeWidth: 1.5 },
  });
}
