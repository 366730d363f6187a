/** Validation of writes to the `status` subresource (the Validate…StatusUpdate of each kind). */

import { ipToBits } from '../../../base/network/addressBits';
import { checkDnsSubdomain, checkQualifiedName, type NameRule } from '../../../kube/api/nameRules';
import type { ResourceQuota } from '../../../kube/api/quotas';
import type {
  KubeObject,
  Labels,
  Namespace,
  Pod,
  PodStatus,
  Service,
} from '../../../kube/api/types';
import { checkIpAddress, hasRepeatedFamily } from './addressRules';
import { validateBasicSize } from './claimRules';
import { validateConditions, type WithConditions } from './conditionRules';
import { type CustomResourceDefinition, EMPTY_CRD_NAMES, validateNames } from './crdKind';
import { validateDeviceClaimStatus } from './deviceRules';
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
  unsupported,
  validateEach,
  validateEntries,
  validateEnum,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { validateJobStatus } from './jobStatusRules';
import { validateIfSet, validateOptional, validateRequired, validateWith } from './metadataRules';
import { validateNodeUpdate } from './nodeRules';
import { validatePodAnnotationUpdate } from './podAnnotationRules';
import { validateQuotaAmount } from './quotaKinds';
import { getPodClaims } from './resourceRules';
import { validateUnixId } from './securityRules';

type Counts = Readonly<Record<string, number | undefined>>;
type StatusRule = (object: never, before: never) => FieldErrors;
interface WithStatus<S> {
  readonly status?: S;
}

/** Returns the errors of a built-in kind's status. */
export function validateStatus(type: string, object: KubeObject, before: KubeObject): FieldErrors {
  return STATUS_RULES[type]?.(object as never, before as never) ?? NO_ERRORS;
}

function validateCounts(status: object | undefined, names: string): FieldErrors {
  return names
    .split(' ')
    .flatMap((name) => validateNonNegative(`status.${name}`, Object(status)[name]));
}

/** `counts` must not be negative, and `parts` must not exceed the replicas. */
function createReplicaRule(counts: string, parts: string, readyName = 'readyReplicas') {
  return ({ status = {} }: WithStatus<Counts>, { status: old = {} }: WithStatus<Counts>) => {
    const validateAtMost = (name: string, limit: string, shownLimit: string) =>
      errorsIf(
        (status[name] ?? 0) > (status[limit] ?? 0),
        invalidValue(`status.${name}`, status[name] ?? 0, `cannot be greater than ${shownLimit}`),
      );
    const { collisionCount } = status;
    return [
      ...validateCounts(status, counts),
      ...(parts.match(/\w+/g) ?? []).flatMap((name) =>
        validateAtMost(name, 'replicas', 'status.replicas'),
      ),
      ...validateAtMost('availableReplicas', 'readyReplicas', readyName),
      ...errorsIf(
        (collisionCount ?? Number.NEGATIVE_INFINITY) < Number(old.collisionCount),
        invalidValue('status.collisionCount', collisionCount ?? 0, 'cannot be decremented'),
      ),
    ];
  };
}

const validateReplicaSetStatus = createReplicaRule(
  'replicas fullyLabeledReplicas readyReplicas availableReplicas observedGeneration terminatingReplicas',
  'fullyLabeledReplicas readyReplicas availableReplicas',
);

const STATUS_RULES: Readonly<Record<string, StatusRule>> = {
  DaemonSet: createReplicaRule(
    'currentNumberScheduled numberMisscheduled desiredNumberScheduled numberReady observedGeneration updatedNumberScheduled numberAvailable numberUnavailable collisionCount',
    '',
  ),
  Deployment: createReplicaRule(
    'observedGeneration replicas updatedReplicas readyReplicas availableReplicas unavailableReplicas terminatingReplicas collisionCount',
    'updatedReplicas readyReplicas availableReplicas',
  ),
  ReplicaSet: validateReplicaSetStatus,
  ReplicationController: validateReplicaSetStatus,
  StatefulSet: createReplicaRule(
    'replicas readyReplicas currentReplicas updatedReplicas availableReplicas observedGeneration collisionCount',
    'readyReplicas currentReplicas updatedReplicas availableReplicas',
    'status.readyReplicas',
  ),
  HorizontalPodAutoscaler: ({ status }: WithStatus<Counts>) =>
    validateCounts(status, 'currentReplicas desiredReplicas'),
  PodDisruptionBudget: ({ status }: WithStatus<WithConditions>) => [
    ...validateConditions(status, 'status'),
    ...validateCounts(status, 'disruptionsAllowed currentHealthy desiredHealthy expectedPods'),
  ],
  CustomResourceDefinition: ({ status }: CustomResourceDefinition) =>
    validateNames(status.acceptedNames ?? EMPTY_CRD_NAMES, 'status.acceptedNames'),
  Job: validateJobStatus,
  ResourceResourceClaim: validateDeviceClaimStatus,
  Pod: validatePodStatus,
  Node: validateNodeUpdate,
  Namespace: ({ metadata, status }: Namespace) => {
    const [phase, state] = metadata.deletionTimestamp
      ? ['Terminating', 'not empty']
      : ['Active', 'empty'];
    return errorsIf(
      status?.phase !== phase,
      invalidValue(
        'status.Phase',
        status?.phase,
        `may only be '${phase}' if \`deletionTimestamp\` is ${state}`,
      ),
    );
  },
  ResourceQuota: ({ status }: ResourceQuota) => [
    ...validateEntries(status?.hard, 'status.hard', validateQuotaAmount),
    ...validateEntries(status?.used, 'status.used', validateQuotaAmount),
  ],
  PersistentVolumeClaim: validateClaimStatus,
  VolumeAttachment: ({ status }: WithStatus<Record<string, { readonly message?: string }>>) =>
    ['attachError', 'detachError'].flatMap((name) =>
      errorsIf(
        (status?.[name]?.message?.length ?? 0) > 1024,
        tooLongError(`status.${name}.message`, 262_144),
      ),
    ),
  Service: (service: Service) =>
    service.spec.type !== 'LoadBalancer' && service.status?.loadBalancer?.ingress
      ? [
          forbiddenField(
            'status.loadBalancer.ingress',
            "may only be used when `spec.type` is 'LoadBalancer'",
          ),
        ]
      : validateLoadBalancerStatus(service),
  Ingress: validateLoadBalancerStatus,
  FlowSchema: validateFlowConditions,
  PriorityLevelConfiguration: validateFlowConditions,
  APIService: ({ status }: WithStatus<WithConditions>) =>
    validateEach(status?.conditions, 'status.conditions', (condition, at) =>
      validateEnum(`${at}.status`, condition.status, ['True', 'False', 'Unknown']),
    ),
  ValidatingAdmissionPolicy: ({
    status,
  }: WithStatus<
    WithConditions & { readonly typeChecking?: { readonly expressionWarnings?: readonly Labels[] } }
  >) => [
    ...validateEach(
      status?.typeChecking?.expressionWarnings,
      'status.typeChecking.expressionWarnings',
      ({ warning, fieldRef }, at) => [
        ...errorsIf(!warning, required(`${at}.warning`)),
        ...validateRequired(`${at}.fieldRef`, fieldRef?.trim(), checkJsonPathStart),
      ],
    ),
    ...validateConditions(status, 'status'),
  ],
};

/** Checks only the first token (client-go util/jsonpath, parseInsideAction). */
const checkJsonPathStart: NameRule = (path) => {
  const number = /^[-+\d][\d.]*/.exec(path)?.[0];
  if (number !== undefined)
    return Number.isNaN(Number(number)) ? [`invalid JSONPath: cannot parse number ${number}`] : [];
  const code = path.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  return /^[\p{L}_.[@$"'}]/u.test(path)
    ? []
    : [`invalid JSONPath: unrecognized character in action: U+${code} '${path[0]}'`];
};

function validateFlowConditions({ status }: WithStatus<WithConditions>): FieldErrors {
  return validateEach(status?.conditions, 'status.conditions', ({ type = '' }, at, i) => [
    ...errorsIf(
      status?.conditions?.findIndex((other) => (other.type ?? '') === type) !== i,
      duplicate(`${at}.type`, type),
    ),
    ...errorsIf(type === '', required(`${at}.type`)),
  ]);
}

function validateLoadBalancerStatus({ kind, status }: Service): FieldErrors {
  return validateEach(
    status?.loadBalancer?.ingress,
    'status.loadBalancer.ingress',
    (ingress, at) => {
      const { ip, hostname = '', ipMode } = ingress as Labels;
      return [
        ...validateOptional(`${at}.ip`, ip, checkIpAddress),
        ...(ip || kind !== 'Service'
          ? validateEnum(`${at}.ipMode`, ipMode, ['Proxy', 'VIP'])
          : forbidFields(ingress, at, 'ipMode', 'may not be specified when `ip` is not set')),
        ...validateOptional(`${at}.hostname`, hostname, checkDnsSubdomain),
        ...errorsIf(
          ipToBits(hostname),
          invalidValue(`${at}.hostname`, hostname, 'must be a DNS name, not an IP address'),
        ),
      ];
    },
  );
}

const RESIZE_STATES = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];

function validateClaimStatus({
  status = {},
}: WithStatus<Partial<Record<string, Labels>>>): FieldErrors {
  const validateName = (field: string, name: string) =>
    checkQualifiedName(name).length > 0 || (name.includes('/') && !name.includes('kubernetes.io/'))
      ? validateWith(field, name, checkQualifiedName)
      : validateEnum(field, name, ['storage']);
  const [statesField, sizesField] = [
    'status.allocatedResourceStatuses',
    'status.allocatedResources',
  ];
  return [
    ...validateEntries(status.capacity, 'status.capacity', (_, size, at) =>
      validateBasicSize(at, size),
    ),
    ...validateEntries(status.allocatedResourceStatuses, statesField, (name, state) => [
      ...validateName(statesField, name),
      ...errorsIf(!RESIZE_STATES.includes(state), unsupported(statesField, name, RESIZE_STATES)),
    ]),
    ...validateEntries(status.allocatedResources, sizesField, (name, size, at) => {
      const nameErrors = validateName(sizesField, name);
      return nameErrors.length > 0 ? nameErrors : validateBasicSize(at, size);
    }),
  ];
}

interface ValidatedPodStatus extends Omit<PodStatus, 'conditions'>, WithConditions {
  readonly observedGeneration?: number;
  readonly hostIPs?: readonly { readonly ip: string }[];
  readonly resourceClaimStatuses?: readonly {
    readonly name: string;
    readonly resourceClaimName?: string;
  }[];
}

function validatePodStatus(pod: Pod, before: Pod): FieldErrors {
  const status: ValidatedPodStatus = pod.status;
  const { hostIPs, hostIP = '', resourceClaimStatuses: claims } = status;
  const validateGeneration = (
    { observedGeneration = 0 }: { readonly observedGeneration?: number },
    at: string,
  ) =>
    errorsIf(
      observedGeneration < 0,
      invalidValue(
        `${at}.observedGeneration`,
        observedGeneration,
        'must be a non-negative integer',
      ),
    );
  return [
    ...validatePodAnnotationUpdate(pod, before),
    ...validateEach(status.conditions, 'status.conditions', (condition, at) => [
      ...validateGeneration(condition, at),
      ...validateWith(`${at}.Type`, condition.type, checkQualifiedName),
    ]),
    ...validateOptional('status.nominatedNodeName', status.nominatedNodeName, checkDnsSubdomain),
    ...validateGeneration(status, 'status'),
    ...validateImmutable('status.qosClass', status.qosClass, before.status.qosClass),
    ...validateNoRevival(pod, before, 'containerStatuses'),
    ...validateNoRevival(pod, before, 'initContainerStatuses'),
    ...validateEach(
      claims,
      'status.resourceClaimStatuses',
      ({ name, resourceClaimName }, at, i) => [
        ...errorsIf(
          !getPodClaims(pod.spec)?.some((claim) => claim.name === name),
          invalidValue(
            `${at}.name`,
            name,
            'must match the name of an entry in `spec.resourceClaims`',
          ),
        ),
        ...errorsIf(
          claims?.findIndex((other) => other.name === name) !== i,
          duplicate(`${at}.name`, name),
        ),
        ...validateIfSet(`${at}.name`, resourceClaimName, checkDnsSubdomain),
      ],
    ),
    ...validatePodAddresses('status.podIPs', status.podIPs),
    ...errorsIf(
      hostIPs && hostIPs[0]?.ip !== hostIP,
      invalidValue('status.hostIPs[0].ip', hostIPs?.[0]?.ip, 'must be equal to `hostIP`'),
    ),
    ...validatePodAddresses('status.hostIPs', hostIPs),
    ...['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'].flatMap(
      (list) => validateEach(Object(status)[list], `status.${list}`, validateContainerUser),
    ),
  ];
}

interface LinuxUser {
  readonly uid?: number;
  readonly gid?: number;
  readonly supplementalGroups?: readonly number[];
}

function validateContainerUser(
  { user }: { readonly user?: { readonly linux?: LinuxUser } },
  field: string,
): FieldErrors {
  const { uid, gid, supplementalGroups } = user?.linux ?? {};
  const at = `${field}.user.linux`;
  return [
    ...validateUnixId(uid, `${at}.uid`),
    ...validateUnixId(gid, `${at}.gid`),
    ...validateEach(supplementalGroups, `${at}.supplementalGroups`, validateUnixId),
  ];
}

/** A container that its policy does not restart stays terminated (ValidateContainerStateTransition). */
function validateNoRevival(
  { spec, status }: Pod,
  before: Pod,
  list: 'containerStatuses' | 'initContainerStatuses',
): FieldErrors {
  return validateEach(before.status[list], `status.${list}`, ({ name, state }, at) => {
    const container = [...spec.containers, ...(spec.initContainers ?? [])].find(
      (other) => other.name === name,
    );
    const policy = container?.restartPolicy ?? spec.restartPolicy;
    const exitCode = state?.terminated?.exitCode;
    const canRestart =
      policy === 'Always' ||
      (policy === 'OnFailure' && exitCode !== 0) ||
      'restartPolicyRules' in Object(container);
    return errorsIf(
      exitCode !== undefined &&
        !canRestart &&
        status[list]?.some((next) => next.name === name && !next.state?.terminated),
      forbiddenField(`${at}.state`, 'may not be transitioned to non-terminated state'),
    );
  });
}

function validatePodAddresses(
  field: string,
  addresses: readonly { readonly ip?: string }[] = [],
): FieldErrors {
  const texts = addresses.map(({ ip = '' }) => ip);
  return [
    ...validateEach(texts, field, (ip, at) => validateWith(at, ip, checkIpAddress)),
    ...errorsIf(
      hasRepeatedFamily(texts),
      invalidValue(
        field,
        texts.map((IP) => ({ IP })),
        'may specify no more than one IP for each IP family',
      ),
    ),
  ];
}
