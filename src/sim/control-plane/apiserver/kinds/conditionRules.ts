/** Validation of a list of metav1.Condition (apimachinery apis/meta/v1/validation). */

import { checkQualifiedName, type NameRule } from '../../../kube/api/nameRules';
import type { Condition } from '../../../kube/api/types';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidValue,
  requireFields,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { validateRequired, validateWith } from './metadataRules';

export interface WithConditions {
  readonly conditions?: readonly (Condition & { readonly observedGeneration?: number })[];
}

const REASON_FORMAT = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const checkReason: NameRule = (reason) =>
  reason.match(`^${REASON_FORMAT}$`)
    ? []
    : [
        `a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '${REASON_FORMAT}')`,
      ];

export function validateConditions(
  { conditions }: WithConditions = {},
  field: string,
): FieldErrors {
  return validateEach(conditions, `${field}.conditions`, (condition, at, i) => {
    const { type, observedGeneration = 0 } = condition;
    return [
      ...errorsIf(
        conditions?.findIndex((other) => other.type === type) !== i,
        duplicate(`${at}.type`, type),
      ),
      ...validateWith(`${at}.type`, type, checkQualifiedName),
      ...validateEnum(`${at}.status`, condition.status, ['False', 'True', 'Unknown']),
      ...errorsIf(
        observedGeneration < 0,
        invalidValue(
          `${at}.observedGeneration`,
          observedGeneration,
          'must be greater than or equal to zero',
        ),
      ),
      ...requireFields(condition, at, 'lastTransitionTime'),
      ...validateRequired(`${at}.reason`, condition.reason, checkReason),
    ];
  });
}
