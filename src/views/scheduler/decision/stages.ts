/**
 * The cards for the stages of a scheduling attempt, such as Filter and Score, with their results.
 */

import type { Lang } from '../../../i18n/text';
import {
  getPackedItem,
  type MatrixView,
} from '../../../sim/cluster/inspection/scheduler/matrixView';
import type { NodeScore, PluginScore } from '../../../sim/control-plane/scheduler/types';
import { addTexts, connectAreas, getColumn } from '../../../viz/arrange';
import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createNoteMark } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import { decisionTexts, getScoreName } from './decisionTexts';

export interface Stage {
  readonly name: keyof typeof decisionTexts.en.stages;
  readonly state: 'ahead' | 'active' | 'done' | 'failed';
  /**
   * The stage's result, then a supporting detail. If absent, the card shows the stage's purpose.
   */
  readonly lines?: readonly string[];
}

export function describeFilterStage(matrix: MatrixView | null, lang: Lang): Stage {
  if (matrix === null) return { name: 'Filter', state: 'ahead' };
  const state = matrix.feasible === 0 ? 'failed' : 'done';
  return { name: 'Filter', state, lines: describeFiltering(matrix, lang) };
}

function describeFiltering({ feasible, evaluated, refused, order }: MatrixView, lang: Lang) {
  const texts = decisionTexts[lang];
  if (order.length === 0) return [texts.noNodes];
  if (refused) return [texts.podRefused(refused.plugin)];
  return texts.filtered(feasible, evaluated, order.length - evaluated);
}

/** Describes the Score stage, or PostFilter, which runs in its place if no node is feasible. */
export function describeScoreStage(matrix: MatrixView | null, lang: Lang): Stage {
  const name = 'Score';
  if (!matrix?.order.length) return { name, state: 'ahead' };
  const texts = decisionTexts[lang];
  const { feasible, preemption, tied, node, error } = matrix;
  if (feasible === 0) {
    const victims = (preemption?.victims ?? []).map(({ metadata }) => metadata.name);
    const lines = preemption ? texts.preempts(preemption.node, victims) : [texts.noVictims];
    return { name: 'PostFilter', state: preemption ? 'done' : 'failed', lines };
  }
  if (error) return { name, state: 'failed', lines: ['SchedulerError'] };
  if (tied.length > 1) return { name, state: 'done', lines: texts.tie(tied.length, node) };
  const [best, runnerUp] = getTopScores(matrix);
  if (!best || !runnerUp) return { name, state: 'done', lines: [texts.unscored] };
  const [strongest] = listLeads(best, runnerUp);
  const reason = strongest ? `${getScoreName(strongest, lang)} +${strongest.lead}` : '';
  return { name, state: 'done', lines: [texts.leads(node, best.total - runnerUp.total), reason] };
}

/**
 * Returns the scores of the two best nodes. A score is undefined if the node was not scored, as
 * when only one node is feasible.
 */
export function getTopScores({ rows }: MatrixView) {
  return [getPackedItem(rows, 0)?.score, getPackedItem(rows, 1)?.score] as const;
}

/**
 * Returns each plugin's score for `best`, with `lead`, the weighted points by which it exceeds the
 * plugin's score for `other`. The largest lead comes first.
 */
export function listLeads(best: NodeScore, other: NodeScore): (PluginScore & { lead: number })[] {
  return best.plugins
    .map((entry, i) => ({
      ...entry,
      lead: entry.weight * (entry.score - (other.plugins[i]?.score ?? 0)),
    }))
    .sort((a, b) => b.lead - a.lead || a.weight - b.weight);
}

const SIGNS = { ahead: '', active: '', done: '✓ ', failed: '✕ ' };
/** The text color for each state. With '', each line keeps its default color. */
const TEXT_COLORS = { ahead: 'quiet', active: 'inverse', done: '', failed: '' };
const CARD_PAINTS = {
  ahead: { fill: 'card', stroke: 'edge', dash: '4 3' },
  active: { fill: 'tone', stroke: 'tone' },
  done: { fill: 'wash', stroke: 'tone' },
  failed: { fill: 'wash', stroke: 'tone' },
} as const;
const GAP = 14;
const MAX_NOTE_HEIGHT = 112;
/** The padding around a card's text. `horizontal` and `vertical` are the sums of both sides. */
const PADDING = { left: 8, top: 5, horizontal: 13, vertical: 9 };

/** Draws a row of cards. All have the height of `space`, or more if a card's text needs it. */
export function layoutStages(stages: readonly Stage[], space: Area, lang: Lang): Mark[] {
  const getCard = (i: number) => getColumn(space, i, stages.length, GAP);
  const notes = stages.map(({ name, state, lines }, i) => {
    const { x, y, width } = getCard(i);
    const { purpose } = decisionTexts[lang].stages[name];
    const [finding = '', evidence = ''] = lines ?? [purpose];
    const color = TEXT_COLORS[state];
    const paragraphs = [
      [SIGNS[state] + name, `strong ${color || 'tone'}`],
      [finding, color],
      [evidence, color || 'quiet'],
    ] as const;
    return createNoteMark(
      { id: name, paragraphs },
      area(x + PADDING.left, y + PADDING.top, width - PADDING.horizontal, MAX_NOTE_HEIGHT),
    );
  });
  const height = Math.max(space.height, ...notes.map((note) => note.height + PADDING.vertical));
  return stages.flatMap(({ name, state }, i) => {
    const item = { id: `phase-${name}`, label: decisionTexts[lang].stages[name].explanation };
    const bounds = { ...getCard(i), height };
    const card = createKitMark('stage', item, state === 'failed' ? 'fail' : 'scheduler', bounds, {
      body: { radius: 7, strokeWidth: 1, ...CARD_PAINTS[state] },
    });
    const arrow = { ...connectAreas({ ...getCard(i - 1), height }, bounds), key: `to ${name}` };
    return [...(i > 0 ? [arrow] : []), addTexts(card, ...notes.slice(i, i + 1))];
  });
}
