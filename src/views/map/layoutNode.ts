/** One node of the map: its name, its pods, and one tag that says what is wrong with it. */

import { memoizeByValue } from '../../viz/equality';
import { type Area, area, areasOverlap, clamp, getLowestEdge } from '../../viz/geometry';
import { createIcon } from '../../viz/kit/icons';
import { createHalo, createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { createBarParts, createNodeMark, type NodeItem } from '../../viz/kit/node';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import { assignLayer, type Mark, markText } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { layoutNodePower, type PowerContext } from './layoutHandles';
import { layoutNamedPods, listApps, type PodsContext } from './layoutNamedPods';
import { type MapContext, POWER_SPACE } from './mapContext';
import type { MapNode } from './mapModel';
import type { MapTexts } from './mapTexts';
import { describeLoad, describeNode, listNodeTags } from './nodeFacts';

/** All that a node's layout reads of the map. */
interface NodeContext extends PodsContext, PowerContext {
  readonly showsFacts: boolean;
  readonly isLesson: boolean;
  readonly showsProxy: boolean;
  readonly canOpen: boolean;
  /** A pod finds too little CPU on any node. */
  readonly lacksCpu: boolean;
  /** The disc of a step that is done to the node takes the place of the load's text. */
  readonly hasDisc: boolean;
  /** The node acts in the current step. */
  readonly acts: boolean;
}

const PODS_TOP = 27;
/** In a low node with a tag, the pods are small and move up, so that the tag does not cover them. */
const CRAMPED = { belowHeight: 66, podsTop: 24, podsHeight: 16 };
/** The tag may stand on the node's lower edge. */
const TAG_SPACE = 18;
/** How far above the node's lower edge the tag begins. */
const TAG_RISE = { min: 12, max: 26 };
const CLOSED_STRIPE_SPACE = 7;
/** What a node needs besides its name to show the kubelet and the power button. */
const MIN_KUBELET_WIDTH = 104;
const KUBELET_WIDTH = 66;
/** From this share of its CPU on, a node shows its load even while every pod finds a node. */
const HIGH_LOAD = 0.8;
const ICON_SIZE = 22;
/** A lower node has the icon that opens it only where no pod stands. */
const MIN_ICON_ROW_HEIGHT = 84;
const LOAD_BAR = { top: 2.5, height: 4, inset: 10 };

/** Beside captions, the map has everyday words for a cordon, a new node's taints and a deleted Node. */
function listEverydayTags(node: MapNode, texts: MapTexts): TagItem[] {
  const id = `${node.id} tag`;
  if (node.kubelet === 'off' && node.condition === 'unregistered' && !node.isDeleted)
    return [{ id, text: texts.outsideCluster, tone: 'muted' }];
  return listNodeTags(node, { ...texts, cordoned: texts.closed }).map((tag) => {
    if (tag.text.includes('uninitialized')) return { id, text: texts.waitsForCloud, isSolid: true };
    // A Ready node keeps these taints until the node lifecycle controller removes them.
    const isLeftOver = /^node\.kubernetes\.io\/(not-ready|unreachable)/.test(tag.text);
    return isLeftOver ? { id, text: texts.takesNoPods, tone: 'muted' } : tag;
  });
}

export function layoutNode(context: MapContext, node: MapNode, bounds: Area): readonly Mark[] {
  const { model, lang, texts, layers, steps = [] } = context;
  return layoutKnownNode(node, bounds, {
    lang,
    texts,
    apps: listApps(model),
    model: { isBeforeStart: model.isBeforeStart === true },
    showsFacts: context.showsFacts === true,
    isLesson: layers !== undefined,
    showsProxy: layers?.has('proxy') === true,
    canOpen: context.canOpenNodes === true,
    lacksCpu: model.scheduler.unschedulable?.message.includes('Insufficient cpu') === true,
    hasDisc: steps.some(
      ({ isDirect, card, targets }) => (isDirect || card) && targets?.includes(node.id),
    ),
    acts: steps.some(({ state, nodes }) => state === 'current' && nodes.includes(node.name)),
  });
}

/** From one frame to the next, most nodes stay the same. */
const layoutKnownNode = memoizeByValue(layoutNodeParts);

/** The pods of a node that is off are pale: they do not run. */
function layoutNodeParts(actual: MapNode, bounds: Area, context: NodeContext): Mark[] {
  const node: MapNode = context.model.isBeforeStart ? { ...actual, kubelet: 'running' } : actual;
  const { pods } = node;
  const isExact = context.showsFacts || context.isLesson;
  const tags = (isExact ? listNodeTags : listEverydayTags)(node, context.texts);
  const isClosed = node.isCordoned || tags.some(({ icon }) => icon === 'stripes');
  const box = createBox(context, node, { tags, isClosed }, bounds);
  const shownTags = tags.length === 0 && context.showsProxy ? [createProxyTag(node)] : tags;
  const hasIcon = context.canOpen && node.id.startsWith('kubelet/');
  const hasIconRow = hasIcon && bounds.height >= MIN_ICON_ROW_HEIGHT;
  const inset = bounds.width >= 124 ? 9 : 4;
  // The first pod is in the middle, in line with its wire, until the pods need all the room.
  const top = pods.length <= 2 && bounds.height >= 88 ? bounds.height / 2 - 12 : PODS_TOP;
  const left = isClosed ? inset + CLOSED_STRIPE_SPACE : inset;
  const content = area(
    bounds.x + left,
    bounds.y + top,
    bounds.width - left - inset,
    bounds.height - top - (shownTags.length > 0 || hasIconRow ? TAG_SPACE : 5),
  );
  const isCramped = shownTags.length > 0 && bounds.height < CRAMPED.belowHeight;
  const podsArea = isCramped
    ? { ...content, y: bounds.y + CRAMPED.podsTop, height: CRAMPED.podsHeight }
    : content;
  const [right, bottom] = [bounds.x + bounds.width, bounds.y + bounds.height];
  const corner = { x: right, y: bottom - TAG_RISE.min };
  const capsules = layoutNamedPods(context, node.id, pods, podsArea, corner).map((pod) =>
    node.kubelet === 'off' ? { ...pod, className: `${pod.className} unpowered` } : pod,
  );
  const y = clamp(getLowestEdge(capsules) + 1, bottom - TAG_RISE.max, corner.y);
  const end =
    capsules.find((mark) => mark.y === corner.y)?.x ?? right - (hasIconRow ? ICON_SIZE : 0);
  const tagMarks = shownTags.slice(0, 1).map((tag) => {
    // In a narrow node, a tag gives up its margin and its icon before it loses letters.
    const { icon, ...withoutIcon } = tag;
    const { width } = measureTag(tag);
    const x = content.x + width > end ? bounds.x : content.x;
    return createTagMark(x + width > end ? withoutIcon : tag, { x, y }, 12, end - x);
  });
  const power = layoutNodePower(context, actual, box);
  const icon = hasIcon ? [createOpenIcon(context, node, bounds)] : [];
  const inside = [...capsules, ...tagMarks, ...power];
  const free = [...layoutAddress(node, content), ...icon].filter(
    (mark) => !inside.some((other) => areasOverlap(other, mark)),
  );
  return assignLayer('nodes', [box, ...inside, ...free]);
}

function createProxyTag({ id }: MapNode): TagItem {
  return { id: `${id} proxy`, text: 'kube-proxy', tone: 'kubelet', isSolid: true };
}

function createOpenIcon({ texts }: NodeContext, { name }: MapNode, node: Area): Mark {
  const target = { id: `open/node/${name}`, label: texts.open(name) };
  const [x, y] = [node.x + node.width - ICON_SIZE, node.y + node.height - ICON_SIZE];
  const parts = createIcon('expand', { x: ICON_SIZE / 2, y: ICON_SIZE / 2 }, 4.5);
  return createKitMark('label', target, 'muted', area(x, y, ICON_SIZE, ICON_SIZE), { parts });
}

/** Whoever builds a cluster by hand needs a machine's address for its settings. */
function layoutAddress({ id, address, kubelet }: MapNode, content: Area): Mark[] {
  if (address === undefined || kubelet !== 'notStarted') return [];
  const label = { id: `${id} host address`, text: address, style: 'quiet' };
  return [createLabelMark(label, { x: content.x, y: content.y + 8 }, 12, content.width)];
}

/** Beside captions, the load shows only if the node is nearly full, or a pod finds too little CPU. */
function createBox(
  { texts, showsFacts, lacksCpu, hasDisc, acts }: NodeContext,
  node: MapNode,
  { tags, isClosed }: { readonly tags: readonly TagItem[]; readonly isClosed: boolean },
  bounds: Area,
): Mark {
  const { id, name, milliCpu, kubelet } = node;
  const load = describeLoad(node);
  const matters = lacksCpu || load.requested >= HIGH_LOAD * milliCpu;
  const showsLoad =
    (matters || (showsFacts && load.requested > 0)) && milliCpu > 0 && kubelet !== 'off';
  const room =
    bounds.width - measureText(name, 13, 'strong') - (isClosed ? CLOSED_STRIPE_SPACE : 0);
  const loadRoom = room - measureText(load.text, 12) - POWER_SPACE - 18;
  const hasLoadText = showsLoad && loadRoom >= 0 && !hasDisc;
  const hasKubelet = hasLoadText ? loadRoom >= KUBELET_WIDTH : room >= MIN_KUBELET_WIDTH;
  const label = describeNode(node, tags, texts);
  const item: NodeItem = {
    id,
    name,
    label: showsLoad ? `${label}, ${load.text}` : label,
    isOutline: kubelet === 'off' || kubelet === 'notStarted',
    isNotReady: node.condition === 'notReady',
    isClosed,
    // A long name ends before the power button, which would otherwise move onto the pods.
    headerInset: POWER_SPACE - 8,
    ...(hasKubelet && kubelet === 'running' && { kubelet }),
  };
  const plain = createNodeMark(item, bounds);
  const box = acts
    ? { ...plain, parts: [...createHalo(bounds, 2), ...(plain.parts ?? [])] }
    : plain;
  if (!showsLoad) return box;
  const { top, height, inset } = LOAD_BAR;
  const right = bounds.width - POWER_SPACE - 3;
  const text = markText(load.text, right, 16, 12, 'right quiet');
  return {
    ...box,
    parts: [
      ...(box.parts ?? []),
      ...createBarParts(load.segments, area(inset, top, right - inset, height)),
    ],
    texts: [...(box.texts ?? []), ...(hasLoadText ? [text] : [])],
  };
}
