/**
 * Lays out the two-site picture, which compares replicated data stores under a network partition.
 * Each store (a `lane`) is a row of nodes that spans both sites. The user can cut the link between
 * the sites, drag the second site away to add latency, and write to or read from the stores.
 */

import type { StoreDetails } from '../../../explain/captions/databases/stores/details';
import type { ShownCaption } from '../../../explain/captions/types';
import type { FigureProps } from '../../../hooks/viewProps';
import type { LaneView } from '../../../sim/databases/laneView';
import type { PacelcEvidence } from '../../../sim/databases/measure/evidence';
import { area, areasOverlap } from '../../../viz/geometry';
import { createButtonHandle, measureButton } from '../../../viz/kit/handle';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { buildArrowHead, pathData } from '../../../viz/kit/paths';
import { getMinLabelSize } from '../../../viz/labelSize';
import { type Mark, markText, type SliderHandle } from '../../../viz/marks';
import { truncateText } from '../../../viz/text';
import type { HostLayout } from '../../hosts/cutGeometry';
import { readConsistencyObjects } from '../laneSummary';
import { layoutLostMessages, layoutMessages } from './figureMessages';
import { groupByStore } from './groupByStore';
import { createCutLine } from './replicaMarks';
import { layoutSiteClient, PERSON_SPACE } from './siteClients';
import { CLIENT, placeRow, placeSites, type SiteFrame } from './siteGeometry';
import {
  describeObstacle,
  describeVerdict,
  layoutNodeNotes,
  layoutReconciliation,
  layoutStoreTitle,
} from './siteNotes';
import { describeCutHandle, layoutPowerHandles, listDistances } from './storeHandles';
import { createStoreContext, getStoreTone, type StoreContext } from './storeMarks';
import { layoutNode, layoutWires } from './storeNetwork';

export interface SiteGestures {
  /** While the second site is being dragged: its index in `DISTANCES_MS`. */
  readonly draggedIndex?: number | undefined;
  readonly shownCaption?: ShownCaption | null;
  /** Requests before this time belong to the scenario's setup, so their results are hidden. */
  readonly resultsFrom?: number;
  readonly evidence?: readonly PacelcEvidence[];
  /** A press on a store's title opens the choice of stores. */
  readonly canChoose?: boolean;
}

type SitesInput = Pick<FigureProps, 'instant' | 'bounds' | 'variant' | 'lang'> & SiteGestures;

const DISTANCES_MS = [10, 30, 60, 120, 250, 400];
const LAYERS: ReadonlySet<string> = new Set(['details', 'values', 'owners', 'behind']);
/** The second site's grip, in font sizes. */
const GRIP = { width: 8.2, height: 2.5, textWidth: 6.2 };

/** Returns null for a cluster without sites or with a workload, and if the rows do not fit. */
export function layoutSites(input: SitesInput, lanes: readonly LaneView[]): HostLayout | null {
  const { instant, bounds, lang, variant } = input;
  const [near, far] = lanes[0]?.sites ?? [];
  if (near === undefined || far === undefined || lanes[0]?.witnesses?.length) return null;
  const frame = placeSites([near, far], lanes.length, bounds, getMinLabelSize(bounds, variant));
  if (frame === null) return null;
  const { fontSize, track, headerY, rows } = frame;
  const { network } = readConsistencyObjects(instant.objects);
  const distances = listDistances(DISTANCES_MS, far.nodes, network);
  const index = input.draggedIndex ?? distances.index;
  const farX = track[0] + ((track[1] - track[0]) * index) / (DISTANCES_MS.length - 1);
  const shared = {
    ...input,
    fontSize,
    show: LAYERS,
    clients: [],
    arrivedMessages: [],
    reducedMotion: false,
  };
  const request = findTravelingRequest(input.shownCaption ?? null);
  const stores = lanes.map((current, i) => {
    const lane = request === null ? current : hideEffects(current, request);
    const row = rows[i] ?? bounds;
    return createStoreContext(
      { ...shared, lane, bounds: row },
      placeRow(lane, row, frame, farX),
      row.y + row.height,
    );
  });
  const [first] = stores;
  if (first === undefined) return null;
  const farName = far.name[lang];
  const cut = describeCutHandle([near.nodes, far.nodes], farName, first);
  const size = measureButton(cut, fontSize);
  const cutBox = { ...size, x: frame.cutX - size.width / 2, y: headerY - size.height / 2 };
  const slider = { ...distances, label: first.figureTexts.distanceTo(farName) };
  const createName = (id: string, text: string, x: number) =>
    createLabelMark(
      { id, text, style: 'middle strong' },
      { x, y: headerY },
      fontSize,
      GRIP.textWidth * fontSize,
    );
  const marks = [
    ...stores.map(createRowBackground),
    createBorder(frame.cutX, cutBox.y + size.height, stores),
    createName('site 0', near.name[lang], frame.nearX),
    // The slider's thumb covers this name, except in a read-only picture.
    createName('site 1', farName, farX),
    createButtonHandle(cut, cutBox, fontSize),
    createSiteGrip(farName, slider, frame, farX),
    ...groupByStore(
      lanes,
      stores.map((store) => layoutRow(store, frame, distances.options[index]?.text ?? '', input)),
      lang,
    ),
  ];
  return { marks, rows: stores.map(({ geometry }) => geometry.nodes), r: first.geometry.r };
}

/**
 * Returns the caption if it is still animating a request. A request reaches its node in no
 * simulated time, so the caption's progress drives the animation.
 */
export function findTravelingRequest(shown: ShownCaption | null): ShownCaption | null {
  return shown?.caption.kind === 'request' && shown.progress < 1 ? shown : null;
}

/** The store before the request arrived. The caption's details hold each node's values. */
function hideEffects(lane: LaneView, { caption }: ShownCaption): LaneView {
  const { valuesBefore }: StoreDetails = caption.details ?? {};
  const nodes = lane.nodes.map((node) => {
    const values = valuesBefore?.[node.id];
    return values ? { ...node, values } : node;
  });
  const sent = (lane.sent ?? []).map((request) =>
    request.heard?.sentAt === caption.at
      ? { ...request, askedAt: caption.at, heard: null }
      : request,
  );
  return { ...lane, nodes, sent };
}

function createRowBackground({ lane, bounds, fontSize }: StoreContext): Mark {
  return createKitMark('frame', { id: `${lane.id} plate` }, getStoreTone(lane), bounds, {
    body: { radius: 0.6 * fontSize, fill: 'card', stroke: 'rule', strokeWidth: 1 },
  });
}

/** The cut through all stores, or a faint line where it would go. */
function createBorder(x: number, top: number, stores: readonly StoreContext[]): Mark {
  const bottom = stores.at(-1)?.footY ?? top;
  if (stores[0]?.geometry.gaps.length)
    return createCutLine('partition', area(x, top, 0, bottom - top));
  const route = [top, bottom].map((y) => ({ x, y }));
  return { ...createLinkMark({ id: 'border', route, state: 'unused' }), opacity: 0.5 };
}

/** A slider whose thumb is the second site's name. */
function createSiteGrip(
  name: string,
  slider: Omit<SliderHandle, 'kind' | 'track'>,
  { track, headerY, fontSize }: SiteFrame,
  farX: number,
): Mark {
  const [width, height] = [GRIP.width * fontSize, GRIP.height * fontSize];
  const box = area(track[0] - width / 2, headerY - height / 2, track[1] - track[0] + width, height);
  const [x, radius] = [farX - box.x, height / 2];
  const unit = fontSize / BASE_FONT_SIZE;
  const straight = width - height;
  const thumb = pathData`M${x - straight / 2} 0h${straight}a${radius} ${radius} 0 0 1 0 ${height}h${-straight}a${radius} ${radius} 0 0 1 0 ${-height}z`;
  const arrows = [-1, 1].map((side) =>
    buildArrowHead(
      { x: x + side * (width / 2 - 7 * unit), y: radius },
      { x: side, y: 0 },
      4 * unit,
    ),
  );
  const text = truncateText(name, fontSize, GRIP.textWidth * fontSize, 'strong');
  const mark = createKitMark('handle', { id: 'distance' }, 'ink', box, {
    parts: [
      {
        path: pathData`M${3 * unit} ${radius}H${box.width - 3 * unit}`,
        stroke: 'tint',
        strokeWidth: 4 * unit,
      },
      { path: thumb, fill: 'card', stroke: 'tone', strokeWidth: unit },
      { path: arrows.join(''), stroke: 'tone', strokeWidth: 1.4 * unit },
    ],
    texts: [markText(text, x, radius, fontSize, 'strong middle')],
  });
  return {
    ...mark,
    handle: { ...slider, kind: 'slider', track: [width / 2, box.width - width / 2] },
  };
}

function layoutRow(
  store: StoreContext,
  frame: SiteFrame,
  distance: string,
  { shownCaption = null, resultsFrom = 0, evidence = [], canChoose = false }: SiteGestures,
): Mark[] {
  const requestProgress = findTravelingRequest(shownCaption)?.progress ?? 1;
  const details: StoreDetails = shownCaption?.caption.details ?? {};
  const { lane, bounds, geometry, fontSize } = store;
  const writer = layoutSiteClient('write', store, frame, requestProgress, resultsFrom);
  const reader = layoutSiteClient('read', store, frame, requestProgress, resultsFrom);
  const messages = layoutMessages(store, new Map(), requestProgress < 1);
  const inset = CLIENT.inset * fontSize;
  const y = bounds.y + fontSize;
  const title = layoutStoreTitle(store, { x: bounds.x + inset, y }, frame.cutX, canChoose);
  // Beside a narrow picture, there may be no room for PACELC's table.
  const verdict = frame.isWide && !frame.isCompact ? '' : describeVerdict(store, evidence);
  const remark = {
    id: `${lane.id} note`,
    text: verdict || describeObstacle(store),
    style: verdict ? 'right strong' : 'right quiet',
  };
  const right = bounds.x + bounds.width - inset;
  const nodes = geometry.nodes.flatMap((node) => layoutNode(node, store));
  const lostMessages = dropOverlapping(layoutLostMessages(store, details.lostMessages ?? []), [
    ...messages,
    ...nodes,
  ]);
  const reconciliation = details.reconciled?.[lane.name];
  const handles = layoutPowerHandles(store);
  const notes = [
    reconciliation
      ? layoutReconciliation(store, reconciliation, {
          x: right - (frame.isWide ? PERSON_SPACE : 0),
          y,
        })
      : createLabelMark(remark, { x: right, y }, fontSize, right - frame.cutX),
    ...layoutNodeNotes(store, details, title),
    ...layoutDistance(store, frame.cutX, distance),
  ];
  const obstacles = [...messages, ...lostMessages, title];
  return [
    title,
    ...layoutWires(store),
    ...nodes,
    ...dropOverlapping(notes, obstacles),
    ...lostMessages,
    ...writer,
    ...reader,
    ...messages,
    ...handles,
  ];
}

/** Leaves out each mark that would overlap an obstacle or an earlier mark. */
function dropOverlapping(marks: readonly Mark[], obstacles: readonly Mark[]): Mark[] {
  const kept: Mark[] = [];
  for (const mark of marks)
    if (![...obstacles, ...kept].some((other) => areasOverlap(other, mark))) kept.push(mark);
  return kept;
}

/** The one-way latency, above the wire that leads into the second site. Only the site's grip sets it. */
function layoutDistance(
  { lane, geometry, fontSize }: StoreContext,
  cutX: number,
  text: string,
): Mark[] {
  const [from, to] = [geometry.plates[0]?.nodes.at(-1), geometry.plates[1]?.nodes[0]];
  if (from === undefined || to === undefined || from.side !== to.side) return [];
  const at = { x: (cutX + to.x - geometry.r) / 2, y: to.y - 0.8 * fontSize };
  return [
    createLabelMark({ id: `${lane.id} distance`, text, style: 'middle quiet' }, at, fontSize),
  ];
}
