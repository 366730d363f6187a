import { type Chart, type ChartState, chart, setup } from '../../../kernel/machine';

/** The two halves of a pod's way to its node (scheduler schedule_one.go): one pod at a time, and apart from that. */

export type SchedulingEvent = {
  readonly type:
    | 'POPPED'
    /** How many nodes passed the filters. */
    | 'SEVERAL_FIT'
    | 'ONE_FITS'
    | 'NONE_FITS'
    /** The node is chosen, or the search given up. */
    | 'DECIDED';
};

export const schedulingChart: Chart<unknown, SchedulingEvent> = chart(
  setup({ types: { context: {}, events: {} as SchedulingEvent } }).createMachine({
    id: 'scheduling',
    context: {},
    initial: 'idle',
    states: {
      idle: { on: { POPPED: 'filtering' } },
      filtering: { on: { SEVERAL_FIT: 'scoring', ONE_FITS: 'idle', NONE_FITS: 'preempting' } },
      scoring: { on: { DECIDED: 'idle' } },
      preempting: { on: { DECIDED: 'idle' } },
    },
  }),
);

export type BindingEvent = { readonly type: 'PREPARED' | 'BOUND' | 'REJECTED' };

export const bindingChart: Chart<unknown, BindingEvent> = chart(
  setup({ types: { context: {}, events: {} as BindingEvent } }).createMachine({
    id: 'binding',
    context: {},
    initial: 'PreBind',
    states: {
      PreBind: { on: { PREPARED: 'Bind', REJECTED: 'Unreserve' } },
      Bind: { on: { BOUND: 'PostBind', REJECTED: 'Unreserve' } },
      PostBind: { type: 'final' },
      // The pod does not count on the node any more, and goes back to the queue.
      Unreserve: { type: 'final' },
    },
  }),
);

export const [IDLE] = schedulingChart.start({}) as readonly [ChartState<unknown>, unknown];
