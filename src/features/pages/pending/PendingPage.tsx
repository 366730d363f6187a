import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import './pending.css';
import { useEffect, useRef, useState } from 'react';
import { FileButton } from '../../../components/FileButton';
import {
  formatDiagnosisHeadline,
  SHORT_DUMP_COMMAND,
} from '../../../explain/pending/describeDiagnosis';
import { createExampleDump, EXAMPLE_FAILED_MESSAGE } from '../../../explain/pending/exampleDump';
import { formatPasteHeadline } from '../../../explain/pending/paste/describePaste';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { formatMegabytes, MAX_DUMP_BYTES } from '../../../sim/kube/config/inputLimits';
import { PENDING_PAGE } from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { DumpFooter } from './DumpFooter';
import { DumpView } from './DumpView';
import { PasteView } from './PasteView';
import { usePendingStore } from './pendingStore';
import { CopyableLines, Problems } from './pendingWidgets';
import { usePendingTexts } from './texts';

/**
 * The "Why is my pod Pending?" tool: runs the simulated scheduler on a dump of the user's cluster,
 * or explains pasted events.
 */
export default function PendingPage() {
  const { lang, labels } = usePendingTexts();
  const { progress, answer, summary, failure, refusedBytes, files, read, clear } =
    usePendingStore();
  const dump = summary !== null && summary.pods.length > 0 ? summary : null;
  const mode = progress !== null ? 'reading' : answer ? 'line' : dump ? 'dump' : 'empty';
  const [headline, emphasis] = useHeadline();
  const main = useRef<HTMLElement>(null);
  usePastedInput();
  // The focused element was removed with the previous view.
  useEffect(() => {
    window.scrollTo(0, 0);
    main.current?.parentElement?.scrollTo(0, 0);
    const field = mode === 'empty' ? main.current?.querySelector('textarea') : null;
    (field ?? main.current)?.focus({ preventScroll: true });
  }, [mode]);
  return (
    <div className="page home wp" data-shown={mode}>
      <Header title={PENDING_PAGE.title[lang]} />
      <Notice />
      <main id="stage" tabIndex={-1} ref={main}>
        <div className="home-headline">
          <p role="status">
            {headline} <b>{emphasis}</b>
          </p>
        </div>
        <div className="wp-body">
          {failure !== '' && (
            <p role="alert" className="wp-problems">
              {labels.failed} <span lang="en">{failure}</span>
            </p>
          )}
          <Problems problems={(summary ?? answer)?.problems ?? []} />
          {refusedBytes !== null && (
            <p role="alert" className="wp-problems">
              {labels.dumpTooLarge(formatMegabytes(refusedBytes), formatMegabytes(MAX_DUMP_BYTES))}
            </p>
          )}
          {mode === 'empty' && <InputPrompt />}
          {answer && <PasteView answer={answer} />}
          {dump && <DumpView summary={dump} />}
          {progress !== null && (
            <div className="wp-reading">
              <progress value={progress} aria-label={labels.reading} />
              <span>{Math.floor(100 * progress)} %</span>
              <button type="button" className="btn" onClick={clear}>
                {labels.cancel}
              </button>
            </div>
          )}
        </div>
      </main>
      <footer className="wp-foot">
        {dump ? (
          <DumpFooter summary={dump} />
        ) : (
          <>
            {answer && <AnotherMessageInput />}
            <p>
              {labels.privacyNote} {!answer && labels.offline}
            </p>
            {answer && (
              <button type="button" className="btn" onClick={clear}>
                {labels.startOver}
              </button>
            )}
            {answer ? (
              <FileButton
                label={labels.add}
                multiple
                onChosen={(added) => read([...files, ...added])}
              />
            ) : (
              <FileButton label={labels.choose} multiple onChosen={read} />
            )}
          </>
        )}
      </footer>
    </div>
  );
}

function useHeadline(): readonly string[] {
  const { lang, labels } = usePendingTexts();
  const { progress, answer, summary, diagnosis, replicas, selectedPodKey } = usePendingStore();
  if (progress !== null) return [labels.reading];
  if (answer !== null) return formatPasteHeadline(answer, lang);
  if (summary === null) return labels.intro;
  if (summary.pods.length === 0)
    return summary.hasBrokenManifest ? labels.noPodRead : labels.nothingFound;
  if (diagnosis !== null) return formatDiagnosisHeadline(diagnosis, replicas, lang);
  if (selectedPodKey !== '') return [labels.checkingNodes];
  const placedCount = summary.pods.filter(({ state }) => state === 'placed').length;
  return [
    placedCount > 0 && placedCount === summary.podCount
      ? labels.allPlaced(placedCount)
      : labels.noPendingPods,
    labels.pickAny,
  ];
}

/** Longer text is never put in a field, because laying out megabytes would freeze the page. */
const MAX_FIELD_CHARS = 20_000;

/**
 * Handles drops and pastes on the document, before the window's handler can treat them as a
 * scenario.
 */
function usePastedInput(): void {
  const { store } = useOrrery();
  const { read, paste } = usePendingStore();
  const incoming = useOrreryState(({ view }) => view.handed);
  useEffect(() => {
    if (incoming === null) return;
    changeView(store, { handed: null });
    if (incoming.largeFile === undefined) paste(incoming.text, incoming.name);
    else read([incoming.largeFile]);
  }, [incoming, paste, read, store]);
  useEffect(() => {
    const onPasteOrDrop = (event: ClipboardEvent | DragEvent) => {
      const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer;
      const { target } = event;
      if (data === null || (target instanceof Element && target.closest('dialog'))) return;
      const [files, text] = [[...data.files], data.getData('text/plain')];
      const isEditing =
        (target instanceof HTMLInputElement && target.type === 'search') ||
        (target instanceof HTMLTextAreaElement && target.value !== '');
      if (
        files.length === 0 &&
        (text.trim() === '' || (isEditing && text.length < MAX_FIELD_CHARS))
      )
        return;
      event.preventDefault();
      if (files.length > 0) read(files);
      else paste(text);
    };
    document.addEventListener('paste', onPasteOrDrop);
    document.addEventListener('drop', onPasteOrDrop);
    return () => {
      document.removeEventListener('paste', onPasteOrDrop);
      document.removeEventListener('drop', onPasteOrDrop);
    };
  }, [read, paste]);
}

function InputPrompt() {
  const { labels } = usePendingTexts();
  const { paste, files } = usePendingStore();
  const [text, setText] = useState('');
  // Put unparsable input back into the field, so that it can be corrected.
  useEffect(() => {
    const [file] = files;
    if (file?.name === '' && file.size < MAX_FIELD_CHARS) void file.text().then(setText);
  }, [files]);
  const renderOption = ([title, about]: readonly string[]) => (
    <>
      <h3>{title}</h3>
      <p>{about}</p>
    </>
  );
  return (
    <div className="wp-empty">
      <div className="wp-field">
        <label className="wp-head" htmlFor="wp-text">
          {labels.pasteHere}
        </label>
        <textarea
          id="wp-text"
          className="mono"
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          value={text}
          onChange={({ currentTarget }) => setText(currentTarget.value)}
        />
        {text.trim() !== '' && (
          <button type="button" className="btn primary" onClick={() => paste(text)}>
            {labels.explain}
          </button>
        )}
      </div>
      <section>
        <h2 className="wp-head">{labels.whatToPaste}</h2>
        <ul className="wp-sources">
          <li>
            {renderOption(labels.all)}
            <CopyableLines lines={[SHORT_DUMP_COMMAND]} />
          </li>
          <li>
            {renderOption(labels.message)}
            <button
              type="button"
              className="btn mono"
              title={labels.tryExampleMessage}
              onClick={() => paste(EXAMPLE_FAILED_MESSAGE)}
            >
              0/25 nodes are available: …
            </button>
          </li>
          <li>
            {renderOption(labels.example)}
            <button
              type="button"
              className="btn"
              onClick={() => paste(createExampleDump(), 'example.json')}
            >
              {labels.openExample}
            </button>
          </li>
        </ul>
      </section>
    </div>
  );
}

function AnotherMessageInput() {
  const { labels } = usePendingTexts();
  const { paste } = usePendingStore();
  return (
    <input
      className="mono"
      aria-label={labels.pasteAnother}
      placeholder={labels.pasteAnother}
      spellCheck={false}
      autoComplete="off"
      onKeyDown={({ key, currentTarget: { value } }) =>
        key === 'Enter' && value !== '' && paste(value)
      }
    />
  );
}
