/**
 * Simulates the calls that a workload makes to other services while it serves a request. Their
 * outcomes are computed instantly, without network messages, but their CPU and memory cost is
 * charged to the name servers and the called pods (see charges.ts).
 */

import type { Effect } from '../../../base/kernel/types';
import type { Connection, Destination } from '../../../kube/component-base/connection';
import type { DependencyCall } from '../../../kube/config/kubeletSpec';
import { getWorkloadKey } from '../../../kube/config/workloadCalls';
import type { Attempt, FailedCall, Flow } from '../../../kube/contract/podMessages';
import { charge, findOverload, findPayer, listServiceTargets } from '../../dial/charges';
import { dial } from '../../dial/dial';
import { getRules } from '../../dial/origin';
import type { DialWorld, Origin } from '../../dial/types';
import { listPodCalls } from '../../host/currentCalls';
import { findHost } from '../../host/hostLookup';
import type { KubeletEnvironment } from '../../host/kubeletContext';
import type { RuntimeContainer, RuntimePod } from '../../host/kubeletTypes';
import { listReceivers } from '../../host/podNetwork';
import { buildResolverConfig } from '../../host/resolverConfig';
import { forecastStatus } from '../runtime/podServer';

export interface CallContext {
  readonly world: DialWorld;
  readonly environment: KubeletEnvironment;
  readonly effects: Effect[];
  /** Returns another random number below 1 each time. */
  draw(): number;
  /**
   * The outcomes of the workloads' calls for this request, by caller's namespace and address. Each
   * is made once, so a cycle ends, and the work grows with the number of calls and not of paths.
   * Absent for a probe, which makes none of them.
   */
  readonly outcomes?: Map<string, Attempt | null> | undefined;
}

export interface Caller {
  readonly node: string;
  readonly pod: RuntimePod;
  readonly container: RuntimeContainer;
}

/**
 * The maximum length of a chain of images' calls. It bounds the work per request, even if Services call
 * each other in a cycle.
 */
const MAX_DEPTH = 3;

/**
 * Makes the caller's calls in order. Stops at the first required call that fails and returns it, or
 * returns undefined if there is none.
 */
export function callDependencies(
  ctx: CallContext,
  caller: Caller,
  flow: Flow | undefined,
  depth = 0,
): FailedCall | undefined {
  const { pod, container } = caller;
  const calls = depth < MAX_DEPTH ? (container.program.uses.perRequest?.calls ?? []) : [];
  const podKey = `${pod.namespace}/${pod.name}`;
  function makeCall(call: DependencyCall, index: number): Attempt | null {
    let failedAttempt: Attempt | null = null;
    for (let attempt = 0; attempt <= call.retries; attempt += 1) {
      // Each attempt of each call is charged as a separate flow (a steady request rate), so that
      // retries add to the load.
      const attemptFlow = flow && { ...flow, key: `${flow.key}>${index}.${attempt}` };
      failedAttempt = attemptCall(ctx, caller, call, attemptFlow, depth);
      if (failedAttempt === null) break;
    }
    return failedAttempt;
  }
  for (const [index, call] of calls.entries()) {
    const failed = makeCall(call, index);
    if (failed !== null && !call.isOptional) return { ...failed, pod: podKey, host: call.host };
  }
  const { outcomes, world } = ctx;
  const host = findHost(world.entities, caller.node);
  if (outcomes === undefined || host === undefined) return undefined;
  for (const [index, call] of listPodCalls(host, container).entries()) {
    const key = `${pod.namespace} ${call.host}:${call.port}`;
    if (!outcomes.has(key)) {
      outcomes.set(key, null);
      outcomes.set(key, makeCall(call, calls.length + index));
    }
    const failed = outcomes.get(key);
    const workload = getWorkloadKey(container.instance.snapshot.pod);
    if (failed && !call.isOptional)
      return { ...failed, pod: podKey, host: call.host, port: call.port, workload };
  }
  return undefined;
}

/** Makes one attempt at a call. Returns the details if it fails, or null if it succeeds. */
function attemptCall(
  ctx: CallContext,
  { node, pod, container }: Caller,
  { host, port }: DependencyCall,
  flow: Flow | undefined,
  depth: number,
): Attempt | null {
  const { world, effects, draw } = ctx;
  const origin: Origin = {
    host: node,
    address: pod.sandbox?.address ?? '',
    resolver: buildResolverConfig(container.instance.snapshot.pod, pod.sandbox?.dns),
    pick: <T>(items: readonly T[]) => items[Math.floor(draw() * items.length)] as T,
    queries: { flow, draw, effects },
  };
  const connection = dial(world, origin, host, port);
  const { service, destination } = connection;
  // A name on the internet that has been resolved is assumed to answer.
  if (connection.failure?.reason === 'notSimulated') return null;
  effects.push(...chargeCall(world, origin, connection, flow));
  const failure =
    connection.failure ?? (destination && findOverload(world, destination, draw())) ?? undefined;
  const attempt = { node, service, destination, failure };
  if (failure !== undefined) return attempt;
  // Without a destination, there is no program to ask.
  if (destination === null) return null;
  if (!respondsWithoutError(ctx, destination, host)) return attempt;
  // The called program may have dependencies of its own.
  const callee = findPayer(world, destination) ?? findReceiver(world, destination);
  const failedCall =
    callee && callDependencies(ctx, { ...callee, node: destination.node }, flow, depth + 1);
  return failedCall ? { ...attempt, failedCall } : null;
}

/** Returns the pod at an address. A workload's calls are its pod's, so any container stands for it. */
function findReceiver(
  { entities }: DialWorld,
  { node, ip, port }: Destination,
): Omit<Caller, 'node'> | undefined {
  const host = findHost(entities, node);
  const pod = host && listReceivers(host, ip, port)[0]?.pod;
  const container = pod?.containers.at(-1);
  return pod && container && { pod, container };
}

/**
 * Returns the effects that charge a call's cost. A flow to a Service is spread evenly over all its
 * endpoints. Any other call is charged to the pod that it reached.
 */
export function chargeCall(
  world: DialWorld,
  origin: Origin,
  { service, port, destination, failure }: Connection,
  flow: Flow | undefined,
): Effect[] {
  if (flow !== undefined && service !== '')
    return charge(world, listServiceTargets(getRules(world, origin), service, port), flow);
  return destination === null || failure !== null ? [] : charge(world, [destination], flow ?? 1);
}

/** False if the program hangs or responds to `/` with a server error. */
function respondsWithoutError(
  { world: { entities, now }, environment }: CallContext,
  target: Destination,
  name: string,
): boolean {
  const host = findHost(entities, target.node);
  const [receiver] = host ? listReceivers(host, target.ip, target.port) : [];
  if (host === undefined || receiver === undefined) return true;
  const http = { method: 'GET', path: '/', hostHeader: name, userAgent: '' };
  const request = { port: receiver.port, from: '', http };
  const status = forecastStatus({ state: host, now, environment }, receiver.pod.uid, request);
  return typeof status === 'number' ? status < 500 : status !== 'timeout';
}
