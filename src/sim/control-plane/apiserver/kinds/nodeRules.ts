/** Validation of Nodes (pkg/apis/core/validation, ValidateNode and ValidateNodeUpdate). */

import { isSameJson } from '../../../base/kernel/json';
import type { Node } from '../../../kube/api/types';
import { checkCidr, hasRepeatedFamily } from './addressRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  validateEach,
} from './fieldErrors';
import { validateWith } from './metadataRules';
import { validateTaint } from './podRules';
import { validateQuantity } from './resourceRules';

export function validateNewNode(node: Node): FieldErrors {
  const swapBytes: number = Object(node.status.nodeInfo).swap?.capacity ?? 1;
  return [
    ...validateNodeTaints(node),
    ...validateNodeResources(node),
    ...errorsIf(
      swapBytes <= 0,
      invalidValue('metadata.nodeSwapStatus.capacity', swapBytes, 'must be greater than zero'),
    ),
    ...validatePodCidrs(node),
  ];
}

/** Applies to the `status` subresource too. */
export function validateNodeUpdate(node: Node, before: Node): FieldErrors {
  if (node.spec === before.spec && node.status === before.status) return NO_ERRORS;
  const { addresses } = node.status;
  const hasChanged = (name: string) =>
    !isSameJson(Object(node.spec)[name], Object(before.spec)[name]);
  const validateWriteOnce = (name: string, shownName: string) =>
    errorsIf(
      name in before.spec && hasChanged(name),
      forbiddenField(
        `spec.${name}`,
        `node updates may not change ${shownName} except from "" to valid`,
      ),
    );
  return [
    ...(node.status === before.status ? NO_ERRORS : validateNodeResources(node)),
    ...validateEach(addresses, 'status.addresses', ({ type, address }, at, i) =>
      errorsIf(
        addresses?.findIndex((other) => other.type === type && other.address === address) !== i,
        duplicate(at, { Type: type, Address: address }),
      ),
    ),
    ...validateWriteOnce('podCIDRs', 'podCIDR'),
    ...validateWriteOnce('providerID', 'providerID'),
    ...validateNodeTaints(node),
    ...errorsIf(hasChanged('externalID'), forbiddenField('spec.externalID', 'may not be updated')),
  ];
}

function validateNodeTaints({ spec: { taints } }: Node): FieldErrors {
  // The real server reports taints under `metadata`, although they are in `spec`.
  return validateEach(taints, 'metadata.taints', (taint, at, i) => {
    const { key, value = '', effect = '', timeAdded = null } = taint;
    const isRepeated =
      taints?.findIndex((other) => other.key === key && other.effect === taint.effect) !== i;
    return [
      ...validateTaint(taint, at),
      ...(isRepeated
        ? [
            duplicate(
              at,
              { Key: key, Value: value, Effect: effect, TimeAdded: timeAdded },
              'taints must be unique by key and effect pair',
            ),
          ]
        : NO_ERRORS),
    ];
  });
}

function validateNodeResources({ status }: Node): FieldErrors {
  return (['capacity', 'allocatable'] as const).flatMap((list) =>
    Object.entries(status[list] ?? {}).flatMap(([name, amount]) =>
      validateQuantity(`status.${list}.${name}`, name, amount),
    ),
  );
}

function validatePodCidrs({ spec: { podCIDRs = [] } }: Node): FieldErrors {
  return [
    ...validateEach(podCIDRs, 'spec.podCIDRs', (cidr, at) => validateWith(at, cidr, checkCidr)),
    ...errorsIf(
      hasRepeatedFamily(podCIDRs),
      invalidValue(
        'spec.podCIDRs',
        podCIDRs,
        'may specify no more than one CIDR for each IP family',
      ),
    ),
  ];
}
