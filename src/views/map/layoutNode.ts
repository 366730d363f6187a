/** One node with its pods and the tag that says what is wrong with it. */

import { type Area, area } from '../../viz/geometry';
import { createIcon } from '../../viz/kit/icons';
import { createHalo, createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { createNodeMark, getNodeContentArea, type NodeItem } from '../../viz/kit/node';
import { createNoteMark } from '../../viz/kit/note';
import { buildRect } from '../../viz/kit/paths';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { layoutNodePower } from './layoutHandles';
import { layoutPods, POD_GAP } from './layoutPods';
import { type MapContext, POWER_SPACE } from './mapContext';
import type { MapNode } from './mapModel';
import type { MapTexts } from './mapTexts';

/** A lower node has its pods beside its name. */
const MIN_TWO_ROW_HEIGHT = 38;
const MIN_ONE_ROW_KUBELET_WIDTH = 260;
const MIN_BUTTON_WIDTH = 140;
const markCache = new WeakMap<MapNode, { key: string; marks: readonly Mark[] }>();

export function layoutNode(context: MapContext, node: MapNode, bounds: Area): readonly Mark[] {
  const { lang, canOpen, steps } = context;
  const isActive = steps?.some(
    ({ state, nodes }) => state === 'current' && nodes.includes(node.name),
  );
  const { x, y, width, height } = bounds;
  const key = `${x} ${y} ${width} ${height} ${lang} ${canOpen} ${isActive} ${context.layers?.has('proxy')} ${context.model.isBeforeStart}`;
  const cached = markCache.get(node);
  if (cached?.key === key) return cached.marks;
  const kubelet = context.model.isBeforeStart ? 'running' : node.kubelet;
  const drawn = computeMarks(context, { ...node, kubelet }, bounds, isActive);
  const buttons = drawn[0] ? layoutNodePower(context, node, drawn[0]) : [];
  const marks = assignLayer('nodes', [...drawn, ...buttons]);
  markCache.set(node, { key, marks });
  return marks;
}

/** Most important first. */
export function listNodeTags(node: MapNode, texts: MapTexts): TagItem[] {
  const { kubelet, condition, isDeleted = false } = node;
  if (kubelet === 'notStarted' && condition === 'unregistered')
    return [{ id: `${node.id} tag`, text: texts.kubeletIs.notStarted, tone: 'muted' }];
  const facts: (Omit<TagItem, 'id'> | false)[] = [
    isDeleted && { text: texts.machineDeleted, tone: 'fail', isSolid: false },
    condition === 'notReady' && { text: 'NotReady', tone: 'fail', icon: 'cross' },
    kubelet !== 'running' &&
      !isDeleted && { text: texts.kubeletIs[kubelet], tone: 'fail', isSolid: false },
    node.link.isCut && { text: texts.cutOff, tone: 'fail', icon: 'slash', isSolid: false },
    condition === 'unregistered' && { text: texts.unregistered, tone: 'muted', isSolid: false },
    node.isCordoned && { text: texts.cordoned, icon: 'pause' },
    node.taint !== '' && { text: node.taint, icon: 'stripes', isCode: true },
    !!node.version && { text: node.version, tone: 'kubelet', isSolid: false },
  ];
  return facts.flatMap((fact) => (fact ? { id: `${node.id} tag`, isSolid: true, ...fact } : []));
}

/** A node's accessible name, on the map and on the small map. */
export function describeNode(node: MapNode, tags: readonly TagItem[], texts: MapTexts): string {
  const facts = [...(node.condition === 'ready' ? ['Ready'] : []), ...tags.map(({ text }) => text)];
  return `${node.name}: ${[...facts, texts.podCount(node.pods.length)].join(', ')}`;
}

/** The CPU that a node's pods request, in millicores, as parts of a bar and in words. */
export function describeLoad({ pods, milliCpu, systemMilliCpu = 0 }: MapNode) {
  const requested = pods.reduce((sum, pod) => sum + pod.milliCpu, systemMilliCpu);
  const formatCpu = (milli: number) => Math.round(milli / 10) / 100;
  const segments = pods.map((pod) => ({ fraction: pod.milliCpu / milliCpu, tone: pod.tone }));
  if (systemMilliCpu > 0) segments.unshift({ fraction: systemMilliCpu / milliCpu, tone: 'muted' });
  return { requested, segments, text: `${formatCpu(requested)}/${formatCpu(milliCpu)} CPU` };
}

function computeMarks(context: MapContext, node: MapNode, bounds: Area, isActive = false): Mark[] {
  const { texts, canOpen } = context;
  const { id, name, pods, milliCpu, systemMilliCpu = 0 } = node;
  const tags = listNodeTags(node, texts);
  if (node.kubelet === 'notStarted' && node.condition === 'unregistered' && pods.length === 0) {
    const text = [node.address, texts.kubeletIs.notStarted].filter(Boolean).join(' · ');
    const item = { id, name, label: `${name}: ${text}`, isOutline: true };
    const note = { id: `${id} empty`, paragraphs: [[text, 'quiet']] } as const;
    return [createNodeMark(item, bounds), createNoteMark(note, getNodeContentArea(item, bounds))];
  }
  const { requested, segments, text: cpuText } = describeLoad(node);
  const plain: NodeItem = {
    id,
    name,
    label: `${describeNode(node, tags, texts)}, ${cpuText}`,
    isNotReady: node.condition === 'notReady',
    headerInset: bounds.width >= MIN_BUTTON_WIDTH ? POWER_SPACE : 0,
    isClosed: node.isCordoned || node.taint !== '',
    ...((bounds.height >= MIN_TWO_ROW_HEIGHT || bounds.width >= MIN_ONE_ROW_KUBELET_WIDTH) && {
      kubelet: node.kubelet === 'running' ? 'running' : 'down',
    }),
  };
  const isBelowName = bounds.height >= 96 && bounds.width >= 140 && bounds.width < 290;
  // In a lesson, or where only one of the two fits, the kubelet's label takes the room of the bar.
  const withBar =
    milliCpu > 0 &&
    context.layers === undefined &&
    (isBelowName || bounds.width < 114 || bounds.width > 176)
      ? { ...plain, requests: { segments, text: cpuText, isBelowName } }
      : plain;
  const item =
    getNodeContentArea(withBar, bounds).height >= (bounds.width < 124 ? 50 : 4) ? withBar : plain;
  const created = createNodeMark(item, bounds);
  const box = isActive
    ? { ...created, parts: [...createHalo(bounds, 2), ...(created.parts ?? [])] }
    : created;
  const hasTrouble = tags[0]?.tone === 'fail';
  if (box.texts?.length === 0)
    return [fillTile(box, node, requested, hasTrouble && !plain.isNotReady)];

  const marks = [box];
  let content = getNodeContentArea(item, bounds);
  if (bounds.height < MIN_TWO_ROW_HEIGHT) {
    const x = content.x + measureText(name, 13, 'strong') + (plain.kubelet ? 72 : 8);
    content = area(x, bounds.y + 4, bounds.x + bounds.width - POWER_SPACE - x, bounds.height - 8);
  } else if (content.height < 12)
    content = { ...content, y: content.y - 6, height: content.height + 9 };
  const bottom = content.y + content.height;
  let right = content.x + content.width;
  // Beside a single row of pods, the icon must leave room for a capsule.
  const hasIconRoom = content.height >= 20 && content.width >= (content.height >= 48 ? 96 : 124);
  if (canOpen && hasIconRoom && id.startsWith('kubelet/')) {
    const target = { id: `open/node/${name}`, label: texts.open(name) };
    const parts = createIcon('expand', { x: 12, y: 12 }, 5.5);
    marks.push(
      createKitMark('label', target, 'muted', area(right - 19, bottom - 19, 24, 24), { parts }),
    );
    right -= 20;
  }
  const proxy: TagItem = { id: `${id} proxy`, text: 'kube-proxy', tone: 'kubelet', isSolid: true };
  const tag = tags[0] ?? (context.layers?.has('proxy') ? proxy : undefined);
  const hasTagRow = content.height >= 48;
  const tagSpace = right - content.x - (hasTagRow || pods.length === 0 ? 0 : 40);
  if (
    tag !== undefined &&
    content.height >= 20 &&
    tagSpace >= Math.min(96, measureTag(tag).width)
  ) {
    const width = Math.min(tagSpace, measureTag(tag).width);
    const y = hasTagRow ? bottom - 20 : content.y + 2;
    marks.push(createTagMark(tag, { x: right - width, y }, 12, width));
    if (hasTagRow) content = { ...content, height: content.height - 26 };
    right -= width + POD_GAP;
  } else if (hasTrouble && content.width >= 12) {
    const icon = { id: `${id} tag`, text: '', icon: 'warning', tone: 'fail' } as const;
    marks.push(
      createLabelMark(icon, { x: right - 12, y: content.y + Math.min(12, content.height / 2) }),
    );
    right -= 16;
  }
  if (!hasTagRow) content = { ...content, width: right - content.x };
  if (pods.length === 0 && content.height >= 20 && content.width >= 60) {
    const text = systemMilliCpu > 0 ? texts.onlySystemPods : texts.noPods;
    const label = { id: `${id} empty`, text, style: 'quiet' };
    marks.push(createLabelMark(label, { x: content.x + 2, y: content.y + 12 }, 12, content.width));
  }
  const named = pods.map((pod) =>
    pod.isOld
      ? { ...pod, suffix: `${pod.suffix} ${texts.old}`, label: `(${texts.old}) ${pod.label}` }
      : pod,
  );
  return [...marks, ...layoutPods(named, content)];
}

/** A tile fills from the bottom with its requested CPU, or by a third if its pods request none. */
function fillTile(
  tile: Mark,
  { pods, milliCpu }: MapNode,
  requested: number,
  isFailing: boolean,
): Mark {
  const [first] = pods;
  const fraction = Math.min(1, Math.max(1 / 3, requested / (milliCpu || 1)));
  const height = (tile.height - 2) * fraction;
  const path = buildRect(area(1, tile.height - 1 - height, tile.width - 2, height));
  return {
    ...tile,
    ...(isFailing && { body: { ...tile.body, stroke: 'fail', dash: '2 2' } }),
    parts: [
      ...(first ? [{ path, fill: 'tint', tone: first.tone } as const] : []),
      ...(tile.parts ?? []),
    ],
  };
}
