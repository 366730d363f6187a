/** The options that `orrery` and `orrery start` share. */

import type { Command } from 'commander';

export const DEFAULT_SITE_PORT = 4173;
export const LOCAL_SITE = `http://localhost:${DEFAULT_SITE_PORT}/`;
export const START_USAGE = '[--class] [--host [ADDRESS]] [--port N] [--strictPort] [--open]';

export interface StartValues {
  readonly class?: true;
  /** True means every address. */
  readonly host?: string | true;
  readonly port?: string;
  readonly strictPort?: true;
  readonly open?: true;
}

export function addStartOptions(command: Command): Command {
  return command
    .option('--class', 'let a class follow on their phones; implies --host')
    .option('--host [ADDRESS]', 'listen on this address, or on all (default: localhost)')
    .option('--port <N>', `the first port to try (default: ${DEFAULT_SITE_PORT})`)
    .option('--strictPort', 'fail if the port is in use, instead of trying the next')
    .option('--open', 'open the site in your browser');
}
