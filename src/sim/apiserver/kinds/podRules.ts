import { parseQuantityNanos, toMilliValue } from '../../kube/quantity';
import type { PodVolume } from '../../kube/storage';
import type {
  Container,
  PodSpec,
  PodTemplate,
  Probe,
  Resources,
  Taint,
  Toleration,
} from '../../kube/types';
import { checkIpAddress, checkPortName } from './addressRules';
import { validateResizePolicy } from './containerPolicyRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  unsupported,
  validateEach,
  validateEnum,
  validateNonNegative,
} from './fieldErrors';
import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelValue,
  checkQualifiedName,
  validateAnnotations,
  validateLabels,
  validateOptional,
  validateWith,
} from './metadataRules';
import { validateAffinity, validateSpreadConstraint } from './placementRules';
import { validateSecurityContext } from './securityRules';
import {
  checkRelativePath,
  type VolumeSources,
  validateEnvFrom,
  validateEnvValueFrom,
  validateVolumeSource,
} from './sourceRules';
import { validateClaim } from './storageKinds';

/**
 * Validates a pod spec in the order of ValidatePodSpec (pkg/apis/core/validation/validation.go).
 */
export function validatePodSpec(spec: PodSpec, field: string): FieldErrors {
  const at = (name: string) => `${field}.${name}`;
  const { containers = [], activeDeadlineSeconds } = spec;
  const {
    dnsPolicy,
    dnsConfig,
    hostAliases,
    topologySpreadConstraints = [],
  } = spec as PodSpec & ValidatedPodFields;
  const volumeErrors = validateVolumes(getVolumes(spec), at('volumes'));
  // An invalid volume does not count as existing for volume mounts.
  const volumes = new Set(
    getVolumes(spec).flatMap(({ name }, i) => (volumeErrors[i]?.length ? [] : name)),
  );
  return [
    ...volumeErrors.flat(),
    ...(containers.length === 0 ? [required(at('containers'))] : NO_ERRORS),
    ...validateContainers(spec, 'containers', field, volumes),
    ...validateHostPorts(spec, at('containers')),
    ...validateContainers(spec, 'initContainers', field, volumes),
    ...validateEnum(at('restartPolicy'), spec.restartPolicy, ['Always', 'OnFailure', 'Never']),
    ...validateEnum(at('dnsPolicy'), dnsPolicy, DNS_POLICIES),
    ...validateLabels(at('nodeSelector'), spec.nodeSelector),
    ...validateSecurityContext(spec, field, spec),
    ...validateAffinity(spec.affinity, at('affinity')),
    ...(dnsPolicy === 'None' && dnsConfig === undefined
      ? [required(at('dnsConfig'), 'must provide `dnsConfig` when `dnsPolicy` is None')]
      : NO_ERRORS),
    ...errorsIf(
      dnsPolicy === 'None' && dnsConfig && !dnsConfig.nameservers,
      required(
        at('dnsConfig.nameservers'),
        'must provide at least one DNS nameserver when `dnsPolicy` is None',
      ),
    ),
    ...validateEach(dnsConfig?.nameservers, at('dnsConfig.nameservers'), (item, at) =>
      validateWith(at, item, checkIpAddress),
    ),
    ...topologySpreadConstraints.flatMap((item, i) =>
      validateSpreadConstraint(
        item,
        topologySpreadConstraints.slice(i + 1),
        `${at('topologySpreadConstraints')}[${i}]`,
      ),
    ),
    ...validateOptional(at('serviceAccountName'), spec.serviceAccountName, checkDnsSubdomain),
    ...validateOptional(at('nodeName'), spec.nodeName, checkDnsSubdomain),
    ...(activeDeadlineSeconds === undefined ||
    isInRange(activeDeadlineSeconds, MAX_DEADLINE_SECONDS)
      ? NO_ERRORS
      : [
          invalidValue(
            at('activeDeadlineSeconds'),
            activeDeadlineSeconds,
            formatRangeError(MAX_DEADLINE_SECONDS),
          ),
        ]),
    ...validateOptional(at('hostname'), (spec as ValidatedPodFields).hostname, checkDnsLabel),
    ...validateOptional(at('subdomain'), (spec as ValidatedPodFields).subdomain, checkDnsLabel),
    ...(spec.tolerations ?? []).flatMap((item, i) =>
      validateToleration(item, `${at('tolerations')}[${i}]`),
    ),
    ...validateEach(hostAliases, at('hostAliases'), ({ ip, hostnames }, at) => [
      ...validateWith(`${at}.ip`, ip, checkIpAddress),
      ...validateEach(hostnames, `${at}.hostnames`, (item, at) =>
        validateWith(at, item, checkDnsSubdomain),
      ),
    ]),
    ...validateOptional(at('priorityClassName'), spec.priorityClassName, checkDnsSubdomain),
  ];
}

/** Pod spec fields that only validation reads. */
interface ValidatedPodFields {
  readonly hostname?: string;
  readonly subdomain?: string;
  readonly dnsPolicy?: string;
  readonly dnsConfig?: { readonly nameservers?: readonly string[] };
  readonly hostAliases?: readonly { readonly ip: string; readonly hostnames?: readonly string[] }[];
}

/** Validates a workload's pod template. */
export function validatePodTemplate({ metadata, spec }: PodTemplate, field: string): FieldErrors {
  return [
    ...validateLabels(`${field}.labels`, metadata?.labels),
    ...validateAnnotations(`${field}.annotations`, metadata?.annotations),
    ...validatePodSpec(spec, `${field}.spec`),
  ];
}

const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const MAX_DEADLINE_SECONDS = 2_147_483_647;
const MAX_PORT = 65_535;

function isInRange(value: number, max: number): boolean {
  return Number.isInteger(value) && value >= 1 && value <= max;
}

function formatRangeError(max: number): string {
  return `must be between 1 and ${max}, inclusive`;
}

export function validatePortNumOrName(
  port: number | string | undefined,
  field: string,
): FieldErrors {
  if (typeof port === 'string') return validateWith(field, port, checkPortName);
  return typeof port === 'number' && !isInRange(port, MAX_PORT)
    ? [invalidValue(field, port, formatRangeError(MAX_PORT))]
    : NO_ERRORS;
}

interface Volume extends PodVolume, VolumeSources {
  readonly name: string;
}

function getVolumes({ volumes = [] }: PodSpec): readonly Volume[] {
  return volumes as unknown as readonly Volume[]; // decoding guarantees a name
}

/** The common volume sources, in the reverse of the order in which the server checks them. */
const SOURCE_CHECK_ORDER = [
  'projected',
  'configMap',
  'downwardAPI',
  'persistentVolumeClaim',
  'nfs',
  'secret',
  'hostPath',
  'emptyDir',
];

function validateVolumes(volumes: readonly Volume[], field: string): FieldErrors[] {
  return volumes.map((volume, i) => {
    const at = `${field}[${i}]`;
    const { name } = volume;
    if (name === '') return [required(`${at}.name`)];
    const [, ...extra] = Object.keys(volume)
      .filter((key) => key !== 'name')
      .sort((a, b) => SOURCE_CHECK_ORDER.indexOf(b) - SOURCE_CHECK_ORDER.indexOf(a));
    return [
      ...extra.map((key) =>
        forbiddenField(`${at}.${key}`, 'may not specify more than 1 volume type'),
      ),
      ...validateVolumeSource(volume, at),
      ...validateClaimVolume(volume, at),
      ...validateWith(`${at}.name`, name, checkDnsLabel),
      ...validateUniqueKey(volumes, i, ({ name }) => name, `${at}.name`),
    ];
  });
}

function validateClaimVolume(
  { persistentVolumeClaim, ephemeral }: Volume,
  field: string,
): FieldErrors {
  if (persistentVolumeClaim?.claimName === '')
    return [required(`${field}.persistentVolumeClaim.claimName`)];
  if (ephemeral === undefined) return NO_ERRORS;
  const [at, spec] = [
    `${field}.ephemeral.volumeClaimTemplate`,
    ephemeral.volumeClaimTemplate?.spec,
  ];
  if (spec === undefined) return [required(at)];
  return validateClaim({ spec }).map((cause) => ({ ...cause, field: `${at}.${cause.field}` }));
}

/** Reports an item whose key duplicates that of an earlier item. */
function validateUniqueKey<T>(
  items: readonly T[],
  position: number,
  getKey: (item: T) => string | undefined,
  field: string,
): FieldErrors {
  const key = getKey(items[position] as T); // the index is in range
  const isNew = key === undefined || items.findIndex((other) => getKey(other) === key) === position;
  return isNew ? NO_ERRORS : [duplicate(field, key)];
}

const LIFECYCLE_AND_PROBE_FIELDS = [
  'lifecycle',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
] as const;

function validateContainers(
  spec: PodSpec,
  list: 'containers' | 'initContainers',
  field: string,
  volumes: ReadonlySet<string>,
): FieldErrors {
  const isInit = list === 'initContainers';
  const allContainers = [...(spec.containers ?? []), ...(spec.initContainers ?? [])];
  return validateEach(spec[list], `${field}.${list}`, (container, at, i) => [
    ...validateContainer(container, at, volumes, spec),
    ...validateResizePolicy(container, at, spec),
    ...validateUniqueKey(
      allContainers,
      isInit ? spec.containers.length + i : i,
      ({ name }) => name,
      `${at}.name`,
    ),
    ...LIFECYCLE_AND_PROBE_FIELDS.flatMap((name) => {
      if (!container[name]) return NO_ERRORS;
      if (isInit && container.restartPolicy !== 'Always')
        return forbiddenField(
          `${at}.${name}`,
          'may not be set for init containers without restartPolicy=Always',
        );
      return name === 'lifecycle'
        ? Object.entries(container[name]).flatMap(([hook, handler]) =>
            typeof handler === 'object'
              ? validateHandler(
                  handler,
                  `${at}.${name}.${hook}`,
                  spec.terminationGracePeriodSeconds,
                )
              : NO_ERRORS,
          )
        : validateProbe(container[name], `${at}.${name}`, name !== 'readinessProbe');
    }),
  ]);
}

function validateHostPorts({ containers, hostNetwork }: PodSpec, field: string): FieldErrors {
  const taken: string[] = [];
  return validateEach(containers, field, ({ ports }, at) =>
    validateEach(ports, `${at}.ports`, ({ hostPort, containerPort, protocol, hostIP = '' }, at) => {
      if (!hostPort) return NO_ERRORS;
      const key = `${protocol}/${hostIP}/${hostPort}`;
      const isTaken = taken.includes(key);
      taken.push(key);
      return [
        ...errorsIf(isTaken, duplicate(`${at}.hostPort`, key)),
        ...errorsIf(
          hostNetwork && hostPort !== containerPort,
          invalidValue(
            `${at}.hostPort`,
            hostPort,
            'must match `containerPort` when `hostNetwork` is true',
          ),
        ),
      ];
    }),
  );
}

const WHITESPACE_ERROR = 'must not have leading or trailing whitespace';

function validateContainer(
  container: Container,
  field: string,
  volumes: ReadonlySet<string>,
  spec: PodSpec,
): FieldErrors {
  const { name = '', image = '', ports = [], env = [], imagePullPolicy, resources } = container;
  const { volumeMounts = [] } = container;
  return [
    ...(name === ''
      ? [required(`${field}.name`)]
      : validateWith(`${field}.name`, name, checkDnsLabel)),
    ...(image === '' ? [required(`${field}.image`)] : NO_ERRORS),
    // A template with such an image is accepted, but its pods are rejected.
    ...(image !== image.trim() && !field.includes('template')
      ? [invalidValue(`${field}.image`, image, WHITESPACE_ERROR)]
      : NO_ERRORS),
    ...validateEnum(
      `${field}.terminationMessagePolicy`,
      Object(container).terminationMessagePolicy,
      ['File', 'FallbackToLogsOnError'],
    ),
    ...ports.flatMap((port, i) => [
      ...validateUniqueKey(ports, i, ({ name }) => name, `${field}.ports[${i}].name`),
      ...validateContainerPort(port, `${field}.ports[${i}]`),
    ]),
    ...validateEach(env, `${field}.env`, (envVar, at) => [
      ...validateEnvName(envVar.name, `${at}.name`),
      ...validateEnvValueFrom(envVar, `${at}.valueFrom`),
    ]),
    ...validateEnvFrom(container, `${field}.envFrom`),
    ...volumeMounts.flatMap((mount, i) => [
      ...validateVolumeMount(mount, `${field}.volumeMounts[${i}]`, volumes),
      ...(volumeMounts.findIndex(({ mountPath }) => mountPath === mount.mountPath) === i
        ? NO_ERRORS
        : [
            invalidValue(
              `${field}.volumeMounts[${i}].mountPath`,
              mount.mountPath,
              'must be unique',
            ),
          ]),
      ...validateOptional(
        `${field}.volumeMounts.subPath`,
        (mount as Mount).subPath,
        checkRelativePath,
      ),
      ...errorsIf(
        (mount as Mount).mountPropagation === 'Bidirectional' && !isPrivileged(container),
        forbiddenField(
          `${field}.volumeMounts.mountPropagation`,
          'Bidirectional mount propagation is available only to privileged containers',
        ),
      ),
    ]),
    ...validateEnum(`${field}.imagePullPolicy`, imagePullPolicy, [
      'Always',
      'IfNotPresent',
      'Never',
    ]),
    ...validateResourceRequirements(resources, `${field}.resources`),
    ...(isPrivileged(container)
      ? [forbiddenField(`${field}.securityContext.privileged`, DISALLOWED_BY_POLICY)]
      : NO_ERRORS),
    ...validateSecurityContext(container, field, spec),
  ];
}

/** A server with --allow-privileged ignores errors with this message, in any kind. */
export const DISALLOWED_BY_POLICY = 'disallowed by cluster policy';

function isPrivileged(container: object): boolean {
  return (
    (container as { securityContext?: { privileged?: boolean } }).securityContext?.privileged ===
    true
  );
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];

function validateContainerPort(
  port: NonNullable<Container['ports']>[number],
  field: string,
): FieldErrors {
  const { containerPort = 0, hostPort, protocol } = port;
  return [
    ...validateOptional(`${field}.name`, port.name, checkPortName),
    ...(containerPort === 0
      ? [required(`${field}.containerPort`)]
      : validatePortNumOrName(containerPort, `${field}.containerPort`)),
    ...(hostPort === 0 ? NO_ERRORS : validatePortNumOrName(hostPort, `${field}.hostPort`)),
    ...validateEnum(`${field}.protocol`, protocol, PROTOCOLS),
  ];
}

/** Since 1.32, any printable ASCII character except `=`. */
const ENV_NAME_PATTERN = /^[ -<>-~]+$/;
const ENV_NAME_ERROR =
  "a valid environment variable name must consist only of printable ASCII characters other than '='";

function validateEnvName(name: string, field: string): FieldErrors {
  if (name === '') return [required(field)];
  return ENV_NAME_PATTERN.test(name) ? NO_ERRORS : [invalidValue(field, name, ENV_NAME_ERROR)];
}

interface Mount {
  readonly name: string;
  readonly mountPath: string;
  readonly subPath?: string;
  readonly mountPropagation?: string;
}

function validateVolumeMount(
  { name, mountPath }: Mount,
  field: string,
  volumes: ReadonlySet<string>,
): FieldErrors {
  const volumeExists = volumes.has(name);
  return [
    ...(name === '' ? [required(`${field}.name`)] : NO_ERRORS),
    ...(volumeExists
      ? NO_ERRORS
      : [
          {
            reason: 'FieldValueNotFound',
            message: `Not found: ${JSON.stringify(name)}`,
            field: `${field}.name`,
          },
        ]),
    ...(mountPath === '' ? [required(`${field}.mountPath`)] : NO_ERRORS),
  ];
}

/** Validates a container's requests and limits (ValidateContainerResourceRequirements). */
export function validateResourceRequirements(
  { requests = {}, limits = {} }: Resources = {},
  field: string,
): FieldErrors {
  const validateAmounts = (quantities: Readonly<Record<string, string>>, amountType: string) =>
    Object.entries(quantities).flatMap(([name, amount]) =>
      validateResourceQuantity(name, amount, `${field}.${amountType}[${name}]`),
    );
  return [
    ...validateAmounts(limits, 'limits'),
    ...Object.entries(requests).flatMap(([name, amount]) => [
      ...validateResourceQuantity(name, amount, `${field}.requests[${name}]`),
      ...validateRequestAgainstLimit(name, amount, limits[name], field),
    ]),
  ];
}

const CONTAINER_RESOURCE_PATTERN = /^(cpu|memory|ephemeral-storage)$|^hugepages-|\//;
/** Standard resources of nodes, claims and quotas (pkg/apis/core/helper, standardResources). */
const OTHER_RESOURCE_PATTERN =
  /^(pods|storage|services|secrets|configmaps|(requests|limits)\.(cpu|memory))$/;

function validateResourceQuantity(name: string, amount: string, field: string): FieldErrors {
  if (!CONTAINER_RESOURCE_PATTERN.test(name))
    return [
      ...(OTHER_RESOURCE_PATTERN.test(name) ? [] : ['type or fully qualified']),
      'for containers',
    ].map((suffix) => invalidValue(field, name, `must be a standard resource ${suffix}`));
  if ((parseQuantityNanos(amount) ?? 0n) < 0n)
    return [invalidValue(field, amount, 'must be greater than or equal to 0')];
  const isValidAmount = isDivisible(name) || toMilliValue(amount) % 1000 === 0;
  return isValidAmount ? NO_ERRORS : [invalidValue(field, amount, 'must be an integer')];
}

/** Extended resources such as devices must be whole numbers. */
function isDivisible(name: string): boolean {
  return !name.includes('/');
}

/** Limits may exceed capacity, except for extended resources and huge pages. */
function canOvercommit(name: string): boolean {
  return !name.includes('/') && !name.startsWith('hugepages-');
}

function validateRequestAgainstLimit(
  name: string,
  request: string,
  limit: string | undefined,
  field: string,
): FieldErrors {
  if (limit === undefined)
    return canOvercommit(name)
      ? NO_ERRORS
      : [required(`${field}.limits`, 'Limit must be set for non overcommitable resources')];
  const [requested, max] = [parseQuantityNanos(request) ?? 0n, parseQuantityNanos(limit) ?? 0n];
  if (requested !== max && !canOvercommit(name))
    return [
      invalidValue(`${field}.requests`, request, `must be equal to ${name} limit of ${limit}`),
    ];
  return requested > max
    ? [
        invalidValue(
          `${field}.requests`,
          request,
          `must be less than or equal to ${name} limit of ${limit}`,
        ),
      ]
    : NO_ERRORS;
}

const HANDLER_TYPES = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'];

/**
 * Validates the handler of a probe or hook. `grace` is the pod's termination grace period in
 * seconds.
 */
function validateHandler(handler: object, field: string, grace = 0): FieldErrors {
  const [name, ...extra] = HANDLER_TYPES.filter((handlerType) => handlerType in handler);
  if (!name) return [required(field, 'must specify a handler type')];
  const { command, port, scheme, seconds } = Object(handler)[name];
  const at = `${field}.${name}`;
  return [
    ...errorsIf(name === 'exec' && !command, required(`${at}.command`)),
    ...validatePortNumOrName(port, `${at}.port`),
    ...validateEnum(`${at}.scheme`, scheme, ['HTTP', 'HTTPS']),
    ...errorsIf(
      seconds < 0 || seconds > grace,
      invalidValue(
        at,
        seconds,
        `must be non-negative and less than terminationGracePeriodSeconds (${grace})`,
      ),
    ),
    ...extra.map((handlerType) =>
      forbiddenField(`${field}.${handlerType}`, 'may not specify more than 1 handler type'),
    ),
  ];
}

function validateProbe(probe: Probe, field: string, killsContainer: boolean): FieldErrors {
  const { successThreshold } = probe;
  return [
    ...validateHandler(probe, field),
    ...validateNonNegative(`${field}.initialDelaySeconds`, probe.initialDelaySeconds),
    ...validateNonNegative(`${field}.timeoutSeconds`, probe.timeoutSeconds),
    ...validateNonNegative(`${field}.periodSeconds`, probe.periodSeconds),
    ...validateNonNegative(`${field}.successThreshold`, successThreshold),
    ...validateNonNegative(`${field}.failureThreshold`, probe.failureThreshold),
    ...(killsContainer && successThreshold !== undefined && successThreshold !== 1
      ? [invalidValue(`${field}.successThreshold`, successThreshold, 'must be 1')]
      : NO_ERRORS),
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
    ...(operator === 'Equal' ? validateWith(at, value, checkLabelValue) : NO_ERRORS),
    ...(operator === 'Exists' && value !== ''
      ? [invalidValue(at, value, "value must be empty when `operator` is 'Exists'")]
      : NO_ERRORS),
    ...validateEnum(at, operator, ['Equal', 'Exists']),
    ...(effect === undefined ? NO_ERRORS : validateEnum(`${field}.effect`, effect, TAINT_EFFECTS)),
  ];
}

/** Validates a node's taint (ValidateNodeTaints). */
export function validateTaint({ key, value = '', effect }: Taint, field: string): FieldErrors {
  return [
    ...validateWith(`${field}.key`, key, checkQualifiedName),
    ...validateWith(`${field}.value`, value, checkLabelValue),
    ...(TAINT_EFFECTS.includes(effect)
      ? NO_ERRORS
      : [unsupported(`${field}.effect`, effect, TAINT_EFFECTS)]),
  ];
}
