/** What a lesson's layers add to the ring: clients, votes, voters, zones, a lease, a snapshot and rules. */

import { areasOverlap, containsArea } from '../../../viz/geometry';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { centerArea } from '../../hosts/ringGeometry';
import type { RingArrangement } from './arrangeRing';
import { layoutClients } from './clients';
import { layoutLease } from './lease';
import { layoutMajority, layoutRules, layoutVoters, layoutVotes } from './quorum';
import type { RingContext, RingCore, RingParts } from './ringContext';
import { layoutZoneAreas, layoutZoneNames } from './zones';

export function layoutLessonParts(
  { context, captionAreas }: RingArrangement,
  { discs, handles, captions, borderName }: RingCore,
): RingParts {
  const { show, bounds } = context;
  const votes = show.has('votes') ? layoutVotes(context, captionAreas[0]) : [];
  const rules = layoutRules(context);
  const reserved = [...discs, ...captionAreas];
  const clients = layoutClients(context, [...reserved, ...votes, ...rules]);
  const counts = show.has('majority') ? layoutMajority(context, reserved, clients.terminals) : [];
  const taken = [
    ...discs,
    ...handles,
    ...captions,
    ...votes,
    ...rules,
    ...counts,
    ...clients.terminals,
  ];
  const hasZones = show.has('zones');
  const zoneNames = hasZones ? layoutZoneNames(context, [...taken, ...clients.files]) : [];
  return {
    background: [
      ...assignLayer('zones', hasZones ? layoutZoneAreas(context) : []),
      ...assignLayer('voters', show.has('voters') ? layoutVoters(context) : []),
    ],
    wires: clients.links,
    foreground: [
      ...assignLayer('leases', layoutLease(context, clients.linkAreas)),
      ...assignLayer('majority', [...counts, ...rules]),
      ...assignLayer('votes', votes),
      ...assignLayer('zones', zoneNames),
      ...assignLayer('clients', clients.terminals),
      ...clients.files,
      ...(show.has('snapshot') ? layoutSnapshot(context) : []),
      ...borderName.filter(
        (name) => containsArea(bounds, name) && !taken.some((other) => areasOverlap(other, name)),
      ),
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
