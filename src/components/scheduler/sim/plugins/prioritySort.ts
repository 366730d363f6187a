import type { PluginFactory } from '../framework';
import { priorityOf } from '../nodeCache';
import type { PluginDefinition } from '../pluginDefinition';

/** The more important pod first, then whoever came first (plugins/queuesort). */
export const prioritySort: PluginFactory = () => ({
  name: 'PrioritySort',
  queueSort: ({ pod, since }) => [2 ** 31 - priorityOf(pod), since],
});

export const prioritySortDefinition = {
  name: 'PrioritySort',
  isDefault: true,
  points: ['queueSort'],
  create: prioritySort,
} as const satisfies PluginDefinition;
