import { patchOfFile } from '../../../src/components/kubectl/sim/errands';
import type { KubectlState, Manifest } from '../../../src/components/kubectl/types';
import type { Slot } from '../../../src/kernel/types';
import type { KubeObject } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';
import { differExactly } from './differ';
import type { Driver } from './types';

/** What `kubectl apply` sends for a file, given the live object, or what it prints for one that is new to a cluster. */
export const kubectlApplyDriver: Driver = ({ file, live, patch, source, printed }) => {
  if (live === undefined)
    return differExactly(
      'it prints something else',
      printed,
      printedFor(source as string, file as Manifest[]),
    );
  const made = patchOfFile(live as KubeObject, file as Manifest);
  return differExactly('the patch differs', patch, Object.keys(made).length === 0 ? null : made);
};

let ready: KubeCluster | null = null;

function printedFor(file: string, objects: readonly Manifest[]): string {
  ready ??= new KubeCluster({ cluster: { nodes: 0 } });
  const cluster = ready.fork();
  const order = { verb: 'apply', objects, file };
  cluster.tell('kubectl/kubectl', { type: 'RUN', order } as { type: string });
  const command = () => {
    const { state } = cluster.world.entities.get('kubectl/kubectl') as Slot;
    return (state as KubectlState).commands.at(-1);
  };
  cluster.untilTrue(() => command()?.endedAt != null);
  return `${command()?.output.join('\n')}\n`;
}
