/**
 * Fits the lesson figures of a store at two sites into their box, above an experiment's controls:
 * the layer `classes`, or else `requests`. `scale` converts the layout's units to pixels.
 */

import { sum } from 'd3-array';
import type { FigureControl, FigureProps } from '../../../hooks/viewProps';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createChoiceControl, measureChoices, measureControl } from '../../../viz/kit/control';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { chooseScale } from '../../../viz/labelSize';
import type { Mark } from '../../../viz/marks';
import { layoutClasses } from '../classes/layoutClasses';
import { readConsistencyObjects } from '../laneSummary';
import { layoutTradeoff } from '../requests/layoutTradeoff';
import { isLaneShown } from './layoutStoresFigure';
import type { FigureInput } from './storeMarks';

const WIDE = { width: 600, height: 286 };
const NARROW = { width: 350, height: 278 };
const PREFERRED_WIDTH = 680;
const MAX_SIZE = { width: 800, height: 350 };
const MARGIN = 2;
const GAP = 4;
const STORE_LAYERS = ['sites', 'headings', 'values', 'owners', 'behind'];

type SiteLessonInput = FigureInput & Pick<FigureProps, 'variant' | 'controls'>;

export function layoutSiteLesson(input: SiteLessonInput): { marks: Mark[]; scale: number } {
  const { instant, bounds, variant, show, controls = [] } = input;
  const lanes = readConsistencyObjects(instant.objects)
    .lanes.filter((lane) => isLaneShown(lane, show))
    .slice(0, show.has('second') && !show.has('classes') ? 2 : 1);
  if (lanes.length === 0) return { marks: [], scale: 1 };
  const dimensions = bounds.width >= WIDE.width ? WIDE : NARROW;
  const scale = chooseScale(bounds, variant, bounds.width / PREFERRED_WIDTH, dimensions);
  const width = Math.min(MAX_SIZE.width, bounds.width / scale - 2 * MARGIN);
  const height = Math.min(MAX_SIZE.height, bounds.height / scale - MARGIN);
  const center = getCenter(bounds);
  const [left, top] = [center.x / scale - width / 2, center.y / scale - height / 2];
  const gap = height > dimensions.height + 4 * GAP ? 2 * GAP : GAP;
  const controlsHeight = controls[0] ? measureControl(controls[0]).height : 0;
  const controlRow = area(left, top + height - controlsHeight, width, controlsHeight);
  const picture = area(left, top, width, controls[0] ? height - controlsHeight - gap : height);
  const rowHeight = picture.height / lanes.length;
  const layoutLane = show.has('classes') ? layoutClasses : layoutTradeoff;
  const layers = new Set([...show, ...STORE_LAYERS]);
  const shared = { ...input, show: layers, clients: [], fontSize: BASE_FONT_SIZE };
  const rows = lanes.flatMap((lane, i) => {
    const row = { ...picture, y: top + i * rowHeight, height: rowHeight };
    const marks = layoutLane(
      { ...shared, lane, bounds: row },
      dimensions === WIDE ? 'wide' : 'narrow',
    );
    return i === 0 ? marks : marks.map((mark) => ({ ...mark, key: `${lane.name} ${mark.key}` }));
  });
  return { marks: [...rows, ...layoutControls(controls, controlRow)], scale };
}

function layoutControls(controls: readonly FigureControl[], row: Area): Mark[] {
  const gap = 3 * GAP;
  const minWidths = controls.map((control) =>
    Math.max(measureControl(control).width, measureChoices(control, BASE_FONT_SIZE)),
  );
  const stretch = (row.width - gap * (controls.length - 1)) / sum(minWidths);
  return controls.flatMap((control, i) => {
    const x = row.x + stretch * sum(minWidths.slice(0, i)) + i * gap;
    return createChoiceControl(control, { x, y: row.y }, stretch * (minWidths[i] ?? 0));
  });
}
