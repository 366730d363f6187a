import type { Names } from '../contract';
import type { ClusterSpec } from '../spec';
import type { Entity } from '../verb';

const copies = ({ kube }: ClusterSpec) => kube?.cloud?.names ?? [];
const provider = ({ kube }: ClusterSpec) => (kube?.cloud ? ['cloud'] : []);
const found = ({ id, name }: Entity) => ({ id, title: { en: name, ko: name }, words: id });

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
  lanes: { cloud: { en: 'cloud', ko: 'cloud' } },
  ownLanes: provider,
  found: { provider: found, cloud: found },
};
