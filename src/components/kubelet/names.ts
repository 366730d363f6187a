import type { Names } from '../contract';
import type { KubeletView } from './types';

const names: NonNullable<Names['entities']>[string] = ({ kube }) =>
  kube?.kubelets.map(({ name }) => name) ?? [];

export const kubeletNames: Names = {
  entities: { kubelet: names },
  processes: { kubelet: names },
  machines: names,
  happenings: ['reported', 'podWorker', 'orphan', 'PodQuestion', 'PodAnswer', 'roundTrip'],
  lanes: { nodes: { en: 'nodes', ko: 'nodes' } },
  found: {
    // Its node has the same name.
    kubelet: ({ id, name }: KubeletView) => ({
      id,
      title: { en: name, ko: name },
      detail: { en: 'kubelet', ko: 'kubelet' },
      words: id,
    }),
  },
};
