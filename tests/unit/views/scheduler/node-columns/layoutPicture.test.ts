import { expect, test } from 'vitest';
import {
  layoutPicture,
  measureQueueRow,
  splitRows,
} from '../../../../../src/views/scheduler/node-columns/layoutPicture';
import {
  type Queue,
  SLOT_WIDTH,
} from '../../../../../src/views/scheduler/node-columns/layoutQueue';
import { area } from '../../../../../src/viz/geometry';

test("two schedulers' queues share the row, one above the other", () => {
  const ids = ['default-scheduler', 'packer'];
  const queues = ids.map(
    (id): Queue => ({
      id,
      title: [id],
      tone: 'scheduler',
      entries: [],
      minSlotWidth: SLOT_WIDTH.name,
    }),
  );
  const rows = splitRows(area(0, 0, 800, 400), { queue: measureQueueRow(2, 30) });
  const { queue } = layoutPicture({ queues, columns: [], lang: 'en' }, rows);
  const [upper, lower] = queue.filter(({ key }) => ids.includes(key));
  expect([upper.height, lower.height]).toEqual([30, 30]);
  expect(lower.y).toBeGreaterThan(upper.y + upper.height);
});
