/** What a lesson's layers add to the ring: clients, votes, voters, zones, a lease, a snapshot and rules. */

import { pairs } from 'd3-array';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { centerArea } from '../../hosts/ringGeometry';
import type { RingArrangement } from './arrangeRing';
import { layoutClients, sampleLine } from './clients';
import { countsOverWires, layoutCounts } from './counts';
import { createFreeSpace, listWireAreas } from './freeSpace';
import { layoutLease } from './lease';
import { listCutLines } from './partition';
import { layoutRules, layoutVoters, layoutVotes } from './quorum';
import type { RingContext, RingCore, RingParts } from './ringContext';
import { layoutZoneAreas, layoutZoneNames } from './zones';

export function layoutLessonParts(
  { context, axes, captionAreas }: RingArrangement,
  { discs, handles, captions, borders, borderName }: RingCore,
): RingParts {
  const { show, bounds, slots, center, reach, fontSize } = context;
  const votes = show.has('votes') ? layoutVotes(context, captionAreas[0]) : [];
  const rules = layoutRules(context);
  const clients = layoutClients(context, [...discs, ...captionAreas, ...votes, ...rules]);
  const drawn = [...discs, ...handles, ...captions, ...votes, ...rules, ...clients.terminals];
  const space = createFreeSpace(bounds, [...drawn]);
  const placedBorderName = space.placeFirst(borderName);
  const cuts = listCutLines(borders, fontSize).flatMap((line) => pairs(line, sampleLine).flat());
  space.taken.push(
    ...slots.map((slot) => centerArea(slot, 2 * reach)),
    ...cuts,
    ...(countsOverWires(context, borders) ? [] : listWireAreas(slots, center, axes)),
    ...clients.linkAreas,
    ...clients.files,
  );
  const hasCounts = show.has('majority') || show.has('voters');
  const counts = hasCounts ? layoutCounts(context, borders, space) : [];
  const taken = [...drawn, ...counts, ...clients.files];
  const hasZones = show.has('zones');
  const zoneNames = hasZones ? layoutZoneNames(context, taken) : [];
  return {
    background: [
      ...assignLayer('zones', hasZones ? layoutZoneAreas(context) : []),
      ...assignLayer('voters', show.has('voters') ? layoutVoters(context) : []),
    ],
    wires: clients.links,
    foreground: [
      ...assignLayer('leases', layoutLease(context, clients.linkAreas)),
      ...assignLayer(show.has('voters') ? 'voters' : 'majority', counts),
      ...assignLayer('majority', rules),
      ...assignLayer('votes', votes),
      ...assignLayer('zones', zoneNames),
      ...assignLayer('clients', clients.terminals),
      ...clients.files,
      ...(show.has('snapshot') ? layoutSnapshot(context) : []),
      ...placedBorderName,
    ],
    ends: clients.terminals,
    counts,
  };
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
