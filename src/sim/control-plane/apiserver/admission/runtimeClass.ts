import { checkPathSegment } from '../../../kube/api/nameRules';
import { compareQuantities } from '../../../kube/api/quantity';
import type { Pod, PodSpec } from '../../../kube/api/types';
import type { RuntimeClass } from '../kinds/runtimeClassKind';
import { internalErrorStatus } from '../server/status';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getCachedByKey,
  withSpec,
} from './plugin';
import { mergeTolerations } from './podTolerationRestriction';

/**
 * Adds the RuntimeClass's overhead to a pod, and restricts the pod to nodes with that runtime
 * (plugin/pkg/admission/runtimeclass).
 */
export const runtimeClass: AdmissionPlugin<Pod> = {
  name: 'RuntimeClass',
  handles: ['CREATE pods'],
  mutate: (attributes) =>
    withRuntimeClass(attributes, (podClass) => {
      if (podClass === undefined) return ALLOWED;
      const { spec } = attributes.object;
      const overhead = podClass.overhead?.podFixed;
      if (overhead && spec.overhead && overheadDiffers(spec, podClass))
        return forbid(attributes, OVERHEAD_MISMATCH_ERROR);
      const { nodeSelector, tolerations = [] } = podClass.scheduling ?? {};
      for (const [key, value] of Object.entries(nodeSelector ?? {})) {
        const podValue = spec.nodeSelector?.[key] ?? value;
        if (podValue !== value)
          return forbid(
            attributes,
            `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${podValue}`,
          );
      }
      const pod = withSpec(attributes.object, {
        ...(overhead && { overhead }),
        ...(nodeSelector && { nodeSelector: { ...spec.nodeSelector, ...nodeSelector } }),
      });
      return { object: podClass.scheduling ? mergeTolerations(pod, tolerations) : pod };
    }),
  validate: (attributes) =>
    withRuntimeClass(attributes, (podClass) =>
      overheadDiffers(attributes.object.spec, podClass)
        ? forbid(
            attributes,
            podClass?.overhead ? OVERHEAD_MISMATCH_ERROR : UNEXPECTED_OVERHEAD_ERROR,
          )
        : ALLOWED,
    ),
};

const OVERHEAD_MISMATCH_ERROR =
  "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
const UNEXPECTED_OVERHEAD_ERROR =
  'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';

function withRuntimeClass(
  attributes: AdmissionAttributes<Pod>,
  decideFor: (podClass?: RuntimeClass) => AdmissionDecision,
): AdmissionDecision {
  const name = attributes.object.spec.runtimeClassName;
  if (name === undefined) return decideFor();
  // After a miss in its cache, the plugin asks the server, and its client rejects such a name.
  if (name === '') return { refused: internalErrorStatus('resource name may not be empty') };
  const problems = checkPathSegment(name);
  if (problems.length > 0)
    return {
      refused: internalErrorStatus(`invalid resource name "${name}": [${problems.join(' ')}]`),
    };
  const podClass = getCachedByKey<RuntimeClass>(attributes, `runtimeclasses/${name}`);
  return podClass
    ? decideFor(podClass)
    : forbid(attributes, `pod rejected: RuntimeClass "${name}" not found`);
}

function overheadDiffers({ overhead = {} }: PodSpec, podClass: RuntimeClass | undefined): boolean {
  const fixed = podClass?.overhead?.podFixed ?? {};
  return Object.keys({ ...overhead, ...fixed }).some(
    (name) => compareQuantities(overhead[name] ?? '-1', fixed[name] ?? '-1') !== 0,
  );
}
