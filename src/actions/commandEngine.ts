/** The engine with which a command was saved. It decides which corrections the command gets. */

import * as v from 'valibot';
import { integer } from '../sim/settings/valueSchemas';

/** The commands of earlier engines run as this one's, which is also what `legacyShell` means. */
export const FIRST_COMMAND_ENGINE = 15;

export const engineFields = {
  engine: v.optional(integer(FIRST_COMMAND_ENGINE, 9_999)),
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
