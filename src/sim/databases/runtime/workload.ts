/** The consistency cluster's open-loop clients and their request schedule. */

import { assert, unreachable } from '../../base/kernel/assert';
import type { NoteData } from '../../base/kernel/noteFields';
import { randomFraction, randomUint32 } from '../../base/kernel/random';
import { createChart, setup } from '../../base/kernel/statechart';
import type { Component, CurrentEvent, Effect, EntityId, Micros } from '../../base/kernel/types';
import type { EntityStatechart } from '../../kube/contract/contract';
import { DEADLINE_EXCEEDED } from '../../kube/etcd-api/errors';
import { createLaneActor } from './actor';
import {
  getShortName,
  type LaneOperation,
  type LaneRequest,
  type LaneResponse,
  memoizeChart,
  type Reaction,
} from './protocol';
import type {
  LaneClientBody,
  LaneClientSpec,
  LaneClientState,
  OperationRecord,
  Pace,
  RecordOutcome,
} from './workloadTypes';

/**
 * Returns a client's request number `n`. It depends only on the seed, the client and `n`, so all
 * lanes get the same workload at the same time, and a blocked client skips requests instead of
 * delaying them. Values are unique in the run and increase over time.
 */
function getScheduledOperation(spec: LaneClientSpec, n: number): LaneOperation {
  const value = String(getOperationId(spec, n) + 1);
  if (spec.kind === 'set') return { op: 'add', key: 'set', value };
  const stream = `workload/${spec.name}/key`;
  const key = spec.keys[randomUint32(spec.seed, stream, n) % spec.keys.length] ?? 'x';
  return isScheduledRead(spec, n) ? { op: 'get', key } : { op: 'put', key, value };
}

export function isScheduledRead(spec: LaneClientSpec, n: number): boolean {
  return spec.kind === 'register' && randomFraction(spec.seed, spec.stream, n) < spec.reads;
}

const readCountCache = new WeakMap<LaneClientSpec, number[]>();

/** Counts the reads among the first `n` requests. */
export function countScheduledReads(spec: LaneClientSpec, n: number): number {
  let sums = readCountCache.get(spec);
  if (sums === undefined) {
    sums = [0];
    readCountCache.set(spec, sums);
  }
  for (let i = sums.length; i <= n; i += 1)
    sums.push((sums[i - 1] ?? 0) + (isScheduledRead(spec, i - 1) ? 1 : 0));
  return sums[n] ?? 0;
}

/** IDs are unique among the clients of one kind and increase over time. */
export function getOperationId({ of, position }: LaneClientSpec, n: number): number {
  return n * of + position;
}

/**
 * Returns the time of a client's next request if all clients adopt a pace at `now`. They are
 * staggered within one period. During a run the first client goes last, because it may have sent a
 * request at this very instant.
 */
export function startPace(
  { start, position, of }: Pick<LaneClientSpec, 'start' | 'position' | 'of'>,
  now: Micros,
  every: Micros,
): Omit<Pace, 'from'> {
  const offset = Math.floor((position * every) / of);
  return { at: now < start ? start + offset : now + (offset || every), every };
}

export function getScheduledTime({ paces }: LaneClientSpec, n: number): Micros {
  const { from, at, every } = findLastPace(paces, (pace) => pace.from <= n);
  return at + (n - from) * every;
}

/** Counts the requests scheduled up to and including `at`. */
export function countScheduledUntil({ paces, stop }: LaneClientSpec, at: Micros): number {
  const last = stop === null ? at : Math.min(at, stop - 1);
  let number = 0;
  paces.forEach((pace, i) => {
    if (last < pace.at) return;
    const countInPace = pace.from + Math.floor((last - pace.at) / pace.every) + 1;
    number = Math.max(number, Math.min(countInPace, paces[i + 1]?.from ?? countInPace));
  });
  return number;
}

/** Returns the current interval between requests. */
export function getRequestInterval({ paces }: LaneClientSpec): Micros {
  return findLastPace(paces, () => true).every;
}

function findLastPace(paces: readonly Pace[], predicate: (pace: Pace) => boolean): Pace {
  const lastPace = paces.findLast(predicate);
  assert(lastPace !== undefined, 'a client has a pace from its first request on');
  return lastPace;
}

/**
 * Returns the node that request number `n` goes to. A roaming client moves only between requests.
 */
export function getTargetNode(spec: LaneClientSpec, n: number): EntityId {
  const { node, roam, start } = spec;
  if (roam === undefined) return node;
  const stopsPassed = Math.floor((getScheduledTime(spec, n) - start) / roam.stay);
  return roam.path[stopsPassed % roam.path.length] ?? node;
}

/** A client has at most one open request. */
const definition = setup({
  types: {
    events: {} as { type: 'DUE' } | { type: 'Response' } | { type: 'GIVE_UP' },
  },
}).createMachine({
  id: 'client',
  initial: 'idle',
  states: {
    idle: { on: { DUE: 'waiting' } },
    waiting: { on: { Response: 'idle', GIVE_UP: 'idle' } },
  },
});

export const clientChart = createChart<unknown, { readonly type: string }>(definition);

type ClientChartState = LaneClientState['value'];

const getNextClientState = memoizeChart<ClientChartState>(clientChart, 'request');

/**
 * An open-loop client, whose requests are scheduled at fixed times. A request scheduled while the
 * previous one is open is never sent but counts as offered. After its timeout the client gives up,
 * and a write may still happen.
 */
export const laneClient: Component<LaneClientState> = { react };

function react(state: LaneClientState, event: CurrentEvent): Reaction<LaneClientState> {
  // Lab clients receive only these message bodies.
  const body = event.body as LaneClientBody;
  switch (body.type) {
    case 'START':
      return [state, [scheduleNextRequest(state.spec, state.due, event)]];
    case 'DUE':
      return sendScheduledRequest(state, event);
    case 'GIVE_UP':
      return handleTimeout(state, event);
    case 'PACE':
      return changePace(state, event, body.every);
    case 'Response':
      return handleResponse(state, event, body);
    case 'FIRE':
      // Expires the client's timeout now.
      return body.event === 'GIVE_UP'
        ? handleTimeout(state, { ...event, body: { type: 'GIVE_UP' } })
        : [state, []];
    case 'UNREACHABLE':
      // The client relies on its own timeout.
      return [state, []];
    default:
      return unreachable(body);
  }
}

function scheduleNextRequest(
  spec: LaneClientState['spec'],
  due: number,
  { at }: CurrentEvent,
): Effect {
  const next = getScheduledTime(spec, due);
  return { kind: 'timer', key: 'due', after: Math.max(0, next - at), body: { type: 'DUE' } };
}

/** No response arrived in time, so the outcome is unknown. */
function handleTimeout(state: LaneClientState, event: CurrentEvent): Reaction<LaneClientState> {
  return finishOperation(state, event, {
    outcome: 'info',
    value: null,
    error: DEADLINE_EXCEEDED,
    seen: state.seen,
  });
}

/**
 * The new pace applies from the next request. It replaces any pace that starts at the same request.
 */
function changePace(
  state: LaneClientState,
  event: CurrentEvent,
  every: number,
): Reaction<LaneClientState> {
  const { spec, due: from } = state;
  const paces = spec.paces.filter((pace) => pace.from < from);
  const pace = { from, ...startPace(spec, event.at, every) };
  const next = { ...spec, paces: [...paces, pace] };
  return [{ ...state, spec: next }, [scheduleNextRequest(next, from, event)]];
}

function sendScheduledRequest(
  state: LaneClientState,
  event: CurrentEvent,
): Reaction<LaneClientState> {
  const { spec, open, due: number } = state;
  if (spec.stop !== null && event.at >= spec.stop) return [state, []];
  const nextNumber = number + 1;
  const nextTimer = scheduleNextRequest(spec, nextNumber, event);
  if (open !== null) return [{ ...state, due: nextNumber }, [nextTimer]];
  const operation = getScheduledOperation(spec, number);
  const request: LaneRequest = {
    type: 'Request',
    id: toRequestId(event.to, number),
    client: event.to,
    operation,
    seen: state.seen,
  };
  const timeoutBody: LaneClientBody = { type: 'GIVE_UP' };
  return [
    {
      spec,
      due: nextNumber,
      open: {
        number,
        id: getOperationId(spec, number),
        f: operation.op === 'get' ? 'read' : 'write',
        operation,
        call: event.at,
        called: event.id,
      },
      done: state.done,
      seen: state.seen,
      value: getNextClientState(state.value, 'DUE'),
    },
    [
      { kind: 'send', to: getTargetNode(spec, number), body: request },
      { kind: 'timer', key: 'giveUp', after: spec.timeout, body: timeoutBody },
      nextTimer,
    ],
  ];
}

/** Returns an ID such as `lab/etcd/c1#4`, which is unique in the run. */
function toRequestId(client: string, number: number): string {
  return `${client}#${number}`;
}

function handleResponse(
  state: LaneClientState,
  event: CurrentEvent,
  response: LaneResponse,
): Reaction<LaneClientState> {
  // Ignores a response that arrives after the client has given up.
  if (state.open === null || response.id !== toRequestId(event.to, state.open.number))
    return [state, []];
  const seen = Math.max(state.seen, response.version);
  const outcome: RecordOutcome = response.ok ? 'ok' : response.certain ? 'fail' : 'info';
  return finishOperation(state, event, {
    outcome,
    value: response.value,
    error: response.error,
    seen,
  });
}

function finishOperation(
  state: LaneClientState,
  event: CurrentEvent,
  {
    outcome,
    value,
    error,
    seen,
  }: Pick<OperationRecord, 'outcome' | 'value' | 'error'> & Pick<LaneClientState, 'seen'>,
): Reaction<LaneClientState> {
  const { open, spec, due } = state;
  if (open === null) return [state, []];
  const record: OperationRecord = {
    number: open.number,
    id: open.id,
    f: open.f,
    operation: open.operation,
    call: open.call,
    called: open.called,
    ret: event.at,
    outcome,
    value,
    error,
    ended: event.id,
  };
  return [
    {
      spec,
      due,
      open: null,
      done: state.done.append(record),
      seen,
      value: getNextClientState(state.value, event.body.type),
    },
    [{ kind: 'cancel', key: 'giveUp' }, createAnswerNote(spec.name, record)],
  ];
}

export function createAnswerNote(client: string, record: OperationRecord): Effect {
  const { outcome, error: text, call: sentAt } = record;
  const data: NoteData<'answer'> = { client, label: formatRecord(record), outcome, text, sentAt };
  return { kind: 'note', reason: 'answer', about: client, data };
}

/** Formats a record as `put x=431`, `get x → 430` or `add 12`. */
function formatRecord({ operation, outcome, value }: OperationRecord): string {
  if (operation.op === 'put') return `put ${operation.key}=${operation.value}`;
  if (operation.op === 'add') return `add ${operation.value}`;
  return outcome === 'ok' ? `get ${operation.key} → ${value ?? '∅'}` : `get ${operation.key}`;
}

/** A client is always running, because it has no host that could fail. */
export function getClientActors(client: LaneClientState): readonly EntityStatechart[] {
  const { spec, due, open, done, seen, value } = client;
  const node = getTargetNode(spec, Math.max(0, due - 1));
  return [
    createLaneActor({
      definition: clientChart.definition,
      value,
      context: client,
      fields: [
        { name: 'value', value },
        { name: 'node', value: getShortName(node) },
        { name: 'due', value: due },
        { name: 'open', value: open === null ? null : `${spec.name}#${open.number}` },
        { name: 'done', value: done.length },
        { name: 'seen', value: seen },
        { name: 'every', value: getRequestInterval(spec), unit: 'duration' },
        { name: 'timeout', value: spec.timeout, unit: 'duration' },
      ],
      // Requests are scheduled at fixed times, whatever the client does.
      triggers: { DUE: 'clock', GIVE_UP: 'fire' },
    }),
  ];
}
