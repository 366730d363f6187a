/**
 * Classifies the messages between replicas for the diagram of replicated stores. A telling message
 * helps to explain the user's request, unlike routine traffic such as heartbeats.
 */

import type { FlightView } from '../base/network/types';

const REQUEST_STEPS = ['Request', 'Response', 'ReadIndex', 'ReadIndexResp', 'GET', 'VAL'];
const MAX_NEAR_MICROS = 2_000;

/** Writes and votes always count. Read steps and acknowledgments count while a client waits. */
export function isTellingMessage(flight: FlightView, hasOpenRequest: boolean): boolean {
  const { type, label } = flight;
  if (type === 'HINT' || label.startsWith('vote') || /^\S+=/.test(label)) return true;
  // A heartbeat that confirms a read is labeled with the reader's name.
  const confirmsRead = type.startsWith('Heartbeat') && label !== '' && label !== 'heartbeat';
  return hasOpenRequest && (confirmsRead || REQUEST_STEPS.includes(type) || isConfirmation(flight));
}

/** Whether the message stays within one site. */
export function isNearMessage({ sentAt, dueAt }: FlightView): boolean {
  return dueAt - sentAt <= MAX_NEAR_MICROS;
}

export function carriesValue({ type, label }: FlightView): boolean {
  return type === 'HINT' || (/^\S+=/.test(label) && !label.startsWith('commit='));
}

/**
 * Whether the two-site diagram omits the message: a lost vote, or a lost or local commit notice.
 */
export function isSecondaryMessage(flight: FlightView, isLost: boolean): boolean {
  if (flight.label.startsWith('commit=')) return isLost || isNearMessage(flight);
  return isLost && flight.label.startsWith('vote');
}

/** Whether the message acknowledges a write, in any protocol. */
export function isConfirmation({ type, label, reject }: FlightView): boolean {
  return (
    !reject &&
    (['AppResp', 'Appended', 'ACK', 'HINTED'].includes(type) || (type === 'Vote' && !label))
  );
}
