/** The arrangement for several schedulers: pods above the scheduler that they name, nodes below. */

import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import { type Area, area, clamp } from '../../../viz/geometry';
import { createComponentMark, createStageMark } from '../../../viz/kit/component';
import { createArrowMark } from '../../../viz/kit/link';
import { getNodeContentArea } from '../../../viz/kit/node';
import { createPodMark, measurePod } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { isUnscheduled, listNodePods, type PlacementContext } from './placementContext';
import {
  buildNodeItem,
  buildPodItem,
  buildRequestBar,
  createNamedNodeMark,
  layoutCells,
  layoutNote,
  MIN_CAPSULE_WIDTH,
  NARROW_HEADER_HEIGHT,
} from './placementItems';

/** The last column is for names that match no scheduler. */
export function layoutSchedulers(ctx: PlacementContext, space: Area): Mark[] {
  const { isNarrow, nodes, pods, labels } = ctx;
  const strategies = new Map(
    [...ctx.instant.objects.values()].flatMap((view) =>
      view.kind === 'scheduler' ? Object.entries(view.strategies) : [],
    ),
  );
  const names = [...strategies.keys()].sort();
  const gap = isNarrow ? 6 : 20;
  const waiting = pods.filter(isUnscheduled);
  const hasStray = waiting.some(({ pod }) => !strategies.has(pod.spec.schedulerName ?? ''));
  const pitch = (space.width + gap) / (names.length + (hasStray ? (isNarrow ? 0.8 : 1) : 0));
  const size = isNarrow || space.height < 320 ? 'medium' : 'large';
  const nodeHeight = size === 'medium' ? 66 : 88;
  const nodesY = space.y + space.height - nodeHeight - (isNarrow ? 54 : 22);
  const getCard = (name = '') => {
    const x = space.x + (names.includes(name) ? names.indexOf(name) : names.length) * pitch;
    return area(
      x,
      (space.y + (waiting.length > 0 ? 84 : -40) + nodesY) / 2 - 40,
      Math.min(pitch - gap, space.x + space.width - x),
      isNarrow ? 64 : 72,
    );
  };
  function createScheduler(name: string): Mark {
    const strategy = strategies.get(name);
    const item = strategy
      ? { layer: 'schedulers', label: labels.schedulerHint(name) }
      : { layer: 'events', label: labels.noSchedulerHint(name) };
    const subtitle = strategy ? labels.strategies[strategy] : labels.noScheduler;
    const base = { ...item, id: `desk-${name}`, tone: 'scheduler' } as const;
    return isNarrow
      ? createStageMark(
          { ...base, name: `${name}: ${subtitle}`, state: strategy ? 'done' : 'ahead' },
          getCard(name),
        )
      : createComponentMark(
          {
            ...base,
            name,
            subtitle: strategy ?? '',
            status: subtitle,
            state: strategy ? 'running' : 'absent',
          },
          getCard(name),
        );
  }
  const marks = names.map(createScheduler);
  const podMarks: Mark[] = [];
  const nodePitch = (isNarrow ? space.width + gap : names.length * pitch) / nodes.length;
  for (const [i, node] of nodes.entries()) {
    const box = area(space.x + i * nodePitch, nodesY, nodePitch - gap, nodeHeight);
    const item = { ...buildNodeItem(ctx, node), requests: buildRequestBar(ctx, node) };
    const content = getNodeContentArea(item, box);
    const top = Math.max(content.y, box.y + NARROW_HEADER_HEIGHT);
    const inside = { ...content, y: top, height: content.y + content.height - top };
    const rejected = pods.filter(
      ({ pod }) => pod.spec.nodeName === node.name && pod.status.phase === 'Failed',
    );
    marks.push(
      createNamedNodeMark(item, box),
      ...rejected.map(({ id, pod: { metadata, status } }, j) => {
        const text = `✕ ${metadata.name}: ${status.reason ?? status.phase}`;
        return layoutNote(
          {
            id: `rejected ${id}`,
            entity: id,
            layer: 'pods',
            label: status.message ?? text,
            lines: [[text, 'strong no']],
          },
          { x: box.x, y: box.y + box.height + 4 + 16 * j },
          box.width,
        );
      }),
    );
    const placed = listNodePods(ctx, node);
    if ((inside.width + 4) / placed.length - 4 < MIN_CAPSULE_WIDTH || inside.height < 16) {
      const items = placed.map((entry) => buildPodItem(ctx, entry));
      podMarks.push(...layoutCells(items, { ...inside, height: box.y + box.height - inside.y }));
      continue;
    }
    const needed = placed.reduce(
      (sum, entry) => sum + measurePod(buildPodItem(ctx, entry), { size }).width + 4,
      -4,
    );
    const form = needed <= inside.width ? size : 'medium';
    let { x } = inside;
    for (const entry of placed) {
      const pod = buildPodItem(ctx, entry);
      const width = Math.min(
        measurePod(pod, { size: form }).width,
        (inside.width + 4) / placed.length - 4,
      );
      const card = getCard(entry.pod.spec.schedulerName);
      const route = [
        { x: card.x + card.width / 2, y: card.y + card.height },
        { x: x + width / 2, y: box.y - 2 },
      ];
      if (entry.isNew)
        podMarks.push(
          createArrowMark({ id: `by ${entry.id}`, layer: 'schedulers', tone: 'scheduler', route }),
        );
      podMarks.push(createPodMark(pod, { x, y: inside.y }, { size: form, width }));
      x += width + 4;
    }
  }
  for (const item of waiting) {
    const { schedulerName: name = '' } = item.pod.spec;
    const { x, width } = getCard(name);
    // The first pod of a column stands for the others, which are cells beside it.
    const [first, ...others] = waiting.filter(({ pod }) => getCard(pod.spec.schedulerName).x === x);
    if (item !== first) continue;
    const pod = createPodMark(
      buildPodItem(ctx, item),
      { x, y: isNarrow ? clamp(getCard(name).y - 58, space.y, space.y + 42) : space.y },
      { size, width: Math.min(132, width) },
    );
    const field = {
      id: `names-${item.pod.metadata.name}`,
      layer: 'schedulers',
      label: labels.schedulerNameHint(name),
      lines: [
        ['schedulerName:', 'quiet'],
        [name, isNarrow ? 'strong tone' : 'mono strong tone'],
      ] as const,
    };
    podMarks.push(
      layoutNote({ ...field, tone: 'scheduler' }, { x, y: pod.y + pod.height + 4 }, width),
      pod,
      ...layoutCells(
        others.map((other) => buildPodItem(ctx, other)),
        area(x + pod.width + 4, pod.y + 4, width - pod.width - 4, pod.height - 4),
      ),
    );
    if (names.includes(name)) continue;
    if (!marks.some(({ key }) => key === `desk-${name}`)) marks.push(createScheduler(name));
    marks.push(
      layoutEvents(
        ctx,
        item,
        isNarrow ? { ...space, y: nodesY + nodeHeight + 4 } : area(x, nodesY, width, 0),
      ),
    );
  }
  return [...marks, ...podMarks];
}

/** Shows the end of `kubectl describe pod`. */
function layoutEvents({ instant, labels }: PlacementContext, item: PlacementPod, at: Area): Mark {
  const { metadata, status } = item.pod;
  const lines = [
    [`${metadata.name}, ${labels.later(Math.floor((instant.at - item.createdAt) / 1e6))}`, 'quiet'],
    [`Status: ${status.phase}`, 'mono'],
    [`Events: ${item.events.join(', ') || '<none>'}`, 'mono strong'],
  ] as const;
  return layoutNote(
    { id: `events-${metadata.name}`, layer: 'events', label: labels.eventsHint, lines },
    at,
    at.width,
  );
}
