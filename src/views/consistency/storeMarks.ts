/** What the lab panel and the lesson figure draw alike: a store's replicas, links and clients. */

import type { LabNodeView, LaneView } from '../../sim/consistency/laneView';
import type { NetworkView } from '../../sim/network/types';
import { type Area, area, type Point } from '../../viz/geometry';
import { createClientMark } from '../../viz/kit/component';
import { createLabelMark, type LabelItem } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { createMemberMark, type MemberRole } from '../../viz/kit/member';
import type { Mark, Tone } from '../../viz/marks';
import type { LabPanelTexts } from './labTexts';

/** A node with the center of its cylinder. */
export interface PlacedNode extends LabNodeView, Point {}

export interface StoreContext {
  readonly lane: LaneView;
  readonly network: NetworkView | null;
  /** The key whose values the nodes show. */
  readonly register: string;
  readonly texts: LabPanelTexts;
  /** Half the width of a cylinder. */
  readonly r: number;
  readonly fontSize: number;
}

const STORE_TONES = ['w0', 'w5', 'w3', 'w2'] as const;

/** etcd has its color of the map. Other stores differ by position. */
export function getStoreTone({ preset, order }: LaneView): Tone {
  return preset.startsWith('etcd') ? 'etcd' : (STORE_TONES[order % STORE_TONES.length] ?? 'w0');
}

/** By the first word of a preset's ID. The `rdbms` presets model no single product. */
const PRODUCTS: Readonly<Record<string, string>> = {
  cassandra: 'Cassandra',
  cockroachdb: 'CockroachDB',
  couchdb: 'CouchDB',
  dynamo: 'Dynamo',
  dynamodb: 'DynamoDB',
  etcd: 'etcd',
  hbase: 'HBase',
  mongodb: 'MongoDB',
  mysql: 'MySQL',
  pnuts: 'PNUTS',
  postgresql: 'PostgreSQL',
  redis: 'Redis with Sentinel',
  riak: 'Riak KV',
  spanner: 'Spanner',
  voltdb: 'VoltDB',
  zookeeper: 'ZooKeeper',
};

/** Names the real database that a store models, unless its title does. */
export function getProductName({ preset, title }: LaneView, lang: 'en' | 'ko'): string {
  const name = PRODUCTS[preset.split('-')[0] ?? ''] ?? '';
  return title[lang].includes(name.split(' ')[0] ?? '') ? '' : name;
}

/** Orders the nodes by their side of the partition. */
export function sortBySide({ nodes }: LaneView): LabNodeView[] {
  return nodes.toSorted((a, b) => a.side.localeCompare(b.side));
}

/** Formats siblings compactly. More than two are shown as a count. */
export function formatSiblings(values: readonly string[]): string {
  const [first = '', second] = values;
  if (second === undefined) return first;
  return values.length === 2 ? `${first}|${second}` : `${first} +${values.length - 1}`;
}

export function getMemberRole({ status, leads, role }: LabNodeView): MemberRole {
  if (status === 'stopped') return 'down';
  if (leads) return 'leader';
  return role === 'candidate' || role === 'precandidate' ? 'candidate' : 'follower';
}

export function createReplicaMarks(
  node: PlacedNode,
  role: MemberRole,
  { lane, register, texts: { strip }, r, fontSize }: StoreContext,
): Mark[] {
  const { id, name, side, status, term, x, y } = node;
  const values = formatSiblings(node.values);
  const label = strip.node({
    name,
    side,
    state: status === 'running' ? node.role : strip.status[status],
    term: term === null ? '' : `, ${strip.term(term)}`,
    values: values === '' ? strip.neverWritten : `${register}=${values}`,
  });
  const member = { id, name, role, label, tone: getStoreTone(lane) };
  const pause = { id: `${id} paused`, text: '', icon: 'pause', tone: 'ink' } as const;
  return [
    { ...createMemberMark(member, area(x - r, y - r, 2 * r, 2 * r), fontSize), state: role },
    ...(status === 'paused' ? [createLabelMark(pause, { x: x + r, y: y - r }, fontSize)] : []),
  ];
}

/** A link counts as cut if either direction is. */
export function isLinkCut(a: LabNodeView, b: LabNodeView, network: NetworkView | null): boolean {
  const names = [a.name, b.name];
  return (
    a.side !== b.side ||
    (network?.cuts ?? []).some(({ from, to }) => names.includes(from) && names.includes(to))
  );
}

/** The part of the line between two centers that is outside both cylinders. */
export function getLinkRoute(a: Point, b: Point, r: number): [Point, Point] {
  const share = r / Math.max(r, Math.abs(b.x - a.x), Math.abs(b.y - a.y));
  const [dx, dy] = [share * (b.x - a.x), share * (b.y - a.y)];
  return [
    { x: a.x + dx, y: a.y + dy },
    { x: b.x - dx, y: b.y - dy },
  ];
}

export function createReplicaLink(a: PlacedNode, b: PlacedNode, context: StoreContext): Mark {
  const { lane, network, texts, r, fontSize } = context;
  const [first = '', second = ''] = [a.name, b.name].sort();
  const isCut = isLinkCut(a, b, network);
  return createLinkMark(
    {
      id: `${lane.id} link ${first}-${second}`,
      entity: `link/${first}-${second}`,
      label: texts.strip.link(first, second, isCut),
      route: getLinkRoute(a, b, r),
      state: isCut ? 'cut' : 'healthy',
    },
    fontSize,
  );
}

/** A client below its node, with the link between them. */
export function createClientMarks(
  client: Parameters<typeof createClientMark>[0],
  bounds: Area,
  { x, y }: Point,
  { r, fontSize }: StoreContext,
): Mark[] {
  const isBelow = bounds.x <= x && x <= bounds.x + bounds.width;
  const [portX, bendY] = [isBelow ? x : bounds.x + bounds.width / 2, (y + r + bounds.y) / 2];
  const route = [
    { x, y: y + r },
    { x, y: bendY },
    { x: portX, y: bendY },
    { x: portX, y: bounds.y },
  ];
  return [
    createLinkMark({ id: `${client.id} link`, route }, fontSize),
    createClientMark(client, bounds, fontSize),
  ];
}

export const LINE_HEIGHT = 1.3;

/** Stacks lines of text. `at.y` is the center of the first. */
export function createLineMarks(
  label: Omit<LabelItem, 'text'>,
  lines: readonly string[],
  at: Point,
  fontSize: number,
  maxWidth?: number,
): Mark[] {
  return lines.map((text, i) =>
    createLabelMark(
      { ...label, id: `${label.id} ${i}`, text },
      { x: at.x, y: at.y + i * LINE_HEIGHT * fontSize },
      fontSize,
      maxWidth,
    ),
  );
}
