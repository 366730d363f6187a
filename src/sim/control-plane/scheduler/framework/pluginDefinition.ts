import type { GenericSchema } from 'valibot';
import type { FeatureGate } from '../../../kube/api/releaseChanges';
import type { ExtensionPoint, PluginRef, ProfileConfig } from '../../../kube/config/schedulerSpec';
import type { ConfigError } from '../schedulerConfig';
import type { PluginFactory } from './framework';

/**
 * Describes a plugin for profiles, validation and the JSON Schema. A plugin whose factory takes
 * args must also give their schema.
 */
export type PluginDefinition = RegisteredPlugin &
  (
    | {
        /** Absent for a plugin whose work the scheduler does itself. */
        readonly create?: PluginFactory;
        readonly args?: never;
      }
    | {
        readonly create: PluginFactory<never>;
        /** The schema of the plugin's `pluginConfig` entry, built with `pluginArgs.ts`. Defaults belong to the factory. */
        readonly args: GenericSchema;
      }
  );

interface RegisteredPlugin extends PluginRef {
  /** If false, a profile must enable the plugin explicitly. */
  readonly isDefault: boolean;
  readonly points: readonly ExtensionPoint[];
  /** PreFilter or PreScore, if the plugin's Filter or Score works without it. Otherwise a profile must enable both halves. */
  readonly optionalPoints?: readonly ExtensionPoint[];
  /** The plugin is left out of every profile while this feature gate is off. */
  readonly featureGate?: FeatureGate;
  /** Checks what the args schema cannot see. Called for every profile; paths are relative to the profile. */
  readonly validate?: (
    profile: ProfileConfig,
    isEnabledAt: (point: ExtensionPoint) => boolean,
  ) => readonly ConfigError[];
}

export const FILTER_POINTS = ['preFilter', 'filter'] as const;
export const SCORE_POINTS = ['preScore', 'score'] as const;
