/**
 * Defines the `engine` field of a saved command: the version of the simulation in which the command
 * was typed. Later versions of the simulated tools are stricter, so this number selects the older
 * behaviors that still apply when the command is run again. `startEngine` selects the cluster that
 * the whole run starts with; see `findStartEngine`.
 */

import * as v from 'valibot';
import { integer } from '../sim/kube/config/valueSchemas';

/**
 * The lowest valid value of `engine`. Commands from even older versions run with this version's
 * behavior. `legacyShell: true` is an alias for this value.
 */
export const FIRST_COMMAND_ENGINE = 15;

const MAX_ENGINE = 9_999;

/** The fields that every action with a command line has. */
export const engineFields = {
  engine: v.optional(integer(FIRST_COMMAND_ENGINE, MAX_ENGINE)),
  startEngine: v.optional(integer(FIRST_COMMAND_ENGINE, MAX_ENGINE)),
  legacyShell: v.optional(v.boolean('write true or false')),
};

interface SavedCommand {
  readonly do?: string;
  readonly engine?: number | undefined;
  readonly legacyShell?: boolean | undefined;
}

/** Returns the command's engine version, or undefined if it uses the current version. */
export function getCommandEngine({ engine, legacyShell }: SavedCommand): number | undefined {
  return engine ?? (legacyShell ? FIRST_COMMAND_ENGINE : undefined);
}
