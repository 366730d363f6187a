import { keyOf } from '../../kube/api';
import { milliValueOf, unitsOf } from '../../kube/quantity';
import type { Pod } from '../../kube/types';
import { distinctRefusals } from './distinctRefusals';
import { longestOf, type Named, ranked, type Shelf, sharedBy, shelve, ZONE } from './matrixView';
import { tuned } from './profileConfig';
import { reviewOf } from './review';
import { schedulerNameOf, strategyOf, type WrittenProfile } from './schedulerConfig';
import type { Spread } from './sim/framework';
import { labelOf } from './sim/nodeCache';
import { requestsOf } from './sim/podRequests';
import { type Configured, profileFor, profileOf } from './sim/profile';
import type { NodeInfo, NodeReview, PluginRefusal, Snapshot } from './types';

/** The nodes as one pod meets them: by their room, by their domains, under two profiles. The plugins do the judging. */

export interface Case {
  readonly scheduler: Configured;
  readonly pod: Pod;
  /** Without the pod. */
  readonly snapshot: Snapshot;
  /** The node that it was lifted off; '' = it has none. */
  readonly home: string;
}

/** Thousandths of a processor, and bytes. */
export type Extent = readonly [cpu: number, memory: number];
export type Tile = readonly [key: string, requests: Extent, limits: Extent];

export interface PackingView extends Named {
  readonly tile: Tile;
  readonly home: string;
  /** In the order of `names`. */
  readonly boxes: Shelf<Box>;
  /** Of the largest nodes. */
  readonly most: Extent;
  /** The pod requests no memory, so that of others is nothing to it. */
  readonly isFlat: boolean;
  readonly pods: number;
  readonly feasible: number;
}
export interface Box {
  readonly name: string;
  readonly allocatable: Extent;
  /** The oldest first. */
  readonly tiles: readonly Tile[];
  readonly refusals: readonly PluginRefusal[];
}

export function packingOf(found: Case): PackingView {
  const age = ({ metadata }: Pod) => metadata.creationTimestamp ?? '';
  const boxes = judged(found).map(
    ({ name, allocatable, pods, refusals }): Box => ({
      name,
      allocatable: [allocatable.cpu ?? 0, allocatable.memory ?? 0],
      tiles: pods.toSorted((a, b) => Number(age(a) > age(b)) - Number(age(a) < age(b))).map(tileOf),
      refusals,
    }),
  );
  const most = (axis: 0 | 1) => Math.max(1, ...boxes.map(({ allocatable }) => allocatable[axis]));
  return {
    tile: tileOf(found.pod),
    home: found.home,
    names: boxes.map(({ name }) => name).join('\n'),
    boxes: shelve(boxes),
    most: [most(0), most(1)],
    isFlat: !requestsOf(found.pod).requests.memory,
    pods: sumOf(boxes, ({ tiles }) => tiles.length),
    feasible: boxes.filter(isFeasible).length,
  };
}

function tileOf(pod: Pod): Tile {
  const { cpu = 0, memory = 0 } = requestsOf(pod).requests;
  // One container without a limit leaves the pod without one.
  const limit = (resource: string, read: typeof unitsOf) => {
    const each = pod.spec.containers.map(({ resources }) => read(resources?.limits?.[resource]));
    return each.includes(0) ? 0 : sumOf(each, (one) => one);
  };
  return [keyOf(pod), [cpu, memory], [limit('cpu', milliValueOf), limit('memory', unitsOf)]];
}

type Judged = NodeInfo & Pick<NodeReview, 'refusals'>;

/** By their names. */
function judged({ scheduler, pod, snapshot }: Case): readonly Judged[] {
  const { nodes } = reviewOf(profileFor(scheduler, pod), pod, snapshot);
  const said = new Map(nodes.map(({ name, refusals }) => [name, distinctRefusals(refusals)]));
  return [...snapshot.nodes.values()].flatMap((info) => {
    const refusals = said.get(info.name);
    return refusals === undefined ? [] : { ...info, refusals };
  });
}

function isFeasible({ refusals }: Pick<NodeReview, 'refusals'>): boolean {
  return refusals.length === 0;
}

function sumOf<T>(all: readonly T[], value: (one: T) => number): number {
  return all.reduce((sum, one) => sum + value(one), 0);
}

/** Zones, racks and nodes, with the pods that one constraint counts in them; all pods where there is none. */
export interface TopologyView {
  readonly constraints: readonly Pick<Spread, 'topologyKey' | 'maxSkew' | 'isHard' | 'isDefault'>[];
  /** Which of them counts. */
  readonly shown: number;
  /** In its emptiest domain; 0 while there are fewer than `minDomains`. */
  readonly least: number;
  /** Between its fullest domain and that, with the pod where it is. */
  readonly skew: number;
  readonly branches: Shelf<Branch>;
  /** The highest count of any branch. */
  readonly most: number;
  readonly longest: number;
}
export interface Branch {
  readonly path: string;
  readonly depth: number;
  /** The label that its nodes share, and its value ('' = they lack it); a node has no key. */
  readonly key: string;
  readonly name: string;
  /** null = a node. */
  readonly isOpen: boolean | null;
  /** Without the pod itself. */
  readonly count: number;
  readonly isHome: boolean;
  /** If the pod came here; null = this is no domain of the constraint. */
  readonly skew: number | null;
  readonly nodes: number;
  readonly feasible: number;
  /** Of a node. */
  readonly refusals: readonly PluginRefusal[];
}

const HOSTNAME = 'kubernetes.io/hostname';
/** With more nodes than this, domains begin folded. */
const UNFOLDED = 24;

/** `toggled`: paths that are not folded as at first. */
export function topologyOf(
  found: Case,
  ask: { readonly constraint: number; readonly toggled: readonly string[] },
): TopologyView {
  const { scheduler, pod, snapshot, home } = found;
  const nodes = judged(found);
  const spreads = profileFor(scheduler, pod).flatMap(
    ({ plugin }) => plugin.spreads?.(pod, snapshot) ?? [],
  );
  const shown = ask.constraint < spreads.length ? ask.constraint : 0;
  const spread = spreads[shown];
  const countOn = (node: NodeInfo) =>
    spread === undefined ? node.pods.length : spread.countOn(node);
  const own = Number(spread?.countsItself ?? true);
  const counted = nodes.filter((node) => countOn(node) !== null);
  const domains = [...grouped(counted, spread?.topologyKey ?? '')].filter(([name]) => name !== '');
  const countIn = (part: readonly NodeInfo[]) => sumOf(part, (node) => countOn(node) ?? 0);
  const isHome = (part: readonly NodeInfo[]) => part.some(({ name }) => name === home);
  const counts = new Map(domains.map(([name, part]) => [name, countIn(part)]));
  const leastOf = (all: readonly number[]) =>
    all.length < (spread?.minDomains ?? 1) ? 0 : Math.min(...all);
  const least = leastOf([...counts.values()]);
  const levels = levelsOf(nodes, spreads);

  function branchesOf(part: readonly Judged[], depth: number, above: string): Branch[] {
    const key = levels[depth] ?? '';
    const groups =
      key === '' ? part.map((one) => [one.name, [one]] as const) : [...grouped(part, key)];
    return groups.flatMap(([name, inside]) => {
      const path = `${above}/${name}`;
      const [first] = inside;
      const isLevel = first !== undefined && (key || HOSTNAME) === spread?.topologyKey;
      const there = isLevel ? counts.get(labelOf(first, spread.topologyKey) ?? '') : undefined;
      const isOpen = key === '' ? null : nodes.length <= UNFOLDED !== ask.toggled.includes(path);
      const branch: Branch = {
        path,
        depth,
        key,
        name,
        isOpen,
        count: there ?? countIn(inside),
        isHome: own === 1 && isHome(inside),
        skew: there === undefined ? null : there + own - least,
        nodes: inside.length,
        feasible: inside.filter(isFeasible).length,
        refusals: key === '' ? (first?.refusals ?? []) : [],
      };
      return [branch, ...(isOpen ? branchesOf(inside, depth + 1, path) : [])];
    });
  }

  const branches = branchesOf(nodes, 0, '');
  const now = domains.map(([, part]) => countIn(part) + (isHome(part) ? own : 0));
  return {
    constraints: spreads.map(({ topologyKey, maxSkew, isHard, isDefault }) => ({
      topologyKey,
      maxSkew,
      isHard,
      isDefault,
    })),
    shown,
    least,
    skew: Math.max(0, ...now) - leastOf(now),
    branches: shelve(branches),
    most: Math.max(0, ...branches.map(({ count }) => count)),
    longest: longestOf(branches),
  };
}

/** Labels that part the nodes, the coarsest first. Kubernetes has no label for racks; whatever is called so is taken. */
function levelsOf(nodes: readonly Judged[], spreads: readonly Spread[]): readonly string[] {
  const keys = new Set(nodes.flatMap(({ node }) => Object.keys(node?.metadata.labels ?? {})));
  const isLevel = (key: string) =>
    key === ZONE || /(^|\/)rack$/.test(key) || spreads.some((one) => one.topologyKey === key);
  return [...keys]
    .filter((key) => key !== HOSTNAME && isLevel(key))
    .sort((a, b) => grouped(nodes, a).size - grouped(nodes, b).size);
}

function grouped(nodes: readonly Judged[], key: string): ReadonlyMap<string, readonly Judged[]> {
  const valueAt = (node: Judged) => labelOf(node, key) ?? '';
  const groups = new Map(
    [...new Set(nodes.map(valueAt))].sort().map((value) => [value, [] as Judged[]]),
  );
  for (const node of nodes) groups.get(valueAt(node))?.push(node);
  return groups;
}

/** One pod and one snapshot under two profiles. */
export interface ProfilesView {
  /** The pod's own profile, the others of the run, and its own with another strategy of NodeResourcesFit. */
  readonly choices: readonly string[];
  readonly sides: readonly {
    readonly name: string;
    readonly tied: readonly string[];
    readonly shared: readonly string[];
    readonly error: string | undefined;
    readonly best: NodeReview['score'];
  }[];
  readonly rows: Shelf<{
    readonly name: string;
    readonly sides: readonly Pick<NodeReview, 'wasAsked' | 'refusals' | 'score'>[];
  }>;
  readonly longest: number;
}

/** `wanted`: two of the choices; what is none of them stands for the first, or the second. */
export function profilesOf(
  { scheduler, pod, snapshot }: Case,
  profiles: readonly WrittenProfile[],
  wanted: readonly string[],
): ProfilesView {
  const own =
    scheduler.configuration.profiles.find(
      (one) => schedulerNameOf(one) === schedulerNameOf(pod.spec),
    ) ??
    profiles[0] ??
    {};
  // The third strategy is nothing without a shape.
  const variants = (['LeastAllocated', 'MostAllocated'] as const).map((strategy) =>
    tuned(own, { strategy }),
  );
  const written = new Map<string, WrittenProfile>();
  for (const one of [own, ...profiles, ...variants]) {
    const name = `${schedulerNameOf(one)}, ${strategyOf(one).type ?? 'LeastAllocated'}`;
    if (!written.has(name)) written.set(name, one);
  }
  const choices = [...written.keys()];
  const sides = choices.slice(0, 2).map((otherwise, i) => {
    const name = choices.find((one) => one === wanted[i]) ?? otherwise;
    const review = reviewOf(profileOf(scheduler.release, written.get(name)), pod, snapshot);
    const nodes = ranked(review);
    return {
      name,
      tied: review.tied,
      error: review.error,
      nodes,
      byName: new Map(nodes.map((one) => [one.name, one])),
    };
  });
  // Both winners are in view, however many nodes there are.
  const order = [...sides.flatMap(({ nodes }) => nodes.slice(0, 1)), ...(sides[0]?.nodes ?? [])];
  const rows = [...new Set(order.map(({ name }) => name))].map((name) => ({
    name,
    sides: sides
      .flatMap(({ byName }) => byName.get(name) ?? [])
      .map(({ wasAsked, refusals, score }) => ({
        wasAsked,
        refusals: refusals.slice(0, 1),
        score,
      })),
  }));
  return {
    choices,
    sides: sides.map(({ name, tied, error, nodes }) => ({
      name,
      tied,
      error,
      shared: sharedBy(nodes),
      best: nodes[0]?.score ?? null,
    })),
    rows: shelve(rows),
    longest: longestOf(rows),
  };
}
