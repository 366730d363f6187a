/**
 * The rest of the cluster beside an opened component: the other components, the workload, its nodes
 * and its users. Lengths are for a font size of 12. A lower map leaves out its first rows.
 *
 * A lab opens a component's card instead, because this map would reveal its fault.
 */

import type { Caption } from '../../../explain/captions/types';
import type { Lang } from '../../../i18n/text';
import { MAP_PART_NAMES } from '../../../scenario/format/panel';
import type { Size } from '../../../scenario/format/size';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter, getRoutePosition, type Point } from '../../../viz/geometry';
import { createFlowMark, createRequestMark } from '../../../viz/kit/flow';
import { createHalo, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNodeMark, type NodeItem } from '../../../viz/kit/node';
import { type Mark, markText } from '../../../viz/marks';
import { measureTracks, splitRow, type Track } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { shortenName } from '../folding/shortenName';
import { layoutPods } from '../layoutPods';
import { findScalableWorkload, layoutStepper } from '../layoutReplicas';
import { isFailed } from '../layoutRequests';
import { isUnreachable } from '../layoutUsers';
import type { MapContext } from '../mapContext';
import type { MapComponent, MapModel, MapNode, MapWorkload } from '../mapModel';
import { mapTexts } from '../mapTexts';
import { describeNode, listNodeTags } from '../nodeFacts';
import { layoutUsersLine } from '../usersLine';
import { openedTexts } from './openedTexts';

export interface SmallMapInput {
  readonly model: MapModel;
  readonly opened: MapComponent;
  readonly size: Size;
  readonly isRow: boolean;
  readonly lang: Lang;
  readonly cannotScale: boolean;
  readonly selectedWorkload?: string | undefined;
  readonly caption?: Pick<Caption, 'kind' | 'subjects' | 'sentence'> | undefined;
}

export interface SmallMap {
  readonly marks: readonly Mark[];
  /** The users' way to each node, by the ID of its kubelet. */
  readonly lanes: ReadonlyMap<string, readonly Point[]>;
}

const CHIP = { height: 26, gap: 11 };
const ROW_HEIGHTS = { components: 3 * CHIP.height + 2 * CHIP.gap, status: 24, workload: 28 };
const PICTURES_WITH_NODES: readonly string[] = ['scheduler', 'cloud-controller-manager'];
const NODE = { minWidth: 18, height: 40, gap: 4, maxCount: 7 };
const USERS = { laneHeight: 26, height: 26 };
/** The key of the one box that stands for too many nodes. */
const ALL_NODES = 'nodes';
/** What −, the count and + take, and in a row the users with their verdict. */
const STEPPER_SPACE = 90;
const ROW_USERS_WIDTH = 110;
const MAX_ROW_GAP = 32;
/** A user's request is stretched to this time, so that it can be seen. */
const TRAVEL_MICROS = 900_000;

export function layoutSmallMap(input: SmallMapInput): SmallMap {
  const { model, size, lang } = input;
  const context: MapContext = { ...input, texts: mapTexts[lang] };
  const workload = findScalableWorkload(context);
  const verdict = Object.values(model.userRequests ?? {})[0]?.verdict;
  if (input.isRow) {
    const middle = size.height / 2;
    const stepper = workload
      ? fitStepper(context, workload, area(0, middle, 124, 0), size.width - ROW_USERS_WIDTH)
      : [];
    const named = layoutNamedNodes(input, area(getEnd(stepper) + 6, middle, size.width, 0));
    const start = getEnd([...stepper, ...named]) + 8;
    const users = verdict ? layoutUsersLine(verdict, { x: start, y: middle }, lang, 12, true) : [];
    const fitting = users.filter(({ x, width }) => x + width <= size.width);
    return { marks: [...stepper, ...named, ...fitting], lanes: new Map() };
  }
  const rows = stackRows(size, [
    ROW_HEIGHTS.components,
    ROW_HEIGHTS.status,
    NODE.height + NODE.gap + (verdict ? USERS.laneHeight : 0),
    ROW_HEIGHTS.workload,
    verdict ? USERS.height : 0,
  ]);
  const nodes = rows.nodes ? layoutNodes(input, rows.nodes) : [];
  const users = verdict && { x: 0, y: getCenter(rows.users).y };
  const usersLine = users ? centerMarks(layoutUsersLine(verdict, users, lang), size.width) : [];
  const lanes = findLanes(model, nodes, users ? rows.users : null);
  const marks = [
    ...(rows.components ? layoutComponents(input, rows.components) : []),
    ...(rows.status ? layoutStatus(input, rows.status) : []),
    ...(workload
      ? centerMarks(fitStepper(context, workload, rows.workload, size.width), size.width)
      : []),
    ...layoutBrokenLanes(model, lanes),
    createFlowMark({ id: 'lanes', routes: listServingLanes(model, lanes), tone: 'ok', width: 7 }),
    ...nodes,
    ...usersLine,
  ];
  return { marks: marks.map((mark) => (isSubject(input, mark) ? addHalo(mark) : mark)), lanes };
}

/** − and + always stay. A name that is too long for `row` is shortened, until all fits `maxWidth`. */
function fitStepper(
  context: MapContext,
  workload: MapWorkload,
  row: Area,
  maxWidth: number,
): Mark[] {
  const whole = layoutStepper(context, workload, row);
  if (whole.length > 0) return whole;
  const wider = { ...row, width: Math.max(row.width, maxWidth) };
  const names = context.model.workloads?.map(({ name }) => name) ?? [];
  const name = shortenName(workload.name, names, wider.width - STEPPER_SPACE);
  return layoutStepper(context, workload, wider, [
    ['', name],
    ['', ''],
  ]);
}

function getEnd(marks: readonly Mark[]): number {
  return Math.max(0, ...marks.map(({ x, width }) => x + width));
}

/** A row has no nodes, except those that the sentence names. */
function layoutNamedNodes({ model, caption, opened, size }: SmallMapInput, at: Point): Mark[] {
  if (PICTURES_WITH_NODES.includes(opened)) return [];
  const nodes = model.nodes.filter(({ name }) => caption?.sentence?.en.includes(name));
  const width = Math.min(54, (size.width - at.x) / nodes.length);
  return nodes.map(({ id, name, kubelet, condition }, i) => {
    const box = area(at.x + i * width, at.y - 12, width - 2, 24);
    const mark = createNodeMark(
      { id, name, isNotReady: condition !== 'ready' || kubelet !== 'running' },
      box,
    );
    return { ...mark, texts: [markText(name, box.width / 2, 12, 12, 'middle')] };
  });
}

/** The heights come in the order in which their rows are left out. The last two always stay. */
function stackRows({ width, height }: Size, heights: readonly number[]) {
  const sumFrom = (first: number) => heights.slice(first).reduce((a, b) => a + b, 0);
  const first = [0, 1, 2].find((index) => sumFrom(index) <= height) ?? 3;
  const gap = Math.min(MAX_ROW_GAP, Math.max(0, (height - sumFrom(first)) / 3));
  let y = 0;
  const take = (index: number, gapAfter: number): Area => {
    const row = area(0, y, width, heights[index] ?? 0);
    y += row.height + gapAfter;
    return row;
  };
  return {
    components: first === 0 ? take(0, gap) : null,
    status: first <= 1 ? take(1, gap / 2) : null,
    workload: take(3, gap),
    nodes: first <= 2 ? take(2, 0) : null,
    users: take(4, 0),
  };
}

function centerMarks(marks: readonly Mark[], width: number): Mark[] {
  const left = Math.min(...marks.map(({ x }) => x));
  const shift = (width - left - Math.max(...marks.map((mark) => mark.x + mark.width))) / 2;
  return marks.map((mark) => ({ ...mark, x: mark.x + shift }));
}

function layoutComponents(input: SmallMapInput, box: Area): Mark[] {
  const getRow = (i: number) => ({
    ...box,
    y: box.y + i * (CHIP.height + CHIP.gap),
    height: CHIP.height,
  });
  const server = getRow(1);
  const places: readonly (readonly [MapComponent, Area])[] = [
    ['controller-manager', getColumn(getRow(0), 0, 2, 5)],
    ['scheduler', getColumn(getRow(0), 1, 2, 5)],
    ['cloud-controller-manager', getColumn(getRow(2), 0, 2, 5)],
    ['etcd', getColumn(getRow(2), 1, 2, 5)],
  ];
  const present = places.filter(([component]) => input.model[component].active !== null);
  const wires = present.map(([component, place]) => {
    const { x } = getCenter(place);
    const y = Math.min(place.y, server.y) + CHIP.height;
    const state = input.model[component].link.isCut ? 'cut' : 'healthy';
    const route = [y, y + CHIP.gap].map((end) => ({ x, y: end }));
    return createLinkMark({ id: `wire ${component}`, route, state }, 8);
  });
  const chips = [...present, ['apiserver', server] as const].map(([component, place]) =>
    createChip(input, component, place),
  );
  return [...wires, ...chips];
}

/** A component's box at its smallest. It is solid while it is open, and dashed while it is down. */
function createChip(input: SmallMapInput, component: MapComponent, box: Area): Mark {
  const { model, lang, opened } = input;
  const texts = mapTexts[lang];
  const isOff = model[component].instances.every(({ status }) => status !== 'running');
  const isDown = isOff || (component === 'etcd' && !canCommit(model.etcd));
  const trouble = isOff ? texts.off : openedTexts[lang].cannotCommit;
  const isOpen = component === opened;
  const name = MAP_PART_NAMES[component];
  const label = `${isOpen ? name : texts.open(name)}${isDown ? `: ${trouble}` : ''}`;
  const item = { id: component, entity: `open/${component}`, label };
  const style = `strong middle ${isOpen ? 'inverse' : isDown ? 'quiet' : 'tone'}`;
  const text = openedTexts[lang].shortNames[component];
  return createKitMark('component', item, component, box, {
    body: {
      radius: 6,
      fill: isOpen ? 'tone' : isDown ? 'panel' : 'card',
      stroke: isDown ? 'fail' : 'tone',
      strokeWidth: 1.3,
      ...(isDown && { dash: '5 4' }),
    },
    texts: [markText(text, box.width / 2, box.height / 2, 12, style)],
  });
}

/** Whether a leader reaches a majority. */
function canCommit({ instances, quorum }: MapModel['etcd']): boolean {
  return instances.some(({ isLeading, name }) => isLeading && quorum.reach[name]?.isMajority);
}

/** Says that the user's change waits, or else shows the pods that have no node. */
function layoutStatus({ model, lang, caption }: SmallMapInput, row: Area): Mark[] {
  const texts = openedTexts[lang];
  const center = getCenter(row);
  if (caption?.kind === 'awaitResponse')
    return [
      createLabelMark({ id: 'waits', text: texts.changeWaits, style: 'strong middle no' }, center),
    ];
  if (model.scheduler.pending.length === 0) return [];
  const item = { id: 'no node', text: texts.withoutNode, style: 'quiet' };
  const label = createLabelMark(item, { ...center, x: 0 });
  const x = label.width + 6;
  return [label, ...layoutCells(model.scheduler.pending, { ...row, x, width: row.width - x })];
}

/** Below this width, `layoutPods` draws cells instead of capsules. */
const MAX_CELLS_WIDTH = 90;

function layoutCells(pods: MapModel['scheduler']['pending'], box: Area): Mark[] {
  return layoutPods(pods, { ...box, width: Math.min(box.width, MAX_CELLS_WIDTH) });
}

/** The nodes share one row, however many they are, so that nothing else moves when one joins. */
function layoutNodes(input: SmallMapInput, box: Area): Mark[] {
  const {
    model: { nodes },
    lang,
  } = input;
  const row = { ...box, height: NODE.height };
  if (nodes.length > NODE.maxCount) {
    const all = { id: ALL_NODES, name: openedTexts[lang].nodeCount(nodes.length) };
    return layoutBox(
      all,
      nodes.flatMap(({ pods }) => pods),
      row,
    );
  }
  const columns = splitNodeRow(input, row);
  return nodes.flatMap((node, i) => {
    const { id, kubelet, condition, pods } = node;
    const column = columns[i] ?? row;
    const name = shortenNodeName(node.name, column.width - 4);
    const label = describeNode(node, listNodeTags(node, mapTexts[lang]), mapTexts[lang]);
    const isNotReady = condition !== 'ready' || kubelet !== 'running';
    return layoutBox({ id, name, label, isNotReady }, pods, column);
  });
}

/** Equal columns, except that a node which only this row shows has room for its name in the sentence. */
function splitNodeRow({ model: { nodes }, caption, opened }: SmallMapInput, row: Area): Area[] {
  const equal = nodes.map((_, i) => getColumn(row, i, nodes.length, NODE.gap));
  if (PICTURES_WITH_NODES.includes(opened)) return equal;
  const tracks = nodes.map(({ name }, i): Track => {
    const width = Math.ceil(measureText(name, 12)) + 4;
    const isCut = width > (equal[i] ?? row).width;
    return isCut && caption?.sentence?.en.includes(name) ? width : { min: NODE.minWidth };
  });
  const fits = measureTracks(tracks, NODE.gap) <= row.width;
  return fits ? splitRow(row, tracks, { gap: NODE.gap }) : equal;
}

/** Nodes' names differ at their ends: `node-a` becomes `a`, and `kind-worker2` at last `w2`. */
function shortenNodeName(name: string, width: number): string {
  const ending = name.split('-').at(-1) ?? name;
  const initial = ending.replace(/^(\D)\D+/, '$1');
  const choices = [name, ending, initial, initial.slice(-2)];
  return choices.find((text) => measureText(text, 12) <= width) ?? initial.slice(-1);
}

function layoutBox(item: NodeItem, pods: MapNode['pods'], box: Area): Mark[] {
  const style = measureText(item.name, 12, 'strong') + 4 <= box.width ? 'strong middle' : 'middle';
  const padding = Math.min(4, box.width / 16);
  const cells = layoutCells(pods, area(box.x + padding, box.y + 21, box.width - 2 * padding, 16));
  const texts = [markText(item.name, box.width / 2, 11, 12, style)];
  if (cells.length === 0 && pods.length > 0)
    texts.push(markText(String(pods.length), box.width / 2, 29, 12, 'middle quiet'));
  const mark = createNodeMark(item, box);
  // The kit would give a narrow node the pale outline of a tile.
  const stroke = item.isNotReady ? 'fail' : 'tone';
  return [{ ...mark, body: { ...mark.body, stroke, strokeWidth: 1.3 }, texts }, ...cells];
}

function findLanes(model: MapModel, marks: readonly Mark[], users: Area | null): SmallMap['lanes'] {
  const start = users && { x: getCenter(users).x, y: users.y };
  return new Map(
    model.nodes.flatMap(({ id }) => {
      const box = marks.find(({ key }) => key === id || key === ALL_NODES);
      if (!box || !start) return [];
      const end = { x: getCenter(box).x, y: box.y + box.height };
      const turns = [start, end].map(({ x }) => ({ x, y: (start.y + end.y) / 2 }));
      return [[id, [start, ...turns, end]] as const];
    }),
  );
}

/** The lanes to the nodes that have an endpoint, or that old rules of a kube-proxy still name. */
function listServingLanes(model: MapModel, lanes: SmallMap['lanes']): (readonly Point[])[] {
  const { endpoints = [], oldRoutes = [] } = model.usedServices?.[0] ?? {};
  return model.nodes.flatMap((host) => {
    const { id, pods } = host;
    const lane = lanes.get(id);
    const isUsed =
      pods.some((pod) => endpoints.some((endpoint) => endpoint.id === pod.id)) ||
      oldRoutes.some(({ node, isRunning }) => isRunning && node === id);
    return lane && isUsed && !isUnreachable(model, host) ? [lane] : [];
  });
}

/** The lanes on which the Service still sends users to a pod that cannot answer. */
function layoutBrokenLanes(model: MapModel, lanes: SmallMap['lanes']): Mark[] {
  const { endpoints = [], oldRoutes = [], emptyRoutes = [] } = model.usedServices?.[0] ?? {};
  const routes = model.nodes.flatMap((host) => {
    const lane = lanes.get(host.id);
    const isBroken =
      emptyRoutes.includes(host.id) ||
      oldRoutes.some(({ node, isRunning }) => !isRunning && node === host.id) ||
      (isUnreachable(model, host) &&
        host.pods.some((pod) => endpoints.some(({ id }) => id === pod.id)));
    return lane && isBroken ? [lane] : [];
  });
  return routes.length > 0
    ? [createFlowMark({ id: 'broken lanes', routes, tone: 'fail', width: 7 })]
    : [];
}

function isSubject({ caption }: SmallMapInput, { key }: Mark): boolean {
  return caption?.subjects?.includes(key.replace(/^kubelet\//, 'node/')) === true;
}

function addHalo(mark: Mark): Mark {
  const [glow] = createHalo(mark, mark.body?.radius ?? mark.height / 2);
  return glow ? { ...mark, parts: [glow, ...(mark.parts ?? [])] } : mark;
}

/** Each dot is a real request. One that has failed stays at the end of its lane. */
export function layoutSmallMapRequests(
  { userRequests = {} }: MapModel,
  { lanes }: SmallMap,
  now: number,
): Mark[] {
  const recent = (Object.values(userRequests)[0]?.requests ?? []).filter(
    ({ sentAt, endedAt }) => now - (endedAt ?? sentAt) < TRAVEL_MICROS,
  );
  return recent.flatMap((request, i) => {
    const lane = lanes.get(request.node);
    if (lane === undefined) return [];
    const share = isFailed(request) ? 0.85 : Math.min(1, (now - request.sentAt) / TRAVEL_MICROS);
    const state = isFailed(request) ? 'failed' : 'served';
    return createRequestMark({ id: `request ${i}` }, state, getRoutePosition(lane, share));
  });
}
