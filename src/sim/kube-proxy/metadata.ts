import type { ComponentMetadata } from '../cluster/contract';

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
