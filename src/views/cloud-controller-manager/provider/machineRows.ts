/**
 * The rows of the picture that has each machine above its Node object, with the
 * cloud-controller-manager between them. The lessons and the level both draw it.
 */

import type { Lang } from '../../../i18n/text';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { placeRow, placeStack, splitRow, splitStack } from '../../../viz/stack';
import { nodeObjectTexts } from './nodeObjectTexts';

interface RowContent {
  readonly isNarrow: boolean;
  /** Questions to the provider are drawn above the manager, and get most of the spare height. */
  readonly hasCalls: boolean;
  readonly nodeHeight: number;
  /** A pod waits under the Nodes. */
  readonly hasWaitingRow: boolean;
}

type MachineRows = Record<
  'provider' | 'machines' | 'calls' | 'manager' | 'nodes' | 'nodesTitle',
  Area
>;

const TITLE = { width: 134, height: 26 };
const HEIGHTS = { machine: 71, manager: 24 };
const PADDING = 5;

/** The titles are at the left, or on a phone above the machines and below the Nodes. */
export function arrangeMachineRows(bounds: Area, content: RowContent): MachineRows {
  const { isNarrow, hasCalls, nodeHeight, hasWaitingRow } = content;
  const header = isNarrow ? TITLE.height : PADDING;
  const [provider, calls, manager, , nodes, below] = splitStack(
    area(1, 1, bounds.width - 2, bounds.height - 2),
    [
      header + HEIGHTS.machine + PADDING,
      { grow: hasCalls ? 3 : 1 },
      HEIGHTS.manager,
      { min: 10 },
      nodeHeight,
      isNarrow ? (hasWaitingRow ? 66 : 22) : hasWaitingRow ? 30 : 0,
    ],
  );
  const indent = (row: Area) => splitRow(row, [isNarrow ? PADDING : TITLE.width, {}, PADDING])[1];
  return {
    provider,
    machines: indent({ ...provider, y: provider.y + header, height: HEIGHTS.machine }),
    calls,
    manager,
    nodes: indent(nodes),
    nodesTitle: isNarrow
      ? { ...splitStack(below, [{}, 20])[1], x: PADDING }
      : { ...nodes, x: 2 * PADDING },
  };
}

export function layoutNodesTitle(box: Area, isNarrow: boolean, lang: Lang): Mark[] {
  const { nodes, nodesExplanation: label } = nodeObjectTexts[lang];
  const [title = '', remark = ''] = nodes;
  const marks = [
    createLabelMark({ id: title, text: title, label, style: 'strong' }, box),
    createLabelMark({ id: remark, text: remark, label, style: 'quiet' }, box),
  ];
  return isNarrow
    ? placeRow(box, marks.slice(0, 1))
    : placeStack(box, marks, { align: 'start', justify: 'center' });
}
