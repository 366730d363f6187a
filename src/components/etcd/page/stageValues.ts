import type { FigureProps } from '../../../ui/viewProps';
import type { LogCell, MemberView } from '../types';
import type { RaftTexts } from './raftTexts';
import type { Point } from './ringGeometry';
import type { ValueMark } from './ringMembers';
import { type BoxMark, LARGE, widthOf } from './stageClients';
import type { RaftWorld } from './world';

/** What members of a lesson's ring hold: values by key, the end of a log, or the newest entry with its term. */

interface Holding extends Pick<FigureProps, 'size' | 'show'> {
  readonly world: RaftWorld;
  readonly texts: RaftTexts;
  readonly isLarge?: boolean;
}

/** For one picture: what stands at a member. Those below `middle` have their log under them. */
export function valuesIn({ world, show, size, texts, isLarge = false }: Holding, middle: number) {
  const isCommitted = committedIn(world);
  const written = writesIn(world, show.has('latest'));
  const isFinal: Final = (cell) => (written.has(cell.label) ? isCommitted(cell) : null);
  return (member: MemberView, at: Point & { readonly r: number }): ValueMark[] => {
    if (show.has('values')) return keysOf(member, at, isFinal, isLarge);
    const isLog = show.has('logs');
    if (!isLog && !show.has('entries')) return [];
    const writes = member.log.filter(({ label }) => written.has(label)).slice(isLog ? -2 : -1);
    const behind = member.log
      .filter(({ kind, index }) => kind === 'empty' && index > (writes[0]?.index ?? Infinity))
      .slice(0, show.has('empty') ? 1 : 0);
    // In a log it matters who knows of a commit.
    const rows = isLog
      ? [writes.map(({ label, index }) => ({ text: label, uncommitted: index > member.commit }))]
      : [...writes, ...behind].map((cell) => [
          {
            // Over a disk it says what the disk would say, so that the two can be compared.
            text: `${cell.label || texts.stage.empty}${show.has('disks') ? '' : ` ${texts.stage.term(cell.term)}`}`,
            uncommitted: !isCommitted(cell),
            isLost: isLost(cell, world),
          },
        ]);
    const side = at.y > middle ? 1 : -1;
    return rows.flatMap((cells, row) => {
      const half = cells.reduce((sum, { text }) => sum + valueWidth(text, isLarge) / 2 + 3, 0);
      const x = Math.min(size.width - half, Math.max(half, at.x));
      return rowOf(cells, { x, y: at.y + side * (at.r + 20 + row * ROW) }, isLarge);
    });
  };
}

/** A write has had its `ok`, and an entry of a newer term is committed in its place. */
function isLost({ index, term, label }: LogCell, world: RaftWorld): boolean {
  const isCommitted = committedIn(world);
  return (
    world.clients.some(({ operations }) =>
      operations.some((one) => one.label === `put ${label}` && one.outcome === 'ok'),
    ) &&
    world.members.some(({ log }) =>
      log.some((cell) => cell.index === index && cell.term > term && isCommitted(cell)),
    )
  );
}

/** A client's `ok` says so once another entry is committed in the place of its write. */
export function withLoss(box: BoxMark, { world, texts }: Holding): BoxMark {
  const asked = world.clients.find(({ id }) => id === box.id)?.operations.at(-1)?.label;
  const cells = world.members.flatMap(({ log }) => log);
  const own = cells.findLast(({ label }) => `put ${label}` === asked);
  if (own === undefined || !isLost(own, world)) return box;
  return {
    ...box,
    words: box.words.map((line) =>
      line.tone === 'heard' ? { ...line, text: texts.stage.lost, tone: 'lost' } : line,
    ),
  };
}

/** Of the capsule around a text, in pixels. */
export function valueWidth(text: string, isLarge: boolean): number {
  return widthOf(text) * (isLarge ? LARGE : 1) + 16;
}

/** Whether a write is committed; null = no client has written it. */
type Final = (cell: LogCell) => boolean | null;

function writesIn({ clients }: RaftWorld, isLatest: boolean): ReadonlySet<string> {
  const labels = clients.flatMap(({ operations }) =>
    operations.slice(isLatest ? -1 : 0).map(({ label }) => label),
  );
  return new Set(labels.flatMap((label) => (label.startsWith('put ') ? [label.slice(4)] : [])));
}

/** A write is final for all as soon as anybody knows it: who has restarted has to be told again. */
function committedIn({ members }: RaftWorld): (cell: LogCell) => boolean {
  const known = new Set(
    members.flatMap(({ log, commit }) =>
      log.filter(({ index }) => index <= commit).map(({ index, term }) => `${index} ${term}`),
    ),
  );
  return ({ index, term }) => known.has(`${index} ${term}`);
}

/** Rows of values, one for each key, are so far apart. */
const ROW = 26;

/** Of the two newest keys the committed value, and what stands behind it and is not. */
function keysOf(
  { log }: MemberView,
  at: Point & { readonly r: number },
  isFinal: Final,
  isLarge: boolean,
): ValueMark[] {
  const written = log.filter((cell) => isFinal(cell) !== null);
  const keyOf = ({ label }: LogCell) => label.slice(0, label.indexOf('='));
  const keys = [...new Set(written.map(keyOf))].slice(-2);
  return keys.flatMap((key, row) => {
    const own = written.filter((cell) => keyOf(cell) === key);
    const committed = own.filter((cell) => isFinal(cell) === true).slice(-1);
    const shown = [...committed, ...own.filter((cell) => isFinal(cell) === false)].slice(-2);
    const cells = shown.map((cell) => ({ text: cell.label, uncommitted: isFinal(cell) === false }));
    return rowOf(cells, { x: at.x, y: at.y - at.r - 20 - row * ROW }, isLarge);
  });
}

/** Side by side, centred on a point. */
function rowOf(
  cells: readonly Pick<ValueMark, 'text' | 'uncommitted' | 'isLost'>[],
  { x, y }: Point,
  isLarge: boolean,
): ValueMark[] {
  let left = x - cells.reduce((sum, { text }) => sum + valueWidth(text, isLarge) + 6, -6) / 2;
  return cells.map((cell) => {
    const width = valueWidth(cell.text, isLarge);
    left += width + 6;
    return { ...cell, x: left - 6 - width / 2, y, width };
  });
}
