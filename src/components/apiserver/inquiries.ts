import type { EntityId, EventId } from '../../kernel/types';
import type { ApiRequest } from '../../kube/api';
import { selects } from '../../kube/labelSelectors';
import { sinceStart } from '../../kube/time';
import type { Condition, KubeEvent, KubeObject, Pod, PodDisruptionBudget } from '../../kube/types';
import type { Answers, ClusterWorld, Moment, Past } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { newest } from '../etcd/mvcc/keys';
import { type Explanation, explanation, type Reason as ReasonOf, short } from '../explanation';
import { isRunning } from '../kubelet/sim/containerd';
import type { KubeletState } from '../kubelet/types';
import { labelOfRequest } from '../kubeTalk';
import { lastNoted } from '../noted';
import { type Change, changesOf, decisionOf } from './apiChanges';
import { castOf, gateOf } from './gateScenery';
import { KINDS } from './kinds';
import { type Definition, definedBy, definitionKind } from './kinds/definitionKind';
import type { Kind } from './kinds/kind';
import { storedObjects } from './objects';
import { type PipelineAsk, pipelineOf } from './passages';
import { decode } from './sim/etcd';
import { withOwners } from './sim/fields/managers';
import { agesAt } from './sim/table';
import type { AuditEvent } from './types';

/** Who has made an object, and who ends it. */
type Sentence =
  | 'objectMade'
  | 'objectEnds'
  | 'objectHeld'
  | 'objectEmptied'
  | 'objectUnconfirmed'
  | 'objectGone';
type ReasonCode = 'wantedIt' | 'endsIt' | 'terminating' | 'terminated' | 'forgotten';
type Why = Explanation<Sentence, ReasonCode>;
type Reason = ReasonOf<ReasonCode>;

/** An object as one looks it up. */
export interface ObjectAnswer {
  /** As its view is called. */
  readonly id: string;
  /** As it lies in etcd, but for `managedFields`, which kubectl hides too; null = it is not there. */
  readonly object: KubeObject | null;
  /** Its line of `kubectl get -o wide`, by the names of the columns. */
  readonly facts: readonly { readonly name: string; readonly value: string }[];
  readonly conditions: readonly Condition[];
  /** The newest last. */
  readonly events: readonly SaidEvent[];
  /** Of a budget: others that select one of its pods. Of a pod: other nodes on which one of its name runs. */
  readonly rivals: readonly string[];
}

/** An Event of the API: what a component has said about an object. */
export interface SaidEvent extends Pick<KubeEvent, 'type' | 'reason' | 'message'> {
  readonly name: string;
  readonly count: number;
  /** When it was said first, and the event of the run in which it was; null = none is known. */
  readonly at: number;
  readonly event: EventId | null;
}

export const answers = {
  kinds: ['apiserver'],
  questions: {
    /** An object with what was said about it; null = there are no such objects. */
    kubeObject: objectAnswer,
    /** What an API server has answered last, the newest first; leases are renewed all the time and left out. */
    apiAnswers: lastAnswers,
    /** Requests stage by stage, and who could send another one. */
    pipeline: (moment: Moment, ask: PipelineAsk) => ({
      ...pipelineOf(moment, ask),
      cast: castOf(moment),
      among: ask.among,
      search: ask.search,
    }),
    /** The last lines of its audit log that have `word` in them, the newest first. */
    auditLog,
  },
  /** `made/pod/default/web`: why it is there. `ended/pod/default/web`: why it goes, or is gone. */
  explain(moment, selection) {
    const [, about, id = ''] = /^(made|ended)\/(.+)$/.exec(selection) ?? [];
    if (about === undefined) return null;
    return about === 'made' ? explainMade(moment, id) : explainEnd(moment, id);
  },
  *scenery(moment, { figure }) {
    const gate = figure === 'gate' ? gateOf(moment) : null;
    if (gate !== null) yield ['gate', gate];
  },
} satisfies Answers;

function objectAnswer(moment: Moment, { id }: { readonly id: string }): ObjectAnswer | null {
  const { world, at, history } = moment;
  const { kube } = history.watched.cluster;
  const [, group, resource, place] = /^custom\/([^/]+)\/([^/]+)\/(.*)$/.exec(id) ?? [];
  const kind = place === undefined ? kindOfId(id) : customKindIn(world, `${resource}.${group}`);
  const plain = place === undefined ? id : `${resource}/${place}`;
  if (kube === null || kind === null) return null;
  const object = storedIn(world, kind, plain);
  const since = agesAt({ now: at, state: kube });
  const columns = object === null ? [] : kind.columns.filter(({ name }) => name !== 'Name');
  return {
    id,
    object: object && withOwners(object, [], null),
    facts: columns.map(({ name, cell }) => ({
      name,
      value: String(cell(object as KubeObject, since) ?? ''), // without it there are no columns
    })),
    // The status of a custom object may have any shape.
    conditions: kind.custom ? [] : conditionsOf(object),
    events: eventsAbout(moment, kind, plain, kube.epoch),
    rivals: object === null || kind.custom ? [] : rivalsOf(moment, object),
  };
}

function rivalsOf({ world, at }: Moment, { kind, metadata, ...rest }: KubeObject): string[] {
  if (kind === 'Pod')
    return [...world.entities].flatMap(([id, { state }]) => {
      const { machine } = (id.startsWith('kubelet/') ? state : {}) as Partial<KubeletState>;
      const hasTwin = [...(machine?.offSince === null ? machine.pods : [])].some(
        ([uid, { name, namespace, containers }]) =>
          uid !== metadata.uid &&
          name === metadata.name &&
          namespace === metadata.namespace &&
          containers.some((one) => isRunning(one, at)),
      );
      return hasTwin ? short(id) : [];
    });
  if (kind !== 'PodDisruptionBudget') return [];
  const near = storedObjects(newestStore(membersIn(world))).filter(
    (one) => one.metadata.namespace === metadata.namespace && one.metadata.uid !== metadata.uid,
  );
  const takes = (budget: object, pod: KubeObject) =>
    selects((budget as PodDisruptionBudget).spec.selector, pod.metadata.labels);
  const pods = near.filter((one) => one.kind === 'Pod' && takes(rest, one));
  return near
    .filter((one) => one.kind === kind && pods.some((pod) => takes(one, pod)))
    .map((one) => one.metadata.name);
}

/** An answer of an API server. */
export interface ApiAnswer {
  readonly event: EventId;
  readonly at: number;
  readonly client: EntityId;
  /** `POST /api/v1/namespaces/default/pods`. */
  readonly label: string;
  readonly code: number;
}

/** As many as one looks at. */
const ANSWERS = 8;

function lastAnswers({ history, step }: Moment, { id }: { readonly id: string }): ApiAnswer[] {
  const found: ApiAnswer[] = [];
  for (let event = step - 1; event >= 0 && found.length < ANSWERS; event -= 1) {
    const { to, at, notes } = history.event(event) ?? { to: '', at: 0, notes: [] };
    if (to !== id) continue;
    for (const { reason, data } of notes) {
      if (reason !== 'replied') continue;
      const { request, method, path, code } = data as unknown as Replied; // the server notes no other
      if (path.includes('/leases')) continue;
      const client = request.slice(0, request.indexOf('#'));
      found.push({ event, at, client, label: labelOfRequest({ method, path }), code });
    }
  }
  return found;
}
interface Replied extends Pick<ApiRequest, 'method' | 'path'> {
  readonly request: string;
  readonly code: number;
}

function customKindIn(world: ClusterWorld, name: string): Kind | null {
  const definition = storedIn(world, definitionKind, `crd/${name}`) as Definition | null;
  return definedBy(definition ?? undefined)[0] ?? null;
}

function auditLog(
  { history, step }: Moment,
  { id, word }: { readonly id: string; readonly word: string },
) {
  const found: { readonly at: number; readonly line: AuditEvent }[] = [];
  for (let event = step - 1; event >= 0 && found.length < ANSWERS; event -= 1) {
    const { to, at, notes } = history.event(event) ?? { to: '', at: 0, notes: [] };
    if (to !== id) continue;
    for (const { reason, data } of notes.toReversed())
      if (reason === 'audited' && JSON.stringify(data).includes(word))
        found.push({ at, line: data as AuditEvent });
  }
  return found.slice(0, ANSWERS);
}

function kindOfId(id: string): Kind | null {
  const singular = id.slice(0, id.indexOf('/'));
  return KINDS.find((one) => one.singular === singular) ?? null;
}

/** What lies under its key, which ends as its id does. */
function storedIn(world: ClusterWorld, { prefix }: Kind, id: string): KubeObject | null {
  const store = newestStore(membersIn(world));
  const stored = store === null ? null : newest(store, prefix + short(id));
  return stored === null ? null : decode(stored);
}

function conditionsOf(object: KubeObject | null): readonly Condition[] {
  const { status } = (object ?? {}) as {
    readonly status?: { readonly conditions?: readonly Condition[] };
  };
  return status?.conditions ?? [];
}

function eventsAbout(moment: Moment, { kind }: Kind, id: string, epoch: number): SaidEvent[] {
  const [name, namespace] = short(id).split('/').toReversed();
  return storedObjects(newestStore(membersIn(moment.world)))
    .filter((one): one is KubeEvent => one.kind === 'Event')
    .filter(
      ({ involvedObject: about }) =>
        about.kind === kind &&
        about.name === name &&
        (namespace === undefined || about.namespace === namespace),
    )
    .map((said) => {
      const { type, reason, message, count, series, metadata } = said;
      return {
        name: metadata.name,
        type,
        reason,
        message,
        count: series?.count ?? count ?? 1,
        ...whenSaid(moment, said, epoch),
      };
    })
    .sort((a, b) => a.at - b.at);
}

export function whenSaid(moment: Moment, said: KubeEvent, epoch: number) {
  const at = saidAt(said, epoch);
  return { at, event: eventAt(moment, at, said.source?.host) };
}

/** To the microsecond: who makes an Event writes the time into its name, in nanoseconds. */
function saidAt({ eventTime, metadata }: KubeEvent, epoch: number): number {
  if (eventTime != null) return sinceStart(epoch, eventTime);
  const nanos = metadata.name.slice(metadata.name.lastIndexOf('.') + 1);
  // One that was written by hand may have any name.
  if (!/^[0-9a-f]{15,16}$/.test(nanos)) return sinceStart(epoch, metadata.creationTimestamp);
  return Number(BigInt(`0x${nanos}`) / 1000n) - epoch;
}

/** Who writes no Events, or none without its host; each other component may. */
const SILENT = /^(network$|(etcd|client|apiserver|kubectl|kubelet)\/|$)/;

/** What somebody who says such things did at an instant; of the nodes, the one that is named. */
function eventAt({ history, step }: Moment, at: number, host: string | undefined): EventId | null {
  let low = 0;
  let high = step;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((history.event(middle)?.at ?? 0) < at) low = middle + 1;
    else high = middle;
  }
  for (let id = low; id < step && history.event(id)?.at === at; id += 1) {
    const to = history.event(id)?.to ?? '';
    if (host === undefined ? !SILENT.test(to) : to === `kubelet/${host}`) return id;
  }
  return null;
}

function isCreation({ method, part }: Change): boolean {
  return method === 'POST' && part === '';
}

function explainMade({ history, step }: Moment, id: string): Why | null {
  const made = changesOf(history, step, id).findLast(isCreation);
  if (made === undefined) return null;
  const { event, because } = decisionOf(history, made);
  const who = nameOfClient(made.client);
  return explanation('objectMade', { who, what: nameIn(id) }, because, [
    reason(history, 'wantedIt', who, event),
  ]);
}

/** Who wanted it to end, and what has become of that. */
function explainEnd({ history, step, world, at }: Moment, id: string): Why | null {
  const changes = changesOf(history, step, id);
  // Before it, there may have been another one of the same name.
  const own = changes.slice(changes.findLastIndex(isCreation));
  const ends = own.filter(({ method, part }) => method === 'DELETE' && part === '');
  const [first] = ends;
  const last = ends.at(-1);
  const kind = kindOfId(id);
  if (first === undefined || last === undefined || kind === null) return null;
  const { event, because } = decisionOf(history, first);
  const who = nameOfClient(first.client);
  const node = short(own.find(({ client }) => client.startsWith('kubelet/'))?.client ?? '');
  const left = storedIn(world, kind, id);
  const steps = [reason(history, 'endsIt', who, event)];
  for (const state of ['terminating', 'terminated'] as const) {
    const reached = lastNoted(
      history,
      step,
      'podWorker',
      node,
      ({ data }) => `pod/${data.pod}` === id && data.state === state,
    );
    if (reached !== null && reached > event) steps.push(reason(history, state, node, reached));
  }
  if (left === null)
    steps.push(reason(history, 'forgotten', short(answererOf(history, last)), last.answered));
  const values = {
    who,
    what: nameIn(id),
    finalizers: (left?.metadata.finalizers ?? []).join(', '),
    node: (left as Partial<Pod> | null)?.spec?.nodeName ?? '',
  };
  const now = (history.watched.cluster.kube?.epoch ?? 0) + at;
  return explanation(left === null ? 'objectGone' : delayOf(left, now), values, because, steps);
}

/** A kubelet that is heard confirms a pod's end well within this, once its grace period is over. */
const CONFIRMING = 10_000_000;

/** Why something that is deleted is still there; `now` = microseconds since 1970. */
function delayOf({ kind, metadata }: KubeObject, now: number): Sentence {
  const { deletionTimestamp = '', deletionGracePeriodSeconds: grace = 0, finalizers } = metadata;
  if (kind === 'Pod' && grace > 0)
    return sinceStart(0, deletionTimestamp) + CONFIRMING < now ? 'objectUnconfirmed' : 'objectEnds';
  if (kind === 'Namespace' || finalizers?.join() === 'foregroundDeletion') return 'objectEmptied';
  return finalizers?.length ? 'objectHeld' : 'objectEnds';
}

/** A kubelet is called as its node is. */
function nameOfClient(id: EntityId): string {
  return id.startsWith('kubelet/') ? id : short(id);
}

/** The API server that has done it. */
function answererOf(history: Past, { answered }: Change): string {
  return history.event(answered)?.to ?? '';
}

/** `web-x` of `pod/default/web-x`. */
function nameIn(id: string): string {
  return id.slice(id.lastIndexOf('/') + 1);
}

function reason(history: Past, code: ReasonCode, member: string, event: EventId): Reason {
  const at = history.event(event)?.at ?? null;
  return { code, values: { member }, holds: true, event, at };
}
