import { expect, test } from 'vitest';
import { diskOf } from '../../../src/components/etcd/page/stageDisks';
import { member } from '../../support/member';

test('a slow disk fills while it writes, and has only what it has finished', () => {
  const log = [1, 2].map((index) => ({
    index,
    term: 1,
    kind: 'write' as const,
    label: `x=${index}`,
  }));
  const slow = { ...member('e1'), log, durable: 1, slowDisk: 400_000, syncingUntil: 1_000_000 };
  const at = (now: number) => diskOf(slow, { x: 0, y: 0, r: 26 }, now, 'disk');
  expect(at(700_000)).toMatchObject({ id: 'etcd/e1', holds: 'x=1', share: 0.25 });
  expect(at(1_000_000).share).toBeNull();
});
