/** A pod: a capsule in its workload's color, which fills as the pod comes to life. */

import { type Area, area, type Point } from '../geometry';
import { type Mark, type MarkPart, markText, type Paint, type Tone } from '../marks';
import { measureText, truncateEnd } from '../text';
import { createIcon, type IconName } from './icons';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { buildHatch, pathData } from './paths';

export type PodState =
  | 'pending'
  | 'starting'
  | 'notReady'
  | 'ready'
  | 'failing'
  | 'terminating'
  | 'succeeded';

/** `describePods` derives these from the pods of a run. */
export interface PodItem extends KitItem {
  readonly workload: string;
  /** Tells the pod from the others of its workload. Empty for a pod without a controller. */
  readonly suffix: string;
  readonly tone: Tone;
  readonly state: PodState;
  /** The second line of a large pod, usually the STATUS column of `kubectl get pods`. */
  readonly status?: string;
}

export interface PodOptions {
  /** `large` has two lines, `medium` (the default) and `small` one, and `cell` is only an icon. */
  readonly size?: 'large' | 'medium' | 'small' | 'cell';
  readonly fontSize?: number;
  /** Replaces the natural width. A name that does not fit is shortened. */
  readonly width?: number;
}

export const POD_STATE_ICONS: Readonly<Record<PodState, IconName>> = {
  pending: 'dashedRing',
  starting: 'quarter',
  notReady: 'half',
  ready: 'dot',
  failing: 'warning',
  terminating: 'slash',
  succeeded: 'check',
};

const METRICS = {
  large: { height: 46, icon: 8, textX: 37, padding: 18, name: 15, suffix: 13 },
  medium: { height: 24, icon: 5, textX: 22, padding: 10, name: 12, suffix: 12 },
  small: { height: 19, icon: 4.5, textX: 17, padding: 6, name: 12, suffix: 12 },
};
/** A large pod gives up its margins before it shortens its status. */
const CRAMPED = { textX: 32, padding: 6 };
const CELL_SIZE = 8;
const SUFFIX_GAP = 4;
/** No generated suffix has one character, or the digit 1. */
const ORDINAL = /^1?\d$/;

export function measurePod(
  pod: PodItem,
  options: PodOptions = {},
): { width: number; height: number } {
  const { size = 'medium', fontSize = BASE_FONT_SIZE } = options;
  const unit = fontSize / BASE_FONT_SIZE;
  if (size === 'cell') {
    const width = options.width ?? CELL_SIZE * unit;
    return { width, height: width };
  }
  const metrics = METRICS[size];
  const textWidth = Math.max(
    measureText(pod.workload, metrics.name, 'strong') + measureSuffix(pod, metrics.suffix),
    size === 'large' ? measureText(pod.status ?? '', BASE_FONT_SIZE) : 0,
  );
  return {
    width: options.width ?? Math.ceil((metrics.textX + textWidth + metrics.padding) * unit),
    height: metrics.height * unit,
  };
}

/** `at` is the top-left corner. */
export function createPodMark(pod: PodItem, at: Point, options: PodOptions = {}): Mark {
  const { size = 'medium', fontSize = BASE_FONT_SIZE } = options;
  const { state } = pod;
  const { width, height } = measurePod(pod, options);
  const bounds = area(at.x, at.y, width, height);
  const radius = height / 2;
  const isFailing = state === 'failing';
  const createStateIcon = (x: number, r: number) =>
    createIcon(POD_STATE_ICONS[state], { x, y: radius }, r, isFailing ? 'fail' : 'tone');
  if (size === 'cell')
    return createKitMark('pod', pod, pod.tone, bounds, {
      parts: createStateIcon(radius, 0.8 * radius),
    });

  const unit = fontSize / BASE_FONT_SIZE;
  const metrics = METRICS[size];
  const { body, parts } = createPodShape(state, bounds, unit);
  const status = size === 'large' ? (pod.status ?? '') : '';
  const textWidth = width - (metrics.textX + metrics.padding) * unit + 0.5;
  const isCramped = status !== '' && measureText(status, fontSize) > textWidth;
  const textX = (isCramped ? CRAMPED.textX : metrics.textX) * unit;
  const statusWidth = width - textX - CRAMPED.padding * unit;
  const nameY = status === '' ? radius : 15 * unit;
  const nameSize = metrics.name * unit;
  const nameWidth = textWidth - measureSuffix(pod, metrics.suffix) * unit;
  const workload = pod.workload && truncateEnd(pod.workload, nameSize, nameWidth, 'strong');
  // `db-0` is spelled as sentences and kubectl spell it.
  const isWhole = workload !== '' && workload === pod.workload && ORDINAL.test(pod.suffix);
  const [name, suffix] = isWhole ? [`${workload}-${pod.suffix}`, ''] : [workload, pod.suffix];
  const suffixX = textX + measureText(name, nameSize, 'strong') + SUFFIX_GAP * unit;
  return createKitMark('pod', pod, pod.tone, bounds, {
    body,
    parts: [...parts, ...createStateIcon(Math.min(radius, 21 * unit), metrics.icon * unit)],
    texts: [
      markText(name, textX, nameY, nameSize, state === 'succeeded' ? 'strong quiet' : 'strong'),
      markText(suffix, suffixX, nameY, metrics.suffix * unit, 'mono quiet'),
      markText(
        status && truncateEnd(status, fontSize, statusWidth),
        textX,
        32 * unit,
        fontSize,
        isFailing ? 'no' : 'quiet',
      ),
    ].filter(({ text }) => text !== ''),
  });
}

/** The capsule without its icon and words. Under colored text, it takes the paler fill. */
export function createPodShape(
  state: PodState,
  { width, height }: Area,
  unit: number,
  fill: Paint = 'tint',
) {
  const isFailing = state === 'failing';
  const strokeWidth = (isFailing ? 2 : 1.2) * unit;
  return {
    body: {
      radius: height / 2,
      strokeWidth,
      fill: state === 'ready' ? fill : state === 'succeeded' ? 'panel' : 'card',
      stroke: isFailing ? 'fail' : state === 'succeeded' ? 'edge' : 'tone',
      ...(state === 'pending' && { dash: pathData`${4 * unit} ${3 * unit}` }),
    },
    parts: createFill(state, width, height, strokeWidth / 2, fill),
  } satisfies Partial<Mark>;
}

function measureSuffix({ suffix }: PodItem, size: number): number {
  return suffix === '' ? 0 : SUFFIX_GAP + measureText(suffix, size, 'mono');
}

/** A pod that runs but gets no traffic is half full, and one that is being deleted is hatched. */
function createFill(
  state: PodState,
  width: number,
  height: number,
  inset: number,
  fill: Paint,
): MarkPart[] {
  const r = height / 2 - inset;
  if (state === 'terminating')
    return [{ path: buildHatch(width, height, height / 2, 7), stroke: 'tint', strokeWidth: 1.6 }];
  if (state !== 'notReady' && state !== 'failing') return [];
  const path = pathData`M${width / 2} ${inset}H${height / 2}a${r} ${r} 0 0 0 0 ${2 * r}H${width / 2}z`;
  return [{ path, fill }];
}
