/**
 * In the Raft picture, draws the arrow from the terminal of the user (the "viewer") to the etcd
 * member that got the latest request. The arrow bends at most once, to avoid other shapes.
 */

import { least } from 'd3-array';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createArrowMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import { centerArea, getDistance, getPointBetween } from '../../hosts/ringGeometry';
import { countCollisions } from './clients';
import type { RingContext } from './ringContext';

interface ViewerWire {
  readonly arrow: Mark;
  /** The arrow's bend. Messages move in straight lines, so the terminal's start and end here. */
  readonly port: Area & { readonly key: string };
}

/** The wire is solid while the request waits, dashed once it has failed, and gone after an OK. */
export function layoutViewerWire(
  { world, members, center, reach, fontSize }: RingContext,
  terminal: Mark,
  obstacles: readonly Area[],
): ViewerWire | null {
  const { key } = terminal;
  const operation = world.clients.find(({ id }) => id === key)?.operations.at(-1);
  const target = members.find(({ name }) => name === operation?.member);
  if (!operation || !target || operation.outcome === 'ok') return null;

  const start = { x: terminal.x + terminal.width, y: getCenter(terminal).y };
  // The terminal is at the upper left, outside the gap between the last member and the first.
  const gap = getPointBetween(members[0] ?? center, members.at(-1) ?? center, 0.5);
  const others = members.filter((member) => member !== target);
  const avoided = [...obstacles, ...others.map((member) => centerArea(member, 2 * reach))];
  const getRoute = (bend: Point): Point[] => {
    const tip = getPointBetween(target, bend, reach / Math.max(reach, getDistance(target, bend)));
    return bend === start ? [start, tip] : [start, bend, tip];
  };
  const bends = [start, { x: gap.x, y: start.y }, gap, center].filter(
    (point) => point.x >= start.x && getDistance(point, target) > reach,
  );
  const bend = least(bends, (point) => countCollisions(getRoute(point), avoided)) ?? start;

  const isWaiting = operation.outcome === 'waiting';
  const arrow = createArrowMark(
    {
      id: `${key} wire`,
      layer: 'clients',
      route: getRoute(bend),
      tone: 'ink',
      cornerRadius: 2 * fontSize,
      isDashed: !isWaiting,
    },
    fontSize,
  );
  return { arrow, port: { key, ...centerArea(bend, 1) } };
}
