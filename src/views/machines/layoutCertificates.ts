/** Draws the certificates on the first control plane node's disk, with their remaining validity. */

import { SECOND } from '../../sim/base/kernel/time';
import { getColumn } from '../../viz/arrange';
import { type Area, area } from '../../viz/geometry';
import { createFrameMark } from '../../viz/kit/component';
import { createStoredObjectMark } from '../../viz/kit/storedObject';
import type { Mark } from '../../viz/marks';
import type { MachinesContext } from './layoutMachine';
import { machinesTexts } from './machinesTexts';

const HEIGHT = 134;
const MIN_WORKERS_HEIGHT = 110;
const TITLE_HEIGHT = 32;
const COLUMN_COUNT = 2;
const SHEET_HEIGHT = 44;
const SHEET_GAP = 6;
const SECONDS_PER_DAY = 86_400;
const PADDING = 8;
const GAP_ABOVE_FRAME = 8;

/**
 * Draws the certificates in the lower part of `bounds`, the area of the worker nodes, and returns
 * the space left for the workers as `rest`. Draws nothing if the `certificates` layer is off, or if
 * too little space would be left.
 */
export function layoutCertificates(
  { layers, lang, machines: [machine] }: MachinesContext,
  bounds: Area | null,
  now: number,
): { marks: Mark[]; rest: Area | null } {
  const hasRoom = bounds !== null && bounds.height >= HEIGHT + MIN_WORKERS_HEIGHT;
  if (!layers?.has('certificates') || !machine || !hasRoom) return { marks: [], rest: bounds };
  const texts = machinesTexts[lang];
  const frame = { ...bounds, y: bounds.y + bounds.height - HEIGHT, height: HEIGHT };
  const sheets = (machine.certificates ?? []).map(({ path, expiresAt }, i) => {
    const secondsLeft = Math.ceil((expiresAt - now) / SECOND);
    const daysLeft = Math.round(secondsLeft / SECONDS_PER_DAY);
    const hasExpired = secondsLeft < 0;
    const validity = hasExpired ? texts.expired : texts.validFor(secondsLeft, daysLeft);
    const fileName = path.slice(path.lastIndexOf('/') + 1);
    const rowY = frame.y + TITLE_HEIGHT + (SHEET_HEIGHT + SHEET_GAP) * Math.floor(i / COLUMN_COUNT);
    const row = area(frame.x + PADDING, rowY, frame.width - 2 * PADDING, SHEET_HEIGHT);
    // `createStoredObjectMark` draws `kind` as the heading, and `name` below it.
    return createStoredObjectMark(
      {
        id: `file/${machine.node.name}${path}`,
        label: `${path}: ${validity}`,
        kind: fileName,
        name: validity,
        state: hasExpired ? 'failed' : 'stored',
      },
      getColumn(row, i % COLUMN_COUNT, COLUMN_COUNT, SHEET_GAP),
    );
  });
  const title = texts.certificates(machine.node.name);
  return {
    marks: [createFrameMark({ id: 'certificates', kind: 'group', title }, frame), ...sheets],
    rest: { ...bounds, height: bounds.height - HEIGHT - GAP_ABOVE_FRAME },
  };
}
