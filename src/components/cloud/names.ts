import type { Names } from '../contract';
import type { ClusterSpec } from '../spec';

const copies = ({ kube }: ClusterSpec) => kube?.cloud?.names ?? [];
const provider = ({ kube }: ClusterSpec) => (kube?.cloud ? ['cloud'] : []);

export const cloudNames: Names = {
  entities: { provider, cloud: copies },
  processes: { cloud: copies },
  machines: (cluster) => [...provider(cluster), ...copies(cluster)],
  happenings: [
    'CloudCall',
    'CloudReply',
    'machine',
    'nodeInitialized',
    'machineMissing',
    'machineShutDown',
    'balancerEnsured',
    'balancerDeleted',
  ],
  laneIds: ['cloud'],
  ownLanes: provider,
};
