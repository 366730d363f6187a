/**
 * Draws the Raft logs in the levels in which the student plays an etcd member: a row per member, a
 * column per index, and a legend. With `scene.isVeiled`, entries unknown to that member show "?".
 */

import { range } from 'd3-array';
import type { PictureEntry } from '../../../scenario/levels/roles/member';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createLogEntryMark } from '../../../viz/kit/member';
import { pathData } from '../../../viz/kit/paths';
import { type Mark, markText, type Tone } from '../../../viz/marks';
import type { SceneMember } from './raftScene';
import type { RaftStage } from './raftStage';

const NAME_WIDTH = 24;
const CELL = { minPitch: 49, gap: 2, heightShare: 0.84, fontSize: 12, lineHeight: 15 };
const TERM_TONES: readonly Tone[] = ['w4', 'w0', 'w1', 'w2'];
/** The height of the title above the rows, and of the key below them. */
const LINE_HEIGHT = 19;
const SWATCH = { size: 12, gap: 4, between: 9 };
const STRIKE_INSET = 3;

interface EntryCell {
  readonly id: string;
  readonly member: SceneMember;
  /** Undefined for an entry that is hidden or missing. */
  readonly entry: PictureEntry | undefined;
  readonly text: string;
  readonly tone?: Tone | undefined;
}

/** A lost write is struck through, and a value that was read too late is marked as stale. */
export function createEntryCell(
  { scene, texts }: RaftStage,
  { id, member, entry, text, tone = 'etcd' }: EntryCell,
  bounds: Area,
  fontSize?: number,
): Mark {
  if (entry === undefined) {
    const label = scene.isVeiled ? texts.hiddenEntryLabel : texts.emptyLabel(member.name);
    return createLogEntryMark({ id, label, text, state: 'inactive' }, bounds, fontSize);
  }
  const hasResult = (wanted: string) =>
    scene.requests.some(({ result, pair }) => result === wanted && pair === entry.write);
  const isCommitted = entry.index <= member.commit;
  const item = {
    id,
    text,
    label: `${member.name}: ${texts.entryLabel(entry.index, entry.term, isCommitted)}`,
    state: isCommitted ? 'committed' : 'uncommitted',
    tone: hasResult('stale') ? 'stale' : tone,
  } as const;
  if (!hasResult('lost')) return createLogEntryMark(item, bounds, fontSize);
  const path = pathData`M${STRIKE_INSET} ${bounds.height - STRIKE_INSET}L${bounds.width - STRIKE_INSET} ${STRIKE_INSET}`;
  return {
    ...createLogEntryMark({ ...item, tone: 'fail' }, bounds, fontSize),
    parts: [{ path, stroke: 'fail', strokeWidth: 1.2 }],
  };
}

export function layoutLogs(stage: RaftStage): Mark[] {
  const { scene, texts, logs } = stage;
  const { members, you, leader } = scene;
  const cellCount = Math.floor((logs.width - NAME_WIDTH) / CELL.minPitch);
  const pitch = (logs.width - NAME_WIDTH) / cellCount;
  const rowHeight = (logs.height - 2 * LINE_HEIGHT) / members.length;
  const firstIndex = Math.max(1, Math.max(...members.map(getLastIndex)) - cellCount + 1);
  const leaderRow = members.findIndex(({ name }) => name === leader);
  const getCell = (row: number, index: number) =>
    area(
      logs.x + NAME_WIDTH + (index - firstIndex) * pitch,
      logs.y + LINE_HEIGHT + (row + (1 - CELL.heightShare) / 2) * rowHeight,
      pitch - CELL.gap,
      CELL.heightShare * rowHeight,
    );

  function layoutRow(member: SceneMember, row: number): Mark[] {
    const { name, log } = member;
    const cells = range(firstIndex, getLastIndex(member) + 1).map((index) => {
      const mark = createLogCell(stage, member, index, getCell(row, index));
      const isCopied = name === you && leaderRow >= 0;
      return isCopied ? { ...mark, origin: getCenter(getCell(leaderRow, index)) } : mark;
    });
    const text = log.length === 0 && scene.isVeiled ? `${name} ?` : name;
    const item = { id: `row/${name}`, text, style: name === you ? 'strong' : 'quiet' };
    return [createLabelMark(item, { x: logs.x, y: getCenter(getCell(row, 0)).y }), ...cells];
  }

  const title = { id: 'logs', text: texts.logs, style: 'quiet' };
  return [
    createLabelMark(title, { x: logs.x, y: logs.y + LINE_HEIGHT / 2 }),
    ...members.flatMap(layoutRow),
    ...layoutKey(stage),
  ];
}

/** A cell has its term's color. If only one line fits, it shows the term, or a lost write. */
function createLogCell(stage: RaftStage, member: SceneMember, index: number, bounds: Area): Mark {
  const entry = member.log.find((other) => other.index === index);
  const { term = 0, write = '' } = entry ?? {};
  const id = `entry/${member.name}/${index}/${term}`;
  const tone = TERM_TONES[term % TERM_TONES.length];
  const mark = createEntryCell(stage, { id, member, entry, text: '?', tone }, bounds);
  if (entry === undefined) return mark;
  const isLost = stage.scene.requests.some(
    ({ result, pair }) => result === 'lost' && pair === write,
  );
  const hasTwoLines = write !== '' && bounds.height >= 2 * CELL.lineHeight;
  const name = stage.texts.term(term);
  const onlyLine = isLost ? write : name;
  const lines = hasTwoLines ? [name, write] : [onlyLine];
  const texts = lines.map((line, i) => {
    const y = bounds.height / 2 + (i - (lines.length - 1) / 2) * CELL.lineHeight;
    const style = line === name ? 'middle strong' : 'middle mono';
    return markText(line, bounds.width / 2, y, CELL.fontSize, style);
  });
  return { ...mark, texts, body: { ...mark.body, fill: 'tint', strokeWidth: 1.6 } };
}

function getLastIndex({ log }: SceneMember): number {
  return log.at(-1)?.index ?? 0;
}

function layoutKey({ scene, texts, logs }: RaftStage): Mark[] {
  const y = logs.y + logs.height - LINE_HEIGHT / 2;
  let x = logs.x;
  return (['committed', 'uncommitted', 'inactive'] as const)
    .filter((state) => scene.isVeiled || state !== 'inactive')
    .flatMap((state): Mark[] => {
      const swatch = area(x, y - SWATCH.size / 2, SWATCH.size, SWATCH.size);
      const item = { id: `key/${state}`, text: texts.key[state], style: 'quiet' };
      const name = createLabelMark(item, { x: x + SWATCH.size + SWATCH.gap, y });
      x = name.x + name.width + SWATCH.between;
      const cell = createLogEntryMark(
        { id: `swatch/${state}`, text: '', state, tone: 'ink' },
        swatch,
      );
      // Only the outline of a known entry says whether it is committed.
      const fill = state === 'inactive' ? 'tint' : 'card';
      return [{ ...cell, body: { ...cell.body, fill } }, name];
    });
}
