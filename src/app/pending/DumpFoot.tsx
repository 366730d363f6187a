import { useState } from 'react';
import type { Runnable } from '../../explain/pending/dumpScenario';
import { formatLink } from '../../link/link';
import { later } from '../../ui/later';
import { Modal } from '../../ui/Modal';
import { useDesk } from './desk';
import { FileButton } from './deskParts';
import type { Summary } from './dumpThread';
import { useWords } from './texts';

const reader = later(() => import('../../scenario/read'));

/** One for each wording: within 1.34 the reason for taints has changed. */
const RELEASES = [
  'v1.35.0',
  'v1.34.9',
  'v1.34.1',
  ...Array.from({ length: 16 }, (_, i) => `v1.${33 - i}.0`),
];

/** Where the dump is from, whose rules judge it, and the ways on. */
export function DumpFoot({ summary }: { readonly summary: Summary }) {
  const { words } = useWords();
  const { files, picked, release, runnable, read, pick, clear } = useDesk();
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <p>
        <span>{files.map(({ name }) => name || words.pasted).join(', ')}</span>:{' '}
        {words.holds(summary.nodes, summary.podCount)} {words.private}
      </p>
      <select
        className="btn"
        aria-label={words.release}
        title={words.release}
        value={release}
        onChange={({ currentTarget }) => pick(picked, currentTarget.value)}
      >
        {[...new Set([summary.release, ...RELEASES])].map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
      <FileButton onFiles={(more) => read([...files, ...more])}>{words.add}</FileButton>
      <button type="button" className="btn" onClick={clear}>
        {words.another}
      </button>
      {picked !== '' && summary.nodes > 0 && (
        <button
          type="button"
          className="btn primary"
          aria-haspopup="dialog"
          onClick={() => setAsking(true)}
        >
          {words.explore}
        </button>
      )}
      {isAsking && runnable && (
        <Modal className="wp-dialog" label={words.explore} onClose={() => setAsking(false)}>
          {(close) => <ToExplore runnable={runnable} onClose={close} />}
        </Modal>
      )}
    </>
  );
}

/** Nothing of a dump goes into the address before its owner has read what would. */
function ToExplore({
  runnable,
  onClose,
}: {
  readonly runnable: Runnable;
  readonly onClose: () => void;
}) {
  const { words } = useWords();
  const [fault, setFault] = useState('');
  async function open(document: object): Promise<void> {
    const read = (await reader()).readDocument(document);
    if ('scenario' in read)
      window.location.hash = await formatLink({ route: { kind: 'custom', document }, view: {} });
    else setFault(read.findings.map(({ message }) => message).join('; '));
  }
  return (
    <>
      <h2>{words.explore}</h2>
      {'document' in runnable ? (
        <>
          <p>
            {words.run} {runnable.renamed > 0 && words.renamed(runnable.renamed)}
          </p>
          <p>{words.address}</p>
        </>
      ) : (
        <p>{words.tooLarge(runnable.tooLarge.nodes, runnable.tooLarge.objects, runnable.most)}</p>
      )}
      {fault !== '' && (
        <p role="alert">
          {words.unfit} <span lang="en">{fault}</span>
        </p>
      )}
      <p className="wp-buttons">
        <button type="button" className="btn" onClick={onClose}>
          {words.close}
        </button>
        {'document' in runnable && (
          <button
            type="button"
            className="btn primary"
            data-first-focus=""
            onClick={() => open(runnable.document).catch((error) => setFault(String(error)))}
          >
            {words.open}
          </button>
        )}
      </p>
    </>
  );
}
