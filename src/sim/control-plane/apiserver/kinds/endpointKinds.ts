/** The Endpoints and EndpointSlice kinds (pkg/apis/core and discovery, validation). */

import { isSameJson } from '../../../base/kernel/json';
import { ipToBits } from '../../../base/network/addressBits';
import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelValue,
  checkQualifiedName,
  type NameRule,
} from '../../../kube/api/nameRules';
import type { KubeObject } from '../../../kube/api/types';
import { checkEndpointIp, checkIpAddress, validatePortNumOrName } from './addressRules';
import { AGE_COLUMN, column, joinTruncated, NAME_COLUMN, NONE_CELL } from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
  validateImmutable,
  validateMaxItems,
} from './fieldErrors';
import { defineTypedKind } from './kind';
import { validateIfSet, validateOptional, validateWith } from './metadataRules';
import { applyDeepDefaults, fillMissing } from './podDefaults';

interface Port {
  readonly name?: string;
  readonly port?: number;
  readonly protocol: string;
  readonly appProtocol?: string;
}
interface Host {
  readonly hostname?: string;
  readonly nodeName?: string;
}
type Address = Host & { readonly ip: string };
interface Endpoints extends KubeObject {
  readonly subsets?: readonly {
    readonly addresses?: readonly Address[];
    readonly notReadyAddresses?: readonly Address[];
    readonly ports?: readonly Port[];
  }[];
}

export const endpointsKind = defineTypedKind<Endpoints>({
  apiVersion: 'v1',
  kind: 'Endpoints',
  resource: 'endpoints',
  isNamespaced: true,
  shortNames: ['ep'],
  subresources: [],
  prefix: '/registry/services/endpoints/',
  isCreatedByUpdate: true,
  deprecation: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  applyDefaults: (object) =>
    applyDeepDefaults(object, { subsets: [{ ports: [{ protocol: 'TCP' }] }] }),
  validate: ({ subsets }) =>
    validateEach(subsets, 'subsets', ({ addresses, notReadyAddresses, ports = [] }, field) => [
      ...errorsIf(
        !addresses && !notReadyAddresses,
        required(field, 'must specify `addresses` or `notReadyAddresses`'),
      ),
      ...validateEach(addresses, `${field}.addresses`, validateAddress),
      ...validateEach(notReadyAddresses, `${field}.notReadyAddresses`, validateAddress),
      ...validateEach(ports, `${field}.ports`, (port, at) => [
        ...errorsIf(ports.length > 1 && !port.name, required(`${at}.name`)),
        ...validateOptional(`${at}.name`, port.name, checkDnsLabel),
        ...validatePortNumOrName(port.port, `${at}.port`),
        ...validateProtocol(port, at),
      ]),
    ]),
  columns: [
    NAME_COLUMN,
    column<Endpoints>('Endpoints', ({ subsets }) => {
      const targets = subsets?.flatMap(
        ({ addresses = [], ports }) =>
          ports?.flatMap(({ port }) =>
            addresses.map(({ ip }) => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`),
          ) ?? addresses.map(({ ip }) => ip),
      );
      return targets === undefined ? NONE_CELL : joinTruncated(targets);
    }),
    AGE_COLUMN,
  ],
});

function validateAddress({ ip, hostname, nodeName }: Address, field: string): FieldErrors {
  return [
    ...validateWith(`${field}.ip`, ip, checkIpAddress),
    ...validateOptional(`${field}.hostname`, hostname, checkDnsLabel),
    ...validateIfSet(`${field}.nodeName`, nodeName, checkDnsSubdomain),
    ...validateWith(`${field}.ip`, ip, checkEndpointIp),
  ];
}

function validateProtocol({ protocol, appProtocol }: Port, field: string): FieldErrors {
  return [
    ...validateEnum(`${field}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']),
    ...validateIfSet(`${field}.appProtocol`, appProtocol, checkQualifiedName),
  ];
}

type Hints = readonly { readonly name: string }[];

interface EndpointSlice extends KubeObject {
  readonly addressType: string;
  readonly endpoints: readonly (Host & {
    readonly addresses: readonly string[];
    readonly hints?: Partial<Record<'forZones' | 'forNodes', Hints>>;
  })[];
  readonly ports?: readonly Port[] | null;
}

export const endpointSliceKind = defineTypedKind<EndpointSlice>({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  resource: 'endpointslices',
  isNamespaced: true,
  subresources: [],
  applyDefaults: (slice) =>
    fillMissing(
      applyDeepDefaults(slice, {
        endpoints: [{ conditions: {}, deprecatedTopology: () => undefined }],
        ports: [{ name: '', protocol: 'TCP' }],
      }),
      { ports: null },
    ),
  // Label changes count too, because labels identify the slice's Service.
  bumpsGeneration: (slice, before) =>
    !isSameJson(
      { ...slice, metadata: slice.metadata.labels },
      { ...before, metadata: before.metadata.labels },
    ),
  validate: ({ addressType, endpoints, ports }, before) => [
    ...(addressType === ''
      ? [required('addressType')]
      : validateEnum('addressType', addressType, ['FQDN', 'IPv4', 'IPv6'])),
    ...validateEach(ports ?? [], 'ports', (port, at, i) => [
      ...validateOptional(`${at}.name`, port.name, checkDnsLabel),
      ...errorsIf(
        ports?.findIndex(({ name }) => name === port.name) !== i,
        duplicate(`${at}.name`, port.name),
      ),
      ...validateProtocol(port, at),
    ]),
    ...validateMaxItems('endpoints', endpoints, 1000),
    ...validateEach(endpoints, 'endpoints', ({ addresses, nodeName, hostname, hints }, field) => [
      ...errorsIf(
        addresses.length === 0,
        required(`${field}.addresses`, 'must contain at least 1 address'),
      ),
      ...validateMaxItems(`${field}.addresses`, addresses, 100),
      ...validateEach(addresses, `${field}.addresses`, (address, at) => [
        ...validateWith(`${field}.addresses`, address, createFamilyRule(addressType)),
        ...validateWith(at, address, createAddressTypeRule(addressType)),
      ]),
      ...validateIfSet(`${field}.nodeName`, nodeName, checkDnsSubdomain),
      ...validateIfSet(`${field}.hostname`, hostname, checkDnsLabel),
      ...validateHints(hints?.forZones, `${field}.hints.forZones`, checkLabelValue),
      ...validateHints(hints?.forNodes, `${field}.hints.forNodes`, checkDnsSubdomain),
    ]),
    ...(before === null
      ? NO_ERRORS
      : validateImmutable('addressType', addressType, before.addressType)),
  ],
  getWarnings: ({ addressType }, before) =>
    addressType === 'FQDN' && before === null
      ? ['spec.addressType: FQDN endpoints are deprecated']
      : [],
  columns: [
    NAME_COLUMN,
    column<EndpointSlice>('AddressType', ({ addressType }) => addressType),
    column<EndpointSlice>(
      'Ports',
      ({ ports }) =>
        joinTruncated((ports ?? []).map(({ port, name }) => String(port ?? name))) || '<unset>',
    ),
    column<EndpointSlice>(
      'Endpoints',
      ({ endpoints }) =>
        joinTruncated(endpoints.flatMap(({ addresses }) => addresses)) || '<unset>',
    ),
    AGE_COLUMN,
  ],
});

function createFamilyRule(type: string): NameRule {
  const wrongBitLength = type === 'IPv4' ? 128 : type === 'IPv6' ? 32 : null;
  return (address) =>
    ipToBits(address).length === wrongBitLength ? [`must be an ${type} address`] : [];
}

function createAddressTypeRule(type: string): NameRule {
  return (address) => {
    if (type === 'FQDN')
      return address.includes('.')
        ? checkDnsSubdomain(address.replace(/\.$/, ''))
        : ['should be a domain with at least two segments separated by dots'];
    if (type !== 'IPv4' && type !== 'IPv6') return [];
    return (ipToBits(address) === '' ? checkIpAddress : checkEndpointIp)(address);
  };
}

function validateHints(hints: Hints | undefined, field: string, rule: NameRule): FieldErrors {
  if (hints && hints.length > 8) return validateMaxItems(field, hints, 8);
  return validateEach(hints, field, ({ name }, at, i) => [
    ...errorsIf(
      hints?.findIndex((other) => other.name === name) !== i,
      duplicate(`${at}.name`, name),
    ),
    ...validateWith(`${at}.name`, name, rule),
  ]);
}
