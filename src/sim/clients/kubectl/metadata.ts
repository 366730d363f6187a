/** kubectl's entity names and event types. */

import type { ComponentMetadata } from '../../kube/contract/contract';

export const kubectlMetadata: ComponentMetadata = {
  eventTypes: ['asked', 'typed', 'printed', 'prompted', 'ended', 'unanswered'],
  entities: { kubectl: ({ kube }) => (kube === null ? [] : ['kubectl']) },
};
