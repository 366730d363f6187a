import { isSameJson } from '../../../base/kernel/json';
import { checkDnsLabel } from '../../../kube/api/nameRules';
import type { KubeObject, PodSpec, ResourceList } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import { duplicate, errorsIf, validateEach, validateImmutable } from './fieldErrors';
import { toInternal } from './goValues';
import { defineTypedKind } from './kind';
import { validateLabels, validateWith } from './metadataRules';
import { validateToleration } from './podRules';
import { validateResourceRequirements } from './resourceRules';

export interface RuntimeClass extends KubeObject {
  readonly handler: string;
  readonly overhead?: { readonly podFixed?: ResourceList };
  readonly scheduling?: Pick<PodSpec, 'nodeSelector' | 'tolerations'>;
}

/** The RuntimeClass kind (pkg/apis/node/validation). */
export const runtimeClassKind = defineTypedKind<RuntimeClass>({
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  resource: 'runtimeclasses',
  isNamespaced: false,
  subresources: [],
  isCreatedByUpdate: true,
  isUnconditional: false,
  validate: ({ handler, overhead, scheduling }, before) => [
    ...validateWith('handler', handler, checkDnsLabel),
    ...validateResourceRequirements({ limits: overhead?.podFixed ?? {} }, 'overhead'),
    ...validateLabels('scheduling.nodeSelector', scheduling?.nodeSelector),
    ...validateEach(
      scheduling?.tolerations,
      'scheduling.tolerations.tolerations',
      validateToleration,
    ),
    ...validateEach(
      scheduling?.tolerations,
      'scheduling.tolerations',
      ({ tolerationSeconds: _, ...toleration }, at, i) =>
        errorsIf(
          scheduling?.tolerations
            ?.slice(0, i)
            .some((other) => isSameJson({ ...other, tolerationSeconds: undefined }, toleration)),
          duplicate(at, toInternal('Toleration', scheduling?.tolerations?.[i])),
        ),
    ),
    ...validateImmutable('handler', handler, before?.handler ?? handler),
  ],
  columns: [NAME_COLUMN, column<RuntimeClass>('Handler', ({ handler }) => handler), AGE_COLUMN],
});
