/** `window.orrery`: a stable API for tests and curious users; see README.md. */

import { isAnyComponentLoading } from '../../hooks/lazyModule';
import { nextTask } from '../../player/nextTask';
import type { CausalChainView } from '../../sim/kube/contract/contract';
import { getDockTab, isDockClosed } from '../../store/actionSelectors';
import { getPageName } from '../../store/homePictures';
import { getStagePanel } from '../../store/panelSelectors';
import { formatSelection } from '../../store/selection';
import type { AddressBar } from '../../store/services/addressBar';
import type { Session } from '../../store/services/session';
import { clearStorage } from '../../store/storage/storage';
import type { State, Store } from '../../store/store';
import { getWhatIf } from '../../store/whatIf';
import type { Queries, SeekTarget } from '../../worker/protocol/types';

/** Scripts call the event count `step`, in a target and in a snapshot. */
type ScriptTarget =
  | Extract<SeekTarget, string>
  | { readonly lessonStep: number }
  | { readonly at: number; readonly step?: number }
  | { readonly step: number };

interface TestHooks {
  /** Resolves when the first page has loaded. */
  readonly ready: Promise<void>;
  /**
   * Clears all state but keeps the loaded code, so the next URL opens as for a new visitor, or as
   * for one who has saved these preferences.
   */
  reset(): Promise<void>;
  snapshot(): unknown;
  /** Eight hex digits that hash the state at the cursor. */
  fingerprint(): Promise<string>;
  /** The fingerprint of the events up to the cursor, as a link carries it in `h=`. */
  traceFingerprint(): Promise<string>;
  /** SHA-256 of the whole run's trace. */
  traceHash(): Promise<string>;
  seek(target: ScriptTarget): Promise<void>;
  /**
   * Measures the milliseconds from a seek until the result is laid out, without waiting for a
   * frame.
   */
  timeSeek(target: ScriptTarget): Promise<number>;
  /** An entity's statechart snapshot at the cursor, or null if it has no statechart. */
  machine(entity: string): Promise<Queries['snapshot']['response']>;
  /** The selection's causes and effects, or null if it has none. */
  chain(): Pick<CausalChainView, 'event' | 'upstream' | 'downstream'> | null;
  /**
   * Resolves when the whole run is computed, no frame is pending, and everything has been drawn.
   */
  settled(): Promise<void>;
}

declare global {
  interface Window {
    orrery?: TestHooks;
  }
}

interface TestHookDeps {
  readonly store: Store;
  readonly session: Session;
  readonly address: AddressBar;
  /** Resets to an empty initial page and ignores the URL until its fragment changes. */
  readonly startOver: () => void;
}

export function createTestHooks({ store, session, address, startOver }: TestHookDeps): TestHooks {
  async function settled(): Promise<void> {
    await address.waitUntilOpened();
    await session.waitUntilSettled();
    await session.waitUntilComputed();
    await session.waitUntilSettled();
    await waitUntilDrawn();
  }
  return {
    get ready() {
      return waitForFirstPage(store);
    },
    async reset() {
      session.close();
      clearStorage();
      window.scrollTo(0, 0);
      startOver();
    },
    snapshot() {
      const { run, instant, playback, selection, branches, comparison } = store.getState();
      const { objects, eventCount, end, compared, ...rest } = instant;
      return {
        // Scripts know a what-if as a part of its lesson.
        page: getWhatIf(store.getState()) ? 'lesson' : getPageName(store.getState()),
        scenario: run?.input.scenario.id ?? null,
        seed: run?.input.seed ?? null,
        playback: playback.state,
        selection: formatSelection(selection),
        branch: branches.current,
        branches: branches.list.map(({ name, label, actions }) => ({
          name,
          label,
          actions: actions.length,
        })),
        ghosts: branches.list.map(({ name }) => name).filter((name) => name !== branches.current),
        beside: comparison?.target ?? null,
        besideAt: (comparison && compared?.other.at) ?? null,
        view: describeView(store.getState()),
        ...rest,
        step: eventCount,
        end: { at: end.at, step: end.eventCount },
        objects: objects.toJSON(),
      };
    },
    async fingerprint() {
      return (await session.query('stateFingerprint', {})).fingerprint;
    },
    async traceFingerprint() {
      return (await session.query('fingerprint', {})).fingerprint;
    },
    async traceHash() {
      return (await session.query('traceHash', {})).hash;
    },
    async seek(target) {
      // A talk rewinds a moment as it opens it, which would undo this seek.
      if (store.getState().view.talk !== null) await address.waitUntilOpened();
      session.pauseAndSeek(toSeekTarget(target));
      await settled();
    },
    async timeSeek(target) {
      const from = performance.now();
      session.pauseAndSeek(toSeekTarget(target));
      await session.waitUntilSettled();
      // Include the work that React deferred to the next task, and the layout.
      await nextTask();
      document.body.getBoundingClientRect();
      return performance.now() - from;
    },
    machine: (entity) => session.query('snapshot', { entity }),
    chain() {
      const { chain } = store.getState();
      if (chain === null) return null;
      const { event, upstream, downstream } = chain;
      return { event, upstream, downstream };
    },
    settled,
  };
}

/**
 * Waits for a whole frame in which no component is loading. A component that has just loaded is
 * measured in the next frame, and may only then mount lazy components of its own.
 */
async function waitUntilDrawn(): Promise<void> {
  let wasLoading: boolean;
  do {
    wasLoading = isAnyComponentLoading();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 0)));
  } while (wasLoading || isAnyComponentLoading());
}

function toSeekTarget(target: ScriptTarget): SeekTarget {
  if (typeof target === 'string' || 'lessonStep' in target) return target;
  if (!('at' in target)) return { eventCount: target.step };
  return { at: target.at, ...(target.step !== undefined && { eventCount: target.step }) };
}

function waitForFirstPage(store: Store): Promise<void> {
  return new Promise((resolve) => {
    function check(): void {
      const { place, playback } = store.getState();
      if (place.page === 'opening') return;
      if ('route' in place && playback.state === 'loading') return;
      unsubscribe();
      resolve();
    }
    const unsubscribe = store.subscribe(check);
    check();
  });
}

/** Scripts read a flag for each part of the page, which the store derives from the dock and stage. */
function describeView(state: State) {
  const { view, run, branches } = state;
  const tab = run === null || isDockClosed(state) ? null : getDockTab(state);
  return {
    ...view,
    inspectorOpen: tab === 'inspect',
    consoleOpen: tab === 'terminal',
    networkOpen: getStagePanel(state)?.name === 'network',
    branchesOpen: branches.list.length > 1,
    cutting: view.cutting && { tool: 'line', ...view.cutting },
  };
}
