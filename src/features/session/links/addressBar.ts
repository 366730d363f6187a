/**
 * Keeps the URL and the page in sync. Every hash change is opened. The URL is written shortly after
 * the run is paused, and during playback only for the user's actions.
 *
 * In an untouched scenario with tries, time alone never changes the URL. A finished lesson step and
 * a new seed are history entries of their own, so Back returns to them.
 */

import { lazyImport } from '../../../hooks/lazyModule';
import { formatAddress, formatLink } from '../../../protocols/link/link';
import { dismissLinkNotice } from '../../../store/actions/navigation';
import { getHistoryWriter, type HistoryWindow } from '../../../store/historyWriter';
import { isUntouchedHome } from '../../../store/homePictures';
import { logError } from '../../../store/logError';
import { showMainPanel } from '../../../store/panelSelectors';
import { isReplaying } from '../../../store/playback';
import { getRequestedState } from '../../../store/requestedState';
import type { AddressBar } from '../../../store/services/addressBar';
import type { Library } from '../../../store/services/library';
import type { Session } from '../../../store/services/session';
import type { Store } from '../../../store/store';
import { getWhatIf } from '../../../store/whatIf';
import { type AddressContext, createAddressState } from './addressState';
import { buildFingerprintedLink, buildLink, withStepLabel } from './buildLink';
import { createHashWriter } from './hashWriter';
import { formatLinkSettings } from './linkSettings';
import { getMomentKey } from './momentKey';
import { closesPart } from './openedEntry';
import { openCurrentHash, openHomeRun } from './openHash';

/** The subset of `window` that is used. */
interface BrowserWindow extends HistoryWindow {
  readonly location: { readonly href: string; hash: string };
  addEventListener(type: 'hashchange', listener: () => void): void;
  removeEventListener(type: 'hashchange', listener: () => void): void;
}

interface AddressBarDeps {
  readonly browserWindow: BrowserWindow;
  readonly store: Store;
  readonly session: Session;
  readonly library: Library;
  /** Loads the session's code. A run's page waits for it, because it calls the session as it mounts. */
  readonly prepareSession?: () => Promise<unknown>;
}

// Registered for prefetching, so that short links open after the network drops.
lazyImport(() => import('../../../protocols/link/commandCoder'));

export function createAddressBar({
  browserWindow,
  store,
  session,
  library,
  prepareSession,
}: AddressBarDeps): AddressBar {
  const address = createAddressState();
  const writer = getHistoryWriter(browserWindow);
  const context: AddressContext = { address, store, session, library, writer, prepareSession };
  const { writeEntry, onChange } = createHashWriter(context);
  let openPromise: Promise<void> = Promise.resolve();

  function onHashChange(): void {
    if (writer.hash === address.lastHash) return;
    if (!closesPart(store.getState(), writer.hash, address.closedHash)) {
      openPromise = openCurrentHash(context, {}, writer.state?.returnTo);
      return;
    }
    address.closedHash = null;
    address.lastHash = writer.hash;
    address.writtenKey = null;
    showMainPanel(store, 'cluster');
  }

  return {
    start() {
      browserWindow.addEventListener('hashchange', onHashChange);
      const unsubscribe = store.subscribe(onChange);
      // After a reload, the tab still has its talk, and the URL has the latest work.
      const hasTalk = store.getState().view.talk !== null;
      openPromise = openCurrentHash(context, {}, hasTalk ? undefined : writer.state?.returnTo);
      return () => {
        browserWindow.removeEventListener('hashchange', onHashChange);
        unsubscribe();
        clearTimeout(address.timer);
        // A link that is still loading must not open afterwards.
        address.visit.abort();
      };
    },
    async waitUntilOpened() {
      // The hashchange event fires in a separate task.
      if (writer.hash !== address.lastHash) await new Promise((resolve) => setTimeout(resolve, 0));
      // Another link may be followed meanwhile.
      for (let awaited: Promise<void> | undefined; awaited !== openPromise; ) {
        awaited = openPromise;
        await awaited;
      }
    },
    open(hash, extras) {
      writeEntry(extras.addsHistoryEntry ? 'push' : 'replace', hash, extras.returnTo);
      openPromise = openCurrentHash(context, extras, hash)
        .then(extras.afterOpen)
        .catch((error: unknown) => void logError(error));
      return openPromise;
    },
    openHomeRun: () => openHomeRun(context),
    async leaveFor(hash) {
      const state = getRequestedState(store.getState());
      const isAhead = !address.isResolving && !this.isUpToDate() && !isReplaying(state.playback);
      if (isAhead && state.playback.state !== 'loading' && state.branches.list.length > 1) {
        const left = await buildLink(state).then(formatAddress).catch(logError);
        if (left !== null) writeEntry('update', left);
      }
      writer.flush();
      browserWindow.location.hash = hash;
    },
    renamePlace(path) {
      // A link may just have been followed, with its page still to come.
      if (address.isResolving || writer.hash !== address.lastHash) return;
      address.lastHash = path + formatLinkSettings(writer.hash, store.getState().view);
      writeEntry('update', address.lastHash);
    },
    async reseed(seed) {
      const hash = await formatReseededLink(store, seed);
      if (store.getState().view.role === 'embed') void this.open(hash, {});
      else browserWindow.location.hash = hash;
    },
    async getMomentLink({ keepsPlaying = false } = {}) {
      if (!('route' in store.getState().place)) return buildLink(store.getState());
      const link = await session.enqueue(async (turn) => {
        if (!keepsPlaying) turn.pause();
        await turn.waitUntilSettled();
        return buildFingerprintedLink(store, turn);
      });
      if (link === undefined) throw new DOMException('the run was left', 'AbortError');
      return link;
    },
    async toUrl(link) {
      return `${store.getState().view.pageForAll || browserWindow.location.href.replace(/[?#].*/s, '')}${await formatLink(withStepLabel(link, store.getState()), true)}`;
    },
    async retryOpen() {
      await openCurrentHash(context);
      const { place } = store.getState();
      return place.page !== 'opening' && place.notice?.kind !== 'unfetched';
    },
    pushMoment() {
      address.shouldPush = true;
      onChange();
    },
    isUpToDate: () =>
      isUntouchedHome(store.getState()) ||
      address.writtenKey === (getMomentKey(store.getState()) ?? ''),
    isFollowingLink: () => address.isResolving,
    dismissNotice: () => dismissLinkNotice(store),
  };
}

async function formatReseededLink(store: Store, seed: number): Promise<string> {
  const { route, view } = await buildLink(store.getState());
  // Drop what is specific to this run: the moment, the bookmarks and the notes.
  const {
    t: _t,
    k: _k,
    seed: _seed,
    bookmarks: _marks,
    bookmarkNames: _names,
    story: _story,
    ...rest
  } = view;
  const isDefault =
    (getWhatIf(store.getState())?.lesson ?? store.getState().run?.input)?.scenario.seed === seed;
  return formatAddress({ route, view: isDefault ? rest : { ...rest, seed } });
}
