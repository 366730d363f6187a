import { requirementsOf, selects } from '../../../kube/labelSelectors';
import type { KubeObject, LabelSelector, PodTemplate, ReplicaSet } from '../../../kube/types';
import {
  atLeastZero,
  type Causes,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
  when,
} from './causes';
import { labelSelectorCauses } from './placementRules';
import { templateCauses } from './podRules';
import { nameWarnings, podWarnings } from './podWarnings';

/** What workloads have in common (pkg/apis/apps/validation/validation.go). */
interface Workload {
  readonly replicas: number;
  readonly minReadySeconds?: number;
  readonly selector: LabelSelector;
  readonly template: PodTemplate;
}

export function workloadCauses({
  replicas,
  minReadySeconds,
  selector,
  template,
}: Workload): Causes {
  return [
    ...atLeastZero('spec.replicas', replicas),
    ...selectorCauses(selector, 'deployment'),
    ...mismatchCauses(selector, template),
    ...templateCauses(template, 'spec.template'),
    ...endlessCauses(template, 'ReplicaSet'),
    ...atLeastZero('spec.minReadySeconds', minReadySeconds),
  ];
}

/** Said again with each new generation (apps/deployment/strategy.go, WarningsOnUpdate). */
export function workloadWarnings(object: KubeObject, before: KubeObject | null): readonly string[] {
  return object.metadata.generation === before?.metadata.generation
    ? []
    : [
        ...(before || object.kind === 'DaemonSet' ? [] : nameWarnings(object)),
        ...podWarnings((object as ReplicaSet).spec.template, 'spec.template.'),
      ];
}

export function isEmptySelector(selector: LabelSelector | undefined): boolean {
  return selector !== undefined && requirementsOf(selector).length === 0;
}

export function selectorCauses(selector: LabelSelector | undefined, whose: string): Causes {
  const field = 'spec.selector';
  if (selector === undefined) return [required(field)];
  return isEmptySelector(selector)
    ? [invalidValue(field, selector, `empty selector is invalid for ${whose}`)]
    : labelSelectorCauses(selector, field);
}

export function mismatchCauses(
  selector: LabelSelector | undefined,
  { metadata }: PodTemplate,
): Causes {
  const why = '`selector` does not match template `labels`';
  return selects(selector, metadata?.labels)
    ? FINE
    : [invalidValue('spec.template.metadata.labels', metadata?.labels, why)];
}

/** Pods that are kept in being may not end by themselves. */
export function endlessCauses({ spec }: PodTemplate, kind: string): Causes {
  const field = 'spec.template.spec';
  return [
    ...oneOf(`${field}.restartPolicy`, spec.restartPolicy, ['Always']),
    ...when(
      spec.activeDeadlineSeconds !== undefined,
      forbiddenField(
        `${field}.activeDeadlineSeconds`,
        `activeDeadlineSeconds in ${kind} is not Supported`,
      ),
    ),
  ];
}

/** Jobs and ReplicationControllers without labels have those of their pods. */
export function withTemplateLabels<
  O extends KubeObject & { readonly spec: Pick<Workload, 'template'> },
>(object: O): O {
  const { metadata, spec } = object;
  const labels = spec.template.metadata?.labels;
  return metadata.labels || !labels ? object : { ...object, metadata: { ...metadata, labels } };
}
