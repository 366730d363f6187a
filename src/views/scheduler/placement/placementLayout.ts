/** Lays out one instant of the placement figure: the stages, an arrangement, a footer. */

import { memoizeByIdentity } from '../../../sim/kernel/memoize';
import { buildMatrixView } from '../../../sim/scheduler/matrixView';
import type { SchedulingReview } from '../../../sim/scheduler/types';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { highlightMarks, type Mark } from '../../../viz/marks';
import { decisionTexts } from '../decision/decisionTexts';
import {
  describeFilterStage,
  describeScoreStage,
  layoutStages,
  type Stage,
} from '../decision/stages';
import { layoutColumns } from './placementColumns';
import {
  CORNER_WIDTH,
  canFitStages,
  createPlacementContext,
  type PlacementContext,
  type PlacementInput,
} from './placementContext';
import { layoutFooter } from './placementFooter';
import { layoutHandles } from './placementHandles';
import { layoutMemory } from './placementMemory';
import { layoutRows } from './placementRows';
import { layoutSchedulers } from './placementSchedulers';
import { layoutUsage } from './placementUsage';

const STAGE_NAMES = ['Queue', 'Filter', 'Score', 'Bind'] as const;
const STAGES_HEIGHT = 56;

export function layoutPlacement(input: PlacementInput): readonly Mark[] {
  const ctx = createPlacementContext(input);
  const { bounds, allLayers, show, isNarrow } = ctx;
  const arrange = chooseArrangement(allLayers);
  const hasStages = arrange !== layoutSchedulers && arrange !== layoutMemory && canFitStages(ctx);
  const [side, top, bottom] = [1, hasStages ? STAGES_HEIGHT + 14 : 6, 2];
  const strip = area(bounds.x + side, bounds.y + 6, bounds.width - CORNER_WIDTH, STAGES_HEIGHT);
  const inside = area(
    bounds.x + side,
    bounds.y + top,
    bounds.width - 2 * side - (hasStages || isNarrow ? 0 : CORNER_WIDTH),
    bounds.height - top - bottom,
  );
  const footer = layoutFooter(ctx, inside);
  const marks = [
    ...(hasStages ? layoutStages(listStages(ctx), strip, ctx.lang) : []),
    ...arrange(ctx, { ...inside, height: inside.height - footer.height }),
    ...footer.marks,
    ...layoutElapsedTime(ctx, inside),
  ].filter(({ layer }) => layer === '' || show.has(layer));
  const highlighted = [input.selection, ...footer.countedNodeIds].reduce(highlightMarks, marks);
  return [...highlighted, ...layoutHandles(ctx, marks)];
}

/** Some layers need a different arrangement of nodes and pods throughout their lesson. */
function chooseArrangement(allLayers: ReadonlySet<string>) {
  if (allLayers.has('spread') || allLayers.has('zones')) return layoutColumns;
  if (allLayers.has('use')) return layoutUsage;
  if (allLayers.has('memory')) return layoutMemory;
  return allLayers.has('schedulers') ? layoutSchedulers : layoutRows;
}

const getMatrix = memoizeByIdentity((review: SchedulingReview) => buildMatrixView(review));

/** A stage has a finding only once the step's layers show it, which gives no answer away. */
function listStages({ show, review, subject, lang }: PlacementContext): Stage[] {
  const node = subject?.pod.spec.nodeName;
  const matrix = review && (show.has('verdicts') || show.has('rope')) ? getMatrix(review) : null;
  if (node && !matrix) return STAGE_NAMES.map((name) => ({ name, state: 'done' }));
  const isScored = node || show.has('totals') || show.has('sums') || show.has('message');
  const stages: Stage[] = [
    { name: 'Queue', state: matrix || show.has('asked') ? 'done' : subject ? 'active' : 'ahead' },
    show.has('asked') ? { name: 'Filter', state: 'active' } : describeFilterStage(matrix, lang),
    isScored
      ? describeScoreStage(matrix, lang)
      : { name: 'Score', state: show.has('room') ? 'active' : 'ahead' },
    node
      ? { name: 'Bind', state: 'done', lines: [decisionTexts[lang].bound(node)] }
      : { name: 'Bind', state: 'ahead' },
  ];
  return stages.map((stage) =>
    stage.lines ? { ...stage, lines: stage.lines.slice(0, 1) } : stage,
  );
}

/** Shows the elapsed time in steps whose point is that nothing happens. */
function layoutElapsedTime({ instant, labels }: PlacementContext, { x, y, width }: Area): Mark[] {
  const kubectl = instant.objects.get('kubectl/kubectl');
  const command = kubectl?.kind === 'kubectl' ? kubectl.commands.at(-1) : undefined;
  if (command === undefined) return [];
  const text = labels.later(Math.floor((instant.at - command.since) / 1_000_000));
  const item = { id: 'later', layer: 'later', text, label: `${command.line}: ${text}` };
  return [createLabelMark({ ...item, style: 'right strong' }, { x: x + width, y: y + 6 })];
}
