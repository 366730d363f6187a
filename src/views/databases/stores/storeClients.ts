/** A store's clients, each with its wire and its latest result. */

import type { ReaderView } from '../../../sim/databases/laneView';
import { type Area, area, type Point } from '../../../viz/geometry';
import { createClientMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import { assignLayer, type Mark } from '../../../viz/marks';
import { measureText, wrapText } from '../../../viz/text';
import { getClientCaption, type ReaderCaption } from './figureCaptions';
import { createLineMarks, type StoreContext } from './storeMarks';

/** In font sizes: the room between the end of a wide row and its outer node. */
const DETAIL_WIDTH = 9.2;
const RESULT_ICONS = { ok: 'check', fail: 'cross', stale: 'warning' } as const;

type Client = Pick<ReaderView, 'id' | 'node' | 'key' | 'writes'>;

/** Draws a client of the workload, if its layer is shown. */
export function layoutWorkloadClient(
  client: ReaderView,
  store: StoreContext,
  routes: Map<string, readonly Point[]>,
): Mark[] {
  const { instant, show, figureTexts, arrivedMessages } = store;
  const layer = client.writes ? 'writers' : 'readers';
  if (!show.has(layer)) return [];
  const hasNewResponse = arrivedMessages.some(
    ({ type, to }) => type === 'Response' && to === client.id,
  );
  const caption = getClientCaption(client, { figureTexts, at: instant.at, hasNewResponse, show });
  return assignLayer(layer, layoutClient(client, caption, store, routes));
}

/**
 * A client beside its row, or in a corner below the plates. Adds its wire, which starts at its node,
 * to `routes`.
 */
export function layoutClient(
  client: Client,
  caption: ReaderCaption | null,
  store: StoreContext,
  routes: Map<string, readonly Point[]>,
): Mark[] {
  const { geometry, show, figureTexts, bounds, fontSize, footY } = store;
  const { nodes, r, hasClientsBeside } = geometry;
  const { id, writes, key } = client;
  const node = nodes.find(({ name }) => name === client.node);
  if (node === undefined) return [];
  const name = `${writes ? 'put' : 'get'} ${key}`;
  const width = Math.min(
    bounds.width / 3,
    measureText(`$ ${name}`, fontSize, 'mono') + 1.5 * fontSize,
  );
  const isLeft = isClientLeft(client, nodes, bounds);
  const inward = isLeft ? 1 : -1;
  const port = { x: node.x - inward * r, y: node.y };
  const wireX = node.x - inward * Math.min(3.8 * fontSize, 0.62 * geometry.slotWidth);
  // The box sits under its wire if its result still fits into its half.
  const corner = isLeft ? bounds.x : bounds.x + bounds.width;
  const slack =
    bounds.width / (store.clients[1] || show.has('sites') ? 2 : 1) - width - 10 * fontSize;
  const edge = corner + inward * Math.max(0, Math.min(slack, Math.abs(wireX - corner) - width / 2));
  // A client that runs on the server itself touches it, with no wire in between.
  const runsOnServer = show.has('aboard') && node === nodes[0];
  const isAlignedWithNode = runsOnServer || hasClientsBeside === true;
  const outside = runsOnServer
    ? Math.max(bounds.x, port.x - width)
    : hasClientsBeside
      ? corner + inward * 0.7 * fontSize
      : edge;
  const box = area(
    isLeft ? outside : outside - width,
    isAlignedWithNode ? node.y - fontSize : footY,
    width,
    2 * fontSize,
  );
  const x = Math.max(box.x + fontSize, Math.min(box.x + width - fontSize, wireX));
  const route = isAlignedWithNode
    ? [port, { x: outside + inward * width, y: port.y }]
    : [port, { x, y: port.y }, { x, y: box.y }];
  routes.set(id, route);
  const result = caption === null ? '' : [caption.heading, ...caption.lines].join(' ');
  const label = figureTexts.clientAt(figureTexts[writes ? 'writer' : 'reader'], node.name, result);
  const entity = 'event' in client ? `event/${client.event}` : id;
  const marks = [
    createLinkMark({ id: `${id} link`, route, tone: 'ink' }, 0.6 * fontSize),
    createClientMark({ id, entity, name, label }, box, fontSize),
  ];
  if (caption === null) return marks;
  const { tone, icon, heading, lines, layer: tagLayer = '' } = caption;
  const tag: TagItem = {
    ...{ id: `${id} result`, layer: tagLayer, text: heading, tone },
    ...(tone !== 'ink' && {
      isSolid: true,
      ...(slack > 0 && { icon: icon ?? RESULT_ICONS[tone] }),
    }),
  };
  const size = measureTag(tag, fontSize);
  const beside = isAlignedWithNode
    ? { x: outside, y: box.y - 1.05 * fontSize }
    : { x: edge + inward * (width + 0.5 * fontSize), y: box.y + fontSize };
  const style = isLeft ? '' : 'right';
  return [
    ...marks,
    tone === 'ink'
      ? createLabelMark({ ...tag, style: `${style} strong` }, beside, 1.1 * fontSize)
      : createTagMark(
          tag,
          { x: beside.x - (isLeft ? 0 : size.width), y: beside.y - size.height / 2 },
          fontSize,
        ),
    ...createLineMarks(
      { id: `${id} detail`, style: `${style} quiet` },
      hasClientsBeside
        ? wrapText(lines.join(' '), fontSize, DETAIL_WIDTH * fontSize)
        : [lines.join(' ')],
      { x: outside, y: box.y + 2.75 * fontSize },
      fontSize,
      bounds.width / 2,
    ),
  ];
}

export function isClientLeft(
  client: Client,
  nodes: StoreContext['geometry']['nodes'],
  { x, width }: Area,
): boolean {
  return nodes.some((node, i) => node.name === client.node && (i === 0 || node.x < x + width / 2));
}
