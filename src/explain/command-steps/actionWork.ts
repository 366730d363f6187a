/** Reads the direct effects of an action on processes and on the network. */

import { countMembers, diagnoseQuorum } from '../../diagnosis/etcd/quorum';
import { getName, isProcessRunning } from '../../diagnosis/instances';
import { getAction } from '../../player/directActions';
import type { History } from '../../player/history';
import type { Micros, Note, SimEvent } from '../../sim/base/kernel/types';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { getEntityKind } from '../../sim/kube/contract/entities';
import type { RequestRecord } from '../../sim/nodes/host/serviceTypes';
import { FAULTS, REPAIRS } from '../facts/causeRules';
import type { Fact } from '../facts/types';
import { findOutage } from './outages';
import { getStore } from './storeWork';
import { createWork, type Work } from './work';

/** The action itself, at the moment when it has taken effect, attached to its target. */
export function createActionWork(
  history: History,
  start: SimEvent,
  fact: Fact,
  deliveries: readonly SimEvent[],
): Work {
  const receiver = deliveries[0]?.to ?? '';
  const { target }: Readonly<Record<string, unknown>> = { ...getAction(start) };
  // An `isolate` action is delivered to the network, but its step is shown at the isolated process.
  const named = [...history.worldAt(start.id).entities.keys()].filter(
    (id) => getName(id) === target,
  );
  const entity =
    named.find((id) => id.startsWith('kubelet/')) ??
    (receiver.startsWith('network') ? named[0] : undefined) ??
    receiver;
  return createWork(deliveries.findLast(({ at }) => at === start.at) ?? start, fact, {
    start,
    entity,
  });
}

/** Says what it means for a component that an action has stopped or started one of its processes. */
export function readProcessChanges(history: History, deliveries: readonly SimEvent[]): Work[] {
  const [first, last] = [deliveries[0], deliveries.at(-1)];
  if (first === undefined || last === undefined) return [];
  const [before, after] = [history.worldAt(first.id), history.worldAt(last.id + 1)];
  return deliveries.flatMap((event) => {
    const isRunning = isProcessRunning(after, event.to);
    if (isProcessRunning(before, event.to) === isRunning) return [];
    const fact = findOutage(after, event.to) ?? describeProcess(after, event.to, isRunning);
    return fact === undefined ? [] : createWork(event, fact);
  });
}

function describeProcess(world: ClusterWorld, actor: string, isRunning: boolean): Fact | undefined {
  const kind = getEntityKind(actor);
  if (kind === 'etcd')
    return { kind: 'hasQuorum', actor: kind, values: countMembers(diagnoseQuorum(world)) };
  if (kind === 'lab' || kind === 'kube-proxy') return undefined;
  return { kind: isRunning ? 'processStarted' : 'processStopped', actor };
}

/** Reads a request to a Service that reached a pod. The feed has those that fail. */
export function readRoutedRequest(event: SimEvent, data: Note['data']): Work[] {
  const { service, result } = data as Partial<RequestRecord>;
  if (!service || result?.outcome !== 'served') return [];
  return [
    createWork(event, {
      kind: 'requestRouted',
      actor: 'kube-proxy',
      values: { name: getName(service) },
    }),
  ];
}

const CUTS = /^(partition|cut|cutZones|isolate|flap)$/;
/** The effects are looked for during this time. */
const WINDOW_MICROS = 10_000_000;
/** Longer than the default timeout of a lab's clients. */
const SERVING_SECONDS = 2;

/** Reads what an action does to the traffic that was already flowing. Each effect is told once. */
export class TrafficEffects {
  readonly work = new Map<string, Work>();
  private readonly failingStores = new Set<string>();
  /** When a client first saw each value of a store's key. */
  private readonly seenAt = new Map<string, Micros>();
  private readonly latestWrites = new Map<string, { value: string; sentAt: Micros; at: Micros }>();

  constructor(
    private readonly action: string,
    private readonly since: Micros,
  ) {}

  add(event: SimEvent): void {
    if (event.at > this.since + WINDOW_MICROS) return;
    if (event.kind === 'dropped' && CUTS.test(this.action))
      this.report(event, {
        kind: 'messagesDropped',
        actor: 'network',
        names: [event.from, event.to].map(getName),
      });
    const isRepair = REPAIRS.includes(this.action);
    for (const { reason, data } of event.notes)
      if (reason === 'progress' && data.to === 'replicate' && isRepair)
        this.report(event, { kind: 'caughtUp', actor: event.to, names: [String(data.peer)] });
      else if (
        reason === 'answer' &&
        event.to.startsWith('lab/') &&
        !isRepair &&
        FAULTS.includes(this.action)
      )
        this.readAnswer(event, data);
  }

  private readAnswer(event: SimEvent, { label, outcome, sentAt }: Note['data']): void {
    const actor = getStore(event.to);
    if (outcome !== 'ok') this.failingStores.add(actor);
    if (!this.failingStores.has(actor) && event.at >= this.since + SERVING_SECONDS * 1e6)
      this.report(event, { kind: 'keptServing', actor, values: { seconds: SERVING_SECONDS } });
    const [command, op, key, value = ''] =
      /^(put|get) (.+?)(?:=| → )(.+)$/.exec(String(label)) ?? [];
    if (command === undefined || outcome !== 'ok') return;
    const register = `${actor} ${key}`;
    const seenAt = this.seenAt.get(`${register} ${value}`) ?? event.at;
    this.seenAt.set(`${register} ${value}`, seenAt);
    const write = this.latestWrites.get(register);
    if (op === 'put')
      this.latestWrites.set(register, { value, sentAt: Number(sentAt), at: event.at });
    // Stale for certain: a whole write lies between the value's first observation and this read.
    else if (write && seenAt < write.sentAt && write.at < Number(sentAt))
      this.report(event, {
        kind: 'staleRead',
        actor,
        names: [getName(event.to)],
        values: { command, name: write.value },
      });
  }

  private report(event: SimEvent, fact: Fact): void {
    const key = `${fact.kind} ${fact.actor} ${fact.kind === 'caughtUp' && fact.names}`;
    if (!this.work.has(key))
      this.work.set(key, createWork(event, fact, { selection: `event/${event.id}` }));
  }
}
