import type { Micros } from '../../kernel/types';
import { keyOf } from '../../kube/api';
import { limitsOf } from '../../kube/fenceposts';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeObject,
  Pod,
  ReplicaSet,
} from '../../kube/types';
import type { Moment } from '../contract';
import {
  AUTOSCALER,
  type Autoscalers,
  type Average,
  type Reckoning,
  type Sample,
} from './autoscaling';
import { type Counted, countOf, idOf, makesPods, ordinalsOf } from './ownerChain';
import { partitionOf } from './shortfall';
import { controllerOf } from './sim/caches';
import { hashOf } from './sim/controllerRevisions';
import { boundsOf } from './sim/daemonset/posts';
import { byTemplate } from './sim/deployment/revisions';
import { available, total, wanted } from './sim/deployment/rollout';
import { hasEnded, isActive, isReady } from './sim/pods';
import {
  headOf,
  type Link,
  pastOf,
  type Run,
  runAt,
  type Version,
  type WhyShort,
  whyOf,
} from './workloads';

/** What the workload view draws: pods over time, and the sums that decide what comes next. */
export interface WorkloadCourse {
  readonly why: WhyShort;
  /** Ids of those that could be shown in its place. */
  readonly choices: readonly string[];
  /** Each holds until the next. */
  readonly levels: readonly Level[];
  readonly groups: readonly Group[];
  readonly sums: readonly Sum[];
  readonly scaling: Scaling | null;
}
/** The last look of its autoscaler. */
export interface Scaling extends Omit<Reckoning, 'averages'> {
  readonly id: string;
  /** The one that asks for most comes first. Of its `pods` only those that have a row. */
  readonly averages: readonly (Average & {
    readonly tally: readonly (readonly [Sample['standing'], number])[];
  })[];
}
export interface Level extends Limits {
  readonly at: Micros;
  readonly ready: number;
  readonly unready: number;
}
interface Limits {
  readonly wanted?: number;
  readonly most?: number;
  readonly least?: number;
}
/** The pods of one controller. */
export interface Group extends Pick<Link, 'id' | 'type' | 'name' | 'gist'> {
  /** How many there are now of each status. */
  readonly tally: readonly (readonly [string, number])[];
  /** Of all that it has had, those that tell most, these first. */
  readonly rows: readonly Row[];
  readonly count: number;
}
export interface Row extends Pick<Link, 'id' | 'name' | 'gist'> {
  readonly order: number;
  readonly note: 'old' | 'new' | 'held' | 'unmade' | 'removed' | null;
  readonly spans: readonly { readonly at: Micros; readonly state: PodState }[];
}
type PodState = 'unready' | 'ready' | 'ending' | 'over';

/** The last line is what the others come to. */
export interface Sum {
  readonly lines: readonly (readonly [Term, number, sign?: '+' | '−'])[];
  /** The fields behind it, as they are written. */
  readonly fields: string;
}
type Term =
  | 'available'
  | 'useless'
  | 'mustStay'
  | 'mayGo'
  | 'most'
  | 'there'
  | 'mayCome'
  | 'wanted'
  | 'ready'
  | 'lacking'
  | 'held'
  | 'updated'
  | 'toUpdate'
  | 'succeeded'
  | 'toSucceed'
  | 'tolerated'
  | 'failed'
  | 'restarts'
  | 'mayFail';

/** As many as a panel has room for: the answer is as small for 2,000 pods as for 20. */
const MOST = { groups: 3, rows: 16, levels: 400 };

/** Of the workload that the first of `ids` belongs to which belongs to one; else of the first that lacks something. */
export function workloadCourse(
  moment: Moment,
  { ids }: { readonly ids: readonly string[] },
): WorkloadCourse | null {
  const run = runAt(moment);
  const ownerOf = (one: KubeObject) => {
    const { kind = '', name } = controllerOf(one) ?? (one as Counted).spec?.scaleTargetRef ?? {};
    return run.get(`${kind.toLowerCase()}/${one.metadata.namespace}/${name}`) ?? one;
  };
  const roots = run.objects.filter(
    (one) => makesPods(one) && (ownerOf(one) === one || !makesPods(ownerOf(one))),
  );
  const root =
    ids
      .flatMap((id) => run.get(id) ?? [])
      .flatMap((one) => [one, ownerOf(one), ownerOf(ownerOf(one))])
      .find((one) => roots.includes(one)) ??
    roots.find((one) => countOf(one).have < countOf(one).wanted) ??
    roots[0];
  if (root === undefined) return null;
  const below = livesUnder(run, root)
    .map(({ last }) => last)
    .filter(makesPods);
  const makers = (below.length > 0 ? below : [root]).map((owner) => ({
    owner,
    lives: livesUnder(run, owner).filter(({ last }) => last.kind === 'Pod'),
  }));
  const isBusy = ({ owner }: (typeof makers)[number]) =>
    Number(run.childrenOf<Pod>(owner, 'Pod').some(isActive));
  const shown = makers.toSorted((a, b) => isBusy(a) - isBusy(b)).slice(-MOST.groups);
  const groups = makers
    .filter((one) => shown.includes(one))
    .map(({ owner, lives }) => groupOf(run, owner, lives));
  const hpa = run.objects.find(
    (one) => one.kind === 'HorizontalPodAutoscaler' && ownerOf(one) === root,
  );
  return {
    why: whyOf(run, root),
    choices: roots.map(idOf),
    levels: levelsOf(
      run,
      root,
      makers.flatMap(({ lives }) => lives),
    ),
    groups,
    sums: sumsOf(run, root),
    scaling: hpa ? scalingOf(run, hpa, groups) : null,
  };
}

function scalingOf({ leader }: Run, hpa: KubeObject, groups: readonly Group[]): Scaling | null {
  const memory = leader?.controllers[AUTOSCALER]?.memory as Autoscalers | undefined;
  const last = memory?.get(keyOf(hpa))?.last;
  if (last === undefined) return null;
  const drawn = new Set(groups.flatMap(({ rows }) => rows.map(({ name }) => name)));
  const averages = last.averages.map((one) => ({
    ...one,
    pods: one.pods.filter(({ name }) => drawn.has(name)),
    tally: tallyOf(one.pods.map(({ standing }) => standing)),
  }));
  return { ...last, id: idOf(hpa), averages: averages.sort((a, b) => b.replicas - a.replicas) };
}

function tallyOf<T extends string>(all: readonly T[]): [T, number][] {
  return [...new Set(all)].sort().map((one) => [one, all.filter((other) => other === one).length]);
}

/** All that had one name, while they were one owner's: a StatefulSet's pod comes again. */
interface Life {
  readonly versions: readonly Version[];
  readonly last: KubeObject;
}

function livesUnder(run: Run, owner: KubeObject): Life[] {
  const { uid } = owner.metadata;
  const ids = new Set([
    ...(pastOf(run.moment.history).children.get(uid) ?? []),
    ...run.childrenOf(owner).map(idOf),
  ]);
  return [...ids].flatMap((id) => {
    const versions = run
      .versionsOf(id)
      .map((one) =>
        one.object && controllerOf(one.object)?.uid === uid ? one : { ...one, object: null },
      );
    const last = versions.findLast(({ object }) => object !== null)?.object;
    return last ? { versions, last } : [];
  });
}

function spansOf({ versions }: Life): Row['spans'] {
  const stateOf = (pod: Pod | null): PodState => {
    if (pod === null || hasEnded(pod)) return 'over';
    return !isActive(pod) ? 'ending' : isReady(pod) ? 'ready' : 'unready';
  };
  return versions
    .map(({ at, object }) => ({ at, state: stateOf(object as Pod | null) }))
    .filter(({ state }, i, all) => state !== all[i - 1]?.state);
}

function levelsOf(run: Run, root: KubeObject, lives: readonly Life[]): Level[] {
  const changes: { at: Micros; limits?: Limits; from?: PodState; state?: PodState }[] = [
    ...run
      .versionsOf(idOf(root))
      .flatMap(({ at, object }) =>
        object?.metadata.uid === root.metadata.uid ? { at, limits: limitsIn(object) } : [],
      ),
    ...lives.flatMap((life) =>
      spansOf(life).map((span, i, all) => ({ ...span, from: all[i - 1]?.state ?? 'over' })),
    ),
  ].sort((a, b) => a.at - b.at);
  const counts = { ready: 0, unready: 0, ending: 0, over: 0 };
  const start = changes[0]?.at ?? 0;
  const slices = new Map<number, Level>();
  let limits: Limits = {};
  for (const { at, from = 'over', state = 'over', ...change } of changes) {
    limits = change.limits ?? limits;
    counts[from] -= 1;
    counts[state] += 1;
    const slice = Math.floor((MOST.levels * (at - start)) / (run.now - start + 1));
    slices.set(slice, {
      ...limits,
      at: slices.get(slice)?.at ?? at,
      ready: counts.ready,
      unready: counts.unready,
    });
  }
  return [...slices.values()];
}

function limitsIn(owner: Counted): Limits {
  const { kind, spec } = owner;
  const { wanted: count } = countOf(owner);
  if (kind === 'CronJob') return {};
  if (kind === 'Job') return { most: spec?.parallelism ?? 1 };
  if (spec?.strategy?.rollingUpdate)
    return { wanted: count, ...limitsOf(spec.strategy.rollingUpdate, count) };
  if (kind !== 'DaemonSet' || spec?.updateStrategy?.type === 'OnDelete') return { wanted: count };
  const { surge, unavailable } = boundsOf(owner as DaemonSet, count);
  return { wanted: count, most: count + surge, least: Math.max(0, count - unavailable) };
}

function groupOf(run: Run, owner: Counted, lives: readonly Life[]): Group {
  const ordinals = new Map(ordinalsOf(owner).map((name, i) => [name, i]));
  const pods = run.childrenOf<Pod>(owner, 'Pod');
  const newest =
    owner.status?.updateRevision ??
    run
      .childrenOf<ControllerRevision>(owner, 'ControllerRevision')
      .toSorted((a, b) => a.revision - b.revision)
      .map(hashOf)
      .at(-1);
  const isMixed = newest !== undefined && pods.some((pod) => hashOf(pod) !== newest);
  const noteOf = ({ last, versions }: Life): Row['note'] => {
    if (versions.at(-1)?.object === null) return 'removed';
    if ((ordinals.get(last.metadata.name) ?? Number.POSITIVE_INFINITY) < partitionOf(owner))
      return 'held';
    return !isMixed ? null : hashOf(last) === newest ? 'new' : 'old';
  };
  const rows = lives.map((life, i): Row => {
    const { id, name, gist } = headOf(life.last);
    const note = noteOf(life);
    return {
      id,
      name,
      note,
      gist: note === 'removed' ? '' : gist,
      order: ordinals.get(name) ?? ordinals.size + i,
      spans: spansOf(life),
    };
  });
  const made = new Set(rows.map(({ name }) => name));
  for (const [name, order] of ordinals)
    if (!made.has(name))
      rows.push({
        id: `pod/${owner.metadata.namespace}/${name}`,
        name,
        gist: '',
        order,
        note: 'unmade',
        spans: [],
      });
  const rank = ({ spans }: Row) =>
    ['unready', 'ending', 'ready', undefined, 'over'].indexOf(spans.at(-1)?.state);
  const changed = ({ spans }: Row) => spans.at(-1)?.at ?? 0;
  rows.sort((a, b) => rank(a) - rank(b) || changed(b) - changed(a));
  return {
    ...headOf(owner),
    tally: tallyOf(pods.map((pod) => headOf(pod).gist)),
    count: rows.length,
    rows: rows.slice(0, MOST.rows),
  };
}

function sumsOf(run: Run, owner: Counted): Sum[] {
  const { kind, spec = {}, status = {} } = owner;
  const { have, wanted: count } = countOf(owner);
  if (kind === 'CronJob')
    return run
      .childrenOf(owner, 'Job')
      .slice(-1)
      .flatMap((job) => sumsOf(run, job));
  if (kind === 'Job') return jobSums(run, owner);
  const { most = count, least } = limitsIn(owner);
  const { maxSurge = 0, maxUnavailable = 0 } =
    (spec.strategy ?? spec.updateStrategy)?.rollingUpdate ?? {};
  const lacking = sum('lacking', '', ['wanted', count], ['ready', have, '−']);
  if (kind === 'StatefulSet' && status.updateRevision !== status.currentRevision) {
    const due = new Set(ordinalsOf(owner).slice(partitionOf(owner)));
    const updated = run
      .childrenOf(owner, 'Pod')
      .filter((pod) => due.has(pod.metadata.name) && hashOf(pod) === status.updateRevision);
    return [
      sum(
        'toUpdate',
        `partition: ${partitionOf(owner)}`,
        ['wanted', count],
        ['held', count - due.size, '−'],
        ['updated', updated.length, '−'],
      ),
      lacking,
    ];
  }
  if (least === undefined) return [lacking];
  const mayGo = (ready: number, useless: number) =>
    sum(
      'mayGo',
      `${least} = ${count} − ${count - least} (maxUnavailable: ${maxUnavailable})`,
      ['available', ready],
      ['useless', useless, '+'],
      ['mustStay', least, '−'],
    );
  const mayCome = (there: number) =>
    sum(
      'mayCome',
      `${most} = ${count} + ${most - count} (maxSurge: ${maxSurge})`,
      ['most', most],
      ['there', there, '−'],
    );
  if (kind === 'DaemonSet') {
    const pods = run.childrenOf<Pod>(owner, 'Pod').filter(isActive);
    if ((status.updatedNumberScheduled ?? 0) >= pods.length) return [lacking];
    return [most > count ? mayCome(pods.length) : mayGo(status.numberAvailable ?? 0, 0)];
  }
  const sets = run.childrenOf<ReplicaSet>(owner, 'ReplicaSet');
  const { old } = byTemplate(owner as Deployment, sets);
  if (total(old, wanted) === 0) return [lacking];
  // `spare` of `shrinkOld`, in terms that can be seen: an old pod that was told to go counts no more.
  const staying = (set: ReplicaSet) => Math.min(wanted(set), available(set) ?? 0);
  return [
    mayGo(total(sets, staying), total(old, wanted) - total(old, staying)),
    mayCome(total(sets, wanted)),
  ];
}

function jobSums(run: Run, job: Counted): Sum[] {
  const { completions, backoffLimit = 0, backoffLimitPerIndex, template } = job.spec ?? {};
  const { have, wanted: count } = countOf(job);
  const work = sum(
    'toSucceed',
    `completions: ${completions ?? '<unset>'}`,
    ['wanted', count],
    ['succeeded', have, '−'],
  );
  if (backoffLimitPerIndex !== undefined) return [work];
  const restarts = run
    .childrenOf<Pod>(job, 'Pod')
    .filter(isActive)
    .flatMap(({ status }) => [
      ...(status.initContainerStatuses ?? []),
      ...(status.containerStatuses ?? []),
    ])
    .reduce((all, { restartCount }) => all + restartCount, 0);
  const failed = job.status?.failed ?? 0;
  // Both are held against the limit, each by itself.
  const isRestarted = template?.spec.restartPolicy === 'OnFailure' && restarts > failed;
  return [
    work,
    sum(
      'mayFail',
      `backoffLimit: ${backoffLimit}`,
      ['tolerated', backoffLimit],
      isRestarted ? ['restarts', restarts, '−'] : ['failed', failed, '−'],
    ),
  ];
}

function sum(result: Term, fields: string, ...terms: Sum['lines']): Sum {
  const value = terms.reduce(
    (all, [, number, sign]) => (sign === '−' ? all - number : all + number),
    0,
  );
  return {
    fields,
    lines: [...terms.filter(([, number, sign]) => sign !== '+' || number > 0), [result, value]],
  };
}
