/** The decisions by which priority levels and their queues share seats. */

import { hasCorrection } from '../../../base/kernel/corrections';
import type { Queuing } from '../kinds/flowObjects';
import { LEGACY_SEAT_RULES } from '../legacy/fairSeats';
import type { ApiServerState, InFlightRequest } from '../types';
import { getVirtualFinish } from './fairQueuing';
import { hasUnusedSeats, type QueueBacklog, rankQueues } from './queueChoice';
import type { PriorityLevelState, QueueLedger, RequestFlow } from './types';

interface SeatRules {
  readonly borrowsSeats: boolean;
  /** Whether a waiting request gets a ticket, which enters it in its level's ledger. */
  readonly issuesTickets: boolean;
  /** A new request joins the first of these queues. */
  rankQueues(state: ApiServerState, flow: RequestFlow, queuing: Queuing): QueueBacklog[];
  mayOverfillQueue(state: ApiServerState, level: PriorityLevelState): boolean;
  /** Of the queues' first requests, the one with the lowest rank gets a free seat. */
  rankHead(head: InFlightRequest, ledger: QueueLedger | null): number;
}

const SEAT_RULES: SeatRules = {
  borrowsSeats: true,
  issuesTickets: true,
  rankQueues,
  mayOverfillQueue: hasUnusedSeats,
  // A level has a ledger from its first ticket on.
  rankHead: (head, ledger) => (ledger ? getVirtualFinish(ledger, head) : 0),
};

export function getSeatRules({ release }: ApiServerState): SeatRules {
  return hasCorrection(release, 'fairSeats') ? SEAT_RULES : LEGACY_SEAT_RULES;
}
