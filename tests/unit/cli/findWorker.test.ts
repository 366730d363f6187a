/** What a worker thread of `orrery find` sends back. */

import { expect, onTestFinished, test } from 'vitest';
import { createThreadWorker } from '../../../src/cli/find/workerPool';
import { runBatch } from '../../../src/find/batch';
import { FindRequestError } from '../../../src/find/grammar';
import { type FindRequest, resolveFindJob } from '../../../src/find/request';

function startWorker(request: FindRequest) {
  const worker = createThreadWorker(request);
  onTestFinished(async () => void (await worker.close()));
  return worker;
}

test('a thread reports the same progress and result for a batch as this process', async () => {
  const goal = 'etcd.term >= 99';
  const [batchSize = 0] = resolveFindJob({ goal }).batchSizes;
  // The second batch has only two runs.
  const request = { goal, budget: batchSize + 2 };
  const [expected, progress]: [unknown[], unknown[]] = [[], []];
  const report = await runBatch(resolveFindJob(request), 1, (run) => {
    expected.push(structuredClone(run));
  });
  expect(await startWorker(request).runBatch(1, (run) => void progress.push(run))).toEqual(report);
  expect(progress).not.toHaveLength(0);
  expect(progress).toEqual(expected);
});

test("a thread's refusal of a goal keeps its class", async () => {
  const refused = startWorker({ goal: 'etcx.term > 3' }).runBatch(0, () => {});
  await expect(refused).rejects.toBeInstanceOf(FindRequestError);
  await expect(refused).rejects.toThrow('etcx');
});
