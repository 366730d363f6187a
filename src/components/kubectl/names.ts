import type { Names } from '../contract';
import type { KubectlView } from './types';

export const kubectlNames: Names = {
  happenings: ['asked', 'typed', 'printed', 'ended', 'unanswered'],
  found: {
    kubectl: ({ id, name }: KubectlView) => ({ id, title: { en: name, ko: name }, words: id }),
  },
  entities: { kubectl: ({ kube }) => (kube === null ? [] : ['kubectl']) },
};
