/** Engine 14 did not batch Raft's messages in large clusters. */

import { expect, test } from 'vitest';
import { runScript } from './commandLine';
import { RECORDED_DIR } from './recorded';

test('a document of 100 nodes that names pods keeps its expectations', async () => {
  const { stdout } = await runScript('sim', [
    `${RECORDED_DIR}/engine-14/large-cluster.yaml`,
    '--json',
  ]);
  expect(JSON.parse(stdout).expectations).toMatchObject([{ ok: true }, { ok: true }]);
});
