/** The "Find me a run where …" dialog: the goal form, the find job, and its results. */

import './find.css';
import { type FormEvent, type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { createStore, type StoreApi, useStore } from 'zustand';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import type { PlainDocument } from '../../../find/goals';
import type { FindProblem } from '../../../find/grammar';
import { findPresetGoal } from '../../../find/grammar';
import type { FindRequest } from '../../../find/request';
import { formatCaveats } from '../../../find/results';
import { type Orrery, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { FIND_LIMITS } from '../../../scenario/format/schema';
import { parseScenario } from '../../../scenario/read/yaml';
import { withoutHomeRun } from '../../../store/homePictures';
import { changeView } from '../../../store/store';
import { createWorker } from '../../../worker/client/workerPlayer';
import { formatGroupedNumber } from '../../../worker/lessons/narration';
import { exportRunAsYaml } from '../share/runAsFile';
import { FindOptionFields } from './FindOptionFields';
import { FoundRun } from './FoundRun';
import {
  createFormValues,
  type FindFormValues,
  parseFindForm,
  searchesCurrentScenario,
} from './findForm';
import { FindRunner, type FindStatus } from './findRunner';
import { findTexts } from './findTexts';
import { GoalSentence } from './GoalSentence';

interface FindState {
  readonly values: FindFormValues;
  /** The find job for exactly these values, or null if none was started. */
  readonly activeFind: ActiveFind | null;
}

interface ActiveFind {
  readonly runner: FindRunner;
  readonly status: FindStatus;
  /** The scenario that was searched; null for a plain cluster. */
  readonly document: PlainDocument | null;
}

/** The state outlives the dialog, so a user who opens a match can come back for the next one. */
const findStores = new WeakMap<Orrery, StoreApi<FindState>>();

function getFindStore(orrery: Orrery): StoreApi<FindState> {
  const findStore =
    findStores.get(orrery) ??
    createStore<FindState>(() => ({ values: createFormValues(), activeFind: null }));
  findStores.set(orrery, findStore);
  const { view, run } = orrery.store.getState();
  const values =
    view.findOpen === 'lesson' ? createFormValues(run?.input.scenario.summary?.find) : null;
  if (values !== null && JSON.stringify(values) !== JSON.stringify(findStore.getState().values))
    findStore.setState({ values, activeFind: null });
  return findStore;
}

export default function FindDialog() {
  const orrery = useOrrery();
  const { store, session } = orrery;
  const labels = findTexts[useOrreryState(({ view }) => view.lang)];
  const isBlack = useOrreryState(({ view }) => view.isBlack);
  const [findStore] = useState(() => getFindStore(orrery));
  useEffect(() => {
    // Pausing updates the URL to the current moment and frees the CPU for the find job.
    session.pause();
    return () => findStore.getState().activeFind?.runner.cancel();
  }, [session, findStore]);
  return (
    <Modal
      className={isBlack ? 'search-dialog blacked-out' : 'search-dialog'}
      label={labels.title}
      onClose={() => changeView(store, { findOpen: false })}
      onKeyDown={(event) => handleClickerKey(event, store)}
    >
      {(close) => (
        <>
          <FindForm findStore={findStore} />
          <CloseButton className="quiet search-close" onClick={close} />
        </>
      )}
    </Modal>
  );
}

/**
 * When presenting, the clicker's forward key starts the find job and then opens the match. By
 * default it would change the selected goal.
 */
function handleClickerKey(event: KeyboardEvent<HTMLDialogElement>, store: Orrery['store']): void {
  const { key, target, currentTarget: dialog } = event;
  const { presenting, isBlack } = store.getState().view;
  const isTyped = key === '.' && target instanceof HTMLInputElement;
  if (!isBlack && (!presenting || isTyped || !['PageDown', 'PageUp', '.'].includes(key))) return;
  event.preventDefault();
  if (isBlack || key === '.') changeView(store, { isBlack: !isBlack });
  else if (key === 'PageUp') {
    dialog.close();
    // The close event comes later, and would undo a forward key that is pressed before it.
    changeView(store, { findOpen: false });
  } else
    dialog.querySelector<HTMLElement>('.btn.primary, [data-standing="cancelled"] .btn')?.click();
}

function FindForm({ findStore }: { readonly findStore: StoreApi<FindState> }) {
  const { store } = useOrrery();
  const labels = findTexts[useOrreryState(({ view }) => view.lang)];
  const values = useStore(findStore, (state) => state.values);
  const hasActiveFind = useStore(findStore, ({ activeFind }) => activeFind !== null);
  const usesCurrentScenario =
    useOrreryState((state) => withoutHomeRun(state).run !== null) &&
    searchesCurrentScenario(values);
  const currentDocument = useCurrentDocument(usesCurrentScenario);
  const document =
    usesCurrentScenario && typeof currentDocument === 'object' ? currentDocument : null;
  const isWaiting = usesCurrentScenario && document === null;
  const parsedForm = useMemo(() => parseFindForm(values, document), [values, document]);
  const { request } = parsedForm;
  const isUnfinished = values.clauses.some(
    (piece) =>
      findPresetGoal(piece) === undefined &&
      (piece.name === '' || (piece.kind === 'path' && piece.value === '')),
  );
  // A goal from a lesson is complete, so its errors show immediately.
  const isFromLesson = useOrreryState(({ view }) => view.findOpen === 'lesson');
  const [wasSubmitted, setSubmitted] = useState(isFromLesson);
  // A find job made in another scenario can be repeated in the current one.
  const isFromOtherScenario = useStore(
    findStore,
    ({ activeFind }) =>
      activeFind !== null &&
      activeFind.status.kind !== 'searching' &&
      !isWaiting &&
      JSON.stringify(activeFind.document) !== JSON.stringify(document),
  );

  function change(patch: Partial<FindFormValues>): void {
    findStore.getState().activeFind?.runner.cancel();
    findStore.setState({ values: { ...values, ...patch }, activeFind: null });
    setSubmitted(false);
  }

  function submit(event: FormEvent): void {
    event.preventDefault();
    setSubmitted(true);
    if ('goal' in request && !isWaiting) startFind(findStore, request);
    changeView(store, { searchedIn: store.getState().run?.input.scenario.id ?? '' });
  }

  return (
    <form onSubmit={submit}>
      <GoalSentence
        sentence={values}
        defaults={parsedForm.defaults}
        document={document}
        onChange={change}
      />
      <FindOptionFields
        values={values}
        parsedForm={parsedForm}
        usesCurrentScenario={usesCurrentScenario}
        onChange={change}
      />
      <div role="alert" className="search-errors">
        {usesCurrentScenario && currentDocument === 'failed' && (
          <p>
            <b>{labels.loadFailed}</b>
          </p>
        )}
        {/* An unfilled blank is not an error yet. */}
        {'problem' in request && !isWaiting && (wasSubmitted || !isUnfinished) && (
          <ProblemMessage {...request} />
        )}
      </div>
      {hasActiveFind && <FindOutcome findStore={findStore} />}
      {(!hasActiveFind || isFromOtherScenario) && (
        <p className="search-buttons">
          <button
            type="submit"
            className={hasActiveFind ? 'btn' : 'btn primary'}
            aria-busy={isWaiting && currentDocument === 'coming'}
            disabled={isWaiting}
          >
            {hasActiveFind ? labels.searchHere : labels.search}
          </button>
          {usesCurrentScenario &&
            (currentDocument === 'failed' || ('problem' in request && !isUnfinished)) && (
              <button
                type="button"
                className="btn"
                onClick={() => change({ inCurrentScenario: false })}
              >
                {labels.searchPlainCluster}
              </button>
            )}
        </p>
      )}
    </form>
  );
}

function startFind(findStore: StoreApi<FindState>, request: FindRequest): void {
  findStore.getState().activeFind?.runner.cancel();
  const workerPool = { size: navigator.hardwareConcurrency || 2, createWorker };
  const runner: FindRunner = new FindRunner(request, workerPool, (status) =>
    findStore.setState({ activeFind: { runner, status, document: request.document ?? null } }),
  );
  runner.findNext();
}

/** Loads the current scenario, including the user's actions, as Share would save it. */
function useCurrentDocument(isEnabled: boolean): PlainDocument | 'coming' | 'failed' {
  const { store, library } = useOrrery();
  const [document, setDocument] = useState<PlainDocument | 'coming' | 'failed'>('coming');
  useEffect(() => {
    if (!isEnabled) return;
    exportRunAsYaml(store, library, true)
      .then(parseScenario)
      .then(
        (parsed) =>
          setDocument('document' in parsed ? (parsed.document as PlainDocument) : 'failed'),
        () => setDocument('failed'),
      );
  }, [isEnabled, store, library]);
  return document;
}

function ProblemMessage({ problem, fix }: FindProblem) {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <p>
      <b>{problem[lang]}</b>
      {fix[lang] !== '' && `${{ en: ';', ko: ' —' }[lang]} ${fix[lang]}`}
    </p>
  );
}

const BUDGET_GROWTH_FACTOR = 5;

function FindOutcome({ findStore }: { readonly findStore: StoreApi<FindState> }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = findTexts[lang];
  const activeFind = useStore(findStore, (state) => state.activeFind);
  const box = useRef<HTMLElement>(null);
  const statusKind = activeFind?.status.kind;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each change of status removes the focused button
  useEffect(() => {
    const next = box.current?.querySelector<HTMLElement>('[data-next]');
    if (window.document.activeElement === window.document.body) next?.focus();
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [statusKind]);
  if (activeFind === null) return null;
  const { runner, status } = activeFind;
  const { matches } = runner;
  const { budget } = runner.job;
  const runs = 'runs' in status ? formatGroupedNumber(status.runs) : '';
  const largerBudget = Math.min(budget * BUDGET_GROWTH_FACTOR, FIND_LIMITS.budget);
  const renderButton = (text: string, onClick: () => void) => (
    <button key={text} type="button" className="btn" data-next="" onClick={onClick}>
      {text}
    </button>
  );
  const widenButton =
    largerBudget > budget &&
    renderButton(labels.extendBudget(formatGroupedNumber(largerBudget)), () =>
      runner.extendBudget(largerBudget),
    );
  const last = status.kind === 'none' ? (status.nearest ?? matches.at(-1)) : undefined;
  return (
    <section className="search-outcome" ref={box} data-standing={status.kind}>
      <div role="status" className="search-summary">
        {status.kind === 'searching' && (status.isShrinking ? labels.shrinking : labels.searching)}
        {status.kind === 'cancelled' && labels.cancelled(runs)}
        {status.kind === 'found' && (
          <>
            <b>{matches.length > 1 ? labels.foundAnother(runs) : labels.found(runs)}</b>{' '}
            {status.report.actionsBefore > status.report.best.addedActions.length &&
              labels.shrunk(status.report.actionsBefore, status.report.best.addedActions.length)}
          </>
        )}
        {status.kind === 'none' && (
          <>
            <b>{matches.length > 0 ? labels.noOtherMatch(runs) : labels.noMatch(runs)}</b>{' '}
            {labels.noProof}{' '}
            {matches.length === 0 && `${formatCaveats(runner.job, status, lang).join(' ')} `}
            {last !== undefined && (matches.length > 0 ? labels.lastFound : labels.nearest)}
          </>
        )}
        {status.kind === 'refused' && (
          <div className="search-errors">
            <ProblemMessage {...status} />
          </div>
        )}
        {status.kind === 'failed' && (
          <>
            {labels.failed} <code>{status.message}</code>
          </>
        )}
      </div>
      {status.kind === 'searching' && (
        <label className="search-progress">
          <progress value={status.runs} max={budget} />
          {labels.progress(runs, formatGroupedNumber(budget))}
        </label>
      )}
      {status.kind === 'found' ? (
        <FoundRun match={status.report.best}>
          {renderButton(labels.findAnother, () => runner.findNext())}
        </FoundRun>
      ) : last !== undefined ? (
        <FoundRun match={last.best}>{widenButton}</FoundRun>
      ) : (
        status.kind !== 'refused' && (
          <p className="search-buttons">
            {status.kind === 'none'
              ? widenButton
              : status.kind === 'searching'
                ? renderButton(labels.cancel, () => runner.cancel())
                : renderButton(labels.resume, () => runner.findNext())}
          </p>
        )
      )}
    </section>
  );
}
