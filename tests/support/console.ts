import type { KubectlState } from '../../src/components/kubectl/types';
import type { KubeCluster } from './kubeCluster';

/** Types a line into the console of a cluster, and waits for its end, or so many seconds. */
export function typeLine(
  cluster: KubeCluster,
  command: string,
  files?: Record<string, string>,
  seconds = 60,
) {
  const last = () =>
    (cluster.world.entities.get('kubectl/kubectl')?.state as KubectlState | undefined)?.commands.at(
      -1,
    );
  const before = last()?.number;
  cluster.act({ do: 'kubectl', command, files });
  for (
    let i = 0;
    i < seconds * 20 && (last()?.number === before || last()?.exit === undefined);
    i += 1
  )
    cluster.for(0.05);
  const { said = [], exit } = last() ?? {};
  const text = (isError: boolean) =>
    said.flatMap((one) => (one.isError === isError ? one.text : [])).join('');
  return { stdout: text(false), stderr: text(true), exit };
}
