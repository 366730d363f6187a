/** The API server as a client of the opened ring, and the one write that a caption follows. */

import { sort, sum } from 'd3-array';
import type { WriteDetails } from '../../../explain/captions/etcd/opened-ring/memory';
import type { FlightView } from '../../../sim/base/network/types';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, areasOverlap, getCenter, type Point } from '../../../viz/geometry';
import { createLinkMark } from '../../../viz/kit/link';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { centerArea, getDistance, getPointBetween } from '../../hosts/ringGeometry';
import { isWireCut, type ObjectSource, type RaftWorld } from '../raftWorld';
import { sampleLine } from './clients';
import type { PlacedMember, RingApiServer, RingContext } from './ringContext';

/** Of several API servers, only the first that runs is drawn. */
export function findApiServer(objects: ObjectSource): RingApiServer | undefined {
  const servers = [...objects.values()].filter((view) => view.kind === 'apiserver');
  const server = servers.find(({ status }) => status === 'running') ?? servers[0];
  if (server === undefined) return undefined;
  const { id, name, endpoint, endpoints, status } = server;
  return { id, name, endpoint, endpoints, isRunning: status === 'running' };
}

/** Names the followed write in the logs and on the wires. Kubernetes' other traffic gets no words. */
export function labelWrite(world: RaftWorld, write: WriteDetails | undefined): RaftWorld {
  const relabel = (flight: FlightView): FlightView => {
    const isTxn = flight.label.startsWith('txn ');
    if (isTxn && flight.cause === write?.sentIn) return { ...flight, label: write.label };
    const isOfServer = [flight.from, flight.to].some((id) => id.startsWith('apiserver/'));
    return isTxn || isOfServer || flight.type === 'ReadIndex' ? { ...flight, label: '' } : flight;
  };
  return {
    ...world,
    inFlightMessages: world.inFlightMessages.map(relabel),
    members: world.members.map((member) => {
      if (write?.index === undefined) return member;
      const log = member.log.map((cell) =>
        cell.index === write.index ? { ...cell, label: write.label, isFollowed: true } : cell,
      );
      return { ...member, log };
    }),
  };
}

/**
 * The places for the API server, best first. Any member may become its endpoint, so the best has a
 * free line to each. Among equals it is at the left, where the small map is.
 */
export function* listApiServerTags(
  context: RingContext,
  margin: number,
  captions: readonly Area[],
): Generator<Mark> {
  const { apiServer, bounds, fontSize, texts, members, reach } = context;
  if (apiServer === undefined) return;
  const tone = apiServer.isRunning ? 'apiserver' : 'muted';
  const item = { id: apiServer.id, text: texts.apiServer, label: texts.apiServer, tone } as const;
  const { width, height } = measureTag({ ...item, isSolid: true }, fontSize);
  const places = [
    ...[0.36, 0.3, 0.44, 0.24].map((share) => ({ x: margin, y: share * bounds.height })),
    { x: bounds.width - margin - width, y: margin },
    ...[margin, bounds.width - margin - width].flatMap((x) =>
      [0.72, 0.8, 0.88].map((share) => ({ x, y: share * bounds.height })),
    ),
  ].map((at) => ({ ...at, width, height }));
  const hosts = members.map(({ x, y }) => ({ x, y }));
  for (const { x, y } of sortByCrossings(places, hosts, reach, captions))
    yield createTagMark({ ...item, isSolid: true }, { x, y }, fontSize);
}

/** A wire through words is worse than one behind a member. */
const CAPTION_WEIGHT = 10;

const sortByCrossings = memoizeByValue(
  (places: Area[], hosts: Point[], reach: number, captions: readonly Area[]): Area[] =>
    sort(places, (place) =>
      sum(hosts, (host) => {
        const steps = sampleLine(getCenter(place), host);
        const count = (boxes: readonly Area[]) =>
          boxes.filter((box) => steps.some((step) => areasOverlap(box, step))).length;
        const others = hosts.filter((other) => other !== host);
        return (
          CAPTION_WEIGHT * count(captions) + count(others.map((other) => centerArea(other, reach)))
        );
      }),
    ),
);

/** The wire in use. While that leads nowhere, the whole wires to which the server can turn are drawn too. */
export function layoutApiServerWires(
  { apiServer, members, world, reach, fontSize }: RingContext,
  tag: Area,
): Mark[] {
  const used = members.find(({ name }) => name === apiServer?.endpoint);
  if (!apiServer || !used) return [];
  const getState = ({ name, status }: PlacedMember) => {
    if (isWireCut(world.network, apiServer.name, name)) return 'cut';
    return apiServer.isRunning && status === 'running' ? 'healthy' : 'unused';
  };
  const whole = members.filter(
    (member) => apiServer.endpoints.includes(member.name) && getState(member) === 'healthy',
  );
  const start = getCenter(tag);
  return [used, ...(whole.includes(used) ? [] : whole)].map((member) => {
    const end = getPointBetween(member, start, reach / getDistance(member, start));
    const id = `${apiServer.id} wire${member === used ? '' : ` to ${member.name}`}`;
    return createLinkMark({ id, route: [start, end], state: getState(member) }, fontSize);
  });
}
