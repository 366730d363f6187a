/** A node: a square box with its kubelet and a bar of requested CPU. */

import { type Area, area } from '../geometry';
import { type Mark, type MarkPart, type MarkText, markText, type Tone } from '../marks';
import { measureText, truncateText } from '../text';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { buildHatch, buildRect, buildStripes, pathData } from './paths';

export interface NodeItem extends KitItem {
  readonly name: string;
  /** The Node's Ready condition is not True. */
  readonly isNotReady?: boolean;
  /** A machine whose kubelet has never run, so that it is no node yet. */
  readonly isOutline?: boolean;
  /** A taint or a cordon keeps new pods out. Add a tag that says which. */
  readonly isClosed?: boolean;
  /** The room that a button takes at the right end of the header. */
  readonly headerInset?: number;
  /** Omit it in a picture that is not about the kubelet. */
  readonly kubelet?: 'running' | 'down';
  /** Omit it in a picture that is not about resources. */
  readonly requests?: {
    /** One segment for each pod, as a fraction of the allocatable amount. */
    readonly segments: readonly { readonly fraction: number; readonly tone: Tone }[];
    /** For example `3.5/4 CPU`. */
    readonly text: string;
  };
}

const HEADER_HEIGHT = 30;
const PADDING = 10;
const STRIPE_WIDTH = 8;
const BAR = { minWidth: 36, maxWidth: 80, height: 8 };
const NAME_SIZE = 13;
/** A node with less width or height is a tile without text, for large clusters. */
const MIN_LABELED_SIZE = { width: 48, height: 24 };

/** The space for a node's pods and tags. */
export function getNodeContentArea(node: NodeItem, bounds: Area, fontSize = BASE_FONT_SIZE): Area {
  const unit = fontSize / BASE_FONT_SIZE;
  if (isTile(bounds, unit))
    return area(bounds.x + 2, bounds.y + 2, bounds.width - 4, bounds.height - 4);
  const left = (PADDING - 2 + (node.isClosed ? STRIPE_WIDTH : 0)) * unit;
  const top = (HEADER_HEIGHT + (isBarBelowName(node, bounds.width, unit) ? 14 : 2)) * unit;
  const inset = (PADDING - 2) * unit;
  return area(
    bounds.x + left,
    bounds.y + top,
    bounds.width - left - inset,
    bounds.height - top - inset,
  );
}

/** The header leaves out what does not fit: first the kubelet, then the bar's text. */
export function createNodeMark(node: NodeItem, bounds: Area, fontSize = BASE_FONT_SIZE): Mark {
  const unit = fontSize / BASE_FONT_SIZE;
  const { width, height } = bounds;
  const stripe = area(0, 0, Math.min(STRIPE_WIDTH * unit, width / 5), height);
  const header = isTile(bounds, unit) ? { parts: [], texts: [] } : layoutHeader(node, width, unit);
  const parts: MarkPart[] = [];
  if (node.isNotReady)
    parts.push({ path: buildHatch(width, height, 0, 7), stroke: 'rule', strokeWidth: 1 });
  if (node.isClosed)
    parts.push(
      { path: buildRect(stripe), fill: 'card', stroke: 'ink', strokeWidth: 1 },
      { path: buildStripes(stripe), fill: 'ink' },
    );
  if (node.isOutline)
    return createKitMark('node', node, 'muted', bounds, {
      body: { radius: 2, stroke: 'tone', strokeWidth: 1.3 * unit, dash: '5 4' },
      texts: header.texts,
    });
  return createKitMark('node', node, 'kubelet', bounds, {
    body: {
      radius: 2,
      fill: node.isNotReady ? 'panel' : 'card',
      stroke: node.isNotReady ? 'fail' : isTile(bounds, unit) ? 'edge' : 'tone',
      strokeWidth: isTile(bounds, unit) ? 1 : 1.3 * unit,
      ...(node.isNotReady && { dash: '5 3' }),
    },
    parts: [...parts, ...header.parts],
    texts: header.texts,
  });
}

function isTile({ width, height }: Area, unit: number): boolean {
  return width < MIN_LABELED_SIZE.width * unit || height < MIN_LABELED_SIZE.height * unit;
}

/** Reserves the stripe's width in any case, so that tainting a node does not rearrange it. */
function getSpaceBesideName({ name }: NodeItem, width: number, unit: number): number {
  return width - (2 * PADDING + STRIPE_WIDTH + 8 + measureText(name, NAME_SIZE, 'strong')) * unit;
}

function isBarBelowName(node: NodeItem, width: number, unit: number): boolean {
  return node.requests !== undefined && getSpaceBesideName(node, width, unit) < BAR.minWidth * unit;
}

function layoutHeader(node: NodeItem, width: number, unit: number) {
  const { requests, kubelet } = node;
  const fontSize = BASE_FONT_SIZE * unit;
  const left = (PADDING + (node.isClosed ? STRIPE_WIDTH : 0)) * unit;
  const y = 16 * unit;
  const nameSize = NAME_SIZE * unit;
  const inset = isBarBelowName(node, width, unit) ? 0 : (node.headerInset ?? 0);
  let right = width - (PADDING - 2) * unit - inset;
  const name = truncateText(node.name, nameSize, right - left, 'strong');
  const parts: MarkPart[] = [];
  const texts: MarkText[] = [markText(name, left, y, nameSize, 'strong')];
  let space = getSpaceBesideName(node, width, unit) - (requests ? BAR.minWidth * unit + inset : 0);

  const textWidth = requests
    ? Math.max(measureText(requests.text, fontSize), 58 * unit) + 8 * unit
    : 0;
  if (requests && space >= textWidth) {
    texts.push(markText(requests.text, right, y, fontSize, 'right quiet'));
    right -= textWidth;
    space -= textWidth;
  }
  const chipWidth = 52 * unit;
  if (kubelet !== undefined && space >= chipWidth + (requests ? 8 : 4) * unit) {
    const x = left + measureText(name, nameSize, 'strong') + 8 * unit;
    const chip = buildRect(area(x, y - 9 * unit, chipWidth, 18 * unit));
    const strike = pathData`M${x + 4 * unit} ${y}h${chipWidth - 8 * unit}`;
    parts.push(
      kubelet === 'down'
        ? { path: chip + strike, fill: 'card', stroke: 'fail', strokeWidth: unit }
        : { path: chip, fill: 'wash' },
    );
    const color = kubelet === 'down' ? 'no' : 'tone';
    texts.push(markText('kubelet', x + chipWidth / 2, y, fontSize, `middle ${color}`));
    space -= chipWidth + 8 * unit;
  }
  if (requests) {
    const barWidth = Math.min(BAR.maxWidth * unit, BAR.minWidth * unit + space);
    const bar = isBarBelowName(node, width, unit)
      ? area(left, 30 * unit, right - left, BAR.height * unit)
      : area(right - barWidth, y - (BAR.height / 2) * unit, barWidth, BAR.height * unit);
    parts.push(...createBarParts(requests.segments, bar));
  }
  return { parts, texts };
}

/** A bar that is filled from the left, segment by segment, and ends at its full length. */
export function createBarParts(
  segments: readonly { readonly fraction: number; readonly tone: Tone }[],
  bar: Area,
): MarkPart[] {
  const parts: MarkPart[] = [
    { path: buildRect(bar), fill: 'panel', stroke: 'edge', strokeWidth: 0.8 },
  ];
  let used = 0;
  for (const { fraction, tone } of segments) {
    const share = Math.min(fraction, 1 - used);
    if (share <= 0) continue;
    const path = buildRect(area(bar.x + used * bar.width, bar.y, share * bar.width, bar.height));
    parts.push({ path, tone, fill: 'tint', stroke: 'tone', strokeWidth: 0.8 });
    used += share;
  }
  return parts;
}
