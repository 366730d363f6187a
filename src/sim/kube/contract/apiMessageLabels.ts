/**
 * Timeline labels for messages between API servers and their clients, shared so that both ends
 * describe them the same way.
 */

import type { DroppedBody } from '../../base/kernel/effects';
import type { Body, SimEvent } from '../../base/kernel/types';
import type { ApiRefused, ApiRequest, ApiResponse, ApiWatch } from '../api/api';
import type { PodCall } from '../api/endpoints';
import {
  type ApiStream,
  formatKubeletPath,
  type KubeletRequest,
  type KubeletResponse,
} from '../api/podStreams';
import type { Pod } from '../api/types';
import type { EventDescription, MessageDescription } from './contract';
import { getShortName } from './explanation';
import type { PodRequest, PodResponse } from './podMessages';

/**
 * Describes an event at a process that talks to the API server. `lane` is the lane for the
 * process's internal events.
 */
export function describeApiEvent(event: SimEvent, lane: string): EventDescription {
  const { kind, body, from, to } = event;
  const message = kind === 'dropped' ? (body as DroppedBody).message : body;
  const description = describeApiMessage(message);
  if (description === null)
    return {
      lane: kind === 'action' ? 'you' : lane,
      shape: 'timer',
      label: `${getShortName(to)} ${body.type}`,
      visible: false,
    };
  const label = `${getShortName(from)}→${getShortName(to)} ${description.label}`;
  if (kind === 'dropped')
    return { lane: 'net', shape: 'error', label: `${label} was lost`, visible: true };
  const isFailure =
    message.type === 'ApiResponse'
      ? isFailureResponse((message as ApiResponse).code, to)
      : description.reject;
  const shape = isFailure ? 'error' : message.type === 'ApiRequest' ? 'request' : 'response';
  return { lane: 'api', shape, label, visible: !isRoutine(message) };
}

/**
 * Whether a response means that something went wrong. In a healthy cluster, clients look for objects
 * that do not exist yet (404), retry after a conflict (409) and list again after 410 Gone, and a
 * storage driver is denied until its RBAC rules are stored. If kubectl gives up, it prints an error.
 */
export function isFailureResponse(code: number, client: string): boolean {
  if (code === 403 && client.startsWith('storage/')) return false;
  return code >= 400 && code !== 404 && code !== 409 && code !== 410;
}

export function describeApiMessage(body: Body): MessageDescription | null {
  switch (body.type) {
    case 'ApiRequest':
      return createMessageDescription(body, formatRequestLabel(body as ApiRequest));
    case 'ApiResponse': {
      const { code } = body as ApiResponse;
      return { ...createMessageDescription(body, String(code)), reject: code >= 400 };
    }
    case 'ApiWatch': {
      const [first, ...more] = (body as ApiWatch).events;
      if (first === undefined) return createMessageDescription(body, 'end of watch');
      const { kind, metadata } = first.object;
      const rest = more.length > 0 ? ` and ${more.length} more` : '';
      const description = createMessageDescription(
        body,
        `${first.type} ${kind} ${metadata?.name ?? ''}${rest}`.trimEnd(),
      );
      // A bookmark has a kind, and no spec.
      const { spec } = first.object as Partial<Pod>;
      return kind === 'Pod' && spec !== undefined
        ? { ...description, node: spec.nodeName ?? '' }
        : description;
    }
    case 'ApiStream':
      return createMessageDescription(body, (body as ApiStream).end ? 'end of stream' : 'output');
    case 'ApiStreamInput':
      return createMessageDescription(body, 'input');
    case 'KubeletRequest':
      return createMessageDescription(body, formatKubeletPath(body as KubeletRequest));
    case 'KubeletResponse': {
      const { kind } = (body as KubeletResponse).result;
      const reject = kind !== 'text' && kind !== 'stream';
      return { ...createMessageDescription(body, reject ? kind : '200'), reject };
    }
    case 'PodCall':
      return createMessageDescription(body, `calls ${(body as PodCall).name}`);
    case 'PodReply': {
      const { name, isRefused: reject = false } = body as PodCall;
      return {
        ...createMessageDescription(body, `${name}: ${reject ? 'connection refused' : 'reached'}`),
        reject,
      };
    }
    case 'PodRequest': {
      const { host, port } = (body as PodRequest).request;
      return createMessageDescription(body, `request to ${host}:${port}`);
    }
    case 'PodResponse':
    case 'NetworkResult':
      return createMessageDescription(body, (body as PodResponse).reply.kind);
    case 'StaticPod':
      return createMessageDescription(body, 'state of a static pod');
    case 'Scrape':
      return createMessageDescription(body, 'GET /metrics/resource');
    case 'Scraped':
      return createMessageDescription(body, 'what pods use');
    case 'ApiHangUp':
    case 'KubeletHangUp':
      return createMessageDescription(body, 'hangs up');
    case 'ApiRefused':
      return createMessageDescription(body, (body as ApiRefused).why ?? 'connection refused');
    case 'ApiDial':
      return createMessageDescription(body, 'connects');
    case 'ApiAccepted':
      return createMessageDescription(body, 'accepts');
    default:
      return null;
  }
}

function createMessageDescription({ type }: Body, label: string): MessageDescription {
  return { type, term: 0, label, reject: false };
}

/** Formats a request without its query string: `POST /api/v1/namespaces/default/pods`. */
export function formatRequestLabel({ method, path }: Pick<ApiRequest, 'method' | 'path'>): string {
  const end = path.indexOf('?');
  return `${method} ${end < 0 ? path : path.slice(0, end)}`;
}

/** Lease renewals, bookmarks and metric scrapes happen constantly, so stepping skips them. */
function isRoutine(body: Body): boolean {
  if (body.type === 'ApiRequest') return (body as ApiRequest).path.includes('/leases');
  if (body.type === 'ApiResponse') return false;
  if (body.type.startsWith('Scrape') || /^(PodRequest|NetworkResult)$/.test(body.type)) return true;
  return (
    body.type === 'ApiWatch' &&
    (body as ApiWatch).events.every(
      ({ type, object }) => type === 'BOOKMARK' || object.kind === 'Lease',
    )
  );
}
