import type { PluginName } from '../../schedulerConfig';
import type { Configurable } from '../../schema';
import type { PluginFactory } from '../framework';
import { balancedAllocation } from './balancedAllocation';
import { defaultPreemption } from './defaultPreemption';
import { dynamicResources } from './dynamicResources';
import { expression } from './expression';
import { imageLocality } from './imageLocality';
import { interPodAffinity } from './interPodAffinity';
import { nodeAffinity } from './nodeAffinity';
import { nodeName } from './nodeName';
import { nodePorts } from './nodePorts';
import { nodeResourcesFit } from './nodeResourcesFit';
import { nodeUnschedulable } from './nodeUnschedulable';
import { nodeVolumeLimits } from './nodeVolumeLimits';
import { podTopologySpread } from './podTopologySpread';
import { prioritySort } from './prioritySort';
import { schedulingGates } from './schedulingGates';
import { taintToleration } from './taintToleration';
import { volumeBinding } from './volumeBinding';
import { volumeRestrictions } from './volumeRestrictions';
import { volumeZone } from './volumeZone';

/** A plugin that takes `args` does not fit here until `schema.ts` says how they are written. */
type Factories = {
  readonly [N in Exclude<PluginName, 'DefaultBinder'>]: PluginFactory<
    N extends Configurable ? never : unknown
  >;
};

/** Their order, weights and extension points stand in `schedulerConfig.ts`. DefaultBinder is `binding.ts` itself. */
export const PLUGINS: Factories = {
  SchedulingGates: schedulingGates,
  PrioritySort: prioritySort,
  NodeUnschedulable: nodeUnschedulable,
  NodeName: nodeName,
  TaintToleration: taintToleration,
  NodeAffinity: nodeAffinity,
  NodePorts: nodePorts,
  NodeResourcesFit: nodeResourcesFit,
  VolumeRestrictions: volumeRestrictions,
  NodeVolumeLimits: nodeVolumeLimits,
  VolumeBinding: volumeBinding,
  VolumeZone: volumeZone,
  PodTopologySpread: podTopologySpread,
  InterPodAffinity: interPodAffinity,
  DynamicResources: dynamicResources,
  DefaultPreemption: defaultPreemption,
  NodeResourcesBalancedAllocation: balancedAllocation,
  ImageLocality: imageLocality,
  Expression: expression,
};
