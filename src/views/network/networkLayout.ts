/** Lays out the network canvas: the members on a ring and the links between them. */

import type { ProcessView } from '../../actions/definition';
import type { LaneView } from '../../sim/consistency/laneView';
import type { MemberView } from '../../sim/etcd/viewTypes';
import type { LinkView, NetworkView } from '../../sim/network/types';
import type { ViewObject } from '../../sim/viewObject';
import { raftTexts } from '../etcd/raftTexts';
import { type ObjectSource, readRaftWorld } from '../etcd/raftWorld';
import { getRingPosition, type Point, type RingAxes } from '../etcd/ringGeometry';
import { layoutBackground, type RingBackground } from '../etcd/ringLayout';
import { type CutDraft, getSideLetter, type PlacedMember, splitIntoGroups } from './cutGeometry';
import { formatLatency, formatProbability, getLatencyBounds } from './linkFormat';
import type { Lang, NetworkTexts } from './texts';

/** All marks of the canvas, in its own units. Members are placed as in the Raft ring. */
export interface NetworkMarks {
  readonly width: number;
  readonly height: number;
  readonly background: RingBackground;
  readonly members: readonly NodeMark[];
  readonly links: readonly LinkMark[];
}
export interface NodeMark extends PlacedMember {
  readonly id: string;
  readonly r: number;
  /** The member is in the group being separated. */
  readonly isInGroup: boolean;
  readonly selected: boolean;
  readonly state: 'running' | 'stopped' | 'paused';
  readonly flapping: boolean;
  readonly label: string;
}
export interface LinkMark {
  /** For example `link/e1-e2`. */
  readonly id: string;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** Both directions are open, one is, or neither is. */
  readonly state: 'open' | 'oneWay' | 'cut';
  /** For a one-way cut, the bar drawn near the blocked sender. */
  readonly bar: (Point & { readonly angle: number }) | null;
  /** The link is slower or lossier than the best links. */
  readonly isDegraded: boolean;
  /** Describes how the link differs; shown on one link of each kind. */
  readonly caption:
    | (Point & { readonly text: string; readonly anchor: 'start' | 'middle' | 'end' })
    | null;
  readonly selected: boolean;
  readonly label: string;
}

export interface CanvasInput {
  readonly world: NetworkWorld;
  readonly width: number;
  readonly height: number;
  /** Radius of a member's circle. */
  readonly r: number;
  readonly selection: string | null;
  readonly cutDraft: CutDraft | null;
  readonly texts: NetworkTexts;
  readonly lang: Lang;
}

const RING_MARGIN = 8;

export function layoutNetwork(input: CanvasInput): NetworkMarks {
  const { world, width, height, r, selection, cutDraft, texts, lang } = input;
  const names = world.members.map(({ name }) => name);
  const center = { x: width / 2, y: height / 2 };
  const radius = Math.min(width, height) / 2 - r - RING_MARGIN;
  const axes: RingAxes = { x: Math.min(radius * 1.25, width / 2 - r - RING_MARGIN), y: radius };
  const groups = splitIntoGroups(names, cutDraft?.group ?? []);
  const members = world.members.map((member, i): NodeMark => {
    const { x, y } = getRingPosition(center, axes, i, names.length);
    const side =
      cutDraft === null ? getMemberSide(world, member.name) : getSideLetter(groups, member.name);
    return {
      id: member.id,
      name: member.name,
      x,
      y,
      r,
      isInGroup: cutDraft?.group.includes(member.name) ?? false,
      selected: selection === member.id || selection?.startsWith(`${member.id}/`) === true,
      state: member.status,
      flapping: world.network?.flapping.includes(member.name) ?? false,
      label: texts.member(member.name, side),
    };
  });
  // A new partition replaces the old one, so the background is drawn undivided until it is applied.
  const visibleWorld = groups === null ? world : { ...world, network: null };
  const background = layoutBackground(
    visibleWorld,
    { width, height },
    center,
    axes,
    raftTexts[lang],
  );
  return { width, height, background, members, links: layoutLinks(input, members, center) };
}

function getMemberSide(world: NetworkWorld, name: string): string {
  return world.network?.sides.find(({ members }) => members.includes(name))?.letter ?? '';
}

function layoutLinks(
  { world, selection, texts }: CanvasInput,
  members: readonly NodeMark[],
  center: Point,
): LinkMark[] {
  const links = new Map(world.network?.links.map((link) => [`${link.from}>${link.to}`, link]));
  const bestLink = findBestLink([...links.values()]);
  const getLinkKind = (link: LinkView | undefined) =>
    link === undefined ? '' : describeLink(link, bestLink, texts);
  const marks = members.flatMap((a, i) =>
    members.slice(i + 1).map((b): DescribedLinkMark => {
      const forward = links.get(`${a.name}>${b.name}`);
      const backward = links.get(`${b.name}>${a.name}`);
      const state = getLinkState(forward, backward);
      const representative = forward === undefined || forward.cut ? backward : forward;
      const kind = getLinkKind(representative);
      const id = `${a.name}-${b.name}`;
      return {
        id: `link/${id}`,
        x1: a.x,
        y1: a.y,
        x2: b.x,
        y2: b.y,
        state,
        bar: state !== 'oneWay' ? null : forward?.cut === true ? placeBar(a, b) : placeBar(b, a),
        isDegraded: state !== 'cut' && kind !== getLinkKind(bestLink),
        kind,
        caption: null,
        selected: selection === `link/${id}`,
        label: texts.link(a.name, b.name, state, kind),
      };
    }),
  );
  return addCaptions(marks, center);
}

/** A link mark with a text description of its settings. */
type DescribedLinkMark = LinkMark & { readonly kind: string };

/**
 * Captions each kind of link once, on its outermost link. If there is only one kind, there is no
 * caption.
 */
function addCaptions(marks: readonly DescribedLinkMark[], center: Point): LinkMark[] {
  const open = marks.filter(({ state }) => state !== 'cut');
  const kinds = new Set(open.map(({ kind }) => kind));
  const captions = new Map<string, string>();
  for (const kind of kinds.size > 1 ? kinds : []) {
    const outermost = open
      .filter((mark) => mark.kind === kind)
      .reduce((best, mark) =>
        getDistanceFromCenter(mark, center) > getDistanceFromCenter(best, center) + 1 ? mark : best,
      );
    captions.set(outermost.id, kind);
  }
  return marks.map(({ kind: _kind, ...mark }) => {
    const text = captions.get(mark.id);
    return text === undefined
      ? mark
      : { ...mark, caption: { ...placeCaption(mark, center), text } };
  });
}

function getLinkState(
  forward: LinkView | undefined,
  backward: LinkView | undefined,
): LinkMark['state'] {
  const cuts = [forward, backward].filter((link) => link?.cut === true).length;
  return cuts === 0 ? 'open' : cuts === 1 ? 'oneWay' : 'cut';
}

function placeBar(from: Point, to: Point): Point & { readonly angle: number } {
  return {
    x: from.x + (to.x - from.x) * 0.36,
    y: from.y + (to.y - from.y) * 0.36,
    angle: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI,
  };
}

/** Places a caption beside the link's midpoint, away from the center of the ring. */
function placeCaption(link: LinkMark, center: Point) {
  const { x, y } = getMidpoint(link);
  const distance = getDistanceFromCenter(link, center) || 1;
  const out = { x: (x - center.x) / distance, y: (y - center.y) / distance };
  const anchor = out.x > 0.4 ? 'start' : out.x < -0.4 ? 'end' : 'middle';
  return { x: x + out.x * 8, y: y + out.y * 12, anchor } as const;
}

function getDistanceFromCenter(link: LinkMark, center: Point): number {
  const { x, y } = getMidpoint(link);
  return Math.hypot(x - center.x, y - center.y);
}

function getMidpoint({ x1, y1, x2, y2 }: LinkMark): Point {
  return { x: (x1 + x2) / 2, y: (y1 + y2) / 2 };
}

/**
 * Describes a link's latency and loss, omitting the latency if only the loss differs from the best
 * link.
 */
function describeLink(
  { latency, loss }: LinkView,
  best: LinkView | undefined,
  texts: NetworkTexts,
): string {
  const delay = formatLatency(latency);
  if (loss === 0) return delay;
  const lost = `${texts.quality.loss} ${formatProbability(loss)}`;
  const hasBestLatency =
    best?.loss !== loss && best !== undefined && formatLatency(best.latency) === delay;
  return hasBestLatency ? lost : `${delay}, ${lost}`;
}

/** Returns the link with the lowest loss and latency. Links that differ from it are highlighted. */
function findBestLink(links: readonly LinkView[]): LinkView | undefined {
  return [...links].sort((a, b) => a.loss - b.loss || getMaxLatency(a) - getMaxLatency(b))[0];
}

function getMaxLatency({ latency }: LinkView): number {
  return getLatencyBounds(latency)?.max ?? Number.POSITIVE_INFINITY;
}

/** The network and the endpoints of its links. */
interface NetworkWorld {
  /** In ring order, members first. */
  readonly members: readonly LinkEndpoint[];
  readonly network: NetworkView | null;
}
type LinkEndpoint = Pick<MemberView, 'id' | 'name' | 'status' | 'membership' | 'role' | 'term'>;

export function readNetwork(objects: ObjectSource): NetworkWorld {
  const { members, network } = readRaftWorld(objects);
  const knownMembers = members.length > 0 ? members : getLabEndpoints(objects);
  const names = new Set(network?.links.map(({ from }) => from));
  for (const { name } of knownMembers) names.delete(name);
  return {
    members: [...knownMembers, ...[...names].map((name) => getHostEndpoint(objects, name))],
    network,
  };
}

/**
 * All lab stores share the same hosts, so each host is represented by its node in the first store.
 */
function getLabEndpoints(objects: ObjectSource): LinkEndpoint[] {
  const lanes = [...objects.values()].filter(
    (object): object is LaneView => object.kind === 'lane',
  );
  const first = lanes.find(({ order }) => order === 0);
  return (first?.nodes ?? []).map(({ id, name, status, leads }) => ({
    id,
    name,
    status,
    membership: 'voter',
    role: leads ? 'leader' : 'follower',
    term: 0,
  }));
}

/** Returns any other host, with the status of the process of the same name. */
function getHostEndpoint(objects: ObjectSource, name: string): LinkEndpoint {
  const processView = [...objects.values()].find(
    (object): object is ViewObject & ProcessView => 'status' in object && object.name === name,
  );
  const { id = name, status = 'running' } = processView ?? {};
  return { id, name, status, membership: 'none', role: 'follower', term: 0 };
}
