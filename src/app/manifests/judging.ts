import { useEffect, useState } from 'react';
import type { Fate, RehearsalAsk, Rehearsed } from '../../components/kubectl/cli/rehearsal';
import { spareThread } from '../../player/spareThread';
import type { Player } from '../../player/types';
import { useMoment } from '../../ui/asking';
import { useOrrery } from '../../ui/orrery';
import { type Finding, findingsOf, type Piece, type Text } from './documents';
import type { ReadingNews } from './manifestThread';

/** From texts to what the cluster on screen would say to them: read in a thread, rehearsed by the player. */

const spare = spareThread(
  () =>
    new Worker(new URL('./manifestThread.ts', import.meta.url), {
      type: 'module',
      name: 'orrery-manifests',
    }),
);

function read(
  texts: readonly Text[],
  signal: AbortSignal,
  tell: (done: number) => void,
): Promise<readonly Piece[]> {
  const worker = spare.take();
  return new Promise((resolve, reject) => {
    function end(why: string): void {
      worker.terminate();
      reject(new Error(why));
    }
    const cancel = () => end('');
    signal.addEventListener('abort', cancel);
    worker.onerror = (event) => {
      event.preventDefault();
      end(event.message ?? '');
    };
    worker.onmessage = ({ data }: MessageEvent<ReadingNews>) => {
      if (typeof data === 'number') return tell(data);
      signal.removeEventListener('abort', cancel);
      spare.keep(worker);
      resolve(data);
    };
    worker.postMessage(texts.map(({ name, text }) => ({ name, text })));
  });
}

let tickets = 0;

/** A slice at a time, so that the run's thread stays free, and stops when nobody asks on. */
export async function rehearsed(
  query: Player['query'],
  deed: NonNullable<RehearsalAsk['deed']>,
  signal: AbortSignal,
  tell: (done: number) => void = () => {},
): Promise<Exclude<Rehearsed, { state: 'going' }>> {
  tickets += 1;
  const ticket = tickets;
  let news = await query('rehearsal', { ticket, deed });
  while (news.state === 'going') {
    signal.throwIfAborted();
    tell(news.done);
    news = await query('rehearsal', { ticket });
  }
  signal.throwIfAborted();
  return news;
}

export interface Verdict {
  readonly texts: readonly Text[];
  readonly pieces: readonly Piece[];
  readonly findings: readonly Finding[];
  /** Those that nobody has objected to, with what kubectl would say. */
  readonly good: ReadonlyMap<Piece, Fate | undefined>;
  readonly took: number;
  /** Why the cluster has not judged them ('' = silence); null = it has. */
  readonly unanswered: string | null;
}

export interface Progress {
  readonly stage: 'reading' | 'asking';
  readonly done: number;
  /** 0 = not known. */
  readonly of: number;
}

/** Milliseconds without a key after which a text is judged. */
const QUIET = 300;

/** `line` is the `kubectl edit` that gets the one text; without it the texts are applied. A verdict stands until the next. */
export function useVerdict(texts: readonly Text[], line: string | undefined, isWanted: boolean) {
  const { session } = useOrrery();
  const moment = useMoment();
  const [verdict, setVerdict] = useState<Verdict | null>(null);
  const [progress, setProgress] = useState<Progress | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another moment has another answer
  useEffect(() => {
    if (!isWanted) return;
    const stop = new AbortController();
    const { signal } = stop;
    setProgress({ stage: 'reading', done: 0, of: 0 });
    async function judge(): Promise<Verdict> {
      const pieces = await read(texts, signal, (done) =>
        setProgress({ stage: 'reading', done, of: 0 }),
      );
      const readable = pieces.filter(({ manifest }) => manifest !== null);
      const tell = (done: number) => setProgress({ stage: 'asking', done, of: readable.length });
      const deed =
        line === undefined
          ? ({
              do: 'apply',
              objects: readable.flatMap(({ manifest }) => (manifest ? [manifest] : [])),
            } as const)
          : ({ do: 'kubectl', command: line, stdin: texts[0]?.text ?? '' } as const);
      const isAsked =
        readable.length > 0 && (line === undefined || readable.length === pieces.length);
      const news = isAsked ? await rehearsed(session.query, deed, signal, tell) : null;
      const fates = new Map(
        readable.map((piece, i) => [piece, news?.state === 'over' ? news.fates[i] : undefined]),
      );
      const findings = pieces.flatMap((piece) => findingsOf(piece, fates.get(piece)));
      // An edit is saved whole or not at all.
      const isSpoilt = line !== undefined && findings.some(({ isWarning }) => !isWarning);
      return {
        texts,
        pieces,
        findings,
        good: new Map([...fates].filter(([, fate]) => !isSpoilt && !fate?.errors.length)),
        took: news?.state === 'over' ? news.took : 0,
        unanswered: news?.state === 'unanswered' ? news.why : null,
      };
    }
    const timer = setTimeout(async () => {
      const found = await judge().catch(
        (error: Error): Verdict => ({
          texts,
          pieces: [],
          findings: [],
          good: new Map(),
          took: 0,
          unanswered: error.message,
        }),
      );
      if (signal.aborted) return;
      setVerdict(found);
      setProgress(null);
    }, QUIET);
    return () => {
      clearTimeout(timer);
      stop.abort();
      setProgress(null);
    };
  }, [session, texts, line, isWanted, moment]);
  return { verdict, progress };
}
