/**
 * Validates manifests against the current cluster: they are parsed in a worker and dry-run by the
 * player.
 *
 * The dry run uses a copy of the world, because `dryRun=All` would reject a pod whose namespace an
 * earlier document creates.
 */

import { useEffect, useState } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { ManifestDocument, ManifestFile } from '../../../scenario/read/manifestDocuments';
import type {
  DryRunOutcome,
  DryRunRequest,
  DryRunResult,
} from '../../../sim/cluster/inspection/kubectl/editorQueries';
import { createSpareWorker } from '../../../worker/client/spareWorker';
import type { Player } from '../../../worker/protocol/types';
import { getManifestFindings, type ManifestFinding } from './documents';
import type { ParserMessage } from './manifestWorker';

const parserWorkers = createSpareWorker(
  () =>
    new Worker(new URL('./manifestWorker.ts', import.meta.url), {
      type: 'module',
      name: 'orrery-manifests',
    }),
);

function parseInWorker(
  texts: readonly ManifestFile[],
  signal: AbortSignal,
  onProgress: (done: number) => void,
): Promise<readonly ManifestDocument[]> {
  const worker = parserWorkers.take();
  return new Promise((resolve, reject) => {
    function abort(reason: string): void {
      worker.terminate();
      reject(new Error(reason));
    }
    const cancel = () => abort('');
    signal.addEventListener('abort', cancel);
    worker.onerror = (event) => {
      event.preventDefault();
      abort(event.message ?? '');
    };
    worker.onmessage = ({ data }: MessageEvent<ParserMessage>) => {
      if (typeof data === 'number') return onProgress(data);
      signal.removeEventListener('abort', cancel);
      parserWorkers.keep(worker);
      resolve(data);
    };
    worker.postMessage(texts.map(({ name, text }) => ({ name, text })));
  });
}

let lastTicket = 0;

/**
 * Runs in slices, so that the player's worker stays responsive and the dry run stops when polling
 * stops.
 */
export async function runDryRun(
  query: Player['query'],
  action: NonNullable<DryRunRequest['action']>,
  signal: AbortSignal,
  onProgress: (done: number) => void = () => {},
): Promise<Exclude<DryRunResult, { state: 'going' }>> {
  lastTicket += 1;
  const ticket = lastTicket;
  let result = await query('dryRun', { ticket, action });
  while (result.state === 'going') {
    signal.throwIfAborted();
    onProgress(result.done);
    result = await query('dryRun', { ticket });
  }
  signal.throwIfAborted();
  return result;
}

export interface DryRunReport {
  readonly files: readonly ManifestFile[];
  readonly docs: readonly ManifestDocument[];
  readonly findings: readonly ManifestFinding[];
  /** The documents without errors, each with kubectl's output. */
  readonly accepted: ReadonlyMap<ManifestDocument, DryRunOutcome | undefined>;
  readonly durationMicros: number;
  /** Why the cluster did not respond ('' if it timed out), or null if it did. */
  readonly noResponseReason: string | null;
}

export interface DryRunProgress {
  readonly stage: 'reading' | 'asking';
  readonly done: number;
  /** 0 if unknown. */
  readonly total: number;
}

/** Time after the last keystroke before validating. */
const DEBOUNCE_MS = 300;

/**
 * `line` is the `kubectl edit` command that receives the single text; without it the texts are
 * applied. A verdict is kept until the next one arrives.
 */
export function useDryRun(
  texts: readonly ManifestFile[],
  line: string | undefined,
  isEnabled: boolean,
) {
  const { session } = useOrrery();
  const runId = useOrreryState((state) => state.runId);
  const eventCount = useOrreryState(({ instant }) => instant.eventCount);
  const [report, setReport] = useState<DryRunReport | null>(null);
  const [progress, setProgress] = useState<DryRunProgress | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the response depends on the cursor
  useEffect(() => {
    if (!isEnabled) return;
    const controller = new AbortController();
    const { signal } = controller;
    setProgress({ stage: 'reading', done: 0, total: 0 });
    async function validate(): Promise<DryRunReport> {
      const docs = await parseInWorker(texts, signal, (done) =>
        setProgress({ stage: 'reading', done, total: 0 }),
      );
      const parsedDocs = docs.filter(({ manifest }) => manifest !== null);
      const onProgress = (done: number) =>
        setProgress({ stage: 'asking', done, total: parsedDocs.length });
      const action =
        line === undefined
          ? ({
              do: 'apply',
              objects: parsedDocs.flatMap(({ manifest }) => (manifest ? [manifest] : [])),
            } as const)
          : ({ do: 'kubectl', command: line, stdin: texts[0]?.text ?? '' } as const);
      const shouldDryRun =
        parsedDocs.length > 0 && (line === undefined || parsedDocs.length === docs.length);
      const result = shouldDryRun
        ? await runDryRun(session.query, action, signal, onProgress)
        : null;
      const outcomes = new Map(
        parsedDocs.map((doc, i) => [
          doc,
          result?.state === 'over' ? result.outcomes[i] : undefined,
        ]),
      );
      const findings = docs.flatMap((doc) => getManifestFindings(doc, outcomes.get(doc)));
      // An edit is saved completely or not at all.
      const isRejected = line !== undefined && findings.some(({ isWarning }) => !isWarning);
      return {
        files: texts,
        docs,
        findings,
        accepted: new Map(
          [...outcomes].filter(([, outcome]) => !isRejected && !outcome?.errors.length),
        ),
        durationMicros: result?.state === 'over' ? result.duration : 0,
        noResponseReason: result?.state === 'unanswered' ? result.reason : null,
      };
    }
    const timer = setTimeout(async () => {
      const nextReport = await validate().catch(
        (error: Error): DryRunReport => ({
          files: texts,
          docs: [],
          findings: [],
          accepted: new Map(),
          durationMicros: 0,
          noResponseReason: error.message,
        }),
      );
      if (signal.aborted) return;
      setReport(nextReport);
      setProgress(null);
    }, DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
      setProgress(null);
    };
  }, [session, texts, line, isEnabled, runId, eventCount]);
  return { report, progress };
}
