/** The state and statechart of a simulated TCP connection. */

import { type ChartState, createChart, setup } from '../kernel/statechart';
import type { EntityId, Micros, OutgoingMessage } from '../kernel/types';

/**
 * A connection between two processes. It is stored only while it has unacknowledged data or is
 * broken.
 */
export interface Connection {
  /** Sorted by id. */
  readonly ends: readonly [EntityId, EntityId];
  readonly chart: ChartState<Record<string, never>>;
  /**
   * Retransmission state from the first end to the second, and back; null if everything is
   * acknowledged.
   */
  readonly directionStates: DirectionStates;
  /** When the connection opened or broke. */
  readonly since: Micros;
  /** When the connection's timer fires next; null if only a network change can help. */
  readonly due: Micros | null;
}
export type DirectionStates = readonly [DirectionState | null, DirectionState | null];

/** The retransmission state of one direction. */
export interface DirectionState {
  /** When the oldest unacknowledged packet was sent. */
  readonly since: Micros;
  /** Number of retransmissions caused by a timeout. */
  readonly tries: number;
  readonly due: Micros;
  /**
   * The receiver reported a gap, so the packet is retransmitted without waiting for the timeout.
   */
  readonly isFastRetransmit: boolean;
  /** The packet arrived, and only its acknowledgment is missing. */
  readonly hasArrived: boolean;
  /** Messages that the receiver does not have yet, in order. */
  readonly waiting: readonly OutgoingMessage[];
}

/** The events of a connection's statechart. The transport rules decide when they occur. */
type ConnectionEvent = {
  readonly type: 'MISSING' | 'ACKNOWLEDGED' | 'SILENCE' | 'CONNECTED';
};

const definition = setup({}).createMachine({
  id: 'connection',
  initial: 'open',
  context: {},
  states: {
    open: { on: { MISSING: 'retransmitting' } },
    retransmitting: { on: { ACKNOWLEDGED: 'open', SILENCE: 'broken' } },
    broken: { on: { CONNECTED: 'open' } },
  },
});

export const connectionChart = createChart<Record<string, never>, ConnectionEvent>(definition);

/** The chart state of every connection with nothing unacknowledged. */
export const OPEN_CHART_STATE = connectionChart.start(undefined);

/** Both directions of a connection share one key. */
export function getConnectionKey(a: EntityId, b: EntityId): string {
  return a < b ? `${a}~${b}` : `${b}~${a}`;
}
