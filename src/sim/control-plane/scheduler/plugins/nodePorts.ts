import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type { Pod } from '../../../kube/api/types';
import { type PluginFactory, unschedulable } from '../framework/framework';
import { FILTER_POINTS, type PluginDefinition } from '../framework/pluginDefinition';

/** Ensures that each host port is used only once per node (plugins/nodeports). */
export const nodePorts: PluginFactory = () => ({
  name: 'NodePorts',
  eventsToRegister: [
    {
      resource: 'AssignedPod',
      actions: ['Delete'],
      hint: (pod, { before }) => findPortConflict(pod, before as Pod) !== undefined,
    },
    { resource: 'Node', actions: ['Add'] },
  ],
  preFilter: (pod) => (getHostPorts(pod).length === 0 ? 'skip' : 'pass'),
  signFilter: getHostPorts,
  filter: (pod, { pods }) => {
    for (const other of pods) {
      const port = findPortConflict(pod, other);
      if (port !== undefined)
        return unschedulable("node(s) didn't have free ports for the requested pod ports", {
          port: port.hostPort,
          pod: other.metadata.name,
        });
    }
    return null;
  },
});

interface HostPort {
  readonly hostPort: number;
  readonly hostIP: string;
  readonly protocol: string;
}

const ALL_INTERFACES = '0.0.0.0';

/**
 * Init containers' ports count only if they are sidecars. Uncached, scheduling dissimilar pods with
 * host ports on 5,000 nodes takes 1.9 times as long.
 */
const getHostPorts = memoizeByIdentity((pod: Pod): readonly HostPort[] => {
  const { containers, initContainers = [] } = pod.spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  return [...sidecars, ...containers].flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort = 0, hostIP = '', protocol = 'TCP' }) =>
      hostPort === 0
        ? []
        : [{ hostPort, hostIP: hostIP === '' ? ALL_INTERFACES : hostIP, protocol }],
    ),
  );
});

function findPortConflict(pod: Pod, other: Pod): HostPort | undefined {
  return getHostPorts(pod).find((a) =>
    getHostPorts(other).some(
      (b) =>
        a.hostPort === b.hostPort &&
        a.protocol === b.protocol &&
        (a.hostIP === b.hostIP || a.hostIP === ALL_INTERFACES || b.hostIP === ALL_INTERFACES),
    ),
  );
}

export const nodePortsDefinition = {
  name: 'NodePorts',
  isDefault: true,
  points: FILTER_POINTS,
  create: nodePorts,
} as const satisfies PluginDefinition;
