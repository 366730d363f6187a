import type { GenericSchema } from 'valibot';
import type { isEnabled } from '../../../kube/release';
import type { Fault, Named, Point, WrittenProfile } from '../schedulerConfig';
import type { PluginFactory } from './framework';

/** Everything that profiles, validation and the JSON Schema know about a plugin. A factory that takes args needs their schema. */
export type PluginDefinition = Registered &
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

interface Registered extends Named {
  /** false = only a profile that enables it has it. */
  readonly isDefault: boolean;
  readonly points: readonly Point[];
  /** PreFilter or PreScore, if the plugin's Filter or Score works without it. Otherwise a profile must enable both halves. */
  readonly optionalPoints?: readonly Point[];
  /** The plugin is left out of every profile while this feature gate is off. */
  readonly featureGate?: Parameters<typeof isEnabled>[1];
  /** Checks what the args schema cannot see. Called for every profile; paths are relative to the profile. */
  readonly validate?: (
    profile: WrittenProfile,
    isEnabledAt: (point: Point) => boolean,
  ) => readonly Fault[];
}

export const FILTERS = ['preFilter', 'filter'] as const;
export const SCORES = ['preScore', 'score'] as const;
