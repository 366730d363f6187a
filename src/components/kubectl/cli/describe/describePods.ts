import { pathOf } from '../../../../kube/api';
import { milliValueOf, sumOf, unitsOf } from '../../../../kube/quantity';
import { totalOf } from '../../../../kube/quotas';
import type {
  Container,
  ContainerState,
  ContainerStatus,
  Lease,
  Node,
  Pod,
  PodSpec,
  PodTemplate,
  Probe,
  Resources,
  Toleration,
} from '../../../../kube/types';
import { NONE, selectorText } from '../../../apiserver/kinds/columns';
import { rolesOf } from '../../../apiserver/kinds/nodeKind';
import { qosOf } from '../../../apiserver/kinds/podKind';
import type { Program, Shell } from '../program';
import {
  annotationLines,
  bracketed,
  capitalized,
  controlledBy,
  core,
  createdAt,
  type Describer,
  dated,
  field,
  fieldsOf,
  ifSet,
  indented,
  inSeconds,
  itemsIn,
  type Lines,
  labelled,
  lookUp,
  lookUpAll,
  named,
  needed,
  pairsOf,
  phaseLine,
  probedConditions,
  section,
  sectionIfAny,
  since,
  sortedBy,
  stacked,
  table,
  UNSET,
} from './describeLayout';
import { sourceLines } from './describeStorage';

/** Pods, their templates, and the nodes that hold them. */

/** Fields that nothing else in the model reads. */
interface Secured {
  readonly securityContext?: {
    readonly seccompProfile?: { readonly type: string; readonly localhostProfile?: string };
  };
}
type With<K extends keyof Container, More> =
  NonNullable<Container[K]> extends readonly (infer T)[] ? T & More : never;
type Variable = With<
  'env',
  { valueFrom?: { resourceFieldRef?: { resource: string; divisor?: string } } }
>;
type Mount = With<'volumeMounts', { readOnly?: boolean; subPath?: string }>;
type Device = With<'volumeDevices', { devicePath?: string }>;
type VariableSource = With<'envFrom', { prefix?: string }>;
type FullProbe = Probe & {
  readonly [way in 'httpGet' | 'tcpSocket' | 'grpc']?: { host?: string; service?: string };
};
type FullPod = Pod & {
  readonly spec: Secured & { readonly ephemeralContainers?: readonly Container[] };
  readonly status: { readonly ephemeralContainerStatuses?: readonly ContainerStatus[] };
};

const NOTHING = `\t${NONE}`;

function handlerText({ exec, httpGet, tcpSocket, grpc }: FullProbe): string {
  if (exec) return `exec ${bracketed(exec.command)}`;
  if (tcpSocket) return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port}`;
  if (grpc) return `grpc <pod>:${grpc.port} ${grpc.service ?? ''}`;
  if (!httpGet) return 'unknown';
  const { scheme = 'HTTP', host = '', port, path = '' } = httpGet;
  // All of it is taken for a path, so that even the mark of a query is escaped.
  const escaped = path
    .replace(/^(?=[^/])/, '/')
    .replace(/[^\w\-.~$&+,/:;=@]/gu, (one) =>
      [...new TextEncoder().encode(one)]
        .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
        .join(''),
    );
  return `http-get ${scheme.toLowerCase()}://${host.includes(':') ? `[${host}]` : host}:${port}${escaped}`;
}

function probeLine(title: string, probe: FullProbe | undefined): Lines {
  if (probe === undefined) return false;
  const { initialDelaySeconds = 0, timeoutSeconds, periodSeconds } = probe;
  const times = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s`;
  const counts = `#success=${probe.successThreshold} #failure=${probe.failureThreshold}`;
  return field(title, `${handlerText(probe)} ${times} ${counts}`);
}

function stateLines(title: string, { running, waiting, terminated }: ContainerState = {}): Lines {
  if (running) return [field(title, 'Running'), `  Started:\t${dated(running.startedAt)}`];
  if (!terminated) return [field(title, 'Waiting'), indented(ifSet('Reason', waiting?.reason))];
  return [
    field(title, 'Terminated'),
    indented([
      ifSet('Reason', terminated.reason),
      ifSet('Message', terminated.message),
      field('Exit Code', terminated.exitCode),
      ifSet('Signal', terminated.signal || undefined),
      field('Started', dated(terminated.startedAt)),
      field('Finished', dated(terminated.finishedAt)),
    ]),
  ];
}

function resourceLines({ limits, requests }: Resources = {}): Lines {
  return [sectionIfAny('Limits', fieldsOf(limits)), sectionIfAny('Requests', fieldsOf(requests))];
}

function variableLines(variable: Variable, { resources }: Container, pod?: Pod): Lines {
  const { name, value = '', valueFrom } = variable;
  if (valueFrom === undefined) return stacked(name, value.split('\n'));
  const { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef } = valueFrom;
  if (fieldRef) {
    // Of all the fields of a pod kubectl resolves these two.
    const { fieldPath, apiVersion } = fieldRef;
    const part = (['name', 'namespace'] as const).find((one) => fieldPath === `metadata.${one}`);
    return field(name, `${(part && pod?.metadata[part]) ?? ''} (${apiVersion}:${fieldPath})`);
  }
  if (resourceFieldRef) {
    const { resource, divisor } = resourceFieldRef;
    const [bound, what = ''] = resource.split('.');
    const count = what === 'cpu' ? milliValueOf : unitsOf;
    const amount = count(resources?.[bound as keyof Resources]?.[what]);
    const isOpen = amount === 0 && /^limits\.(cpu|memory)$/.test(resource);
    const shown = isOpen ? 'node allocatable' : Math.ceil(amount / (count(divisor) || count('1')));
    return field(name, `${shown} (${resource})`);
  }
  const from = secretKeyRef ?? configMapKeyRef;
  const place = secretKeyRef ? 'in secret' : 'of config map';
  return (
    from &&
    `${name}:\t<set to the key '${from.key}' ${place} '${from.name ?? ''}'>\tOptional: ${from.optional ?? false}`
  );
}

function variableSourceLine({ configMapRef, secretRef, prefix }: VariableSource): string {
  const { name = '', optional = false } = configMapRef ?? secretRef ?? {};
  const kind = `${configMapRef ? 'ConfigMap' : 'Secret'}${prefix ? ` with prefix '${prefix}'` : ''}`;
  return `${name}\t${kind}\tOptional: ${optional}`;
}

function mountLines({ volumeMounts = [], volumeDevices = [] }: Container): Lines {
  const mounts = sortedBy<Mount>(volumeMounts, (one) => one.mountPath).map(
    ({ mountPath, name, readOnly, subPath }) =>
      `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path=${JSON.stringify(subPath)}` : ''})`,
  );
  const devices = sortedBy<Device>(volumeDevices, (one) => one.devicePath ?? '').map(
    ({ devicePath, name }) => `${devicePath} from ${name}`,
  );
  return [
    sectionIfAny('Mounts', mounts, NOTHING),
    // Without mounts the real one says `<none>` here too, above the devices.
    devices.length > 0 && [`Devices:${mounts.length > 0 ? '' : NOTHING}`, indented(devices)],
  ];
}

function containerLines(container: Container & Secured, status?: ContainerStatus, pod?: Pod) {
  const { ports = [], command, args, env, envFrom } = container;
  const portLine = (title: string, which: 'containerPort' | 'hostPort') =>
    field(
      ports.length > 1 ? `${title}s` : title,
      ports
        .map((one) => `${one[which] ?? 0}/${one.protocol}${one.name ? ` (${one.name})` : ''}`)
        .join(', ') || NONE,
    );
  const split = (words: readonly string[] = []) => words.flatMap((word) => word.split('\n'));
  const seccomp = container.securityContext?.seccompProfile;
  return [
    status && field('Container ID', status.containerID),
    field('Image', container.image),
    status && field('Image ID', status.imageID),
    portLine('Port', 'containerPort'),
    portLine('Host Port', 'hostPort'),
    ifSet('SeccompProfile', seccomp?.type),
    indented(ifSet('LocalhostProfile', seccomp?.localhostProfile)),
    sectionIfAny('Command', split(command)),
    sectionIfAny('Args', split(args)),
    status && [
      stateLines('State', status.state),
      status.lastState?.terminated && stateLines('Last State', status.lastState),
      field('Ready', capitalized(status.ready ?? false)),
      field('Restart Count', status.restartCount ?? 0),
    ],
    resourceLines(container.resources),
    probeLine('Liveness', container.livenessProbe),
    probeLine('Readiness', container.readinessProbe),
    probeLine('Startup', container.startupProbe),
    sectionIfAny('Environment Variables from', envFrom?.map(variableSourceLine)),
    sectionIfAny(
      'Environment',
      env?.map((one) => variableLines(one, container, pod)),
      NOTHING,
    ),
    mountLines(container),
  ];
}

function tolerationText(one: Toleration): string {
  const { key = '', value, effect, operator, tolerationSeconds } = one;
  return [
    `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`,
    operator === 'Exists' && 'op=Exists',
    tolerationSeconds !== undefined && `for ${tolerationSeconds}s`,
  ]
    .filter(Boolean)
    .join(' ');
}

function placementLines({ nodeSelector, tolerations = [] }: PodSpec): Lines {
  return [
    stacked('Node-Selectors', pairsOf(nodeSelector)),
    stacked('Tolerations', sortedBy(tolerations, ({ key = '' }) => key).map(tolerationText)),
  ];
}

function spreadLines({ topologySpreadConstraints = [] }: PodSpec): Lines {
  const lines = sortedBy(topologySpreadConstraints, (one) => one.topologyKey).map(
    ({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) =>
      `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded${labelSelector ? ` for selector ${selectorText(labelSelector)}` : ''}`,
  );
  return lines.length > 0 && stacked('Topology Spread Constraints', lines);
}

export function templateLines({ metadata, spec }: PodTemplate): Lines {
  // Here names stand one space in from their title, and what is said of them one more.
  const members = (title: string, all: readonly (readonly [unknown, Lines])[] = []) =>
    all.length > 0 && [`${title}:`, all.map(([name, lines]) => [` ${name}:`, indented(lines)])];
  const containers = (all: readonly Container[] = []) =>
    all.map((one) => [one.name, containerLines(one)] as const);
  const volumes = spec.volumes?.map((one) => [one.name, sourceLines(one)] as const);
  return section(
    'Pod Template',
    stacked('Labels', pairsOf(metadata?.labels)),
    pairsOf(metadata?.annotations).length > 0 && annotationLines(metadata?.annotations),
    ifSet('Service Account', spec.serviceAccountName),
    members('Init Containers', containers(spec.initContainers)),
    members('Containers', containers(spec.containers)),
    members('Volumes', volumes) || field('Volumes', NONE),
    spreadLines(spec),
    ifSet('Priority Class Name', spec.priorityClassName),
    placementLines(spec),
  );
}

function podLines(pod: FullPod, shell: Shell): Lines[] {
  const { metadata, spec, status } = pod;
  const containers = (all?: readonly Container[], statuses: readonly ContainerStatus[] = []) =>
    all?.map((one) => {
      const own = statuses.find(({ name }) => name === one.name);
      return section(one.name, containerLines(one, own, pod));
    });
  const verdicts = (title: string, rows: readonly (readonly string[])[] = []) =>
    rows.length > 0 &&
    section(
      title,
      'Type\tStatus',
      rows.map(([type, verdict]) => `${type} \t${verdict} `),
    );
  const hasEnded = status.phase === 'Succeeded' || status.phase === 'Failed';
  const seccomp = spec.securityContext?.seccompProfile;
  return [
    named(metadata),
    ifSet('Priority', spec.priority),
    ifSet('Priority Class Name', spec.priorityClassName),
    ifSet('Runtime Class Name', spec.runtimeClassName),
    ifSet('Service Account', spec.serviceAccountName),
    field('Node', spec.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : NONE),
    ifSet('Start Time', status.startTime && dated(status.startTime)),
    labelled(metadata),
    hasEnded
      ? field('Status', status.phase)
      : [
          phaseLine(shell, metadata, status.phase),
          ifSet('Termination Grace Period', inSeconds(metadata.deletionGracePeriodSeconds)),
        ],
    ifSet('Reason', status.reason),
    ifSet('Message', status.message),
    ifSet('SeccompProfile', seccomp?.type),
    ifSet('LocalhostProfile', seccomp?.localhostProfile),
    field('IP', status.podIP),
    sectionIfAny(
      'IPs',
      status.podIPs?.map(({ ip }) => field('IP', ip)),
      NOTHING,
    ),
    controlledBy(metadata),
    ifSet('NominatedNodeName', status.nominatedNodeName),
    spec.resources && section('Resources', resourceLines(spec.resources)),
    sectionIfAny('Init Containers', containers(spec.initContainers, status.initContainerStatuses)),
    section('Containers', containers(spec.containers, status.containerStatuses)),
    sectionIfAny(
      'Ephemeral Containers',
      containers(spec.ephemeralContainers, status.ephemeralContainerStatuses),
    ),
    verdicts(
      'Readiness Gates',
      spec.readinessGates?.map(({ conditionType }) => [
        conditionType,
        status.conditions?.find(({ type }) => type === conditionType)?.status ?? NONE,
      ]),
    ),
    verdicts(
      'Conditions',
      status.conditions?.map((one) => [one.type, one.status]),
    ),
    sectionIfAny(
      'Volumes',
      spec.volumes?.map((one) => section(String(one.name), sourceLines(one))),
      NOTHING,
    ),
    field('QoS Class', status.qosClass ?? qosOf(spec)),
    placementLines(spec),
    spreadLines(spec),
  ];
}

const SYSTEM = {
  machineID: 'Machine ID',
  systemUUID: 'System UUID',
  bootID: 'Boot ID',
  kernelVersion: 'Kernel Version',
  osImage: 'OS Image',
  operatingSystem: 'Operating System',
  architecture: 'Architecture',
  containerRuntimeVersion: 'Container Runtime Version',
  kubeletVersion: 'Kubelet Version',
  kubeProxyVersion: 'Kube-Proxy Version',
};

function* leaseLines(name: string): Program<Lines> {
  const leases = { apiVersion: 'coordination.k8s.io/v1', resource: 'leases' };
  const { error, body } = yield* lookUp(pathOf(leases, { namespace: 'kube-node-lease', name }));
  if (error !== '') return field('Lease', `Failed to get lease: ${error}`);
  const { holderIdentity = UNSET, acquireTime, renewTime } = (body as Lease).spec ?? {};
  return section(
    'Lease',
    field('HolderIdentity', holderIdentity),
    field('AcquireTime', acquireTime ? dated(acquireTime) : UNSET),
    field('RenewTime', renewTime ? dated(renewTime) : UNSET),
  );
}

const BOUNDS = ['requests', 'limits'] as const;

/** The overhead of a pod's runtime raises a limit only where there is one. */
function amountOf({ spec }: Pod, bound: keyof Resources, name: string): string {
  const own = totalOf(spec, bound)[name] ?? '0';
  return bound === 'limits' && own === '0' ? own : sumOf(own, spec.overhead?.[name] ?? '0');
}

function loadLines({ status }: Node, pods: readonly Pod[], shell: Shell): Lines {
  const room = status.allocatable ?? status.capacity ?? {};
  const sums = (some: readonly Pod[], name: string) =>
    BOUNDS.map((bound) => some.reduce((sum, pod) => sumOf(sum, amountOf(pod, bound, name)), '0'));
  const shares = (some: readonly Pod[], name: string) => {
    const count = name === 'cpu' ? milliValueOf : unitsOf;
    const all = count(room[name]);
    return sums(some, name).map(
      (sum) => `${sum} (${all && Math.trunc((count(sum) / all) * 100)}%)`,
    );
  };
  const names = Object.keys(room).sort();
  const measured = ['cpu', 'memory', 'ephemeral-storage'].concat(
    names.filter((name) => name.startsWith('hugepages-')),
  );
  const counted = names.filter((name) => name !== 'pods' && !measured.includes(name));
  return [
    field('Non-terminated Pods', `(${pods.length} in total)`),
    indented(
      table(
        'Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge',
        pods.map((pod) => [
          ...[pod.metadata.namespace, pod.metadata.name, ''],
          ...shares([pod], 'cpu'),
          ...shares([pod], 'memory'),
          since(shell, pod.metadata.creationTimestamp),
        ]),
      ),
    ),
    section(
      'Allocated resources',
      '(Total limits may be over 100 percent, i.e., overcommitted.)',
      table('Resource\tRequests\tLimits', [
        ...measured.map((name) => [name, ...shares(pods, name)]),
        ...counted.map((name) => [name, ...sums(pods, name)]),
      ]),
    ),
  ];
}

function* nodeLines(node: Node, shell: Shell): Program<Lines> {
  const { metadata, spec, status } = node;
  const pods = yield* lookUpAll(core('pods'), undefined, {
    fieldSelector: `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`,
  });
  const taints = sortedBy(spec.taints ?? [], ({ effect, key }) => `${effect},${key}`);
  return [
    named(metadata),
    field('Roles', rolesOf(metadata.labels ?? {}).join(',') || NONE),
    labelled(metadata),
    createdAt(metadata),
    stacked(
      'Taints',
      taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
    ),
    field('Unschedulable', spec.unschedulable ?? false),
    yield* leaseLines(metadata.name),
    probedConditions('lastHeartbeatTime', status.conditions),
    section(
      'Addresses',
      status.addresses?.map(({ type, address }) => field(type, address)),
    ),
    sectionIfAny('Capacity', fieldsOf(status.capacity)),
    sectionIfAny('Allocatable', fieldsOf(status.allocatable)),
    section(
      'System Info',
      Object.entries(SYSTEM).map(([key, title]) => field(title, status.nodeInfo?.[key])),
    ),
    ifSet('PodCIDR', spec.podCIDR),
    ifSet('PodCIDRs', spec.podCIDRs?.join(',')),
    ifSet('ProviderID', spec.providerID),
    pods.code === 403
      ? field('Pods', 'not authorized')
      : loadLines(node, itemsIn<Pod>(needed(pods)), shell),
  ];
}

export const POD_DESCRIBERS: Readonly<Record<string, Describer>> = {
  Pod: podLines,
  Node: nodeLines,
};
