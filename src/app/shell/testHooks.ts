import type { ChainView } from '../../components/contract';
import { nextTask } from '../../player/nextTask';
import type { Queries, SeekTarget } from '../../player/types';
import { nameOfSelection } from '../../store/selection';
import type { Address } from '../../store/services/address';
import type { Session } from '../../store/services/session';
import type { Store } from '../../store/store';

/** `window.orrery`: what tests, and the curious, may ask of the page. Stable; see README.md. */

interface TestHooks {
  /** Resolves when the first page stands. */
  readonly ready: Promise<void>;
  /** Forgets this visitor, and everything but the code: the next address is opened as by somebody new. */
  reset(): Promise<void>;
  snapshot(): unknown;
  fingerprint(): Promise<string>;
  /** SHA-256 of the whole run's trace. */
  traceHash(): Promise<string>;
  seek(target: SeekTarget): Promise<void>;
  /** Milliseconds from asking for a moment until it stands on the page, laid out; without waiting for a frame. */
  timeSeek(target: SeekTarget): Promise<number>;
  /** The statechart snapshot of an entity at the cursor; null when it is no machine. */
  machine(entity: string): Promise<Queries['snapshot']['answer']>;
  /** Causes and effects of what is selected; null when it has none. */
  chain(): Pick<ChainView, 'event' | 'upstream' | 'downstream'> | null;
  /** Resolves when the whole run is there, no frame is on its way, and what arrived has been drawn. */
  settled(): Promise<void>;
}

declare global {
  interface Window {
    orrery?: TestHooks;
  }
}

interface Hooked {
  readonly store: Store;
  readonly session: Session;
  readonly address: Address;
  /** Leaves the address bar alone until its fragment changes, and shows an empty page like the first one. */
  readonly startOver: () => void;
}

export function createTestHooks({ store, session, address, startOver }: Hooked): TestHooks {
  async function settled(): Promise<void> {
    await address.arrived();
    await session.settled();
    await session.computed();
    await session.settled();
    await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn, 0)));
  }
  return {
    get ready() {
      return firstPage(store);
    },
    async reset() {
      session.pause();
      // What is still being done to the old run would else be told to the new one.
      await session.settled();
      session.close();
      window.localStorage.clear();
      window.sessionStorage.clear();
      window.scrollTo(0, 0);
      startOver();
    },
    snapshot() {
      const { place, run, instant, playback, selection, view, branches, beside, ghosts } =
        store.getState();
      const { objects, ...rest } = instant;
      return {
        page: place.page,
        scenario: run?.input.scenario.id ?? null,
        seed: run?.input.seed ?? null,
        playback: playback.state,
        selection: nameOfSelection(selection),
        branch: branches.current,
        branches: branches.list.map(({ name, label, actions }) => ({
          name,
          label,
          actions: actions.length,
        })),
        ghosts: Object.keys(ghosts),
        beside: beside?.name ?? null,
        besideAt: beside?.at ?? null,
        view,
        ...rest,
        objects: objects.toJSON(),
      };
    },
    async fingerprint() {
      return (await session.query('fingerprint', {})).fingerprint;
    },
    async traceHash() {
      return (await session.query('traceHash', {})).hash;
    },
    async seek(target) {
      // A seek in the midst of a deed would be lost: the run is being put on the stage anew.
      await session.settled();
      session.step(target);
      await settled();
    },
    async timeSeek(target) {
      const from = performance.now();
      session.step(target);
      await session.settled();
      // What React put off to the next task is part of it, and so is the layout.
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

function firstPage(store: Store): Promise<void> {
  return new Promise((resolve) => {
    function look(): void {
      const { place, playback } = store.getState();
      if (place.page === 'opening') return;
      if ('route' in place && playback.state === 'loading') return;
      unsubscribe();
      resolve();
    }
    const unsubscribe = store.subscribe(look);
    look();
  });
}
