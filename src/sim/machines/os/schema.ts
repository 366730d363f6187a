/** Schema of `cluster.controlPlane`, and what it makes of the other cluster settings. */

import * as v from 'valibot';
import type { ComponentName, ControlPlaneSpec, MachineSpec } from '../../kube/config/machineSpec';
import { quantity } from '../../kube/config/objectSchemas';
import type { SchedulerConfiguration } from '../../kube/config/schedulerSpec';
import type { KubeSpec } from '../../kube/config/spec';
import {
  CONTROL_PLANE_ROLE,
  FIRST_NODE_NAMES,
  getControlPlaneAddress,
  getControlPlaneName,
  LOAD_BALANCER_ADDRESS,
  listControlPlaneNodes,
} from '../../kube/config/topology';
import { name } from '../../kube/config/valueSchemas';
import { nodes } from '../../nodes/kubelet/schema';

export const MAX_WORKER_MACHINES = 200;

const COUNT_HELP = 'write the number of control plane nodes: 1 or 3';
const AGE_HELP = 'write a number of days, such as 400d, or of seconds';
const count = v.picklist([1, 3], COUNT_HELP);

const settings = v.strictObject({
  nodes: v.optional(count, 1),
  name: v.optional(v.picklist(FIRST_NODE_NAMES, `write ${FIRST_NODE_NAMES.join(' or ')}`), 'cp-1'),
  terminal: v.optional(name),
  empty: v.optional(v.boolean('write true or false'), false),
  bare: v.optional(v.boolean('write true or false'), false),
  practice: v.optional(v.boolean('write true or false'), false),
  memory: v.optional(quantity, '4Gi'),
  etcd: v.optional(v.picklist(['stacked', 'external'], 'write stacked or external'), 'stacked'),
  age: v.optional(v.pipe(v.string(AGE_HELP), v.regex(/^(\d{1,4}d|\d{1,8}s)$/, AGE_HELP)), '0d'),
  spares: v.optional(v.array(name, 'write a list of names, such as [node-d]'), []),
  zones: v.optional(v.array(name, 'write a list of zones, one for each node'), []),
});

export const controlPlaneSchema = v.pipe(
  v.union([count, settings], COUNT_HELP),
  v.transform((value) => (typeof value === 'number' ? v.parse(settings, { nodes: value }) : value)),
  // A machine without the programs has no cluster either.
  v.transform((value) => (value.bare ? { ...value, empty: true } : value)),
);
type RawControlPlane = v.InferOutput<typeof settings>;

export function compileControlPlaneSpec(
  raw: RawControlPlane,
  workers: readonly string[],
  members: readonly string[],
): ControlPlaneSpec {
  const controlPlane = Array.from({ length: raw.nodes }, (_, i): MachineSpec => {
    const name = getControlPlaneName(raw.name, i + 1);
    return { name, role: 'control-plane', address: getControlPlaneAddress(name) };
  });
  const others = [...workers, ...raw.spares].map(
    (name, i): MachineSpec => ({
      name,
      role: i < workers.length && !raw.empty ? 'worker' : 'spare',
      address: `10.0.${Math.floor(i / 80)}.${21 + (i % 80)}`,
      ...(raw.bare && i >= workers.length && name === raw.terminal && { isJumpbox: true }),
    }),
  );
  return {
    machines: [...controlPlane, ...others],
    endpoint: raw.nodes === 1 ? '10.0.0.11' : LOAD_BALANCER_ADDRESS,
    externalEtcd:
      raw.etcd === 'stacked'
        ? []
        : members.map((name, i) => ({ name, address: `10.0.0.${101 + i}` })),
    age: Number.parseInt(raw.age, 10) * (raw.age.endsWith('d') ? 86_400_000_000 : 1_000_000),
    ...(raw.empty && { isEmpty: true }),
    ...(raw.bare && { isBare: true }),
    ...(raw.practice && { isForPractice: true }),
    ...(raw.terminal !== undefined && { terminal: raw.terminal }),
  };
}

/** Adds the machines that `cluster.nodes` does not list, as it would describe them. */
export function listAllNodes(
  workers: v.InferOutput<typeof nodes>,
  { machines, isEmpty }: ControlPlaneSpec,
  { zones, memory }: RawControlPlane,
) {
  const added = machines.flatMap(({ name, role }, i) => {
    if (workers.some((worker) => worker.name === name)) return [];
    if (role === 'spare') return v.parse(nodes, [{ name, later: true }]);
    const labels = {
      [CONTROL_PLANE_ROLE]: '',
      'node.kubernetes.io/exclude-from-external-load-balancers': '',
    };
    const marks = !isEmpty && {
      labels,
      taints: [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }],
    };
    return v.parse(nodes, [{ name, cpu: 2, memory, ...marks, zone: zones[i] }]);
  });
  return [...workers, ...added].map((node) => (isEmpty ? { ...node, later: true } : node));
}

/** Gives each of the hosts one replica of each component. */
export function withControlPlane(
  kube: KubeSpec,
  controlPlane: ControlPlaneSpec,
  hosts = listControlPlaneNodes(controlPlane),
): KubeSpec {
  const { apiserver, scheduler, controllers, cloud } = kube;
  const getNames = (component: ComponentName) => hosts.map(({ name }) => `${component}-${name}`);
  const [primary = '', ...otherNames] = scheduler.names;
  const { [primary]: configuration, ...otherConfigurations } = scheduler.configurations;
  const schedulers = getNames('kube-scheduler');
  return {
    ...kube,
    controlPlane,
    apiserver: {
      ...apiserver,
      names: getNames('kube-apiserver'),
      machines: hosts.flatMap(({ address }) =>
        apiserver.machines.slice(0, 1).map((host) => ({
          ...host,
          address,
          flags: { ...host.flags, 'advertise-address': address },
        })),
      ),
    },
    scheduler: {
      ...scheduler,
      names: [...schedulers, ...otherNames],
      configurations: {
        ...Object.fromEntries(
          schedulers.map((name) => [name, configuration as SchedulerConfiguration]),
        ),
        ...otherConfigurations,
      },
    },
    controllers: { ...controllers, names: getNames('kube-controller-manager') },
    ...(cloud && { cloud: { ...cloud, names: getNames('cloud-controller-manager') } }),
  };
}
