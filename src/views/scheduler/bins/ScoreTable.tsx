/** The scores of one scheduling attempt, unfolded into the points that each plugin gave each node. */

import type { Lang } from '../../../i18n/text';
import type { NodeScore } from '../../../sim/control-plane/scheduler/types';
import { PLUGIN_TEXTS } from '../board/matrixTexts';
import { MAX_NODE_SCORE } from '../lesson-placement/placementScores';
import { binsTexts } from './binsTexts';

interface Props {
  readonly scores: readonly NodeScore[];
  readonly fontSize: number;
  readonly lang: Lang;
  readonly onClose: () => void;
}

export interface PluginRow {
  readonly plugin: string;
  readonly weight: number;
  /** Weighted, in the order of the nodes. */
  readonly points: readonly number[];
  /** How far the nodes' points are apart. */
  readonly spread: number;
}

/** The plugin that separates the nodes most comes first. One that gave no points is left out. */
export function listPluginRows(scores: readonly NodeScore[]): PluginRow[] {
  const rows = (scores[0]?.plugins ?? []).map(({ plugin, weight }) => {
    const points = scores.map(
      ({ plugins }) => weight * (plugins.find((term) => term.plugin === plugin)?.score ?? 0),
    );
    return { plugin, weight, points, spread: Math.max(...points) - Math.min(...points) };
  });
  return rows.filter(({ points }) => points.some(Boolean)).sort((a, b) => b.spread - a.spread);
}

export function ScoreTable({ scores, fontSize, lang, onClose }: Props) {
  const texts = binsTexts[lang];
  const best = Math.max(...scores.map(({ total }) => total));
  return (
    <section className="bins-scores tone-scheduler" style={{ fontSize }} aria-live="polite">
      <header>
        {texts.scoreScale}
        <button type="button" aria-label={texts.close} onClick={onClose}>
          ✕
        </button>
      </header>
      <table>
        <thead>
          <tr>
            <td />
            {scores.map(({ node }) => (
              <th key={node}>{node}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {listPluginRows(scores).map(({ plugin, weight, points, spread }) => (
            <tr key={plugin} data-decides={spread > 0}>
              <th scope="row" title={plugin}>
                {PLUGIN_TEXTS[plugin]?.scoreName?.[lang] ?? plugin} ×{weight}
                <small translate="no"> {plugin}</small>
              </th>
              {points.map((value, i) => (
                <td
                  key={scores[i]?.node}
                  style={{ backgroundSize: `${(100 * value) / (weight * MAX_NODE_SCORE)}% 80%` }}
                >
                  {value}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{texts.total}</th>
            {scores.map(({ node, total }) => (
              <td key={node} data-best={total === best}>
                {total}
              </td>
            ))}
          </tr>
        </tfoot>
      </table>
    </section>
  );
}
