/** Conformance driver for the API server. */

import { KINDS } from '../../../../src/sim/control-plane/apiserver/kinds';
import type { ApiWatch, Method } from '../../../../src/sim/kube/api/api';
import { buildApiPath } from '../../../../src/sim/kube/api/api';
import type { KubeList, KubeObject } from '../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../support/kubeCluster';
import type { CaseFailure, Driver } from '../types';
import {
  applyLaterExpectation,
  type ExpectedResponse,
  findUnmetExpectation,
  type LaterExpectation,
  type ObservedResponse,
} from './expect';

interface VectorRequest {
  readonly verb: Method | 'COMPACT-ETCD';
  readonly path?: string;
  readonly body?: unknown;
  readonly raw?: string;
  readonly contentType?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The Authorization header, used instead of the case's user. Null sends none. */
  readonly auth?: string | null;
  readonly watch?: boolean;
}
interface Step {
  readonly request: VectorRequest;
  readonly expect?: ExpectedResponse;
  readonly later?: LaterExpectation;
}
interface ApiCase extends Step {
  readonly server?: { readonly flags?: Readonly<Record<string, string | readonly string[]>> };
  readonly user?: { readonly name: string; readonly groups?: string[] };
  readonly objects?: readonly KubeObject[];
  readonly steps?: readonly Step[];
}

/** Sends the simulated API server the requests that were recorded against a real one. */
export function apiserverDriver(): Driver {
  return Object.assign(runCase, { lacks });
}

function runCase(testCase: Record<string, unknown>): CaseFailure | null {
  // The files follow the README's format.
  const { objects = [], steps, server, ...only } = testCase as unknown as ApiCase;
  const cluster = createBareCluster(server?.flags ?? {});
  for (const object of objects) createObject(cluster, object);
  let latestList: Partial<KubeList['metadata']> = {};
  for (const { request, expect = {}, later } of steps ?? [only]) {
    // Authorization reads from the cache, which sees a write shortly after the writer gets its
    // response.
    cluster.runFor(0.02);
    const { verb, path: template = '' } = request;
    if (verb === 'COMPACT-ETCD') {
      compactEtcd(cluster, Number(latestList.resourceVersion) + 1);
      continue;
    }
    const path = template.replaceAll('$continue', encodeURIComponent(latestList.continue ?? ''));
    const answer = sendRequest(cluster, { ...request, verb, path }, only.user);
    const failure = findUnmetExpectation(applyLaterExpectation(expect, later), answer);
    if (failure !== null) return { ...failure, message: `${verb} ${path}: ${failure.message}` };
    // The response to an expired token has a new one.
    const { items, rows, metadata } = (answer.body ?? {}) as Partial<KubeList> & { rows?: unknown };
    if (items ?? rows ?? metadata?.continue)
      latestList = { ...latestList, continue: '', ...metadata };
  }
  return null;
}

/** Makes three unrelated writes, and then compacts etcd's history up to a revision. */
function compactEtcd(cluster: KubeCluster, rev: number): void {
  const plain = { lease: 0, prevKv: false, ignoreValue: false, ignoreLease: false };
  const writes = ['1', '2', '3'].map((value) => ({
    op: 'put',
    key: '/unrelated',
    value,
    ...plain,
  }));
  for (const kv of [...writes, { op: 'compact', rev }]) {
    const send = { type: 'SEND', operation: { op: 'kv', kv }, to: 'etcd/leader', timeout: null };
    cluster.send('client/c1', send);
    cluster.runFor(0.1);
  }
}

function sendRequest(
  cluster: KubeCluster,
  { verb, path, body, raw, auth, ...request }: VectorRequest & { verb: Method; path: string },
  user: ApiCase['user'],
): ObservedResponse {
  const headers = Object.entries(request.headers ?? {}).map(([name, value]) => [
    name.toLowerCase(),
    value,
  ]);
  const answer = cluster.request(
    verb,
    path,
    raw ?? body,
    {
      'content-type': request.contentType ?? 'application/json',
      ...Object.fromEntries(headers),
      ...(auth && { authorization: auth }),
    },
    auth === undefined
      ? user && { user: user.name, groups: user.groups ?? [] }
      : { anonymous: true },
  );
  if (request.watch !== true || answer.code !== 200) return { ...answer, events: [] };
  const getWatchMessages = () =>
    cluster.events
      .map((event) => event.body as ApiWatch)
      .filter((message) => message.type === 'ApiWatch' && message.id === answer.id);
  cluster.runUntilTrue(() => getWatchMessages().some(({ ends }) => ends === true));
  return { ...answer, events: getWatchMessages().flatMap(({ events }) => events) };
}

/** Returns the resource of a built-in kind, or of a custom one that the cluster defines. */
function findResource(cluster: KubeCluster, { apiVersion, kind }: KubeObject) {
  const root = apiVersion === 'v1' ? '/api' : '/apis';
  const { resources = [] } = cluster.request('GET', `${root}/${apiVersion}`).body as {
    readonly resources?: readonly { name: string; kind: string; namespaced: boolean }[];
  };
  const found = resources.find((item) => item.kind === kind && !item.name.includes('/'));
  if (found === undefined) throw new Error(`${kind} is not served`);
  return { apiVersion, resource: found.name, isNamespaced: found.namespaced };
}

/** Creates an object that the case assumes, writing its status through the status subresource. */
function createObject(cluster: KubeCluster, object: KubeObject): void {
  const kind =
    KINDS.find(
      ({ apiVersion, kind }) => apiVersion === object.apiVersion && kind === object.kind,
    ) ?? findResource(cluster, object);
  const namespace = kind.isNamespaced ? (object.metadata.namespace ?? 'default') : undefined;
  const created = cluster.create(buildApiPath(kind, { namespace }), object);
  const { status } = object as { readonly status?: unknown };
  const path = buildApiPath(kind, { namespace, name: created.metadata.name, sub: 'status' });
  if (status !== undefined) cluster.request('PUT', path, { ...created, status });
  if (object.kind === 'CustomResourceDefinition') cluster.runFor(0.1);
}

/** The vectors' `$tokens`. */
const TOKENS = `tok-admin,admin,uid-admin,system:masters
tok-alice,alice,uid-alice
tok-multi,mona,uid-mona,"dev,ops"
tok-node1,system:node:n1,uid-n1,system:nodes`;

/** Flags that a vector does not set take the upstream defaults, not kubeadm's values. */
const UNSET_FLAGS = {
  'allow-privileged': null,
  'authorization-mode': null,
  'enable-admission-plugins': null,
  'service-cluster-ip-range': null,
  'token-auth-file': null,
};

const clustersByFlags = new Map<string, KubeCluster>();

/**
 * Returns a cluster with only etcd and an API server, restarted so that its watch cache starts
 * after the bootstrap writes.
 */
function createBareCluster(flags: object): KubeCluster {
  let booted = clustersByFlags.get(JSON.stringify(flags));
  if (booted === undefined) {
    const apiserver = { flags: { ...UNSET_FLAGS, ...flags }, tokens: TOKENS };
    booted = new KubeCluster({
      ready: 0,
      cluster: { nodes: 1, apiserver, clients: [{ name: 'c1' }] },
    });
    clustersByFlags.set(JSON.stringify(flags), booted);
    for (const id of booted.findEntityIds(/^(scheduler|controllers|kubelet)\//))
      booted.send(id, { type: 'STOP' });
    booted.runUntil(3);
    const [server = ''] = booted.findEntityIds(/^apiserver\//);
    booted.send(server, { type: 'STOP' });
    booted.send(server, { type: 'START' });
    booted.runFor(1);
  }
  return booted.fork();
}

/** Names a kind that the case's objects need and that is not served, or returns ''. */
function lacks(testCase: Record<string, unknown>): string {
  const { objects = [] } = testCase as unknown as ApiCase;
  if (objects.some(({ kind }) => kind === 'CustomResourceDefinition')) return '';
  return objects.find(({ kind }) => !KINDS.some((item) => item.kind === kind))?.kind ?? '';
}
