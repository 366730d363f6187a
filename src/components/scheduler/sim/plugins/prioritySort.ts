import type { PluginFactory } from '../framework';
import { getPodPriority } from '../nodeCache';
import type { PluginDefinition } from '../pluginDefinition';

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
