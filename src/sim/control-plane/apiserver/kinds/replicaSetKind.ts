/** The ReplicaSet kind: defaults, validation and table columns. */

import { isSameJson } from '../../../base/kernel/json';
import type { ReplicaSet } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN, TEMPLATE_COLUMNS } from './columns';
import { type FieldErrors, invalidValue, NO_ERRORS } from './fieldErrors';
import { toInternal } from './goValues';
import { defineKind, hasSpecChanged } from './kind';
import { applyTemplateDefaults, fillMissing, replaceIfChanged } from './podDefaults';
import { getWorkloadWarnings, validateWorkloadSpec } from './workloadRules';

export const replicaSetKind = defineKind({
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  resource: 'replicasets',
  isNamespaced: true,
  shortNames: ['rs'],
  categories: ['all'],
  subresources: ['scale', 'status'],
  applyDefaults: (object) => {
    const { spec } = object as ReplicaSet;
    const defaultedSpec = fillMissing(spec, { replicas: 1 }) as ReplicaSet['spec'];
    const { template } = defaultedSpec;
    return replaceIfChanged(object as ReplicaSet, {
      spec: replaceIfChanged(defaultedSpec, { template: applyTemplateDefaults(template) }),
    });
  },
  prepareForCreate: (object) => ({ ...object, status: { replicas: 0 } }) as ReplicaSet,
  bumpsGeneration: hasSpecChanged,
  getWarnings: getWorkloadWarnings,
  validate: (object, before) => {
    const { spec } = object as ReplicaSet;
    const old = (before as ReplicaSet | null)?.spec;
    if (spec === old) return NO_ERRORS;
    return [...validateWorkloadSpec(spec, 'ReplicaSet'), ...validateSelectorUnchanged(spec, old)];
  },
  columns: [
    NAME_COLUMN,
    { ...column<ReplicaSet>('Desired', ({ spec }) => spec.replicas), type: 'integer' },
    { ...column<ReplicaSet>('Current', ({ status }) => status.replicas), type: 'integer' },
    { ...column<ReplicaSet>('Ready', ({ status }) => status.readyReplicas ?? 0), type: 'integer' },
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS,
  ],
});

/** Selectors are immutable in apps/v1. */
export function validateSelectorUnchanged(
  { selector }: Pick<ReplicaSet['spec'], 'selector'>,
  before: Pick<ReplicaSet['spec'], 'selector'> | undefined,
): FieldErrors {
  return before === undefined || isSameJson(selector, before.selector)
    ? NO_ERRORS
    : [invalidValue('spec.selector', toInternal('LabelSelector', selector), 'field is immutable')];
}
