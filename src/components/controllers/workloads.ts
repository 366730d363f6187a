import type { EventId, Micros, Note } from '../../kernel/types';
import { keyOf } from '../../kube/api';
import { isLeading } from '../../kube/client/leaderElection';
import type { ProcessState } from '../../kube/daemon';
import { limitsOf } from '../../kube/fenceposts';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeObject,
  Lease,
  Pod,
  ReplicaSet,
} from '../../kube/types';
import { changesOf } from '../apiserver/apiChanges';
import { whenSaid } from '../apiserver/inquiries';
import { storedObjects } from '../apiserver/objects';
import { decode } from '../apiserver/sim/etcd';
import type { Moment } from '../contract';
import type { WatchResponseBody } from '../etcd/kv/types';
import { membersIn, newestStore } from '../etcd/members';
import { lastNoted, runIndex } from '../noted';
import {
  AUTOSCALER,
  type Autoscalers,
  type Average,
  type Reckoning,
  type Sample,
} from './autoscaling';
import {
  type Counted,
  countOf,
  familyOf,
  idOf,
  makesPods,
  ordinalsOf,
  plainly,
} from './ownerChain';
import {
  gistOf,
  partitionOf,
  type Scope,
  type Shortfall,
  shortfallOf,
  type Witness,
} from './shortfall';
import { hashOf } from './sim/controllerRevisions';
import { boundsOf } from './sim/daemonset/posts';
import { byTemplate } from './sim/deployment/revisions';
import { available, total, wanted } from './sim/deployment/rollout';
import { controllerOf } from './sim/owning';
import { hasEnded, isActive, isReady } from './sim/pods';
import type { ControllersState } from './types';

/** A workload as a run knows it: since when each object says what it says, and what has become of its pods. */

export interface WhyShort extends Omit<Shortfall, 'witnesses'> {
  readonly id: string;
  /** `0/3`; '' = it counts nothing. */
  readonly gist: string;
  readonly links: readonly Link[];
}
interface Link {
  readonly id: string;
  readonly type: string;
  readonly name: string;
  readonly gist: string;
  /** Verbatim. */
  readonly lines: readonly string[];
  readonly since: Instant | null;
}
interface Instant {
  readonly event: EventId;
  readonly at: Micros;
}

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

interface Version extends Instant {
  /** null = it has gone. */
  readonly object: KubeObject | null;
}

const FOLLOWED =
  /^\/registry\/(pods|deployments|replicasets|controllers|statefulsets|daemonsets|jobs|cronjobs|minions|resourcequotas|persistentvolumeclaims)\//;

/** From what etcd has told the API servers: the store itself forgets with each compaction. */
const pastOf = runIndex(
  () => ({
    /** What was heard last under each key, since several servers hear the same. */
    last: new Map<string, { readonly mod: number; readonly id: string }>(),
    versions: new Map<string, Version[]>(),
    /** Ids of what each uid has ever controlled. */
    children: new Map<string, Set<string>>(),
    /** What has started or ended a manager's work. */
    turns: [] as (Instant & { readonly of: string })[],
  }),
  ({ last, versions, children, turns }, { id: event, at, kind, to, body, notes }) => {
    if (
      to.startsWith('controllers/') &&
      (kind === 'action' ||
        notes.some(({ reason }) => reason === 'elected' || reason === 'leaseLost'))
    )
      turns.push({ of: to, event, at });
    if (body.type !== 'Watch' || !to.startsWith('apiserver/')) return;
    for (const { kv } of (body as WatchResponseBody).events) {
      const before = last.get(kv.key);
      if (!FOLLOWED.test(kv.key) || kv.mod <= (before?.mod ?? 0)) continue;
      const object = kv.version === 0 ? null : decode(kv);
      const id = object === null ? (before?.id ?? '') : idOf(object);
      last.set(kv.key, { mod: kv.mod, id });
      if (!versions.has(id)) versions.set(id, []);
      versions.get(id)?.push({ event, at, object });
      const owner = object && controllerOf(object);
      if (owner) children.set(owner.uid, (children.get(owner.uid) ?? new Set<string>()).add(id));
    }
  },
);

interface Run extends Scope {
  readonly moment: Moment;
  readonly managers: readonly ControllersState[];
  readonly leader: ControllersState | undefined;
  versionsOf(id: string): Version[];
}

export function runAt(moment: Moment): Run {
  const { world, history, step, at } = moment;
  const family = familyOf(storedObjects(newestStore(membersIn(world))));
  const managers = [...world.entities]
    .filter(([id]) => id.startsWith('controllers/'))
    .map(([, { state }]) => state as ControllersState);
  const leader = managers.find((one) => one.status === 'running' && isLeading(one));
  return {
    ...family,
    moment,
    managers,
    leader,
    now: at,
    epoch: history.watched.cluster.kube?.epoch ?? 0,
    isTended: (node) =>
      (world.entities.get(`kubelet/${node}`)?.state as ProcessState | undefined)?.status ===
      'running',
    workOn(object) {
      const [controller, key] = [`${object.kind.toLowerCase()}-controller`, keyOf(object)];
      const own = leader?.controllers[controller];
      const isOwn = ({ reason, data }: Note) =>
        reason === 'synced' && data.controller === controller && data.key === key;
      const synced = lastNoted(history, step, 'synced', leader?.name ?? '', isOwn);
      return {
        controller,
        absence: leader === undefined ? 'noLeader' : own === undefined ? 'switchedOff' : null,
        error: String(
          (synced !== null && history.event(synced)?.notes.findLast(isOwn)?.data.error) || '',
        ),
        retryAt: own?.queue.delayed.find((one) => one.key === key)?.at ?? null,
      };
    },
    versionsOf(id) {
      const heard =
        pastOf(history)
          .versions.get(id)
          ?.filter(({ event }) => event < step) ?? [];
      const object = family.get(id) ?? null;
      // The newest may still be on its way to the servers.
      const isHeard =
        heard.at(-1)?.object?.metadata.resourceVersion === object?.metadata.resourceVersion;
      return isHeard ? heard : [...heard, { event: step - 1, at, object }];
    },
  };
}

export function whyShort(moment: Moment, { id }: { readonly id: string }): WhyShort | null {
  const run = runAt(moment);
  const owner = run.get(id);
  return owner !== undefined && makesPods(owner) ? whyOf(run, owner) : null;
}

function whyOf(run: Run, owner: KubeObject): WhyShort {
  const { witnesses, ...why } = shortfallOf(run, owner);
  const links = witnesses.map((one) => linkOf(run, one));
  if (why.cause === 'noLeader') {
    const { holderIdentity, renewTime } =
      run.get<Lease>('lease/kube-system/kube-controller-manager')?.spec ?? {};
    const lease = [`holderIdentity: ${holderIdentity}`, `renewTime: ${renewTime}`];
    links.push(
      ...run.managers.map((one) =>
        managerLink(run, one, holderIdentity?.startsWith(`${one.name}_`) ? lease : []),
      ),
    );
  }
  if (why.cause === 'switchedOff' && run.leader)
    links.push(managerLink(run, run.leader, [`--controllers=${run.leader.line.controllers}`]));
  return { ...why, id: idOf(owner), gist: gistOf(owner), links };
}

function headOf(object: KubeObject) {
  return { id: idOf(object), type: object.kind, name: object.metadata.name, gist: gistOf(object) };
}

function linkOf(run: Run, { object, says, event: said }: Witness): Link {
  const { history, step } = run.moment;
  const read = (one: KubeObject) => says(one as never); // a version of the same object
  const versions = run.versionsOf(idOf(object));
  const news = (one: KubeObject | null) => one && `${one.metadata.uid} ${read(one) || gistOf(one)}`;
  const heard =
    versions[versions.findLastIndex((one) => news(one.object) !== news(object)) + 1]?.event ??
    step - 1;
  const event =
    (said && whenSaid(run.moment, said, run.epoch).event) ??
    changesOf(history, step, idOf(object)).findLast(({ asked }) => asked < heard)?.answered ??
    heard;
  // A kubelet repeats its Event in the container's state.
  const isRepeated = said !== undefined && read(object).startsWith('ErrImagePull');
  return {
    ...headOf(object),
    lines: [isRepeated ? '' : read(object), said ? `${said.reason}: ${plainly(said)}` : ''].filter(
      Boolean,
    ),
    since: { event, at: history.event(event)?.at ?? 0 },
  };
}

function managerLink(
  { moment: { history, step } }: Run,
  { name, status, failure }: ControllersState,
  lines: readonly string[],
): Link {
  const id = `controllers/${name}`;
  const since =
    pastOf(history).turns.findLast(({ of, event }) => of === id && event < step) ?? null;
  return {
    id,
    type: 'kube-controller-manager',
    name,
    gist: status,
    lines: failure ? [failure.why] : lines,
    since,
  };
}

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
    tally: tallyOf(pods.map(gistOf)),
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
