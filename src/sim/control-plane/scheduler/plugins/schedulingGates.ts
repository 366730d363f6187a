import { type PluginFactory, unresolvable } from '../framework/framework';
import type { PluginDefinition } from '../framework/pluginDefinition';

/** Holds a pod back until all its scheduling gates are removed (plugins/schedulinggates). */
export const schedulingGates: PluginFactory = () => ({
  name: 'SchedulingGates',
  eventsToRegister: [{ resource: 'TargetPod', actions: ['UpdatePodSchedulingGatesEliminated'] }],
  preEnqueue: ({ spec: { schedulingGates = [] } }) => {
    if (schedulingGates.length === 0) return null;
    const gates = schedulingGates.map(({ name }) => name).join(' ');
    return unresolvable(`waiting for scheduling gates: [${gates}]`, { gates });
  },
});

export const schedulingGatesDefinition = {
  name: 'SchedulingGates',
  isDefault: true,
  points: ['preEnqueue'],
  create: schedulingGates,
} as const satisfies PluginDefinition;
