/** The network panel's drawing: the hosts on a ring, in the Raft ring's order, and their links. */

import type { ProcessView } from '../../actions/definition';
import type { LinkView, NetworkView } from '../../sim/base/network/types';
import type { ViewObject } from '../../sim/cluster/inspection/viewObject';
import type { MemberView } from '../../sim/control-plane/etcd/viewTypes';
import type { LaneView } from '../../sim/databases/laneView';
import { area, getCenter, type Point } from '../../viz/geometry';
import { createStageMark } from '../../viz/kit/component';
import { createIcon } from '../../viz/kit/icons';
import { createLabelMark } from '../../viz/kit/label';
import { createTagMark, measureTag } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { placeLabel } from '../../viz/placeLabel';
import { measureText } from '../../viz/text';
import { createCylinder } from '../etcd/cylinder';
import { findPartitionSide, type ObjectSource, readRaftWorld } from '../etcd/raftWorld';
import { type HostRing, layoutHostHandles, layoutWireHandles } from '../etcd/ring/hostHandles';
import { layoutLinks } from '../etcd/ring/links';
import { createPlateMark, findBorders, layoutBorders, placeOnRing } from '../etcd/ring/partition';
import type { NetworkTexts } from '../hosts/networkTexts';
import { centerArea, getDistance } from '../hosts/ringGeometry';
import { formatLatency, formatProbability, getLatencyBounds } from './linkFormat';

interface NetworkInput {
  readonly world: NetworkWorld;
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  readonly texts: NetworkTexts;
  readonly handleTexts?: HostRing['texts'];
  readonly selection?: string | null;
}

export function layoutNetwork(input: NetworkInput) {
  const { world, width, height, fontSize, texts } = input;
  const { network } = world;
  const bounds = area(0, 0, width, height);
  const r = Math.max(14, Math.min(width, height) / Math.max(19, 2 * world.members.length));
  const nameWidth = Math.max(...world.members.map(({ name }) => measureText(name, fontSize)));
  const { center, hosts: members } = placeOnRing(
    world.members,
    centerArea(getCenter(bounds), width - Math.max(5 * r, nameWidth + 40), height - 5 * r),
  );
  const hosts = members.map((member) => layoutHost(input, member, r, fontSize));

  const byPair = new Map(network?.links.map((link) => [`${link.from}>${link.to}`, link]));
  const bestLink = findBestLink([...byPair.values()]);
  const getKind = (link: LinkView | undefined) => (link ? describeLink(link, bestLink, texts) : '');
  const kinds = new Map<string, string>();
  const links = layoutLinks(members, network, fontSize, (a, b, state) => {
    const forward = byPair.get(`${a}>${b}`);
    const kind = getKind(forward === undefined || forward.cut ? byPair.get(`${b}>${a}`) : forward);
    if (state !== 'cut') kinds.set(`link/${a}-${b}`, kind);
    return texts.link(a, b, state, kind);
  }).map((link): Mark => {
    // A link that is slower or lossier than the best ones is dashed.
    const [line, ...rest] = link.parts ?? [];
    const isDegraded = kinds.has(link.key) && kinds.get(link.key) !== getKind(bestLink);
    return line && isDegraded ? { ...link, parts: [{ ...line, dash: '10 3' }, ...rest] } : link;
  });

  const letters = (network?.sides ?? []).flatMap(({ letter, members: names }) => {
    const anchor = hosts[members.findIndex(({ name }) => names.includes(name))];
    const sides = ['left', 'below', 'above'] as const;
    const place = anchor && placeLabel({ anchor, width: 16, height: 22, sides }, hosts, bounds);
    const label = { id: `letter ${letter}`, text: letter, style: 'middle strong' };
    return place ? createLabelMark(label, getCenter(place), 1.2 * fontSize) : [];
  });
  const borders = findBorders(members, network, bounds);
  const marks = [
    createPlateMark('plate', bounds),
    ...links,
    ...layoutBorders(borders, texts.partition, fontSize).slice(0, r > 20 ? 2 : 1),
    ...layoutCaptions(links, kinds, center, fontSize),
    ...hosts,
    ...letters,
    ...layoutHandles(input, members, hosts),
  ];
  return { marks, rows: [members], r, hasSeparateWires: true };
}

/** The length of the ring that a host and its two handles need, in pixels. */
const MIN_ARC_FOR_HANDLES = 130;

function layoutHandles(
  { world, width, height, handleTexts, selection }: NetworkInput,
  hosts: readonly (LinkEndpoint & Point)[],
  boxes: readonly Mark[],
): Mark[] {
  const arc = (Math.PI * Math.min(width, height)) / hosts.length;
  if (!handleTexts || arc < MIN_ARC_FOR_HANDLES) return [];
  const ring = { hosts, network: world.network, texts: handleTexts, fontSize: 12 };
  const onHosts = hosts.flatMap((host, i) => {
    const box = boxes[i] ?? area(0, 0, 0, 0);
    const handles = layoutHostHandles(ring, host, { x: box.width / 2 + 6, y: box.height / 2 + 4 });
    const hasProcess = host.id !== host.name;
    return handles.filter(({ key }) => hasProcess || key.startsWith('cut/'));
  });
  return [...onHosts, ...layoutWireHandles(ring, (link) => link === selection)];
}

/** A replica of a store is a cylinder, and any other host a box. A flapping host has a loop. */
function layoutHost(
  { world, texts }: NetworkInput,
  host: LinkEndpoint & Point,
  r: number,
  fontSize: number,
): Mark {
  const { id, name, status, role } = host;
  const side = findPartitionSide(world, name)?.letter ?? '';
  const item = { id, name, layer: 'hosts', badge: 'low' as const, label: texts.member(name, side) };
  const appearance = status !== 'running' ? status : role === 'leader' ? 'leader' : 'follower';
  const boxWidth = measureText(name, fontSize, 'strong') + (status === 'running' ? 10 : 24);
  const mark =
    host.membership !== 'none' || id.startsWith('etcd/')
      ? createCylinder(item, appearance, centerArea(host, 2 * r), fontSize)
      : createStageMark(
          { ...item, tone: 'ink', state: status === 'running' ? 'ahead' : 'failed' },
          centerArea(host, boxWidth, 1.8 * fontSize),
          fontSize,
        );
  const loop = world.network?.flapping.includes(name)
    ? createIcon('loop', { x: -7, y: mark.height - 4 }, 5, 'fail')
    : [];
  return { ...mark, parts: [...(mark.parts ?? []), ...loop] };
}

/** Captions each kind of link once, on its outermost link, unless there is only one kind. */
function layoutCaptions(
  links: readonly Mark[],
  kinds: ReadonlyMap<string, string>,
  center: Point,
  fontSize: number,
): Mark[] {
  const distinct = [...new Set(kinds.values())];
  return (distinct.length > 1 ? distinct : []).map((text) => {
    const at = links
      .filter(({ key }) => kinds.get(key) === text)
      .map(getCenter)
      .reduce((best, point) =>
        getDistance(point, center) > getDistance(best, center) + 1 ? point : best,
      );
    const tag = { id: `caption ${text}`, text };
    const { width, height } = measureTag(tag, fontSize);
    const outward = Math.abs(at.x - center.x) < 8 ? 0 : Math.sign(at.x - center.x);
    const x = Math.max(
      width / 2,
      Math.min(2 * center.x - width / 2, at.x + outward * (width / 2 + 2)),
    );
    return createTagMark(tag, centerArea({ x, y: at.y }, width, height), fontSize);
  });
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
  const knownMembers = members.length > 0 ? members : getLaneEndpoints(objects);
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
function getLaneEndpoints(objects: ObjectSource): LinkEndpoint[] {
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
  // A machine is on the network even while its kubelet is stopped.
  const isOn = [...objects.values()].some(
    (view) => view.kind === 'machine' && view.name === name && !view.isOff,
  );
  return {
    id,
    name,
    status: isOn && status === 'stopped' ? 'running' : status,
    membership: 'none',
    role: 'follower',
    term: 0,
  };
}
