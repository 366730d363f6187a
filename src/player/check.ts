import type { CheckAsk, CheckNews } from '../components/laboratory/checker/live';
import { spareThread } from './spareThread';

const spare = spareThread(
  () =>
    new Worker(new URL('./checking.ts', import.meta.url), { type: 'module', name: 'orrery-check' }),
);

/** Judges a file in a thread of its own, so that neither the page nor the run waits. Returns what ends it at once. */
export function startCheck(ask: CheckAsk, hear: (news: CheckNews) => void): () => void {
  const worker = spare.take();
  let isOver = false;
  const end = () => {
    if (!isOver) worker.terminate();
  };
  worker.onmessage = ({ data }: MessageEvent<CheckNews>) => {
    isOver = data.kind === 'done' || data.kind === 'problems';
    if (isOver) spare.keep(worker);
    hear(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    end();
    hear({ kind: 'failed', message: event.message || 'the checker has stopped' });
  };
  worker.postMessage(ask);
  return end;
}
