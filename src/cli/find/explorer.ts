import { parentPort, workerData } from 'node:worker_threads';
import { explore, type OnRun, type Report } from '../../search/expedition';
import { AskError, type Refusal } from '../../search/grammar';
import { searchOf } from '../../search/question';

/** A thread of `npm run find`: it is born with the question, and makes each expedition whose number it is sent. */
export type Said =
  | { readonly progress: Parameters<OnRun>[0] }
  | { readonly report: Report }
  | Refusal;

const search = searchOf(workerData);
const say = (said: Said) => parentPort?.postMessage(said);

parentPort?.on('message', async (number: number) => {
  try {
    say({ report: await explore(search, number, (progress) => say({ progress })) });
  } catch (error) {
    // An error loses its class on the way to another thread.
    if (!(error instanceof AskError)) throw error;
    say(error.refusal);
  }
});
