/**
 * Pure rules for the next size of each of a Deployment's ReplicaSets (rolling.go, recreate.go,
 * sync.go).
 */

import { resolveFenceposts, resolveIntOrPercent } from '../../../../kube/api/fenceposts';
import { parseTime } from '../../../../kube/api/time';
import type { Deployment, Pod, ReplicaSet } from '../../../../kube/api/types';

export { resolveFenceposts, resolveIntOrPercent };

function resolveUpdateLimits({ spec }: Deployment): {
  readonly surge: number;
  readonly unavailable: number;
} {
  const { strategy, replicas } = spec;
  const none = { surge: 0, unavailable: 0 };
  if (strategy.type !== 'RollingUpdate') return none;
  // The API server has already rejected values that are neither a count nor a percentage.
  return resolveFenceposts(strategy.rollingUpdate ?? {}, replicas) ?? none;
}

export function getMaxSurge(deployment: Deployment): number {
  return resolveUpdateLimits(deployment).surge;
}

export function getMaxUnavailable(deployment: Deployment): number {
  return Math.min(resolveUpdateLimits(deployment).unavailable, deployment.spec.replicas);
}

/** The number of pods that must stay available during a rollout. */
export function getMinAvailable(deployment: Deployment): number {
  return deployment.spec.replicas - getMaxUnavailable(deployment);
}

export function sumReplicas(
  sets: readonly ReplicaSet[],
  getCount: (set: ReplicaSet) => number | undefined,
): number {
  return sets.reduce((sum, set) => sum + (getCount(set) ?? 0), 0);
}
export const getDesiredReplicas = ({ spec }: ReplicaSet) => spec.replicas;
export const getAvailableReplicas = ({ status }: ReplicaSet) => status.availableReplicas;

export function isActiveSet({ spec }: ReplicaSet): boolean {
  return spec.replicas > 0;
}

export function compareByCreationTime(a: ReplicaSet, b: ReplicaSet): number {
  const age = parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp);
  return age || (a.metadata.name < b.metadata.name ? -1 : 1);
}

/** A new size for a ReplicaSet, with the reason. */
export interface ScaleStep {
  readonly set: ReplicaSet;
  readonly to: number;
  readonly why: ScaleReason;
}

/** The rule that decided, with its numbers. */
export type ScaleReason =
  /** The Deployment's replica count is `wanted`. */
  | { readonly rule: 'replicas'; readonly wanted: number }
  /** `there` pods are requested, out of the `allowed` maximum. */
  | { readonly rule: 'maxSurge'; readonly there: number; readonly allowed: number }
  /** `unhealthy` old pods are not available. */
  | { readonly rule: 'unhealthy'; readonly unhealthy: number }
  | { readonly rule: 'maxUnavailable'; readonly available: number; readonly needed: number }
  /** The new ReplicaSet has all desired pods. */
  | { readonly rule: 'saturated' }
  /** The ReplicaSet gets its proportional share of the `allowed` pods. */
  | { readonly rule: 'proportion'; readonly allowed: number }
  /** Old pods are deleted before new ones are created. */
  | { readonly rule: 'Recreate' };

/** Returns how large the new ReplicaSet may be now, given its current `size` (NewRSNewReplicas). */
export function getNewReplicaSetSize(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  size: number,
): { readonly to: number; readonly why: ScaleReason } {
  const { replicas, strategy } = deployment.spec;
  if (strategy.type === 'Recreate')
    return { to: replicas, why: { rule: 'replicas', wanted: replicas } };
  const [current, allowed] = [
    sumReplicas(all, getDesiredReplicas),
    replicas + getMaxSurge(deployment),
  ];
  const increase = Math.max(0, Math.min(allowed - current, replicas - size));
  return { to: size + increase, why: { rule: 'maxSurge', there: current, allowed } };
}

/**
 * First step of a rolling update: scales the new ReplicaSet as far as maxSurge allows. Returns null
 * if its size stays.
 */
export function planNewReplicaSetScale(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  newest: ReplicaSet,
): ScaleStep | null {
  const { replicas } = deployment.spec;
  const size = newest.spec.replicas;
  if (size === replicas) return null;
  if (size > replicas)
    return { set: newest, to: replicas, why: { rule: 'replicas', wanted: replicas } };
  const { to, why } = getNewReplicaSetSize(deployment, all, size);
  return to === size ? null : { set: newest, to, why };
}

/**
 * Second step: scales down old ReplicaSets as long as enough pods stay available. Unavailable pods
 * go first, so that they cannot block the rollout.
 */
export function planOldReplicaSetsScaleDown(
  deployment: Deployment,
  old: readonly ReplicaSet[],
  newest: ReplicaSet,
): ScaleStep[] {
  if (sumReplicas(old, getDesiredReplicas) === 0) return [];
  const minAvailable = getMinAvailable(deployment);
  const missing = newest.spec.replicas - (newest.status.availableReplicas ?? 0);
  const maxScaleDown = sumReplicas([...old, newest], getDesiredReplicas) - minAvailable - missing;
  if (maxScaleDown <= 0) return [];
  // A ReplicaSet that reports more available pods than it specifies has not yet acted on its last
  // scale-down. Counting those pods would remove too many, so the step stops there (the error of
  // cleanupUnhealthyReplicas).
  const byAge = old.filter(isActiveSet).sort(compareByCreationTime);
  const laggingIndex = byAge.findIndex(
    (set) => (getAvailableReplicas(set) ?? 0) > getDesiredReplicas(set),
  );
  const cleaned = planUnhealthyCleanup(
    laggingIndex < 0 ? byAge : byAge.slice(0, laggingIndex),
    maxScaleDown,
  );
  const removedCount = cleaned.reduce((sum, { set, to }) => sum + getDesiredReplicas(set) - to, 0);
  if (laggingIndex >= 0 && removedCount < maxScaleDown) return cleaned;
  const sizesAfterCleanup = old.map(
    (set) => cleaned.find((step) => step.set === set)?.to ?? set.spec.replicas,
  );
  return [...cleaned, ...planAvailableScaleDown(old, sizesAfterCleanup, newest, minAvailable)];
}

/** Removes up to `maxCount` unavailable pods. */
export function planUnhealthyCleanup(old: readonly ReplicaSet[], maxCount: number): ScaleStep[] {
  const steps: ScaleStep[] = [];
  let remaining = maxCount;
  for (const set of [...old].sort(compareByCreationTime)) {
    const size = set.spec.replicas;
    const unhealthy = size - (set.status.availableReplicas ?? 0);
    const count = Math.min(remaining, unhealthy);
    if (size === 0 || count <= 0) continue;
    remaining -= count;
    steps.push({ set, to: size - count, why: { rule: 'unhealthy', unhealthy } });
  }
  return steps;
}

/**
 * `sizes` are the old ReplicaSets' sizes after earlier steps. `minAvailable` pods must stay
 * available.
 */
export function planAvailableScaleDown(
  old: readonly ReplicaSet[],
  sizes: readonly number[],
  newest: ReplicaSet,
  minAvailable: number,
): ScaleStep[] {
  const availableCount = sumReplicas([...old, newest], getAvailableReplicas);
  let remaining = availableCount - minAvailable;
  const steps: ScaleStep[] = [];
  for (const set of [...old].sort(compareByCreationTime)) {
    const size = sizes[old.indexOf(set)] ?? 0;
    const count = Math.min(remaining, size);
    if (count <= 0) continue;
    remaining -= count;
    steps.push({
      set,
      to: size - count,
      why: { rule: 'maxUnavailable', available: availableCount, needed: minAvailable },
    });
  }
  return steps;
}

/** A Deployment with the Recreate strategy waits until no old pod can still be running. */
export function areOldPodsRunning(
  newest: Pick<ReplicaSet, 'metadata'> | null,
  old: readonly ReplicaSet[],
  pods: ReadonlyMap<string, readonly Pick<Pod, 'status'>[]>,
): boolean {
  if (sumReplicas(old, ({ status }) => status.replicas) > 0) return true;
  for (const [uid, owned] of pods) {
    if (uid === newest?.metadata.uid) continue;
    if (owned.some(({ status }) => status.phase !== 'Failed' && status.phase !== 'Succeeded'))
      return true;
  }
  return false;
}

export const DESIRED_REPLICAS_ANNOTATION = 'deployment.kubernetes.io/desired-replicas';
export const MAX_REPLICAS_ANNOTATION = 'deployment.kubernetes.io/max-replicas';

/** Returns an annotation's integer value, or null if it has none. */
function getIntAnnotation({ metadata }: ReplicaSet, name: string): number | null {
  const text = metadata.annotations?.[name] ?? '';
  return /^\d+$/.test(text) ? Number(text) : null;
}

/** Whether the Deployment's replica count changed since its ReplicaSets were written. */
export function isScalingEvent({ spec }: Deployment, sets: readonly ReplicaSet[]): boolean {
  return sets
    .filter(isActiveSet)
    .some(
      (set) =>
        (getIntAnnotation(set, DESIRED_REPLICAS_ANNOTATION) ?? spec.replicas) !== spec.replicas,
    );
}

/**
 * Plans a change of the Deployment's size. During a rollout all ReplicaSets share the change in
 * proportion to their sizes, so that a bad new version does not gain from it. If `isProportional`
 * is set, annotations are written even where the size stays.
 */
export function planScaling(
  deployment: Deployment,
  newest: ReplicaSet | null,
  old: readonly ReplicaSet[],
): { readonly steps: readonly ScaleStep[]; readonly isProportional: boolean } {
  const { replicas, strategy } = deployment.spec;
  const target = findActiveOrLatest(newest, old);
  if (target !== null) {
    const why: ScaleReason = { rule: 'replicas', wanted: replicas };
    const hasDesiredSize = target.spec.replicas === replicas;
    return {
      steps: hasDesiredSize ? [] : [{ set: target, to: replicas, why }],
      isProportional: false,
    };
  }
  if (newest !== null && isSaturated(deployment, newest)) {
    const why: ScaleReason = { rule: 'saturated' };
    return {
      steps: old.filter(isActiveSet).map((set) => ({ set, to: 0, why })),
      isProportional: false,
    };
  }
  if (strategy.type !== 'RollingUpdate') return { steps: [], isProportional: false };
  return {
    steps: planProportionalScaling(deployment, [...old, ...(newest === null ? [] : [newest])]),
    isProportional: true,
  };
}

/** Returns the only active ReplicaSet, the latest if none is active, or null if several are. */
function findActiveOrLatest(
  newest: ReplicaSet | null,
  old: readonly ReplicaSet[],
): ReplicaSet | null {
  const all = newest === null ? old : [...old, newest];
  const [first, second] = all.filter(isActiveSet);
  if (second !== undefined) return null;
  return first ?? newest ?? [...old].sort(compareByCreationTime).at(-1) ?? null;
}

function isSaturated({ spec }: Deployment, set: ReplicaSet): boolean {
  const { replicas } = spec;
  const sizes = [
    set.spec.replicas,
    getIntAnnotation(set, DESIRED_REPLICAS_ANNOTATION),
    set.status.availableReplicas ?? 0,
  ];
  return sizes.every((size) => size === replicas);
}

function planProportionalScaling(deployment: Deployment, all: readonly ReplicaSet[]): ScaleStep[] {
  const { replicas } = deployment.spec;
  const allowed = replicas > 0 ? replicas + getMaxSurge(deployment) : 0;
  const active = all.filter(isActiveSet);
  const replicasToAdd = allowed - sumReplicas(active, getDesiredReplicas);
  // Largest first. Among equal sizes the newer one grows first and the older one shrinks first.
  const sorted = [...active].sort(
    (a, b) =>
      b.spec.replicas - a.spec.replicas ||
      (replicasToAdd > 0 ? compareByCreationTime(b, a) : compareByCreationTime(a, b)),
  );
  let added = 0;
  const sizes = sorted.map((set) => {
    const remaining = replicasToAdd - added;
    const share = getReplicaSetFraction(deployment, set, allowed);
    const delta =
      remaining === 0
        ? 0
        : replicasToAdd > 0
          ? Math.min(share, remaining)
          : Math.max(share, remaining);
    added += delta;
    return set.spec.replicas + delta;
  });
  return sorted.map((set, i) => {
    const size = sizes[i] ?? 0;
    // The largest ReplicaSet absorbs the rounding remainder.
    const to = i === 0 ? Math.max(0, size + replicasToAdd - added) : size;
    return { set, to, why: { rule: 'proportion', allowed } };
  });
}

/** Returns the number of replicas to add to a ReplicaSet, or to remove if negative. */
function getReplicaSetFraction(
  { spec, status }: Deployment,
  set: ReplicaSet,
  allowed: number,
): number {
  const size = set.spec.replicas;
  if (spec.replicas === 0) return -size;
  const before = getIntAnnotation(set, MAX_REPLICAS_ANNOTATION) || (status.replicas ?? 0);
  return before === 0 ? 0 : Math.floor((size * allowed) / before + 0.5) - size;
}
