/** Registry of the scheduler's plugins. */

import type { ExtensionPoint } from '../../../kube/config/schedulerSpec';
import type { PluginDefinition } from '../framework/pluginDefinition';
import { balancedAllocationDefinition } from './balancedAllocation';
import { defaultBinderDefinition } from './defaultBinder';
import { defaultPreemptionDefinition } from './defaultPreemption';
import { dynamicResourcesDefinition } from './dynamicResources';
import { expressionDefinition } from './expression';
import { imageLocalityDefinition } from './imageLocality';
import { interPodAffinityDefinition } from './interPodAffinity';
import { nodeAffinityDefinition } from './nodeAffinity';
import { nodeDeclaredFeaturesDefinition } from './nodeDeclaredFeatures';
import { nodeNameDefinition } from './nodeName';
import { nodePortsDefinition } from './nodePorts';
import { nodeResourcesFitDefinition } from './nodeResourcesFit';
import { nodeUnschedulableDefinition } from './nodeUnschedulable';
import { nodeVolumeLimitsDefinition } from './nodeVolumeLimits';
import { podTopologySpreadDefinition } from './podTopologySpread';
import { prioritySortDefinition } from './prioritySort';
import { schedulingGatesDefinition } from './schedulingGates';
import { taintTolerationDefinition } from './taintToleration';
import { volumeBindingDefinition } from './volumeBinding';
import { volumeRestrictionsDefinition } from './volumeRestrictions';
import { volumeZoneDefinition } from './volumeZone';

/**
 * Plugins in their default order, with their weights and the points that the real ones extend
 * (apis/config/v1/default_plugins.go).
 */
export const PLUGIN_TABLE = [
  schedulingGatesDefinition,
  prioritySortDefinition,
  nodeUnschedulableDefinition,
  nodeNameDefinition,
  taintTolerationDefinition,
  nodeAffinityDefinition,
  nodePortsDefinition,
  nodeResourcesFitDefinition,
  volumeRestrictionsDefinition,
  nodeVolumeLimitsDefinition,
  volumeBindingDefinition,
  volumeZoneDefinition,
  podTopologySpreadDefinition,
  interPodAffinityDefinition,
  dynamicResourcesDefinition,
  defaultPreemptionDefinition,
  balancedAllocationDefinition,
  imageLocalityDefinition,
  defaultBinderDefinition,
  nodeDeclaredFeaturesDefinition,
  expressionDefinition,
] as const;

/** `PLUGIN_TABLE` without its literal types, so that optional fields can be read. */
export const PLUGINS: readonly PluginDefinition[] = [...PLUGIN_TABLE];

type PluginTableRow = (typeof PLUGIN_TABLE)[number];
export type PluginName = PluginTableRow['name'];
type PluginsAtPoint<P extends ExtensionPoint, R = PluginTableRow> = R extends PluginTableRow
  ? [P & R['points'][number]] extends [never]
    ? never
    : R['name']
  : never;

/** Optional entries for the plugins of the given extension points. Readers need a fallback for a plugin without one. */
export type ByPlugin<P extends ExtensionPoint, V> = Readonly<Partial<Record<PluginsAtPoint<P>, V>>>;
