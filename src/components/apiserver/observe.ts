import type { SimEvent } from '../../kernel/types';
import { describeTalk, flightOfTalk } from '../client/talk';
import type { Described, Seen } from '../contract';
import { short } from '../explanation';
import { describeApi, flightOfApi, labelOfRequest } from '../kubeTalk';
import type { ApiServerState, ApiServerView } from './types';

/** What happens at API servers, in the words of the timeline. */
export const apiserverSeen: Seen = {
  kinds: ['apiserver'],
  describe,
  flight: (body) => flightOfApi(body) ?? flightOfTalk(body),
};

function describe(event: SimEvent): Described {
  const exited = event.notes.find(({ reason }) => reason === 'exited');
  if (exited !== undefined) {
    const label = `${exited.about} does not start: ${exited.data.why}`;
    return { lane: 'api', shape: 'error', label, visible: true };
  }
  const replied = event.notes.find(({ reason }) => reason === 'replied');
  if (replied !== undefined) {
    const { method, path, code, message } = replied.data as {
      readonly method: 'GET';
      readonly path: string;
      readonly code: number;
      readonly message?: string;
    };
    const label = `${labelOfRequest({ method, path })}: ${code}${message === undefined ? '' : ` ${message}`}`;
    return {
      lane: 'api',
      shape: code >= 400 ? 'error' : 'response',
      label,
      visible: !path.includes('/leases'),
    };
  }
  return describeTalk(event) ?? describeApi(event, 'api');
}

const views = new WeakMap<ApiServerState, ApiServerView>();

export function viewApiServer(id: string, state: ApiServerState): ApiServerView {
  const known = views.get(state);
  if (known !== undefined) return known;
  const { name, status, cache, etcd, inFlight } = state;
  const view: ApiServerView = {
    kind: 'apiserver',
    id,
    name,
    status,
    isReady: cache.isReady,
    machine: state.machine,
    failure: state.failure?.why ?? '',
    barred: state.options.barred,
    tokenUsers: state.options.tokens.map((one) => one.name),
    levels: state.fairness.levels.map(({ name, seats, rejected }) => {
      const own = inFlight.filter(({ flow }) => flow?.level === name);
      const waiting = own.filter(({ stage }) => stage === 'fairness').length;
      return { name, seats, rejected, waiting, seated: own.length - waiting };
    }),
    endpoint: short(etcd.endpoints[etcd.at] ?? ''),
    revision: cache.revision,
    requests: inFlight.map(({ request, stage, since }) => ({
      id: request.id,
      label: labelOfRequest(request),
      from: request.client,
      stage,
      since,
    })),
    watches: [...state.watchers.values()].flat().map(({ client, info }) => ({
      client,
      resource: info.resource,
    })),
  };
  views.set(state, view);
  return view;
}
