/** A workload's calls as its pods make them, after a rollout or a restart has changed their variables. */

import { memoizeByIdentity } from '../../base/kernel/memoize';
import type { Entities } from '../../base/kernel/types';
import type { DependencyCall, WorkloadCalls } from '../../kube/config/kubeletSpec';
import { getWorkloadKey, parseAddress } from '../../kube/config/workloadCalls';
import { listHosts } from './hostLookup';
import type { KubeletState, RuntimeContainer } from './kubeletTypes';
import type { PodSnapshot } from './runtime/types';

export function listPodCalls(
  { spec: { calls } }: KubeletState,
  { instance: { snapshot } }: RuntimeContainer,
): readonly DependencyCall[] {
  return (calls?.[getWorkloadKey(snapshot.pod)] ?? []).flatMap((call) => {
    if (call.variable === undefined) return call;
    const value = readVariables(snapshot).get(call.variable);
    if (value === undefined) return [];
    const { host = call.host, port = call.port } = parseAddress(value) ?? {};
    return { ...call, host, port };
  });
}

/** Returns the calls of each workload's newest container, or undefined if the scenario has none. */
export function readCurrentCalls(entities: Entities): WorkloadCalls | undefined {
  const hosts = listHosts(entities);
  const [first] = hosts;
  if (first?.spec.calls === undefined) return undefined;
  const calls = { ...first.spec.calls };
  const containers = hosts
    .flatMap(({ machine }) =>
      [...machine.pods.values()].flatMap((pod) => pod.containers.at(-1) ?? []),
    )
    .sort((a, b) => a.startedAt - b.startedAt);
  const newest = new Map(containers.map((it) => [getWorkloadKey(it.instance.snapshot.pod), it]));
  for (const [key, container] of newest)
    if (key in calls) calls[key] = listPodCalls(first, container);
  return calls;
}

/** The variables of all of a pod's containers. One from a Secret or a field has the value ''. */
const readVariables = memoizeByIdentity(({ pod, configs }: PodSnapshot): Map<string, string> => {
  const readConfig = (name = '') => configs[`configmap/${name}`]?.data ?? {};
  return new Map(
    pod.spec.containers.flatMap(({ env = [], envFrom = [] }) => [
      ...envFrom.flatMap(({ configMapRef }) => Object.entries(readConfig(configMapRef?.name))),
      ...env.map(({ name, value, valueFrom }): [string, string] => {
        const reference = valueFrom?.configMapKeyRef;
        return [name, value ?? readConfig(reference?.name)[reference?.key ?? ''] ?? ''];
      }),
    ]),
  );
});
