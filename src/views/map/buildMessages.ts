/** Turns requests and messages in flight into the few words that the map has room for. */

import type { FlightView } from '../../sim/base/network/types';
import type { PodItem } from '../../viz/kit/pod';
import type { MapMessage, MapWire, MapWrite } from './mapModel';

export interface NameLookup {
  readonly findPod: (name: string) => PodItem | undefined;
  /** The node to which the scheduler is binding a pod. */
  readonly findBinding: (podId: string) => string | undefined;
}

const MAX_MESSAGES = 48;

const WIRES_BY_KIND: ReadonlyMap<string, MapWire> = new Map([
  ['kubectl', 'kubectl'],
  ['controllers', 'controller-manager'],
  ['scheduler', 'scheduler'],
  ['cloud', 'cloud-controller-manager'],
  ['etcd', 'etcd'],
  ['provider', 'provider'],
]);

/** Kinds whose name is not just the capitalized singular of their resource. */
const COMPOUND_KINDS = [
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
  'EndpointSlice',
  'ConfigMap',
  'ServiceAccount',
  'ControllerRevision',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'VolumeAttachment',
  'ResourceQuota',
  'PodDisruptionBudget',
  'HorizontalPodAutoscaler',
];
const KINDS_BY_RESOURCE = new Map(
  [...COMPOUND_KINDS, 'Pod', 'Deployment', 'Job', 'Service', 'Node', 'Namespace', 'Secret'].map(
    (kind) => [`${kind.toLowerCase()}s`, kind],
  ),
);

/** HTTP reason phrases (RFC 9110, RFC 6585). */
const REASON_PHRASES: Readonly<Record<string, string>> = {
  200: 'OK',
  201: 'Created',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  409: 'Conflict',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

export function findWire(entity: string): MapWire | undefined {
  const [kind = '', name] = entity.split('/');
  return ['kubelet', 'kube-proxy', 'coredns'].includes(kind)
    ? `kubelet/${name}`
    : WIRES_BY_KIND.get(kind);
}

export function formatPodName({ workload, suffix }: PodItem): string {
  return suffix === '' ? workload : `${workload} ${suffix}`;
}

/** Reads a label such as `POST /api/v1/namespaces/default/pods`. Null for a routine request. */
export function parseWrite(label: string, names: NameLookup): MapWrite | null {
  const [method, path = ''] = label.split(' ');
  const [resource = '', name = '', subresource] = path
    .replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/(?!status$|finalize$))?/, '')
    .split('/');
  const isHeartbeat = resource === 'leases' || (resource === 'nodes' && subresource === 'status');
  if (method === 'GET' || resource === '' || resource === 'events' || isHeartbeat) return null;
  const pod = resource === 'pods' ? names.findPod(name) : undefined;
  const subject = pod ? formatPodName(pod) : (KINDS_BY_RESOURCE.get(resource) ?? resource);
  if (subresource === 'binding') {
    const node = pod && names.findBinding(pod.id);
    return { verb: 'bind', subject, ...(node && { node }) };
  }
  if (subresource === 'status') return { verb: 'status', subject };
  if (subresource === 'eviction') return { verb: 'evict', subject };
  return {
    verb: method === 'POST' ? 'create' : method === 'DELETE' ? 'delete' : 'update',
    subject,
  };
}

/** Keeps the messages on the map's wires, the labeled ones first. */
export function buildMessages(flights: readonly FlightView[], names: NameLookup): MapMessage[] {
  return flights
    .flatMap((flight) => buildMessage(flight, names) ?? [])
    .sort((a, b) => Number(a.content === '') - Number(b.content === ''))
    .slice(0, MAX_MESSAGES);
}

function buildMessage(flight: FlightView, names: NameLookup): MapMessage | null {
  const { id, from, to, type, label, reject, dropped, cause, sentAt, dueAt } = flight;
  const hub = type.startsWith('Cloud') ? 'cloud/' : 'apiserver/';
  const isInbound = to.startsWith(hub);
  const end = isInbound ? from : from.startsWith(hub) ? to : '';
  const wire = findWire(end);
  if (wire === undefined) return null;
  const isWatch = type.includes('Watch');
  const isResponse = /Response|Reply|Accepted|Refused/.test(type);
  return {
    id,
    entity: `event/${dropped === null ? cause : id.slice('flight/d'.length)}`,
    label: `${type} ${label}`.trim(),
    wire,
    isInbound,
    kind: reject || dropped ? 'rejected' : isWatch ? 'watch' : isResponse ? 'response' : 'request',
    content: describeContent(flight, names),
    sentAt,
    dueAt,
    // The map draws a cut in the middle of a wire.
    reach: dropped === null ? 1 : dropped.reason === 'cut' ? 0.5 : dropped.fraction,
  };
}

function describeContent(
  { type, label, to }: FlightView,
  names: NameLookup,
): MapMessage['content'] {
  if (type === 'ApiRequest') return parseWrite(label, names) ?? '';
  if (type === 'ApiResponse') {
    // Controllers meet 404 and 409 in normal work, and retry.
    const isNotable = to.startsWith('kubectl/') || /^(40[013]|42|5)/.test(label);
    return isNotable ? `${label} ${REASON_PHRASES[label] ?? ''}`.trim() : '';
  }
  const [, change, kind, name = ''] = /^(ADDED|MODIFIED|DELETED) (\w+) ?(\S*)/.exec(label) ?? [];
  if (type !== 'ApiWatch' || kind === undefined || kind === 'Lease') return '';
  if (kind === 'Node' && change === 'MODIFIED') return '';
  const pod = kind === 'Pod' ? names.findPod(name) : undefined;
  return `${change} ${pod ? formatPodName(pod) : kind}`;
}
