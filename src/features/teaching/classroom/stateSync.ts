/**
 * Describes what a window shows, as a link plus playback state, and applies such a description in
 * another window.
 */

import type { Orrery } from '../../../hooks/useOrrery';
import type { PresenterState } from '../../../protocols/classroom/classProtocol';
import { formatLink, type LinkViewState, parseLink } from '../../../protocols/link/link';
import { adoptGuesses } from '../../../store/actions/questions';
import { clearAnswers, type Guesses } from '../../../store/guesses';
import { logError } from '../../../store/logError';
import { isPlaying } from '../../../store/playback';
import type { State } from '../../../store/store';
import { pickView, type View } from '../../../store/view';
import { getOpenLesson, subscribeToOpenLesson } from '../../activities/lesson/lessonContext';
import { buildLink } from '../../session/links/buildLink';
import { getMomentKey } from '../../session/links/momentKey';
import { getInitialSeekTarget } from '../../session/links/resolveRunLink';
import { getRoundId, type VoteRound } from '../../tools/activity/poll';

/** The presenter's windows share more state with each other than with a class. */
export interface SharedWindowState extends PresenterState {
  readonly guesses: Guesses;
  readonly view: Partial<View>;
}

/** View settings that are mirrored although links do not contain them. */
export const SYNCED_VIEW_KEYS = [
  'isBlack',
  'qrOpen',
  'maximized',
  'tableView',
  'dock',
  'compress',
  'timelineOpen',
  'pace',
  'votesOpen',
  'talk',
  'levelPoll',
] as const;

/** The link that is sent while no run is shown. */
export const NO_RUN_LINK = '#/';

/** Time between reports during playback. */
const REPORT_INTERVAL_MS = 1_000;

/**
 * Returns the animation position of the current step. A step that has not loaded yet counts as at
 * its start, or at its end if it will not play.
 */
function getPlaybackPosition({ store }: Orrery): Pick<PresenterState, 'isPlaying' | 'millis'> {
  const { place, playback, view } = store.getState();
  if (place.page !== 'lesson') return { isPlaying: isPlaying(playback), millis: null };
  const playbackState = getOpenLesson(store.getState())?.lessonPlayback.playbackStore.getState();
  if (playbackState?.step !== place.step) {
    const willPlay = place.isReturn !== true && !view.reducedMotion;
    return { isPlaying: willPlay, millis: willPlay ? 0 : null };
  }
  const { state, millis } = playbackState;
  return { isPlaying: state === 'playing', millis: state === 'over' ? null : Math.round(millis) };
}

/** Labs and slides put their question into the view, as `levelPoll`. */
function hasOwnPoll({ page }: State['place']): boolean {
  return page === 'lab' || page === 'talk';
}

/** A key that stays the same while only time passes. Null during a transition. */
function getStateKey(orrery: Orrery): string | null {
  const state = orrery.store.getState();
  const { place, run, playback, guesses, view } = state;
  if (place.page === 'opening') return null;
  if (hasOwnPoll(place) && view.talk !== null)
    return JSON.stringify([view.talk.index, view.isBlack, view.votesOpen, view.levelPoll]);
  if (!('route' in place)) return NO_RUN_LINK;
  if (run === null || playback.state === 'loading') return null;
  const playbackPosition = getPlaybackPosition(orrery);
  const moment =
    place.page === 'stage' && playback.state === 'playing'
      ? [
          playback.until,
          getMomentKey({
            ...state,
            playback: { state: 'paused' },
            instant: { ...state.instant, at: 0, eventCount: 0 },
          }),
        ]
      : getMomentKey(state);
  if (moment === null) return null;
  const pageKey = [place.page, run.input.scenario.id, place.page === 'lesson' && state.selection];
  const position = playbackPosition.isPlaying || playbackPosition.millis;
  return JSON.stringify([
    pageKey,
    moment,
    position,
    clearAnswers(guesses),
    pickView(view, SYNCED_VIEW_KEYS),
  ]);
}

/** Lists the steps whose votes are closed. Going back to a question opens its vote again. */
function listClosedQuestions({ place, guesses }: State): number[] {
  const isReopened = (step: number) =>
    place.page === 'lesson' &&
    step === place.step &&
    (place.isReturn === true || guesses[step]?.state === 'skipped');
  return Object.keys(guesses)
    .map(Number)
    .filter((step) => !isReopened(step));
}

async function buildSharedState(
  orrery: Orrery,
  cue: number,
  round: VoteRound,
  withFingerprint: boolean,
): Promise<SharedWindowState> {
  const state = orrery.store.getState();
  const { place, playback, guesses, view, selection } = state;
  const playbackPosition = getPlaybackPosition(orrery);
  const { route, view: linkView } = await (withFingerprint
    ? orrery.address.getMomentLink({ keepsPlaying: true })
    : buildLink(state));
  const { lang: _lang, theme: _theme, ...moment } = linkView;
  const focusParams = place.page === 'lesson' &&
    selection?.kind === 'entity' && { focus: selection.id };
  // Never share a live run's link, which contains its token.
  const isRun =
    route.kind === 'scenario' ||
    route.kind === 'custom' ||
    (hasOwnPoll(place) && view.talk !== null);
  const levelLink = hasOwnPoll(place) ? view.levelPoll?.link : undefined;
  const link = levelLink ?? formatLink({ route, view: { ...moment, ...focusParams } });
  return {
    link: isRun ? await link : NO_RUN_LINK,
    cue,
    ...playbackPosition,
    until: playback.state === 'playing' ? playback.until : null,
    passed: listClosedQuestions(state),
    poll: getRoundId(state, round),
    guesses: clearAnswers(guesses),
    view: pickView(view, SYNCED_VIEW_KEYS),
    ...(place.page === 'stage' &&
      place.fromLessonStep !== undefined && { cameFrom: place.fromLessonStep }),
  };
}

export interface StatePublisher {
  /** Publishes the state again even though it has not changed. */
  republish(): void;
  stop(): void;
}

interface PublishOptions {
  readonly round: () => VoteRound;
  /** Publishes a paused state in Explore a second time, with its fingerprint, which is slow. */
  readonly addsFingerprint?: boolean;
  /** The cue of the state that is replaced. All that are published are higher. */
  readonly lastCue?: number;
}

/** Publishes the window's state on every change, and once a second during playback. */
export function publishSharedState(
  orrery: Orrery,
  { round, addsFingerprint = false, lastCue = 0 }: PublishOptions,
  publish: (shown: SharedWindowState) => void,
): StatePublisher {
  const { store, session } = orrery;
  let lastKey: string | null = null;
  let cue = lastCue;
  let millis = 0;
  let latestRequestId = 0;
  let cursorKey = '';
  let unsubscribeFromPlayback: (() => void) | undefined;

  async function report(withFingerprint = false): Promise<void> {
    const requestId = ++latestRequestId;
    const shown = await buildSharedState(orrery, cue, round(), withFingerprint).catch(logError);
    if (shown === null || requestId !== latestRequestId) return;
    publish(shown);
    const { place, playback } = store.getState();
    const isPaused = playback.state === 'paused' || playback.state === 'atEnd';
    if (!addsFingerprint || withFingerprint || place.page !== 'stage' || !isPaused) return;
    cue += 1;
    await report(true);
  }

  /**
   * A lesson plays animations without moving the cursor. Followers put theirs at the step, so this
   * window does too.
   */
  function moveCursorToStep({ place, run, guesses }: State): void {
    if (place.page !== 'lesson' || run === null) cursorKey = '';
    else {
      const nextCursorKey = [
        run.input.scenario.id,
        run.input.seed,
        place.step,
        Object.keys(guesses),
      ].join();
      if (nextCursorKey === cursorKey) return;
      cursorKey = nextCursorKey;
      session.pauseAndSeek(getInitialSeekTarget({ step: place.step + 1 }, run.input.scenario));
    }
  }

  function checkForChange(): void {
    const stateKey = getStateKey(orrery);
    const positionMs = getPlaybackPosition(orrery).millis ?? 0;
    const isRewound = positionMs < millis;
    millis = positionMs;
    const isSame = stateKey === lastKey && !isRewound;
    // Store null too: a seek during playback ends with the same key and must still be reported.
    lastKey = stateKey;
    if (stateKey === null || isSame) return;
    cue = Math.max(cue + 1, Date.now());
    void report();
    moveCursorToStep(store.getState());
  }

  // Batch changes, which often come in quick succession.
  let isScheduled = false;
  function scheduleCheck(): void {
    if (isScheduled) return;
    isScheduled = true;
    queueMicrotask(() => {
      if (isScheduled) checkForChange();
      isScheduled = false;
    });
  }

  function subscribeToPlayback(): void {
    unsubscribeFromPlayback?.();
    unsubscribeFromPlayback = getOpenLesson(
      store.getState(),
    )?.lessonPlayback.playbackStore.subscribe(scheduleCheck);
  }
  const unsubscribers = [
    store.subscribe(scheduleCheck),
    subscribeToOpenLesson(store, subscribeToPlayback),
  ];
  const interval = setInterval(
    () => lastKey !== null && getPlaybackPosition(orrery).isPlaying && void report(),
    REPORT_INTERVAL_MS,
  );
  subscribeToPlayback();
  scheduleCheck();
  return {
    republish() {
      lastKey = null;
      scheduleCheck();
    },
    stop() {
      latestRequestId += 1;
      isScheduled = false;
      clearInterval(interval);
      for (const unsubscribe of [...unsubscribers, unsubscribeFromPlayback]) unsubscribe?.();
    },
  };
}

export interface StateMirror {
  /** `view` holds this window's overrides of the link's settings. */
  show(shown: PresenterState | SharedWindowState, view?: LinkViewState): Promise<void>;
  /** Cancels any pending update, and treats the next one as new. */
  cancel(): void;
  /** Whether the last update is still being applied. */
  isBusy(): boolean;
}

/** Shows the state that another window published. Followers in a class keep their own guesses. */
export function createMirror(orrery: Orrery): StateMirror {
  const { store, session, address } = orrery;
  let lastReport: { readonly cue: number; readonly at: number } | null = null;
  let latestRequestId = 0;
  let completedRequestId = 0;
  let unsubscribeFromPlayback: (() => void) | undefined;

  function syncGuesses(shown: PresenterState | SharedWindowState): void {
    const localGuesses = store.getState().guesses;
    const skippedGuesses = shown.passed.map((step) => [step, { state: 'skipped', answer: null }]);
    const guesses: Guesses =
      'guesses' in shown
        ? shown.guesses
        : { ...Object.fromEntries(skippedGuesses), ...localGuesses };
    if (JSON.stringify(clearAnswers(guesses)) !== JSON.stringify(clearAnswers(localGuesses)))
      adoptGuesses(store, guesses);
  }

  async function show(
    shown: PresenterState | SharedWindowState,
    view: LinkViewState,
    requestId: number,
  ): Promise<void> {
    const { link } = await parseLink(shown.link);
    if (requestId !== latestRequestId) return;
    const previousReport = lastReport;
    lastReport = { cue: shown.cue, at: link.view.t ?? 0 };
    const { place, instant } = store.getState();
    // Catch up only when behind the previous report, because a jump is worse than a second's delay.
    if (
      previousReport?.cue === shown.cue &&
      (place.page !== 'stage' || instant.at >= previousReport.at)
    )
      return;
    const step = (link.view.step ?? 1) - 1;
    const syncPlayback = () =>
      getOpenLesson(store.getState())?.lessonPlayback.syncTo({ ...shown, step });
    unsubscribeFromPlayback?.();
    unsubscribeFromPlayback = subscribeToOpenLesson(store, syncPlayback);
    syncPlayback();
    // Sync guesses first so that an open question does not block the seek. Opening another run
    // clears them anyway.
    const isSameLesson =
      'route' in place && JSON.stringify(place.route) === JSON.stringify(link.route);
    if (isSameLesson) syncGuesses(shown);
    const hash = await formatLink({ ...link, view: { ...link.view, ...view } });
    if (requestId !== latestRequestId) return;
    await address.open(hash, {
      fromLessonStep: shown.cameFrom,
      view: 'view' in shown ? shown.view : {},
    });
    if (requestId !== latestRequestId) return;
    syncGuesses(shown);
    if (!shown.isPlaying || store.getState().place.page !== 'stage') return;
    if (shown.until !== null) session.playTo(shown.until);
    else if (!store.getState().view.reducedMotion) session.play();
  }

  return {
    async show(shown, view = {}) {
      // A repeated report must not cancel the update in progress.
      if (lastReport?.cue === shown.cue && completedRequestId !== latestRequestId) return;
      const requestId = ++latestRequestId;
      await show(shown, view, requestId);
      if (requestId === latestRequestId) completedRequestId = requestId;
    },
    cancel() {
      completedRequestId = ++latestRequestId;
      lastReport = null;
      unsubscribeFromPlayback?.();
      getOpenLesson(store.getState())?.lessonPlayback.syncTo(null);
    },
    isBusy: () => completedRequestId !== latestRequestId,
  };
}
