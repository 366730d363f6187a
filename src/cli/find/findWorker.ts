/**
 * A worker thread of `orrery find`, which searches for a seed and faults that produce a given
 * condition. `workerData` holds the search request. Each message from the main thread is the number
 * of a batch of simulation runs to execute.
 */

import { parentPort, workerData } from 'node:worker_threads';
import { type BatchReport, type OnRun, runBatch } from '../../find/batch';
import { type FindProblem, FindRequestError } from '../../find/grammar';
import { resolveFindJob } from '../../find/request';

export type FindWorkerMessage =
  | { readonly progress: Parameters<OnRun>[0] }
  | { readonly report: BatchReport }
  | FindProblem;

const job = resolveFindJob(workerData);
const post = (message: FindWorkerMessage) => parentPort?.postMessage(message);

parentPort?.on('message', async (batch: number) => {
  try {
    post({ report: await runBatch(job, batch, (progress) => post({ progress })) });
  } catch (error) {
    // An error loses its class when it is passed to the main thread, so the details of a
    // `FindRequestError` are posted as a plain message.
    if (!(error instanceof FindRequestError)) throw error;
    post(error.refusal);
  }
});
