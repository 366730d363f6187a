/** Validation and warnings of Services (pkg/apis/core/validation, pkg/api/service/warnings.go). */

import { ipToBits } from '../../../base/network/addressBits';
import { checkDnsLabel, checkDnsSubdomain, checkQualifiedName } from '../../../kube/api/nameRules';
import { hasChange, type Version } from '../../../kube/api/release';
import type { KubeObject, Service } from '../../../kube/api/types';
import {
  checkCidr,
  checkEndpointIp,
  checkIpAddress,
  getCidrWarnings,
  hasRepeatedFamily,
  validatePortNumOrName,
} from './addressRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import {
  validateIfSet,
  validateLabels,
  validateOptional,
  validateRequired,
  validateWith,
} from './metadataRules';

/** A Service spec including the fields that the server fills in. */
export type DefaultedServiceSpec = Service['spec'] & {
  readonly clusterIPs?: readonly string[];
  readonly sessionAffinity?: string;
  readonly sessionAffinityConfig?: { readonly clientIP?: { readonly timeoutSeconds?: number } };
  readonly externalTrafficPolicy?: string;
  readonly internalTrafficPolicy?: string;
  readonly trafficDistribution?: string;
  readonly healthCheckNodePort?: number;
  readonly allocateLoadBalancerNodePorts?: boolean;
  readonly loadBalancerIP?: string;
  readonly loadBalancerSourceRanges?: readonly string[];
  readonly ipFamilies?: readonly string[];
  readonly ipFamilyPolicy?: string;
};
export type ServicePort = NonNullable<DefaultedServiceSpec['ports']>[number];

export function getServiceSpec(object: KubeObject): DefaultedServiceSpec {
  return (object as Service).spec; // defaulting guarantees a spec
}

export function isExternallyAccessible({ type, externalIPs }: DefaultedServiceSpec): boolean {
  return type === 'NodePort' || type === 'LoadBalancer' || (type === 'ClusterIP' && !!externalIPs);
}

/**
 * With the Local policy, the load balancer probes a dedicated port on each node to see whether it
 * has pods.
 */
export function needsHealthCheckNodePort({
  type,
  externalTrafficPolicy,
}: DefaultedServiceSpec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
}

export function validateService(object: KubeObject, before: KubeObject | null): FieldErrors {
  const spec = getServiceSpec(object);
  const { annotations = {} } = object.metadata;
  const [mode, hints] = [annotations[TOPOLOGY_MODE], annotations[TOPOLOGY_HINTS]];
  return [
    ...(before ? validateServiceUpdate(spec, getServiceSpec(before)) : NO_ERRORS),
    ...errorsIf(
      mode !== undefined && mode !== (hints ?? mode),
      invalidValue(
        `metadata.annotations[${TOPOLOGY_MODE}]`,
        mode,
        `must match annotations[${TOPOLOGY_HINTS}] when both are specified`,
      ),
    ),
    ...validateServiceSpec(spec),
    ...validateSourceRanges(spec, annotations[SOURCE_RANGES]),
    ...validateTrafficFields(spec),
  ];
}

/** For a Service that a write to its status creates, which skips allocation. */
export function validateUnallocatedService(object: KubeObject): FieldErrors {
  const spec = getServiceSpec(object);
  return [
    ...errorsIf(spec.clusterIP && !spec.clusterIPs, required('spec.clusterIPs')),
    ...validateService(object, null),
  ];
}

const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode';
const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints';
const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const SERVICE_TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const ONLY_FOR_BALANCERS = "may only be used when `type` is 'LoadBalancer'";

function validateServiceUpdate(spec: DefaultedServiceSpec, old: DefaultedServiceSpec): FieldErrors {
  const validateFirst = (name: 'clusterIPs' | 'ipFamilies') =>
    errorsIf(
      old[name] && spec[name]?.[0] !== old[name][0],
      invalidValue(`spec.${name}[0]`, spec[name], 'may not change once set'),
    );
  const hasAddresses = spec.type !== 'ExternalName' && old.type !== 'ExternalName';
  return [
    ...errorsIf(hasAddresses, ...validateFirst('clusterIPs')),
    ...errorsIf(
      hasAddresses && spec.clusterIP !== 'None' && old.clusterIP !== 'None',
      ...validateFirst('ipFamilies'),
    ),
    // The class cannot change, or two controllers would each claim the load balancer.
    ...errorsIf(
      spec.type === 'LoadBalancer' &&
        old.type === spec.type &&
        old.loadBalancerClass !== spec.loadBalancerClass,
      invalidValue('spec.loadBalancerClass', spec.loadBalancerClass, 'may not change once set'),
    ),
    ...validateLoadBalancerClass(spec),
    ...errorsIf(
      needsHealthCheckNodePort(spec) &&
        needsHealthCheckNodePort(old) &&
        spec.healthCheckNodePort !== old.healthCheckNodePort,
      forbiddenField('spec.healthCheckNodePort', 'field is immutable'),
    ),
  ];
}

function validateLoadBalancerClass(spec: DefaultedServiceSpec): FieldErrors {
  return spec.type === 'LoadBalancer'
    ? validateIfSet('spec.loadBalancerClass', spec.loadBalancerClass, checkQualifiedName)
    : forbidFields(spec, 'spec', 'loadBalancerClass', ONLY_FOR_BALANCERS);
}

function validateServiceSpec(spec: DefaultedServiceSpec): FieldErrors {
  const { type, ports = [], clusterIP, externalName = '' } = spec;
  const isExternalName = type === 'ExternalName';
  const timeout =
    spec.sessionAffinity === 'ClientIP'
      ? (spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 1)
      : 1;
  const isDuplicate = (i: number, key: 'port' | 'nodePort') =>
    ports.findIndex(
      (other) => other[key] === ports[i]?.[key] && other.protocol === ports[i]?.protocol,
    ) < i;
  return [
    ...errorsIf(
      ports.length === 0 && clusterIP !== 'None' && !isExternalName,
      required('spec.ports'),
    ),
    ...errorsIf(
      clusterIP === 'None' && (type === 'NodePort' || type === 'LoadBalancer'),
      invalidValue(
        'spec.clusterIPs[0]',
        clusterIP,
        `may not be set to 'None' for ${type} services`,
      ),
    ),
    ...errorsIf(
      isExternalName,
      ...forbidFields(
        spec,
        'spec',
        'clusterIPs ipFamilies ipFamilyPolicy',
        'may not be set for ExternalName services',
      ),
      ...validateRequired('spec.externalName', externalName.replace(/\.$/, ''), checkDnsSubdomain),
    ),
    ...validateEach(ports, 'spec.ports', (port, at, i) =>
      validateServicePort(port, at, ports.slice(0, i), ports.length > 1),
    ),
    ...validateLabels('spec.selector', spec.selector),
    ...validateEnum('spec.sessionAffinity', spec.sessionAffinity, ['ClientIP', 'None']),
    ...errorsIf(
      timeout <= 0 || timeout > 86_400,
      invalidValue(
        'spec.sessionAffinityConfig.clientIP.timeoutSeconds',
        timeout,
        'must be greater than 0 and less than 86400',
      ),
    ),
    ...validateEach(spec.externalIPs, 'spec.externalIPs', (address, at) =>
      validateWith(at, address, ipToBits(address) ? checkEndpointIp : checkIpAddress),
    ),
    ...validateEnum('spec.type', type, SERVICE_TYPES),
    ...validateEach(type === 'ClusterIP' ? ports : [], 'spec.ports', (port, at) =>
      forbidFields(port, at, 'nodePort', "may not be used when `type` is 'ClusterIP'"),
    ),
    ...validateEach(ports, 'spec.ports', ({ nodePort }, at, i) =>
      errorsIf(nodePort && isDuplicate(i, 'nodePort'), duplicate(`${at}.nodePort`, nodePort)),
    ),
    ...validateEach(ports, 'spec.ports', ({ port, protocol }, at, i) =>
      errorsIf(
        isDuplicate(i, 'port'),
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
  ];
}

function validateServicePort(
  port: ServicePort,
  field: string,
  earlier: readonly ServicePort[],
  needsName: boolean,
): FieldErrors {
  const { name, appProtocol } = port as ServicePort & { readonly appProtocol?: string };
  return [
    ...(needsName ? validateRequired : validateOptional)(`${field}.name`, name, checkDnsLabel),
    ...errorsIf(
      name && earlier.some((other) => other.name === name),
      duplicate(`${field}.name`, name),
    ),
    ...validatePortNumOrName(port.port, `${field}.port`),
    ...validateEnum(`${field}.protocol`, port.protocol, ['SCTP', 'TCP', 'UDP']),
    ...validatePortNumOrName(port.targetPort, `${field}.targetPort`),
    ...validateIfSet(`${field}.appProtocol`, appProtocol, checkQualifiedName),
  ];
}

/** Runs before addresses are allocated (ValidateServiceClusterIPsRelatedFields). */
export function validateClusterIps(spec: DefaultedServiceSpec): FieldErrors {
  const { clusterIP, clusterIPs = [], ipFamilies = [] } = spec;
  const reject = (condition: unknown, detail: string) =>
    errorsIf(condition, invalidValue('spec.clusterIPs', clusterIPs, detail));
  const isHeadless = clusterIPs[0] === 'None';
  const addressErrors = [
    ...reject(isHeadless && clusterIPs.length > 1, "'None' must be the first and only value"),
    ...validateEach(clusterIPs, 'spec.clusterIPs', (address, at, i) =>
      isHeadless && i === 0 ? NO_ERRORS : validateWith(at, address, checkIpAddress),
    ),
  ];
  return [
    ...reject(
      clusterIPs[0] !== clusterIP,
      clusterIP
        ? 'first value must match `clusterIP`'
        : 'must be empty when `clusterIP` is not specified',
    ),
    ...validateEach(ipFamilies, 'spec.ipFamilies', (family, at, i) => [
      ...validateEnum(at, family, ['IPv4', 'IPv6']),
      ...errorsIf(ipFamilies.indexOf(family) < i, duplicate(at, family)),
    ]),
    ...validateEnum('spec.ipFamilyPolicy', spec.ipFamilyPolicy, [
      'PreferDualStack',
      'RequireDualStack',
      'SingleStack',
    ]),
    ...addressErrors,
    ...reject(clusterIPs.length > 2, 'may only hold up to 2 values'),
    ...errorsIf(
      addressErrors.length === 0 && !isHeadless,
      ...reject(
        hasRepeatedFamily(clusterIPs),
        'may specify no more than one IP for each IP family',
      ),
      ...validateEach(clusterIPs, 'spec.clusterIPs', (address, at, i) =>
        errorsIf(
          ipFamilies[i] === (address.includes(':') ? 'IPv4' : 'IPv6'),
          invalidValue(
            at,
            address,
            `expected an ${ipFamilies[i]} value as indicated by \`ipFamilies[${i}]\``,
          ),
        ),
      ),
    ),
  ];
}

function validateSourceRanges(
  { type, loadBalancerSourceRanges: ranges }: DefaultedServiceSpec,
  annotation: string | undefined,
): FieldErrors {
  if (ranges === undefined && annotation === undefined) return NO_ERRORS;
  // Upstream capitalizes this field name.
  const field = ranges ? 'spec.LoadBalancerSourceRanges' : `metadata.annotations[${SOURCE_RANGES}]`;
  return [
    ...errorsIf(type !== 'LoadBalancer', forbiddenField(field, ONLY_FOR_BALANCERS)),
    ...validateEach(
      ranges ?? (annotation?.trim() ? annotation.split(',') : []),
      field,
      (range, at) => validateWith(ranges ? at : field, range.trim(), checkCidr),
    ),
  ];
}

function validateTrafficFields(spec: DefaultedServiceSpec): FieldErrors {
  const { externalTrafficPolicy: policy, healthCheckNodePort: port } = spec;
  const [policyField, portField] = ['spec.externalTrafficPolicy', 'spec.healthCheckNodePort'];
  return [
    ...errorsIf(
      spec.type !== 'LoadBalancer',
      ...forbidFields(spec, 'spec', 'allocateLoadBalancerNodePorts', ONLY_FOR_BALANCERS),
    ),
    ...validateLoadBalancerClass(spec),
    ...(isExternallyAccessible(spec)
      ? validateEnum(policyField, policy, ['Cluster', 'Local'])
      : errorsIf(
          policy,
          invalidValue(policyField, policy, 'may only be set for externally-accessible services'),
        )),
    ...(needsHealthCheckNodePort(spec)
      ? port === undefined
        ? [required(portField)]
        : validatePortNumOrName(port, portField)
      : errorsIf(
          port,
          invalidValue(
            portField,
            port,
            "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
          ),
        )),
    ...validateEnum('spec.internalTrafficPolicy', spec.internalTrafficPolicy, ['Cluster', 'Local']),
    ...validateEnum('spec.trafficDistribution', spec.trafficDistribution, [
      'PreferClose',
      'PreferSameZone',
      'PreferSameNode',
    ]),
  ];
}

export function getServiceWarnings(object: KubeObject, release: Version): string[] {
  const spec = getServiceSpec(object);
  const [isHeadless, isExternalName] = [spec.clusterIP === 'None', spec.type === 'ExternalName'];
  return [
    object.metadata.annotations?.[TOPOLOGY_HINTS] !== undefined &&
      `annotation ${TOPOLOGY_HINTS} is deprecated, please use ${TOPOLOGY_MODE} instead`,
    isHeadless && spec.loadBalancerIP && 'spec.loadBalancerIP is ignored for headless services',
    isHeadless && spec.externalIPs && 'spec.externalIPs is ignored for headless services',
    isHeadless &&
      spec.sessionAffinity === 'ClientIP' &&
      'spec.SessionAffinity is ignored for headless services',
    hasChange(release, 'externalIpsWarning') &&
      spec.externalIPs &&
      'spec.externalIPs is deprecated and may no longer be implemented in some clusters',
    ...(spec.loadBalancerSourceRanges ?? []).flatMap((range, i) =>
      getCidrWarnings(`spec.loadBalancerSourceRanges[${i}]`, range.trim()),
    ),
    isExternalName &&
      spec.externalIPs &&
      'spec.externalIPs is ignored when spec.type is "ExternalName"',
    !isExternalName &&
      spec.externalName &&
      'spec.externalName is ignored when spec.type is not "ExternalName"',
    hasChange(release, 'preferCloseWarning') &&
      spec.trafficDistribution === 'PreferClose' &&
      'spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"',
  ].filter((warning) => typeof warning === 'string');
}
