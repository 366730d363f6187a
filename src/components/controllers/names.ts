import type { Names } from '../contract';
import type { ControllersView } from './types';

const names: NonNullable<Names['entities']>[string] = ({ kube }) => kube?.controllers.names ?? [];

export const controllersNames: Names = {
  entities: { controllers: names },
  processes: { controllers: names },
  machines: names,
  happenings: [
    'elected',
    'leaseLost',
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
  lanes: { controllers: { en: 'ctrl', ko: 'ctrl' } },
  found: {
    controllers: ({ id, name }: ControllersView) => ({
      id,
      title: { en: name, ko: name },
      words: id,
    }),
  },
};
