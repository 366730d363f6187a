/** What a live ring has around its members: controls, terminals, quorum counts and a legend. */

import { memoizeByValue } from '../../../viz/equality';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark } from '../../../viz/kit/member';
import { assignLayer, type Mark } from '../../../viz/marks';
import { buildArcPath } from '../../../viz/svg';
import { layoutUsersLine } from '../../map/usersLine';
import type { RaftTexts } from '../raftTexts';
import { layoutApiServerWires, listApiServerTags } from './apiServer';
import { type RingArrangement, USERS_HEIGHT } from './arrangeRing';
import { layoutClients, sampleLine } from './clients';
import {
  listRepairButtons,
  listTimeoutSliders,
  listViewerTerminals,
  listWireButtons,
  listWriteButtons,
} from './controls';
import { layoutCounts } from './counts';
import { createFreeSpace, type FreeSpace, listWireAreas } from './freeSpace';
import { layoutHeartbeatBars } from './links';
import { createPlateMark, findBorderCrossing } from './partition';
import { isSparse, type RingContext, type RingCore, type RingParts } from './ringContext';
import { layoutViewerWire } from './viewerWire';

export function layoutStageParts(
  { context, axes, margin, captionAreas }: RingArrangement,
  { discs, handles, borders, borderName }: RingCore,
): RingParts {
  const { world, bounds, members, center, fontSize } = context;
  const users = layoutUsers(context, margin);
  const space = createFreeSpace(bounds, [...discs, ...captionAreas, ...handles, ...users]);

  // The controls are placed first, so that nothing that happens in the run moves them.
  const hasWires = context.canCut === true && members.length > 1 && !isSparse(context);
  const writeButtons = space.placeFirst(listWriteButtons(context, margin));
  const controls = [
    ...writeButtons,
    ...(isSparse(context) ? [] : space.placeFirst(listTimeoutSliders(context, margin))),
    ...(hasWires
      ? space.placeFirst(listWireButtons(context, margin, context.isChoosingWire === true))
      : []),
  ];
  const viewer = writeButtons.flatMap((button) =>
    space.placeFirst(listViewerTerminals(context, button)),
  );
  const server = space.placeFirst(listApiServerTags(context, margin, captionAreas));
  const placedBorderName = space.placeFirst(borderName);
  const hosts = members.map(({ x, y }) => ({ x, y }));
  space.taken.push(...listWireAreas(hosts, center, axes));
  controls.push(...space.placeFirst(listRepairButtons(context, margin)));
  if (borders.length > 0)
    space.taken.push(
      ...server.flatMap((tag) => hosts.flatMap((host) => sampleLine(getCenter(tag), host))),
    );
  // A count right after the users' line would read as a part of it.
  space.taken.push(...users.map((mark) => ({ ...mark, width: mark.width + 3 * fontSize })));
  const counts = layoutCounts(context, borders, space);
  const isRoomy = !context.isPlain && bounds.width > 40 * fontSize && bounds.height > 22 * fontSize;
  const notes = [
    ...(isRoomy && hasWires && borders.length === 0 ? space.placeFirst([createHint(context)]) : []),
    ...(isRoomy ? placeLegend(context, space) : []),
  ];
  const clients = layoutClients(
    {
      ...context,
      world: { ...world, clients: world.clients.filter(({ id }) => id !== viewer[0]?.key) },
      areSeparated: (a, b) => findBorderCrossing(a, b, borders) !== null,
    },
    space.taken,
  );
  const terminals = [...viewer, ...clients.terminals];
  const viewerWires = viewer.flatMap(
    (terminal) =>
      layoutViewerWire(context, terminal, [...captionAreas, ...handles, ...counts]) ?? [],
  );
  return {
    background: [
      ...(context.isPlain ? [] : [createPlateMark('plate', bounds)]),
      ...(context.collapsesHeartbeats ? layoutHeartbeatBars(context) : []),
    ],
    wires: [
      ...clients.links,
      ...server.flatMap((tag) => layoutApiServerWires(context, tag)),
      ...viewerWires.map(({ arrow }) => arrow),
    ],
    foreground: [
      ...assignLayer('clients', [...server, ...terminals]),
      ...assignLayer('majority', counts),
      ...placedBorderName,
      ...notes,
      ...users,
      ...controls,
    ],
    ends: [...server, ...terminals, ...viewerWires.map(({ port }) => port)],
    counts,
  };
}

function layoutUsers({ users, bounds, fontSize }: RingContext, margin: number): Mark[] {
  if (users === undefined) return [];
  const start = { x: margin, y: bounds.height - margin - USERS_HEIGHT / 2 };
  return layoutUsersLine(users.verdict, start, users.lang, fontSize);
}

function createHint({ texts, bounds, center, fontSize }: RingContext): Mark {
  const item = { id: 'hint', text: texts.dragToCut, style: 'quiet middle' };
  return createLabelMark(item, { x: center.x, y: bounds.height - 1.2 * fontSize }, fontSize);
}

/** In the lower right corner, or else at the right edge between two members. */
function placeLegend(
  { bounds, fontSize, isProjector, texts }: RingContext,
  space: FreeSpace,
): Mark[] {
  const size = isProjector ? fontSize : Math.min(14, fontSize);
  const marks = fitLegend(bounds, size, texts, [...space.taken]);
  space.taken.push(...marks);
  return marks;
}

const fitLegend = memoizeByValue(
  (bounds: Area, size: number, texts: RaftTexts, taken: Area[]): Mark[] => {
    const { isFree } = createFreeSpace(bounds, taken);
    const marks = layoutLegend(bounds, size, texts);
    const raised = marks.map((mark) => ({ ...mark, y: mark.y - 0.22 * bounds.height }));
    return [marks, raised].find((place) => place.every(isFree)) ?? [];
  },
);

function layoutLegend(bounds: Area, size: number, texts: RaftTexts): Mark[] {
  const x = bounds.width - 10.2 * size;
  return (['timer', 'uncommitted', 'committed'] as const).flatMap((state, row) => {
    const id = `legend ${state}`;
    const y = bounds.height - (1.4 + 1.6 * row) * size;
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
