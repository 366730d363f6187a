/**
 * The nodes of the map, in one column, or in one row if the map is tall. A node never gets too
 * small for a pod's name: the zones' frames give way first, and then nodes fold into a count.
 */

import { groups } from 'd3-array';
import { compareNames } from '../../viz/compareNames';
import { type Area, area, getCenter } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { type Mark, markText } from '../../viz/marks';
import { measureText, truncateText } from '../../viz/text';
import { createFoldMark, splitByRank } from './folding/foldMark';
import { foldTexts } from './folding/foldTexts';
import { countApps, hasPodProblem, servesUsers } from './layoutNamedPods';
import { layoutNode } from './layoutNode';
import {
  addNodeWires,
  type NodePort,
  type NodesGeometry,
  type NodesLayout,
} from './layoutNodeWires';
import { emphasize } from './layoutSteps';
import type { MapContext } from './mapContext';
import { WIRES_SPACE } from './mapGeometry';
import type { MapModel, MapNode } from './mapModel';

/**
 * Lengths along the column or row. A node has `min` if that saves folding, `folded` beside a count,
 * and `zoned` in a zone's frame.
 */
const COLUMN = { min: 51, folded: 60, zoned: 72, max: 260, count: 22 };
const ROW = { min: 81, folded: 104, zoned: 104, max: Number.POSITIVE_INFINITY, count: 34 };
/** In a row, the count says what it counts if that leaves each node this width. */
const WORDED_COUNT = { width: 132, node: 170 };
const GAPS = { roomy: 8, tight: 4 };
const ZONE = { title: 17, padding: 3 };
const MAX_ROW_HEIGHT = 190;
/** What the scissors take on each side of a wire. */
const SCISSORS_SPACE = 9;

function isBroken({ condition, kubelet, link }: MapNode): boolean {
  return condition !== 'ready' || kubelet !== 'running' || link.isCut;
}

function hasProblem(model: MapModel, node: MapNode): boolean {
  return !model.isBeforeStart && (isBroken(node) || node.pods.some(hasPodProblem));
}

/** The highest is folded first. */
function getFoldRank({ model, namedNodes }: MapContext, node: MapNode): number {
  const reasons = [
    namedNodes?.includes(node.name),
    isBroken(node),
    node.pods.some(hasPodProblem),
    node.isCordoned,
    node.pods.some((pod) => servesUsers(model, pod)),
    node.pods.length > 0,
    true,
  ];
  return reasons.indexOf(true);
}

/** A control plane node without a user's pod is folded for as long as nothing is wrong with it. */
function chooseNodes(context: MapContext, length: number, sizes: typeof ROW) {
  const { model } = context;
  const planeNodes = (model.controlPlaneNodes ?? []).filter(
    ({ id }) => !model.nodes.some((node) => node.id === id),
  );
  const quiet = planeNodes.filter((node) => !hasProblem(model, node));
  const wanted = [...model.nodes, ...planeNodes.filter((node) => !quiet.includes(node))];
  const countFitting = (room: number, size: number) =>
    Math.max(1, Math.floor((room + GAPS.tight) / (size + GAPS.tight)));
  // The narrowest nodes have no room to tell apps apart.
  const min = countApps(model) > 1 ? sizes.folded : sizes.min;
  const fitsAll = quiet.length === 0 && wanted.length <= countFitting(length, min);
  const count = fitsAll
    ? wanted.length
    : countFitting(length - sizes.count - GAPS.tight, sizes.folded);
  const { shown, folded } = splitByRank(wanted, count, (node) => getFoldRank(context, node));
  return { shown, folded: [...folded, ...quiet], foldsWorkers: folded.length > 0 };
}

export function layoutNodes(context: MapContext, geometry: NodesGeometry): NodesLayout {
  const { model, lang, texts } = context;
  const { nodes: frame, isTall, routes } = geometry;
  const wires = routes ? WIRES_SPACE : 0;
  const inner = isTall
    ? area(frame.x, frame.y + wires, frame.width, Math.min(MAX_ROW_HEIGHT, frame.height - wires))
    : area(frame.x + wires, frame.y, frame.width - wires, frame.height);
  const [sizes, length] = isTall ? [ROW, inner.width] : [COLUMN, inner.height];
  const slice = (start: number, size: number): Area =>
    isTall
      ? area(inner.x + start, inner.y, size, inner.height)
      : area(inner.x, inner.y + start, inner.width, size);
  const { shown, folded, foldsWorkers } = chooseNodes(context, length, sizes);
  const hasRoomForWords = isTall && length - WORDED_COUNT.width >= shown.length * WORDED_COUNT.node;
  const countSize = hasRoomForWords ? WORDED_COUNT.width : sizes.count;
  const byName = shown.toSorted((a, b) => compareNames(a.name, b.name));
  const zones = groups(byName, ({ zone }) => zone).sort(([a], [b]) => compareNames(a, b));
  const measureNode = (gap: number, framesLength: number) => {
    const room = length - framesLength - (folded.length > 0 ? countSize + GAPS.roomy : 0);
    return Math.min(sizes.max, Math.floor((8 * (room + gap)) / shown.length) / 8 - gap);
  };
  // In a row, a zone's title stands among the wires, and so takes no room from the nodes.
  const lead = isTall ? ZONE.padding : ZONE.title;
  const zonedSize = measureNode(GAPS.tight, zones.length * (lead + ZONE.padding));
  // In a lesson, a single zone's frame would only distract.
  const isZoned = context.layers ? zones.length > 1 : shown.some(({ zone }) => zone !== '');
  const hasZones = wires > 0 && isZoned && zonedSize >= sizes.zoned;
  const gap = hasZones || measureNode(GAPS.roomy, 0) < sizes.folded + 4 ? GAPS.tight : GAPS.roomy;
  const size = hasZones ? zonedSize : measureNode(gap, 0);
  const marks: Mark[] = [];
  const ports: NodePort[] = [];
  const getPortEnd = (box: Area) =>
    isTall ? { x: getCenter(box).x, y: box.y } : { x: box.x, y: getCenter(box).y };
  let position = 0;
  for (const [zone, members] of hasZones ? zones : [['', byName] as const]) {
    if (hasZones) {
      position += lead;
      const bounds = slice(position, members.length * (size + gap) - gap);
      marks.push(
        createZoneMark(context, zone, bounds, isTall ? size / 2 - SCISSORS_SPACE : bounds.width),
      );
    }
    for (const node of members) {
      const box = slice(position, size);
      const own = layoutNode(context, node, box);
      marks.push(...emphasize(context, ({ nodes: names }) => names.includes(node.name), own));
      ports.push({ members: [node], end: getPortEnd(box), name: node.name, isOwn: true });
      position += size + gap;
    }
    if (hasZones) position += ZONE.padding;
  }
  if (folded.length > 0) {
    // The last node's tag may stand on its edge.
    const box = slice(position - gap + GAPS.roomy, countSize);
    const fold = {
      name: 'nodes',
      ids: folded.flatMap(({ id, pods }) => [id, ...pods.map((pod) => pod.id)]),
      count: folded.length,
      texts: foldTexts[lang][foldsWorkers ? 'moreNodes' : 'controlPlaneNodes'](folded.length),
      problemCount: folded.filter((node) => hasProblem(model, node)).length,
      radius: 2,
    };
    marks.push(createFoldMark(fold, box, lang));
    const name = folded.length === 1 ? folded[0]?.name : fold.texts[0];
    ports.push({
      members: folded,
      end: getPortEnd(box),
      name: name ?? texts.workerNodes,
      isOwn: false,
    });
  }
  return addNodeWires(context, geometry, marks, ports);
}

/** A dashed frame around `nodes`. A title without room keeps the end of the zone's name. */
function createZoneMark(
  { texts }: MapContext,
  zone: string,
  nodes: Area,
  titleWidth: number,
): Mark {
  const { title, padding } = ZONE;
  const whole = zone === '' ? texts.noZone : texts.zone(zone);
  const text =
    measureText(whole, 12) <= titleWidth - padding
      ? whole
      : truncateText(zone, 12, titleWidth - padding);
  const bounds = area(
    nodes.x - padding,
    nodes.y - title,
    nodes.width + 2 * padding,
    nodes.height + title + padding,
  );
  return createKitMark('frame', { id: `zone ${zone}` }, 'muted', bounds, {
    body: { radius: 6, stroke: 'edge', strokeWidth: 0.8, dash: '3 3' },
    texts: [markText(text, 2 * padding, title / 2 + 0.5, 12, 'quiet')],
  });
}
