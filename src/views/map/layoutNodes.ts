/** The worker nodes by zone. As their number grows, pods become cells and then nodes become tiles. */

import { area } from '../../viz/geometry';
import { createFrameMark } from '../../viz/kit/component';
import { layoutNode } from './layoutNode';
import {
  addNodeWires,
  type NodePort,
  type NodesGeometry,
  type NodesLayout,
} from './layoutNodeWires';
import { layoutPlainNodes } from './layoutPlainNodes';
import { emphasize } from './layoutSteps';
import type { MapContext } from './mapContext';
import { FRAME_TITLE_HEIGHT, TRUNK_INSET } from './mapGeometry';
import type { MapNode } from './mapModel';

const ZONE = { title: 25, padding: 5, gap: 5 };
const MAX_NODE_HEIGHT = 190;
const MAX_TILE_HEIGHT = 23;
/** The least size of a node with capsules, with a row of cells (roomy or tight), and with one row. */
const NODE_SIZES = [
  { width: 110, height: 60, gap: 8 },
  { width: 104, height: 46, gap: 6 },
  { width: 72, height: 38, gap: 4 },
  { width: 100, height: 26, gap: 4 },
];

const nameOrder = new Intl.Collator('en', { numeric: true });
const compareByName = (a: MapNode, b: MapNode) => nameOrder.compare(a.name, b.name);

function groupByZone(nodes: readonly MapNode[]): MapNode[][] {
  const zones: MapNode[][] = [];
  for (const node of nodes)
    if (zones.at(-1)?.[0]?.zone === node.zone) zones.at(-1)?.push(node);
    else zones.push([node]);
  return zones;
}

/** The fewest columns that give the largest kind of node. */
function chooseGrid(counts: readonly number[], width: number, height: number, minColumns = 1) {
  const measure = (columns: number, gap: number) => {
    const rows = counts.reduce((sum, count) => sum + Math.ceil(count / columns), 0);
    const cellHeight = (height - (rows - counts.length) * gap) / Math.max(1, rows);
    return {
      columns,
      gap,
      width: Math.floor((8 * (width + gap)) / columns) / 8 - gap,
      height: Math.min(MAX_NODE_HEIGHT, Math.floor(8 * cellHeight) / 8),
    };
  };
  for (const size of NODE_SIZES)
    for (
      let columns = minColumns;
      columns === 1 || measure(columns, size.gap).width >= size.width;
      columns += 1
    ) {
      const grid = measure(columns, size.gap);
      if (grid.height >= size.height) return grid;
    }
  for (let columns = 1; ; columns += 1) {
    const grid = measure(columns, width / columns > 16 ? 3 : 1.5);
    if (grid.height >= Math.min(grid.width, MAX_TILE_HEIGHT) || grid.width < 2)
      return { ...grid, height: Math.max(1, Math.min(grid.height, grid.width, MAX_TILE_HEIGHT)) };
  }
}

const layoutCache = new WeakMap<readonly MapNode[], { key: string; layout: NodesLayout }>();

export function layoutNodes(context: MapContext, geometry: NodesGeometry): NodesLayout {
  if (context.isPlain) return layoutPlainNodes(context, geometry);
  const { model, lang, canOpen, layers, steps } = context;
  const key = JSON.stringify([
    model.apiserver.isOutline,
    model.apiserver.instances.length,
    geometry,
    lang,
    canOpen,
    !layers,
    model.isBeforeStart,
    steps,
  ]);
  const cached = layoutCache.get(model.nodes);
  if (cached?.key === key) return cached.layout;
  const layout = computeLayout(context, geometry);
  layoutCache.set(model.nodes, { key, layout });
  return layout;
}

function computeLayout(context: MapContext, geometry: NodesGeometry): NodesLayout {
  const { nodes: frame, isTall, routes } = geometry;
  const { model, texts } = context;
  const { nodes } = model;
  const readyCount = nodes.filter(({ condition }) => condition === 'ready').length;
  const note = texts.readyNodes(readyCount, nodes.length);
  const heading = { id: 'nodes', kind: 'group', title: texts.workerNodes, note } as const;
  const marks = geometry.frame ? [createFrameMark(heading, frame)] : [];
  const [start = frame] = routes?.nodes ?? [];
  const wiresSpace = TRUNK_INSET + (isTall ? 10 : 8);
  const [above, padding] = geometry.frame
    ? [FRAME_TITLE_HEIGHT, 7]
    : [isTall && routes ? wiresSpace : 0, 0];
  const left = isTall || !routes ? padding : wiresSpace;
  const inner = area(
    frame.x + left,
    frame.y + above,
    frame.width - left - padding,
    frame.height - above - padding,
  );
  const zones = groupByZone(nodes);
  const zonesHeight = zones.length * (ZONE.title + ZONE.padding + ZONE.gap) - ZONE.gap;
  const zonedGrid = chooseGrid(
    zones.map(({ length }) => length),
    inner.width - 2 * ZONE.padding,
    Math.max(1, inner.height - zonesHeight),
  );
  const inOneRow = isTall ? Math.min(nodes.length, Math.floor(inner.width / 116)) : 1;
  const plainGrid = chooseGrid([nodes.length], inner.width, inner.height, inOneRow || 1);
  // The zones' frames give way if they would cost the nodes their names.
  const hasZones =
    // In a lesson, a single zone's frame would only take the room of the kubelet's label.
    (context.layers === undefined ? nodes.some(({ zone }) => zone !== '') : zones.length > 1) &&
    geometry.frame !== null &&
    zonesHeight <= 0.3 * inner.height &&
    (zonedGrid.height > MAX_TILE_HEIGHT || plainGrid.height <= MAX_TILE_HEIGHT);
  const [groups, grid, inset] = hasZones
    ? [zones, zonedGrid, ZONE.padding]
    : [[zones.length > 1 ? nodes.toSorted(compareByName) : nodes], plainGrid, 0];
  const hasOwnWires =
    (isTall ? grid.columns >= nodes.length : grid.columns === 1) && grid.height >= 24;
  const ports: NodePort[] = [];
  let y = inner.y;
  for (const group of groups) {
    const top = y + (hasZones ? ZONE.title : 0);
    const rowsHeight = Math.ceil(group.length / grid.columns) * (grid.height + grid.gap) - grid.gap;
    const zone = group[0]?.zone ?? '';
    const title = zone === '' ? texts.noZone : texts.zone(zone);
    const bounds = area(inner.x, y, inner.width, top - y + rowsHeight + inset);
    if (hasZones) marks.push(createFrameMark({ id: `zone ${zone}`, kind: 'zone', title }, bounds));
    for (const [i, node] of group.entries()) {
      const x = inner.x + inset + (i % grid.columns) * (grid.width + grid.gap);
      const box = area(
        x,
        top + Math.floor(i / grid.columns) * (grid.height + grid.gap),
        grid.width,
        grid.height,
      );
      const own = layoutNode(context, node, box);
      marks.push(...emphasize(context, ({ nodes: names }) => names.includes(node.name), own));
      const port = isTall ? { x: x + box.width / 2, y: box.y } : { x, y: box.y + 14 };
      if (hasOwnWires) ports.push({ members: [node], end: port, name: node.name, isOwn: true });
    }
    const nearestY = Math.max(bounds.y + 8, Math.min(start.y, bounds.y + bounds.height - 8));
    if (!hasOwnWires && group.length > 0)
      ports.push({
        members: group,
        end: isTall ? { x: start.x, y } : { x: inner.x, y: nearestY },
        name: hasZones ? title : texts.workerNodes,
        isOwn: false,
      });
    y += bounds.height + ZONE.gap;
  }
  return addNodeWires(context, geometry, marks, ports);
}
