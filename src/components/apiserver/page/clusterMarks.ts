import type { ObjectSource, Size } from '../../../scenario/panel';
import type { ViewObject } from '../../viewObject';
import type { PodView, WorkloadView } from '../objects';

/**
 * What the control-plane map is made of: kubectl on the left, everybody else on the right, the gate between them, and
 * etcd under it. A lesson, Explore and home each arrange these in their own way. CSS pixels.
 */

export interface ClusterMarks extends Size {
  readonly wires: readonly Wire[];
  readonly things: readonly Thing[];
  readonly words: readonly Word[];
  readonly capsules: readonly Thing[];
}
export interface Point {
  readonly x: number;
  readonly y: number;
}
export type Area = Point & Size;
export interface Wire {
  /** Classes. */
  readonly look: string;
  readonly path: string;
}
export interface Thing extends Area {
  /** What a click on it selects; '' = it is only a place. */
  readonly id: string;
  /** Classes; the first says what it is. */
  readonly look: string;
  readonly words: readonly Word[];
  readonly layer?: string;
  /** For whoever cannot see it, where its words do not say enough. */
  readonly label?: string;
  readonly radius?: number;
  /** A path in its colour: stripe, posts, cylinder. */
  readonly trim?: string;
}
export interface Word extends Point {
  readonly text: string;
  readonly size: number;
  /** `said` = as a program prints it. */
  readonly tone: 'name' | 'detail' | 'said';
  readonly anchor?: 'middle' | 'end';
}
/** Sizes of letters, and the way from a box's edge to them. */
export interface Type {
  readonly name: number;
  readonly detail: number;
  readonly inset: number;
}
export const LARGE: Type = { name: 20, detail: 14, inset: 24 };
export const SMALL: Type = { name: 14, detail: 12, inset: 14 };
/** The coloured edge of a box. */
export const STRIPE = 6;

export type ClusterWorld = ReturnType<typeof readCluster>;

export function readCluster(objects: ObjectSource) {
  const all = [...objects.values()];
  const of = <K extends ViewObject['kind']>(kind: K) =>
    all.filter((one): one is Extract<ViewObject, { readonly kind: K }> => one.kind === kind);
  return {
    servers: of('apiserver'),
    scheduler: of('scheduler'),
    controllers: of('controllers'),
    kubelets: of('kubelet'),
    kubectl: of('kubectl'),
    members: of('member').sort((a, b) => (a.name < b.name ? -1 : 1)),
    nodes: of('node'),
    workloads: of('workload').sort((a, b) => (a.id < b.id ? -1 : 1)),
    listed: of('listed'),
    pods: of('pod'),
    flights: of('flight'),
    network: of('network')[0],
  };
}

interface Copy {
  readonly id: string;
  readonly status?: string;
  readonly isLeading?: boolean;
}

/** Of several copies the one that works stands for all. */
export function workingOf<C extends Copy>(copies: readonly C[]): C | undefined {
  const running = copies.filter(({ status }) => status === 'running');
  return running.find(({ isLeading }) => isLeading) ?? running[0] ?? copies[0];
}

/** A process, in the colour of its kind. */
export function boxOf(
  { id, status = '' }: Copy,
  area: Area,
  [name, detail = '']: readonly [string, string?],
  type: Type,
): Thing {
  const { x, y, width, height } = area;
  const at = { x: x + type.inset, y: y + height / 2 };
  return {
    ...area,
    id,
    look: `box ${toneOf(id)} ${status}`,
    label: `${name} ${detail}`.trim(),
    trim: stripeOf(area),
    words: linesOf(at, [name, shortened(detail, width - type.inset - 4, type.detail)], type),
  };
}

/** Prefixed, since `etcd` and `node` mean something in other sheets of style. */
export function toneOf(id: string): string {
  return `of-${id.slice(0, id.indexOf('/'))}`;
}

export function stripeOf({ x, y, height }: Area): string {
  return `M${x} ${y}h${STRIPE}v${height}h${-STRIPE}Z`;
}

/** A name and what is said under it, together as high above the point as below. */
export function linesOf(
  at: Point & Pick<Word, 'anchor'>,
  [name, detail = '']: readonly [string, string?],
  type: Type,
): Word[] {
  const first = { ...at, text: name, size: type.name, tone: 'name' } as const;
  if (detail === '') return [{ ...first, y: at.y + type.name * 0.35 }];
  return [
    { ...first, y: at.y - 3 },
    { ...at, y: at.y + type.detail * 2 - 10, text: detail, size: type.detail, tone: 'detail' },
  ];
}

export function middleOf({ x, y, width, height }: Area) {
  return { x: x + width / 2, y: y + height / 2, anchor: 'middle' } as const;
}

export function gateOf(
  { servers }: ClusterWorld,
  area: Area,
  lines: readonly [string, string?],
  type: Type,
): Thing {
  const server = workingOf(servers);
  const y = area.y - type.name - (lines.length > 1 ? 12 : 0);
  return {
    ...area,
    id: server?.id ?? '',
    layer: 'apiserver',
    look: `gate ${server?.status}`,
    trim: stripeOf(area) + stripeOf({ ...area, x: area.x + area.width - STRIPE }),
    words: linesOf({ ...middleOf(area), y }, lines, type),
  };
}

/** etcd's members share an area under the gate. */
export function cylindersOf({ members }: ClusterWorld, area: Area): Thing[] {
  const pitch = area.width / Math.max(3, members.length);
  const { y, height } = area;
  const width = pitch * 0.8;
  const rim = width / 6;
  const arc = (sweep: number, to: number) => `a${width / 2} ${rim} 0 0 ${sweep} ${to} 0`;
  return members.map(({ id, name, status }, i) => {
    const x = middleOf(area).x + (i - (members.length - 1) / 2) * pitch - width / 2;
    const lid = `M${x} ${y + rim}${arc(1, width)}`;
    return {
      ...{ x, y, width, height },
      id,
      layer: 'etcd',
      look: `cylinder of-etcd ${status}`,
      label: `etcd ${name}`,
      trim: `${lid}v${height - 2 * rim}${arc(1, -width)}Z${lid}${arc(1, -width)}`,
      words: [],
    };
  });
}

/** An object as it lies in etcd. */
export function recordOf(
  { id, type: kind, name }: Pick<WorkloadView, 'id' | 'name'> & { readonly type: string },
  area: Area,
  type: Type,
): Thing {
  const lines = [kind, shortened(name, area.width - 12, type.detail)] as const;
  const words = linesOf(middleOf(area), lines, { ...type, name: type.detail });
  return { ...area, id, look: 'record', label: `${kind} ${name}`, radius: 4, words };
}

/** Between records, and from them to their frame. */
export const AIR = 6;

/** The frame around records, tied to the members that keep them: from their side, or from above. */
export function shelfOf(records: readonly Area[], etcd: Area): Wire[] {
  const [first, last] = [records[0], records.at(-1)];
  if (first === undefined || last === undefined) return [];
  const { x, y } = middleOf(etcd);
  const [left, top, foot] = [first.x - AIR, first.y - AIR, etcd.y + etcd.height];
  const right = Math.max(last.x + last.width, x) + AIR;
  const tie = top > foot ? `M${x} ${foot}V${top}` : `M${etcd.x + etcd.width} ${y}H${left}`;
  const frame = `M${left} ${top}H${right}V${last.y + last.height + AIR}H${left}Z`;
  return [{ look: 'shelf of-etcd', path: tie + frame }];
}

export function stateOf({ node, phase, isReady, isEnding }: PodView): string {
  if (isEnding || phase === 'Succeeded') return 'ending';
  if (phase === 'Failed') return 'failed';
  if (node === '') return 'pending';
  return isReady ? 'ready' : 'starting';
}

export function pathOf(points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`;
}

/** From somebody beside the gate, or under it, straight to it. */
export function wayTo(gate: Area, from: Area): Point[] {
  const { x, y } = middleOf(from);
  const foot = gate.y + gate.height;
  if (from.y > foot) return [from.y, foot].map((to) => ({ x, y: to }));
  const ends = from.x < gate.x ? [from.x + from.width, gate.x] : [from.x, gate.x + gate.width];
  return ends.map((to) => ({ x: to, y }));
}

/** Estimated, since a layout has no page to measure on: Hangul and the ellipsis are nearly square. */
export function widthOf(text: string, size: number): number {
  const share = (letter: string) => (letter >= '…' ? 0.9 : ' ,.:il'.includes(letter) ? 0.28 : 0.57);
  return [...text].reduce((sum, letter) => sum + share(letter) * size, 0);
}

/** Cut in the middle where it is too long: the end of a name tells it from its siblings. */
export function shortened(text: string, width: number, size: number): string {
  let cut = text;
  for (let kept = text.length - 2; kept > 1 && widthOf(cut, size) > width; kept -= 1) {
    const head = Math.min(4, Math.floor(kept / 2));
    cut = `${text.slice(0, head)}…${text.slice(head - kept)}`;
  }
  return cut;
}

export function withSelection(things: readonly Thing[], selection: string | null): Thing[] {
  // The machine stands for its object, too.
  const id = selection?.replace(/^node\//, 'kubelet/');
  return things.map((one) => (one.id === id ? { ...one, look: `${one.look} selected` } : one));
}
