/** Conformance driver for the API server. */

import { KINDS } from '../../../../src/sim/apiserver/kinds';
import { formatGroupResource } from '../../../../src/sim/apiserver/server/status';
import type { ApiWatch, Method } from '../../../../src/sim/kube/api';
import { buildApiPath } from '../../../../src/sim/kube/api';
import type { KubeList, KubeObject, Status } from '../../../../src/sim/kube/types';
import { KubeCluster } from '../../../support/kubeCluster';
import type { CaseFailure, Driver } from '../types';
import {
  applyLaterExpectation,
  type ExpectedResponse,
  findUnmetExpectation,
  type ObservedResponse,
} from './expect';

interface VectorRequest {
  readonly verb: Method;
  readonly path: string;
  readonly body?: Readonly<Record<string, unknown>>;
  readonly raw?: string;
  readonly contentType?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The Authorization header, used instead of the case's user. Null sends none. */
  readonly auth?: string | null;
  readonly watch?: boolean;
}
interface Step {
  readonly request: VectorRequest;
  readonly expect: ExpectedResponse;
  readonly later?: { readonly expect: ExpectedResponse };
}
interface ApiCase extends Step {
  readonly server?: { readonly flags?: Readonly<Record<string, string>> };
  readonly user?: { readonly name: string; readonly groups: string[] };
  readonly objects?: readonly KubeObject[];
  readonly steps?: readonly Step[];
}

/** The topics whose rules are modeled. */
const TOPICS = new Set([
  'admission',
  'apply',
  'authn',
  'authz',
  'cors',
  'crud',
  'defaulting',
  'eviction',
  'list',
  'pod-security',
  'validation',
]);

/** Sends the simulated API server the requests that were recorded against a real one. */
export function apiserverDriver(file: unknown): Driver | undefined {
  const { topic } = file as { readonly topic: string };
  return TOPICS.has(topic) ? Object.assign(runCase, { lacks }) : undefined;
}

function runCase(testCase: Record<string, unknown>): CaseFailure | null {
  // The files follow the README's format.
  const { objects = [], steps, server, ...only } = testCase as unknown as ApiCase;
  const cluster = createBareCluster(server?.flags ?? {});
  for (const object of objects) createObject(cluster, object);
  let token = '';
  for (const { request, expect, later } of steps ?? [only]) {
    // Authorization reads from the cache, which sees a write shortly after the writer gets its
    // response.
    cluster.runFor(0.02);
    const path = request.path.replace('$continue', encodeURIComponent(token));
    const answer = sendStatusRequest(cluster, { ...request, path }, only.user);
    const failure = findUnmetExpectation(applyLaterExpectation(expect, later?.expect), answer);
    if (failure !== null)
      return { ...failure, message: `${request.verb} ${path}: ${failure.message}` };
    token = (answer.body as Partial<KubeList>)?.metadata?.continue ?? '';
  }
  return null;
}

function sendStatusRequest(
  cluster: KubeCluster,
  { verb, path, body, raw, auth, ...request }: VectorRequest,
  user: ApiCase['user'],
): ObservedResponse {
  const headers = Object.entries(request.headers ?? {}).map(([name, value]) => [
    name.toLowerCase(),
    value,
  ]);
  const type = request.contentType ?? 'application/json';
  const answer = cluster.request(
    verb,
    path,
    raw ?? body,
    {
      ...Object.fromEntries(headers),
      ...(auth && { authorization: auth }),
      'content-type': type,
    },
    auth === undefined ? user && { user: user.name, groups: user.groups } : { anonymous: true },
  );
  if (request.watch !== true) return { ...answer, events: [] };
  const getWatchMessages = () =>
    cluster.events
      .map((event) => event.body as ApiWatch)
      .filter((message) => message.type === 'ApiWatch' && message.id === answer.id);
  cluster.runUntilTrue(() => getWatchMessages().some(({ ends }) => ends === true));
  return { ...answer, events: getWatchMessages().flatMap(({ events }) => events) };
}

/** Creates an object that the case assumes, writing its status through the status subresource. */
function createObject(cluster: KubeCluster, object: KubeObject): void {
  const kind = KINDS.find(
    (item) => item.apiVersion === object.apiVersion && item.kind === object.kind,
  );
  if (kind === undefined) throw new Error(`${object.kind} is not served`);
  const { namespace, name } = object.metadata;
  const path = buildApiPath(kind, { namespace });
  const { code, body } = cluster.request('POST', path, object);
  if (code !== 201)
    throw new Error(`${formatGroupResource(kind)} ${name}: ${(body as Status).message}`);
  if ('status' in object)
    cluster.request('PUT', buildApiPath(kind, { namespace, name, sub: 'status' }), object);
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
    booted = new KubeCluster({ ready: 0, cluster: { nodes: 1, apiserver } });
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

/** Names the unmodeled feature that the case needs, or returns ''. */
function lacks(testCase: Record<string, unknown>): string {
  const { objects = [], request, steps } = testCase as unknown as ApiCase;
  for (const { kind } of objects) if (!KINDS.some((item) => item.kind === kind)) return kind;
  for (const item of steps?.map((step) => step.request) ?? [request]) {
    const missing = findUnservedKind(item);
    if (missing !== '') return missing;
  }
  // Table responses need column definitions on the kinds.
  return 'table' in ((testCase.expect as object) ?? {}) && !('columns' in (KINDS[0] ?? {}))
    ? 'Table'
    : '';
}

function findUnservedKind({ body }: VectorRequest): string {
  const { kind } = (body ?? {}) as { readonly kind?: string };
  const isOther =
    kind === undefined || NON_STORED_KINDS.has(kind) || KINDS.some((item) => item.kind === kind);
  return isOther ? '' : kind;
}
/** Kinds of request bodies that are not stored objects. */
const NON_STORED_KINDS = new Set([
  'Binding',
  'ComponentStatus',
  'DeleteOptions',
  'Eviction',
  'Scale',
  'TokenRequest',
]);
