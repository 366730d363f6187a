/**
 * API Priority and Fairness: chooses the queue in which a request waits (queueset.go,
 * shuffleShardLocked). A simulated request may stand for many real ones, called its copies, which
 * spread over several queues.
 */

import { sumBy } from '../../../base/kernel/lists';
import { sha256Hex } from '../../../base/kernel/sha256';
import type { Queuing } from '../kinds/flowObjects';
import { countWaitingCopies } from '../load/seating';
import type { ApiServerState, InFlightRequest } from '../types';
import { getOccupancy } from './occupancy';
import type { PriorityLevelState, RequestFlow } from './types';

/**
 * Shuffle sharding: a flow is always dealt the same few queues, so a flow that fills its own leaves
 * almost every other flow an empty one (util/shufflesharding). The hash is read as digits that each
 * pick one of the remaining cards.
 */
export function dealHand(
  flow: Pick<RequestFlow, 'schema' | 'distinguisher'>,
  { queues, handSize }: Queuing,
): number[] {
  const bytes = sha256Hex(`${flow.schema}\0${flow.distinguisher}`).slice(0, 16).match(/../g) ?? [];
  let hash = BigInt(`0x${bytes.toReversed().join('')}`);
  const hand: number[] = [];
  while (hand.length < handSize) {
    const remaining = BigInt(queues - hand.length);
    let card = Number(hash % remaining);
    hash /= remaining;
    for (const taken of hand.toSorted((a, b) => a - b)) if (card >= taken) card += 1;
    hand.push(card);
  }
  return hand;
}

/** Divides `copies` evenly among `queues`, and returns how many of them the queue `index` gets. */
export function countCopiesInQueue(
  copies: number,
  queues: readonly number[],
  index: number,
): number {
  const position = queues.indexOf(index);
  return position < 0 || position >= copies ? 0 : Math.ceil((copies - position) / queues.length);
}

export interface QueueBacklog {
  readonly index: number;
  /** The real requests that wait in the queue, and the seats that they need. */
  readonly length: number;
  readonly seats: number;
}

/** Returns what waits in the queue `index`, given the requests of its priority level. */
export function measureQueue(requests: readonly InFlightRequest[], index: number): QueueBacklog {
  let length = 0;
  let seats = 0;
  for (const request of requests) {
    const { queue = -1, ticket, seatsPerCopy = 1 } = request.flow ?? {};
    const copies = countCopiesInQueue(
      countWaitingCopies(request),
      ticket?.queues ?? [queue],
      index,
    );
    length += copies;
    seats += copies * seatsPerCopy;
  }
  return { index, length, seats };
}

/** Returns the queues of a flow's hand, beginning with the one in which the least work waits. */
export function rankQueues(
  state: ApiServerState,
  flow: RequestFlow,
  queuing: Queuing,
): QueueBacklog[] {
  const { queues } = getOccupancy(state.occupancyByLevel, flow.level);
  const hand = dealHand(flow, queuing);
  // With request costs, copies also wait in other queues than the one that lists their request.
  const backlogs = state.load
    ? hand.map((index) => measureQueue(listRequests(state, flow.level), index))
    : hand.map((index) => measureQueue(queues[index] ?? [], index));
  return backlogs.sort((a, b) => a.seats - b.seats);
}

/**
 * Whether a level has seats that nothing runs on, because the next request needs more of them. It
 * then accepts requests even into a full queue (rejectOrEnqueueToBoundLocked).
 */
export function hasUnusedSeats(
  state: ApiServerState,
  { name, seats }: PriorityLevelState,
): boolean {
  const running = listRequests(state, name).filter(({ stage }) => stage !== 'fairness');
  const used = sumBy(running, ({ flow }) => (flow?.seatedCopies ?? 1) * (flow?.seatsPerCopy ?? 1));
  return used < (seats ?? Infinity);
}

function listRequests({ inFlight }: ApiServerState, level: string): InFlightRequest[] {
  return inFlight.filter(({ flow }) => flow?.level === level);
}
