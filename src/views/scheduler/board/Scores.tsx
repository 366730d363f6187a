/**
 * Shows a node's points as a bar and as a table. As in the lessons, bars omit points that all nodes
 * get equally.
 */

import { formatResourceAmount, shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import type { NodeScore, PluginScore } from '../../../sim/control-plane/scheduler/types';
import { matrixTexts, PLUGIN_TEXTS } from './matrixTexts';

interface ScoreProps {
  readonly score: NodeScore;
  /** Plugins that give all nodes the same score. */
  readonly uniformPlugins: readonly string[];
}

export function getDecidingPoints(
  score: NodeScore | null,
  uniformPlugins: ScoreProps['uniformPlugins'],
): number {
  return (score?.plugins ?? []).reduce(
    (sum, plugin) =>
      sum + (uniformPlugins.includes(plugin.plugin) ? 0 : plugin.score * plugin.weight),
    0,
  );
}

/** Returns a text such as `+400 for all`, or '' if the nodes share no points. */
export function formatUniformPoints(
  score: NodeScore | null,
  uniformPlugins: ScoreProps['uniformPlugins'],
  lang: Lang,
): string {
  const points = (score?.total ?? 0) - getDecidingPoints(score, uniformPlugins);
  return points > 0 ? matrixTexts[lang].uniformPoints(points) : '';
}

const getPluginInitial = (plugin: string) => PLUGIN_TEXTS[plugin]?.initial ?? plugin;

interface ScoreBarProps extends ScoreProps {
  /** The number of deciding points that fills the full width. */
  readonly fullWidthPoints: number;
  /** The label for a tie, or '' if there is none. */
  readonly tieLabel: string;
}

export function ScoreBar({
  score: nodeScore,
  uniformPlugins,
  fullWidthPoints,
  tieLabel,
}: ScoreBarProps) {
  return (
    <>
      <span className="ng-bar" aria-hidden="true">
        {nodeScore.plugins
          .filter(({ plugin, score }) => score > 0 && !uniformPlugins.includes(plugin))
          .map(({ plugin, raw, score, weight }) => (
            <span
              key={plugin}
              style={{ width: `${(100 * score * weight) / fullWidthPoints}%` }}
              title={`${plugin}: ${raw} → ${score} × ${weight} = ${score * weight}`}
            >
              {`${getPluginInitial(plugin)} ${score * weight}`}
            </span>
          ))}
      </span>
      <span className="ng-total">
        <small>{tieLabel}</small> {getDecidingPoints(nodeScore, uniformPlugins)}
      </span>
    </>
  );
}

export function ScoreLegend({
  plugins,
  uniformNote = '',
}: Pick<NodeScore, 'plugins'> & { readonly uniformNote?: string }) {
  const names = new Map(plugins.map(({ plugin, weight }) => [`${plugin} ×${weight}`, plugin]));
  return (
    <div className="ng-legend">
      {[...names].map(([name, plugin]) => (
        <span translate="no" key={name} lang="en">
          <b>{getPluginInitial(plugin)}</b> {name}
        </span>
      ))}
      {uniformNote && <span className="ng-shared">{uniformNote}</span>}
    </div>
  );
}

export function ScoreTable({ score, uniformPlugins, lang }: ScoreProps & { readonly lang: Lang }) {
  const isUniform = ({ plugin }: PluginScore) => uniformPlugins.includes(plugin);
  const uniformNote = formatUniformPoints(score, uniformPlugins, lang);
  const { steps, total } = matrixTexts[lang];
  return (
    <table className="ng-scores">
      <thead>
        <tr>
          {steps.map((step) => (
            <th key={step} scope="col">
              {step}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {score.plugins
          .toSorted((a, b) => Number(isUniform(a)) - Number(isUniform(b)))
          .map((entry) => (
            <tr key={entry.plugin} data-shared={isUniform(entry)}>
              <th scope="row">
                <span translate="no" lang="en">
                  {entry.plugin}
                </span>{' '}
                <small>{formatScoreFormula(entry, lang)}</small>
              </th>
              <td>{entry.raw}</td>
              <td>→ {entry.score}</td>
              <td>× {entry.weight}</td>
              <td>{entry.score * entry.weight}</td>
            </tr>
          ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row" colSpan={4}>
            {total}{' '}
            {uniformNote && (
              <small>{`${getDecidingPoints(score, uniformPlugins)} ${uniformNote}`}</small>
            )}
          </th>
          <td>{score.total}</td>
        </tr>
      </tfoot>
    </table>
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
