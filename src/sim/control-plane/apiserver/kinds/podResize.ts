/**
 * The `resize` subresource of a pod (core/pod/strategy.go, dropNonResizeUpdates; validation.go,
 * ValidatePodResize).
 */

import { isSameJson } from '../../../base/kernel/json';
import { isFeatureEnabled, type Release } from '../../../kube/api/release';
import type { Container, Pod, ResourceList } from '../../../kube/api/types';
import { errorsIf, type FieldErrors, forbiddenField, invalidValue, NO_ERRORS } from './fieldErrors';
import { getPodQos } from './podKind';
import { validatePodSpec } from './podRules';

const CONTAINER_LISTS = ['containers', 'initContainers'] as const;
const AMOUNT_TYPES = ['requests', 'limits'] as const;

/** Takes only the containers' resources and resize policies from the request. */
export function applyResize(requested: Pod, before: Pod): Pod {
  const mergeList = (list: readonly Container[] = [], old: readonly Container[] = []) =>
    // Validation rejects other containers, or another order.
    list.length !== old.length
      ? list
      : list.map((container, i) => {
          const { resizePolicy: _, ...kept } = old[i] ?? container;
          const { name, resources = {}, resizePolicy } = container;
          return kept.name === name
            ? { ...kept, resources, ...(resizePolicy && { resizePolicy }) }
            : container;
        });
  const containers = mergeList(requested.spec.containers, before.spec.containers);
  const initContainers = mergeList(requested.spec.initContainers, before.spec.initContainers);
  const spec = {
    ...before.spec,
    containers,
    ...((before.spec.initContainers || initContainers.length > 0) && { initContainers }),
  };
  return isSameJson(spec, before.spec) ? before : { ...before, spec };
}

/** `applyResize` drops a change of `spec.resources`, which a real server with the gate applies. */
export function getResizeWarnings(requested: Pod, before: Pod, release: Release): string[] {
  return isFeatureEnabled(release, 'InPlacePodLevelResourcesVerticalScaling') &&
    !isSameJson(requested.spec.resources ?? {}, before.spec.resources ?? {})
    ? [
        'Orrery: The feature InPlacePodLevelResourcesVerticalScaling is not simulated, so spec.resources stays as it is; a real cluster resizes pod-level resources',
      ]
    : [];
}

export function validatePodResize(pod: Pod, before: Pod, release: Release): FieldErrors {
  const [{ spec }, { spec: old, metadata, status }] = [pod, before];
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined)
    return [forbiddenField('[]', 'static pods cannot be resized')];
  if (old.os?.name === 'windows') return [forbiddenField('[]', 'windows pods cannot be resized')];
  if (old.resources && !isFeatureEnabled(release, 'InPlacePodLevelResourcesVerticalScaling'))
    return [forbiddenField('[]', 'pods with pod-level resources cannot be resized')];
  const orderErrors = CONTAINER_LISTS.flatMap((list) =>
    validateSameContainers(`spec.${list}`, spec[list], old[list]),
  );
  const running = status.containerStatuses?.find(({ state }) => state.running);
  const errors = [
    ...validatePodSpec(spec, 'spec'),
    ...errorsIf(
      getPodQos(spec) !== getPodQos(old),
      invalidValue('spec', status.qosClass, 'Pod QOS Class may not change as a result of resizing'),
    ),
    ...errorsIf(
      running && !running.resources,
      forbiddenField('spec', 'Pod running on node without support for resize'),
    ),
    ...orderErrors,
  ];
  if (orderErrors.length > 0) return errors;
  const canResizeInit = isFeatureEnabled(release, 'InPlacePodVerticalScalingInitContainers');
  const pairs = CONTAINER_LISTS.flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({
      container,
      previous: old[list]?.[i] ?? container,
      field: `spec.${list}[${i}].resources`,
      isFixed: list === 'initContainers' && container.restartPolicy !== 'Always' && !canResizeInit,
    })),
  );
  const resizable = pairs.filter(({ isFixed }) => !isFixed);
  return [
    ...errors,
    ...resizable.flatMap(({ container, previous, field }) =>
      AMOUNT_TYPES.filter((type) =>
        Object.keys(previous.resources?.[type] ?? {}).some(
          (name) => container.resources?.[type]?.[name] === undefined,
        ),
      ).map((type) => forbiddenField(`${field}.${type}`, `resource ${type} cannot be removed`)),
    ),
    ...errorsIf(
      pairs.some((pair) => pair.isFixed && !isSameJson(pair.container, pair.previous)),
      forbiddenField('spec', 'resources for non-sidecar init containers are immutable'),
    ),
    ...errorsIf(
      resizable.some(
        ({ container, previous }) => !isSameJson(getFixedPart(container), getFixedPart(previous)),
      ),
      forbiddenField('spec', 'only cpu and memory resources are mutable'),
    ),
  ];
}

function validateSameContainers(
  field: string,
  containers: readonly Container[] = [],
  old: readonly Container[] = [],
): FieldErrors {
  if (containers.length !== old.length)
    return [forbiddenField(field, 'containers may not be added or removed on resize')];
  return containers.flatMap(({ name }, i) =>
    name === old[i]?.name
      ? NO_ERRORS
      : forbiddenField(
          `${field}[${i}].name`,
          'containers may not be renamed or reordered on resize',
        ),
  );
}

function getFixedPart({ resources = {}, resizePolicy = [] }: Container): object {
  const omitResizable = ({ cpu: _cpu, memory: _memory, ...rest }: ResourceList = {}) => rest;
  const [requests, limits] = AMOUNT_TYPES.map((type) => omitResizable(resources[type]));
  return { ...resources, requests, limits, resizePolicy };
}
