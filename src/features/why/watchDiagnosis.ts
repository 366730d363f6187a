/**
 * Polls the simulation's worker for the cluster's problems, and fetches the chain of causes when
 * the user asks "Why?" about one of them.
 */

import type { Orrery } from '../../hooks/useOrrery';
import { movePresent } from '../../store/actions/commandSteps';
import {
  askWhy,
  closeWhy,
  dropQuestion,
  showAnswer,
  showProblems,
} from '../../store/actions/diagnosis';
import { getPresentTime } from '../../store/commandSteps';
import type { WhyQuestion } from '../../store/diagnosis';
import { getStagePanel, hasMap, showMainPanel } from '../../store/panelSelectors';
import type { State } from '../../store/store';
import { clamp } from '../../viz/geometry';
import { consoleStore } from '../console/consoleController';

/** The first query loads the diagnostic code, which must not delay the first picture or answer. */
const FIRST_DELAY_MS = 600;
const PAUSED_DELAY_MS = 120;
const PLAYING_DELAY_MS = { min: 1000, max: 5000 };
/** During playback, the delay is this many times what the last query took. */
const PLAYING_COST_RATIO = 20;

const isPaused = ({ playback }: State) => playback.state === 'paused' || playback.state === 'atEnd';

/** Returns a function that stops watching and clears the diagnosis. */
export function watchDiagnosis(orrery: Orrery): () => void {
  const { store } = orrery;
  const stopPolling = pollProblems(orrery);
  const unsubscribe = store.subscribe((state, before) => {
    const { question } = state.diagnosis;
    if (question === undefined) return;
    const hasMovedOn = !question.isPinned && state.instant.at > question.at;
    const shouldAskAgain = hasMovedOn && state.view.dock === 'why' && isPaused(state);
    if (question !== before.diagnosis.question) void answerQuestion(orrery, question);
    else if (hasOtherPast(state, before, question.at)) dropQuestion(store);
    else if (shouldAskAgain) askWhy(store, question.subject);
  });
  const { question } = store.getState().diagnosis;
  if (question !== undefined) void answerQuestion(orrery, question);
  return () => {
    stopPolling();
    unsubscribe();
    closeWhy(store);
    showProblems(store, null);
  };
}

/**
 * Whether the actions up to `at` have changed, as after an undo or on another branch. A chain of
 * causes refers to events by number, so it is then no longer valid.
 */
function hasOtherPast(state: State, before: State, at: number): boolean {
  if (state.run?.input.actions === before.run?.input.actions) return false;
  const formatPast = ({ run }: State) =>
    JSON.stringify(run?.input.actions.filter((action) => action.at <= at));
  return formatPast(state) !== formatPast(before);
}

/** Asks again whenever the cursor has moved, one query at a time. Returns a function that stops. */
function pollProblems({ store, session, labRules }: Orrery): () => void {
  let timer: ReturnType<typeof setTimeout> | null = setTimeout(poll, FIRST_DELAY_MS);
  /** The cursor has moved since the last query was sent. */
  let isStale = true;
  let isQuerying = false;
  let isStopped = false;
  let hasAsked = false;
  let lastQueryMs = 0;

  function schedule(): void {
    if (isQuerying || isStopped || !isStale || timer !== null) return;
    const { min, max } = PLAYING_DELAY_MS;
    const playingDelay = clamp(PLAYING_COST_RATIO * lastQueryMs, min, max);
    timer = setTimeout(poll, isPaused(store.getState()) ? PAUSED_DELAY_MS : playingDelay);
  }

  async function poll(): Promise<void> {
    timer = null;
    const state = store.getState();
    // The end of a seek schedules the next query.
    if (!isPaused(state) && state.playback.state !== 'playing') return;
    if (!hasAsked && consoleStore.getState().isBusy) return schedule();
    isStale = false;
    isQuerying = true;
    hasAsked = true;
    const startedAt = performance.now();
    // A lab withholds its problems without `reveals`. Its page watches only once it may show them.
    const problems = await session
      .query('problems', { reveals: labRules !== undefined })
      // The run was replaced, or has crashed and shows its own error.
      .catch(() => undefined);
    isQuerying = false;
    lastQueryMs = performance.now() - startedAt;
    // An answer about another branch would be shown until the next one.
    const isSameBranch = store.getState().branches.current === state.branches.current;
    if (!isStopped && isSameBranch && problems !== undefined) showProblems(store, problems);
    schedule();
  }

  const unsubscribe = store.subscribe((state, before) => {
    if (state.instant === before.instant && state.playback === before.playback) return;
    isStale = true;
    // A pause does not wait out the longer delay of playback.
    if (timer !== null && hasAsked && isPaused(state) && !isPaused(before)) {
      clearTimeout(timer);
      timer = null;
    }
    schedule();
  });
  return () => {
    isStopped = true;
    if (timer !== null) clearTimeout(timer);
    unsubscribe();
  };
}

/**
 * Shows the chain of causes first. Its proof, a replay without the blamed actions, follows later.
 */
async function answerQuestion(orrery: Orrery, question: WhyQuestion): Promise<void> {
  const { store, session, labRules } = orrery;
  const state = store.getState();
  // The chain is drawn on the map, or on the Machines view unless an object is being followed.
  const canDrawHere = getStagePanel(state)?.name === 'machines' && state.view.followed === '';
  if (hasMap(state) && !canDrawHere) showMainPanel(store, 'cluster');
  showMoment(orrery, question.at);
  const moment = { at: question.at, reveals: labRules !== undefined };
  const chain = await session
    .query('why', { ...moment, subject: question.subject })
    .catch(() => null);
  showAnswer(store, question, { chain });
  if (!chain?.actions.length || store.getState().diagnosis.question !== question) return;
  const events = chain.actions.map(({ event }) => event);
  const proof = await session
    .query('whyProof', { ...moment, symptom: chain.symptom, events })
    .catch(() => null);
  showAnswer(store, question, { proof });
}

/** Pauses at a moment. Looking back does not move the time at which the next command runs. */
export function showMoment({ store, session }: Orrery, at: number): void {
  const state = store.getState();
  if (at < state.instant.at) movePresent(store, getPresentTime(state));
  if (at === state.instant.at && isPaused(state)) return;
  session.look({ at });
}
