import type { PluginFactory } from '../framework';
import { priorityOf } from '../nodeCache';

/** The more important pod first, then whoever came first (plugins/queuesort). */
export const prioritySort: PluginFactory = () => ({
  name: 'PrioritySort',
  queueSort: ({ pod, since }) => [2 ** 31 - priorityOf(pod), since],
});
