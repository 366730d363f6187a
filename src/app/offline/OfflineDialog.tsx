import '../sharing/share.css';
import './offline.css';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { formatLink } from '../../link/link';
import { changeView, type State } from '../../store/store';
import { Modal } from '../../ui/Modal';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { linkOf } from '../sharing/address';
import { sharedLink } from '../sharing/sharedLink';
import { classroomFile } from './classroomFile';
import type { Contents } from './contents';
import { fetchContents, keep, keeping } from './keeping';
import { offlineTexts } from './offlineTexts';

/** The two ways to do without a network: a file to take along, and this browser's own copy. */
export default function OfflineDialog() {
  const { store } = useOrrery();
  const words = useWords();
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
            <h2 id="offline-title">{words.title}</h2>
            <button type="button" className="quiet" aria-label={words.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          {site === undefined ? (
            <Ways />
          ) : (
            <p>
              {words.isFile}{' '}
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

function useWords() {
  return offlineTexts[useOrreryState(({ view }) => view.lang)];
}

function Ways() {
  const { store } = useOrrery();
  const words = useWords();
  const state = useStore(keeping);
  const [contents, setContents] = useState<Contents | null>(null);
  // Only sizes depend on it; a download asks again, and says what fails.
  useEffect(() => void fetchContents().then(setContents, () => undefined), []);
  const sizeOf = (kind: 'stored' | 'packed') =>
    contents === null ? '' : words.size((contents[kind] / 1e6).toFixed(0));
  return (
    <>
      <Download size={sizeOf('packed')} />
      <section className="offline-kept" data-keeping={state}>
        <h3 className="label">{words.browser}</h3>
        <p className="look" role="status">
          {words.keeping[state]}
        </p>
        {(state === 'notYet' || state === 'failed') && (
          <p className="buttons">
            <button type="button" className="btn" onClick={() => void keep(store)}>
              {words.keep}
            </button>
            <span className="look">{sizeOf('stored')}</span>
          </p>
        )}
      </section>
    </>
  );
}

function scenarioOf({ place, run }: State) {
  // A live run is its server's.
  return 'route' in place && place.route.kind !== 'live' ? run?.input.scenario : undefined;
}

/** The run from its beginning, with what was done to it, in the language of now: the hall's computer knows neither. */
async function openingOf(state: State): Promise<string> {
  if (scenarioOf(state) === undefined) return '';
  const wish = { what: 'run', changes: true, lang: state.view.lang, theme: null } as const;
  return formatLink(sharedLink(await linkOf(state), wish));
}

function Download({ size }: { readonly size: string }) {
  const { store } = useOrrery();
  const words = useWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(scenarioOf);
  const name = scenario === undefined ? 'orrery.html' : `orrery-${scenario.id}.html`;
  /** A number is how far it is, in percent. */
  const [state, setState] = useState<number | 'saved' | 'cancelled' | 'failed' | null>(null);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);

  async function download(): Promise<void> {
    const own = new AbortController();
    const { signal } = own;
    running.current = own;
    setState(0);
    try {
      const onProgress = (share: number) => signal.aborted || setState(Math.floor(share * 100));
      const hash = await openingOf(store.getState());
      save(name, await classroomFile({ hash, signal, onProgress }), 'text/html');
      setState('saved');
    } catch {
      if (!signal.aborted) setState('failed');
      own.abort();
    }
  }

  function cancel(): void {
    running.current?.abort();
    setState('cancelled');
  }

  const isBusy = typeof state === 'number';
  const ends = { saved: words.saved(name), cancelled: words.cancelled, failed: words.failed };
  const said = isBusy ? (state < 100 ? words.fetching : words.packing) : state && ends[state];
  return (
    <>
      <p>
        {words.about} {scenario ? words.opensAt(scenario.title[lang]) : words.opensHome}
      </p>
      <p className="offline-name">
        <code>{name}</code> <span className="look">{size}</span>
      </p>
      <p className="buttons">
        {/* One button, so that the focus stays where it is. */}
        <button
          type="button"
          className={isBusy ? 'btn' : 'btn primary'}
          data-first-focus
          onClick={isBusy ? cancel : () => void download()}
        >
          {isBusy ? words.cancel : words.download}
        </button>
        {isBusy && <progress aria-label={words.title} max={100} value={state} />}
      </p>
      <p className="look offline-said" role="status">
        {said}
      </p>
    </>
  );
}
