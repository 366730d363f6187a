import { INITIAL_BUDGET_STATUS } from '../../../kube/api/budgets';
import type { PodDisruptionBudget as Budget } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import { validateIntOrPercent, validateMax100Percent } from './deploymentKind';
import { invalidValue, NO_ERRORS, validateEnum } from './fieldErrors';
import { defineKind, hasSpecChanged, withField } from './kind';
import { validateLabelSelector } from './placementRules';
import { fillMissing } from './podDefaults';

/** The PodDisruptionBudget kind (pkg/apis/policy/validation). */
export const budgetKind = defineKind({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  resource: 'poddisruptionbudgets',
  isNamespaced: true,
  shortNames: ['pdb'],
  // Any valid path segment is a valid name.
  name: () => [],
  isUnconditional: false,
  applyDefaults: (object) => fillMissing(object, { spec: {} }),
  prepareForCreate: (object) => withField(object, 'status', INITIAL_BUDGET_STATUS),
  bumpsGeneration: hasSpecChanged,
  validate: (object) => {
    const { spec } = object as Budget;
    const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = spec;
    // The real server prints its internal struct.
    const goStruct = {
      MinAvailable: minAvailable,
      Selector: selector ?? null,
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    };
    return [
      ...(minAvailable === undefined || maxUnavailable === undefined
        ? NO_ERRORS
        : [invalidValue('spec', goStruct, 'minAvailable and maxUnavailable cannot be both set')]),
      ...(['minAvailable', 'maxUnavailable'] as const).flatMap((name) => [
        ...validateIntOrPercent(`spec.${name}`, spec[name] ?? 0),
        ...validateMax100Percent(`spec.${name}`, spec[name] ?? 0),
      ]),
      ...validateLabelSelector(selector, 'spec.selector'),
      ...validateEnum('spec.unhealthyPodEvictionPolicy', policy, [
        'AlwaysAllow',
        'IfHealthyBudget',
      ]),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<Budget>('Min Available', ({ spec }) => String(spec.minAvailable ?? 'N/A')),
    column<Budget>('Max Unavailable', ({ spec }) => String(spec.maxUnavailable ?? 'N/A')),
    {
      ...column<Budget>('Allowed Disruptions', ({ status }) => status?.disruptionsAllowed ?? 0),
      type: 'integer',
    },
    AGE_COLUMN,
  ],
});
