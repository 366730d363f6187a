import { observe } from '../../src/components/observe';
import { answers } from '../../src/components/scheduler/inquiries';
import { liveLayers } from '../../src/components/scheduler/page/placement/PlacementPanel';
import { layoutPlacement } from '../../src/components/scheduler/page/placement/placementLayout';
import type { History } from '../../src/player/history';
import { sceneryOf } from '../../src/player/scene';

/** The words of the panel `placement` at the end of a run, with a bar around those of each mark. */
export function taskPicture(history: History): string {
  const { lesson, until: at } = history.input.scenario;
  const step = history.length;
  const world = history.worldAt(step);
  const objects = new Map([
    ...observe(world, at, (id) => history.event(id), history.watched),
    ...sceneryOf(history, 'placement', [answers])({ history, world, at, step }),
  ]);
  const instant = { at, objects };
  const layers = liveLayers(
    lesson.map(({ scene }) => scene?.show ?? []),
    instant,
  );
  const room = { x: 0, y: 0, width: 1_040, height: 464 };
  return layoutPlacement({ ...layers, instant, room, lang: 'en', selection: null })
    .map(({ words = [] }) => `|${words.map(({ text }) => text).join(' ')}|`)
    .join('');
}
