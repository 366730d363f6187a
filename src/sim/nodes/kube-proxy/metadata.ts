import type { ComponentMetadata } from '../../kube/contract/contract';

export const proxyMetadata: ComponentMetadata = {
  eventTypes: [
    'PodRequest',
    'PodResponse',
    'NetworkResult',
    'resolved',
    'requestSent',
    'requestEnded',
  ],
};
