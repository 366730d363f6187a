/** The Deployment kind: defaults, validation and table columns. */

import { isSameJson } from '../../../base/kernel/json';
import type { Deployment } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN, TEMPLATE_COLUMNS } from './columns';
import {
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  validateEnum,
  validateNonNegative,
} from './fieldErrors';
import { defineKind, hasSpecChanged } from './kind';
import { applyTemplateDefaults, fillMissing, replaceIfChanged } from './podDefaults';
import { validateSelectorUnchanged } from './replicaSetKind';
import { getWorkloadWarnings, validateWorkloadSpec } from './workloadRules';

type Spec = Deployment['spec'];
type Strategy = Spec['strategy'];

export const deploymentKind = defineKind({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  resource: 'deployments',
  isNamespaced: true,
  shortNames: ['deploy'],
  categories: ['all'],
  subresources: ['scale', 'status'],
  applyDefaults: (object) => {
    const defaultedSpec = fillMissing((object as Deployment).spec, SPEC_DEFAULTS) as Spec;
    const { template, strategy } = defaultedSpec;
    return replaceIfChanged(object as Deployment, {
      spec: replaceIfChanged(defaultedSpec, {
        strategy: applyStrategyDefaults(strategy),
        template: applyTemplateDefaults(template),
      }),
    });
  },
  prepareForCreate: (object) => ({ ...object, status: {} }) as Deployment,
  // Annotations are copied to the ReplicaSets, so the controller must see their changes too
  // (deployment/strategy.go).
  bumpsGeneration: (object, before) =>
    hasSpecChanged(object, before) ||
    !isSameJson(object.metadata.annotations ?? {}, before.metadata.annotations ?? {}),
  getWarnings: getWorkloadWarnings,
  validate: (object, before) => {
    const { spec } = object as Deployment;
    const old = (before as Deployment | null)?.spec;
    if (spec === old) return NO_ERRORS;
    const { minReadySeconds = 0, revisionHistoryLimit, progressDeadlineSeconds } = spec;
    const deadlineMessage = 'must be greater than minReadySeconds';
    return [
      ...validateWorkloadSpec(spec, 'Deployment'),
      ...validateStrategy(spec.strategy),
      ...validateNonNegative('spec.revisionHistoryLimit', revisionHistoryLimit),
      ...validateNonNegative('spec.progressDeadlineSeconds', progressDeadlineSeconds),
      ...(progressDeadlineSeconds !== undefined && progressDeadlineSeconds <= minReadySeconds
        ? [invalidValue('spec.progressDeadlineSeconds', progressDeadlineSeconds, deadlineMessage)]
        : NO_ERRORS),
      ...validateSelectorUnchanged(spec, old),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<Deployment>(
      'Ready',
      ({ spec, status }) => `${status.readyReplicas ?? 0}/${spec.replicas}`,
    ),
    column<Deployment>('Up-to-date', ({ status }) => status.updatedReplicas ?? 0),
    column<Deployment>('Available', ({ status }) => status.availableReplicas ?? 0),
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS,
  ],
});

/** pkg/apis/apps/v1/defaults.go, SetDefaults_Deployment. */
const SPEC_DEFAULTS = {
  replicas: 1,
  strategy: { type: 'RollingUpdate' },
  revisionHistoryLimit: 10,
  progressDeadlineSeconds: 600,
};

function applyStrategyDefaults(input: Strategy): Strategy {
  const strategy = fillMissing(input, { type: 'RollingUpdate' });
  if (strategy.type !== 'RollingUpdate') return strategy;
  const rolling = strategy.rollingUpdate ?? {};
  return replaceIfChanged(strategy, {
    rollingUpdate: fillMissing(rolling, { maxUnavailable: '25%', maxSurge: '25%' }),
  });
}

function validateStrategy({ type, rollingUpdate }: Strategy): FieldErrors {
  const field = 'spec.strategy';
  if (type === 'Recreate') {
    const detail = "may not be specified when strategy `type` is 'Recreate'";
    return rollingUpdate === undefined
      ? NO_ERRORS
      : [forbiddenField(`${field}.rollingUpdate`, detail)];
  }
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  if (type !== 'RollingUpdate') {
    const RollingUpdate = rollingUpdate
      ? { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge }
      : null;
    return validateEnum(field, { Type: type, RollingUpdate }, ['Recreate', 'RollingUpdate']);
  }
  const [unavailableField, surgeField] = [
    `${field}.rollingUpdate.maxUnavailable`,
    `${field}.rollingUpdate.maxSurge`,
  ];
  return [
    ...validateIntOrPercent(unavailableField, maxUnavailable),
    ...validateIntOrPercent(surgeField, maxSurge),
    ...(!Number.parseInt(String(maxUnavailable), 10) && !Number.parseInt(String(maxSurge), 10)
      ? [invalidValue(unavailableField, maxUnavailable, 'may not be 0 when `maxSurge` is 0')]
      : NO_ERRORS),
    ...validateMax100Percent(unavailableField, maxUnavailable),
  ];
}

const INVALID_PERCENT_MESSAGE =
  "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";

/** Requires a non-negative number or a percentage. */
export function validateIntOrPercent(field: string, value: number | string): FieldErrors {
  if (typeof value === 'number') return validateNonNegative(field, value);
  return /^\d+%$/.test(value) ? NO_ERRORS : [invalidValue(field, value, INVALID_PERCENT_MESSAGE)];
}

export function validateMax100Percent(field: string, value: number | string): FieldErrors {
  const isTooMuch =
    typeof value === 'string' && value.endsWith('%') && Number.parseInt(value, 10) > 100;
  return isTooMuch ? [invalidValue(field, value, 'must not be greater than 100%')] : NO_ERRORS;
}
