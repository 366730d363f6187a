import { addToDigest, EMPTY_DIGEST } from '../sim/base/kernel/traceDigest';
import { EVENTS_PER_PAGE, type EventPages } from './eventPages';

/** Keeps the trace digest at the start of each page, so that a fingerprint reads at most one page again. */
export class DigestCache {
  constructor(
    private readonly pages: EventPages,
    private readonly pageStarts: number[] = [EMPTY_DIGEST],
  ) {}

  /** The number of events that the cache covers; a multiple of the page size. */
  get length(): number {
    return (this.pageStarts.length - 1) * EVENTS_PER_PAGE;
  }

  /** Returns the digest of the first `eventCount` events. */
  at(eventCount: number): number {
    this.extendTo(eventCount);
    return this.hashPage(Math.floor(eventCount / EVENTS_PER_PAGE), eventCount);
  }

  /** Hashes the complete pages among the first `eventCount` events. */
  extendTo(eventCount: number): void {
    while (this.length + EVENTS_PER_PAGE <= Math.min(eventCount, this.pages.length))
      this.pageStarts.push(
        this.hashPage(this.pageStarts.length - 1, this.length + EVENTS_PER_PAGE),
      );
  }

  /** Returns the cache for a branch that shares the first `eventCount` events. */
  fork(pages: EventPages, eventCount: number): DigestCache {
    return new DigestCache(
      pages,
      this.pageStarts.slice(0, Math.floor(eventCount / EVENTS_PER_PAGE) + 1),
    );
  }

  private hashPage(page: number, end: number): number {
    let digest = this.pageStarts[page] ?? EMPTY_DIGEST;
    for (let id = page * EVENTS_PER_PAGE; id < end; id += 1) {
      const event = this.pages.event(id);
      if (event === undefined) throw new RangeError(`the run has no event ${id}`);
      digest = addToDigest(digest, event);
    }
    return digest;
  }
}
