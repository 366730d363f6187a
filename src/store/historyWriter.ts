/**
 * Makes every write to the browser's history. Safari throws after 100 writes in 30 seconds, so
 * after a burst a write waits for its turn, and a later one takes its place.
 */

const WINDOW_MS = 30_000;
/** The time between writes after a burst, which allows 30 more in a window. */
const INTERVAL_MS = 1_000;
/** How many writes in a window go through immediately. Updates leave room for navigation. */
const BURST = { update: 35, navigation: 65 };

type EntryState = { readonly returnTo?: string; readonly [key: string]: unknown } | null;

/** The subset of `window` that is used. */
export interface HistoryWindow {
  readonly location: { readonly hash: string };
  readonly history: Pick<History, 'pushState' | 'replaceState'> & { readonly state?: EntryState };
}

interface Write {
  readonly method: 'pushState' | 'replaceState';
  readonly state: EntryState;
  /** Undefined keeps the address. */
  readonly url: string | undefined;
}

const writers = new WeakMap<HistoryWindow['history'], HistoryWriter>();

export function getHistoryWriter(browserWindow: HistoryWindow = globalThis): HistoryWriter {
  const writer = writers.get(browserWindow.history) ?? new HistoryWriter(browserWindow);
  writers.set(browserWindow.history, writer);
  return writer;
}

class HistoryWriter {
  private readonly window: HistoryWindow;
  private writeTimes: number[] = [];
  private waiting: (Write & { readonly fromHash: string }) | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(browserWindow: HistoryWindow) {
    this.window = browserWindow;
  }

  /** `location.hash`, as it will be after the waiting write. */
  get hash(): string {
    return this.getWaiting()?.url?.replace(/^[^#]*/, '') ?? this.window.location.hash;
  }

  /** `history.state`, as it will be after the waiting write. */
  get state(): EntryState {
    return (this.getWaiting() ?? this.window.history).state ?? null;
  }

  /** Adds an entry. */
  push(url: string, state: EntryState = null): void {
    // Back returns to the entry that is left, so that gets its last update first.
    if (this.getDelay(BURST.navigation) === 0) this.flush();
    this.request({ method: 'pushState', state, url }, BURST.navigation);
  }

  /** Gives the current entry to another page. */
  replace(url: string, state = this.state): void {
    this.request({ method: 'replaceState', state, url }, BURST.navigation);
  }

  /** Records progress on the same page. */
  update(url: string | undefined, state = this.state): void {
    this.request({ method: 'replaceState', state, url }, BURST.update);
  }

  /** Makes the waiting write now, as before the page is left. */
  flush(): void {
    const waiting = this.getWaiting();
    if (waiting !== null) this.write(waiting);
  }

  /** Forgets all earlier writes, as a new page would. */
  reset(): void {
    this.stopWaiting();
    this.writeTimes = [];
  }

  private request({ method, state, url }: Write, burst: number): void {
    const waiting = this.getWaiting();
    const merged: Write = {
      method: waiting?.method === 'pushState' ? 'pushState' : method,
      state,
      url: url ?? waiting?.url,
    };
    const delay = this.getDelay(burst);
    if (delay === 0) this.write(merged);
    else this.wait(merged, delay);
  }

  private getDelay(burst: number): number {
    const now = performance.now();
    if (this.writeTimes.filter((at) => now - at <= WINDOW_MS).length < burst) return 0;
    return Math.max(0, (this.writeTimes.at(-1) ?? 0) + INTERVAL_MS - now);
  }

  private write({ method, state, url }: Write): void {
    this.stopWaiting();
    this.writeTimes = [...this.writeTimes, performance.now()].slice(-BURST.navigation);
    try {
      this.window.history[method](state, '', url);
    } catch (error) {
      // Other frames count toward the limit too. Any other error means that the entry is too large.
      const isTooOften = error instanceof DOMException && error.name === 'SecurityError';
      if (isTooOften) this.wait({ method, state, url }, INTERVAL_MS);
      else if (url !== undefined && state !== null) this.write({ method, state: null, url });
    }
  }

  private wait(write: Write, delay: number): void {
    this.stopWaiting();
    this.waiting = { ...write, fromHash: this.window.location.hash };
    this.timer = setTimeout(() => this.flush(), delay);
  }

  /** A write must not land in another entry, to which a link or Back has led meanwhile. */
  private getWaiting(): Write | null {
    if (this.waiting && this.waiting.fromHash !== this.window.location.hash) this.stopWaiting();
    return this.waiting;
  }

  private stopWaiting(): void {
    if (this.waiting !== null) clearTimeout(this.timer);
    this.waiting = null;
  }
}
