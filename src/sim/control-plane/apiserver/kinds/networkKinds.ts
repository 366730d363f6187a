/**
 * Ingress, IngressClass and NetworkPolicy are validated and stored, but no built-in controller acts
 * on them (pkg/apis/networking).
 */

import { cidrToPrefix, ipToBits } from '../../../base/network/addressBits';
import {
  checkDns1035Label,
  checkDnsLabel,
  checkDnsSubdomain,
  checkPathSegment,
} from '../../../kube/api/nameRules';
import type { KubeObject, LabelSelector, Service } from '../../../kube/api/types';
import { checkCidr, checkPortName, validatePortNumOrName } from './addressRules';
import {
  AGE_COLUMN,
  column,
  formatLabelSelector,
  joinTruncated,
  markDefault,
  NAME_COLUMN,
  NONE_CELL,
} from './columns';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  validateEach,
  validateEnum,
  validateImmutable,
} from './fieldErrors';
import { getCollection } from './goValues';
import { defineTypedKind, hasSpecChanged } from './kind';
import {
  checkWildcardHost,
  validateDomainPrefixedPath,
  validateIfSet,
  validateOptional,
  validateRequired,
  validateWith,
} from './metadataRules';
import { validateLabelSelector } from './placementRules';
import { applyDeepDefaults, fillMissing } from './podDefaults';

const COMMON_KIND_FIELDS = { apiVersion: 'networking.k8s.io/v1', bumpsGeneration: hasSpecChanged };

export interface Ingress extends KubeObject, Pick<Service, 'status'> {
  readonly spec: {
    readonly ingressClassName?: string;
    readonly defaultBackend?: Backend;
    readonly tls?: readonly { readonly hosts?: readonly string[]; readonly secretName?: string }[];
    readonly rules?: readonly {
      readonly host?: string;
      readonly http?: { readonly paths: readonly IngressPath[] };
    }[];
  };
}
interface IngressPath {
  readonly path?: string;
  readonly pathType?: string;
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

const INGRESS_CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

export const ingressKind = defineTypedKind<Ingress>({
  ...COMMON_KIND_FIELDS,
  kind: 'Ingress',
  resource: 'ingresses',
  isNamespaced: true,
  shortNames: ['ing'],
  prefix: '/registry/ingress/',
  prepareForCreate: (ingress) => ({ ...ingress, status: { loadBalancer: {} } }),
  validate: ({ metadata, spec }, before) => {
    const { ingressClassName: className, defaultBackend, tls, rules } = spec;
    const annotatedClass = metadata.annotations?.[INGRESS_CLASS_ANNOTATION] ?? className;
    return [
      ...errorsIf(
        !rules && !defaultBackend,
        invalidValue(
          'spec',
          getCollection(spec, 'rules'),
          'either `defaultBackend` or `rules` must be specified',
        ),
      ),
      ...(defaultBackend ? validateBackend(defaultBackend, 'spec.defaultBackend') : NO_ERRORS),
      ...validateEach(rules, 'spec.rules', ({ host = '', http }, at) => [
        ...errorsIf(
          ipToBits(host) !== '',
          invalidValue(`${at}.host`, host, 'must be a DNS name, not an IP address'),
        ),
        ...validateOptional(`${at}.host`, host, checkWildcardHost),
        ...errorsIf(http?.paths.length === 0, required(`${at}.http.paths`)),
        ...validateEach(http?.paths, `${at}.http.paths`, validateIngressPath),
      ]),
      ...validateEach(tls, 'spec.tls', ({ hosts, secretName }, field) => [
        ...validateEach(hosts, `${field}.hosts`, (host, at) =>
          validateWith(at, host, checkWildcardHost),
        ),
        ...validateOptional(`${field}.secretName`, secretName, checkDnsSubdomain),
      ]),
      ...(className === undefined
        ? NO_ERRORS
        : validateWith('spec.ingressClassName', className, checkDnsSubdomain)),
      ...errorsIf(
        before === null && className !== undefined && annotatedClass !== className,
        invalidValue(
          `annotations.${INGRESS_CLASS_ANNOTATION}`,
          annotatedClass,
          'must match `ingressClassName` when both are specified',
        ),
      ),
    ];
  },
  getWarnings: ({ metadata, spec }, before) =>
    before === null &&
    metadata.annotations?.[INGRESS_CLASS_ANNOTATION] !== undefined &&
    spec.ingressClassName === undefined
      ? [
          `annotation "${INGRESS_CLASS_ANNOTATION}" is deprecated, please use 'spec.ingressClassName' instead`,
        ]
      : [],
  columns: [
    NAME_COLUMN,
    column<Ingress>('Class', ({ spec }) => spec.ingressClassName ?? NONE_CELL),
    column<Ingress>(
      'Hosts',
      ({ spec: { rules = [] } }) => joinTruncated(rules.flatMap(({ host }) => host || [])) || '*',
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
    AGE_COLUMN,
  ],
});

function validateIngressPath(
  { path = '', pathType, backend }: IngressPath,
  field: string,
): FieldErrors {
  if (pathType === undefined) return [required(`${field}.pathType`, 'pathType must be specified')];
  const isPlain = pathType === 'Exact' || pathType === 'Prefix';
  const mustBeAbsolute = isPlain || (pathType === 'ImplementationSpecific' && path !== '');
  const problems = [
    ...(mustBeAbsolute && !path.startsWith('/') ? ['must be an absolute path'] : []),
    ...['//', '/./', '/../', '%2f', '%2F']
      .filter((sequence) => isPlain && path.includes(sequence))
      .map((sequence) => `must not contain '${sequence}'`),
    ...['/..', '/.']
      .filter((sequence) => isPlain && path.endsWith(sequence))
      .map((sequence) => `cannot end with '${sequence}'`),
  ];
  return [
    ...problems.map((detail) => invalidValue(`${field}.path`, path, detail)),
    ...validateEnum(`${field}.pathType`, pathType, ['Exact', 'ImplementationSpecific', 'Prefix']),
    ...validateBackend(backend, `${field}.backend`),
  ];
}

function validateBackend({ service, resource }: Backend, field: string): FieldErrors {
  if (service && resource)
    return [invalidValue(field, '', 'cannot set both resource and service backends')];
  if (resource) return validateTypedReference(resource, `${field}.resource`);
  if (!service) return [invalidValue(field, '', 'resource or service backend is required')];
  const { name, number } = service.port ?? {};
  return [
    ...validateRequired(`${field}.service.name`, service.name, checkDns1035Label),
    ...errorsIf(!name && !number, required(field, 'port name or number is required')),
    ...(name && number
      ? [invalidValue(field, '', 'cannot set both port name & port number')]
      : [
          ...validateOptional(`${field}.service.port.name`, name, checkPortName),
          ...validatePortNumOrName(number || undefined, `${field}.service.port.number`),
        ]),
  ];
}

function validateTypedReference({ apiGroup, kind, name }: Reference, field: string): FieldErrors {
  return [
    ...(apiGroup === undefined
      ? NO_ERRORS
      : validateWith(`${field}.apiGroup`, apiGroup, checkDnsSubdomain)),
    ...validateRequired(`${field}.kind`, kind, checkPathSegment),
    ...validateRequired(`${field}.name`, name, checkPathSegment),
  ];
}

export interface IngressClass extends KubeObject {
  readonly spec: { readonly controller?: string; readonly parameters?: Reference };
}

export const ingressClassKind = defineTypedKind<IngressClass>({
  ...COMMON_KIND_FIELDS,
  kind: 'IngressClass',
  resource: 'ingressclasses',
  isNamespaced: false,
  subresources: [],
  applyDefaults: (object) =>
    applyDeepDefaults(object, {
      spec: { parameters: (input: object) => fillMissing(input, { scope: 'Cluster' }) },
    }),
  validate: ({ spec: { controller = '', parameters } }, before) => [
    ...(before === null
      ? NO_ERRORS
      : validateImmutable('spec.controller', controller, before.spec.controller)),
    ...errorsIf(controller.length > 250, tooLongError('spec.controller', 250)),
    ...validateDomainPrefixedPath('spec.controller', controller),
    ...(parameters ? validateClassParameters(parameters) : NO_ERRORS),
  ],
  columns: [
    { ...NAME_COLUMN, until: 'defaultIngressClassMark' },
    {
      ...column('Name', (ingressClass) => {
        const { annotations = {} } = ingressClass.metadata;
        const isDefault = annotations['ingressclass.kubernetes.io/is-default-class'] === 'true';
        return markDefault(ingressClass, isDefault);
      }),
      since: 'defaultIngressClassMark',
    },
    column<IngressClass>('Controller', ({ spec }) => spec.controller ?? ''),
    column<IngressClass>('Parameters', ({ spec: { parameters: reference } }) =>
      reference
        ? `${[reference.kind, reference.apiGroup].filter(Boolean).join('.')}/${reference.name}`
        : NONE_CELL,
    ),
    AGE_COLUMN,
  ],
});

function validateClassParameters(parameters: Reference): FieldErrors {
  const { scope, namespace } = parameters;
  const [field, detail] = [
    'spec.parameters.namespace',
    `\`parameters.scope\` is set to '${scope}'`,
  ];
  return [
    ...validateTypedReference(parameters, 'spec.parameters'),
    ...validateEnum('spec.parameters.scope', scope, ['Cluster', 'Namespace']),
    ...(scope === 'Namespace'
      ? [
          ...errorsIf(namespace === undefined, required(field, detail)),
          ...validateIfSet(field, namespace, checkDnsLabel),
        ]
      : NO_ERRORS),
    ...errorsIf(scope === 'Cluster' && namespace !== undefined, forbiddenField(field, detail)),
  ];
}

export interface NetworkPolicy extends KubeObject {
  readonly spec: {
    readonly podSelector: LabelSelector;
    readonly policyTypes: readonly string[];
    readonly ingress?: readonly NetworkPolicyRule[];
    readonly egress?: readonly NetworkPolicyRule[];
  };
}
interface NetworkPolicyRule {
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

const RULE_DEFAULTS = [{ ports: [{ protocol: 'TCP' }] }];
const POLICY_TYPES = ['Ingress', 'Egress'];

export const networkPolicyKind = defineTypedKind<NetworkPolicy>({
  ...COMMON_KIND_FIELDS,
  kind: 'NetworkPolicy',
  resource: 'networkpolicies',
  isNamespaced: true,
  shortNames: ['netpol'],
  subresources: [],
  applyDefaults: (policy) =>
    applyDeepDefaults(policy, {
      spec: (spec: NetworkPolicy['spec']) =>
        applyDeepDefaults(
          fillMissing(spec, {
            podSelector: {},
            policyTypes: spec.egress ? POLICY_TYPES : ['Ingress'],
          }),
          { ingress: RULE_DEFAULTS, egress: RULE_DEFAULTS },
        ),
    }),
  validate: ({ spec: { podSelector, ingress, egress, policyTypes } }) => [
    ...validateLabelSelector(podSelector, 'spec.podSelector'),
    ...validateEach(ingress, 'spec.ingress', validatePolicyRule),
    ...validateEach(egress, 'spec.egress', validatePolicyRule),
    ...(policyTypes.length > 2
      ? [invalidValue('spec.policyTypes', policyTypes, 'may not specify more than two policyTypes')]
      : validateEach(policyTypes, 'spec.policyTypes', (type, at) =>
          validateEnum(at, type, POLICY_TYPES),
        )),
  ],
  columns: [
    NAME_COLUMN,
    column<NetworkPolicy>('Pod-Selector', ({ spec }) => formatLabelSelector(spec.podSelector)),
    AGE_COLUMN,
  ],
});

function validatePolicyRule({ ports, from, to }: NetworkPolicyRule, field: string): FieldErrors {
  return [
    ...validateEach(ports, `${field}.ports`, ({ protocol, port, endPort }, at) => [
      ...validateEnum(`${at}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']),
      ...validatePortNumOrName(typeof port === 'number' ? port : undefined, `${at}.port`),
      ...(endPort === undefined ? NO_ERRORS : validateEndPort(port, endPort, `${at}.endPort`)),
      ...validatePortNumOrName(typeof port === 'string' ? port : undefined, `${at}.port`),
    ]),
    ...validateEach(from, `${field}.from`, validatePeer),
    ...validateEach(to, `${field}.to`, validatePeer),
  ];
}

function validateEndPort(
  port: number | string | undefined,
  end: number,
  field: string,
): FieldErrors {
  if (typeof port !== 'number')
    return [
      invalidValue(
        field,
        end,
        `may not be specified when \`port\` is ${port === undefined ? 'not specified' : 'non-numeric'}`,
      ),
    ];
  return [
    ...errorsIf(end < port, invalidValue(field, port, 'must be greater than or equal to `port`')),
    ...validatePortNumOrName(end, field),
  ];
}

function validatePeer(peer: Peer, field: string): FieldErrors {
  const { podSelector, namespaceSelector, ipBlock } = peer;
  const fieldCount = Object.keys(peer).length;
  return [
    ...validateLabelSelector(podSelector, `${field}.podSelector`),
    ...validateLabelSelector(namespaceSelector, `${field}.namespaceSelector`),
    ...(ipBlock ? validateIpBlock(ipBlock, `${field}.ipBlock`) : NO_ERRORS),
    ...errorsIf(fieldCount === 0, required(field, 'must specify a peer')),
    ...errorsIf(
      fieldCount > 1 && ipBlock !== undefined,
      forbiddenField(field, 'may not specify both ipBlock and another peer'),
    ),
  ];
}

function validateIpBlock(
  { cidr, except }: NonNullable<Peer['ipBlock']>,
  field: string,
): FieldErrors {
  const blockPrefix = cidrToPrefix(cidr);
  if (blockPrefix === '') return validateRequired(`${field}.cidr`, cidr, checkCidr);
  return validateEach(except, `${field}.except`, (text, at) => {
    const exceptPrefix = cidrToPrefix(text);
    return exceptPrefix === ''
      ? validateWith(at, text, checkCidr)
      : errorsIf(
          exceptPrefix === blockPrefix || !exceptPrefix.startsWith(blockPrefix),
          invalidValue(at, text, 'must be a strict subset of `cidr`'),
        );
  });
}
