/**
 * Finds the current statechart state of each etcd member, ReplicaSet or pod, such as "e1 is the
 * leader". Each becomes a token: a name badge drawn inside that state.
 */

import { CONTROLLERS, isLeftOut } from '../../../actions/controllerSwitches';
import { formatPodName, shortenPodNames } from '../../../explain/podNames';
import type { PanelProps } from '../../../hooks/viewProps';
import type {
  Firing,
  FoldedChartView,
  ReconcileChartId,
} from '../../../sim/kube/contract/foldedChart';
import { getMembers, listCountedMembers } from '../../../store/selectors';
import type { Token } from '../../../viz/statechart/layoutTokens';

type Objects = PanelProps['instant']['objects'];

export interface Occupancy {
  /** A stopped member's state is `off`. */
  readonly tokens: readonly (Token & { readonly state: string })[];
  /** The recent transitions to highlight. Empty if they are outdated. */
  readonly path: readonly Firing[];
  /** A state that this cluster never enters. */
  readonly unusedState?: string;
  /** No process runs the statechart. */
  readonly isOff?: boolean;
}

/** `subject` is the only etcd member to show, or the pod or workload that is followed. */
export function readOccupancy(
  view: FoldedChartView,
  objects: Objects,
  subject?: string,
): Occupancy {
  if (view.machine === 'raft') return readMembers(view, objects, subject);
  if (view.machine === 'scheduling') return readPods(view, objects, subject);
  if (view.machine === 'request') return readRequest(view, objects, subject);
  return readController(view.machine, view, objects, subject);
}

export function getShortName(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}

function readMembers({ path }: FoldedChartView, objects: Objects, only?: string): Occupancy {
  const all = getMembers(objects);
  const members =
    only === undefined ? listCountedMembers(all) : all.filter(({ name }) => name === only);
  const tokens = members.map(({ name, role, status }) => ({
    id: name,
    name,
    state: status === 'stopped' ? 'off' : role,
    isInactive: status !== 'running',
  }));
  const last = path.at(-1);
  const role = tokens.find(({ id }) => id === last?.subject)?.state ?? 'off';
  // Stopping and restarting are no transitions, but they end the member's path.
  const isCurrent = role === last?.target || (role !== 'off' && role !== 'follower');
  const invariants = objects.get('lamp');
  const hasPreVote =
    invariants?.kind !== 'lamp' ||
    invariants.rules.preVote ||
    tokens.some(({ state }) => state === 'precandidate');
  return {
    tokens,
    path: isCurrent ? path : [],
    ...(!hasPreVote && { unusedState: 'precandidate' }),
  };
}

function readRequest({ path }: FoldedChartView, objects: Objects, subject?: string): Occupancy {
  const isOff = [...objects.values()].every(
    (view) => view.kind !== 'apiserver' || view.status === 'stopped',
  );
  const id = subject ?? path[0]?.subject;
  if (isOff || !id) return { tokens: [], path: [], isOff };
  return { tokens: [{ id, name: '', state: path.at(-1)?.target ?? 'authenticate' }], path };
}

function readController(
  machine: ReconcileChartId,
  { path }: FoldedChartView,
  objects: Objects,
  subject = '',
): Occupancy {
  const controller = machine === 'cloudNodeLifecycle' ? 'cloudNode' : machine;
  const kind = CONTROLLERS[controller].manager === 'controller-manager' ? 'controllers' : 'cloud';
  const managers = [...objects.values()]
    .filter((object) => object.kind === 'controllers' || object.kind === 'cloud')
    .filter((manager) => manager.kind === kind && !isLeftOut(controller, manager.line.controllers))
    .filter(({ status }) => status !== 'stopped');
  const leader = managers.find(({ isLeading }) => isLeading);
  if (leader === undefined) return { tokens: [], path: [], isOff: managers.length === 0 };
  const last = path.at(-1);
  const key = last?.subject ?? subject;
  // A Deployment's ReplicaSet ends in the hash of its pod template, which no token has room for.
  const name = /^[a-z]/.test(key)
    ? getShortName(key).replace(/-[b-df-hj-np-tv-z0-9]{8,10}$/, '')
    : '';
  const isInactive = leader.status === 'paused';
  return { tokens: [{ id: key, name, state: last?.target ?? 'wait', isInactive }], path };
}

function readPods({ path }: FoldedChartView, objects: Objects, subject?: string): Occupancy {
  const schedulers = [...objects.values()]
    .filter((object) => object.kind === 'scheduler')
    .filter(({ status }) => status !== 'stopped');
  if (schedulers.length === 0) return { tokens: [], path: [], isOff: true };
  const last = path.at(-1);
  const moving = `pod/${subject ?? last?.subject}`;
  const states = new Map<string, string>();
  if (objects.get(moving) !== undefined) states.set(moving, last?.target ?? 'queue');
  const shownPath = states.size === 0 ? [] : path;
  for (const { queue, bindings } of schedulers.filter(({ isLeading }) => isLeading)) {
    for (const { pod } of queue) if (pod !== moving) states.set(pod, 'queue');
    // While the picture follows one pod, it has not yet shown the others being placed.
    for (const { pod } of subject === undefined ? bindings : [])
      if (pod !== moving) states.set(pod, 'bind');
  }
  const shortNames = shortenPodNames([...states.keys()].map(getShortName));
  const tokens = [...states].map(([id, state]) => ({
    id,
    name: formatPodName(getShortName(id), shortNames),
    state,
  }));
  return { tokens, path: shownPath };
}
