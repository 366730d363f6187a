import { type Chart, chart, setup } from '../../../kernel/machine';
import type { Stage } from '../types';

/** What becomes of a request at a stage. */
export type StageEvent = {
  readonly type:
    | 'PASSED'
    /** It only reads: nothing is decoded, admitted or written. */
    | 'READS'
    /** Somebody else was quicker, or the cache was behind: the change is made again on what is there now. */
    | 'CONFLICTED'
    /** It has its answer, be it a refusal. */
    | 'ANSWERED';
};

const answered = { ANSWERED: 'answered' } as const;
const passing = (next: Stage) => ({ on: { PASSED: next, ...answered } });
const changing = (next: Stage) => ({
  on: { PASSED: next, CONFLICTED: 'mutation' as const, ...answered },
});

/**
 * The way of a request through an API server, in the order of its handlers (apiserver pkg/server/config.go,
 * DefaultBuildHandlerChain; pkg/endpoints/handlers; registry/generic/registry/store.go).
 */
const machine = setup({ types: { context: {}, events: {} as StageEvent } }).createMachine({
  id: 'request',
  context: {},
  initial: 'cors',
  states: {
    cors: passing('authentication'),
    authentication: passing('audit'),
    audit: passing('impersonation'),
    impersonation: passing('fairness'),
    fairness: passing('authorization'),
    authorization: passing('routing'),
    routing: passing('negotiation'),
    negotiation: { on: { PASSED: 'decoding', READS: 'reading', ...answered } },
    decoding: passing('naming'),
    naming: passing('mutation'),
    mutation: changing('validation'),
    validation: changing('admission'),
    admission: changing('storage'),
    storage: { on: { CONFLICTED: 'mutation', ...answered } },
    reading: { on: answered },
    answered: { type: 'final' },
  },
});

export const requestChart: Chart<unknown, StageEvent> = chart(machine);

const ways = new Map<string, Stage>();

/** The next stage as the chart has it; it has no data, so each way is asked for once. */
export function nextStage(stage: Stage, type: StageEvent['type']): Stage {
  const key = `${stage}/${type}`;
  let next = ways.get(key);
  if (next === undefined) {
    const [state] = requestChart.transition({ value: stage, context: {} }, { type });
    next = state.value as Stage; // the chart's states are the stages
    ways.set(key, next);
  }
  return next;
}
