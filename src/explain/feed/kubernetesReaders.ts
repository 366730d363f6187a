/** Reads the decisions of the Kubernetes components from their notes and from etcd's writes. */

import { isWarningLine } from '../../diagnosis/errorMessages';
import type { Note } from '../../sim/base/kernel/types';
import type { ApiRequest } from '../../sim/kube/api/api';
import type { KubeEvent } from '../../sim/kube/api/types';
import type { RequestRecord } from '../../sim/nodes/host/serviceTypes';
import type { FeedItemKind } from './texts';
import type { FeedItem, FeedValues, NoteReader, ReaderContext } from './types';

type NoteData = Note['data'];

/** For this long, it is not news that nodes are not ready yet. */
const STARTUP_MICROS = 5_000_000;

/** Returns `web` for `default/web`. */
const getName = (key: unknown) => String(key).slice(String(key).lastIndexOf('/') + 1);
const getNames = (keys: unknown) => (keys as readonly string[]).map(getName);

function report(
  ctx: ReaderContext,
  { controller }: NoteData,
  kind: FeedItemKind,
  details: Partial<FeedItem> = {},
): void {
  const actor = { actor: ctx.event.to, ...(typeof controller === 'string' && { controller }) };
  ctx.report({ kind, ...actor, ...details });
}

/** Creates a reader that reports every note. */
function createReader(
  kind: FeedItemKind,
  getDetails: (data: NoteData) => Partial<FeedItem> = () => ({}),
): NoteReader {
  return (data, ctx) => report(ctx, data, kind, getDetails(data));
}

const aboutPod = ({ pod, node }: NoteData) => ({ names: [getName(pod)], node: String(node ?? '') });
const aboutNode = ({ node }: NoteData) => ({ node: String(node) });
const named = (key: unknown, values: FeedValues = {}) => ({
  values: { name: getName(key), ...values },
});

/** A controller's decision to create pods is reported once etcd has them, with their names. */
function trackMissingPods(kind: string, ownerField: string): NoteReader {
  return (data, ctx) =>
    void ctx.set(`owner ${kind} ${data[ownerField]}`, {
      actor: ctx.event.to,
      controller: String(data.controller),
      decision: ctx.event.id,
      has: Number(data.has ?? 0),
      wants: Number(data.wants ?? 0),
    });
}

/** A Service counts as recovered after this long without a failed request. */
const RECOVERY_MICROS = 10_000_000;

/** Reports when requests to a Service begin to fail, and when they stop failing. */
const readRequest: NoteReader = (data, ctx) => {
  const { service, result } = data as Partial<RequestRecord>;
  if (!service || !result || result.outcome === 'error') return;
  const topic = `requests ${service}`;
  const { outcome = 'served', at = 0 } = ctx.get(topic) ?? {};
  if (
    result.outcome === 'served' &&
    (outcome === 'served' || result.at - Number(at) < RECOVERY_MICROS)
  )
    return;
  ctx.set(topic, { outcome: result.outcome, at: result.at });
  if ((outcome === 'served') === (result.outcome === 'served')) return;
  const kinds = {
    served: 'serviceRecovers',
    refused: 'serviceRefuses',
    timeout: 'serviceTimesOut',
  } as const;
  report(ctx, data, kinds[result.outcome], { ...named(service), actor: `kube-proxy/${data.node}` });
};

/** The readers by note reason. */
export const KUBERNETES_READERS: Readonly<Record<string, NoteReader>> = {
  requestEnded: readRequest,
  scaled: createReader('scaled', ({ deployment, replicaSet, from, to }) =>
    named(deployment, { replicaSet: String(replicaSet), from: Number(from), to: Number(to) }),
  ),
  rescaled: createReader('autoscaled', ({ target, from, to, why }) =>
    named(target, {
      from: Number(from),
      to: Number(to),
      message: String(why || `New size: ${to}`),
    }),
  ),
  tooFewReplicas: trackMissingPods('ReplicaSet', 'replicaSet'),
  ordinalMissing: trackMissingPods('StatefulSet', 'statefulSet'),
  jobPodsMissing: trackMissingPods('Job', 'job'),
  daemonsMissing: trackMissingPods('DaemonSet', 'daemonSet'),
  tooManyReplicas: createReader('replicasDeleted', ({ has, wants, pods }) => ({
    values: { has: Number(has), wants: Number(wants) },
    names: getNames(pods),
  })),
  ordinalDismissed: createReader('podsDeleted', aboutPod),
  jobPodsDismissed: createReader('podsDeleted', ({ pods }) => ({ names: getNames(pods) })),
  daemonsDismissed: createReader('podsDeleted', ({ pods }) => ({ names: getNames(pods) })),
  jobEnded: (data, ctx) =>
    report(ctx, data, data.as === 'Complete' ? 'jobCompleted' : 'jobFailed', {
      ...named(data.job, { message: String(data.why) }),
    }),
  jobBackOff(data, ctx) {
    if (!ctx.set(`backoff ${data.job}`, { failed: Number(data.failed) })) return;
    const seconds = Math.ceil(Number(data.wait) / 1e6);
    report(ctx, data, 'jobBackoff', named(data.job, { seconds }));
  },
  jobExpired: createReader('jobExpired', ({ job }) => named(job)),
  cronStarted: createReader('cronStarted', ({ job }) => named(job)),
  adopted: createReader('adopted', ({ object, owner }) => named(object, { owner: getName(owner) })),
  collected(data, ctx) {
    if (/^(leases|csinodes)\//.test(String(data.object))) return;
    const owner = getNames(data.owners).join(', ');
    report(ctx, data, 'collected', { values: { owner }, names: [getName(data.object)] });
  },
  emptying(data, ctx) {
    if (ctx.set(`namespace ${data.namespace}`, { isEmpty: 0 }))
      report(ctx, data, 'namespaceEmptying', named(data.namespace));
  },
  emptied(data, ctx) {
    if (ctx.set(`namespace ${data.namespace}`, { isEmpty: 1 }))
      report(ctx, data, 'namespaceEmptied', named(data.namespace));
  },

  nodeSilent: createReader('nodeSilent', (data) => ({
    ...aboutNode(data),
    values: { seconds: Number(data.seconds) },
  })),
  taints: readTaintChange,
  zoneState(data, ctx) {
    if (ctx.event.at < STARTUP_MICROS) return;
    const isStopped = data.rate === 0;
    const topic = `zone ${data.zone}`;
    const wasStopped = ctx.get(topic)?.isStopped === 1;
    ctx.set(topic, { isStopped: Number(isStopped) });
    if (isStopped === wasStopped) return;
    const latest = { message: `${data.zone} ${data.state}`.trim() };
    report(ctx, data, isStopped ? 'evictionsStopped' : 'evictionsResumed', { latest });
  },
  evictionPlanned: createReader('evictionPlanned', (data) => ({
    ...aboutPod(data),
    values: { seconds: Number(data.seconds) },
  })),
  evictionCancelled: createReader('evictionCanceled', aboutPod),
  evicted(data, ctx) {
    if (ctx.set(`evicted ${data.pod}`, { node: String(data.node) }))
      report(ctx, data, 'evicted', aboutPod(data));
  },
  podCollected: createReader('podsCollected', (data) => ({
    ...aboutPod(data),
    values: { message: String(data.why) },
  })),

  scheduled: ({ pod, feasible, nodes, tied }, ctx) =>
    void ctx.set(`scheduled ${pod}`, {
      decision: ctx.event.id,
      feasible: Number(feasible),
      total: Number(nodes),
      tied: Array.isArray(tied) ? tied.length : 1,
    }),
  bound(data, ctx) {
    const { decision = ctx.event.id, ...latest } = ctx.get(`scheduled ${data.pod}`) ?? {};
    report(ctx, data, 'bound', { ...aboutPod(data), latest, decision: Number(decision) });
  },
  unschedulable(data, ctx) {
    if (ctx.event.at < STARTUP_MICROS && /not-ready|no nodes available/.test(String(data.message)))
      return;
    // The first sentence has the reasons; the rest is about preemption.
    const [message = ''] = String(data.message).split(/\.(?: |$)/);
    if (ctx.set(`scheduled ${data.pod}`, { message }))
      report(ctx, data, 'unschedulable', { ...aboutPod(data), values: { message } });
  },
  preempted: createReader('preempted', ({ pod, node, victims }) => ({
    values: { pod: getName(pod) },
    names: getNames(victims),
    node: String(node),
  })),
  bindingRejected: createReader('bindingRejected', (data) => ({
    ...aboutPod(data),
    latest: { message: String(data.error), object: `pods/${data.pod}` },
  })),

  reported: readKubeletEvent,

  provisioned: createReader('provisioned', ({ claim }) => ({ names: [getName(claim)] })),
  reclaimed: createReader('reclaimed', ({ volume }) => named(volume)),
  attached: createReader('attached', aboutNode),
  detached: createReader('detached', aboutNode),
  forceDetach: createReader('forceDetached', aboutNode),

  nodeInitialized: createReader('nodeInitialized', aboutNode),
  machineMissing: createReader('machineMissing', aboutNode),
  machineShutDown(data, ctx) {
    if (ctx.set(`machine ${data.node}`, { isOff: 1 }))
      report(ctx, data, 'machineShutDown', aboutNode(data));
  },
  balancerEnsured(data, ctx) {
    const address = { ip: String(data.ip) };
    if (ctx.set(`balancer ${data.service}`, address))
      report(ctx, data, 'balancerCreated', named(data.service, address));
  },
  balancerDeleted(data, ctx) {
    if (ctx.set(`balancer ${data.service}`, {}))
      report(ctx, data, 'balancerDeleted', named(data.service));
  },

  elected(data, ctx) {
    const isFirst = ctx.get(`lease ${data.lease}`) === undefined;
    ctx.set(`lease ${data.lease}`, { holder: String(data.identity) });
    // A component with a single instance always wins its first election.
    if (!isFirst || /(?<!-cp)-\d+$/.test(ctx.event.to)) report(ctx, data, 'leaseAcquired');
  },
  leaseLost: createReader('leaseLost'),
  leaseReleased: createReader('leaseReleased'),
  exited(data, ctx) {
    const values = { message: String(data.why) };
    if (ctx.set(`exited ${ctx.event.to}`, values)) report(ctx, data, 'exited', { values });
  },
  printed(data, ctx) {
    const message = String(data.line);
    if (data.isError !== true || isWarningLine(message)) return;
    // Programs such as openssl report their success on standard error.
    const end = ctx.event.notes.find(
      (note) => note.reason === 'ended' && note.data.number === data.number,
    );
    if (end?.data.exit === 0) return;
    const [, reason] = ETCD_RETRY_PATTERN.exec(message) ?? [];
    const values: FeedValues = reason ? { message: reason, server: 'etcd' } : { message };
    if (ctx.set('kubectl error', { number: Number(data.number) }))
      report(ctx, data, 'commandFailed', { values, ...ctx.get('program') });
  },
};

/** etcdctl first logs a line of JSON, which ends with the reason. */
const ETCD_RETRY_PATTERN = /"target":"etcd-endpoints:.*desc = [\\"]*(.*?)[\\"]*}$/;

/** `change` lists additions and removals: `−not-ready:NoExecute +unreachable:NoExecute`. */
function readTaintChange(data: NoteData, ctx: ReaderContext): void {
  const node = String(data.node);
  const isNew = ctx.get(`node ${node}`) === undefined;
  if (!ctx.set(`node ${node}`, { change: String(data.change) })) return;
  for (const change of String(data.change).split(' ')) {
    const values = { taint: change.slice(1) };
    if (change.startsWith('+')) {
      // kubectl's cordon is reported as an action, and NoExecute says more than NoSchedule.
      if (!/unschedulable|(unreachable|not-ready):NoSchedule/.test(change))
        report(ctx, data, 'tainted', { values, node });
    } else if (/(unreachable|not-ready):NoSchedule/.test(change)) {
      if (/\+(unreachable|not-ready)/.test(String(data.change))) continue;
      ctx.set(`machine ${node}`, { isOff: 0 });
      report(ctx, data, isNew ? 'nodesReady' : 'nodesBack', { node });
    } else if (change.includes('pressure')) report(ctx, data, 'untainted', { values, node });
  }
}

function readKubeletEvent(data: NoteData, ctx: ReaderContext): void {
  const { type, reason, object } = data;
  const message = String(data.message);
  const node = getName(ctx.event.to);
  // The kubelets are one actor, so that a burst spans nodes.
  const details = { actor: 'kubelet', node, names: [getName(object)] };
  if (reason === 'Started' || reason === 'Killing') {
    const kind = reason === 'Started' ? 'started' : 'stopping';
    ctx.report({ kind, ...details });
  } else if (type === 'Warning') {
    const topic = `warning ${object} ${reason}`;
    // A message may differ in a number each time, and several may alternate.
    if (!ctx.set(topic, { node })) return;
    const kind = String(object).startsWith('pod/') ? 'podWarning' : 'nodeWarning';
    ctx.report({ kind, ...details, values: { reason: String(reason) }, latest: { message } });
  }
}

/** Warnings that a note already reports, or that a retry resolves. */
const IGNORED_WARNINGS = /^(NodeNotReady|FailedToUpdateEndpoint|FailedToCreateEndpoint)/;

/** Reads a Warning Event that a controller sends to the API server. */
export function readWarningEvent(ctx: ReaderContext): void {
  const { from, body } = ctx.event;
  const object = (body as ApiRequest).body as Partial<KubeEvent> | null | undefined;
  if (object?.kind !== 'Event' || object.type !== 'Warning') return;
  const { reason = '', message = '', involvedObject, source } = object;
  if (!/^(controllers|cloud|storage)\//.test(from) || IGNORED_WARNINGS.test(reason)) return;
  const name = `${involvedObject?.kind} ${involvedObject?.name}`;
  const key = `${involvedObject?.namespace}/${involvedObject?.name}`;
  // The same warning is news again once the owner has, or wants, another number of pods.
  const { has = 0, wants = 0 } = ctx.get(`owner ${involvedObject?.kind} ${key}`) ?? {};
  if (!ctx.set(`warning ${name} ${reason}`, { has, wants })) return;
  const latest = { object: `${involvedObject?.kind?.toLowerCase()}s/${key}` };
  const controller = source?.component ?? '';
  ctx.report({
    kind: 'warning',
    actor: from,
    controller,
    values: { name, message },
    ...(reason === 'FailedCreate' && { latest }),
  });
}

const STORED_KEY = /^\/registry\/(pods|endpointslices)\/([^/]+)\/(.+)$/;
const CREATED_KINDS: Readonly<Record<string, FeedItemKind>> = {
  ReplicaSet: 'replicasCreated',
  StatefulSet: 'statefulPodCreated',
  Job: 'jobPodsCreated',
  DaemonSet: 'daemonsCreated',
};

interface StoredObject {
  readonly metadata?: {
    readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[];
  };
  readonly spec?: { readonly nodeName?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null;
}

/** Reads a write to a pod or an EndpointSlice. Every member applies it, and the first one counts. */
export function readStoredObject(data: NoteData, ctx: ReaderContext): void {
  const [key, resource, namespace, name = ''] = STORED_KEY.exec(String(data.key)) ?? [];
  if (key === undefined || data.type !== 'PUT') return;
  const revision = Number(data.revision);
  if (revision <= Number(ctx.get('revision')?.revision ?? 0)) return;
  ctx.set('revision', { revision });
  const object = parseStoredObject(String(data.value));
  const [owner] = object.metadata?.ownerReferences ?? [];
  if (resource === 'endpointslices') {
    const ready = object.endpoints?.filter(({ conditions }) => conditions?.ready).length ?? 0;
    if (owner?.kind !== 'Service' || ready === (ctx.get(key)?.ready ?? 0)) return;
    ctx.set(key, { ready });
    ctx.report({
      kind: 'endpoints',
      actor: 'controllers',
      controller: 'endpointslice-controller',
      values: { name: owner.name },
      latest: { ready },
    });
    return;
  }
  if (data.version === 1 && owner !== undefined) {
    const ownerKind = owner.kind === 'ReplicationController' ? 'ReplicaSet' : owner.kind;
    const [kind, sync] = [
      CREATED_KINDS[ownerKind],
      ctx.get(`owner ${ownerKind} ${namespace}/${owner.name}`),
    ];
    if (kind !== undefined && sync !== undefined)
      ctx.report({
        kind,
        actor: String(sync.actor),
        controller: String(sync.controller),
        decision: Number(sync.decision),
        values: { name: owner.name, has: Number(sync.has), wants: Number(sync.wants) },
        names: [name],
      });
  }
  // A pod that is created again under its old name can be evicted again.
  if (data.version === 1) ctx.set(`evicted ${namespace}/${name}`, {});
  const { phase, conditions } = object.status ?? {};
  const isReady = conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
  const state = phase === 'Succeeded' ? 'podsSucceeded' : phase === 'Failed' ? 'podsFailed' : null;
  const kind = isReady ? 'podsReady' : state;
  const isDeleted = object.metadata !== undefined && 'deletionTimestamp' in object.metadata;
  if (ctx.set(key, { kind: kind ?? '' }) && kind !== null && !isDeleted)
    ctx.report({ kind, actor: 'kubelet', names: [name], node: object.spec?.nodeName ?? '' });
}

/** etcdctl can put anything under a pod's key. */
function parseStoredObject(value: string): StoredObject {
  try {
    const object: StoredObject = JSON.parse(value) ?? {};
    const lists = [object.metadata?.ownerReferences, object.status?.conditions, object.endpoints];
    const isValid = lists.every((list) => list == null || list.every((item) => item !== null));
    return isValid && typeof object.metadata === 'object' && object.metadata !== null ? object : {};
  } catch {
    return {};
  }
}
