/**
 * Builds the view model of the API Priority and Fairness figure, which shows the priority levels,
 * their seats and their queues.
 */

import { compareStrings, sumBy } from '../../../base/kernel/lists';
import type { PriorityLevelState } from '../../../control-plane/apiserver/fairness/types';
import { countWaitingCopies } from '../../../control-plane/apiserver/load/seating';
import type { ApiServerState, InFlightRequest } from '../../../control-plane/apiserver/types';
import type { QueryContext } from '../../../kube/contract/contract';
import { listStates } from '../../../kube/contract/entities';

export interface FairnessView {
  readonly kind: 'fairness';
  /** ID of the server. */
  readonly id: string;
  readonly levels: readonly LevelView[];
  /** In cores, converted from millicores. */
  readonly cpu: { readonly used: number; readonly limit: number };
  /** The number of LIST requests being served, from the watch cache and from etcd. */
  readonly lists: { readonly cache: number; readonly etcd: number };
  /**
   * The number of open watches. In a model of a large cluster, one simulated watch counts as many
   * real ones (see load/weights.ts).
   */
  readonly watches: number;
}

export interface LevelView extends Pick<PriorityLevelState, 'name' | 'seats' | 'rejected'> {
  /** The level's own seats. `seats` is more while it borrows, and less while it lends. */
  readonly nominalSeats: number;
  readonly hasQueues: boolean;
  /** The users with requests in this level, in order of their names. */
  readonly flows: readonly FlowView[];
}

export interface FlowView {
  readonly user: string;
  readonly seats: number;
  readonly waiting: number;
}

export function buildFairnessView({ world }: QueryContext): FairnessView | null {
  const [server] = listStates<ApiServerState>(world, 'apiserver');
  if (server === undefined) return null;
  const { fairness, inFlight, load, watchers } = server;
  const lists = { cache: 0, etcd: 0 };
  for (const { cost, flow } of inFlight)
    if (cost?.progress === 'running' && cost.source) lists[cost.source] += flow?.seatedCopies ?? 1;
  return {
    kind: 'fairness',
    id: `apiserver/${server.name}`,
    levels: fairness.levels.map(({ name, seats, bounds, rejected, queuing }) => ({
      name,
      seats,
      nominalSeats: bounds.nominal,
      rejected,
      hasQueues: queuing !== null,
      flows: groupByUser(inFlight.filter(({ flow }) => flow?.level === name)),
    })),
    cpu: { used: (load?.usage.milliCpu ?? 0) / 1_000, limit: (load?.milliCpu ?? 0) / 1_000 },
    lists,
    watches: sumBy([...watchers.values()].flat(), ({ weight }) => weight),
  };
}

function groupByUser(requests: readonly InFlightRequest[]): FlowView[] {
  const flows = new Map<string, FlowView>();
  for (const request of requests) {
    const user = request.user?.name ?? '';
    const { seats = 0, waiting = 0 } = flows.get(user) ?? {};
    // A request in the stage `fairness` is still queued, so it holds no seat.
    const heldSeats = request.stage === 'fairness' ? 0 : (request.flow?.seats ?? 1);
    flows.set(user, {
      user,
      seats: seats + heldSeats,
      waiting: waiting + countWaitingCopies(request),
    });
  }
  return [...flows.values()].sort((a, b) => compareStrings(a.user, b.user));
}
