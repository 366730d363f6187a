/** Declares the cloud component's entity names, event types and timeline lane. */

import type { ClusterSpec } from '../../kube/config/spec';
import type { ComponentMetadata } from '../../kube/contract/contract';

const getManagerNames = ({ kube }: ClusterSpec) => kube?.cloud?.names ?? [];
const getProviderNames = ({ kube }: ClusterSpec) => (kube?.cloud ? ['cloud'] : []);

export const cloudMetadata: ComponentMetadata = {
  entities: { provider: getProviderNames, cloud: getManagerNames },
  processes: { cloud: getManagerNames },
  hosts: (cluster) => [...getProviderNames(cluster), ...getManagerNames(cluster)],
  eventTypes: [
    'CloudCall',
    'CloudReply',
    'machine',
    'nodeInitialized',
    'machineMissing',
    'machineUnknown',
    'eventRecorded',
    'machineShutDown',
    'balancerEnsured',
    'balancerDeleted',
  ],
  laneIds: ['cloud'],
  getActiveLanes: getProviderNames,
};
