/**
 * Draws API server overload (a "flood") on the cluster map: a thick red arrow from the clients that
 * cause it, and the queue of waiting requests.
 */

import { type Area, getCenter, type Point } from '../../viz/geometry';
import { createFlowMark } from '../../viz/kit/flow';
import { createLabelMark } from '../../viz/kit/label';
import { createArrowMark } from '../../viz/kit/link';
import { createQueueMark } from '../../viz/kit/queue';
import { createTagMark } from '../../viz/kit/tag';
import { assignLayer, type Mark } from '../../viz/marks';
import type { NodesLayout } from './layoutNodeWires';
import type { MapContext } from './mapContext';
import { down, type MapGeometry } from './mapGeometry';
import type { MapFlood } from './mapModel';

const FLOW_WIDTH = 14;
const COUNT_WIDTH = 92;
const QUEUE_HEIGHT = 22;
/** The queue is drawn full at this many requests. The scale is logarithmic, so a few show too. */
const FULL_QUEUE = 1_000;

export function layoutFloodQueue({ texts }: MapContext, { waiting }: MapFlood, row: Area): Mark[] {
  const { y } = getCenter(row);
  const height = Math.min(QUEUE_HEIGHT, row.height);
  const tray = { x: row.x, y: y - height / 2, width: row.width - COUNT_WIDTH, height };
  const capacity = tray.width / (0.72 * height);
  const keyCount = Math.min(
    waiting,
    Math.ceil((capacity * Math.log(waiting)) / Math.log(FULL_QUEUE)),
  );
  const count = { id: 'flood count', text: texts.waiting(waiting), style: 'strong no' };
  return [
    createQueueMark({ id: 'flood queue', tone: 'fail', keyCount }, tray),
    createLabelMark(count, { x: tray.x + tray.width + 8, y }),
  ];
}

export function layoutFlood(
  { model }: MapContext,
  { routes, cards }: MapGeometry,
  nodes: NodesLayout,
): Mark[] {
  const { flood } = model.apiserver;
  if (flood === undefined) return [];
  const senderRoutes = flood.senders.map(({ wire, pod }): readonly Point[] => {
    // The cast is safe: every other wire has a route of its name.
    if (!wire.startsWith('kubelet/')) return routes[wire as 'kubectl'];
    const route = nodes.getNodeRoute(wire);
    const sender = nodes.marks.find(({ key }) => key === pod);
    const [port, junction] = route;
    if (!sender || !port || port.y !== junction?.y) return route;
    // The flow leaves below the pod, where it covers none of its neighbors.
    const bottom = sender.y + sender.height;
    const y = bottom + FLOW_WIDTH / 2 + 3;
    return [...down(getCenter(sender).x, bottom, y), { x: junction.x, y }, ...routes.nodes];
  });
  const marks: Mark[] = [];
  if (senderRoutes.length === 0) {
    // An unknown sender's flow comes from between two cards, so that it points at nobody.
    const x = cards.scheduler.x - 7;
    const top = cards.scheduler.y + cards.scheduler.height;
    senderRoutes.push(down(x, top + 10, cards.apiserver.y));
    const tag = { id: 'flood sender', text: '?', tone: 'fail', isSolid: true } as const;
    marks.push(createTagMark(tag, { x: x - 10.5, y: top - 6 }));
  }
  return assignLayer('apiserver', [
    createFlowMark({ id: 'flood', routes: senderRoutes, tone: 'fail', width: FLOW_WIDTH }),
    ...senderRoutes.map((route, i) =>
      createArrowMark({ id: `flood ${i}`, route, tone: 'fail', weight: 'strong' }),
    ),
    ...marks,
  ]);
}
