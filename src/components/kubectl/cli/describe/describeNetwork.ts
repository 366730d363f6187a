import { pathOf } from '../../../../kube/api';
import {
  type Endpoint,
  type EndpointPort,
  type EndpointSlice,
  type Endpoints,
  SERVICE_NAME,
} from '../../../../kube/endpoints';
import type { Service } from '../../../../kube/types';
import { firstOf, labelsText, NONE, selectorText } from '../../../apiserver/kinds/columns';
import type { Ingress, IngressClass, Policy } from '../../../apiserver/kinds/networkKinds';
import type { Heard } from '../../types';
import type { Program } from '../program';
import {
  annotationLines,
  core,
  type Describer,
  field,
  ifSet,
  indented,
  itemsIn,
  type Lines,
  labelled,
  lookUp,
  lookUpAll,
  named,
  pairsOf,
  section,
  sectionIfAny,
  stacked,
  table,
  UNSET,
} from './describeLayout';
import { referenceLines } from './describeStorage';

/** Services, what stands behind them, and the ways to them. */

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

function slicesOf(namespace: string | undefined, service: string): Program<Heard> {
  return lookUpAll({ apiVersion: 'discovery.k8s.io/v1', resource: 'endpointslices' }, namespace, {
    labelSelector: `${SERVICE_NAME}=${service}`,
  });
}

/** The ready ones behind a port of a Service. With slices but nobody in them it is empty, not `<none>`. */
function backendsText(slices: readonly EndpointSlice[], portName = ''): string {
  const all = slices.flatMap(({ ports, endpoints }) => {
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
  return slices.length === 0 ? NONE : firstOf(all);
}

function* serviceLines({ metadata, spec, status }: FullService): Program<Lines> {
  const slices = itemsIn<EndpointSlice>(yield* slicesOf(metadata.namespace, metadata.name));
  const balancers = status?.loadBalancer?.ingress?.map(
    ({ ip, ipMode, hostname }: { ip?: string; ipMode?: string; hostname?: string }) =>
      ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname,
  );
  return [
    named(metadata),
    labelled(metadata),
    field('Selector', labelsText(spec.selector)),
    field('Type', spec.type),
    ifSet('IP Family Policy', spec.ipFamilyPolicy),
    field('IP Families', spec.ipFamilies?.join(',') || NONE),
    field('IP', spec.clusterIP),
    field('IPs', spec.clusterIPs?.join(',') || NONE),
    ifSet('External IPs', spec.externalIPs?.join(',')),
    ifSet('Desired LoadBalancer IP', spec.loadBalancerIP),
    ifSet('External Name', spec.externalName),
    ifSet('LoadBalancer Ingress', balancers?.join(', ')),
    spec.ports?.map(({ name, port, protocol, targetPort, nodePort }) => [
      field('Port', `${name || UNSET}\t${port}/${protocol}`),
      field('TargetPort', `${targetPort}/${protocol}`),
      ifSet('NodePort', nodePort ? `${name || UNSET}\t${nodePort}/${protocol}` : ''),
      field('Endpoints', backendsText(slices, name)),
    ]),
    field('Session Affinity', spec.sessionAffinity),
    ifSet('External Traffic Policy', spec.externalTrafficPolicy),
    ifSet('Internal Traffic Policy', spec.internalTrafficPolicy),
    ifSet('HealthCheck NodePort', spec.healthCheckNodePort),
    ifSet('LoadBalancer Source Ranges', spec.loadBalancerSourceRanges?.join(',')),
    ifSet('Traffic Distribution', spec.trafficDistribution),
  ];
}

function portTable(ports: readonly EndpointPort[] | null | undefined): Lines {
  const rows = (ports ?? []).map((one) => [one.name || UNSET, one.port ?? UNSET, one.protocol]);
  return rows.length > 0 && table('Name\tPort\tProtocol', rows);
}

function endpointsLines({ metadata, subsets }: Endpoints): Lines[] {
  const listed = (all: readonly { ip: string }[] = []) => all.map(({ ip }) => ip).join(',') || NONE;
  return [
    named(metadata),
    labelled(metadata),
    'Subsets:',
    subsets?.map(({ addresses, notReadyAddresses, ports }) => [
      indented([
        field('Addresses', listed(addresses)),
        field('NotReadyAddresses', listed(notReadyAddresses)),
        sectionIfAny('Ports', portTable(ports)),
      ]),
      '',
    ]),
  ];
}

function sliceLines({ metadata, addressType, ports, endpoints }: EndpointSlice): Lines[] {
  const member = (one: Endpoint & { readonly hostname?: string }) => [
    field('- Addresses', one.addresses.join(', ')),
    indented([
      section('Conditions', field('Ready', one.conditions?.ready ?? UNSET)),
      field('Hostname', one.hostname ?? UNSET),
      ifSet('TargetRef', one.targetRef && `${one.targetRef.kind}/${one.targetRef.name}`),
      field('NodeName', one.nodeName ?? UNSET),
      field('Zone', one.zone ?? UNSET),
    ]),
  ];
  return [
    named(metadata),
    labelled(metadata),
    field('AddressType', addressType),
    sectionIfAny('Ports', portTable(ports), ` ${UNSET}`),
    sectionIfAny('Endpoints', endpoints?.map(member), ` ${NONE}`),
  ];
}

function* routeText(
  namespace: string | undefined,
  { service, resource }: NonNullable<Ingress['spec']['defaultBackend']>,
): Program<string> {
  if (service === undefined)
    return `APIGroup: ${resource?.apiGroup ?? NONE}, Kind: ${resource?.kind}, Name: ${resource?.name}`;
  const { name, port: wanted } = service;
  const title = `${name}:${wanted?.number || wanted?.name}`;
  const slices = yield* slicesOf(namespace, name);
  const { error, body } =
    slices.error === '' ? yield* lookUp(pathOf(core('services'), { namespace, name })) : slices;
  if (error !== '') return `${title} (<error: ${error}>)`;
  const port = (body as Service).spec.ports?.findLast((one) =>
    wanted?.number ? one.port === wanted.number : one.name === wanted?.name,
  );
  return `${title} (${backendsText(itemsIn(slices), port?.name)})`;
}

function* ingressLines({ metadata, spec, status }: Ingress): Program<Lines> {
  const { namespace } = metadata;
  const otherwise = spec.defaultBackend
    ? yield* routeText(namespace, spec.defaultBackend)
    : '<default>';
  const rows: string[][] = [];
  for (const { host, http } of spec.rules ?? []) {
    if (http !== undefined) rows.push([host || '*', '']);
    for (const { path = '', backend } of http?.paths ?? [])
      rows.push(['  ', `${path} `, yield* routeText(namespace, backend)]);
  }
  const addresses = status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip || hostname);
  return [
    field('Name', metadata.name),
    stacked('Labels', pairsOf(metadata.labels)),
    field('Namespace', namespace),
    field('Address', [...new Set(addresses)].sort().join(',')),
    field('Ingress Class', spec.ingressClassName ?? NONE),
    field('Default backend', otherwise),
    sectionIfAny(
      'TLS',
      spec.tls?.map(
        ({ secretName, hosts = [] }) =>
          `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`,
      ),
    ),
    section(
      'Rules',
      table('Host\tPath\tBackends', rows.length > 0 ? rows : [['*', '*', otherwise]]),
    ),
    annotationLines(metadata.annotations),
  ];
}

function ingressClassLines({ metadata, spec }: IngressClass): Lines[] {
  return [
    named(metadata),
    labelled(metadata),
    field('Controller', spec.controller),
    referenceLines('Parameters', spec.parameters),
  ];
}

const WAYS = [
  { type: 'Ingress', way: 'ingress', peers: 'from', title: 'From', end: 'source' },
  { type: 'Egress', way: 'egress', peers: 'to', title: 'To', end: 'destination' },
] as const;

function trafficLines({ spec }: Policy, { type, way, peers, title, end }: (typeof WAYS)[number]) {
  if (!spec.policyTypes.includes(type)) return `Not affecting ${way} traffic`;
  const rules = (spec[way] ?? []).map(
    ({ ports = [], [peers]: others = [] }, i): Lines => [
      i > 0 && '----------',
      ports.length === 0 && 'To Port: <any> (traffic allowed to all ports)',
      ports.map(({ port = '<nil>', endPort, protocol }) =>
        endPort ? `To Port Range: ${port}-${endPort}/${protocol}` : `To Port: ${port}/${protocol}`,
      ),
      others.length === 0 && `${title}: <any> (traffic not restricted by ${end})`,
      others.map(({ namespaceSelector, podSelector, ipBlock }) =>
        section(
          title,
          namespaceSelector && `NamespaceSelector: ${selectorText(namespaceSelector)}`,
          podSelector && `PodSelector: ${selectorText(podSelector)}`,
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
    `Allowing ${way} traffic`,
    rules.length > 0 ? rules : `<none> (Selected pods are isolated for ${way} connectivity)`,
  );
}

function policyLines(policy: Policy): Lines[] {
  const { metadata, spec } = policy;
  const chosen = selectorText(spec.podSelector);
  const remark = ' (Allowing the specific traffic to all pods in this namespace)';
  return [
    named(metadata),
    field('Created on', metadata.creationTimestamp.replace('T', ' ').replace('Z', ' +0000 UTC')),
    labelled(metadata),
    section(
      'Spec',
      `PodSelector:     ${chosen}${chosen === NONE ? remark : ''}`,
      WAYS.map((way) => trafficLines(policy, way)),
      `Policy Types: ${spec.policyTypes.join(', ')}`,
    ),
  ];
}

export const NETWORK_DESCRIBERS: Readonly<Record<string, Describer>> = {
  Service: serviceLines,
  Endpoints: endpointsLines,
  EndpointSlice: sliceLines,
  Ingress: ingressLines,
  IngressClass: ingressClassLines,
  NetworkPolicy: policyLines,
};
