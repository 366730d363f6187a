import '../gallery/home.css';
import './pending.css';
import { useEffect, useRef, useState } from 'react';
import { EXAMPLE_LINE, exampleDump } from '../../explain/pending/exampleDump';
import { SHORT_DUMP, sayDiagnosis, sayLine } from '../../explain/pending/pendingWords';
import { PENDING } from '../../store/place';
import { changeView } from '../../store/store';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { BarEnd } from '../gallery/HomeBar';
import { Notice } from '../notices/Notice';
import { DumpFoot } from './DumpFoot';
import { DumpView } from './DumpView';
import { useDesk } from './desk';
import { Copyable, FileButton, Problems } from './deskParts';
import { LineView } from './LineView';
import { useWords } from './texts';

/** Why is my pod Pending? Somebody's own cluster, or only its message, before the scheduler of this model. */
export default function PendingPage() {
  const { lang, words } = useWords();
  const { progress, line, summary, failure, read, clear } = useDesk();
  const dump = summary !== null && summary.pods.length > 0 ? summary : null;
  const shown = progress !== null ? 'reading' : line ? 'line' : dump ? 'dump' : 'empty';
  const [plain, point] = useHeadline();
  const main = useRef<HTMLElement>(null);
  useArrivals();
  // What had the focus has gone with the view before.
  useEffect(() => {
    window.scrollTo(0, 0);
    const field = shown === 'empty' ? main.current?.querySelector('textarea') : null;
    (field ?? main.current)?.focus({ preventScroll: true });
  }, [shown]);
  return (
    <div className="page home wp" data-shown={shown}>
      <header className="home-bar">
        <a className="quiet" href="#/">
          <i aria-hidden="true" />
          {words.home}
        </a>
        <h1>{PENDING.title[lang]}</h1>
        <BarEnd />
      </header>
      <Notice />
      <main id="stage" tabIndex={-1} ref={main}>
        <div className="home-say">
          <p role="status">
            {plain} <b>{point}</b>
          </p>
        </div>
        <div className="wp-body">
          {failure !== '' && (
            <p role="alert" className="wp-problems">
              {words.failed} <span lang="en">{failure}</span>
            </p>
          )}
          {summary && <Problems problems={summary.problems} />}
          {shown === 'empty' && <Invitation />}
          {line && <LineView line={line} />}
          {dump && <DumpView summary={dump} />}
          {progress !== null && (
            <div className="wp-reading">
              <progress value={progress} aria-label={words.reading} />
              <span>{Math.floor(100 * progress)} %</span>
              <button type="button" className="btn" onClick={clear}>
                {words.cancel}
              </button>
            </div>
          )}
        </div>
      </main>
      <footer className="wp-foot">
        {dump ? (
          <DumpFoot summary={dump} />
        ) : (
          <>
            {line && <AnotherLine />}
            <p>
              {words.private} {!line && words.offline}
            </p>
            {line && (
              <button type="button" className="btn" onClick={clear}>
                {words.another}
              </button>
            )}
            <FileButton onFiles={read}>{words.choose}</FileButton>
          </>
        )}
      </footer>
    </div>
  );
}

function useHeadline(): readonly string[] {
  const { lang, words } = useWords();
  const { progress, line, summary, diagnosis, replicas, picked } = useDesk();
  if (progress !== null) return [words.reading];
  if (line !== null) return sayLine(line, lang);
  if (summary === null) return words.invite;
  if (summary.pods.length === 0) return words.nothing;
  if (diagnosis !== null) return sayDiagnosis(diagnosis, replicas, lang);
  if (picked !== '') return [words.asking];
  const placed = summary.pods.filter(({ state }) => state === 'placed').length;
  return [
    placed > 0 && placed === summary.podCount ? words.allPlaced(placed) : words.noneWaits,
    words.pickAny,
  ];
}

/** Longer texts never enter a field: laying out megabytes would stop the page. */
const FIELD_MOST = 20_000;

/** Here what is dropped or pasted is no scenario; the window, which would take it for one, hears of it later. */
function useArrivals(): void {
  const { store } = useOrrery();
  const { read, paste } = useDesk();
  const handed = useOrreryState(({ view }) => view.handed);
  useEffect(() => {
    if (handed === null) return;
    changeView(store, { handed: null });
    paste(handed.text, handed.name);
  }, [handed, paste, store]);
  useEffect(() => {
    const take = (event: ClipboardEvent | DragEvent) => {
      const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer;
      const { target } = event;
      if (data === null || (target instanceof Element && target.closest('dialog'))) return;
      const [files, text] = [[...data.files], data.getData('text/plain')];
      const isEditing =
        (target instanceof HTMLInputElement && target.type === 'search') ||
        (target instanceof HTMLTextAreaElement && target.value !== '');
      if (files.length === 0 && (text.trim() === '' || (isEditing && text.length < FIELD_MOST)))
        return;
      event.preventDefault();
      if (files.length > 0) read(files);
      else paste(text);
    };
    document.addEventListener('paste', take);
    document.addEventListener('drop', take);
    return () => {
      document.removeEventListener('paste', take);
      document.removeEventListener('drop', take);
    };
  }, [read, paste]);
}

function Invitation() {
  const { words } = useWords();
  const { paste, files } = useDesk();
  const [text, setText] = useState('');
  // What could not be read comes back, to be put right.
  useEffect(() => {
    const [file] = files;
    if (file?.name === '' && file.size < FIELD_MOST) void file.text().then(setText);
  }, [files]);
  const way = ([title, about]: readonly string[]) => (
    <>
      <h3>{title}</h3>
      <p>{about}</p>
    </>
  );
  return (
    <div className="wp-empty">
      <div className="wp-field">
        <label className="wp-head" htmlFor="wp-text">
          {words.pasteHere}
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
            {words.explain}
          </button>
        )}
      </div>
      <section>
        <h2 className="wp-head">{words.what}</h2>
        <ul className="wp-ways">
          <li>
            {way(words.all)}
            <Copyable lines={[SHORT_DUMP]} />
          </li>
          <li>
            {way(words.message)}
            <button
              type="button"
              className="btn mono"
              title={words.tryLine}
              onClick={() => paste(EXAMPLE_LINE)}
            >
              0/25 nodes are available: …
            </button>
          </li>
          <li>
            {way(words.example)}
            <button
              type="button"
              className="btn"
              onClick={() => paste(exampleDump(), 'example.json')}
            >
              {words.openExample}
            </button>
          </li>
        </ul>
      </section>
    </div>
  );
}

function AnotherLine() {
  const { words } = useWords();
  const { paste } = useDesk();
  return (
    <input
      className="mono"
      aria-label={words.anotherLine}
      placeholder={words.anotherLine}
      spellCheck={false}
      autoComplete="off"
      onKeyDown={({ key, currentTarget: { value } }) =>
        key === 'Enter' && value !== '' && paste(value)
      }
    />
  );
}
