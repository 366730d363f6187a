/** Reads the events after a command once, and collects the work that follows from it. */

import { diagnoseQuorum } from '../../diagnosis/etcd/quorum';
import { getAction } from '../../player/directActions';
import type { History } from '../../player/history';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros, SimEvent } from '../../sim/base/kernel/types';
import type { KubeObject } from '../../sim/kube/api/types';
import { parseComponentId } from '../../sim/kube/config/topology';
import type { AnyAction } from '../../sim/kube/contract/dispatch';
import { getEntityKind } from '../../sim/kube/contract/entities';
import type { RequestBody } from '../../sim/kube/etcd-api/messages';
import { CAUSE_RULES, FAULTS, REPAIRS } from '../facts/causeRules';
import { type FactLog, readFacts } from '../facts/factLog';
import { findTrigger } from '../facts/findCauses';
import { isKubeadmFact } from '../facts/readers/kubeadm';
import { isMachineFact } from '../facts/readers/machines';
import type { LoggedFact } from '../facts/types';
import { isSystemName } from '../podNames';
import {
  createActionWork,
  readProcessChanges,
  readRoutedRequest,
  TrafficEffects,
} from './actionWork';
import { getPhase, readOwnService, readWrite, refinePodFact, UserRequests } from './apiWork';
import { AutoscalerEffects } from './autoscalerWork';
import { CommandScope } from './commandScope';
import { continuesCommand, REQUEST_GAP_MICROS } from './findCommand';
import { DECIDED_KINDS, REPLACED_KINDS, STORED_KINDS } from './itemKinds';
import { summarizeKubeadm } from './kubeadmWork';
import { LeaseEffects } from './leaseWork';
import { createMachineWork, MachineEffects, mayBeOfLine } from './machineWork';
import { isBookkeeping } from './selectWork';
import { findPolledObject, findUnfinishedWork, listStalls } from './stalls';
import { isUserCall, type ObjectWrite } from './storageLog';
import { getStore, StoreRequests } from './storeWork';
import {
  MAX_EVENTS,
  NODE_LOSS_MICROS,
  RETRY_MICROS,
  STALL_MICROS,
  TRAILING_MICROS,
  WAIT_MICROS,
} from './traceLimits';
import { findUsersSettleTime } from './usersVerdict';
import { createWork, getWorkKey, type Work } from './work';

const LANE_SETTING = /^(follow|reads|quorums|clients|network|link|relocate|distance|replicas)$/;
const LANE_REQUEST = /^(follow|send)$/;

export class CommandTrace {
  /** The next event to read. */
  next: number;
  /** The time of the latest work, or of the status writes that trail it. */
  lastWriteAt: Micros;
  /** When the users' verdict has followed that work, or 0 if it did not have to. */
  usersSettleAt: Micros = 0;
  isFinal = false;
  /** The action that names the command. In a series of requests it is the first write, or else the last read. */
  title: LoggedFact;
  /** The facts that are the command's work, with the repetitions that its steps leave out. */
  readonly claimed = new Set<LoggedFact>();
  private addedWorkCount = 0;
  private lastWorkAt: Micros;
  private readonly log: FactLog;
  private nextEntry: number;
  private lastRequest: SimEvent;
  private readonly action: AnyAction;
  readonly scope: CommandScope;
  private readonly userRequests: UserRequests;
  private readonly storeRequests: StoreRequests;
  private readonly work = new Map<string, Work>();
  private readonly deliveries: SimEvent[] = [];
  /** What each object that the command has left unfinished waits for, and since when. */
  private readonly unfinished = new Map<string, Work>();
  /** The write that each request of the command made. */
  private readonly writes = new Map<string, ObjectWrite>();
  /** When the timers end that controllers have announced, by pod. */
  private readonly plans = new Map<string, Micros>();
  private readonly followedStores = new Set<string>();
  private isClientRunning = false;
  private hasSucceeded = false;
  private hasLaterFault = false;
  /** The time of the latest fault or write that another command made. */
  private laterChangeAt: Micros = 0;
  /** The decisions that have not been stored yet, by the name of their pod or node. */
  private readonly decisions = new Map<string, Work[]>();
  private readonly leases = new LeaseEffects();
  private nextCheckAt: Micros = 0;
  private expectedUntil: Micros = 0;
  private readonly machines: MachineEffects;
  private readonly traffic: TrafficEffects;
  readonly autoscalers: AutoscalerEffects;

  constructor(
    private readonly history: History,
    private readonly start: SimEvent,
    private readonly entry: LoggedFact,
  ) {
    this.next = start.id + 1;
    this.log = readFacts(history, start.id + 1);
    this.nextEntry = this.log.entries.lastIndexOf(entry) + 1;
    [this.lastWorkAt, this.lastWriteAt, this.lastRequest] = [start.at, start.at, start];
    this.action = getAction(start);
    this.title = entry;
    this.machines = new MachineEffects(history, start.id);
    this.traffic = new TrafficEffects(this.action.do, start.at);
    const world = history.worldAt(start.id);
    this.scope = new CommandScope(world, history);
    this.scope.set(start.id, true);
    this.autoscalers = new AutoscalerEffects(world);
    this.userRequests = new UserRequests(this.scope, history.runContext.cluster.kube);
    const voters =
      history.input.scenario.cluster.lab?.nodes.length ?? diagnoseQuorum(world).voters.length;
    this.storeRequests = new StoreRequests(voters);
  }

  /** The time until which a known timer or timeout may bring more work. */
  get waitsUntil(): Micros {
    const isWaiting = [...this.unfinished.values(), ...this.retries].some(({ fact }) =>
      fact.kind.startsWith('waitFor'),
    );
    return Math.max(
      this.expectedUntil,
      this.leases.waitsUntil,
      this.autoscalers.waitsUntil,
      ...this.plans.values(),
      this.lastWorkAt + (isWaiting ? WAIT_MICROS : 0),
    );
  }

  /** Whether no more work can be expected at `time`, which is just before the next event. */
  private isOver(time: Micros): boolean {
    const { history, userRequests, client } = this;
    const quiet = time - this.lastWorkAt;
    if (time <= Math.max(this.waitsUntil, this.nextCheckAt) || quiet <= REQUEST_GAP_MICROS)
      return false;
    if (quiet > WAIT_MICROS) return true;
    const isBlocked = this.scope.obstacles.blocks(this.work.values(), this.next);
    if (isBlocked || this.unfinished.size > 0 || this.hasBacklog || this.storeRequests.isWaiting) {
      // Any later action may end the stall.
      const { actions, scenario } = history.input;
      const mayHelp = ({ at }: { at: Micros | null }) =>
        at !== null && at >= time - STALL_MICROS && at <= this.lastWorkAt + WAIT_MICROS;
      if (quiet <= STALL_MICROS || actions.some(mayHelp) || scenario.timeline.some(mayHelp))
        return false;
    }
    if (userRequests.isUnanswered) return quiet > NODE_LOSS_MICROS;
    if (this.isClientRunning && !userRequests.isStreaming) return quiet > STALL_MICROS;
    if (
      (client === 'client' && history.input.scenario.cluster.kube === null) ||
      (client === 'kubectl' && userRequests.isReadOnly && !this.machines.isActive)
    )
      return true;
    if (client === undefined && time - this.start.at <= RETRY_MICROS)
      return (
        this.followedStores.size === history.input.scenario.cluster.lab?.lanes.length &&
        LANE_REQUEST.test(this.action.do)
      );
    if (time - Math.max(this.lastWriteAt, this.lastWorkAt) <= TRAILING_MICROS) return false;
    const due = this.scope.findNextTimer(history.worldAt(this.next));
    const isExpected =
      due <= this.lastWorkAt + (this.unfinished.size > 0 ? NODE_LOSS_MICROS : STALL_MICROS);
    if (isExpected) this.nextCheckAt = due + TRAILING_MICROS;
    else this.usersSettleAt = findUsersSettleTime(history.worldAt(this.next), this.lastWriteAt);
    return !isExpected && time > this.usersSettleAt;
  }

  private expect(until: Micros): void {
    this.expectedUntil = Math.max(this.expectedUntil, until);
  }

  /** Reads up to `count` more of the computed events. */
  advance(count: number): void {
    const { history } = this;
    const end = Math.min(history.length, this.next + count);
    this.log.scan(history, end);
    for (; this.next < end && !this.isFinal; this.next += 1) {
      const event = history.event(this.next) as SimEvent;
      // Checked at fixed times, so that the result does not depend on how the run was sliced.
      const time = event.at - (event.at % REQUEST_GAP_MICROS);
      if (time > history.getTimeAfterEvents(event.id) && this.isOver(time)) this.isFinal = true;
      else this.read(event);
      this.isFinal ||= event.id >= this.start.id + MAX_EVENTS;
    }
  }

  /** Returns the work so far, followed by what it waits for. */
  listWork(): Work[] {
    const work = this.listAllWork();
    const others = work.filter(({ fact }) => !isKubeadmFact(fact));
    return (
      summarizeKubeadm(work) ??
      (this.machines.isActive ? this.machines.summarize(this.history, others) : others)
    );
  }

  private listAllWork(): Work[] {
    const { history, start, client } = this;
    const now = history.getTimeAfterEvents(this.next);
    const requests = this.userRequests.listWork();
    const isRejected = requests.some(({ fact }) => 'stage' in (fact.values ?? {}));
    // A client tries several servers, which takes a moment.
    const isConnecting = this.isClientRunning && now - start.at < TRAILING_MICROS;
    const failedConnection =
      client === 'kubectl' && !isConnecting && this.userRequests.findFailedConnection();
    const isQuiet = client !== undefined || LANE_REQUEST.test(this.action.do);
    const work = [
      ...(isQuiet ? [] : [createActionWork(history, start, this.entry.fact, this.deliveries)]),
      ...(client || this.machines.isActive ? [] : readProcessChanges(history, this.deliveries)),
      ...requests,
      ...(failedConnection ? [failedConnection] : []),
      ...this.traffic.work.values(),
      ...this.storeRequests.listWork(now),
      ...[...this.work.values()].filter(
        ({ fact }) =>
          !(
            (isRejected || this.hasSucceeded || this.isClientRunning) &&
            fact.kind === 'commandFailed'
          ),
      ),
    ];
    if (
      this.next > start.id + MAX_EVENTS &&
      (now < this.lastWorkAt + TRAILING_MICROS || this.plans.size > 0)
    )
      return [
        ...work,
        createWork(
          history.event(this.next - 1) ?? start,
          { kind: 'waitForRest', actor: 'you' },
          { entity: '' },
        ),
      ];
    const isOver = this.isFinal || now - this.lastWorkAt >= TRAILING_MICROS;
    const { unfinished, hasBacklog, isFinal, hasSucceeded, retries, next: eventCount } = this;
    const requestState = { client, hasSucceeded, isUnanswered: this.userRequests.isUnanswered };
    const open = { ...requestState, eventCount, unfinished, hasBacklog, isFinal, retries };
    return isOver ? [...work, ...listStalls(history, start, work, open, this.scope)] : work;
  }

  /** The kind of client that runs the command; undefined for any other action. */
  private get client(): string | undefined {
    const [first] = this.deliveries;
    const kind = getEntityKind(first?.to ?? '');
    return /^(kubectl|client)$/.test(kind) && first?.body.type !== 'QUIT' ? kind : undefined;
  }

  private get retries(): Work[] {
    return this.scope.obstacles.listWaits(this.history.getTimeAfterEvents(this.next));
  }

  private get hasBacklog(): boolean {
    return this.scope.backlogs.get('controllers')?.until === Infinity;
  }

  private read(event: SimEvent): void {
    const { scope, history } = this;
    const writes = scope.add(event);
    if (event.kind === 'action') this.readAction(event);
    // A tool that polls or reconnects may end on an event that no recorded cause leads to.
    if (this.endsLine(event)) scope.set(event.id, true);
    if (event.body.type === 'Request' && this.isFollowed(event))
      this.storeRequests.follow(event, scope.storage.charges.has((event.body as RequestBody).id));
    this.storeRequests.add(event);
    this.userRequests.add(event, writes);
    for (const write of writes) this.addWrite(event, write);
    this.addWork(...scope.obstacles.readReplies(event));
    if (scope.polled.has('services/kubernetes')) this.addWork(...readOwnService(event));
    const { entries } = this.log;
    for (; entries[this.nextEntry]?.event === event.id; this.nextEntry += 1) {
      const [entry, count] = [entries[this.nextEntry] as LoggedFact, this.addedWorkCount];
      this.readEntry(event, entry, writes);
      if (this.addedWorkCount > count) this.claimed.add(entry);
    }
    if (!this.hasLaterFault) this.traffic.add(event);
    if (!scope.has(event.id)) return;
    for (const { reason, data } of event.notes)
      if (
        reason === 'stored' &&
        (this.client === 'client' || this.storeRequests.isAbout(String(data.key)))
      ) {
        scope.adoptRevision(Number(data.revision));
        if (this.client === 'kubectl') this.expect(event.at + 2 * TRAILING_MICROS);
      } else if (reason === 'requestEnded') this.addWork(...readRoutedRequest(event, data));
    // A process that was given new flags starts again by itself.
    if (
      event.kind === 'timer' &&
      this.client === undefined &&
      this.deliveries.some(({ id }) => event.causes.includes(id)) &&
      /^(apiserver|controllers|cloud)\//.test(event.to)
    )
      this.addWork(...readProcessChanges(history, [event]));
    // Reading a log starts nothing, although the kubelet looks at the pod again.
    if (event.body.type === 'KubeletRequest' && this.userRequests.isReadOnly)
      scope.set(event.id, false);
    if (event.to === this.deliveries[0]?.to && this.client !== undefined) {
      if (event.kind === 'action') this.isClientRunning = event.body.type !== 'ASK';
      if (event.notes.some(({ reason }) => reason === 'ended' || reason === 'answer')) {
        this.isClientRunning = false;
        this.hasSucceeded = event.notes.some(({ data }) => data.exit === 0);
        this.lastWriteAt = event.at;
      }
    }
  }

  private endsLine({ to, notes }: SimEvent): boolean {
    if (to !== this.deliveries[0]?.to) return false;
    return notes.some(({ reason, data }) => reason === 'ended' && data.number === this.lineNumber);
  }

  private get lineNumber(): unknown {
    return this.deliveries[0]?.notes.find(({ data }) => 'number' in data)?.data.number;
  }

  private readAction(event: SimEvent): void {
    if (event.causes.includes(this.start.id)) {
      this.deliveries.push(event);
      if (this.client === undefined && this.history.input.scenario.cluster.kube !== null)
        this.expect(
          event.at +
            (/^(kubelet|network|provider)/.test(event.to) ? NODE_LOSS_MICROS : STALL_MICROS),
        );
    }
    if (this.log.entries[this.nextEntry]?.event !== event.id || event.to !== '') return;
    if ([...FAULTS, ...REPAIRS].includes(getAction(event).do)) {
      this.hasLaterFault = true;
      if (event.at > this.start.at) this.machines.supersede(event);
    }
    if (FAULTS.includes(getAction(event).do)) this.laterChangeAt = event.at;
    if (!continuesCommand(this.lastRequest, event)) return;
    this.scope.set(event.id, true);
    if (this.userRequests.isReadOnly) this.title = this.log.entries[this.nextEntry] ?? this.title;
    [this.lastRequest, this.lastWorkAt] = [event, event.at];
  }

  private isFollowed({ id, from, to, body }: SimEvent): boolean {
    const { id: request, operation } = body as RequestBody;
    if (from.startsWith('client/')) return this.scope.has(id) && this.isClientRunning;
    if (from.startsWith('apiserver/')) {
      const call = this.scope.storage.callsByEtcdRequest.get(request);
      return (
        call?.isOwn === true &&
        isUserCall(call) &&
        operation.op === 'kv' &&
        operation.kv.op === 'txn'
      );
    }
    // The clients of a consistency cluster keep their schedule, so each store's next request is
    // shown.
    const { do: name, op, lane, node }: Readonly<Record<string, unknown>> = { ...this.action };
    const store = getStore(to);
    if (/\/u\d+$/.test(from)) {
      const isOwn = name === 'send' && !this.followedStores.has(store);
      if (isOwn) this.followedStores.add(store);
      return isOwn;
    }
    if (!LANE_SETTING.test(String(name)) || this.followedStores.has(store)) return false;
    if ((lane && store !== `lab/${lane}`) || (node && to !== `${store}/${node}`)) return false;
    if ((operation.op === 'get') !== (name === 'reads' || op === 'read')) return false;
    if (!node && operation.op !== 'get' && operation.op !== 'put') return false;
    this.followedStores.add(store);
    return true;
  }

  private addWrite(event: SimEvent, write: ObjectWrite): void {
    const { call, id, object } = write;
    if (object.kind === 'Lease') this.addWork(...this.leases.addWrite(event, write));
    if (object.kind === 'Lease' && !isUserCall(call)) return;
    if (call.isOwn) this.scope.obstacles.addWrite(event, write, this.log.entries);
    else if (isUserCall(call)) {
      this.laterChangeAt = event.at;
      this.scope.obstacles.addWrite(event, write, this.work.values());
    }
    if (this.machines.isActive && isSystemName(object.metadata.name)) return;
    const isOwn =
      object.kind === 'Pod'
        ? (this.scope.ownsPod(id.slice('pod/'.length)) ?? false)
        : call.isOwn || this.unfinished.has(id);
    const wait = isOwn && !write.isRemoval ? findUnfinishedWork(object) : undefined;
    const stall = this.unfinished.get(id);
    if (wait === undefined) this.unfinished.delete(id);
    else if (wait.kind !== stall?.fact.kind || call.isOwn)
      this.unfinished.set(id, createWork(event, wait, { entity: wait.actor, objects: [id] }));
    // Somebody else has supplied what the object waited for.
    if (
      stall &&
      !wait &&
      !call.isOwn &&
      /^awaits(Finalizer|Volume|Address|Gates)$/.test(stall.fact.kind)
    )
      this.addWork(stall, readWrite(event, write));
    if (!call.isOwn) return;
    this.writes.set(call.id, write);
    this.completeDecision(event, write);
    if (write.isRemoval && this.scope.unmountingNodes.size > 0)
      this.expect(event.at + RETRY_MICROS);
    if (event.at - this.lastWriteAt <= TRAILING_MICROS) this.lastWriteAt = event.at;
    if (!isUserCall(call)) {
      const work = readWrite(event, write);
      if (!isBookkeeping(work) || this.lastWriteAt === event.at || object.kind !== 'Node')
        this.addWork(work);
      return;
    }
    [this.lastWorkAt, this.lastWriteAt] = [event.at, event.at];
    if (call.info.subresource === 'scale') this.autoscalers.addScaling(id, event.at);
    if (object.kind === 'Node' && write.isRemoval) this.expect(event.at + NODE_LOSS_MICROS);
    const polled = findPolledObject(write, this.scope.storage);
    if (polled !== undefined) {
      this.scope.polled.set(polled, event.at + STALL_MICROS);
      this.expect(event.at + STALL_MICROS);
    }
    if (/^(ConfigMap|Secret)$/.test(object.kind)) this.adoptWaitingPods(event, object.metadata);
  }

  /** Extends a decision to the write that carries it out. */
  private completeDecision({ id, at }: SimEvent, { object, call }: ObjectWrite): void {
    if (object.kind !== 'Node' && !(object.kind === 'Pod' && call.info.verb === 'delete')) return;
    const decision = this.decisions.get(object.metadata.name)?.shift();
    if (decision?.entity === call.event.from && at - decision.at < TRAILING_MICROS)
      this.work.set(getWorkKey(decision), { ...decision, event: id, at });
  }

  /** Whether a component's timer leads back to the command, although the trouble is another's. */
  private isOtherTrouble({ at, fact: { kind, node, names, values } }: LoggedFact): boolean {
    if (kind === 'podsReady' && this.hasLaterFault && at - this.start.at > RETRY_MICROS)
      return ![...this.work.values()].some(({ fact }) =>
        fact.kind === 'nodesBack'
          ? fact.node === node
          : fact.kind === 'started' && `${fact.names}` === `${names}`,
      );
    // A controller manager's timer also finds the nodes that later commands add or break.
    if (/^evictions(Stopped|Resumed)$/.test(kind) && this.machines.isSuperseded)
      return [...this.work.values()].every(
        ({ fact }) => !/^(nodeSilent|nodesBack|nodesReady)$/.test(fact.kind),
      );
    if (kind === 'tainted') {
      const earlier = [...this.work.values()].filter(({ fact }) => fact.node === node);
      return String(values?.taint).startsWith('unreachable')
        ? earlier.every(({ fact }) => fact.kind !== 'nodeSilent')
        : this.hasLaterFault && earlier.length === 0;
    }
    return (
      kind === 'warning' &&
      this.unfinished.size === 0 &&
      this.laterChangeAt > this.lastWorkAt &&
      at - this.lastWorkAt > TRAILING_MICROS
    );
  }

  /** A kubelet finds missing configuration at its next attempt, which records no cause. */
  private adoptWaitingPods(event: SimEvent, { name, namespace }: KubeObject['metadata']): void {
    for (const { at, fact } of this.log.entries) {
      if (
        fact.kind !== 'podWarning' ||
        at > event.at ||
        !String(fact.values?.message).includes(`"${name}"`)
      )
        continue;
      const pod = `${namespace}/${fact.names?.[0]}`;
      if (getPhase(this.scope.storage.getObject(`/registry/pods/${pod}`) ?? {}) !== 'Pending')
        continue;
      this.scope.adoptPod(pod);
      this.expect(event.at + STALL_MICROS);
    }
  }

  private readEntry(event: SimEvent, entry: LoggedFact, writes: readonly ObjectWrite[]): void {
    const { scope, history } = this;
    const { fact } = entry;
    const { kind, names = [], values } = fact;
    if (REPLACED_KINDS.test(kind)) return;
    if (isKubeadmFact(fact)) {
      if (fact.values?.number === this.lineNumber) this.addWork(createMachineWork(event, fact));
      return;
    }
    if (this.laterChangeAt < this.start.at && this.autoscalers.claim(entry)) {
      scope.set(event.id, true);
      this.addWork(createWork(event, fact));
      return;
    }
    if (this.isOtherTrouble(entry)) {
      scope.set(event.id, false);
      return;
    }
    if (!this.hasLaterFault && this.leases.owns(event, fact)) this.addWork(createWork(event, fact));
    const isStored = event.to.startsWith('etcd/') && STORED_KINDS.test(kind);
    const write = isStored
      ? writes.find(({ object: { kind: stored, metadata } }) =>
          kind === 'endpoints'
            ? stored === 'EndpointSlice' && metadata.ownerReferences?.[0]?.name === values?.name
            : metadata.name === names[0],
        )
      : this.writes.get('id' in event.body ? String(event.body.id) : '');
    const isOwn = this.machines.owns(
      event,
      fact,
      scope.has(event.id) ||
        (this.isClientRunning && this.machines.isActive && mayBeOfLine(event, this.deliveries[0])),
    );
    // A process that another command has started does that command's work.
    if (isOwn === false && /^(containerStarted|leaseAcquired)$/.test(kind))
      scope.set(event.id, false);
    if (isOwn === false) return;
    if (isMachineFact(fact)) {
      this.addWork(createMachineWork(event, fact));
      const isNodeLost =
        /^(unitStopped|unitFailed|poweredOff)$/.test(kind) ||
        (kind === 'daemonStopped' && names[0] === 'kubelet');
      const wait = kind === 'filesChanged' ? RETRY_MICROS : STALL_MICROS;
      this.expect(this.lastWorkAt + (isNodeLost ? NODE_LOSS_MICROS : wait));
      return;
    }
    if (isOwn) scope.set(event.id, true);
    else if (CAUSE_RULES[kind]?.trigger !== undefined) {
      const trigger = findTrigger(history, entry);
      const isCaused = scope.has(event.id) && event.at - this.lastWorkAt < TRAILING_MICROS;
      if (trigger !== undefined || kind === 'nodeSilent')
        scope.set(
          event.id,
          trigger === this.entry || (isCaused && (trigger?.event ?? Infinity) < this.start.id),
        );
    }
    // A restarted controller removes the taint and adds it again, so the eviction is still to come.
    if (kind === 'evictionPlanned')
      for (const [key, { at, fact: other }] of this.work)
        if (
          other.kind === 'evictionCanceled' &&
          other.names?.[0] === names[0] &&
          event.at - at < RETRY_MICROS
        )
          this.work.delete(key);
    const endsPlan = kind === 'evictionCanceled' && this.plans.has(`${names}`);
    if (endsPlan) this.plans.set(`${names}`, event.at + RETRY_MICROS);
    else if (kind === 'evicted' && this.plans.has(`${names}`) && !scope.has(event.id)) {
      this.dropPlan(`${names}`);
      return;
    } else if (!(isStored ? write?.call.isOwn : scope.has(event.id))) return;
    // The log credits every pod status to the kubelet, and etcd's own affairs are not kubectl's.
    if (isStored && fact.actor === 'kubelet' && !write?.call.event.from.startsWith('kubelet/'))
      return;
    if (!isOwn && this.client === 'kubectl' && fact.actor.startsWith('etcd/')) return;
    // A new leader counts a node's grace period from the start.
    if (
      kind === 'leaseAcquired' &&
      parseComponentId(event.to)?.component === 'kube-controller-manager'
    )
      this.expect(event.at + NODE_LOSS_MICROS);
    // A CronJob never ends, so only its first run is told.
    if (
      kind === 'cronStarted' &&
      [...this.work.values()].some((w) => w.fact.kind === kind && w.at < event.at - STALL_MICROS)
    ) {
      this.isFinal = true;
      return;
    }
    if (kind === 'evictionPlanned' || kind === 'jobBackoff')
      this.plans.set(
        `${names}`,
        event.at + Math.min(Number(values?.seconds) * SECOND + TRAILING_MICROS, WAIT_MICROS),
      );
    const { objects = [] } = fact;
    const decision = history.event(fact.decision ?? -1);
    const [pod] = objects.map((id) => scope.storage.getObject(id.replace('pod', '/registry/pods')));
    this.addWork(
      createWork(event, pod === undefined ? fact : refinePodFact(fact, pod), {
        start: (decision && decision.id > this.start.id ? decision : write?.call.event) ?? event,
        entity:
          write?.call.event.from ?? (event.body.type === 'ApiRequest' ? event.from : event.to),
        objects: objects.length === 0 && write ? [write.id] : objects,
        reconcile: write?.call.reconcile ?? scope.getReconcile(event.id),
        ...(write && { change: write, isRetry: write.call.isRetry === true }),
      }),
    );
  }

  /** Another command's taint has evicted the pod sooner. */
  private dropPlan(pod: string): void {
    this.plans.delete(pod);
    for (const [key, { fact }] of this.work)
      if (/^eviction(Planned|Canceled)$/.test(fact.kind) && fact.names?.[0] === pod)
        this.work.delete(key);
  }

  /** Repeated work, as in a crash loop, counts once. */
  private addWork(...all: Work[]): void {
    this.addedWorkCount += all.length;
    for (const work of all) {
      const { kind, node = '', names = [node] } = work.fact;
      const key = getWorkKey(work);
      if (this.work.has(key)) continue;
      this.work.set(key, work);
      if (DECIDED_KINDS.test(kind))
        for (const name of names)
          this.decisions.set(name, [...(this.decisions.get(name) ?? []), work]);
      [this.lastWorkAt, this.lastWriteAt] = [work.at, work.at];
    }
  }
}
