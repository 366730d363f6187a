/**
 * Draws a component that has never been started as an outlined card on the cluster map. The card
 * shows the work that is waiting for the component, such as unscheduled pods.
 */

import { MAP_PART_NAMES } from '../../scenario/format/panel';
import { type Area, area } from '../../viz/geometry';
import { createComponentMark } from '../../viz/kit/component';
import { createNoteMark, type Paragraph } from '../../viz/kit/note';
import type { Mark } from '../../viz/marks';
import { layoutPods } from './layoutPods';
import type { MapContext } from './mapContext';
import type { MapComponent } from './mapModel';

const HEADER_HEIGHT = 48;
const TITLE_HEIGHT = 28;
/** A card shows the component's state below its name only if it is at least this tall. */
const MIN_SUBTITLED_HEIGHT = 84;
const BOTTOM_PADDING = 6;
const GAP_BELOW_NOTE = 8;
const MIN_PODS_HEIGHT = 8;
/** The font scale of the sentence about waiting work, on a card that is not compact. */
const WAITING_TEXT_SCALE = 1.1;

export function layoutOutline(
  context: MapContext,
  component: MapComponent,
  bounds: Area,
  { isCompact, padding }: { readonly isCompact: boolean; readonly padding: number },
): Mark[] {
  const { model, texts } = context;
  const name = MAP_PART_NAMES[component];
  const waitingWork = describeWaitingWork(context, component);
  const hasSubtitle = bounds.height >= MIN_SUBTITLED_HEIGHT;
  const card = createComponentMark(
    {
      id: `card ${component}`,
      entity: `container/${model[component].active?.name}/${name}`,
      label: `${name}. ${texts.notStarted} ${waitingWork || texts.jobs[component]}`,
      name,
      tone: waitingWork ? component : 'muted',
      state: 'outline',
      isCompact,
      isPlain: context.isPlain === true,
      ...(hasSubtitle && { subtitle: texts.outline }),
    },
    bounds,
  );
  const top = hasSubtitle ? HEADER_HEIGHT : TITLE_HEIGHT;
  const content = area(
    bounds.x + padding,
    bounds.y + top,
    bounds.width - 2 * padding,
    bounds.height - top - BOTTOM_PADDING,
  );
  const idleText = hasSubtitle ? texts.jobs[component] : texts.outline;
  const waitingTextScale = isCompact ? 1 : WAITING_TEXT_SCALE;
  const paragraph: Paragraph = waitingWork
    ? [waitingWork, '', waitingTextScale]
    : [idleText, 'quiet'];
  const note = createNoteMark({ id: `status ${component}`, paragraphs: [paragraph] }, content);
  const noteHeight = note.height + GAP_BELOW_NOTE;
  const podsArea = { ...content, y: content.y + noteHeight, height: content.height - noteHeight };
  const pods =
    // The plain map has them in the API server's card.
    component === 'scheduler' && !context.isPlain && podsArea.height > MIN_PODS_HEIGHT
      ? model.scheduler.pending
      : [];
  return [card, note, ...layoutPods(pods, podsArea)];
}

/** Returns a sentence about the work that is waiting for `component`, or '' if there is none. */
function describeWaitingWork({ model, texts }: MapContext, component: MapComponent): string {
  const { workload } = model['controller-manager'];
  const { pending } = model.scheduler;
  if (component === 'controller-manager' && workload && workload.ready < workload.wanted)
    return texts.workloadWaits(`${workload.kind} ${workload.name}`);
  return component === 'scheduler' && pending.length > 0 ? texts.podsWait(pending.length) : '';
}
