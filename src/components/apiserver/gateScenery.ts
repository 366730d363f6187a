import type { RoleBinding } from '../../kube/rbac';
import type { KubeObject } from '../../kube/types';
import type { ClusterWorld, Moment } from '../contract';
import { runIndex } from '../noted';
import type { Flags } from './commandLine';
import { fieldsOf } from './flags';
import { detailOf, lastSent, type Passage, passageOf, serverIn } from './passages';
import { roleOf } from './sim/access/roleRules';
import { infoOf } from './sim/requestInfo';
import type { ApiServerState } from './types';

/** What the five stations are drawn from: a server, the request that was last sent by hand, and what judges it. */
export interface GateView {
  readonly kind: 'gate';
  /** Of the server. */
  readonly id: string;
  readonly state: 'serving' | 'starting' | 'down';
  /** Why it does not start; '' = it does. */
  readonly failure: string;
  readonly flags: Flags;
  /** Flags that were changed last, until a request is sent. */
  readonly turned: readonly string[];
  /** The file as it lies on the disk, read or not. */
  readonly tokens: readonly { readonly token: string; readonly user: string }[];
  /** null = none was sent to the server as it runs now. */
  readonly passage: Passage | null;
  /** It shows kubectl's own certificate. */
  readonly isYours: boolean;
  /** What its pod asks for beside an image: `privileged: true`. */
  readonly detail: string;
  /** Of its namespace: `Bob: get pods`, how many pods there may be, and those that there are. */
  readonly rights: readonly string[];
  readonly quota: string | null;
  readonly pods: readonly string[];
}

function serversIn(world: ClusterWorld): ApiServerState[] {
  return world.entities.under('apiserver/').map(({ state }) => state as ApiServerState);
}

const restartsOf = runIndex(
  () => [] as { id: number; to: string; names: string[] }[],
  (all, { id, to, body }) => {
    if (body.type === 'FLAGS' && 'set' in body)
      all.push({ id, to, names: Object.keys(body.set ?? {}) });
  },
);

export function gateOf(moment: Moment): GateView | null {
  const [server] = serversIn(moment.world);
  if (server === undefined) return null;
  const { machine, status, failure, cache } = server;
  const id = `apiserver/${server.name}`;
  const sent = lastSent(moment);
  const then = serverIn(sent?.world ?? moment.world, id);
  const request =
    then.starts === server.starts && then.status === status ? sent?.request : undefined;
  const restart = restartsOf(moment.history).findLast(
    (one) => one.id < moment.step && one.to === id,
  );
  const namespace = request === undefined ? '' : infoOf(request).namespace;
  const within = <T extends KubeObject>(resource: string) =>
    cachedUnder<T>(server, `${resource}/${namespace}`);
  const [quota] = within<KubeObject & { spec?: { hard?: { pods?: string } } }>('resourcequotas');
  return {
    kind: 'gate',
    id,
    state: status !== 'running' ? 'down' : server.isServing ? 'serving' : 'starting',
    failure: failure?.why ?? '',
    flags: machine.flags,
    turned: request === undefined ? (restart?.names ?? []) : [],
    tokens: tokensOf(server),
    passage: request === undefined ? null : passageOf(moment, request),
    isYours: sent?.isYours ?? false,
    detail: detailOf(request?.body),
    rights: within<RoleBinding>('rolebindings').flatMap((binding) =>
      (roleOf(cache, binding)?.rules ?? []).map(
        ({ verbs, resources }) =>
          `${binding.subjects?.map(({ name }) => name) ?? ''}: ${verbs} ${resources}`,
      ),
    ),
    quota: quota?.spec?.hard?.pods ?? null,
    pods: within('pods').map(({ metadata }) => metadata.name),
  };
}

function cachedUnder<T extends KubeObject>({ cache }: ApiServerState, folder: string): T[] {
  // A folder holds one kind, and `0` follows `/`.
  return cache.objects
    .range(`/registry/${folder}/`, `/registry/${folder}0`)
    .map(([, one]) => one as T);
}

function tokensOf({ machine }: ApiServerState): GateView['tokens'] {
  return (machine.tokens?.match(/.+/g) ?? [])
    .map(fieldsOf)
    .map(([token = '', user = '']) => ({ token, user }));
}

/** Who could send a request, and where to. */
export interface Cast {
  readonly tokens: GateView['tokens'];
  readonly namespaces: readonly string[];
  /** Users and service accounts that bindings outside the system's own name. */
  readonly users: readonly string[];
}

export function castOf({ world }: Moment): Cast {
  const servers = serversIn(world);
  const server = servers.find(({ isServing }) => isServing) ?? servers[0];
  if (server === undefined) return { tokens: [], namespaces: [], users: [] };
  const tokens = tokensOf(server);
  const users = ['rolebindings', 'clusterrolebindings']
    .flatMap((folder) => cachedUnder<RoleBinding>(server, folder))
    .filter(({ metadata }) => !metadata.name.startsWith('system:'))
    .flatMap(({ subjects = [], metadata }) =>
      subjects.flatMap(({ kind, name, namespace = metadata.namespace }) =>
        kind === 'Group'
          ? []
          : kind === 'User'
            ? name
            : `system:serviceaccount:${namespace}:${name}`,
      ),
    )
    .filter((name) => !tokens.some(({ user }) => user === name));
  return {
    tokens,
    namespaces: cachedUnder(server, 'namespaces').map(({ metadata }) => metadata.name),
    users: [
      ...new Set([...users, 'system:serviceaccount:default:default', 'system:kube-scheduler']),
    ],
  };
}
