/** A diff of a plain JSON value, so that a large value need not be resent for a small change. */

import { setField } from '../sim/base/kernel/update';
import type { ViewObject } from '../sim/cluster/inspection/viewObject';

export type Patch =
  /** A replacement value. */
  | { readonly v: unknown }
  /** Patches for an object's fields (`f`), and the names of removed fields (`x`). */
  | { readonly f: Readonly<Record<string, Patch>>; readonly x?: readonly string[] }
  /**
   * A list treated as a sliding window over a log: how many items were dropped from the front (`d`)
   * and kept (`k`), patches for kept items by new index (`e`), and appended items (`p`).
   */
  | {
      readonly d: number;
      readonly k: number;
      readonly e: readonly (readonly [number, Patch])[];
      readonly p: readonly unknown[];
    };

/**
 * A change to one view object. Messages from the worker carry only `patch`; everywhere else `value`
 * is set.
 */
export interface Change {
  readonly key: string;
  /** Null if the object was removed. */
  readonly value?: ViewObject | null;
  /** The patch from the previously shown value. */
  readonly patch?: Patch;
}

/** The largest window shift that is detected. */
const MAX_WINDOW_SHIFT = 8;
/**
 * With more changes than this, the list is replaced from the first change on, as for a new branch's
 * timeline.
 */
const MAX_LIST_CHANGES = 64;

/** Returns the patch from `before` to `after`; null if they are equal. */
export function createPatch(before: unknown, after: unknown): Patch | null {
  if (before === after) return null;
  if (!isObject(before) || !isObject(after)) return { v: after };
  if (Array.isArray(before) !== Array.isArray(after)) return { v: after };
  if (Array.isArray(before)) return diffList(before, after as unknown as unknown[]);
  return diffFields(before, after);
}

function diffFields(before: Fields, after: Fields): Patch | null {
  const changed: Record<string, Patch> = {};
  let count = 0;
  for (const name in after) {
    const patch = Object.hasOwn(before, name)
      ? createPatch(before[name], after[name])
      : { v: after[name] };
    if (patch === null) continue;
    setField(changed, name, patch);
    count += 1;
  }
  const removed = Object.keys(before).filter((name) => !Object.hasOwn(after, name));
  if (removed.length > 0) return { f: changed, x: removed };
  return count === 0 ? null : { f: changed };
}

function diffList(before: readonly unknown[], after: readonly unknown[]): Patch | null {
  const dropped = findWindowShift(before, after);
  let keptCount = Math.min(before.length - dropped, after.length);
  let changed: [number, Patch][] = [];
  for (let i = 0; i < keptCount; i += 1) {
    const patch = createPatch(before[dropped + i], after[i]);
    if (patch === null) continue;
    changed.push([i, patch]);
    if (changed.length > MAX_LIST_CHANGES) {
      keptCount = changed[0]?.[0] ?? 0;
      changed = [];
    }
  }
  if (
    dropped === 0 &&
    keptCount === before.length &&
    keptCount === after.length &&
    changed.length === 0
  )
    return null;
  return { d: dropped, k: keptCount, e: changed, p: after.slice(keptCount) };
}

/** Returns how many leading items were dropped, or 0 if that cannot be determined. */
function findWindowShift(before: readonly unknown[], after: readonly unknown[]): number {
  if (after.length === 0) return 0;
  for (let i = 0; i < Math.min(MAX_WINDOW_SHIFT, before.length); i += 1) {
    if (createPatch(before[i], after[0]) === null) return i;
  }
  return 0;
}

/** Unchanged parts keep their identity. */
export function applyPatch(before: unknown, patch: Patch): unknown {
  if ('v' in patch) return patch.v;
  if ('f' in patch) {
    const next: Record<string, unknown> = { ...(before as Fields) };
    for (const name in patch.f)
      setField(next, name, applyPatch(next[name], patch.f[name] as Patch));
    for (const name of patch.x ?? []) delete next[name];
    return next;
  }
  const next = (before as readonly unknown[]).slice(patch.d, patch.d + patch.k);
  for (const [i, change] of patch.e) next[i] = applyPatch(next[i], change);
  return next.concat(patch.p);
}

type Fields = Readonly<Record<string, unknown>>;

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

/**
 * Returns the changes between two views. An unchanged object keeps its identity from frame to
 * frame.
 */
export function diffViews(
  before: ReadonlyMap<string, ViewObject>,
  after: ReadonlyMap<string, ViewObject>,
): Change[] {
  const changed: Change[] = [];
  for (const [key, value] of after) {
    const old = before.get(key);
    if (old === undefined) {
      changed.push({ key, value });
      continue;
    }
    const patch = createPatch(old, value);
    if (patch !== null) changed.push({ key, value, patch });
  }
  for (const key of before.keys()) if (!after.has(key)) changed.push({ key, value: null });
  return changed;
}
