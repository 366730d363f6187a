import '../gallery/home.css';
import './builder.css';
import { useDeferredValue, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { formatLink, type LinkView } from '../../link/link';
import type { Problem } from '../../scenario/types';
import { parseScenario, placeFindings } from '../../scenario/yaml';
import { BUILDER, NEW_LESSON } from '../../store/place';
import type { CatalogueEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import CodeEditor, { type CodeHandle } from '../../ui/CodeEditor';
import { Menu } from '../../ui/Menu';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { useCopy } from '../../ui/useCopy';
import { BarEnd } from '../gallery/HomeBar';
import { isManifests } from '../manifests/documents';
import { Notice } from '../notices/Notice';
import { fileWith } from '../sharing/runAsFile';
import { reachOf } from '../sharing/sharedLink';
import { Beside, LessonBox } from './Beside';
import { useBuilderWords } from './builderTexts';
import { ClusterForm } from './ClusterForm';
import { ClusterSketch } from './ClusterSketch';
import {
  addManifests,
  adopt,
  adoptText,
  begin,
  type Draft,
  followRun,
  keep,
  keepBeside,
  openDraft,
  readShelf,
  remove,
  rename,
  restore,
  resume,
  useDrafts,
} from './drafts';
import { type Change, rewritten, stepAt, writtenIn } from './draftText';
import { usePreview } from './preview';

/** By its line, so that it is known also while the text is broken. */
const LESSON = /^(?:\s*"lesson"|lesson)\s*:/m;

/** A scenario of one's own: its text, and beside it its running lesson or its cluster's form. */
export default function BuilderPage() {
  const words = useBuilderWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const isReady = useArrivals();
  const open = useDrafts((shelf) => shelf.open);
  const hasLesson = LESSON.test(open.text);
  return (
    <div className="page home bd">
      <header className="home-bar">
        <a className="quiet" href="#/">
          <span aria-hidden="true">◂&nbsp;</span>
          {words.home}
        </a>
        <h1>{(hasLesson ? NEW_LESSON : BUILDER).title[lang]}</h1>
        <BarEnd />
      </header>
      <Notice />
      {isReady && <Desk draft={open} hasLesson={hasLesson} />}
    </div>
  );
}

/** Opens the last draft, or what a fork or a link has brought. */
function useArrivals(): boolean {
  const { store } = useOrrery();
  const { blank, template } = useBuilderWords();
  const handed = useOrreryState(({ view }) => view.handed);
  const [isReady, setReady] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another language opens no other draft
  useLayoutEffect(() => {
    resume(blank);
    setReady(true);
    // A page in the back/forward cache hears nothing of other tabs.
    const news = ['storage', 'pageshow'];
    for (const type of news) window.addEventListener(type, readShelf);
    return () => {
      for (const type of news) window.removeEventListener(type, readShelf);
    };
  }, []);
  useLayoutEffect(() => {
    if (handed === null) return;
    changeView(store, { handed: null });
    if (handed.files !== undefined) return void addManifests(handed.files);
    adoptText(handed.text || template);
    // Else a reload would bring the link's text again, in place of what has become of it.
    if (window.location.hash !== BUILDER.link) window.location.replace(BUILDER.link);
  }, [handed, store, template]);
  return isReady;
}

/** By draft: cursor and undo outlive a run, and never reach into another draft. */
const memories = new Map<string, object>();
const NO_PROBLEMS: readonly Problem[] = [];

function Desk({ draft, hasLesson }: { readonly draft: Draft; readonly hasLesson: boolean }) {
  const { store, session, address } = useOrrery();
  const words = useBuilderWords();
  const { name, text } = draft;
  const turn = useDrafts((shelf) => shelf.turn);
  const editor = useRef<CodeHandle>(null);
  const [refused, setRefused] = useState<Draft | null>(null);
  const written = useMemo(() => writtenIn(text), [text]);
  // Typing does not wait for the whole scenario to be judged.
  const judged = useDeferredValue(draft);
  const parsed = useMemo(() => parseScenario(judged.text), [judged.text]);
  const problems = 'problems' in parsed ? parsed.problems : NO_PROBLEMS;
  const good = useLastGood(judged.name, 'scenario' in parsed ? parsed : null);
  const scenario = good?.scenario ?? null;
  const { preview, doubts, answers, isTrying } = usePreview(turn, good, (view) => void run(view));
  const isGood = problems.length === 0;
  const marks = useMemo(
    () =>
      (isGood ? placeFindings(judged.text, doubts) : problems)
        .map((one) => ({ ...one, message: `${one.message}; ${one.remedy}`, isWarning: isGood }))
        .sort((a, b) => a.line - b.line),
    [isGood, judged.text, doubts, problems],
  );
  const notes = useMemo(
    () =>
      placeFindings(judged.text, isGood ? answers : []).map((one) => ({
        ...one,
        message: words.answer(one.message),
      })),
    [isGood, judged.text, answers, words],
  );
  const lastWritten = useLastGood(name, written);
  const memory = memories.get(name) ?? {};
  memories.set(name, memory);

  function change(...changes: Change[]): void {
    const next = rewritten(useDrafts.getState().open.text, changes);
    if (next === null) setRefused(draft);
    else keep({ name, text: next });
  }

  /** A new entry of the history, so that Back returns here. */
  async function run(view: LinkView = {}): Promise<void> {
    const { text: source } = useDrafts.getState().open;
    const now = parseScenario(source);
    if ('problems' in now)
      return editor.current?.goTo(now.problems[0]?.line ?? 1, now.problems[0]?.column);
    keep({ name, text: source });
    changeView(store, { source, built: source });
    followRun(store, source);
    window.location.hash = await formatLink({
      route: { kind: 'custom', document: now.document },
      view,
    });
    // At its first instant a cluster has nothing to show.
    await address.arrived();
    if (now.scenario.lesson.length === 0 && !store.getState().view.reducedMotion) session.play();
  }

  return (
    <main id="stage" tabIndex={-1}>
      <DraftBar draft={draft} onRun={() => void run()} />
      <DoneInRun draft={draft} />
      <div className={hasLesson ? 'bd-sides with-lesson' : 'bd-sides'}>
        <Beside
          turn={turn}
          hasLesson={hasLesson}
          lesson={<LessonBox preview={preview} scenario={scenario} />}
          isOld={problems.length > 0 && scenario !== null}
          cluster={
            <div className="bd-left">
              <div className="bd-scroll">
                <ClusterForm
                  key={turn}
                  written={lastWritten ?? {}}
                  isLocked={written === null}
                  problems={written === null ? NO_PROBLEMS : problems}
                  onChange={change}
                />
              </div>
              <ClusterSketch scenario={scenario} isOld={problems.length > 0} />
            </div>
          }
        />
        <section className="bd-right" aria-label={words.text}>
          <header>
            <h2>{words.text}</h2>
            <ManifestsMenu />
            <button type="button" className="quiet" onClick={() => editor.current?.undo()}>
              {words.undo}
            </button>
            <button type="button" className="quiet" onClick={() => editor.current?.redo()}>
              {words.redo}
            </button>
          </header>
          <CodeEditor
            ref={editor}
            value={text}
            label={words.text}
            problems={marks}
            memory={memory}
            onChange={(typed) => keep({ name, text: typed })}
            onCursor={(typed, at) => preview?.goTo(stepAt(typed, at))}
            onSubmit={() => void run()}
          />
          <div className="bd-problems">
            <p role="status">
              {!isGood && <b>{words.problems(problems.length)}</b>}
              {isGood && marks.length > 0 && <strong>{words.doubts(marks.length)}</strong>}
              {isGood && marks.length === 0 && (isTrying ? words.trying : words.fine)}{' '}
              {written === null && !hasLesson && words.broken}{' '}
              {refused === draft && <b>{words.inTheWay}</b>}
            </p>
            <ul>
              {[...marks, ...notes].map(({ line, column, message }, i) => (
                <li key={`${line} ${column} ${message}`}>
                  <button
                    type="button"
                    className="link"
                    onClick={() => editor.current?.goTo(line, column)}
                  >
                    {words.line(line)}
                  </button>
                  {i < marks.length ? (
                    <span lang="en">{message}</span>
                  ) : (
                    <span className="look">{message}</span>
                  )}
                </li>
              ))}
            </ul>
          </div>
        </section>
      </div>
    </main>
  );
}

/** Whoever comes back from the draft's run has done things there that the draft does not have. */
function DoneInRun({ draft }: { readonly draft: Draft }) {
  const words = useBuilderWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const ran = useDrafts((shelf) => shelf.ran);
  if (ran?.text !== draft.text || ran.input.actions.length === 0) return null;
  const { input } = ran;
  const take = async () => keep({ ...draft, text: await fileWith(draft.text, input, lang) });
  return (
    <p className="bd-note" role="status">
      {words.doneInRun(input.actions.length)}{' '}
      <button type="button" className="link" onClick={() => void take()}>
        {words.keepDone}
      </button>
    </p>
  );
}

/** The newest value of this draft that was not null. */
function useLastGood<T>(name: string, value: T | null): T | null {
  const [last, setLast] = useState({ name, value });
  if (last.name !== name || (value !== null && value !== last.value)) setLast({ name, value });
  return value ?? (last.name === name ? last.value : null);
}

/** As much as the reader of scenarios takes. */
const MOST_BYTES = 2 * 1024 * 1024;

/** Which draft it is, whether it is safe, and the ways out of the page. */
function DraftBar({ draft, onRun }: { readonly draft: Draft; readonly onRun: () => void }) {
  const { address } = useOrrery();
  const words = useBuilderWords();
  const { all, unsaved, deleted, passed } = useDrafts();
  const [copied, copy] = useCopy();
  const [link, setLink] = useState({ of: '', url: '' });
  const [unread, setUnread] = useState('');
  const url = link.of === draft.text ? link.url : '';
  const reach = reachOf(url.length);
  const [isByHand, setByHand] = useState(false);
  useEffect(() => {
    if (copied !== 'idle') setByHand(copied === 'failed');
  }, [copied]);

  async function copyLink(): Promise<void> {
    const { text } = draft;
    const made = await address.urlOf({ route: { kind: 'build', text }, view: {} });
    setLink({ of: text, url: made });
    if (reachOf(made.length) !== 'fileOnly') copy(made);
  }

  async function openFile(file: File): Promise<void> {
    const text = file.size > MOST_BYTES ? null : await file.text().catch(() => null);
    const isText = text !== null && !text.includes('\0');
    setUnread(isText ? '' : file.name);
    if (isText && isManifests(text)) await addManifests([file]);
    else if (isText) adopt({ name: file.name.replace(/(?<=.)\.\w+$/, ''), text });
  }

  return (
    <>
      <div className="bd-bar">
        <label className="bd-name">
          <span className="unseen">{words.draft}</span>
          <input
            key={draft.name}
            type="text"
            maxLength={63}
            spellCheck={false}
            defaultValue={draft.name}
            onBlur={({ target }) => {
              rename(target.value.trim());
              target.value = draft.name;
            }}
            onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
          />
        </label>
        <DraftMenu draft={draft} onFile={(file) => void openFile(file)} />
        <p className="look" role="status">
          {!unsaved.includes(draft.name) && (all.has(draft.name) ? words.saved : words.untouched)}
          {deleted !== null && (
            <>
              {' · '}
              {words.deleted(deleted.name)}{' '}
              <button type="button" className="link" onClick={restore}>
                {words.restore}
              </button>
            </>
          )}
        </p>
        <button
          type="button"
          className="btn"
          onClick={() => save(`${draft.name}.yaml`, draft.text, 'application/yaml')}
        >
          {words.download}
        </button>
        <button type="button" className="btn" aria-live="polite" onClick={() => void copyLink()}>
          {copied === 'copied' ? words.copied : words.copyLink}
        </button>
        <button type="button" className="btn primary" onClick={onRun}>
          {words.run}
        </button>
      </div>
      {passed.length > 0 && (
        <p className="bd-note" role="status">
          {words.passed(passed.slice(0, 5).join(', '))}
        </p>
      )}
      <div className="bd-alerts" role="alert">
        {unsaved.length > 0 && <p>{words.unsaved(unsaved.join(', '))}</p>}
        {unread !== '' && <p>{words.unreadable(unread)}</p>}
        {reach !== 'everywhere' && <p>{reach === 'fileOnly' ? words.tooLong : words.longLink}</p>}
        {isByHand && url !== '' && (
          <p>
            {words.failed}
            <input
              readOnly
              className="mono"
              aria-label={words.link}
              value={url}
              onFocus={({ target }) => target.select()}
            />
          </p>
        )}
      </div>
    </>
  );
}

function ManifestsMenu() {
  const words = useBuilderWords();
  const [isOpen, setOpen] = useState(false);
  function choose(isFolder: boolean): void {
    const chooser = Object.assign(document.createElement('input'), {
      type: 'file',
      multiple: true,
      accept: '.yaml,.yml,.json',
      webkitdirectory: isFolder,
      onchange: () => void addManifests([...(chooser.files ?? [])]),
    }) as HTMLInputElement;
    chooser.click();
    setOpen(false);
  }
  return (
    <Menu label={words.addManifests} title={words.manifestsAre} isOpen={isOpen} onOpen={setOpen}>
      <div className="menu-list">
        <button type="button" onClick={() => choose(false)}>
          {words.files}
        </button>
        <button type="button" onClick={() => choose(true)}>
          {words.folder}
        </button>
      </div>
    </Menu>
  );
}

/** A shipped scenario as a new draft. */
function StartFrom({ onChosen }: { readonly onChosen: () => void }) {
  const { library } = useOrrery();
  const words = useBuilderWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const [entries, setEntries] = useState<readonly CatalogueEntry[]>([]);
  useEffect(() => void library.list().then(setEntries), [library]);
  async function fork(name: string): Promise<void> {
    const text = await library.text(name);
    if (text !== null) adopt({ name, text });
    onChosen();
  }
  return (
    <select
      aria-label={words.startFrom}
      value=""
      onChange={({ target }) => void fork(target.value)}
    >
      <option value="" disabled>
        {words.startFrom}
      </option>
      {entries.map(({ id, title }) => (
        <option key={id} value={id}>
          {title[lang]}
        </option>
      ))}
    </select>
  );
}

function DraftMenu({
  draft,
  onFile,
}: {
  readonly draft: Draft;
  readonly onFile: (file: File) => void;
}) {
  const words = useBuilderWords();
  const all = useDrafts((shelf) => shelf.all);
  const [isOpen, setOpen] = useState(false);
  const chooser = useRef<HTMLInputElement>(null);
  const item = (text: string, act: () => void, isPressed?: boolean) => (
    <button
      key={text}
      type="button"
      aria-pressed={isPressed}
      onClick={({ currentTarget }) => {
        currentTarget.closest('details')?.querySelector('summary')?.focus();
        setOpen(false);
        act();
      }}
    >
      {text}
    </button>
  );
  return (
    <>
      <Menu label={words.drafts} title={words.draftsAre} isOpen={isOpen} onOpen={setOpen}>
        {all.size > 0 && (
          <div className="menu-list">
            {[...all.keys()]
              .sort()
              .map((name) => item(name, () => openDraft(name), name === draft.name))}
          </div>
        )}
        <div className="menu-list">
          {item(words.newDraft, () => begin(words.blank))}
          {item(words.newLesson, () => keepBeside({ name: 'my-lesson', text: words.template }))}
          <StartFrom onChosen={() => setOpen(false)} />
          {item(words.duplicate, () => keepBeside(draft))}
          {item(words.openFile, () => chooser.current?.click())}
          {all.has(draft.name) && item(words.remove, () => remove(words.blank))}
        </div>
      </Menu>
      <input
        ref={chooser}
        hidden
        type="file"
        accept=".yaml,.yml,.json,.txt"
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) onFile(file);
          // The same file may be chosen again after it was changed.
          target.value = '';
        }}
      />
    </>
  );
}
