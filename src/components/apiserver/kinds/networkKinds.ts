import type { KubeObject, LabelSelector, Service } from '../../../kube/types';
import { bitsOf, network, networkOf, portName } from './addressRules';
import {
  type Causes,
  each,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  overlong,
  required,
  unchanged,
  when,
} from './causes';
import { AGE, column, firstOf, NAME, NONE, selectorText } from './columns';
import { hasOtherSpec, typedKind } from './kind';
import {
  dnsLabel,
  domainPathCauses,
  judged,
  needed,
  optional,
  pathSegment,
  serviceName,
  subdomain,
  wildcardHost,
} from './metadataRules';
import { labelSelectorCauses } from './placementRules';
import { completed, filled } from './podDefaults';
import { portCauses } from './podRules';

/** Wishes for traffic, which no part of Kubernetes itself carries out (pkg/apis/networking). */

const NETWORKING = { apiVersion: 'networking.k8s.io/v1', renewed: hasOtherSpec };

export interface Ingress extends KubeObject, Pick<Service, 'status'> {
  readonly spec: {
    readonly ingressClassName?: string;
    readonly defaultBackend?: Backend;
    readonly tls?: readonly { readonly hosts?: readonly string[]; readonly secretName?: string }[];
    readonly rules?: readonly {
      readonly host?: string;
      readonly http?: { readonly paths: readonly Path[] };
    }[];
  };
}
interface Path {
  readonly path?: string;
  readonly pathType: string;
  readonly backend: Backend;
}
interface Backend {
  readonly service?: {
    readonly name: string;
    readonly port?: { readonly name?: string; readonly number?: number };
  };
  readonly resource?: Reference;
}
interface Reference {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
  readonly scope?: string;
  readonly namespace?: string;
}

const CLASS = 'kubernetes.io/ingress.class';

export const ingressKind = typedKind<Ingress>({
  ...NETWORKING,
  kind: 'Ingress',
  resource: 'ingresses',
  isNamespaced: true,
  shortNames: ['ing'],
  prefix: '/registry/ingress/',
  created: (ingress) => ({ ...ingress, status: { loadBalancer: {} } }),
  refused: (
    { metadata, spec: { ingressClassName: named, defaultBackend, tls, rules } },
    before,
  ) => {
    const noted = metadata.annotations?.[CLASS] ?? named;
    return [
      ...when(
        !rules && !defaultBackend,
        invalidValue('spec', null, 'either `defaultBackend` or `rules` must be specified'),
      ),
      ...(defaultBackend ? backendCauses(defaultBackend, 'spec.defaultBackend') : FINE),
      ...each(rules, 'spec.rules', ({ host = '', http }, at) => [
        ...when(
          bitsOf(host) !== '',
          invalidValue(`${at}.host`, host, 'must be a DNS name, not an IP address'),
        ),
        ...optional(`${at}.host`, host, wildcardHost),
        ...when(http?.paths.length === 0, required(`${at}.http.paths`)),
        ...each(http?.paths, `${at}.http.paths`, pathCauses),
      ]),
      ...each(tls, 'spec.tls', ({ hosts, secretName }, field) => [
        ...each(hosts, `${field}.hosts`, (host, at) => judged(at, host, wildcardHost)),
        ...optional(`${field}.secretName`, secretName, subdomain),
      ]),
      ...(named === undefined ? FINE : judged('spec.ingressClassName', named, subdomain)),
      ...when(
        before === null && named !== undefined && noted !== named,
        invalidValue(
          `annotations.${CLASS}`,
          noted,
          'must match `ingressClassName` when both are specified',
        ),
      ),
    ];
  },
  warned: ({ metadata, spec }, before) =>
    before === null &&
    metadata.annotations?.[CLASS] !== undefined &&
    spec.ingressClassName === undefined
      ? [`annotation "${CLASS}" is deprecated, please use 'spec.ingressClassName' instead`]
      : [],
  columns: [
    NAME,
    column<Ingress>('Class', ({ spec }) => spec.ingressClassName ?? NONE),
    column<Ingress>(
      'Hosts',
      ({ spec: { rules = [] } }) => firstOf(rules.flatMap(({ host }) => host || [])) || '*',
    ),
    column<Ingress>('Address', ({ status }) =>
      [
        ...new Set(
          status?.loadBalancer?.ingress?.flatMap(({ ip, hostname }) => ip || hostname || []),
        ),
      ]
        .sort()
        .join(','),
    ),
    column<Ingress>('Ports', ({ spec }) => (spec.tls ? '80, 443' : '80')),
    AGE,
  ],
});

function pathCauses({ path = '', pathType, backend }: Path, field: string): Causes {
  if (pathType === '') return [required(`${field}.pathType`, 'pathType must be specified')];
  const isPlain = pathType === 'Exact' || pathType === 'Prefix';
  const isJudged = isPlain || (pathType === 'ImplementationSpecific' && path !== '');
  const wrong = [
    ...(isJudged && !path.startsWith('/') ? ['must be an absolute path'] : []),
    ...['//', '/./', '/../', '%2f', '%2F']
      .filter((one) => isPlain && path.includes(one))
      .map((one) => `must not contain '${one}'`),
    ...['/..', '/.']
      .filter((one) => isPlain && path.endsWith(one))
      .map((one) => `cannot end with '${one}'`),
  ];
  return [
    ...wrong.map((why) => invalidValue(`${field}.path`, path, why)),
    ...oneOf(`${field}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']),
    ...backendCauses(backend, `${field}.backend`),
  ];
}

function backendCauses({ service, resource }: Backend, field: string): Causes {
  if (service && resource)
    return [invalidValue(field, '', 'cannot set both resource and service backends')];
  if (resource) return referenceCauses(resource, `${field}.resource`);
  if (!service) return [invalidValue(field, '', 'resource or service backend is required')];
  const { name, number } = service.port ?? {};
  return [
    ...needed(`${field}.service.name`, service.name, serviceName),
    ...when(!name && !number, required(field, 'port name or number is required')),
    ...(name && number
      ? [invalidValue(field, '', 'cannot set both port name & port number')]
      : [
          ...optional(`${field}.service.port.name`, name, portName),
          ...portCauses(number || undefined, `${field}.service.port.number`),
        ]),
  ];
}

function referenceCauses({ apiGroup, kind, name }: Reference, field: string): Causes {
  return [
    ...(apiGroup === undefined ? FINE : judged(`${field}.apiGroup`, apiGroup, subdomain)),
    ...needed(`${field}.kind`, kind, pathSegment),
    ...needed(`${field}.name`, name, pathSegment),
  ];
}

export interface IngressClass extends KubeObject {
  readonly spec: { readonly controller?: string; readonly parameters?: Reference };
}

export const ingressClassKind = typedKind<IngressClass>({
  ...NETWORKING,
  kind: 'IngressClass',
  resource: 'ingressclasses',
  isNamespaced: false,
  subresources: [],
  defaulted: (object) =>
    completed(object, {
      spec: { parameters: (given: object) => filled(given, { scope: 'Cluster' }) },
    }),
  refused: ({ spec: { controller = '', parameters } }, before) => [
    ...(before === null ? FINE : unchanged('spec.controller', controller, before.spec.controller)),
    ...when(controller.length > 250, overlong('spec.controller', 250)),
    ...domainPathCauses('spec.controller', controller),
    ...(parameters ? parameterCauses(parameters) : FINE),
  ],
  columns: [
    NAME,
    column<IngressClass>('Controller', ({ spec }) => spec.controller ?? ''),
    column<IngressClass>('Parameters', ({ spec: { parameters: to } }) =>
      to ? `${[to.kind, to.apiGroup].filter(Boolean).join('.')}/${to.name}` : NONE,
    ),
    AGE,
  ],
});

function parameterCauses(parameters: Reference): Causes {
  const { scope, namespace } = parameters;
  const [field, why] = ['spec.parameters.namespace', `\`parameters.scope\` is set to '${scope}'`];
  return [
    ...referenceCauses(parameters, 'spec.parameters'),
    ...oneOf('spec.parameters.scope', scope, ['Cluster', 'Namespace']),
    ...(scope === 'Namespace' ? needed(field, namespace, dnsLabel, why) : FINE),
    ...when(scope === 'Cluster' && namespace !== undefined, forbiddenField(field, why)),
  ];
}

export interface Policy extends KubeObject {
  readonly spec: {
    readonly podSelector: LabelSelector;
    readonly policyTypes: readonly string[];
    readonly ingress?: readonly Rule[];
    readonly egress?: readonly Rule[];
  };
}
interface Rule {
  readonly ports?: readonly {
    readonly protocol: string;
    readonly port?: number | string;
    readonly endPort?: number;
  }[];
  readonly from?: readonly Peer[];
  readonly to?: readonly Peer[];
}
interface Peer {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: { readonly cidr: string; readonly except?: readonly string[] };
}

const RULES = [{ ports: [{ protocol: 'TCP' }] }];
const WAYS = ['Ingress', 'Egress'];

export const networkPolicyKind = typedKind<Policy>({
  ...NETWORKING,
  kind: 'NetworkPolicy',
  resource: 'networkpolicies',
  isNamespaced: true,
  shortNames: ['netpol'],
  subresources: [],
  defaulted: (policy) =>
    completed(policy, {
      spec: (spec: Policy['spec']) =>
        completed(
          filled(spec, { podSelector: {}, policyTypes: spec.egress ? WAYS : ['Ingress'] }),
          { ingress: RULES, egress: RULES },
        ),
    }),
  refused: ({ spec: { podSelector, ingress, egress, policyTypes } }) => [
    ...labelSelectorCauses(podSelector, 'spec.podSelector'),
    ...each(ingress, 'spec.ingress', ruleCauses),
    ...each(egress, 'spec.egress', ruleCauses),
    ...(policyTypes.length > 2
      ? [invalidValue('spec.policyTypes', policyTypes, 'may not specify more than two policyTypes')]
      : each(policyTypes, 'spec.policyTypes', (type, at) => oneOf(at, type, WAYS))),
  ],
  columns: [
    NAME,
    column<Policy>('Pod-Selector', ({ spec }) => selectorText(spec.podSelector)),
    AGE,
  ],
});

function ruleCauses({ ports, from, to }: Rule, field: string): Causes {
  return [
    ...each(ports, `${field}.ports`, ({ protocol, port, endPort }, at) => [
      ...oneOf(`${at}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']),
      ...portCauses(port, `${at}.port`),
      ...(endPort === undefined ? FINE : rangeCauses(port, endPort, `${at}.endPort`)),
    ]),
    ...each(from, `${field}.from`, peerCauses),
    ...each(to, `${field}.to`, peerCauses),
  ];
}

function rangeCauses(port: number | string | undefined, end: number, field: string): Causes {
  if (typeof port !== 'number')
    return [
      invalidValue(
        field,
        end,
        `may not be specified when \`port\` is ${port === undefined ? 'not specified' : 'non-numeric'}`,
      ),
    ];
  return [
    ...when(end < port, invalidValue(field, port, 'must be greater than or equal to `port`')),
    ...portCauses(end, field),
  ];
}

function peerCauses(peer: Peer, field: string): Causes {
  const { podSelector, namespaceSelector, ipBlock } = peer;
  const given = Object.keys(peer).length;
  return [
    ...labelSelectorCauses(podSelector, `${field}.podSelector`),
    ...labelSelectorCauses(namespaceSelector, `${field}.namespaceSelector`),
    ...(ipBlock ? blockCauses(ipBlock, `${field}.ipBlock`) : FINE),
    ...when(given === 0, required(field, 'must specify a peer')),
    ...when(
      given > 1 && ipBlock !== undefined,
      forbiddenField(field, 'may not specify both ipBlock and another peer'),
    ),
  ];
}

function blockCauses({ cidr, except }: NonNullable<Peer['ipBlock']>, field: string): Causes {
  const whole = networkOf(cidr);
  if (whole === '') return needed(`${field}.cidr`, cidr, network);
  return each(except, `${field}.except`, (text, at) => {
    const part = networkOf(text);
    return part === ''
      ? judged(at, text, network)
      : when(
          part === whole || !part.startsWith(whole),
          invalidValue(at, text, 'must be a strict subset of `cidr`'),
        );
  });
}
