/**
 * Decides which events follow from a command. An event does if one of its recorded causes does,
 * except where unrelated work shares a log, a queue or a timer. There the request's ID, the
 * revision or the pod decides.
 */

import type { History } from '../../player/history';
import { isSameJson } from '../../sim/base/kernel/json';
import type { Micros, SimEvent } from '../../sim/base/kernel/types';
import { hasPodSelector } from '../../sim/control-plane/controller-manager/controllers/endpoints/shared';
import type { ApiResponse, ApiWatch } from '../../sim/kube/api/api';
import { isReady } from '../../sim/kube/api/conditions';
import type { KubeObject, Node, Pod, Service } from '../../sim/kube/api/types';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { getEntityKind } from '../../sim/kube/contract/entities';
import { Obstacles } from './obstacles';
import { type ApiCall, isUserCall, type ObjectWrite, StorageLog } from './storageLog';
import type { Reconcile } from './work';

/** Events that would happen without the command, or that serve everyone on a connection. */
const SHARED_EVENTS: ReadonlySet<string> = new Set([
  ...['TICK', 'LEASE_CHECK', 'TEND', 'ADVERTISE', 'LEASE', 'ROUND', 'QUEUE'],
  ...['DUE', 'PING_DUE', 'ApiAccepted', 'ApiHangUp'],
]);
const CONTROLLED_KIND =
  /^(Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|Service|Namespace)$/;
/** A manager that has started works through its backlog within this time. */
const BACKLOG_MICROS = 1_000_000;

export class CommandScope {
  readonly storage: StorageLog;
  readonly obstacles: Obstacles;
  /** By manager, the names of the user's objects that it has yet to reconcile. */
  readonly backlogs = new Map<string, { readonly names: Set<string>; until: Micros }>();
  /** Until when a controller's periodic pass over `RESOURCE/NAME` acts on the command's change. */
  readonly polled = new Map<string, Micros>();
  /** Nodes that will report with their next periodic status that a removed pod's volume is free. */
  readonly unmountingNodes = new Set<string>();
  private readonly events = new Set<number>();
  private readonly requests = new Set<string>();
  private readonly revisions = new Set<number>();
  private readonly watchEvents = new Set<number>();
  private readonly reconciles = new Map<number, Reconcile>();
  /** Whether the command made the latest change that a pod's scheduler or kubelet must act on. */
  private readonly podChanges = new Map<string, boolean>();
  /** Whether the latest work on a pod followed from the command. */
  private readonly podWork = new Map<string, boolean>();
  /** Events that follow from the command only for its own pods, such as those of a backlog. */
  private readonly podEvents = new Set<number>();

  constructor(world: ClusterWorld, history: History) {
    this.storage = new StorageLog(world);
    this.obstacles = new Obstacles(this.storage, history);
  }

  has(event: number): boolean {
    return this.events.has(event);
  }

  /** Overrides the recorded causes of the latest event. */
  set(event: number, isOwn: boolean): void {
    if (isOwn) this.events.add(event);
    else this.events.delete(event);
  }

  getReconcile(event: number): Reconcile | undefined {
    return this.reconciles.get(event);
  }

  /** `pod` is `NAMESPACE/NAME`. */
  ownsPod(pod: string): boolean | undefined {
    return this.podChanges.get(pod) ?? this.podWork.get(pod);
  }

  /** The command has supplied what a pod waits for. */
  adoptPod(pod: string): void {
    this.podChanges.set(pod, true);
  }

  /** The command has written to etcd without an API server. */
  adoptRevision(revision: number): void {
    this.revisions.add(revision);
  }

  /** Returns when the first timer ends that a component has set because of the command. */
  findNextTimer({ queue, entities }: ClusterWorld): Micros {
    let first = Infinity;
    for (const { at, to, key, seq, body, causes } of queue.items()) {
      const isRoutine =
        /^(etcd|apiserver|lab)\//.test(to) || /^(ELECTION|LEASE|NODE_STATUS)$/.test(body.type);
      if (
        !isRoutine &&
        causes.some((cause) => this.has(cause)) &&
        entities.get(to)?.timers.get(key) === seq
      )
        first = Math.min(first, at);
    }
    return first;
  }

  /** Takes the next event of the run, and returns the objects that it stores. */
  add(event: SimEvent): ObjectWrite[] {
    this.trackReconcile(event);
    if (this.followsFromCommand(event)) this.events.add(event.id);
    const writes = this.storage.readWrites(event);
    for (const write of writes) this.addWrite(write);
    if (/^(scheduler|kubelet)\//.test(event.to)) this.addPodWork(event);
    return writes;
  }

  /** A scheduler or a kubelet goes from one pod to the next, which may be another command's. */
  private addPodWork(event: SimEvent): void {
    const { id, notes } = event;
    const isInherited = this.isForOwnPods(event);
    const isCaused = this.has(id);
    if (isInherited || !isCaused) this.podEvents.add(id);
    for (const { reason, data } of notes) {
      if (!/^(podWorker|scheduled|unschedulable|preempted)$/.test(reason)) continue;
      const pod = String(data.pod);
      const follows = isCaused && (!isInherited || this.podWork.get(pod) === true);
      this.set(id, this.podChanges.get(pod) ?? follows);
      this.podWork.set(pod, this.has(id));
    }
  }

  private isForOwnPods({ causes }: SimEvent): boolean {
    const own = causes.filter((cause) => this.has(cause));
    return own.length > 0 && own.every((cause) => this.podEvents.has(cause));
  }

  private followsFromCommand(event: SimEvent): boolean {
    const { body, causes, from, to } = event;
    const id = 'id' in body ? String(body.id) : '';
    const isCaused = causes.some((cause) => this.events.has(cause));
    switch (body.type) {
      case 'ApiRequest': {
        const call = this.storage.addCall(event, this.reconciles.get(event.id));
        call.isRetry = this.obstacles.takeRetry(call);
        if (call.isRetry && call.info.subresource === 'binding')
          this.adoptPod(`${call.info.namespace}/${call.name}`);
        call.isOwn = call.isRetry || this.ownsCall(call, isCaused);
        if (call.isOwn) this.requests.add(id);
        if (call.isOwn) this.obstacles.addOwnCall(call);
        return call.isOwn;
      }
      case 'ApiResponse':
        this.storage.calls.delete(id);
        return this.requests.has(id);
      case 'ApiRefused':
        this.storage.calls.delete(id);
        return to.startsWith('kubectl/') && isCaused && id !== '';
      case 'ApiWatch':
        this.watchEvents.add(event.id);
        if (to.startsWith('kubectl/')) return this.requests.has(id);
        return (body as ApiWatch).events.some(
          ({ type, object }) => type !== 'BOOKMARK' && this.wrote(object),
        );
      case 'Request':
        if (from.startsWith('apiserver/'))
          return this.storage.addEtcdRequest(event)?.isOwn === true;
        if (isCaused) this.requests.add(id);
        return isCaused;
      case 'Response':
        return this.storage.addEtcdResponse(event, id)?.isOwn ?? this.requests.has(id);
      case 'Watch':
        return isCaused && !to.startsWith('apiserver/');
      case 'SYNC': {
        // A worker's previous key is among the causes, so the changes that queued this one count.
        const changes = causes.filter((cause) => this.watchEvents.has(cause));
        const isOwn = changes.length === 0 ? isCaused : changes.some((cause) => this.has(cause));
        if (isOwn && changes.length > 0) this.backlogs.delete(getEntityKind(to));
        return isOwn;
      }
      default:
        return isCaused && !SHARED_EVENTS.has(body.type);
    }
  }

  private wrote(object: KubeObject): boolean {
    return this.revisions.has(Number(object.metadata?.resourceVersion));
  }

  private ownsCall({ event, info, name, body }: ApiCall, isCaused: boolean): boolean {
    const sender = getEntityKind(event.from);
    if (info.resource === 'pods' && (sender === 'kubelet' || info.subresource === 'binding'))
      return sender === 'kubectl'
        ? isCaused
        : (this.ownsPod(`${info.namespace}/${name}`) ?? (isCaused && !this.isForOwnPods(event)));
    if (sender === 'controllers' && event.at <= (this.polled.get(`${info.resource}/${name}`) ?? 0))
      return true;
    const backlog = this.backlogs.get(sender);
    if (isCaused || backlog === undefined || event.at > backlog.until) return isCaused;
    // A manager that starts later learns of the change from a list, together with all others.
    const stored = this.storage.getObject(`/registry/${info.resource}/${info.namespace}/${name}`);
    const names = [name, info.namespace, ...listOwners(stored ?? body)];
    if (!names.some((other) => backlog.names.has(other))) return false;
    backlog.until = Math.min(backlog.until, event.at + BACKLOG_MICROS);
    return true;
  }

  private addWrite(write: ObjectWrite): void {
    const { call, revision, object, before, isRemoval } = write;
    const isUnmounted = object.kind === 'Node' && countVolumes(object) < countVolumes(before);
    if (isUnmounted && this.unmountingNodes.delete(object.metadata.name)) call.isOwn = true;
    if (call.isOwn) this.revisions.add(revision);
    if (call.isOwn && isUserCall(call)) this.addToBacklogs(write);
    if (object.kind !== 'Pod') return;
    const { metadata, spec } = object as Pod;
    const pod = `${metadata.namespace}/${metadata.name}`;
    const hasClaim = spec.volumes?.some((volume) => 'persistentVolumeClaim' in volume);
    if (call.isOwn && isRemoval && hasClaim && spec.nodeName)
      this.unmountingNodes.add(spec.nodeName);
    const needsWork =
      before === null ||
      (isRemoval && !call.event.from.startsWith('kubelet/')) ||
      !metadata.deletionTimestamp !== !before.metadata.deletionTimestamp ||
      !isSameJson(spec, (before as Pod).spec);
    if (needsWork) this.podChanges.set(pod, call.isOwn);
    else if (call.isOwn && isUserCall(call) && spec.nodeName && !this.podChanges.has(pod))
      this.podChanges.set(pod, false);
    else if (this.podChanges.get(pod) && isReady(object as Pod) && !metadata.deletionTimestamp)
      this.podChanges.delete(pod);
  }

  private addToBacklogs({ object, isRemoval }: ObjectWrite): void {
    const names = CONTROLLED_KIND.test(object.kind) ? [object.metadata.name] : listOwners(object);
    const isWatched = CONTROLLED_KIND.test(
      /^(Pod|EndpointSlice)$/.test(object.kind)
        ? String(object.metadata.ownerReferences?.[0]?.kind)
        : object.kind,
    );
    if (!isWatched) return;
    const managers = object.kind === 'Service' ? ['cloud'] : [];
    // No controller of kube-controller-manager writes endpoints for a Service without a selector.
    if (object.kind !== 'Service' || isRemoval || hasPodSelector(object as Service))
      managers.push('controllers');
    for (const manager of managers) {
      const backlog = this.backlogs.get(manager) ?? { names: new Set(), until: Infinity };
      for (const name of names) backlog.names.add(name);
      this.backlogs.set(manager, backlog);
    }
  }

  private trackReconcile({ id, at, body, causes, notes, from }: SimEvent): void {
    if (body.type === 'ApiWatch' || /^(etcd|lab)\//.test(from)) return;
    const named = 'controller' in body ? { controller: String(body.controller) } : undefined;
    const reconcile: Reconcile | undefined =
      body.type === 'ApiResponse'
        ? this.storage.calls.get((body as ApiResponse).id)?.reconcile
        : (named ?? causes.map((cause) => this.reconciles.get(cause)).findLast(Boolean));
    if (reconcile === undefined) return;
    this.reconciles.set(id, reconcile);
    const end = notes.find(({ reason }) => reason === 'synced');
    if (end !== undefined) reconcile.end ??= { event: id, at, key: String(end.data.key) };
  }
}

function countVolumes(node: KubeObject | null): number {
  return (node as Node | null)?.status?.volumesInUse?.length ?? 0;
}

function listOwners({ metadata }: Partial<KubeObject>): string[] {
  const owners = metadata?.ownerReferences;
  return Array.isArray(owners) ? owners.map((owner) => String(owner?.name)) : [];
}
