import { expect, test } from 'vitest';
import { createLogCell, type LogEntry } from '../../../../../src/views/etcd/logCell';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { layoutCaption } from '../../../../../src/views/etcd/ring/captionLines';
import { area, getCenter } from '../../../../../src/viz/geometry';
import { getText } from '../marks';

const ENTRY: LogEntry = { id: 'entry', index: 4, term: 2, write: 'port=8080', state: 'committed' };

function layoutLog(width: number, height = 19) {
  const caption = { id: 'e1', role: null, log: [ENTRY], activity: null };
  const box = { ...area(0, 0, width, height), alignment: 0 };
  return layoutCaption(caption, box, { fontSize: 12, texts: raftTexts.en });
}

test('an entry that does not fit beside the word "log" takes its place', () => {
  const read = (width: number) => layoutLog(width).map(getText);
  expect([read(140), read(100)]).toEqual([['log', 'T2 port=8080'], ['T2 port=8080']]);
});

test("an entry's index is above its cell", () => {
  const [index, , cell] = layoutLog(140, 32);
  expect(getText(index)).toBe('4');
  expect(getCenter(index).x).toBeCloseTo(getCenter(cell).x);
  expect(index.y + index.height).toBeLessThan(cell.y);
});

test('a narrow cell keeps its term in place, and leaves out the write', () => {
  const [wide, narrow] = [120, 30].map((width) => createLogCell(ENTRY, area(0, 0, width, 20), 12));
  expect(narrow.texts).toEqual(wide.texts.slice(0, 1));
});

test('a lost write is struck through its middle', () => {
  const { parts, texts } = createLogCell({ ...ENTRY, isLost: true }, area(0, 0, 120, 20), 12);
  expect(parts.at(-1).path).toBe(`M4 ${texts[1].y}H116`);
});
