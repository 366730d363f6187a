/**
 * Entity names, event types and lane labels that the controllers contribute to scenarios and
 * search.
 */

import type { ComponentMetadata } from '../../kube/contract/contract';

const getManagerNames: NonNullable<ComponentMetadata['entities']>[string] = ({ kube }) =>
  kube?.controllers.names ?? [];

export const controllersMetadata: ComponentMetadata = {
  entities: { controllers: getManagerNames },
  processes: { controllers: getManagerNames },
  hosts: getManagerNames,
  eventTypes: [
    'elected',
    'leaseLost',
    'leaseUnread',
    'requestFailed',
    'controllersStarted',
    'exited',
    'synced',
    'resync',
    'scaled',
    'taints',
    'nodeSilent',
    'podNotReady',
    'zoneState',
    'evictionPlanned',
    'evictionCancelled',
    'evicted',
    'podCollected',
    'emptying',
    'emptied',
    'rescaled',
    'ordinalMissing',
    'ordinalDismissed',
    'jobPodsMissing',
    'jobPodsDismissed',
    'jobBackOff',
    'jobEnded',
    'jobExpired',
    'tooFewReplicas',
    'tooManyReplicas',
    'daemonsMissing',
    'daemonsDismissed',
    'adopted',
    'collected',
    'cronStarted',
    'hashCollision',
  ],
  laneIds: ['controllers'],
};
