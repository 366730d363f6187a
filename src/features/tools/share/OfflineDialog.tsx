import './share.css';
import '../../session/offline/offline.css';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import { saveFile } from '../../../components/saveFile';
import { useAsync } from '../../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { formatLink } from '../../../protocols/link/link';
import { withoutHomeRun } from '../../../store/homePictures';
import type { Session } from '../../../store/services/session';
import { changeView, type State } from '../../../store/store';
import { buildLink } from '../../session/links/buildLink';
import { buildSharedLink } from '../../session/links/sharedLink';
import { withFingerprint } from '../../session/links/withFingerprint';
import { buildClassroomFile } from '../../session/offline/classroomFile';
import {
  cacheForOffline,
  fetchContents,
  offlineStatusStore,
} from '../../session/offline/offlineCache';
import { offlineTexts } from '../../session/offline/offlineTexts';

/** The two ways to work offline: a downloadable file, and this browser's cache. */
export default function OfflineDialog() {
  const { store } = useOrrery();
  const labels = useOfflineTexts();
  const { site } = document.documentElement.dataset;
  return (
    <Modal
      className="share offline"
      labelledBy="offline-title"
      onClose={() => changeView(store, { offlineOpen: false })}
    >
      {(close) => (
        <>
          <header className="share-head">
            <h2 id="offline-title">{labels.title}</h2>
            <CloseButton onClick={close} />
          </header>
          {site === undefined ? (
            <OfflineOptions />
          ) : (
            <p>
              {labels.classroomFileNotice}{' '}
              <a className="link" href={site} target="_blank" rel="noreferrer">
                {site}
              </a>
            </p>
          )}
        </>
      )}
    </Modal>
  );
}

function useOfflineTexts() {
  return offlineTexts[useOrreryState(({ view }) => view.lang)];
}

function OfflineOptions() {
  const { store } = useOrrery();
  const labels = useOfflineTexts();
  const state = useStore(offlineStatusStore);
  // Only the sizes need this. A download fetches it again and reports any failure.
  const { data: contents = null } = useAsync(() => fetchContents(), [], { showsError: true });
  const formatSize = (kind: 'stored' | 'packed') =>
    contents === null ? '' : labels.size((contents[kind] / 1e6).toFixed(0));
  return (
    <>
      <Download size={formatSize('packed')} />
      <section className="offline-stored" data-keeping={state}>
        <h3 className="label">{labels.browser}</h3>
        <p className="hint-text" role="status">
          {labels.cacheStatus[state]}
        </p>
        {(state === 'notYet' || state === 'failed') && (
          <p className="buttons">
            <button type="button" className="btn" onClick={() => void cacheForOffline(store)}>
              {labels.storeNow}
            </button>
            <span className="hint-text">{formatSize('stored')}</span>
          </p>
        )}
      </section>
    </>
  );
}

function selectScenario(state: State) {
  const { place, run } = withoutHomeRun(state);
  // A live run exists only on its server.
  return 'route' in place && place.route.kind !== 'live' ? run?.input.scenario : undefined;
}

/**
 * Links to the start of the run, including the user's actions and language, which the classroom
 * computer does not know.
 */
async function buildStartLink(state: State, session: Session): Promise<string> {
  if (selectScenario(state) === undefined) return '';
  const linkOptions = {
    scope: 'run',
    includesChanges: true,
    lang: state.view.lang,
    theme: null,
  } as const;
  const actions = state.run?.input.actions ?? [];
  const link = await withFingerprint(await buildLink(state), actions, session);
  return formatLink(buildSharedLink(link, linkOptions));
}

function Download({ size }: { readonly size: string }) {
  const { store, session } = useOrrery();
  const labels = useOfflineTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(selectScenario);
  const name = scenario === undefined ? 'orrery.html' : `orrery-${scenario.id}.html`;
  /** A number is the progress in percent. */
  const [state, setState] = useState<number | 'saved' | 'cancelled' | 'failed' | null>(null);
  const controllerRef = useRef<AbortController | null>(null);
  useEffect(() => () => controllerRef.current?.abort(), []);

  async function download(): Promise<void> {
    const controller = new AbortController();
    const { signal } = controller;
    controllerRef.current = controller;
    setState(0);
    try {
      const onProgress = (fraction: number) =>
        signal.aborted || setState(Math.floor(fraction * 100));
      const hash = await buildStartLink(store.getState(), session);
      saveFile(name, await buildClassroomFile({ hash, signal, onProgress }), 'text/html');
      setState('saved');
    } catch {
      if (!signal.aborted) setState('failed');
      controller.abort();
    }
  }

  function cancel(): void {
    controllerRef.current?.abort();
    setState('cancelled');
  }

  const isBusy = typeof state === 'number';
  const resultMessages = {
    saved: labels.saved(name),
    cancelled: labels.cancelled,
    failed: labels.failed,
  };
  const status = isBusy
    ? state < 100
      ? labels.fetching
      : labels.packing
    : state && resultMessages[state];
  return (
    <>
      <p>
        {labels.about} {scenario ? labels.opensAt(scenario.title[lang]) : labels.opensHome}
      </p>
      <p className="offline-name">
        <code>{name}</code> <span className="hint-text">{size}</span>
      </p>
      <p className="buttons">
        {/* One button for both states, so that it keeps the focus. */}
        <button
          type="button"
          className={isBusy ? 'btn' : 'btn primary'}
          data-first-focus
          onClick={isBusy ? cancel : () => void download()}
        >
          {isBusy ? labels.cancel : labels.download}
        </button>
        {isBusy && <progress aria-label={labels.title} max={100} value={state} />}
      </p>
      <p className="hint-text offline-status" role="status">
        {status}
      </p>
    </>
  );
}
