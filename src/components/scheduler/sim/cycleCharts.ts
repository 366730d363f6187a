import { type Chart, chart, setup } from '../../../kernel/machine';

/** The two halves of a pod's way to its node (scheduler schedule_one.go): one pod at a time, and apart from that. */

export type BindingEvent = { readonly type: 'BOUND' | 'REJECTED' };

export const bindingChart: Chart<unknown, BindingEvent> = chart(
  setup({ types: { context: {}, events: {} as BindingEvent } }).createMachine({
    id: 'binding',
    context: {},
    initial: 'binding',
    states: {
      binding: { on: { BOUND: 'bound', REJECTED: 'forgotten' } },
      bound: { type: 'final' },
      // The pod does not count on the node any more, and goes back to the queue.
      forgotten: { type: 'final' },
    },
  }),
);
