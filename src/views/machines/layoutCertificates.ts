/** The certificates on the first control plane node's disk, and how long each is still valid. */

import { getColumn } from '../../viz/arrange';
import { type Area, area } from '../../viz/geometry';
import { createFrameMark } from '../../viz/kit/component';
import { createStoredObjectMark } from '../../viz/kit/storedObject';
import type { Mark } from '../../viz/marks';
import type { MachinesContext } from './layoutMachine';
import { machinesTexts } from './machinesTexts';

const HEIGHT = 134;
const MIN_WORKERS_HEIGHT = 110;

/** They take the lower part of `bounds`, if the rest is enough for the workers. */
export function layoutCertificates(
  { layers, lang, machines: [machine] }: MachinesContext,
  bounds: Area | null,
  now: number,
): { marks: Mark[]; rest: Area | null } {
  if (
    !layers?.has('certificates') ||
    !machine ||
    !bounds ||
    bounds.height < HEIGHT + MIN_WORKERS_HEIGHT
  )
    return { marks: [], rest: bounds };
  const texts = machinesTexts[lang];
  const frame = { ...bounds, y: bounds.y + bounds.height - HEIGHT, height: HEIGHT };
  const sheets = (machine.certificates ?? []).map(({ path, expiresAt }, i) => {
    const seconds = Math.ceil((expiresAt - now) / 1e6);
    const name =
      seconds < 0 ? texts.expired : texts.validFor(seconds, Math.round(seconds / 86_400));
    const item = { id: `file/${machine.node.name}${path}`, label: `${path}: ${name}`, name };
    const row = area(frame.x + 8, frame.y + 32 + 50 * Math.floor(i / 2), frame.width - 16, 44);
    return createStoredObjectMark(
      { ...item, kind: path.replace(/.*\//, ''), state: seconds < 0 ? 'failed' : 'stored' },
      getColumn(row, i % 2, 2, 6),
    );
  });
  const title = texts.certificates(machine.node.name);
  return {
    marks: [createFrameMark({ id: 'certificates', kind: 'group', title }, frame), ...sheets],
    rest: { ...bounds, height: bounds.height - HEIGHT - 8 },
  };
}
