/** The scenario builder page. */

import { readTextFile } from '../../../components/askForEncoding';
import { LinkField } from '../../../components/LinkField';
import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import './builder.css';
import { useDeferredValue, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { Menu } from '../../../components/Menu';
import { saveFile } from '../../../components/saveFile';
import YamlEditor, { type YamlEditorHandle } from '../../../components/YamlEditor';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useCatalogEntries } from '../../../hooks/useCatalogEntries';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { formatLink, type LinkViewState } from '../../../protocols/link/link';
import type { Problem } from '../../../scenario/format/types';
import { withAppOpening } from '../../../scenario/own-app/appScenario';
import { findCutSentences } from '../../../scenario/read/cutSentences';
import { locateFindings, parseScenario } from '../../../scenario/read/yaml';
import { MAX_SCENARIO_BYTES } from '../../../sim/kube/config/inputLimits';
import { BUILDER_PAGE, NEW_LESSON_PAGE } from '../../../store/appLocation';
import { subscribeToStorage } from '../../../store/storage/storage';
import { changeView } from '../../../store/store';
import { canPickFolder } from '../../session/files/folderPicker';
import { getLinkReach } from '../../session/links/sharedLink';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { isManifestText } from '../../tools/manifests/documents';
import { addRunToSource } from '../../tools/share/runAsFile';
import { useBuilderTexts } from './builderTexts';
import { ClusterForm } from './ClusterForm';
import {
  addManifests,
  createBlankDraft,
  type Draft,
  deleteOpenDraft,
  importDraft,
  importDraftText,
  openDraft,
  reloadDrafts,
  renameDraft,
  restoreDeletedDraft,
  resumeLastDraft,
  saveDraft,
  saveDraftCopy,
  trackDraftRun,
  useDrafts,
} from './drafts';
import { applyDraftChanges, type DraftChange, findStepAtOffset, parseDraft } from './draftText';
import { getLabTemplate } from './labTemplate';
import { usePreview } from './preview';
import { LessonBox, SidePane } from './SidePane';
import { useFieldHints } from './useFieldHints';

/** Detects a lesson by its top-level key, which works even while the YAML is invalid. */
const LESSON_KEY_PATTERN = /^(?:\s*"lesson"|lesson)\s*:/m;
const LAB_KEY_PATTERN = /^"?lab"?\s*:/m;

const LabPreview = lazyComponent(() => import('./LabPreview'));

/** Edits a custom scenario: its text, next to a preview of its lesson or lab, or the cluster form. */
export default function BuilderPage() {
  const labels = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const isReady = useInitialDraft();
  const currentDraft = useDrafts((state) => state.currentDraft);
  const hasLesson = LESSON_KEY_PATTERN.test(currentDraft.text);
  const hasLab = LAB_KEY_PATTERN.test(currentDraft.text);
  return (
    <div className="page home bd">
      <Header
        title={hasLab ? labels.writeLab : (hasLesson ? NEW_LESSON_PAGE : BUILDER_PAGE).title[lang]}
      />
      <Notice />
      {isReady && <DraftEditor draft={currentDraft} hasLesson={hasLesson} hasLab={hasLab} />}
    </div>
  );
}

/** Opens the last draft, or the text passed in by a fork or a link. */
function useInitialDraft(): boolean {
  const { store } = useOrrery();
  const { blankScenario, template } = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const incoming = useOrreryState(({ view }) => view.handed);
  const [isReady, setReady] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a change of language must not reopen the draft
  useLayoutEffect(() => {
    resumeLastDraft(blankScenario);
    setReady(true);
    return subscribeToStorage(reloadDrafts);
  }, []);
  useLayoutEffect(() => {
    if (incoming === null) return;
    changeView(store, { handed: null });
    if (incoming.files !== undefined) return void addManifests(incoming.files);
    importDraftText(incoming.text || (incoming.name === 'lab' ? getLabTemplate(lang) : template));
    // Otherwise a reload would restore the link's text over the user's edits.
    if (window.location.hash !== BUILDER_PAGE.link) window.location.replace(BUILDER_PAGE.link);
  }, [incoming, store, template, lang]);
  return isReady;
}

/**
 * Editor state per draft, so that the cursor and undo history survive a run and never leak into
 * another draft.
 */
const editorStates = new Map<string, object>();
const NO_PROBLEMS: readonly Problem[] = [];

interface DraftEditorProps {
  readonly draft: Draft;
  readonly hasLesson: boolean;
  readonly hasLab: boolean;
}

function DraftEditor({ draft, hasLesson, hasLab }: DraftEditorProps) {
  const { store, session, address } = useOrrery();
  const labels = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { name, text } = draft;
  const draftKey = useDrafts((state) => state.draftKey);
  const editor = useRef<YamlEditorHandle>(null);
  const getFieldHint = useFieldHints();
  const [rejectedDraft, setRejectedDraft] = useState<Draft | null>(null);
  const draftDocument = useMemo(() => parseDraft(text), [text]);
  // Validation is deferred so that it does not block typing.
  const deferredDraft = useDeferredValue(draft);
  const parsed = useMemo(() => parseScenario(deferredDraft.text), [deferredDraft.text]);
  const problems = 'problems' in parsed ? parsed.problems : NO_PROBLEMS;
  const lastValid = useLastNonNull(deferredDraft.name, 'scenario' in parsed ? parsed : null);
  const scenario = lastValid?.scenario ?? null;
  const { preview, warnings, answers, isChecking } = usePreview(
    draftKey,
    lastValid,
    (view) => void runDraft(view),
  );
  const isValid = problems.length === 0;
  const diagnostics = useMemo(
    () =>
      (isValid
        ? locateFindings(deferredDraft.text, [
            ...warnings,
            ...findCutSentences(deferredDraft.text, lang),
          ])
        : problems
      )
        .map((finding) => ({
          ...finding,
          message: `${finding.message}; ${finding.fix}`,
          isWarning: isValid,
        }))
        .sort((a, b) => a.line - b.line),
    [isValid, deferredDraft.text, warnings, problems, lang],
  );
  const answerFindings = useMemo(
    () =>
      locateFindings(deferredDraft.text, isValid ? answers : []).map((finding) => ({
        ...finding,
        message: labels.answer(finding.message),
      })),
    [isValid, deferredDraft.text, answers, labels],
  );
  const lastDocument = useLastNonNull(name, draftDocument);
  const editorState = editorStates.get(name) ?? {};
  editorStates.set(name, editorState);

  function applyChanges(...changes: DraftChange[]): void {
    const next = applyDraftChanges(useDrafts.getState().currentDraft.text, changes);
    if (next === null) setRejectedDraft(draft);
    else saveDraft({ name, text: next });
  }

  /** Adds a browser history entry, so that Back returns to the builder. */
  async function runDraft(view: LinkViewState = {}): Promise<void> {
    const { text: source } = useDrafts.getState().currentDraft;
    const current = parseScenario(source);
    if ('problems' in current)
      return editor.current?.goTo(current.problems[0]?.line ?? 1, current.problems[0]?.column);
    const document = withAppOpening(current.document);
    saveDraft({ name, text: source });
    changeView(store, { source, built: source });
    trackDraftRun(store, source);
    window.location.hash = await formatLink({
      route: { kind: 'custom', document },
      view,
    });
    // Start playing, because a cluster shows nothing at time zero.
    await address.waitUntilOpened();
    const { lesson, lab } = current.scenario;
    const playsByItself = document !== current.document;
    if (
      lesson.length === 0 &&
      lab === undefined &&
      !playsByItself &&
      !store.getState().view.reducedMotion
    )
      session.play();
  }

  return (
    <main id="stage" tabIndex={-1}>
      <DraftBar draft={draft} onRun={() => void runDraft()} />
      <RunActionsNotice draft={draft} />
      <div className={hasLesson || hasLab ? 'bd-sides with-lesson' : 'bd-sides'}>
        <SidePane
          draftKey={draftKey}
          hasLesson={hasLesson}
          lesson={<LessonBox preview={preview} scenario={scenario} />}
          lab={hasLab && <LabPreview key={draftKey} document={lastValid?.document ?? null} />}
          isStale={problems.length > 0 && scenario !== null}
          cluster={
            <div className="bd-left">
              <ClusterForm
                key={draftKey}
                draftDocument={lastDocument ?? {}}
                isLocked={draftDocument === null}
                problems={draftDocument === null ? NO_PROBLEMS : problems}
                onChange={applyChanges}
              />
            </div>
          }
        />
        <section className="bd-right" aria-label={labels.text}>
          <header>
            <h2>{labels.text}</h2>
            <ManifestsMenu />
            <button type="button" className="quiet" onClick={() => editor.current?.undo()}>
              {labels.undo}
            </button>
            <button type="button" className="quiet" onClick={() => editor.current?.redo()}>
              {labels.redo}
            </button>
          </header>
          <YamlEditor
            ref={editor}
            value={text}
            label={labels.text}
            problems={diagnostics}
            hover={getFieldHint}
            stateKey={editorState}
            onChange={(editedText) => saveDraft({ name, text: editedText })}
            onCursor={(editedText, at) => preview?.goTo(findStepAtOffset(editedText, at))}
            onSubmit={() => void runDraft()}
          />
          <div className="bd-problems">
            <p role="status">
              {!isValid && <b>{labels.problems(problems.length)}</b>}
              {isValid && diagnostics.length > 0 && (
                <strong>{labels.warnings(diagnostics.length)}</strong>
              )}
              {isValid &&
                diagnostics.length === 0 &&
                (isChecking ? labels.checking : labels.noProblems)}{' '}
              {draftDocument === null && !hasLesson && labels.parseFailed}{' '}
              {rejectedDraft === draft && <b>{labels.cannotWrite}</b>}
            </p>
            <ul>
              {[...diagnostics, ...answerFindings].map(({ line, column, message }, i) => (
                <li key={`${line} ${column} ${message}`}>
                  <button
                    type="button"
                    className="link"
                    onClick={() => editor.current?.goTo(line, column)}
                  >
                    {labels.line(line)}
                  </button>
                  {i < diagnostics.length ? (
                    <span lang={/[가-힣]/.test(message) ? 'ko' : 'en'}>{message}</span>
                  ) : (
                    <span className="hint-text">{message}</span>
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

/** Offers to add the actions that the user performed in the draft's run to the draft. */
function RunActionsNotice({ draft }: { readonly draft: Draft }) {
  const labels = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const lastRun = useDrafts((state) => state.lastRun);
  if (lastRun?.text !== draft.text || lastRun.input.actions.length === 0) return null;
  const { input } = lastRun;
  const addActionsToDraft = async () =>
    saveDraft({ ...draft, text: await addRunToSource(draft.text, input, lang) });
  return (
    <p className="bd-note" role="status">
      {labels.actionsInRun(input.actions.length)}{' '}
      <button type="button" className="link" onClick={() => void addActionsToDraft()}>
        {labels.addActionsToDraft}
      </button>
    </p>
  );
}

/** Returns the latest non-null value for this draft. */
function useLastNonNull<T>(name: string, value: T | null): T | null {
  const [last, setLast] = useState({ name, value });
  if (last.name !== name || (value !== null && value !== last.value)) setLast({ name, value });
  return value ?? (last.name === name ? last.value : null);
}

/** The draft's name and save status, with buttons to download, link and run it. */
function DraftBar({ draft, onRun }: { readonly draft: Draft; readonly onRun: () => void }) {
  const { address } = useOrrery();
  const labels = useBuilderTexts();
  const { textsByName, unsavedNames, conflictName, lastDeleted, skippedFiles, hasMadeUpSecrets } =
    useDrafts();
  const [copyStatus, copy, needsManualCopy] = useCopy();
  const [link, setLink] = useState({ of: '', url: '' });
  const [unreadableFile, setUnreadableFile] = useState('');
  const url = link.of === draft.text ? link.url : '';
  const linkReach = getLinkReach(url.length);

  /** Returns null if the draft is too long for a link. */
  async function createLink(): Promise<string | null> {
    const { text } = draft;
    const newUrl = await address.toUrl({ route: { kind: 'build', text }, view: {} });
    setLink({ of: text, url: newUrl });
    return getLinkReach(newUrl.length) === 'fileOnly' ? null : newUrl;
  }

  async function openFile(file: File): Promise<void> {
    const text = file.size > MAX_SCENARIO_BYTES ? null : await readTextFile(file).catch(() => null);
    const isText = text !== null;
    setUnreadableFile(isText ? '' : file.name);
    if (isText && isManifestText(text)) await addManifests([file]);
    else if (isText) importDraft({ name: file.name.replace(/(?<=.)\.\w+$/, ''), text });
  }

  return (
    <>
      <div className="bd-bar">
        <label className="bd-name">
          <span className="sr-only">{labels.draft}</span>
          <input
            key={draft.name}
            type="text"
            maxLength={63}
            spellCheck={false}
            defaultValue={draft.name}
            onBlur={({ target }) => {
              renameDraft(target.value.trim());
              target.value = draft.name;
            }}
            onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
          />
        </label>
        <DraftMenu draft={draft} onFile={(file) => void openFile(file)} />
        <p className="hint-text" role="status">
          {!unsavedNames.includes(draft.name) &&
            (textsByName.has(draft.name) ? labels.saved : labels.notYetSaved)}
          {lastDeleted !== null && (
            <>
              {' · '}
              {labels.deleted(lastDeleted.name)}{' '}
              <button type="button" className="link" onClick={restoreDeletedDraft}>
                {labels.restore}
              </button>
            </>
          )}
        </p>
        <button
          type="button"
          className="btn"
          onClick={() => saveFile(`${draft.name}.yaml`, draft.text, 'application/yaml')}
        >
          {labels.download}
        </button>
        <button type="button" className="btn" aria-live="polite" onClick={() => copy(createLink())}>
          {copyStatus === 'copied' ? labels.copied : labels.copyLink}
        </button>
        <button type="button" className="btn primary" onClick={onRun}>
          {labels.run}
        </button>
      </div>
      {hasMadeUpSecrets && (
        <p className="bd-note" role="status">
          {labels.madeUpSecrets}
        </p>
      )}
      {skippedFiles.length > 0 && (
        <p className="bd-note" role="status">
          {labels.skippedFiles(skippedFiles.slice(0, 5).join(', '))}
        </p>
      )}
      <div className="bd-alerts" role="alert">
        {unsavedNames.length > 0 && <p>{labels.unsaved(unsavedNames.join(', '))}</p>}
        {conflictName !== null && <p>{labels.conflict(conflictName)}</p>}
        {unreadableFile !== '' && <p>{labels.unreadable(unreadableFile)}</p>}
        {linkReach !== 'everywhere' && (
          <p>{linkReach === 'fileOnly' ? labels.tooLong : labels.longLink}</p>
        )}
        {needsManualCopy && url !== '' && (
          <p>
            {labels.copyFailed}
            <LinkField className="mono" aria-label={labels.link} value={url} />
          </p>
        )}
      </div>
    </>
  );
}

function ManifestsMenu() {
  const labels = useBuilderTexts();
  const [isOpen, setOpen] = useState(false);
  function choose(isFolder: boolean): void {
    const fileInput = Object.assign(document.createElement('input'), {
      type: 'file',
      multiple: true,
      accept: '.yaml,.yml,.json',
      webkitdirectory: isFolder,
      onchange: () => void addManifests([...(fileInput.files ?? [])]),
    }) as HTMLInputElement;
    fileInput.click();
    setOpen(false);
  }
  return (
    <Menu
      label={labels.addManifests}
      title={labels.manifestsTitle}
      isOpen={isOpen}
      onOpen={setOpen}
    >
      <div className="menu-list">
        <button type="button" onClick={() => choose(false)}>
          {labels.files}
        </button>
        {canPickFolder() && (
          <button type="button" onClick={() => choose(true)}>
            {labels.folder}
          </button>
        )}
      </div>
    </Menu>
  );
}

/** Copies a bundled scenario into a new draft. */
function StartFrom({ onChosen }: { readonly onChosen: () => void }) {
  const { library } = useOrrery();
  const labels = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const entries = useCatalogEntries();
  async function fork(name: string): Promise<void> {
    const text = await library.loadText(name);
    if (text !== null) importDraft({ name, text });
    onChosen();
  }
  return (
    <select
      aria-label={labels.startFrom}
      value=""
      onChange={({ target }) => void fork(target.value)}
    >
      <option value="" disabled>
        {labels.startFrom}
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
  const labels = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const all = useDrafts((state) => state.textsByName);
  const [isOpen, setOpen] = useState(false);
  const fileInput = useRef<HTMLInputElement>(null);
  const renderItem = (text: string, onSelect: () => void, isPressed?: boolean) => (
    <button
      key={text}
      type="button"
      aria-pressed={isPressed}
      onClick={({ currentTarget }) => {
        currentTarget.closest('details')?.querySelector('summary')?.focus();
        setOpen(false);
        onSelect();
      }}
    >
      {text}
    </button>
  );
  return (
    <>
      <Menu label={labels.drafts} title={labels.draftsTitle} isOpen={isOpen} onOpen={setOpen}>
        {all.size > 0 && (
          <div className="menu-list">
            {[...all.keys()]
              .sort()
              .map((name) => renderItem(name, () => openDraft(name), name === draft.name))}
          </div>
        )}
        <div className="menu-list">
          {renderItem(labels.newDraft, () => createBlankDraft(labels.blankScenario))}
          {renderItem(labels.newLesson, () =>
            saveDraftCopy({ name: 'my-lesson', text: labels.template }),
          )}
          {renderItem(labels.newLab, () =>
            saveDraftCopy({ name: 'my-lab', text: getLabTemplate(lang) }),
          )}
          <StartFrom onChosen={() => setOpen(false)} />
          {renderItem(labels.duplicate, () => saveDraftCopy(draft))}
          {renderItem(labels.openFile, () => fileInput.current?.click())}
          {all.has(draft.name) &&
            renderItem(labels.remove, () => deleteOpenDraft(labels.blankScenario))}
        </div>
      </Menu>
      <input
        ref={fileInput}
        hidden
        type="file"
        accept=".yaml,.yml,.json,.txt"
        onChange={({ target }) => {
          const file = target.files?.[0];
          if (file !== undefined) onFile(file);
          // Reset the input so that the same file can be chosen again.
          target.value = '';
        }}
      />
    </>
  );
}
