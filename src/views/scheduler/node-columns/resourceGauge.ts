/** A node's memory or disk, as a bar under its name. The node's height is taken by the CPU. */

import { area, type Point } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { buildRect } from '../../../viz/kit/paths';
import { fitMarkText, type Mark } from '../../../viz/marks';
import type { SchedulerLevelTexts } from './schedulerTexts';

export const GIBIBYTE = 2 ** 30;
/** With the gap below it. */
export const GAUGE_HEIGHT = 19;

/** The amounts are in bytes. */
export interface ResourceGauge {
  readonly resource: 'memory' | 'ephemeral-storage';
  /** A Pending pod asks for more than is free. */
  readonly isLacking?: boolean;
  readonly requested: number;
  readonly total: number;
}

/** Rounds down, so that what it says is free does fit. */
export function formatGibibytes(bytes: number): string {
  return `${Math.floor((10 * bytes) / GIBIBYTE) / 10}Gi`;
}

export function createResourceGauge(
  node: string,
  { resource, requested, total, isLacking }: ResourceGauge,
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
  const filled = area(0, 0, width * Math.min(1, requested / total), height);
  const place = {
    x: width / 2,
    y: height / 2,
    className: isLacking ? 'middle strong no' : 'middle',
  };
  return createKitMark('box', item, isLacking ? 'fail' : 'muted', area(at.x, at.y, width, height), {
    body: { radius: 2, fill: 'card', stroke: isLacking ? 'tone' : 'edge', strokeWidth: 0.8 },
    parts: [{ path: buildRect(filled), fill: 'tint' }],
    texts: fitMarkText(wordings, [12], width - 4, place),
  });
}
