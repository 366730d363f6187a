import * as v from 'valibot';
import type { PluginFactory } from '../framework';
import { argsFor } from '../pluginArgs';
import { FILTERS, type PluginDefinition } from '../pluginDefinition';

/**
 * Devices that pods claim (plugins/dynamicresources). There are no claims here, and so it has nothing to say but that
 * there are none whose devices could be taken back.
 */
export const dynamicResources: PluginFactory = () => ({
  name: 'DynamicResources',
  postFilter: ({ isBeforeFilter }) =>
    // It looks for what it has noted before filtering, and gives up: the event says so.
    isBeforeFilter
      ? { reason: ['not found'], ends: true }
      : { reason: ['no new claims to deallocate'] },
});

export const dynamicResourcesDefinition = {
  name: 'DynamicResources',
  isDefault: true,
  points: ['preEnqueue', ...FILTERS, 'postFilter', 'reserve', 'preBind'],
  create: dynamicResources,
  // Without claims of devices its filter takes no time; kube-scheduler writes this into every configuration.
  args: argsFor('DynamicResources', { filterTimeout: v.optional(v.string()) }),
  featureGate: 'DynamicResourceAllocation',
} as const satisfies PluginDefinition;
