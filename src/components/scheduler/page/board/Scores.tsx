import { printAmount, shortKey } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import type { NodeScore, PluginScore } from '../../types';
import { matrixTexts, PLUGIN_WORDS } from './matrixTexts';

/** A node's points as a bar and as a sum. Like the lessons, bars leave out what all nodes get alike. */

interface Scored {
  readonly score: NodeScore;
  /** Plugins that give all nodes the same. */
  readonly shared: readonly string[];
}

export function decidingOf(score: NodeScore | null, shared: Scored['shared']): number {
  return (score?.plugins ?? []).reduce(
    (sum, one) => sum + (shared.includes(one.plugin) ? 0 : one.score * one.weight),
    0,
  );
}

/** `+400 for all`; '' = they share no points. */
export function sayShared(score: NodeScore | null, shared: Scored['shared'], lang: Lang): string {
  const points = (score?.total ?? 0) - decidingOf(score, shared);
  return points > 0 ? matrixTexts[lang].forAll(points) : '';
}

const initialOf = (plugin: string) => PLUGIN_WORDS[plugin]?.initial ?? plugin;

interface ScoreBarProps extends Scored {
  /** The deciding points that fill the width. */
  readonly best: number;
  readonly outlined?: string;
  /** The word for a tie, where it is one. */
  readonly tie: string;
}

export function ScoreBar({ score: all, shared, best, outlined, tie }: ScoreBarProps) {
  return (
    <>
      <span className="ng-bar" aria-hidden="true">
        {all.plugins
          .filter(({ plugin, score }) => score > 0 && !shared.includes(plugin))
          .map(({ plugin, raw, score, weight }) => (
            <span
              key={plugin}
              data-outlined={plugin === outlined || undefined}
              style={{ width: `${(100 * score * weight) / best}%` }}
              title={`${plugin}: ${raw} → ${score} × ${weight} = ${score * weight}`}
            >
              {`${initialOf(plugin)} ${score * weight}`}
            </span>
          ))}
      </span>
      <span className="ng-total">
        <small>{tie}</small> {decidingOf(all, shared)}
      </span>
    </>
  );
}

export function ScoreLegend({
  plugins,
  forAll = '',
}: Pick<NodeScore, 'plugins'> & { readonly forAll?: string }) {
  const names = new Map(plugins.map(({ plugin, weight }) => [`${plugin} ×${weight}`, plugin]));
  return (
    <div className="ng-legend">
      {[...names].map(([name, plugin]) => (
        <span key={name} lang="en">
          <b>{initialOf(plugin)}</b> {name}
        </span>
      ))}
      {forAll && <span className="ng-shared">{forAll}</span>}
    </div>
  );
}

export function ScoreTable({ score, shared, lang }: Scored & { readonly lang: Lang }) {
  const isShared = ({ plugin }: PluginScore) => shared.includes(plugin);
  const forAll = sayShared(score, shared, lang);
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
          .toSorted((a, b) => Number(isShared(a)) - Number(isShared(b)))
          .map((one) => (
            <tr key={one.plugin} data-shared={isShared(one)}>
              <th scope="row">
                <span lang="en">{one.plugin}</span> <small>{formulaOf(one, lang)}</small>
              </th>
              <td>{one.raw}</td>
              <td>→ {one.score}</td>
              <td>× {one.weight}</td>
              <td>{one.score * one.weight}</td>
            </tr>
          ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row" colSpan={4}>
            {total} {forAll && <small>{`${decidingOf(score, shared)} ${forAll}`}</small>}
          </th>
          <td>{score.total}</td>
        </tr>
      </tfoot>
    </table>
  );
}

/** How the raw score came about, with what the plugin says it has read; '' = there is nothing to tell. */
function formulaOf({ plugin, operands = [] }: PluginScore, lang: Lang): string {
  type Operand = (typeof operands)[number];
  const words = matrixTexts[lang].formula;
  const each = (say: (one: Operand) => unknown, between = ', ') => operands.map(say).join(between);
  const amount = (v: Operand, of: string) =>
    v.resource === 'cpu' ? Number(v[of]) / 1000 : printAmount(String(v.resource), Number(v[of]));
  const share = (v: Operand) => `${amount(v, 'requested')}/${amount(v, 'allocatable')}`;
  if (plugin === 'TaintToleration') return words.taints(each((v) => v.taint));
  if (operands.length === 0) return '';
  switch (plugin) {
    case 'NodeResourcesFit': {
      const rated = each(
        (v) =>
          `${v.resource} ${v.strategy === 'LeastAllocated' ? '1 − ' : ''}${share(v)} → ${v.score}${v.weight === 1 ? '' : ` (×${v.weight})`}`,
      );
      return `${operands[0]?.strategy}: ${words.mean}(${rated})`;
    }
    case 'NodeResourcesBalancedAllocation':
      return `100 × (1 − ${words.deviation}(${each((v) => `${v.resource} ${share(v)}`)}))`;
    case 'ImageLocality':
      return words.images(
        each(
          (v) =>
            words.image(`${v.image} ${Math.round(Number(v.size) / 2 ** 20)}Mi`, Number(v.nodes)),
          ' + ',
        ),
      );
    case 'PodTopologySpread':
      return each(
        (v) =>
          `${words.pods(Number(v.count), String(v.domain))} × ln(${v.domains} + 2) + maxSkew ${v.maxSkew} − 1`,
        ' + ',
      );
    case 'NodeAffinity':
    case 'InterPodAffinity':
      return each((v) => `${v.weight} (${shortKey(String(v.term ?? v.domain))})`, ' + ');
    default:
      return each((v) => Object.values(v).join(' '));
  }
}
