/**
 * Allocation of cluster IPs and node ports (pkg/registry/core/service/storage/alloc.go).
 *
 * Simplified: A Service's address is picked at random from those that this server does not know to
 * be taken.
 */

import { isSameJson } from '../../../base/kernel/json';
import type { KubeObject } from '../../../kube/api/types';
import type { PortRange } from '../../../kube/config/flags';
import { errorsIf, type FieldErrors, invalidValue, validateEach } from './fieldErrors';
import { type AddressRange, type Allocator, withField } from './kind';
import { replaceIfChanged } from './podDefaults';
import {
  type DefaultedServiceSpec,
  getServiceSpec,
  needsHealthCheckNodePort,
  type ServicePort,
  validateClusterIps,
} from './serviceRules';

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

function getNodePortError(
  port: number,
  taken: ReadonlySet<number | undefined>,
  { first, last }: PortRange,
): string {
  if (port < first || port > last)
    return `provided port is not in the valid range. The range of valid ports is ${first}-${last}`;
  return taken.has(port) ? 'provided port is already allocated' : '';
}

/** A string result is an internal error, such as a full range. */
export function allocateAddressAndPorts(
  object: KubeObject,
  allocator: Allocator,
): KubeObject | FieldErrors | string | Error {
  const sent = getServiceSpec(object);
  const spec = withClusterIps(sent);
  if (spec.type === 'ExternalName') return spec === sent ? object : withField(object, 'spec', spec);
  const families = resolveIpFamilies(spec, allocator.before && getServiceSpec(allocator.before));
  if ('length' in families) return families;
  const { others, randomBelow, range, isDryRun } = allocator;
  const otherSpecs = others
    .filter(({ metadata }) => metadata.uid !== object.metadata.uid)
    .map(getServiceSpec);
  const address =
    isDryRun && !spec.clusterIP
      ? getAddressAtOffset(range, 0)
      : allocateClusterIp(
          spec,
          new Set(otherSpecs.map(({ clusterIP }) => clusterIP)),
          randomBelow,
          range,
        );
  if (address === '') return 'failed to allocate a serviceIP: range is full';
  // An update allocates no address, so a Service keeps its own even if the range has changed.
  const isKept =
    allocator.before !== null && getServiceSpec(allocator.before).type !== 'ExternalName';
  if (!isKept && spec.clusterIP && (address === null || !isInServiceRange(range, address))) {
    const cidr = `${getAddressAtOffset(range, 0)}/${32 - (range.size - 1).toString(2).length}`;
    const rangeError = isDryRun
      ? `the provided IP (${spec.clusterIP}) is not in the valid range. The range of valid IPs is ${cidr}`
      : 'the provided network does not match the current range';
    const detail = `failed to allocate IP ${spec.clusterIP}: ${address === null ? 'provided IP is already allocated' : rangeError}`;
    return [invalidValue('spec.clusterIPs', [spec.clusterIP], detail)];
  }
  const portFields = allocateNodePorts(spec, otherSpecs, allocator);
  if (typeof portFields === 'string' || portFields instanceof Error || 'length' in portFields)
    return portFields;
  const clusterIP = address ?? spec.clusterIP;
  const allocated = { ...spec, clusterIP, clusterIPs: [clusterIP], ...families, ...portFields };
  return isSameJson(allocated, sent) ? object : withField(object, 'spec', allocated);
}

/** Clients that predate dual-stack set only `clusterIP` (normalizeClusterIPs). */
function withClusterIps(spec: DefaultedServiceSpec): DefaultedServiceSpec {
  return spec.clusterIP && !spec.clusterIPs ? { ...spec, clusterIPs: [spec.clusterIP] } : spec;
}

/** The cluster has only IPv4 addresses (initIPFamilies). */
function resolveIpFamilies(
  spec: DefaultedServiceSpec,
  old: DefaultedServiceSpec | null,
): Pick<DefaultedServiceSpec, 'ipFamilies' | 'ipFamilyPolicy'> | FieldErrors {
  const errors = validateClusterIps(spec);
  if (errors.length > 0) return errors;
  // A headless Service without a selector can have any IP family.
  const isFree = spec.clusterIP === 'None' && !spec.selector;
  const { ipFamilyPolicy = isFree ? 'RequireDualStack' : 'SingleStack', clusterIPs = [] } = spec;
  const isSingle = ipFamilyPolicy === 'SingleStack';
  const isDowngrade = isSingle && isSameJson(spec.ipFamilies, old?.ipFamilies);
  const requested = (isDowngrade ? spec.ipFamilies?.slice(0, 1) : spec.ipFamilies) ?? [];
  const rejectPolicy = (condition: unknown, detail: string) =>
    errorsIf(condition, invalidValue('spec.ipFamilyPolicy', ipFamilyPolicy, detail));
  const dualDetail = "must be 'RequireDualStack' or 'PreferDualStack' when multiple";
  const policyErrors = [
    ...rejectPolicy(
      !isSingle && requested.length === 1 && old?.ipFamilies?.length === 2,
      "must be 'SingleStack' to release the secondary IP family",
    ),
    ...rejectPolicy(isSingle && clusterIPs.length === 2, `${dualDetail} cluster IPs are specified`),
    ...rejectPolicy(isSingle && requested.length === 2, `${dualDetail} IP families are specified`),
    ...validateEach(clusterIPs, 'spec.clusterIPs', (address, at, i) =>
      errorsIf(
        address.includes(':') && i >= requested.length,
        invalidValue(at, clusterIPs, 'IPv6 is not configured on this cluster'),
      ),
    ),
  ];
  if (policyErrors.length > 0) return policyErrors;
  const [first = 'IPv4'] = requested;
  if (isFree)
    return {
      ipFamilies: isSingle ? [first] : [first, first === 'IPv4' ? 'IPv6' : 'IPv4'],
      ipFamilyPolicy,
    };
  const clusterErrors = [
    ...rejectPolicy(
      ipFamilyPolicy === 'RequireDualStack',
      'this cluster is not configured for dual-stack services',
    ),
    ...validateEach(requested, 'spec.ipFamilies', (family, at) =>
      errorsIf(family === 'IPv6', invalidValue(at, family, 'not configured on this cluster')),
    ),
  ];
  return clusterErrors.length > 0 ? clusterErrors : { ipFamilies: ['IPv4'], ipFamilyPolicy };
}

export function needsNodePorts({
  type,
  allocateLoadBalancerNodePorts,
}: DefaultedServiceSpec): boolean {
  return (
    type === 'NodePort' || (type === 'LoadBalancer' && allocateLoadBalancerNodePorts !== false)
  );
}

function allocateNodePorts(
  spec: DefaultedServiceSpec,
  others: readonly DefaultedServiceSpec[],
  { randomBelow, isDryRun, before, nodePorts }: Allocator,
): Partial<DefaultedServiceSpec> | FieldErrors | string | Error {
  if (spec.type !== 'NodePort' && spec.type !== 'LoadBalancer') return {};
  const taken = new Set(
    others.flatMap((other) => [
      other.healthCheckNodePort,
      ...(other.ports ?? []).map(({ nodePort }) => nodePort),
    ]),
  );
  // A dry run checks no range. It counts up from the highest port it has handed out, or else from
  // beyond the range (core/service/portallocator/operation.go).
  let lastDryPort = 0;
  const pickPort = () =>
    isDryRun
      ? (lastDryPort || nodePorts.last + 1) + 1
      : pickFreePort(taken, randomBelow, nodePorts);
  const checkPort = (port: number) =>
    isDryRun && !taken.has(port) ? '' : getNodePortError(port, taken, nodePorts);
  const old = before && getServiceSpec(before);
  const ports: ServicePort[] = [];
  for (const [i, port] of (spec.ports ?? []).entries()) {
    // TCP and UDP on the same port share a node port.
    const findSharedNodePort = (allPorts: readonly ServicePort[] = []) =>
      allPorts.find((other) => other.port === port.port && other.nodePort)?.nodePort;
    const requested =
      port.nodePort ??
      (needsNodePorts(spec) && !old
        ? (findSharedNodePort(ports) ?? findSharedNodePort(spec.ports))
        : undefined);
    const isOwn = old
      ? [...(old.ports ?? []), ...ports].some(({ nodePort }) => nodePort === requested)
      : requested === findSharedNodePort(ports);
    const detail = requested && !isOwn && checkPort(requested);
    if (detail) return [invalidValue(`spec.ports[${i}].nodePort`, requested, detail)];
    const nodePort = requested ?? (needsNodePorts(spec) ? pickPort() : undefined);
    const isRepeated = ports.some(
      (other) => other.nodePort === nodePort && other.protocol === port.protocol,
    );
    if (old && nodePort && isRepeated)
      return new Error(`duplicate nodePort: {${port.protocol} ${nodePort}}`);
    if (nodePort === 0 && requested === undefined)
      return 'failed to allocate a nodePort: range is full';
    taken.add(nodePort);
    if (nodePort && !(requested && isOwn)) lastDryPort = Math.max(lastDryPort, nodePort);
    ports.push(nodePort ? replaceIfChanged(port, { nodePort }) : port);
  }
  const portList = ports.length > 0 && { ports };
  if (!needsHealthCheckNodePort(spec)) return { ...portList };
  const { healthCheckNodePort: requested } = spec;
  const problem = requested && !(old && needsHealthCheckNodePort(old)) && checkPort(requested);
  return problem
    ? `failed to allocate requested HealthCheck NodePort ${requested}: ${problem}`
    : { ...portList, healthCheckNodePort: requested ?? pickPort() };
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

/** A 32nd of the range is the static band (portallocator, calculateRangeOffset). */
const countStaticPorts = (size: number) => (size < 16 ? 0 : Math.min(Math.max(16, size >> 5), 128));

/** The static band is used only once the other ports have run out. Returns 0 if none is free. */
function pickFreePort(
  taken: ReadonlySet<number | undefined>,
  randomBelow: (bound: number) => number,
  { first, last }: PortRange,
): number {
  const size = last - first + 1;
  const start = randomBelow(size);
  const free = Array.from({ length: size }, (_, i) => first + ((start + i) % size)).filter(
    (port) => !taken.has(port),
  );
  return free.find((port) => port >= first + countStaticPorts(size)) ?? free[0] ?? 0;
}
