import type { PriorityClass } from '../../../kube/types';
import { type Causes, FINE, forbiddenField, oneOf, unchanged } from './causes';
import { AGE, column, NAME } from './columns';
import { kind } from './kind';
import { filled } from './podDefaults';

/** Every cluster has them (pkg/apis/scheduling/v1/helpers.go). */
export const SYSTEM_CLASSES = [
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
const HIGHEST = 1_000_000_000;

/** pkg/apis/scheduling/validation. */
export const priorityClassKind = kind({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  resource: 'priorityclasses',
  isNamespaced: false,
  shortNames: ['pc'],
  subresources: [],
  defaulted: (object) => filled(object, { preemptionPolicy: 'PreemptLowerPriority' }),
  renewed: () => false,
  refused: (object, before) =>
    before === null
      ? classCauses(object as PriorityClass)
      : changeCauses(object as PriorityClass, before as PriorityClass),
  columns: [
    NAME,
    { ...column<PriorityClass>('Value', ({ value }) => value), type: 'integer' },
    {
      ...column<PriorityClass>('Global-Default', ({ globalDefault = false }) => globalDefault),
      type: 'boolean',
    },
    AGE,
    column<PriorityClass>('PreemptionPolicy', ({ preemptionPolicy = '' }) => preemptionPolicy),
  ],
});

function classCauses(given: PriorityClass): Causes {
  const tooHigh = `maximum allowed value of a user defined priority is ${HIGHEST}`;
  const own = given.value > HIGHEST ? [forbiddenField('value', tooHigh)] : FINE;
  return [
    ...(given.metadata.name.startsWith('system-') ? systemCauses(given) : own),
    ...oneOf('preemptionPolicy', given.preemptionPolicy, ['PreemptLowerPriority', 'Never']),
  ];
}

function systemCauses({ metadata: { name }, value, globalDefault }: PriorityClass): Causes {
  const reserved = "priority class names with 'system-' prefix are reserved for system use only";
  const refused = (why: string) => [forbiddenField('metadata.name', `${reserved}. error: ${why}`)];
  const known = SYSTEM_CLASSES.find((one) => one.name === name);
  if (known === undefined) return refused(`${name} is not a known system priority class`);
  if (known.value !== value)
    return refused(`value of ${name} PriorityClass must be ${known.value}`);
  return globalDefault ? refused(`globalDefault of ${name} PriorityClass must be false`) : FINE;
}

function changeCauses({ value, preemptionPolicy }: PriorityClass, before: PriorityClass): Causes {
  return [
    ...(value === before.value
      ? FINE
      : [forbiddenField('value', 'may not be changed in an update.')]),
    ...unchanged('preemptionPolicy', preemptionPolicy, before.preemptionPolicy),
  ];
}
