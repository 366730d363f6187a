/** Which flags and layers the gate figure shows, and the marks of the flags. */

import type { GateView } from '../../../sim/cluster/inspection/apiserver/gateView';
import { FLAG_NAMES, type FlagName } from '../../../sim/kube/config/commandLine';
import { getColumn, getRow } from '../../../viz/arrange';
import type { Area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { type Mark, markText } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import {
  describeFlagEffect,
  FEATURED_FLAGS,
  type RequestDetailsTexts,
} from '../request-details/requestDetailsTexts';

/** The flags among the layers. A single flag is replaced by one that was just changed. */
export function getVisibleFlags(show: ReadonlySet<string>, gate: GateView): FlagName[] {
  const layers = FLAG_NAMES.filter((name) => show.has(name));
  const named = show.has('switches') ? [...new Set([...FEATURED_FLAGS, ...layers])] : layers;
  const changed = [...named, ...FLAG_NAMES].find((name) => gate.changedFlags.includes(name));
  return named.length === 1 && changed !== undefined ? [changed] : named;
}

/** Fills an area with flags, each with its value under its name. */
export function layoutFlags(
  { gate, show, texts }: { gate: GateView; show: ReadonlySet<string>; texts: RequestDetailsTexts },
  bounds: Area,
  columns: number,
): Mark[] {
  const names = getVisibleFlags(show, gate);
  const rows = Math.ceil(names.length / columns);
  return names.map((name, i) => {
    const at = getRow(getColumn(bounds, i % columns, columns, 4), Math.floor(i / columns), rows, 4);
    const value = gate.flags[name] || texts.unset;
    const isHighlighted = names.length === 1 || show.has(name);
    const box = createBoxMark(
      {
        id: `switch-${name}`,
        layer: isHighlighted ? name : 'switches',
        label: `--${name}: ${value}. ${describeFlagEffect(name, texts)}`,
        variant: isHighlighted ? 'tinted' : 'plain',
        tone: isHighlighted ? 'apiserver' : 'muted',
      },
      at,
    );
    const createLine = (text: string, offset: number, style: string) =>
      markText(truncateEnd(text, 12, at.width - 16, style), 8, at.height / 2 + offset, 12, style);
    const lines = [createLine(`--${name}`, -7.5, 'mono'), createLine(value, 7.5, 'mono strong')];
    return { ...box, texts: lines };
  });
}
