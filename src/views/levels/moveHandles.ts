/**
 * The round buttons (handles) with which the student decides in a level. A "move" is a decision,
 * such as granting a vote. A "pick" only selects something for a move, such as a replica to ask.
 */

import type { Turn } from '../../sim/base/kernel/types';
import { type Area, area, type Point } from '../../viz/geometry';
import { createIcon, type IconName } from '../../viz/kit/icons';
import { BASE_FONT_SIZE, createKitMark } from '../../viz/kit/kitMark';
import { buildCircle } from '../../viz/kit/paths';
import { type Mark, markText } from '../../viz/marks';
import { measureText } from '../../viz/text';
import { toMoveId, toOption } from './roleView';

const RADIUS = 15;
const TEXT = { fontSize: 13, lineHeight: 16, gap: 6 };
const MAX_NUMBER_KEY = 9;

interface HandleLook {
  readonly icon: IconName;
  /** A word or two. It may be empty, or have line breaks. */
  readonly text: string;
  /** Where the text stands; `below` by default. */
  readonly side?: 'left' | 'right' | 'above' | 'below';
}

export interface MoveItem extends HandleLook {
  readonly option: string;
  /** Tells apart several handles of one option. */
  readonly id?: string;
}

interface PickItem extends HandleLook {
  readonly pick: string;
  /** The accessible name, such as "Ask r2". */
  readonly label: string;
  readonly isPicked: boolean;
}

/** A disc at `center` that makes a move. The mark's area includes its text. */
export function createMoveHandle(turn: Pick<Turn, 'options'>, item: MoveItem, center: Point): Mark {
  const { option, id = option } = item;
  const mark = createDisc(`move/${id}`, item, center, false);
  const number = turn.options.indexOf(option) + 1;
  const keyX = center.x - mark.x + (item.side === 'right' ? -1 : 1) * (RADIUS + 5);
  const keyY = center.y - mark.y - RADIUS + 4;
  const key = markText(`${number}`, keyX, keyY, BASE_FONT_SIZE, 'middle quiet key');
  return {
    ...mark,
    texts: [...(mark.texts ?? []), ...(number <= MAX_NUMBER_KEY ? [key] : [])],
    handle: { kind: 'button', label: item.text },
    data: { move: option },
  };
}

/** Hides the keyboard shortcut's digit, which beside "Add 1" would look like a count of pods. */
export function hideNumberKey(mark: Mark): Mark {
  return {
    ...mark,
    texts: (mark.texts ?? []).filter(({ className }) => !className.includes('key')),
  };
}

/** A disc that adds a thing to the board's `picks`, or takes it out again. It makes no move. */
export function createPickHandle(item: PickItem, center: Point): Mark {
  const { pick, label, isPicked } = item;
  return {
    ...createDisc(`pick/${pick}`, item, center, isPicked),
    handle: { kind: 'button', label, isOn: isPicked },
    data: { pick },
  };
}

/** Makes a shape play the move `option` when it is tapped, or the dragged item is dropped on it. */
export function asMoveTarget(mark: Mark, option: string): Mark {
  return { ...mark, target: { entity: toMoveId(option), label: mark.target?.label ?? option } };
}

/** Gives each move's handle its accessible name, and shows which one has this phone's `vote`. */
export function nameMoveHandles(
  marks: readonly Mark[],
  getName: (option: string) => string,
  vote: string | undefined,
): Mark[] {
  return marks.map((mark) => {
    const { move, refined } = mark.data ?? {};
    if (move === undefined || mark.handle?.kind !== 'button') return mark;
    const name = getName(move).replaceAll('`', '');
    const label = refined ? `${name}: ${refined.slice(move.length + 1)}` : name;
    return { ...mark, handle: { ...mark.handle, label, ...(vote && { isOn: move === vote }) } };
  });
}

/** The move that a handle or a target makes, or null for any other mark. */
export function findMove(mark: Mark | undefined): string | null {
  return mark?.data?.refined ?? mark?.data?.move ?? toOption(mark?.target?.entity);
}

function createDisc(id: string, look: HandleLook, center: Point, isSolid: boolean): Mark {
  const lines = look.text === '' ? [] : look.text.split('\n');
  const textArea = placeText(lines, look.side ?? 'below');
  // The disc's center, relative to the mark.
  const at = { x: Math.max(RADIUS, -textArea.x), y: Math.max(RADIUS, -textArea.y) };
  const width = at.x + Math.max(RADIUS, textArea.x + textArea.width);
  const height = at.y + Math.max(RADIUS, textArea.y + textArea.height);
  const bounds = area(center.x - at.x, center.y - at.y, width, height);
  const disc = buildCircle(at, RADIUS);
  return createKitMark('handle', { id }, 'ink', bounds, {
    body: { radius: lines.length === 0 ? RADIUS : 6 },
    parts: [
      { path: disc, tone: 'ok', stroke: 'halo', strokeWidth: 8 },
      { path: disc, fill: isSolid ? 'tone' : 'card', stroke: 'tone', strokeWidth: 1.3 },
      ...createIcon(look.icon, at, RADIUS / 2, isSolid ? 'on-solid' : 'tone'),
    ],
    texts: lines.map((line, i) => {
      const x = at.x + textArea.x + textArea.width / 2;
      const y = at.y + textArea.y + (i + 0.5) * TEXT.lineHeight;
      return markText(line, x, y, TEXT.fontSize, 'strong middle');
    }),
  });
}

/** Returns the text's area, relative to the disc's center. */
function placeText(lines: readonly string[], side: HandleLook['side']): Area {
  if (lines.length === 0) return area(0, 0, 0, 0);
  const width = Math.max(...lines.map((line) => measureText(line, TEXT.fontSize, 'strong')));
  const height = lines.length * TEXT.lineHeight;
  const distance = RADIUS + TEXT.gap;
  if (side === 'left') return area(-distance - width - 2, -height / 2, width, height);
  if (side === 'right') return area(distance + 2, -height / 2, width, height);
  return area(-width / 2, side === 'above' ? -distance - height : distance, width, height);
}
