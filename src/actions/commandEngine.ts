/**
 * A saved command names the version of the simulation, its engine, in which it was typed. Tools have
 * become stricter since, and that number decides which of their older behaviors the command keeps.
 */

import * as v from 'valibot';
import { integer } from '../sim/settings/valueSchemas';

/**
 * The oldest engine that a command can name. Older commands run as if they were typed in it, and
 * `legacyShell: true` is another way to name it.
 */
export const FIRST_COMMAND_ENGINE = 15;

const MAX_ENGINE = 9_999;

/** The fields that every action with a command line has. */
export const engineFields = {
  engine: v.optional(integer(FIRST_COMMAND_ENGINE, MAX_ENGINE)),
  legacyShell: v.optional(v.boolean('write true or false')),
};

interface SavedCommand {
  readonly do?: string;
  readonly engine?: number | undefined;
  readonly legacyShell?: boolean | undefined;
}

/** Returns undefined for a command of the current engine. */
export function getCommandEngine({ engine, legacyShell }: SavedCommand): number | undefined {
  return engine ?? (legacyShell ? FIRST_COMMAND_ENGINE : undefined);
}
