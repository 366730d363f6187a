/**
 * The opened controller manager's picture as a lesson's figure: one chain of owners down to its
 * pods, each owner beside its controller. A lesson adds fields, Events, nodes and a quota.
 */

import { getColumn } from '../../../viz/arrange';
import { compareNames } from '../../../viz/compareNames';
import { getFluidSize } from '../../../viz/fluidCanvas';
import { type Area, area, getCenter, getLowestEdge } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createLinkMark, createTreeMark } from '../../../viz/kit/link';
import { createNodeMark } from '../../../viz/kit/node';
import { createNoteMark } from '../../../viz/kit/note';
import { createPodMark, measurePod, type PodItem } from '../../../viz/kit/pod';
import { createSheetMark, type SheetItem } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { layoutWithOmissions, type Omissions, type PartialLayout } from '../../../viz/omissions';
import { nameLayers, type SheetInput } from '../../../viz/SheetFigure';
import type { Chain, ChainLevel } from './chain';
import { createControllerArrow, isControllerLeftOut, layoutController } from './layoutController';
import { addSizeToKey } from './layoutOwners';
import { layoutLoosePods, layoutPodsInNodes, measureNodeWidth } from './layoutPodGrid';
import {
  CARD_HEIGHT,
  createManagerFrame,
  getCardBox,
  getManagerColumn,
  getManagerId,
  routeToObjects,
  TITLE_HEIGHT,
} from './managerColumn';

const LAYERS = { pod: 'pods', node: 'nodes', kubelet: 'nodes', deployment: 'owner' };
const [NODE_HEIGHT, LINE] = [30, 15];
const MAX_SHEET_WIDTH = 250;
const MAX_POD_WIDTH = 132;
const GAP = 6;
/** The room for an owner's line, from the most to the least. */
const ROW_GAPS = [34, 26, 18, 12, 8];
const GRID_GAP = 14;
/** The lines from more numbered pods to their nodes would cross too often. */
const MAX_NUMBERED_IN_ROW = 6;

/** The owners' part of the picture, and the room that it leaves. */
interface Owners {
  readonly marks: readonly Mark[];
  /** Where the line to the pods begins. */
  readonly port: Area | null;
  readonly underOwner: Area;
  readonly underAll: Area;
}

export function layoutChain(unsorted: Chain, input: SheetInput): Mark[] {
  const chain = sortChain(unsorted);
  const layout = ({ height }: Area): PartialLayout => {
    const marks = layoutWithRow(chain, input, height) ?? layoutWithGrid(chain, input, height);
    const offset = Math.max(0, Math.min(20, (height - getLowestEdge(marks)) / 2));
    return {
      marks: marks.map((mark) => ({ ...mark, y: mark.y + offset })),
      omissions: findOmissions(chain, marks),
    };
  };
  const marks = layoutWithOmissions(layout, { x: 0, y: 0, ...getFluidSize(input) }, input.lang);
  return nameLayers(marks, LAYERS, input.show);
}

/** Whether the pods have ordinals, as a StatefulSet's do. A generated suffix has five characters. */
function isNumbered({ pods }: Chain): boolean {
  return pods.length > 0 && pods.every(({ id }) => /-\d{1,4}$/.test(id));
}

/** Pods follow their nodes, so that no lines cross. Numbered pods lead, and their nodes follow. */
function sortChain(chain: Chain): Chain {
  const nodes = chain.nodes.toSorted((a, b) => compareNodes(a.name, b.name));
  if (!isNumbered(chain))
    return { ...chain, nodes, pods: chain.pods.toSorted((a, b) => compareNodes(a.node, b.node)) };
  const pods = chain.pods.toSorted((a, b) => compareNames(a.id, b.id));
  const order = [...pods.map(({ node }) => node), ...nodes.map(({ name }) => name)];
  return {
    ...chain,
    pods,
    nodes: nodes.sort((a, b) => order.indexOf(a.name) - order.indexOf(b.name)),
  };
}

function findOmissions(
  { levels, pods, nodes, omissions }: Chain,
  marks: readonly Mark[],
): Omissions {
  const entities = new Set(marks.map(({ target }) => target?.entity));
  const words = new Set(marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text)));
  const listAbsent = (items: readonly { readonly id: string }[]) =>
    items.filter(({ id }) => !entities.has(id)).map(({ id }) => id.slice(id.lastIndexOf('/') + 1));
  return {
    ...omissions,
    owners: [...(omissions.owners ?? []), ...listAbsent(levels.flatMap(({ sheets }) => sheets))],
    pods: listAbsent(pods),
    nodes: listAbsent(nodes.filter(({ name }) => !words.has(name))),
  };
}

/** One row of pods with lines to a row of nodes, or null if that does not fit. */
function layoutWithRow(chain: Chain, input: SheetInput, height: number): Mark[] | null {
  if (chain.isGrid) return null;
  if (isNumbered(chain) && chain.pods.length > MAX_NUMBERED_IN_ROW) return null;
  for (const gap of ROW_GAPS) {
    const { marks, port, underOwner, underAll } = layoutOwners(chain, input, gap);
    const row = (input.isNarrow ? [underAll] : [underOwner, underAll]).find((it) =>
      fitsRow(chain, it),
    );
    if (row === undefined) return null;
    const all = [...marks, ...layoutPodRow(chain, row, port, gap)];
    if (getLowestEdge(all) <= height) return all;
  }
  return null;
}

function layoutWithGrid(chain: Chain, input: SheetInput, height: number): Mark[] {
  const { marks, port, underAll } = layoutOwners(chain, input, GRID_GAP);
  const layout = chain.nodes.length > 0 && !isNumbered(chain) ? layoutPodsInNodes : layoutLoosePods;
  const grid = layout(chain, { ...underAll, height: height - underAll.y }, input.lang);
  return [...marks, ...(port && grid.length > 0 ? [createBracket(port, grid)] : []), ...grid];
}

/** A pod without a node comes last. */
function compareNodes(a: string, b: string): number {
  return Number(a === '') - Number(b === '') || compareNames(a, b);
}

function layoutOwners(chain: Chain, input: SheetInput, gap: number): Owners {
  const { width, height } = getFluidSize(input);
  const { isNarrow, instant, lang } = input;
  const { objects } = instant;
  const hasFrame = chain.levels.some(({ controller }) => controller !== null);
  const column = getManagerColumn(isNarrow);
  const left = hasFrame ? column.objectsX : isNarrow ? 0 : column.width / 2;
  const room = width - (hasFrame ? left : 2 * left);
  const [lines, things]: [Mark[], Mark[]] = [[], []];
  let [y, frameBottom] = [TITLE_HEIGHT + 2, 0];
  let owner: Area | null = null;
  for (const level of chain.levels) {
    const { sheets, note } = layoutLevel(level, area(left, y, room, height), isNarrow);
    const main = sheets.at(-1);
    if (main === undefined) continue;
    const ports = sheets.map((sheet) => getPort(sheet, isNarrow));
    const id = `owns ${sheets.map(({ key }) => key).join()}`;
    if (owner) lines.push(createTreeMark({ id }, getPort(owner, isNarrow), ports));
    if (level.controller !== null) {
      const card = getCardBox(column, y);
      things.push(...layoutController(level.controller, { objects, lang, isActive: false }, card));
      const isOut = isControllerLeftOut(level.controller, objects);
      lines.push(createControllerArrow(level.controller, routeToObjects(column, card), isOut));
      frameBottom = y + CARD_HEIGHT + GAP;
    }
    things.push(...sheets, ...(note ? [note] : []));
    owner = main;
    const noteBottom =
      note && (isNarrow || level !== chain.levels.at(-1)) ? note.y + note.height : 0;
    y = Math.max(main.y + main.height + gap, noteBottom + 2 * GAP);
  }
  const quota =
    chain.quota && createQuota(chain.quota, area(0, frameBottom + GAP, column.width, 0));
  const note = chain.levels.at(-1)?.note;
  const underOwner = area(left, y, note && owner ? owner.x + owner.width - left : room, 0);
  const frame = hasFrame
    ? [createManagerFrame(getManagerId(objects), lang, area(0, 0, column.width, frameBottom))]
    : [];
  const marks = [...frame, ...lines, ...things, ...(quota ? [quota] : [])];
  const underAll = area(0, Math.max(y, getLowestEdge(marks) + 2 * GAP), width, 0);
  return { marks, port: owner && getPort(owner, isNarrow), underOwner, underAll };
}

/** On a phone an owner's line runs down its left edge, past its note. */
function getPort(sheet: Area, isNarrow: boolean): Area {
  return isNarrow ? { ...sheet, width: 12 } : sheet;
}

function createQuota(quota: SheetItem, box: Area): Mark {
  return createSheetMark(quota, { ...box, height: measureSheet(quota) });
}

function measureSheet({ lines }: SheetItem): number {
  return Math.max(CARD_HEIGHT, lines.filter((line) => line !== '').length * LINE + 12);
}

/** A note stands beside its sheet, or on a phone under it. */
function layoutLevel({ sheets, note }: ChainLevel, row: Area, isNarrow: boolean) {
  const shown = isNarrow || note ? sheets.slice(-1) : sheets;
  const share = note && !isNarrow ? 0.46 : 1;
  const width = Math.min(share * row.width, shown.length * MAX_SHEET_WIDTH);
  const height = Math.max(...shown.map(measureSheet));
  const marks = shown.map((sheet, i) => {
    const box = getColumn({ ...row, width, height }, i, shown.length, GAP);
    return addSizeToKey(createSheetMark(sheet, box));
  });
  const [x, y] = isNarrow ? [row.x + 14, row.y + height + 3] : [row.x + width + 10, row.y];
  const place = area(x, y, row.x + row.width - x, 7 * LINE + 6);
  return { sheets: marks, note: note && createNoteMark(note, place) };
}

function layoutPodRow(chain: Chain, row: Area, owner: Area | null, gap: number): Mark[] {
  const { pods, gaps, nodes, unknownNodes } = chain;
  const places = placePods(chain, row);
  const marks = [
    ...pods.map((pod, i) => createPodMark(pod, places[i] ?? row, getPodOptions(pod, places[i]))),
    ...gaps.map((item, i) => createBoxMark(item, places[pods.length + i] ?? row)),
  ];
  const [first] = marks;
  const links = owner && first ? [createTreeMark({ id: 'owns pods' }, owner, marks)] : [];
  const podsWidth = Math.max(...marks.map((mark) => mark.x + mark.width)) - row.x;
  const nodePitch = Math.max(80, measureNodeWidth(nodes) + GAP);
  const nodesWidth = Math.min(row.width, Math.max(podsWidth, nodes.length * nodePitch));
  const nodesRow = area(row.x, first ? getLowestEdge(marks) + gap : row.y, nodesWidth, NODE_HEIGHT);
  if (unknownNodes && first) {
    const box = { ...nodesRow, width: first.width };
    return [
      ...links,
      createTreeMark({ id: 'owns nodes' }, first, [box]),
      ...marks,
      createBoxMark(unknownNodes, box),
    ];
  }
  const hosts = nodes.map((node, i) =>
    createNodeMark(node, getColumn(nodesRow, i, nodes.length, GAP)),
  );
  const bindings = pods.flatMap(({ id, node }, i) => {
    const [pod, host] = [marks[i], hosts[nodes.findIndex(({ name }) => name === node)]];
    if (!pod || !host) return [];
    const route = [
      { x: getCenter(pod).x, y: pod.y + pod.height },
      { x: getCenter(host).x, y: host.y },
    ];
    return createLinkMark({ id: `binds ${id}`, route });
  });
  return [...links, ...bindings, ...marks, ...hosts];
}

function getPodOptions({ status }: PodItem, place: Area | undefined) {
  return { size: status ? 'large' : 'medium', width: place?.width ?? MAX_POD_WIDTH } as const;
}

/** The size that holds any of the pods. */
function measurePlace({ pods }: Chain) {
  const sizes = pods.map((pod) => {
    if (!pod.status) return measurePod(pod);
    const { width, height } = measurePod(pod, { size: 'large' });
    // A status may take some of the margins, but a name may not.
    const named = measurePod({ ...pod, status: '' }, { size: 'large' });
    return { width: Math.max(width - 8, named.width), height };
  });
  return {
    width: Math.max(52, ...sizes.map(({ width }) => width)),
    height: Math.max(24, ...sizes.map(({ height }) => height)),
  };
}

function fitsRow(chain: Chain, { width }: Area): boolean {
  const { pods, gaps, nodes } = chain;
  return (
    (pods.length + gaps.length) * (measurePlace(chain).width + 4) <= width + 4 &&
    nodes.length * (measureNodeWidth(nodes) + GAP) <= width + GAP
  );
}

/** Returns a place for each pod and each gap. */
function placePods(chain: Chain, row: Area): Area[] {
  const count = chain.pods.length + chain.gaps.length;
  const { width: needed, height } = measurePlace(chain);
  const width = Math.min(row.width, count * (Math.max(needed, MAX_POD_WIDTH, row.width / 4) + 4));
  return Array.from({ length: count }, (_, i) => getColumn({ ...row, width, height }, i, count, 4));
}

/** The owner's line spans a grid without touching it, because the owner has no nodes. */
function createBracket(owner: Area, grid: readonly Area[]): Mark {
  const y = Math.min(...grid.map((mark) => mark.y)) - 2;
  const edges = grid.flatMap(({ x, width }) => [x, x + width]);
  const ends = [Math.min(...edges), Math.max(...edges)].map((x) => area(x, y, 0, 0));
  return createTreeMark({ id: 'owns grid' }, owner, ends);
}
