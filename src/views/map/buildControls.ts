/** What the map's handles have to know: which components are off, and how many pods were asked for. */

import { MAP_PART_NAMES } from '../../scenario/panel';
import type { KubectlView } from '../../sim/kubectl/types';
import type { MachineView } from '../../sim/node/types';
import type { MapComponent, MapProcess } from './mapModel';

export function findPower(
  component: MapComponent,
  { instances, isOutline, isBeforeStart }: MapProcess,
  machines: readonly MachineView[],
): MapProcess['power'] {
  if (instances.length === 0 || isOutline || isBeforeStart) return undefined;
  const isStopped = instances.every(({ status }) => status === 'stopped');
  const hosts = machines.filter((machine) => instances.some(({ name }) => name === machine.name));
  if (hosts.length === 0) {
    // A scenario may give its schedulers names of their own, for which no one action stands.
    const hasUsualName = instances.some(({ name }) => name.replace(/-\d+$/, '') === component);
    if (component !== 'etcd' && !hasUsualName) return undefined;
    if (!isStopped) return 'on';
    return instances.some(({ willRestart }) => willRestart) ? 'restarting' : 'off';
  }
  const running = hosts.filter(({ isOff, role }) => !isOff && role === 'control-plane');
  if (running.length === 0) return undefined;
  // On machines, switching off moves a manifest away. A DaemonSet's pod has none, and is frozen.
  if (component === 'cloud-controller-manager')
    return instances.every(({ status }) => status === 'paused') ? 'off' : 'on';
  const name = MAP_PART_NAMES[component];
  if (running.some(({ manifests }) => manifests.some((file) => file.component === name)))
    return 'on';
  return running.some(({ parked }) => parked?.some((other) => other === name)) ? 'off' : undefined;
}

/** The count of a `kubectl scale` that is still on its way, so that the next press builds on it. */
export function findAskedReplicas(
  id: string,
  commands: KubectlView['commands'],
): number | undefined {
  const [kind, namespace, name] = id.split('/');
  const command = commands.findLast(({ line }) => {
    if (!line.startsWith('kubectl scale ')) return false;
    const ownNamespace = / (?:-n |--namespace[= ])(\S+)/.exec(line)?.[1] ?? 'default';
    return ownNamespace === namespace && line.replace('/', ' ').includes(` ${kind} ${name} `);
  });
  const count = command?.endedAt === null && /--replicas=(\d+)/.exec(command.line)?.[1];
  return count ? Number(count) : undefined;
}
