import { expect, test } from 'vitest';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { createFreeSpace } from '../../../../../src/views/etcd/ring/freeSpace';
import { placeNotes } from '../../../../../src/views/etcd/ring/legend';
import type { RingContext } from '../../../../../src/views/etcd/ring/ringContext';
import { area } from '../../../../../src/viz/geometry';
import { partial } from '../../../../support/partial';

test("in a large ring, only a projector's legend is as large as the other texts", () => {
  const bounds = area(0, 0, 1_400, 700);
  const listSizes = (isProjector: boolean) => {
    const context = partial<RingContext>({
      bounds,
      fontSize: 20,
      isProjector,
      texts: raftTexts.en,
    });
    return placeNotes(context, createFreeSpace(bounds, []), true)
      .filter(({ key }) => key.endsWith(' text'))
      .map(({ texts }) => texts[0].size);
  };
  expect(listSizes(true)).toEqual([20, 20, 20]);
  expect(listSizes(false)).toEqual([14, 14, 14]);
});
