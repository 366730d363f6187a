import type { KubeObject, PodSpec, ResourceList } from '../../../kube/types';
import { each, unchanged } from './causes';
import { AGE, column, NAME } from './columns';
import { typedKind } from './kind';
import { dnsLabel, judged, labelCauses } from './metadataRules';
import { resourceCauses, tolerationCauses } from './podRules';

export interface RuntimeClass extends KubeObject {
  readonly handler: string;
  readonly overhead?: { readonly podFixed?: ResourceList };
  readonly scheduling?: Pick<PodSpec, 'nodeSelector' | 'tolerations'>;
}

/** pkg/apis/node/validation. */
export const runtimeClassKind = typedKind<RuntimeClass>({
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  resource: 'runtimeclasses',
  isNamespaced: false,
  subresources: [],
  isCreatedByUpdate: true,
  isUnconditional: false,
  refused: ({ handler, overhead, scheduling }, before) => [
    ...judged('handler', handler, dnsLabel),
    ...resourceCauses({ limits: overhead?.podFixed ?? {} }, 'overhead'),
    ...labelCauses('scheduling.nodeSelector', scheduling?.nodeSelector),
    ...each(scheduling?.tolerations, 'scheduling.tolerations.tolerations', tolerationCauses),
    ...unchanged('handler', handler, before?.handler ?? handler),
  ],
  columns: [NAME, column<RuntimeClass>('Handler', ({ handler }) => handler), AGE],
});
