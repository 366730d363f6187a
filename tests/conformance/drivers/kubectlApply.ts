import type { EntitySlot } from '../../../src/sim/base/kernel/types';
import { createPatchForManifest } from '../../../src/sim/clients/kubectl/applyTask';
import type { KubectlState } from '../../../src/sim/clients/kubectl/types';
import type { KubeObject, Manifest } from '../../../src/sim/kube/api/types';
import { KubeCluster } from '../../support/kubeCluster';
import { compareExactly } from './compare';
import type { Driver } from './types';

/**
 * Checks the patch that `kubectl apply` sends for a file and a live object, or its output when
 * there is no live object.
 */
export const kubectlApplyDriver: Driver = ({ file, live, patch, source, printed }) => {
  if (live === undefined)
    return compareExactly(
      'it prints something else',
      printed,
      runApply(source as string, file as Manifest[]),
    );
  const actualPatch = createPatchForManifest(live as KubeObject, file as Manifest);
  return compareExactly(
    'the patch differs',
    patch,
    Object.keys(actualPatch).length === 0 ? null : actualPatch,
  );
};

let bootedCluster: KubeCluster | null = null;

function runApply(file: string, objects: readonly Manifest[]): string {
  bootedCluster ??= new KubeCluster({ cluster: { nodes: 0 } });
  const cluster = bootedCluster.fork();
  const order = { verb: 'apply', objects, file };
  cluster.send('kubectl/kubectl', { type: 'RUN', order } as { type: string });
  const command = () => {
    const { state } = cluster.world.entities.get('kubectl/kubectl') as EntitySlot;
    return (state as KubectlState).commands.at(-1);
  };
  cluster.runUntilTrue(() => command()?.endedAt != null);
  return `${command()?.output.join('\n')}\n`;
}
