/** Synchronizes this window with the presenter's other windows and with the phones of a class. */

import { createStore } from 'zustand/vanilla';
import { lazyImport } from '../../hooks/lazyModule';
import { getWindowSize } from '../../hooks/pageLayout';
import type { Orrery } from '../../hooks/useOrrery';
import type { FollowState, PresenterState, Tally } from '../../protocols/classroom/classProtocol';
import { showVoteCounts } from '../../store/actions/activity';
import { clearGuess } from '../../store/actions/questions';
import type { AppLocation } from '../../store/appLocation';
import { changeView } from '../../store/store';
import { getOwnVote, getPollId, type VoteRound } from '../activity/poll';
import type { BrokerCommand, BrokerEvent } from './brokerWorker';
import threadUrl from './brokerWorker?worker&url';
import {
  createMirror,
  NO_RUN_LINK,
  publishSharedState,
  type SharedWindowState,
  type StatePublisher,
} from './stateSync';
import { accessTabStorage } from './tabStorage';
import { addHands, type HandCounts } from './voteCounts';
import {
  ballotsSchema,
  type ProjectorState,
  parseWindowMessage,
  readTabJson,
  type WindowMessage,
} from './windowMessages';

export interface RoomState {
  /** The projector window's last reported state, or null if there is none. */
  readonly projector: ProjectorState | null;
  /** The last message on some topic from another presenter window could not be parsed. */
  readonly hasUnreadableMessage: boolean;
  readonly voteRound: VoteRound;
  /** The connection state of the class that this window leads or follows. */
  readonly connection: FollowState | null;
  readonly joinLink: string;
  readonly tally: Tally;
  /** The hands that the speaker view has counted, by question. */
  readonly hands: Readonly<Record<string, HandCounts>>;
  /** This follower has stopped following and navigates independently. */
  readonly isDetached: boolean;
  /** The presenter is showing a run. */
  readonly isShowingRun: boolean;
}

export interface ClassConfig {
  readonly broker: string;
  /** The page's URL for phones, if it differs from this window's. */
  readonly page?: string | undefined;
  /** The secret of an existing room to lead. */
  readonly secret?: string | undefined;
}

/** A change within this time after user input is attributed to the user. */
const USER_INPUT_WINDOW_MS = 2_000;

const EMPTY_TALLY: Tally = { present: 0, polls: {} };

lazyImport(prefetchBrokerWorker);

/** In a build, a worker's entry file is one line that imports the file with its code. */
async function prefetchBrokerWorker(): Promise<void> {
  const entry = await fetch(threadUrl);
  const [codeFile] = /entry-[\w-]+\.js/.exec(await entry.text()) ?? [];
  if (codeFile !== undefined) await (await fetch(new URL(codeFile, entry.url))).blob();
}

function getOrCreateTabId(name: string): string {
  return (
    accessTabStorage(name) ??
    accessTabStorage(name, crypto.getRandomValues(new Uint32Array(2)).join('-')) ??
    ''
  );
}

/** Returns the page's URL with the given query parameters, which survive hash navigation. */
export function buildPageUrl(parameters: Record<string, string>, page = location.href): string {
  const query = new URLSearchParams(parameters)
    .toString()
    .replace(/%(?:2F|3A)/g, decodeURIComponent);
  return `${page.replace(/[?#].*/s, '')}${query === '' ? '' : '?'}${query}`;
}

/**
 * Resolves a broker address; a path refers to the page's own server. Returns null if it is invalid.
 */
export function parseBrokerUrl(address: string): URL | null {
  const isAddress = /^(?:wss?:\/\/|\/(?!\/))/i.test(address);
  const base = location.href.replace(/^http/, 'ws');
  return isAddress && URL.canParse(address, base) ? new URL(address, base) : null;
}

export type Room = ReturnType<typeof createRoom>;

export function createRoom(orrery: Orrery) {
  const { store } = orrery;
  const { role } = store.getState().view;
  const params = new URLSearchParams(location.search);
  const roomStore = createStore<RoomState>()(() => ({
    projector: null,
    hasUnreadableMessage: false,
    voteRound: role === 'own' && accessTabStorage('round') === '2' ? 2 : 1,
    hands: {},
    connection: null,
    joinLink: '',
    tally: EMPTY_TALLY,
    isDetached: false,
    isShowingRun: false,
  }));
  const mirror = createMirror(orrery);
  const round = () => roomStore.getState().voteRound;
  let channel: BroadcastChannel | null = null;
  let worker: Worker | null = null;
  /** Only the window used last publishes its state; otherwise windows would echo each other. */
  let windowPublisher: StatePublisher | null = null;
  let classPublisher: StatePublisher | null = null;
  let latestMessage: Extract<WindowMessage, { type: 'shown' }> | null = null;
  let receivedState: PresenterState | null = null;
  /** By poll, the choice that this phone has sent, as JSON. */
  const sentChoices = new Map<string, string>();
  /** Topics whose last message could not be parsed. */
  const unreadableTopics = new Set<string>();
  const post = (message: WindowMessage) => channel?.postMessage(message);
  const postToWorker = (command: BrokerCommand) => worker?.postMessage(command);

  function takeControl(): void {
    if (windowPublisher !== null || (latestMessage === null && role !== 'own')) return;
    mirror.cancel();
    // The initial state came from the other windows and may be stale, so do not send it back.
    let isEcho = latestMessage !== null;
    const lastCue = latestMessage?.shown.cue ?? 0;
    windowPublisher = publishSharedState(orrery, { round, lastCue }, (shown) => {
      if (isEcho && isSameState(shown, latestMessage?.shown)) return;
      isEcho = false;
      const isOtherQuestion =
        latestMessage !== null && shown.poll.slice(1) !== latestMessage.shown.poll.slice(1);
      if (isOtherQuestion && round() === 2) return setRound(1);
      latestMessage = { type: 'shown', shown, lang: store.getState().view.lang, round: round() };
      post(latestMessage);
    });
  }

  function applyLatestMessage(): void {
    if (latestMessage === null) return;
    const { lang, theme } = store.getState().view;
    const targetTheme =
      role === 'mirror' ? (roomStore.getState().projector?.theme ?? theme) : theme;
    void mirror.show(latestMessage.shown, {
      ...(latestMessage.lang !== lang && { lang: latestMessage.lang }),
      ...(targetTheme !== theme && { theme: targetTheme }),
    });
  }

  function postProjectorState(): void {
    const { connection, tally } = roomStore.getState();
    const size = { ...getWindowSize(), theme: store.getState().view.theme };
    if (role === 'own')
      post({ type: 'wall', wall: { ...size, line: connection, tally: connection && tally } });
  }

  /**
   * Every window repeats the latest state for one that joins. To the window in control that is no
   * news, and must not take the control from it.
   */
  function isOutdated({ cue }: SharedWindowState): boolean {
    const latestCue = latestMessage?.shown.cue ?? 0;
    return cue < latestCue || (cue === latestCue && windowPublisher !== null);
  }

  function onMessage({ data }: MessageEvent<unknown>): void {
    const message = parseWindowMessage(data);
    // Track each topic separately, or a good message on the other topic would make the notice
    // flicker.
    if (message === null) unreadableTopics.add(Object(data).type === 'wall' ? 'wall' : 'shown');
    else if (message.type === 'gone') unreadableTopics.clear();
    else unreadableTopics.delete(message.type);
    if (unreadableTopics.size > 0 !== roomStore.getState().hasUnreadableMessage)
      roomStore.setState({ hasUnreadableMessage: unreadableTopics.size > 0 });
    switch (message?.type) {
      case 'hello':
        postProjectorState();
        // The answer keeps its cue. A new one would outrank a page that is being turned elsewhere.
        if (latestMessage !== null) post(latestMessage);
        break;
      case 'hands':
        roomStore.setState({ hands: { [message.question]: message.hands } });
        break;
      case 'gone':
        roomStore.setState({ projector: null });
        break;
      case 'class':
        if (role === 'own') changeView(store, { classroom: 'class' });
        break;
      case 'wall':
        roomStore.setState({ projector: message.wall });
        if (role !== 'mirror' || message.wall.theme === store.getState().view.theme) break;
        mirror.cancel();
        applyLatestMessage();
        break;
      case 'shown':
        if (isOutdated(message.shown)) break;
        windowPublisher?.stop();
        windowPublisher = null;
        latestMessage = message;
        roomStore.setState({ voteRound: message.round });
        applyLatestMessage();
    }
  }

  /** Joins the channel between the presenter's windows and returns its name. */
  function joinWindows(): string {
    const name = role === 'own' ? getOrCreateTabId('windows') : (params.get('room') ?? '');
    if (channel !== null) return name;
    channel = new BroadcastChannel(`orrery:${name}`);
    channel.onmessage = onMessage;
    channel.onmessageerror = onMessage;
    for (const type of ['keydown', 'pointerdown', 'hashchange'])
      addEventListener(type, takeControl, { capture: true });
    if (role !== 'own') post({ type: 'hello' });
    else {
      addEventListener('resize', postProjectorState);
      addEventListener('pagehide', () => post({ type: 'gone' }));
      addEventListener('pageshow', postProjectorState);
      store.subscribe(
        (current, before) => current.view.theme !== before.view.theme && postProjectorState(),
      );
      roomStore.subscribe(
        (current, before) => current.hands === before.hands && postProjectorState(),
      );
      postProjectorState();
      takeControl();
    }
    return name;
  }

  function setRound(nextRound: RoomState['voteRound']): void {
    roomStore.setState({ voteRound: nextRound });
    windowPublisher?.republish();
  }

  function startWorker(onWorkerEvent: (workerEvent: BrokerEvent) => void): void {
    postToWorker({ type: 'end' });
    const newWorker = new Worker(threadUrl, { type: 'module', name: 'orrery-class' });
    worker = newWorker;
    roomStore.setState({ connection: 'connecting', tally: EMPTY_TALLY });
    newWorker.onerror = () => roomStore.setState({ connection: 'lost' });
    newWorker.onmessage = ({ data: workerEvent }: MessageEvent<BrokerEvent>) => {
      if (worker !== newWorker) return;
      if (workerEvent.type === 'line') roomStore.setState({ connection: workerEvent.state });
      else onWorkerEvent(workerEvent);
    };
  }

  function end(): void {
    postToWorker({ type: 'end' });
    worker = null;
    classPublisher?.stop();
    for (const name of ['led', 'ballots']) accessTabStorage(name, null);
    roomStore.setState({ connection: null, joinLink: '', tally: EMPTY_TALLY });
  }

  function lead(config: ClassConfig): void {
    const { broker, page, secret = null } = config;
    startWorker((workerEvent) => {
      if (workerEvent.type === 'tally') {
        accessTabStorage('ballots', JSON.stringify(workerEvent.ballots));
        roomStore.setState({ tally: workerEvent.tally });
      }
      if (workerEvent.type !== 'room') return;
      accessTabStorage('led', JSON.stringify({ ...config, secret: workerEvent.secret }));
      roomStore.setState({
        joinLink: buildPageUrl({ follow: broker, room: workerEvent.room }, page),
      });
    });
    changeView(store, { pageForAll: page ?? '' });
    const ballots = readTabJson(ballotsSchema, 'ballots') ?? [];
    postToWorker({ type: 'lead', broker: String(parseBrokerUrl(broker)), secret, ballots });
    classPublisher?.stop();
    classPublisher = publishSharedState(
      orrery,
      { round, addsFingerprint: true },
      ({ guesses: _guesses, view: _view, ...showing }) => postToWorker({ type: 'show', showing }),
    );
  }

  function follow(broker: URL): void {
    startWorker((workerEvent) => {
      if (workerEvent.type !== 'show' || workerEvent.showing.link === NO_RUN_LINK) return;
      clearFirstRoundGuess(workerEvent.showing);
      receivedState = workerEvent.showing;
      // A phone can show the options before the presenter's window has opened the poll.
      sendVote();
      roomStore.setState({ isShowingRun: true });
      if (!roomStore.getState().isDetached) void mirror.show(receivedState);
    });
    const room = params.get('room') ?? '';
    postToWorker({
      type: 'follow',
      broker: String(broker),
      room,
      voter: getOrCreateTabId('voter'),
    });
    let touchedAt = Number.NEGATIVE_INFINITY;
    const onTouch = () => {
      touchedAt = performance.now();
    };
    for (const type of ['keydown', 'pointerdown', 'click', 'hashchange'])
      addEventListener(type, onTouch, true);
    store.subscribe(({ place, playback }, before) => {
      if (receivedState === null || roomStore.getState().isDetached) return;
      sendVote();
      // A student who changes step or seeks is not pulled back.
      const hasMoved =
        getPosition(place) !== getPosition(before.place) ||
        (playback.state === 'seeking' && before.playback.state !== 'seeking');
      if (hasMoved && !mirror.isBusy() && performance.now() - touchedAt < USER_INPUT_WINDOW_MS)
        setDetached(true);
    });
  }

  /** Sends the student's choice once, while the presenter is at its question. */
  function sendVote(): void {
    const state = store.getState();
    const [id, guess] = [getPollId(state), getOwnVote(state)];
    // The presenter's poll starts with its round, as in `1/`.
    if (guess === null || receivedState?.poll.slice(2) !== id) return;
    const isRevealed = receivedState.passed.includes(Number.parseInt(id, 10));
    const choice = JSON.stringify(guess);
    if (isRevealed || roomStore.getState().isDetached || sentChoices.get(id) === choice) return;
    sentChoices.set(id, choice);
    postToWorker({ type: 'vote', poll: receivedState.poll, choice });
  }

  /** The second round of voting starts without the first round's guess. */
  function clearFirstRoundGuess({ poll }: PresenterState): void {
    if (!poll.startsWith('2') || receivedState?.poll !== `1${poll.slice(1)}`) return;
    clearGuess(store, Number(poll.split('/')[1]));
    changeView(store, { levelVote: null });
    sentChoices.delete(poll.slice(2));
  }

  function setDetached(isDetached: boolean): void {
    if (isDetached === roomStore.getState().isDetached) return;
    roomStore.setState({ isDetached });
    changeView(store, { isLed: !isDetached });
    mirror.cancel();
    if (!isDetached && receivedState !== null) void mirror.show(receivedState);
  }

  roomStore.subscribe(({ projector, tally, hands }, before) => {
    if (projector !== before.projector || tally !== before.tally || hands !== before.hands)
      showVoteCounts(store, addHands((projector?.tally ?? tally).polls, hands));
  });
  roomStore.subscribe((current, before) => {
    if (current.voteRound === before.voteRound) return;
    accessTabStorage('round', String(current.voteRound));
    classPublisher?.republish();
  });

  return {
    state: roomStore,
    joinWindows,
    setRound,
    lead,
    end,
    follow,
    setDetached,
    shareHands: (question: string, hands: HandCounts) => post({ type: 'hands', question, hands }),
    /** Asks the projector window to show how to join. */
    askForClass: () => post({ type: 'class' }),
  };
}

function isSameState(a: SharedWindowState, b: SharedWindowState | undefined): boolean {
  const toKey = ({ cue: _cue, millis, ...rest }: SharedWindowState) =>
    JSON.stringify([rest, rest.isPlaying || millis]);
  return b !== undefined && toKey(a) === toKey(b);
}

function getPosition(place: AppLocation): unknown {
  return place.page === 'lesson' ? place.step : place.page;
}
