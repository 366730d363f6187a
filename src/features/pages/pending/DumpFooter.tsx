/** The footer of the Pending tool while a dump is loaded. */

import { useState } from 'react';
import { FileButton } from '../../../components/FileButton';
import { Modal } from '../../../components/Modal';
import { Select } from '../../../components/Select';
import type { DumpScenarioResult } from '../../../explain/pending/dumpScenario';
import { lazyImport } from '../../../hooks/lazyModule';
import { formatLink } from '../../../protocols/link/link';
import { CURRENT_VERSIONS, formatReleaseVersion } from '../../../sim/kube/api/release';
import type { DumpSummary } from './dumpWorker';
import { usePendingStore } from './pendingStore';
import { usePendingTexts } from './texts';

const loadScenarioReader = lazyImport(() => import('../../../scenario/read/readDocument'));

/**
 * One release for each set of the scheduler's rules and messages. The reason for taints changed
 * within 1.34.
 */
const RELEASES = [
  ...CURRENT_VERSIONS.map(formatReleaseVersion).reverse(),
  'v1.34.1',
  ...Array.from({ length: 16 }, (_, i) => `v1.${33 - i}.0`),
];

/** Shows the dump's source, the Kubernetes release whose rules apply, and further actions. */
export function DumpFooter({ summary }: { readonly summary: DumpSummary }) {
  const { labels } = usePendingTexts();
  const { files, selectedPodKey, release, scenarioResult, read, selectPod, clear } =
    usePendingStore();
  const [isConfirming, setConfirming] = useState(false);
  return (
    <>
      <p>
        <span>{files.map(({ name }) => name || labels.pasted).join(', ')}</span>:{' '}
        {labels.contents(summary.nodes, summary.podCount)} {labels.privacyNote}
      </p>
      <Select
        className="btn"
        aria-label={labels.release}
        title={labels.release}
        value={release}
        options={[...new Set([summary.release, ...RELEASES])]}
        onChange={(version) => selectPod(selectedPodKey, version)}
      />
      <FileButton
        label={labels.add}
        multiple
        onChosen={(addedFiles) => read([...files, ...addedFiles])}
      />
      <button type="button" className="btn" onClick={clear}>
        {labels.startOver}
      </button>
      {selectedPodKey !== '' && summary.nodes > 0 && (
        <button
          type="button"
          className="btn primary"
          aria-haspopup="dialog"
          onClick={() => setConfirming(true)}
        >
          {labels.explore}
        </button>
      )}
      {isConfirming && scenarioResult && (
        <Modal className="wp-dialog" label={labels.explore} onClose={() => setConfirming(false)}>
          {(close) => <ExploreConfirmation runnable={scenarioResult} onClose={close} />}
        </Modal>
      )}
    </>
  );
}

/** Asks for confirmation before any of the dump is put into the URL. */
function ExploreConfirmation({
  runnable,
  onClose,
}: {
  readonly runnable: DumpScenarioResult;
  readonly onClose: () => void;
}) {
  const { labels } = usePendingTexts();
  const [errorMessage, setErrorMessage] = useState('');
  async function open(document: object): Promise<void> {
    const parsed = (await loadScenarioReader()).readDocument(document);
    if ('scenario' in parsed)
      window.location.hash = await formatLink({ route: { kind: 'custom', document }, view: {} });
    else setErrorMessage(parsed.findings.map(({ message }) => message).join('; '));
  }
  return (
    <>
      <h2>{labels.explore}</h2>
      {'document' in runnable ? (
        <>
          <p>
            {labels.runScopeNote}{' '}
            {runnable.renamedCount > 0 && labels.renamed(runnable.renamedCount)}
          </p>
          <p>{labels.urlPrivacyNote}</p>
        </>
      ) : (
        <p>
          {labels.tooLarge(runnable.tooLarge.nodes, runnable.tooLarge.objects, runnable.maxSize)}
        </p>
      )}
      {errorMessage !== '' && (
        <p role="alert">
          {labels.cannotRun} <span lang="en">{errorMessage}</span>
        </p>
      )}
      <p className="wp-buttons">
        <button type="button" className="btn" onClick={onClose}>
          {labels.close}
        </button>
        {'document' in runnable && (
          <button
            type="button"
            className="btn primary"
            data-first-focus=""
            onClick={() => open(runnable.document).catch((error) => setErrorMessage(String(error)))}
          >
            {labels.open}
          </button>
        )}
      </p>
    </>
  );
}
