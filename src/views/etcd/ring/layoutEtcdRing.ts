/**
 * The ring of etcd members: links, a partition's border, members with captions and handles, and
 * messages. The stage shows every layer, and a lesson those of its step.
 *
 * A dropped message ends at the partition's border. Very many messages become arrowheads, and then
 * a count. With tries and users, a log shows only the viewer's own writes. With tries, a process
 * that was removed or refused as a member is left out.
 */

import { pairs } from 'd3-array';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, areasOverlap, type Point } from '../../../viz/geometry';
import { assignLayer, type Mark } from '../../../viz/marks';
import { centerArea } from '../../hosts/ringGeometry';
import { arrangeRing } from './arrangeRing';
import { coverWires, layoutCaption } from './captionLines';
import { describeCaption } from './captions';
import { sampleLine } from './clients';
import {
  getCore,
  type HandleEdge,
  type HostRing,
  layoutHostHandles,
  layoutWireHandles,
} from './hostHandles';
import { layoutLinks } from './links';
import { layoutMember } from './members';
import { layoutMessages } from './messages';
import { findBorderCrossing, findBorders, layoutBorders, listCutLines } from './partition';
import type { RingInput } from './ringContext';
import { layoutParts } from './ringParts';

/** `details` adds every member's role and activity, and labels on important messages. */
const STAGE_LAYERS: ReadonlySet<string> = new Set(['members', 'timers', 'clients', 'details']);

/** The live ring, which shows everything. */
export function layoutEtcdRing(input: Omit<RingInput, 'show'>) {
  const { marks, members, r } = layoutRing({ ...input, show: STAGE_LAYERS });
  return { marks, rows: [members], r, hasSeparateWires: true };
}

/** The ring with the layers of `input.show`. */
export function layoutRing(input: RingInput) {
  const arrangement = arrangeRing({ ...input, bounds: { ...input.bounds, x: 0, y: 0 } });
  const { context, axes, captionAreas } = arrangement;
  const { world, bounds, center, reach, size, fontSize, texts, show } = context;
  const isStage = show.has('details');
  const members = context.members.filter(
    ({ membership }) => !show.has('voters') || show.has('removed') || membership !== 'none',
  );
  const hosts = members.map(({ name, status, obstacle, x, y }) => ({
    name,
    status,
    x,
    y,
    ...(obstacle && { obstacle }),
  }));
  const network = world.network && { sides: world.network.sides, cuts: world.network.cuts };
  const handleSize = Math.min(fontSize, reach / 2.5);
  const ring = { hosts, network, texts: texts.handles, fontSize: handleSize };
  const allCaptions = members.flatMap((member) => {
    const box = captionAreas[context.members.indexOf(member)];
    if (box === undefined) return [];
    return layoutRingCaption(describeCaption(context, member, box.width), box, { fontSize, texts });
  });
  const handles = layoutOuterHandles(ring, reach, center, axes);
  const cores = isStage ? handles.map(getCore) : [];
  const captions = allCaptions.filter((mark) => !cores.some((core) => areasOverlap(core, mark)));
  const diameter = 2 * reach;
  const discs = members.map((member) => ({ key: member.id, ...centerArea(member, diameter) }));
  const borders = findBorders(members, world.network, bounds);
  const borderMarks = layoutBorders(borders, texts.partition, fontSize, captions);
  const core = { discs, handles, captions, borders, borderName: borderMarks.slice(1) };
  const parts = layoutParts(arrangement, core);
  const dials = members.map((member) => centerArea(member, Math.max(size, 0.8 * diameter)));
  const cuts = listCutLines(borders, fontSize).flatMap((line) => pairs(line, sampleLine).flat());
  // Only an opened ring is so tight that a message's words hide a dial or the border.
  const covered = input.apiServer
    ? [...dials, ...cuts]
    : members.map((member) => centerArea(member, size));
  const messages = layoutMessages(
    context,
    new Map<string, Area>([...discs, ...parts.ends].map((end) => [end.key, end])),
    (from, to) => findBorderCrossing(from, to, borders),
    [...captions, ...parts.counts, ...covered, ...(isStage ? [] : parts.foreground)],
  );
  const marks = [
    ...parts.background,
    ...layoutRingLinks(hosts, network, fontSize, isStage ? texts.link : undefined),
    ...borderMarks.slice(0, 1),
    ...parts.wires,
    ...messages.trails,
    ...assignLayer('members', [
      ...members.map((member) => layoutMember(context, member)),
      ...coverWires(captions, parts.linkAreas),
      ...handles,
      ...layoutWireHandles(ring, (link) => input.isChoosingWire || link === input.selection),
    ]),
    ...parts.foreground,
    ...assignLayer('messages', messages.tags),
  ];
  const { x, y } = input.bounds;
  // Unmoved marks keep their identity, by which the drawing skips them.
  const move = <T extends Point>(item: T): T =>
    x === 0 && y === 0 ? item : { ...item, x: item.x + x, y: item.y + y };
  return { marks: marks.map(move), members: members.map(move), r: reach };
}

const layoutRingCaption = memoizeByValue((...input: Parameters<typeof layoutCaption>) =>
  assignLayer('members', layoutCaption(...input)),
);

const layoutRingLinks = memoizeByValue(layoutLinks);

const layoutOuterHandles = memoizeByValue(
  (ring: HostRing, reach: number, center: Point, axes: Point): Mark[] => {
    const corner = { x: 0.86 * reach, y: 0.7 * reach };
    const handles = ring.hosts.flatMap((host) =>
      layoutHostHandles(ring, host, corner, findOuterEdge(host, center, axes)),
    );
    return assignLayer('members', handles);
  },
);

/** The edge of a member at which no wire arrives. */
function findOuterEdge({ x, y }: Point, center: Point, axes: Point): HandleEdge {
  if (Math.abs(x - center.x) > 0.9 * axes.x) return x < center.x ? 'left' : 'right';
  return y > center.y ? 'bottom' : 'top';
}
