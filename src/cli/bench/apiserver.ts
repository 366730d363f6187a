import type { ClusterSystem, ClusterWorld, Parts } from '../../components/contract';
import { partsOf } from '../../components/list';
import { certificate } from '../../components/spec';
import { runUntil } from '../../kernel/run';
import type { Body, EntityId } from '../../kernel/types';
import type { ApiRequest, ApiResponse, ApiWatch } from '../../kube/api';
import { compile } from '../../scenario/compile';
import { readDocument } from '../../scenario/read';
import type { Scenario } from '../../scenario/types';
import { cpuSeconds, type Figures, quantile, rounded } from './measure';
import { machineSpeed } from './raft';

const CLIENT = 'kubectl/kubectl';
const ADMIN = certificate('admin', 'system:masters');
/** Somebody who is exempt from nothing: she takes a seat, and RBAC is asked. */
const ANN = certificate('ann');
const MAPS = '/api/v1/namespaces/default/configmaps';
const PODS = '/api/v1/namespaces/default/pods';

type Ask = Pick<ApiRequest, 'method' | 'path'> & Partial<ApiRequest>;

/** A cluster whose API servers are asked directly, with no client program and no history in between. */
class Load {
  /** Changes that watches have told. */
  told = 0;
  world: ClusterWorld;
  private readonly system: ClusterSystem;
  private silent = new Set<EntityId>([CLIENT]);

  constructor(scenario: Scenario, parts: Parts) {
    const { system, world } = compile({ scenario, seed: 42, actions: [] }, parts);
    this.system = {
      ...system,
      bounds: { ...system.bounds, eventsPerRun: Number.POSITIVE_INFINITY },
      components: (id) =>
        this.silent.has(id) ? { react: (state) => [state, []] } : system.components(id),
    };
    this.world = runUntil(this.system, world, { at: 10_000_000 });
    // From here on the others only listen: what they make of new pods is not the server's work.
    const ids = [...this.world.entities].map(([id]) => id);
    this.silent = new Set(ids.filter((id) => !/^(?:etcd|apiserver)\//.test(id)));
  }

  /** Runs until it is answered; throws if it is refused. */
  ask(ask: Ask): void {
    const { at, posted, queue } = this.world;
    const id = `${CLIENT}#${posted}`;
    const body: ApiRequest = { type: 'ApiRequest', id, client: CLIENT, credentials: ANN, ...ask };
    const sent = { at, sentAt: at, seq: posted, from: CLIENT, to: 'apiserver/apiserver', body };
    const pending = queue.push({ ...sent, kind: 'message', causes: [], key: '' });
    this.world = runUntil(
      this.system,
      { ...this.world, posted: posted + 1, queue: pending },
      { when: (event) => event.to === CLIENT && this.hear(event.body) },
    );
  }

  private hear(body: Body): boolean {
    if (body.type === 'ApiWatch') this.told += (body as ApiWatch).events.length;
    if (body.type !== 'ApiResponse') return false;
    if ((body as ApiResponse).code >= 400) throw new Error(JSON.stringify(body));
    return true;
  }
}

const map = (name: string) => ({ metadata: { name }, data: { colour: 'red' } });
const pod = (name: string) => ({
  metadata: { name },
  spec: { containers: [{ name: 'web', image: 'nginx:1.29' }] },
});
const label = (path: string, n: number): Ask => ({
  method: 'PATCH',
  path,
  headers: { 'content-type': 'application/merge-patch+json' },
  body: { metadata: { labels: { n: String(n) } } },
});

const LIVES = 250;

/** Processor seconds for one request, of pods that are created, read, changed and deleted. The world is left as it was. */
function perRequest(load: Load, world: ClusterWorld): number {
  load.world = world;
  const seconds = cpuSeconds(() => {
    for (let n = 0; n < LIVES; n += 1) {
      const path = `${PODS}/p${n}-passing`;
      load.ask({ method: 'POST', path: PODS, body: pod(`p${n}-passing`) });
      load.ask({ method: 'GET', path });
      load.ask(label(path, n));
      load.ask({ method: 'DELETE', path });
    }
  });
  return seconds / (LIVES * 4);
}

/** Changes told in a processor second, where 1,000 watch the same collection. */
function fanOut(load: Load, world: ClusterWorld): number {
  load.world = world;
  for (let n = 0; n < 1_000; n += 1) load.ask({ method: 'GET', path: `${MAPS}?watch=true` });
  load.ask({ method: 'POST', path: MAPS, body: map('watched') });
  load.ask({ method: 'GET', path: `${MAPS}/watched` });
  const before = load.told;
  const seconds = cpuSeconds(() => {
    for (let n = 0; n < 100; n += 1) load.ask(label(`${MAPS}/watched`, n));
  });
  return (load.told - before) / seconds;
}

/** Requests through all stages into three members of etcd, among 100 pods and among 30,000; and 1,000 watchers. */
export async function benchApiServer(): Promise<Figures> {
  const speed = await machineSpeed();
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'load', title: 'An API server under load' },
    until: '24h',
    cluster: { nodes: 1, etcd: { members: 3 } },
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings[0]));
  const load = new Load(read.scenario, await partsOf(read.scenario.cluster));
  load.ask({
    credentials: ADMIN,
    method: 'POST',
    path: '/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings',
    body: {
      metadata: { name: 'ann' },
      subjects: [{ kind: 'User', name: 'ann' }],
      roleRef: { kind: 'ClusterRole', name: 'edit' },
    },
  });
  let pods = 0;
  const having = (count: number) => {
    for (; pods < count; pods += 1)
      load.ask({ credentials: ADMIN, method: 'POST', path: PODS, body: pod(`p${pods}`) });
    return load.world;
  };
  const [few, many] = [having(100), having(30_000)];
  // In turns, so that both meet the same machine.
  const rounds = Array.from({ length: 7 }, () => [few, many].map((one) => perRequest(load, one)));
  const [small = 0, large = 0] = [0, 1].map((side) =>
    quantile(
      rounds.map((round) => round[side] ?? 0),
      0.5,
    ),
  );
  const told = fanOut(load, few);
  return {
    ...speed,
    '100 pods: requests per CPU s': rounded(1 / small, 0),
    '30,000 pods: requests per CPU s': rounded(1 / large, 0),
    '30,000 against 100, per request': rounded(large / small),
    '1,000 watchers: told per CPU s': rounded(told, 0),
    '1,000 watchers: ms for a write': rounded(1_000_000 / told),
  };
}
