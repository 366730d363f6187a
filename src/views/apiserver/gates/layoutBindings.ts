/** The RBAC objects in the gate figure: a row for each binding, between its subject and its role. */

import type { GateView } from '../../../sim/cluster/inspection/apiserver/gateView';
import { getColumn, routeBetween } from '../../../viz/arrange';
import { type Area, clamp } from '../../../viz/geometry';
import { createArrowMark } from '../../../viz/kit/link';
import { createStoredObjectMark, measureStoredObjectHeight } from '../../../viz/kit/storedObject';
import { assignLayer } from '../../../viz/marks';
import type { PartialLayout } from '../../../viz/omissions';

const MAX_ROWS = 2;
const ROW_GAP = 3;
/** The line that counts the other bindings, with its gap. */
const OMISSIONS_HEIGHT = 22;

/** Draws the latest bindings: as many as fit, and at least one. */
export function layoutBindings({ grants }: GateView, bounds: Area): PartialLayout {
  const height = measureStoredObjectHeight(1);
  const countRows = (room: number) =>
    clamp(Math.floor((room + ROW_GAP) / (height + ROW_GAP)), 1, MAX_ROWS);
  const fitsAll = grants.length <= countRows(bounds.height);
  const rows = countRows(bounds.height - (fitsAll ? 0 : OMISSIONS_HEIGHT));
  const marks = grants.slice(-rows).flatMap(({ subject, binding, role }, i) => {
    const row = { ...bounds, y: bounds.y + i * (height + ROW_GAP), height };
    const extra = binding?.kind === 'ClusterRoleBinding' ? 16 : 0;
    const getCell = (column: number): Area => {
      const cell = getColumn(row, column, 3, bounds.width < 420 ? 10 : 20);
      // The longest kind takes some width from its role.
      if (column === 2) return { ...cell, x: cell.x + extra, width: cell.width - extra };
      return { ...cell, width: cell.width + column * extra };
    };
    return [subject, binding, role].flatMap((object, column) => {
      if (object === null) return [];
      const { kind, name, detail } = object;
      const id = `grant-${i}-${column}`;
      const item = { id, kind, name, lines: [detail], label: `${kind} ${name}. ${detail}` };
      const sheet = createStoredObjectMark(item, getCell(column));
      if (column === 1 || binding === null) return sheet;
      const route = routeBetween(getCell(1), getCell(column));
      return [sheet, createArrowMark({ id: `to ${id}`, route, tone: 'muted' })];
    });
  });
  const earlier = grants.slice(0, -rows);
  const omissions = {
    bindings: earlier.flatMap(({ binding }) => binding?.name ?? []),
    roles: earlier.flatMap(({ binding, role }) => (role && !binding ? role.name : [])),
  };
  return { marks: assignLayer('bindings', marks), omissions };
}
