/** kubectl's entity names, event types and palette entry. */

import type { ComponentMetadata } from '../contract';

export const kubectlMetadata: ComponentMetadata = {
  eventTypes: ['asked', 'typed', 'printed', 'ended', 'unanswered'],
  entities: { kubectl: ({ kube }) => (kube === null ? [] : ['kubectl']) },
};
