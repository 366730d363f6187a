/**
 * Draws the points behind a node's score, below its verdict: a line for each plugin that matters, on
 * a bar as long as its points, and their sum. All nodes have the same lines and the same scale.
 */

import type { Lang } from '../../../i18n/text';
import { sumBy } from '../../../sim/base/kernel/lists';
import type { NodeScore, PluginScore } from '../../../sim/control-plane/scheduler/types';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, area } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { buildRect } from '../../../viz/kit/paths';
import { fitMarkText, type Mark } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';
import { PLUGIN_TEXTS } from '../board/matrixTexts';
import { verdictTexts } from './verdictTexts';

export const SCORE_LINE_HEIGHT = 16;
/** framework.MaxNodeScore. */
const MAX_NODE_SCORE = 100;
const PADDING = 3;
const WIDEST_SUM = '000 + 000';
/** These plugins have a line even if they rate all nodes equally, unless they skipped the pod. */
const LEADING_PLUGINS = ['NodeResourcesFit', 'NodeAffinity'];

export interface ScoreLines {
  /** Of all nodes that were scored. */
  readonly scores: readonly NodeScore[];
  /** The plugins of each line. Several share the last line if there is no room for all. */
  readonly lines: readonly (readonly string[])[];
  readonly chosenNode: string;
  /** The last line adds the points up. */
  readonly hasSum: boolean;
  readonly showsWeights: boolean;
  /** A plugin whose points the learner is to predict. */
  readonly hiddenPlugin?: string | undefined;
  readonly lang: Lang;
}

interface Line {
  readonly id: string;
  readonly label: string;
  /** Alternative wordings, from the longest to the shortest. */
  readonly names: readonly string[];
  readonly numbers: readonly string[];
  /** The length of the bar, from 0 to 1. A sum has no bar. */
  readonly fraction?: number;
}

/** Gives a line to the leading and the `pinned` plugins, and to each that rates the nodes differently. */
export function listScoreLines(
  scores: readonly NodeScore[],
  maxLines: number,
  pinned: readonly string[] = [],
): string[][] {
  const plugins = (scores[0]?.plugins ?? []).map(({ plugin }) => plugin);
  const differs = (plugin: string) =>
    new Set(scores.map((score) => sumPoints(score, [plugin]))).size > 1;
  const shown = [
    ...new Set([
      ...[...LEADING_PLUGINS, ...pinned].filter((plugin) => plugins.includes(plugin)),
      ...plugins.filter(differs),
    ]),
  ];
  const ownLines = shown.length <= maxLines ? shown : shown.slice(0, maxLines - 1);
  const others = shown.slice(ownLines.length);
  return [...ownLines.map((plugin) => [plugin]), ...(others.length > 0 ? [others] : [])];
}

/** Returns the weighted points that these plugins gave a node. */
function sumPoints({ plugins }: NodeScore, names: readonly string[]): number {
  return sumBy(plugins, ({ plugin, score, weight }) =>
    names.includes(plugin) ? score * weight : 0,
  );
}

/** Draws nothing for a node that was not scored. */
export function layoutScoreLines(table: ScoreLines, node: string, box: Area): Mark[] {
  const score = table.scores.find((item) => item.node === node);
  if (score === undefined) return [];
  const lines = [
    ...table.lines.map((plugins) => describeLine(table, score, plugins)),
    ...(table.hasSum ? [describeSum(table, score)] : []),
  ];
  return lines.map((line, i) => {
    const row = area(box.x, box.y + i * SCORE_LINE_HEIGHT, box.width, SCORE_LINE_HEIGHT);
    return createLineMark(line, node === table.chosenNode, row);
  });
}

function describeLine(table: ScoreLines, score: NodeScore, plugins: readonly string[]): Line {
  const { scores, lines, hiddenPlugin, showsWeights, lang } = table;
  const texts = verdictTexts[lang];
  const id = `points/${score.node}/${plugins[0]}`;
  const points = sumPoints(score, plugins);
  const scaleMax = Math.max(
    MAX_NODE_SCORE,
    ...lines.flatMap((line) => scores.map((other) => sumPoints(other, line))),
  );
  const fraction = points / scaleMax;
  const entries = score.plugins.filter(({ plugin }) => plugins.includes(plugin));
  const products = entries.map((entry) => `${entry.plugin} ${entry.score} × ${entry.weight}`);
  const sum = `${score.node}: ${products.join(' + ')} = ${points}.`;
  const [entry] = entries;
  if (entry === undefined || entries.length > 1)
    return { id, label: sum, names: [texts.others], numbers: [String(points)], fraction };

  const { plugin, weight, operands } = entry;
  const name = PLUGIN_TEXTS[plugin]?.scoreName?.[lang] ?? plugin;
  const names = [name, texts.shortScoreNames[plugin] ?? name];
  const hint = texts.scoreHints[String(operands?.[0]?.strategy ?? plugin)] ?? texts.scale;
  const factor = showsWeights && weight > 1 ? ` × ${weight}` : '';
  if (plugin === hiddenPlugin)
    return { id, label: `${plugin}: ${hint}`, names, numbers: [`?${factor}`], fraction: 0 };
  const share = describeCpuShare(entry, lang);
  return {
    id,
    label: `${sum} ${hint}`,
    names: [...(share ? [`${name} (${share})`] : []), ...names],
    numbers: [
      ...(factor && points > 0 ? [`${entry.score}${factor} = ${points}`] : []),
      String(points),
    ],
    fraction,
  };
}

/** Says how much of a node's CPU NodeResourcesFit has scored, with the new pod on the node. */
function describeCpuShare({ operands }: PluginScore, lang: Lang): string | undefined {
  const { strategy, requested, allocatable } =
    operands?.find(({ resource }) => resource === 'cpu') ?? {};
  const size = Number(allocatable);
  const taken = Math.min(size, Number(requested));
  const { shareLeft, shareTaken } = verdictTexts[lang];
  if (strategy === 'LeastAllocated')
    return shareLeft((size - taken) / MILLI_CPU_PER_CPU, size / MILLI_CPU_PER_CPU);
  if (strategy === 'MostAllocated')
    return shareTaken(taken / MILLI_CPU_PER_CPU, size / MILLI_CPU_PER_CPU);
  return undefined;
}

function describeSum({ lines, lang }: ScoreLines, score: NodeScore): Line {
  const texts = verdictTexts[lang];
  const own = sumPoints(score, lines.flat());
  const shared = score.plugins
    .filter(({ plugin }) => !lines.flat().includes(plugin))
    .map(({ plugin, score, weight }) => `${plugin} ${score * weight}`);
  return {
    id: `points/${score.node}/sum`,
    label: texts.sumHint(shared.join(', ')),
    names: own < score.total ? texts.sumAndShared : texts.sum,
    numbers: [own < score.total ? `${own} + ${score.total - own}` : String(own)],
  };
}

/** A weight is worked out only if that leaves room for the plugin's name. */
function createLineMark(line: Line, isChosen: boolean, row: Area): Mark {
  const { names, fraction } = line;
  const { width, height } = row;
  const y = height / 2;
  const shortestName = names.at(-1) ?? '';
  const room = width - 3 * PADDING;
  const place = { x: width - PADDING, y, className: 'right strong' };
  const [number] = [
    ...fitMarkText(
      line.numbers,
      [BASE_FONT_SIZE],
      room - measureText(shortestName, BASE_FONT_SIZE),
      place,
    ),
    ...fitMarkText(line.numbers.slice(-1), [BASE_FONT_SIZE], room, place),
  ];
  // Every node's sum has the same wording, however long its number is.
  const widest = fraction === undefined ? WIDEST_SUM : (number?.text ?? '');
  const nameWidth = room - measureText(widest, BASE_FONT_SIZE, 'strong');
  // The name of the sum says nothing once it is cut.
  const cutName =
    fraction === undefined ? [] : [truncateEnd(shortestName, BASE_FONT_SIZE, nameWidth)];
  const wordings = [...names, ...cutName];
  const name = fitMarkText(wordings, [BASE_FONT_SIZE], nameWidth, { x: PADDING, y, className: '' });
  const buildBar = (length: number) => buildRect(area(0, 0.5, length * width, height - 1));
  return createKitMark('label', line, isChosen ? 'scheduler' : 'muted', row, {
    parts:
      fraction === undefined
        ? []
        : [
            { path: buildBar(1), fill: 'card' },
            { path: buildBar(fraction), fill: 'tint' },
          ],
    texts: [...name, ...(number ? [number] : [])],
  });
}
