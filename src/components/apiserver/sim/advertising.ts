import { isSameJson } from '../../../kernel/json';
import { type ApiRequest, pathOf } from '../../../kube/api';
import { wake } from '../../../kube/daemon';
import type { KubeObject } from '../../../kube/types';
import type { ResponseBody } from '../../etcd/types';
import { endpointSliceKind, endpointsKind } from '../kinds/endpointKinds';
import { fieldOf, type Kind } from '../kinds/kind';
import { serviceKind } from '../kinds/serviceKind';
import { objectsUnder } from './cache';
import { askEtcd, MASTER_LEASES, type ServerTurn, writing } from './etcd';
import { isFounded } from './housekeeping';
import { ownRequest } from './loopback';

/** How pods find the API servers: each sees to the Endpoints `kubernetes` (pkg/controlplane/reconcilers). */

/** DefaultEndpointReconcilerInterval, and DefaultEndpointReconcilerTTL in seconds (pkg/controlplane/instance.go). */
const INTERVAL = 10_000_000;
const TTL = 15;

interface Endpoints extends KubeObject {
  readonly subsets?: readonly { readonly addresses?: readonly { readonly ip: string }[] }[];
}

/** One round. Returns what the server asks itself for it. */
export function advertise(turn: ServerTurn): ApiRequest[] {
  const { options, etcd, cache, masterLease } = turn.state;
  const { 'endpoint-reconciler-type': type, 'advertise-address': own } = options;
  if (type === 'none') return [];
  wake(turn, 'advertise', INTERVAL, { type: 'ADVERTISE' });
  // The same round sees to the Service (CreateOrUpdateMasterServiceIfNeeded).
  if (isFounded(turn) && storedOf(turn, serviceKind) === undefined)
    turn.state = { ...turn.state, founded: 0 };
  if (type === 'master-count') {
    const found = addressesOf(storedOf(turn, endpointsKind));
    return publish(turn, counted(found, own, options['apiserver-count']));
  }
  if (etcd.calls.some(({ what }) => what === 'masterLease')) return [];
  // The real one takes a new lease each time: three writes where this has none.
  if (masterLease !== 0 && cache.objects.has(MASTER_LEASES + own))
    askEtcd(turn, { op: 'leaseKeepAlive', id: masterLease }, 'masterLease');
  else askEtcd(turn, { op: 'leaseGrant', id: 0, ttl: TTL }, 'masterLease');
  return [];
}

/** Whoever has renewed its own key publishes all that are there. */
export function advertised(turn: ServerTurn, { response }: ResponseBody): ApiRequest[] {
  const ip = turn.state.options['advertise-address'];
  if (response?.op === 'leaseGrant') {
    turn.state = { ...turn.state, masterLease: response.id };
    const value = {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { name: ip },
      subsets: [{ addresses: [{ ip }] }],
    };
    // No client ever reads it, so it needs no more of an object than this.
    const { success } = writing(MASTER_LEASES + ip, value as unknown as Endpoints, 0, response.id);
    askEtcd(turn, { op: 'txn', compare: [], success, failure: [] }, 'masterLease');
    return [];
  }
  if (response === undefined || (response.op === 'leaseKeepAlive' && response.ttl <= 0)) {
    turn.state = { ...turn.state, masterLease: 0 };
    return [];
  }
  const alive = objectsUnder(turn, MASTER_LEASES).flatMap(addressesOf);
  return publish(turn, [...new Set([ip, ...alive])].sort());
}

/** Nobody knows who is dead: of too many, those go that follow one's own, round the corner (instancecount.go). */
function counted(found: readonly string[], own: string, count: number): string[] {
  const all = [...new Set([own, ...found])].sort();
  while (all.length > count) all.splice((all.indexOf(own) + 1) % all.length, 1);
  return all;
}

function addressesOf(endpoints: Endpoints | undefined): string[] {
  return endpoints?.subsets?.[0]?.addresses?.map(({ ip }) => ip) ?? [];
}

function storedOf({ state }: ServerTurn, { prefix }: Kind) {
  return state.cache.objects.get(`${prefix}default/kubernetes`);
}

function publish(turn: ServerTurn, addresses: readonly string[]): ApiRequest[] {
  const ports = [{ name: 'https', port: 6443, protocol: 'TCP' }];
  const subsets = [{ addresses: addresses.map((ip) => ({ ip })), ports }];
  const endpoints = addresses.map((ip) => ({ addresses: [ip], conditions: { ready: true } }));
  return [
    ...ensure(
      turn,
      endpointsKind,
      { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
      { subsets },
    ),
    ...ensure(
      turn,
      endpointSliceKind,
      { 'kubernetes.io/service-name': 'kubernetes' },
      { addressType: 'IPv4', endpoints, ports },
    ),
  ];
}

/** After a conflict with another server, the next round tries again. */
function ensure(turn: ServerTurn, kind: Kind, labels: object, fields: object): ApiRequest[] {
  const found = storedOf(turn, kind);
  if (
    found &&
    Object.entries(fields).every(([name, value]) => isSameJson(fieldOf(found, name), value))
  )
    return [];
  const name = 'kubernetes';
  return [
    ownRequest(turn, `${turn.self}#${kind.resource}@${turn.now}`, {
      method: found ? 'PUT' : 'POST',
      path: pathOf(kind, { namespace: 'default', ...(found && { name }) }),
      body: { metadata: { name, labels }, ...found, ...fields },
    }),
  ];
}
