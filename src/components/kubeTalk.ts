import type { DroppedBody } from '../kernel/effects';
import type { Body, SimEvent } from '../kernel/types';
import type { ApiRefused, ApiRequest, ApiResponse, ApiWatch } from '../kube/api';
import type { PodCall } from '../kube/endpoints';
import type { Pod } from '../kube/types';
import type { Described, FlightWords } from './contract';
import { short } from './explanation';

/** What API servers and their clients say to each other, in the words of the timeline: both ends tell it alike. */

/** An event at a process that talks to the API server; `lane` = where the process's own doings are told. */
export function describeApi(event: SimEvent, lane: string): Described {
  const { kind, body, from, to } = event;
  const said = kind === 'dropped' ? (body as DroppedBody).message : body;
  const words = flightOfApi(said);
  if (words === null)
    return {
      lane: kind === 'action' ? 'you' : lane,
      shape: 'timer',
      label: `${short(to)} ${body.type}`,
      visible: false,
    };
  const label = `${short(from)}→${short(to)} ${words.label}`;
  if (kind === 'dropped')
    return { lane: 'net', shape: 'error', label: `${label} was lost`, visible: true };
  const shape = words.reject ? 'error' : said.type === 'ApiRequest' ? 'request' : 'response';
  return { lane: 'api', shape, label, visible: !isRoutine(said) };
}

export function flightOfApi(body: Body): FlightWords | null {
  switch (body.type) {
    case 'ApiRequest':
      return words(body, labelOfRequest(body as ApiRequest));
    case 'ApiResponse': {
      const { code } = body as ApiResponse;
      return { ...words(body, String(code)), reject: code >= 400 };
    }
    case 'ApiWatch': {
      const [first, ...more] = (body as ApiWatch).events;
      if (first === undefined) return words(body, 'end of watch');
      const { kind, metadata } = first.object;
      const rest = more.length > 0 ? ` and ${more.length} more` : '';
      const told = words(body, `${first.type} ${kind} ${metadata?.name ?? ''}${rest}`.trimEnd());
      // A bookmark has a kind, and no spec.
      const { spec } = first.object as Partial<Pod>;
      return kind === 'Pod' && spec !== undefined ? { ...told, node: spec.nodeName ?? '' } : told;
    }
    case 'PodCall':
      return words(body, `calls ${(body as PodCall).name}`);
    case 'PodReply': {
      const { name, isRefused: reject = false } = body as PodCall;
      return { ...words(body, `${name}: ${reject ? 'connection refused' : 'reached'}`), reject };
    }
    case 'StaticPod':
      return words(body, 'state of a static pod');
    case 'Scrape':
      return words(body, 'GET /metrics/resource');
    case 'Scraped':
      return words(body, 'what pods use');
    case 'ApiHangUp':
      return words(body, 'hangs up');
    case 'ApiRefused':
      return words(body, (body as ApiRefused).why ?? 'connection refused');
    case 'ApiDial':
      return words(body, 'connects');
    case 'ApiAccepted':
      return words(body, 'accepts');
    default:
      return null;
  }
}

function words({ type }: Body, label: string): FlightWords {
  return { type, term: 0, label, reject: false };
}

/** `POST /api/v1/namespaces/default/pods`. */
export function labelOfRequest({ method, path }: Pick<ApiRequest, 'method' | 'path'>): string {
  const end = path.indexOf('?');
  return `${method} ${end < 0 ? path : path.slice(0, end)}`;
}

/** Leases are renewed and streams kept open all the time: a step passes over it. */
function isRoutine(body: Body): boolean {
  if (body.type === 'ApiRequest') return (body as ApiRequest).path.includes('/leases');
  if (body.type === 'ApiResponse') return false;
  if (body.type.startsWith('Scrape')) return true;
  return (
    body.type === 'ApiWatch' &&
    (body as ApiWatch).events.every(
      ({ type, object }) => type === 'BOOKMARK' || object.kind === 'Lease',
    )
  );
}
