/** Opens connections for the terminal's commands, from the host on which the command runs. */

import type { Micros } from '../../base/kernel/types';
import { type Program, sleep } from '../../clients/kubectl/cli/program';
import type { Connection } from '../../kube/component-base/connection';
import { getRedialDelay, getSymptom } from '../../kube/component-base/dialErrors';

/** Makes one connection attempt and returns its result, without advancing simulated time. */
export function* dialFromTerminal(host: string, port: number): Program<Connection> {
  return (yield { kind: 'dial', host, port }).body as Connection;
}

/**
 * Connects, and retries for up to `timeout` while attempts get no answer. The connection therefore
 * succeeds if a network partition heals in time.
 */
export function* openConnection(host: string, port: number, timeout: Micros): Program<Connection> {
  for (let waited = 0; ; ) {
    const connection = yield* dialFromTerminal(host, port);
    if (getSymptom(connection) !== 'timeout' || waited >= timeout) return connection;
    const delay = getRedialDelay(waited, timeout);
    yield* sleep(delay);
    waited += delay;
  }
}
