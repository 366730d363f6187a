/** Before engine 21, a priority level kept its nominal seats, and its queues had no virtual time. */

import { getOccupancy } from '../fairness/occupancy';
import { dealHand, measureQueue, type QueueBacklog } from '../fairness/queueChoice';
import type { RequestFlow } from '../fairness/types';
import type { Queuing } from '../kinds/flowObjects';
import type { ApiServerState, InFlightRequest } from '../types';

export const LEGACY_SEAT_RULES = {
  borrowsSeats: false,
  issuesTickets: false,
  /** A request joins the queue with the fewest requests, however many seats they need. */
  rankQueues(state: ApiServerState, flow: RequestFlow, queuing: Queuing): QueueBacklog[] {
    const { queues } = getOccupancy(state.occupancyByLevel, flow.level);
    return dealHand(flow, queuing)
      .map((index) => measureQueue(queues[index] ?? [], index))
      .sort((a, b) => a.length - b.length);
  },
  mayOverfillQueue: (): boolean => false,
  /** The request whose copies together need the fewest seats goes first. */
  rankHead: ({ cost }: InFlightRequest): number =>
    cost === undefined ? 1 : cost.copies * cost.seats,
};
