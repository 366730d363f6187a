/**
 * A worker thread of `orrery find`. It starts with the find request and runs each batch whose
 * number it receives.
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
    // An error would lose its class on the way to the main thread, so a refusal is sent as data.
    if (!(error instanceof FindRequestError)) throw error;
    post(error.refusal);
  }
});
