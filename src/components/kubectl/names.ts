import type { Names } from '../contract';

export const kubectlNames: Names = {
  happenings: ['asked', 'typed', 'printed', 'ended', 'unanswered'],
  entities: { kubectl: ({ kube }) => (kube === null ? [] : ['kubectl']) },
};
