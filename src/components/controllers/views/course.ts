import type { Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { limitsOf } from '../../../kube/fenceposts';
import { sinceStart } from '../../../kube/time';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeObject,
  Pod,
  ReplicaSet,
} from '../../../kube/types';
import type { Moment } from '../../contract';
import {
  AUTOSCALER,
  type Autoscalers,
  type Average,
  type Reckoning,
  type Sample,
} from '../autoscaling';
import { hashOf } from '../sim/controllerRevisions';
import { boundsOf } from '../sim/daemonset/posts';
import { areEqual, byTemplate } from '../sim/deployment/revisions';
import { available, total, wanted } from '../sim/deployment/rollout';
import { controllerOf } from '../sim/machinery/caches';
import { hasEnded, isActive, isReady } from '../sim/machinery/pods';
import { type Counted, countOf, idOf, makesPods, ordinalsOf } from './ownerChain';
import { partitionOf } from './shortfall';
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
  /** A CronJob's. */
  readonly schedule: string | null;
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
  /** Those of the ready ones that an update has brought. */
  readonly renewed: number;
  readonly unready: number;
}
interface Limits {
  readonly wanted?: number;
  readonly most?: number;
  readonly least?: number;
  readonly maxReplicas?: number;
  readonly minReplicas?: number;
}
/** Only where pods of more than one template have been. */
export interface Edition {
  readonly age: 'old' | 'new';
  /** Those that tell it from the others. */
  readonly images: readonly string[];
}
/** The pods of one controller. */
export interface Group extends Pick<Link, 'id' | 'type' | 'name' | 'gist'> {
  /** How many there are now of each status, or `unready`. */
  readonly tally: readonly (readonly [string, number])[];
  /** Of all that it has had, those that tell most, these first. */
  readonly rows: readonly Row[];
  readonly edition: Edition | null;
  readonly deletedAt: Micros | null;
  readonly count: number;
}
export interface Row extends Pick<Link, 'id' | 'name' | 'gist'> {
  readonly order: number;
  readonly note: 'held' | 'unmade' | 'removed' | null;
  /** null also where its group says it. */
  readonly edition: Edition | null;
  readonly isSelected: boolean;
  readonly hasFailed: boolean;
  /** When the Job's pod before it failed, if it was made after that. */
  readonly failureAt: Micros | null;
  readonly spans: readonly Span[];
}
interface Span {
  readonly at: Micros;
  readonly state: PodState;
  readonly isNew: boolean;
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
  const why = whyOf(run, root);
  const makers = makersOf(run, root);
  const editionOf = editionsOf(run, root, makers);
  const weight = ({ owner, lives }: Maker) =>
    lives.some(({ last }) => ids.includes(idOf(last)))
      ? 2
      : Number(run.childrenOf<Pod>(owner, 'Pod').some(isActive));
  const shown = makers.toSorted((a, b) => weight(a) - weight(b)).slice(-MOST.groups);
  const named = why.links.map(({ id }) => id);
  const groups = makers
    .filter((one) => shown.includes(one))
    .map((one) => groupOf(run, one, editionOf, { selected: ids, named }));
  const sums = sumsOf(run, root);
  const isRolling = sums.some(({ lines }) => lines.some(([term]) => term === 'mayGo'));
  const hpa = run.objects.find(
    (one) => one.kind === 'HorizontalPodAutoscaler' && ownerOf(one) === root,
  );
  return {
    why,
    choices: roots.map(idOf),
    levels: levelsOf(
      run,
      // One pair of bounds at a time: the one that decides now.
      boundsOver(run, root, isRolling ? undefined : hpa),
      makers.flatMap(({ lives }) => lives.map((life) => spansOf(life, editionOf))),
    ),
    groups,
    sums,
    schedule: (root as Counted).spec?.schedule ?? null,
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

interface Maker {
  readonly owner: Counted;
  readonly deletedAt: Micros | null;
  /** Of its pods. */
  readonly lives: readonly Life[];
}

function makersOf(run: Run, root: KubeObject): Maker[] {
  const podsOf = (owner: KubeObject) =>
    livesUnder(run, owner).filter(({ last }) => last.kind === 'Pod');
  const below = livesUnder(run, root).filter(({ last }) => makesPods(last));
  if (below.length === 0) return [{ owner: root, deletedAt: null, lives: podsOf(root) }];
  return below.map(({ last, versions }) => {
    const present = run.get(idOf(last));
    // A Deployment makes its deleted ReplicaSet again, under the same name.
    const namesakes = new Map(
      versions.flatMap(({ object }) => (object ? [[object.metadata.uid, object] as const] : [])),
    );
    return {
      owner: present ?? last,
      deletedAt: present ? null : (versions.at(-1)?.at ?? null),
      lives: [...namesakes.values()].flatMap(podsOf),
    };
  });
}

/** Of a pod, or of a Deployment's ReplicaSet. */
type Editions = (object: KubeObject) => Edition | null;

function editionsOf(run: Run, root: Counted, makers: readonly Maker[]): Editions {
  const template = root.spec?.template;
  if (!template || !['Deployment', 'StatefulSet', 'DaemonSet'].includes(root.kind))
    return () => null;
  const hasSets = root.kind === 'Deployment';
  const markOf = (one?: KubeObject) =>
    one && (hasSets ? one.metadata.labels?.['pod-template-hash'] : hashOf(one));
  const newest =
    root.status?.updateRevision ??
    markOf(
      hasSets
        ? makers.find(({ owner }) => areEqual(owner.spec?.template ?? template, template))?.owner
        : run
            .childrenOf<ControllerRevision>(root, 'ControllerRevision')
            .toSorted((a, b) => a.revision - b.revision)
            .at(-1),
    );
  const specs = new Map([[newest, template.spec]]);
  for (const { versions } of makers.flatMap(({ lives }) => lives))
    for (const { object } of versions) if (object) specs.set(markOf(object), (object as Pod).spec);
  const imagesOf = (spec?: Pod['spec']) =>
    spec?.containers.flatMap(({ image }) => image ?? []) ?? [];
  const tells = (image: string) =>
    [...specs.values()].some((spec) => !imagesOf(spec).includes(image));
  const editions = new Map(
    [...specs].map(([mark, spec]): [typeof mark, Edition] => [
      mark,
      { age: mark === newest ? 'new' : 'old', images: imagesOf(spec).filter(tells) },
    ]),
  );
  return (object) =>
    editions.size > 1 && object !== root ? (editions.get(markOf(object)) ?? null) : null;
}

function spansOf({ versions }: Life, editionOf: Editions): Span[] {
  const stateOf = (pod: Pod | null): PodState => {
    if (pod === null || hasEnded(pod)) return 'over';
    return !isActive(pod) ? 'ending' : isReady(pod) ? 'ready' : 'unready';
  };
  return versions
    .map(({ at, object }) => ({
      at,
      state: stateOf(object as Pod | null),
      isNew: object !== null && editionOf(object)?.age === 'new',
    }))
    .filter(({ state }, i, all) => state !== all[i - 1]?.state);
}

interface Change {
  readonly at: Micros;
  readonly limits?: Limits;
  readonly from?: Span | undefined;
  readonly to?: Span;
}

function boundsOver(run: Run, root: KubeObject, hpa: KubeObject | undefined): Change[] {
  const over = (one: KubeObject, read: (version: Counted) => Limits) =>
    run
      .versionsOf(idOf(one))
      .flatMap(({ at, object }) =>
        object?.metadata.uid === one.metadata.uid ? { at, limits: read(object) } : [],
      );
  if (hpa === undefined) return over(root, limitsIn);
  const sizes = over(root, (one) => ({ wanted: countOf(one).wanted }));
  const ranges = over(hpa, ({ spec: { minReplicas = 1, maxReplicas = 1 } = {} }) => ({
    minReplicas,
    maxReplicas,
  }));
  return [...sizes, ...ranges].map(({ at }) => ({
    at,
    limits: {
      ...sizes.findLast((one) => one.at <= at)?.limits,
      ...ranges.findLast((one) => one.at <= at)?.limits,
    },
  }));
}

function levelsOf(run: Run, bounds: readonly Change[], lives: readonly Span[][]): Level[] {
  const changes = [
    ...bounds,
    ...lives.flatMap((spans) =>
      spans.map((to, i): Change => ({ at: to.at, from: spans[i - 1], to })),
    ),
  ].sort((a, b) => a.at - b.at);
  const counts = { ready: 0, renewed: 0, unready: 0 };
  const count = (span: Span | undefined, by: number) => {
    if (span?.state === 'ready' || span?.state === 'unready') counts[span.state] += by;
    if (span?.state === 'ready' && span.isNew) counts.renewed += by;
  };
  const start = changes[0]?.at ?? 0;
  const slices = new Map<number, Level>();
  let limits: Limits = {};
  for (const { at, from, to, ...change } of changes) {
    limits = change.limits ?? limits;
    count(from, -1);
    count(to, 1);
    const slice = Math.floor((MOST.levels * (at - start)) / (run.now - start + 1));
    slices.set(slice, {
      ...limits,
      at: slices.get(slice)?.at ?? at,
      ...counts,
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

/** By the container's own clock, which is what the Job's controller counts its back-off from. */
function failureOf(run: Run, { status }: Pod): Micros | null {
  const ends = (status.containerStatuses ?? []).flatMap(
    ({ state }) => state.terminated?.finishedAt ?? [],
  );
  return status.phase === 'Failed' && ends.length > 0
    ? Math.max(...ends.map((end) => sinceStart(run.epoch, end)))
    : null;
}

function groupOf(
  run: Run,
  { owner, lives, deletedAt }: Maker,
  editionOf: Editions,
  { selected, named }: Record<'selected' | 'named', readonly string[]>,
): Group {
  const ordinals = new Map(ordinalsOf(owner).map((name, i) => [name, i]));
  const pods = run.childrenOf<Pod>(owner, 'Pod');
  const edition = editionOf(owner);
  const noteOf = ({ last, versions }: Life): Row['note'] => {
    if (versions.at(-1)?.object === null) return 'removed';
    if ((ordinals.get(last.metadata.name) ?? Number.POSITIVE_INFINITY) < partitionOf(owner))
      return 'held';
    return null;
  };
  const rows = lives.map((life, i): Row => {
    const { id, name, gist } = headOf(life.last);
    const spans = spansOf(life, editionOf);
    const before = owner.kind === 'Job' ? lives[i - 1] : undefined;
    const failureAt = before ? failureOf(run, before.last as Pod) : null;
    const note = noteOf(life);
    return {
      id,
      name,
      note,
      gist: note === 'removed' ? '' : gist,
      order: ordinals.get(name) ?? ordinals.size + i,
      spans,
      edition: edition === null ? editionOf(life.last) : null,
      isSelected: selected.includes(id),
      hasFailed: note !== 'removed' && (life.last as Pod).status?.phase === 'Failed',
      failureAt: failureAt !== null && failureAt < (spans[0]?.at ?? 0) ? failureAt : null,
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
        edition: null,
        isSelected: false,
        hasFailed: false,
        failureAt: null,
        spans: [],
      });
  const rank = ({ id, isSelected, spans }: Row) =>
    isSelected
      ? -2
      : named.includes(id)
        ? -1
        : ['unready', 'ending', 'ready', undefined, 'over'].indexOf(spans.at(-1)?.state);
  const changed = ({ spans }: Row) => spans.at(-1)?.at ?? 0;
  rows.sort((a, b) => rank(a) - rank(b) || changed(b) - changed(a));
  return {
    ...headOf(owner),
    edition,
    deletedAt,
    tally: tallyOf(pods.map(statusOf)),
    count: rows.length,
    rows: rows.slice(0, MOST.rows),
  };
}

/** `Running` alone would pass for good news. */
function statusOf(pod: Pod): string {
  const { gist } = headOf(pod);
  return gist === 'Running' && !isReady(pod) ? 'unready' : gist;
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
