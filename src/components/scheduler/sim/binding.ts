import { type Chart, chart, setup, waysOf } from '../../../kernel/machine';
import type { Body } from '../../../kernel/types';
import { keyOf, pathOf } from '../../../kube/api';
import { type Answer, call } from '../../../kube/client/apiClient';
import { cachedOne } from '../../../kube/client/informer';
import { note, wake } from '../../../kube/daemon';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import type { Binding, QueuedPod, Reserved, SchedulerState, Snapshot } from '../types';
import { SCHEDULED, tell } from './eventSeries';
import { assume, dropPod, placePod, resourceOf, restore, snapshotOf } from './nodeCache';
import { profileFor } from './profile';
import { happen, type SchedulerTurn, set } from './schedulerTurn';
import { putBack } from './schedulingFailure';
import { nominate } from './schedulingQueue';

/**
 * The binding cycle: the pod and what plugins have reserved for it count at once, and the next pod is dealt with while
 * the API server writes, first what was reserved (PreBind), then the node (Bind).
 */

/** Of its requests and its timer. */
interface Purpose extends Body {
  readonly type: 'BOUND' | 'RESERVED' | 'PRE_BIND';
  readonly key: string;
  readonly uid: string;
}

/** volumebinding/binder.go, BindPodVolumes. */
const POLL = 1_000_000;

type BindingEvent = { readonly type: 'PREPARED' | 'BOUND' | 'REJECTED' };

const bindingChart: Chart<unknown, BindingEvent> = chart(
  setup({ types: { context: {}, events: {} as BindingEvent } }).createMachine({
    id: 'binding',
    context: {},
    initial: 'PreBind',
    states: {
      PreBind: { on: { PREPARED: 'Bind', REJECTED: 'Unreserve' } },
      Bind: { on: { BOUND: 'PostBind', REJECTED: 'Unreserve' } },
      PostBind: { type: 'final' },
      // The pod does not count on the node any more, and goes back to the queue.
      Unreserve: { type: 'final' },
    },
  }),
);

const nextPhase = waysOf<Binding['phase'], BindingEvent['type']>(bindingChart);

export function isAssumed({ cache }: SchedulerState, pod: Pod): boolean {
  return cache.placed.get(keyOf(pod))?.isAssumed === true;
}

/** `snapshot`: the one by which the node was chosen. */
export function bind(
  turn: SchedulerTurn,
  queued: QueuedPod,
  node: string,
  snapshot: Snapshot,
): void {
  const { pod } = queued;
  const chosen = snapshot.nodes.get(node)?.node as Node; // it was feasible
  // An earlier pod of its name may still be waiting.
  unreserve(turn, turn.state.bindings.get(keyOf(pod)));
  let cache = placePod(turn.state.cache, pod, node, true);
  const reserved: Reserved[] = [];
  for (const { plugin } of profileFor(turn.state, pod))
    for (const object of plugin.reserve?.(pod, chosen, snapshot) ?? []) {
      cache = assume(cache, object);
      if (plugin.preBind !== undefined) reserved.push({ plugin: plugin.name, object });
    }
  set(turn, { cache, queue: nominate(turn.state.queue, pod, '') });
  const binding: Binding = {
    queued,
    node,
    phase: 'PreBind',
    since: turn.now,
    reserved,
    written: 0,
    waited: 0,
  };
  if (reserved.length === 0) writeNode(turn, binding);
  else {
    const objects = reserved.map(({ object }) => `${object.kind} ${keyOf(object)}`).join(', ');
    note(turn, 'reserved', { pod: keyOf(pod), node, objects });
    prepare(turn, binding);
  }
}

function keep(turn: SchedulerTurn, binding: Binding): void {
  set(turn, { bindings: turn.state.bindings.with(keyOf(binding.queued.pod), binding) });
}

function purposeOf(type: Purpose['type'], { queued: { pod } }: Binding): Purpose {
  return { type, key: keyOf(pod), uid: pod.metadata.uid };
}

function bindingFor({ state }: SchedulerTurn, body: Body): Binding | null {
  const { key, uid } = body as Purpose; // the caller has looked at its type
  const binding = state.bindings.get(key);
  return binding?.queued.pod.metadata.uid === uid ? binding : null;
}

/** Writes the next thing that was reserved; after the last it waits. */
function prepare(turn: SchedulerTurn, binding: Binding): void {
  keep(turn, binding);
  const body = binding.reserved[binding.written]?.object;
  if (body === undefined) {
    wake(turn, `preBind/${keyOf(binding.queued.pod)}`, POLL, purposeOf('PRE_BIND', binding));
    return;
  }
  const path = pathOf({ apiVersion: body.apiVersion, resource: resourceOf(body) }, body.metadata);
  call(turn, { method: 'PUT', path, body }, purposeOf('RESERVED', binding));
}

function hearReserved(turn: SchedulerTurn, binding: Binding, { error, body }: Answer): void {
  const { reserved, written } = binding;
  const { plugin } = reserved[written] as Reserved; // that is what was sent
  if (error !== '') reject(turn, binding, `PreBind plugin "${plugin}"`, error);
  else {
    const stored = reserved.with(written, { plugin, object: body as KubeObject });
    prepare(turn, { ...binding, reserved: stored, written: written + 1 });
  }
}

/** Asks the plugins whether what they wait for has happened. */
export function pollBinding(turn: SchedulerTurn): void {
  const binding = bindingFor(turn, turn.event.body);
  if (binding === null) return;
  const { state } = turn;
  const {
    queued: { pod },
    node,
    reserved,
  } = binding;
  const waited = binding.waited + POLL;
  const snapshot = snapshotOf(state.cache, 0, [], state.connection.informers);
  const isGone = cachedOne(state, 'pods', keyOf(pod)) === null;
  for (const { plugin } of profileFor(state, pod)) {
    const written = reserved
      .filter((one) => one.plugin === plugin.name)
      .map(({ object }) => object);
    const said = plugin.preBind?.({ pod, isGone, node, written, waited, snapshot }) ?? 'done';
    if (said === 'done') continue;
    if (said === 'waits') prepare(turn, { ...binding, waited });
    else reject(turn, binding, `PreBind plugin "${plugin.name}"`, said.error);
    return;
  }
  writeNode(turn, binding);
}

function writeNode(turn: SchedulerTurn, binding: Binding): void {
  keep(turn, { ...binding, phase: nextPhase(binding.phase, 'PREPARED') });
  const { name, namespace, uid } = binding.queued.pod.metadata;
  const body = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name, namespace, uid },
    target: { kind: 'Node', name: binding.node },
  };
  const path = pathOf({ apiVersion: 'v1', resource: 'pods' }, { namespace, name, sub: 'binding' });
  call(turn, { method: 'POST', path, body }, purposeOf('BOUND', binding));
}

/** The API server has answered; false = it was asked something else. */
export function hearBinding(turn: SchedulerTurn, answer: Answer): boolean {
  const { what, error } = answer;
  if (what.type !== 'BOUND' && what.type !== 'RESERVED') return false;
  const binding = bindingFor(turn, what);
  if (binding === null) return true;
  if (what.type === 'RESERVED') hearReserved(turn, binding, answer);
  else if (error !== '') reject(turn, binding, 'Bind plugin "DefaultBinder"', error);
  else {
    const {
      queued: { pod },
      node,
      phase,
    } = binding;
    note(turn, 'bound', { pod: keyOf(pod), node });
    tell(turn, pod, SCHEDULED, `Successfully assigned ${keyOf(pod)} to ${node}`);
    keep(turn, { ...binding, phase: nextPhase(phase, 'BOUND') });
    if (!isAssumed(turn.state, pod)) confirmBinding(turn, pod);
  }
  return true;
}

/** Only what was assumed is taken back: what is written stays, and the next attempt finds it. */
function unreserve(turn: SchedulerTurn, binding: Binding | undefined): void {
  for (const { object } of binding?.reserved ?? [])
    set(turn, { cache: restore(turn.state.cache, object) });
}

function reject(turn: SchedulerTurn, binding: Binding, who: string, error: string): void {
  const { queued, node } = binding;
  const { pod } = queued;
  const key = keyOf(pod);
  note(turn, 'bindingRejected', { pod: key, node, error });
  unreserve(turn, binding);
  set(turn, { bindings: turn.state.bindings.without(key) });
  if (isAssumed(turn.state, pod)) {
    set(turn, { cache: dropPod(turn.state.cache, key) });
    // Whoever found the node full may have it now.
    happen(turn, [{ resource: 'AssignedPod', action: 'Delete', before: pod, after: null }]);
  }
  const message = `running ${who}: ${error}`;
  const failing = { reason: 'SchedulerError', message, refusedBy: [], events: [] } as const;
  putBack(turn, queued, { ...failing, attempt: null });
}

/** The watch shows the pod on its node: nothing is assumed any more. */
export function confirmBinding(turn: SchedulerTurn, pod: Pod): void {
  const { bindings } = turn.state;
  if (bindings.get(keyOf(pod))?.phase === 'PostBind')
    set(turn, { bindings: bindings.without(keyOf(pod)) });
}
