import { isSameJson } from '../../../kernel/json';
import type { KubeObject, Service } from '../../../kube/types';
import { ipAddress, network } from './addressRules';
import {
  type Causes,
  duplicate,
  each,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
  when,
} from './causes';
import { AGE, column, labelsText, NAME, NONE, wide } from './columns';
import type { AddressRange } from './kind';
import { kind, withField } from './kind';
import { dnsLabel, judged, labelCauses, optional, serviceName, subdomain } from './metadataRules';
import { completed, filled, mapped, replaced } from './podDefaults';
import { portCauses } from './podRules';

/** With those fields that the server fills in. */
type Spec = Service['spec'] & {
  readonly clusterIPs?: readonly string[];
  readonly sessionAffinity?: string;
  readonly sessionAffinityConfig?: object;
  readonly externalTrafficPolicy?: string;
  readonly internalTrafficPolicy?: string;
  readonly healthCheckNodePort?: number;
  readonly allocateLoadBalancerNodePorts?: boolean;
  readonly loadBalancerSourceRanges?: readonly string[];
  readonly ipFamilyPolicy?: string;
};
type Port = NonNullable<Spec['ports']>[number];

export const serviceKind = kind({
  apiVersion: 'v1',
  kind: 'Service',
  resource: 'services',
  isNamespaced: true,
  prefix: '/registry/services/specs/',
  shortNames: ['svc'],
  categories: ['all'],
  name: serviceName,
  returnsDeleted: true,
  defaulted: (object) => {
    const given = ((object as Service).spec ?? {}) as Spec;
    const whole = filled(given, { type: 'ClusterIP', sessionAffinity: 'None' });
    const { type } = whole;
    const spec = filled(whole, {
      ...(type !== 'ExternalName' && { internalTrafficPolicy: 'Cluster' }),
      ...(isOutside(whole) && { externalTrafficPolicy: 'Cluster' }),
      ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
    });
    const ports = mapped(spec.ports, (port: Port) =>
      replaced(filled(port, { protocol: 'TCP' }), { targetPort: port.targetPort || port.port }),
    );
    const sessionAffinityConfig =
      spec.sessionAffinity === 'ClientIP'
        ? completed(spec.sessionAffinityConfig, { clientIP: { timeoutSeconds: 10_800 } })
        : undefined;
    return withField(
      object,
      'spec',
      replaced(spec, { ports, sessionAffinityConfig } as Partial<Spec>),
    );
  },
  statusDefaulted: (object) => {
    const { status } = object as Service;
    const ingress = status?.loadBalancer?.ingress?.map((one) =>
      one.ip ? filled(one as object, { ipMode: 'VIP' }) : one,
    );
    return ingress ? withField(object, 'status', { ...status, loadBalancer: { ingress } }) : object;
  },
  created: (object) => withField(object, 'status', { loadBalancer: {} }),
  // What was given to it stays with it, also when a manifest does not know it (core/service/storage, patchAllocatedValues).
  updated: (object, before) => {
    const old = specOf(before);
    const spec = withoutLeftovers(specOf(object), old);
    const { status } = before as Service;
    const kept = withField(
      object,
      'status',
      spec.type === old.type ? status : { ...status, loadBalancer: {} },
    );
    if (spec.type === 'ExternalName' || old.type === 'ExternalName')
      return withField(kept, 'spec', spec);
    const clusterIP = spec.clusterIP || old.clusterIP;
    const isMoved = clusterIP !== old.clusterIP && isSameJson(spec.clusterIPs, old.clusterIPs);
    const ports = mapped(spec.ports, (port: Port) => {
      const known = old.ports?.find(
        (one) => one.port === port.port && one.protocol === port.protocol,
      );
      return port.nodePort === undefined &&
        known?.nodePort !== undefined &&
        spec.type !== 'ClusterIP'
        ? { ...port, nodePort: known.nodePort }
        : port;
    });
    const clusterIPs = isMoved ? [clusterIP] : (spec.clusterIPs ?? old.clusterIPs);
    return withField(
      kept,
      'spec',
      replaced(spec, {
        clusterIP,
        clusterIPs,
        ports,
        ipFamilyPolicy: spec.ipFamilyPolicy ?? old.ipFamilyPolicy,
        healthCheckNodePort: isChecked(spec)
          ? (spec.healthCheckNodePort ?? old.healthCheckNodePort)
          : undefined,
      } as Partial<Spec>),
    );
  },
  refused: (object, before) => {
    const spec = specOf(object);
    const old = before === null ? undefined : specOf(before);
    return spec === old
      ? FINE
      : [...specCauses(spec), ...addressChange(spec, old), ...classCauses(spec, old)];
  },
  allocated,
  columns: [
    NAME,
    column<Service>('Type', ({ spec }) => spec.type ?? 'ClusterIP'),
    column<Service>('Cluster-IP', ({ spec }) => spec.clusterIP || NONE),
    column<Service>('External-IP', externalIp),
    column<Service>('Port(s)', portsOf),
    AGE,
    wide<Service>('Selector', ({ spec }) => labelsText(spec.selector)),
  ],
});

/** Two controllers would each believe the load balancer theirs. */
function classCauses({ type, loadBalancerClass: name }: Spec, old?: Spec) {
  const at = 'spec.loadBalancerClass';
  if (type !== 'LoadBalancer')
    return name === undefined
      ? []
      : [forbiddenField(at, "may only be used when `type` is 'LoadBalancer'")];
  return old?.type === type && old.loadBalancerClass !== name
    ? [invalidValue(at, name ?? null, 'may not change once set')]
    : [];
}

function specOf(object: KubeObject): Spec {
  return (object as Service).spec; // defaulted before
}

function isOutside({ type, externalIPs }: Spec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer' || (type === 'ClusterIP' && !!externalIPs);
}

/** Its balancer asks each node, at a port of its own, whether it has pods. */
function isChecked({ type, externalTrafficPolicy }: Spec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
}

/** What only its former type needed goes, unless the same change sets it (core/service/strategy.go, dropTypeDependentFields). */
function withoutLeftovers(spec: Spec, old: Spec): Spec {
  const { type, ports } = spec;
  if (type === old.type && isOutside(spec) === isOutside(old)) return spec;
  const isInside = type === 'ClusterIP' || type === 'ExternalName';
  const needless = [
    'allocateLoadBalancerNodePorts',
    'loadBalancerClass',
    ...(isOutside(spec) ? [] : ['externalTrafficPolicy', 'healthCheckNodePort']),
    ...(type === 'ExternalName'
      ? ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy']
      : []),
  ] as (keyof Spec)[];
  const rest = { ...spec };
  for (const name of needless) if (isSameJson(spec[name], old[name])) delete rest[name];
  const isOld = ({ nodePort }: Port) =>
    !nodePort || old.ports?.some((one) => one.nodePort === nodePort);
  if (isInside && ports?.every(isOld)) rest.ports = ports.map(({ nodePort: _, ...port }) => port);
  return rest;
}

const TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];

/** pkg/apis/core/validation/validation.go, ValidateService. */
function specCauses(spec: Spec): Causes {
  const { type, ports = [], clusterIP, externalName = '', selector, sessionAffinity } = spec;
  const isNamed = type === 'ExternalName';
  return [
    ...(ports.length === 0 && clusterIP !== 'None' && !isNamed ? [required('spec.ports')] : FINE),
    ...when(
      clusterIP === 'None' && (type === 'NodePort' || type === 'LoadBalancer'),
      invalidValue(
        'spec.clusterIPs[0]',
        clusterIP,
        `may not be set to 'None' for ${type} services`,
      ),
    ),
    ...when(
      isNamed && clusterIP,
      forbiddenField('spec.clusterIPs', 'may not be set for ExternalName services'),
    ),
    ...(isNamed && externalName === '' ? [required('spec.externalName')] : FINE),
    ...(isNamed && externalName !== ''
      ? judged('spec.externalName', externalName.replace(/\.$/, ''), subdomain)
      : FINE),
    ...ports.flatMap((port, i) => servicePortCauses(port, i, ports)),
    ...labelCauses('spec.selector', selector),
    ...oneOf('spec.sessionAffinity', sessionAffinity, ['ClientIP', 'None']),
    ...addressCauses(clusterIP),
    ...oneOf('spec.ipFamilyPolicy', spec.ipFamilyPolicy, [
      'PreferDualStack',
      'RequireDualStack',
      'SingleStack',
    ]),
    ...each(spec.externalIPs, 'spec.externalIPs', (one, at) => judged(at, one, ipAddress)),
    ...oneOf('spec.type', type, TYPES),
    ...ports.flatMap(({ nodePort }, i) =>
      nodePort && type === 'ClusterIP'
        ? [
            forbiddenField(
              `spec.ports[${i}].nodePort`,
              "may not be used when `type` is 'ClusterIP'",
            ),
          ]
        : FINE,
    ),
    ...each(ports, 'spec.ports', ({ nodePort }, at, i) =>
      when(nodePort && isRepeated(ports, i, 'nodePort'), duplicate(`${at}.nodePort`, nodePort)),
    ),
    ...each(ports, 'spec.ports', ({ port, protocol }, at, i) =>
      when(
        isRepeated(ports, i, 'port'),
        duplicate(at, {
          Name: '',
          Protocol: protocol,
          AppProtocol: null,
          Port: port,
          TargetPort: 0,
          NodePort: 0,
        }),
      ),
    ),
    ...trafficCauses(spec),
  ];
}

function isRepeated(ports: readonly Port[], i: number, key: 'port' | 'nodePort'): boolean {
  return ports
    .slice(0, i)
    .some((one) => one[key] === ports[i]?.[key] && one.protocol === ports[i]?.protocol);
}

function trafficCauses(spec: Spec): Causes {
  const { loadBalancerSourceRanges: ranges, externalTrafficPolicy: policy } = spec;
  // The capital is the original's.
  const [from, outer] = ['spec.LoadBalancerSourceRanges', 'spec.externalTrafficPolicy'];
  return [
    ...when(
      ranges && spec.type !== 'LoadBalancer',
      forbiddenField(from, "may only be used when `type` is 'LoadBalancer'"),
    ),
    ...each(ranges, from, (one, at) => judged(at, one.trim(), network)),
    ...(isOutside(spec)
      ? oneOf(outer, policy, ['Cluster', 'Local'])
      : when(
          policy,
          invalidValue(outer, policy, 'may only be set for externally-accessible services'),
        )),
    ...oneOf('spec.internalTrafficPolicy', spec.internalTrafficPolicy, ['Cluster', 'Local']),
  ];
}

function servicePortCauses(port: Port, position: number, all: readonly Port[]): Causes {
  const field = `spec.ports[${position}]`;
  const { name = '' } = port;
  const isTaken = name !== '' && all.findIndex((one) => one.name === name) !== position;
  return [
    ...(name === '' && all.length > 1 ? [required(`${field}.name`)] : FINE),
    ...optional(`${field}.name`, name, dnsLabel),
    ...(isTaken ? [duplicate(`${field}.name`, name)] : FINE),
    ...portCauses(port.port, `${field}.port`),
    ...oneOf(`${field}.protocol`, port.protocol, ['SCTP', 'TCP', 'UDP']),
    ...portCauses(port.targetPort, `${field}.targetPort`),
  ];
}

function addressCauses(address: string | undefined): Causes {
  if (address === undefined || address === 'None' || address === '') return FINE;
  const bytes = address.split('.');
  const isAddress =
    bytes.length === 4 &&
    bytes.every((byte) => /^(0|[1-9]\d{0,2})$/.test(byte) && Number(byte) < 256);
  const why = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
  return isAddress ? FINE : [invalidValue('spec.clusterIPs[0]', address, why)];
}

function addressChange({ clusterIPs = [] }: Spec, old: Spec | undefined): Causes {
  const before = old?.clusterIPs?.[0];
  return before === undefined || clusterIPs[0] === undefined || clusterIPs[0] === before
    ? FINE
    : [invalidValue('spec.clusterIPs[0]', clusterIPs, 'may not change once set')];
}

/** --service-node-port-range. */
const NODE_PORTS = { first: 30_000, last: 32_767 };
export function numberOfAddress(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function addressAt({ base }: AddressRange, offset: number): string {
  return [24, 16, 8, 0].map((bits) => ((base + offset) >>> bits) & 255).join('.');
}

/** Without the addresses of the network itself and of its broadcast. */
function isWithin({ base, size }: AddressRange, address: string): boolean {
  const offset = numberOfAddress(address) - base;
  return address === 'None' || (offset > 0 && offset < size - 1);
}

function portRefusal(port: number, taken: ReadonlySet<number | undefined>): string {
  const { first, last } = NODE_PORTS;
  if (port < first || port > last)
    return `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
  return taken.has(port) ? 'provided port is already allocated' : '';
}

/**
 * Gives a service its address and ports; `others` = all services, `draw` = a number from 0 on below a bound.
 */
function allocated(
  object: KubeObject,
  others: readonly KubeObject[],
  draw: (below: number) => number,
  range: AddressRange,
): KubeObject | Causes | string {
  const spec = specOf(object);
  if (spec.type === 'ExternalName') return object;
  // Without an address and without pods of its own, it may stand for any family.
  const isFree = spec.clusterIP === 'None' && !spec.selector;
  const { ipFamilyPolicy = isFree ? 'RequireDualStack' : 'SingleStack' } = spec;
  if (ipFamilyPolicy === 'RequireDualStack' && !isFree)
    return [
      invalidValue(
        'spec.ipFamilyPolicy',
        ipFamilyPolicy,
        'this cluster is not configured for dual-stack services',
      ),
    ];
  const rest = others.filter(({ metadata }) => metadata.uid !== object.metadata.uid).map(specOf);
  const address = addressFor(spec, new Set(rest.map(({ clusterIP }) => clusterIP)), draw, range);
  if (address === '') return 'failed to allocate a serviceIP: range is full';
  // It keeps what it has, though the server may have another range by now.
  const isKept = others.some(
    (one) => one.metadata.uid === object.metadata.uid && specOf(one).clusterIP === address,
  );
  if (address === null || !(isKept || isWithin(range, address))) {
    const why = `failed to allocate IP ${spec.clusterIP}: ${address === null ? 'provided IP is already allocated' : 'the provided network does not match the current range'}`;
    return [invalidValue('spec.clusterIPs', [spec.clusterIP], why)];
  }
  const opened = nodePortsFor(spec, rest, draw);
  if ('length' in opened) return opened;
  const given = {
    clusterIP: address,
    clusterIPs: [address],
    ipFamilies: isFree && ipFamilyPolicy !== 'SingleStack' ? ['IPv4', 'IPv6'] : ['IPv4'],
    ipFamilyPolicy,
    ...opened,
  };
  return isSameJson({ ...spec, ...given }, spec)
    ? object
    : withField(object, 'spec', { ...spec, ...given });
}

function nodePortsFor(
  spec: Spec,
  others: readonly Spec[],
  draw: (below: number) => number,
): Partial<Spec> | Causes {
  const taken = new Set(
    others.flatMap((one) => [
      one.healthCheckNodePort,
      ...(one.ports ?? []).map(({ nodePort }) => nodePort),
    ]),
  );
  const draws = spec.type !== 'ClusterIP' && spec.allocateLoadBalancerNodePorts !== false;
  const ports: Port[] = [];
  for (const [i, port] of (spec.ports ?? []).entries()) {
    // TCP and UDP of one port share their node port.
    const twin = (all: readonly Port[] = []) =>
      all.find((one) => one.port === port.port && one.nodePort)?.nodePort;
    const asked = port.nodePort ?? twin(ports) ?? twin(spec.ports);
    const why = asked && asked !== twin(ports) && portRefusal(asked, taken);
    if (why) return [invalidValue(`spec.ports[${i}].nodePort`, asked, why)];
    const nodePort = asked ?? (draws ? freePort(taken, draw) : undefined);
    taken.add(nodePort);
    ports.push(nodePort ? replaced(port, { nodePort }) : port);
  }
  return {
    ...(ports.length > 0 && { ports }),
    ...(isChecked(spec) && {
      healthCheckNodePort: spec.healthCheckNodePort ?? freePort(taken, draw),
    }),
  };
}

/** null = it is somebody else's; '' = none is left. */
function addressFor(
  { clusterIP = '' }: Spec,
  taken: ReadonlySet<string | undefined>,
  draw: (below: number) => number,
  range: AddressRange,
): string | null {
  if (clusterIP === 'None') return clusterIP;
  if (clusterIP !== '') return taken.has(clusterIP) ? null : clusterIP;
  // The lowest are left to those who choose by hand, while there are others (core/service/ipallocator).
  const low = range.size <= 32 ? 0 : Math.min(Math.max(16, range.size / 16), 256);
  const high = range.size - 2 - low;
  const first = draw(high);
  for (let i = 0; i < high + low; i += 1) {
    const address = addressAt(range, 1 + (i < high ? low + ((first + i) % high) : i - high));
    if (!taken.has(address)) return address;
  }
  return '';
}

function freePort(taken: ReadonlySet<number | undefined>, draw: (below: number) => number): number {
  let port: number;
  do port = NODE_PORTS.first + draw(NODE_PORTS.last - NODE_PORTS.first + 1);
  while (taken.has(port));
  return port;
}

function externalIp({ spec, status }: Service): string {
  const given = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type !== 'LoadBalancer') return given.join(',') || NONE;
  const found = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname);
  const own = found.filter((one) => one !== undefined).sort();
  return [...own, ...given].join(',') || '<pending>';
}

/** `80/TCP,443:30443/TCP`. */
function portsOf({ spec }: Service): string {
  const written = (spec.ports ?? []).map(({ port, nodePort = 0, protocol = 'TCP' }) =>
    nodePort > 0 ? `${port}:${nodePort}/${protocol}` : `${port}/${protocol}`,
  );
  return written.join(',') || NONE;
}
