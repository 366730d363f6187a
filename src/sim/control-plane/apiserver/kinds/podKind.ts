/** The Pod kind: defaults, validation of creates and updates, and graceful deletion. */

import { isSameJson } from '../../../base/kernel/json';
import { resolveMatchLabelKeys } from '../../../kube/api/labelSelectors';
import { compareQuantities } from '../../../kube/api/quantity';
import type { Pod, PodAffinity, PodSpec, Resources } from '../../../kube/api/types';
import { validateImageWhitespace } from './containerRules';
import {
  type FieldErrors,
  forbiddenField,
  forbidFields,
  NO_ERRORS,
  validateEach,
} from './fieldErrors';
import { defineKind, hasSpecChanged, preserveStatus, withField } from './kind';
import {
  validatePodAnnotations,
  validatePodAnnotationUpdate,
  validateProfilesMatch,
} from './podAnnotationRules';
import { podColumns } from './podColumns';
import {
  applyPodDefaults,
  applyPodStatusDefaults,
  mapIfChanged,
  replaceIfChanged,
} from './podDefaults';
import { validatePodSpec } from './podRules';
import { validatePodUpdate } from './podUpdateRules';
import { getNameWarnings, getPodWarnings } from './podWarnings';
import type { FileSource } from './sourceRules';

export const podKind = defineKind({
  apiVersion: 'v1',
  kind: 'Pod',
  resource: 'pods',
  isNamespaced: true,
  shortNames: ['po'],
  categories: ['all'],
  subresources: ['binding', 'ephemeralcontainers', 'eviction', 'resize', 'status'],
  returnsDeleted: true,
  applyDefaults: (object) => {
    const spec = applyPodDefaults((object as Pod).spec);
    // apis/core/v1/conversion.go, Convert_v1_Pod_To_core_Pod.
    const isNegative = (spec.terminationGracePeriodSeconds ?? 0) < 0;
    return withField(
      object,
      'spec',
      isNegative ? { ...spec, terminationGracePeriodSeconds: 1 } : spec,
    );
  },
  applyStatusDefaults: (object) =>
    withField(object, 'status', applyPodStatusDefaults((object as Pod).status ?? {})),
  prepareForCreate: (object) => {
    const spec = mutateSpreadConstraints(object as Pod, mutatePodAffinity(object as Pod));
    return withField(withField(object, 'spec', spec), 'status', {
      phase: 'Pending',
      ...(spec.schedulingGates && {
        conditions: [
          { ...SCHEDULING_GATED_CONDITION, lastTransitionTime: object.metadata.creationTimestamp },
        ],
      }),
      qosClass: getPodQos(spec),
    });
  },
  prepareForUpdate: preserveStatus,
  bumpsGeneration: hasSpecChanged,
  validate: (object, before) => {
    const [pod, old] = [object as Pod, before as Pod | null];
    const { spec } = pod;
    if (old === null)
      return [
        ...validatePod(pod),
        ...forbidFields(spec, 'spec', 'ephemeralContainers', 'cannot be set on create'),
        ...validateGatesWithNodeName(spec),
        ...validateProfilesMatch(pod, 'spec'),
      ];
    const annotationErrors = validatePodAnnotationUpdate(pod, old);
    return isSameJson(spec, old.spec)
      ? annotationErrors
      : [...validatePod(pod), ...annotationErrors, ...validatePodUpdate(spec, old.spec)];
  },
  getWarnings: (object, before) =>
    before === null
      ? [...getNameWarnings(object, "the Pod's hostname"), ...getPodWarnings(object as Pod, '')]
      : [],
  trigger: 'spec.nodeName',
  fields: (object) => {
    const { spec, status } = object as Pod;
    return {
      'spec.nodeName': spec.nodeName ?? '',
      'spec.restartPolicy': spec.restartPolicy ?? '',
      'spec.schedulerName': spec.schedulerName ?? '',
      'spec.serviceAccountName': spec.serviceAccountName ?? '',
      'spec.hostNetwork': String(spec.hostNetwork === true),
      'status.phase': status?.phase ?? '',
      'status.podIP': status?.podIP ?? '',
      'status.nominatedNodeName': status?.nominatedNodeName ?? '',
    };
  },
  // An unscheduled or finished pod has nothing to wait for (core/pod/strategy.go,
  // CheckGracefulDelete).
  grace: (object, requested) => {
    const { spec, status } = object as Pod;
    const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
    if ((spec.nodeName ?? '') === '' || isFinished) return 0;
    const seconds = requested ?? spec.terminationGracePeriodSeconds ?? 0;
    return seconds < 0 ? 1 : seconds;
  },
  columns: podColumns,
});

/**
 * The server sets this condition, because the scheduler ignores gated pods (core/pod/strategy.go,
 * applySchedulingGatedCondition).
 */
const SCHEDULING_GATED_CONDITION = {
  type: 'PodScheduled',
  status: 'False',
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
};

/** Matches validatePodMetadataAndSpec. */
function validatePod(pod: Pod): FieldErrors {
  const { metadata, spec } = pod;
  return [
    ...validatePodAnnotations(pod, 'metadata.annotations'),
    ...validatePodSpec(spec, 'spec', metadata.name),
    ...validateEach(
      spec.serviceAccountName ? undefined : spec.volumes,
      'spec.volumes',
      ({ projected }, at) =>
        validateEach(
          (projected as FileSource | undefined)?.sources,
          `${at}.projected.sources`,
          (source, at) =>
            forbidFields(
              source,
              at,
              'serviceAccountToken',
              'must not be specified when serviceAccountName is not set',
            ),
        ),
    ),
    ...validateEach(spec.containers, 'spec.containers', validateImageWhitespace),
    ...validateEach(spec.initContainers, 'spec.initContainers', validateImageWhitespace),
  ];
}

function validateGatesWithNodeName({ nodeName, schedulingGates }: PodSpec): FieldErrors {
  return nodeName && schedulingGates
    ? [forbiddenField('spec.nodeName', 'cannot be set until all schedulingGates have been cleared')]
    : NO_ERRORS;
}

/**
 * Resolves the `matchLabelKeys` of pod affinity terms once, when the pod is created
 * (core/pod/strategy.go).
 */
function mutatePodAffinity({ metadata: { labels }, spec }: Pod): PodSpec {
  if (spec.affinity === undefined) return spec;
  const resolveLabelKeys = ({
    requiredDuringSchedulingIgnoredDuringExecution: requiredTerms,
    preferredDuringSchedulingIgnoredDuringExecution: preferredTerms,
  }: PodAffinity): PodAffinity => ({
    ...(requiredTerms && {
      requiredDuringSchedulingIgnoredDuringExecution: requiredTerms.map((term) =>
        resolveMatchLabelKeys(term, labels),
      ),
    }),
    ...(preferredTerms && {
      preferredDuringSchedulingIgnoredDuringExecution: preferredTerms.map((weighted) => ({
        ...weighted,
        podAffinityTerm: resolveMatchLabelKeys(weighted.podAffinityTerm, labels),
      })),
    }),
  });
  const { podAffinity, podAntiAffinity } = spec.affinity;
  const affinity = {
    ...spec.affinity,
    ...(podAffinity && { podAffinity: resolveLabelKeys(podAffinity) }),
    ...(podAntiAffinity && { podAntiAffinity: resolveLabelKeys(podAntiAffinity) }),
  };
  return { ...spec, affinity };
}

/** Since 1.34, the same happens to topology spread constraints. */
function mutateSpreadConstraints({ metadata }: Pod, spec: PodSpec): PodSpec {
  const constraints = mapIfChanged(spec.topologySpreadConstraints, (constraint) =>
    resolveMatchLabelKeys(constraint, metadata.labels),
  );
  return constraints ? replaceIfChanged(spec, { topologySpreadConstraints: constraints }) : spec;
}

/** Derives the QoS class from requests and limits (pkg/apis/core/v1/helper/qos). */
export function getPodQos({ containers = [], initContainers = [], resources }: PodSpec): string {
  const isPodLevel = resources?.requests !== undefined || resources?.limits !== undefined;
  const allResources = isPodLevel
    ? [resources]
    : [...containers, ...initContainers].map((container) => container.resources ?? {});
  const names = ['cpu', 'memory'];
  const isPositive = (amount = '0') => amount !== '0';
  const hasRequestOrLimit = ({ requests, limits }: Resources) =>
    names.some((name) => isPositive(requests?.[name]) || isPositive(limits?.[name]));
  if (!allResources.some(hasRequestOrLimit)) return 'BestEffort';
  const isGuaranteed = allResources.every(({ requests = {}, limits = {} }) =>
    names.every(
      (name) =>
        isPositive(limits[name]) &&
        compareQuantities(requests[name] ?? '0', limits[name] ?? '0') === 0,
    ),
  );
  return isGuaranteed ? 'Guaranteed' : 'Burstable';
}
