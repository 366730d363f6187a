/** Validation of pod specs and templates (pkg/apis/core/validation/validation.go). */

import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelValue,
  checkQualifiedName,
  checkSearchDomain,
  type NameRule,
} from '../../../kube/api/nameRules';
import type { PodSpec, PodTemplate, Taint, Toleration } from '../../../kube/api/types';
import { checkIpAddress } from './addressRules';
import { validateContainers } from './containerRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  validateEach,
  validateEnum,
  validateRange,
  validateRequiredEnum,
} from './fieldErrors';
import {
  validateAnnotations,
  validateIfSet,
  validateLabels,
  validateOptional,
  validateWith,
} from './metadataRules';
import { validateAffinity, validateSpreadConstraint } from './placementRules';
import { validatePodAnnotations, validateProfilesMatch } from './podAnnotationRules';
import {
  validatePodClaims,
  validatePodResources,
  validateResourceRequirements,
} from './resourceRules';
import { validateHostAccess, validatePodOs, validateSecurityContext } from './securityRules';
import { validatePodVolumes } from './volumeRules';

/** Pod spec fields that only validation reads. */
interface ValidatedPodSpec extends PodSpec {
  readonly dnsPolicy?: string;
  readonly dnsConfig?: {
    readonly nameservers?: readonly string[];
    readonly searches?: readonly string[];
    readonly options?: readonly { readonly name?: string }[];
  };
  readonly hostnameOverride?: string;
  readonly setHostnameAsFQDN?: boolean;
}

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const MAX_DEADLINE_SECONDS = 2_147_483_647;

/** Validates in the order of ValidatePodSpec. `podName` is absent for a template. */
export function validatePodSpec(
  spec: ValidatedPodSpec,
  field: string,
  podName?: string,
): FieldErrors {
  const at = (name: string) => `${field}.${name}`;
  const { schedulingGates: gates, topologySpreadConstraints: constraints, overhead } = spec;
  // An invalid volume does not count as existing for volume mounts.
  const volumes = validatePodVolumes(spec, at('volumes'), podName ?? '');
  return [
    ...volumes.errors,
    ...validatePodClaims(spec, field),
    ...validateContainers(spec, field, volumes.valid),
    ...validatePodResources(spec, field),
    ...(spec.hostNetwork ? validateHostNetworkPorts(spec, field) : NO_ERRORS),
    ...validateEnum(at('restartPolicy'), spec.restartPolicy, RESTART_POLICIES),
    ...validateEnum(at('dnsPolicy'), spec.dnsPolicy, DNS_POLICIES),
    ...validateLabels(at('nodeSelector'), spec.nodeSelector),
    ...validateSecurityContext(spec, field, spec),
    ...(spec.affinity ? validateAffinity(spec.affinity, at('affinity')) : NO_ERRORS),
    ...validateDnsConfig(spec, at('dnsConfig')),
    ...validateEach(spec.readinessGates, at('readinessGates'), ({ conditionType }, at) =>
      validateWith(`${at}.conditionType`, conditionType, checkQualifiedName),
    ),
    ...validateEach(gates, at('schedulingGates'), ({ name }, at, i) => [
      ...validateWith(at, name, checkQualifiedName),
      ...errorsIf(gates?.findIndex((gate) => gate.name === name) !== i, duplicate(at, name)),
    ]),
    ...validateEach(constraints, at('topologySpreadConstraints'), (constraint, at, i) =>
      validateSpreadConstraint(constraint, constraints?.slice(i + 1) ?? [], at),
    ),
    ...validateHostAccess(spec, field),
    ...validateHostnameOverride(spec, at('hostnameOverride')),
    ...validateOptional(at('serviceAccountName'), spec.serviceAccountName, checkDnsSubdomain),
    ...validateOptional(at('nodeName'), spec.nodeName, checkDnsSubdomain),
    ...validateRange(
      at('activeDeadlineSeconds'),
      spec.activeDeadlineSeconds,
      1,
      MAX_DEADLINE_SECONDS,
    ),
    ...validateOptional(at('hostname'), spec.hostname, checkDnsLabel),
    ...validateOptional(at('subdomain'), spec.subdomain, checkDnsLabel),
    ...validateEach(spec.tolerations, at('tolerations'), validateToleration),
    ...validateEach(spec.hostAliases, at('hostAliases'), ({ ip, hostnames }, at) => [
      ...validateWith(`${at}.ip`, ip, checkIpAddress),
      ...validateEach(hostnames, `${at}.hostnames`, (item, at) =>
        validateWith(at, item, checkDnsSubdomain),
      ),
    ]),
    ...validateOptional(at('priorityClassName'), spec.priorityClassName, checkDnsSubdomain),
    ...validateIfSet(at('runtimeClassName'), spec.runtimeClassName, checkDnsSubdomain),
    ...validatePreemptionPolicy(at('preemptionPolicy'), spec.preemptionPolicy),
    ...(overhead ? validateResourceRequirements({ limits: overhead }, at('overhead')) : NO_ERRORS),
    ...validatePodOs(spec, field),
  ];
}

export function validatePreemptionPolicy(field: string, policy: string | undefined): FieldErrors {
  return validateRequiredEnum(field, policy, ['PreemptLowerPriority', 'Never']);
}

/** Validates a workload's pod template. */
export function validatePodTemplate(template: PodTemplate, field: string): FieldErrors {
  const { metadata, spec } = template;
  return [
    ...validateLabels(`${field}.labels`, metadata?.labels),
    ...validateAnnotations(`${field}.annotations`, metadata?.annotations),
    ...validatePodAnnotations(template, `${field}.annotations`),
    ...validatePodSpec(spec, `${field}.spec`),
    ...validateProfilesMatch(template, `${field}.spec`),
    ...forbidFields(
      spec,
      `${field}.spec`,
      'ephemeralContainers',
      'ephemeral containers not allowed in pod template',
    ),
  ];
}

function validateHostNetworkPorts({ containers }: PodSpec, field: string): FieldErrors {
  return validateEach(containers, `${field}.containers`, ({ ports }, at) =>
    validateEach(ports, `${at}.ports`, ({ hostPort, containerPort }, at) =>
      errorsIf(
        hostPort && hostPort !== containerPort,
        invalidValue(
          `${at}.hostPort`,
          hostPort,
          'must match `containerPort` when `hostNetwork` is true',
        ),
      ),
    ),
  );
}

function validateDnsConfig({ dnsPolicy, dnsConfig }: ValidatedPodSpec, field: string): FieldErrors {
  const condition = 'when `dnsPolicy` is None';
  if (dnsPolicy === 'None' && !dnsConfig?.nameservers)
    return dnsConfig
      ? [required(`${field}.nameservers`, `must provide at least one DNS nameserver ${condition}`)]
      : [required(field, `must provide \`dnsConfig\` ${condition}`)];
  if (dnsConfig === undefined) return NO_ERRORS;
  const { nameservers = [], searches = [], options } = dnsConfig;
  const validateAtMost = (
    name: 'nameservers' | 'searches',
    count: number,
    max: number,
    noun: string,
  ) =>
    errorsIf(
      count > max,
      invalidValue(`${field}.${name}`, dnsConfig[name], `must not have more than ${max} ${noun}`),
    );
  return [
    ...validateAtMost('nameservers', nameservers.length, 3, 'nameservers'),
    ...validateEach(nameservers, `${field}.nameservers`, (address, at) =>
      validateWith(at, address, checkIpAddress),
    ),
    ...validateAtMost('searches', searches.length, 32, 'search paths'),
    ...validateAtMost(
      'searches',
      searches.join(' ').length,
      2048,
      'characters (including spaces) in the search list',
    ),
    ...validateEach(searches, `${field}.searches`, (search, at) =>
      search === '.' ? NO_ERRORS : validateWith(at, search.replace(/\.$/, ''), checkSearchDomain),
    ),
    ...validateEach(options, `${field}.options`, ({ name }, at) =>
      errorsIf(!name, required(at, 'must not be empty')),
    ),
  ];
}

function validateHostnameOverride(spec: ValidatedPodSpec, field: string): FieldErrors {
  const { hostnameOverride: name } = spec;
  if (name === undefined) return NO_ERRORS;
  return [
    ...(['setHostnameAsFQDN', 'hostNetwork'] as const)
      .filter((other) => spec[other])
      .map((other) => forbiddenField(field, `may not be specified when ${other} is true`)),
    ...errorsIf(name.length > 64, tooLongError(field, 64)),
    ...validateWith(field, name, checkDnsSubdomain),
  ];
}

const TAINT_EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

export function validateToleration(toleration: Toleration, field: string): FieldErrors {
  const { key = '', operator = 'Equal', value = '', effect, tolerationSeconds } = toleration;
  const at = `${field}.operator`;
  const emptyKeyMessage =
    'operator must be Exists when `key` is empty, which means "match all values and all keys"';
  const effectMessage = "effect must be 'NoExecute' when `tolerationSeconds` is set";
  return [
    ...(key === '' ? NO_ERRORS : validateWith(`${field}.key`, key, checkQualifiedName)),
    ...(key === '' && operator !== 'Exists'
      ? [invalidValue(at, toleration.operator ?? '', emptyKeyMessage)]
      : NO_ERRORS),
    ...(tolerationSeconds !== undefined && effect !== 'NoExecute'
      ? [invalidValue(`${field}.effect`, effect ?? '', effectMessage)]
      : NO_ERRORS),
    ...(operator === 'Equal' ? validateWith(at, value, joinProblems(checkLabelValue)) : NO_ERRORS),
    ...(operator === 'Exists' && value !== ''
      ? [invalidValue(at, value, "value must be empty when `operator` is 'Exists'")]
      : NO_ERRORS),
    ...validateEnum(at, operator, ['Equal', 'Exists']),
    ...(effect === undefined ? NO_ERRORS : validateEnum(`${field}.effect`, effect, TAINT_EFFECTS)),
  ];
}

/** Validates a node's taint (validateNodeTaints). */
export function validateTaint(
  { key, value = '', effect = '' as Taint['effect'] }: Taint,
  field: string,
): FieldErrors {
  return [
    ...validateWith(`${field}.key`, key, checkQualifiedName),
    ...validateWith(`${field}.value`, value, joinProblems(checkLabelValue)),
    ...validateRequiredEnum(`${field}.effect`, effect, TAINT_EFFECTS),
  ];
}

function joinProblems(rule: NameRule): NameRule {
  return (text) => {
    const problems = rule(text);
    return problems.length > 1 ? [problems.join(';')] : problems;
  };
}
