import type { Names } from '../contract';

const names: NonNullable<Names['entities']>[string] = ({ kube }) =>
  kube?.kubelets.map(({ name }) => name) ?? [];

export const kubeletNames: Names = {
  entities: { kubelet: names },
  processes: { kubelet: names },
  machines: names,
  happenings: ['reported', 'podWorker', 'orphan', 'PodQuestion', 'PodAnswer', 'roundTrip'],
  laneIds: ['nodes'],
};
