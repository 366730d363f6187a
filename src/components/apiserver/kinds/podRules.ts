import { milliValueOf, nanosOf } from '../../../kube/quantity';
import type { PodVolume } from '../../../kube/storage';
import type {
  Container,
  PodSpec,
  PodTemplate,
  Probe,
  Resources,
  Taint,
  Toleration,
} from '../../../kube/types';
import { ipAddress, portName } from './addressRules';
import {
  atLeastZero,
  type Causes,
  duplicate,
  each,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
  unsupported,
  when,
} from './causes';
import {
  annotationCauses,
  dnsLabel,
  judged,
  labelCauses,
  labelValue,
  optional,
  qualifiedName,
  subdomain,
} from './metadataRules';
import { affinityCauses, spreadCauses } from './placementRules';
import { securityCauses } from './securityRules';
import {
  envFromCauses,
  relative,
  type Sources,
  sourceCauses,
  valueFromCauses,
} from './sourceRules';
import { claimCauses } from './storageKinds';

/** What is wrong with a pod's specification, in the order of pkg/apis/core/validation/validation.go, ValidatePodSpec. */
export function specCauses(spec: PodSpec, field: string): Causes {
  const at = (name: string) => `${field}.${name}`;
  const { containers = [], activeDeadlineSeconds } = spec;
  const {
    dnsPolicy,
    dnsConfig,
    hostAliases,
    topologySpreadConstraints = [],
  } = spec as PodSpec & Checked;
  const faults = volumeCauses(volumesOf(spec), at('volumes'));
  // A volume with a fault is not there for those who mount it.
  const volumes = new Set(
    volumesOf(spec).flatMap(({ name }, i) => (faults[i]?.length ? [] : name)),
  );
  return [
    ...faults.flat(),
    ...(containers.length === 0 ? [required(at('containers'))] : FINE),
    ...containerListCauses(spec, 'containers', field, volumes),
    ...hostPortCauses(spec, at('containers')),
    ...containerListCauses(spec, 'initContainers', field, volumes),
    ...oneOf(at('restartPolicy'), spec.restartPolicy, ['Always', 'OnFailure', 'Never']),
    ...oneOf(at('dnsPolicy'), dnsPolicy, DNS_POLICIES),
    ...labelCauses(at('nodeSelector'), spec.nodeSelector),
    ...securityCauses(spec, field, spec),
    ...affinityCauses(spec.affinity, at('affinity')),
    ...(dnsPolicy === 'None' && dnsConfig === undefined
      ? [required(at('dnsConfig'), 'must provide `dnsConfig` when `dnsPolicy` is None')]
      : FINE),
    ...when(
      dnsPolicy === 'None' && dnsConfig && !dnsConfig.nameservers,
      required(
        at('dnsConfig.nameservers'),
        'must provide at least one DNS nameserver when `dnsPolicy` is None',
      ),
    ),
    ...each(dnsConfig?.nameservers, at('dnsConfig.nameservers'), (one, at) =>
      judged(at, one, ipAddress),
    ),
    ...topologySpreadConstraints.flatMap((one, i) =>
      spreadCauses(
        one,
        topologySpreadConstraints.slice(i + 1),
        `${at('topologySpreadConstraints')}[${i}]`,
      ),
    ),
    ...optional(at('serviceAccountName'), spec.serviceAccountName, subdomain),
    ...optional(at('nodeName'), spec.nodeName, subdomain),
    ...(activeDeadlineSeconds === undefined || within(activeDeadlineSeconds, MOST_SECONDS)
      ? FINE
      : [invalidValue(at('activeDeadlineSeconds'), activeDeadlineSeconds, between(MOST_SECONDS))]),
    ...optional(at('hostname'), (spec as Checked).hostname, dnsLabel),
    ...optional(at('subdomain'), (spec as Checked).subdomain, dnsLabel),
    ...(spec.tolerations ?? []).flatMap((one, i) =>
      tolerationCauses(one, `${at('tolerations')}[${i}]`),
    ),
    ...each(hostAliases, at('hostAliases'), ({ ip, hostnames }, at) => [
      ...judged(`${at}.ip`, ip, ipAddress),
      ...each(hostnames, `${at}.hostnames`, (one, at) => judged(at, one, subdomain)),
    ]),
    ...optional(at('priorityClassName'), spec.priorityClassName, subdomain),
  ];
}

/** Fields that are only looked at here. */
interface Checked {
  readonly hostname?: string;
  readonly subdomain?: string;
  readonly dnsPolicy?: string;
  readonly dnsConfig?: { readonly nameservers?: readonly string[] };
  readonly hostAliases?: readonly { readonly ip: string; readonly hostnames?: readonly string[] }[];
}

/** Of a template that stands in a workload. */
export function templateCauses({ metadata, spec }: PodTemplate, field: string): Causes {
  return [
    ...labelCauses(`${field}.labels`, metadata?.labels),
    ...annotationCauses(`${field}.annotations`, metadata?.annotations),
    ...specCauses(spec, `${field}.spec`),
  ];
}

const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const MOST_SECONDS = 2_147_483_647;
const MOST_PORT = 65_535;

function within(value: number, most: number): boolean {
  return Number.isInteger(value) && value >= 1 && value <= most;
}

function between(most: number): string {
  return `must be between 1 and ${most}, inclusive`;
}

/** A port number, or the name of one. */
export function portCauses(port: number | string | undefined, field: string): Causes {
  if (typeof port === 'string') return judged(field, port, portName);
  return typeof port === 'number' && !within(port, MOST_PORT)
    ? [invalidValue(field, port, between(MOST_PORT))]
    : FINE;
}

interface Volume extends PodVolume, Sources {
  readonly name: string;
}

function volumesOf({ volumes = [] }: PodSpec): readonly Volume[] {
  return volumes as unknown as readonly Volume[]; // decoding has seen to the name
}

/** The usual sources, from the last that the server looks at to the first. */
const LOOKED_AT = [
  'projected',
  'configMap',
  'downwardAPI',
  'persistentVolumeClaim',
  'nfs',
  'secret',
  'hostPath',
  'emptyDir',
];

function volumeCauses(volumes: readonly Volume[], field: string): Causes[] {
  return volumes.map((volume, i) => {
    const at = `${field}[${i}]`;
    const { name } = volume;
    if (name === '') return [required(`${at}.name`)];
    const [, ...more] = Object.keys(volume)
      .filter((key) => key !== 'name')
      .sort((a, b) => LOOKED_AT.indexOf(b) - LOOKED_AT.indexOf(a));
    return [
      ...more.map((key) =>
        forbiddenField(`${at}.${key}`, 'may not specify more than 1 volume type'),
      ),
      ...sourceCauses(volume, at),
      ...claimedCauses(volume, at),
      ...judged(`${at}.name`, name, dnsLabel),
      ...twice(volumes, i, ({ name }) => name, `${at}.name`),
    ];
  });
}

function claimedCauses({ persistentVolumeClaim, ephemeral }: Volume, field: string): Causes {
  if (persistentVolumeClaim?.claimName === '')
    return [required(`${field}.persistentVolumeClaim.claimName`)];
  if (ephemeral === undefined) return FINE;
  const [at, spec] = [
    `${field}.ephemeral.volumeClaimTemplate`,
    ephemeral.volumeClaimTemplate?.spec,
  ];
  if (spec === undefined) return [required(at)];
  return claimCauses({ spec }).map((cause) => ({ ...cause, field: `${at}.${cause.field}` }));
}

/** Whether an item has the key of one before it. */
function twice<T>(
  items: readonly T[],
  position: number,
  keyOf: (item: T) => string | undefined,
  field: string,
): Causes {
  const key = keyOf(items[position] as T); // within the list
  const isNew = key === undefined || items.findIndex((one) => keyOf(one) === key) === position;
  return isNew ? FINE : [duplicate(field, key)];
}

const WHILE_RUNNING = ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const;

function containerListCauses(
  spec: PodSpec,
  list: 'containers' | 'initContainers',
  field: string,
  volumes: ReadonlySet<string>,
): Causes {
  const isInit = list === 'initContainers';
  const all = [...(spec.containers ?? []), ...(spec.initContainers ?? [])];
  return each(spec[list], `${field}.${list}`, (container, at, i) => [
    ...containerCauses(container, at, volumes, spec),
    ...twice(all, isInit ? spec.containers.length + i : i, ({ name }) => name, `${at}.name`),
    ...WHILE_RUNNING.flatMap((name) => {
      if (!container[name]) return FINE;
      if (isInit && container.restartPolicy !== 'Always')
        return forbiddenField(
          `${at}.${name}`,
          'may not be set for init containers without restartPolicy=Always',
        );
      return name === 'lifecycle'
        ? Object.entries(container[name]).flatMap(([hook, one]) =>
            typeof one === 'object'
              ? handlerCauses(one, `${at}.${name}.${hook}`, spec.terminationGracePeriodSeconds)
              : FINE,
          )
        : probeCauses(container[name], `${at}.${name}`, name !== 'readinessProbe');
    }),
  ]);
}

function hostPortCauses({ containers, hostNetwork }: PodSpec, field: string): Causes {
  const taken: string[] = [];
  return each(containers, field, ({ ports }, at) =>
    each(ports, `${at}.ports`, ({ hostPort, containerPort, protocol, hostIP = '' }, at) => {
      if (!hostPort) return FINE;
      const key = `${protocol}/${hostIP}/${hostPort}`;
      const isTaken = taken.includes(key);
      taken.push(key);
      return [
        ...when(isTaken, duplicate(`${at}.hostPort`, key)),
        ...when(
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

const SPACE = 'must not have leading or trailing whitespace';

function containerCauses(
  container: Container,
  field: string,
  volumes: ReadonlySet<string>,
  spec: PodSpec,
): Causes {
  const { name = '', image = '', ports = [], env = [], imagePullPolicy, resources } = container;
  const { volumeMounts = [] } = container;
  return [
    ...(name === '' ? [required(`${field}.name`)] : judged(`${field}.name`, name, dnsLabel)),
    ...(image === '' ? [required(`${field}.image`)] : FINE),
    // Of a template it is taken, and its pods are refused.
    ...(image !== image.trim() && !field.includes('template')
      ? [invalidValue(`${field}.image`, image, SPACE)]
      : FINE),
    ...oneOf(`${field}.terminationMessagePolicy`, Object(container).terminationMessagePolicy, [
      'File',
      'FallbackToLogsOnError',
    ]),
    ...ports.flatMap((port, i) => [
      ...twice(ports, i, ({ name }) => name, `${field}.ports[${i}].name`),
      ...containerPortCauses(port, `${field}.ports[${i}]`),
    ]),
    ...each(env, `${field}.env`, (one, at) => [
      ...variableCauses(one.name, `${at}.name`),
      ...valueFromCauses(one, `${at}.valueFrom`),
    ]),
    ...envFromCauses(container, `${field}.envFrom`),
    ...volumeMounts.flatMap((mount, i) => [
      ...mountCauses(mount, `${field}.volumeMounts[${i}]`, volumes),
      ...(volumeMounts.findIndex(({ mountPath }) => mountPath === mount.mountPath) === i
        ? FINE
        : [
            invalidValue(
              `${field}.volumeMounts[${i}].mountPath`,
              mount.mountPath,
              'must be unique',
            ),
          ]),
      ...optional(`${field}.volumeMounts.subPath`, (mount as Mount).subPath, relative),
      ...when(
        (mount as Mount).mountPropagation === 'Bidirectional' && !isPrivileged(container),
        forbiddenField(
          `${field}.volumeMounts.mountPropagation`,
          'Bidirectional mount propagation is available only to privileged containers',
        ),
      ),
    ]),
    ...oneOf(`${field}.imagePullPolicy`, imagePullPolicy, ['Always', 'IfNotPresent', 'Never']),
    ...resourceCauses(resources, `${field}.resources`),
    ...(isPrivileged(container)
      ? [forbiddenField(`${field}.securityContext.privileged`, BY_POLICY)]
      : FINE),
    ...securityCauses(container, field, spec),
  ];
}

/** A server with --allow-privileged overlooks this cause, in whatever kind it is found. */
export const BY_POLICY = 'disallowed by cluster policy';

function isPrivileged(container: object): boolean {
  return (
    (container as { securityContext?: { privileged?: boolean } }).securityContext?.privileged ===
    true
  );
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];

function containerPortCauses(port: NonNullable<Container['ports']>[number], field: string): Causes {
  const { containerPort = 0, hostPort, protocol } = port;
  return [
    ...optional(`${field}.name`, port.name, portName),
    ...(containerPort === 0
      ? [required(`${field}.containerPort`)]
      : portCauses(containerPort, `${field}.containerPort`)),
    ...(hostPort === 0 ? FINE : portCauses(hostPort, `${field}.hostPort`)),
    ...oneOf(`${field}.protocol`, protocol, PROTOCOLS),
  ];
}

/** Since 1.32 everything that can be printed, but for the sign between name and value. */
const VARIABLE = /^[ -<>-~]+$/;
const NOT_VARIABLE =
  "a valid environment variable name must consist only of printable ASCII characters other than '='";

function variableCauses(name: string, field: string): Causes {
  if (name === '') return [required(field)];
  return VARIABLE.test(name) ? FINE : [invalidValue(field, name, NOT_VARIABLE)];
}

interface Mount {
  readonly name: string;
  readonly mountPath: string;
  readonly subPath?: string;
  readonly mountPropagation?: string;
}

function mountCauses(
  { name, mountPath }: Mount,
  field: string,
  volumes: ReadonlySet<string>,
): Causes {
  const isThere = volumes.has(name);
  return [
    ...(name === '' ? [required(`${field}.name`)] : FINE),
    ...(isThere
      ? FINE
      : [
          {
            reason: 'FieldValueNotFound',
            message: `Not found: ${JSON.stringify(name)}`,
            field: `${field}.name`,
          },
        ]),
    ...(mountPath === '' ? [required(`${field}.mountPath`)] : FINE),
  ];
}

/** Requests and limits of a container (ValidateContainerResourceRequirements). */
export function resourceCauses(
  { requests = {}, limits = {} }: Resources = {},
  field: string,
): Causes {
  const amounts = (given: Readonly<Record<string, string>>, where: string) =>
    Object.entries(given).flatMap(([name, amount]) =>
      amountCauses(name, amount, `${field}.${where}[${name}]`),
    );
  return [
    ...amounts(limits, 'limits'),
    ...Object.entries(requests).flatMap(([name, amount]) => [
      ...amountCauses(name, amount, `${field}.requests[${name}]`),
      ...limitCauses(name, amount, limits[name], field),
    ]),
  ];
}

const OF_CONTAINERS = /^(cpu|memory|ephemeral-storage)$|^hugepages-|\//;
/** Standard too, but of nodes, claims and quotas (pkg/apis/core/helper, standardResources). */
const OF_OTHERS = /^(pods|storage|services|secrets|configmaps|(requests|limits)\.(cpu|memory))$/;

function amountCauses(name: string, amount: string, field: string): Causes {
  if (!OF_CONTAINERS.test(name))
    return [...(OF_OTHERS.test(name) ? [] : ['type or fully qualified']), 'for containers'].map(
      (end) => invalidValue(field, name, `must be a standard resource ${end}`),
    );
  if ((nanosOf(amount) ?? 0n) < 0n)
    return [invalidValue(field, amount, 'must be greater than or equal to 0')];
  const isWhole = isDivisible(name) || milliValueOf(amount) % 1000 === 0;
  return isWhole ? FINE : [invalidValue(field, amount, 'must be an integer')];
}

/** Devices come whole. */
function isDivisible(name: string): boolean {
  return !name.includes('/');
}

/** More may be limited than there is, but not of devices and huge pages. */
function canOvercommit(name: string): boolean {
  return !name.includes('/') && !name.startsWith('hugepages-');
}

function limitCauses(
  name: string,
  request: string,
  limit: string | undefined,
  field: string,
): Causes {
  if (limit === undefined)
    return canOvercommit(name)
      ? FINE
      : [required(`${field}.limits`, 'Limit must be set for non overcommitable resources')];
  const [asked, most] = [nanosOf(request) ?? 0n, nanosOf(limit) ?? 0n];
  if (asked !== most && !canOvercommit(name))
    return [
      invalidValue(`${field}.requests`, request, `must be equal to ${name} limit of ${limit}`),
    ];
  return asked > most
    ? [
        invalidValue(
          `${field}.requests`,
          request,
          `must be less than or equal to ${name} limit of ${limit}`,
        ),
      ]
    : FINE;
}

const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'];

/** Of a probe or a hook; `grace` = the seconds that its pod has to end. */
function handlerCauses(handler: object, field: string, grace = 0): Causes {
  const [name, ...more] = HANDLERS.filter((one) => one in handler);
  if (!name) return [required(field, 'must specify a handler type')];
  const { command, port, scheme, seconds } = Object(handler)[name];
  const at = `${field}.${name}`;
  return [
    ...when(name === 'exec' && !command, required(`${at}.command`)),
    ...portCauses(port, `${at}.port`),
    ...oneOf(`${at}.scheme`, scheme, ['HTTP', 'HTTPS']),
    ...when(
      seconds < 0 || seconds > grace,
      invalidValue(
        at,
        seconds,
        `must be non-negative and less than terminationGracePeriodSeconds (${grace})`,
      ),
    ),
    ...more.map((one) =>
      forbiddenField(`${field}.${one}`, 'may not specify more than 1 handler type'),
    ),
  ];
}

function probeCauses(probe: Probe, field: string, endsContainer: boolean): Causes {
  const { successThreshold } = probe;
  return [
    ...handlerCauses(probe, field),
    ...atLeastZero(`${field}.initialDelaySeconds`, probe.initialDelaySeconds),
    ...atLeastZero(`${field}.timeoutSeconds`, probe.timeoutSeconds),
    ...atLeastZero(`${field}.periodSeconds`, probe.periodSeconds),
    ...atLeastZero(`${field}.successThreshold`, successThreshold),
    ...atLeastZero(`${field}.failureThreshold`, probe.failureThreshold),
    ...(endsContainer && successThreshold !== undefined && successThreshold !== 1
      ? [invalidValue(`${field}.successThreshold`, successThreshold, 'must be 1')]
      : FINE),
  ];
}

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

export function tolerationCauses(toleration: Toleration, field: string): Causes {
  const { key = '', operator = 'Equal', value = '', effect, tolerationSeconds } = toleration;
  const at = `${field}.operator`;
  const anyKey =
    'operator must be Exists when `key` is empty, which means "match all values and all keys"';
  const forever = "effect must be 'NoExecute' when `tolerationSeconds` is set";
  return [
    ...(key === '' ? FINE : judged(`${field}.key`, key, qualifiedName)),
    ...(key === '' && operator !== 'Exists'
      ? [invalidValue(at, toleration.operator ?? '', anyKey)]
      : FINE),
    ...(tolerationSeconds !== undefined && effect !== 'NoExecute'
      ? [invalidValue(`${field}.effect`, effect ?? '', forever)]
      : FINE),
    ...(operator === 'Equal' ? judged(at, value, labelValue) : FINE),
    ...(operator === 'Exists' && value !== ''
      ? [invalidValue(at, value, "value must be empty when `operator` is 'Exists'")]
      : FINE),
    ...oneOf(at, operator, ['Equal', 'Exists']),
    ...(effect === undefined ? FINE : oneOf(`${field}.effect`, effect, EFFECTS)),
  ];
}

/** Of a node (ValidateNodeTaints). */
export function taintCauses({ key, value = '', effect }: Taint, field: string): Causes {
  return [
    ...judged(`${field}.key`, key, qualifiedName),
    ...judged(`${field}.value`, value, labelValue),
    ...(EFFECTS.includes(effect) ? FINE : [unsupported(`${field}.effect`, effect, EFFECTS)]),
  ];
}
