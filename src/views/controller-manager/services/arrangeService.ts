/** Divides the picture of a Service into rows, and describes what its parts are drawn from. */

import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { ServiceView } from '../../../sim/cluster/inspection/controller-manager/serviceViews';
import type { Area } from '../../../viz/geometry';
import { splitRow, splitStack } from '../../../viz/stack';
import { CARD_HEIGHT, getManagerColumn } from '../objects/managerColumn';
import type { ServiceTexts } from './serviceTexts';

export interface ServiceInput {
  readonly objects: PanelProps['instant']['objects'];
  readonly lang: Lang;
  readonly isNarrow: boolean;
  /** Adds the Service's type, targetPort and nodePort. */
  readonly showsPorts?: boolean;
  /** Adds the controller that writes the EndpointSlice. */
  readonly showsController?: boolean;
  /** Leaves the left column free for a namespace's other objects, and omits the manager's frame. */
  readonly isInNamespace?: boolean;
}

export interface ServiceContext extends ServiceInput {
  readonly view: ServiceView;
  readonly labels: ServiceTexts;
  readonly rows: Readonly<Record<'service' | 'balancer' | 'labels' | 'pods' | 'slice', Area>>;
  /** The part of a row that belongs to one pod. */
  readonly getCell: (row: Area, index: number) => Area;
}

export const GAP = 4;
export const LINE = 15;
export const ROW_GAP = { min: 12, max: 36 };
export const MAX_COLUMN_WIDTH = 150;
const HEIGHTS = { pod: 24, lanes: 19, slice: 62 };
const NARROW_BALANCER_WIDTH = 110;

/** In a wide layout, the load balancer and the controller share a column at the left. */
export function arrangeRows(
  { balancer }: ServiceView,
  bounds: Area,
  { isNarrow, showsController, isInNamespace }: ServiceInput,
  lineCount: number,
): ServiceContext['rows'] {
  const column = getManagerColumn(isNarrow);
  const left = !isNarrow && (showsController || balancer || isInNamespace) ? column.objectsX : 0;
  const [, objects] = splitRow(bounds, [left, { max: 4 * MAX_COLUMN_WIDTH }], {
    justify: left > 0 ? 'start' : 'center',
  });
  const [top, , labels, pods, , slice] = splitStack(objects, [
    lineCount * LINE + 12,
    ROW_GAP,
    LINE + 3,
    HEIGHTS.pod,
    { ...ROW_GAP, min: HEIGHTS.lanes },
    HEIGHTS.slice,
    isNarrow && showsController ? ROW_GAP.min + CARD_HEIGHT : 0,
  ]);
  const rows = { labels, pods, slice };
  if (!isNarrow)
    return {
      ...rows,
      service: top,
      balancer: { ...top, x: bounds.x, width: column.width, height: 6 * LINE },
    };
  const [outside, service] = splitRow(top, [balancer ? NARROW_BALANCER_WIDTH : 0, {}], { gap: 12 });
  return { ...rows, service, balancer: { ...outside, height: labels.y - top.y } };
}
