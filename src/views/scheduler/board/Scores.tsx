/** The scores in the board, drawn with the verdict and the lines of points that stand above a node. */

import { formatResourceAmount, shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import type { NodeScore, PluginScore } from '../../../sim/control-plane/scheduler/types';
import { area } from '../../../viz/geometry';
import { InlineMark } from '../../../viz/InlineMark';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import type { Mark } from '../../../viz/marks';
import { layoutScoreLines, listScoreLines } from '../node-columns/scoreLines';
import { createVerdictTag } from '../node-columns/verdictTag';
import { verdictTexts } from '../node-columns/verdictTexts';
import { matrixTexts } from './matrixTexts';

const COLUMN = area(0, 0, 220, 0);

interface ScoreVerdictProps {
  readonly score: NodeScore;
  readonly isChosen: boolean;
  readonly isTied: boolean;
  readonly lang: Lang;
}

export function ScoreVerdict({ score, isChosen, isTied, lang }: ScoreVerdictProps) {
  const wordings = verdictTexts[lang].score(score.total);
  const outcome = isChosen ? 'chosen' : 'feasible';
  const tag = createVerdictTag(
    { domain: score.node, label: wordings[0] ?? '', wordings, outcome },
    COLUMN,
  );
  return (
    <>
      <ScaledMark mark={tag} />
      {isTied && <small>{matrixTexts[lang].tie}</small>}
    </>
  );
}

interface ScoreColumnsProps {
  readonly scores: readonly NodeScore[];
  readonly chosenNode: string;
  /** Plugins that give the same score to all nodes, also to those that have no column. */
  readonly uniformPlugins: readonly string[];
  readonly lang: Lang;
}

/** The points of a few nodes, side by side. */
export function ScoreColumns({ scores, chosenNode, uniformPlugins, lang }: ScoreColumnsProps) {
  const deciding = (scores[0]?.plugins ?? [])
    .map(({ plugin }) => plugin)
    .filter((plugin) => !uniformPlugins.includes(plugin));
  const plugins = new Set([...listScoreLines(scores, Infinity).flat(), ...deciding]);
  const lines = [...plugins].map((plugin) => [plugin]);
  const table = { scores, lines, chosenNode, hasSum: true, showsWeights: true, lang };
  return (
    <div className="ng-points">
      {scores.map(({ node }) => (
        <div key={node}>
          <b className="mono">{node}</b>
          {layoutScoreLines(table, node, COLUMN).map((mark) => (
            <ScaledMark key={mark.key} mark={mark} />
          ))}
        </div>
      ))}
    </div>
  );
}

/** Sized in em, so that it grows with the table's type. */
function ScaledMark({ mark: { target, ...mark } }: { readonly mark: Mark }) {
  const { width, height } = mark;
  return (
    <InlineMark
      mark={{ ...mark, x: 0, y: 0 }}
      role="img"
      aria-label={target?.label}
      viewBox={`0 0 ${width} ${height}`}
      style={{ width: `${width / BASE_FONT_SIZE}em`, height: `${height / BASE_FONT_SIZE}em` }}
    />
  );
}

/** Says how each plugin arrived at a node's points. */
export function ScoreFormulas({ score, lang }: Pick<ScoreVerdictProps, 'score' | 'lang'>) {
  return (
    <div className="ng-formulas">
      {score.plugins.map((entry) => (
        <div key={entry.plugin}>
          <span translate="no" lang="en">
            {entry.plugin}
          </span>
          {`: ${matrixTexts[lang].points(entry.raw, entry.score, entry.weight)} `}
          <small>{formatScoreFormula(entry, lang)}</small>
        </div>
      ))}
    </div>
  );
}

/** Explains the raw score with the plugin's operands. Returns '' if there is nothing to explain. */
function formatScoreFormula({ plugin, operands = [] }: PluginScore, lang: Lang): string {
  type Operand = (typeof operands)[number];
  const labels = matrixTexts[lang].formula;
  const formatEach = (format: (operand: Operand) => unknown, separator = ', ') =>
    operands.map(format).join(separator);
  const formatAmount = (v: Operand, field: string) =>
    v.resource === 'cpu'
      ? Number(v[field]) / 1000
      : formatResourceAmount(String(v.resource), Number(v[field]));
  const formatRatio = (v: Operand) =>
    `${formatAmount(v, 'requested')}/${formatAmount(v, 'allocatable')}`;
  if (plugin === 'TaintToleration') return labels.taints(formatEach((v) => v.taint));
  if (operands.length === 0) return '';
  switch (plugin) {
    case 'NodeResourcesFit': {
      const terms = formatEach(
        (v) =>
          `${v.resource} ${v.strategy === 'LeastAllocated' ? '1 − ' : ''}${formatRatio(v)} → ${v.score}${v.weight === 1 ? '' : ` (×${v.weight})`}`,
      );
      return `${operands[0]?.strategy}: ${labels.mean}(${terms})`;
    }
    case 'NodeResourcesBalancedAllocation': {
      const balance = `100 × (1 − ${labels.deviation}(${formatEach((v) => `${v.resource} ${formatRatio(v)}`)}))`;
      const { balanceAfter, balanceBefore } = operands[0] ?? {};
      return balanceAfter === undefined
        ? balance
        : `50 + (50 + ${balanceAfter} − ${balanceBefore}) / 2; ${labels.balanceChange(`${balanceAfter} = ${balance}`, String(balanceBefore))}`;
    }
    case 'ImageLocality':
      return labels.images(
        formatEach(
          (v) =>
            labels.image(`${v.image} ${Math.round(Number(v.size) / 2 ** 20)}Mi`, Number(v.nodes)),
          ' + ',
        ),
      );
    case 'PodTopologySpread':
      return formatEach(
        (v) =>
          `${labels.pods(Number(v.count), String(v.domain))} × ln(${v.domains} + 2) + maxSkew ${v.maxSkew} − 1`,
        ' + ',
      );
    case 'NodeAffinity':
    case 'InterPodAffinity':
      return formatEach(
        (v) => `${v.weight} (${shortenLabelKey(String(v.term ?? v.domain))})`,
        ' + ',
      );
    default:
      return formatEach((v) => Object.values(v).join(' '));
  }
}
