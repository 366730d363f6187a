import type { Note, SimEvent } from '../../../kernel/types';
import { type ApiRequest, type ApiResponse, type ApiWatch, keyOf } from '../../../kube/api';
import { isLeading } from '../../../kube/client/leaderElection';
import type { KubeList, KubeObject, Node, Pod } from '../../../kube/types';
import type { Moment } from '../../contract';
import { isRunning } from '../../kubelet/sim/containerd';
import type { KubeletState } from '../../kubelet/types';
import { runIndex } from '../../noted';
import { controllerOf } from '../sim/machinery/caches';
import { counts, type Memory, readyOf, zoneOf } from '../sim/nodelifecycle';
import { hasEnded, isReady } from '../sim/pods';
import { noExecuteTaints, toleratedFor } from '../sim/tainteviction';
import type { ControllersState } from '../types';

/**
 * What the heartbeat strip draws: nodes and their pods as the controller-manager has heard of them, which need not be
 * how they are. Times are seconds of the run.
 */
export interface VigilView {
  readonly kind: 'heartbeats';
  /** The picture begins here. */
  readonly since: number;
  /** The copy that leads; '' = none does. */
  readonly manager: string;
  /** Those of the two controllers that it does not run. */
  readonly off: readonly string[];
  /** --node-monitor-period. */
  readonly period: number;
  readonly zones: readonly ZoneStrip[];
  /** Nodes that are left out, and how many of them are not ready. */
  readonly more: readonly [number, number];
}

export interface ZoneStrip {
  readonly name: string;
  /** Of the nodes that count for its state. */
  readonly ready: number;
  readonly size: number;
  /** '' = no round has judged it. */
  readonly state: string;
  readonly rate: number;
  /** Why pods are not evicted at the usual pace. */
  readonly hold: '' | 'allDown' | 'small' | 'slow' | 'noRate' | 'turns';
  readonly nodes: readonly NodeStrip[];
}

export interface NodeStrip {
  readonly name: string;
  readonly beats: readonly number[];
  /** Its last sign of life, if the next is overdue. */
  readonly silentSince: number | null;
  readonly course: readonly Stretch<'grace' | 'Unknown' | 'False' | 'deleted'>[];
  /** Each state is its taints as kubectl writes them; those that evict come first. */
  readonly taints: readonly Stretch[];
  readonly pods: readonly (PodStrip & { readonly heir: PodStrip | null })[];
  readonly morePods: number;
}

export interface PodStrip {
  readonly uid: string;
  readonly key: string;
  readonly node: string;
  /** The kind of its controller; '' = it has none. */
  readonly owner: string;
  readonly course: readonly Stretch<PodState>[];
  /** Whatever the API server says, a container of it runs. */
  readonly runs?: boolean;
}
type PodState = 'ready' | 'unready' | 'toleration' | 'forEver' | 'ghost';

export interface Stretch<State extends string = string> {
  readonly state: State;
  readonly from: number;
  /** null = it goes on. */
  readonly to: number | null;
  /** Of a wait: the seconds that it was to last. */
  readonly allowed?: number;
}

const SECOND = 1_000_000;
/** A kubelet renews its Lease after 10 s and up to 4 % more. */
const OVERDUE = 12;
const REMEMBERED = 900;
const MOST = { nodes: 12, pods: 3, podsOfChosen: 30 };
const LIFECYCLE = 'node-lifecycle-controller';

/** The `chosen` node is among those that are drawn, and with its pods, however well it is. */
export function vigilAt(moment: Moment, chosen = ''): VigilView {
  const { world, history, step } = moment;
  const now = moment.at / SECOND;
  const heard = heardIn(history);
  const leader = [...world.entities]
    .flatMap(([id, { state }]) =>
      id.startsWith('controllers/') ? (state as ControllersState) : [],
    )
    .find((one) => one.status === 'running' && isLeading(one));
  const watch = { heard, step, now, leader, world };
  const all = [...heard.nodes.values()].flatMap((record) => surveyed(watch, record) ?? []);
  const rank = ({ name, node, trouble }: Surveyed) =>
    name === chosen ? 0 : !isReady(node) ? 1 : trouble < Infinity ? 2 : 3;
  const ranked = all.toSorted((a, b) => rank(a) - rank(b) || byName(a, b));
  const [drawn, rest] = [ranked.slice(0, MOST.nodes).sort(byName), ranked.slice(MOST.nodes)];
  const first = Math.min(now - 45, ...drawn.map(({ trouble }) => trouble - 15));
  const since = 60 * Math.floor(Math.max(0, now - REMEMBERED, first) / 60);
  const living = all.filter(({ isGone }) => !isGone).map(({ node }) => node);
  return {
    kind: 'heartbeats',
    since,
    manager: leader?.name ?? '',
    off: [LIFECYCLE, 'taint-eviction-controller'].filter((one) => !leader?.controllers[one]),
    period: (leader?.flags['node-monitor-period'] ?? 0) / SECOND,
    zones: [...new Set([...drawn.map(({ node }) => node), ...living].map(zoneOf))]
      .slice(0, MOST.nodes)
      .sort()
      .map((name) => ({
        ...zoneAt(watch, name, living),
        nodes: drawn
          .filter(({ node }) => zoneOf(node) === name)
          .map((one) => stripOf(watch, one, since, one.name === chosen)),
      })),
    more: [rest.length, rest.filter(({ node }) => !isReady(node)).length],
  };
}

interface Watch {
  readonly world: Moment['world'];
  readonly heard: Heard;
  readonly step: number;
  readonly now: number;
  readonly leader: ControllersState | undefined;
}

function memoryOf({ leader }: Watch) {
  return leader?.controllers[LIFECYCLE]?.memory as Memory | undefined;
}

function byName({ name: a }: { name: string }, { name: b }: { name: string }): number {
  return a.length - b.length || (a < b ? -1 : 1);
}

function zoneAt(watch: Watch, name: string, nodes: readonly Node[]): Omit<ZoneStrip, 'nodes'> {
  const { state = '', rate = 0 } = memoryOf(watch)?.zones.get(name) ?? {};
  const own = nodes.filter((node) => zoneOf(node) === name && counts(node));
  const waits = own.some((node) => !isReady(node) && noExecuteTaints(node).length === 0);
  function hold(): ZoneStrip['hold'] {
    const flags = watch.leader?.flags;
    if (state === '' || !waits || !flags) return '';
    if (state === 'FullDisruption' && rate < flags['node-eviction-rate']) return 'allDown';
    if (rate > 0) return state === 'PartialDisruption' ? 'slow' : 'turns';
    const isSmall = own.length <= flags['large-cluster-size-threshold'];
    return state === 'PartialDisruption' && isSmall ? 'small' : 'noRate';
  }
  return { name, state, rate, hold: hold(), size: own.length, ready: own.filter(isReady).length };
}

type Surveyed = NonNullable<ReturnType<typeof surveyed>>;

/** null = it has not come yet, or has gone long ago. */
function surveyed(watch: Watch, record: NodeRecord) {
  const { step, now, leader } = watch;
  const versions = before(step, record.versions);
  const last = versions.at(-1);
  if (last === undefined || (last.isGone && last.at < now - REMEMBERED)) return null;
  const { object: node, isGone } = last;
  const { name } = node.metadata;
  const beat = record.beats.findLast(({ id }) => id < step)?.at ?? versions[0]?.at ?? 0;
  const silentSince = now > beat + OVERDUE ? beat : null;
  const graces = before(step, record.graces).map(({ grace }) => grace);
  const [health, ready] = [memoryOf(watch)?.health.get(name), readyOf(node)?.status];
  if (leader && health && silentSince !== null && ready !== 'Unknown' && !isGone) {
    const allowed = leader.flags[`node-${ready ? 'monitor' : 'startup'}-grace-period`] / SECOND;
    const from = health.at / SECOND;
    if (graces.at(-1)?.from !== from) graces.push({ state: 'grace', from, to: null, allowed });
  }
  // That a node begins not ready, and tainted for it, is no news once it is over.
  const start = versions.findIndex(({ object }) => isReady(object) && taintsOf(object) === '');
  const grown = versions.slice(Math.max(0, start));
  const states = stretches(grown, ({ object, isGone }) => {
    const { status = 'True' } = readyOf(object) ?? {};
    return isGone ? 'deleted' : status === 'True' ? '' : status;
  });
  const course = [...graces, ...states];
  const taints = stretches(grown, ({ object, isGone }) => (isGone ? '' : taintsOf(object)));
  const recent = [...course, ...taints].filter(({ to }) => (to ?? now) > now - REMEMBERED);
  const trouble = Math.min(silentSince ?? Infinity, ...recent.map(({ from }) => from));
  return { name, node, isGone, record, silentSince, course, taints, trouble };
}

function taintsOf(node: Node): string {
  const closing = (node.spec?.taints ?? []).filter(
    ({ key, effect }) => effect === 'NoSchedule' && /\/(unreachable|not-ready|shutdown)$/.test(key),
  );
  return [...noExecuteTaints(node), ...closing].map((one) => `${one.key}:${one.effect}`).join(' ');
}

function stripOf(watch: Watch, one: Surveyed, since: number, isChosen: boolean): NodeStrip {
  const { heard, step, now } = watch;
  const { name, silentSince, trouble } = one;
  const isInView = ({ to }: Stretch) => (to ?? now) >= since;
  const from = isChosen ? since : Math.max(since, trouble);
  const pods = [...(heard.onNode.get(name) ?? [])]
    .flatMap((record) => {
      const pod = podOf(step, record, one);
      if (pod?.node !== name || !pod.course.some(({ to }) => (to ?? now) >= from)) return [];
      return {
        ...pod,
        runs: runsOn(watch, name, pod.uid),
        heir: record.heir ? podOf(step, record.heir) : null,
      };
    })
    .sort((a, b) => LAST.indexOf(a.owner) - LAST.indexOf(b.owner));
  const most = isChosen ? MOST.podsOfChosen : MOST.pods;
  return {
    name,
    silentSince,
    beats: before(step, one.record.beats).flatMap(({ at }) => (at < since ? [] : at)),
    course: one.course.filter(isInView),
    taints: one.taints.filter(isInView),
    pods: pods.slice(0, most),
    morePods: Math.max(0, pods.length - most),
  };
}

function runsOn({ world, now }: Watch, node: string, uid: string): boolean {
  const { machine } = (world.entities.get(`kubelet/${node}`)?.state ?? {}) as Partial<KubeletState>;
  const containers = machine?.offSince === null ? (machine.pods.get(uid)?.containers ?? []) : [];
  return containers.some((one) => isRunning(one, now * SECOND));
}

/** The usual fate is told before the exceptions. */
const LAST = ['StatefulSet', 'DaemonSet', 'Node'];

function podOf(step: number, record: PodRecord, on?: Surveyed): PodStrip | null {
  const versions = before(step, record.versions);
  const last = versions.at(-1);
  if (last === undefined) return null;
  const pod = last.object;
  const course = stretches<Pod, PodState>(versions, ({ object, isGone, allowed }) => {
    if (isGone || hasEnded(object)) return '';
    if (object.metadata.deletionTimestamp !== undefined) return 'ghost';
    return allowed !== undefined ? 'toleration' : isReady(object) ? 'ready' : 'unready';
  });
  const [open, taint] = [course.at(-1), on?.taints.at(-1)];
  if (on && open?.to === null && open.state.endsWith('ready') && taint?.to === null)
    if (taint.state.includes('NoExecute') && toleratedFor(pod, on.node) === Infinity) {
      const from = Math.max(open.from, taint.from);
      course.splice(-1, 1, { ...open, to: from }, { state: 'forEver', from, to: null });
    }
  const owner = controllerOf(pod)?.kind ?? '';
  return { uid: pod.metadata.uid, key: keyOf(pod), node: pod.spec.nodeName ?? '', owner, course };
}

/** '' = there is nothing to draw. */
function stretches<O, State extends string>(
  versions: readonly Version<O>[],
  stateOf: (version: Version<O>) => State | '',
): Stretch<State>[] {
  const turns = versions
    .map((one) => ({ ...one, state: stateOf(one) }))
    .filter(({ state }, i, all) => state !== all[i - 1]?.state);
  return turns.flatMap(({ state, at, allowed }, i) =>
    state === ''
      ? []
      : {
          state,
          from: at,
          to: turns[i + 1]?.at ?? null,
          ...(state === 'toleration' && allowed !== undefined && { allowed }),
        },
  );
}

function before<T extends When>(step: number, all: readonly T[]): T[] {
  return all.filter(({ id }) => id < step);
}

/** An event, and its second. */
interface When {
  readonly id: number;
  readonly at: number;
}
interface Version<O> extends When {
  readonly object: O;
  readonly isGone: boolean;
  /** The seconds of the eviction that is planned for it. */
  readonly allowed?: number | undefined;
}
interface NodeRecord {
  readonly versions: Version<Node>[];
  readonly beats: When[];
  readonly graces: (When & { readonly grace: Stretch<'grace'> })[];
}
interface PodRecord {
  readonly versions: Version<Pod>[];
  heir?: PodRecord;
}

/** The controllers keep no past, so it is gathered from what has reached them. */
class Heard {
  readonly nodes = new Map<string, NodeRecord>();
  readonly onNode = new Map<string, Set<PodRecord>>();
  /** The newest of each key. */
  private readonly pods = new Map<string, PodRecord>();
  /** Pods that have no successor yet, by whom one would be made for. */
  private readonly vacancies = new Map<string, PodRecord[]>();
  /** Requests for all pods or all nodes. */
  private readonly listings = new Set<string>();
  private readonly deaf = new Set<string>();
  private planner = '';

  add({ id, at, kind, from, to, body, notes }: SimEvent): void {
    if (body.type === 'ApiRequest' && from.startsWith('controllers/')) {
      const request = body as ApiRequest;
      if (/^\/api\/v1\/(pods|nodes)(\?resourceVersion=\d+)?$/.test(request.path))
        this.listings.add(request.id);
    }
    if (kind === 'dropped' || !to.startsWith('controllers/')) return;
    const when = { id, at: at / SECOND };
    const ends =
      ['STOP', 'FLAGS'].includes(body.type) || notes.some(({ reason }) => reason === 'exited');
    if (ends || body.type === 'PAUSE') this.deaf.add(to);
    else if (notes.length > 0 || body.type === 'RESUME') this.deaf.delete(to);
    if (ends && to === this.planner) this.dropPlans(when);
    if (body.type === 'ApiWatch') this.watched(when, body as ApiWatch, !this.deaf.has(to));
    if (body.type === 'ApiResponse' && this.listings.delete((body as ApiResponse).id))
      this.listed(when, (body as ApiResponse).body as Partial<KubeList>);
    for (const note of notes) this.noted(when, to, note);
  }

  private watched(when: When, { events }: ApiWatch, isListening: boolean): void {
    for (const { type, object } of events) {
      if (type === 'BOOKMARK' || type === 'ERROR') continue;
      if (isListening && type !== 'DELETED' && this.isBeat(object))
        this.node(object.metadata.name).beats.push(when);
      this.see(when, object.kind, object, type === 'DELETED');
    }
  }

  private isBeat(object: KubeObject): boolean {
    const { name, namespace } = object.metadata;
    if (object.kind !== 'Node') return object.kind === 'Lease' && namespace === 'kube-node-lease';
    const old = this.node(name).versions.at(-1)?.object ?? null;
    return readyOf(object as Node)?.lastHeartbeatTime !== readyOf(old)?.lastHeartbeatTime;
  }

  /** What a list lacks has gone while nobody watched. */
  private listed(when: When, { kind = '', items }: Partial<KubeList>): void {
    if (items === undefined) return;
    const of = kind.replace('List', '');
    const uids = new Set(items.map(({ metadata }) => metadata.uid));
    for (const { versions } of (of === 'Pod' ? this.pods : this.nodes).values()) {
      const last = versions.at(-1);
      if (last?.isGone === false && !uids.has(last.object.metadata.uid))
        this.see(when, of, last.object, true);
    }
    for (const object of items) this.see(when, of, object, false);
  }

  private see(when: When, kind: string, object: KubeObject, isGone: boolean): void {
    if (kind === 'Pod') this.seePod({ ...when, object: object as Pod, isGone });
    if (kind === 'Node')
      this.node(keyOf(object)).versions.push({ ...when, object: object as Node, isGone });
  }

  /** Kubernetes links no pod to another: the next that its owner makes is taken for the replacement. */
  private seePod(version: Version<Pod>): void {
    const { object: pod } = version;
    const owner = controllerOf(pod);
    const post = `${owner?.uid} ${owner?.kind === 'StatefulSet' ? keyOf(pod) : ''}`;
    let record = this.pods.get(keyOf(pod));
    if (record === undefined || record.versions[0]?.object.metadata.uid !== pod.metadata.uid) {
      record = { versions: [] };
      this.pods.set(keyOf(pod), record);
      const former = this.vacancies.get(post)?.pop();
      if (former) former.heir = record;
    }
    const last = record.versions.at(-1);
    const leaves = (one: Version<Pod>) =>
      one.isGone ||
      !!one.object.metadata.deletionTimestamp ||
      one.object.status?.phase === 'Failed';
    if (owner && owner.kind !== 'DaemonSet' && leaves(version) && !(last && leaves(last)))
      entryOf(this.vacancies, post, []).push(record);
    record.versions.push({ ...version, allowed: last?.allowed });
    if (pod.spec.nodeName) entryOf(this.onNode, pod.spec.nodeName, new Set()).add(record);
  }

  private noted(when: When, manager: string, { reason, data }: Note): void {
    const allowed = Number(data.seconds);
    if (reason === 'nodeSilent') {
      const from = Number(data.since) / SECOND;
      const { graces } = this.node(String(data.node));
      if (graces.at(-1)?.grace.from !== from)
        graces.push({ ...when, grace: { state: 'grace', from, to: from + allowed, allowed } });
    }
    if (reason === 'evictionCancelled' || reason === 'evictionPlanned')
      this.plan(when, String(data.pod));
    if (reason !== 'evictionPlanned') return;
    this.planner = manager;
    this.plan(when, String(data.pod), allowed);
  }

  /** They were in the memory of a process that has ended. */
  private dropPlans(when: When): void {
    for (const key of this.pods.keys()) this.plan(when, key);
  }

  private plan(when: When, key: string, allowed?: number): void {
    const versions = this.pods.get(key)?.versions ?? [];
    const last = versions.at(-1);
    if (last && last.allowed !== allowed) versions.push({ ...last, ...when, allowed });
  }

  private node(name: string): NodeRecord {
    return entryOf(this.nodes, name, { versions: [], beats: [], graces: [] });
  }
}

function entryOf<V>(map: Map<string, V>, key: string, empty: NoInfer<V>): V {
  if (!map.has(key)) map.set(key, empty);
  return map.get(key) ?? empty;
}

const heardIn = runIndex(
  () => new Heard(),
  (heard, event) => heard.add(event),
);
