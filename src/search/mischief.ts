import type { ObjectOutcome } from '../components/apiserver/objectOutcome';
import type { ClusterWorld, Watched } from '../components/contract';
import { short } from '../components/explanation';
import { machinesOf } from '../components/machines';
import type { SimEvent } from '../kernel/types';
import type { Deployment, KubeObject, Pod } from '../kube/types';
import { outcomeOf } from '../scenario/outcome';
import type { Kind, Written } from './goals';

/** What a search may do to a run, and the instants at which that is most likely to matter. */

/** Whom there is to do something to. */
interface Cast {
  /** Members of etcd, or nodes of a laboratory. */
  readonly voters: readonly string[];
  readonly machines: readonly string[];
  readonly hasKube: boolean;
  /** Copies of the API server, the scheduler and the controller managers. */
  readonly components: readonly string[];
  readonly objects: <O extends KubeObject>(resource: string) => readonly O[];
}

export interface Mischief {
  readonly name: string;
  readonly kind: Kind;
  /** Absent = in every cluster. */
  readonly on?: 'etcd' | 'voters' | 'kubernetes';
  /** What takes it back; it is often done a little later. */
  readonly undone?: string;
  /** Each way to do it now, as an entry of a timeline, and the machine that it concerns. */
  ways(cast: Cast): readonly (readonly [whom: string, entry: Written])[];
}

const each = (names: readonly string[], entry: (name: string) => Written) =>
  names.map((name) => [name, entry(name)] as const);

const nodesOf = ({ objects }: Cast) => objects('nodes').map(({ metadata }) => metadata.name);

/** Nodes, where there are any: what strikes the control plane is a kind of its own. */
const victims = (cast: Cast) => (cast.hasKube ? nodesOf(cast) : cast.voters);

function toDeployments(entry: (one: Deployment) => Written): Mischief['ways'] {
  return ({ objects }) =>
    objects<Deployment>('deployments').map((one) => {
      const { name, namespace } = one.metadata;
      return ['', { object: `deployment/${name}`, namespace, ...entry(one) }];
    });
}

const scaledBy = (more: number): Mischief => ({
  name: `scale${more}`,
  kind: 'kubectl',
  on: 'kubernetes',
  ways: toDeployments(({ spec }) => ({ do: 'scale', replicas: Math.max(1, spec.replicas + more) })),
});

/** Faults in a part of the control plane, and what takes them back. */
function ofControlPlane(whom: 'voters' | 'components'): Mischief[] {
  const undoing = { crash: `restart ${whom}`, pause: `resume ${whom}`, isolate: 'heal' };
  const verbs = [...Object.entries(undoing), ['restart'], ['resume']];
  return verbs.map(([verb, undone]) => ({
    name: `${verb} ${whom}`,
    kind: 'control-plane',
    on: 'kubernetes',
    ...(undone !== undefined && { undone }),
    ways: (cast) => each(cast[whom], (target) => ({ do: verb, target })),
  }));
}

export const MISCHIEF: readonly Mischief[] = [
  {
    name: 'crash',
    kind: 'crashes',
    undone: 'restart',
    ways: (cast) => each(victims(cast), (target) => ({ do: 'crash', target })),
  },
  {
    name: 'restart',
    kind: 'crashes',
    ways: (cast) => each(victims(cast), (target) => ({ do: 'restart', target })),
  },
  {
    name: 'alone',
    kind: 'cuts',
    undone: 'heal',
    // Unlike `isolate` it takes the place of the cuts before.
    ways: (cast) =>
      each(victims(cast), (name) => ({
        do: 'partition',
        groups: [[name], cast.machines.filter((other) => other !== name)],
      })),
    on: 'voters',
  },
  {
    name: 'isolate',
    kind: 'cuts',
    undone: 'heal',
    ways: (cast) => each(victims(cast), (target) => ({ do: 'isolate', target })),
  },
  {
    name: 'cut',
    kind: 'cuts',
    on: 'voters',
    ways: ({ voters }) =>
      voters.map((from, i) => [from, { do: 'cut', from, to: voters[(i + 1) % voters.length] }]),
  },
  { name: 'heal', kind: 'cuts', ways: () => [['', { do: 'heal' }]] },
  {
    name: 'pause',
    kind: 'timing',
    undone: 'resume',
    on: 'voters',
    ways: ({ voters }) => each(voters, (target) => ({ do: 'pause', target })),
  },
  {
    name: 'resume',
    kind: 'timing',
    on: 'voters',
    ways: ({ voters }) => each(voters, (target) => ({ do: 'resume', target })),
  },
  {
    name: 'timeout',
    kind: 'timing',
    on: 'etcd',
    ways: ({ voters }) => each(voters, (target) => ({ do: 'fire', target, event: 'TIMER_FIRED' })),
  },
  {
    name: 'slow',
    kind: 'timing',
    on: 'etcd',
    ways: ({ voters }) => each(voters, (target) => ({ do: 'slow', target, disk: '300ms' })),
  },
  {
    name: 'cordon',
    kind: 'kubectl',
    on: 'kubernetes',
    ways: (cast) => each(nodesOf(cast), (node) => ({ do: 'cordon', node })),
  },
  {
    name: 'taint',
    kind: 'kubectl',
    on: 'kubernetes',
    ways: (cast) =>
      each(nodesOf(cast), (node) => ({ do: 'taint', node, changes: ['repair:NoSchedule'] })),
  },
  ...[-1, 1, 3].map(scaledBy),
  {
    name: 'update',
    kind: 'kubectl',
    on: 'kubernetes',
    ways: toDeployments(({ spec }) => {
      const [{ image = '', name: container } = {}] = spec.template.spec.containers;
      const next = image.replace(/\d+(?=\D*$)/, (version) => String(Number(version) + 1));
      return {
        do: 'setImage',
        container,
        image: next === image ? `${image.split(':')[0]}:2` : next,
      };
    }),
  },
  {
    name: 'force',
    kind: 'kubectl',
    on: 'kubernetes',
    ways: ({ objects }) =>
      objects<Pod>('pods').map(({ metadata: { name, namespace }, spec }) => [
        spec.nodeName ?? '',
        { do: 'delete', object: `pod/${name}`, namespace, gracePeriod: 0 },
      ]),
  },
  {
    name: 'empty',
    kind: 'kubectl',
    on: 'kubernetes',
    ways: ({ objects }) =>
      objects('namespaces')
        .filter(({ metadata }) => !/^(default$|kube-)/.test(metadata.name))
        .map(({ metadata }) => ['', { do: 'delete', object: `namespace/${metadata.name}` }]),
  },
  ...ofControlPlane('voters'),
  ...ofControlPlane('components'),
];

/** What of these kinds can be done in a cluster. */
export function mischiefIn({ kube, lab }: Watched['cluster'], kinds: readonly Kind[]): Mischief[] {
  const can = {
    kubernetes: kube !== null,
    voters: kube === null,
    etcd: kube === null && lab === null,
  };
  return MISCHIEF.filter(({ kind, on }) => kinds.includes(kind) && (on === undefined || can[on]));
}

const COMPONENTS = ['apiserver', 'scheduler', 'controllers', 'cloud'];

/** One way to do it, counted on from the machine at which something has just happened; null = there is none now. */
export function entryOf(
  mischief: Mischief,
  { actor, further }: { readonly actor: string; readonly further: number },
  world: ClusterWorld,
  watched: Watched,
): Written | null {
  const { names: machines, voters } = machinesOf(world, watched);
  const objects = <O>(resource: string) => {
    const outcome: Partial<Pick<ObjectOutcome, 'objects'>> = outcomeOf(world, watched);
    return Object.values(outcome.objects?.[resource] ?? {}) as O[];
  };
  const components = machines.filter((name) =>
    COMPONENTS.some((kind) => world.entities.get(`${kind}/${name}`) !== undefined),
  );
  const hasKube = watched.cluster.kube !== null;
  const ways = mischief.ways({ voters, machines, components, objects, hasKube });
  const first = Math.max(
    0,
    ways.findIndex(([whom]) => whom === actor),
  );
  return ways[(first + further) % ways.length]?.[1] ?? null;
}

/**
 * What has turned with an event, and at which machine; null = nothing. A fault at any instant mostly changes little:
 * the ones that break things come right behind a promise, and hit who has made it.
 */
export function turnOf({ to, notes }: SimEvent, { kube }: Watched['cluster']) {
  for (const { reason, data } of notes) {
    if (kube !== null) {
      if (reason === 'scheduled' || reason === 'bound')
        return { what: reason, actor: String(data.node) };
    } else if (reason === 'role' && data.to !== 'follower')
      return { what: String(data.to), actor: short(to) };
    else if (reason === 'vote' && data.granted === true && data.pre !== true)
      return { what: reason, actor: short(to) };
    else if (reason === 'commit' || reason === 'append') return { what: reason, actor: short(to) };
  }
  return null;
}
