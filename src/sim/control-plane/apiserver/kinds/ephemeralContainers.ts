/**
 * The `ephemeralcontainers` subresource of a pod (core/pod/strategy.go,
 * dropNonEphemeralContainerUpdates; validation.go, ValidatePodEphemeralContainersUpdate).
 */

import { isSameJson } from '../../../base/kernel/json';
import type { Pod } from '../../../kube/api/types';
import { getContainers } from './containerLists';
import { type FieldErrors, forbiddenField, NO_ERRORS } from './fieldErrors';
import { formatInternalDiff } from './goValues';
import { validatePodSpec } from './podRules';

const listContainers = ({ spec }: Pod) => getContainers(spec, 'ephemeralContainers') ?? [];

/** Takes only the ephemeral containers from the request. */
export function applyEphemeralContainers(requested: Pod, before: Pod): Pod {
  const ephemeralContainers = listContainers(requested);
  return isSameJson(ephemeralContainers, listContainers(before))
    ? before
    : ({ ...before, spec: { ...before.spec, ephemeralContainers } } as Pod);
}

export function validateEphemeralContainersUpdate(pod: Pod, before: Pod): FieldErrors {
  if (before.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined)
    return [forbiddenField('[]', 'static pods do not support ephemeral containers')];
  return [
    ...validatePodSpec(pod.spec, 'spec'),
    ...listContainers(before).flatMap((old) => {
      const current = listContainers(pod).find(({ name }) => name === old.name);
      if (isSameJson(current, old)) return NO_ERRORS;
      const change = current
        ? `changed\n${formatInternalDiff('EphemeralContainer', old, current)}`
        : 'removed\n';
      return forbiddenField(
        'spec.ephemeralContainers',
        `existing ephemeral containers "${old.name}" may not be ${change}`,
      );
    }),
  ];
}
