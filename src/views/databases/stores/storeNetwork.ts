/**
 * Draws the network of one replicated data store (a `lane`): its regions or the sides of a
 * partition, the wires between its nodes, and the nodes. `show` holds the names of the visible
 * layers.
 */

import { mean } from 'd3-array';
import { runsMajority } from '../../../diagnosis/majority';
import { isElectedByMajority } from '../../../sim/databases/settings';
import { isConfirmation } from '../../../sim/databases/tellingMessages';
import { area, clamp } from '../../../viz/geometry';
import { createLabelMark, type LabelItem } from '../../../viz/kit/label';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { formatSpan } from '../laneSummary';
import {
  BEHIND_ICON_SPACE,
  createCutLine,
  createPlate,
  createPlateHeading,
  createReplica,
  createWire,
  formatValue,
  getValueStyle,
  layoutCaptions,
} from './replicaMarks';
import { getWireRoute, type PlacedNode } from './storeGeometry';
import {
  findFitting,
  formatSiblings,
  getMemberRole,
  getStoreTone,
  type StoreContext,
} from './storeMarks';

const CUT_TAG_MARGIN = 2;
/** The padding of "leader" or "primary" inside a cylinder, both sides together. */
const TITLE_PADDING = 6;

// These lengths are multiples of the font size.
const MIN_SLOT_FOR_TAG = 11;
const MIN_HEIGHT_FOR_TAG = 5;
const MIN_RADIUS_FOR_TITLE = 1.8;

/** Draws a background rectangle (a "plate") behind each site, region or side of a partition. */
export function layoutPlates(store: StoreContext): Mark[] {
  const { lane, geometry, show, lang, figureTexts, fontSize } = store;
  const total = lane.nodes.length;
  const electsByMajority = isElectedByMajority(lane.protocol);
  return geometry.plates.flatMap(({ nodes, ...bounds }, i) => {
    const side = nodes[0]?.side ?? '';
    const running = nodes.filter(({ status }) => status === 'running').length;
    const site = show.has('sites') ? findSite(nodes, store) : undefined;
    const hasQuorum = !site && electsByMajority && side !== '' && runsMajority(nodes, total);
    const id = `${lane.id} plate ${i}`;
    const tone = getStoreTone(lane);

    const plate = createPlate({ id, tone, fill: hasQuorum ? 'wash' : 'card' }, bounds, fontSize);
    if (site) {
      const item = { id: `${id} heading`, text: site.name[lang], style: 'strong' };
      const heading = createPlateHeading(item, bounds, fontSize);
      // A site's name stands over its nodes.
      const left = (mean(nodes, ({ x }) => x) ?? 0) - heading.width / 2;
      const x = clamp(left, heading.x, bounds.x + bounds.width - heading.width);
      return [plate, { ...heading, x }];
    }
    if (geometry.plates.length === 1 || !show.has('headings')) return plate;
    const name = side ? figureTexts.side(side) : figureTexts.region(i + 1);
    const verdict = electsByMajority ? `: ${figureTexts.quorum(hasQuorum)}` : '';
    const longHeadings = [
      `${name} · ${figureTexts.outOf(running, total)}${verdict}`,
      name + verdict,
    ];
    const candidates = side ? [...longHeadings, name, side] : [name, String(i + 1)];
    const text = findFitting(candidates, fontSize, bounds.width - fontSize, 'strong');
    const style = hasQuorum ? 'strong tone' : 'strong quiet';
    return [
      plate,
      createPlateHeading({ id: `${id} heading`, text, style, tone }, bounds, fontSize),
    ];
  });
}

/** The site that has exactly these nodes. */
function findSite(nodes: readonly PlacedNode[], { lane }: StoreContext) {
  return lane.sites?.find(
    (site) =>
      site.nodes.length === nodes.length && nodes.every(({ name }) => site.nodes.includes(name)),
  );
}

export function layoutWires(store: StoreContext, hasTrips = false): Mark[] {
  const { lane, network, geometry, texts } = store;
  const { nodes, gaps } = geometry;
  const pairs = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
  return pairs.flatMap(([a, b]) => {
    // Machines without a replica talk only to the server.
    if (a.role === 'gateway' && b.role === 'gateway') return [];
    // The arrows of round trips take the room of the wires that rise over a node.
    if (hasTrips && getWireRoute(a, b, geometry).length > 2) return [];
    const ends = [a.name, b.name].sort();
    const [first = '', second = ''] = ends;
    const isApart = a.side !== b.side;
    const cuts = network?.cuts ?? [];
    const isCut = isApart || cuts.some(({ from, to }) => ends.includes(from) && ends.includes(to));
    // A wire across a partition is faded instead of drawn as cut, because `layoutCuts` draws the
    // partition.
    const isIdle = (isApart && gaps.length > 0) || a.status === 'stopped' || b.status === 'stopped';
    const stateInUse = isCut ? 'cut' : 'healthy';
    const link = {
      id: `${lane.id} link ${first}-${second}`,
      entity: `link/${first}-${second}`,
      label: texts.strip.link(first, second, isCut),
      state: isIdle ? 'unused' : stateInUse,
    } as const;
    return createWire(link, [a, b], store);
  });
}

/** Draws a dashed line and a tag between the sides of a partition. */
export function layoutCuts({ lane, geometry, show, figureTexts, fontSize }: StoreContext): Mark[] {
  const [plate] = geometry.plates;
  // Nodes have a side only during a partition.
  if (!plate?.nodes[0]?.side) return [];
  const lines = geometry.gaps.map((x, i) =>
    createCutLine(`${lane.id} cut ${i}`, area(x, plate.y, 0, plate.height)),
  );
  const tag: TagItem = {
    // The first store's tag has the ID `partition`, to which the numbered markers that explain a
    // partition command are anchored.
    id: lane.order === 0 ? 'partition' : `${lane.id} partition`,
    text: figureTexts.partition,
    tone: 'fail',
    isSolid: true,
  };
  const { width, height } = measureTag(tag, fontSize);
  const at = {
    x: (geometry.gaps[0] ?? 0) - width / 2,
    y: plate.y + plate.height - height - CUT_TAG_MARGIN,
  };
  const hasRoomForTag =
    !show.has('sites') &&
    plate.height > MIN_HEIGHT_FOR_TAG * fontSize &&
    geometry.slotWidth > MIN_SLOT_FOR_TAG * fontSize;
  return hasRoomForTag ? [...lines, createTagMark(tag, at, fontSize)] : lines;
}

/** Returns "leader" or "primary", or '' for any other node. */
export function getLeaderTitle({ leads }: PlacedNode, { lane, texts }: StoreContext): string {
  const { kind } = lane.protocol;
  return leads && (kind === 'raft' || kind === 'primary') ? texts.strip.leads[kind] : '';
}

export function fitsInCylinder(
  title: string,
  { geometry: { r }, fontSize }: StoreContext,
): boolean {
  return (
    r >= MIN_RADIUS_FOR_TITLE * fontSize && measureText(title, fontSize) <= 2 * r - TITLE_PADDING
  );
}

/** In a lesson, a title that its cylinder cannot hold goes below it. */
function getTitleBelow(node: PlacedNode, store: StoreContext): string {
  const title = getLeaderTitle(node, store);
  const isLesson = !store.show.has('details');
  const hasItems = store.show.has('list');
  return isLesson && !hasItems && !fitsInCylinder(title, store) ? title : '';
}

/** Without values, a step is about who leads. */
function getSecondLine(node: PlacedNode, store: StoreContext): string {
  const [remark, title] = [getRemark(node, store), getTitleBelow(node, store)];
  return store.show.has('values') ? remark || title : title || remark;
}

/** A node's cylinder, with its captions below it. */
export function layoutNode(
  node: PlacedNode,
  store: StoreContext,
  tone = getStoreTone(store.lane),
): Mark[] {
  const { show, geometry, fontSize } = store;
  const { r: radius } = geometry;
  const { id, name, status, x, y } = node;
  const isOutsider = show.has('owners') && (node.owns === false || node.role === 'gateway');
  const role = getDrawnRole(node, isOutsider, store);
  const title = getLeaderTitle(node, store);
  const note = fitsInCylinder(title, store) ? title : '';
  const member = { id, name, role, label: describeNode(node, store), note, tone };
  const pause = { id: `${id} paused`, text: '', icon: 'pause', tone: 'ink' } as const;
  const topLeft = { x: x - radius - fontSize, y: y - radius };
  return [
    createReplica(member, node, store),
    ...(status === 'paused' ? [createLabelMark(pause, topLeft, fontSize)] : []),
    ...layoutCaptions(listCaptions(node, isOutsider, store), node, store),
  ];
}

/**
 * Returns the role whose style the node is drawn in. A node without a replica of the key
 * (`isOutsider`) gets a learner's dotted outline. A candidate is drawn as a follower, because
 * elections are not this figure's topic, unless the layer `details` is shown and there is no
 * partition. Across two sites, one that has yet to find the leader after healing is a follower too.
 */
function getDrawnRole(node: PlacedNode, isOutsider: boolean, { show, lane }: StoreContext) {
  const role = getMemberRole(node);
  if (isOutsider && role !== 'down') return 'learner';
  const hasLeader = lane.nodes.some((other) => getMemberRole(other) === 'leader');
  const isRejoining = hasLeader && Boolean(lane.sites?.length);
  const showsCandidates = show.has('details') && node.side === '' && !isRejoining;
  return role === 'candidate' && !showsCandidates ? 'follower' : role;
}

function describeNode(node: PlacedNode, { register, texts: { strip } }: StoreContext): string {
  const { name, side, status, term } = node;
  const values = formatSiblings(node.values);
  return strip.node({
    name,
    side,
    state: status === 'running' ? node.role : strip.status[status],
    term: term === null ? '' : `, ${strip.term(term)}`,
    values: values === '' ? strip.neverWritten : `${register}=${values}`,
  });
}

/** With the layer `behind`: whether the node lacks the user's last acknowledged write. */
function isBehind({ values }: PlacedNode, { lane, register, show }: StoreContext): boolean {
  // Where all replicas agree, a write that they lack is lost, not late.
  const areEqual = lane.nodes.every((node) => node.values.join() === values.join());
  if (!show.has('behind') || areEqual || values.length === 0) return false;
  const writes = lane.sent?.filter(({ writes, key }) => writes && key === register) ?? [];
  const held = writes.findLastIndex(({ written }) => values.includes(written ?? ''));
  return held < writes.findLastIndex(({ heard }) => heard?.outcome === 'ok');
}

function listCaptions(node: PlacedNode, isOutsider: boolean, store: StoreContext): LabelItem[] {
  const { lane } = store;
  const { id, name } = node;
  const remarkStyle = lane.clocks?.[name] ? 'middle strong no' : 'middle quiet';
  return [
    {
      id: `${id} value`,
      layer: 'values',
      ...getValueStyle(isBehind(node, store)),
      text: getValue(node, isOutsider, store),
    },
    {
      id: `${id} gateway`,
      layer: 'values',
      style: 'middle quiet',
      text: isOutsider && node.role === 'gateway' ? store.figureTexts.noData : '',
    },
    {
      id: `${id} remark`,
      layer: 'clocks',
      style: remarkStyle,
      text: getSecondLine(node, store),
    },
  ].filter(({ text }) => text !== '');
}

/**
 * Returns the caption with the node's value, or with the hint that it keeps for another node
 * (hinted handoff). If the layer `copies` is shown, a replica instead gets a check mark once it has
 * the write.
 */
function getValue(node: PlacedNode, isOutsider: boolean, store: StoreContext): string {
  const { show, arrivedMessages, register, fontSize } = store;
  if (show.has('copies') && !isOutsider) {
    // A node has the write if it has confirmed it, or if it received the client's request itself.
    const hasWrite = arrivedMessages.some((flight) =>
      isConfirmation(flight)
        ? flight.from === node.id
        : flight.type === 'Request' && flight.to === node.id,
    );
    return hasWrite ? '✓' : '';
  }
  const value = isOutsider ? node.hinted?.[0] : formatSiblings(node.values) || '–';
  if (!show.has('values') || value === undefined) return '';
  const gap = show.has('sites') ? BEHIND_ICON_SPACE : Number(node.values.length > 1);
  return formatValue(register, value, store, gap * fontSize);
}

/**
 * Returns the node's last caption, or ''. Depending on the visible layers, it is the node's clock,
 * its clock skew, or a note about Sentinel, a hinted write or its log.
 */
function getRemark(node: PlacedNode, store: StoreContext): string {
  const { lane, show, instant, figureTexts, geometry, fontSize } = store;
  if (!show.has('remarks')) return '';
  const { protocol, clocks } = lane;
  const clockSkew = clocks?.[node.name] ?? 0;
  if (show.has('clocks')) {
    const time = formatSpan(instant.at + clockSkew);
    return findFitting([figureTexts.clock(time)], fontSize, geometry.slotWidth, 'strong') || time;
  }
  if (show.has('details')) {
    const sign = clockSkew > 0 ? '+' : '−';
    return clockSkew === 0 ? '' : figureTexts.clock(sign + formatSpan(Math.abs(clockSkew)));
  }
  if (!show.has('values')) {
    const hasSentinel = protocol.kind === 'primary' && protocol.failover === 'sentinel';
    return hasSentinel ? '+ Sentinel' : '';
  }
  if (node.owns === false) return node.hinted?.[0] ? figureTexts.hint : '';
  return show.has('places') && node.logged ? figureTexts.logged(node.logged) : '';
}
