import type { EventId, Micros, Note } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { isLeading } from '../../../kube/client/leaderElection';
import type { ProcessState } from '../../../kube/daemon';
import { compareQuantities, sumOf } from '../../../kube/quantity';
import { isInScope, namesAbout, type ResourceQuota, usageOf } from '../../../kube/quotas';
import { timestamp } from '../../../kube/time';
import type { Deployment, KubeObject, Lease, Node, Pod, ReplicaSet } from '../../../kube/types';
import { changesOf } from '../../apiserver/apiChanges';
import { whenSaid } from '../../apiserver/inquiries';
import { storedObjects } from '../../apiserver/objects';
import { decode } from '../../apiserver/sim/etcd';
import type { Moment } from '../../contract';
import type { WatchResponseBody } from '../../etcd/kv/types';
import { membersIn, newestStore } from '../../etcd/members';
import { lastNoted, runIndex } from '../../noted';
import { byTemplate } from '../sim/deployment/revisions';
import { controllerOf } from '../sim/machinery/caches';
import { hasEnded, isReady } from '../sim/machinery/pods';
import { controllersIn } from '../sim/manager';
import type { ControllersState } from '../types';
import { type Counted, countOf, familyOf, idOf, makesPods, plainly } from './ownerChain';
import { gistOf, type Scope, type Shortfall, shortfallOf, type Witness } from './shortfall';

/** A workload as a run knows it: since when each object says what it says, and what has become of its pods. */

export interface WhyShort extends Omit<Shortfall, 'witnesses'> {
  readonly id: string;
  /** `0/3`; '' = it counts nothing. */
  readonly gist: string;
  /** What there is to wonder about: during an update all may be ready, and few up to date. */
  readonly question: 'count' | 'update' | 'wait' | 'state';
  readonly links: readonly Link[];
}
export interface Link {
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

export interface Version extends Instant {
  /** null = it has gone. */
  readonly object: KubeObject | null;
}

const FOLLOWED =
  /^\/registry\/(pods|deployments|replicasets|controllers|statefulsets|daemonsets|jobs|cronjobs|horizontalpodautoscalers|minions|resourcequotas|persistentvolumeclaims|volumeattachments)\//;

/** From what etcd has told the API servers: the store itself forgets with each compaction. */
export const pastOf = runIndex(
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

/** Changes closer than this are one: a pod gets ready, its owner counts it and makes the next. */
export const AT_ONCE = 300_000;

/** When its counts have changed and settled, in all that is computed; of every workload where `id` is ''. */
export function workloadTurns({ history }: Moment, { id }: { readonly id: string }): Micros[] {
  const { versions, children } = pastOf(history, true);
  const family =
    id === ''
      ? new Set([...children.values()].flatMap((ids) => [...ids]))
      : descendantsOf(history, id);
  const times: Micros[] = [];
  for (const member of family) {
    let before = '';
    for (const { at, object } of versions.get(member) ?? []) {
      const now = object === null ? '' : countedAs(object);
      if (now === before) continue;
      before = now;
      times.push(at);
    }
  }
  return times
    .sort((a, b) => a - b)
    .filter((at, i) => (times[i + 1] ?? Infinity) - at > AT_ONCE)
    .map((at) => at + AT_ONCE);
}

/** Ids of a workload and of all that it has ever controlled, down to the pods. */
export function descendantsOf(history: Moment['history'], id: string): Set<string> {
  const { versions, children } = pastOf(history);
  const family = new Set([id]);
  for (const member of family)
    for (const uid of new Set(versions.get(member)?.map(({ object }) => object?.metadata.uid)))
      for (const child of children.get(uid ?? '') ?? []) family.add(child);
  return family;
}

function countedAs(object: KubeObject): string {
  if (object.kind !== 'Pod') return `has ${gistOf(object)}`;
  if (object.metadata.deletionTimestamp || hasEnded(object as Pod)) return '';
  return isReady(object as Pod) ? 'ready' : 'unready';
}

export interface Run extends Scope {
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
  function noted(reason: string, isMeant: (data: Note['data']) => boolean) {
    const isOwn = (note: Note) => note.reason === reason && isMeant(note.data);
    const id = lastNoted(history, step, reason, leader?.name ?? '', isOwn);
    const event = id === null ? undefined : history.event(id);
    return event && { at: event.at, data: event.notes.findLast(isOwn)?.data ?? {} };
  }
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
    backOffOf(job) {
      const decided = noted('jobBackOff', (data) => data.job === keyOf(job));
      return decided ? decided.at + Number(decided.data.wait) : 0;
    },
    workOn(object) {
      const [controller, key] = [`${object.kind.toLowerCase()}-controller`, keyOf(object)];
      const own = leader?.controllers[controller];
      const synced = noted('synced', (data) => data.controller === controller && data.key === key);
      return {
        controller,
        absence: leader === undefined ? 'noLeader' : own === undefined ? 'switchedOff' : null,
        error: String(synced?.data.error ?? ''),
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

export function whyOf(run: Run, owner: KubeObject): WhyShort {
  const { witnesses, ...why } = unhelped(run, shortfallOf(run, owner));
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
  return {
    ...why,
    id: idOf(owner),
    gist: gistOf(owner),
    question: questionOf(run, owner, why.cause),
    links,
  };
}

/** The leader could run it, and does not. */
export function isLeftOut({ leader, moment }: Run, controller: string): boolean {
  return (
    leader !== undefined &&
    !(controller in leader.controllers) &&
    controllersIn(moment.history.watched).some(({ name }) => name === controller)
  );
}

/** A workload waits for other controllers than its own, too: one of these that is switched off is the deeper cause. */
function unhelped(run: Run, why: Shortfall): Shortfall {
  const [controller, kind, name = ''] = helperOf(run, why) ?? [];
  return controller !== undefined && isLeftOut(run, controller)
    ? { ...why, cause: 'switchedOff', values: { ...why.values, controller, kind: `${kind}`, name } }
    : why;
}

/** Whose turn it is, and with what. */
function helperOf(run: Run, { cause, values, witnesses }: Shortfall) {
  const { object, event, says } = witnesses.at(-1) as Witness; // every cause has one
  const words = `${event?.message} ${says(object as never)}`;
  const owner = witnesses[0]?.object ?? object;
  const [by, claim] = [String(values.by), 'PersistentVolumeClaim'];
  switch (cause) {
    case 'claimUnbound':
      return ['persistentvolume-binder-controller', claim, by];
    case 'claimMissing':
      return words.includes('ephemeral') ? ['ephemeral-volume-controller', claim, by] : null;
    case 'attaching':
    case 'diskHeld':
      return ['persistentvolume-attach-detach-controller', claim, by];
    case 'quota':
      return isOvercharged(run, object) ? ['resourcequota-controller', 'ResourceQuota', by] : null;
    case 'refused':
      return words.includes('serviceaccount "default" not found')
        ? ['serviceaccount-controller', 'ServiceAccount', 'default']
        : null;
    case 'deleted':
      return /foregroundDeletion|orphan/.test(`${owner.metadata.finalizers}`)
        ? ['garbage-collector-controller', owner.kind, owner.metadata.name]
        : null;
    case 'unconfirmed':
      return run.get(`node/${values.node}`) === undefined
        ? ['pod-garbage-collector-controller', 'Pod', `${values.name}`]
        : null;
    case 'nodeSilent': {
      const node = run.get<Node>(`node/${values.node}`);
      if (node === undefined) return ['pod-garbage-collector-controller', 'Pod', `${values.name}`];
      return node.spec?.taints?.some(({ effect }) => effect === 'NoExecute')
        ? ['taint-eviction-controller', 'Pod', `${values.name}`]
        : ['node-lifecycle-controller', 'Node', node.metadata.name];
    }
    default:
      return null;
  }
}

/** It still counts pods that have gone. One that is really full would refuse all the same. */
function isOvercharged({ objects, epoch, now }: Run, object: KubeObject): boolean {
  if (object.kind !== 'ResourceQuota') return false;
  const quota = object as ResourceQuota;
  const usages = objects
    .filter(
      ({ kind, metadata }) => kind === 'Pod' && metadata.namespace === quota.metadata.namespace,
    )
    .filter((pod) => isInScope(quota, pod))
    .map((pod) => usageOf('pods', pod, timestamp(epoch, now)));
  return namesAbout('pods', quota.spec.hard).some((name) => {
    const real = usages.reduce((sum, usage) => sumOf(sum, usage[name] ?? '0'), '0');
    return compareQuantities(quota.status?.used?.[name] ?? '0', real) > 0;
  });
}

function questionOf(run: Run, owner: Counted, cause: Shortfall['cause']): WhyShort['question'] {
  if (cause === 'whole' || cause === 'complete') return 'state';
  if (owner.kind === 'CronJob' || cause === 'deleted') return 'wait';
  const { have, wanted } = countOf(owner);
  if (have < wanted || cause === 'noNodes') return 'count';
  if (isUpdating(run, owner)) return 'update';
  return have > wanted ? 'count' : 'wait';
}

function isUpdating(run: Run, owner: Counted): boolean {
  const { kind, status = {} } = owner;
  if (kind === 'Deployment')
    return byTemplate(
      owner as Deployment,
      run.childrenOf<ReplicaSet>(owner, 'ReplicaSet'),
    ).old.some((set) => set.spec.replicas > 0);
  if (kind === 'DaemonSet') return (status.updatedNumberScheduled ?? 0) < countOf(owner).wanted;
  return status.updateRevision !== status.currentRevision;
}

export function headOf(object: KubeObject) {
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
