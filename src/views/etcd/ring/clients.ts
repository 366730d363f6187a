/** The ring's clients: terminals at the edge of the picture, each with its latest response. */

import { pairs } from 'd3-array';
import type { Size } from '../../../scenario/format/size';
import type { ClientView } from '../../../sim/clients/etcdctl/types';
import { type Area, area, areasOverlap, getCenter, type Point } from '../../../viz/geometry';
import { type ClientItem, createClientMark } from '../../../viz/kit/component';
import { createIcon } from '../../../viz/kit/icons';
import { createLinkMark } from '../../../viz/kit/link';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import type { Mark, Tone } from '../../../viz/marks';
import { measureText, wrapText } from '../../../viz/text';
import { formatFactDuration } from '../../../worker/lessons/narration';
import { centerArea, getDistance, getPointBetween } from '../../hosts/ringGeometry';
import { formatWholeMillis } from '../raftWorld';
import { isLost } from './entries';
import type { RingContext, RingInput } from './ringContext';

const MAX_PANEL_CLIENTS = 4;
/** In font sizes, as in the kit's terminal. */
const LINE_HEIGHT = 1.35;
const PADDING = 1.5;
const FILE_HEIGHT = 3.8;
/** In pixels: how far from the picture's edge a wire runs around a caption. */
const WIRE_INSET = 2;

/** Terminals that would cover a member show only one line of their response. */
export function layoutClients(
  context: RingContext,
  obstacles: readonly Area[],
  captions: readonly Area[],
) {
  const full = placeClients(context, obstacles, captions, false);
  const coversMember = full.terminals.some((terminal) =>
    context.members.some((member) => areasOverlap(terminal, centerArea(member, 2 * context.reach))),
  );
  return coversMember ? placeClients(context, obstacles, captions, true) : full;
}

function placeClients(
  context: RingContext,
  obstacles: readonly Area[],
  captions: readonly Area[],
  isCrowded: boolean,
) {
  const { show, fontSize, bounds, members, leases, everShows, isUpright } = context;
  const clients = listClients(context);
  const isBrief =
    !show.has('zones') &&
    (isCrowded ||
      everShows('copies') ||
      context.world.clients.length > 2 ||
      (everShows('titled') && clients.length > 1));
  const isOperator = everShows('voters');
  const operatorWidth = isUpright ? bounds.width : context.center.x - context.reach - 2 * fontSize;
  const maxWidth = isOperator
    ? operatorWidth
    : Math.min(
        13.5 * fontSize,
        bounds.width / 2 - (isUpright && !show.has('details') ? 5.2 : 3.6) * fontSize,
      );
  // A terminal of five lines would not fit above a member's caption.
  const isLow = isOperator || everShows('empty') || (isUpright && members.length > 3);
  const lessonLines = isUpright && everShows('empty') ? 3 : isLow ? 4 : 5;
  const lineCount = show.has('details') ? 3 : isBrief && !isOperator ? 2 : lessonLines;
  const taken = [...obstacles];
  // A terminal on a wire between two members would seem to talk to both.
  const wires = members.flatMap((member, i) => sampleLine(member, members.at(i - 1) ?? member));
  const terminals: Mark[] = [];
  const links: Mark[] = [];
  const files: Mark[] = [];
  /** The last bends of wires. Messages move in straight lines, so a client's start and end there. */
  const ports: (Area & { readonly key: string })[] = [];
  /** Small areas along the links that are drawn. */
  const linkAreas: Area[] = [];
  for (const client of clients) {
    const findTarget = (index: number) =>
      members.find(({ name }) => name === client.operations.at(index)?.member);
    // In a lesson, a client keeps its place when it switches to another member.
    const anchor = findTarget(show.has('details') ? -1 : 0) ?? members[0] ?? context.center;
    const hasFile = everShows('file') && client.operations[0]?.label.startsWith('put ') === true;
    const slotLines = show.has('zones')
      ? Math.min(
          lineCount,
          1 + describeRequest(context, client, maxWidth - PADDING * fontSize).length,
        )
      : lineCount;
    const slotHeight =
      getTerminalHeight(slotLines, fontSize) + (hasFile ? FILE_HEIGHT * fontSize : 0);
    const briefWidth = Math.max(
      9 * fontSize,
      measureTerminal([`$ ${client.name}`], fontSize).width,
    );
    const slotWidth = isBrief && !show.has('details') ? Math.min(maxWidth, briefWidth) : maxWidth;
    const slot =
      isOperator && terminals.length === 0
        ? area(bounds.x, getTop(context), maxWidth, slotHeight)
        : findSlot(
            context,
            area(0, 0, Math.min(slotWidth, 13.5 * fontSize), slotHeight),
            anchor,
            taken,
            wires,
            terminals.length === 0,
          );
    if (show.has('details') && taken.some((other) => areasOverlap(other, slot))) continue;
    if (context.areSeparated?.(getCenter(slot), anchor)) continue;
    taken.push(slot);
    wires.push(...sampleLine(getCenter(slot), anchor));

    const { name } = client;
    const { lines, description } = describeLatest(
      context,
      client,
      slot.width - PADDING * fontSize,
      isBrief,
    );
    const output = lines.slice(0, lineCount - 1);
    const wanted = measureTerminal([`$ ${name}`, ...output], fontSize);
    const width = Math.min(
      Math.max(slot.width, measureText(`$ ${name}`, fontSize, 'mono') + PADDING * fontSize),
      wanted.width,
    );
    const isRight = getCenter(slot).x >= context.center.x - 1;
    // The terminal keeps to the edge, unless its link would then graze another member.
    const isStacked = Math.abs(getCenter(slot).x - anchor.x) < slot.width / 2 && width < slot.width;
    const box = area(
      slot.x + (slot.width - width) * (isStacked ? 0.5 : Number(isRight)),
      slot.y,
      width,
      wanted.height,
    );
    const isDead = leases?.quitClients.includes(client.id) === true;
    const terminal = createClientMark(
      { id: client.id, name, output, label: [name, ...description].join(', ') },
      box,
      fontSize,
    );
    terminals.push(isDead ? markDead(terminal, fontSize) : terminal);

    const target = findTarget(-1);
    if (target && (!show.has('details') || client.operations.at(-1)?.outcome === 'waiting')) {
      const others = captions.filter((_, i) => members[i] !== target);
      const route = routeWire(context, getCenter(box), target, others);
      const port = route.at(-2);
      if (port && route.length > 2) ports.push({ key: client.id, ...centerArea(port, 1) });
      linkAreas.push(...pairs(route, sampleLine).flat());
      links.push(
        createLinkMark(
          {
            id: `${client.id} link`,
            route,
            state: isDead ? 'unused' : 'healthy',
          },
          Math.min(fontSize, 14),
        ),
      );
    }
    if (hasFile && show.has('file')) files.push(layoutFile(context, client, box, isRight));
  }
  return { terminals, links, linkAreas, files, ports };
}

/** A wire that would cross another member's caption goes around it, along the picture's edge. */
function routeWire(
  { bounds, center, isUpright }: RingContext,
  start: Point,
  target: Point,
  captions: readonly Area[],
): Point[] {
  const straight = [start, target];
  // Only an upright ring leaves a terminal no place with a clear line.
  if (!isUpright) return straight;
  const x = start.x < center.x ? WIRE_INSET : bounds.width - WIRE_INSET;
  const around = [start, { x, y: start.y }, { x, y: target.y }, target];
  const isClear = (route: Point[]) => countCollisions(route, captions) === 0;
  const isOnSameSide = (start.x - center.x) * (target.x - center.x) > 0;
  return !isClear(straight) && isOnSameSide && isClear(around) ? around : straight;
}

/** A lesson's clients appear with their first request, and later ones avoid earlier ones. */
export function listClients({ world, show, titles }: RingInput): readonly ClientView[] {
  if (!show.has('clients')) return [];
  if (show.has('zones'))
    return world.clients.slice(0, 1).filter(({ operations }) => operations.length > 0);
  if (show.has('details'))
    return world.clients
      .filter(({ operations }) => operations.length > 0)
      .slice(0, MAX_PANEL_CLIENTS);
  return world.clients
    .filter(
      ({ id, isAside, operations }) =>
        !isAside && operations.length > 0 && (!show.has('titled') || titles?.[id]),
    )
    .sort((a, b) => (a.operations[0]?.sentAt ?? 0) - (b.operations[0]?.sentAt ?? 0));
}

/** In an upright lesson, a terminal needs all the height above the captions. */
function getTop({ bounds, show, isUpright }: RingContext): number {
  return bounds.y + (isUpright && !show.has('details') ? 2 : 0.03 * bounds.height);
}

/** Picks a place along the edges that is free, near the member and has a clear line to it. */
function findSlot(
  context: RingContext,
  { width, height }: Area,
  target: Point,
  taken: readonly Area[],
  wires: readonly Area[],
  isFirst: boolean,
): Area {
  const { bounds, fontSize, size, center, show, areSeparated, isUpright, world } = context;
  const top = getTop(context);
  // In an upright ring, the first of several clients takes a corner. The others would otherwise
  // stand too close for their messages.
  const distanceWeight = isUpright && !isFirst && world.clients.length > 2 ? 3 : 1;
  const inset = show.has('details') ? 1.2 * fontSize : 0;
  const [left, right] = [bounds.x + inset, bounds.x + bounds.width - width - inset];
  const candidates = [area(right, top, width, height)];
  for (let y = top; y + height <= bounds.y + bounds.height - inset; y += fontSize)
    candidates.push(area(right, y, width, height), area(left, y, width, height));
  for (let x = left; x < right; x += fontSize) candidates.push(area(x, top, width, height));
  const vicinity = centerArea(target, 2 * size);
  const others = taken.filter((other) => !areasOverlap(other, vicinity));
  const getCost = (slot: Area) => {
    if (areSeparated?.(getCenter(slot), target)) return Number.POSITIVE_INFINITY;
    const padded = centerArea(getCenter(slot), width + fontSize / 2, height + fontSize / 2);
    const overlap = taken.reduce((sum, other) => sum + measureOverlap(other, padded), 0);
    if (show.has('details')) return 1_000 * overlap + getDistance(getCenter(slot), target);
    const from = { x: slot.x + width / 2, y: slot.y + 1.5 * fontSize };
    const crossings =
      countCollisions([from, target], others) +
      wires.filter((step) => areasOverlap(step, padded)).length;
    // Messages need some distance to travel. Among equals, the right side is nearer to the question.
    return (
      20 * overlap +
      300 * crossings +
      distanceWeight * Math.abs(getDistance(from, target) - 14 * fontSize) +
      (from.x < center.x ? 4 * fontSize : 0) +
      (slot.y - top) / 2
    );
  };
  const costs = candidates.map(getCost);
  return candidates[costs.indexOf(Math.min(...costs))] ?? area(right, top, width, height);
}

export function sampleLine(from: Point, to: Point): Area[] {
  return Array.from({ length: 15 }, (_, i) =>
    centerArea(getPointBetween(from, to, (i + 1) / 16), 8),
  );
}

/** How many of the samples along a route touch an obstacle. */
export function countCollisions(route: readonly Point[], obstacles: readonly Area[]): number {
  return pairs(route, sampleLine)
    .flat()
    .filter((step) => obstacles.some((box) => areasOverlap(box, step))).length;
}

function measureOverlap(a: Area, b: Area): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

/** The terminal's lines for the latest operation, and their unabridged form for screen readers. */
export function describeLatest(
  context: RingContext,
  client: ClientView,
  width: number,
  isBrief: boolean,
) {
  const {
    show,
    texts: { figure },
    now,
    fontSize,
    world,
  } = context;
  if (show.has('zones')) {
    const lines = describeRequest(context, client, width);
    return { lines, description: describeRequest(context, client, Number.POSITIVE_INFINITY) };
  }
  const operation = client.operations.at(-1);
  // In lessons about replicas the messages already show the responses.
  if (operation === undefined || show.has('copies')) return { lines: [], description: [] };
  const { label, outcome, text, member, sentAt, answeredAt } = operation;
  const wrap = (line: string) => wrapText(line, fontSize, width, 'mono');
  const elapsed = Math.max(0, Math.round(((answeredAt ?? now) - sentAt) / 1_000) * 1_000);
  if (show.has('details')) {
    const lines = [
      `${label} → ${member}`,
      outcome === 'waiting'
        ? formatWholeMillis(elapsed)
        : `${outcome === 'ok' ? '✓' : '✕'} ${TIMEOUT_ERRORS.has(text) ? figure.timedOut : text}`,
    ];
    return { lines, description: TIMEOUT_ERRORS.has(text) ? [...lines, text] : lines };
  }
  if (show.has('voters')) {
    const lines = [
      label,
      ...(outcome === 'waiting' ? [] : [outcome === 'ok' ? figure.ok : `✕ ${text}`]),
    ];
    return { lines: lines.flatMap(wrap), description: lines };
  }
  const time = formatFactDuration(elapsed);
  if (outcome === 'waiting') return { lines: [time], description: [time] };
  // A value that was read is shown as `key=value`, like the members' values.
  const key =
    outcome === 'ok' && /^[^\s=]+$/.test(text) ? /^get (\S+)$/.exec(label)?.[1] : undefined;
  const cell = world.members
    .flatMap(({ log }) => log)
    .findLast((entry) => `put ${entry.label}` === label);
  const response =
    show.has('entries') && cell && isLost(cell, world)
      ? figure.lost
      : key !== undefined
        ? `${key}=${text}`
        : text === '' || text === 'OK'
          ? figure.ok
          : text;
  const meaning = TIMEOUT_ERRORS.has(text) ? [figure.timedOut] : [];
  const description = [response, ...meaning, figure.after(time)];
  if (isBrief) return { lines: [meaning[0] ?? response], description };
  const exact = wrap(response);
  const lines = [
    ...exact,
    ...(exact.length < 3 ? meaning.map((line) => `(${line})`) : []),
    figure.after(time),
  ];
  return { lines, description };
}

/** The latest request, which breaks after a key's slashes, and its outcome in a word. */
function describeRequest(
  { texts, fontSize }: RingContext,
  client: ClientView,
  width: number,
): string[] {
  const operation = client.operations.at(-1);
  if (operation === undefined) return [];
  const lines = wrapText(operation.label.replaceAll('/', '/ '), fontSize, width, 'mono');
  return [
    ...lines.map((line) => line.replaceAll('/ ', '/')),
    texts.figure.outcomes[operation.outcome],
  ];
}

const TIMEOUT_ERRORS: ReadonlySet<string> = new Set([
  'context deadline exceeded',
  'etcdserver: request timed out',
]);

/** A terminal that is as large as its lines. */
export function createTerminal(
  { tone = 'ink', ...item }: ClientItem & { readonly tone?: Tone },
  corner: Point,
  fontSize: number,
): Mark {
  const lines = [`$ ${item.name}`, ...(item.output ?? [])];
  const size = measureTerminal(lines, fontSize);
  const mark = createClientMark(item, { ...corner, ...size }, fontSize);
  return { ...mark, className: mark.className.replace('tone-ink', `tone-${tone}`) };
}

function measureTerminal(lines: readonly string[], fontSize: number): Size {
  const textWidth = Math.max(...lines.map((line) => measureText(line, fontSize, 'mono')));
  return {
    width: textWidth + (PADDING + 0.2) * fontSize,
    height: getTerminalHeight(lines.length, fontSize),
  };
}

function getTerminalHeight(lineCount: number, fontSize: number): number {
  return (lineCount * LINE_HEIGHT + 0.85) * fontSize;
}

function markDead(terminal: Mark, fontSize: number): Mark {
  const at = { x: terminal.width - 0.3 * fontSize, y: 0 };
  const parts = [
    ...createIcon('dot', at, 0.7 * fontSize, 'fail'),
    ...createIcon('cross', at, 0.42 * fontSize, 'on-solid'),
  ];
  return { ...terminal, className: terminal.className.replace('tone-ink', 'tone-muted'), parts };
}

/** The config file that the client's first write came from. */
function layoutFile(
  { fontSize }: RingContext,
  client: ClientView,
  box: Area,
  isRight: boolean,
): Mark {
  const kind = `/etc/${client.id.slice('client/'.length)}.conf`;
  const name = client.operations[0]?.label.slice('put '.length) ?? '';
  const width =
    Math.max(measureText(kind, fontSize), measureText(name, 1.1 * fontSize, 'strong')) +
    2.2 * fontSize;
  const bounds = area(
    isRight ? box.x + box.width - width : box.x,
    box.y + box.height + 0.4 * fontSize,
    width,
    FILE_HEIGHT * fontSize,
  );
  const item = {
    id: `${client.id} file`,
    entity: client.id,
    layer: 'file',
    label: `${kind}: ${name}`,
  };
  return createStoredObjectMark({ ...item, kind, name }, bounds, fontSize);
}
