import type { ApiRequest } from '../../../kube/api';
import { pathOf } from '../../../kube/api';
import { wake } from '../../../kube/daemon';
import type { KvResponse } from '../../etcd/kv/types';
import { plainRange } from '../../etcd/mvcc/keys';
import { kindAt } from '../kinds';
import { SYSTEM_CLASSES } from '../kinds/priorityClassKind';
import { addressAt } from '../kinds/serviceKind';
import type { Compactor } from '../types';
import { askEtcd, type ServerTurn } from './etcd';
import { registryKey } from './reading';

/** What an API server does by itself. */

/** --event-ttl, in seconds. */
const EVENT_TTL = 3600;
/** A lease is used for so many seconds, and for so many objects (etcd3/lease_manager.go). */
const REUSED = 60;
const OBJECTS_MOST = 1000;

/** The lease for an event that is written now; null = etcd is asked for one first. */
export function leaseFor(turn: ServerTurn): number | null {
  const { eventLease, etcd } = turn.state;
  const until = turn.now + EVENT_TTL * 1_000_000;
  if (eventLease !== null && eventLease.until > until && eventLease.used < OBJECTS_MOST) {
    turn.state = { ...turn.state, eventLease: { ...eventLease, used: eventLease.used + 1 } };
    return eventLease.id;
  }
  if (!etcd.calls.some(({ what }) => what === 'lease'))
    askEtcd(turn, { op: 'leaseGrant', id: 0, ttl: EVENT_TTL + REUSED }, 'lease');
  return null;
}

export function leased(turn: ServerTurn, granted: Extract<KvResponse, { op: 'leaseGrant' }>): void {
  const until = turn.now + granted.ttl * 1_000_000;
  turn.state = { ...turn.state, eventLease: { id: granted.id, until, used: 0 } };
}

/** --etcd-compaction-interval. */
const INTERVAL = 300_000_000;
const COMPACTOR = 'compact_rev_key';

export function compactLater(turn: ServerTurn): void {
  wake(turn, 'compact', INTERVAL, { type: 'COMPACT' });
}

/** Of several servers the one compacts that is the first to write this key (storage/etcd3/compact.go). */
export function claimCompaction(turn: ServerTurn): void {
  const { time, revision } = turn.state.compactor;
  const put = {
    op: 'put',
    key: COMPACTOR,
    value: String(revision),
    lease: 0,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  } as const;
  const compare = {
    key: COMPACTOR,
    end: '',
    target: 'VERSION',
    result: 'EQUAL',
    value: time,
  } as const;
  const failure = [plainRange({ key: COMPACTOR, end: '' })];
  askEtcd(turn, { op: 'txn', compare: [compare], success: [put], failure }, 'compactor');
  compactLater(turn);
}

/** Whoever was first forgets what is older than one interval; everybody notes how far the store is now. */
export function claimed(turn: ServerTurn, response: Extract<KvResponse, { op: 'txn' }>): void {
  const { time, revision } = turn.state.compactor;
  const { succeeded, rev, responses } = response;
  const [first] = responses;
  const known = first?.op === 'range' ? (first.kvs[0]?.version ?? 0) : 0;
  const compactor: Compactor = { time: succeeded ? time + 1 : known, revision: rev };
  turn.state = { ...turn.state, compactor };
  if (succeeded && revision > 0) askEtcd(turn, { op: 'compact', rev: revision }, 'compaction');
}

const namespace = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

/** The server itself sees to it that these are there (pkg/controlplane/controller/systemnamespaces, kubernetesservice). */
const FOUNDED = [
  { resource: 'namespaces', object: namespace('kube-system') },
  { resource: 'namespaces', object: namespace('kube-public') },
  { resource: 'namespaces', object: namespace('kube-node-lease') },
  { resource: 'namespaces', object: namespace('default') },
  {
    resource: 'services',
    object: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: 'kubernetes',
        namespace: 'default',
        labels: { component: 'apiserver', provider: 'kubernetes' },
      },
      spec: {
        ports: [{ name: 'https', port: 443, protocol: 'TCP', targetPort: 6443 }],
      },
    },
  },
  ...SYSTEM_CLASSES.map(({ name, ...rest }) => ({
    resource: 'priorityclasses',
    object: {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      ...rest,
    },
  })),
];

function dueOf({ addons }: ServerTurn['state']): number {
  return FOUNDED.length + (addons?.length ?? 0);
}

/** Whether everything that every cluster has is there, or was tried for. */
export function isFounded({ state, self }: ServerTurn): boolean {
  const { cache, founded, inFlight } = state;
  if (!cache.isReady || founded < dueOf(state) || state.stocking !== 'done') return false;
  return !inFlight.some(({ request }) => request.client === self);
}

/** The next request that creates something that is missing; null = all is there, or one is on its way. */
export function founding(turn: ServerTurn): ApiRequest | null {
  const { state, self } = turn;
  const { cache, inFlight } = state;
  if (!cache.isReady || state.founded >= dueOf(state)) return null;
  if (inFlight.some(({ request }) => request.client === self)) return null;
  for (let next = state.founded; next < dueOf(state); next += 1) {
    const { resource, object } = [...FOUNDED, ...(state.addons ?? [])][
      next
    ] as (typeof FOUNDED)[number]; // within the list
    const { metadata } = object as {
      readonly metadata: { readonly name: string; readonly namespace?: string };
    };
    const kind = kindAt(object.apiVersion, resource);
    turn.state = { ...turn.state, founded: next + 1 };
    if (
      kind === null ||
      cache.objects.has(registryKey(kind, metadata.namespace ?? '', metadata.name))
    )
      continue;
    return {
      type: 'ApiRequest',
      id: `${self}#${next < FOUNDED.length ? metadata.name : resource}`,
      client: self,
      credentials: {
        certificate: { commonName: 'system:apiserver', organizations: ['system:masters'] },
      },
      method: 'POST',
      path: pathOf(kind, { namespace: metadata.namespace }),
      body:
        resource === 'services' && 'spec' in object
          ? { ...object, spec: { ...object.spec, clusterIP: addressAt(state.options.services, 1) } }
          : object,
    };
  }
  return null;
}
