import { widthOf } from '../../../ui/marks';
import type { FigureProps } from '../../../ui/viewProps';
import type { LatencyModel, NetworkView } from '../../network/types';
import type { LaneView, ReaderView } from '../laneView';
import type { WordMark } from './drawStrip';
import { printSpan } from './sentences';
import { factOf, fateOf, lettersOf, staleOf, type Tone } from './storyFacts';
import type { StoryTexts } from './storyTexts';
import { isConfirmation, layoutWays, type WayMark } from './storyWays';
import { layoutStrip, type NodeMark, type StripForm, type StripMarks } from './stripLayout';
import type { CapTexts } from './texts';

/**
 * A store as a lesson shows it: the panel's row of nodes in the lesson's size, and around it whoever asks there, what
 * they have heard, and the messages that the step follows. CSS pixels.
 */
export interface StoryMarks extends StripMarks {
  readonly title: WordMark;
  /** `consistent: CP`; '' = the words have not come to it. */
  readonly letters: string;
  /** Between this store and the one above it; a cut goes through. */
  readonly rules: readonly { readonly from: number; readonly to: number }[];
  readonly places: readonly PlaceMark[];
  readonly distances: readonly WordMark[];
  /** What each machine's wall clock shows. */
  readonly clocks: readonly WordMark[];
  readonly readers: readonly ReaderMark[];
  readonly ways: readonly WayMark[];
  /** One fact about the whole store; null = none. */
  readonly fate: WordMark | null;
  /** Under the first machine: a square for each write that only it has, a cross for each that is lost. */
  readonly pile: readonly WordMark[];
}

interface PlaceMark {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface ReaderMark {
  readonly id: string;
  readonly layer: 'readers' | 'writers';
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly text: string;
  readonly selected: boolean;
  readonly label: string;
  /** The line to its machine. */
  readonly link: { readonly from: number; readonly to: number };
  readonly fact: FactMark | null;
}

interface FactMark {
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
  readonly tone: Tone;
  readonly head: string;
  readonly lines: readonly string[];
  /** From the head to the first line, and from line to line. */
  readonly drop: number;
}

export interface StoryInput
  extends Pick<
    FigureProps,
    'size' | 'room' | 'variant' | 'show' | 'ever' | 'landed' | 'still' | 'lang'
  > {
  readonly lane: LaneView;
  /** Among the stores that are shown, and how many they are. */
  readonly position: number;
  readonly count: number;
  readonly network: NetworkView | null;
  readonly readers: readonly ReaderView[];
  readonly flights: Parameters<typeof layoutWays>[0]['flights'];
  readonly at: number;
  readonly selection: string | null;
  readonly texts: CapTexts;
  readonly words: StoryTexts;
}

export function layoutStory(input: StoryInput): StoryMarks {
  const { lane, position, network, show, room, size, selection, texts, words, lang } = input;
  const places = show.has('places') ? placesOf(lane, network) : [];
  // Room is kept for whoever is seen in any step, unless three places need all of a phone's width.
  const seen = input.variant === 'article' && places.length > 2 ? show : (input.ever ?? show);
  const readers = atEnds(lane, input.readers).filter(
    (one) => seen.has(layerOf(one)) && (one.writes || !isNextDoor(lane, places, one.node)),
  );
  const measures = measuresOf(input, readers, places);
  const { form, top, isSmall } = measures;
  const key = input.readers[0]?.key ?? 'x';
  const strip = layoutStrip({
    lane,
    network,
    width: size.width,
    selection,
    register: key,
    texts,
    form,
  });
  const nodes = strip.nodes.map((node) => storyNode(node, input, isSmall ? '' : `${key}=`));
  const boxes = readers
    .filter((one) => show.has(layerOf(one)))
    .map((reader) => readerMark(reader, { ...strip, nodes }, input, measures));
  const fate = show.has('lost')
    ? fateOf(lane, words)
    : show.has('stale')
      ? staleOf(lane, words)
      : null;
  const lost = lane.durability?.lost ?? 0;
  const pitch = isSmall ? 8 : 16;
  const besidePile =
    show.has('alone') && !isSmall
      ? (nodes[0]?.x ?? 0) + 2 * pitch + widthOf(fate?.text ?? '', 28) / 2
      : 0;
  return {
    ...strip,
    nodes,
    pile: Array.from({ length: show.has('alone') ? lost + lane.alone : 0 }, (_write, i) => ({
      x: (nodes[0]?.x ?? 0) + pitch * (1 - (i % PILE)),
      y: measures.fact + pitch * (Math.floor(i / PILE) + (isSmall ? 1.5 : -0.75)),
      text: i < lost ? '×' : '■',
      tone: i < lost ? 'bad' : 'plain',
    })),
    title: { x: room.x, y: top, text: show.has('names') ? lane.title[lang] : '' },
    letters: show.has('letters') ? lettersOf(lane, words) : '',
    // One pair of scissors cuts them all; on a phone the left is the title's.
    cuts: strip.cuts.filter(({ x }) => position === 0 && !(isSmall && x < size.width * 0.4)),
    rules: (position === 0 ? [] : strip.grounds).map(({ x, width }) => ({
      from: Math.max(room.x, x),
      to: Math.min(room.x + room.width, x + width),
    })),
    places: places.map((names) => placeMark(names, nodes, form)),
    distances: strip.cuts.length > 0 ? [] : distancesOf(places, nodes, network, form),
    clocks: (show.has('clocks') ? nodes : []).map(({ name, x, y, r }) => {
      const ahead = input.readers.find(({ node }) => node === name)?.ahead ?? 0;
      const text = printSpan(input.at + ahead);
      return {
        x,
        y: y - r - 12,
        text: isSmall ? text.replace(/\s.*/, '') : text,
        tone: ahead === 0 ? 'plain' : 'bad',
      };
    }),
    readers: boxes,
    ways: layoutWays({
      ...input,
      key,
      nodes,
      readers: boxes,
      cut: strip.cuts[0]?.x ?? null,
      bow: places.length > 1 ? form.y - top - form.r - (isSmall ? 24 : 40) : 0,
      isSmall,
    }),
    fate: fate && { ...fate, x: Math.max(room.x + room.width / 2, besidePile), y: measures.fact },
  };
}

/** So many writes stand in a row. */
const PILE = 11;

const layerOf = ({ writes }: ReaderView) => (writes ? 'writers' : 'readers');

/** Under a machine stands its copy, or that it has confirmed a write; one that owns no copy is dashed, and shows what it keeps for others. */
function storyNode(
  node: NodeMark,
  { lane, show, landed }: StoryInput,
  /** Stands before a value; a phone has no room for it. */
  name: string,
): NodeMark {
  const { owns, role, hinted } = lane.nodes.find(({ id }) => id === node.id) ?? {};
  if (show.has('owners') && (owns === false || role === 'gateway'))
    return { ...node, look: 'asks', value: hinted?.[0] ? name + hinted[0] : '' };
  if (show.has('copies')) {
    // Who sends a write around has it.
    const has = landed.some((one) =>
      isConfirmation(one) ? one.from === node.id : one.type === 'Request' && one.to === node.id,
    );
    return { ...node, value: has ? '✓' : '', isBehind: false };
  }
  return { ...node, value: show.has('values') ? name + node.value.split('=').at(-1) : '' };
}

/** The rows of nodes are as wide as what stands beside them allows. */
interface Measures {
  readonly form: StripForm;
  /** Baselines of the title, and of the heads of facts. */
  readonly top: number;
  readonly fact: number;
  readonly box: { readonly width: number; readonly height: number };
  readonly isSmall: boolean;
}

const BOX = { width: 88, height: 48 };
const SMALL_BOX = { width: 52, height: 32 };

function measuresOf(
  { room, size, position, count, variant, lane, show }: StoryInput,
  readers: readonly ReaderView[],
  places: StripForm['places'],
): Measures {
  const isSmall = variant === 'article';
  const own = room.height / count;
  const isLast = position === count - 1;
  const box = isSmall ? SMALL_BOX : BOX;
  const r = isSmall ? 17 : own < 250 ? 28 : 32;
  const top = isSmall ? 26 : Math.max(30, own * (count > 1 ? 0.14 : 0.1));
  const y =
    places.length > 1
      ? own * 0.5
      : count === 1
        ? own * 0.4
        : top + r + (isSmall ? (show.has('clocks') ? 36 : 12) : own * 0.13);
  // What reads at one end only leaves the other one to the nodes, and what it hears needs the room beside them.
  const beside = isSmall ? box.width + 8 : room.width * (readers.length > 1 ? 0.2 : 0.27);
  const besideOf = (end: number) =>
    readers.some(({ node }) => node === lane.nodes.at(end)?.name) ? beside : 0;
  return {
    form: {
      height: isLast ? size.height - room.y - own * position : own,
      cut: isSmall ? 12 : 24,
      y,
      r,
      from: room.x + besideOf(0),
      to: room.x + room.width - besideOf(-1),
      isStory: true,
      places,
    },
    top,
    fact: y + r + (isSmall ? 44 : places.length > 1 ? 48 : own < 250 ? 52 : 64),
    box,
    isSmall,
  };
}

/** Those beside the first and the last node: each stands for the clients of its side. */
function atEnds({ nodes }: LaneView, readers: readonly ReaderView[]): ReaderView[] {
  const ends = [nodes[0]?.name, nodes.at(-1)?.name];
  return ends.flatMap((end) => readers.find(({ node }) => node === end) ?? []);
}

/** Where distance is the point, whoever stands in the leader's own place has nothing to tell. */
function isNextDoor({ nodes }: LaneView, places: StripForm['places'], name: string): boolean {
  const leader = nodes.find(({ leads }) => leads)?.name ?? '';
  return places.length > 1 && places.some((own) => own.includes(name) && own.includes(leader));
}

function readerMark(
  reader: ReaderView,
  { nodes, cuts }: StripMarks,
  { room, lane, selection, words, show, landed, at }: StoryInput,
  { form, fact, box, isSmall }: Measures,
): ReaderMark {
  const isLeft = reader.node === lane.nodes[0]?.name;
  const node = nodes.find(({ name }) => name === reader.node);
  const edge = (node?.x ?? 0) + (isLeft ? -1 : 1) * (node?.r ?? 0);
  // Who runs on the machine itself touches it: there is no link between them.
  const ends = show.has('aboard')
    ? [edge - box.width, edge]
    : [room.x, room.x + room.width - box.width];
  const x = ends[isLeft ? 0 : 1] ?? 0;
  // What one reader hears stands for its side.
  const border = cuts[0]?.x ?? room.x + room.width / 2;
  const isHeard = landed.some(({ type, to }) => type === 'Response' && to === reader.id);
  const said = factOf(reader, { words, at, isHeard, show });
  const text = reader.writes ? words.writer : words.reader;
  return {
    id: reader.id,
    layer: layerOf(reader),
    x,
    y: form.y - box.height / 2,
    ...box,
    text,
    selected: selection === reader.id,
    label: words.readerAt(
      text,
      reader.node,
      said === null ? '' : [said.head, ...said.lines].join(' '),
    ),
    link: isLeft ? { from: x + box.width, to: edge } : { from: edge, to: x },
    fact: said && {
      ...said,
      // On a phone there are two short lines instead of a long one.
      lines: isSmall ? said.lines : [said.lines.join(' ')],
      ...(isSmall || form.places.length > 1
        ? { x: isLeft ? room.x : room.x + room.width, anchor: isLeft ? 'start' : 'end' }
        : { x: ((isLeft ? room.x : room.x + room.width) + border) / 2, anchor: 'middle' }),
      y: fact,
      drop: isSmall ? 18 : 30,
    },
  };
}

/** Nodes in their order, those of one place together: a link that takes much longer than the shortest leads elsewhere. */
function placesOf({ nodes }: LaneView, network: NetworkView | null): string[][] {
  const times = (network?.links ?? []).map(({ latency }) => leastOf(latency));
  const near = FAR * Math.min(...times);
  const places: string[][] = [];
  for (const { name } of nodes) {
    const place = places.at(-1);
    const before = place?.at(-1);
    if (place !== undefined && before !== undefined && timeBetween(network, before, name) <= near)
      place.push(name);
    else places.push([name]);
  }
  return places;
}

/** So many times as long as the shortest way is another place. */
const FAR = 4;

function timeBetween(network: NetworkView | null, one: string, other: string): number {
  const link = network?.links.find(({ from, to }) => from === one && to === other);
  return link === undefined ? 0 : leastOf(link.latency);
}

function leastOf(latency: LatencyModel): number {
  switch (latency.kind) {
    case 'constant':
      return latency.value;
    case 'trace':
      return Math.min(...latency.values);
    default:
      return latency.min;
  }
}

function placeMark(
  names: readonly string[],
  nodes: StripMarks['nodes'],
  { y, r }: StripForm,
): PlaceMark {
  const own = nodes.filter(({ name }) => names.includes(name));
  const [first, last] = [own[0]?.x ?? 0, own.at(-1)?.x ?? 0];
  const pad = r * 0.45;
  const below = r + 12;
  return {
    id: names.join(' '),
    x: first - r - pad,
    y: y - r - pad,
    width: last - first + 2 * (r + pad),
    height: 2 * r + pad + below,
  };
}

/** How long a message takes from each place to the next. */
function distancesOf(
  places: StripForm['places'],
  nodes: StripMarks['nodes'],
  network: NetworkView | null,
  { y }: StripForm,
): WordMark[] {
  return places.slice(1).flatMap((names, i) => {
    const [left, right] = [places[i]?.at(-1), names[0]];
    if (left === undefined || right === undefined) return [];
    const [from, to] = [left, right].map((name) => nodes.find((node) => node.name === name)?.x);
    const millis = Math.round(timeBetween(network, left, right) / 1_000);
    return [{ x: ((from ?? 0) + (to ?? 0)) / 2, y: y - 10, text: `${millis}\u00a0ms` }];
  });
}
