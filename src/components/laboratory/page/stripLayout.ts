import type { NetworkView } from '../../network/types';
import type { LabNodeView, LaneView } from '../laneView';
import { breakLines, sidesOf } from './sentences';
import type { CapTexts } from './texts';

/** The nodes of a lane in a row, side by side of the cut, in reference units. */
export interface StripMarks {
  readonly width: number;
  readonly height: number;
  readonly grounds: readonly GroundMark[];
  /** Between two sides. */
  readonly cuts: readonly { readonly id: string; readonly x: number; readonly scale: number }[];
  readonly links: readonly {
    readonly id: string;
    readonly x1: number;
    readonly x2: number;
    readonly y: number;
    readonly cut: boolean;
    /** `link/n1-n2`: both ends in the order of their names. */
    readonly link: string;
    readonly selected: boolean;
    readonly label: string;
  }[];
  /** Where what is sent ends. */
  readonly crosses: readonly { readonly id: string; readonly x: number; readonly y: number }[];
  readonly nodes: readonly NodeMark[];
}

/** What a drawing over the strip must know: its size in reference units, and where the nodes stand. */
export interface StripPaper {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
  readonly r: number;
  readonly form: 'row';
  /** In the order of the lane's nodes, whatever side they stand on. */
  readonly members: readonly { readonly name: string; readonly x: number; readonly y: number }[];
}

export function paperOf({ nodes, width, height }: StripMarks, scale: number): StripPaper {
  const members = [...nodes].sort((a, b) => (a.name < b.name ? -1 : 1));
  return { width, height, scale, r: nodes[0]?.r ?? PANEL.r, form: 'row', members };
}

export interface GroundMark {
  readonly id: string;
  readonly x: number;
  readonly width: number;
  readonly hatched: boolean;
  readonly letter: string;
  /** Where letter and words stand, and which way they run. */
  readonly textX: number;
  readonly anchor: 'start' | 'end';
  /** One line under the other, the last at the bottom. */
  readonly words: readonly string[];
}

export interface NodeMark {
  readonly id: string;
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly look: 'leads' | 'asks' | 'plain' | 'stopped' | 'paused';
  readonly value: string;
  /** How far under the node's middle its value stands. */
  readonly drop: number;
  /** Not what the leading node has. */
  readonly isBehind: boolean;
  readonly selected: boolean;
  readonly label: string;
}

interface StripInput {
  readonly lane: LaneView;
  readonly network: NetworkView | null;
  readonly width: number;
  readonly selection: string | null;
  /** Name of the register whose copies the nodes show. */
  readonly register: string;
  readonly texts: CapTexts;
  /** How it stands in a lesson's picture; absent = as in the panel. */
  readonly form?: StripForm;
}

/** The measures of a row of nodes. */
export interface StripForm {
  readonly height: number;
  /** Width of the cut, place of the row of nodes, and largest radius of a node. */
  readonly cut: number;
  readonly y: number;
  readonly r: number;
  /** Where the nodes stand; the ground reaches to the edges of the paper. */
  readonly from: number;
  readonly to: number;
  /** In a lesson nodes keep their places: a cut is taken from the ground between them, and has no words. */
  readonly isStory: boolean;
  /** Names of nodes that are near each other, from left to right; each group stands apart. */
  readonly places: readonly (readonly string[])[];
}

const PANEL = { height: 158, cut: 10, y: 70, r: 20, isStory: false, places: [] } as const;
/** Between two places, in widths of a node's ground. */
const APART = 1;
/** What a cross beside a node needs. */
const CROSS = 13;
/** The ground of a single node; and what its words need at least, the gap beside it included. */
const NARROW = 100;
const WORDS = 70;

export function layoutStrip(input: StripInput): StripMarks {
  const { lane, width } = input;
  const form = input.form ?? { ...PANEL, from: 0, to: width };
  const { cut, isStory } = form;
  const sides = sidesOf(lane);
  const far = APART * Math.max(0, form.places.length - 1);
  const room = form.to - form.from - (isStory ? 0 : cut * (sides.length - 1));
  const each = room / Math.max(1, lane.nodes.length + far);
  const grounds: GroundMark[] = [];
  const nodes: NodeMark[] = [];
  let x = form.from;
  for (const [i, side] of sides.entries()) {
    const own = lane.nodes.filter((node) => node.side === side);
    const ground = each * own.length;
    const last = i === sides.length - 1 && i > 0;
    const place = { ...input, form, each };
    const first = nodes.length;
    own.forEach((node, k) => {
      const before = form.places.findIndex((names) => names.includes(node.name));
      nodes.push(nodeMark(node, x + each * (k + 0.5 + APART * Math.max(0, before)), place));
    });
    const mark = groundMark(side, { x, ground, last }, input);
    grounds.push(isStory ? { ...mark, ...BARE, x: edgeBefore(nodes, first, cut) } : mark);
    x += ground + (isStory ? 0 : cut);
  }
  return {
    width,
    height: form.height,
    // In a lesson each reaches to the next cut, or to the edge of the stage.
    grounds: grounds.map((one, i) =>
      isStory ? { ...one, width: (grounds[i + 1]?.x ?? width + cut) - cut - one.x } : one,
    ),
    cuts: grounds
      .slice(1)
      .map((ground) => ({ id: ground.id, x: ground.x - cut / 2, scale: isStory ? cut / 15 : 1 })),
    ...linksOf(nodes, { ...input, form }),
    nodes,
  };
}

type Formed = StripInput & { readonly form: StripForm };

function groundMark(
  side: string,
  { x, ground, last }: { readonly x: number; readonly ground: number; readonly last: boolean },
  { lane, texts }: StripInput,
): GroundMark {
  const inset = ground < NARROW ? 4 : 14;
  return {
    id: side,
    x,
    width: ground,
    hatched: side !== '' && sidesOf(lane).indexOf(side) % 2 === 0,
    letter: side,
    textX: last ? x + ground - inset : x + inset,
    anchor: last ? 'end' : 'start',
    words: breakLines(sideWords(lane, side, texts), Math.max(WORDS, ground - inset - 4)),
  };
}

/** In a lesson what is said of a side stands at its client. */
const BARE = { hatched: false, letter: '', words: [] } as const;

/** Where the ground begins whose first node this is: a cut runs midway between two. */
function edgeBefore(nodes: readonly NodeMark[], first: number, cut: number): number {
  const [left, right] = [nodes[first - 1], nodes[first]];
  return left === undefined || right === undefined ? 0 : (left.x + right.x + cut) / 2;
}

function nodeMark(
  node: LabNodeView,
  x: number,
  input: Formed & { readonly each: number },
): NodeMark {
  const { lane, selection, register, texts, form, each } = input;
  const { strip } = texts;
  const leader = lane.nodes.find(({ leads, status }) => leads && status === 'running');
  const values = printValues(node.values);
  const state = node.status === 'running' ? node.role : strip.status[node.status];
  return {
    id: node.id,
    name: node.name,
    x,
    y: form.y,
    r: Math.max(form.r / 2, Math.min(form.r, each / 2 - (form.isStory ? 0 : CROSS))),
    // Who asks for votes is another lesson's.
    look: form.isStory && node.status === 'running' && !node.leads ? 'plain' : lookOf(node),
    drop: form.r + 20,
    value: `${register}=${values === '' ? '–' : values}`,
    isBehind: leader !== undefined && printValues(leader.values) !== values,
    selected: selection === node.id,
    label: strip.node({
      name: node.name,
      side: node.side,
      state,
      term: node.term === null ? '' : `, ${strip.term(node.term)}`,
      values: values === '' ? strip.absent : `${register}=${values}`,
    }),
  };
}

/** Siblings in one word; more than two are counted. */
export function printValues(values: readonly string[]): string {
  const [first = '', second] = values;
  if (second === undefined) return first;
  return values.length === 2 ? `${first}|${second}` : `${first} +${values.length - 1}`;
}

/** Roles in which a node asks others to let it lead, in the words of the statecharts. */
const ASKING = new Set(['candidate', 'precandidate']);

function lookOf({ status, leads, role }: LabNodeView): NodeMark['look'] {
  if (status !== 'running') return status;
  if (leads) return 'leads';
  return ASKING.has(role) ? 'asks' : 'plain';
}

/** Between neighbours of the row. Inside a side a link can be cut as well; between sides it ends at the gap. */
function linksOf(
  nodes: readonly NodeMark[],
  { lane, network, selection, texts, form }: Formed,
): Pick<StripMarks, 'links' | 'crosses'> {
  const links: StripMarks['links'][number][] = [];
  const crosses: StripMarks['crosses'][number][] = [];
  const sideOf = new Map(lane.nodes.map(({ name, side }) => [name, side]));
  nodes.slice(1).forEach((right, i) => {
    const left = nodes[i];
    if (left === undefined) return;
    const id = `${left.name}-${right.name}`;
    const apart = sideOf.get(left.name) !== sideOf.get(right.name);
    const [from, to] = [left.x + left.r, right.x - right.r];
    const middle = (from + to) / 2;
    const ends = [left.name, right.name].sort();
    const link = `link/${ends.join('-')}`;
    const said = { link, selected: selection === link };
    const cut = apart || isCut(network, left.name, right.name);
    // A lesson draws no line where none is: a message dies there in sight.
    if (cut && form.isStory) return;
    if (!apart) {
      const label = texts.strip.link(ends[0] ?? '', ends[1] ?? '', cut);
      links.push({ id, x1: from, x2: to, y: form.y, cut, ...said, label });
      if (cut) crosses.push({ id, x: middle, y: form.y });
      return;
    }
    const edge = (left.x + right.x) / 2;
    const label = texts.strip.link(ends[0] ?? '', ends[1] ?? '', cut);
    links.push({
      id: `${id}-left`,
      x1: from,
      x2: edge - form.cut / 2,
      y: form.y,
      cut,
      ...said,
      label,
    });
    links.push({
      id: `${id}-right`,
      x1: edge + form.cut / 2,
      x2: to,
      y: form.y,
      cut,
      ...said,
      label,
    });
    crosses.push({ id: `${id}-left`, x: edge - form.cut / 2 - 7, y: form.y });
    crosses.push({ id: `${id}-right`, x: edge + form.cut / 2 + 7, y: form.y });
  });
  return { links, crosses };
}

/** In at least one direction. */
function isCut(network: NetworkView | null, one: string, other: string): boolean {
  return (network?.cuts ?? []).some(
    ({ from, to }) => (from === one && to === other) || (from === other && to === one),
  );
}

/**
 * What can be said of one side from the states of its nodes and the configuration alone: who leads there and
 * whether it holds a majority, or how many copies run of those that a read and a write need.
 */
function sideWords(
  lane: Pick<LaneView, 'nodes' | 'protocol'>,
  side: string,
  { strip }: CapTexts,
): string {
  const { protocol, nodes } = lane;
  const running = nodes.filter((node) => node.side === side && node.status === 'running');
  const leads = running.some((node) => node.leads);
  const plain = strip.running(running.length, nodes.filter((node) => node.side === side).length);
  switch (protocol.kind) {
    case 'single':
      return leads ? strip.holds : strip.noCopy;
    case 'leaderless': {
      // With fewer replicas than nodes it depends on the key which of them count.
      if (protocol.n !== nodes.length || protocol.sloppy) return plain;
      return strip.quorum(running.length, Math.max(protocol.r, protocol.w));
    }
    case 'multiMaster':
      return plain;
    case 'raft':
      return leadership('raft', leads, running, nodes, strip);
    case 'timeline':
      return leads ? strip.leads.timeline : strip.nobody.timeline;
    case 'primary2pc':
    case 'primary':
      return leadership('primary', leads, running, nodes, strip);
  }
}

function leadership(
  word: 'raft' | 'primary',
  leads: boolean,
  running: readonly LabNodeView[],
  all: readonly LabNodeView[],
  strip: CapTexts['strip'],
): string {
  const isMajority = running.length > all.length / 2;
  if (leads) return strip.both(strip.leads[word], isMajority ? strip.majority : strip.noMajority);
  return isMajority ? strip.both(strip.majority, strip.nobody[word]) : strip.nobody[word];
}
