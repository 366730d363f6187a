/** The Service kind: defaults, updates and table columns. */

import { isSameJson } from '../../../base/kernel/json';
import { checkDns1035Label } from '../../../kube/api/nameRules';
import type { Service } from '../../../kube/api/types';
import { AGE_COLUMN, column, formatLabels, NAME_COLUMN, NONE_CELL, wideColumn } from './columns';
import { defineKind, withField } from './kind';
import { applyDeepDefaults, fillMissing, mapIfChanged, replaceIfChanged } from './podDefaults';
import { allocateAddressAndPorts, needsNodePorts } from './serviceAllocation';
import {
  type DefaultedServiceSpec,
  getServiceSpec,
  getServiceWarnings,
  isExternallyAccessible,
  needsHealthCheckNodePort,
  type ServicePort,
  validateService,
} from './serviceRules';

export const serviceKind = defineKind({
  apiVersion: 'v1',
  kind: 'Service',
  resource: 'services',
  isCreatedByUpdate: true,
  isNamespaced: true,
  prefix: '/registry/services/specs/',
  shortNames: ['svc'],
  fields: (object) => {
    const { clusterIP = '', type = '' } = (object as Service).spec;
    return { 'spec.clusterIP': clusterIP, 'spec.type': type };
  },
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
    const ports = mapIfChanged(spec.ports, (port: ServicePort) =>
      replaceIfChanged(fillMissing(port, { protocol: 'TCP' }), {
        targetPort: port.targetPort || port.port,
      }),
    );
    const sessionAffinityConfig =
      spec.sessionAffinity === 'ClientIP'
        ? applyDeepDefaults(spec.sessionAffinityConfig, { clientIP: { timeoutSeconds: 10_800 } })
        : spec.sessionAffinity === 'None'
          ? undefined
          : spec.sessionAffinityConfig;
    // An ExternalName Service never shows this policy, but an invalid one is still rejected.
    const policy = spec.internalTrafficPolicy;
    const isHidden = type === 'ExternalName' && (policy === 'Cluster' || policy === 'Local');
    return withField(
      object,
      'spec',
      replaceIfChanged(spec, {
        ports,
        sessionAffinityConfig,
        internalTrafficPolicy: isHidden ? undefined : policy,
      } as Partial<DefaultedServiceSpec>),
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
    const old = getServiceSpec(before);
    const spec = dropTypeDependentFields(getServiceSpec(object), old);
    const { status } = before as Service;
    const withOldStatus = withField(
      object,
      'status',
      spec.type === old.type ? status : { ...status, loadBalancer: {} },
    );
    if (spec.type === 'ExternalName' || old.type === 'ExternalName')
      return withField(withOldStatus, 'spec', spec);
    const clusterIP = spec.clusterIP || old.clusterIP;
    const isIpChanged =
      clusterIP !== old.clusterIP && isSameJson(spec.clusterIPs ?? old.clusterIPs, old.clusterIPs);
    const ports = mapIfChanged(spec.ports, (port: ServicePort) => {
      const { nodePort } = old.ports?.findLast(({ name }) => name === port.name) ?? {};
      const isFree = nodePort && !spec.ports?.some((other) => other.nodePort === nodePort);
      return !port.nodePort && isFree && needsNodePorts(spec) ? { ...port, nodePort } : port;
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
          : spec.healthCheckNodePort,
      } as Partial<DefaultedServiceSpec>),
    );
  },
  validate: validateService,
  getWarnings: (service, _, release) => getServiceWarnings(service, release),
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

/**
 * Drops the fields that only the previous type needed, unless the same update changes them
 * (core/service/strategy.go).
 */
function dropTypeDependentFields(
  spec: DefaultedServiceSpec,
  old: DefaultedServiceSpec,
): DefaultedServiceSpec {
  const { type, ports } = spec;
  if (
    type === old.type &&
    isExternallyAccessible(spec) === isExternallyAccessible(old) &&
    needsHealthCheckNodePort(spec) === needsHealthCheckNodePort(old)
  )
    return spec;
  const isInternal = type !== 'NodePort' && type !== 'LoadBalancer';
  const obsoleteFields = [
    ...(type === 'LoadBalancer' ? [] : ['allocateLoadBalancerNodePorts', 'loadBalancerClass']),
    ...(isExternallyAccessible(spec) ? [] : ['externalTrafficPolicy']),
    ...(needsHealthCheckNodePort(spec) ? [] : ['healthCheckNodePort']),
    ...(type === 'ExternalName'
      ? ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy']
      : []),
  ] as (keyof DefaultedServiceSpec)[];
  const rest = { ...spec };
  for (const name of obsoleteFields) if (isSameJson(spec[name], old[name])) delete rest[name];
  const hasOldNodePort = ({ nodePort }: ServicePort) =>
    !nodePort || old.ports?.some((oldPort) => oldPort.nodePort === nodePort);
  if (isInternal && ports?.every(hasOldNodePort))
    rest.ports = ports.map(({ nodePort: _, ...port }) => port);
  return rest;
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
