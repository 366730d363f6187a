/** Maps the cause of a failed connection to the error and the delay that a client observes. */

import type { Micros } from '../../base/kernel/types';
import type { Connection, ConnectionFailure } from './connection';

/** The kinds of failure that a real client can distinguish. */
export type Symptom = 'unknownName' | 'dnsTimeout' | 'refused' | 'timeout' | 'notSimulated';

const SYMPTOMS: Readonly<Record<ConnectionFailure['reason'], Symptom>> = {
  noSuchName: 'unknownName',
  noNameServer: 'dnsTimeout',
  notListening: 'refused',
  noBackends: 'refused',
  noEndpoints: 'refused',
  noLocalEndpoints: 'timeout',
  noSuchPort: 'timeout',
  notAdmitted: 'timeout',
  noSuchAddress: 'timeout',
  hostOff: 'timeout',
  noRoute: 'timeout',
  notForwarding: 'timeout',
  cut: 'timeout',
  overloaded: 'timeout',
  notSimulated: 'notSimulated',
};

/** Returns the failure as the client observes it, or null if the connection opens. */
export function getSymptom({ failure }: Pick<Connection, 'failure'>): Symptom | null {
  return failure && SYMPTOMS[failure.reason];
}

/** The dial timeout of client-go's transport. */
export const GO_DIAL_TIMEOUT_MICROS = 30_000_000;

const FIRST_RETRANSMISSION_MICROS = 1_000_000;

/**
 * Returns the delay until the next connection attempt, when `waited` has already passed. Linux
 * retransmits an unanswered SYN after 1, 2, 4 … s (RFC 6298), so each delay is one second longer
 * than the sum of the earlier delays. The last delay is shortened to end at `timeout`.
 */
export function getRedialDelay(waited: Micros, timeout: Micros): Micros {
  return Math.min(waited + FIRST_RETRANSMISSION_MICROS, timeout - waited);
}

/**
 * Returns Go's error message for a failed dial of `host`. If `failure` is null, the connection
 * reached a different program than the client expected, which is reported as refused.
 */
export function formatDialError(
  host: string,
  { address, port, failure }: Pick<Connection, 'address' | 'port' | 'failure'>,
): string {
  // The internet is not simulated, so its names do not exist and its addresses do not answer.
  if (address === '') return `dial tcp: lookup ${host}: ${formatLookupError(failure)}`;
  const isRefused = (getSymptom({ failure }) ?? 'refused') === 'refused';
  return `dial tcp ${address}:${port}: ${isRefused ? 'connect: connection refused' : 'i/o timeout'}`;
}

function formatLookupError(failure: ConnectionFailure | null): string {
  if (failure?.reason === 'noNameServer') return 'i/o timeout';
  // `code` is set for SERVFAIL and REFUSED, and absent for NXDOMAIN.
  return failure?.reason === 'noSuchName' && failure.code ? 'server misbehaving' : 'no such host';
}

/**
 * Whether nothing answers at the resolved address, so that a Go client waits for its dial timeout.
 */
export function isSilent(connection: Pick<Connection, 'address' | 'failure'>): boolean {
  const symptom = getSymptom(connection);
  return connection.address !== '' && (symptom === 'timeout' || symptom === 'notSimulated');
}

/** A refusal or an unknown name takes one round trip. */
export const FAILED_DIAL_MICROS = 1_000;
