/**
 * The binding cycle. The pod and the plugins' reservations are assumed immediately, and the next
 * pod is scheduled while the API server writes the reservations (PreBind) and then the node (Bind).
 */

import type { Body } from '../../../base/kernel/types';
import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import { addNote, setProcessTimer } from '../../../kube/api/processLifecycle';
import type { KubeObject, Node, Pod } from '../../../kube/api/types';
import type { ApiResult } from '../../../kube/client/apiClient';
import { getCached } from '../../../kube/client/informer';
import type { Binding, QueuedPod, ReservedObject, SchedulerState, Snapshot } from '../types';
import { getNextPhase } from './attemptChart';
import { countAttempt } from './attemptDurations';
import { recordPodEvent, SCHEDULED_EVENT } from './eventSeries';
import {
  assumeObject,
  createSnapshot,
  dropPod,
  forgetAssumedObject,
  getListerResource,
  placePod,
} from './nodeCache';
import { sendPodRequest } from './podChart';
import { getProfileForPod } from './profile';
import {
  dispatchClusterEvents,
  type SchedulerContext,
  updateSchedulerState,
} from './schedulerContext';
import { handleSchedulingFailure } from './schedulingFailure';
import { setNominatedNode } from './schedulingQueue';
import { copyBinding } from './updates';

/** Identifies the binding that a request or timer belongs to. */
interface BindingRequestTag extends Body {
  readonly type: 'BOUND' | 'RESERVED' | 'PRE_BIND';
  readonly key: string;
  readonly uid: string;
}

/** volumebinding/binder.go, BindPodVolumes. */
const PRE_BIND_POLL_MICROS = 1_000_000;

export function isAssumed({ cache }: SchedulerState, pod: Pod): boolean {
  return cache.placed.get(getObjectKey(pod))?.isAssumed === true;
}

/** `snapshot` is the one that the node was chosen from. */
export function beginBinding(
  ctx: SchedulerContext,
  queued: QueuedPod,
  node: string,
  snapshot: Snapshot,
): void {
  const { pod } = queued;
  const chosen = snapshot.nodes.get(node)?.node as Node; // the node was feasible
  // An earlier pod with the same name may still be binding.
  unreserve(ctx, ctx.state.bindings.get(getObjectKey(pod)));
  let cache = placePod(ctx.state.cache, pod, node, true);
  const reserved: ReservedObject[] = [];
  for (const { plugin } of getProfileForPod(ctx.state, pod))
    for (const object of plugin.reserve?.(pod, chosen, snapshot) ?? []) {
      cache = assumeObject(cache, object);
      if (plugin.preBind !== undefined) reserved.push({ plugin: plugin.name, object });
    }
  updateSchedulerState(ctx, { cache, queue: setNominatedNode(ctx.state.queue, pod, '') });
  const binding: Binding = {
    queued,
    node,
    phase: 'PreBind',
    since: ctx.now,
    reserved,
    written: 0,
    waited: 0,
  };
  if (reserved.length > 0) {
    const objects = reserved
      .map(({ object }) => `${object.kind} ${getObjectKey(object)}`)
      .join(', ');
    addNote(ctx, 'reserved', { pod: getObjectKey(pod), node, objects });
  }
  advancePreBind(ctx, binding, { isWaiting: reserved.length > 0 });
}

/** Acts on the statechart's choice after a step of PreBind. `plugin` is the one that took it. */
function advancePreBind(
  ctx: SchedulerContext,
  binding: Binding,
  { isWaiting = false, error = '' }: { readonly isWaiting?: boolean; readonly error?: string },
  plugin = '',
): void {
  const { queued, node } = binding;
  const phase = getNextPhase('PreBind', { queued, node, isWaiting, error });
  if (phase === 'Unreserve') failBinding(ctx, binding, `PreBind plugin "${plugin}"`, error);
  else if (phase === 'Bind') sendBinding(ctx, binding);
  else continuePreBind(ctx, binding);
}

function storeBinding(ctx: SchedulerContext, binding: Binding): void {
  updateSchedulerState(ctx, {
    bindings: ctx.state.bindings.with(getObjectKey(binding.queued.pod), binding),
  });
}

function createRequestTag(
  type: BindingRequestTag['type'],
  { queued: { pod } }: Binding,
): BindingRequestTag {
  return { type, key: getObjectKey(pod), uid: pod.metadata.uid };
}

function findBinding({ state }: SchedulerContext, body: Body): Binding | null {
  const { key, uid } = body as BindingRequestTag; // the caller checked the type
  const binding = state.bindings.get(key);
  return binding?.queued.pod.metadata.uid === uid ? binding : null;
}

/** Writes the next reserved object. After the last one it starts polling. */
function continuePreBind(ctx: SchedulerContext, binding: Binding): void {
  storeBinding(ctx, binding);
  const body = binding.reserved[binding.written]?.object;
  if (body === undefined) {
    setProcessTimer(
      ctx,
      `preBind/${getObjectKey(binding.queued.pod)}`,
      PRE_BIND_POLL_MICROS,
      createRequestTag('PRE_BIND', binding),
    );
    return;
  }
  const path = buildApiPath(
    { apiVersion: body.apiVersion, resource: getListerResource(body) },
    body.metadata,
  );
  const tag = createRequestTag('RESERVED', binding);
  sendPodRequest(ctx, tag.uid, { method: 'PUT', path, body }, tag);
}

function handleReservedResponse(
  ctx: SchedulerContext,
  binding: Binding,
  { error, body }: ApiResult,
): void {
  const { reserved, written } = binding;
  const { plugin } = reserved[written] as ReservedObject; // this is the entry that was sent
  const stored = reserved.with(written, { plugin, object: body as KubeObject });
  const next = error === '' ? { ...binding, reserved: stored, written: written + 1 } : binding;
  advancePreBind(ctx, next, { isWaiting: true, error }, plugin);
}

/** Asks the PreBind plugins whether they are done waiting. */
export function pollBinding(ctx: SchedulerContext): void {
  const binding = findBinding(ctx, ctx.event.body);
  if (binding === null) return;
  const { state } = ctx;
  const {
    queued: { pod },
    node,
    reserved,
  } = binding;
  const waited = binding.waited + PRE_BIND_POLL_MICROS;
  const snapshot = createSnapshot(state.cache, 0, [], state.connection.informers);
  const isGone = getCached(state, 'pods', getObjectKey(pod)) === null;
  for (const { plugin } of getProfileForPod(state, pod)) {
    const written = reserved
      .filter((reservation) => reservation.plugin === plugin.name)
      .map(({ object }) => object);
    const result = plugin.preBind?.({ pod, isGone, node, written, waited, snapshot }) ?? 'done';
    if (result === 'done') continue;
    const step = result === 'waits' ? { isWaiting: true } : result;
    advancePreBind(ctx, { ...binding, waited }, step, plugin.name);
    return;
  }
  advancePreBind(ctx, binding, {});
}

function sendBinding(ctx: SchedulerContext, binding: Binding): void {
  storeBinding(ctx, copyBinding(binding, { phase: 'Bind' }));
  const { name, namespace, uid } = binding.queued.pod.metadata;
  const body = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name, namespace, uid },
    target: { kind: 'Node', name: binding.node },
  };
  const path = buildApiPath(
    { apiVersion: 'v1', resource: 'pods' },
    { namespace, name, sub: 'binding' },
  );
  sendPodRequest(ctx, uid, { method: 'POST', path, body }, createRequestTag('BOUND', binding));
}

/** Returns whether the response belonged to this module. */
export function handleBindingResponse(ctx: SchedulerContext, response: ApiResult): boolean {
  const { what, error } = response;
  if (what.type !== 'BOUND' && what.type !== 'RESERVED') return false;
  const binding = findBinding(ctx, what);
  if (binding === null) return true;
  const { queued, node } = binding;
  if (what.type === 'RESERVED') handleReservedResponse(ctx, binding, response);
  else if (getNextPhase('Bind', { queued, node, error }) === 'Unreserve')
    failBinding(ctx, binding, 'Bind plugin "DefaultBinder"', error);
  else {
    const { pod } = queued;
    countAttempt(ctx, pod, 'scheduled', queued.last?.at);
    addNote(ctx, 'bound', { pod: getObjectKey(pod), node });
    recordPodEvent(
      ctx,
      pod,
      SCHEDULED_EVENT,
      `Successfully assigned ${getObjectKey(pod)} to ${node}`,
    );
    storeBinding(ctx, copyBinding(binding, { phase: 'PostBind' }));
    if (!isAssumed(ctx.state, pod)) confirmBinding(ctx, pod);
  }
  return true;
}

/** Only assumptions are rolled back. Completed writes stay, and the next attempt finds them. */
function unreserve(ctx: SchedulerContext, binding: Binding | undefined): void {
  for (const { object } of binding?.reserved ?? [])
    updateSchedulerState(ctx, { cache: forgetAssumedObject(ctx.state.cache, object) });
}

function failBinding(
  ctx: SchedulerContext,
  binding: Binding,
  pluginLabel: string,
  error: string,
): void {
  const { queued, node } = binding;
  const { pod } = queued;
  const key = getObjectKey(pod);
  addNote(ctx, 'bindingRejected', { pod: key, node, error });
  unreserve(ctx, binding);
  updateSchedulerState(ctx, { bindings: ctx.state.bindings.without(key) });
  if (isAssumed(ctx.state, pod)) {
    updateSchedulerState(ctx, { cache: dropPod(ctx.state.cache, key) });
    // Pods that found the node full may fit now.
    dispatchClusterEvents(ctx, [
      { resource: 'AssignedPod', action: 'Delete', before: pod, after: null },
    ]);
  }
  const message = `running ${pluginLabel}: ${error}`;
  const failure = { reason: 'SchedulerError', message, refusedBy: [], events: [] } as const;
  handleSchedulingFailure(ctx, queued, { ...failure, attempt: null });
}

/** Called when the watch shows the pod on its node, so it is no longer assumed. */
export function confirmBinding(ctx: SchedulerContext, pod: Pod): void {
  const { bindings } = ctx.state;
  if (bindings.get(getObjectKey(pod))?.phase === 'PostBind')
    updateSchedulerState(ctx, { bindings: bindings.without(getObjectKey(pod)) });
}
