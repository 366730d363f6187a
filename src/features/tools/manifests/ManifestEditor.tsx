/**
 * The manifest editor, with the cluster's dry-run response below it. Used for applying files and
 * for `kubectl edit`.
 */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { FileButton } from '../../../components/FileButton';
import YamlEditor, { type YamlEditorHandle } from '../../../components/YamlEditor';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import { keepManifestText } from '../../../scenario/own-app/manifestText';
import type { ManifestFile } from '../../../scenario/read/manifestDocuments';
import { getActionObstacle } from '../../../store/actionSelectors';
import { logError } from '../../../store/logError';
import { canExtendRun } from '../../../store/runExtension';
import { changeView } from '../../../store/store';
import type { IncomingInput } from '../../../store/view';
import { canPickFolder } from '../../session/files/folderPicker';
import { actionTexts } from '../actions/texts';
import { saveKubectlEdit } from '../console/consoleController';
import { createApplyAction, MAX_MANIFEST_CHARS, readManifestFiles } from './documents';
import { type DryRunProgress, type DryRunReport, runDryRun, useDryRun } from './dryRun';
import { Findings, toCodeProblem } from './Findings';
import { getCompletions, getHoverInfo } from './fieldHelp';
import { manifestTexts } from './manifestTexts';
import {
  createDraft,
  type ManifestDraft,
  type SavedDrafts,
  useDrafts,
  useIsOwnApp,
} from './useDrafts';
import { useEditorKeys } from './useEditorKeys';

const EXAMPLE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: nginx:1.27
`;
const EXAMPLE_DRAFT = createDraft({ name: 'manifest.yaml', text: EXAMPLE });

export function ApplyEditor({
  arrived,
  onDone,
}: {
  arrived: IncomingInput | undefined;
  onDone: () => void;
}) {
  const { store, labRules } = useOrrery();
  const labels = manifestTexts[useOrreryState(({ view }) => view.lang)];
  const isOwnApp = useIsOwnApp();
  const isLab = labRules !== undefined;
  // Dropped files replace earlier files, but never edited drafts.
  const [drafts, setDrafts, savedDrafts] = useDrafts('', (saved = [EXAMPLE_DRAFT]) =>
    saved.filter(({ isEdited }) => isEdited || arrived === undefined),
  );
  const [hasMadeUpValues, setHasMadeUpValues] = useState(false);
  const [filesRead, setFilesRead] = useState<number | null>(null);
  const [skipped, setSkipped] = useState<readonly string[]>([]);
  const loadFiles = (files?: readonly File[]) =>
    changeView(store, {
      manifests: { kind: 'apply', ...(files && { arrived: { name: '', text: '', files } }) },
    });

  useEffect(() => {
    if (arrived === undefined) return;
    const controller = new AbortController();
    const { files = [], text } = arrived;
    setFilesRead(0);
    readManifestFiles(
      files.length > 0 ? files : [new File([text], 'pasted.yaml')],
      controller.signal,
      setFilesRead,
    ).then((result) => {
      if (controller.signal.aborted) return;
      // Whatever is applied enters the address. Pasted text counts as typed, and a lab's goals may
      // ask for a Secret's values.
      const keepsValues = isLab || (files.length === 0 && !isOwnApp);
      const read = result.texts.map((file) => ({
        file,
        kept: keepsValues ? file : { ...file, text: keepManifestText(file.text) },
      }));
      const manifests = read.filter(({ kept }) => kept.text.trim() !== '');
      setDrafts((before) =>
        mergeDrafts(
          before,
          manifests.map(({ kept }) => kept),
        ),
      );
      setSkipped([
        ...result.skipped,
        ...read.flatMap((it) => (manifests.includes(it) ? [] : it.file.name)),
      ]);
      setHasMadeUpValues(manifests.some(({ file, kept }) => kept.text !== file.text));
      setFilesRead(null);
    }, logError);
    return () => {
      controller.abort();
      setFilesRead(null);
    };
  }, [arrived, setDrafts, isLab, isOwnApp]);

  if (filesRead !== null)
    return (
      <ValidationProgress
        progress={{ stage: 'reading', done: filesRead, total: 0 }}
        onCancel={() => loadFiles()}
      />
    );
  return (
    <ManifestEditor
      drafts={drafts.length > 0 ? drafts : BLANK_DRAFTS}
      onChange={setDrafts}
      onDone={onDone}
      savedDrafts={savedDrafts}
      note={[
        hasMadeUpValues || isOwnApp ? labels.madeUpSecrets : '',
        skipped.length > 0
          ? labels.skippedFiles(
              `${skipped.slice(0, 3).join(', ')} ${skipped.length > 3 ? labels.more(skipped.length - 3) : ''}`,
            )
          : '',
      ]
        .join(' ')
        .trim()}
    >
      <FileButton
        label={labels.chooseFiles}
        className=""
        accept=".yaml,.yml,.json"
        multiple
        onChosen={loadFiles}
      />
      {canPickFolder() && (
        <FileButton
          label={labels.chooseFolder}
          className=""
          multiple
          isFolder
          onChosen={loadFiles}
        />
      )}
    </ManifestEditor>
  );
}

const BLANK_DRAFTS = [createDraft({ name: EXAMPLE_DRAFT.name, text: '' })];

/**
 * A file replaces an older one with the same name. Edited or pasted drafts are kept alongside it.
 */
function mergeDrafts(
  before: readonly ManifestDraft[],
  incomingFiles: readonly ManifestFile[],
): readonly ManifestDraft[] {
  const shouldKeep = (draft: ManifestDraft) =>
    draft !== EXAMPLE_DRAFT &&
    (draft.isEdited ||
      draft.name.startsWith('pasted') ||
      !incomingFiles.some(({ name }) => name === draft.name));
  const merged = before.filter(shouldKeep);
  const names = new Set(merged.map(({ name }) => name));
  for (const { name, ...content } of incomingFiles) {
    let freeName = name;
    for (let i = 2; names.has(freeName); i += 1) freeName = name.replace(/(\.\w+)?$/, `-${i}$1`);
    names.add(freeName);
    merged.push(createDraft({ name: freeName, ...content }));
  }
  return merged;
}

export function KubectlEditEditor({ line, onDone }: { line: string; onDone: () => void }) {
  const { session } = useOrrery();
  const labels = manifestTexts[useOrreryState(({ view }) => view.lang)];
  const runId = useOrreryState((state) => state.runId);
  const eventCount = useOrreryState(({ instant }) => instant.eventCount);
  const [drafts, setDrafts, savedDrafts] = useDrafts(line, (saved = []) =>
    saved.filter(({ isEdited }) => isEdited),
  );
  const [liveObject, setLiveObject] = useState<{ text: string; error: string } | null>(null);
  const [isCompared, setCompared] = useState(true);

  // biome-ignore lint/correctness/useExhaustiveDependencies: the object depends on the cursor
  useEffect(() => {
    const controller = new AbortController();
    const baseCommand = line
      .replace(/^\w*EDITOR=\S+\s+/, '')
      .replace(/\s--(field-manager[= ]\S+|(validate|save-config)\S*)/g, '');
    const command = `${baseCommand.replace(/\sedit\s/, ' get ')} -o yaml`;
    runDryRun(session.query, { do: 'kubectl', command }, controller.signal).then(
      (dryRun) => {
        const { output: text = '', errors = [] } =
          dryRun.state === 'over' ? (dryRun.outcomes[0] ?? {}) : {};
        setLiveObject({ text, error: dryRun.state === 'over' ? errors.join('\n') : dryRun.reason });
        if (text !== '')
          setDrafts((before) => (before[0]?.isEdited ? before : [createDraft({ name: '', text })]));
      },
      (error: Error) =>
        controller.signal.aborted || setLiveObject({ text: '', error: error.message }),
    );
    return () => controller.abort();
  }, [session, line, runId, eventCount, setDrafts]);

  const [draft] = drafts;
  if (liveObject === null) return <p aria-busy="true">{labels.fetching}</p>;
  if (draft === undefined)
    return (
      <p role="alert" className="mono manifest-error">
        {liveObject.error || labels.noResponse}
      </p>
    );
  return (
    <ManifestEditor
      drafts={drafts}
      onChange={setDrafts}
      onDone={onDone}
      savedDrafts={savedDrafts}
      line={line}
      opened={liveObject.text}
      original={isCompared && liveObject.text !== '' ? liveObject.text : undefined}
      note=""
    >
      <button
        type="button"
        disabled={liveObject.text === '' || draft.text === liveObject.text}
        onClick={() => setDrafts([{ ...draft, text: liveObject.text, isEdited: false }])}
      >
        {labels.startOver}
      </button>
      <Checkbox checked={isCompared} onChange={setCompared}>
        {labels.difference}
      </Checkbox>
    </ManifestEditor>
  );
}

interface ManifestEditorProps {
  readonly drafts: readonly ManifestDraft[];
  readonly onChange: (drafts: readonly ManifestDraft[]) => void;
  readonly onDone: () => void;
  readonly savedDrafts: SavedDrafts;
  readonly line?: string;
  /** The object that `line` edits, as the cluster has it. */
  readonly opened?: string;
  readonly original?: string | undefined;
  readonly note: string;
  /** Additional toolbar buttons. */
  readonly children: ReactNode;
}

function ManifestEditor({
  drafts,
  onChange,
  onDone,
  savedDrafts,
  line,
  opened = '',
  original,
  note,
  children,
}: ManifestEditorProps) {
  const orrery = useOrrery();
  const { session } = orrery;
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = manifestTexts[lang];
  const obstacle = useOrreryState(getActionObstacle);
  const remainingMicros = useOrreryState((state) =>
    canExtendRun(state) ? Number.POSITIVE_INFINITY : state.instant.end.at - state.instant.at,
  );
  const isOwnApp = useIsOwnApp();
  const [removed, setRemoved] = useState<readonly ManifestDraft[]>([]);
  const table = useRunQuery('fieldTable', {}, { position: null, ignoresActions: true }).data;
  const editor = useRef<YamlEditorHandle>(null);
  const [cursorTarget, setCursorTarget] = useState<{ file: string; line?: number }>({ file: '' });
  const [canceledDrafts, setCanceledDrafts] = useState<readonly ManifestDraft[] | null>(null);
  /** The text for which Ctrl+Enter was pressed before validation finished. */
  const [submittedText, setSubmittedText] = useState<string | null>(null);
  const isTooLarge = drafts.reduce((sum, { text }) => sum + text.length, 0) > MAX_MANIFEST_CHARS;
  const { report, progress } = useDryRun(drafts, line, canceledDrafts !== drafts && !isTooLarge);
  const draft =
    drafts.find(({ name }) => name === cursorTarget.file) ?? (drafts[0] as ManifestDraft); // There is always at least one draft.
  const problems = useMemo(
    () =>
      report?.findings
        .filter(({ file }) => file === draft.name)
        .map((finding) => toCodeProblem(finding, lang)) ?? [],
    [report, draft.name, lang],
  );
  const errors = report?.findings.filter(({ isWarning }) => !isWarning) ?? [];
  const isValidated = report?.files === drafts && progress === null;
  const canSend = isValidated && report.accepted.size > 0 && obstacle === 'none';
  useEffect(() => {
    if (cursorTarget.line !== undefined) editor.current?.goTo(cursorTarget.line);
  }, [cursorTarget]);

  const written = useRef({ text: draft.text, isPending: false });
  const keys = useEditorKeys(/^\w*EDITOR=(\S+)/.exec(line ?? '')?.[1] ?? '', {
    name: draft.name || 'kubectl-edit.yaml',
    isModified: (text) => text !== written.current.text,
    write(text) {
      written.current = { text, isPending: true };
    },
    quit() {
      if (!written.current.isPending) return onDone();
      written.current.isPending = false;
      changeText(written.current.text);
      setSubmittedText(written.current.text);
    },
  });
  const changeText = (text: string) =>
    onChange(drafts.map((other) => (other === draft ? { ...draft, text, isEdited: true } : other)));

  async function send(): Promise<void> {
    if (!canSend) return;
    const { docs, accepted } = report;
    // Accepted manifests are now in the run; only rejected ones still count as edits.
    if (report.noResponseReason === null)
      savedDrafts.set(
        line ?? '',
        drafts.map((fileDraft) => ({
          ...fileDraft,
          isEdited: fileDraft.isEdited && errors.some(({ file }) => file === fileDraft.name),
        })),
      );
    const applied =
      line === undefined
        ? session.act([createApplyAction(drafts, docs, new Set(accepted.keys()), isOwnApp)])
        : saveKubectlEdit(
            orrery,
            line,
            opened,
            isOwnApp ? keepManifestText(draft.text) : draft.text,
          );
    onDone();
    await applied;
  }
  // The shortcut applies only if nothing is rejected, so nothing is skipped unnoticed.
  useEffect(() => {
    // Further typing cancels the pending submit.
    const isUnchanged = submittedText === draft.text.replace(/\r\n?/g, '\n');
    if (submittedText === null || (isUnchanged && !isValidated)) return;
    setSubmittedText(null);
    if (isUnchanged && errors.length === 0) void send();
  });

  if (keys.isLoading) return null;
  return (
    <>
      <div className="manifest-toolbar">
        <button type="button" onClick={() => editor.current?.undo()}>
          {labels.undo}
        </button>
        <button type="button" onClick={() => editor.current?.redo()}>
          {labels.redo}
        </button>
        {children}
        {keys.toggle}
      </div>
      <div className="manifest-editor" data-form={line === undefined ? 'apply' : 'edit'}>
        {drafts.length > 1 && (
          <ul className="manifest-files" aria-label={labels.files}>
            {drafts.map((fileDraft) => (
              <li key={fileDraft.name}>
                <button
                  type="button"
                  className="mono"
                  aria-current={fileDraft === draft}
                  title={fileDraft.name}
                  onClick={() => setCursorTarget({ file: fileDraft.name })}
                >
                  {fileDraft.name}
                </button>
                <b className="manifest-error">
                  {errors.filter(({ file }) => file === fileDraft.name).length || ''}
                </b>
                <button
                  type="button"
                  className="quiet"
                  aria-label={labels.remove(fileDraft.name)}
                  onClick={() => {
                    setRemoved([...removed, fileDraft]);
                    onChange(drafts.filter((other) => other !== fileDraft));
                  }}
                >
                  <span aria-hidden="true">✕</span>
                </button>
              </li>
            ))}
          </ul>
        )}
        <YamlEditor
          ref={editor}
          label={draft.name || labels.manifest}
          value={draft.text}
          stateKey={draft.editorState}
          original={original}
          problems={problems}
          keys={keys.extension}
          autoFocus
          onChange={changeText}
          onSubmit={setSubmittedText}
          // Fetch the field table if the user types before it has loaded.
          complete={async (text, at) =>
            getCompletions(table ?? (await session.query('fieldTable', {})), text, at)
          }
          hover={(text, at) => (table ? getHoverInfo(table, text, at) : null)}
        />
        <section className="manifest-findings" aria-busy={progress !== null}>
          {isTooLarge ? (
            <p role="alert">{labels.tooLarge}</p>
          ) : canceledDrafts === drafts ? (
            <p>
              {labels.cancelled}{' '}
              <button type="button" className="link" onClick={() => setCanceledDrafts(null)}>
                {labels.check}
              </button>
            </p>
          ) : progress !== null ? (
            <ValidationProgress progress={progress} onCancel={() => setCanceledDrafts(drafts)} />
          ) : (
            report !== null && (
              <p role="status">
                <b>{summarizeReport(report, labels, line !== undefined)}</b>
              </p>
            )
          )}
          {obstacle === 'none' && (report?.durationMicros ?? 0) > remainingMicros && (
            <p role="alert">{labels.runEndsTooSoon}</p>
          )}
          {removed
            .filter(({ name }) => !drafts.some((other) => other.name === name))
            .map((gone) => (
              <p key={gone.name}>
                <button
                  type="button"
                  className="link"
                  onClick={() => {
                    setRemoved(removed.filter((other) => other !== gone));
                    onChange([...drafts, gone]);
                  }}
                >
                  {labels.restore(gone.name)}
                </button>
              </p>
            ))}
          {note !== '' && <p className="hint-text">{note}</p>}
          {report !== null && <Findings report={report} onGo={setCursorTarget} />}
        </section>
      </div>
      <footer>
        <p className="hint-text">
          {obstacle === 'none' ? keys.hint : actionTexts[lang].obstacle[obstacle]}
        </p>
        <button
          type="button"
          className="btn primary"
          disabled={!canSend}
          onClick={() => void send()}
        >
          {line !== undefined
            ? labels.save
            : errors.length > 0 && report?.accepted.size
              ? labels.applySome(report.accepted.size)
              : labels.apply}
        </button>
      </footer>
    </>
  );
}

function summarizeReport(
  { docs, accepted, noResponseReason }: DryRunReport,
  labels: (typeof manifestTexts)['en'],
  isEdit: boolean,
): string {
  if (noResponseReason !== null) return labels.noResponse;
  if (docs.length === 0) return labels.empty;
  if ([...accepted.values()][0]?.output.startsWith('Edit cancelled')) return labels.unchanged;
  if (accepted.size === docs.length) return labels.accepted(accepted.size);
  return isEdit
    ? labels.refused
    : labels.partlyAccepted(accepted.size, docs.length - accepted.size);
}

function ValidationProgress({
  progress: { stage, done, total },
  onCancel,
}: {
  progress: DryRunProgress;
  onCancel: () => void;
}) {
  const labels = manifestTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <p className="manifest-progress">
      {labels[stage](done, total)}
      {total > 1 && <progress value={done} max={total} aria-label={labels.asking(done, total)} />}
      <button type="button" className="link" onClick={onCancel}>
        {labels.cancel}
      </button>
    </p>
  );
}
