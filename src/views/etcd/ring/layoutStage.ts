/** The ring as it fills the stage: a lesson's members, links and messages, with captions. */

import { cross, pairs } from 'd3-array';
import {
  type Area,
  area,
  areasOverlap,
  containsArea,
  getCenter,
  type Point,
} from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark } from '../../../viz/kit/member';
import { pathData } from '../../../viz/kit/paths';
import { assignLayer, type Mark } from '../../../viz/marks';
import { buildArcPath } from '../../../viz/svg';
import { countActiveVoters, findReplication } from '../raftWorld';
import { centerArea } from '../ringGeometry';
import { CAPTION_LINE_HEIGHT, layoutCaption } from './captions';
import { layoutClients, sampleLine } from './clients';
import { layoutHeartbeatBars, layoutLinks } from './links';
import { layoutMember } from './members';
import { layoutMessages } from './messages';
import {
  type Border,
  createPlateMark,
  findBorderCrossing,
  findBorders,
  layoutBorders,
  placeOnRing,
} from './partition';
import type { PlacedMember, RingContext, RingInput } from './ringContext';

interface StageInput extends Omit<RingInput, 'show'> {
  readonly canCut?: boolean;
}

/** `details` is the stage's own layer: every role, and the Raft paper's names of messages. */
const LAYERS: ReadonlySet<string> = new Set(['members', 'timers', 'clients', 'details']);

export function layoutStage(input: StageInput) {
  const { context, axes, captionAreas } = arrangeStage(input);
  const { world, bounds, members, center, reach, fontSize, texts } = context;
  const discs = members.map((member) => ({ key: member.id, ...centerArea(member, 2 * reach) }));
  const captions = members.flatMap((member, i) => {
    const box = captionAreas[i];
    return box ? layoutCaption(context, member, box) : [];
  });
  const borders = findBorders(members, world.network, center, bounds);
  const taken: Area[] = [...discs, ...captionAreas];
  /** Returns the first of the alternatives that is clear of everything placed so far. */
  const place = (...alternatives: Mark[][]) => {
    const isFree = (mark: Mark) =>
      containsArea(bounds, mark) && !taken.some((other) => areasOverlap(other, mark));
    const marks = alternatives.find((candidate) => candidate.every(isFree)) ?? [];
    taken.push(...marks);
    return marks;
  };
  const borderMarks = layoutBorders(borders, bounds, texts.partition, fontSize);
  const borderName = place(borderMarks.slice(1));
  taken.push(...borders.flatMap((border) => pairs(border, sampleLine).flat()));
  taken.push(...borderName.map((tag) => ({ ...tag, x: tag.x - 10, width: tag.width + 20 })));
  const counts = listSides(context).flatMap((side) =>
    place(...listCountPlaces(context, side, borders).map((mark) => [mark])),
  );
  const isRoomy = bounds.width > 40 * fontSize && bounds.height > 28 * fontSize;
  const hint = createLabelMark(
    { id: 'hint', text: texts.dragToCut, style: 'quiet', icon: 'scissors' },
    { x: 1.2 * fontSize, y: bounds.height - 1.7 * fontSize },
    fontSize,
  );
  const hints = isRoomy && input.canCut && members.length > 1 ? place([hint]) : [];
  const legends = [false, true].map((isLeft) => layoutLegend(context, isLeft));
  const notes = [...hints, ...(isRoomy ? place(...legends) : [])];
  const areSeparated = (a: Point, b: Point) => findBorderCrossing(a, b, borders) !== null;
  const clients = layoutClients({ ...context, areSeparated }, [
    ...taken,
    centerArea(center, 1.4 * axes.x, 1.4 * axes.y),
  ]);
  const ends = new Map<string, Area>([...discs, ...clients.terminals].map((end) => [end.key, end]));
  const messages = layoutMessages(
    context,
    ends,
    (from, to) => findBorderCrossing(from, to, borders),
    [...captions, ...counts, ...members.map((member) => centerArea(member, context.size))],
  );
  const path = pathData`M${-axes.x} 0a${axes.x} ${axes.y} 0 1 0 ${2 * axes.x} 0a${axes.x} ${axes.y} 0 1 0 ${-2 * axes.x} 0`;
  const floor = createKitMark('region', { id: 'floor' }, 'muted', centerArea(center, 0), {
    parts: [{ path, fill: 'card' }],
  });
  const marks: Mark[] = [
    createPlateMark('plate', bounds),
    { ...floor, opacity: 0.55 },
    ...(input.collapsesHeartbeats ? layoutHeartbeatBars(context) : []),
    ...layoutLinks(members, world.network, fontSize, texts.link),
    ...borderMarks.slice(0, 1),
    ...clients.links,
    ...messages.trails,
    ...assignLayer('members', [
      ...members.map((member) => layoutMember(context, member)),
      ...captions,
    ]),
    ...assignLayer('clients', clients.terminals),
    ...assignLayer('majority', counts),
    ...borderName,
    ...notes,
    ...messages.tags,
  ];
  return { marks, rows: [members], r: reach };
}

/** Captions go beside the members, or above and below them in an upright picture. */
function arrangeStage(input: StageInput) {
  const { width, height } = input.bounds;
  const count = input.world.members.length;
  const projected = input.isProjector ? Math.min(18, width / 30, height / 28) : 0;
  const fontSize = Math.floor(
    Math.max(12, projected, Math.min(20, width / (height > 0.85 * width ? 42 : 62), height / 40)),
  );
  const isUpright = width < 50 * fontSize && height > 0.75 * width;
  const crowding = Math.max(1, count / 6);
  const reach = Math.max(
    17,
    Math.min(3.4 * fontSize, height / (isUpright ? 14 : 10), width / (isUpright ? 13 : 19)) /
      crowding,
  );
  const margin = Math.min(1.4 * fontSize, width / 50, height / 30);
  const gap = 0.3 * reach;
  const captionWidth = Math.min(
    (isUpright ? 9.4 : 10.6) * fontSize,
    (isUpright ? 0.3 : 0.26) * width,
  );
  const pitch = CAPTION_LINE_HEIGHT * fontSize;
  const inset = isUpright
    ? { x: captionWidth / 2, y: reach + gap + (height > 34 * fontSize ? 3 : 2) * pitch }
    : { x: reach + gap + captionWidth, y: Math.max(reach, count < 5 ? 0.14 * height : 0) };
  // An odd ring has a member at mid-height, whose caption moves outward to clear its wires.
  const outward =
    isUpright && count > 1 ? ([0, 1, 0, -1][count % 4] ?? 0) * (captionWidth / 2 - reach) : 0;
  const { center, axes, hosts } = placeOnRing(
    input.world.members,
    centerArea(
      { x: (width - outward) / 2, y: height / 2 },
      width - 2 * (margin + inset.x) - Math.abs(outward),
      height - 2 * (margin + inset.y),
    ),
  );
  const getCaptionArea = ({ x, y }: PlacedMember, lines: number) => {
    const dx = (x < center.x ? -1 : 1) * (reach + gap + captionWidth / 2);
    const dy = (y < center.y - 1 ? -1 : 1) * (reach + gap / 2 + (lines * pitch) / 2);
    return centerArea(
      isUpright
        ? { x: x + (Math.abs(y - center.y) < 1 ? outward : 0), y: y + dy }
        : { x: x + dx, y },
      captionWidth,
      lines * pitch,
    );
  };
  const discs = hosts.map((host) => centerArea(host, 1.7 * reach));
  const fits = (box: Area, i: number, boxes: readonly Area[]) =>
    containsArea(input.bounds, box) &&
    ![...discs, ...boxes.slice(0, i)].some((other) => areasOverlap(other, box));
  const captionAreas = [3, 2, 1]
    .map((lines) => hosts.map((host) => getCaptionArea(host, lines)))
    .find((boxes) => boxes.every(fits));
  const context: RingContext = {
    ...input,
    ...{ fontSize, center, reach, members: hosts, slots: hosts },
    size: Math.max(23, 1.12 * reach),
    stackHeight: 0,
    show: LAYERS,
    everShows: (layer) => LAYERS.has(layer),
  };
  return { context, axes, captionAreas: captionAreas ?? [] };
}

/** The members by side of the partition; one side if there is none. */
function listSides({ world, members }: RingContext): (readonly PlacedMember[])[] {
  const sides = (world.network?.sides ?? [])
    .map((side) => members.filter(({ name }) => side.members.includes(name)))
    .filter(({ length }) => length > 0);
  return sides.length > 0 ? sides : [members];
}

/** Says whether a side has a quorum, at each place along the edges that is on that side. */
function listCountPlaces(
  { world, members, texts, bounds, fontSize }: RingContext,
  side: readonly PlacedMember[],
  borders: readonly Border[],
): Mark[] {
  const names = side.map(({ name }) => name);
  const total = members.filter(({ membership }) => membership === 'voter').length;
  // Without a partition, the count that matters during a write is that of the disks.
  const write = borders.length === 0 ? findReplication(world) : null;
  const count = write?.confirmed.length ?? countActiveVoters(members, names);
  const hasQuorum = 2 * count > total;
  const short = texts.countOfTotal(count, total);
  const conclusion = hasQuorum ? texts.figure.quorum : texts.noQuorum;
  const long = write ? texts.onDisks(write.index, short) : `${short}: ${conclusion}`;
  const size = bounds.width > 55 * fontSize ? 1.2 * fontSize : fontSize;
  const margin = Math.min(size, bounds.height / 35);
  const item = {
    id: `count ${names[0]}`,
    style: 'strong tone',
    icon: hasQuorum ? 'check' : write ? 'quarter' : 'cross',
    tone: hasQuorum || write ? 'etcd' : 'fail',
  } as const;
  const marks = [long, short].map((text) => createLabelMark({ ...item, text }, bounds, size));
  return cross([0, 1, 0.36, 0.64, 0.5], marks)
    .flatMap(([share, mark]) => {
      const y = margin + share * (bounds.height - 2 * margin - mark.height);
      return [margin, bounds.width - margin - mark.width].map((x) => ({ ...mark, x, y }));
    })
    .filter((place) =>
      side.some((member) => findBorderCrossing(getCenter(place), member, borders) === null),
    );
}

/** In the lower right corner, or on the left above the hint. */
function layoutLegend(
  { bounds, fontSize, isProjector, texts }: RingContext,
  isLeft: boolean,
): Mark[] {
  const size = isProjector ? fontSize : Math.max(12, fontSize - 2);
  const x = isLeft ? fontSize : bounds.width - 10.5 * size;
  return (['timer', 'uncommitted', 'committed'] as const).flatMap((state, row) => {
    const id = `legend ${state}`;
    const y = bounds.height - ((isLeft ? 4.4 : 2) + 1.8 * row) * size;
    const box = area(x, y - size / 2, 1.4 * size, size);
    const path = buildArcPath({ x: 0.7 * size, y: size / 2 }, size / 2, 0, 280);
    return [
      state === 'timer'
        ? createKitMark('dial', { id }, 'etcd', box, {
            parts: [{ path, stroke: 'tone', strokeWidth: 3 }],
          })
        : createLogEntryMark({ id, text: '', state }, box),
      createLabelMark(
        { id: `${id} text`, text: texts.legend[state], style: 'quiet' },
        { x: x + 2 * size, y },
        size,
      ),
    ];
  });
}
