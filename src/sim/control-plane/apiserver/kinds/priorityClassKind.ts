/** The PriorityClass kind and the built-in system classes. */

import type { PriorityClass } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import { type FieldErrors, forbiddenField, NO_ERRORS, validateImmutable } from './fieldErrors';
import { defineKind } from './kind';
import { fillMissing } from './podDefaults';
import { validatePreemptionPolicy } from './podRules';

/** The priority classes that every cluster has (pkg/apis/scheduling/v1/helpers.go). */
export const SYSTEM_PRIORITY_CLASSES = [
  {
    name: 'system-node-critical',
    value: 2_000_001_000,
    description: 'Used for system critical pods that must not be moved from their current node.',
  },
  {
    name: 'system-cluster-critical',
    value: 2_000_000_000,
    description:
      'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  },
];
/** HighestUserDefinablePriority. */
const MAX_USER_PRIORITY = 1_000_000_000;

/** pkg/apis/scheduling/validation. */
export const priorityClassKind = defineKind({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  resource: 'priorityclasses',
  isNamespaced: false,
  shortNames: ['pc'],
  subresources: [],
  applyDefaults: (object) => fillMissing(object, { preemptionPolicy: 'PreemptLowerPriority' }),
  bumpsGeneration: () => false,
  validate: (object, before) =>
    before === null
      ? validatePriorityClass(object as PriorityClass)
      : validateClassUpdate(object as PriorityClass, before as PriorityClass),
  columns: [
    NAME_COLUMN,
    { ...column<PriorityClass>('Value', ({ value }) => value), type: 'integer' },
    {
      ...column<PriorityClass>('Global-Default', ({ globalDefault = false }) => globalDefault),
      type: 'boolean',
    },
    AGE_COLUMN,
    column<PriorityClass>('PreemptionPolicy', ({ preemptionPolicy = '' }) => preemptionPolicy),
  ],
});

function validatePriorityClass(priorityClass: PriorityClass): FieldErrors {
  const tooHighMessage = `maximum allowed value of a user defined priority is ${MAX_USER_PRIORITY}`;
  const valueErrors =
    priorityClass.value > MAX_USER_PRIORITY ? [forbiddenField('value', tooHighMessage)] : NO_ERRORS;
  return [
    ...(priorityClass.metadata.name.startsWith('system-')
      ? validateSystemClass(priorityClass)
      : valueErrors),
    ...validatePreemptionPolicy('preemptionPolicy', priorityClass.preemptionPolicy),
  ];
}

function validateSystemClass({
  metadata: { name },
  value,
  globalDefault,
}: PriorityClass): FieldErrors {
  const reservedMessage =
    "priority class names with 'system-' prefix are reserved for system use only";
  const forbid = (detail: string) => [
    forbiddenField('metadata.name', `${reservedMessage}. error: ${detail}`),
  ];
  const systemClass = SYSTEM_PRIORITY_CLASSES.find((candidate) => candidate.name === name);
  if (systemClass === undefined) return forbid(`${name} is not a known system priority class`);
  if (systemClass.value !== value)
    return forbid(`value of ${name} PriorityClass must be ${systemClass.value}`);
  return globalDefault ? forbid(`globalDefault of ${name} PriorityClass must be false`) : NO_ERRORS;
}

function validateClassUpdate(
  { value, preemptionPolicy }: PriorityClass,
  before: PriorityClass,
): FieldErrors {
  return [
    ...(value === before.value
      ? NO_ERRORS
      : [forbiddenField('value', 'may not be changed in an update.')]),
    ...validateImmutable('preemptionPolicy', preemptionPolicy, before.preemptionPolicy),
  ];
}
