/**
 * The first page of the tab *Your own app*: paste manifests, choose files or pick a sample. It also
 * says why the last files could not run.
 */

import { useState } from 'react';
import { FileButton } from '../../../../components/FileButton';
import { SAMPLE_APPS } from '../../../../content/own-app/sampleApps';
import { lazyComponent } from '../../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { changeView } from '../../../../store/store';
import { canPickFolder } from '../../../session/files/folderPicker';
import { findLatestAddress } from '../../../session/links/appDocuments';
import type { DialogRequest } from './AppDialog';
import { AppList } from './AppList';
import { getApp, NO_FILES } from './appFiles';
import { withKustomizeReport } from './kustomizeReport';
import { OverlayField } from './OverlayField';
import { ReportList } from './ReportList';
import { createReport } from './report';
import { runApp, runEditedApp, useRunOutcome } from './runApp';
import { identifyApp, type OwnApp, withStoredDraft } from './storedApps';
import { useOwnAppTexts } from './texts';

const AppDialog = lazyComponent(() => import('./AppDialog'));

export function AppChooser() {
  const orrery = useOrrery();
  const texts = useOwnAppTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { unfinished, isTooLarge } = useRunOutcome();
  const [dialog, setDialog] = useState<(DialogRequest & { readonly app: OwnApp }) | null>(null);
  function listProblems(files: OwnApp | null) {
    const app = getApp(files ?? NO_FILES);
    const report = createReport(app, { refused: [], gaps: [] }, lang);
    return withKustomizeReport(report, app, lang).problems;
  }
  function runOverlay(app: OwnApp, overlay: string): void {
    const seen = withStoredDraft(app);
    void runEditedApp(orrery, seen, { ...seen, overlay });
  }
  const problems = listProblems(unfinished);
  const editable = unfinished?.files.length ? unfinished : null;
  const choose = (files: File[]): void =>
    changeView(orrery.store, { handed: { name: '', text: '', files } });
  function open(app: OwnApp): void {
    const canRun = getApp(app).objects.length > 0;
    const address = findLatestAddress(app.id);
    if (!canRun) setDialog({ app });
    else if (address === undefined) void runApp(orrery, app);
    else void orrery.address.leaveFor(address);
  }
  return (
    <main className="own-app-chooser" id="stage" tabIndex={-1}>
      <h2>{texts.invitation}</h2>
      <p>{texts.about}</p>
      {(isTooLarge || problems.length > 0) && (
        <section role="alert">
          <b>{texts.nothingRuns}</b>
          <ReportList
            items={isTooLarge ? [{ text: texts.limits.characters }] : problems}
            onPlace={(place) => unfinished && setDialog({ place, app: unfinished })}
          />
          {unfinished && (
            <OverlayField
              app={getApp(unfinished)}
              onChange={(overlay) => runOverlay(unfinished, overlay)}
            />
          )}
        </section>
      )}
      <p className="buttons">
        <FileButton label={texts.chooseFiles} multiple onChosen={choose} />
        {canPickFolder() && <FileButton label={texts.chooseFolder} isFolder onChosen={choose} />}
        <button
          type="button"
          className="btn"
          onClick={() => setDialog({ app: editable ?? identifyApp(NO_FILES) })}
        >
          {editable ? texts.edit : texts.write}
        </button>
      </p>
      <AppList onOpen={open} />
      <h3>{texts.samples}</h3>
      <div className="own-app-samples">
        {SAMPLE_APPS.map(({ name, title, about, text }) => (
          <button
            key={name}
            type="button"
            data-sample={name}
            onClick={() => {
              const files = [{ name: `${name}.yaml`, text }];
              void runApp(orrery, identifyApp({ title: name, files, unread: [] }));
            }}
          >
            <b>{title[lang]}</b> {about[lang]}
          </button>
        ))}
      </div>
      <p className="hint-text">{texts.privacy}</p>
      {dialog && (
        <AppDialog
          request={dialog}
          app={dialog.app}
          report={{ problems: listProblems(dialog.app), notes: [] }}
          onRun={(app, edited) => {
            setDialog(null);
            void runEditedApp(orrery, app, edited);
          }}
          onClose={() => setDialog(null)}
        />
      )}
    </main>
  );
}
