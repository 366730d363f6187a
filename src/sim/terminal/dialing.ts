/** How a tool of the terminal opens a connection from the machine on which it runs. */

import { getRedialDelay, getSymptom } from '../dial/errors';
import type { Connection } from '../dial/types';
import type { Micros } from '../kernel/types';
import { type Program, sleep } from '../kubectl/cli/program';

/** Takes no time. */
export function* dialFromTerminal(host: string, port: number): Program<Connection> {
  return (yield { kind: 'dial', host, port }).body as Connection;
}

/** Tries again while nothing answers, so the connection opens if a cut heals in time. */
export function* openConnection(host: string, port: number, timeout: Micros): Program<Connection> {
  for (let waited = 0; ; ) {
    const connection = yield* dialFromTerminal(host, port);
    if (getSymptom(connection) !== 'timeout' || waited >= timeout) return connection;
    const delay = getRedialDelay(waited, timeout);
    yield* sleep(delay);
    waited += delay;
  }
}
