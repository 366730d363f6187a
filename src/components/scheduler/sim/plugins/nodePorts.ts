import type { Pod } from '../../../../kube/types';
import { type PluginFactory, unschedulable } from '../framework';
import { FILTERS, type PluginDefinition } from '../pluginDefinition';

/** Ports of the node itself are there once (plugins/nodeports). */
export const nodePorts: PluginFactory = () => ({
  name: 'NodePorts',
  wokenBy: [
    {
      resource: 'AssignedPod',
      actions: ['Delete'],
      hint: (pod, { before }) => clashing(pod, before as Pod) !== undefined,
    },
    { resource: 'Node', actions: ['Add'] },
  ],
  preFilter: (pod) => (portsOf(pod).length === 0 ? 'skip' : 'pass'),
  filter: (pod, { pods }) => {
    for (const other of pods) {
      const port = clashing(pod, other);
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

const ALL = '0.0.0.0';
const known = new WeakMap<Pod, readonly HostPort[]>();

/** Those of init containers count as long as these run on as sidecars. */
function portsOf(pod: Pod): readonly HostPort[] {
  const found = known.get(pod);
  if (found !== undefined) return found;
  const { containers, initContainers = [] } = pod.spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const ports = [...sidecars, ...containers].flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort = 0, hostIP = '', protocol = 'TCP' }) =>
      hostPort === 0 ? [] : [{ hostPort, hostIP: hostIP === '' ? ALL : hostIP, protocol }],
    ),
  );
  known.set(pod, ports);
  return ports;
}

function clashing(pod: Pod, other: Pod): HostPort | undefined {
  return portsOf(pod).find((a) =>
    portsOf(other).some(
      (b) =>
        a.hostPort === b.hostPort &&
        a.protocol === b.protocol &&
        (a.hostIP === b.hostIP || a.hostIP === ALL || b.hostIP === ALL),
    ),
  );
}

export const nodePortsDefinition = {
  name: 'NodePorts',
  isDefault: true,
  points: FILTERS,
  create: nodePorts,
} as const satisfies PluginDefinition;
