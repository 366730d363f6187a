import { KINDS } from '../../../../src/components/apiserver/kinds';
import { qualified } from '../../../../src/components/apiserver/sim/status';
import type { ApiWatch, Method } from '../../../../src/kube/api';
import { pathOf } from '../../../../src/kube/api';
import type { KubeList, KubeObject, Status } from '../../../../src/kube/types';
import { KubeCluster } from '../../../support/kubeCluster';
import type { CaseFailure, Driver } from '../types';
import { type Expected, type Heard, newest, unmet } from './expect';

interface Asked {
  readonly verb: Method;
  readonly path: string;
  readonly body?: Readonly<Record<string, unknown>>;
  readonly raw?: string;
  readonly contentType?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The Authorization header, in place of the case's user; null = none. */
  readonly auth?: string | null;
  readonly watch?: boolean;
}
interface Step {
  readonly request: Asked;
  readonly expect: Expected;
  readonly later?: { readonly expect: Expected };
}
interface ApiCase extends Step {
  readonly server?: { readonly flags?: Readonly<Record<string, string>> };
  readonly user?: { readonly name: string; readonly groups: string[] };
  readonly objects?: readonly KubeObject[];
  readonly steps?: readonly Step[];
}

/** Files whose rules are modelled. */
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

/** Asks a simulated API server what a real one was asked. */
export function apiserverDriver(file: unknown): Driver | undefined {
  const { topic } = file as { readonly topic: string };
  return TOPICS.has(topic) ? Object.assign(play, { lacks }) : undefined;
}

function play(testCase: Record<string, unknown>): CaseFailure | null {
  // The files follow the README's format.
  const { objects = [], steps, server, ...only } = testCase as unknown as ApiCase;
  const cluster = bareCluster(server?.flags ?? {});
  for (const object of objects) put(cluster, object);
  let token = '';
  for (const { request, expect, later } of steps ?? [only]) {
    // Rights are read from the cache, which hears of a write a moment after its writer.
    cluster.for(0.02);
    const path = request.path.replace('$continue', encodeURIComponent(token));
    const answer = ask(cluster, { ...request, path }, only.user);
    const failure = unmet(newest(expect, later?.expect), answer);
    if (failure !== null)
      return { ...failure, message: `${request.verb} ${path}: ${failure.message}` };
    token = (answer.body as Partial<KubeList>)?.metadata?.continue ?? '';
  }
  return null;
}

function ask(
  cluster: KubeCluster,
  { verb, path, body, raw, auth, ...asked }: Asked,
  user: ApiCase['user'],
): Heard {
  const headers = Object.entries(asked.headers ?? {}).map(([name, value]) => [
    name.toLowerCase(),
    value,
  ]);
  const type = asked.contentType ?? 'application/json';
  const answer = cluster.ask(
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
  if (asked.watch !== true) return { ...answer, events: [] };
  const heard = () =>
    cluster.events
      .map((event) => event.body as ApiWatch)
      .filter((said) => said.type === 'ApiWatch' && said.id === answer.id);
  cluster.untilTrue(() => heard().some(({ ends }) => ends === true));
  return { ...answer, events: heard().flatMap(({ events }) => events) };
}

/** An object that exists before; its status is written through an endpoint of its own. */
function put(cluster: KubeCluster, object: KubeObject): void {
  const kind = KINDS.find(
    (one) => one.apiVersion === object.apiVersion && one.kind === object.kind,
  );
  if (kind === undefined) throw new Error(`${object.kind} is not served`);
  const { namespace, name } = object.metadata;
  const path = pathOf(kind, { namespace });
  const { code, body } = cluster.ask('POST', path, object);
  if (code !== 201) throw new Error(`${qualified(kind)} ${name}: ${(body as Status).message}`);
  if ('status' in object)
    cluster.ask('PUT', pathOf(kind, { namespace, name, sub: 'status' }), object);
}

/** The vectors' `$tokens`. */
const TOKENS = `tok-admin,admin,uid-admin,system:masters
tok-alice,alice,uid-alice
tok-multi,mona,uid-mona,"dev,ops"
tok-node1,system:node:n1,uid-n1,system:nodes`;

/** Flags that a vector does not name have their defaults, not kubeadm's values. */
const UNNAMED = {
  'allow-privileged': null,
  'authorization-mode': null,
  'enable-admission-plugins': null,
  'service-cluster-ip-range': null,
  'token-auth-file': null,
};

const byFlags = new Map<string, KubeCluster>();

/** An API server over etcd, and nobody else; its cache began after the first writes. */
function bareCluster(flags: object): KubeCluster {
  let booted = byFlags.get(JSON.stringify(flags));
  if (booted === undefined) {
    const apiserver = { flags: { ...UNNAMED, ...flags }, tokens: TOKENS };
    booted = new KubeCluster({ ready: 0, cluster: { nodes: 1, apiserver } });
    byFlags.set(JSON.stringify(flags), booted);
    for (const id of booted.entities(/^(scheduler|controllers|kubelet)\//))
      booted.tell(id, { type: 'STOP' });
    booted.until(3);
    const [server = ''] = booted.entities(/^apiserver\//);
    booted.tell(server, { type: 'STOP' });
    booted.tell(server, { type: 'START' });
    booted.for(1);
  }
  return booted.fork();
}

/** What a case needs that is not modelled; '' = nothing. */
function lacks(testCase: Record<string, unknown>): string {
  const { objects = [], request, steps } = testCase as unknown as ApiCase;
  for (const { kind } of objects) if (!KINDS.some((one) => one.kind === kind)) return kind;
  for (const one of steps?.map((step) => step.request) ?? [request]) {
    const missing = missingIn(one);
    if (missing !== '') return missing;
  }
  // Tables come with the columns of the kinds.
  return 'table' in ((testCase.expect as object) ?? {}) && !('columns' in (KINDS[0] ?? {}))
    ? 'Table'
    : '';
}

function missingIn({ body }: Asked): string {
  const { kind } = (body ?? {}) as { readonly kind?: string };
  const isOther = kind === undefined || OTHERS.has(kind) || KINDS.some((one) => one.kind === kind);
  return isOther ? '' : kind;
}
/** Bodies that are no stored objects. */
const OTHERS = new Set([
  'Binding',
  'ComponentStatus',
  'DeleteOptions',
  'Eviction',
  'Scale',
  'TokenRequest',
]);
