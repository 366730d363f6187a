import type { PluginDefinition } from '../framework/pluginDefinition';

/** Binds a pod to its node. It has no hooks, because `../framework/binding.ts` sends the request itself. */
export const defaultBinderDefinition = {
  name: 'DefaultBinder',
  isDefault: true,
  points: ['bind'],
} as const satisfies PluginDefinition;
