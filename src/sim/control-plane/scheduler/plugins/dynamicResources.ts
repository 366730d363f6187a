import * as v from 'valibot';
import { hasChange } from '../../../kube/api/release';
import type { PluginFactory } from '../framework/framework';
import { createArgsSchema } from '../framework/pluginArgs';
import { FILTER_POINTS, type PluginDefinition } from '../framework/pluginDefinition';

/**
 * The DynamicResources plugin (plugins/dynamicresources). Device claims are not simulated, so it
 * only reports that there is nothing to deallocate. From 1.37, upstream only logs that.
 */
export const dynamicResources: PluginFactory = (release) => ({
  name: 'DynamicResources',
  postFilter: ({ isBeforeFilter }) =>
    // Upstream fails to find its PreFilter state and gives up, which shows in the Event.
    isBeforeFilter
      ? { reason: ['not found'], isFinal: true }
      : {
          reason: hasChange(release, 'noIdleClaimsMessage') ? [] : ['no new claims to deallocate'],
        },
});

export const dynamicResourcesDefinition = {
  name: 'DynamicResources',
  isDefault: true,
  points: ['preEnqueue', ...FILTER_POINTS, 'postFilter', 'reserve', 'preBind'],
  create: dynamicResources,
  // Accepted because kube-scheduler writes it into every configuration. Without device claims the
  // filter takes no time.
  args: createArgsSchema('DynamicResources', { filterTimeout: v.optional(v.string()) }),
  featureGate: 'DynamicResourceAllocation',
} as const satisfies PluginDefinition;
