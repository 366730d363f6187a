import { isSameJson } from '../../../kernel/json';
import type { KubeObject } from '../../../kube/types';
import { bitsOf, ipAddress, reachable } from './addressRules';
import {
  type Causes,
  duplicate,
  each,
  FINE,
  oneOf,
  overfull,
  required,
  unchanged,
  when,
} from './causes';
import { AGE, column, firstOf, NAME, NONE } from './columns';
import { typedKind } from './kind';
import {
  dnsLabel,
  judged,
  type NameRule,
  optional,
  qualifiedName,
  subdomain,
} from './metadataRules';
import { completed, filled } from './podDefaults';
import { portCauses } from './podRules';

/** Where the pods behind a Service are, in the old form and the new (pkg/apis/core and discovery, validation). */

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

export const endpointsKind = typedKind<Endpoints>({
  apiVersion: 'v1',
  kind: 'Endpoints',
  resource: 'endpoints',
  isNamespaced: true,
  shortNames: ['ep'],
  subresources: [],
  prefix: '/registry/services/endpoints/',
  isCreatedByUpdate: true,
  deprecation: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  defaulted: (object) => completed(object, { subsets: [{ ports: [{ protocol: 'TCP' }] }] }),
  refused: ({ subsets }) =>
    each(subsets, 'subsets', ({ addresses, notReadyAddresses, ports = [] }, field) => [
      ...when(
        !addresses && !notReadyAddresses,
        required(field, 'must specify `addresses` or `notReadyAddresses`'),
      ),
      ...each(addresses, `${field}.addresses`, addressCauses),
      ...each(notReadyAddresses, `${field}.notReadyAddresses`, addressCauses),
      ...each(ports, `${field}.ports`, (port, at) => [
        ...when(ports.length > 1 && !port.name, required(`${at}.name`)),
        ...optional(`${at}.name`, port.name, dnsLabel),
        ...portCauses(port.port, `${at}.port`),
        ...protocolCauses(port, at),
      ]),
    ]),
  columns: [
    NAME,
    column<Endpoints>('Endpoints', ({ subsets }) => {
      const all = subsets?.flatMap(
        ({ addresses = [], ports }) =>
          ports?.flatMap(({ port }) =>
            addresses.map(({ ip }) => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`),
          ) ?? addresses.map(({ ip }) => ip),
      );
      return all === undefined ? NONE : firstOf(all);
    }),
    AGE,
  ],
});

function addressCauses({ ip, hostname, nodeName }: Address, field: string): Causes {
  return [
    ...judged(`${field}.ip`, ip, ipAddress),
    ...optional(`${field}.hostname`, hostname, dnsLabel),
    ...optional(`${field}.nodeName`, nodeName, subdomain),
    ...judged(`${field}.ip`, ip, reachable),
  ];
}

function protocolCauses({ protocol, appProtocol }: Port, field: string): Causes {
  return [
    ...oneOf(`${field}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']),
    ...optional(`${field}.appProtocol`, appProtocol, qualifiedName),
  ];
}

interface Slice extends KubeObject {
  readonly addressType: string;
  readonly endpoints: readonly (Host & { readonly addresses: readonly string[] })[];
  readonly ports?: readonly Port[] | null;
}

export const endpointSliceKind = typedKind<Slice>({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  resource: 'endpointslices',
  isNamespaced: true,
  subresources: [],
  defaulted: (slice) =>
    filled(
      completed(slice, { endpoints: [{ conditions: {} }], ports: [{ name: '', protocol: 'TCP' }] }),
      { ports: null },
    ),
  // Its labels say whose it is.
  renewed: (slice, before) =>
    !isSameJson(
      { ...slice, metadata: slice.metadata.labels },
      { ...before, metadata: before.metadata.labels },
    ),
  refused: ({ addressType, endpoints, ports }, before) => [
    ...(addressType === ''
      ? [required('addressType')]
      : oneOf('addressType', addressType, ['FQDN', 'IPv4', 'IPv6'])),
    ...overfull('endpoints', endpoints, 1000),
    ...each(endpoints, 'endpoints', ({ addresses, nodeName, hostname }, field) => [
      ...when(
        addresses.length === 0,
        required(`${field}.addresses`, 'must contain at least 1 address'),
      ),
      ...overfull(`${field}.addresses`, addresses, 100),
      ...each(addresses, `${field}.addresses`, (one, at) => [
        ...judged(`${field}.addresses`, one, ofFamily(addressType)),
        ...judged(at, one, ofType(addressType)),
      ]),
      ...optional(`${field}.nodeName`, nodeName, subdomain),
      ...optional(`${field}.hostname`, hostname, dnsLabel),
    ]),
    ...each(ports ?? [], 'ports', (port, at, i) => [
      ...optional(`${at}.name`, port.name, dnsLabel),
      ...when(
        ports?.findIndex(({ name }) => name === port.name) !== i,
        duplicate(`${at}.name`, port.name),
      ),
      ...protocolCauses(port, at),
    ]),
    ...(before === null ? FINE : unchanged('addressType', addressType, before.addressType)),
  ],
  warned: ({ addressType }, before) =>
    addressType === 'FQDN' && before === null
      ? ['spec.addressType: FQDN endpoints are deprecated']
      : [],
  columns: [
    NAME,
    column<Slice>('AddressType', ({ addressType }) => addressType),
    column<Slice>(
      'Ports',
      ({ ports }) =>
        firstOf((ports ?? []).map(({ port, name }) => String(port ?? name))) || '<unset>',
    ),
    column<Slice>(
      'Endpoints',
      ({ endpoints }) => firstOf(endpoints.flatMap(({ addresses }) => addresses)) || '<unset>',
    ),
    AGE,
  ],
});

function ofFamily(type: string): NameRule {
  const other = type === 'IPv4' ? 128 : type === 'IPv6' ? 32 : null;
  return (address) => (bitsOf(address).length === other ? [`must be an ${type} address`] : []);
}

function ofType(type: string): NameRule {
  return (address) => {
    if (type === 'FQDN')
      return address.includes('.')
        ? subdomain(address.replace(/\.$/, ''))
        : ['should be a domain with at least two segments separated by dots'];
    if (type !== 'IPv4' && type !== 'IPv6') return [];
    return (bitsOf(address) === '' ? ipAddress : reachable)(address);
  };
}
