import { expect, test } from 'vitest';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { createCell, layoutLogEnd } from '../../../../../src/views/etcd/ring/captionLines';
import { area } from '../../../../../src/viz/geometry';
import { getText } from '../marks';

test('an entry that does not fit beside the word "log" takes its place', () => {
  const cells = [{ id: 'entry', text: 'port=8080', state: 'committed' } as const];
  const read = (width: number) =>
    layoutLogEnd('e1', cells, { fontSize: 12, texts: raftTexts.en, width }).map(getText);
  expect([read(140), read(85)]).toEqual([['log', 'port=8080'], ['port=8080']]);
});

test('a lost write is struck through its middle', () => {
  const cell = { id: 'entry', text: 'x=1', state: 'committed', isLost: true } as const;
  expect(createCell(cell, area(0, 0, 40, 20), 12).parts?.[0]?.path).toBe('M4 10H36');
});
