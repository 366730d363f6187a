/** What the Job controller remembers between syncs. */

import type { SortedMap } from '../../../../base/kernel/sortedMap';
import type { Pod } from '../../../../kube/api/types';
import type {
  ControllerContext,
  SyncContext,
} from '../../../../kube/controller-runtime/controller';
import type { Expectations } from '../../../../kube/controller-runtime/pods';
import type { JobMemory } from './podSummary';
import { EMPTY_STREAK } from './rules';

export interface JobControllerMemory {
  readonly podExpectations: Expectations;
  readonly notes: SortedMap<JobMemory>;
}
export type JobSyncContext = SyncContext<JobControllerMemory>;

export const EMPTY_JOB_MEMORY: JobMemory = { streak: EMPTY_STREAK, finalizerRemovedUids: [] };

export function updateJobMemory(
  ctx: ControllerContext<JobControllerMemory>,
  key: string,
  update: (notes: JobMemory) => Partial<JobMemory>,
): void {
  ctx.updateMemory(({ podExpectations, notes }) => {
    const before = notes.get(key) ?? EMPTY_JOB_MEMORY;
    return { podExpectations, notes: notes.with(key, { ...before, ...update(before) }) };
  });
}

export function clearFinalizerExpectation(
  ctx: ControllerContext<JobControllerMemory>,
  key: string,
  { metadata }: Pod,
): void {
  updateJobMemory(ctx, key, ({ finalizerRemovedUids }) => ({
    finalizerRemovedUids: finalizerRemovedUids.filter((uid) => uid !== metadata.uid),
  }));
}

export function forgetJob(ctx: ControllerContext<JobControllerMemory>, key: string): void {
  ctx.updateMemory(({ podExpectations, notes }) => ({
    podExpectations: podExpectations.without(key),
    notes: notes.without(key),
  }));
}
