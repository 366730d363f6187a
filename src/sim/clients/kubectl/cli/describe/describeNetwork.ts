/** Describers for Services, their endpoints, Ingresses and NetworkPolicies. */

import {
  formatLabelSelector,
  formatLabels,
  joinTruncated,
  NONE_CELL,
} from '../../../../control-plane/apiserver/kinds/columns';
import type {
  Ingress,
  IngressClass,
  NetworkPolicy,
} from '../../../../control-plane/apiserver/kinds/networkKinds';
import { buildApiPath } from '../../../../kube/api/api';
import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  type Endpoints,
  SERVICE_NAME_LABEL,
} from '../../../../kube/api/endpoints';
import type { Condition, KubeObject, Service } from '../../../../kube/api/types';
import type { RequestResult } from '../../types';
import type { Program, Shell } from '../program';
import {
  coreResource,
  type Describer,
  describeAnnotations,
  describeLabelsAndAnnotations,
  describeName,
  fetchRelated,
  field,
  formatPairs,
  formatTimestamp,
  getListItems,
  indentLines,
  type Lines,
  listRelated,
  multilineField,
  optionalField,
  section,
  sectionIfAny,
  table,
  UNSET,
} from './describeLayout';
import { describeReference } from './describeStorage';

type FullService = Service & {
  readonly spec: {
    readonly ipFamilyPolicy?: string;
    readonly clusterIPs?: readonly string[];
    readonly sessionAffinity?: string;
    readonly internalTrafficPolicy?: string;
    readonly healthCheckNodePort?: number;
    readonly loadBalancerSourceRanges?: readonly string[];
  };
};

function listEndpointSlices(
  namespace: string | undefined,
  service: string,
): Program<RequestResult> {
  return listRelated({ apiVersion: 'discovery.k8s.io/v1', resource: 'endpointslices' }, namespace, {
    labelSelector: `${SERVICE_NAME_LABEL}=${service}`,
  });
}

/**
 * Formats the ready endpoints of a Service port. If slices exist but have no endpoints, the result
 * is empty rather than `<none>`.
 */
function formatBackends(slices: readonly EndpointSlice[], portName = ''): string {
  const backends = slices.flatMap(({ ports, endpoints }) => {
    const hosts = (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses }) => addresses[0] ?? '');
    if (!ports?.length) return hosts;
    return ports
      .filter(({ name = '' }) => name === portName)
      .flatMap(({ port }) =>
        hosts.map((host) => `${host.includes(':') ? `[${host}]` : host}:${port}`),
      );
  });
  return slices.length === 0 ? NONE_CELL : joinTruncated(backends);
}

function* describeService({ metadata, spec, status }: FullService, shell: Shell): Program<Lines> {
  const slices = getListItems<EndpointSlice>(
    yield* listEndpointSlices(metadata.namespace, metadata.name),
  );
  const balancers = status?.loadBalancer?.ingress?.map(
    ({ ip, ipMode, hostname }: { ip?: string; ipMode?: string; hostname?: string }) =>
      ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname,
  );
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('Selector', formatLabels(spec.selector)),
    field('Type', spec.type),
    optionalField('IP Family Policy', spec.ipFamilyPolicy),
    field('IP Families', spec.ipFamilies?.join(',') || NONE_CELL),
    field('IP', spec.clusterIP),
    field('IPs', spec.clusterIPs?.join(',') || NONE_CELL),
    optionalField('External IPs', spec.externalIPs?.join(',')),
    optionalField('Desired LoadBalancer IP', spec.loadBalancerIP),
    optionalField('External Name', spec.externalName),
    optionalField('LoadBalancer Ingress', balancers?.join(', ')),
    spec.ports?.map(({ name, port, protocol, targetPort, appProtocol, nodePort }) => [
      field('Port', `${name || UNSET}\t${port}/${protocol}`),
      field('TargetPort', `${targetPort}/${protocol}`),
      shell.hasChange('kubectlDescribeFields') && optionalField('AppProtocol', appProtocol),
      optionalField('NodePort', nodePort ? `${name || UNSET}\t${nodePort}/${protocol}` : ''),
      field('Endpoints', formatBackends(slices, name)),
    ]),
    field('Session Affinity', spec.sessionAffinity),
    optionalField('External Traffic Policy', spec.externalTrafficPolicy),
    optionalField('Internal Traffic Policy', spec.internalTrafficPolicy),
    optionalField('HealthCheck NodePort', spec.healthCheckNodePort),
    optionalField('LoadBalancer Source Ranges', spec.loadBalancerSourceRanges?.join(',')),
    optionalField('Traffic Distribution', spec.trafficDistribution),
  ];
}

function describePorts(ports: readonly EndpointPort[] | null | undefined): Lines {
  const rows = (ports ?? []).map((port) => [port.name || UNSET, port.port ?? UNSET, port.protocol]);
  return rows.length > 0 && table('Name\tPort\tProtocol', rows);
}

function describeEndpoints({ metadata, subsets }: Endpoints): Lines[] {
  const formatAddresses = (all: readonly { ip: string }[] = []) =>
    all.map(({ ip }) => ip).join(',') || NONE_CELL;
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    'Subsets:',
    subsets?.map(({ addresses, notReadyAddresses, ports }) => [
      indentLines([
        field('Addresses', formatAddresses(addresses)),
        field('NotReadyAddresses', formatAddresses(notReadyAddresses)),
        sectionIfAny('Ports', describePorts(ports)),
      ]),
      '',
    ]),
  ];
}

function describeEndpointSlice({
  metadata,
  addressType,
  ports,
  endpoints,
}: EndpointSlice): Lines[] {
  const describeEndpoint = (endpoint: Endpoint & { readonly hostname?: string }) => [
    field('- Addresses', endpoint.addresses.join(', ')),
    indentLines([
      section('Conditions', field('Ready', endpoint.conditions?.ready ?? UNSET)),
      field('Hostname', endpoint.hostname ?? UNSET),
      optionalField(
        'TargetRef',
        endpoint.targetRef && `${endpoint.targetRef.kind ?? ''}/${endpoint.targetRef.name ?? ''}`,
      ),
      field('NodeName', endpoint.nodeName ?? UNSET),
      field('Zone', endpoint.zone ?? UNSET),
    ]),
  ];
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('AddressType', addressType),
    sectionIfAny('Ports', describePorts(ports), ` ${UNSET}`),
    sectionIfAny('Endpoints', endpoints?.map(describeEndpoint), ` ${NONE_CELL}`),
  ];
}

function* formatIngressBackend(
  namespace: string | undefined,
  { service, resource }: NonNullable<Ingress['spec']['defaultBackend']>,
): Program<string> {
  if (service === undefined)
    return `APIGroup: ${resource?.apiGroup ?? NONE_CELL}, Kind: ${resource?.kind}, Name: ${resource?.name}`;
  const { name, port: backendPort } = service;
  const title = `${name}:${backendPort?.number || backendPort?.name}`;
  const slices = yield* listEndpointSlices(namespace, name);
  const { error, body } =
    slices.error === ''
      ? yield* fetchRelated(buildApiPath(coreResource('services'), { namespace, name }))
      : slices;
  if (error !== '') return `${title} (<error: ${error}>)`;
  const port = (body as Service).spec.ports?.findLast((servicePort) =>
    backendPort?.number
      ? servicePort.port === backendPort.number
      : servicePort.name === backendPort?.name,
  );
  return `${title} (${formatBackends(getListItems(slices), port?.name)})`;
}

function* describeIngress({ metadata, spec, status }: Ingress): Program<Lines> {
  const { namespace } = metadata;
  const defaultBackend = spec.defaultBackend
    ? yield* formatIngressBackend(namespace, spec.defaultBackend)
    : '<default>';
  const rows: string[][] = [];
  for (const { host, http } of spec.rules ?? []) {
    if (http !== undefined) rows.push([host || '*', '']);
    for (const { path = '', backend } of http?.paths ?? [])
      rows.push(['  ', `${path} `, yield* formatIngressBackend(namespace, backend)]);
  }
  const addresses = status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip || hostname);
  return [
    field('Name', metadata.name),
    multilineField('Labels', formatPairs(metadata.labels)),
    field('Namespace', namespace),
    field('Address', [...new Set(addresses)].sort().join(',')),
    field('Ingress Class', spec.ingressClassName ?? NONE_CELL),
    field('Default backend', defaultBackend),
    sectionIfAny(
      'TLS',
      spec.tls?.map(
        ({ secretName, hosts = [] }) =>
          `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`,
      ),
    ),
    section(
      'Rules',
      table('Host\tPath\tBackends', rows.length > 0 ? rows : [['*', '*', defaultBackend]]),
    ),
    describeAnnotations(metadata.annotations),
  ];
}

function describeIngressClass({ metadata, spec }: IngressClass): Lines[] {
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('Controller', spec.controller),
    describeReference('Parameters', spec.parameters),
  ];
}

const TRAFFIC_DIRECTIONS = [
  { type: 'Ingress', direction: 'ingress', peers: 'from', title: 'From', end: 'source' },
  { type: 'Egress', direction: 'egress', peers: 'to', title: 'To', end: 'destination' },
] as const;

function describeTrafficRules(
  { spec }: NetworkPolicy,
  { type, direction, peers, title, end }: (typeof TRAFFIC_DIRECTIONS)[number],
) {
  if (!spec.policyTypes.includes(type)) return `Not affecting ${direction} traffic`;
  const rules = (spec[direction] ?? []).map(
    ({ ports = [], [peers]: peerList = [] }, i): Lines => [
      i > 0 && '----------',
      ports.length === 0 && 'To Port: <any> (traffic allowed to all ports)',
      ports.map(({ port = '<nil>', endPort, protocol }) =>
        endPort ? `To Port Range: ${port}-${endPort}/${protocol}` : `To Port: ${port}/${protocol}`,
      ),
      peerList.length === 0 && `${title}: <any> (traffic not restricted by ${end})`,
      peerList.map(({ namespaceSelector, podSelector, ipBlock }) =>
        section(
          title,
          namespaceSelector && `NamespaceSelector: ${formatLabelSelector(namespaceSelector)}`,
          podSelector && `PodSelector: ${formatLabelSelector(podSelector)}`,
          ipBlock &&
            section(
              'IPBlock',
              `CIDR: ${ipBlock.cidr}`,
              `Except: ${ipBlock.except?.join(', ') ?? ''}`,
            ),
        ),
      ),
    ],
  );
  return section(
    `Allowing ${direction} traffic`,
    rules.length > 0 ? rules : `<none> (Selected pods are isolated for ${direction} connectivity)`,
  );
}

function describeNetworkPolicy(policy: NetworkPolicy): Lines[] {
  const { metadata, spec } = policy;
  const podSelector = formatLabelSelector(spec.podSelector);
  const allPodsNote = ' (Allowing the specific traffic to all pods in this namespace)';
  return [
    describeName(metadata),
    field('Created on', metadata.creationTimestamp.replace('T', ' ').replace('Z', ' +0000 UTC')),
    describeLabelsAndAnnotations(metadata),
    section(
      'Spec',
      `PodSelector:     ${podSelector}${podSelector === NONE_CELL ? allPodsNote : ''}`,
      TRAFFIC_DIRECTIONS.map((direction) => describeTrafficRules(policy, direction)),
      `Policy Types: ${spec.policyTypes.join(', ')}`,
    ),
  ];
}

interface IpAddress extends KubeObject {
  readonly spec: {
    readonly parentRef?: Partial<Record<'group' | 'resource' | 'namespace' | 'name', string>>;
  };
}

function describeIpAddress({ metadata, spec: { parentRef } }: IpAddress): Lines[] {
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    parentRef &&
      section(
        'Parent Reference',
        field('Group', parentRef.group),
        field('Resource', parentRef.resource),
        field('Namespace', parentRef.namespace),
        field('Name', parentRef.name),
      ),
  ];
}

interface ServiceCidr extends KubeObject {
  readonly spec: { readonly cidrs: readonly string[] };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

function describeServiceCidr({ metadata, spec, status }: ServiceCidr): Lines[] {
  const rows = (status?.conditions ?? []).map((condition) => [
    ...[condition.type, condition.status, formatTimestamp(condition.lastTransitionTime)],
    ...[condition.reason, condition.message],
  ]);
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('CIDRs', spec.cidrs.join(', ')),
    rows.length > 0 && [
      'Status:',
      section('Conditions', table('Type\tStatus\tLastTransitionTime\tReason\tMessage', rows)),
    ],
  ];
}

export const NETWORK_DESCRIBERS: Readonly<Record<string, Describer>> = {
  Service: describeService,
  Endpoints: describeEndpoints,
  EndpointSlice: describeEndpointSlice,
  Ingress: describeIngress,
  IngressClass: describeIngressClass,
  NetworkPolicy: describeNetworkPolicy,
  IPAddress: describeIpAddress,
  ServiceCIDR: describeServiceCidr,
};
