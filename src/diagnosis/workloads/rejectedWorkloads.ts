/** Finds the workloads that do not exist because `kubectl apply` failed for their manifests. */

import { asFields } from '../../sim/base/kernel/json';
import { getFieldErrors, isObjectError } from '../../sim/clients/kubectl/rejectedObjects';
import type { KubectlState, RunningCommand } from '../../sim/clients/kubectl/types';
import type { Service } from '../../sim/kube/api/types';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { listStates } from '../../sim/kube/contract/entities';

export interface RejectedWorkload {
  /** Such as `Deployment web`. */
  readonly name: string;
  /** The last part of the first field that the error names, or ''. */
  readonly field: string;
  readonly namespace: string;
  readonly podLabels: Readonly<Record<string, unknown>>;
}

const WORKLOAD_KIND = /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Pod)$/;

/** Leaves out a workload that any command has created, before or since. */
export function listRejectedWorkloads(world: ClusterWorld): RejectedWorkload[] {
  const commands = listStates<KubectlState>(world, 'kubectl')[0]?.commands ?? [];
  return commands.flatMap(({ order, errors }) => {
    if (order.verb !== 'apply') return [];
    return errors.filter(isObjectError).flatMap((error) => {
      const manifest = asFields(order.objects[error.task]);
      const kind = String(manifest.kind);
      const { name, namespace } = asFields(manifest.metadata);
      if (!WORKLOAD_KIND.test(kind) || typeof name !== 'string') return [];
      if (commands.some((command) => hasCreated(command, kind, name))) return [];
      const pod = kind === 'Pod' ? manifest : asFields(asFields(manifest.spec).template);
      return {
        name: `${kind} ${name}`,
        field: getFieldErrors(error)[0]?.field.findLast((key) => typeof key === 'string') ?? '',
        namespace: String(namespace || 'default'),
        podLabels: asFields(asFields(pod.metadata).labels),
      };
    });
  });
}

/** Finds a rejected workload whose pods the Service would select. */
export function findRejectedBackend(
  world: ClusterWorld,
  { metadata, spec }: Service,
): RejectedWorkload | undefined {
  const selector = Object.entries(spec.selector ?? {});
  return listRejectedWorkloads(world).find(
    ({ namespace, podLabels }) =>
      namespace === metadata.namespace &&
      selector.every(([key, value]) => podLabels[key] === value),
  );
}

function hasCreated({ output }: RunningCommand, kind: string, name: string): boolean {
  return output.some(
    (line) =>
      line.startsWith(kind.toLowerCase()) &&
      (line.endsWith(`/${name} created`) || line.endsWith(`/${name} serverside-applied`)),
  );
}
