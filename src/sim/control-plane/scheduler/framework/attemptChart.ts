/** The statechart of one scheduling attempt: its scheduling cycle, then its binding cycle. */

import { setup } from '../../../base/kernel/statechart';
import type { FilterResult, Preemption } from '../types';
import { createPodChart, type PodFacts } from './podChart';

/** What the extension points have found so far. */
export interface AttemptFacts extends PodFacts {
  readonly isAssumed?: boolean;
  readonly filtered?: FilterResult;
  readonly preemption?: Preemption | null;
  /** The chosen node. */
  readonly node?: string;
  /** A PreBind plugin has objects to write, or waits for them to take effect. */
  readonly isWaiting?: boolean;
  /** The error of the current extension point; absent or '' if it succeeded. */
  readonly error?: string;
}

const hasError = ({ context }: { context: AttemptFacts }) => (context.error ?? '') !== '';

/**
 * The states are the extension points (schedule_one.go, schedulingCycle and bindingCycle). The page
 * folds those with the same tag into one. An attempt that binds nothing ends at the queue.
 */
export const attemptChart = createPodChart<AttemptFacts, 'DONE'>(
  setup({
    types: { context: {} as AttemptFacts, events: {} as { readonly type: 'DONE' } },
    guards: {
      skipPodSchedule: ({ context: { isAssumed, queued } }) =>
        isAssumed === true || queued.pod.metadata.deletionTimestamp !== undefined,
      podRejected: ({ context }) => context.filtered?.refused != null,
      noFeasibleNode: ({ context }) => context.filtered?.feasible.length === 0,
      oneFeasibleNode: ({ context }) => context.filtered?.feasible.length === 1,
      scoreFailed: hasError,
      preemptionHelps: ({ context }) => context.preemption != null,
      preBindFailed: hasError,
      volumesPending: ({ context }) => context.isWaiting === true,
      bindFailed: hasError,
    },
  }).createMachine({
    id: 'scheduling',
    context: {} as AttemptFacts,
    initial: 'idle',
    states: {
      idle: {
        tags: 'queue',
        on: { DONE: [{ guard: 'skipPodSchedule', target: 'Skip' }, { target: 'PreFilter' }] },
      },
      Skip: { tags: 'queue', type: 'final' },
      PreFilter: {
        tags: 'filter',
        on: { DONE: [{ guard: 'podRejected', target: 'PostFilter' }, { target: 'Filter' }] },
      },
      Filter: {
        tags: 'filter',
        on: {
          DONE: [
            { guard: 'noFeasibleNode', target: 'PostFilter' },
            { guard: 'oneFeasibleNode', target: 'Reserve' },
            { target: 'PreScore' },
          ],
        },
      },
      PostFilter: {
        tags: 'preempt',
        on: { DONE: [{ guard: 'preemptionHelps', target: 'Preempt' }, { target: 'Requeue' }] },
      },
      Preempt: { tags: 'queue', type: 'final' },
      Requeue: { tags: 'queue', type: 'final' },
      PreScore: { tags: 'score', on: { DONE: 'Score' } },
      Score: {
        tags: 'score',
        on: { DONE: [{ guard: 'scoreFailed', target: 'Requeue' }, { target: 'NormalizeScore' }] },
      },
      NormalizeScore: { tags: 'score', on: { DONE: 'Reserve' } },
      Reserve: { tags: 'bind', on: { DONE: 'Permit' } },
      Permit: { tags: 'bind', on: { DONE: 'PreBind' } },
      PreBind: {
        tags: 'bind',
        on: {
          DONE: [
            { guard: 'preBindFailed', target: 'Unreserve' },
            { guard: 'volumesPending', target: 'PreBind' },
            { target: 'Bind' },
          ],
        },
      },
      Bind: {
        tags: 'bind',
        on: { DONE: [{ guard: 'bindFailed', target: 'Unreserve' }, { target: 'PostBind' }] },
      },
      PostBind: { tags: 'bind', type: 'final' },
      // The pod is removed from the node's cache entry and returns to the queue.
      Unreserve: { tags: 'queue', type: 'final' },
    },
  }),
);

/** Returns the state that follows `state`. */
export function getNextPhase(state: string, facts: AttemptFacts): string {
  return attemptChart.select(state, 'DONE', facts)?.target ?? state;
}
