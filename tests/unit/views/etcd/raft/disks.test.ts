import { expect, test } from 'vitest';
import { layoutDisk } from '../../../../../src/views/etcd/figureDisks';
import { createMemberView } from '../../../../support/memberView';

test('a slow disk shows progress while it writes, and holds only finished writes', () => {
  const log = [1, 2].map((index) => ({
    index,
    term: 1,
    kind: 'write' as const,
    label: `x=${index}`,
  }));
  const slow = {
    ...createMemberView('e1'),
    log,
    durable: 1,
    slowDisk: 400_000,
    syncingUntil: 1_000_000,
  };
  const at = (now: number) => layoutDisk(slow, { x: 0, y: 0, r: 26 }, now, 'disk');
  expect(at(700_000)).toMatchObject({ id: 'etcd/e1', latestWrite: 'x=1', progress: 0.25 });
  expect(at(1_000_000).progress).toBeNull();
});
