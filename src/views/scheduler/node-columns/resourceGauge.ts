/** A node's memory or disk, as a bar under its name. The node's height is taken by the CPU. */

import { area, type Point } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { buildRect } from '../../../viz/kit/paths';
import { fitMarkText, type Mark, type MarkText } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import type { SchedulerLevelTexts } from './schedulerTexts';

export const GIBIBYTE = 2 ** 30;
/** With the gap below it. */
export const GAUGE_HEIGHT = 19;

const PADDING = 3;

/** The amounts are in bytes. */
export interface ResourceGauge {
  readonly resource: 'memory' | 'ephemeral-storage';
  /** A Pending pod asks for more than is free. */
  readonly isLacking?: boolean;
  readonly requested: number;
  readonly total: number;
  /** What a bar as wide as the node stands for, so that a larger node has a longer bar. */
  readonly scaleMax: number;
}

/** Rounds down, so that what it says is free does fit. */
export function formatGibibytes(bytes: number): string {
  return `${Math.floor((10 * bytes) / GIBIBYTE) / 10}Gi`;
}

export function createResourceGauge(
  node: string,
  { resource, requested, total, scaleMax, isLacking }: ResourceGauge,
  at: Point,
  width: number,
  texts: SchedulerLevelTexts,
): Mark {
  const height = GAUGE_HEIGHT - 3;
  const free = formatGibibytes(Math.max(0, total - requested));
  const name = texts.resources[resource];
  const wordings = texts.freeAmount(free, name);
  const item = {
    id: `${resource}/${node}`,
    label: texts.gaugeLabel(node, name, free, formatGibibytes(total)),
  };
  const buildBar = (amount: number) => buildRect(area(0, 0, (width * amount) / scaleMax, height));
  // The text is inside a long bar, and follows a short one.
  const barWidth = (width * total) / scaleMax;
  const place = { x: barWidth + PADDING, y: height / 2, className: isLacking ? 'strong no' : '' };
  const caption =
    barWidth >= width / 2
      ? layoutInside(name, wordings, barWidth, place)
      : fitMarkText(wordings, [BASE_FONT_SIZE], width - barWidth - 2 * PADDING, place);
  return createKitMark('box', item, isLacking ? 'fail' : 'muted', area(at.x, at.y, width, height), {
    parts: [
      { path: buildBar(total), fill: 'card' },
      { path: buildBar(Math.min(requested, total)), fill: 'tint' },
      { path: buildBar(total), stroke: isLacking ? 'tone' : 'edge', strokeWidth: 0.8 },
    ],
    texts: caption,
  });
}

/** The free amount stands at the bar's free end. The first wording, which names the resource, is split. */
function layoutInside(
  name: string,
  [, ...amounts]: readonly string[],
  barWidth: number,
  { y, className }: { readonly y: number; readonly className: string },
): MarkText[] {
  const room = barWidth - 2 * PADDING;
  const end = { x: barWidth - PADDING, y, className: `right ${className}` };
  const amount = fitMarkText(amounts, [BASE_FONT_SIZE], room, end);
  const rest = room - PADDING - measureText(amount[0]?.text ?? '', BASE_FONT_SIZE, className);
  return [...fitMarkText([name], [BASE_FONT_SIZE], rest, { x: PADDING, y, className }), ...amount];
}
