/** Runs an export, and shows its progress. */

import './exportList.css';
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { saveFile } from '../../../components/saveFile';
import { useOrreryState } from '../../../hooks/useOrrery';
import { shareTexts } from '../../tools/share/texts';
import type { FileExporter } from './exportTargets';
import { exportTexts } from './texts';

const MIME_TYPES: Readonly<Record<string, string>> = {
  svg: 'image/svg+xml',
  png: 'image/png',
  csv: 'text/csv',
  json: 'application/json',
  jsonl: 'application/jsonl',
  html: 'text/html',
  yaml: 'application/yaml',
  md: 'text/markdown',
  mmd: 'text/plain',
  webm: 'video/webm',
  mp4: 'video/mp4',
  gif: 'image/gif',
};

const FORMAT_NAMES: Readonly<Record<string, string>> = {
  webm: 'WebM',
  md: 'Markdown',
  mmd: 'Mermaid',
};

export function formatExtension(extension: string): string {
  return FORMAT_NAMES[extension] ?? extension.toUpperCase();
}

/** Exports one file at a time. Unmounting cancels the export. */
export function useExportJob(pixelRatio: number) {
  const lang = useOrreryState(({ view }) => view.lang);
  const [progress, setProgress] = useState<{ readonly share?: number } | null>(null);
  const [status, setStatus] = useState('');
  const controller = useRef<AbortController | null>(null);
  useEffect(() => () => controller.current?.abort(), []);

  async function startExport(
    name: string,
    extension: string,
    exporter: FileExporter,
  ): Promise<void> {
    if (progress !== null) return;
    controller.current?.abort();
    controller.current = new AbortController();
    const listSignal = controller.current.signal;
    const jobController = new AbortController();
    const { signal } = jobController;
    // Cancel takes effect immediately, even while waiting for the run or the network.
    const cancelled = new Promise<never>((_, reject) =>
      listSignal.addEventListener('abort', () => reject(listSignal.reason)),
    );
    const reportProgress = (done: number, total: number) =>
      signal.aborted || setProgress({ share: done / total });
    const trigger = document.activeElement;
    setProgress({});
    setStatus(exportTexts[lang].exporting(name));
    try {
      const file = await Promise.race([
        exporter({ signal, reportProgress, pixelRatio, listSignal }),
        cancelled,
      ]);
      if (file !== null) saveFile(name, file, MIME_TYPES[extension] ?? '');
      setStatus(file === null ? exportTexts[lang].printed : shareTexts[lang].saved(name));
    } catch (error) {
      const reason = error instanceof Error ? error.message : '';
      setStatus(
        listSignal.aborted
          ? exportTexts[lang].cancelled
          : `${shareTexts[lang].fileFailed} ${reason}`,
      );
    }
    jobController.abort();
    // The focused Cancel button is about to disappear.
    if (document.activeElement?.closest('.export-progress') && trigger instanceof HTMLElement)
      trigger.focus();
    setProgress(null);
  }
  return { progress, status, startExport, cancel: () => controller.current?.abort() };
}

export function ExportProgress({
  job,
}: {
  readonly job: ReturnType<typeof useExportJob>;
}): ReactElement {
  const { status, progress, cancel } = job;
  const labels = exportTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <div className="export-progress">
      <p className="hint-text" role="status">
        {status}
      </p>
      {progress !== null && (
        <>
          <progress aria-label={status} value={progress.share} />
          <button type="button" className="btn" onClick={cancel}>
            {labels.cancel}
          </button>
        </>
      )}
    </div>
  );
}
