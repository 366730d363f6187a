/** The Service kind: defaults, validation, and allocation of cluster IPs and node ports. */

import { isSameJson } from '../../kernel/json';
import type { KubeObject, Service } from '../../kube/types';
import { checkCidr, checkIpAddress } from './addressRules';
import { AGE_COLUMN, column, formatLabels, NAME_COLUMN, NONE_CELL, wideColumn } from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import type { AddressRange } from './kind';
import { defineKind, withField } from './kind';
import {
  checkDns1035Label,
  checkDnsLabel,
  checkDnsSubdomain,
  validateLabels,
  validateOptional,
  validateWith,
} from './metadataRules';
import { applyDeepDefaults, fillMissing, mapIfChanged, replaceIfChanged } from './podDefaults';
import { validatePortNumOrName } from './podRules';

/** A Service spec including the fields that the server fills in. */
type DefaultedServiceSpec = Service['spec'] & {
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
type Port = NonNullable<DefaultedServiceSpec['ports']>[number];

export const serviceKind = defineKind({
  apiVersion: 'v1',
  kind: 'Service',
  resource: 'services',
  isNamespaced: true,
  prefix: '/registry/services/specs/',
  shortNames: ['svc'],
  categories: ['all'],
  name: checkDns1035Label,
  returnsDeleted: true,
  applyDefaults: (object) => {
    const input = ((object as Service).spec ?? {}) as DefaultedServiceSpec;
    const defaulted = fillMissing(input, { type: 'ClusterIP', sessionAffinity: 'None' });
    const { type } = defaulted;
    const spec = fillMissing(defaulted, {
      ...(type !== 'ExternalName' && { internalTrafficPolicy: 'Cluster' }),
      ...(isExternallyAccessible(defaulted) && { externalTrafficPolicy: 'Cluster' }),
      ...(type === 'LoadBalancer' && { allocateLoadBalancerNodePorts: true }),
    });
    const ports = mapIfChanged(spec.ports, (port: Port) =>
      replaceIfChanged(fillMissing(port, { protocol: 'TCP' }), {
        targetPort: port.targetPort || port.port,
      }),
    );
    const sessionAffinityConfig =
      spec.sessionAffinity === 'ClientIP'
        ? applyDeepDefaults(spec.sessionAffinityConfig, { clientIP: { timeoutSeconds: 10_800 } })
        : undefined;
    return withField(
      object,
      'spec',
      replaceIfChanged(spec, { ports, sessionAffinityConfig } as Partial<DefaultedServiceSpec>),
    );
  },
  applyStatusDefaults: (object) => {
    const { status } = object as Service;
    const ingress = status?.loadBalancer?.ingress?.map((item) =>
      item.ip ? fillMissing(item as object, { ipMode: 'VIP' }) : item,
    );
    return ingress ? withField(object, 'status', { ...status, loadBalancer: { ingress } }) : object;
  },
  prepareForCreate: (object) => withField(object, 'status', { loadBalancer: {} }),
  // Allocated values are kept even if the new manifest omits them (core/service/storage,
  // patchAllocatedValues).
  prepareForUpdate: (object, before) => {
    const old = getSpec(before);
    const spec = dropTypeDependentFields(getSpec(object), old);
    const { status } = before as Service;
    const withOldStatus = withField(
      object,
      'status',
      spec.type === old.type ? status : { ...status, loadBalancer: {} },
    );
    if (spec.type === 'ExternalName' || old.type === 'ExternalName')
      return withField(withOldStatus, 'spec', spec);
    const clusterIP = spec.clusterIP || old.clusterIP;
    const isIpChanged = clusterIP !== old.clusterIP && isSameJson(spec.clusterIPs, old.clusterIPs);
    const ports = mapIfChanged(spec.ports, (port: Port) => {
      const oldPort = old.ports?.find(
        (item) => item.port === port.port && item.protocol === port.protocol,
      );
      return port.nodePort === undefined &&
        oldPort?.nodePort !== undefined &&
        spec.type !== 'ClusterIP'
        ? { ...port, nodePort: oldPort.nodePort }
        : port;
    });
    const clusterIPs = isIpChanged ? [clusterIP] : (spec.clusterIPs ?? old.clusterIPs);
    return withField(
      withOldStatus,
      'spec',
      replaceIfChanged(spec, {
        clusterIP,
        clusterIPs,
        ports,
        ipFamilyPolicy: spec.ipFamilyPolicy ?? old.ipFamilyPolicy,
        healthCheckNodePort: needsHealthCheckNodePort(spec)
          ? (spec.healthCheckNodePort ?? old.healthCheckNodePort)
          : undefined,
      } as Partial<DefaultedServiceSpec>),
    );
  },
  validate: (object, before) => {
    const spec = getSpec(object);
    const old = before === null ? undefined : getSpec(before);
    return spec === old
      ? NO_ERRORS
      : [
          ...validateServiceSpec(spec),
          ...validateClusterIpUnchanged(spec, old),
          ...validateLoadBalancerClass(spec, old),
        ];
  },
  allocated: allocateAddressAndPorts,
  columns: [
    NAME_COLUMN,
    column<Service>('Type', ({ spec }) => spec.type ?? 'ClusterIP'),
    column<Service>('Cluster-IP', ({ spec }) => spec.clusterIP || NONE_CELL),
    column<Service>('External-IP', formatExternalIps),
    column<Service>('Port(s)', formatPorts),
    AGE_COLUMN,
    wideColumn<Service>('Selector', ({ spec }) => formatLabels(spec.selector)),
  ],
});

/** The class cannot change, or two controllers would each claim the load balancer. */
function validateLoadBalancerClass(
  { type, loadBalancerClass: name }: DefaultedServiceSpec,
  old?: DefaultedServiceSpec,
) {
  const at = 'spec.loadBalancerClass';
  if (type !== 'LoadBalancer')
    return name === undefined
      ? []
      : [forbiddenField(at, "may only be used when `type` is 'LoadBalancer'")];
  return old?.type === type && old.loadBalancerClass !== name
    ? [invalidValue(at, name ?? null, 'may not change once set')]
    : [];
}

function getSpec(object: KubeObject): DefaultedServiceSpec {
  return (object as Service).spec; // defaulting guarantees a spec
}

function isExternallyAccessible({ type, externalIPs }: DefaultedServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer' || (type === 'ClusterIP' && !!externalIPs);
}

/**
 * With the Local policy, the load balancer probes a dedicated port on each node to see whether it
 * has pods.
 */
function needsHealthCheckNodePort({ type, externalTrafficPolicy }: DefaultedServiceSpec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
}

/**
 * Drops the fields that only the previous type needed, unless the same update changes them
 * (core/service/strategy.go).
 */
function dropTypeDependentFields(
  spec: DefaultedServiceSpec,
  old: DefaultedServiceSpec,
): DefaultedServiceSpec {
  const { type, ports } = spec;
  if (type === old.type && isExternallyAccessible(spec) === isExternallyAccessible(old))
    return spec;
  const isInternal = type === 'ClusterIP' || type === 'ExternalName';
  const obsoleteFields = [
    'allocateLoadBalancerNodePorts',
    'loadBalancerClass',
    ...(isExternallyAccessible(spec) ? [] : ['externalTrafficPolicy', 'healthCheckNodePort']),
    ...(type === 'ExternalName'
      ? ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy']
      : []),
  ] as (keyof DefaultedServiceSpec)[];
  const rest = { ...spec };
  for (const name of obsoleteFields) if (isSameJson(spec[name], old[name])) delete rest[name];
  const hasOldNodePort = ({ nodePort }: Port) =>
    !nodePort || old.ports?.some((oldPort) => oldPort.nodePort === nodePort);
  if (isInternal && ports?.every(hasOldNodePort))
    rest.ports = ports.map(({ nodePort: _, ...port }) => port);
  return rest;
}

const SERVICE_TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];

/** pkg/apis/core/validation/validation.go, ValidateService. */
function validateServiceSpec(spec: DefaultedServiceSpec): FieldErrors {
  const { type, ports = [], clusterIP, externalName = '', selector, sessionAffinity } = spec;
  const isExternalName = type === 'ExternalName';
  return [
    ...(ports.length === 0 && clusterIP !== 'None' && !isExternalName
      ? [required('spec.ports')]
      : NO_ERRORS),
    ...errorsIf(
      clusterIP === 'None' && (type === 'NodePort' || type === 'LoadBalancer'),
      invalidValue(
        'spec.clusterIPs[0]',
        clusterIP,
        `may not be set to 'None' for ${type} services`,
      ),
    ),
    ...errorsIf(
      isExternalName && clusterIP,
      forbiddenField('spec.clusterIPs', 'may not be set for ExternalName services'),
    ),
    ...(isExternalName && externalName === '' ? [required('spec.externalName')] : NO_ERRORS),
    ...(isExternalName && externalName !== ''
      ? validateWith('spec.externalName', externalName.replace(/\.$/, ''), checkDnsSubdomain)
      : NO_ERRORS),
    ...ports.flatMap((port, i) => validateServicePort(port, i, ports)),
    ...validateLabels('spec.selector', selector),
    ...validateEnum('spec.sessionAffinity', sessionAffinity, ['ClientIP', 'None']),
    ...validateClusterIp(clusterIP),
    ...validateEnum('spec.ipFamilyPolicy', spec.ipFamilyPolicy, [
      'PreferDualStack',
      'RequireDualStack',
      'SingleStack',
    ]),
    ...validateEach(spec.externalIPs, 'spec.externalIPs', (address, at) =>
      validateWith(at, address, checkIpAddress),
    ),
    ...validateEnum('spec.type', type, SERVICE_TYPES),
    ...ports.flatMap(({ nodePort }, i) =>
      nodePort && type === 'ClusterIP'
        ? [
            forbiddenField(
              `spec.ports[${i}].nodePort`,
              "may not be used when `type` is 'ClusterIP'",
            ),
          ]
        : NO_ERRORS,
    ),
    ...validateEach(ports, 'spec.ports', ({ nodePort }, at, i) =>
      errorsIf(
        nodePort && isDuplicatePort(ports, i, 'nodePort'),
        duplicate(`${at}.nodePort`, nodePort),
      ),
    ),
    ...validateEach(ports, 'spec.ports', ({ port, protocol }, at, i) =>
      errorsIf(
        isDuplicatePort(ports, i, 'port'),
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
    ...validateTrafficFields(spec),
  ];
}

function isDuplicatePort(ports: readonly Port[], i: number, key: 'port' | 'nodePort'): boolean {
  return ports
    .slice(0, i)
    .some((other) => other[key] === ports[i]?.[key] && other.protocol === ports[i]?.protocol);
}

function validateTrafficFields(spec: DefaultedServiceSpec): FieldErrors {
  const { loadBalancerSourceRanges: ranges, externalTrafficPolicy: policy } = spec;
  // Upstream capitalizes this field name.
  const [rangesField, policyField] = [
    'spec.LoadBalancerSourceRanges',
    'spec.externalTrafficPolicy',
  ];
  return [
    ...errorsIf(
      ranges && spec.type !== 'LoadBalancer',
      forbiddenField(rangesField, "may only be used when `type` is 'LoadBalancer'"),
    ),
    ...validateEach(ranges, rangesField, (range, at) => validateWith(at, range.trim(), checkCidr)),
    ...(isExternallyAccessible(spec)
      ? validateEnum(policyField, policy, ['Cluster', 'Local'])
      : errorsIf(
          policy,
          invalidValue(policyField, policy, 'may only be set for externally-accessible services'),
        )),
    ...validateEnum('spec.internalTrafficPolicy', spec.internalTrafficPolicy, ['Cluster', 'Local']),
  ];
}

function validateServicePort(port: Port, position: number, allPorts: readonly Port[]): FieldErrors {
  const field = `spec.ports[${position}]`;
  const { name = '' } = port;
  const isTaken = name !== '' && allPorts.findIndex((other) => other.name === name) !== position;
  return [
    ...(name === '' && allPorts.length > 1 ? [required(`${field}.name`)] : NO_ERRORS),
    ...validateOptional(`${field}.name`, name, checkDnsLabel),
    ...(isTaken ? [duplicate(`${field}.name`, name)] : NO_ERRORS),
    ...validatePortNumOrName(port.port, `${field}.port`),
    ...validateEnum(`${field}.protocol`, port.protocol, ['SCTP', 'TCP', 'UDP']),
    ...validatePortNumOrName(port.targetPort, `${field}.targetPort`),
  ];
}

function validateClusterIp(address: string | undefined): FieldErrors {
  if (address === undefined || address === 'None' || address === '') return NO_ERRORS;
  const bytes = address.split('.');
  const isAddress =
    bytes.length === 4 &&
    bytes.every((byte) => /^(0|[1-9]\d{0,2})$/.test(byte) && Number(byte) < 256);
  const detail = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
  return isAddress ? NO_ERRORS : [invalidValue('spec.clusterIPs[0]', address, detail)];
}

function validateClusterIpUnchanged(
  { clusterIPs = [] }: DefaultedServiceSpec,
  old: DefaultedServiceSpec | undefined,
): FieldErrors {
  const before = old?.clusterIPs?.[0];
  return before === undefined || clusterIPs[0] === undefined || clusterIPs[0] === before
    ? NO_ERRORS
    : [invalidValue('spec.clusterIPs[0]', clusterIPs, 'may not change once set')];
}

/** The default of --service-node-port-range. */
const NODE_PORT_RANGE = { first: 30_000, last: 32_767 };
export function ipv4ToNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function getAddressAtOffset({ base }: AddressRange, offset: number): string {
  return [24, 16, 8, 0].map((bits) => ((base + offset) >>> bits) & 255).join('.');
}

/** Excludes the network and broadcast addresses. */
function isInServiceRange({ base, size }: AddressRange, address: string): boolean {
  const offset = ipv4ToNumber(address) - base;
  return address === 'None' || (offset > 0 && offset < size - 1);
}

function getNodePortError(port: number, taken: ReadonlySet<number | undefined>): string {
  const { first, last } = NODE_PORT_RANGE;
  if (port < first || port > last)
    return `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
  return taken.has(port) ? 'provided port is already allocated' : '';
}

/**
 * Allocates a Service's cluster IP and node ports. `others` holds all Services, and `randomBelow`
 * returns an integer from 0 up to its bound.
 */
function allocateAddressAndPorts(
  object: KubeObject,
  others: readonly KubeObject[],
  randomBelow: (bound: number) => number,
  range: AddressRange,
): KubeObject | FieldErrors | string {
  const spec = getSpec(object);
  if (spec.type === 'ExternalName') return object;
  // A headless Service without a selector can have any IP family.
  const isHeadlessWithoutSelector = spec.clusterIP === 'None' && !spec.selector;
  const { ipFamilyPolicy = isHeadlessWithoutSelector ? 'RequireDualStack' : 'SingleStack' } = spec;
  if (ipFamilyPolicy === 'RequireDualStack' && !isHeadlessWithoutSelector)
    return [
      invalidValue(
        'spec.ipFamilyPolicy',
        ipFamilyPolicy,
        'this cluster is not configured for dual-stack services',
      ),
    ];
  const otherSpecs = others
    .filter(({ metadata }) => metadata.uid !== object.metadata.uid)
    .map(getSpec);
  const address = allocateClusterIp(
    spec,
    new Set(otherSpecs.map(({ clusterIP }) => clusterIP)),
    randomBelow,
    range,
  );
  if (address === '') return 'failed to allocate a serviceIP: range is full';
  // A Service keeps its address even if the server's range has changed.
  const isKept = others.some(
    (service) =>
      service.metadata.uid === object.metadata.uid && getSpec(service).clusterIP === address,
  );
  if (address === null || !(isKept || isInServiceRange(range, address))) {
    const detail = `failed to allocate IP ${spec.clusterIP}: ${address === null ? 'provided IP is already allocated' : 'the provided network does not match the current range'}`;
    return [invalidValue('spec.clusterIPs', [spec.clusterIP], detail)];
  }
  const portFields = allocateNodePorts(spec, otherSpecs, randomBelow);
  if ('length' in portFields) return portFields;
  const allocation = {
    clusterIP: address,
    clusterIPs: [address],
    ipFamilies:
      isHeadlessWithoutSelector && ipFamilyPolicy !== 'SingleStack' ? ['IPv4', 'IPv6'] : ['IPv4'],
    ipFamilyPolicy,
    ...portFields,
  };
  return isSameJson({ ...spec, ...allocation }, spec)
    ? object
    : withField(object, 'spec', { ...spec, ...allocation });
}

function allocateNodePorts(
  spec: DefaultedServiceSpec,
  others: readonly DefaultedServiceSpec[],
  randomBelow: (bound: number) => number,
): Partial<DefaultedServiceSpec> | FieldErrors {
  const taken = new Set(
    others.flatMap((other) => [
      other.healthCheckNodePort,
      ...(other.ports ?? []).map(({ nodePort }) => nodePort),
    ]),
  );
  const allocatesPorts = spec.type !== 'ClusterIP' && spec.allocateLoadBalancerNodePorts !== false;
  const ports: Port[] = [];
  for (const [i, port] of (spec.ports ?? []).entries()) {
    // TCP and UDP on the same port share a node port.
    const findSharedNodePort = (allPorts: readonly Port[] = []) =>
      allPorts.find((other) => other.port === port.port && other.nodePort)?.nodePort;
    const requested = port.nodePort ?? findSharedNodePort(ports) ?? findSharedNodePort(spec.ports);
    const detail =
      requested && requested !== findSharedNodePort(ports) && getNodePortError(requested, taken);
    if (detail) return [invalidValue(`spec.ports[${i}].nodePort`, requested, detail)];
    const nodePort = requested ?? (allocatesPorts ? pickFreePort(taken, randomBelow) : undefined);
    taken.add(nodePort);
    ports.push(nodePort ? replaceIfChanged(port, { nodePort }) : port);
  }
  return {
    ...(ports.length > 0 && { ports }),
    ...(needsHealthCheckNodePort(spec) && {
      healthCheckNodePort: spec.healthCheckNodePort ?? pickFreePort(taken, randomBelow),
    }),
  };
}

/** Returns null if the requested address is taken, and '' if the range is full. */
function allocateClusterIp(
  { clusterIP = '' }: DefaultedServiceSpec,
  taken: ReadonlySet<string | undefined>,
  randomBelow: (bound: number) => number,
  range: AddressRange,
): string | null {
  if (clusterIP === 'None') return clusterIP;
  if (clusterIP !== '') return taken.has(clusterIP) ? null : clusterIP;
  // The lowest addresses are reserved for static assignment until the others run out
  // (core/service/ipallocator).
  const low = range.size <= 32 ? 0 : Math.min(Math.max(16, range.size / 16), 256);
  const high = range.size - 2 - low;
  const first = randomBelow(high);
  for (let i = 0; i < high + low; i += 1) {
    const address = getAddressAtOffset(
      range,
      1 + (i < high ? low + ((first + i) % high) : i - high),
    );
    if (!taken.has(address)) return address;
  }
  return '';
}

function pickFreePort(
  taken: ReadonlySet<number | undefined>,
  randomBelow: (bound: number) => number,
): number {
  let port: number;
  do port = NODE_PORT_RANGE.first + randomBelow(NODE_PORT_RANGE.last - NODE_PORT_RANGE.first + 1);
  while (taken.has(port));
  return port;
}

function formatExternalIps({ spec, status }: Service): string {
  const externalIps = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type !== 'LoadBalancer') return externalIps.join(',') || NONE_CELL;
  const ingressAddresses = (status?.loadBalancer?.ingress ?? []).map(
    ({ ip, hostname }) => ip || hostname,
  );
  const balancerAddresses = ingressAddresses.filter((address) => address !== undefined).sort();
  return [...balancerAddresses, ...externalIps].join(',') || '<pending>';
}

/** For example `80/TCP,443:30443/TCP`. */
function formatPorts({ spec }: Service): string {
  const formatted = (spec.ports ?? []).map(({ port, nodePort = 0, protocol = 'TCP' }) =>
    nodePort > 0 ? `${port}:${nodePort}/${protocol}` : `${port}/${protocol}`,
  );
  return formatted.join(',') || NONE_CELL;
}
