/**
 * The row above a user's running app: its overlay, Service, nodes, zones and calls, and the buttons
 * that open its report and its manifests.
 */

import '../../../session/notices/notices.css';
import { useMemo, useState } from 'react';
import { Select } from '../../../../components/Select';
import { lazyComponent } from '../../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import {
  type AppSettings,
  getDefaultSettings,
  readAppScenario,
} from '../../../../scenario/own-app/appScenario';
import { listCallChoices } from '../../../../scenario/own-app/calls/callChoices';
import { addSecretCalls } from '../../../../scenario/own-app/calls/secretCalls';
import { withAppliedObjects } from '../../../../scenario/own-app/chooseObjects';
import { OWN_APP } from '../../../../scenario/own-app/ownAppName';
import { listServices } from '../../../../scenario/own-app/services';
import { MAX_APP_NODES, MAX_APP_ZONES } from '../../../../scenario/own-app/sizeCluster';
import { getField } from '../../../../scenario/own-app/workloads';
import { readDocument } from '../../../../scenario/read/readDocument';
import type { RunRoute } from '../../../../store/appLocation';
import type { State } from '../../../../store/store';
import { collectDocumentWarnings } from '../../../session/notices/collectWarnings';
import type { DialogRequest } from './AppDialog';
import { ArrivalDialog } from './ArrivalDialog';
import { type AppFiles, addFiles, getApp, NO_FILES, withRealSecrets } from './appFiles';
import { CallsButton } from './calls/CallsButton';
import { describeCalls } from './calls/callReport';
import { withKustomizeReport } from './kustomizeReport';
import { OverlayField } from './OverlayField';
import { createReport } from './report';
import { changeSettings, runApp, runEditedApp, useRunOutcome } from './runApp';
import { findApp, identifyApp, type OwnApp, withStoredDraft } from './storedApps';
import { useOwnAppTexts } from './texts';

const AppDialog = lazyComponent(() => import('./AppDialog'));

interface Props {
  readonly route: Extract<RunRoute, { kind: 'custom' }>;
  /** Manifests that were pasted or dropped on the running app. */
  readonly arrived: AppFiles | null;
  readonly onArrivalHandled: () => void;
}

export function AppBar({ route, arrived, onArrivalHandled }: Props) {
  const { document, storedAs } = route;
  const orrery = useOrrery();
  const texts = useOwnAppTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const [dialog, setDialog] = useState<DialogRequest | null>(null);
  const { manifests, settings } = useMemo(() => readAppScenario(document), [document]);
  const rawTitle = getField(document, 'metadata', 'title');
  const title = typeof rawTitle === 'string' ? rawTitle : '';
  const app = useMemo(() => findApp(storedAs, title, manifests), [storedAs, title, manifests]);
  const refused = useOrreryState((state) => getOpenRun(state)?.refused);
  // These warnings come from the document, because there is no run while one is loading.
  const gaps = useMemo(() => {
    const read = readDocument(document);
    return 'scenario' in read ? collectDocumentWarnings(read.scenario, lang) : [];
  }, [document, lang]);
  const foundCalls = useMemo(() => addSecretCalls(manifests, app.secretCalls), [manifests, app]);
  const applied = withAppliedObjects(getApp(app), manifests);
  const findings = createReport(applied, { refused: refused ?? [], gaps }, lang);
  const built = withKustomizeReport(findings, getApp(app), lang);
  const aboutCalls = useMemo(
    () => describeCalls(manifests, settings.calls ?? [], lang),
    [manifests, settings, lang],
  );
  const report = {
    problems: [...built.problems, ...aboutCalls.problems],
    notes: [...built.notes, ...aboutCalls.notes],
  };

  /** Runs the edited files. Keeps the settings that the user has changed, and recomputes the rest. */
  function runEdited(seen: OwnApp, edited: AppFiles & Pick<OwnApp, 'draft'>): void {
    const defaults = getDefaultSettings(manifests, settings.calls);
    setDialog(null);
    void runEditedApp(orrery, seen, edited, {
      ...(settings.zones !== Math.min(defaults.zones, settings.nodes) && { zones: settings.zones }),
      ...(settings.service !== defaults.service && { service: settings.service }),
      ...(settings.nodes !== defaults.nodes && { nodes: settings.nodes }),
      callChoices: listCallChoices(foundCalls, settings.calls ?? foundCalls),
    });
  }
  function runOverlay(overlay: string): void {
    const seen = withStoredDraft(app);
    runEdited(seen, { ...seen, overlay });
  }
  function change(changed: Partial<AppSettings>): void {
    void changeSettings(orrery, app, settings, { ...settings, ...changed });
  }
  /** These are in the bar, and on a phone in the dialog. */
  const fields = (
    <div className="own-app-settings">
      <SettingFields
        services={[...new Set([...listServices(manifests), settings.service])].filter(Boolean)}
        settings={settings}
        onChange={change}
      />
      <CallsButton
        manifests={manifests}
        found={foundCalls}
        calls={settings.calls ?? []}
        onChange={(calls) => change({ calls })}
      />
    </div>
  );
  function addArrived(added: AppFiles): void {
    const seen = withStoredDraft(app);
    onArrivalHandled();
    runEdited(seen, { ...addFiles(app, added), draft: seen.draft });
  }
  const bar = (
    <section className="own-app-bar" aria-label={texts.title}>
      <b>{title}</b>
      <OverlayField app={getApp(app)} onChange={runOverlay} />
      {fields}
      <span className="own-app-gap" />
      {report.problems.length > 0 && (
        <button type="button" className="quiet own-app-problems" onClick={() => setDialog({})}>
          {texts.problems(report.problems.length)}
        </button>
      )}
      <button type="button" className="quiet" onClick={() => setDialog({ showsNotes: true })}>
        <span>{texts.notes(report.notes.length)}</span>
        <span>{texts.notesShort(report.notes.length)}</span>
      </button>
      <button type="button" className="btn" onClick={() => setDialog({})}>
        <span>{texts.edit}</span>
        <span>{texts.editShort}</span>
      </button>
      {dialog && (
        <AppDialog
          request={dialog}
          app={app}
          report={report}
          settings={fields}
          onRun={runEdited}
          onAdd={(file) => addArrived({ ...NO_FILES, files: [file] })}
          onClose={() => setDialog(null)}
        />
      )}
      {arrived && (
        <ArrivalDialog
          arrived={arrived}
          onAdd={() => addArrived(withRealSecrets(arrived))}
          onRunAlone={() => {
            onArrivalHandled();
            void runApp(orrery, identifyApp(arrived));
          }}
          onClose={onArrivalHandled}
        />
      )}
    </section>
  );
  return (
    <>
      {bar}
      <LeftActionsNotice documentId={storedAs} />
    </>
  );
}

/** Says that the run lacks actions of the one before it, and leads back there. */
function LeftActionsNotice({ documentId }: { readonly documentId: string | undefined }) {
  const texts = useOwnAppTexts();
  const left = useRunOutcome(({ leftActions }) => leftActions);
  if (left === null || left.documentId !== documentId) return null;
  const dismiss = () => useRunOutcome.setState({ leftActions: null });
  return (
    <section className="notice version" role="status" data-notice="leftActions">
      <p>
        {texts.leftActions(left.count)}{' '}
        <a className="link" href={left.address} onClick={dismiss}>
          {texts.earlierRun}
        </a>
      </p>
      <button type="button" className="btn" onClick={dismiss}>
        {texts.close}
      </button>
    </section>
  );
}

/**
 * Returns the run of the user's app. Returns null while loading, when the store still holds the
 * previous run.
 */
function getOpenRun({ run, playback }: State): State['run'] {
  return playback.state !== 'loading' && run?.input.scenario.id === OWN_APP ? run : null;
}

interface SettingFieldsProps {
  readonly services: readonly string[];
  readonly settings: AppSettings;
  readonly onChange: (change: Partial<AppSettings>) => void;
}

function SettingFields({ services, settings, onChange }: SettingFieldsProps) {
  const texts = useOwnAppTexts();
  const limits = { nodes: MAX_APP_NODES, zones: Math.min(MAX_APP_ZONES, settings.nodes) };
  return (
    <>
      {services.length > 0 && (
        <label className="own-app-service">
          {texts.service}
          <Select
            value={settings.service}
            options={services.map((key) => [key, key.replace(/^default\//, '')])}
            onChange={(service) => onChange({ service })}
          />
        </label>
      )}
      {(['nodes', 'zones'] as const).map((field) => (
        <label key={field}>
          {texts[field]}
          <Select
            value={settings[field]}
            options={Array.from({ length: limits[field] }, (_, i) => i + 1)}
            onChange={(amount) => onChange({ [field]: amount })}
          />
        </label>
      ))}
    </>
  );
}
