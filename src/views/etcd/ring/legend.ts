/** The live ring's legend, and its hint on cutting wires. */

import { memoizeByValue } from '../../../viz/equality';
import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark } from '../../../viz/kit/member';
import type { Mark } from '../../../viz/marks';
import { buildArcPath } from '../../../viz/svg';
import type { RaftTexts } from '../raftTexts';
import { canCutOneWire } from './controls';
import { createFreeSpace, type FreeSpace } from './freeSpace';
import type { RingContext } from './ringContext';

/** A first picture has neither, and nor has a small one. */
export function placeNotes(context: RingContext, space: FreeSpace, isPartitioned: boolean): Mark[] {
  const { isPlain, bounds, fontSize } = context;
  if (isPlain || bounds.width <= 40 * fontSize || bounds.height <= 22 * fontSize) return [];
  const hasHint = canCutOneWire(context) && !isPartitioned;
  return [
    ...space.placeFirst(hasHint ? [createHint(context)] : []),
    ...placeLegend(context, space),
  ];
}

function createHint({ texts, bounds, center, fontSize }: RingContext): Mark {
  const item = { id: 'hint', text: texts.dragToCut, style: 'quiet middle' };
  return createLabelMark(item, { x: center.x, y: bounds.height - 1.2 * fontSize }, fontSize);
}

/** In the lower right corner, or else at the right edge between two members. */
function placeLegend(
  { bounds, fontSize, isProjector, texts }: RingContext,
  space: FreeSpace,
): Mark[] {
  const size = isProjector ? fontSize : Math.min(14, fontSize);
  const marks = fitLegend(bounds, size, texts, [...space.taken]);
  space.taken.push(...marks);
  return marks;
}

const fitLegend = memoizeByValue(
  (bounds: Area, size: number, texts: RaftTexts, taken: Area[]): Mark[] => {
    const { isFree } = createFreeSpace(bounds, taken);
    const marks = layoutLegend(bounds, size, texts);
    const raised = marks.map((mark) => ({ ...mark, y: mark.y - 0.22 * bounds.height }));
    return [marks, raised].find((place) => place.every(isFree)) ?? [];
  },
);

function layoutLegend(bounds: Area, size: number, texts: RaftTexts): Mark[] {
  const x = bounds.width - 10.2 * size;
  return (['timer', 'uncommitted', 'committed'] as const).flatMap((state, row) => {
    const id = `legend ${state}`;
    const y = bounds.height - (1.4 + 1.6 * row) * size;
    const box = area(x, y - size / 2, 1.4 * size, size);
    const path = buildArcPath({ x: 0.7 * size, y: size / 2 }, size / 2, 0, 280);
    return [
      state === 'timer'
        ? createKitMark('dial', { id }, 'etcd', box, {
            parts: [{ path, stroke: 'tone', strokeWidth: 3 }],
          })
        : createLogEntryMark({ id, text: '', state }, box),
      createLabelMark(
        { id: `${id} text`, text: texts.legend[state], style: 'quiet' },
        { x: x + 2 * size, y },
        size,
      ),
    ];
  });
}
