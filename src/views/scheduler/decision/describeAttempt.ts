/** Turns a pod's recorded attempt into stages and lanes. */

import { describeRefusal } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import { formatRunTime } from '../../../player/narration';
import { sumBy } from '../../../sim/kernel/lists';
import type { AttemptRef, SchedulingBoard } from '../../../sim/scheduler/boardQueries';
import { getPackedItem, type MatrixRow, type MatrixView } from '../../../sim/scheduler/matrixView';
import type { NodeScore, PluginScore } from '../../../sim/scheduler/types';
import { describeRow } from '../board/Matrix';
import { matrixTexts } from '../board/matrixTexts';
import { formatScoreFormula } from '../board/Scores';
import { summarizeRefusal } from '../summarizeRefusal';
import { decisionTexts, getScoreName } from './decisionTexts';
import type { Lane, ScoreTerm } from './lanes';
import { describeFilterStage, describeScoreStage, listLeads, type Stage } from './stages';

export interface Decision {
  readonly board: SchedulingBoard;
  /** Undefined if the pod has not been tried. */
  readonly attempt: AttemptRef | undefined;
  /** The attempt's results. Without an attempt, only its gate is shown. */
  readonly matrix: MatrixView | null;
  readonly lang: Lang;
}

/** The node that the pod got in this attempt or without any, or ''. */
export function getBoundNode({ board, attempt, matrix }: Decision): string {
  const node = board.pod?.spec.nodeName ?? '';
  const isLatest = attempt?.event === board.attempts.at(-1)?.event;
  return attempt === undefined || (isLatest && matrix?.node === node) ? node : '';
}

export function describeStages(decision: Decision): Stage[] {
  const { attempt, matrix, lang } = decision;
  return [
    { name: 'Queue', ...describeQueue(decision) },
    describeFilterStage(attempt ? matrix : null, lang),
    describeScoreStage(attempt ? matrix : null, lang),
    { name: 'Bind', ...describeBinding(decision) },
  ];
}

function describeQueue({ board, attempt, matrix, lang }: Decision): Omit<Stage, 'name'> {
  const texts = decisionTexts[lang];
  if (board.pod === null) return { state: 'ahead' };
  const { nodeName, schedulerName = '' } = board.pod.spec;
  const stopped = nodeName || board.isSchedulerWorking ? '' : texts.stopped;
  if (attempt) return { state: 'done', lines: [texts.taken(formatRunTime(attempt.at)), stopped] };
  if (nodeName) return { state: 'ahead', lines: [texts.bypassed(nodeName)] };
  if (!board.hasScheduler) return { state: 'failed', lines: [texts.noScheduler(schedulerName)] };
  const gate = matrix?.gate ? describeRefusal(matrix.gate, lang) : '';
  return { state: stopped ? 'failed' : 'active', lines: [stopped || texts.untried, gate] };
}

function describeBinding(decision: Decision): Omit<Stage, 'name'> {
  const { board, attempt, matrix, lang } = decision;
  const texts = decisionTexts[lang];
  if (!attempt || !matrix) return { state: 'ahead' };
  const node = board.pod?.spec.nodeName;
  const outcome = node ? texts.boundLater(node) : texts.pending;
  if (matrix.node === '') return { state: 'ahead', lines: [outcome] };
  if (getBoundNode(decision)) return { state: 'done', lines: [texts.bound(matrix.node)] };
  return board.isBinding && attempt.event === board.attempts.at(-1)?.event
    ? { state: 'active', lines: [texts.binding(matrix.node)] }
    : { state: 'failed', lines: [texts.notBound(matrix.node)] };
}

/** A node's lane, or that of `count` nodes with the same outcome, of which `row` is the first. */
export interface NodeLane extends Lane {
  readonly row: MatrixRow;
  readonly count: number;
}

const MAX_FINALISTS = 4;

/** With more than `maxLanes` nodes, only the best keep a lane of their own. */
export function listLanes(
  matrix: MatrixView,
  { maxLanes, maxTerms }: Readonly<Record<'maxLanes' | 'maxTerms', number>>,
  lang: Lang,
): NodeLane[] {
  const texts = decisionTexts[lang];
  const { order, feasible, groups } = matrix;
  const isGrouped = order.length > maxLanes;
  const own = Math.min(feasible, MAX_FINALISTS, Math.max(2, maxLanes - groups.length - 1));
  const spans = [
    ...Array.from({ length: isGrouped ? own : order.length }, (_, first) => ({ first, count: 1 })),
    ...(isGrouped ? [{ first: own, count: feasible - own }, ...groups] : []),
  ];
  const listTerms = createTermLister(matrix, maxTerms, lang);
  return spans.flatMap(({ first, count }): NodeLane[] => {
    const row = getPackedItem(matrix.rows, first);
    if (row === undefined || count === 0) return [];
    const { name, score } = row;
    const id = `verdict-${name}`;
    const label = `${name}: ${describeRow({ matrix, row, lang })}`;
    const lane = { id, entity: id, label, row, count, detail: '' };
    const refusal = matrix.refused ?? (row.wasAsked ? row.refusals[0] : undefined);
    if (refusal) {
      const title = summarizeRefusal(refusal, lang);
      // The title already names a cordon, a taint or a single resource.
      const reason = describeRefusal(refusal, lang).replace(
        /^cordon.*|^(taint|테인트|cpu:|memory:) (?!.*;)/,
        '',
      );
      const detail = count > 1 && reason && !matrix.refused ? texts.example(name, reason) : reason;
      return [{ ...lane, icon: 'cross', tone: feasible === 0 ? 'fail' : 'muted', title, detail }];
    }
    if (!row.wasAsked) return [{ ...lane, tone: 'muted', title: texts.notChecked }];
    const passed = { icon: 'check', tone: 'scheduler', title: matrixTexts[lang].fits } as const;
    const points =
      score && (count > 1 ? { detail: texts.atMost(score.total) } : { terms: listTerms(score) });
    return [{ ...lane, ...passed, ...points, isWinner: name === matrix.node }];
  });
}

/** The plugins that matter most get a term each, and the others share one. */
function createTermLister(matrix: MatrixView, maxTerms: number, lang: Lang) {
  const texts = decisionTexts[lang];
  const [best, next] = [0, 1].map((i) => getPackedItem(matrix.rows, i)?.score);
  const [strongest, ...weaker] = best && next ? listLeads(best, next) : [];
  const isIdle = (name: string) =>
    matrix.tied.length === matrix.feasible &&
    [best, next].every((node) => !node?.plugins.find(({ plugin }) => plugin === name)?.score);
  const deciding = [strongest, ...weaker.sort((a, b) => Math.abs(b.lead) - Math.abs(a.lead))]
    .flatMap((item) => item?.plugin ?? [])
    .filter((plugin) => !matrix.uniformPlugins.includes(plugin) && !isIdle(plugin));
  const named = deciding.slice(0, maxTerms - 1);
  const explain = (entry: PluginScore) => `${entry.plugin} ${entry.score} × ${entry.weight}`;
  return ({ node, plugins, total }: NodeScore): ScoreTerm[] => {
    const createTerm = (name: string, entries: readonly PluginScore[], why = ''): ScoreTerm => {
      const points = sumBy(entries, ({ score, weight }) => score * weight);
      const label = `${node}: ${entries.map(explain).join(' + ')} = ${points}. ${why}`.trim();
      const fraction = points / (100 * sumBy(entries, ({ weight }) => weight) || 1);
      return { id: `points-${name}-${node}`, name, label, points, fraction };
    };
    const own = plugins
      .filter(({ plugin }) => named.includes(plugin))
      .map((entry) =>
        createTerm(getScoreName(entry, lang), [entry], formatScoreFormula(entry, lang)),
      );
    const hasOthers = named.length < deciding.length;
    const rest = createTerm(
      hasOthers ? texts.others : texts.same,
      plugins.filter(({ plugin }) => !named.includes(plugin)),
    );
    const sum = { fraction: total / (best?.total || 1), isTotal: true };
    return [
      ...own,
      ...(hasOthers || rest.points > 0 ? [rest] : []),
      { ...createTerm(matrixTexts[lang].total, plugins), ...sum },
    ];
  };
}
