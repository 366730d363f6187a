import './finding.css';
import { type FormEvent, type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { createStore, type StoreApi, useStore } from 'zustand';
import { newWorker } from '../../player/workerPlayer';
import { MOST } from '../../scenario/schema';
import { parseScenario } from '../../scenario/yaml';
import { caveatsOf } from '../../search/finds';
import type { Written } from '../../search/goals';
import type { Refusal } from '../../search/grammar';
import { readyOf } from '../../search/grammar';
import type { Ask } from '../../search/question';
import { changeView } from '../../store/store';
import { Modal } from '../../ui/Modal';
import { printNumber } from '../../ui/narration';
import { type Orrery, useOrrery, useOrreryState } from '../../ui/orrery';
import { fileOfRun } from '../sharing/runAsFile';
import { FoundRun } from './FoundRun';
import { texts } from './findTexts';
import { GoalSentence } from './GoalSentence';
import { Leeway } from './Leeway';
import { SearchParty, type Standing } from './searchParty';
import { isAskedHere, understand, type Wish, wishOf } from './wish';

/** "Find me a run where …": the question, the search for it, and what has come of that. */

interface Kept {
  readonly wish: Wish;
  /** Of this very wish; null = nobody has searched for it. */
  readonly search: Searched | null;
}

interface Searched {
  readonly party: SearchParty;
  readonly standing: Standing;
  /** The scenario that it was asked in; null = a plain cluster. */
  readonly document: Written | null;
}

/** It outlives the dialog: who has opened a find comes back for the next. */
const keptFor = new WeakMap<Orrery, StoreApi<Kept>>();

function keptOf(orrery: Orrery): StoreApi<Kept> {
  const kept = keptFor.get(orrery) ?? createStore<Kept>(() => ({ wish: wishOf(), search: null }));
  keptFor.set(orrery, kept);
  const { view, run } = orrery.store.getState();
  const wish = view.findOpen === 'lesson' ? wishOf(run?.input.scenario.closing?.find) : null;
  if (wish !== null && JSON.stringify(wish) !== JSON.stringify(kept.getState().wish))
    kept.setState({ wish, search: null });
  return kept;
}

export default function FindDialog() {
  const orrery = useOrrery();
  const { store, session } = orrery;
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const isBlack = useOrreryState(({ view }) => view.isBlack);
  const [kept] = useState(() => keptOf(orrery));
  useEffect(() => {
    // The address bar then says where one was, and the cores are free.
    session.pause();
    return () => kept.getState().search?.party.cancel();
  }, [session, kept]);
  return (
    <Modal
      className={isBlack ? 'find in-the-dark' : 'find'}
      label={words.title}
      onClose={() => changeView(store, { findOpen: false })}
      onKeyDown={(event) => obeyClicker(event, store)}
    >
      {(close) => (
        <>
          <Question kept={kept} />
          <button
            type="button"
            className="quiet find-close"
            aria-label={words.close}
            onClick={close}
          >
            <span aria-hidden="true">✕</span>
          </button>
        </>
      )}
    </Modal>
  );
}

/** In a hall the one key that leads on searches, and then opens what is found; otherwise it would pick another question. */
function obeyClicker(event: KeyboardEvent<HTMLDialogElement>, store: Orrery['store']): void {
  const { key, target, currentTarget: dialog } = event;
  const { presenting, isBlack } = store.getState().view;
  const isTyped = key === '.' && target instanceof HTMLInputElement;
  if (!isBlack && (!presenting || isTyped || !['PageDown', 'PageUp', '.'].includes(key))) return;
  event.preventDefault();
  if (isBlack || key === '.') changeView(store, { isBlack: !isBlack });
  else if (key === 'PageUp') dialog.close();
  else dialog.querySelector<HTMLElement>('.btn.primary, [data-standing="cancelled"] .btn')?.click();
}

function Question({ kept }: { readonly kept: StoreApi<Kept> }) {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const wish = useStore(kept, (state) => state.wish);
  const hasSearch = useStore(kept, ({ search }) => search !== null);
  const isHere = useOrreryState(({ run }) => run !== null) && isAskedHere(wish);
  const staged = useStagedDocument(isHere);
  const document = isHere && typeof staged === 'object' ? staged : null;
  const isWaiting = isHere && document === null;
  const understood = useMemo(() => understand(wish, document), [wish, document]);
  const { ask } = understood;
  const isUnfinished = wish.pieces.some(
    (piece) =>
      readyOf(piece) === undefined &&
      (piece.name === '' || (piece.kind === 'path' && piece.value === '')),
  );
  // A lesson's sentence is not being typed.
  const isOfLesson = useOrreryState(({ view }) => view.findOpen === 'lesson');
  const [isTried, setTried] = useState(isOfLesson);
  // Asked in another scenario than the one on the stage now, it can be asked anew.
  const isElsewhere = useStore(
    kept,
    ({ search }) =>
      search !== null &&
      search.standing.is !== 'searching' &&
      !isWaiting &&
      JSON.stringify(search.document) !== JSON.stringify(document),
  );

  function change(part: Partial<Wish>): void {
    kept.getState().search?.party.cancel();
    kept.setState({ wish: { ...wish, ...part }, search: null });
    setTried(false);
  }

  function submit(event: FormEvent): void {
    event.preventDefault();
    setTried(true);
    if ('goal' in ask && !isWaiting) begin(kept, ask);
    changeView(store, { searchedIn: store.getState().run?.input.scenario.id ?? '' });
  }

  return (
    <form onSubmit={submit}>
      <GoalSentence
        sentence={wish}
        usual={understood.usual}
        document={document}
        onChange={change}
      />
      <Leeway wish={wish} understood={understood} isHere={isHere} onChange={change} />
      <div role="alert" className="find-wrong">
        {isHere && staged === 'failed' && (
          <p>
            <b>{words.unread}</b>
          </p>
        )}
        {/* A blank that is not filled yet is no mistake. */}
        {'problem' in ask && !isWaiting && (isTried || !isUnfinished) && <Wrong {...ask} />}
      </div>
      {hasSearch && <Outcome kept={kept} />}
      {(!hasSearch || isElsewhere) && (
        <p className="find-buttons">
          <button
            type="submit"
            className={hasSearch ? 'btn' : 'btn primary'}
            aria-busy={isWaiting && staged === 'coming'}
            disabled={isWaiting}
          >
            {hasSearch ? words.searchHere : words.search}
          </button>
          {isHere && (staged === 'failed' || ('problem' in ask && !isUnfinished)) && (
            <button type="button" className="btn" onClick={() => change({ here: false })}>
              {words.askPlain}
            </button>
          )}
        </p>
      )}
    </form>
  );
}

function begin(kept: StoreApi<Kept>, ask: Ask): void {
  kept.getState().search?.party.cancel();
  const crew = { size: navigator.hardwareConcurrency || 2, hire: newWorker };
  const party: SearchParty = new SearchParty(ask, crew, (standing) =>
    kept.setState({ search: { party, standing, document: ask.document ?? null } }),
  );
  party.goOn();
}

/** The scenario on the stage with what was done in it, as Share's file has it; fetched once it is wanted. */
function useStagedDocument(isWanted: boolean): Written | 'coming' | 'failed' {
  const { store, library } = useOrrery();
  const [document, setDocument] = useState<Written | 'coming' | 'failed'>('coming');
  useEffect(() => {
    if (!isWanted) return;
    fileOfRun(store, library, true)
      .then(parseScenario)
      .then(
        (parsed) => setDocument('document' in parsed ? (parsed.document as Written) : 'failed'),
        () => setDocument('failed'),
      );
  }, [isWanted, store, library]);
  return document;
}

function Wrong({ problem, remedy }: Refusal) {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <p>
      <b>{problem[lang]}</b>
      {remedy[lang] !== '' && `${lang === 'ko' ? ' —' : ';'} ${remedy[lang]}`}
    </p>
  );
}

/** By so much a budget is offered larger. */
const WIDER = 5;

function Outcome({ kept }: { readonly kept: StoreApi<Kept> }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const search = useStore(kept, (state) => state.search);
  const box = useRef<HTMLElement>(null);
  const is = search?.standing.is;
  // biome-ignore lint/correctness/useExhaustiveDependencies: with each standing the button that was pressed is gone
  useEffect(() => {
    const next = box.current?.querySelector<HTMLElement>('[data-next]');
    if (window.document.activeElement === window.document.body) next?.focus();
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [is]);
  if (search === null) return null;
  const { party, standing } = search;
  const { finds } = party;
  const { budget } = party.search;
  const runs = 'runs' in standing ? printNumber(standing.runs) : '';
  const wider = Math.min(budget * WIDER, MOST.budget);
  const button = (text: string, act: () => void) => (
    <button key={text} type="button" className="btn" data-next="" onClick={act}>
      {text}
    </button>
  );
  const widen = wider > budget && button(words.widen(printNumber(wider)), () => party.widen(wider));
  const last = standing.is === 'none' ? (standing.nearest ?? finds.at(-1)) : undefined;
  return (
    <section className="find-outcome" ref={box} data-standing={standing.is}>
      <div role="status" className="find-said">
        {standing.is === 'searching' && (standing.isShrinking ? words.shrinking : words.searching)}
        {standing.is === 'cancelled' && words.cancelled(runs)}
        {standing.is === 'found' && (
          <>
            <b>{finds.length > 1 ? words.another(runs) : words.found(runs)}</b>{' '}
            {standing.report.deedsBefore > standing.report.best.deeds.length &&
              words.shrunk(standing.report.deedsBefore, standing.report.best.deeds.length)}
          </>
        )}
        {standing.is === 'none' && (
          <>
            <b>{finds.length > 0 ? words.noOther(runs) : words.none(runs)}</b> {words.noProof}{' '}
            {finds.length === 0 && `${caveatsOf(party.search, standing, lang).join(' ')} `}
            {last !== undefined && (finds.length > 0 ? words.lastFound : words.nearest)}
          </>
        )}
        {standing.is === 'refused' && (
          <div className="find-wrong">
            <Wrong {...standing} />
          </div>
        )}
        {standing.is === 'failed' && (
          <>
            {words.failed} <code>{standing.message}</code>
          </>
        )}
      </div>
      {standing.is === 'searching' && (
        <label className="find-progress">
          <progress value={standing.runs} max={budget} />
          {words.progress(runs, printNumber(budget))}
        </label>
      )}
      {standing.is === 'found' ? (
        <FoundRun shown={standing.report.best}>
          {button(words.lookAgain, () => party.goOn())}
        </FoundRun>
      ) : last !== undefined ? (
        <FoundRun shown={last.best}>{widen}</FoundRun>
      ) : (
        standing.is !== 'refused' && (
          <p className="find-buttons">
            {standing.is === 'none'
              ? widen
              : standing.is === 'searching'
                ? button(words.cancel, () => party.cancel())
                : button(words.goOn, () => party.goOn())}
          </p>
        )
      )}
    </section>
  );
}
