/**
 * Draws a workload's desired replica count (`asked`) with − and + buttons that scale it, inside the
 * API server's box on the cluster map.
 */

import { MAX_SCALE_REPLICAS } from '../../sim/kube/config/inputLimits';
import { type Area, area, areasOverlap, getCenter } from '../../viz/geometry';
import { createRoundHandle } from '../../viz/kit/handle';
import { createLabelMark } from '../../viz/kit/label';
import { assignLayer, type Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { getReplicasRow } from './layoutPlainCard';
import { findReachedStep } from './layoutSteps';
import { getScaleAction } from './mapActions';
import type { MapContext } from './mapContext';
import type { MapWorkload } from './mapModel';

const STEPPER_WIDTH = 86;
const BUTTON_OFFSET = 25;
/** Keeps the name clear of the halo that invites a press on +. */
const HALO_MARGIN = 4;
/** What the name and the icons take of a detailed card's header. */
const HEADER_MARGINS = { left: 124, right: 62 };

/** The selected workload, or else the first that can be scaled. */
export function findScalableWorkload(context: MapContext): MapWorkload | undefined {
  const scalable = context.model.workloads?.filter(({ asked }) => asked !== undefined) ?? [];
  return scalable.find(({ id }) => id === context.selectedWorkload) ?? scalable[0];
}

export function layoutReplicas(
  context: MapContext,
  card: Area,
  cardMarks: readonly Mark[],
): Mark[] {
  const workload = findScalableWorkload(context);
  if (workload === undefined) return [];
  if (context.isPlain) return layoutStepper(context, workload, getReplicasRow(card));
  if (context.cannotScale) return [];
  const { left, right } = HEADER_MARGINS;
  const header = area(card.x + left, card.y + 5, card.width - left - right, 20);
  const marks = layoutStepper(context, workload, header);
  const isTaken = cardMarks.some(
    (other) => other.key !== 'card apiserver' && marks.some((mark) => areasOverlap(mark, other)),
  );
  return isTaken ? [] : marks;
}

/** The room for the number where its buttons are not drawn. */
const COUNT_WIDTH = 24;

export function layoutStepper(context: MapContext, workload: MapWorkload, row: Area): Mark[] {
  const { texts, isPlain } = context;
  const { id, name, asked = 0 } = workload;
  const stepperWidth = context.cannotScale ? COUNT_WIDTH : STEPPER_WIDTH;
  const margin = isPlain && !context.cannotScale ? HALO_MARGIN : 0;
  const measure = (words: readonly string[]) => measureText(words.join(''), 12) + stepperWidth;
  const [lead, pods] = texts.askedFor(name, asked);
  const wordings = [...(isPlain ? [[lead, pods]] : []), ['', pods], ['', name]];
  const words = wordings.find((candidate) => measure(candidate) <= row.width);
  if (words === undefined) return [];
  const [before = '', after = ''] = words;
  const { y } = getCenter(row);
  const left = isPlain ? row.x : row.x + row.width - measure(words);
  // The margin comes out of the space before −, if no words stand there or the row is full.
  const spare = before === '' ? 0 : row.width - measure(words);
  const x = left + measureText(before, 12) + stepperWidth / 2 - Math.max(0, margin - spare);
  const step = findReachedStep(context, 'kubectl');
  const isOnSolid = !isPlain && step?.state === 'current' && step.request !== undefined;
  const style = isOnSolid ? 'inverse' : '';
  const createButton = (kind: 'decrease' | 'increase', change: number) => {
    const isDisabled = asked + change < 0 || asked + change > MAX_SCALE_REPLICAS;
    const action = getScaleAction(id, isDisabled ? asked : asked + change);
    const item = { id: `${kind}/${name}`, label: texts.handles[kind](name), action, isDisabled };
    return createRoundHandle(kind, item, { x: x + change * BUTTON_OFFSET, y }, isPlain ? 12 : 10.5);
  };
  const count = { id: 'replicas count', text: String(asked), style: `strong middle ${style}` };
  return assignLayer('apiserver', [
    createLabelMark({ id: 'replicas lead', text: before, style }, { x: left, y }),
    createLabelMark(count, { x, y }, isPlain && asked < 100 ? 16 : 13),
    createLabelMark(
      { id: 'replicas name', text: after, style },
      { x: x + stepperWidth / 2 + margin, y },
    ),
    createButton('decrease', -1),
    createButton('increase', 1),
  ]);
}
