// @vitest-environment happy-dom

import { expect, test } from 'vitest';
import { useDialResults } from '../../../../src/features/lesson/useDialResults';
import type { Experiment } from '../../../../src/scenario/types';
import { partial } from '../../../support/partial';
import { createManualSession, renderHook } from '../../../support/renderAlone';

test("a dial's settings are computed one at a time, nearest first", async () => {
  const { session, answer, listRequests } = createManualSession();
  const dial = partial<Experiment>({ controls: [{ name: 'x', values: [{}, {}, {}] }] });
  const setting = [2];
  const { read } = renderHook(() => useDialResults(dial, setting), null, { session });
  expect(listRequests()).toEqual([{ setting: [2] }]);
  await answer({ problem: 'first' });
  expect(listRequests()).toEqual([{ setting: [1] }]);
  expect([read()([2]), read()([1])]).toEqual([{ problem: 'first' }, undefined]);
});
