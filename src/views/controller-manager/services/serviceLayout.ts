/**
 * Lays out a Service as the opened manager does: a row of pods, with lanes from the ready ones down
 * to the EndpointSlice. It adds the Service above them, each pod's label and address, the pods that
 * nearly match, and the load balancer.
 */

import type { ServiceView } from '../../../sim/cluster/inspection/controller-manager/serviceViews';
import { connectAreas, getColumn } from '../../../viz/arrange';
import type { Area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createSheetMark } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { splitRow, splitStack } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { addSizeToKey } from '../objects/layoutOwners';
import { CARD_HEIGHT } from '../objects/managerColumn';
import {
  arrangeRows,
  GAP,
  MAX_COLUMN_WIDTH,
  ROW_GAP,
  type ServiceContext,
  type ServiceInput,
} from './arrangeService';
import { layoutSlice, layoutSliceController } from './layoutEndpointSlice';
import { layoutNearMisses, layoutSelectedPods } from './layoutServicePods';
import { type ServiceTexts, texts } from './serviceTexts';

const MIN_COLUMN_WIDTH = 78;

/** Returns marks in the layers `service`, `endpoints`, `controller` and `balancer`. */
export function layoutService(view: ServiceView, bounds: Area, input: ServiceInput): Mark[] {
  const labels = texts[input.lang];
  const lines = getServiceLines(view, input, labels);
  const rows = arrangeRows(view, bounds, input, lines.length);
  const addressWidths = view.rows.map(({ endpoint }) => measureText(endpoint?.address ?? '', 12));
  const minWidth = Math.max(MIN_COLUMN_WIDTH, ...addressWidths.map((width) => width + 3 * GAP));
  const capacity = Math.max(2, Math.floor(rows.pods.width / minWidth));
  const missCount = Math.min(view.misses.length, Math.max(1, capacity - Math.max(1, view.total)));
  const backends = view.rows.slice(0, capacity - missCount);
  const listedCount = Math.max(1, backends.length);
  const count = listedCount + missCount;
  const getCell = (row: Area, index: number) => getColumn(row, index, count, 0);
  const ctx = { ...input, view, labels, rows, getCell };
  const service = { id: view.id, label: labels.conclusion(view), lines, isAligned: true };
  return [
    ...assignLayer('service', [
      addSizeToKey(createSheetMark({ ...service, tone: 'muted' }, rows.service)),
      ...layoutSelectedPods(ctx, backends),
      ...layoutNearMisses(ctx, missCount, listedCount),
    ]),
    ...assignLayer('endpoints', layoutSlice(ctx, backends)),
    ...assignLayer('controller', input.showsController ? layoutSliceController(ctx, bounds) : []),
    ...assignLayer('balancer', layoutBalancer(ctx)),
  ];
}

function getServiceLines(
  view: ServiceView,
  { isNarrow, showsPorts }: ServiceInput,
  labels: ServiceTexts,
): string[] {
  const { name, type, address, selector, balancer } = view;
  const ports = showsPorts ? view.portFields : [];
  const terms =
    selector.length > 3 ? [...selector.slice(0, 2), labels.more(selector.length - 2)] : selector;
  const addresses = [address, ...ports];
  return [
    showsPorts ? `Service ${name} · ${type}` : `Service ${name}`,
    ...(isNarrow && balancer ? addresses : [addresses.join(' · ')]),
    `selector: ${terms.join(', ') || '<none>'}`,
  ];
}

/** The load balancer has the shape that it has at the provider. */
function layoutBalancer({ view: { balancer }, labels, rows }: ServiceContext): Mark[] {
  if (balancer === null) return [];
  const { address, hosts, state, warning } = balancer;
  const names = (hosts.length > 3 ? [...hosts.slice(0, 2), '…'] : hosts).join(', ');
  const text =
    warning.replace(/.*load balancer: /, '') ||
    (state === 'ready' || state === 'local'
      ? [labels.hosts(hosts.length), names].filter(Boolean).join(': ')
      : labels.balancerStates[state]);
  const item = { entity: 'balancer', label: warning || labels.balancerStates[state] };
  const paragraphs: Paragraph[] = [
    [address || '<pending>', 'mono strong'],
    [text, warning ? 'no' : 'quiet'],
  ];
  const tone = 'cloud-controller-manager';
  const [box, note] = splitStack(rows.balancer, [22, {}], { gap: 2 });
  return [
    createBoxMark(
      {
        ...item,
        id: 'balancer',
        text: labels.balancer,
        tone,
        variant: address ? 'solid' : 'empty',
      },
      box,
    ),
    createNoteMark({ ...item, id: 'balancer state', paragraphs }, note),
    ...(address ? [connectAreas(box, rows.service, { tone })] : []),
  ];
}

/** The places of the three parts, while there is no Service. */
export function layoutServicePlaceholders(bounds: Area, labels: ServiceTexts): Mark[] {
  const steps = [
    [labels.service, labels.empty],
    [labels.pods, labels.selectorHint],
    ['EndpointSlice', labels.endpointsHint],
  ] as const;
  const [column] = splitRow(bounds, [{ max: 2 * MAX_COLUMN_WIDTH }], { justify: 'center' });
  const places = splitStack(column, [CARD_HEIGHT, CARD_HEIGHT, CARD_HEIGHT], {
    gap: 2 * ROW_GAP.min,
  });
  return steps.flatMap(([text, label], i) => {
    const [above, place = column] = [places[i - 1], places[i]];
    return [
      ...(above ? [connectAreas(above, place, { isDashed: true })] : []),
      createBoxMark({ id: `place ${i}`, variant: 'empty', text, label }, place),
    ];
  });
}
