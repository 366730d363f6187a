/**
 * Layout of the revision axis as a lesson figure. Values sit at their revision numbers, members are
 * inside the store, and each client's received values are aligned below the written ones, so
 * that a gap is visible.
 */

import { scaleLinear } from 'd3-scale';
import type { FigureProps } from '../../../hooks/viewProps';
import type { FlightView } from '../../../sim/base/network/types';
import type { RevisionsView, WatchView } from '../../../sim/cluster/inspection/etcd/storeViews';
import { area, type Point } from '../../../viz/geometry';
import { createAxisMark } from '../../../viz/kit/axis';
import { createClientMark, createComponentMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createLogEntryMark, type LogEntryItem } from '../../../viz/kit/member';
import { assignLayer, fitMarkText, type Mark } from '../../../viz/marks';
import { measureText, truncateEnd, wrapText } from '../../../viz/text';
import { centerArea } from '../../hosts/ringGeometry';
import { createCylinder } from '../cylinder';
import type { RaftWorld } from '../raftWorld';
import { layoutFlight, type Route, toPointerOnly } from '../ring/messages';
import { createCompactedMark, getWriteItem } from './axisLayout';
import type { StoreTexts } from './storeTexts';

interface RevisionInput extends Pick<FigureProps, 'bounds' | 'show' | 'reducedMotion'> {
  readonly view: RevisionsView;
  readonly world: RaftWorld;
  readonly now: number;
  readonly texts: StoreTexts;
}

/** Up to this many revisions have slots of a fixed width. With more, the slots shrink. */
const MIN_REVISION_SLOTS = 7;

/** Adds the positions. Without watches, the store is in the middle. */
function createContext(input: RevisionInput) {
  const { bounds, view, world, show } = input;
  const fontSize = Math.round(Math.max(13, Math.min(22, bounds.width / 36, bounds.height / 23)));
  // In a narrow figure each client's name is above its row instead of beside it.
  const isNarrow = bounds.width < 640;
  const left = bounds.x + (isNarrow ? 0 : 9.5 * fontSize);
  const slotWidth = (bounds.x + bounds.width - left) / Math.max(MIN_REVISION_SLOTS, view.newest);
  const x = scaleLinear([0.5, 1.5], [left, left + slotWidth]);
  const height = (show.has('members') ? 11 : 7.6) * fontSize;
  const top = show.has('watches') ? 0.04 * bounds.height : (bounds.height - height) / 2;
  const store = area(bounds.x, bounds.y + top, bounds.width, height);
  const bottom = store.y + store.height;
  // A narrow figure needs two lines for an error below the last lane.
  const firstLaneShare = isNarrow ? 0.29 : 0.34;
  const getLaneY = (row: number) =>
    bottom + (bounds.y + bounds.height - bottom) * (firstLaneShare + 0.37 * row);
  // Members sit between two revisions, so that their routes down to a client are clear.
  const members = world.members.map((member, i) => ({
    ...member,
    x: x(2 * i + 2.5),
    y: bottom - 2.2 * fontSize,
  }));
  const rows = show.has('watches') ? buildClientRows(view, world.clients) : [];
  const valuesY = store.y + 3.9 * fontSize;
  return { ...input, fontSize, isNarrow, slotWidth, x, store, valuesY, getLaneY, members, rows };
}

type Context = ReturnType<typeof createContext>;

export function layoutRevisions(input: RevisionInput): Mark[] {
  const context = createContext(input);
  const { show, members, rows, fontSize, getLaneY } = context;
  const links = rows.flatMap(({ client, latestWatch }, row) => {
    const member = members.find(({ name }) => name === latestWatch.member);
    if (member === undefined || !latestWatch.isServed || !show.has('members')) return [];
    const route = [member, { x: member.x, y: getLaneY(row) }];
    return [createLinkMark({ id: `${client} link`, route, portTone: 'etcd' }, fontSize)];
  });
  const cylinders = members.map((member) =>
    createCylinder(
      { id: member.id, name: member.name, label: member.name, layer: 'members' },
      member.status === 'running' ? 'follower' : member.status,
      centerArea(member, 3.2 * fontSize),
      fontSize,
    ),
  );
  return [
    ...assignLayer('revisions', layoutStore(context)),
    ...links,
    ...(show.has('members') ? cylinders : []),
    ...assignLayer(
      'watches',
      rows.flatMap((row, i) => layoutClientRow(context, row, i)),
    ),
    ...input.world.inFlightMessages
      .flatMap((flight) => layoutMessage(context, flight))
      .map(toPointerOnly),
  ];
}

function layoutValue({ fontSize, slotWidth }: Context, item: LogEntryItem, at: Point): Mark {
  const width = Math.min(slotWidth - 3, measureText(item.text, fontSize, 'mono') + 1.6 * fontSize);
  const text = truncateEnd(item.text, fontSize, width, 'mono');
  return createLogEntryMark({ ...item, text }, centerArea(at, width, 2 * fontSize), fontSize);
}

/** Compacted revisions keep their numbers but lose their values. */
function layoutStore(context: Context): Mark[] {
  const { view, store, x, valuesY, fontSize, texts, slotWidth } = context;
  const { compacted } = view.store;
  const ticks = Array.from({ length: view.newest }, (_, i) => ({ at: i + 1, text: String(i + 1) }));
  const axis = {
    x: x(0.5) + 4,
    y: valuesY + 1.3 * fontSize,
    width: store.x + store.width - x(0.5) - 12,
  };
  const title = { id: 'store', name: texts.title, tone: 'etcd' } as const;
  const card = createComponentMark(title, store, 0.85 * fontSize);
  const gone = area(axis.x, valuesY - fontSize, (compacted - 1) * slotWidth - 4, 2 * fontSize);
  return [
    card,
    compacted > 1
      ? {
          ...createCompactedMark(gone),
          texts: fitMarkText([texts.compacted(String(compacted))], [fontSize], gone.width, {
            x: gone.width / 2,
            y: fontSize,
            className: 'middle quiet',
          }),
        }
      : createLabelMark(
          { id: 'empty', text: texts.figure.empty, style: 'middle quiet' },
          { x: x(1), y: valuesY },
          fontSize,
        ),
    ...(context.isNarrow
      ? []
      : [
          createLabelMark(
            { id: 'key', text: view.writes.at(-1)?.puts[0] ?? '', style: 'right mono' },
            { x: axis.x - fontSize, y: valuesY },
            fontSize,
          ),
          createLabelMark(
            { id: 'axis name', text: texts.figure.revision, style: 'right quiet' },
            { x: axis.x - fontSize, y: axis.y + fontSize },
            fontSize,
          ),
        ]),
    createAxisMark({ id: 'axis', ticks, scale: x }, axis, fontSize),
    ...view.writes.map((write) =>
      layoutValue(
        context,
        { ...getWriteItem(write, texts), text: write.value },
        { x: x(write.revision), y: valuesY },
      ),
    ),
  ];
}

/** The values that a client has received or read so far, and its latest watch. */
interface ClientRow {
  readonly client: string;
  readonly latestWatch: WatchView;
  readonly received: ReadonlyMap<number, string>;
  /** Error of the last canceled watch, until the client receives something again. */
  readonly error: string;
}

function buildClientRows(
  { watches, writes }: RevisionsView,
  clients: RaftWorld['clients'],
): readonly ClientRow[] {
  const rows = new Map<string, ClientRow>();
  for (const watch of watches) {
    const previousRow = rows.get(watch.client);
    rows.set(watch.client, {
      client: watch.client,
      latestWatch: watch,
      received: new Map([
        ...(previousRow?.received ?? getReadValues(watch.client, clients, writes)),
        ...watch.receivedRevisions.map((revision, i) => [revision, watch.values[i] ?? ''] as const),
      ]),
      error: watch.error !== '' || watch.delivered > 0 ? watch.error : (previousRow?.error ?? ''),
    });
  }
  return [...rows.values()];
}

/** Returns the values that a client has read, with their revisions. */
function getReadValues(
  client: string,
  clients: RaftWorld['clients'],
  writes: RevisionsView['writes'],
): readonly (readonly [number, string])[] {
  const operations = clients.find(({ id }) => id === client)?.operations ?? [];
  return operations.flatMap(({ label, outcome, text }) => {
    const value = text.slice(text.lastIndexOf('\n') + 1);
    const write = writes.findLast((candidate) => candidate.value === value);
    return outcome === 'ok' && label.startsWith('get ') && write !== undefined
      ? [[write.revision, value] as const]
      : [];
  });
}

function layoutClientRow(context: Context, row: ClientRow, index: number): Mark[] {
  const { bounds, world, show, texts, fontSize, isNarrow, x } = context;
  const { client, latestWatch, received, error } = row;
  const y = context.getLaneY(index);
  const clientName = world.clients.find(({ id }) => id === client)?.name ?? '';
  // In Kubernetes the API server is the one client that watches on behalf of all others.
  const isApiServer = show.has('apiserver') && index === 0;
  const name = isApiServer ? 'kube-apiserver' : clientName;
  const width = measureText(`$ ${name}`, fontSize, 'mono') + (isApiServer ? 1 : 1.7) * fontSize;
  const height = (isNarrow ? 1.8 : 2.4) * fontSize;
  const box = area(bounds.x, y - (isNarrow ? height + 1.1 * fontSize : height / 2), width, height);
  const item = { id: client, name, label: name, layer: 'clients' };
  const watch = {
    entity: `watch/${latestWatch.id}`,
    label: texts.watch(clientName, latestWatch.command, latestWatch.member),
  };
  const route = [bounds.x, bounds.x + bounds.width].map((end) => ({ x: end, y }));
  const errorLines = error === '' ? [] : wrapText(error, fontSize, bounds.width, 'mono');
  const spare = Math.max(0, bounds.width - measureText(error, fontSize, 'mono'));
  const errorX = Math.min(x(0.5), bounds.x + spare);
  return [
    createLinkMark({ ...watch, id: `${client} lane`, route }, fontSize),
    isApiServer
      ? createComponentMark({ ...item, tone: 'apiserver' }, box, fontSize)
      : createClientMark(item, box, fontSize),
    ...[...received].map(([revision, text]) =>
      layoutValue(
        context,
        { ...watch, id: `${client} ${revision}`, text, state: 'committed' },
        { x: x(revision), y },
      ),
    ),
    ...errorLines.map((text, i) =>
      createLabelMark(
        { id: `${client} error ${i}`, text, style: 'mono no' },
        { x: errorX, y: y + (1.8 + 1.4 * i) * fontSize },
        fontSize,
      ),
    ),
  ];
}

/**
 * A write enters from outside and goes to the next free revision. A watch event goes to its
 * revision in the client's row. A watch request starts at the first revision that the client has
 * not received.
 */
function layoutMessage(context: Context, flight: FlightView): Mark[] {
  const { view, rows, members, x, valuesY, bounds, fontSize, texts } = context;
  const { from, to, label, type } = flight;
  const isRequest = type === 'Request';
  const layoutOn = (route: Route, text: string, restAt = 0.5) =>
    layoutFlight(context, { flight, route, cutAt: null, restAt }, text);
  if (isRequest && label.startsWith('put ')) {
    const route = [
      { x: bounds.x + bounds.width, y: valuesY },
      { x: x(view.newest + 1) - fontSize, y: valuesY },
    ] as const;
    return layoutOn(route, label.slice(label.lastIndexOf(' ') + 1));
  }
  const row = rows.findIndex(({ client }) => client === (isRequest ? from : to));
  const member = members.find(({ id }) => id === (isRequest ? to : from));
  if (row < 0 || member === undefined) return [];
  const since = Number(/--rev=(\d+)/.exec(label)?.[1] ?? view.newest);
  const value = label.slice(label.indexOf('=') + 1);
  const revision = isRequest
    ? since
    : (view.writes.findLast((write) => write.value === value)?.revision ?? since);
  const top = { x: member.x, y: member.y + 1.6 * fontSize };
  // A request from a lower row goes straight up, between the values of the rows above.
  const lane = { x: isRequest && row > 0 ? member.x : x(revision), y: context.getLaneY(row) };
  // Without motion the tag rests just above its own row, clear of the rows that it passes.
  const rest = row === 0 ? 0.5 : 0;
  return isRequest
    ? layoutOn(
        [lane, top],
        label.includes('--rev') ? texts.figure.from(since) : texts.figure.everything,
        rest,
      )
    : layoutOn([top, lane], flight.reject ? texts.figure.error : value, 1 - rest);
}
