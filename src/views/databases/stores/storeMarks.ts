/** What all parts of a store's picture share. */

import type { FigureProps } from '../../../hooks/viewProps';
import type { NetworkView } from '../../../sim/base/network/types';
import type { LaneNodeView, LaneView, ReaderView } from '../../../sim/databases/laneView';
import type { Point } from '../../../viz/geometry';
import { createLabelMark, type LabelItem } from '../../../viz/kit/label';
import type { MemberRole } from '../../../viz/kit/member';
import type { Mark, Tone } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { type ConsistencyTexts, consistencyTexts } from '../consistencyTexts';
import { readConsistencyObjects } from '../laneSummary';
import { STORE_FIGURE_TEXTS, type StoreFigureTexts } from './figureTexts';
import type { StoreGeometry } from './storeGeometry';

export type FigureInput = Pick<
  FigureProps,
  'instant' | 'bounds' | 'show' | 'arrivedMessages' | 'reducedMotion' | 'lang'
>;

export interface StoreInput extends FigureInput {
  readonly lane: LaneView;
  readonly clients: readonly ReaderView[];
  readonly fontSize: number;
  /** The first of these that fits follows the title. */
  readonly notes?: readonly string[];
}

export interface StoreContext extends StoreInput {
  readonly network: NetworkView | null;
  /** The key whose values the nodes show. */
  readonly register: string;
  readonly texts: ConsistencyTexts;
  readonly figureTexts: StoreFigureTexts;
  readonly geometry: StoreGeometry;
  /** The top of what is drawn below the plates. */
  readonly footY: number;
}

export function createStoreContext(
  input: StoreInput,
  geometry: StoreGeometry,
  footY: number,
): StoreContext {
  return {
    ...input,
    geometry,
    footY,
    register: input.lane.key ?? 'x',
    network: readConsistencyObjects(input.instant.objects).network,
    texts: consistencyTexts[input.lang],
    figureTexts: STORE_FIGURE_TEXTS[input.lang],
  };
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

/** Formats siblings compactly. More than two are shown as a count. */
export function formatSiblings(values: readonly string[]): string {
  const [first = '', second] = values;
  if (second === undefined) return first;
  return values.length === 2 ? `${first}|${second}` : `${first} +${values.length - 1}`;
}

export function getMemberRole({ status, leads, role }: LaneNodeView): MemberRole {
  if (status === 'stopped') return 'down';
  if (leads) return 'leader';
  return role === 'candidate' || role === 'precandidate' ? 'candidate' : 'follower';
}

export function findFitting(texts: readonly string[], size: number, width: number, style = '') {
  return texts.find((text) => measureText(text, size, style) <= width) ?? '';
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
