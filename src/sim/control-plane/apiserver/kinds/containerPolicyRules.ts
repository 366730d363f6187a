/** Validation of a container's resize policy and restart rules (core/validation/validation.go). */

import type { Container, PodSpec } from '../../../kube/api/types';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  validateEach,
  validateEnum,
} from './fieldErrors';

export function validateResizePolicy(
  { resizePolicy }: Container,
  at: string,
  spec: PodSpec,
): FieldErrors {
  if (resizePolicy === undefined) return NO_ERRORS;
  const field = `${at}.resizePolicy`;
  const validateChoice = (value: string, choices: readonly string[]) =>
    value === '' ? [required(field)] : validateEnum(field, value, choices);
  return resizePolicy.flatMap(({ resourceName, restartPolicy }, i) => [
    ...errorsIf(
      resizePolicy.findIndex((other) => other.resourceName === resourceName) < i,
      duplicate(`${field}[${i}]`, resourceName),
    ),
    ...validateChoice(resourceName, ['cpu', 'memory']),
    ...validateChoice(restartPolicy, ['NotRequired', 'RestartContainer']),
    ...errorsIf(
      spec.restartPolicy === 'Never' && restartPolicy !== 'NotRequired',
      invalidValue(field, restartPolicy, "must be 'NotRequired' when `restartPolicy` is 'Never'"),
    ),
  ]);
}

const MAX_RESTART_RULES = 20;

/** `canRestartAll` is the gate RestartAllContainersOnContainerExits. */
export function validateRestartRules(
  { restartPolicy, restartPolicyRules: rules = [] }: Container,
  at: string,
  { isInit, canRestartAll }: { readonly isInit: boolean; readonly canRestartAll: boolean },
): FieldErrors {
  const [policyField, field] = [`${at}.restartPolicy`, `${at}.restartPolicyRules`];
  const isSidecar = isInit && restartPolicy === 'Always';
  if (isSidecar && !canRestartAll)
    return errorsIf(
      rules.length > 0,
      forbiddenField(
        field,
        'restartPolicyRules are not allowed for init containers with restart policy Always',
      ),
    );
  const actions = [
    ...(isSidecar ? [] : ['Restart']),
    ...(canRestartAll ? ['RestartAllContainers'] : []),
  ];
  return [
    ...(restartPolicy === undefined
      ? errorsIf(
          rules.length > 0,
          required(policyField, 'must specify restartPolicy when restart rules are used'),
        )
      : validateEnum(policyField, restartPolicy, ['Always', 'Never', 'OnFailure'])),
    ...errorsIf(rules.length > MAX_RESTART_RULES, tooLongError(field, MAX_RESTART_RULES)),
    ...validateEach(rules, field, ({ action, exitCodes }, rule) => [
      ...validateEnum(`${rule}.action`, action, actions),
      ...(exitCodes === undefined
        ? [required(`${rule}.exitCodes`, 'must be specified')]
        : validateEnum(`${rule}.exitCodes.operator`, exitCodes.operator, ['In', 'NotIn'])),
    ]),
  ];
}
