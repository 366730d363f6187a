/**
 * What a ring has around its members. The parts take the free space in one order: those that must
 * not move during a run, a lesson's clients, a partition's name, quorum counts, notes, and other clients.
 */

import { pairs } from 'd3-array';
import { type Area, getCenter } from '../../../viz/geometry';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { centerArea } from '../../hosts/ringGeometry';
import { layoutUsersLine } from '../../map/usersLine';
import { layoutApiServerWires, listApiServerTags } from './apiServer';
import { type RingArrangement, USERS_HEIGHT } from './arrangeRing';
import { layoutClients, sampleLine } from './clients';
import { listRepairButtons, placeControls } from './controls';
import { countsOverWires, layoutCounts } from './counts';
import { createFreeSpace, listWireAreas } from './freeSpace';
import { layoutLease } from './lease';
import { placeNotes } from './legend';
import { layoutHeartbeatBars } from './links';
import { type Border, createPlateMark, findBorderCrossing, listCutLines } from './partition';
import { layoutRules, layoutVoters, layoutVotes } from './quorum';
import type { RingContext } from './ringContext';
import { layoutViewerWire } from './viewerWire';
import { layoutZoneAreas, layoutZoneNames } from './zones';

/** What every ring has, which the parts around it must avoid. */
interface RingCore {
  readonly discs: readonly Area[];
  readonly handles: readonly Mark[];
  readonly captions: readonly Mark[];
  readonly borders: readonly Border[];
  /** The tag that names a partition, to be drawn if its place is free. */
  readonly borderName: readonly Mark[];
}

interface RingParts {
  /** These three are below the links, below the members, and above them. */
  readonly background: readonly Mark[];
  readonly wires: readonly Mark[];
  readonly foreground: readonly Mark[];
  /** Where messages start and end, besides the members. */
  readonly ends: readonly (Area & { readonly key: string })[];
  readonly counts: readonly Mark[];
  /** Small areas along the clients' wires. */
  readonly linkAreas: readonly Area[];
}

export function layoutParts(arrangement: RingArrangement, core: RingCore): RingParts {
  const { context, axes, margin, captionAreas } = arrangement;
  const { discs, handles, captions, borders } = core;
  const { show, world, bounds, slots, center, reach, fontSize } = context;
  const isStage = show.has('details');
  const wireAreas = listWireAreas(slots, center, axes);

  const users = layoutUsers(context, margin);
  const votes = show.has('votes') ? layoutVotes(context, captionAreas[0]) : [];
  const rules = layoutRules(context);
  const fixed = [...discs, ...users, ...votes, ...rules];
  // A live caption grows and shrinks all the time, so its whole area is kept free.
  const space = createFreeSpace(bounds, [
    ...fixed,
    ...handles,
    ...(isStage ? captionAreas : captions),
  ]);
  const { controls, viewer } = isStage
    ? placeControls(context, margin, space)
    : { controls: [], viewer: [] };
  const server = space.placeFirst(listApiServerTags(context, margin, captionAreas));
  const repairs = createFreeSpace(bounds, [...space.taken, ...wireAreas]).placeFirst(
    listRepairButtons(context, margin),
  );
  space.taken.push(...repairs);

  // A lesson's sentence is about its clients, so they choose before the counts.
  const lessonClients = isStage
    ? null
    : layoutClients(context, [...fixed, ...captionAreas], captionAreas);
  if (lessonClients) space.taken.push(...lessonClients.terminals, ...lessonClients.files);
  const borderName = space.placeFirst(core.borderName);
  const drawn = [...space.taken];

  space.taken.push(
    ...slots.map((slot) => centerArea(slot, 2 * reach)),
    ...listCutLines(borders, fontSize).flatMap((line) => pairs(line, sampleLine).flat()),
    ...(countsOverWires(context, borders) ? [] : wireAreas),
    ...(lessonClients?.linkAreas ?? []),
    // A count right after the users' line would read as a part of it.
    ...users.map((mark) => ({ ...mark, width: mark.width + 3 * fontSize })),
  );
  if (borders.length > 0)
    space.taken.push(
      ...server.flatMap((tag) => slots.flatMap((slot) => sampleLine(getCenter(tag), slot))),
    );
  const hasCounts = isStage || show.has('majority') || show.has('voters');
  const counts = hasCounts ? layoutCounts(context, borders, space) : [];
  const notes = isStage ? placeNotes(context, space, borders.length > 0) : [];
  const clients =
    lessonClients ??
    layoutClients(
      {
        ...context,
        world: { ...world, clients: world.clients.filter(({ id }) => id !== viewer[0]?.key) },
        areSeparated: (a, b) => findBorderCrossing(a, b, borders) !== null,
      },
      space.taken,
      captionAreas,
    );
  const terminals = [...viewer, ...clients.terminals];
  const zoneNames = show.has('zones') ? layoutZoneNames(context, [...drawn, ...counts]) : [];
  const viewerWires = viewer.flatMap(
    (terminal) =>
      layoutViewerWire(context, terminal, [...captionAreas, ...handles, ...counts]) ?? [],
  );
  return {
    background: layoutBackground(context),
    wires: [
      ...clients.links,
      ...server.flatMap((tag) => layoutApiServerWires(context, tag)),
      ...viewerWires.map(({ arrow }) => arrow),
    ],
    foreground: [
      ...assignLayer('leases', layoutLease(context, clients.linkAreas)),
      ...assignLayer('clients', [...server, ...terminals]),
      ...assignLayer(show.has('voters') ? 'voters' : 'majority', counts),
      ...assignLayer('majority', rules),
      ...assignLayer('votes', votes),
      ...assignLayer('zones', zoneNames),
      ...clients.files,
      ...(show.has('snapshot') ? layoutSnapshot(context) : []),
      ...borderName,
      ...notes,
      ...users,
      ...controls,
      ...repairs,
    ],
    ends: [...server, ...terminals, ...clients.ports, ...viewerWires.map(({ port }) => port)],
    counts,
    linkAreas: clients.linkAreas,
  };
}

function layoutBackground(context: RingContext): Mark[] {
  const { show, isPlain, bounds, collapsesHeartbeats } = context;
  return [
    ...(show.has('details') && !isPlain ? [createPlateMark('plate', bounds)] : []),
    ...(collapsesHeartbeats ? layoutHeartbeatBars(context) : []),
    ...assignLayer('zones', show.has('zones') ? layoutZoneAreas(context) : []),
    ...assignLayer('voters', show.has('voters') ? layoutVoters(context) : []),
  ];
}

function layoutUsers({ users, bounds, fontSize }: RingContext, margin: number): Mark[] {
  if (users === undefined) return [];
  const start = { x: margin, y: bounds.height - margin - USERS_HEIGHT / 2 };
  return layoutUsersLine(users.verdict, start, users.lang, fontSize);
}

/** The latest saved snapshot is in the middle, since it belongs to no member. */
function layoutSnapshot({ world, center, fontSize }: RingContext): Mark[] {
  const client = world.clients.find(({ snapshot }) => snapshot);
  if (!client?.snapshot) return [];
  const { file, revision } = client.snapshot;
  const item = {
    id: 'snapshot',
    entity: client.id,
    label: file,
    kind: file,
    name: `revision ${revision}`,
  };
  return [
    createStoredObjectMark(item, centerArea(center, 10 * fontSize, 3.7 * fontSize), fontSize),
  ];
}
