/**
 * Shapes for the buttons (handles) inside an SVG picture, such as a node's power button. Each can
 * carry a simulation action, which useHandles.ts performs on a click.
 */

import type { AnyAction } from '../../sim/kube/contract/dispatch';
import { type Area, area, type Point } from '../geometry';
import { type Mark, markText, type Tone } from '../marks';
import { measureText, truncateText } from '../text';
import { createIcon, type IconName } from './icons';
import { BASE_FONT_SIZE, createKitMark } from './kitMark';

export interface HandleItem {
  /** A verb and its subject, such as `power/e1`. It stays the same when the handle toggles. */
  readonly id: string;
  readonly label: string;
  readonly action?: AnyAction | undefined;
  readonly isDisabled?: boolean | undefined;
  readonly layer?: string;
}

/** A handle that repairs something is solid red, because its subject is off or cut. */
export const ROUND_HANDLES = {
  switchOff: { icon: 'power', isRepair: false },
  switchOn: { icon: 'power', isRepair: true },
  cut: { icon: 'scissors', isRepair: false },
  heal: { icon: 'plug', isRepair: true },
  delete: { icon: 'cross', isRepair: false },
  decrease: { icon: 'minus', isRepair: false },
  increase: { icon: 'plus', isRepair: false },
} as const;

export type RoundHandleKind = keyof typeof ROUND_HANDLES;

/** Lengths at the base font size. */
export const HANDLE_RADIUS = 11;
export const DELETE_RADIUS = 8;
const BUTTON_HEIGHT = 30;
const BUTTON_PADDING = 10;
const ICON_SPACE = 19;

function isRoundHandleKind(name: string): name is RoundHandleKind {
  return name in ROUND_HANDLES;
}

/** Given an icon's name, it draws that icon in a plain ring. */
export function createRoundHandle(
  kind: RoundHandleKind | IconName,
  item: HandleItem,
  center: Point,
  fontSize = BASE_FONT_SIZE,
): Mark {
  const unit = fontSize / BASE_FONT_SIZE;
  const { icon, isRepair } = isRoundHandleKind(kind)
    ? ROUND_HANDLES[kind]
    : { icon: kind, isRepair: false };
  const radius = (kind === 'delete' ? DELETE_RADIUS : HANDLE_RADIUS) * unit;
  const box = area(center.x - radius, center.y - radius, 2 * radius, 2 * radius);
  // Wires and pods are many, so scissors are gray, and a pod's cross has no ring.
  const tone = kind === 'cut' ? 'muted' : 'ink';
  const ring = { fill: isRepair ? 'tone' : 'card', stroke: 'tone', strokeWidth: unit } as const;
  const mark = createKitMark('handle', toKitItem(item), isRepair ? 'fail' : tone, box, {
    body: kind === 'delete' ? { radius } : { radius, ...ring },
    parts: createIcon(icon, { x: radius, y: radius }, radius / 2, isRepair ? 'on-solid' : 'tone'),
  });
  return addButtonHandle(mark, item);
}

export const SWITCH_SIZE = { width: 34, height: 20 };

/** A setting that is on or off. Its words stand beside it. */
export function createSwitchHandle(item: HandleItem, isOn: boolean, center: Point): Mark {
  const { width, height } = SWITCH_SIZE;
  const box = area(center.x - width / 2, center.y - height / 2, width, height);
  const knob = { x: isOn ? width - height / 2 : height / 2, y: height / 2 };
  const mark = createKitMark('handle', toKitItem(item), 'ink', box, {
    body: { radius: height / 2, fill: isOn ? 'tone' : 'card', stroke: 'tone', strokeWidth: 1 },
    parts: createIcon('dot', knob, 0.32 * height, isOn ? 'on-solid' : 'tone'),
  });
  return { ...mark, handle: { kind: 'button', label: item.label, action: item.action, isOn } };
}

export interface ButtonItem extends HandleItem {
  readonly text: string;
  readonly icon?: IconName;
  /** The picture's main button, or a choice that is on. */
  readonly isSolid?: boolean;
  /** `fail` for a button that repairs something. */
  readonly tone?: Tone;
}

export function measureButton(
  { text, icon }: Pick<ButtonItem, 'text' | 'icon'>,
  fontSize = BASE_FONT_SIZE,
): { width: number; height: number } {
  const unit = fontSize / BASE_FONT_SIZE;
  const extra = 2 * BUTTON_PADDING + (icon === undefined ? 0 : ICON_SPACE);
  return {
    width: Math.ceil(measureText(text, fontSize, 'strong') + extra * unit),
    height: BUTTON_HEIGHT * unit,
  };
}

/** A button with words, for what has no symbol, such as "Write a key". */
export function createButtonHandle(item: ButtonItem, box: Area, fontSize = BASE_FONT_SIZE): Mark {
  const unit = fontSize / BASE_FONT_SIZE;
  const { icon, isSolid } = item;
  const iconSpace = icon === undefined ? 0 : ICON_SPACE * unit;
  const text = truncateText(item.text, fontSize, box.width - iconSpace - 4 * unit, 'strong');
  const left = (box.width - iconSpace - measureText(text, fontSize, 'strong')) / 2;
  const middle = box.height / 2;
  const iconCenter = { x: left + 7 * unit, y: middle };
  const style = isSolid ? 'strong middle inverse' : 'strong middle';
  const mark = createKitMark('handle', toKitItem(item), item.tone ?? 'ink', box, {
    body: { radius: 6 * unit, fill: isSolid ? 'tone' : 'card', stroke: 'tone', strokeWidth: unit },
    parts: icon ? createIcon(icon, iconCenter, 5 * unit, isSolid ? 'on-solid' : 'tone') : [],
    texts: [markText(text, (box.width + iconSpace) / 2, middle, fontSize, style)],
  });
  return addButtonHandle(mark, item);
}

/** Omits the label, because `createKitMark` makes labeled shapes selectable. */
function toKitItem({ id, layer = '' }: HandleItem) {
  return { id, layer };
}

function addButtonHandle(mark: Mark, { label, action, isDisabled }: HandleItem): Mark {
  return { ...mark, handle: { kind: 'button', label, action, isDisabled } };
}
