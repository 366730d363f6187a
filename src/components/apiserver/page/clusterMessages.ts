import type { FigureProps } from '../../../ui/viewProps';
import type { FlightView } from '../../network/types';
import {
  type Area,
  type ClusterWorld,
  linesOf,
  middleOf,
  type Point,
  pathOf,
  type Thing,
  type Type,
  toneOf,
  type Wire,
  widthOf,
} from './clusterMarks';
import type { ClusterTexts } from './clusterTexts';

/** What travels on the control-plane map: everything between somebody and the gate, and what stands in it. */

export interface ClusterInput extends Pick<FigureProps, 'size' | 'selection' | 'landed' | 'still'> {
  readonly world: ClusterWorld;
  readonly now: number;
  readonly texts: ClusterTexts;
}
interface Roads {
  readonly gate: Area;
  /** From everybody who is on the map to the gate, by id. */
  readonly ways: ReadonlyMap<string, readonly Point[]>;
  readonly type: Type;
}

/** A message carries its words, and what has none is a dot. What has arrived leaves its trail. */
export function messagesOf({ world, landed, now, still, texts }: ClusterInput, roads: Roads) {
  const trails: Wire[] = [];
  const capsules: Thing[] = [];
  for (const flight of [...landed, ...world.flights]) {
    const way = wayOf(flight, roads);
    if (way === null) continue;
    const { id, type, label, reject, dropped, cause } = flight;
    const isOver = landed.includes(flight);
    const share = isOver || still ? 1 : progress(flight, now);
    const at = along(way.points, share);
    const tone = reject || dropped !== null ? 'refused' : way.tone;
    const from = still || isOver ? 0 : Math.max(0, share - 0.6);
    trails.push({ look: `trail ${tone}`, path: trailOf(way.points, from, at) });
    const capsule = capsuleAt(isOver || still ? way.rest : at, saying(flight, texts), roads.type);
    // The last thing that a watch has told stays readable, where its line has room for it.
    const isLast = flight === landed.at(-1) && world.flights.length === 0;
    const stays = isLast && type === 'ApiWatch' && capsule.x > roads.gate.x + roads.gate.width;
    if (isOver && !stays) continue;
    capsules.push({
      ...capsule,
      id: `event/${dropped === null ? cause : id.slice('flight/d'.length)}`,
      look: `capsule ${tone}`,
      label: `${type} ${label}`.trim(),
    });
  }
  return { trails, capsules };
}

/** Writes that the server works on stand in the gate, the oldest of each line. They lead to its card, which lists all. */
export function heldOf(
  { world, texts }: ClusterInput,
  { gate, ways, type }: Roads,
  isShown: (label: string) => boolean = () => true,
): Thing[] {
  const held = new Map<number, Thing>();
  for (const { id, requests } of world.servers)
    for (const { from, label, stage } of requests) {
      const y = ways.get(from)?.at(-1)?.y;
      const text = asking(label, texts);
      if (y === undefined || text === '' || held.has(y) || !isShown(label)) continue;
      held.set(y, {
        ...capsuleAt({ x: middleOf(gate).x, y }, text, type),
        id,
        look: `capsule held ${toneOf(from)}`,
        label: `${label}: ${stage}`,
      });
    }
  return [...held.values()];
}

/** Somebody's line to the gate; a watch that is open shows on it. */
export function wireOf({ servers }: ClusterWorld, id: string, way: readonly Point[]): Wire {
  const isWatch = servers.some(({ watches }) => watches.some(({ client }) => client === id));
  return { look: isWatch ? `watch ${toneOf(id)}` : '', path: pathOf(way) };
}

function capsuleAt({ x, y }: Point, text: string, type: Type) {
  const height = text === '' ? 12 : type.detail * 2;
  const width = text === '' ? 12 : widthOf(text, type.detail) + type.inset;
  const area = { x: x - width / 2, y: y - height / 2, width, height };
  const words = linesOf(middleOf(area), [text], { ...type, name: type.detail });
  return { ...area, radius: height / 2, words };
}

function progress({ sentAt, dueAt, dropped }: FlightView, now: number): number {
  const share = Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, dueAt - sentAt)));
  return Math.min(share, dropped?.fraction ?? 1);
}

/** Between somebody and the gate; null = not on this map, as what etcd's members say to each other. */
function wayOf({ from, to, type }: FlightView, { gate, ways }: Roads) {
  const isIn = to.startsWith('apiserver/');
  if (!isIn && !from.startsWith('apiserver/')) return null;
  const other = isIn ? from : to;
  const points = [...(ways.get(other) ?? [])];
  const end = points.at(-1);
  if (end === undefined) return null;
  const { x } = middleOf(gate);
  const rest = along(points, 0.5);
  if (type !== 'ApiResponse') points.push({ x, y: end.y });
  // What a watch tells has come up from etcd.
  if (type === 'ApiWatch') points.push({ x, y: gate.y + gate.height });
  return { points: isIn ? points : points.toReversed(), rest, tone: toneOf(other) };
}

/** The place after a share of the way, and the corner that was passed last. */
function along(points: readonly Point[], share: number): Point & { readonly passed: number } {
  const lengths = points.slice(1).map((point, i) => distance(points[i] ?? point, point));
  let rest = share * lengths.reduce((sum, length) => sum + length, 0);
  for (const [i, length] of lengths.entries()) {
    const [from, to] = [points[i], points[i + 1]];
    if (from === undefined || to === undefined) break;
    if (rest <= length || i === lengths.length - 1) {
      const part = length === 0 ? 0 : Math.min(1, rest / length);
      return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part, passed: i };
    }
    rest -= length;
  }
  return { x: points[0]?.x ?? 0, y: points[0]?.y ?? 0, passed: 0 };
}

function distance(one: Point, other: Point): number {
  return Math.hypot(other.x - one.x, other.y - one.y);
}

/** The end of the way that lies behind it, around the corners. */
function trailOf(points: readonly Point[], from: number, to: ReturnType<typeof along>): string {
  const start = along(points, from);
  return pathOf([start, ...points.slice(start.passed + 1, to.passed + 1), to]);
}

/** What a message is about, in a word or three: by what it carries, never by whom it goes to. */
function saying({ type, label, to, node }: FlightView, texts: ClusterTexts): string {
  if (type === 'ApiRequest') return asking(label, texts);
  if (type === 'ApiResponse') return label === '201' && to.startsWith('kubectl/') ? 'created' : '';
  const [, change, kind] = /^(ADDED|MODIFIED|DELETED) (\w+)/.exec(label) ?? [];
  if (type !== 'ApiWatch' || kind === undefined) return '';
  const name = texts.kinds[`${kind.toLowerCase()}s`] ?? kind;
  if (change === 'DELETED') return `${name}, ${texts.gone}`;
  return node === undefined ? name : `${name}, ${node || texts.without}`;
}

/** What a request writes; '' = it only reads, or is routine. */
function asking(label: string, texts: ClusterTexts): string {
  const [method, path = ''] = label.split(' ');
  const [resource = '', , part] = path.replace(/^.*?\/v1\/(namespaces\/[^/]+\/)?/, '').split('/');
  if (method === 'GET') return '';
  if (part === 'binding' || part === 'status') return texts[part];
  const name = Object.hasOwn(texts.kinds, resource) ? (texts.kinds[resource] ?? '') : '';
  return method === 'DELETE' && name !== '' ? texts.remove(name) : name;
}
