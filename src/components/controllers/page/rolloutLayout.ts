import { limitsOf } from '../../../kube/fenceposts';
import { milliValueOf } from '../../../kube/quantity';
import type { FigureProps } from '../../../ui/viewProps';
import type { NodeView, PodView, WorkloadView } from '../../apiserver/objects';
import {
  type Area,
  type Named,
  naming,
  type PodBlock,
  stateOf,
  type WordMark,
} from './replicasLayout';
import type { WorkloadTexts } from './workloadTexts';

/**
 * A rolling update as a pile of pods: ready ones at the bottom, so that they reach the lower line, and all of them
 * together stay below the upper one. CSS pixels.
 */
export interface RolloutMarks {
  readonly width: number;
  readonly height: number;
  readonly pods: readonly (PodBlock & { readonly tone: 'old' | 'new' })[];
  readonly lines: readonly LineMark[];
  readonly sets: readonly SetMark[];
  readonly deployment: (Area & Named & { readonly name: string; readonly detail: string }) | null;
  readonly nodes: readonly NodeMark[];
  readonly wires: readonly string[];
  /** What is ready, less what must stay: so many old pods may go. */
  readonly sum: readonly SumLine[];
  /** What the Deployment says of the update, verbatim. */
  readonly deadline: WordMark | null;
}
interface NodeMark extends Area, Named {
  readonly name: string;
  /** Whether one more pod could come. */
  readonly detail: string;
  /** It is cordoned. */
  readonly isGone: boolean;
}
interface SumLine {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly text: string;
  readonly number: string;
  /** Height of the line that the result stands under; null = it is none. */
  readonly rule: number | null;
}
interface LineMark extends Named {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly text: string;
  readonly detail: string;
  readonly textY: number;
}
interface SetMark extends Area, Named {
  readonly tone: 'old' | 'new';
  /** How its pods are; a set without any is empty. */
  readonly state: 'ready' | 'starting' | 'empty';
  readonly version: string;
  readonly name: string;
  readonly detail: string;
  /** Where its name begins. */
  readonly at: { readonly x: number; readonly y: number };
}

export interface RolloutInput extends Pick<FigureProps, 'size' | 'room' | 'show' | 'selection'> {
  readonly deployment: WorkloadView | null;
  readonly sets: readonly WorkloadView[];
  readonly pods: readonly PodView[];
  readonly nodes: readonly NodeView[];
  readonly texts: WorkloadTexts;
}

const PHONE = 640;

export function layoutRollout(input: RolloutInput): RolloutMarks {
  const { size, room, show, selection, deployment, texts } = input;
  const named = naming(selection);
  const isSmall = size.width < PHONE;
  const wanted = deployment?.wanted ?? 0;
  const { surge, unavailable } = deployment?.update ?? { surge: 0, unavailable: 0 };
  const { most, least } = limitsOf({ maxSurge: surge, maxUnavailable: unavailable }, wanted);
  const gap = 8;
  const side = Math.min(64, (room.height - (isSmall ? 64 : 144)) / Math.max(1, most) - gap);
  const x = room.x + room.width * (isSmall ? 0.46 : 0.56) - side / 2;
  const ground = room.y + (room.height + most * (side + gap)) / 2;
  const topOf = (count: number) => ground - count * (side + gap);
  const versions = versionsOf(input);
  const newest = input.sets.findLast(({ image }) => image === deployment?.image)?.id ?? '';
  const pile = piled(input, newest);
  const pods = !show.has('pods')
    ? []
    : pile.map((pod, i) => {
        const state = stateOf(pod);
        const version = versions.get(pod.image) ?? '';
        return {
          x,
          y: topOf(i + 1) + gap / 2,
          width: side,
          height: side,
          ...named(pod.id, 'pods', texts.pod(pod.name, version, texts.states[state])),
          text: texts.version(version),
          note: '',
          state,
          tone: pod.owner === newest ? ('new' as const) : ('old' as const),
        };
      });
  const over = isSmall ? 8 : 24;
  const line = (layer: string, count: number, text: string, detail: string): LineMark[] =>
    !show.has(layer) || deployment === null
      ? []
      : [
          {
            ...named(layer, layer, text),
            from: x - over,
            to: x + side + over,
            y: topOf(count),
            text,
            detail: isSmall ? '' : detail,
            textY: topOf(count) + 7,
          },
        ];
  const ready = pile.filter(({ isReady }) => isReady).length;
  const place = { x, side, versions, newest, isSmall, named, middle: topOf(most / 2) };
  const own = setsOf(input, place);
  const nodes = nodesOf(input, { x, ground, row: side + gap, rows: most, gap });
  const ties = pods.flatMap((pod, i) =>
    nodes
      .filter(({ name }) => name === pile[i]?.node)
      .map(
        (node) => `M${node.x + node.width} ${node.y + node.height / 2}L${x} ${pod.y + side / 2}`,
      ),
  );
  return {
    ...size,
    pods,
    lines: [
      ...line('most', most, texts.atMost(most), `${wanted} + maxSurge ${surge}`),
      ...line('least', least, texts.atLeast(least), `${wanted} − maxUnavailable ${unavailable}`),
    ],
    ...own,
    nodes,
    wires: [...own.wires, ...ties],
    sum: show.has('spare')
      ? sumOf({ ready, least }, { x: x + side + over, y: topOf(least) }, input)
      : [],
    deadline:
      // Until then the reason is one of calm progress, and no alarm.
      show.has('deadline') && deployment?.progressing === 'ProgressDeadlineExceeded'
        ? {
            x: nodes[0]?.x ?? room.x,
            y: own.deployment === null ? ground + 20 : own.deployment.y + SAID,
            text: deployment.progressing,
          }
        : null,
  };
}

/** A column left of the pile and as high, in the place of the ReplicaSets; the first node is the lowest. */
function nodesOf(
  { nodes, pods, room, show, selection, texts }: RolloutInput,
  pile: Readonly<Record<'x' | 'ground' | 'row' | 'rows' | 'gap', number>>,
): NodeMark[] {
  if (!show.has('nodes') || show.has('sets')) return [];
  // Beside a pile of many small pods they keep the height of their two lines.
  const row = Math.min(Math.max(pile.row, 56), (pile.row * pile.rows) / nodes.length);
  const width = Math.min(144, pile.x - room.x - 28);
  const x = Math.max(room.x, pile.x - width - 64);
  const needed = pods.at(-1)?.milliCpu ?? 0;
  return nodes
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ id, name, isCordoned, allocatable }, i) => {
      const taken = pods.reduce((sum, pod) => sum + (pod.node === name ? pod.milliCpu : 0), 0);
      const isFull = taken + needed > milliValueOf(allocatable.cpu);
      const detail = texts.node[isCordoned ? 'closed' : isFull ? 'full' : 'free'];
      return {
        x,
        y: pile.ground - (i + 1) * row + pile.gap / 2,
        width,
        height: row - pile.gap,
        ...naming(selection)(id, 'nodes', `${name}, ${detail}`),
        name,
        detail,
        isGone: isCordoned,
      };
    });
}

function sumOf(
  { ready, least }: { readonly ready: number; readonly least: number },
  line: { readonly x: number; readonly y: number },
  { size, texts }: RolloutInput,
): SumLine[] {
  const isSmall = size.width < PHONE;
  const row = isSmall ? 24 : 40;
  const from = line.x + (isSmall ? 8 : 16);
  const to = from + (isSmall ? 104 : 168);
  const first = line.y + (isSmall ? 40 : 84);
  return [
    { text: texts.ready, number: String(ready) },
    { text: texts.mustStay, number: `− ${least}` },
    { text: texts.mayGo, number: String(Math.max(0, ready - least)) },
  ].map((one, i) => {
    const y = first + i * row;
    return { ...one, from, to, y, rule: i < 2 ? null : y - row * 0.66 };
  });
}

/** From the Deployment's box down to its own words, past its ReplicaSets. */
const SAID = 160;

/** What is ready first, the old before the new; what ends is not counted and not drawn. */
function piled({ pods, show }: RolloutInput, newest: string): readonly PodView[] {
  const rank = ({ isReady, owner }: PodView) => (isReady ? 0 : 2) + (owner === newest ? 1 : 0);
  // In the order of their nodes, so that the lines to these do not cross.
  const byNode = (a: PodView, b: PodView) =>
    show.has('nodes') ? Number(a.node > b.node) - Number(a.node < b.node) : 0;
  return pods.filter(({ isEnding }) => !isEnding).sort((a, b) => rank(a) - rank(b) || byNode(a, b));
}

/** Images by their order: the first is version 1. */
function versionsOf({ sets }: RolloutInput): ReadonlyMap<string, string> {
  const images = [...new Set(sets.map(({ image }) => image))];
  return new Map(images.map((image, i) => [image, String(i + 1)]));
}

interface Spot {
  readonly x: number;
  readonly side: number;
  readonly versions: ReadonlyMap<string, string>;
  readonly newest: string;
  readonly isSmall: boolean;
  readonly named: ReturnType<typeof naming>;
  readonly middle: number;
}

/** The Deployment and its newest two ReplicaSets, left of the pile; where it is narrow, the sets alone. */
function setsOf(
  { deployment, sets, pods, room, show, texts }: RolloutInput,
  { versions, newest, isSmall, named, middle }: Spot,
): Pick<RolloutMarks, 'sets' | 'deployment' | 'wires'> {
  if (!show.has('sets') || deployment === null) return { sets: [], deployment: null, wires: [] };
  const hasBox = room.width >= PHONE;
  const side = isSmall ? 40 : 56;
  const left = room.x + (hasBox ? 148 : 0);
  const marks = sets
    .slice(-2)
    .toReversed()
    .map((set, i): SetMark => {
      const isNew = set.id === newest;
      const own = pods.filter(({ owner, isEnding }) => owner === set.id && !isEnding);
      const name = isNew ? texts.newSet : texts.oldSet;
      const detail = texts.holds(own.length);
      const y = middle + (i === 0 ? -side - (isSmall ? 48 : 24) : isSmall ? 8 : 24);
      return {
        x: left,
        y,
        width: side,
        height: side,
        ...named(set.id, 'sets', `${set.name}, ${name}, ${detail}`),
        tone: isNew ? 'new' : 'old',
        state:
          own.length === 0 ? 'empty' : own.some(({ isReady }) => isReady) ? 'ready' : 'starting',
        version: texts.version(versions.get(set.image) ?? ''),
        name,
        detail,
        at: isSmall ? { x: left, y: y + side + 16 } : { x: left + side + 12, y: y + side / 2 - 4 },
      };
    });
  if (!hasBox) return { sets: marks, deployment: null, wires: [] };
  const box = { x: room.x, y: middle - 40, width: 112, height: 80 };
  return {
    sets: marks,
    deployment: {
      ...box,
      ...named(deployment.id, 'sets', `${deployment.name}, ${texts.wants(deployment.wanted)}`),
      name: deployment.name,
      detail: texts.wants(deployment.wanted),
    },
    wires: [
      ...marks.map(
        ({ x: at, y, height }) =>
          `M${box.x + box.width} ${middle}H${at - 18}V${y + height / 2}H${at}`,
      ),
      ...(show.has('deadline') ? [`M${box.x + 4} ${box.y + box.height}V${box.y + SAID - 18}`] : []),
    ],
  };
}
