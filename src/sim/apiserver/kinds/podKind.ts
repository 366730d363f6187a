/** The Pod kind: defaults, validation of creates and updates, and graceful deletion. */

import { isSameJson } from '../../kernel/json';
import { resolveMatchLabelKeys } from '../../kube/labelSelectors';
import type {
  Container,
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodSpec,
  Requirement,
  Toleration,
} from '../../kube/types';
import { type FieldErrors, forbiddenField, invalidValue, NO_ERRORS } from './fieldErrors';
import { defineKind, hasSpecChanged, preserveStatus, withField } from './kind';
import { podColumns } from './podColumns';
import { applyPodDefaults, applyPodStatusDefaults } from './podDefaults';
import { validatePodSpec } from './podRules';
import { getNameWarnings, getPodWarnings } from './podWarnings';

export const podKind = defineKind({
  apiVersion: 'v1',
  kind: 'Pod',
  resource: 'pods',
  isNamespaced: true,
  shortNames: ['po'],
  categories: ['all'],
  subresources: ['binding', 'eviction', 'status'],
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
    const spec = mutatePodAffinity(object as Pod);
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
  renewed: hasSpecChanged,
  validate: (object, before) => {
    const { spec } = object as Pod;
    if (before === null)
      return [...validatePodSpec(spec, 'spec'), ...validateGatesWithNodeName(spec)];
    const { spec: old } = before as Pod;
    return isSameJson(spec, old)
      ? NO_ERRORS
      : [...validatePodSpec(spec, 'spec'), ...validatePodUpdate(spec, old)];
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

/** Derives the QoS class from requests and limits (pkg/apis/core/v1/helper/qos). */
export function getPodQos({ containers = [], initContainers = [] }: PodSpec): string {
  const allResources = [...containers, ...initContainers].map(({ resources = {} }) => resources);
  const names = ['cpu', 'memory'];
  const hasRequestOrLimit = ({ requests, limits }: (typeof allResources)[number]) =>
    names.some((name) => (requests?.[name] ?? limits?.[name]) !== undefined);
  if (!allResources.some(hasRequestOrLimit)) return 'BestEffort';
  const isGuaranteed = allResources.every(({ requests = {}, limits = {} }) =>
    names.every((name) => limits[name] !== undefined && requests[name] === limits[name]),
  );
  return isGuaranteed ? 'Guaranteed' : 'Burstable';
}

/** The pod spec fields that an update may change (ValidatePodUpdate). */
const UPDATABLE_FIELDS = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

function validatePodUpdate(spec: PodSpec, old: PodSpec): FieldErrors {
  for (const list of ['containers', 'initContainers'] as const)
    if ((spec[list] ?? []).length !== (old[list] ?? []).length)
      return [forbiddenField(`spec.${list}`, 'pod updates may not add or remove containers')];
  const deadlineErrors = validateDeadlineUpdate(
    spec.activeDeadlineSeconds,
    old.activeDeadlineSeconds,
  );
  if (deadlineErrors.length > 0 && spec.activeDeadlineSeconds !== undefined) return deadlineErrors;
  // The scheduler has not seen a gated pod, so its choice of nodes may still be narrowed.
  const isGated = (old.schedulingGates ?? []).length > 0;
  const getImmutablePart = (podSpec: PodSpec) =>
    ({
      ...podSpec,
      containers: withoutImages(podSpec.containers),
      initContainers: withoutImages(podSpec.initContainers),
      activeDeadlineSeconds: undefined,
      tolerations: undefined,
      schedulingGates: undefined,
      ...(isGated && {
        nodeSelector: undefined,
        affinity: { ...podSpec.affinity, nodeAffinity: undefined },
      }),
    }) as unknown as PodSpec;
  const [current, previous] = [getImmutablePart(spec), getImmutablePart(old)];
  const immutableErrors = isSameJson(current, previous)
    ? NO_ERRORS
    : [
        forbiddenField(
          'spec',
          `pod updates may not change fields other than ${UPDATABLE_FIELDS}\n${formatUnifiedDiff(previous, current)}\n`,
        ),
      ];
  return [
    ...deadlineErrors,
    ...validateTolerationUpdate(spec.tolerations, old.tolerations),
    ...validateNoNewGates(spec, old),
    ...(isGated
      ? [...validateNodeSelectorUpdate(spec, old), ...validateNodeAffinityUpdate(spec, old)]
      : NO_ERRORS),
    ...immutableErrors,
  ];
}

function validateDeadlineUpdate(
  current: number | undefined,
  previous: number | undefined,
): FieldErrors {
  const deadlineError = (detail: string) => [
    invalidValue('spec.activeDeadlineSeconds', current, detail),
  ];
  if (current === undefined)
    return previous === undefined
      ? NO_ERRORS
      : deadlineError('must not update from a positive integer to nil value');
  if (current < 0 || current >= 2 ** 31)
    return deadlineError('must be between 0 and 2147483647, inclusive');
  return current > (previous ?? current)
    ? deadlineError('must be less than or equal to previous value')
    : NO_ERRORS;
}

function validateNoNewGates({ schedulingGates = [] }: PodSpec, old: PodSpec): FieldErrors {
  return schedulingGates.flatMap(({ name }, i) =>
    old.schedulingGates?.some((gate) => gate.name === name)
      ? NO_ERRORS
      : forbiddenField(
          `spec.schedulingGates[${i}].name`,
          `only deletion is allowed, but found new scheduling gate '${name}'`,
        ),
  );
}

function validateNodeSelectorUpdate(
  { nodeSelector: current }: PodSpec,
  { nodeSelector = {} }: PodSpec,
): FieldErrors {
  if (Object.entries(nodeSelector).every(([key, value]) => current?.[key] === value))
    return NO_ERRORS;
  const sorted = current && Object.fromEntries(Object.entries(current).sort());
  const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
  return [invalidValue('spec.nodeSelector', sorted, detail)];
}

/**
 * Terms are alternatives: adding a term would widen the choice, while adding a requirement to a
 * term narrows it.
 */
function validateNodeAffinityUpdate(spec: PodSpec, old: PodSpec): FieldErrors {
  const requiredField = 'requiredDuringSchedulingIgnoredDuringExecution';
  const field = `spec.affinity.nodeAffinity.${requiredField}.nodeSelectorTerms`;
  const [current, previous = []] = [spec, old].map(
    ({ affinity }) => affinity?.nodeAffinity?.[requiredField]?.nodeSelectorTerms,
  );
  if (previous.length === 0) return NO_ERRORS;
  if (current?.length !== previous.length) {
    const detail = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed';
    return [invalidValue(field, current?.map(toGoTerm), detail)];
  }
  const detail = 'only additions are allowed (no mutations or deletions)';
  return current.flatMap((term, i) =>
    isNarrowing(term, previous[i])
      ? NO_ERRORS
      : invalidValue(`${field}[${i}]`, toGoTerm(term), detail),
  );
}

function isNarrowing(current: NodeSelectorTerm, previous: NodeSelectorTerm = {}): boolean {
  const lists = ['matchExpressions', 'matchFields'] as const;
  const isEmpty = (term: NodeSelectorTerm) => lists.every((list) => !term[list]?.length);
  // An empty term matches no node.
  if (isEmpty(previous)) return isEmpty(current);
  return lists.every((list) =>
    (previous[list] ?? []).every((requirement, i) => isSameJson(requirement, current[list]?.[i])),
  );
}

/** The real server prints its internal type, whose fields have no JSON names. */
function toGoTerm({ matchExpressions, matchFields }: NodeSelectorTerm): object {
  const convert = (list?: readonly Requirement[]) =>
    list?.map((requirement) => ({
      Key: requirement.key,
      Operator: requirement.operator,
      Values: requirement.values ?? null,
    })) ?? null;
  return { MatchExpressions: convert(matchExpressions), MatchFields: convert(matchFields) };
}

function withoutImages(containers: readonly Container[] = []): readonly object[] {
  return containers.map((container) => ({ ...container, image: '' }));
}

function validateTolerationUpdate(
  current: readonly Toleration[] = [],
  previous: readonly Toleration[] = [],
): FieldErrors {
  const omitSeconds = ({ tolerationSeconds: _, ...rest }: Toleration) => rest;
  const isKept = (old: Toleration) =>
    current.some((toleration) => isSameJson(omitSeconds(toleration), omitSeconds(old)));
  const detail = 'existing toleration can not be modified except its tolerationSeconds';
  return previous.every(isKept) ? NO_ERRORS : [forbiddenField('spec.tolerations', detail)];
}

/** Shows the differing lines with three lines of context, like `diff -u`. */
function formatUnifiedDiff(previous: object, current: object): string {
  const [a, b] = [previous, current].map((value) => JSON.stringify(value, null, 1).split('\n')) as [
    string[],
    string[],
  ];
  let start = 0;
  while (start < a.length && a[start] === b[start]) start += 1;
  let end = 0;
  while (end < a.length - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  const first = Math.max(0, start - 3);
  const rest = Math.max(0, end - 3);
  const prefixLines = (sign: string, lines: readonly string[]) =>
    lines.map((line) => `${sign}${line}`);
  return [
    `@@ -${first + 1},${a.length - rest - first} +${first + 1},${b.length - rest - first} @@`,
    ...prefixLines(' ', a.slice(first, start)),
    ...prefixLines('-', a.slice(start, a.length - end)),
    ...prefixLines('+', b.slice(start, b.length - end)),
    ...prefixLines(' ', a.slice(a.length - end, a.length - rest)),
  ].join('\n');
}
