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
import type { LogEntry } from '../../etcd/logCell';
import {
  createColumnHeader,
  fitColumns,
  LOG_TABLE,
  layoutIndexes,
  layoutLogRow,
} from '../../etcd/logTable';
import type { RaftScene, SceneMember } from './raftScene';
import { LEGEND_HEIGHT, type RaftStage } from './raftStage';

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
  member: SceneMember,
  entry: PictureEntry,
): LogEntry {
  const result = findResult(scene, entry);
  const isCommitted = entry.index <= member.commit;
  return {
    ...entry,
    id: `entry/${member.name}/${entry.index}/${entry.term}`,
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
  const entries = members.map((member) => listEntries(stage, member));
  const columns = fitColumns(entries.flat(), { fontSize, left, right: logs.width });
  const getY = (row: number) => (LOG_TABLE.headerHeight + row * LOG_TABLE.rowPitch) * fontSize;
  const leaderRow = members.findIndex(({ name }) => name === leader);
  const rows = members.flatMap((member, row) => {
    const { name, role } = member;
    const term = role === 'unknown' ? null : member.term;
    const header = { id: `row/${name}`, name, term, ...describeSceneMember(stage, member) };
    return layoutLogRow(columns, header, entries[row] ?? [], getY(row));
  });
  const legend = { id: 'legend', text: texts.logsLegend, style: 'quiet' };
  const marks = [
    createColumnHeader(columns, 'index', texts.index, left - 0.7 * fontSize, 'right quiet'),
    ...layoutIndexes(columns),
    ...rows,
    createLabelMark(legend, { x: 0, y: logs.height - LEGEND_HEIGHT / 2 - 1 }),
  ].map((mark) => ({ ...mark, x: logs.x + mark.x, y: logs.y + mark.y }));
  // The played member's entries come from the leader's row.
  return marks.map((mark) => {
    if (leaderRow < 0 || !mark.key.startsWith(`entry/${you}/`)) return mark;
    const y = logs.y + getY(leaderRow) + mark.height / 2;
    return { ...mark, origin: { x: getCenter(mark).x, y } };
  });
}

function listEntries(stage: RaftStage, member: SceneMember): LogEntry[] {
  const { name, log } = member;
  const { scene, texts } = stage;
  const label = scene.isVeiled ? texts.hiddenEntryLabel : texts.emptyLabel(name);
  const unknown = range(1, log[0]?.index ?? 1).map((index): LogEntry => {
    return {
      id: `entry/${name}/${index}/0`,
      label,
      index,
      term: null,
      write: '',
      state: 'inactive',
    };
  });
  return [...unknown, ...log.map((entry) => describeEntry(stage, member, entry))];
}
