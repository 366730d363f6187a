/** Describers for pods, pod templates and nodes. */

import { formatLabelSelector, NONE_CELL } from '../../../../control-plane/apiserver/kinds/columns';
import { getNodeRoles } from '../../../../control-plane/apiserver/kinds/nodeKind';
import { getPodQos } from '../../../../control-plane/apiserver/kinds/podKind';
import { buildApiPath } from '../../../../kube/api/api';
import { addQuantities, toMilliValue, toWholeUnits } from '../../../../kube/api/quantity';
import { getPodResourceTotal } from '../../../../kube/api/quotas';
import type {
  Container,
  ContainerState,
  ContainerStatus,
  KubeObject,
  Lease,
  Node,
  Pod,
  PodSpec,
  PodTemplate,
  Probe,
  Resources,
  Toleration,
} from '../../../../kube/api/types';
import { formatAgeSince } from '../objectPrinters';
import type { Program, Shell } from '../program';
import {
  coreResource,
  type Describer,
  describeAnnotations,
  describeController,
  describeCreationTime,
  describeLabelsAndAnnotations,
  describeMap,
  describeName,
  describePhase,
  describeProbedConditions,
  fetchRelated,
  field,
  formatBool,
  formatGoList,
  formatOptionalSeconds,
  formatPairs,
  formatTimestamp,
  getListItems,
  indentLines,
  type Lines,
  listRelated,
  multilineField,
  optionalField,
  requireSuccess,
  section,
  sectionIfAny,
  sortByKey,
  table,
  UNSET,
} from './describeLayout';
import { describeVolumeSource } from './describeStorage';

/** Fields that nothing else in the model reads. */
interface WithSecurityContext {
  readonly securityContext?: {
    readonly seccompProfile?: { readonly type: string; readonly localhostProfile?: string };
  };
}
type ExtendedContainerItem<K extends keyof Container, Extra> =
  NonNullable<Container[K]> extends readonly (infer T)[] ? T & Extra : never;
type EnvVar = ExtendedContainerItem<
  'env',
  { valueFrom?: { resourceFieldRef?: { resource: string; divisor?: string } } }
>;
type Mount = ExtendedContainerItem<'volumeMounts', { readOnly?: boolean; subPath?: string }>;
type Device = ExtendedContainerItem<'volumeDevices', { devicePath?: string }>;
type EnvFromSource = ExtendedContainerItem<'envFrom', { prefix?: string }>;
type FullProbe = Probe & {
  readonly [way in 'httpGet' | 'tcpSocket' | 'grpc']?: { host?: string; service?: string };
};
type FullPod = Pod & {
  readonly spec: WithSecurityContext & { readonly ephemeralContainers?: readonly Container[] };
  readonly status: { readonly ephemeralContainerStatuses?: readonly ContainerStatus[] };
};

const TABBED_NONE = `\t${NONE_CELL}`;

function formatProbeHandler({ exec, httpGet, tcpSocket, grpc }: FullProbe): string {
  if (exec) return `exec ${formatGoList(exec.command)}`;
  if (tcpSocket) return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port}`;
  if (grpc) return `grpc <pod>:${grpc.port} ${grpc.service ?? ''}`;
  if (!httpGet) return 'unknown';
  const { scheme = 'HTTP', host = '', port, path = '' } = httpGet;
  // kubectl treats the whole string as a path, so even `?` is escaped.
  const escaped = path
    .replace(/^(?=[^/])/, '/')
    .replace(/[^\w\-.~$&+,/:;=@]/gu, (char) =>
      [...new TextEncoder().encode(char)]
        .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
        .join(''),
    );
  return `http-get ${scheme.toLowerCase()}://${host.includes(':') ? `[${host}]` : host}:${port}${escaped}`;
}

function describeProbe(title: string, probe: FullProbe | undefined, shell: Shell): Lines {
  if (probe === undefined) return false;
  const { initialDelaySeconds = 0, timeoutSeconds, periodSeconds } = probe;
  const times = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s`;
  const counts = shell.hasChange('kubectlProbeThresholds')
    ? `successThreshold=${probe.successThreshold} failureThreshold=${probe.failureThreshold}`
    : `#success=${probe.successThreshold} #failure=${probe.failureThreshold}`;
  return field(title, `${formatProbeHandler(probe)} ${times} ${counts}`);
}

function describeContainerState(
  title: string,
  { running, waiting, terminated }: ContainerState = {},
): Lines {
  if (running)
    return [field(title, 'Running'), `  Started:\t${formatTimestamp(running.startedAt)}`];
  if (!terminated)
    return [field(title, 'Waiting'), indentLines(optionalField('Reason', waiting?.reason))];
  return [
    field(title, 'Terminated'),
    indentLines([
      optionalField('Reason', terminated.reason),
      optionalField('Message', terminated.message),
      field('Exit Code', terminated.exitCode),
      optionalField('Signal', terminated.signal || undefined),
      field('Started', formatTimestamp(terminated.startedAt)),
      field('Finished', formatTimestamp(terminated.finishedAt)),
    ]),
  ];
}

function describeResources({ limits, requests }: Resources = {}): Lines {
  return [
    sectionIfAny('Limits', describeMap(limits)),
    sectionIfAny('Requests', describeMap(requests)),
  ];
}

function describeEnvVar(variable: EnvVar, { resources }: Container, pod?: Pod): Lines {
  const { name, value = '', valueFrom } = variable;
  if (valueFrom === undefined) return multilineField(name, value.split('\n'));
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom;
  if (fieldRef) {
    // kubectl resolves only these two pod fields.
    const { fieldPath, apiVersion } = fieldRef;
    const metadataField = (['name', 'namespace'] as const).find(
      (fieldName) => fieldPath === `metadata.${fieldName}`,
    );
    return field(
      name,
      `${(metadataField && pod?.metadata[metadataField]) ?? ''} (${apiVersion}:${fieldPath})`,
    );
  }
  if (resourceFieldRef) {
    const { resource, divisor } = resourceFieldRef;
    const [bound, resourceName = ''] = resource.split('.');
    const parseAmount = resourceName === 'cpu' ? toMilliValue : toWholeUnits;
    const amount = parseAmount(resources?.[bound as keyof Resources]?.[resourceName]);
    const isUnlimited = amount === 0 && /^limits\.(cpu|memory)$/.test(resource);
    const displayValue = isUnlimited
      ? 'node allocatable'
      : Math.ceil(amount / (parseAmount(divisor) || parseAmount('1')));
    return field(name, `${displayValue} (${resource})`);
  }
  const from = secretKeyRef ?? configMapKeyRef;
  const sourceLabel = secretKeyRef ? 'in secret' : 'of config map';
  return (
    from &&
    `${name}:\t<set to the key '${from.key}' ${sourceLabel} '${from.name ?? ''}'>\tOptional: ${from.optional ?? false}`
  );
}

function describeEnvFromSource({ configMapRef, secretRef, prefix }: EnvFromSource): string {
  const { name = '', optional = false } = configMapRef ?? secretRef ?? {};
  const kind = `${configMapRef ? 'ConfigMap' : 'Secret'}${prefix ? ` with prefix '${prefix}'` : ''}`;
  return `${name}\t${kind}\tOptional: ${optional}`;
}

function describeMounts({ volumeMounts = [], volumeDevices = [] }: Container): Lines {
  const mounts = sortByKey<Mount>(volumeMounts, (item) => item.mountPath).map(
    ({ mountPath, name, readOnly, subPath }) =>
      `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path=${JSON.stringify(subPath)}` : ''})`,
  );
  const devices = sortByKey<Device>(volumeDevices, (item) => item.devicePath ?? '').map(
    ({ devicePath, name }) => `${devicePath} from ${name}`,
  );
  return [
    sectionIfAny('Mounts', mounts, TABBED_NONE),
    // Without mounts, the real kubectl also prints `<none>` here, above the devices.
    devices.length > 0 && [`Devices:${mounts.length > 0 ? '' : TABBED_NONE}`, indentLines(devices)],
  ];
}

function describeContainer(
  container: Container & WithSecurityContext,
  shell: Shell,
  status?: ContainerStatus,
  pod?: Pod,
) {
  const { ports = [], command, args, env, envFrom } = container;
  const describePorts = (title: string, portField: 'containerPort' | 'hostPort') =>
    field(
      ports.length > 1 ? `${title}s` : title,
      ports
        .map(
          (port) => `${port[portField] ?? 0}/${port.protocol}${port.name ? ` (${port.name})` : ''}`,
        )
        .join(', ') || NONE_CELL,
    );
  const split = (words: readonly string[] = []) => words.flatMap((word) => word.split('\n'));
  const seccomp = container.securityContext?.seccompProfile;
  return [
    status && field('Container ID', status.containerID),
    field('Image', container.image),
    status && field('Image ID', status.imageID),
    describePorts('Port', 'containerPort'),
    describePorts('Host Port', 'hostPort'),
    optionalField('SeccompProfile', seccomp?.type),
    indentLines(optionalField('LocalhostProfile', seccomp?.localhostProfile)),
    sectionIfAny('Command', split(command)),
    sectionIfAny('Args', split(args)),
    status && [
      describeContainerState('State', status.state),
      status.lastState?.terminated && describeContainerState('Last State', status.lastState),
      field('Ready', formatBool(status.ready ?? false)),
      field('Restart Count', status.restartCount ?? 0),
    ],
    describeResources(container.resources),
    describeProbe('Liveness', container.livenessProbe, shell),
    describeProbe('Readiness', container.readinessProbe, shell),
    describeProbe('Startup', container.startupProbe, shell),
    sectionIfAny('Environment Variables from', envFrom?.map(describeEnvFromSource)),
    sectionIfAny(
      'Environment',
      env?.map((item) => describeEnvVar(item, container, pod)),
      TABBED_NONE,
    ),
    describeMounts(container),
  ];
}

function formatToleration(toleration: Toleration): string {
  const { key = '', value, effect, operator, tolerationSeconds } = toleration;
  return [
    `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`,
    operator === 'Exists' && 'op=Exists',
    tolerationSeconds !== undefined && `for ${tolerationSeconds}s`,
  ]
    .filter(Boolean)
    .join(' ');
}

function describePlacement({ nodeSelector, tolerations = [] }: PodSpec): Lines {
  return [
    multilineField('Node-Selectors', formatPairs(nodeSelector)),
    multilineField(
      'Tolerations',
      sortByKey(tolerations, ({ key = '' }) => key).map(formatToleration),
    ),
  ];
}

function describeTopologySpread({ topologySpreadConstraints = [] }: PodSpec): Lines {
  const lines = sortByKey(topologySpreadConstraints, (constraint) => constraint.topologyKey).map(
    ({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) =>
      `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded${labelSelector ? ` for selector ${formatLabelSelector(labelSelector)}` : ''}`,
  );
  return lines.length > 0 && multilineField('Topology Spread Constraints', lines);
}

export function describePodTemplate({ metadata, spec }: PodTemplate, shell: Shell): Lines {
  // In a template, names are indented one space from the title, and their details further.
  const describeNamedItems = (title: string, items: readonly (readonly [unknown, Lines])[] = []) =>
    items.length > 0 && [
      `${title}:`,
      items.map(([name, lines]) => [` ${name}:`, indentLines(lines)]),
    ];
  const containers = (items: readonly Container[] = []) =>
    items.map((item) => [item.name, describeContainer(item, shell)] as const);
  const volumes = spec.volumes?.map((item) => [item.name, describeVolumeSource(item)] as const);
  return section(
    'Pod Template',
    multilineField('Labels', formatPairs(metadata?.labels)),
    formatPairs(metadata?.annotations).length > 0 && describeAnnotations(metadata?.annotations),
    optionalField('Service Account', spec.serviceAccountName),
    describeNamedItems('Init Containers', containers(spec.initContainers)),
    describeNamedItems('Containers', containers(spec.containers)),
    describeNamedItems('Volumes', volumes) || field('Volumes', NONE_CELL),
    describeTopologySpread(spec),
    optionalField('Priority Class Name', spec.priorityClassName),
    describePlacement(spec),
  );
}

function describePod(pod: FullPod, shell: Shell): Lines[] {
  const { metadata, spec, status } = pod;
  const containers = (items?: readonly Container[], statuses: readonly ContainerStatus[] = []) =>
    items?.map((item) => {
      const containerStatus = statuses.find(({ name }) => name === item.name);
      return section(item.name, describeContainer(item, shell, containerStatus, pod));
    });
  const describeStatusTable = (title: string, rows: readonly (readonly string[])[] = []) =>
    rows.length > 0 &&
    section(
      title,
      'Type\tStatus',
      rows.map(([type, conclusion]) => `${type} \t${conclusion} `),
    );
  const hasEnded = status.phase === 'Succeeded' || status.phase === 'Failed';
  const seccomp = spec.securityContext?.seccompProfile;
  return [
    describeName(metadata),
    optionalField('Priority', spec.priority),
    optionalField('Priority Class Name', spec.priorityClassName),
    optionalField('Runtime Class Name', spec.runtimeClassName),
    optionalField('Service Account', spec.serviceAccountName),
    field('Node', spec.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : NONE_CELL),
    optionalField('Start Time', status.startTime && formatTimestamp(status.startTime)),
    describeLabelsAndAnnotations(metadata),
    hasEnded
      ? field('Status', status.phase)
      : [
          describePhase(shell, metadata, status.phase),
          optionalField(
            'Termination Grace Period',
            formatOptionalSeconds(metadata.deletionGracePeriodSeconds),
          ),
        ],
    optionalField('Reason', status.reason),
    optionalField('Message', status.message),
    optionalField('SeccompProfile', seccomp?.type),
    optionalField('LocalhostProfile', seccomp?.localhostProfile),
    field('IP', status.podIP),
    sectionIfAny(
      'IPs',
      status.podIPs?.map(({ ip }) => field('IP', ip)),
      TABBED_NONE,
    ),
    describeController(metadata),
    optionalField('NominatedNodeName', status.nominatedNodeName),
    spec.resources && section('Resources', describeResources(spec.resources)),
    sectionIfAny('Init Containers', containers(spec.initContainers, status.initContainerStatuses)),
    section('Containers', containers(spec.containers, status.containerStatuses)),
    sectionIfAny(
      'Ephemeral Containers',
      containers(spec.ephemeralContainers, status.ephemeralContainerStatuses),
    ),
    describeStatusTable(
      'Readiness Gates',
      spec.readinessGates?.map(({ conditionType }) => [
        conditionType,
        status.conditions?.find(({ type }) => type === conditionType)?.status ?? NONE_CELL,
      ]),
    ),
    describeStatusTable(
      'Conditions',
      status.conditions?.map((item) => [item.type, item.status]),
    ),
    sectionIfAny(
      'Volumes',
      spec.volumes?.map((item) => section(String(item.name), describeVolumeSource(item))),
      TABBED_NONE,
    ),
    field('QoS Class', status.qosClass ?? getPodQos(spec)),
    describePlacement(spec),
    describeTopologySpread(spec),
  ];
}

const SYSTEM_INFO_TITLES = {
  machineID: 'Machine ID',
  systemUUID: 'System UUID',
  bootID: 'Boot ID',
  kernelVersion: 'Kernel Version',
  osImage: 'OS Image',
  operatingSystem: 'Operating System',
  architecture: 'Architecture',
  containerRuntimeVersion: 'Container Runtime Version',
  kubeletVersion: 'Kubelet Version',
};

function* describeNodeLease(name: string): Program<Lines> {
  const leases = { apiVersion: 'coordination.k8s.io/v1', resource: 'leases' };
  const { error, body } = yield* fetchRelated(
    buildApiPath(leases, { namespace: 'kube-node-lease', name }),
  );
  if (error !== '') return field('Lease', `Failed to get lease: ${error}`);
  const { holderIdentity = UNSET, acquireTime, renewTime } = (body as Lease).spec ?? {};
  return section(
    'Lease',
    field('HolderIdentity', holderIdentity),
    field('AcquireTime', acquireTime ? formatTimestamp(acquireTime) : UNSET),
    field('RenewTime', renewTime ? formatTimestamp(renewTime) : UNSET),
  );
}

type ResourceSlice = KubeObject & {
  readonly spec: {
    readonly driver: string;
    readonly pool: { readonly name: string };
    readonly devices?: readonly unknown[];
  };
};

const MAX_DEVICE_POOLS = 10;

/** Sums up the node's ResourceSlices by pool. Slices that cannot be read are left out. */
function* describeDevicePools(node: string): Program<Lines> {
  const resource = { apiVersion: 'resource.k8s.io/v1', resource: 'resourceslices' };
  const slices = getListItems<ResourceSlice>(
    yield* listRelated(resource, undefined, { fieldSelector: `spec.nodeName=${node}` }),
  );
  const getPoolKey = ({ spec }: ResourceSlice) => `${spec.driver}/${spec.pool.name}`;
  const rows = [...new Set(slices.map(getPoolKey))].sort().map((key) => {
    const specs = slices.filter((slice) => getPoolKey(slice) === key).map(({ spec }) => spec);
    const deviceCount = specs.reduce((sum, { devices = [] }) => sum + devices.length, 0);
    return [specs[0]?.driver, specs[0]?.pool.name, specs.length, deviceCount];
  });
  if (rows.length === 0) return false;
  return section(
    'Node-Local ResourceSlices',
    table('Driver\tPool\tSlices\tDevices', rows.slice(0, MAX_DEVICE_POOLS)),
    rows.length > MAX_DEVICE_POOLS && `...and ${rows.length - MAX_DEVICE_POOLS} more pools`,
  );
}

const RESOURCE_BOUNDS = ['requests', 'limits'] as const;

/** Pod overhead is added to a limit only if a limit is set. */
function getPodResourceAmount({ spec }: Pod, bound: keyof Resources, name: string): string {
  const containerTotal = getPodResourceTotal(spec, bound)[name] ?? '0';
  return bound === 'limits' && containerTotal === '0'
    ? containerTotal
    : addQuantities(containerTotal, spec.overhead?.[name] ?? '0');
}

function describeNodeResources({ status }: Node, pods: readonly Pod[], shell: Shell): Lines {
  const allocatable = status.allocatable ?? status.capacity ?? {};
  const sumResources = (podList: readonly Pod[], name: string) =>
    RESOURCE_BOUNDS.map((bound) =>
      podList.reduce((sum, pod) => addQuantities(sum, getPodResourceAmount(pod, bound, name)), '0'),
    );
  const formatShares = (podList: readonly Pod[], name: string) => {
    const parseAmount = name === 'cpu' ? toMilliValue : toWholeUnits;
    const total = parseAmount(allocatable[name]);
    return sumResources(podList, name).map(
      (sum) => `${sum} (${total && Math.trunc((parseAmount(sum) / total) * 100)}%)`,
    );
  };
  const names = Object.keys(allocatable).sort();
  const standardResources = ['cpu', 'memory', 'ephemeral-storage'].concat(
    names.filter((name) => name.startsWith('hugepages-')),
  );
  const extendedResources = names.filter(
    (name) => name !== 'pods' && !standardResources.includes(name),
  );
  return [
    field('Non-terminated Pods', `(${pods.length} in total)`),
    indentLines(
      table(
        'Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge',
        pods.map((pod) => [
          ...[pod.metadata.namespace, pod.metadata.name, ''],
          ...formatShares([pod], 'cpu'),
          ...formatShares([pod], 'memory'),
          formatAgeSince(shell, pod.metadata.creationTimestamp),
        ]),
      ),
    ),
    section(
      'Allocated resources',
      '(Total limits may be over 100 percent, i.e., overcommitted.)',
      table('Resource\tRequests\tLimits', [
        ...standardResources.map((name) => [name, ...formatShares(pods, name)]),
        ...extendedResources.map((name) => [name, ...sumResources(pods, name)]),
      ]),
    ),
  ];
}

function* describeNode(node: Node, shell: Shell): Program<Lines> {
  const { metadata, spec, status } = node;
  const pods = yield* listRelated(coreResource('pods'), undefined, {
    fieldSelector: `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`,
  });
  const taints = sortByKey(spec.taints ?? [], ({ effect, key }) => `${effect},${key}`);
  return [
    describeName(metadata),
    field('Roles', getNodeRoles(metadata.labels ?? {}).join(',') || NONE_CELL),
    describeLabelsAndAnnotations(metadata),
    describeCreationTime(metadata),
    multilineField(
      'Taints',
      taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
    ),
    field('Unschedulable', spec.unschedulable ?? false),
    yield* describeNodeLease(metadata.name),
    describeProbedConditions('lastHeartbeatTime', status.conditions),
    section(
      'Addresses',
      status.addresses?.map(({ type, address }) => field(type, address)),
    ),
    sectionIfAny('Capacity', describeMap(status.capacity)),
    sectionIfAny('Allocatable', describeMap(status.allocatable)),
    shell.hasChange('kubectlDescribeFields') && (yield* describeDevicePools(metadata.name)),
    section(
      'System Info',
      Object.entries(SYSTEM_INFO_TITLES).map(([key, title]) =>
        field(title, status.nodeInfo?.[key]),
      ),
      !shell.hasChange('kubectlDescribeFields') &&
        field('Kube-Proxy Version', status.nodeInfo?.kubeProxyVersion),
    ),
    optionalField('PodCIDR', spec.podCIDR),
    optionalField('PodCIDRs', spec.podCIDRs?.join(',')),
    optionalField('ProviderID', spec.providerID),
    pods.code === 403
      ? field('Pods', 'not authorized')
      : describeNodeResources(node, getListItems<Pod>(requireSuccess(pods)), shell),
  ];
}

export const POD_DESCRIBERS: Readonly<Record<string, Describer>> = {
  Pod: describePod,
  Node: describeNode,
};
