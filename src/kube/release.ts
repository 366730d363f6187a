import type { Micros } from '../kernel/types';

/** Which Kubernetes a cluster runs, and when. */
export interface Release {
  /** `1.34.9` is `{minor: 34, patch: 9}`. */
  readonly minor: number;
  readonly patch: number;
  /** Those that somebody has set. */
  readonly featureGates: Readonly<Record<string, boolean>>;
}

/** A release and the date of the run's beginning: what every process knows. */
export interface Surroundings {
  readonly release: Release;
  /** In microseconds since 1970 UTC. */
  readonly epoch: Micros;
}

/** Gates that some rule here asks, with the first minor release in which each is on by default; Infinity = in none yet. */
const DEFAULTS = {
  /** Its plugin adds a clause to every FailedScheduling. */
  DynamicResourceAllocation: 34,
  /** A StatefulSet may replace several pods at a time. */
  MaxUnavailableStatefulSet: Number.POSITIVE_INFINITY,
  /** Containers that end again and again are started after 1 to 60 s instead of 10 to 300 s. */
  ReduceDefaultCrashLoopBackOffDecay: Number.POSITIVE_INFINITY,
  /** An idle scheduler tries pods before their back-off is over. */
  SchedulerPopFromBackoffQ: 33,
} as const;
export type FeatureGate = keyof typeof DEFAULTS;
export const FEATURE_GATES = Object.keys(DEFAULTS) as readonly FeatureGate[];

export function isEnabled({ featureGates, minor }: Release, gate: FeatureGate): boolean {
  return featureGates[gate] ?? minor >= DEFAULTS[gate];
}

/** Whether it behaves as a release does, or later: `isSince(release, 34, 2)`. */
export function isSince(release: Release, minor: number, patch = 0): boolean {
  return release.minor > minor || (release.minor === minor && release.patch >= patch);
}

/** `v1.34.9`. */
export function versionOf({ minor, patch }: Release): string {
  return `v1.${minor}.${patch}`;
}
