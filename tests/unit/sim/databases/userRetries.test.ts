import { expect, test } from 'vitest';
import type { UserClientState } from '../../../../src/sim/databases/runtime/userClient';
import { runTouches } from '../../../support/captions';
import { CUT, READ } from '../../../support/storeTouches';

test("etcd's client repeats a read until its own deadline, and never a write", () => {
  const read = { ...READ, timeout: '10s' };
  const history = runTouches(
    'try-partition',
    [
      [3, CUT],
      [3.1, read],
      [3.2, { ...read, value: '11' }],
    ],
    14,
  );
  const client = history.worldAt(history.length).entities.get('lab/etcd/u3')?.state;
  expect((client as UserClientState).requests).toMatchObject([
    { error: 'context deadline exceeded', ret: 13.1e6 },
    { error: expect.stringMatching(/^etcdserver: request timed out/) },
  ]);
});
