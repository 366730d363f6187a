import {
  type Diagnosis,
  examine,
  findPod,
  type Listed,
  listPods,
  releaseIn,
  searchFor,
  withRemedies,
} from '../../explain/pending/diagnosis';
import {
  allOf,
  type Dump,
  type DumpProblem,
  readDump,
  releaseOf,
  type Work,
} from '../../explain/pending/dump';
import { type Runnable, scenarioOf } from '../../explain/pending/dumpScenario';
import { plainText, textOfBytes } from '../../explain/pending/dumpText';
import { type FailedLine, readLine } from '../../explain/pending/failedLine';
import { type Replicas, replicasOf } from '../../explain/pending/remedies';
import { versionOf } from '../../kube/release';

/** The thread that holds a dump. The page hears only what it shows. */

export type DumpAsk =
  | { readonly type: 'read'; readonly files: readonly File[] }
  | { readonly type: 'pod'; readonly key: string; readonly release: string }
  | { readonly type: 'forget' };

export interface Summary {
  readonly nodes: number;
  readonly pods: readonly Listed[];
  /** Without those that workloads would make. */
  readonly podCount: number;
  readonly release: string;
  readonly problems: readonly DumpProblem[];
}

/** What is known so far; each message replaces some of it. */
export interface Findings {
  /** From 0 to 1; null = nothing is being read. */
  readonly progress: number | null;
  readonly line: FailedLine | null;
  readonly summary: Summary | null;
  readonly diagnosis: Diagnosis | null;
  readonly replicas: Replicas | null;
  readonly runnable: Runnable | null;
  readonly failure: string;
}

/** Between two looks at whether somebody still wants the answer. */
const SLICE_MILLIS = 40;

/** Beyond so many nodes the board does not wait for the remedies; below, that would only flicker. */
const NODES_AT_ONCE = 60;

let dump: Dump | null = null;
let newest = 0;

self.onmessage = ({ data: { ticket, ask } }: MessageEvent<{ ticket: number; ask: DumpAsk }>) => {
  newest = ticket;
  const tell = (news: Partial<Findings>) => self.postMessage({ ticket, news });
  answer(ask, tell, () => newest === ticket).catch((error: unknown) =>
    tell({ progress: null, failure: String(error) }),
  );
};

async function answer(
  ask: DumpAsk,
  tell: (news: Partial<Findings>) => void,
  isWanted: () => boolean,
): Promise<void> {
  if (ask.type === 'pod') {
    await breath();
    const own = dump;
    const pod = own === null ? [] : findPod(own, ask.key);
    if (own === null || Array.isArray(pod) || !isWanted()) return;
    const release = releaseOf(ask.release) ?? releaseIn(own);
    const search = searchFor(own, pod, release);
    const first = examine(own, pod, search);
    if (first.review.nodes.length > NODES_AT_ONCE)
      tell({ diagnosis: first, replicas: null, runnable: null });
    const diagnosis = await inSlices(withRemedies(first, search), isWanted);
    if (diagnosis === null) return;
    tell({ diagnosis, replicas: null, runnable: scenarioOf(own, pod, release) });
    tell({ replicas: await inSlices(replicasOf(search, diagnosis), isWanted) });
    return;
  }
  dump = null;
  if (ask.type === 'forget') return;
  const files = await Promise.all(
    ask.files.map(async (file) => ({
      name: file.name,
      text: textOfBytes(new Uint8Array(await file.arrayBuffer())),
    })),
  );
  const read = await inSlices(readDump(files), isWanted, (progress) => tell({ progress }));
  if (read === null) return;
  dump = read;
  const pods = listPods(read);
  const nodes = allOf(read.objects, 'Node').length;
  const line =
    pods.length + nodes === 0
      ? readLine(plainText(files.map(({ text }) => text).join('\n')))
      : null;
  const podCount = pods.length - read.templates.length;
  const summary = {
    nodes,
    pods,
    podCount,
    release: versionOf(releaseIn(read)),
    problems: read.problems,
  };
  tell({ progress: null, ...(line === null ? { summary } : { line }) });
}

/** null = something else was asked meanwhile. The thread is never ended: without a network no other would come. */
async function inSlices<T>(
  work: Work<T>,
  isWanted: () => boolean,
  onPause?: (done: number) => void,
): Promise<T | null> {
  for (let end = 0; isWanted(); ) {
    const step = work.next();
    if (step.done) return step.value;
    if (performance.now() < end) continue;
    onPause?.(step.value);
    await breath();
    end = performance.now() + SLICE_MILLIS;
  }
  return null;
}

function breath(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 0));
}
