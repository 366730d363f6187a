import { UNCOUNTED } from '../../../kube/budgets';
import type { PodDisruptionBudget as Budget } from '../../../kube/types';
import { FINE, invalidValue, oneOf } from './causes';
import { AGE, column, NAME } from './columns';
import { notMoreThanAll, shareCauses } from './deploymentKind';
import { hasOtherSpec, kind, withField } from './kind';
import { labelSelectorCauses } from './placementRules';
import { filled } from './podDefaults';

/** pkg/apis/policy/validation. */
export const budgetKind = kind({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  resource: 'poddisruptionbudgets',
  isNamespaced: true,
  shortNames: ['pdb'],
  // Whatever can stand in a path.
  name: () => [],
  isUnconditional: false,
  defaulted: (object) => filled(object, { spec: {} }),
  created: (object) => withField(object, 'status', UNCOUNTED),
  renewed: hasOtherSpec,
  refused: (object) => {
    const { spec } = object as Budget;
    const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = spec;
    // The server shows its own struct.
    const shown = {
      MinAvailable: minAvailable,
      Selector: selector ?? null,
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    };
    return [
      ...(minAvailable === undefined || maxUnavailable === undefined
        ? FINE
        : [invalidValue('spec', shown, 'minAvailable and maxUnavailable cannot be both set')]),
      ...(['minAvailable', 'maxUnavailable'] as const).flatMap((name) => [
        ...shareCauses(`spec.${name}`, spec[name] ?? 0),
        ...notMoreThanAll(`spec.${name}`, spec[name] ?? 0),
      ]),
      ...labelSelectorCauses(selector, 'spec.selector'),
      ...oneOf('spec.unhealthyPodEvictionPolicy', policy, ['AlwaysAllow', 'IfHealthyBudget']),
    ];
  },
  columns: [
    NAME,
    column<Budget>('Min Available', ({ spec }) => String(spec.minAvailable ?? 'N/A')),
    column<Budget>('Max Unavailable', ({ spec }) => String(spec.maxUnavailable ?? 'N/A')),
    {
      ...column<Budget>('Allowed Disruptions', ({ status }) => status?.disruptionsAllowed ?? 0),
      type: 'integer',
    },
    AGE,
  ],
});
