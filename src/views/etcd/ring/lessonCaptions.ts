/** A member's caption in a lesson: the lines of the stage's caption that the step's layers show. */

import type { MemberView } from '../../../sim/control-plane/etcd/viewTypes';
import { area } from '../../../viz/geometry';
import { createStageMark } from '../../../viz/kit/component';
import { buildRect } from '../../../viz/kit/paths';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { formatFactDuration } from '../../../worker/lessons/narration';
import {
  type CaptionArea,
  type CaptionStyle,
  CELL_HEIGHT,
  type Cell,
  layoutCells,
  layoutLogEnd,
  layoutRole,
  stackLines,
} from './captionLines';
import { type Entry, isLost, listEntryRows, shortenKey, showsKeys } from './entries';
import { getShownAppearance } from './members';
import type { RingContext } from './ringContext';

export function layoutLessonCaption(
  context: RingContext,
  member: MemberView,
  box: CaptionArea,
): Mark[] {
  const { fontSize, texts, show } = context;
  const style = { fontSize, texts, width: box.width };
  const rows = listEntryRows(context, member).filter((row) => row.length > 0);
  const isLog = !showsKeys(context) && !show.has('leases');
  const entries = rows.map((row, i) => {
    const cells = row.map((entry, column) => ({
      ...describeEntry(context, member, entry, box.width - fontSize),
      id: `${member.id} entry ${i} ${column}`,
    }));
    return isLog && i === 0 ? layoutLogEnd(member.id, cells, style) : layoutCells(cells, style);
  });
  const lines = [
    layoutKnownRole(context, member, style),
    ...entries,
    show.has('disks') ? [layoutDisk(context, member)] : [],
  ];
  return stackLines(
    lines.filter((line) => line.length > 0),
    box,
    fontSize,
  );
}

/** A lesson names only what it has introduced. One about copies has no followers yet. */
function layoutKnownRole(context: RingContext, member: MemberView, style: CaptionStyle): Mark[] {
  const { show } = context;
  const { id, status, term } = member;
  const isLearner = show.has('voters') && member.membership === 'learner' && status === 'running';
  const appearance = isLearner ? 'learner' : getShownAppearance(member, show);
  if (appearance === 'follower' && (show.has('copies') || member.membership === 'none')) return [];
  return layoutRole({ id, status, term, appearance, hidesTerm: !showsTerms(context) }, style);
}

/** Terms mean nothing in a lesson about copies, or before the first election. */
function showsTerms({ show, members }: RingContext): boolean {
  if (show.has('terms') || show.has('ownTerms')) return true;
  return !show.has('copies') && members.some(({ term }) => term > 0);
}

function describeEntry(
  { show, texts, world, fontSize }: RingContext,
  { id, name, status }: MemberView,
  entry: Entry,
  maxWidth: number,
): Omit<Cell, 'id'> {
  const { cell, isCommitted } = entry;
  const text = shortenKey(entry.text, fontSize, maxWidth);
  const isGone = cell !== undefined && show.has('entries') && isLost(cell, world);
  // With `entries`, the lesson is about which of a stopped member's entries were committed.
  const isInactive = status === 'stopped' && !show.has('entries');
  return {
    text,
    ...(show.has('zones') && { layer: 'values' }),
    state: isInactive ? 'inactive' : isCommitted ? 'committed' : 'uncommitted',
    isLost: isGone,
    entity: cell ? `${id}/${cell.index}` : id,
    label: `${cell ? texts.entry(name, cell.index, cell.term, isCommitted) : name}, ${text}`,
  };
}

/** A disk shows its latest finished write, or else its snapshot, and fills during a slow one. */
function layoutDisk(
  { fontSize, texts, now }: RingContext,
  { id, name, log, durable, syncingUntil, slowDisk, isEmpty, snapshot, restoredTo }: MemberView,
): Mark {
  // Skips etcd's own entries, such as a member's publish, which are not key-value writes.
  const write = log.findLast(({ label, index }) => label.includes('=') && index <= durable)?.label;
  const latency = slowDisk === null ? '' : ` (${formatFactDuration(slowDisk)})`;
  const hasSnapshot = restoredTo !== undefined || snapshot.index > 0;
  const content =
    write ?? (hasSnapshot ? texts.figure.snapshotOnDisk : isEmpty ? texts.figure.emptyDisk : '');
  const text = `${texts.figure.disk}${latency}${content ? `: ${content}` : ''}`;
  const [width, height] = [measureText(text, fontSize) + 1.2 * fontSize, CELL_HEIGHT * fontSize];
  const item = {
    id: `${id} disk`,
    entity: id,
    layer: 'disks',
    label: `${name}, ${text}`,
    name: text,
  };
  const mark = createStageMark(
    { ...item, tone: 'etcd', state: 'ahead' },
    area(0, -height / 2, width, height),
    fontSize,
  );
  const remaining = (syncingUntil ?? now) - now;
  if (remaining <= 0 || !slowDisk) return mark;
  const bar = area(2, 2, (width - 4) * Math.max(0, 1 - remaining / slowDisk), height - 4);
  return {
    ...mark,
    body: { ...mark.body, stroke: 'tone', strokeWidth: 2.5 },
    parts: [{ path: buildRect(bar), fill: 'tint' }],
  };
}
