import { isSameJson } from '../../../kernel/json';
import type { KubeObject, Service } from '../../../kube/types';
import {
  type Causes,
  duplicate,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
} from './causes';
import { AGE, column, labelsText, NAME, NONE, wide } from './columns';
import type { AddressRange } from './kind';
import { kind, withField } from './kind';
import { judged, labelCauses, serviceName, subdomain } from './metadataRules';
import { filled, mapped, replaced } from './podDefaults';
import { portCauses } from './podRules';

/** With those fields that the server fills in. */
type Spec = Service['spec'] & {
  readonly clusterIPs?: readonly string[];
  readonly sessionAffinity?: string;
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
    const isOutside = type === 'NodePort' || type === 'LoadBalancer';
    const spec = filled(whole, {
      ...(type !== 'ExternalName' && { internalTrafficPolicy: 'Cluster' }),
      ...(isOutside && { externalTrafficPolicy: 'Cluster' }),
      ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
    });
    const ports = mapped(spec.ports, (port: Port) =>
      filled(port, { protocol: 'TCP', targetPort: port.port }),
    );
    return withField(object, 'spec', replaced(spec, { ports } as Partial<Spec>));
  },
  created: (object) => withField(object, 'status', { loadBalancer: {} }),
  // What was given to it stays with it, also when a manifest does not know it (core/service/storage, patchAllocatedValues).
  updated: (object, before) => {
    const old = specOf(before);
    const spec = withoutLeftovers(specOf(object), old);
    const kept = withField(object, 'status', (before as Service).status);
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
      replaced(spec, { clusterIP, clusterIPs, ports } as Partial<Spec>),
    );
  },
  refused: (object, before) => {
    const spec = specOf(object);
    const old = before === null ? undefined : specOf(before);
    return spec === old ? FINE : [...specCauses(spec), ...addressChange(spec, old)];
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

function specOf(object: KubeObject): Spec {
  return (object as Service).spec; // defaulted before
}

/** What only its former type needed goes, unless the same change sets it (core/service/strategy.go, dropTypeDependentFields). */
function withoutLeftovers(spec: Spec, old: Spec): Spec {
  const { type, ports } = spec;
  if (type === old.type) return spec;
  const isInside = type === 'ClusterIP' || type === 'ExternalName';
  const needless = [
    'allocateLoadBalancerNodePorts',
    ...(isInside ? ['externalTrafficPolicy'] : []),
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
    ...(isNamed && externalName === '' ? [required('spec.externalName')] : FINE),
    ...(isNamed && externalName !== ''
      ? judged('spec.externalName', externalName.replace(/\.$/, ''), subdomain)
      : FINE),
    ...ports.flatMap((port, i) => servicePortCauses(port, i, ports)),
    ...labelCauses('spec.selector', selector),
    ...oneOf('spec.sessionAffinity', sessionAffinity, ['ClientIP', 'None']),
    ...addressCauses(clusterIP),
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
  ];
}

function servicePortCauses(port: Port, position: number, all: readonly Port[]): Causes {
  const field = `spec.ports[${position}]`;
  const { name = '' } = port;
  const isTaken = name !== '' && all.findIndex((one) => one.name === name) !== position;
  return [
    ...(name === '' && all.length > 1 ? [required(`${field}.name`)] : FINE),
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
  const taken = new Set(rest.flatMap(({ ports = [] }) => ports.map(({ nodePort }) => nodePort)));
  const ports: Port[] = [];
  for (const [i, port] of (spec.ports ?? []).entries()) {
    const { nodePort = 0 } = port;
    const why = nodePort === 0 ? '' : portRefusal(nodePort, taken);
    if (why !== '') return [invalidValue(`spec.ports[${i}].nodePort`, nodePort, why)];
    const needsOne = nodePort === 0 && spec.type !== 'ClusterIP';
    const chosen = needsOne ? freePort(taken, draw) : nodePort;
    taken.add(chosen);
    ports.push(chosen === 0 || chosen === nodePort ? port : { ...port, nodePort: chosen });
  }
  const given = {
    clusterIP: address,
    clusterIPs: [address],
    ipFamilies: ['IPv4'],
    ipFamilyPolicy: 'SingleStack',
    ...(ports.length > 0 && { ports }),
  };
  return isSameJson({ ...spec, ...given }, spec)
    ? object
    : withField(object, 'spec', { ...spec, ...given });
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
