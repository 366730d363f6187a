import { findEtcdLane } from '../../sim/consistency/types';
import type { State } from '../../store/store';

/** Whether the terminal takes commands. Of a consistency cluster's stores, only etcd does. */
export function hasPrompt({ run }: State): boolean {
  if (run === null) return false;
  const { lab } = run.input.scenario.cluster;
  return lab === null || Boolean(findEtcdLane(lab));
}
