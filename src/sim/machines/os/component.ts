import { failInvariant } from '../../base/kernel/assert';
import type { Component } from '../../base/kernel/types';
import type { ApiServerState } from '../../control-plane/apiserver/types';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { ClusterSpec } from '../../kube/config/spec';
import {
  COMPONENT_NAMES,
  getComponentId,
  getFirstNode,
  LOAD_BALANCER_ADDRESS,
  listSpares,
  parseComponentId,
  parseProgramId,
} from '../../kube/config/topology';
import type { ComponentModule, ComponentModules } from '../../kube/contract/contract';
import { listStates } from '../../kube/contract/entities';
import type { KubeletState } from '../../nodes/host/kubeletTypes';
import { getHostUsage } from '../../nodes/kubelet/component';
import { withCpuMeter } from '../../nodes/kubelet/cpuMeter';
import { asProgram } from '../programs/asProgram';
import type { MachineEnvironment } from './context';
import { asHostedProcess } from './hostedProcess';
import { installMachine, installObjects } from './install';
import { withMachine } from './machine';
import { buildLoadBalancerView, buildMachineView, getMachineOutcome } from './machineView';
import { withControlPlane } from './schema';

/** The machines have no entities of their own. They wrap the kubelets and the components. */
export const createMachinesModule = (environment: MachineEnvironment): ComponentModule => ({
  kinds: ['machine'],
  createResolver: () => (id) => failInvariant(`there is an entity ${id}`),
  bootstrap: (cluster, seed, _, modules) =>
    modules ? createSpareEntities(cluster, seed, modules) : [],
  wrapComponent(id, component, cluster) {
    if (id.startsWith('kubelet/'))
      return withCpuMeter(
        withMachine(component as Component<KubeletState>, cluster, environment),
      ) as Component;
    const spec = cluster.kube?.controlPlane;
    const program = spec ? asProgram(id, component, spec) : component;
    const hosted = findHosted(id, cluster);
    return hosted
      ? (asHostedProcess(program as Component<ProcessState>, hosted) as Component)
      : program;
  },
  adoptEntity(entity, cluster) {
    const { id, state } = entity;
    if (id.startsWith('kubelet/'))
      return { ...entity, state: installMachine(state as KubeletState, cluster) };
    if (!findHosted(id, cluster)) return entity;
    const isFirstServer =
      id === getComponentId('kube-apiserver', getFirstNode(cluster.kube?.controlPlane));
    return {
      ...entity,
      autoStart: false,
      state:
        id.startsWith('apiserver/') && !cluster.kube?.controlPlane?.isEmpty
          ? installObjects(state as ApiServerState, cluster, isFirstServer)
          : state,
    };
  },
  *view({ world, runContext }) {
    for (const state of listStates<KubeletState>(world, 'kubelet'))
      yield [`machine/${state.spec.name}`, buildMachineView(state)];
    const spec = runContext.cluster.kube?.controlPlane;
    if (spec?.endpoint === LOAD_BALANCER_ADDRESS)
      yield ['loadBalancer', buildLoadBalancerView(spec, world.entities)];
  },
  outcome: ({ world, at }) => ({
    get machines() {
      const outcomes = {};
      for (const state of listStates<KubeletState>(world, 'kubelet'))
        Object.defineProperty(outcomes, state.spec.name, {
          enumerable: true,
          get: () => ({
            isOff: state.machine.offSince !== null,
            get cpu() {
              return getHostUsage(state, at).cpu;
            },
            get pods() {
              return getHostUsage(state, at).pods;
            },
            ...getMachineOutcome(state),
          }),
        });
      return outcomes;
    },
  }),
});

/** The components' own modules make the entities, as they would for control plane nodes. */
function createSpareEntities(cluster: ClusterSpec, seed: number, modules: ComponentModules) {
  const { kube } = cluster;
  const spares = listSpares(kube?.controlPlane);
  if (!kube?.controlPlane || spares.length === 0) return [];
  const onSpares = { ...cluster, kube: withControlPlane(kube, kube.controlPlane, spares) };
  return ['apiserver', 'scheduler', 'controllers']
    .flatMap((kind) => modules[kind]?.bootstrap(onSpares, seed, [], modules) ?? [])
    .filter(({ id }) => spares.some(({ name }) => name === parseComponentId(id)?.node));
}

function findHosted(id: string, { kube }: ClusterSpec) {
  const hosted = parseProgramId(id);
  const component = COMPONENT_NAMES.find((name) => name === hosted?.component);
  const node = kube?.kubelets.find(({ name }) => name === hosted?.node)?.name;
  return component && node ? { component, node } : null;
}
