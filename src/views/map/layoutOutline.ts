/** The place of a component that has never run, with the work that waits for it. */

import { MAP_PART_NAMES } from '../../scenario/panel';
import { type Area, area } from '../../viz/geometry';
import { createComponentMark } from '../../viz/kit/component';
import { createNoteMark, type Paragraph } from '../../viz/kit/note';
import type { Mark } from '../../viz/marks';
import { layoutPods } from './layoutNode';
import type { MapContext } from './mapContext';
import type { MapComponent } from './mapModel';

const HEADER_HEIGHT = 48;
/** A lower card has no line for its state below its name. */
const MIN_SUBTITLED_HEIGHT = 84;

export function layoutOutline(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  { isCompact, padding }: { readonly isCompact: boolean; readonly padding: number },
): Mark[] {
  const { model, texts } = context;
  const name = MAP_PART_NAMES[component];
  const waiting = describeWaitingWork(context, component);
  const hasSubtitle = bounds.height >= MIN_SUBTITLED_HEIGHT;
  const card = createComponentMark(
    {
      id: `card ${component}`,
      entity: `container/${model[component].active?.name}/${name}`,
      label: `${name}. ${texts.notStarted} ${waiting || texts.jobs[component]}`,
      name,
      tone: waiting ? component : 'muted',
      state: 'outline',
      isCompact,
      ...(hasSubtitle && { subtitle: texts.outline }),
    },
    bounds,
  );
  const top = hasSubtitle ? HEADER_HEIGHT : 28;
  const content = area(
    bounds.x + padding,
    bounds.y + top,
    bounds.width - 2 * padding,
    bounds.height - top - 6,
  );
  const idle = hasSubtitle ? texts.jobs[component] : texts.outline;
  const paragraph: Paragraph = waiting ? [waiting, '', isCompact ? 1 : 1.1] : [idle, 'quiet'];
  const note = createNoteMark({ id: `status ${component}`, paragraphs: [paragraph] }, content);
  const taken = note.height + 8;
  const rest = { ...content, y: content.y + taken, height: content.height - taken };
  const pods = component === 'scheduler' && rest.height > 8 ? model.scheduler.pending : [];
  return [card, note, ...layoutPods(pods, rest)];
}

/** '' if nothing waits. */
function describeWaitingWork({ model, texts }: MapContext, component: MapComponent): string {
  const { workload } = model['controller-manager'];
  const { pending } = model.scheduler;
  if (component === 'controller-manager' && workload && workload.ready < workload.wanted)
    return texts.workloadWaits(`${workload.kind} ${workload.name}`);
  return component === 'scheduler' && pending.length > 0 ? texts.podsWait(pending.length) : '';
}
