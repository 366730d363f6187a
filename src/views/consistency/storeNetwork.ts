/** One store's sides or regions, the wires between all of its nodes, and the nodes themselves. */

import { area } from '../../viz/geometry';
import { createKitMark } from '../../viz/kit/kitMark';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { createMemberMark } from '../../viz/kit/member';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { isConfirmation } from './figureMessages';
import { formatSpan } from './laneSummary';
import { getLinkRoute, type PlacedNode } from './storeGeometry';
import {
  findFitting,
  formatSiblings,
  getMemberRole,
  getStoreTone,
  type StoreContext,
} from './storeMarks';

export function layoutPlates(store: StoreContext): Mark[] {
  const { lane, geometry, show, figureTexts, fontSize } = store;
  const { protocol } = lane;
  const total = lane.nodes.length;
  const isVoting =
    protocol.kind === 'raft' ||
    (protocol.kind === 'primary' && protocol.failover !== 'none' && protocol.session === null);
  return geometry.plates.flatMap(({ nodes, ...bounds }, i) => {
    const side = nodes[0]?.side ?? '';
    const running = nodes.filter(({ status }) => status === 'running').length;
    const hasQuorum = isVoting && side !== '' && 2 * running > total;
    const [id, tone] = [`${lane.id} plate ${i}`, getStoreTone(lane)];
    const plain = show.has('details') ? 'panel' : 'card';
    const body = { radius: 0.6 * fontSize, fill: hasQuorum ? 'wash' : plain } as const;
    const plate = createKitMark('frame', { id }, tone, bounds, { body });
    if (geometry.plates.length === 1 || !show.has('headings')) return plate;
    const name = side ? figureTexts.side(side) : figureTexts.region(i + 1);
    const verdict = isVoting ? `: ${figureTexts.quorum(hasQuorum)}` : '';
    const longer = [`${name} · ${figureTexts.outOf(running, total)}${verdict}`, name + verdict];
    const candidates = side ? [...longer, name, side] : [name, String(i + 1)];
    const text = findFitting(candidates, fontSize, bounds.width - fontSize, 'strong');
    const style = hasQuorum ? 'strong tone' : 'strong quiet';
    const at = { x: bounds.x + 0.7 * fontSize, y: bounds.y + 1.1 * fontSize };
    return [plate, createLabelMark({ id: `${id} heading`, text, style, tone }, at, fontSize)];
  });
}

export function layoutWires({
  lane,
  network,
  geometry: { nodes, r },
  texts,
  fontSize,
}: StoreContext): Mark[] {
  const pairs = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
  return pairs.flatMap(([a, b]) => {
    // Machines without a replica talk only to the server.
    if (a.role === 'gateway' && b.role === 'gateway') return [];
    const ends = [a.name, b.name].sort();
    const [first = '', second = ''] = ends;
    const isApart = a.side !== b.side;
    const isCut =
      isApart || !!network?.cuts.some(({ from, to }) => ends.includes(from) && ends.includes(to));
    const isIdle = isApart || a.status === 'stopped' || b.status === 'stopped';
    const link = {
      id: `${lane.id} link ${first}-${second}`,
      entity: `link/${first}-${second}`,
      label: texts.strip.link(first, second, isCut),
      route: getLinkRoute(a, b, r),
      state: isIdle ? 'unused' : isCut ? 'cut' : 'healthy',
    } as const;
    return { ...createLinkMark(link, Math.min(16, fontSize)), opacity: isIdle ? 0.6 : 1 };
  });
}

/** A dashed line between the sides. With the layer `heal`, its tag removes it. */
export function layoutCuts({ lane, geometry, show, figureTexts, fontSize }: StoreContext): Mark[] {
  const [plate] = geometry.plates;
  if (!plate?.nodes[0]?.side) return [];
  const parts = [
    { path: `M0 0V${plate.height}`, stroke: 'tone', strokeWidth: 3, dash: '6 5' } as const,
  ];
  const lines = geometry.gaps.map((x, i) =>
    createKitMark(
      'link',
      { id: `${lane.id} cut ${i}` },
      'fail',
      area(x, plate.y, 0, plate.height),
      { parts },
    ),
  );
  const tag: TagItem = {
    // A command's steps look for this key.
    id: lane.order === 0 ? 'partition' : `${lane.id} partition`,
    ...{ text: figureTexts.partition, tone: 'fail', isSolid: true },
    ...(show.has('heal') && {
      text: figureTexts.heal,
      icon: 'cross',
      entity: 'heal',
      label: figureTexts.heal,
    }),
  };
  const size = Math.max(12, 0.85 * fontSize);
  const { width, height } = measureTag(tag, size);
  const at = { x: (geometry.gaps[0] ?? 0) - width / 2, y: plate.y + plate.height - height - 2 };
  return geometry.slotWidth > 6.5 * fontSize ? [...lines, createTagMark(tag, at, size)] : lines;
}

/** A node that is not a replica is dotted. Candidates are another lesson's topic. */
export function layoutNode(node: PlacedNode, store: StoreContext): Mark[] {
  const {
    lane,
    show,
    register,
    texts: { strip },
    geometry: { r, slotWidth },
    fontSize,
  } = store;
  const { id, name, side, status, term, x, y, outward } = node;
  const isOutsider = show.has('owners') && (node.owns === false || node.role === 'gateway');
  const actual = getMemberRole(node);
  const isPlain = actual === 'candidate' && (!show.has('details') || side !== '');
  const role = isOutsider && actual !== 'down' ? 'learner' : isPlain ? 'follower' : actual;
  const values = formatSiblings(node.values);
  const label = strip.node({
    ...{ name, side },
    state: status === 'running' ? node.role : strip.status[status],
    term: term === null ? '' : `, ${strip.term(term)}`,
    values: values === '' ? strip.neverWritten : `${register}=${values}`,
  });
  const { kind } = lane.protocol;
  const office = node.leads && (kind === 'raft' || kind === 'primary') ? strip.leads[kind] : '';
  const note = r < 1.8 * fontSize ? '' : findFitting([office], fontSize, 2 * r - 6);
  const member = { id, name, role, label, note, tone: getStoreTone(lane) };
  const pause = { id: `${id} paused`, text: '', icon: 'pause', tone: 'ink' } as const;
  const remarkStyle = lane.clocks?.[name] ? 'middle strong no' : 'middle quiet';
  const captions = [
    {
      id: `${id} value`,
      layer: 'values',
      style: 'middle strong',
      text: getValue(node, isOutsider, store),
    },
    {
      id: `${id} gateway`,
      layer: 'values',
      style: 'middle quiet',
      text: isOutsider && node.role === 'gateway' ? store.figureTexts.noData : '',
    },
    { id: `${id} remark`, layer: 'clocks', style: remarkStyle, text: getRemark(node, store) },
  ].filter(({ text }) => text !== '');
  return [
    { ...createMemberMark(member, area(x - r, y - r, 2 * r, 2 * r), fontSize), state: role },
    ...(status === 'paused' ? [createLabelMark(pause, { x: x + r, y: y - r }, fontSize)] : []),
    ...captions.map((caption, i) => {
      const at = { x, y: y + outward * (r + (0.8 + 1.35 * i) * fontSize) };
      return createLabelMark(caption, at, fontSize, 1.1 * slotWidth);
    }),
  ];
}

/** A node's value or hint, or a check mark if it confirmed a write. */
function getValue(node: PlacedNode, isOutsider: boolean, store: StoreContext): string {
  const { show, arrivedMessages, register, geometry, fontSize } = store;
  if (show.has('copies') && !isOutsider) {
    // The node that distributes a write has it too.
    const hasWrite = arrivedMessages.some((flight) =>
      isConfirmation(flight)
        ? flight.from === node.id
        : flight.type === 'Request' && flight.to === node.id,
    );
    return hasWrite ? '✓' : '';
  }
  const value = isOutsider ? node.hinted?.[0] : formatSiblings(node.values) || '–';
  if (!show.has('values') || value === undefined) return '';
  const full = `${register}=${value}`;
  return measureText(full, fontSize, 'strong') < geometry.slotWidth ? full : value;
}

function getRemark(node: PlacedNode, { lane, show, instant, figureTexts }: StoreContext): string {
  const { protocol, clocks } = lane;
  const ahead = clocks?.[node.name] ?? 0;
  if (!show.has('remarks')) return '';
  if (show.has('clocks')) return figureTexts.clock(formatSpan(instant.at + ahead));
  if (show.has('details'))
    return ahead ? figureTexts.clock((ahead > 0 ? '+' : '−') + formatSpan(Math.abs(ahead))) : '';
  if (!show.has('values'))
    return protocol.kind === 'primary' && protocol.failover === 'sentinel' ? '+ Sentinel' : '';
  if (node.owns === false) return node.hinted?.[0] ? figureTexts.hint : '';
  return show.has('places') && node.logged ? figureTexts.logged(node.logged) : '';
}
