/**
 * Draws the Write and Read buttons of a data store in the two-site picture (sitesLayout.ts), each
 * with its request in flight or its latest result. `lane` is the store, `register` is the key that
 * is written and read, and a request's `heard` is the response that the client received.
 */

import type { SentRequest } from '../../../sim/databases/laneView';
import { type Area, area, getRoutePosition } from '../../../viz/geometry';
import { createClientMark } from '../../../viz/kit/component';
import { createPersonMark } from '../../../viz/kit/flow';
import { createButtonHandle } from '../../../viz/kit/handle';
import { createLinkMark } from '../../../viz/kit/link';
import { createMessageMark } from '../../../viz/kit/message';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import { CLIENT, type SiteFrame } from './siteGeometry';
import { describeRequestHandle } from './storeHandles';
import type { StoreContext } from './storeMarks';

/** Half the width of a node's value, in font sizes. */
const VALUE_HALF_WIDTH = 3;
const PERSON_OFFSET = 14;
export const PERSON_SPACE = 2 * PERSON_OFFSET;

/**
 * The writer uses the first node and the reader the last. Each shows the latest request of its site,
 * which a replica's card may have sent.
 */
export function layoutSiteClient(
  operation: 'write' | 'read',
  store: StoreContext,
  { isWide, isCompact }: SiteFrame,
  requestProgress: number,
  resultsFrom: number,
): Mark[] {
  const { lane, geometry, bounds, fontSize, figureTexts, register } = store;
  const writes = operation === 'write';
  const node = geometry.nodes.at(writes ? 0 : -1);
  if (node === undefined) return [];
  const id = `${lane.id}/u${node.name.slice(1)}`;
  const inset = CLIENT.inset * fontSize;
  const alignToEdge = (width: number) =>
    writes ? bounds.x + inset : bounds.x + bounds.width - inset - width;
  const width = (isCompact ? CLIENT.compactWidth : CLIENT.width) * fontSize;
  const height = CLIENT.height * fontSize;
  const lowest = bounds.y + bounds.height - height - (CLIENT.resultHeight + 0.2) * fontSize;
  const box = area(alignToEdge(width), isWide ? node.y - height / 2 : lowest, width, height);
  const port = { x: node.x + (writes ? -geometry.r : geometry.r), y: node.y };
  const cornerX = alignToEdge(fontSize) + fontSize / 2;
  const route = isWide
    ? [port, { x: writes ? box.x + width : box.x, y: node.y }]
    : [port, { x: cornerX, y: node.y }, { x: cornerX, y: box.y }];
  const button = describeRequestHandle(operation, node.name, lane, figureTexts);
  const verb = writes ? 'put' : 'get';
  const marks = [
    createLinkMark({ id: `${id} link`, route }, Math.min(16, fontSize)),
    // The button covers this mark, except in a read-only picture.
    createClientMark({ id, name: isCompact ? verb : `${verb} ${register}` }, box, fontSize),
    createButtonHandle(
      isCompact ? { ...button, text: figureTexts.verbs[operation] } : button,
      box,
      fontSize,
    ),
  ];
  if (!writes) marks.push(createReader(`${id} user`, box, isWide));
  const sent = lane.sent?.filter(({ key }) => key === register) ?? [];
  const siteNodes = geometry.plates.at(writes ? 0 : -1)?.nodes ?? [];
  const request = sent.findLast((candidate) =>
    siteNodes.some(({ name }) => name === candidate.node),
  );
  if (request === undefined) return marks;
  if ((request.heard?.sentAt ?? request.askedAt ?? 0) < resultsFrom) return marks;
  if (requestProgress < 1 && request.askedAt === store.instant.at) {
    const target = siteNodes.find(({ name }) => name === request.node) ?? node;
    // The request travels above the wire, where the button does not cover it.
    const start = { x: box.x + width / 2, y: box.y - 1.1 * fontSize };
    const endX = port.x + target.x - node.x + (writes ? -2 : 3) * fontSize;
    const end = isWide ? { x: endX, y: start.y } : target;
    const text = request.writes ? `${register}=${request.written}` : `${register}?`;
    const message = { id: `${id} request`, text, kind: 'request', tone: 'ink' } as const;
    return [
      ...marks,
      createMessageMark(message, getRoutePosition([start, end], requestProgress), fontSize),
    ];
  }
  const isOutdated = sent.slice(sent.indexOf(request) + 1).some((later) => later.writes);
  const result = describeResult(request, isOutdated, store);
  // Gray out a result from before the partition began or ended. `side` is '' without one.
  const isPast = (request.side === '') !== (node.side === '');
  const tag: TagItem = {
    ...result,
    ...(isPast && { tone: 'muted', isSolid: false }),
    id: `${id} result`,
    entity: `event/${request.event}`,
    label: `${figureTexts.request(request.writes, request.node)}, ${result.text}`,
    text: request.node === node.name ? result.text : `${request.node}: ${result.text}`,
  };
  // Beside the nodes, the result must leave room for the nearest one's value.
  const room =
    isWide && !isCompact
      ? Math.abs(node.x - alignToEdge(0)) - VALUE_HALF_WIDTH * fontSize
      : bounds.width / 2 - inset;
  const { icon: _icon, ...withoutIcon } = tag;
  const withoutTime = { ...withoutIcon, text: tag.text.split(' · ')[0] ?? '' };
  const fitting =
    [tag, withoutIcon].find((form) => measureTag(form, fontSize).width <= room) ?? withoutTime;
  const tagWidth = Math.min(measureTag(fitting, fontSize).width, room);
  const at = {
    x: alignToEdge(tagWidth),
    y: (isCompact ? lowest : box.y) + height + 0.35 * fontSize,
  };
  return [...marks, createTagMark(fitting, at, fontSize, tagWidth)];
}

/** Draws a person icon above the Read button, or beside it in a narrow picture. */
function createReader(id: string, button: Area, isWide: boolean): Mark {
  const center = isWide
    ? { x: button.x + button.width - PERSON_OFFSET, y: button.y - PERSON_OFFSET }
    : { x: button.x - PERSON_OFFSET, y: button.y + button.height / 2 };
  return createPersonMark({ id }, 'ok', center);
}

/**
 * Returns the result's text and color. With `isOutdated`, a later write exists, so a read is no
 * longer called fresh.
 */
function describeResult(
  { heard, askedAt, writes, hasError }: SentRequest,
  isOutdated: boolean,
  { instant, figureTexts: texts }: StoreContext,
): Omit<TagItem, 'id'> {
  const micros = heard?.took ?? instant.at - (askedAt ?? instant.at);
  const time = micros < 1_000 ? '<1\u00a0ms' : formatSpan(micros).replace('.0', '');
  if (heard === null) return { text: `${texts.waits} · ${time}`, icon: 'quarter' };
  if (heard.outcome !== 'ok') {
    const failure = hasError ? texts.error : texts.noResponse;
    return { text: `${failure} · ${time}`, icon: 'cross', tone: 'fail', isSolid: true };
  }
  const value = heard.value ?? '∅';
  if (heard.missed !== null)
    return {
      text: `${texts.staleValue(value)} · ${time}`,
      icon: 'warning',
      tone: 'stale',
      isSolid: true,
    };
  if (isOutdated && !writes) return { text: texts.lastRead(value) };
  const success = writes ? texts.savedValue(value) : texts.fresh(value);
  return { text: `${success} · ${time}`, icon: 'check', tone: 'ok', isSolid: true };
}
