import type { Micros } from '../../../kernel/types';
import {
  claimsOf,
  diskNameOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type VolumeAttachment,
} from '../../../kube/storage';
import { sinceStart } from '../../../kube/time';
import type {
  Condition,
  Deployment,
  KubeEvent,
  KubeObject,
  Node,
  Pod,
  ReplicaSet,
} from '../../../kube/types';
import { podStatusOf } from '../../apiserver/kinds/podColumns';
import type { Values } from '../../explanation';
import { hashOf } from '../sim/controllerRevisions';
import { byTemplate } from '../sim/deployment/revisions';
import { isActiveSet, shrinkOld } from '../sim/deployment/rollout';
import { hasEnded, isActive, isReady, untilAvailable } from '../sim/pods';
import { type Counted, countOf, type Family, idOf, ordinalsOf } from './ownerChain';

/** "Why 0/3?": from a workload along owners and causes to the object that knows. */
export interface Shortfall {
  readonly cause: Cause;
  /** The rule by which that cause holds more up than itself. */
  readonly rule?: 'predecessor' | 'rolling' | 'recreating' | 'forbidden' | 'outdated';
  readonly values: Values;
  readonly witnesses: readonly Witness[];
  /** All causes that its pods have, each with one of them; the first was followed. */
  readonly troubles?: readonly (Pick<Shortfall, 'cause' | 'values'> & {
    readonly id: string;
    readonly count: number;
  })[];
  readonly retryAt?: Micros | null;
}

/** What will not pass by itself comes first. */
const OF_PODS = [
  'unconfirmed',
  'nodeSilent',
  'claimMissing',
  'claimUnbound',
  'unschedulable',
  'gated',
  'image',
  'config',
  'mount',
  'diskHeld',
  'outOfMemory',
  'killedByProbe',
  'outlived',
  'crashes',
  'probe',
  'readinessGate',
  'unjudged',
  'attaching',
  'ending',
  'initializing',
  'starting',
  'warming',
] as const;

export type Cause =
  | (typeof OF_PODS)[number]
  | 'quota'
  | 'webhook'
  | 'refused'
  | 'noLeader'
  | 'switchedOff'
  | 'syncFails'
  | 'behind'
  | 'deleted'
  | 'paused'
  | 'suspended'
  | 'partition'
  | 'onDelete'
  | 'noNodes'
  | 'backOff'
  | 'failed'
  | 'running'
  | 'complete'
  | 'notDue'
  | 'missed'
  | 'never'
  | 'managed'
  | 'whole';

export interface Witness {
  readonly object: KubeObject;
  /** Verbatim. It is asked of the object's earlier versions too, which tells since when it says so. */
  readonly says: (version: never) => string;
  readonly event?: KubeEvent | undefined;
}

/** The objects, and what no object tells. */
export interface Scope extends Family {
  readonly epoch: Micros;
  readonly now: Micros;
  isTended(node: string): boolean;
  /** Until when its controller last decided to wait; its key may come sooner, for other reasons. */
  backOffOf(job: KubeObject): Micros;
  workOn(object: KubeObject): {
    readonly controller: string;
    readonly absence: 'noLeader' | 'switchedOff' | null;
    /** Of its last sync; '' = none. */
    readonly error: string;
    readonly retryAt: Micros | null;
  };
}

export function shortfallOf(scope: Scope, owner: Counted): Shortfall {
  if (owner.metadata.deletionTimestamp !== undefined)
    return above(found('deleted', finalized(owner)), holdersOf(scope, owner));
  switch (owner.kind) {
    case 'Deployment':
      return ofDeployment(scope, owner as Deployment);
    case 'StatefulSet':
      return ofStatefulSet(scope, owner);
    case 'Job':
      return ofJob(scope, owner);
    case 'CronJob':
      return ofCronJob(scope, owner);
    default:
      return ofSet(scope, owner);
  }
}

function finalized(object: KubeObject): Witness {
  return witness(object, ({ metadata }) => (metadata.finalizers ?? []).join(', '));
}

/** An owner that is deleted in the foreground waits for what it owns: down to the one that waits for somebody else. */
function holdersOf(scope: Scope, owner: KubeObject): Witness[] {
  if (!owner.metadata.finalizers?.includes('foregroundDeletion')) return [];
  const own = ['ReplicaSet', 'Job', 'Pod'].flatMap((kind) => scope.childrenOf(owner, kind));
  const next = own.find(({ metadata }) => metadata.finalizers?.length) ?? own[0];
  return next === undefined ? [] : [finalized(next), ...holdersOf(scope, next)];
}

function ofDeployment(scope: Scope, deployment: Deployment): Shortfall {
  const { spec, status } = deployment;
  const sets = scope.childrenOf<ReplicaSet>(deployment, 'ReplicaSet');
  const { newest, old } = byTemplate(deployment, sets);
  const isRolling = old.some(isActiveSet);
  if (spec.paused && (newest === null || isRolling))
    return found(
      'paused',
      witness(deployment, (one) => `spec.paused: ${one.spec.paused}`),
    );
  const own = conditional(deployment, 'Progressing');
  if (spec.strategy.type === 'Recreate' && !newest?.spec.replicas)
    for (const set of old) {
      const pod = podsOf(scope, set).find((one) => !hasEnded(one) && !isActive(one));
      if (pod) return { ...below([own, witness(set)], ofPod(scope, pod)), rule: 'recreating' };
    }
  if (newest === null) return unmade(scope, deployment) ?? unattended(scope, deployment);
  // With the new pods in order, old ones may still be unable to go.
  for (const set of [newest, ...old]) {
    const inner = shortfallOf(scope, set);
    if (inner.cause === 'whole') continue;
    const isHeld = set === newest && isRolling && shrinkOld(deployment, old, newest).length === 0;
    return { ...below([own], inner), ...(isHeld && { rule: 'rolling' }) };
  }
  const isWhole = !isRolling && (status.readyReplicas ?? 0) === spec.replicas;
  return isWhole ? found('whole', own) : unattended(scope, deployment);
}

/** Whoever wants so many pods at once. */
function ofSet(scope: Scope, set: Counted): Shortfall {
  const { have, wanted } = countOf(set);
  const pods = podsOf(scope, set).filter((pod) => !hasEnded(pod));
  const active = pods.filter(isActive);
  const isShort = active.length < wanted;
  // Only these wait until a pod's place is free.
  const hasPlaces = set.kind === 'DaemonSet' || set.kind === 'StatefulSet';
  const trouble =
    (isShort ? unmade(scope, set) : null) ?? ofPods(scope, set, hasPlaces ? pods : active);
  if (trouble !== null) return trouble;
  const { metadata, spec, status } = set;
  if (
    active.length !== wanted ||
    have !== wanted ||
    status?.observedGeneration !== metadata.generation
  )
    return unattended(scope, set);
  if (set.kind === 'DaemonSet' && wanted === 0) return found('noNodes', witness(set));
  const updated = status?.updatedNumberScheduled ?? status?.updatedReplicas ?? 0;
  if (!hasPlaces || updated >= wanted) return found('whole', witness(set));
  if (spec?.updateStrategy?.type === 'OnDelete')
    return found(
      'onDelete',
      witness(set, (one) => `updateStrategy.type: ${one.spec?.updateStrategy?.type}`),
    );
  const partition = partitionOf(set);
  const due = new Set(ordinalsOf(set).slice(partition));
  const isHeld =
    partition > 0 &&
    active.every((pod) => !due.has(pod.metadata.name) || hashOf(pod) === status?.updateRevision);
  return isHeld
    ? found(
        'partition',
        witness(set, (one) => `rollingUpdate.partition: ${partitionOf(one)}`),
        { partition },
      )
    : unattended(scope, set);
}

export function partitionOf({ spec }: Counted): number {
  return spec?.updateStrategy?.rollingUpdate?.partition ?? 0;
}

function ofStatefulSet(scope: Scope, set: Counted): Shortfall {
  const why = ofOrdinals(scope, set);
  const pod = why.witnesses.find(({ object }) => object.kind === 'Pod')?.object;
  const { podManagementPolicy, updateStrategy } = set.spec ?? {};
  // Its controller waits for it before it looks at any version (kubernetes#67250).
  const isOutdated =
    pod !== undefined &&
    OF_TEMPLATE.includes(why.cause) &&
    podManagementPolicy !== 'Parallel' &&
    updateStrategy?.type !== 'OnDelete' &&
    ordinalsOf(set).indexOf(pod.metadata.name) >= partitionOf(set) &&
    hashOf(pod) !== set.status?.updateRevision;
  return isOutdated ? { ...why, rule: 'outdated' } : why;
}

/** What another template may mend. */
const OF_TEMPLATE: readonly Cause[] = [
  'unschedulable',
  'image',
  'config',
  'mount',
  'outOfMemory',
  'killedByProbe',
  'crashes',
  'probe',
  'readinessGate',
];

function ofOrdinals(scope: Scope, set: Counted): Shortfall {
  const pods = new Map(podsOf(scope, set).map((pod) => [pod.metadata.name, pod]));
  const names = ordinalsOf(set);
  const gap = names.findIndex((name) => !pods.has(name));
  if (gap > 0 && set.spec?.podManagementPolicy !== 'Parallel')
    for (const before of names.slice(0, gap)) {
      const trouble = ofPods(scope, set, [pods.get(before) as Pod]); // it lies before the gap
      if (trouble !== null)
        return {
          ...trouble,
          rule: 'predecessor',
          values: { ...trouble.values, before, next: names[gap] ?? '' },
        };
    }
  return ofSet(scope, set);
}

function ofJob(scope: Scope, job: Counted): Shortfall {
  const { spec = {}, status = {} } = job;
  const pods = podsOf(scope, job);
  const lastFailed = pods
    .filter((pod) => pod.status.phase === 'Failed')
    .slice(-1)
    .map((pod) => witness(pod, exitOf));
  const holds = (type: string) => conditionOf(job, type)?.status === 'True';
  if (holds('Complete')) return found('complete', conditional(job, 'Complete'));
  const end = ['Failed', 'FailureTarget'].find(holds);
  if (end !== undefined) return above(found('failed', conditional(job, end)), lastFailed);
  if (spec.suspend) return suspended(job);
  if (spec.parallelism === 0)
    return found(
      'suspended',
      witness(job, (one) => `spec.parallelism: ${one.spec?.parallelism}`),
    );
  if ((spec.managedBy ?? JOB_CONTROLLER) !== JOB_CONTROLLER)
    return found(
      'managed',
      witness(job, () => `spec.managedBy: ${spec.managedBy}`),
    );
  const active = pods.filter(isActive);
  const { completions, parallelism = 1 } = spec;
  const { succeeded = 0, failed = 0 } = status;
  // Without completions, the first success means that no further pod is made.
  const left =
    completions === undefined ? (succeeded > 0 ? 0 : parallelism) : completions - succeeded;
  if (active.length < Math.min(parallelism, left)) {
    const obstacle = unmade(scope, job);
    if (obstacle !== null) return obstacle;
    const retryAt = scope.backOffOf(job);
    if (failed > 0 && retryAt > scope.now) {
      const own = witness(job, (one) => `status.failed: ${one.status?.failed}`);
      return { ...above(found('backOff', own, { failed }), lastFailed), retryAt };
    }
  }
  return (
    ofPods(scope, job, active.length > 0 ? active : pods.filter((pod) => !hasEnded(pod))) ??
    (active.length > 0
      ? found('running', witness(job), { active: active.length })
      : unattended(scope, job))
  );
}
const JOB_CONTROLLER = 'kubernetes.io/job-controller';

function ofCronJob(scope: Scope, cron: Counted): Shortfall {
  if (cron.spec?.suspend) return suspended(cron);
  const obstacle = unmade(scope, cron);
  if (obstacle !== null) return obstacle;
  const { retryAt } = scope.workOn(cron);
  const said = scope.eventsOf(cron).at(-1);
  const own = witness(cron, ({ spec }) => `spec.schedule: ${spec?.schedule}`);
  if (/^(Invalid|Unparseable)Schedule$/.test(said?.reason ?? '') && retryAt === null)
    return found('never', { ...own, event: said });
  if (said?.reason === 'MissSchedule')
    return { ...found('missed', { ...own, event: said }), retryAt };
  const job = scope.childrenOf(cron, 'Job').at(-1);
  const inner = job && shortfallOf(scope, job);
  if (inner === undefined || inner.cause === 'complete')
    return { ...found('notDue', own), retryAt };
  return said?.reason === 'JobAlreadyActive'
    ? { ...below([{ ...own, event: said }], inner), rule: 'forbidden' }
    : below([own], inner);
}

function suspended(owner: Counted): Shortfall {
  return found(
    'suspended',
    witness(owner, ({ spec }) => `spec.suspend: ${spec?.suspend}`),
  );
}

/** What keeps an owner from making what it lacks; null = nothing is known to. */
function unmade(scope: Scope, owner: Counted): Shortfall | null {
  const { absence, error, retryAt } = scope.workOn(owner);
  if (absence !== null) return unattended(scope, owner);
  // An Event outlives what it complains of by an hour: it counts only while the controller still fails.
  const refusal = error || (conditionOf(owner, 'ReplicaFailure')?.message ?? '');
  const event = scope.eventsOf(owner).findLast(({ reason }) => reason === 'FailedCreate');
  if (!/forbidden|denied|webhook|is invalid/.test(refusal)) return null;
  const [cause, by] = refuserIn(refusal);
  // After 25 Events about one object the next ones are dropped.
  const isTold = event !== undefined && refuserIn(event.message).join() === [cause, by].join();
  const own = isTold ? { ...witness(owner), event } : witness(owner, () => refusal);
  const quota =
    cause === 'quota' ? scope.get(`resourcequota/${owner.metadata.namespace}/${by}`) : undefined;
  return { ...above(found(cause, own, { by }), quota ? [witness(quota, usageOf)] : []), retryAt };
}

function refuserIn(message: string): readonly [Cause, name: string] {
  const quota = /(?:exceeded|failed|status unknown for) quota: ([\w.-]+)/.exec(message)?.[1];
  const webhook = /webhook "([^"]+)"/.exec(message)?.[1];
  return webhook ? ['webhook', webhook] : quota ? ['quota', quota] : ['refused', ''];
}

/** As `kubectl get quota` prints it. */
function usageOf({ spec, status }: Counted): string {
  return Object.entries(spec?.hard ?? {})
    .map(([name, hard]) => `${name}: ${status?.used?.[name] ?? 0}/${hard}`)
    .join(', ');
}

/** It is its controller's turn. */
function unattended(scope: Scope, owner: Counted): Shortfall {
  const { absence, controller, error, retryAt } = scope.workOn(owner);
  if (absence === null && error !== '')
    return {
      ...found(
        'syncFails',
        witness(owner, () => error),
        { controller },
      ),
      retryAt,
    };
  return found(absence ?? 'behind', witness(owner), { controller });
}

/** null = all of them are available. */
function ofPods(scope: Scope, owner: Counted, pods: readonly Pod[]): Shortfall | null {
  const all = pods
    .filter(
      (pod) => !isActive(pod) || untilAvailable(pod, owner.spec?.minReadySeconds ?? 0, scope) !== 0,
    )
    .map((pod) => ({ id: idOf(pod), why: ofPod(scope, pod) }));
  const kinds = OF_PODS.flatMap((cause) => {
    const alike = all.filter(({ why }) => why.cause === cause);
    return alike.slice(0, 1).map((one) => ({ ...one, count: alike.length }));
  });
  if (kinds[0] === undefined) return null;
  const troubles = kinds.map(({ id, count, why: { cause, values } }) => ({
    id,
    count,
    cause,
    values,
  }));
  return { ...below([witness(owner)], kinds[0].why), troubles };
}

function ofPod(scope: Scope, pod: Pod): Shortfall {
  const { nodeName = '', readinessGates = [] } = pod.spec;
  const node = scope.get<Node>(`node/${nodeName}`);
  const events = scope.eventsOf(pod);
  const last = (pattern: RegExp) =>
    events.findLast(({ reason, message }) => pattern.test(`${reason} ${message}`));
  const told = (cause: Cause, event?: KubeEvent, says?: (one: Pod) => string) =>
    found(cause, { ...witness(pod, says), event }, { node: nodeName });
  if (nodeName !== '' && !(node && isReady(node) && scope.isTended(nodeName)))
    return above(
      told(pod.metadata.deletionTimestamp ? 'unconfirmed' : 'nodeSilent'),
      node ? [conditional(node, 'Ready')] : [],
    );
  if (!isActive(pod))
    return told('ending', last(/^Killing/), finalized(pod).says as (one: Pod) => string);
  if (nodeName === '') return ofUnplaced(scope, pod);
  if (isReady(pod)) return told('warming');
  const waits = waitingOf(pod);
  if (/^\w*Image/.test(waits)) return told('image', last(/^Failed Failed to pull/), waitingOf);
  if (/^CreateContainer/.test(waits)) return told('config', undefined, waitingOf);
  const [ended, survivor] = outlivedIn(pod);
  if (ended && survivor)
    return found('outlived', witness(pod), { container: ended.name, by: survivor.name });
  const unready = unreadyOf(pod);
  const wasKilled = last(/^Killing .* failed \w+ probe/) !== undefined;
  // What a probe has killed may run again. It is over that when it has lasted twice as long as the last time.
  const isDown = unready.some(({ state, lastState: { terminated: end } }) => {
    if (!state.running) return state.terminated ?? end;
    if (!wasKilled || !end?.startedAt || !end.finishedAt) return false;
    const ended = sinceStart(scope.epoch, end.finishedAt);
    const began = sinceStart(scope.epoch, state.running.startedAt);
    return scope.now - began < 2 * (ended - sinceStart(scope.epoch, end.startedAt));
  });
  if (isDown) {
    if (exitOf(pod).includes('OOMKilled')) return told('outOfMemory', last(/^BackOff/), exitOf);
    if (wasKilled) return told('killedByProbe', last(/^Unhealthy (Liveness|Startup)/), exitOf);
    return told('crashes', last(/^BackOff/), exitOf);
  }
  const probe = last(/^Unhealthy/);
  if (probe && unready.some(({ state }) => state.running)) return told('probe', probe);
  const disk = node && ofDisks(scope, pod, node, last(/^FailedAttachVolume/));
  if (disk) return disk;
  if (events.at(-1)?.reason === 'FailedMount') return told('mount', events.at(-1));
  if (readinessGates.length > 0 && conditionOf(pod, 'ContainersReady')?.status === 'True')
    return found('readinessGate', conditional(pod, 'Ready'));
  const init = pod.status.initContainerStatuses?.find(
    ({ state, ready }) => state.running && !ready,
  );
  if (init) return found('initializing', witness(pod), { container: init.name });
  return told('starting', events.at(-1));
}

/** A container that has ended for good, and one that keeps the pod from ending. */
function outlivedIn({ spec: { restartPolicy = 'Always' }, status }: Pod) {
  const all = restartPolicy === 'Always' ? [] : (status.containerStatuses ?? []);
  return [
    all.find(
      ({ state: { terminated: end } }) => end && (restartPolicy === 'Never' || !end.exitCode),
    ),
    all.find(({ state }) => state.running),
  ] as const;
}

/** null = it waits for none. */
function ofDisks(scope: Scope, pod: Pod, node: Node, event?: KubeEvent): Shortfall | null {
  for (const { key, name: by } of claimsOf(pod)) {
    const name = scope.get<PersistentVolumeClaim>(`persistentvolumeclaim/${key}`)?.spec.volumeName;
    const volume = scope.get<PersistentVolume>(`persistentvolume/${name}`);
    const disk = volume ? diskNameOf(volume) : '';
    const has = ({ status }: Node) => status.volumesAttached?.some((one) => one.name === disk);
    if (disk === '' || has(node)) continue;
    const attachments = (scope.objects as VolumeAttachment[]).filter(
      ({ kind, spec }) => kind === 'VolumeAttachment' && spec.source.persistentVolumeName === name,
    );
    const holder = (scope.objects as Node[]).find((one) => one.kind === 'Node' && has(one));
    // Where nobody attaches anything, nobody waits for it.
    if (!holder && attachments.length === 0 && !node.status.volumesInUse?.includes(disk)) continue;
    const own = attachments.find(({ spec }) => spec.nodeName === pod.spec.nodeName);
    const attachment = own ?? attachments[0];
    const where = attachment?.spec.nodeName ?? (holder ?? node).metadata.name;
    const cause = where === pod.spec.nodeName ? 'attaching' : 'diskHeld';
    const further =
      holder && !own
        ? witness(holder, (one) => (has(one) ? `volumesAttached: ${disk}` : ''))
        : attachment &&
          witness(
            attachment,
            ({ status }) =>
              (status?.detachError ?? status?.attachError)?.message ??
              `attached: ${status?.attached}`,
          );
    return above(
      found(cause, { ...witness(pod), event }, { by, node: where }),
      further ? [further] : [],
    );
  }
  return null;
}

function ofUnplaced(scope: Scope, pod: Pod): Shortfall {
  const verdict = conditionOf(pod, 'PodScheduled');
  const own = conditional(pod, 'PodScheduled');
  if (pod.spec.schedulingGates?.length) return found('gated', own);
  // A claim that waits for its first consumer is not to blame for a pod that fits nowhere.
  for (const { key, name: by } of claimsOf(pod)) {
    const claim = scope.get<PersistentVolumeClaim>(`persistentvolumeclaim/${key}`);
    if (claim === undefined) return found('claimMissing', own, { by });
    const isBlamed =
      verdict === undefined
        ? claim.metadata.annotations?.['volume.kubernetes.io/selected-node']
        : /volume/i.test(verdict.message ?? '');
    if (claim.status?.phase === 'Bound' || !isBlamed) continue;
    // A refusal is followed by the next "Provisioning", which says nothing.
    const events = scope.eventsOf(claim);
    const event = events.findLast(({ reason }) => reason === 'ProvisioningFailed') ?? events.at(-1);
    return above(found('claimUnbound', own, { by }), [{ ...witness(claim), event }]);
  }
  const isRefused = verdict?.status === 'False' && verdict.reason !== 'SchedulingGated';
  return found(isRefused ? 'unschedulable' : 'unjudged', own, { by: pod.spec.schedulerName ?? '' });
}

function unreadyOf({ status, spec }: Pod) {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].filter(
    ({ ready, state }) =>
      !ready && (spec.restartPolicy === 'Always' || state.terminated?.exitCode !== 0),
  );
}

function waitingOf(pod: Pod): string {
  const waiting = unreadyOf(pod).find(({ state }) => state.waiting?.message)?.state.waiting;
  return waiting ? `${waiting.reason}: ${waiting.message}` : '';
}

/** In the words of `kubectl describe`. */
function exitOf(pod: Pod): string {
  const [end] = unreadyOf(pod).flatMap(
    ({ state, lastState }) => state.terminated ?? lastState.terminated ?? [],
  );
  return pod.status.message ?? (end ? `Reason: ${end.reason}, Exit Code: ${end.exitCode}` : '');
}

/** What `kubectl get` would show of it first. */
export function gistOf(object: Counted): string {
  if (object.kind === 'Pod') return podStatusOf(object as Pod);
  if (object.spec?.template === undefined) return object.status?.phase ?? '';
  const { have, wanted } = countOf(object);
  return `${have}/${wanted}`;
}

function podsOf(scope: Scope, owner: KubeObject): readonly Pod[] {
  return scope.childrenOf<Pod>(owner, 'Pod');
}

function conditionOf(object: KubeObject, type: string): Condition | undefined {
  return (object as Counted).status?.conditions?.find((one) => one.type === type);
}

function witness<O extends KubeObject>(
  object: O,
  says: (version: O) => string = () => '',
): Witness {
  return { object, says };
}

function conditional(object: KubeObject, type: string): Witness {
  return witness(object, (version) => {
    const { reason, message } = conditionOf(version, type) ?? {};
    return [reason, message].filter(Boolean).join(': ');
  });
}

function found(cause: Cause, own: Witness, values: Values = {}): Shortfall {
  const { kind, metadata } = own.object;
  return { cause, values: { kind, name: metadata.name, ...values }, witnesses: [own] };
}

function below(owners: readonly Witness[], inner: Shortfall): Shortfall {
  return { ...inner, witnesses: [...owners, ...inner.witnesses] };
}

function above(outer: Shortfall, further: readonly Witness[]): Shortfall {
  return { ...outer, witnesses: [...outer.witnesses, ...further] };
}
