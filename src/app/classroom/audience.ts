import { createStore } from 'zustand/vanilla';
import type { FollowState, Showing, Tally } from '../../following/classProtocol';
import type { Place } from '../../store/place';
import { changeView } from '../../store/store';
import { later } from '../../ui/later';
import type { Orrery } from '../../ui/orrery';
import type { News, Order } from './brokerThread';
import threadUrl from './brokerThread?worker&url';
import { type Message, readMessage, type Wall } from './heard';
import { createMirror, NO_RUN, type Shown, type Telling, tellShown } from './showing';
import { kept } from './tabMemory';

/** Who else looks at what this window shows: the presenter's other windows, and the phones of a class. */

export interface RoomState {
  /** The window that the class sees, as it last said; null = there is none. */
  readonly wall: Wall | null;
  /** What another of the presenter's windows said last of some matter could not be read. */
  readonly isGarbled: boolean;
  /** The first vote on a question, or the one after talking about it. */
  readonly round: 1 | 2;
  /** The class that this window leads or follows. */
  readonly line: FollowState | null;
  readonly joinLink: string;
  readonly tally: Tally;
  /** A follower has gone on by themselves. */
  readonly isAlone: boolean;
  /** The presenter shows a run. */
  readonly hasBegun: boolean;
}

export interface Lead {
  readonly broker: string;
  /** Where phones find this page, if not where this window does. */
  readonly page?: string | undefined;
  /** Leads a room that has a name already. */
  readonly secret?: string | undefined;
}

/** Milliseconds within which a change is taken for the doing of whoever has touched the page. */
const TOUCH = 2_000;

const NOBODY: Tally = { present: 0, polls: {} };

later(() => fetch(threadUrl).then((answer) => answer.blob()));

function keptName(name: string): string {
  return kept(name) ?? kept(name, crypto.getRandomValues(new Uint32Array(2)).join('-')) ?? '';
}

/** This page with other parameters before its fragment; they outlast every link that is followed in it. */
export function pageWith(parameters: Record<string, string>, page = location.href): string {
  const query = new URLSearchParams(parameters)
    .toString()
    .replace(/%(?:2F|3A)/g, decodeURIComponent);
  return `${page.replace(/[?#].*/s, '')}${query === '' ? '' : '?'}${query}`;
}

/** A broker's whole address; one without a host is on the page's own server. null = it is none. */
export function brokerUrl(address: string): URL | null {
  const isAddress = /^(?:wss?:\/\/|\/(?!\/))/i.test(address);
  const base = location.href.replace(/^http/, 'ws');
  return isAddress && URL.canParse(address, base) ? new URL(address, base) : null;
}

export type Room = ReturnType<typeof createRoom>;

export function createRoom(orrery: Orrery) {
  const { store } = orrery;
  const { role } = store.getState().view;
  const asked = new URLSearchParams(location.search);
  const state = createStore<RoomState>()(() => ({
    wall: null,
    isGarbled: false,
    round: 1,
    line: null,
    joinLink: '',
    tally: NOBODY,
    isAlone: false,
    hasBegun: false,
  }));
  const mirror = createMirror(orrery);
  const round = () => state.getState().round;
  let channel: BroadcastChannel | null = null;
  let thread: Worker | null = null;
  /** Only the window that was touched last tells the others; they would else tell each other back. */
  let driving: Telling | null = null;
  let leading: Telling | null = null;
  let newest: Extract<Message, { type: 'shown' }> | null = null;
  let heard: Showing | null = null;
  /** Matters of which the last message could not be read. */
  const garbled = new Set<string>();
  const post = (message: Message) => channel?.postMessage(message);
  const order = (what: Order) => thread?.postMessage(what);

  function drive(): void {
    if (driving !== null || (newest === null && role !== 'own')) return;
    mirror.letGo();
    // What it stands at is the others' own news, and may be older than theirs.
    let isEcho = newest !== null;
    driving = tellShown(orrery, { round }, (shown) => {
      if (isEcho && isSameShown(shown, newest?.shown)) return;
      isEcho = false;
      const isOtherQuestion = shown.poll.slice(1) !== newest?.shown.poll.slice(1);
      if (isOtherQuestion && round() === 2) return setRound(1);
      newest = { type: 'shown', shown, lang: store.getState().view.lang, round: round() };
      post(newest);
    });
  }

  function showNewest(): void {
    if (newest === null) return;
    const { lang, theme } = store.getState().view;
    const wanted = role === 'mirror' ? (state.getState().wall?.theme ?? theme) : theme;
    void mirror.show(newest.shown, {
      ...(newest.lang !== lang && { lang: newest.lang }),
      ...(wanted !== theme && { theme: wanted }),
    });
  }

  function tellWall(): void {
    const { line, tally } = state.getState();
    const size = { width: innerWidth, height: innerHeight, theme: store.getState().view.theme };
    if (role === 'own') post({ type: 'wall', wall: { ...size, line, tally: line && tally } });
  }

  function onMessage({ data }: MessageEvent<unknown>): void {
    const message = readMessage(data);
    // Each matter mends by itself: a good message about the other one would else make the notice flicker.
    if (message === null) garbled.add(Object(data).type === 'wall' ? 'wall' : 'shown');
    else if (message.type === 'gone') garbled.clear();
    else garbled.delete(message.type);
    if (garbled.size > 0 !== state.getState().isGarbled)
      state.setState({ isGarbled: garbled.size > 0 });
    switch (message?.type) {
      case 'hello':
        tellWall();
        driving?.again();
        if (newest !== null) post(newest);
        break;
      case 'gone':
        state.setState({ wall: null });
        break;
      case 'class':
        if (role === 'own') changeView(store, { classroom: 'class' });
        break;
      case 'wall':
        state.setState({ wall: message.wall });
        if (role !== 'mirror' || message.wall.theme === store.getState().view.theme) break;
        mirror.letGo();
        showNewest();
        break;
      case 'shown':
        if (message.shown.cue < (newest?.shown.cue ?? 0)) break;
        driving?.stop();
        driving = null;
        newest = message;
        state.setState({ round: message.round });
        showNewest();
    }
  }

  /** Name of the channel between the presenter's windows. */
  function joinWindows(): string {
    const name = role === 'own' ? keptName('windows') : (asked.get('room') ?? '');
    if (channel !== null) return name;
    channel = new BroadcastChannel(`orrery:${name}`);
    channel.onmessage = onMessage;
    channel.onmessageerror = onMessage;
    for (const type of ['keydown', 'pointerdown', 'hashchange'])
      addEventListener(type, drive, { capture: true });
    if (role !== 'own') post({ type: 'hello' });
    else {
      addEventListener('resize', tellWall);
      addEventListener('pagehide', () => post({ type: 'gone' }));
      addEventListener('pageshow', tellWall);
      store.subscribe((now, before) => now.view.theme !== before.view.theme && tellWall());
      state.subscribe(tellWall);
      tellWall();
      drive();
    }
    return name;
  }

  function setRound(to: RoomState['round']): void {
    state.setState({ round: to });
    driving?.again();
  }

  function startThread(onNews: (news: News) => void): void {
    order({ type: 'end' });
    const own = new Worker(threadUrl, { type: 'module', name: 'orrery-class' });
    thread = own;
    state.setState({ line: 'connecting', tally: NOBODY });
    own.onerror = () => state.setState({ line: 'lost' });
    own.onmessage = ({ data: news }: MessageEvent<News>) => {
      if (thread !== own) return;
      if (news.type === 'line') state.setState({ line: news.state });
      else onNews(news);
    };
  }

  function end(): void {
    order({ type: 'end' });
    thread = null;
    leading?.stop();
    kept('led', null);
    state.setState({ line: null, joinLink: '', tally: NOBODY });
  }

  function lead(given: Lead): void {
    const { broker, page, secret = null } = given;
    startThread((news) => {
      if (news.type === 'tally') state.setState({ tally: news.tally });
      if (news.type !== 'room') return;
      kept('led', JSON.stringify({ ...given, secret: news.secret }));
      state.setState({ joinLink: pageWith({ follow: broker, room: news.room }, page) });
    });
    changeView(store, { pageForAll: page ?? '' });
    order({ type: 'lead', broker: String(brokerUrl(broker)), secret });
    leading?.stop();
    leading = tellShown(
      orrery,
      { round, proves: true },
      ({ guesses: _guesses, view: _view, ...showing }) => order({ type: 'show', showing }),
    );
  }

  function follow(broker: URL): void {
    startThread((news) => {
      if (news.type !== 'show' || news.showing.link === NO_RUN) return;
      takeBackGuess(news.showing);
      heard = news.showing;
      state.setState({ hasBegun: true });
      if (!state.getState().isAlone) void mirror.show(heard);
    });
    const room = asked.get('room') ?? '';
    order({ type: 'follow', broker: String(broker), room, voter: keptName('voter') });
    let touchedAt = Number.NEGATIVE_INFINITY;
    const onTouch = () => {
      touchedAt = performance.now();
    };
    for (const type of ['keydown', 'pointerdown', 'click', 'hashchange'])
      addEventListener(type, onTouch, true);
    store.subscribe(({ guesses, place, playback }, before) => {
      if (heard === null || state.getState().isAlone) return;
      const step = Number(heard.poll.split('/')[1]);
      const own = guesses[step];
      if (own?.state === 'guessed' && own !== before.guesses[step] && !heard.passed.includes(step))
        order({ type: 'vote', poll: heard.poll, choice: JSON.stringify(own.guess) });
      // Whoever turns a page or goes elsewhere in the run is not pulled back.
      const hasMoved =
        whereIs(place) !== whereIs(before.place) ||
        (playback.state === 'seeking' && before.playback.state !== 'seeking');
      if (hasMoved && !mirror.isBusy() && performance.now() - touchedAt < TOUCH) setAlone(true);
    });
  }

  /** The second vote on a question is a new one. */
  function takeBackGuess({ poll }: Showing): void {
    if (!poll.startsWith('2') || heard?.poll !== `1${poll.slice(1)}`) return;
    const { [Number(poll.split('/')[1])]: _gone, ...guesses } = store.getState().guesses;
    store.setState({ guesses });
  }

  function setAlone(isAlone: boolean): void {
    if (isAlone === state.getState().isAlone) return;
    state.setState({ isAlone });
    changeView(store, { isLed: !isAlone });
    mirror.letGo();
    if (!isAlone && heard !== null) void mirror.show(heard);
  }

  state.subscribe((now, before) => now.round !== before.round && leading?.again());

  return {
    state,
    joinWindows,
    setRound,
    lead,
    end,
    follow,
    setAlone,
    /** Has the window that the class sees show how to join. */
    askForClass: () => post({ type: 'class' }),
  };
}

function isSameShown(one: Shown, other: Shown | undefined): boolean {
  const nameOf = ({ cue: _cue, millis, ...rest }: Shown) =>
    JSON.stringify([rest, rest.isPlaying || millis]);
  return other !== undefined && nameOf(one) === nameOf(other);
}

function whereIs(place: Place): unknown {
  return place.page === 'lesson' ? place.step : place.page;
}
