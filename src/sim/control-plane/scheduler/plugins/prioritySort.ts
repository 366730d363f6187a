import type { PluginFactory } from '../framework/framework';
import { getPodPriority } from '../framework/nodeCache';
import type { PluginDefinition } from '../framework/pluginDefinition';

/** Sorts pods by priority, highest first, then by arrival time (plugins/queuesort). */
export const prioritySort: PluginFactory = () => ({
  name: 'PrioritySort',
  queueSort: ({ pod, since }) => [2 ** 31 - getPodPriority(pod), since],
});

export const prioritySortDefinition = {
  name: 'PrioritySort',
  isDefault: true,
  points: ['queueSort'],
  create: prioritySort,
} as const satisfies PluginDefinition;
