/** The three lists of containers in a pod spec. */

import type { Container, PodSpec } from '../../../kube/api/types';
import { type FieldErrors, validateEach } from './fieldErrors';

const CONTAINER_LISTS = ['initContainers', 'containers', 'ephemeralContainers'] as const;
export type ContainerList = (typeof CONTAINER_LISTS)[number];

export function getContainers<C extends Container>(spec: PodSpec, list: ContainerList) {
  return (spec as Partial<Record<ContainerList, readonly C[]>>)[list];
}

/** Applies a rule to the containers of all three lists (VisitContainersWithPath). */
export function validateAllContainers(
  spec: PodSpec,
  field: string,
  rule: (container: Container, field: string) => FieldErrors,
): FieldErrors {
  return CONTAINER_LISTS.flatMap((list) =>
    validateEach(getContainers(spec, list), `${field}.${list}`, rule),
  );
}
