import type { Area } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { layoutNamedPods, listApps } from './layoutNamedPods';
import type { MapContext } from './mapContext';

/** From this width on, the row of unscheduled pods reserves room for its explanatory note. */
const MIN_NOTED_ROW_WIDTH = 260;

/** Draws the unscheduled pods in `row`, followed by a note that they have no node, if it fits. */
export function layoutPendingPods(context: MapContext, row: Area): readonly Mark[] {
  const { model, texts } = context;
  const { pending } = model.scheduler;
  const text = texts.haveNoNode(pending.length);
  const noteWidth = row.width >= MIN_NOTED_ROW_WIDTH ? measureText(text, 12) + 6 : 0;
  const pods = layoutNamedPods(
    { apps: listApps(context.model), lang: context.lang },
    'pending',
    pending,
    {
      ...row,
      width: row.width - noteWidth,
    },
  );
  const last = pods.at(-1);
  if (last === undefined) return [];
  const note = createLabelMark(
    { id: 'pending note', text, style: 'quiet' },
    { x: Math.max(...pods.map(({ x, width }) => x + width)) + 6, y: last.y + last.height / 2 },
  );
  return note.x + note.width <= row.x + row.width ? [...pods, note] : pods;
}
