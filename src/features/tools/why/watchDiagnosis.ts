/**
 * Polls the simulation's worker for the cluster's problems, and fetches the chain of causes when
 * the user asks "Why?" about one of them.
 *
 * Nothing else writes the problems and the answer into the store, and an unsolved lab does not
 * mount it. A chain belongs to one moment: a later pause asks again, and another past drops the
 * question, because event numbers change with it.
 */

import type { Orrery } from '../../../hooks/useOrrery';
import { movePresent } from '../../../store/actions/commandSteps';
import {
  askWhy,
  closeWhy,
  dropQuestion,
  showAnswer,
  showProblems,
} from '../../../store/actions/diagnosis';
import { getPresentTime } from '../../../store/commandSteps';
import { hasProblem, type WhyQuestion } from '../../../store/diagnosis';
import { logError } from '../../../store/logError';
import { getStagePanel, hasMap, showMainPanel } from '../../../store/panelSelectors';
import type { State, Store } from '../../../store/store';
import { clamp } from '../../../viz/geometry';
import { consoleStore } from '../console/consoleStore';
import { fetchAnswer } from './fetchAnswer';

/**
 * The first query loads the diagnostic code. It is delayed so that it does not slow down the first
 * render, or the first command's output.
 */
const FIRST_DELAY_MS = 600;
const PAUSED_DELAY_MS = 120;
const PLAYING_DELAY_MS = { min: 1000, max: 5000 };
/** During playback, the delay is this many times what the last query took. */
const PLAYING_COST_RATIO = 20;
/** What the Machines view has a mark for, itself or through its pods. */
const SUBJECT_ON_MACHINES =
  /^(kubectl|apiserver|etcd|scheduler|controllers|cloud|kubelet|machine|node|pod|deployment|\w+set)\b/;

const isPaused = ({ playback }: State) => playback.state === 'paused' || playback.state === 'atEnd';

/** Keeps the store's `diagnosis` up to date. Returns a function that stops and clears it. */
export function watchDiagnosis(orrery: Orrery): () => void {
  const { store } = orrery;
  const stopPolling = pollProblems(orrery);
  let askedFrom: number | null = null;
  const unsubscribe = store.subscribe((state, before) => {
    const { question } = state.diagnosis;
    if (question === undefined) return;
    // A question about the past is asked before the cursor has gone there, which is no move.
    if (question !== before.diagnosis.question) askedFrom = state.instant.at;
    if (state.instant.at <= question.at) askedFrom = null;
    const hasMovedOn =
      !question.isPinned && state.instant.at > question.at && state.instant.at !== askedFrom;
    const shouldAskAgain = hasMovedOn && state.view.dock === 'why' && isPaused(state);
    if (question !== before.diagnosis.question) void answerQuestion(orrery, question);
    else if (haveActionsChanged(state, before, question.at)) dropQuestion(store);
    else if (shouldAskAgain) askWhy(store, question.subject);
  });
  // A card can ask before this watch begins, as before a lesson's question is answered. If the user
  // has moved on since, answering would pull the cursor back.
  const {
    diagnosis: { question },
    instant,
  } = store.getState();
  if (question?.isPinned || question?.at === instant.at) void answerQuestion(orrery, question);
  else if (question !== undefined) closeWhy(store);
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
function haveActionsChanged(state: State, before: State, at: number): boolean {
  if (state.run?.input.actions === before.run?.input.actions) return false;
  const formatPast = ({ run }: State) =>
    JSON.stringify(run?.input.actions.filter((action) => action.at <= at));
  return formatPast(state) !== formatPast(before);
}

/**
 * Queries the problems whenever the playback cursor has moved, with at most one query in flight.
 * Returns a function that stops polling.
 */
function pollProblems({ store, session, labRules }: Orrery): () => void {
  let timer: ReturnType<typeof setTimeout> | null = setTimeout(poll, FIRST_DELAY_MS);
  /** The cursor has moved since the last query was sent. */
  let isStale = true;
  let isQuerying = false;
  let isStopped = false;
  let hasQueried = false;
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
    // No query is sent while loading or seeking. The subscription below schedules one afterwards.
    if (!isPaused(state) && state.playback.state !== 'playing') return;
    // The first query is postponed while a terminal command is being computed.
    if (!hasQueried && consoleStore.getState().isBusy) return schedule();
    isStale = false;
    isQuerying = true;
    hasQueried = true;
    const startedAt = performance.now();
    // In a lab, the query returns null unless `reveals` is set. Setting it is safe, because a lab's
    // page starts polling only once the student may see the problems.
    const problems = await session
      .query('problems', { reveals: labRules !== undefined })
      .catch(logError);
    isQuerying = false;
    lastQueryMs = performance.now() - startedAt;
    const isSameRun = store.getState().runId === state.runId;
    if (!isStopped && isSameRun && problems !== null) showProblems(store, problems);
    schedule();
  }

  const unsubscribe = store.subscribe((state, before) => {
    if (state.instant === before.instant && state.playback === before.playback) return;
    isStale = true;
    // On a pause, the pending timer is replaced, because it has the longer delay used in playback.
    if (timer !== null && hasQueried && isPaused(state) && !isPaused(before)) {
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

/** Goes to the question's moment and answers it. The search runs only while the Why tab is open. */
function answerQuestion(orrery: Orrery, question: WhyQuestion): Promise<void> {
  const { store } = orrery;
  showMoment(orrery, question.at);
  return fetchAnswer(orrery, question, {
    show(answer) {
      const isFirstChain = !store.getState().diagnosis.answer?.chain;
      if (isFirstChain && hasProblem(answer.chain))
        showMap(store, answer.chain?.links[0]?.subject ?? '');
      showAnswer(store, question, answer);
    },
    getIntent() {
      const { diagnosis, view } = store.getState();
      if (diagnosis.question !== question) return 'abandon';
      if (diagnosis.isSearchStopped) return 'stop';
      return view.dock === 'why' ? 'search' : 'rest';
    },
  });
}

/** Switches to the map, unless the Machines view is open and draws the `subject` of the symptom. */
function showMap(store: Store, subject: string): void {
  const state = store.getState();
  // The rest of a guide about etcd is told on the ring, and a phone has no tab that leads back.
  const isGuide = state.run?.input.scenario.lab?.parts !== undefined;
  if (isGuide && getStagePanel(state)?.name === 'raft' && /^etcd\b/.test(subject)) return;
  const canDrawHere =
    getStagePanel(state)?.name === 'machines' && SUBJECT_ON_MACHINES.test(subject);
  if (hasMap(state) && !canDrawHere) showMainPanel(store, 'cluster');
}

/** Pauses at the time `at`. Going back does not change the time at which the next command runs. */
export function showMoment({ store, session }: Orrery, at: number): void {
  const state = store.getState();
  if (at < state.instant.at) movePresent(store, getPresentTime(state));
  if (at === state.instant.at && isPaused(state)) return;
  session.look({ at });
}
