import { ENGINE, formatLink, type Link, parseLink } from '../../link/link';
import type { SeekTarget } from '../../player/types';
import type { Forest } from '../../store/branches';
import { ownBranches } from '../../store/branches';
import type { Mismatch } from '../../store/place';
import { nextPlayback } from '../../store/playback';
import { nameOfSelection } from '../../store/selection';
import { workloadOf } from '../../store/selectors';
import type { Address, Besides } from '../../store/services/address';
import type { Library } from '../../store/services/library';
import type { Proof, Session } from '../../store/services/session';
import { shownPanels } from '../../store/shownPanels';
import { type State, type Store, select } from '../../store/store';
import { nothingOpen } from '../../store/view';
import { later } from '../../ui/later';
import { numbersOf } from '../lesson/segments';
import type { LiveRun } from './liveRun';
import { type Resolution, resolve, writePanels } from './resolve';

/**
 * The address bar and the page, kept in step. Reading: every change of the fragment. Writing: what is
 * paused, after a moment of quiet; nothing while the run plays.
 */

/** The parts of `window` that are used. */
interface Bar {
  readonly location: { readonly href: string; hash: string };
  readonly history: Pick<History, 'pushState' | 'replaceState'>;
  addEventListener(type: 'hashchange', listener: () => void): void;
  removeEventListener(type: 'hashchange', listener: () => void): void;
}

interface Parts {
  readonly bar: Bar;
  readonly store: Store;
  readonly session: Session;
  readonly library: Library;
}

const quietMillis = 400;
/** Packing imports every action definition, which home and lessons do not need. */
const loadPacking = later(() => import('../../scenario/packing'));

export function createAddress({ bar, store, session, library }: Parts): Address {
  let read = 0;
  let written = '';
  let arriving: Promise<void> = Promise.resolve();
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** What stood on the stage when it was opened: its link is already right. */
  let settledName: string | null = null;
  /** The next moment that stands still gets an entry of its own. */
  let isKeeping = false;
  /** Tells how the run on the stage goes on elsewhere. */
  let live: LiveRun | null = null;

  const isEmbed = () => store.getState().view.role === 'embed';

  async function follow(besides: Besides = {}): Promise<void> {
    const raw = bar.location.hash;
    const ticket = ++read;
    clearTimeout(timer);
    isKeeping = false;
    written = raw;
    const parsed = await parseLink(raw);
    const resolution = await resolve(parsed, raw, library).catch(() => null);
    if (ticket !== read) return;
    if (resolution === null) {
      const { place } = store.getState();
      const notice = { kind: 'unfetched' } as const;
      store.setState({
        place: place.page === 'opening' ? { page: 'gallery', notice } : { ...place, notice },
      });
      return;
    }
    await show(resolution, besides);
    if (ticket === read) settledName = momentName(store.getState());
  }

  async function show(
    { place, view, opening, ...rest }: Resolution,
    { view: open, cameFrom }: Besides,
  ): Promise<void> {
    live?.close();
    live = rest.live ?? null;
    const { run, branches } = store.getState();
    const isSameRun =
      opening !== null && runName(opening.input, opening.forest) === runName(run?.input, branches);
    store.setState((state) => ({
      place: place.page === 'stage' && cameFrom !== undefined ? { ...place, cameFrom } : place,
      // Whoever follows a link has left the dialogs behind.
      view: {
        ...state.view,
        ...view,
        inspectorOpen: null,
        networkOpen: null,
        ...nothingOpen,
        ...open,
      },
      ...(opening !== null &&
        !isSameRun && { playback: nextPlayback(state.playback, { type: 'LOAD' }) }),
    }));
    if (opening === null) session.close();
    else if (isSameRun) {
      select(store, opening.selection);
      if (opening.workload) store.setState({ workload: opening.workload });
      session.step(opening.moment);
      if (opening.beside !== (store.getState().beside?.name ?? null))
        await session.compareWith(opening.beside);
      await session.settled();
    } else await session.open(opening);
    if (live !== null) goOn(live);
    // Whoever leaves the run before it is compared wants to hear nothing of it.
    if (opening?.proof != null) await prove(opening.proof, opening.moment).catch(() => undefined);
  }

  /** The run is watched as it goes on, until somebody stops it to look closer. */
  function goOn(source: LiveRun): void {
    source.follow(
      (news) => session.follow(news.type === 'deed' ? [news.deed] : [], news.now),
      () => live === source && session.pause(),
    );
    session.play();
  }

  /** Compares what a link says about its moment with the replay here. */
  async function prove({ engine, ...claim }: Proof, moment: SeekTarget): Promise<void> {
    const { fingerprint, way } = claim;
    const { run: shown, playback } = store.getState();
    if (shown === null) return;
    // A far moment is still being computed, and the viewer may go elsewhere meanwhile.
    if (playback.state === 'seeking') {
      await session.settled();
      if (!isAt(store.getState(), moment)) return;
    }
    const { found, ok } = await session.query('proof', claim);
    if (ok) return;
    const { at } = store.getState().instant;
    const departs = await session.query('departs', { way });
    const { place } = store.getState();
    if (place.page !== 'stage' || store.getState().run?.input !== shown.input) return;
    // A link that could not be read completely says so already, and that is why the run differs.
    if (place.notice !== null) return;
    const notice: Mismatch = {
      kind: 'mismatch',
      engine,
      own: ENGINE,
      at,
      said: fingerprint,
      found,
      hasWay: way !== '',
      departs,
    };
    store.setState({ place: { ...place, notice } });
  }

  /** The link of what stands still on the stage, with its proof. */
  async function provenLink(): Promise<Link> {
    const state = store.getState();
    // A lesson's step is the same wherever it is opened: it needs no proof.
    if (state.place.page !== 'stage' || state.run === null) return linkOf(state);
    const [link, { fingerprint }, { way }] = await Promise.all([
      linkOf(state),
      session.query('fingerprint', {}),
      session.query('way', {}),
    ]);
    return { ...link, view: { ...link.view, fingerprint, engine: ENGINE, ...(way && { way }) } };
  }

  async function write(how: 'pushState' | 'replaceState'): Promise<void> {
    clearTimeout(timer);
    const state = store.getState();
    const name = momentName(state);
    if (name === null || name === settledName) return;
    const [ticket, stood] = [read, bar.location.hash];
    // A run that is left meanwhile, or breaks, proves nothing any more.
    const link = await provenLink().catch(() => null);
    if (link === null) return;
    const hash = await formatLink(numbered(link, state));
    if (momentName(store.getState()) !== name) return;
    // Nor may it take the place of a link that was followed meanwhile.
    if (ticket !== read || stood !== bar.location.hash) return;
    settledName = name;
    written = hash;
    // A frame shares its history with the page around it.
    bar.history[isEmbed() ? 'replaceState' : how](null, '', hash);
  }

  function onChange(): void {
    const name = momentName(store.getState());
    if (name === null || name === settledName) return;
    clearTimeout(timer);
    if (isKeeping) {
      isKeeping = false;
      void write('pushState');
      return;
    }
    timer = setTimeout(() => void write('replaceState'), quietMillis);
  }

  return {
    start() {
      const onHash = () => {
        if (bar.location.hash !== written) arriving = follow();
      };
      bar.addEventListener('hashchange', onHash);
      const unsubscribe = store.subscribe(onChange);
      written = '\0';
      onHash();
      return () => {
        bar.removeEventListener('hashchange', onHash);
        unsubscribe();
        clearTimeout(timer);
      };
    },
    async arrived() {
      // A browser tells of a new fragment in a task of its own.
      if (bar.location.hash !== written) await new Promise((resolve) => setTimeout(resolve, 0));
      await arriving;
    },
    open(hash, besides) {
      bar.history.replaceState(null, '', hash);
      arriving = follow(besides);
      return arriving;
    },
    async reseed(seed) {
      const { route, view } = await linkOf(store.getState());
      // What belongs to this very run stays behind: the moment, what was marked in it, what was done.
      const { t: _t, k: _k, seed: _seed, bookmarks: _marks, bookmarkNames: _names, ...rest } = view;
      const isDefault = store.getState().run?.input.scenario.seed === seed;
      const hash = await formatLink({ route, view: isDefault ? rest : { ...rest, seed } });
      if (isEmbed()) void this.open(hash, {});
      else bar.location.hash = hash;
    },
    async linkOfMoment() {
      session.pause();
      // What is being done to the run, is done first.
      await loaded(store);
      await session.settled();
      return provenLink();
    },
    async urlOf(link) {
      return `${store.getState().view.pageForAll || bar.location.href.replace(/[?#].*/s, '')}${await formatLink(numbered(link, store.getState()))}`;
    },
    async followAgain() {
      await follow();
      const { place } = store.getState();
      return place.page !== 'opening' && place.notice?.kind !== 'unfetched';
    },
    keepMoment() {
      isKeeping = true;
      onChange();
    },
    isWritten: () => settledName === (momentName(store.getState()) ?? ''),
    dismissNotice() {
      const { place } = store.getState();
      if (place.page !== 'opening') store.setState({ place: { ...place, notice: null } });
    },
  };
}

/** Where people read a link to the lesson on the stage, its step has the number that the page shows. */
function numbered(link: Link, { place, run }: State): Link {
  const { step, ...view } = link.view;
  const isOwn = 'route' in place && JSON.stringify(place.route) === JSON.stringify(link.route);
  const number = step && run && isOwn ? numbersOf(run.input.scenario)[step - 1] : undefined;
  return number === undefined ? link : { ...link, view: { ...view, number } };
}

/** In a run that differs, a link's time and its number of events need not both fit. */
function isAt({ instant }: State, moment: SeekTarget): boolean {
  if (typeof moment !== 'object') return false;
  return (
    ('at' in moment && moment.at === instant.at) ||
    ('step' in moment && moment.step === instant.step)
  );
}

function loaded(store: Store): Promise<void> {
  return new Promise((resolve) => {
    const look = () => {
      if (store.getState().playback.state === 'loading') return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = store.subscribe(look);
    look();
  });
}

/** Equal inputs come from the same reader, so their keys stand in the same order. */
function runName(input: unknown, { list, current }: Forest): string | null {
  return input === undefined ? null : JSON.stringify([input, list, current]);
}

/** What a link made from here says. Defaults are left out, so that an untouched scenario has a short link. */
export async function linkOf(state: State): Promise<Link> {
  const { place, run, instant, selection, view } = state;
  const { bookmarks } = state.marks;
  if (place.page === 'pending' || place.page === 'build')
    return { route: { kind: place.page }, view: {} };
  if (run === null || !('route' in place)) return { route: { kind: 'gallery' }, view: {} };
  const { scenario, seed } = run.input;
  const always = {
    ...(seed !== scenario.seed && { seed }),
    ...(place.explicit.lang && { lang: view.lang }),
    ...(place.explicit.theme && { theme: view.theme }),
  };
  if (place.page === 'lesson')
    return {
      route: place.route,
      view: { ...always, ...(place.step > 0 && { step: place.step + 1 }) },
    };
  const focus = nameOfSelection(selection);
  const workload = keptWorkload(state);
  // Standing right behind an event, its number says exactly where; between events only the time does.
  const isBehindEvent = instant.event?.at === instant.at;
  return {
    route: place.route,
    view: {
      t: instant.at,
      ...(isBehindEvent && { k: instant.step }),
      ...always,
      ...(place.panels !== undefined || shownPanels(state) !== scenario.panels
        ? { panels: writePanels(shownPanels(state)) }
        : {}),
      ...(view.tab !== '' && { tab: view.tab }),
      ...(view.request !== '' && { request: view.request }),
      ...(view.option !== '' && { option: view.option }),
      ...(workload !== '' && { workload }),
      ...(focus !== null && { focus }),
      ...((place.explicit.rate || view.rate !== scenario.rate) && { rate: view.rate }),
      ...(view.free && { free: true as const }),
      ...(await branchesOf(state)),
      ...(bookmarks.length > 0 && { bookmarks: bookmarks.map(({ at }) => at) }),
      ...(bookmarks.some(({ label }) => label !== '') && {
        bookmarkNames: bookmarks.map(({ label }) => label),
      }),
    },
  };
}

/** The workload that is drawn although the selection has gone elsewhere; '' = none. */
function keptWorkload(state: State): string {
  const isImplied = workloadOf(state.instant.objects, nameOfSelection(state.selection) ?? '');
  return !isImplied && shownPanels(state).includes('workload') ? state.workload : '';
}

/** Branches that were grown here; the scenario's own need no mention, nor does the one that opens. */
async function branchesOf({ run, branches, beside }: State): Promise<Partial<Link['view']>> {
  const scenario = run?.input.scenario;
  if (scenario === undefined) return {};
  const own = new Map(ownBranches(scenario, 'en').map(({ name, actions }) => [name, actions]));
  const grown = branches.list.filter(
    ({ name, actions, parent }) => parent !== null && own.get(name) !== actions,
  );
  const packing = grown.length === 0 ? null : await loadPacking();
  const actions = packing?.packBranches(grown, own.size);
  const opens = own.size === 0 ? (grown.at(-1)?.name ?? 'A') : 'A';
  const split = beside?.name ?? null;
  return {
    ...(actions !== undefined && { actions }),
    ...((branches.current !== opens || (own.size > 0 && split === null)) && {
      branch: branches.current,
    }),
    ...(split !== null && { beside: split }),
  };
}

/** Changes of these make another moment worth an address; null = nothing settled to name. */
export function momentName(state: State): string | null {
  const { place, run, instant, selection, view, playback, branches, beside, marks } = state;
  if (place.page === 'lesson' && run !== null)
    return JSON.stringify([place.step, run.input.seed, view.lang, view.theme]);
  const isStill = playback.state === 'paused' || playback.state === 'atEnd';
  if (place.page !== 'stage' || run === null || !isStill) return null;
  const grown = branches.list.map(({ name, label, actions }) => [name, label, actions]);
  return JSON.stringify([
    [
      instant.at,
      instant.step,
      nameOfSelection(selection),
      view.rate,
      view.lang,
      view.theme,
      view.free,
      view.tab,
      view.request,
      view.option,
      keptWorkload(state),
    ],
    [branches.current, grown, beside?.name, marks.bookmarks, shownPanels(state)],
  ]);
}
