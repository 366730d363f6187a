/**
 * Lays out the pods of the lesson figures `replicas` and `owners` when they are too many for one
 * row. They keep their second line while they have room, and then shrink as on the map.
 */

import type { Lang } from '../../../i18n/text';
import { getColumn, getRow } from '../../../viz/arrange';
import { type Area, area, getLowestEdge } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNodeMark, type NodeItem } from '../../../viz/kit/node';
import { createPodMark, measurePod } from '../../../viz/kit/pod';
import { type Mark, markText } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { measureText } from '../../../viz/text';
import { layoutPods } from '../../map/layoutPods';
import type { Chain } from './chain';
import { objectsTexts } from './objectsTexts';

/** `gaps` are the places of missing pods. */
type Group = Pick<Chain, 'pods' | 'gaps'> & { readonly node?: NodeItem };

const [GAP, POD_GAP, PADDING, HEADER_HEIGHT, COUNTS_HEIGHT] = [6, 3, 5, 27, 19];
const MIN_NODE_HEIGHT = HEADER_HEIGHT + 14 + PADDING;
/** A name that needs more width is truncated. */
const MAX_NODE_WIDTH = 150;

/** Unscheduled pods and the places of missing pods share one extra box. */
export function layoutPodsInNodes(chain: Chain, bounds: Area, lang: Lang): Mark[] {
  const room = { ...bounds, height: bounds.height - COUNTS_HEIGHT };
  const maxRows = Math.floor((room.height + GAP) / (MIN_NODE_HEIGHT + GAP));
  const maxColumns = Math.floor((room.width + GAP) / (measureNodeWidth(chain.nodes) + GAP));
  const groups = keepHighest(groupByNode(chain), maxRows * maxColumns, ({ node, pods }) =>
    node?.isNotReady || pods.some(({ state }) => state !== 'ready') ? 2 : Math.min(1, pods.length),
  );
  if (groups.length === 0) return layoutLoosePods(chain, bounds, lang);
  const placeGroups = (rows: number, within: Area) => {
    const columns = Math.ceil(groups.length / rows);
    return groups.map((group, i) => {
      const row = getRow(within, Math.floor(i / columns), rows, GAP);
      return { group, box: getColumn(row, i % columns, columns, GAP) };
    });
  };
  const minRows = Math.ceil(groups.length / maxColumns);
  // One more row makes the nodes wider, which may let the pods keep their second line.
  for (const rows of [minRows, minRows + 1]) {
    const places = placeGroups(rows, bounds);
    const pods = places.map(({ group, box }) => layoutWholePods(chain, group, getInside(box)));
    if (pods.every((marks) => marks !== null))
      return [...places.map(({ group, box }) => createHost(group, box, lang)), ...pods.flat()];
  }
  const places = placeGroups(minRows, room);
  const marks = [
    ...places.map(({ group, box }) => createHost(group, box, lang)),
    ...places.flatMap(({ group, box }) => layoutPods(group.pods, getInside(box))),
  ];
  return [...marks, ...layoutStatusCounts(chain, marks, bounds, lang)];
}

/** Draws the pods in their order. If the chain has nodes, each pod names its own instead. */
export function layoutLoosePods(chain: Chain, bounds: Area, lang: Lang): Mark[] {
  const namesNodes = chain.nodes.length > 0;
  const pods = chain.pods.map((pod) =>
    namesNodes ? { ...pod, status: pod.node || objectsTexts[lang].noNode.text } : pod,
  );
  const group = { ...chain, pods };
  const room = { ...bounds, height: bounds.height - COUNTS_HEIGHT };
  const whole = layoutWholePods(group, group, room);
  if (whole && !namesNodes) return whole;
  const marks = whole ?? layoutPods(pods, room);
  return [...marks, ...layoutStatusCounts(chain, marks, bounds, lang)];
}

/** The least width at which every node shows its name. */
export function measureNodeWidth(nodes: readonly NodeItem[]): number {
  const widths = nodes.map(({ name }) => measureText(name, 13, 'strong') + 19);
  return Math.min(MAX_NODE_WIDTH, Math.max(62, ...widths));
}

function groupByNode({ nodes, pods, gaps }: Chain): Group[] {
  const unplaced = pods.filter((pod) => !nodes.some(({ name }) => name === pod.node));
  return [
    ...nodes.map((node) => ({ node, pods: pods.filter((it) => it.node === node.name), gaps: [] })),
    ...(unplaced.length + gaps.length > 0 ? [{ pods: unplaced, gaps }] : []),
  ];
}

function createHost({ node }: Group, box: Area, lang: Lang): Mark {
  if (node) return createNodeMark(node, box);
  const { text, label } = objectsTexts[lang].noNode;
  return {
    ...createBoxMark({ id: 'no node', variant: 'empty', label }, box),
    texts: [markText(text, 8, 16, BASE_FONT_SIZE, 'quiet')],
  };
}

/** The part of a node that holds its pods. */
function getInside({ x, y, width, height }: Area): Area {
  return area(
    x + PADDING,
    y + HEADER_HEIGHT,
    width - 2 * PADDING,
    height - HEADER_HEIGHT - PADDING,
  );
}

/** Draws `group` in a grid whose cells hold any pod of `all`, or returns null if it does not fit. */
function layoutWholePods(all: Group, { pods, gaps }: Group, bounds: Area): Mark[] | null {
  const size = all.pods.some(({ status }) => status) ? 'large' : 'medium';
  const sizes = [
    ...all.pods.map((pod) => measurePod(pod, { size })),
    ...all.gaps.map(({ text = '' }) => ({
      width: measureText(text, BASE_FONT_SIZE) + 14,
      height: 24,
    })),
  ];
  const width = Math.max(0, ...sizes.map((it) => it.width));
  const height = Math.max(0, ...sizes.map((it) => it.height));
  const columns = Math.floor((bounds.width + POD_GAP) / (width + POD_GAP));
  const rows = Math.max(0, Math.floor((bounds.height + POD_GAP) / (height + POD_GAP)));
  if (pods.length + gaps.length > rows * columns) return null;
  const getCell = (i: number): Area =>
    area(
      bounds.x + (i % columns) * (width + POD_GAP),
      bounds.y + Math.floor(i / columns) * (height + POD_GAP),
      width,
      height,
    );
  return [
    ...pods.map((pod, i) => createPodMark(pod, getCell(i), { size, width })),
    ...gaps.map((gap, i) => createBoxMark(gap, getCell(pods.length + i))),
  ];
}

/** A line under `marks` that counts the pods by the phase, label or image that they cannot show. */
function layoutStatusCounts(
  { pods }: Chain,
  marks: readonly Mark[],
  bounds: Area,
  lang: Lang,
): Mark[] {
  const counts = new Map<string, number>();
  for (const { status } of pods) if (status) counts.set(status, (counts.get(status) ?? 0) + 1);
  if (counts.size === 0 || marks.length === 0) return [];
  const text = [...counts].map((pair) => objectsTexts[lang].tally(...pair)).join(' · ');
  const at = { x: bounds.x, y: getLowestEdge(marks) + COUNTS_HEIGHT / 2 + 1 };
  return [
    createLabelMark({ id: 'pod tally', text, label: text }, at, BASE_FONT_SIZE, bounds.width),
  ];
}
