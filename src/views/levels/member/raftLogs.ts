/**
 * Draws the members' logs in the levels in which the student plays an etcd member, as etcd's table of
 * logs does. With `scene.isVeiled`, entries unknown to that member show "?".
 */

import { range } from 'd3-array';
import type { PictureEntry } from '../../../scenario/levels/roles/member';
import type { MemberAppearance } from '../../../sim/control-plane/etcd/viewTypes';
import { getCenter } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark, Tone } from '../../../viz/marks';
import {
  createColumnHeader,
  createRowHeader,
  createTermCell,
  getCellArea,
  LOG_TABLE,
  layoutIndexes,
} from '../../etcd/logTable';
import { type Cell, createCell } from '../../etcd/ring/captionLines';
import type { RaftScene, SceneMember } from './raftScene';
import { LEGEND_HEIGHT, type RaftStage } from './raftStage';

interface EntryCell {
  readonly id: string;
  readonly member: SceneMember;
  /** Undefined for an entry that is hidden or missing. */
  readonly entry: PictureEntry | undefined;
  readonly text: string;
}

interface MemberLook {
  readonly appearance: MemberAppearance;
  readonly label: string;
  readonly tone?: Tone;
}

/** A member about which nothing is known is gray, and two leaders of one term are red. */
export function describeSceneMember(
  { scene, texts }: RaftStage,
  { name, role, term }: SceneMember,
): MemberLook {
  if (role === 'unknown')
    return { appearance: 'follower', tone: 'muted', label: texts.peerLabel(name) };
  return {
    appearance: role === 'down' ? 'stopped' : role,
    label:
      name === scene.you && scene.isVeiled
        ? `${texts.memberLabel(name, texts.roles[role], term)} ${texts.youLabel}`
        : texts.memberLabel(name, texts.roles[role], term),
    ...(scene.rivals.includes(name) && { tone: 'fail' }),
  };
}

/** A lost write is struck through, and a value that was read too late is marked as stale. */
export function describeEntry(
  { scene, texts }: RaftStage,
  { id, member, entry, text }: EntryCell,
): Cell {
  if (entry === undefined) {
    const label = scene.isVeiled ? texts.hiddenEntryLabel : texts.emptyLabel(member.name);
    return { id, label, text, state: 'inactive' };
  }
  const result = findResult(scene, entry);
  const isCommitted = entry.index <= member.commit;
  return {
    id,
    text: result === 'lost' ? entry.write : text,
    label: `${member.name}: ${texts.entryLabel(entry.index, entry.term, isCommitted)}`,
    state: isCommitted ? 'committed' : 'uncommitted',
    tone: result === 'stale' ? 'stale' : 'etcd',
    isLost: result === 'lost',
  };
}

function findResult(
  { requests }: RaftScene,
  { write }: PictureEntry,
): 'lost' | 'stale' | undefined {
  return (['lost', 'stale'] as const).find((harm) =>
    requests.some(({ result, pair }) => result === harm && pair === write),
  );
}

export function layoutLogs(stage: RaftStage): Mark[] {
  const { scene, texts, logs } = stage;
  const { members, you, leader } = scene;
  const fontSize = BASE_FONT_SIZE;
  const left = LOG_TABLE.nameWidth * fontSize;
  const columnCount = Math.floor((logs.width - left) / (LOG_TABLE.columnPitch * fontSize));
  const last = Math.max(...members.map(getLastIndex));
  const columns = { fontSize, left, from: Math.max(1, last - columnCount + 1) };
  const getY = (row: number) => (LOG_TABLE.headerHeight + row * LOG_TABLE.rowPitch) * fontSize;
  const leaderRow = members.findIndex(({ name }) => name === leader);

  function layoutRow(member: SceneMember, row: number): Mark[] {
    const { name, role, log } = member;
    const term = role === 'unknown' ? null : member.term;
    const header = { id: `row/${name}`, name, term, ...describeSceneMember(stage, member) };
    const cells = range(columns.from, getLastIndex(member) + 1).map((index) => {
      const entry = log.find((other) => other.index === index);
      const id = `entry/${name}/${index}/${entry?.term ?? 0}`;
      const cell = describeEntry(stage, { id, member, entry, text: String(entry?.term ?? '?') });
      const box = getCellArea(columns, index, getY(row));
      const mark = entry
        ? createTermCell(cell, entry.term, box, fontSize)
        : createCell(cell, box, fontSize);
      if (name !== you || leaderRow < 0) return mark;
      // The played member's entries come from the leader's row.
      const { x, y } = getCenter(getCellArea(columns, index, getY(leaderRow)));
      return { ...mark, origin: { x: logs.x + x, y: logs.y + y } };
    });
    return [createRowHeader(columns, header, getY(row)), ...cells];
  }

  const legend = { id: 'legend', text: texts.logsLegend, style: 'quiet' };
  return [
    createColumnHeader(columns, 'index', texts.index, left - 0.7 * fontSize, 'right quiet'),
    ...layoutIndexes(columns, last),
    ...members.flatMap(layoutRow),
    createLabelMark(legend, { x: 0, y: logs.height - LEGEND_HEIGHT / 2 - 1 }),
  ].map((mark) => ({ ...mark, x: logs.x + mark.x, y: logs.y + mark.y }));
}

function getLastIndex({ log }: SceneMember): number {
  return log.at(-1)?.index ?? 0;
}
