import type { ObjectSource } from '../../../scenario/panel';
import type { NodeView, PodView } from '../../apiserver/objects';
import { majority } from '../../etcd/raft/commit';
import type { ViewObject } from '../../viewObject';

/** A frame's objects zone by zone: who leads and can be heard, and what runs beside what the API server says. */
export interface ZoneReading {
  readonly zones: readonly Zone[];
  readonly cutSince: number | null;
  /** What keeps the cluster from changing. */
  readonly changes: 'goOn' | 'noLeader' | 'noManager';
  /** Those without a node, too. */
  readonly pods: readonly ZonePod[];
}

export interface Zone {
  readonly name: string;
  /** From all other zones, and from the one before it. */
  readonly isCutOff: boolean;
  readonly isParted: boolean;
  readonly parts: readonly Part[];
  readonly nodes: readonly (Pick<NodeView, 'name' | 'isReady'> & { readonly isOff: boolean })[];
}

const PART_KINDS = ['member', 'apiserver', 'controllers', 'scheduler'] as const;
type PartView = Extract<ViewObject, { kind: (typeof PART_KINDS)[number] }>;

export interface Part extends Pick<PartView, 'kind' | 'id' | 'name'> {
  /** `alone` = it takes itself for the leader, and no majority hears it. */
  readonly state:
    | 'leads'
    | 'follows'
    | 'leaderless'
    | 'serves'
    | 'cannotWrite'
    | 'works'
    | 'standsBy'
    | 'alone'
    | 'stopped'
    | 'paused';
}

export interface ZonePod {
  readonly id: string;
  readonly name: string;
  /** '' = it has none. */
  readonly node: string;
  /** A container of it does. */
  readonly runs: boolean;
  /** null = the API server has forgotten it. */
  readonly said: PodView | null;
  /** The Deployment or StatefulSet above it; '' = none. */
  readonly workload: string;
  readonly isStateful: boolean;
  /** It has the image that its Deployment rolls out. */
  readonly isNew: boolean;
}

export function readZones(objects: ObjectSource): ZoneReading {
  const all = [...objects.values()];
  const of = <K extends ViewObject['kind']>(kind: K) =>
    all.filter((one): one is Extract<ViewObject, { kind: K }> => one.kind === kind);
  const [network] = of('network');
  const cuts = new Set(network?.cuts.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  const reach = (one: string, other: string) => !cuts.has(`${one} ${other}`);
  const areParted = (ones: readonly string[], others: readonly string[]) =>
    others.length > 0 && ones.every((one) => others.every((other) => !reach(one, other)));

  const voters = of('member').filter(({ membership }) => membership === 'voter');
  const awake = voters.filter(({ status }) => status === 'running');
  const leader = awake.find(
    ({ name, role, term }) =>
      role === 'leader' &&
      awake.filter((one) => one.term <= term && reach(name, one.name)).length >=
        majority(voters.length),
  );
  const servers = of('apiserver').filter(
    ({ name, status }) =>
      status === 'running' &&
      leader !== undefined &&
      awake.some((one) => reach(name, one.name) && reach(one.name, leader.name)),
  );
  function stateOf(one: PartView): Part['state'] {
    if (one.status !== 'running') return one.status;
    if (one.kind === 'apiserver') return servers.includes(one) ? 'serves' : 'cannotWrite';
    if (one.kind === 'member') {
      if (one.role === 'leader') return one === leader ? 'leads' : 'alone';
      return leader !== undefined && one.lead === leader.name ? 'follows' : 'leaderless';
    }
    if (!one.isLeading) return 'standsBy';
    return servers.some(({ name }) => reach(name, one.name)) ? 'works' : 'alone';
  }
  const parts = PART_KINDS.flatMap((kind) => of(kind)).map(
    (one): Part => ({ kind: one.kind, id: one.id, name: one.name, state: stateOf(one) }),
  );
  const nodes = of('kubelet').map(({ name, isOff }) => ({
    name,
    isOff,
    isReady: of('node').some((one) => one.name === name && one.isReady),
  }));

  const running = of('kubelet').flatMap(({ name: node, pods }) =>
    pods
      .filter((pod) => pod.containers.some((one) => one.isRunning))
      .map(({ id }) => ({ id, node })),
  );
  const stored = of('pod').toSorted((a, b) => (a.createdAt + a.id < b.createdAt + b.id ? -1 : 1));
  const isSame = (one: (typeof running)[number]) => (other: typeof one) =>
    one.id === other.id && one.node === other.node;
  const workloadAt = (id = '') => of('workload').find((one) => one.id === id);
  function podOf({ id, node }: (typeof running)[number], said: PodView | null): ZonePod {
    const deployment = workloadAt(workloadAt(said?.owner)?.owner);
    const set = /^statefulset\/.*\/(.*)/.exec(said?.owner ?? '')?.[1];
    return {
      id,
      name: id.slice(id.lastIndexOf('/') + 1),
      node,
      runs: running.some(isSame({ id, node })),
      said,
      workload: deployment?.name ?? set ?? '',
      isStateful: set !== undefined,
      isNew: deployment !== undefined && deployment.image === said?.image,
    };
  }

  const zones = Object.entries(network?.zones ?? {});
  const isManaged = parts.some(({ kind, state }) => kind === 'controllers' && state === 'works');
  return {
    cutSince: network?.cutSince ?? null,
    changes: leader === undefined ? 'noLeader' : isManaged ? 'goOn' : 'noManager',
    zones: zones.map(([name, machines], i) => ({
      name,
      isCutOff: areParted(
        machines,
        zones.flatMap(([other, theirs]) => (other === name ? [] : theirs)),
      ),
      isParted: areParted(machines, zones[i - 1]?.[1] ?? []),
      parts: parts.filter((one) => machines.includes(one.name)),
      nodes: nodes.filter((one) => machines.includes(one.name)),
    })),
    pods: [
      ...stored.map((one) => podOf(one, one)),
      ...running.filter((one) => !stored.some(isSame(one))).map((one) => podOf(one, null)),
    ],
  };
}
