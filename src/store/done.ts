import type { Shelf } from './preferences';

/** Which lessons somebody has finished, and where the others were left. Kept between visits, if the browser allows. */

export interface Visit {
  readonly lesson: string;
  /** Index of the step that was reached last. */
  readonly step: number;
  /** Once finished it stays so, also while it is gone through again. */
  readonly isFinished: boolean;
}

/** One for each lesson that was begun; the latest is the last. */
export type Done = readonly Visit[];

export const nothingDone: Done = [];

/** The part of the store that is used here, since the store itself is made of slices like this one. */
interface Holder {
  setState(change: (state: { readonly done: Done }) => { readonly done: Done }): void;
}

/** The lesson's last step has been seen. */
export function markDone(store: Holder, lesson: string): void {
  visit(store, lesson, ({ step }) => ({ step, isFinished: true }));
}

/** Somebody has come to this step and may go on from here the next time. */
export function markStep(store: Holder, lesson: string, step: number): void {
  visit(store, lesson, ({ isFinished }) => ({ step, isFinished }));
}

function visit(
  store: Holder,
  lesson: string,
  change: (before: Omit<Visit, 'lesson'>) => Omit<Visit, 'lesson'>,
): void {
  store.setState(({ done }) => {
    const before = visitOf(done, lesson) ?? { step: 0, isFinished: false };
    return {
      done: [...done.filter((each) => each.lesson !== lesson), { lesson, ...change(before) }],
    };
  });
}

export function visitOf(done: Done, lesson: string): Visit | null {
  return done.find((each) => each.lesson === lesson) ?? null;
}

export function isFinished(done: Done, lesson: string): boolean {
  return visitOf(done, lesson)?.isFinished ?? false;
}

const key = 'orrery.lessons';

export function readDone(shelf: () => Shelf): Done {
  try {
    const raw: unknown = JSON.parse(shelf().getItem(key) ?? '[]');
    return Array.isArray(raw) ? raw.filter(isVisit) : nothingDone;
  } catch {
    return nothingDone;
  }
}

/** Only the latest visit is news: of the other lessons another tab may know more. */
export function writeDone(shelf: () => Shelf, done: Done): void {
  const all = new Map<string, Visit>();
  for (const one of [...done, ...readDone(shelf), ...done.slice(-1)]) {
    const isFinished = one.isFinished || all.get(one.lesson)?.isFinished === true;
    all.delete(one.lesson);
    all.set(one.lesson, { ...one, isFinished });
  }
  try {
    shelf().setItem(key, JSON.stringify([...all.values()]));
  } catch {
    // Storage is full or forbidden: the marks hold until the page is closed.
  }
}

function isVisit(raw: unknown): raw is Visit {
  if (typeof raw !== 'object' || raw === null) return false;
  const { lesson, step, isFinished } = raw as Record<string, unknown>;
  return typeof lesson === 'string' && Number.isInteger(step) && typeof isFinished === 'boolean';
}
