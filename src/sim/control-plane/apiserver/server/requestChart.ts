/** The statechart of the API server's request pipeline. */

import { type Chart, createChart, setup } from '../../../base/kernel/statechart';
import type { RequestStage } from '../types';

/** The outcome of a stage. */
export type StageEvent = {
  readonly type:
    | 'PASSED'
    /** The request only reads, so nothing is decoded, admitted or written. */
    | 'READS'
    /** A concurrent write or a stale cache: the change is retried on the current object. */
    | 'CONFLICTED'
    /** The request has a response, which may be an error. */
    | 'ANSWERED';
};

const ON_ANSWERED = { ANSWERED: 'answered' } as const;
/** The page folds the states with the same tag into one. */
const simpleStage = (tags: string, next: RequestStage) => ({
  tags,
  on: { PASSED: next, ...ON_ANSWERED },
});
const retryableStage = (next: RequestStage) => ({
  tags: 'admit',
  on: { PASSED: next, CONFLICTED: 'mutation' as const, ...ON_ANSWERED },
});

/**
 * The stages are in the order of the real handlers (apiserver pkg/server/config.go,
 * DefaultBuildHandlerChain; pkg/endpoints/handlers; registry/generic/registry/store.go).
 */
const definition = setup({ types: { context: {}, events: {} as StageEvent } }).createMachine({
  id: 'request',
  context: {},
  initial: 'cors',
  states: {
    cors: simpleStage('authenticate', 'authentication'),
    authentication: simpleStage('authenticate', 'audit'),
    audit: simpleStage('authorize', 'impersonation'),
    impersonation: simpleStage('authorize', 'fairness'),
    fairness: simpleStage('authorize', 'authorization'),
    authorization: simpleStage('authorize', 'routing'),
    routing: simpleStage('authorize', 'negotiation'),
    negotiation: {
      tags: 'authorize',
      on: { PASSED: 'decoding', READS: 'reading', ...ON_ANSWERED },
    },
    decoding: simpleStage('admit', 'naming'),
    naming: simpleStage('admit', 'mutation'),
    mutation: retryableStage('validation'),
    validation: retryableStage('admission'),
    admission: retryableStage('storage'),
    storage: { tags: 'store', on: { CONFLICTED: 'mutation', ...ON_ANSWERED } },
    reading: { tags: 'store', on: ON_ANSWERED },
    answered: { type: 'final' },
  },
});

export const requestChart: Chart<unknown, StageEvent> = createChart(definition);

const nextStages: { [Stage in RequestStage]?: { [Type in StageEvent['type']]?: RequestStage } } =
  {};

/** The chart has no context, so each transition is computed once and cached. */
export function getNextStage(stage: RequestStage, type: StageEvent['type']): RequestStage {
  nextStages[stage] ??= {};
  const transitions = nextStages[stage];
  // The chart's states are the stages.
  transitions[type] ??= requestChart.transition({ value: stage, context: {} }, { type })
    .value as RequestStage;
  return transitions[type];
}
