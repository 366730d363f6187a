import type { LabNodeView, LaneView } from '../../sim/consistency/laneView';
import type { NetworkView } from '../../sim/network/types';
import type { LabPanelTexts } from './labTexts';
import { breakLines, getLaneSides } from './laneSummary';

/** Layout of a lane's nodes in a row, grouped by side of the partition. In reference units. */
export interface StripMarks {
  readonly width: number;
  readonly height: number;
  readonly backgrounds: readonly SideBackgroundMark[];
  /** The gaps between sides. */
  readonly partitionGaps: readonly {
    readonly id: string;
    readonly x: number;
    readonly scale: number;
  }[];
  readonly links: readonly {
    readonly id: string;
    readonly x1: number;
    readonly x2: number;
    readonly y: number;
    readonly cut: boolean;
    /** Selection ID such as `link/n1-n2`, with both ends in name order. */
    readonly link: string;
    readonly selected: boolean;
    readonly label: string;
  }[];
  /** Marks where messages are dropped. */
  readonly dropMarkers: readonly { readonly id: string; readonly x: number; readonly y: number }[];
  readonly nodes: readonly NodeMark[];
}

/** What an overlay on the strip needs: its size in reference units, and the node positions. */
export interface StripCanvas {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
  readonly r: number;
  readonly form: 'row';
  /** In the lane's node order, regardless of side. */
  readonly members: readonly { readonly name: string; readonly x: number; readonly y: number }[];
}

export function toStripCanvas({ nodes, width, height }: StripMarks, scale: number): StripCanvas {
  const members = [...nodes].sort((a, b) => (a.name < b.name ? -1 : 1));
  return { width, height, scale, r: nodes[0]?.r ?? PANEL_FORM.r, form: 'row', members };
}

export interface SideBackgroundMark {
  readonly id: string;
  readonly x: number;
  readonly width: number;
  readonly isHatched: boolean;
  readonly letter: string;
  /** Position and alignment of the letter and the text. */
  readonly textX: number;
  readonly anchor: 'start' | 'end';
  /** Lines of text, the last at the bottom. */
  readonly labels: readonly string[];
}

export interface NodeMark {
  readonly id: string;
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly variant: 'leads' | 'campaigning' | 'plain' | 'stopped' | 'paused';
  readonly value: string;
  /** Distance of the value below the node's center. */
  readonly valueOffsetY: number;
  /** True if the value differs from the leader's. */
  readonly isBehind: boolean;
  readonly selected: boolean;
  readonly label: string;
}

interface StripInput {
  readonly lane: LaneView;
  readonly network: NetworkView | null;
  readonly width: number;
  readonly selection: string | null;
  /** Name of the register whose values the nodes show. */
  readonly register: string;
  readonly texts: LabPanelTexts;
  /** Dimensions in a lesson figure; defaults to the panel's. */
  readonly form?: StripForm;
}

/** Dimensions of a row of nodes. */
export interface StripForm {
  readonly height: number;
  /** Width of a partition gap, y of the row, and maximum node radius. */
  readonly partitionGap: number;
  readonly y: number;
  readonly r: number;
  /** Horizontal range of the nodes. The background extends to the canvas edges. */
  readonly from: number;
  readonly to: number;
  /**
   * True in a lesson figure, where nodes keep their positions and a partition is an unlabeled gap
   * in the background between them.
   */
  readonly isLessonFigure: boolean;
  /** Names of the nodes in each region, from left to right. Regions are drawn apart. */
  readonly regions: readonly (readonly string[])[];
}

const PANEL_FORM = {
  height: 158,
  partitionGap: 10,
  y: 70,
  r: 20,
  isLessonFigure: false,
  regions: [],
} as const;
/** Gap between two regions, in units of one node's width. */
const REGION_GAP = 1;
/** Space for a cross next to a node. */
const CROSS_SIZE = 13;
/**
 * A side narrower than this has one node and smaller insets. Its label gets a minimum width that
 * includes the adjacent gap.
 */
const NARROW_SIDE_WIDTH = 100;
const MIN_SIDE_LABEL_WIDTH = 70;

export function layoutStrip(input: StripInput): StripMarks {
  const { lane, width } = input;
  const form = input.form ?? { ...PANEL_FORM, from: 0, to: width };
  const { partitionGap, isLessonFigure } = form;
  const sides = getLaneSides(lane);
  const regionGaps = REGION_GAP * Math.max(0, form.regions.length - 1);
  const availableWidth =
    form.to - form.from - (isLessonFigure ? 0 : partitionGap * (sides.length - 1));
  const slotWidth = availableWidth / Math.max(1, lane.nodes.length + regionGaps);
  const backgrounds: SideBackgroundMark[] = [];
  const nodes: NodeMark[] = [];
  let x = form.from;
  for (const [i, side] of sides.entries()) {
    const sideNodes = lane.nodes.filter((node) => node.side === side);
    const ground = slotWidth * sideNodes.length;
    const last = i === sides.length - 1 && i > 0;
    const nodeInput = { ...input, form, slotWidth };
    const firstNodeIndex = nodes.length;
    sideNodes.forEach((node, k) => {
      const regionIndex = form.regions.findIndex((names) => names.includes(node.name));
      nodes.push(
        layoutNode(
          node,
          x + slotWidth * (k + 0.5 + REGION_GAP * Math.max(0, regionIndex)),
          nodeInput,
        ),
      );
    });
    const mark = layoutSideBackground(side, { x, ground, last }, input);
    backgrounds.push(
      isLessonFigure
        ? { ...mark, ...UNLABELED, x: getSideStart(nodes, firstNodeIndex, partitionGap) }
        : mark,
    );
    x += ground + (isLessonFigure ? 0 : partitionGap);
  }
  return {
    width,
    height: form.height,
    // In a lesson each background extends to the next partition or to the figure's edge.
    backgrounds: backgrounds.map((background, i) =>
      isLessonFigure
        ? {
            ...background,
            width: (backgrounds[i + 1]?.x ?? width + partitionGap) - partitionGap - background.x,
          }
        : background,
    ),
    partitionGaps: backgrounds.slice(1).map((ground) => ({
      id: ground.id,
      x: ground.x - partitionGap / 2,
      scale: isLessonFigure ? partitionGap / 15 : 1,
    })),
    ...layoutLinks(nodes, { ...input, form }),
    nodes,
  };
}

type StripInputWithForm = StripInput & { readonly form: StripForm };

function layoutSideBackground(
  side: string,
  { x, ground, last }: { readonly x: number; readonly ground: number; readonly last: boolean },
  { lane, texts }: StripInput,
): SideBackgroundMark {
  const inset = ground < NARROW_SIDE_WIDTH ? 4 : 14;
  return {
    id: side,
    x,
    width: ground,
    isHatched: side !== '' && getLaneSides(lane).indexOf(side) % 2 === 0,
    letter: side,
    textX: last ? x + ground - inset : x + inset,
    anchor: last ? 'end' : 'start',
    labels: breakLines(
      describeSide(lane, side, texts),
      Math.max(MIN_SIDE_LABEL_WIDTH, ground - inset - 4),
    ),
  };
}

/** In a lesson, a side's caption is shown at its client instead. */
const UNLABELED = { isHatched: false, letter: '', labels: [] } as const;

/**
 * Returns where the background of the side starting at this node begins. A partition runs midway
 * between two nodes.
 */
function getSideStart(nodes: readonly NodeMark[], first: number, cut: number): number {
  const [left, right] = [nodes[first - 1], nodes[first]];
  return left === undefined || right === undefined ? 0 : (left.x + right.x + cut) / 2;
}

function layoutNode(
  node: LabNodeView,
  x: number,
  input: StripInputWithForm & { readonly slotWidth: number },
): NodeMark {
  const { lane, selection, register, texts, form, slotWidth } = input;
  const { strip } = texts;
  const leader = lane.nodes.find(({ leads, status }) => leads && status === 'running');
  const values = formatSiblings(node.values);
  const state = node.status === 'running' ? node.role : strip.status[node.status];
  return {
    id: node.id,
    name: node.name,
    x,
    y: form.y,
    r: Math.max(
      form.r / 2,
      Math.min(form.r, slotWidth / 2 - (form.isLessonFigure ? 0 : CROSS_SIZE)),
    ),
    // Lesson figures do not highlight candidates, since elections are another lesson's topic.
    variant:
      form.isLessonFigure && node.status === 'running' && !node.leads
        ? 'plain'
        : getNodeAppearance(node),
    valueOffsetY: form.r + 20,
    value: `${register}=${values === '' ? '–' : values}`,
    isBehind: leader !== undefined && formatSiblings(leader.values) !== values,
    selected: selection === node.id,
    label: strip.node({
      name: node.name,
      side: node.side,
      state,
      term: node.term === null ? '' : `, ${strip.term(node.term)}`,
      values: values === '' ? strip.neverWritten : `${register}=${values}`,
    }),
  };
}

/** Formats siblings compactly. More than two are shown as a count. */
export function formatSiblings(values: readonly string[]): string {
  const [first = '', second] = values;
  if (second === undefined) return first;
  return values.length === 2 ? `${first}|${second}` : `${first} +${values.length - 1}`;
}

/** Statechart states in which a node is campaigning. */
const CANDIDATE_ROLES = new Set(['candidate', 'precandidate']);

function getNodeAppearance({ status, leads, role }: LabNodeView): NodeMark['variant'] {
  if (status !== 'running') return status;
  if (leads) return 'leads';
  return CANDIDATE_ROLES.has(role) ? 'campaigning' : 'plain';
}

/**
 * Links neighbors in the row. A link can also be cut within a side; between sides it ends at the
 * gap.
 */
function layoutLinks(
  nodes: readonly NodeMark[],
  { lane, network, selection, texts, form }: StripInputWithForm,
): Pick<StripMarks, 'links' | 'dropMarkers'> {
  const links: StripMarks['links'][number][] = [];
  const crosses: StripMarks['dropMarkers'][number][] = [];
  const sideByName = new Map(lane.nodes.map(({ name, side }) => [name, side]));
  nodes.slice(1).forEach((right, i) => {
    const left = nodes[i];
    if (left === undefined) return;
    const id = `${left.name}-${right.name}`;
    const crossesSides = sideByName.get(left.name) !== sideByName.get(right.name);
    const [from, to] = [left.x + left.r, right.x - right.r];
    const middle = (from + to) / 2;
    const ends = [left.name, right.name].sort();
    const link = `link/${ends.join('-')}`;
    const linkFields = { link, selected: selection === link };
    const cut = crossesSides || isLinkCut(network, left.name, right.name);
    // A lesson draws no cut link, since messages are visibly dropped there.
    if (cut && form.isLessonFigure) return;
    if (!crossesSides) {
      const label = texts.strip.link(ends[0] ?? '', ends[1] ?? '', cut);
      links.push({ id, x1: from, x2: to, y: form.y, cut, ...linkFields, label });
      if (cut) crosses.push({ id, x: middle, y: form.y });
      return;
    }
    const edge = (left.x + right.x) / 2;
    const label = texts.strip.link(ends[0] ?? '', ends[1] ?? '', cut);
    links.push({
      id: `${id}-left`,
      x1: from,
      x2: edge - form.partitionGap / 2,
      y: form.y,
      cut,
      ...linkFields,
      label,
    });
    links.push({
      id: `${id}-right`,
      x1: edge + form.partitionGap / 2,
      x2: to,
      y: form.y,
      cut,
      ...linkFields,
      label,
    });
    crosses.push({ id: `${id}-left`, x: edge - form.partitionGap / 2 - 7, y: form.y });
    crosses.push({ id: `${id}-right`, x: edge + form.partitionGap / 2 + 7, y: form.y });
  });
  return { links, dropMarkers: crosses };
}

/** Whether the link is cut in at least one direction. */
function isLinkCut(network: NetworkView | null, a: string, b: string): boolean {
  return (network?.cuts ?? []).some(
    ({ from, to }) => (from === a && to === b) || (from === b && to === a),
  );
}

/**
 * Describes a side from its nodes' states and the configuration alone: whether it has a leader and
 * a majority, or how many replicas run out of those that reads and writes need.
 */
function describeSide(
  lane: Pick<LaneView, 'nodes' | 'protocol'>,
  side: string,
  { strip }: LabPanelTexts,
): string {
  const { protocol, nodes } = lane;
  const running = nodes.filter((node) => node.side === side && node.status === 'running');
  const leads = running.some((node) => node.leads);
  const runningText = strip.running(
    running.length,
    nodes.filter((node) => node.side === side).length,
  );
  switch (protocol.kind) {
    case 'single':
      return leads ? strip.holdsData : strip.noCopy;
    case 'leaderless': {
      // With fewer replicas than nodes, which nodes count depends on the key.
      if (protocol.n !== nodes.length || protocol.sloppy) return runningText;
      return strip.quorum(running.length, Math.max(protocol.r, protocol.w));
    }
    case 'multiMaster':
      return runningText;
    case 'raft':
      return describeLeadership('raft', leads, running, nodes, strip);
    case 'timeline':
      return leads ? strip.leads.timeline : strip.noLeader.timeline;
    case 'primary2pc':
    case 'primary':
      return describeLeadership('primary', leads, running, nodes, strip);
  }
}

function describeLeadership(
  family: 'raft' | 'primary',
  leads: boolean,
  running: readonly LabNodeView[],
  allNodes: readonly LabNodeView[],
  strip: LabPanelTexts['strip'],
): string {
  const isMajority = running.length > allNodes.length / 2;
  if (leads)
    return strip.joinPair(strip.leads[family], isMajority ? strip.majority : strip.noMajority);
  return isMajority
    ? strip.joinPair(strip.majority, strip.noLeader[family])
    : strip.noLeader[family];
}
