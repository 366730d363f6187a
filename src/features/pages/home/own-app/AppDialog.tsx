/** Shows the report on the user's app, above an editor for its files. */

import '../../../session/files/openDialog.css';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Select } from '../../../../components/Select';
import { TitledDialog } from '../../../../components/TitledDialog';
import YamlEditor, { type YamlEditorHandle } from '../../../../components/YamlEditor';
import { PASTED_FILE } from '../../../../scenario/own-app/sortFiles';
import type { ManifestFile } from '../../../../scenario/read/manifestDocuments';
import { type AppFiles, getApp } from './appFiles';
import { findMissingInput } from './kustomizeReport';
import { OverlayField } from './OverlayField';
import { ReportList } from './ReportList';
import type { Report, ReportItem } from './report';
import { type OwnApp, saveApp, withStoredDraft } from './storedApps';
import { useOwnAppTexts } from './texts';

export interface DialogRequest {
  readonly showsNotes?: boolean;
  readonly place?: ReportItem['place'];
}

interface Props {
  readonly request: DialogRequest;
  readonly app: OwnApp;
  readonly report: Report;
  /**
   * The inputs for the Service, nodes and zones. They are repeated here because a phone's bar only
   * has room for the Service. Absent if nothing runs.
   */
  readonly settings?: ReactNode;
  /** `app` has the draft that `edited` replaces. */
  readonly onRun: (app: OwnApp, edited: AppFiles) => void;
  /** Adds a file to the app, and runs it. */
  readonly onAdd?: (file: ManifestFile) => void;
  readonly onClose: () => void;
}

export default function AppDialog({
  request,
  app,
  report,
  settings,
  onRun,
  onAdd,
  onClose,
}: Props) {
  const texts = useOwnAppTexts();
  const [shown, setShown] = useState(() => withStoredDraft(app));
  /** React defers updates from the editor's shadow root, so `shown` may be a keystroke behind. */
  const latest = useRef(shown);
  const [discarded, setDiscarded] = useState<OwnApp['draft']>();
  const files = withMissingFile(listEditedFiles(shown), findMissingInput(getApp(app)));
  const [place, setPlace] = useState(request.place ?? report.problems[0]?.place);
  const [name, setName] = useState(
    place?.file ?? (getApp(app).kustomize?.overlay || getApp(app).objects.at(-1)?.source?.file),
  );
  const file = files.find((item) => item.name === name) ?? files[0];
  const editor = useRef<YamlEditorHandle>(null);
  useEffect(() => place && editor.current?.goTo(place.line), [place]);
  function saveDraft(draft: OwnApp['draft']): void {
    setDiscarded(draft ? undefined : latest.current.draft);
    latest.current = saveApp(latest.current, { draft });
    setShown(latest.current);
  }
  function edit(text: string): void {
    const others = latest.current.draft?.filter((item) => item.name !== file?.name) ?? [];
    saveDraft([...others, { name: file?.name ?? PASTED_FILE, text }]);
  }
  function run(overlay: string | undefined): void {
    const { title, unread, sources, added } = app;
    const edited = listEditedFiles(latest.current);
    onRun(latest.current, { title, unread, sources, added, overlay, files: edited });
  }
  function showPlace(chosen: NonNullable<ReportItem['place']>): void {
    setName(chosen.file);
    setPlace({ ...chosen });
  }
  return (
    <TitledDialog className="open-dialog own-app-dialog" title={texts.title} onClose={onClose}>
      <OverlayField app={getApp(app)} onChange={run} />
      {settings}
      {report.problems.length > 0 && (
        <section data-report="problems">
          <p>{settings ? texts.othersRun : texts.nothingRuns}</p>
          <ReportList items={report.problems} onPlace={showPlace} onAdd={onAdd} />
        </section>
      )}
      {report.notes.length > 0 && (
        <details open={request.showsNotes} data-report="notes">
          <summary>{texts.notes(report.notes.length)}</summary>
          <ReportList items={report.notes} onPlace={showPlace} />
        </details>
      )}
      {files.length > 1 && (
        <Select
          aria-label={texts.file}
          value={file?.name}
          options={files.map((item) => item.name)}
          onChange={setName}
        />
      )}
      <YamlEditor
        key={file?.name}
        ref={editor}
        value={file?.text ?? ''}
        label={texts.title}
        onChange={edit}
        onSubmit={() => run(app.overlay)}
      />
      <p className="buttons">
        <button type="button" className="btn primary" onClick={() => run(app.overlay)}>
          {texts.run}
        </button>
        {(shown.draft ?? discarded) && (
          <button type="button" className="btn" onClick={() => saveDraft(discarded)}>
            {discarded ? texts.restore : texts.discard}
          </button>
        )}
      </p>
    </TitledDialog>
  );
}

/** Offers a file that a kustomization names as an empty one. It is kept once it is edited. */
function withMissingFile(
  files: readonly ManifestFile[],
  name: string | undefined,
): readonly ManifestFile[] {
  const isMissing = name !== undefined && files.every((file) => file.name !== name);
  return isMissing ? [...files, { name, text: '' }] : files;
}

function listEditedFiles({ files, draft = [] }: OwnApp): readonly ManifestFile[] {
  const all = new Map([...files, ...draft].map((file) => [file.name, file]));
  return all.size > 0 ? [...all.values()] : [{ name: PASTED_FILE, text: '' }];
}
