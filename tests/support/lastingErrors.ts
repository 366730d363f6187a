/** Makes a cluster's API servers answer some requests with an error, for as long as it runs. */

import type { SimEvent } from '../../src/sim/base/kernel/types';
import type { ApiRequest, ApiResponse } from '../../src/sim/kube/api/api';
import type { KubeCluster } from './kubeCluster';

const REASONS = { 403: 'Forbidden', 409: 'Conflict', 429: 'TooManyRequests', 500: 'InternalError' };
export type ErrorCode = keyof typeof REASONS;
export const ERROR_CODES: readonly ErrorCode[] = [403, 409, 429, 500];

export interface SentRequest {
  /** Sender, verb and resource, such as `kubelet PUT leases` or `job-controller POST pods`. */
  readonly kind: string;
  /** The same for all attempts of one process at one object. */
  readonly target: string;
  /** When it reached the server. */
  readonly seconds: number;
}

function describeRequest(request: ApiRequest, at: number): SentRequest {
  const { client, credentials, method, body } = request;
  const [path = '', query = ''] = request.path.split('?');
  // Without its API group and namespace, a path is like `pods/a/status`.
  const [resource, name, subresource] = path
    .replace(/^\/(api|apis\/[^/]+)\/v\w+\/(namespaces\/[^/]+\/(?!status|finalize))?/, '')
    .split('/');
  const sender =
    credentials && 'account' in credentials ? credentials.account : client.split('/')[0];
  const isList = method === 'GET' && name === undefined;
  const plainVerb = isList ? 'LIST' : method;
  const verb = query.includes('watch=true') ? 'WATCH' : plainVerb;
  const kind = `${sender} ${verb} ${resource}${subresource ? `/${subresource}` : ''}`;
  const { metadata } = Object(body);
  // Creations and lists share a path, so their name or selector tells them apart.
  const object = metadata?.name ?? metadata?.generateName ?? /\w+Selector=[^&]*/.exec(query) ?? '';
  return { kind, target: `${client} ${kind} ${path} ${object}`, seconds: at / 1e6 };
}

/** The requests that reached an API server in these events. */
export function listRequests(events: readonly SimEvent[]): SentRequest[] {
  return events
    .filter(({ kind, body }) => kind === 'message' && body.type === 'ApiRequest')
    .map(({ body, at }) => describeRequest(body as ApiRequest, at));
}

/**
 * Refuses every request whose `SentRequest.kind` matches `kinds`, and returns the list to which each
 * is added. A 429 has `Retry-After: 1`.
 */
export function refuseRequests(cluster: KubeCluster, kinds: RegExp, code: ErrorCode) {
  const refused: SentRequest[] = [];
  const reason = REASONS[code];
  const status = { kind: 'Status', status: 'Failure', code, reason, message: reason };
  for (const id of cluster.findEntityIds(/^apiserver\//)) {
    const server = cluster.getComponent(id);
    cluster.replaceComponent(id, {
      react(state, event, entities) {
        if (event.body.type !== 'ApiRequest') return server.react(state, event, entities);
        const request = event.body as ApiRequest;
        const sent = describeRequest(request, event.at);
        if (!kinds.test(sent.kind)) return server.react(state, event, entities);
        // Without a limit, a retry that has no pause would keep the test from ending.
        if (refused.push(sent) > 5_000) throw new Error(`${sent.kind} floods after ${code}`);
        const headers: Record<string, string> = code === 429 ? { 'retry-after': '1' } : {};
        const body: ApiResponse = {
          type: 'ApiResponse',
          id: request.id,
          code,
          body: status,
          headers,
        };
        return [state, [{ kind: 'send', to: event.from, body }]];
      },
    });
  }
  return refused;
}
