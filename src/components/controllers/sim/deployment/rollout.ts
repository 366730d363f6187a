import { fenceposts, partOf } from '../../../../kube/fenceposts';
import { parseTime } from '../../../../kube/time';
import type { Deployment, Pod, ReplicaSet } from '../../../../kube/types';

/** How large each ReplicaSet of a Deployment should be next: pure rules (rolling.go, recreate.go, sync.go). */

export { fenceposts, partOf };

function bounds({ spec }: Deployment): { readonly surge: number; readonly unavailable: number } {
  const { strategy, replicas } = spec;
  const none = { surge: 0, unavailable: 0 };
  if (strategy.type !== 'RollingUpdate') return none;
  // The API server has refused what is no part.
  return fenceposts(strategy.rollingUpdate ?? {}, replicas) ?? none;
}

export function maxSurge(deployment: Deployment): number {
  return bounds(deployment).surge;
}

export function maxUnavailable(deployment: Deployment): number {
  return Math.min(bounds(deployment).unavailable, deployment.spec.replicas);
}

export function total(
  sets: readonly ReplicaSet[],
  numberOf: (set: ReplicaSet) => number | undefined,
): number {
  return sets.reduce((sum, set) => sum + (numberOf(set) ?? 0), 0);
}
export const wanted = ({ spec }: ReplicaSet) => spec.replicas;
export const available = ({ status }: ReplicaSet) => status.availableReplicas;

export function isActiveSet({ spec }: ReplicaSet): boolean {
  return spec.replicas > 0;
}

export function isOlder(a: ReplicaSet, b: ReplicaSet): number {
  const age = parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp);
  return age || (a.metadata.name < b.metadata.name ? -1 : 1);
}

/** A ReplicaSet gets another size, and why. */
export interface Resize {
  readonly set: ReplicaSet;
  readonly to: number;
  readonly why: Why;
}

/** The rule that decided, with its numbers. */
export type Why =
  /** So many are wanted. */
  | { readonly rule: 'replicas'; readonly wanted: number }
  /** So many pods are there, of those that may be. */
  | { readonly rule: 'maxSurge'; readonly there: number; readonly allowed: number }
  /** So many old pods are of no use. */
  | { readonly rule: 'unhealthy'; readonly unhealthy: number }
  | { readonly rule: 'maxUnavailable'; readonly available: number; readonly needed: number }
  /** The new ReplicaSet has all pods that are wanted. */
  | { readonly rule: 'saturated' }
  /** It has its part of all pods that may be. */
  | { readonly rule: 'proportion'; readonly allowed: number }
  /** Old pods go before new ones come. */
  | { readonly rule: 'Recreate' };

/** How large the new ReplicaSet may be now (NewRSNewReplicas). `size` = how large it is. */
export function sizeOfNew(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  size: number,
): { readonly to: number; readonly why: Why } {
  const { replicas, strategy } = deployment.spec;
  if (strategy.type === 'Recreate')
    return { to: replicas, why: { rule: 'replicas', wanted: replicas } };
  const [there, allowed] = [total(all, wanted), replicas + maxSurge(deployment)];
  const room = Math.max(0, Math.min(allowed - there, replicas - size));
  return { to: size + room, why: { rule: 'maxSurge', there, allowed } };
}

/** First step of a rolling update: the new ReplicaSet takes what room there is; null = its size is right. */
export function growNew(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  newest: ReplicaSet,
): Resize | null {
  const { replicas } = deployment.spec;
  const size = newest.spec.replicas;
  if (size === replicas) return null;
  if (size > replicas)
    return { set: newest, to: replicas, why: { rule: 'replicas', wanted: replicas } };
  const { to, why } = sizeOfNew(deployment, all, size);
  return to === size ? null : { set: newest, to, why };
}

/**
 * Second step: old pods go as far as enough stay available. Pods that are not available anyway go first, so that they
 * cannot stop the rollout.
 */
export function shrinkOld(
  deployment: Deployment,
  old: readonly ReplicaSet[],
  newest: ReplicaSet,
): Resize[] {
  if (total(old, wanted) === 0) return [];
  const least = deployment.spec.replicas - maxUnavailable(deployment);
  const missing = newest.spec.replicas - (newest.status.availableReplicas ?? 0);
  const spare = total([...old, newest], wanted) - least - missing;
  if (spare <= 0) return [];
  // One that reports more available pods than it wants has not carried out its last order. Counting on these pods
  // would take too many away, so the step ends there (the error of cleanupUnhealthyReplicas).
  const byAge = old.filter(isActiveSet).sort(isOlder);
  const behind = byAge.findIndex((set) => (available(set) ?? 0) > wanted(set));
  const cleaned = cleanUnhealthy(behind < 0 ? byAge : byAge.slice(0, behind), spare);
  const gone = cleaned.reduce((sum, { set, to }) => sum + wanted(set) - to, 0);
  if (behind >= 0 && gone < spare) return cleaned;
  const after = old.map((set) => cleaned.find((one) => one.set === set)?.to ?? set.spec.replicas);
  return [...cleaned, ...removeAvailable(old, after, newest, least)];
}

/** At most `most` pods that are not available. */
export function cleanUnhealthy(old: readonly ReplicaSet[], most: number): Resize[] {
  const steps: Resize[] = [];
  let left = most;
  for (const set of [...old].sort(isOlder)) {
    const size = set.spec.replicas;
    const unhealthy = size - (set.status.availableReplicas ?? 0);
    const count = Math.min(left, unhealthy);
    if (size === 0 || count <= 0) continue;
    left -= count;
    steps.push({ set, to: size - count, why: { rule: 'unhealthy', unhealthy } });
  }
  return steps;
}

/** `sizes` = those of the old ReplicaSets by now; `least` = how many pods have to stay available. */
export function removeAvailable(
  old: readonly ReplicaSet[],
  sizes: readonly number[],
  newest: ReplicaSet,
  least: number,
): Resize[] {
  const there = total([...old, newest], available);
  let left = there - least;
  const steps: Resize[] = [];
  for (const set of [...old].sort(isOlder)) {
    const size = sizes[old.indexOf(set)] ?? 0;
    const count = Math.min(left, size);
    if (count <= 0) continue;
    left -= count;
    steps.push({
      set,
      to: size - count,
      why: { rule: 'maxUnavailable', available: there, needed: least },
    });
  }
  return steps;
}

/** A Deployment that recreates its pods waits until none of the old ones can run any more. */
export function areOldPodsRunning(
  newest: Pick<ReplicaSet, 'metadata'> | null,
  old: readonly ReplicaSet[],
  pods: ReadonlyMap<string, readonly Pick<Pod, 'status'>[]>,
): boolean {
  if (total(old, ({ status }) => status.replicas) > 0) return true;
  for (const [uid, owned] of pods) {
    if (uid === newest?.metadata.uid) continue;
    if (owned.some(({ status }) => status.phase !== 'Failed' && status.phase !== 'Succeeded'))
      return true;
  }
  return false;
}

export const DESIRED = 'deployment.kubernetes.io/desired-replicas';
export const MAX = 'deployment.kubernetes.io/max-replicas';

/** A number that an annotation holds; null = none. */
function annotated({ metadata }: ReplicaSet, name: string): number | null {
  const text = metadata.annotations?.[name] ?? '';
  return /^\d+$/.test(text) ? Number(text) : null;
}

/** Whether somebody has changed the Deployment's size since its ReplicaSets were written. */
export function isScaled({ spec }: Deployment, sets: readonly ReplicaSet[]): boolean {
  return sets
    .filter(isActiveSet)
    .some((set) => (annotated(set, DESIRED) ?? spec.replicas) !== spec.replicas);
}

/**
 * A Deployment gets another size, maybe in the middle of a rollout: then all its ReplicaSets share what comes or goes
 * by their sizes, so that a bad new version does not win by it. `isShared` = annotations are written in any case.
 */
export function scale(
  deployment: Deployment,
  newest: ReplicaSet | null,
  old: readonly ReplicaSet[],
): { readonly steps: readonly Resize[]; readonly isShared: boolean } {
  const { replicas, strategy } = deployment.spec;
  const only = activeOrLatest(newest, old);
  if (only !== null) {
    const why: Why = { rule: 'replicas', wanted: replicas };
    const isRight = only.spec.replicas === replicas;
    return { steps: isRight ? [] : [{ set: only, to: replicas, why }], isShared: false };
  }
  if (newest !== null && isSaturated(deployment, newest)) {
    const why: Why = { rule: 'saturated' };
    return { steps: old.filter(isActiveSet).map((set) => ({ set, to: 0, why })), isShared: false };
  }
  if (strategy.type !== 'RollingUpdate') return { steps: [], isShared: false };
  return {
    steps: shares(deployment, [...old, ...(newest === null ? [] : [newest])]),
    isShared: true,
  };
}

/** The one that has pods, or the latest if none has; null = several have. */
function activeOrLatest(newest: ReplicaSet | null, old: readonly ReplicaSet[]): ReplicaSet | null {
  const all = newest === null ? old : [...old, newest];
  const [first, second] = all.filter(isActiveSet);
  if (second !== undefined) return null;
  return first ?? newest ?? [...old].sort(isOlder).at(-1) ?? null;
}

function isSaturated({ spec }: Deployment, set: ReplicaSet): boolean {
  const { replicas } = spec;
  const sizes = [set.spec.replicas, annotated(set, DESIRED), set.status.availableReplicas ?? 0];
  return sizes.every((size) => size === replicas);
}

function shares(deployment: Deployment, all: readonly ReplicaSet[]): Resize[] {
  const { replicas } = deployment.spec;
  const allowed = replicas > 0 ? replicas + maxSurge(deployment) : 0;
  const active = all.filter(isActiveSet);
  const more = allowed - total(active, wanted);
  // The largest first; of equal ones the newer grows and the older shrinks first.
  const sorted = [...active].sort(
    (a, b) => b.spec.replicas - a.spec.replicas || (more > 0 ? isOlder(b, a) : isOlder(a, b)),
  );
  let given = 0;
  const sizes = sorted.map((set) => {
    const left = more - given;
    const share = shareOf(deployment, set, allowed);
    const part = left === 0 ? 0 : more > 0 ? Math.min(share, left) : Math.max(share, left);
    given += part;
    return set.spec.replicas + part;
  });
  return sorted.map((set, i) => {
    const size = sizes[i] ?? 0;
    // What rounding has left over.
    const to = i === 0 ? Math.max(0, size + more - given) : size;
    return { set, to, why: { rule: 'proportion', allowed } };
  });
}

/** How many more, or less, are a ReplicaSet's due. */
function shareOf({ spec, status }: Deployment, set: ReplicaSet, allowed: number): number {
  const size = set.spec.replicas;
  if (spec.replicas === 0) return -size;
  const before = annotated(set, MAX) || (status.replicas ?? 0);
  return before === 0 ? 0 : Math.floor((size * allowed) / before + 0.5) - size;
}
