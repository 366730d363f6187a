/**
 * In the lessons' scheduling figure (the layer `schedulers`): sorts the pods by the scheduler that
 * their `schedulerName` names, and notes what became of those that did not run.
 */

import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import type { Area } from '../../../viz/geometry';
import type { KitItem } from '../../../viz/kit/kitMark';
import type { Paragraph } from '../../../viz/kit/note';
import type { Mark, Tone } from '../../../viz/marks';
import { placeStack } from '../../../viz/stack';
import {
  compareByArrival,
  hasTerminated,
  isUnscheduled,
  type PlacementContext,
} from './placementContext';
import { layoutNote } from './placementItems';

const MAX_REJECTIONS = 3;

export interface SchedulerQueue extends KitItem {
  readonly title: readonly string[];
  readonly tone: Tone;
  readonly pods: readonly PlacementPod[];
}

/** An extra queue holds the pods whose `schedulerName` matches no scheduler. */
export function listSchedulerQueues(ctx: PlacementContext): SchedulerQueue[] {
  const { labels, show } = ctx;
  const newPods = ctx.pods
    .filter((item) => (item.isNew && !hasTerminated(item)) || isUnscheduled(item))
    .sort(compareByArrival);
  const queues = [...readStrategies(ctx)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(
      ([name, strategy]): SchedulerQueue => ({
        id: `desk-${name}`,
        layer: 'schedulers',
        label: `${labels.schedulerHint(name)} (${strategy})`,
        title: [name, labels.strategies[strategy]],
        tone: 'scheduler',
        pods: newPods.filter((item) => getSchedulerName(item) === name),
      }),
    );
  const pods = listPodsWithoutScheduler(ctx);
  if (pods[0] === undefined) return queues;
  const name = getSchedulerName(pods[0]);
  // Until a step shows the Events, the learner is to predict that this scheduler is missing.
  const isRevealed = show.has('events') || show.has('controls');
  const missing = { id: `desk-${name}`, layer: 'schedulers', tone: 'muted', pods } as const;
  const verdict = isRevealed
    ? { title: [name, labels.noScheduler], label: labels.noSchedulerHint(name) }
    : { title: ['schedulerName:', name], label: labels.schedulerNameHint(name) };
  return [...queues, { ...missing, ...verdict }];
}

function readStrategies({ instant }: PlacementContext) {
  return new Map(
    [...instant.objects.values()].flatMap((view) =>
      view.kind === 'scheduler' ? Object.entries(view.strategies) : [],
    ),
  );
}

function getSchedulerName({ pod }: PlacementPod): string {
  return pod.spec.schedulerName ?? '';
}

function listPodsWithoutScheduler(ctx: PlacementContext): PlacementPod[] {
  const strategies = readStrategies(ctx);
  return ctx.pods.filter((item) => isUnscheduled(item) && !strategies.has(getSchedulerName(item)));
}

/**
 * Draws notes on what went wrong: pods that a kubelet has rejected, and the status and Events of a
 * pod whose scheduler does not exist.
 */
export function layoutSchedulerNotes(ctx: PlacementContext, box: Area): Mark[] {
  const { labels, instant } = ctx;
  const rejections = ctx.pods
    .filter(({ pod }) => pod.status.phase === 'Failed')
    .slice(-MAX_REJECTIONS)
    .map(({ id, pod: { metadata, spec, status } }) => {
      const text = `✕ ${metadata.name}: ${status.reason ?? status.phase} (${spec.nodeName})`;
      const item = {
        id: `rejected ${id}`,
        entity: id,
        layer: 'pods',
        label: status.message ?? text,
      };
      return layoutNote({ ...item, lines: [[text, 'strong no']] }, box, box.width);
    });
  const events = listPodsWithoutScheduler(ctx)
    .slice(0, 1)
    .map(({ pod: { metadata, status }, createdAt, events }) => {
      const lines: Paragraph[] = [
        [`${metadata.name}, ${labels.later(Math.floor((instant.at - createdAt) / 1e6))}`, 'quiet'],
        [`Status: ${status.phase}`, 'mono'],
        [`Events: ${events.join(', ') || '<none>'}`, 'mono strong'],
      ];
      const item = { id: `events-${metadata.name}`, layer: 'events', label: labels.eventsHint };
      return layoutNote({ ...item, lines }, box, box.width);
    });
  return placeStack(box, [...events, ...rejections], { gap: 2 });
}
