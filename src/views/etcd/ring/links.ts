/** The links between hosts on a ring. The network panel shares them. */

import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { getBounds, getRoutePosition, type Point } from '../../../viz/geometry';
import { createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { createLinkMark } from '../../../viz/kit/link';
import { buildArrowHead, buildCircle, buildPolyline } from '../../../viz/kit/paths';
import type { Mark, MarkPart, Tone } from '../../../viz/marks';
import { getPolygonPath } from '../../hosts/ringGeometry';
import { type Connectivity, findPartitionSide } from '../raftWorld';
import type { RingContext } from './ringContext';

type Host = Point & Pick<MemberView, 'name' | 'status' | 'obstacle'>;
export type LinkState = 'open' | 'oneWay' | 'cut';

/** One link for each pair. Those across a partition are dotted. With `getLabel` they can be clicked. */
export function layoutLinks(
  hosts: readonly Host[],
  network: Connectivity | null,
  fontSize: number,
  getLabel?: (a: string, b: string, state: LinkState) => string,
): Mark[] {
  const cuts = new Set(network?.cuts.map(({ from, to }) => `${from}>${to}`));
  return hosts.flatMap((a, i) =>
    hosts.slice(i + 1).map((b): Mark => {
      const [isOutCut, isInCut] = [
        cuts.has(`${a.name}>${b.name}`),
        cuts.has(`${b.name}>${a.name}`),
      ];
      const state = isOutCut && isInCut ? 'cut' : isOutCut || isInCut ? 'oneWay' : 'open';
      const isUsed =
        state !== 'cut' &&
        [a, b].every(({ status, obstacle }) => status !== 'stopped' && !obstacle);
      const [sideA, sideB] = [a, b].map(({ name }) => findPartitionSide({ network }, name));
      const hasGap = state === 'cut' && sideA === sideB;
      const link = createLinkMark(
        {
          id: `link/${a.name}-${b.name}`,
          ...(getLabel && { label: getLabel(a.name, b.name, state) }),
          route: [a, b],
          state: hasGap ? 'cut' : isUsed ? 'healthy' : 'unused',
          cutAt: 0.5,
        },
        Math.min(0.7 * fontSize, 12),
      );
      const route = (isOutCut ? [a, b] : [b, a]).map(({ x, y }) => ({
        x: x - link.x,
        y: y - link.y,
      }));
      const bar = state === 'oneWay' ? [createOneWayBar(route, fontSize)] : [];
      // A cut link is faint, so that the sides of a partition stand out.
      const parts = (link.parts ?? []).map((part, n) =>
        n === 0 && hasGap ? { ...part, stroke: 'rule' as const } : part,
      );
      return { ...link, parts: [...parts, ...bar], data: { state } };
    }),
  );
}

/** An arrowhead that runs into a bar, near the sender whose messages are dropped. */
function createOneWayBar(route: readonly Point[], fontSize: number): MarkPart {
  const at = getRoutePosition(route, 0.38);
  const bar = [-0.7, 0.7].map((side) => ({
    x: at.x + side * fontSize * at.direction.y,
    y: at.y - side * fontSize * at.direction.x,
  }));
  const path = buildArrowHead(at, at.direction, fontSize / 2) + buildPolyline(bar);
  return { path, stroke: 'fail', strokeWidth: fontSize / 6 };
}

/** How far the outline around a group of members is from their centers. */
export function getRegionRadius({ reach }: RingContext): number {
  return reach + 4;
}

/** An outlined area that extends `radius` beyond a convex polygon: two wide strokes. */
export function createRegionMark(
  item: KitItem,
  corners: readonly Point[],
  radius: number,
  tone: Tone,
): Mark {
  const bounds = getBounds(corners);
  const local = corners.map(({ x, y }) => ({ x: x - bounds.x, y: y - bounds.y }));
  const path = local.length === 1 ? buildCircle({ x: 0, y: 0 }, radius) : getPolygonPath(local);
  const width = local.length === 1 ? 0 : 2 * radius;
  const fill = tone === 'muted' ? 'card' : 'wash';
  return createKitMark('region', item, tone, bounds, {
    parts: [
      { path, stroke: tone === 'muted' ? 'edge' : 'tone', strokeWidth: width + 2.5 },
      { path, fill, stroke: fill, strokeWidth: width },
    ],
  });
}

/** Pale bands from each leader to the members that its heartbeats reach. */
export function layoutHeartbeatBars({ members, world, fontSize }: RingContext): Mark[] {
  const running = members.filter(
    ({ status, membership, obstacle }) =>
      status === 'running' && !obstacle && membership !== 'none',
  );
  const isCut = (a: string, b: string) =>
    world.network?.cuts.some(({ from, to }) => from === a && to === b);
  return running
    .filter(({ role }) => role === 'leader')
    .flatMap((leader) =>
      running
        .filter((peer) => peer !== leader && !isCut(leader.name, peer.name))
        .map((peer) => {
          const link = createLinkMark({
            id: `beat ${leader.name} ${peer.name}`,
            route: [leader, peer],
          });
          const path = link.parts?.[0]?.path ?? '';
          const parts = [
            { path, stroke: 'tint', strokeWidth: fontSize / 2, tone: 'etcd' } as const,
          ];
          return { ...link, parts, className: `${link.className} beating` };
        }),
    );
}
