/** What stands around the gates in several pictures: the sender, etcd, and a gate's note. */

import { GATES, type Gate } from '../../../actions/gateActions';
import type { Lang } from '../../../i18n/text';
import { type Area, area, getCenter, insetArea, type Point } from '../../../viz/geometry';
import { createPersonMark } from '../../../viz/kit/flow';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createMemberMark } from '../../../viz/kit/member';
import { createNoteMark } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';
import { type GatesGeometry, LINE, MAX_REQUEST_HEIGHT, TRACK_WIDTH } from './gatesGeometry';
import { type Passage, TRACK_END } from './gatesRequest';
import { gatesTexts } from './gatesTexts';
import type { GateState } from './layoutGates';

/** `clearance` is the distance from the track's middle at which a line of text clears a request. */
export const SENDER = {
  x: 24,
  trackX: 38,
  nameOffset: 21,
  clearance: (MAX_REQUEST_HEIGHT + LINE) / 2 + 1,
};
export const STORE = { width: 46, height: 50 };
export const NARROW_STORE_WIDTH = 40;

function hasStored(passage: Passage | undefined): boolean {
  return passage?.passed === TRACK_END && !passage.isRead;
}

/**
 * What a gate does, or what it has found, in the first of `wordings` that fits. A note that does not
 * fit is left out, not cut.
 */
export function layoutNote(
  gate: Gate,
  state: GateState,
  wordings: readonly string[],
  room: Area,
  isNarrow: boolean,
): Mark[] {
  const box = isNarrow ? room : insetArea(room, 2, 0);
  const style = `${state === 'refused' ? 'no' : 'quiet'} ${isNarrow ? '' : 'middle'}`;
  const note = wordings
    .map((text) =>
      createNoteMark(
        { id: `note ${gate}`, entity: `gate/${gate}`, label: text, paragraphs: [[text, style]] },
        { ...box, height: Number.POSITIVE_INFINITY },
      ),
    )
    .find(({ height }) => height <= box.height + 1);
  if (note === undefined) return [];
  return [isNarrow ? { ...note, y: box.y + (box.height - note.height) / 2 } : note];
}

/** Breaks a sender's name into at most two lines. A system user's prefix is left out. */
export function wrapSender(name: string, width: number): string[] {
  const lines = /^([^ -]*-?) ?(.*)$/.exec(name.replace(/^system:(.*:)?/, ''))?.slice(1) ?? [];
  return lines.filter((line) => line !== '').map((line) => truncateEnd(line, 12, width));
}

/**
 * Draws a person icon above the sender's name. Each line is centered, unless it would cross the
 * picture's edge.
 */
export function layoutSender(
  id: string,
  lines: readonly string[],
  center: Point,
  nameY = center.y + 2 + SENDER.nameOffset,
): Mark[] {
  return [
    createPersonMark({ id }, 'ink', center),
    ...lines.map((text, i) =>
      createLabelMark(
        { id: `${id} ${i}`, text, style: 'middle' },
        { x: Math.max(center.x, measureText(text, 12) / 2), y: nameY + i * LINE },
      ),
    ),
  ];
}

/** etcd's cylinder, which is solid once it has stored the request's object. */
export function createStore(lang: Lang, passage: Passage | undefined, box: Area): Mark {
  const item = { id: 'store', entity: 'open/etcd', name: 'etcd', label: gatesTexts[lang].store };
  const isRefusing = passage?.passed === GATES.length && passage.refusal !== '';
  const isStored = hasStored(passage);
  const role = isStored ? 'leader' : 'follower';
  const mark = createMemberMark({ ...item, tone: isRefusing ? 'fail' : 'etcd', role }, box);
  return isStored ? { ...mark, className: `${mark.className} stored` } : mark;
}

/** In a narrow picture, the road turns to etcd, which stands under the gates' names. */
export function layoutStoreBelow(
  lang: Lang,
  passage: Passage | undefined,
  { gates, tracks }: GatesGeometry,
  row: Area,
): Mark[] {
  const [left, x] = [tracks[0]?.road.x ?? 0, gates[0]?.heading.x ?? 0];
  const turn = area(left, getCenter(row).y - TRACK_WIDTH / 2, x - left, TRACK_WIDTH);
  const fill = hasStored(passage) ? 'tint' : 'rule';
  return [
    createKitMark('flow', { id: 'to store' }, 'apiserver', turn, { body: { fill } }),
    createStore(lang, passage, { ...insetArea(row, 0, 0.5), x, width: NARROW_STORE_WIDTH }),
  ];
}
