/**
 * Builds the Machines view's data for a cluster that the user sets up by hand, without kubeadm.
 * Each process or static pod on a machine becomes a capsule: a rounded bar with its name and state.
 */

import type {
  MachineContents,
  MachineProcess,
  MachineView,
} from '../../sim/nodes/host/machineTypes';
import { compareNames } from '../../viz/compareNames';
import type { PodItem } from '../../viz/kit/pod';
import type { MapModel, MapNode } from '../map/mapModel';
import {
  type Capsule,
  COMPONENT_TONES,
  getComponentRole,
  getStaticPodState,
  isComponent,
} from './capsules';

/** More machines leave no room for their contents. */
const MAX_MACHINES = 12;
/** From top to bottom, as on kubeadm's nodes. Any other program comes first. */
const PROGRAM_ORDER = [...Object.keys(COMPONENT_TONES), 'kubelet', 'kube-proxy', 'containerd'];

export interface HandBuiltMachine {
  readonly view: MachineView;
  readonly contents: MachineContents;
  /** Undefined until a kubelet has run on the machine. */
  readonly node: MapNode | undefined;
  readonly capsules: readonly (Capsule & { readonly title: string })[];
  /** The pods that came from the API server. */
  readonly pods: readonly PodItem[];
}

/** Returns none for a cluster of kubeadm's design, and where a lab conceals what runs. */
export function listHandBuiltMachines(
  views: readonly MachineView[],
  map: MapModel,
): HandBuiltMachine[] {
  const isConcealed = map.unchecked !== undefined;
  if (isConcealed || views.length > MAX_MACHINES || views.some(isKubeadmControlPlane)) return [];
  const nodes = [...map.nodes, ...(map.controlPlaneNodes ?? [])];
  return views
    .toSorted((a, b) => compareNames(a.address, b.address))
    .flatMap((view) => {
      const { contents } = view;
      if (contents === undefined) return [];
      const node = nodes.find(
        ({ name, kubelet }) => name === view.name && kubelet !== 'notStarted',
      );
      const pods = node?.pods.filter(({ id }) => !view.pods.some((pod) => pod.id === id)) ?? [];
      return { view, contents, node, pods, capsules: listCapsules(view, contents, map) };
    });
}

function isKubeadmControlPlane({ contents, components }: MachineView): boolean {
  const apiServer = components.find(({ component }) => component === 'kube-apiserver');
  return !contents?.wasBare && apiServer?.startedBy === 'staticPod';
}

function listCapsules(
  view: MachineView,
  { processes }: MachineContents,
  map: MapModel,
): HandBuiltMachine['capsules'] {
  const staticPods = (view.isOff ? [] : view.pods).map((pod) => ({
    id: pod.entity || pod.id,
    entity: `container/${view.name}/${pod.name}`,
    title: pod.component || pod.name,
    component: pod.component || pod.name,
    node: view.name,
    pod,
    startedBy: 'staticPod' as const,
    state: getStaticPodState(pod),
    role: findRole(pod.component, pod.entity, map),
  }));
  const isReplacedByPod = ({ state, startedBy, program }: MachineProcess) =>
    state !== 'running' &&
    startedBy === 'shell' &&
    view.pods.some((pod) => pod.component === program);
  const daemons = processes
    .filter((process) => !isReplacedByPod(process))
    .map((process) => ({ ...toCapsule(view, process, map), title: process.name }));
  // Several processes can have the same ID, such as a stopped etcd and its replacement. Drawing
  // keys must be unique, so the running process keeps the ID, and the others get a suffix.
  const all = [...staticPods, ...daemons];
  const findOwner = (id: string) =>
    all.find((other) => other.id === id && other.state === 'ready') ??
    all.find((other) => other.id === id);
  const getRank = ({ component }: Capsule) => PROGRAM_ORDER.indexOf(component);
  return all
    .map((capsule, i) =>
      findOwner(capsule.id) === capsule ? capsule : { ...capsule, id: `${capsule.id} ${i}` },
    )
    .sort((a, b) => getRank(a) - getRank(b) || a.title.localeCompare(b.title, 'en'));
}

function toCapsule(view: MachineView, process: MachineProcess, map: MapModel): Capsule {
  const { program, startedBy, state } = process;
  const entity = `about/process/${view.name}/${process.id}`;
  // The kubelet's ID is the key of the whole machine.
  const id = program === 'kubelet' || process.entity === '' ? entity : process.entity;
  const capsule = { id, entity, component: program, node: view.name, startedBy };
  const hasNeverRun = state === 'stopped' && process.argv.length === 0;
  if (hasNeverRun) return { ...capsule, state: null, role: 'notStarted' };
  if (view.isOff || state === 'stopped') return { ...capsule, state: null, role: 'stopped' };
  if (state === 'failed') return { ...capsule, state: 'failing', role: 'failing' };
  return { ...capsule, state: 'ready', role: findRole(program, process.entity, map) };
}

function findRole(program: string, entity: string, map: MapModel): Capsule['role'] {
  if (!isComponent(program)) return 'working';
  const instance = map[COMPONENT_TONES[program]].instances.find(({ id }) => id === entity);
  if (instance !== undefined) return getComponentRole(program, instance, map);
  return entity === '' ? 'starting' : 'working';
}
