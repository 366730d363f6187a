import { sumBy } from '../../base/kernel/lists';
import type { SimEvent } from '../../base/kernel/types';
import {
  describeApiEvent,
  describeApiMessage,
  formatRequestLabel,
  isFailureResponse,
} from '../../kube/contract/apiMessageLabels';
import { describeClientFlight, describeClientMessage } from '../../kube/contract/clientMessages';
import type { ComponentObserver, EventDescription } from '../../kube/contract/contract';
import { getShortName } from '../../kube/contract/explanation';
import { findHeaviestClient } from './load/demands';
import { countWaitingCopies } from './load/seating';
import type { ApiServerState, ApiServerView } from './types';

/** Describes API server events for the timeline and builds the server's view model. */
export const apiserverObserver: ComponentObserver = {
  kinds: ['apiserver'],
  describe: describeEvent,
  describeMessage: (body) => describeApiMessage(body) ?? describeClientFlight(body),
};

function describeEvent(event: SimEvent): EventDescription {
  const exited = event.notes.find(({ reason }) => reason === 'exited');
  if (exited !== undefined) {
    const label = `${exited.about} does not start: ${exited.data.why}`;
    return { lane: 'api', shape: 'error', label, visible: true };
  }
  const replied = event.notes.find(({ reason }) => reason === 'replied');
  if (replied !== undefined) {
    const { request, method, path, code, message } = replied.data as {
      readonly request: string;
      readonly method: 'GET';
      readonly path: string;
      readonly code: number;
      readonly message?: string;
    };
    const label = `${formatRequestLabel({ method, path })}: ${code}${message === undefined ? '' : ` ${message}`}`;
    return {
      lane: 'api',
      shape: isFailureResponse(code, request) ? 'error' : 'response',
      label,
      visible: !path.includes('/leases'),
    };
  }
  return describeClientMessage(event) ?? describeApiEvent(event, 'api');
}

const viewCache = new WeakMap<ApiServerState, ApiServerView>();

export function buildApiServerView(id: string, state: ApiServerState): ApiServerView {
  const cached = viewCache.get(state);
  if (cached !== undefined) return cached;
  const { name, status, cache, etcd, inFlight, load } = state;
  const heaviest = load && findHeaviestClient(load, load.updatedAt);
  const view: ApiServerView = {
    kind: 'apiserver',
    id,
    name,
    status,
    isReady: cache.isReady,
    machine: state.machine,
    failure: state.failure?.why ?? '',
    barred: state.options.unreachableReason,
    tokenUsers: state.options.tokens.map((tokenUser) => tokenUser.name),
    levels: state.fairness.levels.map(({ name, seats, bounds, rejected }) => {
      const levelRequests = inFlight.filter(({ flow }) => flow?.level === name);
      return {
        name,
        seats,
        nominalSeats: bounds.nominal,
        rejected,
        waiting: sumBy(levelRequests, countWaitingCopies),
        seated: sumBy(levelRequests, ({ stage, flow }) =>
          stage === 'fairness' ? 0 : (flow?.seats ?? 1),
        ),
      };
    }),
    ...(heaviest && { heaviestClient: { client: heaviest.client, pod: heaviest.pod } }),
    endpoint: getShortName(etcd.endpoints[etcd.at] ?? ''),
    endpoints: etcd.endpoints.map((member) => getShortName(member)),
    revision: cache.revision,
    requests: inFlight.map(({ request, stage, since }) => ({
      id: request.id,
      label: formatRequestLabel(request),
      from: request.client,
      stage,
      since,
    })),
    watches: [...state.watchers.values()].flat().map(({ client, info }) => ({
      client,
      resource: info.resource,
    })),
  };
  viewCache.set(state, view);
  return view;
}
