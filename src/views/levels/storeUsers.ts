/** Draws the clients of a data store in a level, as a row of person icons above a status text. */

import { area, type Point } from '../../viz/geometry';
import { createPersonMark } from '../../viz/kit/flow';
import { createNoteMark } from '../../viz/kit/note';
import type { Mark, Tone } from '../../viz/marks';

const PERSON_PITCH = 21;
const CAPTION_DROP = 14;

interface StoreUsers {
  readonly id: string;
  readonly label: string;
  /** The caption, such as `Users:` and `waiting`. */
  readonly lines: readonly string[];
  readonly tone: Tone;
  readonly count: number;
}

export function layoutStoreUsers(users: StoreUsers, at: Point, fontSize: number): Mark[] {
  const { id, label, lines, tone, count } = users;
  const people = Array.from({ length: count }, (_, i) =>
    createPersonMark({ id: `${id}/${i}`, entity: id, label }, tone, {
      x: at.x + (i - (count - 1) / 2) * PERSON_PITCH,
      y: at.y,
    }),
  );
  const width = (4.4 + 0.7 * count) * fontSize;
  const caption = createNoteMark(
    { id, label, tone, paragraphs: lines.map((line) => [line, 'strong middle tone']) },
    area(at.x - width / 2, at.y + CAPTION_DROP, width, 4 * fontSize),
    fontSize,
  );
  return [...people, caption];
}
