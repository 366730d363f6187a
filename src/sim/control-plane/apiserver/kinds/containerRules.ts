/** Validation of a pod's containers (pkg/apis/core/validation, validateContainerCommon). */

import { checkDnsLabel, type NameRule } from '../../../kube/api/nameRules';
import type { Container, PodSpec, Probe } from '../../../kube/api/types';
import { checkPortName, validatePortNumOrName } from './addressRules';
import { type ContainerList, getContainers } from './containerLists';
import { validateResizePolicy } from './containerPolicyRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  notFound,
  required,
  validateEach,
  validateEnum,
  validateNonNegative,
} from './fieldErrors';
import { validateOptional, validateRequired, validateWith } from './metadataRules';
import { validateResourceRequirements } from './resourceRules';
import { validateSecurityContext } from './securityRules';
import { checkRelativePath, validateEnv } from './sourceRules';
import type { Volumes } from './volumeRules';

/** Fields that only validation reads. */
interface ValidatedContainer extends Container {
  readonly targetContainerName?: string;
}

/** `volumes` holds the valid volumes by name. */
export function validateContainers(spec: PodSpec, field: string, volumes: Volumes): FieldErrors {
  const names = new Set<string>();
  const validateName = ({ name }: Container, at: string) => {
    const isTaken = names.has(name);
    names.add(name);
    return isTaken ? [duplicate(`${at}.name`, name)] : NO_ERRORS;
  };
  const validateList = (
    list: ContainerList,
    rule: (container: ValidatedContainer, field: string) => FieldErrors,
  ) =>
    validateEach(
      getContainers<ValidatedContainer>(spec, list),
      `${field}.${list}`,
      (container, at) => [
        ...validateContainer(container, at, volumes, spec),
        ...rule(container, at),
      ],
    );
  return [
    ...(spec.containers?.length ? NO_ERRORS : [required(`${field}.containers`)]),
    ...validateList('containers', (container, at) => [
      ...validateName(container, at),
      ...validateLifecycleAndProbes(container, at, spec),
    ]),
    ...validateHostPorts(spec.containers, `${field}.containers`),
    ...validateList('initContainers', (container, at) => [
      ...validateName(container, at),
      // Init containers run one at a time, so only their own ports can conflict.
      ...validateHostPorts([container], `${field}.initContainers`),
      ...(container.restartPolicy === 'Always'
        ? validateLifecycleAndProbes(container, at, spec)
        : forbidFields(
            container,
            at,
            'lifecycle livenessProbe readinessProbe startupProbe',
            'may not be set for init containers without restartPolicy=Always',
          )),
    ]),
    ...validateList('ephemeralContainers', (container, at) => [
      ...validateImageWhitespace(container, at),
      ...validateName(container, at),
      ...validateEphemeralContainer(container, at, spec),
    ]),
  ];
}

/** A template with such an image is accepted, but its pods are rejected. */
export function validateImageWhitespace({ image = '' }: Container, field: string): FieldErrors {
  return image === image.trim()
    ? NO_ERRORS
    : [invalidValue(`${field}.image`, image, 'must not have leading or trailing whitespace')];
}

function validateEphemeralContainer(container: ValidatedContainer, field: string, spec: PodSpec) {
  const { targetContainerName: target, resources = {} } = container;
  const detail = 'cannot be set for an Ephemeral Container';
  const targets = [...spec.containers, ...(spec.initContainers ?? [])];
  return [
    ...errorsIf(
      target && !targets.some(({ name }) => name === target),
      notFound(`${field}.targetContainerName`, target),
    ),
    ...forbidFields(
      { ...container, resources: Object.keys(resources).length > 0 || undefined },
      field,
      'ports resources resizePolicy restartPolicy restartPolicyRules livenessProbe readinessProbe startupProbe lifecycle',
      detail,
    ),
    ...validateEach(container.volumeMounts, `${field}.volumeMounts`, (mount, at) =>
      forbidFields(mount, at, 'subPath subPathExpr', detail),
    ),
  ];
}

function validateHostPorts(containers: readonly Container[], field: string): FieldErrors {
  const taken: string[] = [];
  return validateEach(containers, field, ({ ports }, at) =>
    validateEach(ports, `${at}.ports`, ({ hostPort, protocol, hostIP = '' }, at) => {
      if (!hostPort) return NO_ERRORS;
      const key = `${protocol}/${hostIP}/${hostPort}`;
      const isTaken = taken.includes(key);
      taken.push(key);
      return errorsIf(isTaken, duplicate(`${at}.hostPort`, key));
    }),
  );
}

const MESSAGE_POLICIES = ['File', 'FallbackToLogsOnError'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];

function validateContainer(
  container: ValidatedContainer,
  field: string,
  volumes: Volumes,
  spec: PodSpec,
): FieldErrors {
  return [
    ...validateRequired(`${field}.name`, container.name, checkDnsLabel),
    ...(container.image ? NO_ERRORS : [required(`${field}.image`)]),
    ...validateEnum(
      `${field}.terminationMessagePolicy`,
      container.terminationMessagePolicy,
      MESSAGE_POLICIES,
    ),
    ...validatePorts(container, `${field}.ports`),
    ...validateEnv(container, field),
    ...validateVolumeMounts(container, `${field}.volumeMounts`, volumes),
    ...validateVolumeDevices(container, `${field}.volumeDevices`, volumes),
    ...validateEnum(`${field}.imagePullPolicy`, container.imagePullPolicy, PULL_POLICIES),
    ...validateResourceRequirements(container.resources, `${field}.resources`, spec),
    ...validateResizePolicy(container, field, spec),
    ...validateSecurityContext(container, field, spec),
  ];
}

function validatePorts({ ports }: Container, field: string): FieldErrors {
  return validateEach(ports, field, ({ name, containerPort, hostPort, protocol }, at, i) => {
    const nameErrors = validateOptional(`${at}.name`, name, checkPortName);
    const isTaken = name && ports?.findIndex((other) => other.name === name) !== i;
    return [
      ...(isTaken && nameErrors.length === 0 ? [duplicate(`${at}.name`, name)] : nameErrors),
      ...(containerPort
        ? validatePortNumOrName(containerPort, `${at}.containerPort`)
        : [required(`${at}.containerPort`)]),
      ...validatePortNumOrName(hostPort || undefined, `${at}.hostPort`),
      ...validateEnum(`${at}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']),
    ];
  });
}

type Mount = NonNullable<Container['volumeMounts']>[number] & {
  readonly mountPropagation?: string;
  readonly recursiveReadOnly?: string;
};
type Devices = readonly { readonly name: string; readonly devicePath?: string }[];

function validateVolumeMounts(container: Container, field: string, volumes: Volumes): FieldErrors {
  const mounts: readonly Mount[] | undefined = container.volumeMounts;
  const devices: Devices | undefined = container.volumeDevices;
  return validateEach(mounts, field, (mount, at, i) => {
    const { name, mountPath, subPath, subPathExpr } = mount;
    return [
      ...(name ? NO_ERRORS : [required(`${at}.name`)]),
      ...(volumes.has(name) ? NO_ERRORS : [notFound(`${at}.name`, name)]),
      ...(mountPath ? NO_ERRORS : [required(`${at}.mountPath`)]),
      ...(mounts?.findIndex((other) => other.mountPath === mountPath) === i
        ? NO_ERRORS
        : [invalidValue(`${at}.mountPath`, mountPath, 'must be unique')]),
      ...(devices?.some((device) => device.name === name)
        ? [invalidValue(`${at}.name`, name, 'must not already exist in volumeDevices')]
        : NO_ERRORS),
      ...(devices?.some(({ devicePath }) => devicePath === mountPath)
        ? [
            invalidValue(
              `${at}.mountPath`,
              mountPath,
              'must not already exist as a path in volumeDevices',
            ),
          ]
        : NO_ERRORS),
      ...validateOptional(`${field}.subPath`, subPath, checkRelativePath),
      ...(subPath && subPathExpr
        ? [
            invalidValue(
              `${at}.subPathExpr`,
              subPathExpr,
              'subPathExpr and subPath are mutually exclusive',
            ),
          ]
        : NO_ERRORS),
      ...validateOptional(`${field}.subPathExpr`, subPathExpr, checkRelativePath),
      ...validateMountModes(mount, field, container),
    ];
  });
}

function validateMountModes(
  { mountPropagation: propagation, recursiveReadOnly: recursive, readOnly }: Mount,
  field: string,
  { securityContext }: Container,
): FieldErrors {
  if (propagation === undefined && recursive === undefined) return NO_ERRORS;
  const [propagationField, recursiveField] = [
    `${field}.mountPropagation`,
    `${field}.recursiveReadOnly`,
  ];
  const isRecursive = recursive === 'Enabled' || recursive === 'IfPossible';
  return [
    ...validateEnum(propagationField, propagation, ['Bidirectional', 'HostToContainer', 'None']),
    ...errorsIf(
      propagation === 'Bidirectional' && !Object(securityContext).privileged,
      forbiddenField(
        propagationField,
        'Bidirectional mount propagation is available only to privileged containers',
      ),
    ),
    ...errorsIf(
      isRecursive && !readOnly,
      forbiddenField(recursiveField, 'may only be specified when readOnly is true'),
    ),
    ...errorsIf(
      isRecursive && (propagation ?? 'None') !== 'None',
      forbiddenField(
        recursiveField,
        'may only be specified when mountPropagation is None or not specified',
      ),
    ),
    ...validateEnum(recursiveField, recursive, ['Disabled', 'Enabled', 'IfPossible']),
  ];
}

function validateVolumeDevices(container: Container, field: string, volumes: Volumes): FieldErrors {
  const devices: Devices | undefined = container.volumeDevices;
  return validateEach(devices, field, ({ name, devicePath: path = '' }, at, i) => {
    const [earlier, volume] = [devices?.slice(0, i) ?? [], volumes.get(name)];
    const rejectName = (condition: unknown, detail: string) =>
      errorsIf(condition, invalidValue(`${at}.name`, name, detail));
    const rejectPath = (condition: unknown, detail: string) =>
      errorsIf(condition, invalidValue(`${at}.devicePath`, path, detail));
    return [
      ...errorsIf(!name, required(`${at}.name`)),
      ...rejectName(
        earlier.some((other) => other.name === name),
        'must be unique',
      ),
      ...rejectName(
        volume && !volume.persistentVolumeClaim && !volume.ephemeral,
        'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
      ),
      ...errorsIf(!volume, notFound(`${at}.name`, name)),
      ...errorsIf(!path, required(`${at}.devicePath`)),
      ...rejectPath(
        earlier.some(({ devicePath }) => devicePath === path),
        'must be unique',
      ),
      ...rejectPath(path.split('/').includes('..'), "can not contain backsteps ('..')"),
      ...rejectName(
        container.volumeMounts?.some((mount) => mount.name === name),
        'must not already exist in volumeMounts',
      ),
      ...rejectPath(
        container.volumeMounts?.some(({ mountPath }) => mountPath === path),
        'must not already exist as a path in volumeMounts',
      ),
    ];
  });
}

function validateLifecycleAndProbes(container: Container, field: string, spec: PodSpec) {
  const { lifecycle } = container;
  return [
    ...(['postStart', 'preStop'] as const).flatMap((hook) =>
      lifecycle?.[hook]
        ? validateHandler(
            lifecycle[hook],
            `${field}.lifecycle.${hook}`,
            spec.terminationGracePeriodSeconds,
          )
        : NO_ERRORS,
    ),
    ...(['livenessProbe', 'readinessProbe', 'startupProbe'] as const).flatMap((name) =>
      container[name]
        ? validateProbe(container[name], `${field}.${name}`, name !== 'readinessProbe')
        : NO_ERRORS,
    ),
  ];
}

const checkHeaderName: NameRule = (name) =>
  /^[-A-Za-z0-9]+$/.test(name)
    ? []
    : [
        "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
      ];

const HANDLER_TYPES = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'];

/**
 * Validates the handler of a probe or hook. `grace` is the pod's termination grace period in
 * seconds.
 */
function validateHandler(handler: object, field: string, grace = 0): FieldErrors {
  const [name, ...extra] = HANDLER_TYPES.filter((handlerType) => handlerType in handler);
  if (!name) return [required(field, 'must specify a handler type')];
  const { command, port, scheme, httpHeaders = [], seconds } = Object(handler)[name];
  const at = `${field}.${name}`;
  return [
    ...errorsIf(name === 'exec' && !command, required(`${at}.command`)),
    ...validatePortNumOrName(port, `${at}.port`),
    ...validateEnum(`${at}.scheme`, scheme, ['HTTP', 'HTTPS']),
    ...httpHeaders.flatMap((header: { name: string }) =>
      validateWith(`${at}.httpHeaders`, header.name, checkHeaderName),
    ),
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
  const { successThreshold, terminationGracePeriodSeconds: grace } = probe as Probe &
    Pick<PodSpec, 'terminationGracePeriodSeconds'>;
  const rejectGrace = (detail: string) => [
    invalidValue(`${field}.terminationGracePeriodSeconds`, grace, detail),
  ];
  return [
    ...validateHandler(probe, field),
    ...validateNonNegative(`${field}.initialDelaySeconds`, probe.initialDelaySeconds),
    ...validateNonNegative(`${field}.timeoutSeconds`, probe.timeoutSeconds),
    ...validateNonNegative(`${field}.periodSeconds`, probe.periodSeconds),
    ...validateNonNegative(`${field}.successThreshold`, successThreshold),
    ...validateNonNegative(`${field}.failureThreshold`, probe.failureThreshold),
    ...((grace ?? 1) <= 0 ? rejectGrace('must be greater than 0') : NO_ERRORS),
    ...(grace !== undefined && !killsContainer
      ? rejectGrace('must not be set for readinessProbes')
      : NO_ERRORS),
    ...(killsContainer && successThreshold !== undefined && successThreshold !== 1
      ? [invalidValue(`${field}.successThreshold`, successThreshold, 'must be 1')]
      : NO_ERRORS),
  ];
}
