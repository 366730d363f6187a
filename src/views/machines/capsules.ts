/**
 * In the Machines view, each program on a machine is drawn as a rounded bar, called a capsule. This
 * file has a capsule's data, and derives the state and the role that it shows.
 */

import type { ComponentName } from '../../sim/kube/config/machineSpec';
import type { MachinePodView } from '../../sim/nodes/host/machineTypes';
import { getPodState } from '../../viz/kit/describePods';
import type { PodState } from '../../viz/kit/pod';
import type { MapComponent, MapInstance, MapModel } from '../map/mapModel';

/**
 * Each program's component on the map, which also names its color. The keys are in drawing order,
 * from the top: the API server is next to the load balancer, and etcd next to its peers.
 */
export const COMPONENT_TONES: Readonly<Record<ComponentName, MapComponent>> = {
  'kube-apiserver': 'apiserver',
  'kube-controller-manager': 'controller-manager',
  'kube-scheduler': 'scheduler',
  'cloud-controller-manager': 'cloud-controller-manager',
  etcd: 'etcd',
};

/** What a capsule says that its program is doing. */
type ComponentRole =
  | 'serving'
  | 'working'
  | 'leader'
  | 'standby'
  | 'follower'
  | 'learner'
  | 'noLeader'
  | 'paused'
  | 'cutOff'
  | 'failing'
  | 'starting'
  | 'notStarted'
  | 'noFile'
  | 'stopped'
  | 'unchecked'
  /** Hidden, because a lesson's question asks for it. */
  | 'inQuestion';

export interface Capsule {
  /** The ID of its process. */
  readonly id: string;
  /** The ID of the card that a click opens. */
  readonly entity: string;
  readonly component: string;
  readonly node: string;
  /** Null if it has no pod, or if a lab conceals it. */
  readonly state: PodState | null;
  readonly role: ComponentRole;
  readonly pod?: MachinePodView;
  /** Absent where the picture already shows it, as below a folder of manifests. */
  readonly startedBy?: 'shell' | 'systemd' | 'staticPod';
}

export const isComponent = (program: string): program is ComponentName =>
  Object.hasOwn(COMPONENT_TONES, program);

export function getStaticPodState({ phase, isReady, name }: MachinePodView): PodState {
  return getPodState({
    node: name,
    phase: /^(Pending|ContainerCreating|Init:)/.test(phase) ? 'Pending' : 'Running',
    printedStatus: phase,
    isReady,
    isEnding: phase === 'Terminating',
  });
}

export function getComponentRole(
  name: ComponentName,
  instance: MapInstance,
  map: MapModel,
): ComponentRole {
  if (instance.status !== 'running') return instance.status === 'paused' ? 'paused' : 'starting';
  if (instance.isCutOff) return 'cutOff';
  if (instance.trouble) return 'failing';
  if (name === 'kube-apiserver') return 'serving';
  if (instance.isLeading)
    return map[COMPONENT_TONES[name]].instances.length > 1 ? 'leader' : 'working';
  if (!map[COMPONENT_TONES[name]].instances.some(({ isLeading }) => isLeading)) return 'noLeader';
  if (!('role' in instance)) return 'standby';
  return instance.role === 'learner' ? 'learner' : 'follower';
}
