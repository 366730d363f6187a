/**
 * Draws each node as a column, with its pods stacked in it as blocks sized by CPU request. The
 * scheduler's pictures in lessons, labs and levels share it.
 */

import { least, min } from 'd3-array';
import type { PictureNode } from '../../../scenario/levels/roles/scheduler';
import { sumBy } from '../../../sim/base/kernel/lists';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createFrameMark } from '../../../viz/kit/component';
import { createNodeMark } from '../../../viz/kit/node';
import { buildRect, buildStripes, pathData } from '../../../viz/kit/paths';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import { fitMarkText, type Mark, type MarkPart } from '../../../viz/marks';
import { measureText, truncateEnd, truncateText } from '../../../viz/text';
import { type NodeGrid, placeColumns } from './placeColumns';
import { createPodBlockMark, type PodBlock } from './podBlock';
import { createResourceGauge, GAUGE_HEIGHT, type ResourceGauge } from './resourceGauge';
import type { SchedulerLevelTexts } from './schedulerTexts';
import { layoutSmallPods, SMALL_POD_ROW_HEIGHT } from './smallPods';

const NAME_HEIGHT = 30;
const TAG_HEIGHT = 24;
export const COLUMN_INSET = 4;
/** The width of the stripe that `createNodeMark` draws on a tainted node. */
const STRIPE_WIDTH = 8;
/** In a column narrower than this, the free CPU is shown below the node's name, not beside it. */
const MIN_WIDTH_FOR_INLINE_STATUS = 124;
/** The free CPU, on a line of its own under the node's name. */
const STATUS_LINE = { height: 12, x: 10, y: 31, fontSizes: [12] };
/** The free CPU, beside the node's name. `margins` is the total padding around the two texts. */
const INLINE_STATUS = { right: 8, y: 16, margins: 22 };
const NAME_FONT_SIZE = 13;
/** The vertical offset from the bottom of the node's name to its first tag (a taint or usage). */
const TAG_OFFSET = { belowStatusLine: 10, belowName: -2 };
const TAG_FONT_SIZE = 12;
const POD_GAP = 3;
/** The space for a power handle, at the right of the header. */
const POWER_SPACE = 22;
/** A narrower column has its name in the middle, and no power handle beside it. */
export const MIN_WIDTH_FOR_POWER = 92;
const MIN_WIDTH_FOR_STATUS_AND_POWER = 154;
/**
 * A shorter column omits a status that does not fit beside the name, instead of giving it a line.
 */
const MIN_HEIGHT_FOR_STATUS_LINE = 120;
/** A shorter block has no space for its pod's name and button. */
export const MIN_BLOCK_HEIGHT = 15;
const MIN_BLOCK_WIDTH = 44;
const MIN_WIDTH_FOR_REQUESTS = 156;
const MAX_SLOT_HEIGHT = 28;
/** The part of a column's width that a tag cannot use. */
const TAG_MARGINS = 19;

export interface NodeColumn {
  readonly node: PictureNode;
  readonly pods: readonly PodBlock[];
  /**
   * Reserves space for the caller's buttons (handles). These show the node's taints, so it gets no
   * taint tags.
   */
  readonly hasHandles?: boolean;
  /** The machine is running, but has not registered as a Node yet. */
  readonly isJoining?: boolean;
  /** It has a taint with the effect `PreferNoSchedule`. */
  readonly isAvoided?: boolean;
  /** A Pending pod asks for more CPU than is free. */
  readonly lacksCpu?: boolean;
  readonly gauges?: readonly ResourceGauge[];
  /** Tags to draw instead of the default ones for taints and usage. */
  readonly tags?: readonly TagItem[];
  /** A text to show instead of the free CPU. It gets a line of its own if it needs one. */
  readonly status?: string;
  /** A narrow column leaves the status out. */
  readonly isStatusOptional?: boolean;
  /** The height to keep free above the node's CPUs, for the caller's own marks. */
  readonly reservedHeight?: number;
  /** The width to keep free at the right of the pods, for the caller's own marks. */
  readonly reservedWidth?: number;
  /**
   * If all pods are drawn at one size instead of by request: the number of blocks that fill the
   * node.
   */
  readonly slotCount?: number;
}

/** What gets one verdict and one count: a node, or a zone whose pods a spread constraint counts. */
export interface Domain {
  readonly name: string;
  readonly nodes: readonly string[];
  readonly box: Area;
  /** How far its row of nodes is below the first. */
  readonly rowOffset: number;
}

export interface NodeLayout {
  readonly marks: readonly Mark[];
  /** In the order of the columns. */
  readonly areas: readonly Area[];
  readonly domains: readonly Domain[];
  /** The height of a pod that requests one CPU. */
  readonly cpuHeight: number;
}

export function layoutNodeColumns(
  columns: readonly NodeColumn[],
  bounds: Area,
  texts: SchedulerLevelTexts,
  grid: NodeGrid = {},
): NodeLayout {
  const nodes = columns.map(({ node }) => node);
  const nodeZones = nodes.map(({ zone }) => zone);
  const { hasFrames = new Set(nodeZones).size > 1, isZoneDomain, rowCount = 1 } = grid;
  const { areas, zones } = placeColumns(nodeZones, bounds, { ...grid, hasFrames });
  const zoneDomains = (hasFrames ? zones : []).map((zone): Domain => {
    const members = nodes.filter((node) => node.zone === zone.name);
    return { ...zone, nodes: members.map(({ name }) => name), rowOffset: 0 };
  });
  const nodeDomains = nodes.map(({ name }, i): Domain => {
    const box = areas[i] ?? bounds;
    return { name, nodes: [name], box, rowOffset: rowCount > 1 ? box.y - bounds.y : 0 };
  });
  const frames = zoneDomains.map(({ name, nodes: members, box }) => {
    const isOff = nodes.every((node) => node.zone !== name || node.isOff);
    const label = texts.zoneLabel(name, members.join(', ')) + (isOff ? ` ${texts.outage}` : '');
    const frame = { id: `zone/${name}`, title: texts.zone(name), label };
    return createFrameMark({ ...frame, kind: 'zone' }, box);
  });
  const fitted = columns.map((column, i) => fitColumn(column, areas[i] ?? bounds));
  const { marks, cpuHeight } = fillColumns(fitted, areas, texts);
  const domains = isZoneDomain ? zoneDomains : nodeDomains;
  return { marks: [...frames, ...marks], areas, domains, cpuHeight };
}

/** Leaves out the caller's tags and status where the column has no room for them. */
function fitColumn(column: NodeColumn, box: Area): NodeColumn {
  const tags = column.tags
    ?.slice(0, countFittingTags(box))
    .map((tag) => shortenTag(tag, box.width - TAG_MARGINS));
  const dropsStatus = column.isStatusOptional && box.width < MIN_WIDTH_FOR_STATUS_AND_POWER;
  return { ...column, ...(tags && { tags }), ...(dropsStatus && { status: '' }) };
}

/** Shortens a tag to fit, by dropping first its icon and then its key. */
function shortenTag(tag: TagItem, width: number): TagItem {
  const { icon, isCode, ...plain } = tag;
  const withoutKey = {
    ...plain,
    text: truncateEnd(tag.text.replace(/.*: ?/, ''), TAG_FONT_SIZE, width + 4),
  };
  return [tag, plain].find((variant) => measureTag(variant).width <= width) ?? withoutKey;
}

/** Draws the nodes and their pods in `areas`, which are of one height. */
function fillColumns(
  columns: readonly NodeColumn[],
  areas: readonly Area[],
  texts: SchedulerLevelTexts,
): Pick<NodeLayout, 'marks' | 'cpuHeight'> {
  const { width = 0, height = 0 } = least(areas, (box) => box.width) ?? {};
  const measureHeader = (column: NodeColumn) =>
    NAME_HEIGHT +
    (needsStatusLine(column, width, height) ? STATUS_LINE.height : 0) +
    (column.gauges?.length ?? 0) * GAUGE_HEIGHT +
    listTags(column, texts).length * TAG_HEIGHT +
    (column.reservedHeight ?? 0);
  const measurePodAreaHeight = (subset: readonly NodeColumn[]) =>
    height - Math.max(0, ...subset.map(measureHeader)) - COLUMN_INSET;
  // A small node has room to spare for a tall header.
  const fittingCpuHeight = min(
    columns.filter(({ node }) => node.milliCpu > 0),
    (column) => measurePodAreaHeight([column]) / (column.node.milliCpu / MILLI_CPU_PER_CPU),
  );
  const cpuHeight = Math.max(1, fittingCpuHeight ?? 1);
  const slotsHeight = measurePodAreaHeight(
    columns.filter(({ slotCount, pods }) => slotCount && pods.length > 0),
  );
  const drawn = columns.map((column, i) => {
    const box = areas[i] ?? area(0, 0, width, height);
    // Use the narrowest column's width, so that pods in slots have the same size in every node.
    const { reservedWidth = 0 } = column;
    const space = getPodSpace(column.node, { ...box, width: width - reservedWidth }, cpuHeight);
    const slots = { ...space, y: space.y + space.height - slotsHeight, height: slotsHeight };
    return {
      node: layoutNode(column, box, cpuHeight, texts),
      pods: column.slotCount
        ? fillSlots(column, slots)
        : stackPods(
            column,
            { ...box, width: box.width - reservedWidth },
            cpuHeight,
            box.y + measureHeader(column),
          ),
    };
  });
  // Pods are drawn last, so that a pod that moves in an animation stays on top of the nodes.
  const marks = [...drawn.flatMap(({ node }) => node), ...drawn.flatMap(({ pods }) => pods)];
  return { marks, cpuHeight };
}

/** The number of tags that fit below a node's name and status. */
function countFittingTags({ width, height }: Area): number {
  const availableHeight = height - NAME_HEIGHT - STATUS_LINE.height;
  return width < MIN_BLOCK_WIDTH ? 0 : Math.max(0, Math.floor(availableHeight / TAG_HEIGHT));
}

/** The header's width between the name and the power handle. */
function measureBesideName({ node, hasHandles }: NodeColumn, width: number): number {
  const reservedWidth =
    (hasHandles ? POWER_SPACE : 0) + (node.taints.length > 0 ? STRIPE_WIDTH : 0);
  return width - reservedWidth - measureText(node.name, NAME_FONT_SIZE, 'strong');
}

function needsStatusLine(column: NodeColumn, width: number, height: number): boolean {
  const { hasHandles, status } = column;
  if (status === '') return false;
  if (status !== undefined)
    return (
      measureText(status, TAG_FONT_SIZE) > measureBesideName(column, width) - INLINE_STATUS.margins
    );
  if (!hasHandles) return width < MIN_WIDTH_FOR_INLINE_STATUS;
  return width < MIN_WIDTH_FOR_STATUS_AND_POWER && height >= MIN_HEIGHT_FOR_STATUS_LINE;
}

/** From the longest wording to the shortest. */
function describeStatus(
  { node, isJoining }: NodeColumn,
  freeMilliCpu: number,
  texts: SchedulerLevelTexts,
): string[] {
  if (node.isDeleted) return [texts.machineDeleted];
  if (isJoining && !node.isOff) return [texts.joining];
  if (!node.isReady) return ['NotReady'];
  if (node.isOff) return [texts.off];
  // Rounds down, so that a node with pods never looks empty, and what is said to be free does fit.
  const cpus = Math.floor(freeMilliCpu / 10) / 100;
  return [texts.freeCpu(cpus), texts.free(cpus)];
}

function listTags(
  { node, hasHandles, tags: customTags }: NodeColumn,
  texts: SchedulerLevelTexts,
): readonly TagItem[] {
  if (customTags || hasHandles) return customTags ?? [];
  const { name, taints, usedPercent } = node;
  const tags = taints.map(
    (text): TagItem => ({
      id: `${name}/${text}`,
      text: texts.taint(text.replace(/:.*/, '')),
      label: texts.taintLabel(name, text),
    }),
  );
  if (usedPercent === undefined) return tags;
  const label = texts.busyLabel(name, usedPercent);
  return [...tags, { id: `${name}/usage`, text: texts.busy(usedPercent), label, tone: 'muted' }];
}

function layoutNode(
  column: NodeColumn,
  bounds: Area,
  cpuHeight: number,
  texts: SchedulerLevelTexts,
): Mark[] {
  const { node, pods, gauges = [] } = column;
  const { name } = node;
  const besideName = measureBesideName(column, bounds.width);
  const isNarrow =
    column.hasHandles &&
    bounds.width < MIN_WIDTH_FOR_POWER &&
    (column.status === undefined || besideName < STATUS_LINE.x);
  const right = bounds.width - (column.hasHandles ? POWER_SPACE : 0);
  const { width, height } = bounds;
  const cpus = node.milliCpu / MILLI_CPU_PER_CPU;
  const requested = sumBy(pods, ({ milliCpu }) => milliCpu);
  const requestedCpus = requested / MILLI_CPU_PER_CPU;
  const isTainted = node.taints.length > 0;
  const left = isTainted ? STRIPE_WIDTH : 0;
  const description = texts.nodeLabel(name, cpus, requestedCpus);
  const mark = createNodeMark(
    {
      id: `node/${name}`,
      name,
      isClosed: isTainted,
      isOutline: column.isJoining === true,
      isNotReady: node.isOff === true || !node.isReady,
      label: description,
    },
    bounds,
  );
  // A dashed line marks each whole CPU.
  const cpuLines = Array.from({ length: Math.floor(cpus) }, (_, i) => {
    const y = height - COLUMN_INSET - (i + 1) * cpuHeight;
    return pathData`M${left + COLUMN_INSET} ${y}H${width - COLUMN_INSET}`;
  });
  const hasStatusLine = needsStatusLine(column, width, height);
  const status =
    column.status === undefined
      ? describeStatus(column, node.milliCpu - requested, texts)
      : [column.status];
  const isShort = column.lacksCpu || requestedCpus > cpus;
  const color = node.isOff || !node.isReady || isShort ? 'no' : 'quiet';
  // The power handle reaches into the status line, so only the shortest wording may pass below it.
  const clearWidth = right - left - STATUS_LINE.x;
  const lineStatus = status.filter(
    (text, i) =>
      i === status.length - 1 ||
      measureText(text, Math.max(...STATUS_LINE.fontSizes)) <= clearWidth,
  );
  const statusText = hasStatusLine
    ? fitMarkText(
        lineStatus,
        STATUS_LINE.fontSizes,
        width - left - (isNarrow ? 0 : STATUS_LINE.x),
        {
          x: isNarrow ? (left + width) / 2 : left + STATUS_LINE.x,
          y: STATUS_LINE.y,
          className: isNarrow ? `middle ${color}` : color,
        },
      )
    : fitMarkText(status, STATUS_LINE.fontSizes, besideName - INLINE_STATUS.margins, {
        x: right - INLINE_STATUS.right,
        y: INLINE_STATUS.y,
        className: `right ${color}`,
      });
  const tagTop =
    bounds.y + NAME_HEIGHT + (hasStatusLine ? TAG_OFFSET.belowStatusLine : TAG_OFFSET.belowName);
  const tagWidth = width - left - 2 * COLUMN_INSET;
  const narrowName = truncateText(name, TAG_FONT_SIZE, width - left - 2, 'strong');
  const title = isNarrow
    ? fitMarkText([narrowName], [TAG_FONT_SIZE], width - left, {
        x: (left + width) / 2,
        y: INLINE_STATUS.y,
        className: 'strong middle',
      })
    : (mark.texts ?? []);
  // A PreferNoSchedule taint gets the same stripe as other taints, but in gray.
  const softStripe = {
    path: buildStripes(area(0, 0, COLUMN_INSET, height)),
    fill: 'edge',
  } as const;
  // Only free CPU is blank, so that a small node looks small, and a full node full.
  const header = area(
    left + 1,
    1,
    width - left - 2,
    Math.max(0, height - COLUMN_INSET - cpus * cpuHeight - 1),
  );
  const cpuParts: MarkPart[] = [
    { path: buildRect(header), fill: 'panel' },
    { path: cpuLines.join(''), stroke: 'rule', dash: '4 3' },
  ];
  return [
    {
      ...mark,
      parts: [
        ...(column.slotCount ? [] : cpuParts),
        ...(mark.parts ?? []),
        ...(column.isAvoided && !isTainted ? [softStripe] : []),
      ],
      texts: [...title, ...statusText],
    },
    ...gauges.map((gauge, i) => {
      const y = tagTop + (hasStatusLine ? 0 : 1) + i * GAUGE_HEIGHT;
      return createResourceGauge(
        name,
        gauge,
        { x: bounds.x + left + COLUMN_INSET, y },
        tagWidth,
        texts,
      );
    }),
    ...listTags(column, texts).map((tag, i) => {
      // A long tag's margins shrink before its text is cut.
      const inset = clamp((width - left - measureTag(tag).width) / 2, 1, COLUMN_INSET);
      const at = {
        x: bounds.x + left + inset,
        y: tagTop + gauges.length * GAUGE_HEIGHT + i * TAG_HEIGHT,
      };
      return createTagMark(tag, at, TAG_FONT_SIZE, width - left - 2 * inset);
    }),
  ];
}

/** The part of a node's column that stands for its CPUs. */
export function getPodSpace(
  node: Pick<PictureNode, 'taints' | 'milliCpu'>,
  column: Area,
  cpuHeight: number,
): Area {
  const left = COLUMN_INSET + (node.taints.length > 0 ? STRIPE_WIDTH : 0);
  const height = (node.milliCpu / MILLI_CPU_PER_CPU) * cpuHeight;
  const top = column.y + column.height - COLUMN_INSET - height;
  return area(column.x + left, top, Math.max(0, column.width - left - COLUMN_INSET), height);
}

function fillSlots({ pods, slotCount = 1 }: NodeColumn, space: Area): Mark[] {
  const pitch = Math.min(MAX_SLOT_HEIGHT, space.height / slotCount);
  if (pitch < MIN_BLOCK_HEIGHT + POD_GAP || space.width < MIN_BLOCK_WIDTH)
    return layoutSmallPods(pods, space, 0);
  // Decide by width alone whether to print requests, so that all blocks look alike whatever their
  // names' lengths.
  const isNameAlone = space.width < MIN_WIDTH_FOR_REQUESTS;
  return pods.map((pod, i) => {
    const y = space.y + space.height - (i + 1) * pitch + POD_GAP / 2;
    return createPodBlockMark({ ...pod, isNameAlone }, { ...space, y, height: pitch - POD_GAP });
  });
}

function stackPods(
  { node, pods, hasHandles }: NodeColumn,
  bounds: Area,
  cpuHeight: number,
  headerBottom: number,
): Mark[] {
  const { x, y: podAreaTop, width } = getPodSpace(node, bounds, cpuHeight);
  let bottom = bounds.y + bounds.height - COLUMN_INSET;
  const getHeight = (milliCpu: number) => (milliCpu / MILLI_CPU_PER_CPU) * cpuHeight;
  const isSmall = (pod: PodBlock) =>
    hasHandles && (width < MIN_BLOCK_WIDTH || getHeight(pod.milliCpu) < MIN_BLOCK_HEIGHT);
  const blocks = pods
    .filter((pod) => !isSmall(pod))
    .map((pod) => {
      const height = getHeight(pod.milliCpu);
      bottom -= height;
      // Keep the block inside the node. A pod that does not fit then overlaps the other pods, until
      // the kubelet rejects it.
      const top = Math.max(bottom, bounds.y + NAME_HEIGHT);
      const block = area(x, top + POD_GAP / 2, width, height - POD_GAP);
      return createPodBlockMark(pod, block);
    });
  const smallPods = pods.filter(isSmall);
  // A nearly full node lends its small pods a row of its header, so that they keep their names.
  const top = Math.min(podAreaTop, Math.max(headerBottom, bottom - SMALL_POD_ROW_HEIGHT));
  const space = area(x, top, width, bottom - top);
  const requestedHeight = getHeight(sumBy(smallPods, ({ milliCpu }) => milliCpu));
  return [...blocks, ...layoutSmallPods(smallPods, space, requestedHeight, { listsApps: true })];
}
